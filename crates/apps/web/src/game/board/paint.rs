//! Turns a layout into elements. It decides nothing: places and sizes are the layout's, and looks are in `lanes.css`.

use quorum_game::table::Lease;
use quorum_lanes::{Action, Color, Content, Piece, Stroke};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::{
    Callback, Classes, Html, TargetCast, html,
    virtual_dom::{VNode, VTag},
};

use crate::{
    board::art,
    widgets::{draw_picture, on_repeatable_click},
};

/// `act` gets the action of each button that doesn't open a card.
pub fn paint(layout: &Piece, act: &Callback<Action>) -> Html {
    Painter { act, cards: 0.into() }.piece(layout, 0, false)
}

struct Painter<'a> {
    act: &'a Callback<Action>,
    /// How many cards have been painted. Each needs an ID.
    cards: std::cell::Cell<u32>,
}

impl Painter<'_> {
    /// A piece `is_inside` one that already has a label.
    fn piece(&self, piece: &Piece, index: usize, is_inside: bool) -> Html {
        let (is_group, label) = (piece.has("seat"), piece.label.clone().filter(|_| !is_inside));
        let is_inside = is_inside || label.is_some() && !is_group;
        let parts = piece.parts.iter().enumerate().map(|(index, part)| self.piece(part, index, is_inside));
        let content = html! { <><>{ self.content(&piece.content) }</><>{ for parts }</></> };
        let (class, style) = (classes(&piece.kinds, piece.color, piece.delay), style(piece));
        let key = piece.key.clone().unwrap_or_else(|| format!("{index} {:?}", piece.kinds.first()));
        let (element, card) = match &piece.action {
            None => {
                let role = label.as_ref().map(|_| if is_group { "group" } else { "img" });
                (html! { <span {class} {style} {role} aria-label={label}>{ content }</span> }, None)
            }
            Some(action @ (Action::Press(..) | Action::Focus(_))) => {
                let (disabled, action) = (matches!(action, Action::Press(_, 0)), action.clone());
                let onclick = on_repeatable_click(key.clone(), self.act.reform(move |()| action.clone()));
                (
                    html! { <button {class} {style} aria-label={name_of(piece, label.as_deref())} title={label} {disabled} {onclick}>{ content }</button> },
                    None,
                )
            }
            Some(Action::Unfold(card)) => {
                let id = format!("card-{}", self.cards.replace(self.cards.get() + 1));
                let button = html! { <button {class} {style} aria-label={name_of(piece, label.as_deref())} title={label} popovertarget={id.clone()}>{ content }</button> };
                // A move changes what the card is about.
                let close = |event: yew::MouseEvent| {
                    let button = event.target_dyn_into::<Element>().and_then(|it| it.closest("button").ok()?);
                    let card = button.and_then(|it| it.closest("[popover]").ok()?);
                    drop(card.map(|card| card.unchecked_into::<HtmlElement>().hide_popover()));
                };
                (
                    button,
                    Some(
                        html! { <span {id} class="unfolded" popover="auto" onclick={close}>{ self.piece(card, 0, false) }</span> },
                    ),
                )
            }
        };
        html! { <key={key}>{ with_facts(element, piece) }{ card }</> }
    }

    fn content(&self, content: &Content) -> Html {
        match content {
            Content::Nothing | Content::Dial(_) => Html::default(),
            Content::Lines(lines, _) => lines.iter().map(|line| html! { <>{ line }<br /></> }).collect(),
            Content::Picture(name) => draw_picture(name),
            Content::Verb(verb) => art::verb(*verb),
            Content::Figure(figure) => art::figure(*figure),
            Content::Face(node) => art::face(*node),
            Content::Strokes(strokes, flight) => {
                let line = |Stroke { key, kinds, color, path, delay, .. }: &Stroke| {
                    let length = kinds.contains(&"arrow").then_some("1");
                    html! { <path key={key.clone()} class={classes(kinds, Some(*color), *delay)} style={delay.map(late)} d={path.clone()} pathLength={length} /> }
                };
                let flying = |stroke: &Stroke| {
                    let style = format!("offset-path:path('{}');{}", stroke.path, late(stroke.delay?));
                    Some(
                        html! { <span key={stroke.key.clone()} class="flight" {style}>{ self.piece(stroke.cargo.as_ref()?, 0, true) }</span> },
                    )
                };
                html! {
                    <span style={format!("--flight:{flight}ms")} aria-hidden="true">
                        <svg>{ for strokes.iter().map(line) }</svg><>{ for strokes.iter().filter_map(flying) }</>
                    </span>
                }
            }
        }
    }
}

/// A button's name has to contain the words on it, or speech input can't find it. If the label doesn't, it's only the title.
fn name_of(button: &Piece, label: Option<&str>) -> Option<String> {
    let letters = |text: &str| String::from_iter(text.to_lowercase().matches(char::is_alphanumeric));
    label.filter(|label| letters(label).contains(&letters(&button.text()))).map(str::to_owned)
}

fn late(delay: i32) -> String {
    format!("--delay:{delay}ms")
}

fn classes(kinds: &[&'static str], color: Option<Color>, delay: Option<i32>) -> Classes {
    let color = color.map(|color| match color {
        Color::Era(era) => format!("hue-{}", (era - 1) % 6 + 1),
        Color::Server(number) => format!("hue-{}", (number - 1) % 9 + 1),
        Color::Person(number) => format!("shirt-{}", (number - 1) % 3 + 1),
        Color::Plain => "no-hue".to_owned(),
    });
    yew::classes!(kinds.to_vec(), color, delay.map(|_| "fresh"))
}

fn style(piece: &Piece) -> String {
    let area = piece.area;
    let own = match piece.content {
        Content::Lines(_, font) => {
            format!(
                "font:600 {}px/{}px var(--{}-font);",
                font.size,
                font.line_height(),
                if font.is_hand { "hand" } else { "lesson" }
            )
        }
        Content::Dial(Some(Lease { left, of })) => format!("--left:{left};--of:{of};"),
        _ => String::new(),
    };
    let delay = piece.delay.map(late).unwrap_or_default();
    format!("left:{}px;top:{}px;width:{}px;height:{}px;{own}{delay}", area.x, area.y, area.width, area.height)
}

fn with_facts(element: Html, piece: &Piece) -> Html {
    let VNode::VTag(tag) = element else { return element };
    let mut tag: VTag = std::rc::Rc::unwrap_or_clone(tag);
    piece.facts.iter().for_each(|(name, value)| tag.add_attribute(name, value.clone()));
    tag.into()
}
