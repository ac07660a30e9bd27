//! The dialog that configures a search for a violation, or for a condition.

use std::rc::Rc;

use quorum_kernel::{Fault, NodeId, Text};
use quorum_scene::{
    Command, Limits, PropertyMode, Recording, Scene,
    search_job::{SearchJob, allowed},
};
use quorum_text::say;
use web_sys::HtmlInputElement;
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, Properties, SubmitEvent, TargetCast, UseStateHandle, component, html,
    use_effect_with, use_state,
};

use super::conditions::Vocabulary;
use crate::{
    files::allow_searches,
    platform::{Loaded, edit_state, field_value, set_state, use_task},
    timed::run::{AppAction, Question, QuestionPart, Session, Variant},
    widgets::{Modal, draw_icon},
};

/// The choices for the maximum number of states.
const STATES: [u32; 4] = [100_000, 1_000_000, 5_000_000, 20_000_000];
/// The most memory that a search can use, in bytes.
const BYTES_MAX: u64 = 1 << 30;

/// The faults that the reader limits by a number, and the IDs of their labels. Requests are listed instead.
const COUNTED_FAULTS: [(Fault, &str); 7] = [
    (Fault::Fire, "search-count-fires"),
    (Fault::Crash, "search-count-crashes"),
    (Fault::Wipe, "search-count-wipes"),
    (Fault::Drop, "search-count-drops"),
    (Fault::Duplicate, "search-count-duplicates"),
    (Fault::Cut, "search-count-cuts"),
    (Fault::Pause, "search-count-pauses"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum SearchStart {
    /// In the small cluster that the protocol or its buggy variant declares.
    Declared,
    /// In the open cluster, before its first event.
    Start,
    /// In the open cluster, at the cursor.
    Here,
}

/// The contents of the form.
#[derive(Clone, Debug, PartialEq)]
struct Form {
    mutant: Option<String>,
    start: SearchStart,
    property: Option<String>,
    counts: [String; Fault::ALL.len()],
    requests: String,
    within_steps: bool,
    states: u32,
    /// The condition to look for instead of a violation.
    goal: Option<serde_json::Value>,
}

impl Form {
    /// The values that the protocol or its buggy variant declares.
    fn of(declared: &SearchJob) -> Self {
        Self {
            mutant: declared.start.scenario.mutant.clone(),
            start: SearchStart::Declared,
            property: declared.property.clone(),
            counts: Fault::ALL.map(|fault| declared.budget.left(fault).to_string()),
            requests: declared.requests.join("\n"),
            within_steps: declared.within_steps,
            states: STATES[2],
            goal: None,
        }
    }

    /// The same for a goal. Most conditions are about a request, and a question that has no run should end soon.
    fn for_goal(declared: &SearchJob, scene: &Scene) -> Self {
        let form = Self { states: STATES[1], ..Self::of(declared) };
        let can_add_request = form.requests.is_empty() && declared.start.events == 0 && scene.scenario.clients > 0;
        if can_add_request { Self { requests: sample_request(scene), ..form } } else { form }
    }

    /// The nodes of the cluster that's searched.
    fn nodes(&self, declared: &SearchJob, scene: &Scene) -> Vec<NodeId> {
        let job = self.job(declared, None);
        let scenario = if self.start == SearchStart::Declared { &job.start.scenario } else { &scene.scenario };
        (1..=scenario.servers).map(NodeId::server).chain((1..=scenario.clients).map(NodeId::client)).collect()
    }

    fn count(&self, fault: Fault) -> Option<u8> {
        self.counts[fault as usize].trim().parse().ok()
    }

    fn is_valid(&self) -> bool {
        COUNTED_FAULTS.iter().all(|(fault, _)| self.count(*fault).is_some())
    }

    /// Builds the search job. It starts where `recording` ends, or in the declared cluster if that's `None`.
    fn job(&self, declared: &SearchJob, recording: Option<Recording>) -> SearchJob {
        let mut job = declared.clone();
        if let Some(mut recording) = recording {
            if self.start == SearchStart::Start {
                recording = recording.begun();
                recording.scenario.mutant.clone_from(&self.mutant);
            }
            // These belong to a lesson, and this search doesn't.
            (recording.lesson, recording.step, recording.step_from) = (None, None, None);
            job.start = recording;
        }
        job.property.clone_from(&self.property);
        job.requests =
            self.requests.lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned).collect();
        for (fault, _) in COUNTED_FAULTS {
            job.budget = job.budget.with(fault, self.count(fault).unwrap_or(0));
        }
        job.within_steps = self.within_steps;
        job.limits = Limits { states: self.states, bytes: BYTES_MAX, ..Limits::default() };
        if job.start.events == 0 && job.start.scenario.clients == 0 && !job.requests.is_empty() {
            job.start.scenario.clients = 1;
            // The recording's checksums are those of the cluster without that client.
            job.start = job.start.begun();
        }
        self.goal.iter().fold(job, SearchJob::looking_for)
    }
}

#[derive(Properties, PartialEq)]
pub struct SearchDialogProps {
    pub session: Session,
    /// The state at the cursor.
    pub scene: Rc<Scene>,
    /// The variant that's chosen in the sandbox's form, if there is a form.
    pub variant: Option<Variant>,
    /// Whether the reader asks if a condition can become true.
    pub has_goal: bool,
    /// Called when the dialog closes.
    pub on_close: Callback<()>,
}

/// The variant to search at first: the one that's chosen in the sandbox's form, even if it isn't running yet. If the
/// form is about another protocol, it's the running variant.
fn proposed_variant(scene: &Scene, chosen: Option<&Variant>) -> Option<String> {
    let chosen = chosen.filter(|chosen| chosen.protocol == scene.protocol);
    chosen.map_or_else(|| scene.mutant.clone(), |chosen| chosen.mutant.clone())
}

/// The dialog. It opens with the search that the [`proposed_variant`] declares, once the engine has returned it.
#[component]
pub fn SearchDialog(props: &SearchDialogProps) -> Html {
    let language = crate::platform::use_translation().languages.spoken;
    let (protocol, has_goal) = (props.scene.protocol.clone(), props.has_goal);
    let vocabulary = use_task(language.code.clone(), async move {
        allow_searches(&language).await?;
        Ok(if has_goal { Some(Vocabulary::fetch(&protocol, &language.code).await?) } else { None })
    });
    let declared = use_state(|| None::<Result<Rc<SearchJob>, Text>>);
    let (set_declared, session) = (set_state(&declared), props.session.clone());
    let ask = Callback::from(move |mutant: Option<String>| {
        let set_declared = set_declared.clone();
        session.request_search_job(Command::DeclaredSearch { mutant }, move |job| {
            set_declared.emit(Some(job.map(Rc::new).map_err(|problem| problem.text)));
        });
    });
    let (asking, mutant) = (ask.clone(), proposed_variant(&props.scene, props.variant.as_ref()));
    use_effect_with((), move |()| asking.emit(mutant));
    html! {
        <Modal title={if has_goal { t!("ask-title") } else { t!("search-ask") }} on_close={props.on_close.clone()}>
            { match (&*declared, &vocabulary) {
                (None, _) | (_, Loaded::Loading) => html! { <p role="status" data-loading="">{ t!("search-loading") }</p> },
                (Some(Err(why)), _) | (_, Loaded::Failed(why)) => html! { <p class="lost-ink" role="alert">{ say(why) }</p> },
                (Some(Ok(declared)), Loaded::Ready(vocabulary)) => html! {
                    <SearchForm session={props.session.clone()} scene={props.scene.clone()} on_close={props.on_close.clone()}
                        declared={declared.clone()} vocabulary={vocabulary.clone()} on_variant={ask} />
                },
            } }
        </Modal>
    }
}

#[derive(Properties, PartialEq)]
struct SearchFormProps {
    session: Session,
    scene: Rc<Scene>,
    on_close: Callback<()>,
    /// The search that the chosen variant declares.
    declared: Rc<SearchJob>,
    /// The conditions to choose from, if the search has a goal.
    vocabulary: Option<Vocabulary>,
    /// Called when another variant is chosen.
    on_variant: Callback<Option<String>>,
}

#[component]
fn SearchForm(props: &SearchFormProps) -> Html {
    crate::platform::use_translation();
    let scene = &props.scene;
    let first =
        if props.vocabulary.is_some() { Form::for_goal(&props.declared, scene) } else { Form::of(&props.declared) };
    let form = use_state(|| first.clone());
    let parts = use_state(|| {
        let earlier = &props.session.search.notes.borrow().question;
        if earlier.protocol == scene.protocol { earlier.parts.clone() } else { vec![QuestionPart::default()] }
    });
    let error = use_state(|| None::<Text>);
    let setter = form.setter();
    use_effect_with(props.declared.clone(), move |_| setter.set(first));
    let nodes = form.nodes(&props.declared, scene);
    let goal = props.vocabulary.as_ref().and_then(|vocabulary| vocabulary.condition(&parts, &nodes));
    let is_valid = form.is_valid() && goal.is_some() == props.vocabulary.is_some();
    let submit = {
        let (form, error, session, on_close, declared) =
            (form.clone(), error.clone(), props.session.clone(), props.on_close.clone(), props.declared.clone());
        let question = props.vocabulary.as_ref().map(|vocabulary| Question {
            protocol: scene.protocol.clone(),
            parts: parts.to_vec(),
            words: parts.iter().map(|part| vocabulary.words(part, &nodes)).collect(),
        });
        move |event: SubmitEvent| {
            event.prevent_default();
            if is_valid {
                if let Some(question) = &question {
                    session.search.notes.borrow_mut().question = question.clone();
                }
                begin(&Form { goal: goal.clone(), ..(*form).clone() }, &declared, &session, &error, &on_close);
            }
        }
    };
    let limits = html! {
        <>
            { variant(&form, scene, &props.on_variant) }
            if props.vocabulary.is_none() { { property(&form, scene) } }
            <fieldset>
                <legend>{ t!("search-budget") }</legend>
                <div class="counts">{ for COUNTED_FAULTS.iter().map(|(fault, words)| count(&form, *fault, words)) }</div>
                <label class="check">
                    <input type="checkbox" name="within-steps" checked={form.within_steps} onchange={edit_state(&form, |form, event: Event| {
                        form.within_steps = event.target_unchecked_into::<HtmlInputElement>().checked();
                    })} />{ " " }{ t!("search-within-steps") }
                </label>
            </fieldset>
            <label class="field">{ t!("search-requests-asked") }
                <textarea class="mono" name="requests" rows="2" placeholder={sample_request(scene)} value={form.requests.clone()}
                    oninput={edit_state(&form, |form, event: InputEvent| form.requests = field_value(event))} />
            </label>
            { start_field(&form) }
            { states(&form) }
        </>
    };
    let job = form.job(&props.declared, None);
    let servers = nodes.iter().filter(|node| !node.is_client()).count();
    let summary = t!("ask-limits", servers = servers, requests = job.requests.len(), faults = allowed(job.budget));
    html! {
        <form class="search-form" onsubmit={submit} novalidate=true>
            if let Some(vocabulary) = &props.vocabulary {
                <p>{ t!("ask-words") }</p>
                { vocabulary.draw(&parts, &nodes, &set_state(&parts)) }
                <p data-search-start="">{ match form.start {
                    SearchStart::Declared => t!("ask-from-declared", n = job.start.events),
                    SearchStart::Start => t!("ask-from-declared", n = 0_u32),
                    SearchStart::Here => t!("ask-from-here"),
                } }</p>
                <details><summary>{ summary }</summary><div>{ limits }</div></details>
            } else {
                <p>{ t!("search-words") }</p>
                { limits }
            }
            <p class="lost-ink" role="alert">{ for error.iter().map(say) }</p>
            <p class="line"><button class="btn primary" data-action="begin-search" disabled={!is_valid}>{ draw_icon("search") }{ t!("search-begin") }</button></p>
        </form>
    }
}

fn begin(
    form: &Form,
    declared: &Rc<SearchJob>,
    session: &Session,
    error: &UseStateHandle<Option<Text>>,
    on_close: &Callback<()>,
) {
    let search = {
        let (form, declared, session, on_close) = (form.clone(), declared.clone(), session.clone(), on_close.clone());
        move |recording: Option<Recording>| {
            on_close.emit(());
            session.select(None);
            // In a lesson, the drawer shows the search. The sandbox has it next to the stage.
            session.state.dispatch(AppAction::Details(session.step_id().is_some()));
            session.search.begin(form.job(&declared, recording));
        }
    };
    if form.start == SearchStart::Declared {
        return search(None);
    }
    let (error, session) = (error.clone(), session.clone());
    wasm_bindgen_futures::spawn_local(async move {
        match session.save().await.and_then(|json| Recording::parse(&json).map_err(|bad| bad.text())) {
            Ok(recording) => search(Some(recording)),
            Err(why) => error.set(Some(why)),
        }
    });
}

fn variant(form: &UseStateHandle<Form>, scene: &Scene, on_variant: &Callback<Option<String>>) -> Html {
    // A search from the cursor continues the run, so it uses the running variant.
    let (mutant, on_change) =
        if form.start == SearchStart::Here { (&scene.mutant, None) } else { (&form.mutant, Some(on_variant)) };
    crate::timed::setup::variant_choosers("search-variant", &scene.protocol, mutant.as_deref(), on_change)
}

pub fn mode_name(mode: PropertyMode) -> String {
    match mode {
        PropertyMode::Always => t!("mode-always"),
        PropertyMode::Eventually => t!("mode-eventually"),
        PropertyMode::Sometimes => t!("mode-sometimes"),
    }
}

fn property(form: &UseStateHandle<Form>, scene: &Scene) -> Html {
    let choose = edit_state(form, |form, id: String| form.property = Some(id).filter(|id| !id.is_empty()));
    let searchable = scene.properties.iter().filter(|property| property.id != quorum_scene::REQUESTS_ANSWERED);
    html! {
        <label class="field">{ t!("search-property-asked") }
            <select name="search-property" onchange={choose.reform(field_value)}>
                <option value="" selected={form.property.is_none()}>{ t!("search-any-property") }</option>
                { for searchable.map(|property| html! {
                    <option value={property.id.clone()} selected={form.property.as_ref() == Some(&property.id)}>
                        { say(&property.title) }{ " (" }{ mode_name(property.mode) }{ ")" }
                    </option>
                }) }
            </select>
        </label>
    }
}

fn count(form: &UseStateHandle<Form>, fault: Fault, words: &'static str) -> Html {
    let typed = form.counts[fault as usize].clone();
    let oninput = edit_state(form, move |form, event: InputEvent| form.counts[fault as usize] = field_value(event));
    html! {
        <label>
            { say(&Text::new(words)) }
            <input class="mono" inputmode="numeric" maxlength="3" name={fault.word()} autocomplete="off"
                aria-invalid={form.count(fault).is_none().to_string()} value={AttrValue::from(typed)} {oninput} />
        </label>
    }
}

/// The choice of where the search starts.
fn start_field(form: &UseStateHandle<Form>) -> Html {
    let radio = |start: SearchStart, value: &'static str, words: String| {
        html! {
            <label class="check"><input type="radio" name="search-from" {value} checked={form.start == start}
                onchange={edit_state(form, move |form, _: Event| form.start = start)} />{ " " }{ words }</label>
        }
    };
    html! {
        <fieldset>
            <legend>{ t!("search-from") }</legend>
            { radio(SearchStart::Declared, "declared", t!("search-from-declared")) }
            { radio(SearchStart::Start, "start", t!("search-from-start")) }
            { radio(SearchStart::Here, "here", t!("search-from-here")) }
        </fieldset>
    }
}

