//! Code that the browser only downloads when it's needed. `docs/architecture/site.md` explains it under "Code on demand".

use std::{cell::Cell, pin::Pin, rc::Rc};

use quorum_kernel::Text;
use quorum_text::{LATER_ENGLISH, TIMED_ENGLISH, extend};
use yew::Html;

pub type Task<T> = Pin<Box<dyn Future<Output = T>>>;

/// Something to draw or to do, and the download that has its code.
#[derive(Clone)]
pub struct OnDemand<T = Html> {
    pub download: fn() -> Task<Result<(), Text>>,
    /// Returns `None` until the download is done.
    pub run: Rc<dyn Fn() -> Option<T>>,
}

impl PartialEq for OnDemand {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.run, &other.run)
    }
}

/// Returns the [`OnDemand`] that computes `$body` from the listed variables. Code and text that only such expressions reach go
/// into the file `split_$file.wasm`.
#[cfg(feature = "on-demand")]
macro_rules! on_demand {
    // As one download, it would be too large for a guided lesson's first visit. `crates/tools/split` cuts it more finely.
    (timed $($rest:tt)*) => {
        $crate::platform::on_demand::built_in!(timed $($rest)*)
    };
    ($file:ident $(, $name:ident: $type:ty)* => $body:expr) => {
        on_demand!($file -> yew::Html $(, $name: $type)* => $body)
    };
    ($file:ident -> $result:ty $(, $name:ident: $type:ty)* => $body:expr) => {{
        type Code = fn($($type),*) -> $result;
        thread_local!(static CODE: std::cell::Cell<Option<Code>> = const { std::cell::Cell::new(None) });
        #[wasm_split_helpers::wasm_split($file, fallible)]
        fn find() -> Result<Code, wasm_split_helpers::SplitLoaderError> {
            $crate::platform::on_demand::add_text!($file);
            Ok(|$($name),*| $body)
        }
        $crate::platform::on_demand::OnDemand::<$result> {
            download: || {
                Box::pin(async {
                    CODE.set(Some(find().await.map_err(|_| quorum_kernel::Text::new("broken-network"))?));
                    Ok(())
                })
            },
            run: std::rc::Rc::new(move || Some(CODE.get()?($(Clone::clone(&$name)),*))),
        }
    }};
}

/// Like [`on_demand`], for code that stays in the player.
macro_rules! built_in {
    ($file:ident $(, $name:ident: $type:ty)* => $body:expr) => {
        $crate::platform::on_demand::built_in!($file -> yew::Html $(, $name: $type)* => $body)
    };
    ($file:ident -> $result:ty $(, $name:ident: $type:ty)* => $body:expr) => {{
        let code: fn($($type),*) -> $result = |$($name),*| $body;
        $crate::platform::on_demand::OnDemand::<$result> {
            download: || Box::pin(async { Ok(()) }),
            run: std::rc::Rc::new(move || {
                $crate::platform::on_demand::add_text!($file);
                Some(code($(Clone::clone(&$name)),*))
            }),
        }
    }};
}

/// Adds the English text that comes with a download.
macro_rules! add_text {
    (timed) => {
        $crate::platform::on_demand::add_timed_text()
    };
    ($other:ident) => {
        $crate::platform::on_demand::add_all_text()
    };
}

// A program that's quick to build has all of its code.
#[cfg(not(feature = "on-demand"))]
pub(crate) use built_in as on_demand;
#[cfg(feature = "on-demand")]
pub(crate) use on_demand;
pub(crate) use {add_text, built_in};

pub fn add_timed_text() {
    thread_local!(static IS_ADDED: Cell<bool> = const { Cell::new(false) });
    if !IS_ADDED.replace(true) {
        TIMED_ENGLISH.into_iter().for_each(extend);
    }
}

pub fn add_all_text() {
    thread_local!(static IS_ADDED: Cell<bool> = const { Cell::new(false) });
    if !IS_ADDED.replace(true) {
        add_timed_text();
        LATER_ENGLISH.into_iter().for_each(extend);
    }
}
