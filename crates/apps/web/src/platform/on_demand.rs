//! Code that the browser only downloads when it's needed. `docs/architecture/site.md` explains it under "Code on demand".

use std::{pin::Pin, rc::Rc};

use quorum_kernel::Text;
use yew::Html;

pub type Download = Pin<Box<dyn Future<Output = Result<(), Text>>>>;

/// Something to draw, and the download that has its code.
#[derive(Clone)]
pub struct OnDemand {
    pub download: fn() -> Download,
    /// Returns `None` until the download is done.
    pub draw: Rc<dyn Fn() -> Option<Html>>,
}

impl PartialEq for OnDemand {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.draw, &other.draw)
    }
}

/// Returns the [`OnDemand`] that draws `$html` from the listed variables. Code that only such expressions reach goes into the
/// file `split_$file.wasm`.
#[cfg(feature = "on-demand")]
macro_rules! on_demand {
    ($file:ident $(, $name:ident: $type:ty)* => $html:expr) => {{
        type Draw = fn($($type),*) -> yew::Html;
        thread_local!(static DRAW: std::cell::Cell<Option<Draw>> = const { std::cell::Cell::new(None) });
        #[wasm_split_helpers::wasm_split($file, fallible)]
        fn find() -> Result<Draw, wasm_split_helpers::SplitLoaderError> {
            Ok(|$($name),*| $html)
        }
        $crate::platform::on_demand::OnDemand {
            download: || {
                Box::pin(async {
                    DRAW.set(Some(find().await.map_err(|_| quorum_kernel::Text::new("broken-network"))?));
                    Ok(())
                })
            },
            draw: std::rc::Rc::new(move || Some(DRAW.get()?($($name.clone()),*))),
        }
    }};
}

/// A program that's quick to build has all of its code.
#[cfg(not(feature = "on-demand"))]
macro_rules! on_demand {
    ($file:ident $(, $name:ident: $type:ty)* => $html:expr) => {{
        let draw: fn($($type),*) -> yew::Html = |$($name),*| $html;
        $crate::platform::on_demand::OnDemand {
            download: || Box::pin(async { Ok(()) }),
            draw: std::rc::Rc::new(move || Some(draw($(Clone::clone(&$name)),*))),
        }
    }};
}

pub(crate) use on_demand;
