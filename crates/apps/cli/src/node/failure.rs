//! Prints why a learner's code has failed.

use quorum_javascript::{Place, Recap};
use quorum_kernel::{Text, text};
use quorum_lab_processes::Fault;
use quorum_text::say;

/// How many of a run's last events are printed, and how many before its turning point.
const LAST_EVENTS: u32 = 12;
const EVENTS_BEFORE: u32 = 4;

/// Part of the text comes from the code.
pub fn print_line(line: &str) {
    println!("{}", line.replace(char::is_control, " "));
}

pub fn print_fault(Fault { why, details }: &Fault) {
    print_line(&format!("FAILED   {}.", say(why)));
    details.iter().for_each(|line| print_line(&format!("  {line}")));
}

/// `name` is the file of JavaScript's lines.
pub fn print_recap(Recap { turning_point, events }: &Recap, name: &str) {
    let (last, mut next) = (events.last().map_or(0, |last| last.event), 0);
    let is_shown = |event: u32| {
        event + LAST_EVENTS > last
            || turning_point.is_some_and(|point| (event..=event + EVENTS_BEFORE).contains(&point))
    };
    println!();
    for told in events.iter().filter(|told| is_shown(told.event)) {
        if std::mem::replace(&mut next, told.event + 1) != told.event {
            println!("     …");
        }
        let mark = if told.event > 0 && *turning_point == Some(told.event) { '>' } else { ' ' };
        println!("{mark}{:>5}  {}", told.event, told.label);
        for (words, place) in &told.effects {
            let place = place
                .as_ref()
                .map(|Place { file, line }| format!("{}:{line}: ", if file.is_empty() { name } else { file }));
            print_line(&format!("          {}{}", place.unwrap_or_default(), say(words)));
        }
    }
    println!();
    match *turning_point {
        Some(0) => println!("{}", say(&Text::new("workshop-no-fault-needed"))),
        Some(event) => println!("{}", say(&text!("workshop-turning-point", event = event.to_string()))),
        None => {}
    }
}
