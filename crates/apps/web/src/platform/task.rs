//! Runs asynchronous work for as long as a component needs its result.

use std::{any::Any, future::poll_fn, pin::Pin, rc::Rc, task::Poll};

use futures_channel::oneshot;
use quorum_kernel::Text;
use yew::{Hook, HookContext, hook, use_effect_with, use_state};

pub type Task<T> = Pin<Box<dyn Future<Output = T>>>;

/// Something that has to be loaded first.
#[derive(Clone, Debug, PartialEq)]
pub enum Loaded<T> {
    Loading,
    /// It couldn't be loaded, for this reason.
    Failed(Text),
    Ready(T),
}

impl<T> Loaded<T> {
    pub fn ready(&self) -> Option<&T> {
        if let Self::Ready(result) = self { Some(result) } else { None }
    }
}

/// Runs `task` at the start and whenever `key` changes. An outdated task is dropped, which also stops its workers.
pub fn use_task<T: Clone + 'static>(
    key: impl PartialEq + 'static,
    task: impl Future<Output = Result<T, Text>> + 'static,
) -> TaskHook<T> {
    TaskHook { key: Key::new(key), task: Box::pin(task), keeps_result: false }
}

/// Like [`use_task`], but the last result stays until the next task is done.
pub fn use_refreshed<T: Clone + 'static>(
    key: impl PartialEq + 'static,
    task: impl Future<Output = Result<T, Text>> + 'static,
) -> TaskHook<T> {
    TaskHook { keeps_result: true, ..use_task(key, task) }
}

/// It doesn't have the types of its key and its task, because each would add a copy of the hook to the download.
pub struct TaskHook<T> {
    key: Key,
    task: Task<Result<T, Text>>,
    keeps_result: bool,
}

impl<T: Clone + 'static> Hook for TaskHook<T> {
    type Output = Loaded<T>;

    fn run(self, context: &mut HookContext) -> Loaded<T> {
        let mut task = self.task;
        let task = poll_fn(move |context| task.as_mut().poll(context).map_ok(|result| Rc::new(result) as Rc<dyn Any>));
        match use_any_task(self.key, Box::pin(task), self.keeps_result).run(context) {
            Loaded::Loading => Loaded::Loading,
            Loaded::Failed(why) => Loaded::Failed(why),
            Loaded::Ready(result) => result.downcast_ref().cloned().map_or(Loaded::Loading, Loaded::Ready),
        }
    }
}

struct Key {
    value: Box<dyn Any>,
    equals: fn(&dyn Any, &dyn Any) -> bool,
}

impl Key {
    fn new<K: PartialEq + 'static>(key: K) -> Self {
        Self { value: Box::new(key), equals: |a, b| a.downcast_ref::<K>() == b.downcast_ref::<K>() }
    }
}

impl PartialEq for Key {
    fn eq(&self, other: &Self) -> bool {
        (self.equals)(&*self.value, &*other.value)
    }
}

#[hook]
fn use_any_task(key: Key, task: Task<Result<Rc<dyn Any>, Text>>, keeps_result: bool) -> Loaded<Rc<dyn Any>> {
    let state = use_state(|| Loaded::Loading);
    let setter = state.setter();
    use_effect_with(key, move |_| {
        if !keeps_result {
            setter.set(Loaded::Loading);
        }
        let running = spawn(Box::pin(async move { setter.set(task.await.map_or_else(Loaded::Failed, Loaded::Ready)) }));
        move || drop(running)
    });
    (*state).clone()
}

/// Runs all tasks at the same time, and returns their results in order.
pub async fn join_all<T>(tasks: impl Iterator<Item = impl Future<Output = T>>) -> Vec<T> {
    let mut all = Vec::from_iter(tasks.map(|task| (Box::pin(task), None)));
    poll_fn(|context| {
        for (task, result) in all.iter_mut().filter(|(_, result)| result.is_none()) {
            *result = if let Poll::Ready(done) = task.as_mut().poll(context) { Some(done) } else { None };
        }
        if all.iter().all(|(_, result)| result.is_some()) { Poll::Ready(()) } else { Poll::Pending }
    })
    .await;
    all.into_iter().filter_map(|(_, result)| result).collect()
}

/// Runs a task until it's done, or until the result of this function is dropped.
fn spawn(mut task: Task<()>) -> oneshot::Sender<()> {
    let (running, mut canceled) = oneshot::channel();
    wasm_bindgen_futures::spawn_local(poll_fn(move |context| match Pin::new(&mut canceled).poll(context) {
        Poll::Ready(_) => Poll::Ready(()),
        Poll::Pending => task.as_mut().poll(context),
    }));
    running
}
