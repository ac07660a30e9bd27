//! Icons from the sprite in `index.html`, and what each of them means.

use quorum_kernel::{
    NodeId,
    inspect::{Glyph, Icon as RoleIcon, Look, Tone},
};
use quorum_scene::{EventIcon, NodeStatus, NodeView};
use yew::{Callback, Html, MouseEvent, html};

/// Draws an icon of 16 px in the color of the text. Its ID in the sprite is `i-` followed by `name`.
pub fn draw_icon(name: &str) -> Html {
    html! {
        <svg class="i" viewBox="0 0 16 16" aria-hidden="true"><use href={format!("#i-{name}")} /></svg>
    }
}

/// A button with only an icon. `words` are its label and its tooltip.
pub fn icon_button(action: &'static str, icon: &str, words: String, onclick: Callback<MouseEvent>) -> Html {
    html! { <button class="icon-btn" data-action={action} aria-label={words.clone()} title={words} {onclick}>{ draw_icon(icon) }</button> }
}

/// Draws the shape of a message in its color, to use in a line of text.
pub fn draw_glyph(look: Look) -> Html {
    let class = format!("g {}", tone_class(look.tone));
    html! {
        <svg {class} viewBox="-10 -10 20 20" aria-hidden="true"><use href={glyph_id(look.glyph)} /></svg>
    }
}

/// Draws the icon of an event. For a delivery, that's the shape of the message.
pub fn draw_event(icon: EventIcon, look: Option<Look>) -> Html {
    match (icon, look) {
        (EventIcon::Deliver, Some(look)) => draw_glyph(look),
        (icon, _) => {
            let fault = matches!(icon, EventIcon::Lost | EventIcon::Crash | EventIcon::Cut);
            html! { <span class={if fault { "lost-ink" } else { "" }}>{ draw_icon(event_icon(icon)) }</span> }
        }
    }
}

/// The name of an event's icon in the sprite.
pub fn event_icon(icon: EventIcon) -> &'static str {
    match icon {
        EventIcon::Deliver => "send",
        EventIcon::Lost => "drop",
        EventIcon::Duplicate => "duplicate",
        EventIcon::Delay | EventIcon::Timer => "timer",
        EventIcon::Crash | EventIcon::Restart => "power",
        EventIcon::Pause => "pause",
        EventIcon::Resume => "play",
        EventIcon::Cut => "cut",
        EventIcon::Heal => "heal",
        EventIcon::Request => "client",
        EventIcon::Clock => "clock",
    }
}

/// The CSS class that sets `--tone` and `--tone-ink`.
pub fn tone_class(tone: Tone) -> &'static str {
    match tone {
        Tone::Calm => "tone-calm",
        Tone::Ask => "tone-ask",
        Tone::Grant => "tone-grant",
        Tone::Refuse => "tone-refuse",
        Tone::Lead => "tone-lead",
        Tone::Report => "tone-report",
        Tone::Client => "tone-client",
    }
}

/// The link to a shape in the sprite.
pub fn glyph_id(glyph: Glyph) -> &'static str {
    match glyph {
        Glyph::DiamondRing => "#k-diamond-ring",
        Glyph::DiscCheck => "#k-disc-check",
        Glyph::DiscBar => "#k-disc-bar",
        Glyph::SquareLines => "#k-square-lines",
        Glyph::SquareEmpty => "#k-square-empty",
        Glyph::SquareCheck => "#k-square-check",
        Glyph::SquareBar => "#k-square-bar",
        Glyph::PillRequest => "#k-pill-request",
        Glyph::PillReply => "#k-pill-reply",
    }
}

/// The icon for a node's status or role.
pub fn role_icon(node: &NodeView) -> &'static str {
    match (node.status, node.icon) {
        (NodeStatus::Down, _) | (_, None) => "power",
        (NodeStatus::Paused, _) => "pause",
        (_, Some(RoleIcon::Follower)) => "follower",
        (_, Some(RoleIcon::Candidate)) => "candidate",
        (_, Some(RoleIcon::Leader)) => "leader",
        (_, Some(RoleIcon::Settled)) => "settled",
        (_, Some(RoleIcon::Client)) => "client",
        (_, Some(RoleIcon::Locked)) => "locked",
        (_, Some(RoleIcon::Holder)) => "holder",
        (_, Some(RoleIcon::Store)) => "store",
        (_, Some(RoleIcon::Resource)) => "resource",
    }
}

/// Draws one of the lessons' pictures. Its ID in the sprite is `p-` followed by `name`.
pub fn draw_picture(name: &str) -> Html {
    html! { <svg class="art" viewBox="0 0 48 48" aria-hidden="true"><use href={format!("#p-{name}")} /></svg> }
}

/// The face of the person at a client, in a square of 48 units.
pub fn face(client: NodeId, is_upset: bool) -> Html {
    let mood = if is_upset { "#mood-upset" } else { "#mood-calm" };
    html! { <><use href={format!("#face-{}", (client.number() - 1) % 3 + 1)} /><use href={mood} /></> }
}
