//! A learner's progress in a lesson, which the browser stores as a short JSON text.
//!
//! Steps are stored by ID, so progress survives if a lesson gains, loses or reorders steps. Stored text can be damaged
//! or changed by anyone, so its size and content are checked. If it can't be read, the page says so and doesn't
//! overwrite it.

use std::collections::BTreeMap;

use quorum_kernel::Text;
use quorum_sim::json_words;
use serde::{Deserialize, Serialize};

use crate::format::{STEPS_MAX, is_id};

/// The version of the format that is written. Version 1 only had numbers instead of IDs, and can still be read.
pub const PROGRESS_FORMAT: u32 = 2;
/// The maximum size of stored progress, in bytes.
pub const PROGRESS_BYTES_MAX: usize = 48 * 1024;
/// The maximum number of steps that are stored for a lesson, including steps that it no longer has.
const PROGRESS_STEPS_MAX: usize = 5 * STEPS_MAX;

/// A learner's progress in one lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedProgress {
    /// The IDs of the finished steps.
    pub done: Vec<String>,
    /// Whether the first answer to each question was right, by step ID.
    pub first_answers: BTreeMap<String, bool>,
    /// The fewest moves with which each step was solved, by step ID.
    #[serde(default)]
    pub best: BTreeMap<String, u32>,
    /// The ID of the step that was open last.
    pub open: Option<String>,
}

#[derive(Deserialize)]
struct Version {
    #[serde(default = "first_format")]
    format: u32,
}

fn first_format() -> u32 {
    1
}

/// Version 1: the number of finished steps, without their IDs.
#[derive(Deserialize)]
struct FirstFormat {
    step: usize,
    done: usize,
    of: usize,
}

/// Version 2, with the IDs of the steps.
#[derive(Serialize, Deserialize)]
struct SecondFormat {
    format: u32,
    done: Vec<String>,
    /// Missing in progress that an older page saved.
    #[serde(default, rename = "first-answers", skip_serializing_if = "BTreeMap::is_empty")]
    first_answers: BTreeMap<String, bool>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    best: BTreeMap<String, u32>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    open: Option<String>,
}

impl SavedProgress {
    /// Reads stored progress. `steps` are the IDs of the lesson's steps, which version 1 needs.
    ///
    /// # Errors
    /// Returns what is wrong with the text.
    pub fn parse(text: &str, steps: &[&str]) -> Result<Self, Text> {
        if text.len() > PROGRESS_BYTES_MAX {
            return Err(Text::new("kept-too-long").with("bytes", text.len()).with("most", PROGRESS_BYTES_MAX));
        }
        match json::<Version>(text)?.format {
            1 => Self::from_first_format(&json(text)?, steps),
            PROGRESS_FORMAT => {
                let SecondFormat { done, first_answers, best, open, .. } = json(text)?;
                let steps = done.len().max(first_answers.len()).max(best.len());
                if steps > PROGRESS_STEPS_MAX {
                    return Err(Text::new("kept-too-many").with("steps", steps).with("most", PROGRESS_STEPS_MAX));
                }
                if let Some(bad) =
                    done.iter().chain(first_answers.keys()).chain(best.keys()).chain(&open).find(|id| !is_id(id))
                {
                    return Err(Text::new("kept-no-id").with("id", bad.chars().take(60).collect::<String>()));
                }
                Ok(Self { done, first_answers, best, open })
            }
            newer => Err(Text::new("kept-format").with("format", newer).with("known", PROGRESS_FORMAT)),
        }
    }

    fn from_first_format(first: &FirstFormat, steps: &[&str]) -> Result<Self, Text> {
        let FirstFormat { step, done, of } = *first;
        if done > of || step >= of || of > STEPS_MAX {
            return Err(Text::new("kept-numbers").with("step", step).with("done", done).with("of", of));
        }
        let owned = |id: &&str| (*id).to_owned();
        let done = steps.iter().take(done).map(owned).collect();
        Ok(Self { done, open: steps.get(step).map(owned), ..Self::default() })
    }

    /// Returns the text to store.
    pub fn write(&self) -> String {
        let Self { done, first_answers, best, open } = self.clone();
        let saved = SecondFormat { format: PROGRESS_FORMAT, done, first_answers, best, open };
        serde_json::to_string(&saved).unwrap_or_else(|bug| panic!("strings and a number are JSON: {bug}"))
    }

    /// Whether no step is finished or won, and no question was answered.
    pub fn is_empty(&self) -> bool {
        self.done.is_empty() && self.first_answers.is_empty() && self.best.is_empty()
    }

