//! What the narrator says while a fix is attacked, or a protocol from which rules were taken out.

use quorum_lesson::prose::Block;
use quorum_scene::{FixStatus, PropertyMode, TaskView};

use super::script::{Heading, Next, Script, Situation, paragraph, sentences, task};

impl Situation<'_> {
    pub fn trial(self, chosen: &str, status: FixStatus) -> Script {
        let TaskView::Fix { is_own_attack, skips_moves, stalled, .. } = &self.lesson.task else {
            return self.question();
        };
        let (whose, takes_apart) = (if *is_own_attack { "own" } else { "known" }, self.step.takes_apart());
        let searching = Next::Wait(t!("screen-searching"));
        match status {
            FixStatus::Replaying if let Some(id) = stalled => task(self.stalled_run(id), self.run()),
            FixStatus::Replaying => task(self.with_answer(t!("fix-attack-running", whose = whose)), self.run()),
            FixStatus::Searching if takes_apart => task(vec![paragraph(t!("screen-searching"))], searching),
            FixStatus::Searching if *skips_moves => {
                task(vec![paragraph(t!("fix-attack-skipped", whose = whose))], searching)
            }
            FixStatus::Searching => task(vec![paragraph(t!("fix-attack-blocked", whose = whose))], searching),
            FixStatus::FellToSearch if self.is_playing => task(self.with_answer(t!("screen-attack-runs")), self.run()),
            // The run that the search has found ends with the violation.
            FixStatus::FellToSearch if self.scene.broke.is_none() => {
                let found = if takes_apart { t!("screen-attack-found-first") } else { t!("screen-attack-found") };
                task(vec![paragraph(found)], Next::WatchAttack)
            }
            FixStatus::FellToAttack | FixStatus::FellToSearch if takes_apart => {
                // Only a single rule has a text that says why it's needed.
                let mut text = self.why(chosen);
                if text.is_empty() {
                    text.extend(stalled.iter().flat_map(|id| self.stalled_run(id)));
                    let mut safety = self.scene.properties.iter().filter(|it| it.mode == PropertyMode::Always);
                    let detail = safety.rfind(|it| stalled.is_none() && !it.holds).map(|it| &it.detail);
                    let detail = self.scene.broke.as_ref().map(|broke| &broke.detail).or(detail);
                    text.extend(detail.map(|detail| paragraph(sentences(std::slice::from_ref(detail)))));
                }
                let heading = if stalled.is_some() { t!("fix-stalls") } else { t!("take-apart-breaks") };
                Script { heading: Heading::Failure(heading), text: [text, self.closing()].concat(), next: Next::Leave }
            }
            FixStatus::FellToAttack if stalled.is_some() => self.wrong(t!("fix-stalls"), chosen),
            FixStatus::FellToAttack | FixStatus::FellToSearch => self.wrong(t!("fix-falls"), chosen),
            FixStatus::Holds { states: n, complete } => {
                let searched = if complete { t!("fix-survived-all", n = n) } else { t!("fix-survived-some", n = n) };
                // In a lesson that invents a protocol, the next puzzle breaks every rule but the last.
                let last_rule = self.prose.sections.iter().rfind(|section| !section.rule.is_empty());
                let is_draft = !self.section.rule.is_empty() && last_rule != Some(self.section);
                let heading = if is_draft { t!("fix-holds-so-far") } else { t!("fix-holds") };
                self.success(heading, [self.why(chosen), vec![paragraph(searched)]].concat())
            }
        }
    }

    /// What happens in a check of progress. An earlier step can have added it.
    fn stalled_run(self, id: &str) -> Vec<Block> {
        let sections = self.prose.sections.iter().filter(|section| section.question.is_some());
        let miss = sections.flat_map(|section| &section.misses).find(|miss| miss.id == id);
        miss.map(|miss| miss.text.clone()).unwrap_or_default()
    }
}
