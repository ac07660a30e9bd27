//! Learners have to think about the fixes of a `fix` step: the wrong ones are near misses, and guessing doesn't pay.

use std::collections::BTreeMap;

use quorum_kernel::digest;
use quorum_lesson::{
    FixChoice, StepTask,
    prose::{Prose, plain},
};

use super::{curriculum, file, lesson};

/// The steps in which no wrong fix is another variant. Their near misses are settings.
const WITHOUT_NEAR_MISS: [&str; 3] =
    ["ranges-or-hashes/cool-down", "commit-wait/out-wait", "idle-servers/stop-guessing"];

/// A rule of thumb can be right in this many percent of the steps. A random guess is right in about 30.
const GUESSED_PERCENT_MAX: usize = 40;

struct FixStep {
    lesson: String,
    id: String,
    /// The variant that the learner has broken, unless it was the correct protocol.
    broken: Option<String>,
    fixes: Vec<FixChoice>,
}

impl FixStep {
    fn name(&self) -> String {
        format!("{}/{}", self.lesson, self.id)
    }

    fn has_near_miss(&self) -> bool {
        let variants =
            self.fixes.iter().filter(|fix| !fix.holds).filter_map(|fix| fix.cluster.mutant.clone().flatten());
        variants.map(Some).any(|variant| variant != self.broken)
    }
}

fn fix_steps() -> Vec<FixStep> {
    let mut found = Vec::new();
    for id in curriculum().lessons() {
        let (lesson, mut broken) = (lesson(id), None);
        for step in &lesson.steps {
            match &step.ask {
                StepTask::Break { .. } => {
                    let own = step.frame.cluster.as_ref().and_then(|cluster| cluster.mutant.clone());
                    broken = own.unwrap_or_else(|| lesson.scenario.mutant.clone());
                }
                StepTask::Fix { fixes, .. } if !step.takes_apart() => found.push(FixStep {
                    lesson: id.to_owned(),
                    id: step.id().to_owned(),
                    broken: broken.clone(),
                    fixes: fixes.clone(),
                }),
                _ => {}
            }
        }
    }
    found
}

/// Checks that no rule of thumb is right too often. `right_in` returns the rules that find a step's right fix.
fn check_rules_of_thumb(context: &str, right_in: impl Fn(&FixStep) -> Vec<String>) {
    let steps = fix_steps();
    let mut wins: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for step in &steps {
        right_in(step).into_iter().for_each(|rule| wins.entry(rule).or_default().push(step.name()));
    }
    assert!(!wins.is_empty(), "there are no fix steps");
    wins.retain(|_, won| 100 * won.len() > GUESSED_PERCENT_MAX * steps.len());
    assert!(wins.is_empty(), "{context}, these rules solve too many of the {} fix steps: {wins:#?}", steps.len());
}

/// The right fix's place, counted from the top and from the bottom.
fn places(fixes: &[FixChoice]) -> Vec<String> {
    let index = fixes.iter().position(|fix| fix.holds).expect("one fix holds");
    vec![format!("number {} from the top", index + 1), format!("number {} from the bottom", fixes.len() - index)]
}

#[test]
fn every_fix_step_has_a_wrong_fix_that_is_another_variant() {
    let lacking: Vec<String> = fix_steps().iter().filter(|step| !step.has_near_miss()).map(FixStep::name).collect();
    assert_eq!(lacking, WITHOUT_NEAR_MISS);
}

#[test]
fn length_does_not_give_the_right_fix_away() {
    for text in ["en.md", "zh.md"] {
        check_rules_of_thumb(&format!("in {text}"), |step| {
            let prose = Prose::parse(&file(&format!("{}/{text}", step.lesson))).expect("a valid text");
            let question = prose.section(&step.id).and_then(|section| section.question.as_ref()).expect("a question");
            let length = |fix: &&FixChoice| plain(&question.choice(&fix.id).expect("an answer").text).chars().count();
            let longest = step.fixes.iter().max_by_key(length).filter(|fix| fix.holds).map(|_| "longest");
            let shortest = step.fixes.iter().min_by_key(length).filter(|fix| fix.holds).map(|_| "shortest");
            longest.into_iter().chain(shortest).map(str::to_owned).collect()
        });
    }
}

#[test]
fn position_does_not_give_the_right_fix_away() {
    check_rules_of_thumb("in lesson.json", |step| places(&step.fixes));
    // This is the order of `crates/apps/web/src/timed/handout.rs`. It's the same in every language.
    check_rules_of_thumb("on paper", |step| {
        let mut fixes = step.fixes.clone();
        fixes.sort_by_key(|fix| digest(&(&fix.id, &step.id)));
        places(&fixes)
    });
}
