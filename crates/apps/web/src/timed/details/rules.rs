//! The protocol's rule sheet. The rules that the last event has followed light up, and lead to their code.

use quorum_kernel::{Text, joined_ids};
use quorum_scene::{EffectView, RuleView, SourceLine};
use quorum_text::{say, with_node_names};
use web_sys::Element;
use yew::{Callback, Html, classes, component, html, use_effect_with, use_node_ref, use_state_eq};

use crate::{
    platform::set_state,
    timed::{
        run::{RunProps, Session, field_list, join_variants},
        widgets::Source,
    },
    widgets::{ChapterLink, Modal, draw_icon},
};

#[component]
pub fn Rules(RunProps { session, scene }: &RunProps) -> Html {
    crate::platform::use_translation();
    let (opened, pane) = (use_state_eq(|| None::<SourceLine>), use_node_ref());
    let first = scene.rules.iter().flat_map(|sheet| &sheet.rules).position(|rule| rule.fired.is_some());
    let scrolled = pane.clone();
    // While time runs, the sheet would never stand still.
    use_effect_with(first.filter(|_| !session.state.playing), move |first| {
        scrolled.cast().filter(|_| first.is_some()).map_or((), show_fired)
    });
    let Some(sheet) = &scene.rules else { return Html::default() };
    // A lesson keeps the variants that are running secret until its step is done.
    let is_told = scene.lesson.as_ref().is_none_or(|lesson| lesson.steps[lesson.step as usize].done);
    let variants = is_told.then(|| Vec::from_iter(joined_ids(scene.mutant.as_deref()).map(str::to_owned)));
    let (protocol, on_variant) = (&scene.protocol, &session.callback(Session::set_variant));
    let (setter, pausing) = (opened.setter(), session.clone());
    let on_open = Callback::from(move |line| {
        // The run has to stay at the event whose code is open.
        pausing.play(false);
        setter.set(Some(line));
    });
    let ignored = sheet.node.filter(|_| first.is_none());
    html! {
        <section class="rules" ref={pane} tabindex="0" aria-labelledby="rules-title">
            <h2 id="rules-title">{ t!("rules-title") }</h2>
            <p class="kept">{ say(&sheet.state) }</p>
            <ul>{ for sheet.rules.iter().map(|own| rule(own, blank(protocol, own, variants.as_deref().unwrap_or_default(), on_variant), &on_open)) }</ul>
            if let Some(node) = ignored { <p class="ignored">{ t!("rules-none", node = node) }</p> }
            <ChapterLink protocol={protocol.clone()} />
            if let Some(line) = (*opened).clone() {
                <Modal title={t!("rules-code")} on_close={set_state(&opened).reform(|()| None)}><Source protocol={protocol.clone()} {line} variants={variants.clone()} /></Modal>
            }
        </section>
    }
}

/// Scrolls to the first rule that has fired, unless it's in view.
fn show_fired(pane: Element) {
    let Ok(Some(rule)) = pane.query_selector(".fired") else { return };
    let (outer, inner) = (pane.get_bounding_client_rect(), rule.get_bounding_client_rect());
    if inner.top() < outer.top() || inner.bottom() > outer.bottom() {
        pane.set_scroll_top(pane.scroll_top() + (inner.top() - outer.top()) as i32);
    }
}

/// Says which bug the rule has. In the sandbox, it opens a list of the rule's variants.
fn blank(protocol: &str, rule: &RuleView, running: &[String], on_variant: &Callback<Option<String>>) -> Html {
    let draw_bug = |bug: Text| html! { <span class="bug">{ draw_icon("bolt") }{ t!("rules-bug", bug = bug) }</span> };
    let bug = rule.bug.clone().map(draw_bug);
    if rule.variants.is_empty() {
        return html! { if let Some(bug) = bug { <p>{ bug }</p> } };
    }
    let option = |id: Option<&String>| {
        let others = running.iter().filter(|other| !rule.variants.contains(other));
        let (wanted, own) = (Vec::from_iter(others.chain(id).cloned()), protocol.to_owned());
        let onclick = on_variant.reform(move |_| join_variants(&own, &wanted));
        let is_chosen = id.map_or(bug.is_none(), |id| running.contains(id));
        let words = id.map_or_else(|| t!("variant-correct"), |id| say(&Text::new(format!("{protocol}-mutant-{id}"))));
        html! { <button data-variant={id.cloned().unwrap_or_default()} aria-pressed={is_chosen.to_string()} {onclick}>{ words }</button> }
    };
    let options = Html::from_iter([None].into_iter().chain(rule.variants.iter().map(Some)).map(option));
    // The key closes the list after a choice.
    html! { <>{ for [html! {
        <details key={running.join("+")} name="blank"><summary>{ bug.unwrap_or_else(|| t!("rules-break").into()) }</summary>{ options }</details>
    }] }</> }
}

fn rule(rule: &RuleView, blank: Html, on_open: &Callback<SourceLine>) -> Html {
    let RuleView { id, title, about, fired, effects, .. } = rule;
    let open = |line: &SourceLine| {
        let line = line.clone();
        on_open.reform(move |_| line.clone())
    };
    let effect = |EffectView { words, fields, source }: &EffectView| {
        let content =
            html! { <>{ with_node_names(&say(words)) }{ " " }<small>{ field_list(fields, " ", ", ") }</small></> };
        html! {
            <li>if let Some(line) = source { <button title={t!("rules-line")} onclick={open(line)}>{ content }</button> } else { { content } }</li>
        }
    };
    html! {
        <li key={id.clone()} class={classes!(fired.is_some().then_some("fired"))} data-rule={id.clone()} aria-current={fired.is_some().then_some("true")}>
            <p><b>{ say(title) }</b>{ " " }{ say(about) }</p>
            { blank }
            if !effects.is_empty() { <ol>{ for effects.iter().map(effect) }</ol> }
            if let Some(line) = fired { <button data-action="code" onclick={open(line)}>{ t!("rules-code") }</button> }
        </li>
    }
}
