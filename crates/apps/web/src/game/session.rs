//! The connection to a board's program, and what the browser stores about a game.

use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};

use quorum_game::{
    Assigned, Difficulty, Opening, Order, Press, Reply, Request, Screen,
    screen::{Advice, Saved, Task},
};
use quorum_kernel::Text;
use quorum_lesson::{LessonFault, SavedProgress, StepWork};
use yew::{Callback, UseForceUpdateHandle, hook, use_effect_with, use_force_update, use_memo, use_state_eq};

use super::{program, review::comes_back};
use crate::{
    files::{
        KeptSteps, LessonFiles, LessonOrigin, Place, Playing, Terms, Work, forget_in_tab, is_first_warning,
        load_progress, save_progress, set_mistake, use_storage_changes,
    },
    platform::{Layout, Query, Worker, browser, site, use_query},
};

/// The storage has lost progress that it had.
struct Deleted;

/// An open game at one moment.
#[derive(Clone, PartialEq)]
pub struct GameSession {
    /// `None` until the program has answered.
    pub screen: Option<Rc<Screen>>,
    pub progress: SavedProgress,
    /// Whether a press hasn't been answered yet.
    pub is_busy: bool,
    /// Why the game can't be played.
    pub problem: Option<Text>,
    /// Why progress is missing, or won't be kept.
    pub notice: Option<Text>,
    pub terms: Terms,
    /// What graded work has for the open step.
    pub answer: Option<StepWork>,
    pub press: Callback<Press>,
    /// Whether the game's last page is open.
    pub has_ended: bool,
    pub set_ended: Callback<bool>,
}

/// What the browser stores about a game.
#[derive(Clone, Copy, PartialEq)]
pub enum Storing {
    Everything,
    /// A look at a level doesn't count as work in the lesson.
    Wins,
    /// Practice only has to survive a reload.
    Practice,
    /// A teacher is showing the game.
    Nothing,
}

impl Storing {
    fn has_progress(self) -> bool {
        matches!(self, Self::Everything | Self::Wins)
    }
}

struct Connection {
    files: LessonFiles,
    work: Work,
    storing: Storing,
    is_graded: bool,
    /// The step that the address names.
    linked_step: RefCell<Option<String>>,
    /// The practice level that it names.
    linked_position: Cell<Option<Order>>,
    /// The progress that the storage had when it was last read.
    stored: RefCell<SavedProgress>,
    steps: KeptSteps,
    /// The work that those had when they were last read or written.
    stored_steps: RefCell<Vec<Saved>>,
    /// Whether the learner has started over, so that no earlier place counts.
    is_new_start: Cell<bool>,
    /// The place that was last remembered.
    place: RefCell<Option<Place>>,
    worker: RefCell<Option<Worker>>,
    /// How many requests haven't been answered.
    waiting: Cell<u32>,
    state: RefCell<State>,
}

#[derive(Clone, Default)]
struct State {
    screen: Option<Rc<Screen>>,
    progress: SavedProgress,
    problem: Option<Text>,
    notice: Option<Text>,
    has_ended: bool,
}

/// Opens a game at `step`, or else where the learner has left it. It starts over with a new `turn`, and whenever its
/// progress is deleted.
#[hook]
pub fn use_game(
    files: &LessonFiles,
    work: &Work,
    step: Option<String>,
    storing: Storing,
    terms: Terms,
    turn: u32,
) -> GameSession {
    let (redraw, deletions) = (use_force_update(), use_state_eq(|| 0_u32));
    let Query { layout, position, .. } = use_query();
    let is_one_step = layout == Layout::EmbedStep;
    let changes = use_storage_changes();
    let connection = use_memo((files.bundle.json.clone(), turn + *deletions, terms), |(_, turns, _)| {
        // After a new start, the address must not lead back to where the learner was.
        let first = step.as_ref().filter(|_| *turns > 0 && !is_one_step).map(|_| files.steps()[0].to_owned());
        first.iter().for_each(|first| site::replace_linked_step(first));
        let connection = Connection::open(files, work, first.or(step), storing, terms.is_graded, redraw.clone());
        connection.linked_position.set(position.filter(|_| storing == Storing::Practice));
        connection.is_new_start.set(*turns > 0);
        connection
    });
    if connection.read_progress().is_err() {
        forget_in_tab(&files.stored_name());
        deletions.set(*deletions + 1);
    }
    let own = Rc::downgrade(&*connection);
    use_effect_with(changes, move |_| own.upgrade().iter().for_each(|connection| connection.read_steps()));
    let State { screen, progress, problem, notice, has_ended } = connection.state.borrow().clone();
    let is_busy = connection.waiting.get() > 0;
    let callbacks = use_memo(Rc::as_ptr(&*connection), |_| {
        let press = connection.callback(&redraw, |connection, press| connection.send(&Request::Press(press)));
        (press, connection.callback(&redraw, Connection::set_ended))
    });
    let (press, set_ended) = (*callbacks).clone();
    let graded_step = screen.as_ref().filter(|_| terms.is_graded && storing == Storing::Everything);
    let answer = graded_step.and_then(|screen| work.get().steps.remove(&screen.saved.step));
    GameSession { screen, progress, is_busy, problem, notice, terms, answer, press, has_ended, set_ended }
}

