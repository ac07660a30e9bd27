//! Runs asynchronous work for as long as a component needs its result.

use std::{future::poll_fn, pin::Pin, task::Poll};

use futures_channel::oneshot;
use quorum_kernel::Text;
use yew::{hook, use_effect_with, use_state};

/// Something that has to be loaded first.
#[derive(Clone, Debug, PartialEq)]
pub enum Loaded<T> {
    Loading,
    /// It couldn't be loaded, for this reason.
    Failed(Text),
    Ready(T),
}

/// Runs `task` at the start and whenever `key` changes. An outdated task is dropped, which also stops its workers.
#[hook]
pub fn use_task<K, T, F>(key: K, task: F) -> Loaded<T>
where
    K: PartialEq + 'static,
    T: Clone + 'static,
    F: Future<Output = Result<T, Text>> + 'static,
{
    let state = use_state(|| Loaded::Loading);
    let setter = state.setter();
    use_effect_with(key, move |_| {
        setter.set(Loaded::Loading);
        let running = spawn(Box::pin(async move { setter.set(task.await.map_or_else(Loaded::Failed, Loaded::Ready)) }));
        move || drop(running)
    });
    (*state).clone()
}

/// Runs a task until it's done, or until the result of this function is dropped.
fn spawn(mut task: Pin<Box<dyn Future<Output = ()>>>) -> oneshot::Sender<()> {
    let (running, mut canceled) = oneshot::channel();
    wasm_bindgen_futures::spawn_local(poll_fn(move |context| match Pin::new(&mut canceled).poll(context) {
        Poll::Ready(_) => Poll::Ready(()),
        Poll::Pending => task.as_mut().poll(context),
    }));
    running
}
