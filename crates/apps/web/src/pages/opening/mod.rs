//! Opens runs, lessons, hand-ins and progress from files, which can be dropped anywhere or chosen in a file picker. If a
//! file can't be opened, the page says why and the current run stays open.

mod file_content;
mod keys;
pub mod open;
mod roster;
mod state;

use std::rc::Rc;

use js_sys::Promise;
use quorum_kernel::Text;
use quorum_scene::RECORDING_BYTES_MAX;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use yew::{
    Callback, DragEvent, UseStateHandle, hook, use_callback, use_effect_with, use_mut_ref, use_state, use_state_eq,
};

pub use self::state::Outcome;
use self::state::{LATEST, Opening, keep_class, latest};
use crate::{
    files::OpenedFiles,
    platform::{
        Route, Task,
        browser::{GivenFile, given_files, has_files, read_files},
        intercept,
        switching::{switch_to_full, take_unfinished},
        use_listeners,
    },
    widgets::OpenFiles,
};

/// The name under which a small program leaves the files that it was given to the full one.
const UNFINISHED: &str = "files";

pub type FileOpener = fn(Opening, Vec<GivenFile>) -> Task<()>;

/// The files that were opened, and a way to open more.
pub struct Files {
    pub opened: UseStateHandle<OpenedFiles>,
    /// Whether the last files could be opened, until the reader dismisses the message.
    pub outcome: UseStateHandle<Option<Outcome>>,
    /// Whether files are being dragged over the page.
    pub dragging: bool,
    /// Opens the files from a file picker.
    pub open: OpenFiles,
    pub clear_hand_ins: Callback<()>,
}

/// Opens files that are dropped on the page or picked. `route` is the current address. Without `open_files`, the
/// full program takes over, and opens them.
#[hook]
pub fn use_files(route: &Route, open_files: Option<FileOpener>) -> Files {
    let opened = use_state(latest);
    let outcome = use_state_eq(|| None::<Outcome>);
    let dragging = use_state_eq(|| false);
    let current = use_mut_ref(|| Route::Home);
    let on_files = {
        let (opened, outcome, current) = (opened.clone(), outcome.clone(), current.clone());
        Callback::from(move |files: Option<Vec<GivenFile>>| {
            let Some(files) = files else {
                return outcome.set(Some(Outcome::Refused(Text::new("file-too-many"), None)));
            };
            let is_grading = matches!(*current.borrow(), Route::Grades(_));
            let opening = Opening { opened: opened.clone(), outcome: outcome.clone(), is_grading };
            if let Some(open) = open_files {
                spawn_local(open(opening, files));
            }
        })
    };
    let on_read = {
        let (on_files, outcome) = (on_files.clone(), outcome.setter());
        Callback::from(move |read: Promise| {
            let (on_files, outcome) = (on_files.clone(), outcome.clone());
            spawn_local(async move {
                if open_files.is_some() {
                    on_files.emit(given_files(read, RECORDING_BYTES_MAX).await);
                } else {
                    outcome.set(Some(Outcome::Refused(switch_to_full(UNFINISHED, read.into()).await, None)));
                }
            });
        })
    };
    let picked = on_read.clone();
    let open = use_callback((), move |source: JsValue, ()| picked.emit(read_files(&source, RECORDING_BYTES_MAX)));
    use_effect_with((), move |()| take_unfinished(UNFINISHED).into_iter().for_each(|read| on_read.emit(read.into())));
    let (cleared, closed) = (opened.setter(), opened.setter());
    let clear_hand_ins = Callback::from(move |()| {
        LATEST.set(OpenedFiles { hand_ins: Rc::default(), roster: None, ..latest() });
        cleared.set(latest());
    });
    use_effect_with(route.clone(), move |route| {
        let before = current.replace(route.clone());
        if let Route::Grades(Some(_)) = route {
            let (path, link) = (t!("grades-link"), route.href().replace("%20", ""));
            let file = GivenFile { path, source: link.as_str().into(), text: Ok(link), is_too_long: false };
            on_files.emit(Some(vec![file]));
        }
        // Leaving the page closes an opened run, so that coming back starts a fresh one.
        if before != *route && latest().run_at(&before).is_some() {
            LATEST.with_borrow_mut(|latest| latest.run = None);
            closed.set(latest());
        }
    });
    let class = (Rc::as_ptr(&opened.hand_ins), opened.count, opened.roster.clone());
    use_effect_with(class, |_| keep_class());
    use_drop(open.clone(), dragging.clone());
    Files { opened, outcome, dragging: *dragging, open, clear_hand_ins }
}

/// Listens for dropped files. Without this, the browser would leave the page and open the file instead.
#[hook]
fn use_drop(open: OpenFiles, dragging: UseStateHandle<bool>) {
    let react = move |event: &web_sys::Event| {
        let Some(event) = event.dyn_ref::<DragEvent>() else { return };
        let files = event.data_transfer().filter(|transfer| has_files(transfer));
        match event.type_().as_str() {
            "dragover" if files.is_some() => {
                event.prevent_default();
                dragging.set(true);
            }
            // Without a related target, the pointer has left the page.
            "dragleave" if event.related_target().is_none() => dragging.set(false),
            "drop" => {
                dragging.set(false);
                if let Some(files) = files {
                    event.prevent_default();
                    open.emit(files.into());
                }
            }
            _ => {}
        }
    };
    let listen = move |kind| intercept(&gloo::utils::window(), kind, react.clone());
    use_listeners(Box::new(move || ["dragover", "dragleave", "drop"].map(listen).into()));
}
