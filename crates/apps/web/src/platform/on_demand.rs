//! Code that the browser only downloads when it's needed. `docs/architecture/site.md` explains it under "Code on demand".

use std::pin::Pin;

use quorum_kernel::Text;
use yew::{Html, hook, html, use_state};

use super::{Loaded, use_task};
use crate::t;

type Draw<T> = fn(T) -> Html;

/// Resolves to a function that draws a `T`, once its code has arrived.
pub type Download<T> = Pin<Box<dyn Future<Output = Result<Draw<T>, Text>>>>;

/// Runs a download. Also returns a button that starts it again, for when it has failed.
#[hook]
pub fn use_download<T: 'static>(download: Download<T>) -> (Loaded<Draw<T>>, Html) {
    let tries = use_state(|| 0_u32);
    let loaded = use_task(*tries, download);
    let onclick = move |_| tries.set(*tries + 1);
    (loaded, html! { <button class="btn small" data-action="download-again" {onclick}>{ t!("part-again") }</button> })
}

/// Returns the [`Download`] of the function `$draw`. Everything that only this function reaches goes into the file
/// `split_$file.wasm`, so nothing else may name the function.
#[cfg(feature = "on-demand")]
macro_rules! download {
    ($file:ident, $draw:ident, $input:ty) => {{
        #[wasm_split_helpers::wasm_split($file, fallible)]
        fn find() -> Result<fn($input) -> yew::Html, wasm_split_helpers::SplitLoaderError> {
            Ok($draw)
        }
        Box::pin(async { find().await.map_err(|_| quorum_kernel::Text::new("broken-network")) })
    }};
}

/// A program that's quick to build has all of its code.
#[cfg(not(feature = "on-demand"))]
macro_rules! download {
    ($file:ident, $draw:ident, $input:ty) => {
        Box::pin(async { Ok($draw as fn($input) -> yew::Html) })
    };
}

pub(crate) use download;
