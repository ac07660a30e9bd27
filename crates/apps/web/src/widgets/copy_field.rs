//! A text with a button that copies it.

use quorum_scene::link::ADDRESS_SAFE;
use wasm_bindgen_futures::spawn_local;
use yew::{Html, Properties, component, html, use_node_ref, use_state};

use crate::platform::browser::{copy, select_text};

#[derive(Properties, PartialEq)]
pub struct CopyFieldProps {
    /// The field's name in the HTML.
    pub name: &'static str,
    pub label: String,
    pub text: String,
}

#[component]
pub fn CopyField(props: &CopyFieldProps) -> Html {
    crate::platform::use_translation();
    let CopyFieldProps { name, label, text } = props;
    let (field, status) = (use_node_ref(), use_state(String::new));
    let (focused, copied) = (field.clone(), (status.setter(), text.clone(), field.clone()));
    let onfocus = move |_| select_text(focused.get());
    let onclick = move |_| {
        let (status, text, field) = copied.clone();
        spawn_local(async move {
            if copy(&text).await {
                status.set(t!("share-copied"));
            } else {
                select_text(field.get());
                status.set(t!("share-by-hand"));
            }
        });
    };
    let (id, rows) = (format!("field-{name}"), text.lines().count().min(12));
    html! {
        <div class="copy-field">
            <label for={id.clone()}>{ label }</label>
            <span class="copy-status" role="status">{ &*status }</span>
            if rows > 1 {
                <textarea {id} ref={field} class="mono" readonly=true name={*name} rows={rows.to_string()} value={text.clone()} />
            } else {
                <input {id} ref={field} class="mono" readonly=true name={*name} value={text.clone()} {onfocus} />
            }
            <button class="btn" data-action={format!("copy-{name}")} aria-label={t!("copy-named", what = label.as_str())} {onclick}>{ t!("share-copy") }</button>
        </div>
    }
}

/// The HTML that shows a page of the site in another site.
pub fn embed_code(link: &str, title: &str) -> String {
    let title = title.replace('&', "&amp;").replace('"', "&quot;").replace('<', "&lt;");
    format!(
        r#"<iframe src="{link}" title="{title}" width="800" height="640" style="max-width:100%;border:1px solid #ccc" allow="clipboard-write"></iframe>"#
    )
}

/// A link to copy, with a warning if it's too long for some apps.
pub fn link_field(name: &'static str, label: String, link: String) -> Html {
    let length = link.len();
    html! {
        <>
            <CopyField {name} {label} text={link} />
            if length > ADDRESS_SAFE { <p class="lost-ink" data-long="">{ t!("share-long", n = length, safe = ADDRESS_SAFE) }</p> }
        </>
    }
}
