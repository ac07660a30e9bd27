//! The protocol's properties, and whether they hold at the cursor.

use quorum_scene::{PropertyMode, PropertyView};
use quorum_text::say;
use yew::{Callback, Html, html};

use crate::{timed::search::mode_name, widgets::draw_icon};

/// Draws the properties at the cursor. False ones show their details, and the others can be expanded.
pub fn property_list(properties: &[PropertyView], on_why: &Callback<String>) -> Html {
    if properties.is_empty() {
        return Html::default();
    }
    html! {
        <section aria-labelledby="properties-title">
            <h2><span id="properties-title">{ t!("properties-title") }</span><span class="note">{ t!("at-the-cursor") }</span></h2>
            <ul class="props">{ for properties.iter().map(|one| property(one, on_why)) }</ul>
        </section>
    }
}

fn property(property: &PropertyView, on_why: &Callback<String>) -> Html {
    // A property that only has to hold eventually is open, not violated, while it's false.
    let (class, icon, words) = match (property.holds, property.mode) {
        (true, _) => ("yes", "check", t!("property-holds")),
        (false, PropertyMode::Always) => ("no", "close", t!("property-false")),
        (false, _) => ("open", "timer", t!("property-open")),
    };
    html! {
        <li key={property.id.clone()} {class} data-property={property.id.clone()} data-status={class}>
            <span class="mark" role="img" aria-label={words}>{ draw_icon(icon) }</span>
            <details open={class == "no"}>
                <summary><b>{ say(&property.title) }</b><span class="mode">{ mode_name(property.mode) }</span></summary>
                <p class="d">{ say(&property.detail) }</p>
                <p class="d">{ t!("promised-under", promise = property.fault_model.clone()) }</p>
            </details>
            if class == "no" { { why(property, on_why) } }
        </li>
    }
}

/// The button that explains why a property is false.
fn why(property: &PropertyView, on_why: &Callback<String>) -> Html {
    let id = property.id.clone();
    let description = t!("ask-why-false", property = property.title.clone());
    html! {
        <button class="ask-btn" data-why-false={id.clone()} aria-label={description.clone()} title={description}
            onclick={on_why.reform(move |_| id.clone())}>{ t!("ask-why") }</button>
    }
}
