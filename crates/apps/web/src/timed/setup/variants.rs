//! Chooses buggy variants. Each choice offers one more.

use quorum_kernel::joined_ids;
use quorum_protocol_list::listing;
use quorum_text::say;
use yew::{Callback, Event, Html, html};

use crate::{platform::field_value, timed::run::join_variants};

/// One list for each chosen variant, and an empty one. Without `on_change`, they only show the choice.
pub fn variant_choosers(
    name: &'static str,
    protocol: &str,
    mutant: Option<&str>,
    on_change: Option<&Callback<Option<String>>>,
) -> Html {
    let known = listing(protocol).map(|listing| listing.view.mutants).unwrap_or_default();
    let chosen: Vec<String> = joined_ids(mutant).map(str::to_owned).collect();
    let chooser = |place: usize| {
        let (own, all) = (chosen.get(place), chosen.clone());
        let protocol = protocol.to_owned();
        let changed = move |event: Event| {
            let mut all = all.clone();
            all.resize(all.len().max(place + 1), String::new());
            all[place] = field_value(event);
            join_variants(&protocol, &all)
        };
        let offered = known.iter().filter(|(id, _)| Some(id) == own || !chosen.contains(id));
        html! {
            <label class="field">{ if place == 0 { t!("variant") } else { t!("variant-another") } }
                <select name={if place == 0 { name } else { "another-variant" }} disabled={on_change.is_none()} onchange={on_change.map(|it| it.reform(changed))}>
                    <option value="" selected={own.is_none()}>{ if chosen.len() == usize::from(own.is_some()) { t!("variant-correct") } else { t!("variant-no-other") } }</option>
                    { for offered.map(|(id, words)| html! { <option key={id.clone()} value={id.clone()} selected={Some(id) == own}>{ say(words) }</option> }) }
                </select>
            </label>
        }
    };
    (0..(chosen.len() + usize::from(on_change.is_some())).max(1)).map(chooser).collect()
}
