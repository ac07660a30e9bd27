//! A board's program, which runs in a worker.

use js_sys::Uint8Array;
use quorum_game::{Reply, Request, Screen, trace::Trace};
use quorum_kernel::Text;
use wasm_bindgen::{JsCast, JsValue};

use super::worker::{Answers, Worker};

/// The start script of the program for a protocol's board.
pub fn script(protocol: &str) -> Result<String, Text> {
    let missing = || Text::new("level-no-board").with("id", protocol).shortened();
    Ok(format!("engine.js?{}", quorum_protocol_list::board_of(protocol).ok_or_else(missing)?))
}

/// Decodes a program's message. The first one brings its protocol's English text, which is added to the catalog.
pub fn read(data: JsValue) -> Option<Reply> {
    let reply = postcard::from_bytes(&data.dyn_into::<Uint8Array>().ok()?.to_vec()).ok()?;
    if let Reply::Ready(english) = &reply {
        quorum_text::extend(english);
    }
    Some(reply)
}

pub fn send(worker: &Worker, request: &Request) {
    let bytes = postcard::to_vec(request).expect("a request is plain data");
    worker.send_value(&Uint8Array::from(&bytes[..]));
}

/// A program whose answers can be awaited. Dropping it stops its search.
pub struct BoardProgram {
    worker: Worker,
    answers: Answers<Reply>,
}

impl BoardProgram {
    /// Waits until the program is ready, and adds its protocol's text to the page's.
    pub async fn start(protocol: &str) -> Result<Self, Text> {
        let answers = Answers::new();
        let worker = answers.load(&script(protocol)?, read, |_| ()).await;
        Ok(Self { worker: worker.ok_or_else(|| Text::new("problem-engine"))?, answers })
    }

    pub async fn ask(&self, request: Request) -> Result<Reply, Text> {
        send(&self.worker, &request);
        match self.answers.next().await {
            Some(Reply::Fault { problem, .. } | Reply::Refused(problem)) => Err(problem),
            reply => reply.ok_or_else(|| Text::new("problem-engine")),
        }
    }

    /// What these moves do in a step of the open game.
    pub async fn traces(&self, step: usize, moves: Vec<String>) -> Result<Vec<Trace>, Text> {
        let reply = self.ask(Request::Traces(step, moves)).await?;
        if let Reply::Traces(traces) = reply { Ok(traces) } else { Err(Text::new("problem-engine")) }
    }

    /// Like [`Self::ask`], for a request that's answered with a screen.
    pub async fn screen(&self, request: Request) -> Result<Screen, Text> {
        let Reply::Screen(screen) = self.ask(request).await? else { return Err(Text::new("problem-engine")) };
        Ok(*screen)
    }
}
