//! Two groups of servers that always share one. Learners can try other groups.

use quorum_kernel::{Arg, NodeId};
use quorum_lanes::Expression;
use quorum_lesson::{Overlap, prose::plain};
use quorum_text::name;
use yew::{Html, Properties, classes, component, html, use_state};

use crate::{
    board::art,
    files::LessonFiles,
    game::words::{line, revision_note},
    platform::use_translation,
};

#[derive(Properties, PartialEq)]
pub struct GroupsProps {
    pub files: LessonFiles,
    pub overlap: Overlap,
}

#[component]
pub fn Groups(GroupsProps { files, overlap }: &GroupsProps) -> Html {
    use_translation();
    // Each server has two bits, one per group. A set bit says that the learner has changed its membership.
    let toggled = use_state(|| 0_u32);
    let note = |nth: usize| revision_note(&files.prose, &overlap.level, nth);
    let mut servers = overlap.servers();
    quorum_kernel::CompactSort::compact_sort_by_key(&mut servers[..], |id| *id);
    let bit = |at: usize, nth: usize| 1_u32 << (2 * at + nth);
    let is_member = |at: usize, nth: usize| overlap.groups[nth].contains(servers[at]) == (*toggled & bit(at, nth) == 0);
    // The regions are for neither group, the first, the second, and both.
    let (mut regions, mut buttons): ([Vec<Html>; 4], [Vec<Html>; 2]) = Default::default();
    let (mut sizes, mut shared) = ([0; 2], Vec::<Arg>::new());
    for (at, id) in servers.iter().enumerate() {
        let (region, name) = (usize::from(is_member(at, 0)) + 2 * usize::from(is_member(at, 1)), name(*id));
        let expression = if region == 3 { Expression::Cross } else { Expression::Calm };
        regions[region]
            .push(html! { <span key={(*id).clone()}>{ art::server(id.parse().unwrap_or(NodeId::server(1)), expression, false) }<b>{ &name }</b></span> });
        if region == 3 {
            shared.push(name.as_str().into());
        }
        for nth in 0..2 {
            let (setter, changed) = (toggled.setter(), *toggled ^ bit(at, nth));
            let (onclick, is_pressed) = (move |_| setter.set(changed), is_member(at, nth));
            sizes[nth] += usize::from(is_pressed);
            buttons[nth].push(html! { <button class="btn" data-server={(*id).clone()} aria-pressed={is_pressed.to_string()} {onclick}>{ &name }</button> });
        }
    }
    let region =
        |class: &'static str, at: usize| html! { <div class={classes!("region", class)}>{ regions[at].clone() }</div> };
    let chooser = |nth: usize| {
        let size = t!("revision-needs", count = overlap.groups[nth].len(), all = servers.len());
        html! { <fieldset data-group={nth.to_string()}><legend><b>{ line(note(nth)) }</b>{ " " }{ size }</legend>{ buttons[nth].clone() }</fieldset> }
    };
    let verdict = match (0..2).find(|nth| sizes[*nth] < overlap.groups[*nth].len()) {
        Some(nth) => {
            let words = t!("revision-too-small", group = plain(note(nth)), count = overlap.groups[nth].len());
            html! { <>if shared.is_empty() { { t!("revision-apart") }{ " " } }{ words }</> }
        }
        None => {
            let words = t!("revision-in-both", count = shared.len(), names = Arg::from_iter(shared));
            html! { <><b>{ words }</b>{ " " }{ line(note(2)) }</> }
        }
    };
    html! {
        <section class="overlap">
            <div class="venn" aria-hidden="true">
                <p class="ring first">{ line(note(0)) }</p><p class="ring second">{ line(note(1)) }</p>
                { region("first", 1) }{ region("both", 3) }{ region("second", 2) }{ region("neither", 0) }
            </div>
            <p class="verdict" role="status">{ verdict }</p>
            <h3>{ t!("revision-try-groups") }</h3>
            { chooser(0) }{ chooser(1) }
        </section>
    }
}