/// Asks the generator for a level that the learner hasn't seen.
pub fn new_order(difficulty: Difficulty) -> Order {
    Order { seed: browser::random(), difficulty }
}

impl Connection {
    fn open(
        files: &LessonFiles,
        work: &Work,
        step: Option<String>,
        storing: Storing,
        is_graded: bool,
        redraw: UseForceUpdateHandle,
    ) -> Rc<Self> {
        let playing = match storing {
            Storing::Wins => Playing::Teaser,
            Storing::Practice => Playing::Practice,
            _ if is_graded => Playing::Graded,
            _ => Playing::Lesson,
        };
        let connection = Rc::new(Self {
            files: files.clone(),
            work: work.clone(),
            storing,
            is_graded,
            linked_step: step.into(),
            linked_position: Cell::new(None),
            stored: RefCell::default(),
            steps: KeptSteps::new(files.stored_name(), playing),
            stored_steps: RefCell::default(),
            is_new_start: Cell::new(false),
            place: RefCell::default(),
            worker: RefCell::default(),
            waiting: Cell::new(0),
            state: RefCell::default(),
        });
        if let Some(why) = load_progress(&files.stored_name(), &files.steps()).err().filter(|_| storing.has_progress())
        {
            connection.state.borrow_mut().notice = Some(Text::new("progress-damaged").with("why", why));
        }

        let (receiver, failing) = (Rc::downgrade(&connection), Rc::downgrade(&connection));
        let on_failure = redraw.clone();
        let receive = move |reply| {
            receiver.upgrade().inspect(|connection| connection.receive(reply));
            redraw.force_update();
        };
        let fail = move |_: &str| {
            if let Some(connection) = failing.upgrade() {
                connection.state.borrow_mut().problem = Some(Text::new("problem-engine"));
            }
            on_failure.force_update();
        };
        let load = |script: String| Worker::load(&script, program::read, receive, fail);
        match program::script(&files.lesson.scenario.protocol).map(load) {
            Ok(Some(worker)) => *connection.worker.borrow_mut() = Some(worker),
            Ok(None) => connection.state.borrow_mut().problem = Some(Text::new("problem-engine")),
            Err(why) => connection.state.borrow_mut().problem = Some(why),
        }
        connection
    }

    /// Takes in what the map, an import or another tab has done to the stored progress.
    fn read_progress(&self) -> Result<(), Deleted> {
        let steps = self.files.steps();
        let stored = self.storing.has_progress().then(|| load_progress(&self.files.stored_name(), &steps).ok());
        let Some(stored) = stored.flatten() else { return Ok(()) };
        if !stored.includes(&self.stored.replace(stored.clone())) {
            return Err(Deleted);
        }
        // The stored first answers come first. If the storage is full, the page has more than it.
        let progress = &mut self.state.borrow_mut().progress;
        let shown = std::mem::replace(progress, stored);
        progress.add(shown, &steps);
        Ok(())
    }

    /// Takes in what another tab has done in the steps, so that the next press doesn't replace it with older work.
    fn read_steps(&self) {
        let is_idle = self.place.borrow().is_some() && self.waiting.get() == 0;
        if is_idle && self.steps.all() != *self.stored_steps.borrow() {
            self.open_game();
        }
    }

