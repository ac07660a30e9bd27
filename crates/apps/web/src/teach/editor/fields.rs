//! The controls of the editor's forms.

use serde_json::Value;
use web_sys::{HtmlSelectElement, HtmlTextAreaElement};
use yew::{AttrValue, Callback, Event, Html, MouseEvent, Properties, component, html, use_effect, use_node_ref};

use super::{markdown::Spot, state::Editor};
use crate::{
    platform::{chosen_index, field_value},
    widgets::draw_icon,
};

/// The longest text in one field, in characters.
const TEXT_MAX: u32 = 20_000;

#[derive(Properties, PartialEq)]
pub struct TextFieldProps {
    pub name: AttrValue,
    pub label: String,
    pub text: String,
    /// The most characters, if it has only one line.
    #[prop_or_default]
    pub line: Option<u32>,
    pub on_input: Callback<String>,
}

/// While it has the focus, it keeps what's typed, even where the lesson stores that without its last space.
#[component]
pub fn TextField(TextFieldProps { name, label, text, line, on_input }: &TextFieldProps) -> Html {
    crate::platform::use_translation();
    let place = use_node_ref();
    let (field, text) = (place.clone(), text.clone());
    use_effect(move || {
        if gloo::utils::document().active_element().map(Into::into) != field.get() {
            // An input has the same property.
            field.cast::<HtmlTextAreaElement>().iter().for_each(|field| field.set_value(&text));
        }
    });
    let oninput = on_input.reform(field_value);
    let maxlength = line.unwrap_or(TEXT_MAX).to_string();
    html! {
        <label class="field">{ label }
            if line.is_some() { <input ref={place} {name} {maxlength} autocomplete="off" {oninput} /> } else { <textarea ref={place} {name} {maxlength} {oninput} /> }
        </label>
    }
}

#[derive(Properties)]
struct ListProps {
    name: AttrValue,
    label: String,
    options: Vec<String>,
    chosen: usize,
    on_choose: Callback<usize>,
}

/// It's always drawn again, so that it goes back to the lesson's value if a choice was refused.
impl PartialEq for ListProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

#[component]
fn List(ListProps { name, label, options, chosen, on_choose }: &ListProps) -> Html {
    crate::platform::use_translation();
    let place = use_node_ref();
    let (list, index) = (place.clone(), *chosen as i32);
    use_effect(move || list.cast::<HtmlSelectElement>().iter().for_each(|list| list.set_selected_index(index)));
    let onchange = on_choose.reform(chosen_index);
    html! { <label class="field">{ label }<select ref={place} {name} {onchange}>{ for options.iter().map(|words| html! { <option>{ words }</option> }) }</select></label> }
}

fn draw_list(props: ListProps) -> Html {
    html! { <List ..props /> }
}

pub fn checkbox(name: String, label: String, checked: bool, onchange: Callback<Event>) -> Html {
    html! { <label class="check"><input type="checkbox" {name} {checked} {onchange} />{ label }</label> }
}

/// A titled group of controls. `class` says how they're laid out.
pub fn group(legend: String, class: &'static str, controls: Html) -> Html {
    html! { <fieldset><legend>{ legend }</legend><div {class}>{ controls }</div></fieldset> }
}

/// It's boxed, because each of the forms' many closures would otherwise add a copy of a control to the download.
type Handler<T> = Box<dyn Fn(&Editor, T)>;

impl Editor {
    /// A callback that calls `run` with the editor.
    pub fn on<T: 'static>(&self, run: impl Fn(&Self, T) + 'static) -> Callback<T> {
        self.on_boxed(Box::new(run))
    }

    fn on_boxed<T: 'static>(&self, run: Handler<T>) -> Callback<T> {
        let editor = self.clone();
        Callback::from(move |value| run(&editor, value))
    }

    /// The field for a text of several lines, or for one line of at most `line` characters.
    pub fn text_field(&self, name: &str, label: String, spot: Spot, line: Option<u32>) -> Html {
        let text = self.text(&spot);
        html! { <TextField name={name.to_owned()} {label} {text} {line} on_input={self.on(move |editor, text: String| editor.write(&spot, &text))} /> }
    }

    /// A list to choose from. If the `current` value isn't among the `options`, it comes first.
    pub fn list<T: Clone + PartialEq + 'static>(
        &self,
        name: (&str, String),
        current: (T, String),
        options: Vec<(T, String)>,
        choose: impl Fn(&Self, T) + 'static,
    ) -> Html {
        self.boxed_list(name, current, options, Box::new(choose))
    }

    fn boxed_list<T: Clone + PartialEq + 'static>(
        &self,
        (name, label): (&str, String),
        current: (T, String),
        mut options: Vec<(T, String)>,
        choose: Handler<T>,
    ) -> Html {
        let chosen = options.iter().position(|(value, _)| *value == current.0).unwrap_or_else(|| {
            options.insert(0, current);
            0
        });
        let (values, options): (Vec<T>, Vec<String>) = options.into_iter().unzip();
        let on_choose = self
            .on(move |editor, index: usize| values.get(index).into_iter().for_each(|it| choose(editor, it.clone())));
        draw_list(ListProps { name: name.to_owned().into(), label, options, chosen, on_choose })
    }

    /// A list that chooses the value at a JSON pointer.
    pub fn value_list(&self, name: (&str, String), path: String, options: Vec<(Value, String)>) -> Html {
        let current = (self.draft().get(&path).clone(), t!("editor-as-written"));
        self.list(name, current, options, move |editor, value| editor.edit(|draft| draft.set(&path, value)))
    }

    pub fn button(&self, action: &'static str, label: String, press: impl Fn(&Self) + 'static) -> Html {
        html! { <button class="btn small" data-action={action} onclick={self.on(move |editor, _| press(editor))}>{ label }</button> }
    }

    pub fn icon_button(
        &self,
        names: (&'static str, &str),
        label: String,
        is_on: bool,
        press: impl Fn(&Self) + 'static,
    ) -> Html {
        icon_button(names, label, is_on, self.on(move |editor, _| press(editor)))
    }
}

fn icon_button(
    (action, icon): (&'static str, &str),
    label: String,
    is_on: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! { <button class="icon-btn" data-action={action} aria-label={label.clone()} title={label} disabled={!is_on} {onclick}>{ draw_icon(icon) }</button> }
}
