//! The program that plays one protocol's games. It has no clock and no history, so it's small.
//!
//! It answers each [`Request`] with a [`Reply`], both in postcard. Its first message is [`Reply::Ready`].

use quorum_game::{AnyBoard, Fault, Reply, Request, Session};
use quorum_kernel::Text;

use crate::{Message, on_message, send_bytes};

/// Handles requests for as long as the worker lives.
pub fn serve(board: AnyBoard) {
    let mut session = None;
    on_message(move |message| {
        let request = if let Message::Bytes(bytes) = message { postcard::from_bytes(&bytes).ok() } else { None };
        send(&answer(board, &mut session, request));
    });
    send(&Reply::Ready(board.english.concat()));
}

fn answer(board: AnyBoard, open: &mut Option<Session>, request: Option<Request>) -> Reply {
    match (request, open.as_mut()) {
        (Some(Request::Open(opening)), _) => match Session::open(board, *opening) {
            Ok(session) => Reply::Screen(Box::new(open.insert(session).screen())),
            Err((step, fault)) => Reply::Fault { step, field: fault.field, problem: fault.problem },
        },
        (Some(Request::Press(press)), Some(session)) => {
            session.press(press);
            Reply::Screen(Box::new(session.screen()))
        }
        (Some(Request::Traces(index, moves)), Some(session)) => Reply::Traces(session.traces(index, moves)),
        (Some(Request::Show(asked)), _) => {
            asked.0.sandbox(board, &asked.1).map_or_else(refusal, |screen| Reply::Screen(Box::new(screen)))
        }
        (Some(Request::Appraise(asked)), _) => asked.0.appraise(board, &asked.1).map_or_else(refusal, Reply::Appraisal),
        (Some(Request::Script(asked)), _) => asked.0.script(board, &asked.1).map_or_else(refusal, Reply::Script),
        // The page is another version, so it's told to reload.
        _ => Reply::Refused(Text::new("problem-engine")),
    }
}

fn refusal(fault: Fault) -> Reply {
    Reply::Refused(fault.problem)
}

fn send(reply: &Reply) {
    send_bytes(postcard::to_vec(reply).expect("plain data"));
}