    fn callback<T: 'static>(self: &Rc<Self>, redraw: &UseForceUpdateHandle, handle: fn(&Self, T)) -> Callback<T> {
        let (connection, redraw) = (Rc::downgrade(self), redraw.clone());
        Callback::from(move |value| {
            connection.upgrade().inspect(|connection| handle(connection, value));
            redraw.force_update();
        })
    }

    fn set_ended(&self, has_ended: bool) {
        self.state.borrow_mut().has_ended = has_ended;
        self.remember_place();
    }

    fn send(&self, request: &Request) {
        if let Some(worker) = &*self.worker.borrow() {
            self.waiting.set(self.waiting.get() + 1);
            program::send(worker, request);
        }
    }

    fn receive(&self, reply: Reply) {
        self.waiting.set(self.waiting.get().saturating_sub(1));
        match reply {
            Reply::Ready(_) => self.open_game(),
            Reply::Screen(screen) => {
                self.store(&screen);
                let is_last = screen.step + 1 == self.files.lesson.steps.len() && screen.saved.order.is_none();
                self.state.borrow_mut().has_ended &= is_last;
                self.state.borrow_mut().screen = Some(screen.into());
                self.remember_place();
            }
            Reply::Fault { step, field, problem } => {
                let fault = LessonFault::new(format!("{}.{field}", self.files.lesson.place_of(step)), problem);
                self.state.borrow_mut().problem = Some(fault.in_text(&self.files.bundle.json).into_problem());
            }
            Reply::Refused(why) => self.state.borrow_mut().problem = Some(why),
            Reply::Appraisal(_) | Reply::Script(_) | Reply::Traces(_) => {}
        }
    }

    /// The place at which the game opens. A reload and Back return to what was there. Otherwise, the address decides, and
    /// then the learner's last place.
    fn first_place(&self, progress: &SavedProgress) -> Place {
        let (steps, step, order) = (self.files.steps(), self.linked_step.borrow().clone(), self.linked_position.get());
        let has_places = matches!(self.storing, Storing::Everything | Storing::Practice) && !self.is_new_start.get();
        let taken_over = has_places.then(|| self.steps.take_over()).flatten();
        // The learner may have gone on in another tab in the meantime.
        let is_current = |last: &Place| progress.open.iter().all(|open| *open == last.step);
        let last = taken_over
            .or_else(|| self.steps.last_place())
            .filter(|last| step.is_none() && order.is_none() && is_current(last));
        self.steps.place_in_history().or(last).filter(|_| has_places).unwrap_or_else(|| Place {
            step: step.or_else(|| Some(steps[progress.resume(&steps)?].to_owned())).unwrap_or_default(),
            order: (self.storing == Storing::Practice).then(|| order.unwrap_or_else(|| new_order(Difficulty::Medium))),
            has_ended: false,
        })
    }

    /// Lets the address, the browser's history and the tab follow the learner.
    fn remember_place(&self) {
        let State { screen: Some(screen), has_ended, .. } = self.state.borrow().clone() else { return };
        let place = Place { step: screen.saved.step.clone(), order: screen.saved.order, has_ended };
        if matches!(self.storing, Storing::Wins | Storing::Nothing)
            || self.place.replace(Some(place.clone())).as_ref() == Some(&place)
        {
            return;
        }
        if self.storing == Storing::Everything && self.linked_step.borrow().iter().any(|linked| *linked != place.step) {
            self.linked_step.replace(Some(place.step.clone()));
            site::replace_linked_step(&place.step);
        }
        if self.linked_position.get().zip(place.order).is_some_and(|(linked, own)| linked != own) {
            self.linked_position.take();
            self.linked_step.take();
            site::replace_address(
                &(self.files.route().href() + &Query { practice: true, ..Query::default() }.suffix()),
            );
        }
        self.steps.set_place_in_history(&place);
        // A link to one position, such as the puzzle of the day, doesn't interrupt other practice.
        if self.linked_position.get().is_none() {
            self.steps.set_last_place(&place);
        }
    }

    fn open_game(&self) {
        let lesson = &self.files.lesson;
        let Some(game) = lesson.game() else { return };
        let (progress, steps) = (self.state.borrow().progress.clone(), self.files.steps());
        let Place { step, order, has_ended } =
            self.place.borrow().clone().unwrap_or_else(|| self.first_place(&progress));
        self.state.borrow_mut().has_ended = has_ended;
        let step = if steps.contains(&step.as_str()) { step } else { order.map_or(steps[0], |_| "").to_owned() };
        let mut others = self.steps.all();
        self.stored_steps.replace(others.clone());
        // The start page only keeps a win, and that mustn't bring back progress that another tab has deleted.
        others.retain(|kept| {
            self.storing != Storing::Nothing && (self.storing != Storing::Wins || progress.has(&kept.step))
        });
        // An order picks its step by itself.
        let kept = others.iter().find(|kept| kept.order == order && (kept.step == step || step.is_empty())).cloned();
        let saved = kept.unwrap_or_else(|| Saved { step, order, ..Saved::default() });
        let mut opening = Opening {
            first_answers: progress.first_answers.into_iter().collect(),
            is_graded: self.is_graded,
            assigned: lesson.is_assigned().then_some(Assigned { has_hints: lesson.allow_hints }),
            others,
            ..Opening::new(game, saved)
        };
        for (step, work) in self.work.get().steps.into_iter().filter(|_| self.storing.has_progress()) {
            work.moves().into_iter().for_each(|moves| drop(opening.attacks.insert(step.clone(), moves)));
        }
        self.send(&Request::Open(Box::new(opening)));
    }

    fn store(&self, screen: &Screen) {
        let (id, is_won) = (&screen.saved.step, is_won(screen));
        // The start page only shows one level, so it doesn't know where the learner is.
        let new = SavedProgress { open: (self.storing != Storing::Wins).then(|| id.clone()), ..earned(screen) };
        self.state.borrow_mut().progress.add(new.clone(), &self.files.steps());
        if self.storing == Storing::Nothing || self.storing == Storing::Wins && !is_won {
            return;
        }
        // Opening a step is no work, so it replaces none from another tab, and repeats no mistake.
        let before = self.state.borrow().screen.clone();
        let before = before.filter(|before| (&before.saved.step, before.saved.order) == (id, screen.saved.order));
        let is_changed = before.as_ref().is_some_and(|before| before.saved != screen.saved);
        let is_kept = !is_changed || self.steps.save(&screen.saved);
        if is_changed {
            self.stored_steps.replace(self.steps.all());
        }
        let was_mistake = before.map(|before| comes_back(&self.files.lesson, &before));
        let mistake =
            comes_back(&self.files.lesson, screen).filter(|it| was_mistake.is_some_and(|was| was != Some(*it)));
        let mistake = mistake.filter(|_| self.files.origin == LessonOrigin::Site && !self.is_graded);
        let mut saved = mistake.map_or(Ok(()), |comes_back| set_mistake(&self.files.id, id, comes_back));
        if self.storing != Storing::Practice {
            saved = saved.and(save_progress(&self.files.stored_name(), &self.files.steps(), new));
        }
        if (saved.is_err() || !is_kept) && is_first_warning() {
            self.state.borrow_mut().notice = Some(Text::new("progress-not-kept"));
        }
        if self.storing == Storing::Practice {
            return;
        }
        let work = work_in(screen);
        if work != StepWork::default() {
            self.work.add(id, work);
        }
    }
}