    /// Whether it has everything that `other` has earned, or something better.
    pub fn includes(&self, other: &Self) -> bool {
        other.done.iter().all(|id| self.has(id))
            && other.first_answers.keys().all(|id| self.first_answers.contains_key(id))
            && other.best.iter().all(|(id, moves)| self.best.get(id).is_some_and(|best| best <= moves))
    }

    /// Returns the progress that isn't in `before`, and the open step.
    #[must_use]
    pub fn since(&self, before: &Self) -> Self {
        let mut new = self.clone();
        new.done.retain(|id| !before.has(id));
        new.first_answers.retain(|id, _| !before.first_answers.contains_key(id));
        new.best.retain(|id, moves| before.best.get(id) != Some(moves));
        new
    }

    /// Adds progress from this tab or another one. If both have an answer to the same question, the one that's already
    /// here stays, because it was first. `steps` are the IDs of the lesson's steps: if there is too much progress,
    /// steps that the lesson no longer has are removed.
    pub fn add(&mut self, new: Self, steps: &[&str]) {
        for id in new.done {
            if !self.has(&id) {
                self.done.push(id);
            }
        }
        for (id, right) in new.first_answers {
            self.first_answers.entry(id).or_insert(right);
        }
        for (id, moves) in new.best {
            self.best.entry(id).and_modify(|best| *best = moves.min(*best)).or_insert(moves);
        }
        if self.best.len() > PROGRESS_STEPS_MAX {
            self.best.retain(|id, _| steps.contains(&id.as_str()));
        }
        self.open = new.open.or(self.open.take());
        if self.done.len() > PROGRESS_STEPS_MAX {
            self.done.retain(|id| steps.contains(&id.as_str()));
        }
        if self.first_answers.len() > PROGRESS_STEPS_MAX {
            self.first_answers.retain(|id, _| steps.contains(&id.as_str()));
        }
    }

    /// Whether this step is finished.
    pub fn has(&self, step: &str) -> bool {
        self.done.iter().any(|id| id == step)
    }

    /// How many of these steps are finished.
    pub fn count(&self, steps: &[&str]) -> usize {
        steps.iter().filter(|step| self.has(step)).count()
    }

    /// The index in `steps` at which the learner should continue: the step that was open last if it's available, or
    /// else the first unfinished one. `None` if the lesson hasn't been started or is finished.
    pub fn resume(&self, steps: &[&str]) -> Option<usize> {
        let next = steps.iter().position(|step| !self.has(step))?;
        let open = steps.iter().position(|step| self.open.as_deref() == Some(step)).filter(|open| *open < next);
        (self.count(steps) > 0).then_some(open.unwrap_or(next))
    }
}

fn json<'a, T: Deserialize<'a>>(text: &'a str) -> Result<T, Text> {
    serde_json::from_str(text)
        .map_err(|why| Text::new("kept-no-json").with("column", why.column()).with("why", json_words(&why)))
}

#[cfg(test)]
mod tests {
    use super::*;

    const STEPS: [&str; 4] = ["a", "b", "c", "d"];

    fn saved(done: &[&str], open: Option<&str>) -> SavedProgress {
        let done = done.iter().map(|id| (*id).to_owned()).collect();
        SavedProgress { done, open: open.map(str::to_owned), ..SavedProgress::default() }
    }

    fn answered(answers: &[(&str, bool)]) -> SavedProgress {
        let first_answers = answers.iter().map(|(id, right)| ((*id).to_owned(), *right)).collect();
        SavedProgress { first_answers, ..SavedProgress::default() }
    }

    fn fault(text: &str) -> String {
        SavedProgress::parse(text, &STEPS).expect_err("the progress is invalid").id
    }

    #[test]
    fn written_progress_can_be_read() {
        let answers = SavedProgress {
            first_answers: answered(&[("a", true), ("b", false)]).first_answers,
            ..saved(&["a"], None)
        };
        for saved in [saved(&[], None), saved(&["a", "d"], Some("b")), answers] {
            assert_eq!(SavedProgress::parse(&saved.write(), &STEPS), Ok(saved));
        }
    }

