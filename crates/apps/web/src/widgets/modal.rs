//! A dialog over the page. The browser keeps the focus inside and restores it afterwards.

use web_sys::HtmlDialogElement;
use yew::{Callback, Html, MouseEvent, NodeRef, Properties, component, html, use_effect_with, use_node_ref};

use super::draw_icon;

#[derive(Properties, PartialEq)]
pub struct ModalProps {
    pub title: String,
    /// Called when the dialog is closed by its button, by Escape, or by a click outside.
    pub on_close: Callback<()>,
    pub children: Html,
}

/// A modal dialog, open for as long as it is rendered.
#[component]
pub fn Modal(props: &ModalProps) -> Html {
    crate::platform::use_translation();
    let place = use_node_ref();
    let (opened, closed, clicked) = (place.clone(), place.clone(), place.clone());
    use_effect_with((), move |()| {
        let _already_open = opened.cast::<HtmlDialogElement>().map(|dialog| dialog.show_modal());
    });
    let on_click = move |event: MouseEvent| {
        // The content fills the dialog, so a click on the dialog itself is a click on its backdrop.
        // The second half of a double click was meant for the button that opened the dialog.
        if event.detail() < 2 && event.target() == clicked.get().map(Into::into) {
            close(&clicked);
        }
    };
    html! {
        <dialog ref={place} class="modal" aria-labelledby="modal-title" onclick={on_click}
            onclose={props.on_close.reform(|_| ())}>
            <div class="modal-in">
                <header>
                    <h2 id="modal-title">{ &props.title }</h2>
                    <button class="icon-btn" aria-label={t!("close")} onclick={move |_| close(&closed)}>{ draw_icon("close") }</button>
                </header>
                { props.children.clone() }
            </div>
        </dialog>
    }
}

fn close(dialog: &NodeRef) {
    dialog.cast::<HtmlDialogElement>().iter().for_each(HtmlDialogElement::close);
}
