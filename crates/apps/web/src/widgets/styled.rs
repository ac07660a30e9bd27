//! Content whose styles only load when it's first shown, so that a first visit doesn't wait for them.

use yew::{Callback, Html, Properties, component, html, use_state_eq};

use crate::platform::site;

#[derive(Properties, PartialEq)]
pub struct StyledProps {
    /// The name of a style sheet that `crates/tools/xtask/src/site/list.rs` lists.
    pub file: &'static str,
    /// What's there until then. Without it, the whole page counts as loading.
    #[prop_or_else(|| html! { <div data-loading="" /> })]
    pub placeholder: Html,
    pub children: Html,
}

#[component]
pub fn Styled(StyledProps { file, placeholder, children }: &StyledProps) -> Html {
    crate::platform::use_translation();
    let loaded = use_state_eq(|| None);
    let (setter, file) = (loaded.setter(), *file);
    // Without its styles, the content can still be read.
    let onload = Callback::from(move |_| setter.set(Some(file)));
    html! {
        <>
            // It comes first, so that the style sheets inside the content override it.
            <link rel="stylesheet" href={site::program_file(file)} onerror={onload.clone()} {onload} />
            if *loaded == Some(file) { { children.clone() } } else { { placeholder.clone() } }
        </>
    }
}
