//! A lesson's stage: nodes as cards in two rows, and their messages as letters in the network between them.
//!
//! Cards own their rows and letters own the network, so neither has to avoid the other.

mod card;
mod content;
mod cuts;
mod letters;
mod owners;
mod props;
mod seating;
mod wire;
mod words;

use quorum_kernel::NodeId;
use quorum_lesson_core::Stake;
use quorum_scene_core::{StakeContent, StakeView};
use yew::{Html, classes, component, html, use_context, use_mut_ref, use_node_ref};

use self::{card::Card, cuts::Cuts, letters::Delays, owners::Owners, props::NetworkProps, seating::Seating};
use crate::{
    controls::puzzle_of,
    game::draw_stake,
    playback::Frames,
    stage::{Painters, use_painters, use_size},
    t,
};

#[component]
pub fn Network(props: &NetworkProps) -> Html {
    crate::hooks::use_translation();
    let (scene, root, delays) = (&props.scene, use_node_ref(), use_mut_ref(Delays::default));
    let size = use_size(root.clone());
    let mut painters = Painters::at(use_context::<Frames>().map_or(scene.clock.now_us as f64, |frames| frames.now()));
    let stakes = scene.lesson.as_ref().map_or(&[][..], |lesson| &lesson.stakes);
    let shared: Vec<_> = stakes.iter().filter(|stake| holder(stake, &props.stakes).is_none()).collect();
    let drawing = size.zip(scene.cards.as_ref()).map(|(size, cards)| {
        let seating = Seating::new(scene, cards, size);
        let (owners, cuts) = (Owners::new(&seating), Cuts::new(scene, &seating));
        let card = |(node, place)| {
            let node = scene.nodes.iter().find(|own| own.id == node)?;
            let stakes = stakes.iter().filter(|stake| holder(stake, &props.stakes) == Some(node.id)).collect();
            let content = content::of_node(scene, cards, node, &owners);
            Some(Card { props, node, place, content, stakes, unheard: cuts.unheard(node.id), color: owners.of_node(node.id) }.draw(&mut painters))
        };
        let nodes: Html = seating.cards().filter_map(card).collect();
        delays.borrow_mut().update(scene);
        let letters = letters::draw(props, cards, &seating, &owners, &cuts, &delays.borrow(), &mut painters);
        let title = if puzzle_of(scene).is_some() { t!("screen-network-is-you") } else { t!("screen-network") };
        html! { <><p class="band" style={seating::position(&seating.band)}>{ title }</p><>{ nodes }</><>{ cuts.draw(&seating) }</>{ letters }</> }
    });
    use_painters(painters);
    let at_start = scene.lesson.as_ref().is_some_and(|lesson| lesson.at_start);
    html! {
        <section class={classes!("network", at_start.then_some("at-start"), props.is_aiming.then_some("aiming"))} aria-label={t!("stage")}>
            <ul class="shared" aria-label={t!("stakes")} hidden={shared.is_empty()}>{ for shared.into_iter().map(draw_stake) }</ul>
            <div class="floor" ref={root}>{ drawing }</div>
        </section>
    }
}

/// The node whose card shows a stake: its owner, or the node whose value it is. `None` if it concerns everybody.
fn holder(stake: &StakeView, declared: &[Stake]) -> Option<NodeId> {
    if matches!(stake.content, StakeContent::List(_)) {
        return None;
    }
    let fact = declared.iter().find(|other| other.id == stake.id).and_then(|stake| stake.shows.as_ref());
    stake.owner.or_else(|| fact?.split(' ').next()?.parse().ok())
}
