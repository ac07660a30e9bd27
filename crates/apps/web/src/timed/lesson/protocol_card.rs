//! The protocol that the learner has invented: each rule, with the failure that it prevents.

use std::rc::Rc;

use quorum_lesson::{Lesson, prose::Prose};
use quorum_scene::{Scene, SourceLine};
use yew::{Callback, Html, Properties, component, html, use_state};

use crate::{
    lesson::ProseRenderer,
    timed::widgets::{Source, action_button},
    widgets::{Styled, draw_icon},
};

/// The width from which `www/styles/protocol-card.css` puts the code beside the rules, in pixels.
const CODE_BESIDE_FROM: i32 = 1200;

pub fn has_card(prose: &Prose) -> bool {
    prose.sections.iter().any(|section| !section.rule.is_empty())
}

#[derive(Properties, PartialEq)]
pub struct ProtocolCardProps {
    pub scene: Rc<Scene>,
    pub lesson: Rc<Lesson>,
    pub prose: Rc<Prose>,
    /// At the end, the rules have their usual names, and lead to the code.
    pub has_ended: bool,
    /// Opens the step with this index.
    pub go_to: Callback<u32>,
    /// Plays the attack in the step with this index.
    pub on_replay: Callback<u32>,
}

#[component]
pub fn ProtocolCard(props: &ProtocolCardProps) -> Html {
    crate::platform::use_translation();
    let ProtocolCardProps { scene, lesson, prose, has_ended, .. } = props;
    // The index of the step whose code is shown. Without room beside the rules, none is at first.
    let open_code = use_state(|| {
        let has_room = gloo::utils::document_element().client_width() >= CODE_BESIDE_FROM;
        lesson.steps.iter().position(|step| step.frame.code.is_some() && has_room)
    });
    let renderer = ProseRenderer { legend: scene.legend.clone() };
    let Some(marks) = scene.lesson.as_ref().map(|view| &view.steps) else { return Html::default() };
    let button = |action, icon, words, press| action_button("btn small", action, Some(icon), words, press);
    let (mut rows, mut unfinished) = (Vec::new(), marks.iter().position(|mark| !mark.done));
    for (index, (step, mark)) in lesson.steps.iter().zip(marks).enumerate() {
        let Some(rule) = prose.section(step.id()).map(|it| &it.rule).filter(|rule| !rule.is_empty()) else { continue };
        if !mark.done && !has_ended {
            let next = unfinished.take().map(|next| props.go_to.reform(move |()| next as u32));
            rows.push(html! { <li>{ next.map(|next| button("next-rule", "chevron-right", t!("protocol-next-rule"), next)) }</li> });
            continue;
        }
        let paragraph = |place: usize| renderer.line(rule.get(place..=place).unwrap_or_default());
        let replay = lesson.attack_of(index).map(|attack| props.on_replay.reform(move |()| attack as u32));
        let setter = open_code.setter();
        let code = step.frame.code.as_ref().filter(|_| *has_ended).and_then(|code| code.split_once(' '));
        let is_open = *open_code == Some(index);
        rows.push(html! {
            <li data-rule={step.id().to_owned()}>
                if *has_ended { <h2>{ paragraph(2) }</h2> }
                <p>{ paragraph(0) }</p>
                <p class="prevents">{ paragraph(1) }</p>
                { replay.map(|replay| button("replay-attack", "play", t!("protocol-replay"), replay)) }
                if let Some((file, function)) = code {
                    <button class="btn small" data-action="rule-code" aria-pressed={is_open.to_string()} onclick={move |_| setter.set(Some(index))}>
                        { draw_icon("book") }{ t!("protocol-code") }
                    </button>
                    if is_open {
                        <div class="rule-code">
                            <Source protocol={scene.protocol.clone()} line={SourceLine { file: file.to_owned(), line: 0 }} function={function.to_owned()} variants={Vec::new()} />
                        </div>
                    }
                }
            </li>
        });
    }
    let print = Callback::from(|()| drop(gloo::utils::window().print()));
    html! {
        <Styled file="protocol-card.css">
            <section class="protocol-card" aria-label={t!("protocol-yours")} tabindex={(!has_ended).then_some("0")}>
                <ol>{ for rows }</ol>
                if *has_ended { { button("print-card", "download", t!("protocol-print"), print) } }
            </section>
        </Styled>
    }
}
