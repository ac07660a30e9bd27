//! Waits for code that's downloaded on demand, and offers to try again if that fails.

use quorum_kernel::Text;
use quorum_text::say;
use yew::{Callback, Html, Properties, component, html, use_state};

use crate::{
    platform::{Loaded, on_demand::OnDemand, use_task, use_translation},
    widgets::{Styled, plain_page, success_toast, toast_with, when_loaded},
};

/// Draws a whole page. A new `key` starts it again.
pub fn page(key: &str, code: OnDemand) -> Html {
    html! { <Waiting {key} {code} role={Role::Page} /> }
}

/// Draws a pane of the drawer or a view, or else the dialog that `on_close` closes.
pub fn part(key: &str, code: OnDemand, on_close: Option<Callback<()>>) -> Html {
    html! { <Styled key={key} file="details.css">{ plain_part(key, code, on_close) }</Styled> }
}

/// The same for something that needs no styles of its own.
pub fn plain_part(key: &str, code: OnDemand, on_close: Option<Callback<()>>) -> Html {
    html! { <Waiting {key} {code} role={on_close.map_or(Role::Pane, Role::Dialog)} /> }
}

#[derive(Clone, PartialEq)]
enum Role {
    Page,
    Pane,
    Dialog(Callback<()>),
}

#[derive(Properties, PartialEq)]
struct WaitingProps {
    code: OnDemand,
    role: Role,
}

#[component]
fn Waiting(WaitingProps { code, role }: &WaitingProps) -> Html {
    use_translation();
    let tries = use_state(|| 0_u32);
    let loaded = use_task(*tries, (code.download)());
    let onclick = move |_| tries.set(*tries + 1);
    let try_again =
        html! { <button class="btn small" data-action="download-again" {onclick}>{ t!("part-again") }</button> };
    let problem = if let Loaded::Failed(text) = &loaded { Some(text.clone()) } else { None };
    (code.run)().unwrap_or_else(|| match (role, problem) {
        (Role::Page, problem) => plain_page(html! {
            <main data-loading={problem.is_none().then_some("")}>
                { when_loaded(&loaded, t!("part-loading"), |()| Html::default()) }
                if problem.is_some() { <p>{ try_again }</p> }
            </main>
        }),
        (Role::Pane, None) => {
            html! { <div class="canvas waiting delayed" role="status" data-loading="">{ t!("part-loading") }</div> }
        }
        (Role::Pane, Some(text)) => {
            html! { <div class="canvas waiting" role="alert"><div><p>{ say(&text) }</p>{ try_again }</div></div> }
        }
        (Role::Dialog(on_close), None) => {
            html! { <div class="page-toast delayed" data-loading="">{ success_toast(&Text::new("part-loading"), on_close) }</div> }
        }
        (Role::Dialog(on_close), Some(text)) => {
            html! { <div class="page-toast">{ toast_with(Some(&text), try_again, on_close) }</div> }
        }
    })
}
