//! The page's only animation-frame loop. In each frame it calls the painters, which move elements without a render.

use std::{
    cell::{Cell, RefCell},
    collections::VecDeque,
    rc::Rc,
};

use gloo::render::{AnimationFrame, request_animation_frame};
use yew::Callback;

use super::{Due, ViewClock};

type Painter = Rc<dyn Fn(f64)>;
type Task = Box<dyn FnOnce()>;

/// How many frames with a new scene a task waits for. At high speeds, no frame is idle unless we keep it free.
const BUSY_FRAMES_MAX: u8 = 2;

/// When a task gets a frame of its own.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Turn {
    /// Before the next scene.
    Next,
    /// When there's no new scene, or after a few of them.
    Idle,
}

/// The loop and its clock, provided as a Yew context. Cheap to clone. Two are equal if they are the same loop.
#[derive(Clone, Default)]
pub struct Frames(Rc<Inner>);

#[derive(Default)]
struct Inner {
    clock: RefCell<ViewClock>,
    painters: RefCell<Vec<Painter>>,
    on_due: RefCell<Callback<Due>>,
    /// The requested frame. Dropping it would cancel it.
    frame: RefCell<Option<AnimationFrame>>,
    /// The timestamp of the previous frame, if time was moving then.
    last_ms: Cell<Option<f64>>,
    tasks: RefCell<VecDeque<(Turn, Task)>>,
    /// For how many frames the first idle task has waited.
    busy_frames: Cell<u8>,
}

impl PartialEq for Frames {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Frames {
    /// Calls `paint` with the view time in virtual microseconds: now, and in every frame in which it has changed.
    /// Returns the function that ends this.
    pub fn subscribe(self, paint: impl Fn(f64) + 'static) -> impl FnOnce() {
        paint(self.now());
        // Time stands still in many frames: during a story's rests, and while the clock waits for a scene.
        let painted_us = Cell::new(self.now());
        let painter: Painter = Rc::new(move |now| {
            if painted_us.replace(now) != now {
                paint(now);
            }
        });
        self.0.painters.borrow_mut().push(painter.clone());
        move || self.0.painters.borrow_mut().retain(|other| !Rc::ptr_eq(other, &painter))
    }

    /// View time in virtual microseconds.
    pub fn now(&self) -> f64 {
        self.0.clock.borrow().now()
    }

    pub fn is_moving(&self) -> bool {
        self.0.clock.borrow().is_moving()
    }

    /// Sets the function to call when the engine has to be asked for something. Replaces the previous one.
    pub fn on_due(&self, tell: impl Fn(Due) + 'static) {
        *self.0.on_due.borrow_mut() = Callback::from(tell);
    }

    /// Runs a task in a later frame that has neither a new scene nor another task.
    pub fn defer(&self, turn: Turn, task: impl FnOnce() + 'static) {
        let mut tasks = self.0.tasks.borrow_mut();
        match turn {
            Turn::Next => tasks.push_front((turn, Box::new(task))),
            Turn::Idle => tasks.push_back((turn, Box::new(task))),
        }
        self.request();
    }

    pub fn stop(&self) {
        self.with_clock(ViewClock::stop);
    }

    /// Changes the clock, and requests a frame.
    pub fn with_clock<T>(&self, change: impl FnOnce(&mut ViewClock) -> T) -> T {
        let out = change(&mut self.0.clock.borrow_mut());
        self.request();
        out
    }

    fn request(&self) {
        if self.0.frame.borrow().is_none() {
            let frames = self.clone();
            *self.0.frame.borrow_mut() = Some(request_animation_frame(move |ms| frames.frame(ms)));
        }
    }

    fn frame(&self, ms: f64) {
        self.0.frame.borrow_mut().take();
        let wall_ms = self.0.last_ms.get().map_or(0.0, |last| ms - last);
        let turn = self.0.tasks.borrow().front().map(|(turn, _)| *turn);
        let is_reserved = turn == Some(Turn::Next) || self.0.busy_frames.get() >= BUSY_FRAMES_MAX;
        let due = if is_reserved {
            self.0.clock.borrow_mut().coast(wall_ms);
            None
        } else {
            self.0.clock.borrow_mut().tick(wall_ms)
        };
        // This task replaces most of the painters, and the new ones paint at once.
        if turn != Some(Turn::Next) {
            self.paint();
        }
        if let Some(due) = due {
            let tell = self.0.on_due.borrow().clone();
            tell.emit(due);
        }
        if is_reserved || !self.0.clock.borrow().expects_scene() {
            self.run_task();
        } else if turn.is_some() {
            self.0.busy_frames.update(|frames| frames + 1);
        }
        if self.is_moving() {
            self.0.last_ms.set(Some(ms));
            self.request();
        } else {
            self.0.last_ms.set(None);
        }
    }

    fn run_task(&self) {
        let Some((turn, task)) = self.0.tasks.borrow_mut().pop_front() else { return };
        if turn == Turn::Idle {
            self.0.busy_frames.set(0);
        }
        task();
        // Other tasks can be waiting, even if time has stopped.
        self.request();
    }

    fn paint(&self) {
        let now = self.now();
        // A painter can subscribe or drop others, so the list must not be borrowed while they paint.
        let painters = self.0.painters.borrow().clone();
        for paint in painters {
            paint(now);
        }
    }
}
