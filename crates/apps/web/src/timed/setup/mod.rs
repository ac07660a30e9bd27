//! The sandbox's form, which configures a cluster and its network.

mod form;
mod variants;

pub use variants::variant_choosers;

use form::{Field, Form, PRESETS};
use quorum_kernel::{Setting, Text};
use quorum_protocol_list::{IDS, listing, protocols};
use quorum_scene::{Link, Scenario, SettingView};
use quorum_text::say;
use web_sys::HtmlInputElement;
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, Properties, SubmitEvent, TargetCast, UseStateHandle, component, hook,
    html, use_effect_with, use_memo, use_mut_ref, use_state,
};

use crate::{
    platform::{edit_state, field_value, focus, set_state},
    timed::{run::Variant, widgets::draw_seed},
    widgets::draw_icon,
};

/// The cluster to start with: the default one of this protocol, or of the first protocol if there's none with this ID.
pub fn default_scenario(protocol: Option<&str>) -> Scenario {
    protocol.and_then(listing).or_else(|| listing(IDS[0])).expect("the list has a protocol").view.scenario(SEED)
}

/// The seed of the first run.
const SEED: u64 = 42;

#[derive(Properties, PartialEq)]
pub struct SetupPanelProps {
    /// The scenario that's open. The form shows it until someone edits the form.
    pub scenario: Scenario,
    /// Runs a cluster. Until then, the current run continues.
    pub on_open: Callback<Scenario>,
    /// Called with the variant that's chosen in the form, even if it isn't running yet.
    pub on_variant: Callback<Variant>,
}

/// The sandbox's form.
#[component]
pub fn SetupPanel(props: &SetupPanelProps) -> Html {
    crate::platform::use_translation();
    let register = use_memo((), |()| protocols());
    let form = use_form(&props.scenario);
    // Empty fields only count as errors once the reader has tried to run the cluster.
    let submitted = use_state(|| false);
    let variant = Variant { protocol: form.protocol.clone(), mutant: form.mutant.clone() };
    let on_variant = props.on_variant.clone();
    use_effect_with(variant, move |variant| on_variant.emit(variant.clone()));
    let chosen = register.iter().find(|view| view.id == form.protocol);
    let settings = chosen.map(|view| view.settings.clone()).unwrap_or_default();
    let has_wrong_setting = settings.iter().any(|view| form.setting_error(&view.setting).is_some());
    let submit = {
        let (form, submitted, on_open) = (form.clone(), submitted.clone(), props.on_open.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            submitted.set(true);
            match form.scenario() {
                Ok(_) if has_wrong_setting => {}
                Ok(scenario) => on_open.emit(scenario),
                Err(field) => focus(&format!("form.setup [name={}]", name(field))),
            }
        }
    };
    let choose_protocol =
        set_state(&form).reform(|event: Event| Form::of(&default_scenario(Some(&field_value(event)))));
    let on_variants = edit_state(&form, |form, mutant| form.mutant = mutant);
    let row = |field: Field, words: String| input(&form, field, words, *submitted);
    html! {
        <form class="setup" onsubmit={submit} novalidate=true>
            <div class="scroll">
                <p>{ t!("sandbox-words") }</p>
                <label class="field">{ t!("protocol") }
                    <select name="protocol" onchange={choose_protocol}>
                        { for register.iter().map(|view| html! {
                            <option value={view.id.clone()} selected={view.id == form.protocol}>{ say(&view.title) }</option>
                        }) }
                    </select>
                </label>
                <div class="field pair">
                    { row(Field::Servers, t!("servers")) }
                    { row(Field::Clients, t!("clients")) }
                </div>
                <div class="field">
                    { variant_choosers("variant", &form.protocol, form.mutant.as_deref(), Some(&on_variants)) }
                    <small>{ t!("variant-words") }</small>
                </div>
                if !settings.is_empty() {
                    <fieldset>
                        <legend>{ t!("settings") }</legend>
                        { for settings.iter().map(|view| setting_row(&form, view)) }
                    </fieldset>
                }
                <fieldset>
                    <legend>{ t!("network") }</legend>
                    { presets(&form) }
                    <div class="field pair">
                        { row(Field::Latency, t!("latency")) }
                        { row(Field::Jitter, t!("jitter")) }
                        { row(Field::Loss, t!("loss")) }
                        { row(Field::Duplication, t!("duplication")) }
                    </div>
                </fieldset>
                <div class="field seed-row">
                    { row(Field::Seed, t!("seed-field")) }
                    <button type="button" class="icon-btn" data-action="draw-seed" aria-label={t!("seed-draw")} title={t!("seed-draw")}
                        onclick={edit_state(&form, |form, _| form.set(Field::Seed, draw_seed()))}>{ draw_icon("dice") }</button>
                    <small>{ t!("seed-words") }</small>
                </div>
                if let Some(open) = chosen.filter(|view| view.id == props.scenario.protocol) {
                    <h2>{ t!("try-this") }</h2>
                    <ul class="tries">{ for open.tries.iter().map(|words| html! { <li>{ say(words) }</li> }) }</ul>
                }
            </div>
            <div class="foot"><button class="btn primary" data-action="run-cluster">{ t!("run-cluster") }</button></div>
        </form>
    }
}

