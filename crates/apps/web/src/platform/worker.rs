//! Runs our WebAssembly programs in web workers.

use std::{
    cell::{Cell, RefCell},
    collections::VecDeque,
    rc::Rc,
};

use futures_channel::oneshot;
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use web_sys::{Event, MessageEvent};

/// A program in a worker. Dropping it stops the program.
pub struct Worker {
    worker: web_sys::Worker,
    _on_message: Closure<dyn FnMut(MessageEvent)>,
    _on_error: Closure<dyn FnMut(Event)>,
}

impl Drop for Worker {
    fn drop(&mut self) {
        self.end();
    }
}

impl Worker {
    /// Loads a program. `loader` is the name of its start script. `read` decodes the program's messages, and
    /// `receive` gets them. `fail` gets the reason if the program can't be loaded, if it breaks, or if a message can't be
    /// decoded because the program is from another version of the site.
    pub fn load<T: 'static>(
        loader: &str,
        read: impl Fn(JsValue) -> Option<T> + 'static,
        receive: impl Fn(T) + 'static,
        fail: impl Fn(&str) + 'static,
    ) -> Option<Self> {
        Self::start(loader, Box::new(move |data| read(data).map(&receive).is_some()), Rc::new(fail))
    }

    /// `receive` returns false if it can't decode a message.
    fn start(loader: &str, receive: Box<dyn Fn(JsValue) -> bool>, fail: Rc<dyn Fn(&str)>) -> Option<Self> {
        let worker = crate::platform::site::start_worker(loader).ok()?;
        let failing = fail.clone();
        let on_message = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            if !receive(event.data()) {
                failing("A message can't be decoded.");
            }
        });
        let on_error = Closure::<dyn FnMut(Event)>::new(move |event: Event| {
            // The page itself still works, so it mustn't show its error screen.
            event.prevent_default();
            event.stop_propagation();
            let message = js_sys::Reflect::get(&event, &"message".into()).ok().and_then(|message| message.as_string());
            fail(&message.unwrap_or_default());
        });
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        Some(Self { worker, _on_message: on_message, _on_error: on_error })
    }

    /// Stops the program and frees its memory.
    pub fn end(&self) {
        crate::platform::site::stop_worker(&self.worker);
    }

    /// Sends a message to the program.
    pub fn send(&self, json: &str) {
        self.send_value(&JsValue::from_str(json));
    }

    pub fn send_value(&self, value: &JsValue) {
        // If the worker is broken, its error handler has already reported it.
        let _broken = self.worker.post_message(value);
    }
}

/// Waits for the messages of a worker that answers its requests in order.
#[derive(Clone)]
pub struct Answers<T>(Rc<RefCell<VecDeque<oneshot::Sender<T>>>>);

impl<T: 'static> Answers<T> {
    pub fn new() -> Self {
        Self(Rc::default())
    }

    /// Loads a program, and waits for its first message, which says that it's ready. `on_break` gets the reason if the
    /// program breaks after that.
    pub async fn load(&self, loader: &str, read: fn(JsValue) -> Option<T>, on_break: fn(&str)) -> Option<Worker> {
        // An earlier worker may have left a request unanswered.
        self.give_up();
        let (receiving, failing, is_ready) = (self.0.clone(), self.0.clone(), Rc::new(Cell::new(false)));
        let was_ready = is_ready.clone();
        let receive = move |message| drop(receiving.borrow_mut().pop_front().map(|waiting| waiting.send(message)));
        let fail = move |why: &str| {
            // Dropping the senders tells the callers that no answer will come.
            failing.take();
            if was_ready.get() {
                on_break(why);
            }
        };
        let worker = Worker::load(loader, read, receive, fail)?;
        self.next().await?;
        is_ready.set(true);
        Some(worker)
    }

    /// `None` if the worker breaks, or after [`Answers::give_up`].
    pub async fn next(&self) -> Option<T> {
        let (sender, message) = oneshot::channel();
        self.0.borrow_mut().push_back(sender);
        message.await.ok()
    }

    /// Returns whether an answer was still missing.
    pub fn give_up(&self) -> bool {
        !self.0.take().is_empty()
    }
}
