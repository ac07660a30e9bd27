//! The answer key says each solution in words, with the lesson's names.

use std::{
    pin::pin,
    task::{Context, Poll, Waker},
};

use quorum_kernel::NodeId;
use quorum_lesson::prose::Prose;
use quorum_scene::{Command, LessonSource};
use quorum_tests::Ask;
use quorum_timed_words::PlayedSolution;

use super::{file, guided, lesson, source};

fn prose(id: &str) -> Prose {
    Prose::parse(&file(&format!("{id}/en.md"))).expect("it's valid")
}

/// The sentences for each of a lesson's steps.
fn solutions(id: &str) -> Vec<Vec<String>> {
    let (lesson, prose, mut engine) = (lesson(id), prose(id), quorum_tests::engine());
    engine.ask(Command::OpenLesson(LessonSource::new(id, source(id)))).expect("it opens");
    let sentences = |step: usize| {
        let playing = pin!(PlayedSolution::play(&lesson, step, async |command| engine.handle(command)));
        match playing.poll(&mut Context::from_waker(Waker::noop())) {
            Poll::Ready(Ok(solution)) => solution.sentences(&lesson, &prose),
            other => panic!("{id}, step {step}: {other:?}"),
        }
    };
    (0..lesson.steps.len()).map(sentences).collect()
}

#[test]
fn a_solution_names_its_buttons_and_its_letters() {
    let all = solutions("fencing-tokens");
    assert!(all[0].is_empty(), "this step has no solution");
    let [freeze, wait, wake, delay, end] = &all[1][..] else { panic!("{:#?}", all[1]) };
    assert_eq!([freeze, wake, end], ["Press “Freeze Ada”.", "Press “Wake Ada”.", "Play until you reach the goal."]);
    assert!(wait.starts_with("Wait until “") && wait.ends_with("” from Bob to Database is halfway."), "{wait}");
    assert!(delay.starts_with("Delay “") && delay.ends_with("” from Bob to Database by 30 ms."), "{delay}");
    // One button crashes and restarts Redis.
    assert_eq!(all[3][1], "Press “Bob sells a seat”.");
    assert!(all[3][2].contains("until this happens: "), "{:#?}", all[3]);
}

#[test]
fn no_solution_has_code_in_it() {
    for id in guided().into_iter().filter(|id| !lesson(id).runs_programs()) {
        let prose = prose(&id);
        for (step, sentences) in lesson(&id).steps.iter().zip(solutions(&id)) {
            let has_solution = step.script().is_some_and(|(field, moves)| field == "solution" && !moves.is_empty());
            assert_eq!(!sentences.is_empty(), has_solution, "{id}, {}", step.id());
            let names = prose.names_in(step.id());
            let has_name =
                |word: &str| word.parse::<NodeId>().is_ok() && names.get(word).is_some_and(|it| !it.contains(word));
            for sentence in sentences {
                let is_code = sentence.starts_with('[') || sentence.ends_with(": .") || sentence.contains("{\"");
                let has_id = sentence.split(|c: char| !c.is_ascii_alphanumeric()).any(has_name);
                assert!(!is_code && !has_id, "{id}, {}: {sentence}", step.id());
            }
        }
    }
}