/// What a screen adds to the hand-in.
fn work_in(screen: &Screen) -> StepWork {
    let call = matches!(screen.task, Task::Called { .. }).then(|| StepWork::CALL.to_owned());
    let has_hint =
        matches!(screen.advice(), Some(Advice::Winnable { .. } | Advice::Lost { .. } | Advice::Hopeless { .. }));
    let won = if is_won(screen) { StepWork::of_moves(&screen.saved.moves) } else { StepWork::default() };
    let rule = if let Task::Rule { answer, .. } = &screen.task { answer.clone() } else { None };
    let first_answer = screen.saved.reason().cloned().or(call);
    StepWork { first_answer, rule, hint: has_hint || screen.saved.is_helped, ..won }
}

pub fn is_won(screen: &Screen) -> bool {
    matches!(
        screen.task,
        Task::Won { blocker: None, .. } | Task::Repair { .. } | Task::Write { .. } | Task::Rule { .. }
    )
}

/// The progress that a screen shows.
fn earned(screen: &Screen) -> SavedProgress {
    let (id, mut earned) = (&screen.saved.step, SavedProgress::default());
    earned.done.extend(screen.is_done.then(|| id.clone()));
    // In a level that can't be won, a right first answer is the gold medal, so one with help doesn't count.
    let is_short_of_gold = screen.par.is_none()
        && !matches!(screen.task, Task::Won { is_gold: true, .. } | Task::Sheet { .. } | Task::Exam { .. });
    let first_answer = screen.first_answer.filter(|right| !(*right && is_short_of_gold));
    earned.first_answers.extend(first_answer.map(|right| (id.clone(), right)));
    // In the others, the fewest moves decide the medal.
    if is_won(screen) && !screen.saved.is_helped && screen.first_answer != Some(false) {
        earned.best.insert(id.clone(), screen.saved.moves.len() as u32);
    }
    earned
}