fn states(form: &UseStateHandle<Form>) -> Html {
    let choose = edit_state(form, |form, event: Event| form.states = field_value(event).parse().unwrap_or(form.states));
    html! {
        <label class="field">{ t!("search-states-max") }
            <select name="search-states" onchange={choose}>
                { for STATES.iter().map(|states| html! {
                    <option value={states.to_string()} selected={form.states == *states}>{ t!("search-number", n = *states) }</option>
                }) }
            </select>
        </label>
    }
}

/// An example for the field with requests.
fn sample_request(scene: &Scene) -> String {
    scene.sample_requests.first().map_or_else(String::new, |request| format!("c1 {request}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_search_is_proposed_for_the_variant_chosen_in_the_sandbox() {
        let opening = Command::Open(Box::new(crate::timed::setup::default_scenario(None)));
        let scene = crate::timed::run::engine::RaftEngine::new().ask(opening).expect("a plain cluster opens");
        let variant = |protocol: &str, mutant: Option<&str>| Variant {
            protocol: protocol.to_owned(),
            mutant: mutant.map(str::to_owned),
        };
        // The chosen variant isn't running yet: the open cluster is a correct one.
        let chosen = variant("raft", Some("counts-half"));
        assert_eq!(proposed_variant(&scene, Some(&chosen)).as_deref(), Some("counts-half"));
        let scene = Scene { mutant: Some("forgets-vote".to_owned()), ..scene };
        assert_eq!(proposed_variant(&scene, Some(&variant("raft", None))), None);
        assert_eq!(proposed_variant(&scene, Some(&variant("paxos", None))).as_deref(), Some("forgets-vote"));
        assert_eq!(proposed_variant(&scene, None).as_deref(), Some("forgets-vote"));
    }
}
