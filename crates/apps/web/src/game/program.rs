//! A board's program, which runs in a worker.

use std::{cell::RefCell, collections::VecDeque, rc::Rc};

use futures_channel::oneshot;
use js_sys::Uint8Array;
use quorum_board::{Reply, Request, Screen};
use quorum_kernel::Text;
use quorum_scene::i18n;
use wasm_bindgen::{JsCast, JsValue};

use crate::platform::Worker;

/// Starts the program for a protocol's board. See [`Worker::load`].
pub fn start_worker(
    protocol: &str,
    receive: impl Fn(Reply) + 'static,
    fail: impl Fn(&str) + Clone + 'static,
) -> Result<Worker, Text> {
    let program = quorum_protocol_list::board_of(protocol)
        .ok_or_else(|| Text::new("level-no-board").with("id", protocol).shortened())?;
    let read = |data: JsValue| postcard::from_bytes(&data.dyn_into::<Uint8Array>().ok()?.to_vec()).ok();
    Worker::load(&format!("engine.js?{program}"), read, receive, fail).ok_or_else(|| Text::new("problem-engine"))
}

pub fn send(worker: &Worker, request: &Request) {
    let bytes = postcard::to_vec(request).expect("a request is plain data");
    worker.send_value(&Uint8Array::from(&bytes[..]));
}

/// A program whose answers can be awaited. Dropping it stops its search.
pub struct BoardProgram {
    worker: Worker,
    /// Who gets the next replies, in order.
    waiting: Rc<RefCell<VecDeque<oneshot::Sender<Reply>>>>,
}

impl BoardProgram {
    /// Waits until the program is ready, and adds its protocol's text to the page's.
    pub async fn start(protocol: &str) -> Result<Self, Text> {
        let waiting: Rc<RefCell<VecDeque<oneshot::Sender<Reply>>>> = Rc::default();
        let (receiver, failing) = (waiting.clone(), waiting.clone());
        let receive = move |reply| {
            let next = receiver.borrow_mut().pop_front();
            let _is_outdated = next.map(|sender| sender.send(reply));
        };
        let program = Self { worker: start_worker(protocol, receive, move |_| drop(failing.take()))?, waiting };
        if let Reply::Ready(english) = program.next_reply().await? {
            i18n::extend(&english);
        }
        Ok(program)
    }

    pub async fn ask(&self, request: Request) -> Result<Reply, Text> {
        send(&self.worker, &request);
        self.next_reply().await
    }

    /// The same for a request that's answered with a screen.
    pub async fn screen(&self, request: Request) -> Result<Screen, Text> {
        let Reply::Screen(screen) = self.ask(request).await? else { return Err(Text::new("problem-engine")) };
        Ok(*screen)
    }

    async fn next_reply(&self) -> Result<Reply, Text> {
        let (sender, reply) = oneshot::channel();
        self.waiting.borrow_mut().push_back(sender);
        match reply.await {
            Ok(Reply::Fault { problem, .. } | Reply::Refused(problem)) => Err(problem),
            Ok(reply) => Ok(reply),
            Err(_) => Err(Text::new("problem-engine")),
        }
    }
}
