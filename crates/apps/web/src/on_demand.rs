//! Code that the browser only downloads when it's needed. `docs/architecture/site.md` explains it under "Code on demand".

use std::pin::Pin;

use quorum_kernel::Text;
use yew::Html;

/// Resolves to a function that draws a `T`, once its code has arrived.
pub type Download<T> = Pin<Box<dyn Future<Output = Result<fn(T) -> Html, Text>>>>;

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
