//! What the page says and offers while a learner writes a rule as a table.

use quorum_game::{
    Press,
    screen::{Report, Stage, Verdict},
};
use quorum_lesson::prose::Block;
use yew::{Html, html};

use super::{
    cases::{Cases, Tap},
    dock::{Dock, main_button},
    rules::textbook_name,
    words::{Talk, Words, line, sentence},
};
use crate::{
    board::art,
    widgets::{Medal, draw_medal},
};

/// The goal, the story and the explanation of the position in which the gremlin has beaten a level's table.
pub fn position_text(words: Words<'_>, level: usize, report: &Report) -> [Html; 3] {
    let section = words.prose.section(words.lesson.steps[level].id());
    let note = section.zip(report.position.as_ref()).and_then(|(section, id)| section.note(id));
    let paragraphs: &[Block] = note.map_or(&[], |note| &note.text);
    [0, 1, 2].map(|at| paragraphs.get(at..=at).map(line).unwrap_or_default())
}

pub fn talk(words: Words<'_>, report: &Report, is_gold: bool) -> Talk {
    let (screen, [goal, story, why]) = (words.screen, position_text(words, words.screen.step, report));
    let writing = &screen.saved.writing;
    let medal = || draw_medal(if is_gold { Medal::Gold } else { Medal::Solved });
    let bad =
        |heading: String, text| Talk { picture: art::gremlin(false), tone: Some("bad"), heading: heading.into(), text };
    let situation = html! { <>{ story.clone() }{ " " }<b>{ goal }</b></> };
    let search = |heading: String| match writing.blamed.is_empty() {
        false => bad(heading, t!("table-innocent").into()),
        true if report.verdict == Verdict::Stuck => bad(heading, situation.clone()),
        true => bad(heading, html! { <>{ t!("table-at-start") }{ " " }{ story.clone() }</> }),
    };
    match writing.stage {
        Stage::Breaking => bad(t!("table-broken"), situation),
        Stage::Blaming if report.verdict == Verdict::Stuck => search(t!("table-stuck")),
        Stage::Blaming => search(t!("table-blame")),
        Stage::Quiz => search(t!("table-quiz")),
        Stage::Deciding if report.verdict == Verdict::Unknown => bad(t!("board-unknown"), Html::default()),
        Stage::Deciding => {
            Talk { picture: art::gremlin(false), tone: None, heading: t!("table-guilty").into(), text: why }
        }
        Stage::Passed => Talk { picture: medal(), tone: Some("good"), heading: t!("table-passed").into(), text: why },
        Stage::Held => {
            let right = words.lesson.steps[screen.step].level().and_then(|level| Some(&level.repair.as_ref()?.right));
            let is_broken = screen.frames.last().is_some_and(|frame| frame.table.alarm.is_some());
            let heading = match () {
                () if is_broken && screen.replay.is_some() => t!("board-holds-but"),
                () if report.option.as_ref() == right => t!("table-holds"),
                () => t!("table-holds-too"),
            };
            Talk {
                picture: if screen.is_done { medal() } else { art::gremlin(true) },
                tone: Some("good"),
                heading: heading.into(),
                text: report.option.as_ref().and_then(|id| Some(line(&words.option(id)?.why))).unwrap_or_default(),
            }
        }
    }
}

impl Dock<'_> {
    /// The card and the buttons. `advice` is the card while the learner attacks their own rule.
    pub(super) fn writing(&self, rule: &str, advice: Html) -> (Html, Html) {
        let (words, screen) = (self.words, self.words.screen);
        let (writing, Some(mut cases)) = (&screen.saved.writing, Cases::of(words, screen.step)) else {
            return Default::default();
        };
        let card = |title: String, cases: &Cases<'_>, tap| {
            html! { <div class="repair" data-stage={format!("{:?}", writing.stage)}><h2>{ title }</h2>{ cases.foldable(tap) }</div> }
        };
        let attack = |action, words| main_button(action, words, self.press.reform(|()| Press::Attack));
        let hint = |words| self.has_hints.then(|| self.button("hint", words, Press::Hint, true));
        match writing.stage {
            Stage::Deciding => {
                cases.guilty = writing.blamed.last().copied();
                let button = match cases.open_cases() {
                    0 if cases.choices.iter().flatten().eq(&writing.judged) => {
                        self.button("unchanged", t!("table-change"), Press::Attack, false)
                    }
                    0 => attack("attack", t!("board-attack")),
                    count => self.button("blanks", t!("table-cases-left", count = count), Press::Attack, false),
                };
                (card(t!("table-decide"), &cases, Tap::Decides(self.press)), button)
            }
            Stage::Breaking => {
                let moves = writing.moves.len();
                let undo = self.button("undo", t!("board-undo"), Press::Rewind(moves.saturating_sub(1)), moves > 0);
                let watch = self.button("watch", t!("table-watch"), Press::Watch, true);
                (advice, html! { <>{ undo }{ for hint(t!("board-hint")) }{ watch }</> })
            }
            Stage::Blaming | Stage::Quiz => {
                cases.innocent = &writing.blamed;
                let title = if writing.stage == Stage::Quiz { t!("table-point-other") } else { t!("table-point") };
                (card(title, &cases, Tap::Blames(self.press)), hint(t!("table-tell")).unwrap_or_default())
            }
            Stage::Held | Stage::Passed => {
                let view = screen.rules.iter().find(|view| view.id == rule);
                let right = words.lesson.steps[screen.step].level().and_then(|level| level.table());
                let usual = right.filter(|_| view.is_some_and(|view| !view.is_earned));
                let usual = usual.and_then(|(repair, _)| words.option(&repair.right)).map(|it| line(&it.text));
                let card = html! {
                    <div class="repair written">
                        <h2>{ t!("table-in-words") }</h2>
                        <p>{ sentence(words.sheet(), rule, view.and_then(|view| view.option.as_deref())) }{ for view.and_then(|view| textbook_name(words, view)) }</p>
                        if let Some(usual) = usual { <p class="proof">{ t!("table-usual-next") }{ " " }{ usual }</p> }
                        <p class="proof">{ cases.odds() }{ " " }{ for (screen.first_answer == Some(false)).then(|| t!("table-for-gold")) }</p>
                    </div>
                };
                let button = match screen.is_done {
                    true => self.button("rewrite", t!("table-rewrite"), Press::Rewrite, true),
                    false => attack("quiz", t!("table-one-more")),
                };
                (card, button)
            }
        }
    }
}
