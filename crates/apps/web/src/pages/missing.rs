//! The page for an address that doesn't exist.

use yew::{Html, component, html};

use crate::{
    platform::use_translation,
    t,
    widgets::{Crumb, Header},
};

#[component]
pub fn MissingPage() -> Html {
    use_translation();
    html! {
        <div class="notice">
            <Header crumb={None::<Crumb>} />
            <main>
                <h1>{ t!("missing-title") }</h1>
                <p>{ t!("missing-words") }</p>
                <p><a class="btn" href="#/">{ t!("all-lessons") }</a></p>
            </main>
        </div>
    }
}