/// The form's state. When another scenario is opened, for example from a link or a search, the form shows it, unless
/// the form has edits that haven't been run yet.
#[hook]
fn use_form(scenario: &Scenario) -> UseStateHandle<Form> {
    let form = use_state(|| Form::of(scenario));
    let (last, edited) = (use_mut_ref(|| scenario.clone()), form.clone());
    use_effect_with(scenario.clone(), move |scenario| {
        if edited.matches(&last.replace(scenario.clone())) {
            edited.set(Form::of(scenario));
        }
    });
    form
}

const fn name(field: Field) -> &'static str {
    match field {
        Field::Servers => "servers",
        Field::Clients => "clients",
        Field::Latency => "latency",
        Field::Jitter => "jitter",
        Field::Loss => "loss",
        Field::Duplication => "duplication",
        Field::Seed => "seed",
    }
}

/// A field with its label and its error message.
fn input(form: &UseStateHandle<Form>, field: Field, words: String, submitted: bool) -> Html {
    let name = name(field);
    let typed = form.get(field).to_owned();
    let error = form.error(field).filter(|_| submitted || !typed.is_empty());
    let oninput = edit_state(form, move |form, event: InputEvent| form.set(field, field_value(event)));
    let error_id = format!("fault-{name}");
    html! {
        <label>
            { words }
            <input class="mono" {name} inputmode={if field == Field::Seed { "numeric" } else { "decimal" }} autocomplete="off" maxlength="24"
                aria-invalid={error.is_some().to_string()} aria-describedby={error_id.clone()} value={AttrValue::from(typed)} {oninput} />
            // Always rendered, because screen readers only announce changes to an existing element.
            <small class="lost-ink" id={error_id} role="status">{ for error.iter().map(say) }</small>
        </label>
    }
}

/// A setting of the protocol: a checkbox, a list of names, or a number.
fn setting_row(form: &UseStateHandle<Form>, view: &SettingView) -> Html {
    let SettingView { setting, title: words, values } = view;
    let Setting { id, min, max, .. } = *setting;
    let error = form.setting_error(setting);
    let set = edit_state(form, move |form, typed| form.set_setting(id, typed));
    if setting.is_switch() {
        let checked = form.setting(setting).trim() == "1";
        let onchange = set
            .reform(|event: Event| u32::from(event.target_unchecked_into::<HtmlInputElement>().checked()).to_string());
        return html! {
            <label class="check"><input type="checkbox" name={id} {checked} {onchange} />{ " " }{ say(words) }</label>
        };
    }
    if !values.is_empty() {
        let chosen = form.setting(setting);
        let onchange = set.reform(field_value);
        let values = (min..).zip(values).map(|(value, name)| (value.to_string(), name));
        return html! {
            <label class="field">{ say(words) }
                <select name={id} {onchange}>
                    { for values.map(|(value, name)| html! { <option value={value.clone()} selected={value == chosen}>{ say(name) }</option> }) }
                </select>
            </label>
        };
    }
    let oninput = set.reform(field_value);
    let error_id = format!("fault-{id}");
    html! {
        <label class="field">
            { say(words) }
            <input class="mono" type="text" inputmode="numeric" name={id} maxlength="9" min={min.to_string()} max={max.to_string()}
                aria-invalid={error.is_some().to_string()} aria-describedby={error_id.clone()}
                value={AttrValue::from(form.setting(setting))} {oninput} />
            <small class="lost-ink" id={error_id} role="status">{ for error.iter().map(say) }</small>
        </label>
    }
}

/// Buttons for the predefined networks. The one that matches the network fields is pressed.
fn presets(form: &UseStateHandle<Form>) -> Html {
    let link = form.link();
    let preset = |(id, wanted): &(&'static str, Link)| {
        let (id, wanted) = (*id, *wanted);
        html! {
            <button type="button" key={id} class="btn small" data-preset={id} aria-pressed={(link == Some(wanted)).to_string()}
                onclick={edit_state(form, move |form, _| form.set_link(wanted))}>{ say(&Text::new(id)) }</button>
        }
    };
    html! { <div class="presets" role="group" aria-label={t!("network")}>{ for PRESETS.iter().map(preset) }</div> }
}
