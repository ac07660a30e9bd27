//! Recognizes a lab's published solution in a student's code, also with other names, comments and layout.

use std::collections::BTreeSet;

use quorum_kernel::digest;
use quorum_lesson::{Lesson, StepTask};

use crate::server::Tokens;

/// How many tokens in a row make a phrase.
const PHRASE: usize = 12;
/// A fingerprint keeps one in this many phrases.
const SAMPLE: u32 = 2;
/// The share of a solution's phrases that makes code a copy, in percent.
const COPIED_PERCENT: usize = 60;
/// Honest solutions can be equal if they have fewer phrases than this.
const PHRASES_MIN: usize = 20;

/// The fingerprints of a lab's solutions, and of `others`. They leave out what's in the starting code.
pub fn fingerprints(lesson: &Lesson, others: &[String]) -> Vec<Vec<u32>> {
    let code = |name: &Option<String>| Some(lesson.files.get(name.as_ref()?)?.join("\n"));
    let (mut given, mut solutions) = (BTreeSet::new(), others.to_vec());
    for step in &lesson.steps {
        if let StepTask::Write { starter, solution, .. } = &step.ask {
            given.extend(code(starter).iter().flat_map(|starter| phrases(starter)));
            solutions.extend(code(solution));
        }
    }
    let own = |code: &String| Vec::from_iter(phrases(code).difference(&given).copied());
    solutions.iter().map(own).filter(|fingerprint| fingerprint.len() >= PHRASES_MIN).collect()
}

/// Whether this code has most of a solution that's in the assignment's key.
pub fn is_copy(lesson: &Lesson, code: &str) -> bool {
    let Some(assignment) = &lesson.assignment else { return false };
    let own = phrases(code);
    assignment.published.iter().any(|solution| {
        100 * solution.iter().filter(|phrase| own.contains(phrase)).count() > COPIED_PERCENT * solution.len()
    })
}

fn phrases(code: &str) -> BTreeSet<u32> {
    let tokens = Tokens::new(code);
    let shapes = tokens.all.iter().filter(|token| !token.is("; , { }")).map(|token| match token.text {
        _ if token.is("const let var") => "let",
        text if text.starts_with(['"', '\'']) => "text",
        text if text.starts_with(|c: char| c.is_alphanumeric() || "_$#".contains(c)) && !token.is_keyword() => "word",
        text => text,
    });
    let hash = |phrase: &[&str]| digest(&phrase.join(" ")) as u32;
    Vec::from_iter(shapes).windows(PHRASE).map(hash).filter(|hash| hash.is_multiple_of(SAMPLE)).collect()
}

#[cfg(test)]
mod tests {
    use std::{fs, path::Path};

    use quorum_lesson::{Assignment, Bundle};

    use super::*;

    const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");
    const LABS: [&str; 6] = ["at-most-once", "checkout", "lock", "map-reduce", "paxos", "raft"];

    fn read(folder: &str) -> Lesson {
        let file = |name: &str| fs::read_to_string(Path::new(ROOT).join("lessons").join(folder).join(name)).ok();
        let mut bundle = Bundle::new(file("lesson.json").expect("a lesson"));
        bundle.attach(file);
        Lesson::parse(&bundle.json).expect("a lesson")
    }

    fn key(lab: &str) -> Lesson {
        let lab = read(&format!("lab-{lab}"));
        Lesson { assignment: Some(Assignment { published: fingerprints(&lab, &[]), ..Assignment::default() }), ..lab }
    }

    #[test]
    fn a_solution_is_recognized_with_other_names_comments_and_layout() {
        for key in LABS.map(key) {
            let code = key.files["solution.js"].join(" // mine\n\n");
            let code = code.replace("const ", "let ").replace("client", "who").replace("message", "m");
            assert!(is_copy(&key, &code), "{}", key.id);
            assert!(!is_copy(&key, &key.files["starter.js"].join("\n")), "{}", key.id);
        }
    }

    #[test]
    fn other_correct_designs_are_no_copies() {
        let designs = fs::read_dir(Path::new(ROOT).join("tests/labs/right")).expect("a folder").flatten();
        let designs = Vec::from_iter(designs.map(|file| fs::read_to_string(file.path()).expect("a file")));
        for lab in LABS {
            let (key, repaired) = (key(lab), read(&format!("repair-{lab}")).files);
            for (nth, code) in repaired.values().map(|lines| lines.join("\n")).chain(designs.clone()).enumerate() {
                assert!(!is_copy(&key, &code), "{lab}: {nth}");
            }
        }
    }
}
