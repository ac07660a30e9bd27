//! Picks between the families' protocols and the one that runs learners' code, which isn't in their list.

use std::{sync::mpsc, thread, time::Duration};

use anyhow::{Context, Result};
use quorum_javascript::External;
use quorum_kernel::{Program, Text};
use quorum_lesson::{AnyProtocol, GRADING_MS_MAX, Grade, HandIn, Lesson, StepWork};
use quorum_programs::PROGRAM_TIME;
use quorum_protocols::{IDS, jobs};

/// The families' protocol with this ID.
pub fn listed(id: &str) -> Result<AnyProtocol> {
    let found = jobs().protocol(id).cloned();
    found.with_context(|| format!("there’s no protocol `{id}`. Available protocols: {}", IDS.join(", ")))
}

/// The same, or the one that runs learners' code.
pub fn find(id: &str) -> Result<AnyProtocol> {
    if id == Program::PROTOCOL { Ok(quorum_javascript::protocol()) } else { listed(id) }
}

pub fn check_json(lesson: &str) -> Vec<Text> {
    if runs_programs(lesson) { quorum_javascript::check_json(lesson) } else { quorum_dispatch::check_json(lesson) }
}

/// With `starts_programs`, hand-ins in other languages than JavaScript run on this machine.
pub fn grade(lesson: &str, hand_in: &str, starts_programs: bool) -> Result<Grade, Text> {
    if !runs_programs(lesson) {
        return quorum_dispatch::grade(lesson, hand_in);
    }
    // One student's code must not block the whole class. A thread can't be stopped, so it runs until the program ends.
    let (sender, result) = mpsc::channel();
    let (lesson, hand_in) = (lesson.to_owned(), hand_in.to_owned());
    let has_program =
        |work: &StepWork| work.code.iter().chain(&work.later_code).any(|code| External::parse(code).is_some());
    let starts = starts_programs && HandIn::parse(&hand_in).is_ok_and(|it| it.steps.values().any(has_program));
    let grade = if starts { quorum_programs::grade } else { quorum_javascript::grade };
    thread::spawn(move || sender.send(grade(&lesson, &hand_in)).is_ok());
    result
        .recv_timeout(Duration::from_millis(GRADING_MS_MAX.into()) + if starts { PROGRAM_TIME } else { Duration::ZERO })
        .unwrap_or_else(|_| Err(Text::new("node-too-slow")))
}

fn runs_programs(json: &str) -> bool {
    Lesson::parse_outline(json).is_ok_and(|lesson| lesson.runs_programs())
}
