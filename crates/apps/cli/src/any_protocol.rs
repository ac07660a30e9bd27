//! Picks between the families' protocols and the one that runs learners' code, which isn't in their list.

use std::{
    sync::{Arc, mpsc},
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, ensure};
use quorum_kernel::{Program, Text};
use quorum_lab_processes::{Grader, PROGRAM_TIME, too_slow};
use quorum_lesson::{GRADING_MS_MAX, Grade, Lesson, assignment::Order};
use quorum_lesson_runner::AnyProtocol;
use quorum_protocols::{IDS, jobs};

/// After its deadline, a program is stopped, and its finished steps count. This is how long that can take.
const TIME_TO_STOP: Duration = Duration::from_secs(15);

/// The families' protocol with this ID.
pub fn listed(id: &str) -> Result<AnyProtocol> {
    ensure!(
        id != Program::PROTOCOL,
        "`{id}` runs a lab’s code. To search your server for bugs, use `quorum node attack`"
    );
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

pub fn assign(order: &Order) -> Result<String, Text> {
    if runs_programs(&order.json) { quorum_javascript::assign(order) } else { quorum_dispatch::assign(order) }
}

/// With a `grader`, hand-ins in other languages than JavaScript run on this machine. `deadline` replaces the usual limit.
pub fn grade(
    lesson: &str,
    hand_in: &str,
    grader: Option<&Arc<Grader>>,
    deadline: Option<Instant>,
) -> Result<Grade, Text> {
    if !runs_programs(lesson) {
        return quorum_dispatch::grade(lesson, hand_in);
    }
    let grader = grader.filter(|_| Grader::is_needed_for(hand_in)).cloned();
    let (end, too_late) = match deadline.or_else(|| grader.as_ref().map(|_| Instant::now() + PROGRAM_TIME)) {
        Some(end) => (end, too_slow()),
        None => (Instant::now() + Duration::from_millis(GRADING_MS_MAX.into()), Text::new("node-too-slow")),
    };
    let last_resort = if grader.is_some() { end + TIME_TO_STOP } else { end };
    // One student's code must not block the whole class. A thread can't be stopped, so it runs until the program ends.
    let (sender, result) = mpsc::channel();
    let (lesson, hand_in) = (lesson.to_owned(), hand_in.to_owned());
    let grade = move || match grader {
        Some(grader) => grader.grade(&lesson, &hand_in, end),
        None => quorum_javascript::grade(&lesson, &hand_in),
    };
    thread::spawn(move || sender.send(grade()).is_ok());
    result.recv_timeout(last_resort.saturating_duration_since(Instant::now())).unwrap_or(Err(too_late))
}

fn runs_programs(json: &str) -> bool {
    Lesson::parse_outline(json).is_ok_and(|lesson| lesson.runs_programs())
}
