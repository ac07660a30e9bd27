//! A dialog over the page. The browser keeps the focus inside and restores it afterwards.

use web_sys::HtmlDialogElement;
use yew::{Callback, Html, NodeRef, Properties, component, html, use_effect_with, use_node_ref};

use super::draw_icon;
use crate::t;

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
    let place: NodeRef = use_node_ref();
    {
        let place = place.clone();
        use_effect_with((), move |()| {
            if let Some(dialog) = place.cast::<HtmlDialogElement>() {
                let _already_open = dialog.show_modal();
            }
        });
    }
    let close = {
        let place = place.clone();
        Callback::from(move |()| {
            if let Some(dialog) = place.cast::<HtmlDialogElement>() {
                dialog.close();
            }
        })
    };
    let on_click = {
        let (place, close) = (place.clone(), close.clone());
        move |event: web_sys::MouseEvent| {
            // The content fills the dialog, so a click on the dialog itself is a click on its backdrop.
            // The second half of a double click was meant for the button that opened the dialog.
            if event.detail() < 2
                && event.target().is_some_and(|target| place.get().is_some_and(|node| *node == target))
            {
                close.emit(());
            }
        }
    };
    html! {
        <dialog ref={place} class="modal" aria-labelledby="modal-title" onclick={on_click}
            onclose={props.on_close.reform(|_| ())}>
            <div class="modal-in">
                <header>
                    <h2 id="modal-title">{ &props.title }</h2>
                    <button class="icon-btn" aria-label={t!("close")} onclick={close.reform(|_| ())}>{ draw_icon("close") }</button>
                </header>
                { props.children.clone() }
            </div>
        </dialog>
    }
}
