//! Runs our WebAssembly programs in web workers.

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
        fail: impl Fn(&str) + Clone + 'static,
    ) -> Option<Self> {
        let worker = crate::platform::site::start_worker(loader).ok()?;
        let on_message = {
            let fail = fail.clone();
            Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| match read(event.data()) {
                Some(message) => receive(message),
                None => fail("A message can't be decoded."),
            })
        };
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
