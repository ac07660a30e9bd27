//! A family's program that plays games. It has no clock and no history, so it's small.
//!
//! It receives [`Request`]s as JSON, and answers each with a [`Reply`] in postcard. Its first message is [`Reply::Ready`].

use quorum_board::{AnyBoard, Playable, Reply, Request, Session};
use quorum_kernel::Text;

use crate::worker::{Message, on_message, send_bytes};

/// Handles requests for as long as the worker lives.
pub fn serve<P: Playable>() {
    let mut session = None;
    on_message(move |message| {
        let request = if let Message::Json(json) = message { serde_json::from_str(&json).ok() } else { None };
        send(&answer(AnyBoard::of::<P>(), &mut session, request));
    });
    send(&Reply::Ready(P::ENGLISH.to_owned()));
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
        // The page is another version, so it's told to reload.
        _ => Reply::Refused(Text::new("problem-engine")),
    }
}

fn send(reply: &Reply) {
    send_bytes(postcard::to_allocvec(reply).expect("plain data"));
}
