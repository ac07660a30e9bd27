//! Draws what the people in a lesson care about, such as a wallet or a chat.

use quorum_scene::{Scene, StakeContent, StakeView};
use quorum_text::{name, own_name};
use yew::{Html, classes, html};

use crate::{
    files::{own_picture, stake_name},
    timed::run::broken_property,
    widgets::draw_picture,
};

/// Whether something that matters is broken. If a lesson has stakes, they say what does.
pub fn is_broken(scene: &Scene) -> bool {
    match scene.lesson.as_ref().map(|lesson| &lesson.stakes) {
        Some(stakes) if !stakes.is_empty() => stakes.iter().any(|stake| stake.is_broken),
        _ => broken_property(scene).is_some(),
    }
}

/// The row of stakes that aren't on a node.
pub fn shared_stakes(stakes: Vec<&StakeView>) -> Html {
    html! { <ul class="shared" aria-label={t!("stakes")} hidden={stakes.is_empty()}>{ for stakes.into_iter().map(draw_stake) }</ul> }
}

pub fn draw_stake(stake: &StakeView) -> Html {
    let StakeView { id, picture, content, is_broken, .. } = stake;
    let named = |value: &str| own_name(&format!("{id}.{value}")).unwrap_or_else(|| name(value));
    let empty = || {
        let words = own_name(&format!("{id}.empty")).unwrap_or_else(|| "–".to_owned());
        vec![html! { <span key="" class="empty">{ words }</span> }]
    };
    // Each item has a key, so that a new one gets a new element, which is animated.
    let (style, items): (_, Vec<Html>) = match content {
        StakeContent::Value(None) => ("value", empty()),
        StakeContent::Value(Some(value)) => ("value", vec![html! { <b key={value.clone()}>{ named(value) }</b> }]),
        StakeContent::List(list) if list.is_empty() => ("list", empty()),
        StakeContent::List(list) => {
            let item =
                |(index, value): (usize, &String)| html! { <b key={format!("{index} {value}")}>{ named(value) }</b> };
            ("list", list.iter().enumerate().map(item).collect())
        }
        StakeContent::Count { left, gone } => {
            let item = |index: u8| {
                let class = classes!((index >= *left).then_some(if *gone > 0 { "gone" } else { "wanted" }));
                html! { <span key={format!("{index} {class}", class = class.to_string())} {class}>{ draw_picture(picture) }</span> }
            };
            ("count", (0..(left + gone).max(1)).map(item).collect())
        }
    };
    // A value has the same icon here as on the stage.
    let own_icon = if let StakeContent::Value(Some(value)) = content { own_picture(value) } else { None };
    let count = if let StakeContent::Count { left, .. } = content { Some(*left) } else { None };
    let damage = own_name(&format!("{id}.broken")).unwrap_or_else(|| t!("stake-broken"));
    html! {
        <li key={id.clone()} class={classes!("stake", style, (picture == "chat").then_some("chat"), is_broken.then_some("broken"))} data-stake={id.clone()}>
            <div>
                <p class="title">{ stake_name(id) }</p>
                <p class="content">
                    if let Some(count) = count { <span class="sr">{ count }</span> } else { { draw_picture(own_icon.as_ref().unwrap_or(picture)) } }
                    <span class="items">{ for items }</span>
                </p>
            </div>
            if *is_broken { <strong class="damage">{ damage }</strong> }
        </li>
    }
}