    #[test]
    fn the_first_format_is_read() {
        let read = SavedProgress::parse(r#"{"step":2,"done":2,"of":4}"#, &STEPS);
        assert_eq!(read, Ok(saved(&["a", "b"], Some("c"))));
        // This progress is from a version of the lesson that had more steps.
        assert_eq!(SavedProgress::parse(r#"{"step":5,"done":6,"of":6}"#, &STEPS), Ok(saved(&STEPS, None)));
    }

    #[test]
    fn progress_without_first_answers_is_read() {
        let read = SavedProgress::parse(r#"{"format":2,"done":["a","b"],"open":"c"}"#, &STEPS);
        assert_eq!(read, Ok(saved(&["a", "b"], Some("c"))));
    }

    #[test]
    fn merging_keeps_the_first_answer() {
        let mut first = answered(&[("a", false)]);
        first.add(answered(&[("a", true), ("b", true)]), &STEPS);
        assert_eq!(first, answered(&[("a", false), ("b", true)]));
        assert_eq!(first.since(&answered(&[("a", true)])), answered(&[("b", true)]));
    }

    #[test]
    fn the_fewest_moves_stay() {
        let with = |moves| SavedProgress { best: [("a".to_owned(), moves)].into(), ..saved(&["a"], None) };
        let mut progress = with(3);
        for (moves, best) in [(2, 2), (4, 2)] {
            progress.add(with(moves).since(&with(3)), &STEPS);
            assert_eq!(SavedProgress::parse(&progress.write(), &STEPS), Ok(with(best)));
        }
    }

    #[test]
    fn each_kind_of_damage_has_its_own_error() {
        assert_eq!(fault(""), "kept-no-json");
        assert_eq!(fault("{\"format\":2,\"done\":[\"a\""), "kept-no-json");
        assert_eq!(fault(r#"{"format":2,"done":"a"}"#), "kept-no-json");
        assert_eq!(fault(r#"{"format":2,"done":["<b>"]}"#), "kept-no-id");
        assert_eq!(fault(r#"{"format":2,"done":["a"],"open":"B"}"#), "kept-no-id");
        assert_eq!(fault(r#"{"format":2,"done":[],"first-answers":{"<b>":true}}"#), "kept-no-id");
        assert_eq!(fault(r#"{"format":2,"done":[],"first-answers":{"a":"right"}}"#), "kept-no-json");
        assert_eq!(fault(r#"{"format":3,"done":["a"]}"#), "kept-format");
        assert_eq!(fault(r#"{"step":0,"done":4294967295,"of":4}"#), "kept-numbers");
        assert_eq!(fault(r#"{"step":0,"done":0,"of":4294967295}"#), "kept-numbers");
        assert_eq!(fault(&" ".repeat(PROGRESS_BYTES_MAX + 1)), "kept-too-long");
        let many = format!(r#"{{"format":2,"done":[{}"a"]}}"#, "\"a\",".repeat(PROGRESS_STEPS_MAX));
        assert_eq!(fault(&many), "kept-too-many");
        let many: Vec<String> = (0..=PROGRESS_STEPS_MAX).map(|n| format!("\"s{n}\":true")).collect();
        assert_eq!(
            fault(&format!(r#"{{"format":2,"done":[],"first-answers":{{{}}}}}"#, many.join(","))),
            "kept-too-many"
        );
    }

    #[test]
    fn progress_from_two_tabs_is_merged_without_duplicates() {
        let mut first = saved(&["a", "b"], Some("b"));
        first.add(saved(&["b", "d"], None), &STEPS);
        assert_eq!(first.done, ["a", "b", "d"]);
        assert_eq!(first.count(&STEPS), 3);
    }

    #[test]
    fn progress_of_the_maximum_size_can_be_read() {
        let long = |n: usize| format!("{n:0>48}");
        let all: Vec<String> = (0..PROGRESS_STEPS_MAX).map(long).collect();
        let mut full = SavedProgress {
            done: all.clone(),
            first_answers: all.iter().map(|id| (id.clone(), false)).collect(),
            best: all.iter().map(|id| (id.clone(), u32::MAX)).collect(),
            open: Some(long(0)),
        };
        assert_eq!(SavedProgress::parse(&full.write(), &STEPS), Ok(full.clone()), "the maximum size");
        let one_more = SavedProgress { first_answers: answered(&[("a", true)]).first_answers, ..saved(&["a"], None) };
        full.add(one_more.clone(), &STEPS);
        assert_eq!((&full.done, &full.first_answers), (&one_more.done, &one_more.first_answers));
        assert_eq!(SavedProgress::parse(&full.write(), &STEPS), Ok(full));
    }

    #[test]
    fn a_lesson_continues_where_the_learner_was() {
        assert_eq!(saved(&[], Some("a")).resume(&STEPS), None, "the lesson hasn't been started");
        assert_eq!(saved(&["a", "b"], Some("a")).resume(&STEPS), Some(0), "a finished step can be reopened");
        assert_eq!(saved(&["a", "b"], Some("c")).resume(&STEPS), Some(2));
        assert_eq!(saved(&["a", "b"], Some("d")).resume(&STEPS), Some(2), "d isn't unlocked yet");
        assert_eq!(saved(&["a", "c", "d"], Some("gone")).resume(&STEPS), Some(1), "b is new");
        assert_eq!(saved(&STEPS, Some("d")).resume(&STEPS), None, "the lesson is finished");
    }
}
