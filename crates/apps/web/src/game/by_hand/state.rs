//! The open run, and how it changes. Every change is kept.

use std::{cell::RefCell, rc::Rc};

use quorum_game::{Game, MOVES_MAX};
use quorum_kernel::Text;
use quorum_lesson::BoardRun;
use yew::{Callback, UseForceUpdateHandle, hook, use_force_update, use_memo};

use crate::files::{LessonFiles, RunKeeper};

/// A move in the middle of a run only replaces this many later ones. Otherwise, the list keeps both runs.
const REPLACED_MAX: usize = 5;

struct Shared {
    run: RefCell<Rc<BoardRun>>,
    notice: RefCell<Option<Text>>,
    keeper: RunKeeper,
    /// An embed keeps nothing.
    is_kept: bool,
    redraw: UseForceUpdateHandle,
}

/// The open run at one render.
#[derive(Clone)]
pub struct OpenRun {
    pub files: LessonFiles,
    pub game: Rc<Game>,
    pub run: Rc<BoardRun>,
    /// Why the run isn't kept, or can't go on.
    pub notice: Option<Text>,
    shared: Rc<Shared>,
}

impl PartialEq for OpenRun {
    fn eq(&self, other: &Self) -> bool {
        (&self.files, &self.run, &self.notice) == (&other.files, &other.run, &other.notice)
    }
}

#[hook]
pub fn use_open_run(
    files: &LessonFiles,
    game: &Rc<Game>,
    first: &Rc<BoardRun>,
    kept: Option<String>,
    is_kept: bool,
) -> OpenRun {
    let redraw = use_force_update();
    let shared = use_memo((), |()| Shared {
        run: first.clone().into(),
        notice: RefCell::default(),
        keeper: RunKeeper::new(kept),
        is_kept,
        redraw,
    });
    let (run, notice) = (shared.run.borrow().clone(), shared.notice.borrow().clone());
    OpenRun { files: files.clone(), game: game.clone(), run, notice, shared }
}

impl OpenRun {
    /// The run with the changes since this render.
    pub fn latest(&self) -> Rc<BoardRun> {
        self.shared.run.borrow().clone()
    }

    pub fn keeper(&self) -> &RunKeeper {
        &self.shared.keeper
    }

    pub fn change(&self, change: impl FnOnce(&mut BoardRun)) {
        let mut after = (**self.shared.run.borrow()).clone();
        change(&mut after);
        self.replace(after);
    }

    fn replace(&self, after: BoardRun) {
        let Shared { run, notice, keeper, is_kept, redraw } = &*self.shared;
        let before = run.borrow().clone();
        // Somebody who only watches a run doesn't get a copy of it.
        let is_watching = BoardRun { at: before.at, ..after.clone() } == *before;
        if *is_kept && (keeper.has_saved() || !is_watching) {
            let is_saved = keeper.save(after.name.clone(), true, after.write());
            notice.replace((!is_saved).then(|| Text::new("runs-not-kept")));
        }
        run.replace(Rc::new(after));
        redraw.force_update();
    }

    /// A callback that changes the run.
    pub fn on<T>(&self, change: impl Fn(&mut BoardRun, T) + 'static) -> Callback<T> {
        let open = self.clone();
        Callback::from(move |value| open.change(|run| change(run, value)))
    }

    pub fn report(&self, problem: Text) {
        self.shared.notice.replace(Some(problem));
        self.shared.redraw.force_update();
    }

    pub fn play(&self, label: String) {
        let run = self.shared.run.borrow().clone();
        if run.at == MOVES_MAX {
            return self.report(Text::new("runs-full").with("max", MOVES_MAX));
        }
        if run.moves.len() > run.at + REPLACED_MAX || run.captions.keys().any(|at| *at > run.at) {
            self.shared.keeper.start_another();
        }
        self.change(|run| run.play(label));
    }
}
