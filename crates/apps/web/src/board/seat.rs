//! A person or a server. Every node on the board is drawn here.

use quorum_game::table::Mood;
use quorum_kernel::NodeId;
use quorum_lanes::Expression;
use quorum_text::name;
use yew::{Classes, Html, classes, html};

use super::art;
use crate::{files::own_picture, widgets::draw_picture};

/// What keeps a node from working.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Down,
    Frozen,
    Isolated,
    /// It can't hear some of the others.
    Deaf,
}

pub struct Seat {
    pub node: NodeId,
    /// A client is one, unless it stands for a machine.
    pub is_person: bool,
    /// A person's face.
    pub mood: Mood,
    /// A server's face.
    pub expression: Expression,
    pub is_leader: bool,
    pub fault: Option<Fault>,
    pub class: Classes,
    /// What's below its name.
    pub line: Html,
    /// What's next to its name.
    pub badge: Html,
    /// The buttons of its moves.
    pub verbs: Html,
    /// What it holds.
    pub body: Html,
}

impl Seat {
    /// A node that only has its face and its name.
    pub fn new(node: NodeId) -> Self {
        let (class, line, badge, verbs, body) = Default::default();
        let (mood, expression) = (Mood::Calm, Expression::Calm);
        Self {
            node,
            is_person: node.is_client(),
            mood,
            expression,
            is_leader: false,
            fault: None,
            class,
            line,
            badge,
            verbs,
            body,
        }
    }

    pub fn draw(self) -> Html {
        let Self { node, is_person, mood, expression, is_leader, fault, class, line, badge, verbs, body } = self;
        let portrait = match own_picture(&node.to_string()) {
            Some(picture) => draw_picture(&picture),
            None if is_person && mood != Mood::Hurt && matches!(fault, Some(Fault::Down | Fault::Frozen)) => {
                art::person(node, Mood::Waiting)
            }
            None if is_person => art::person(node, mood),
            None if fault == Some(Fault::Down) => art::server(node, Expression::Down, false),
            None => art::server(node, expression, is_leader),
        };
        let (status, fault_class) = match fault {
            None => ("up", None),
            Some(Fault::Down) => ("down", Some("down")),
            Some(Fault::Frozen) => ("paused", Some("frozen")),
            Some(Fault::Isolated) => ("isolated", None),
            Some(Fault::Deaf) => ("deaf", None),
        };
        let kind = if is_person { "person" } else { "server" };
        html! {
            <div key={node.to_string()} class={classes!("seat", kind, is_leader.then_some("leader"), fault_class, class)} role="group" aria-label={name(&node)}
                data-node={node.to_string()} data-status={status} data-mood={is_person.then(|| format!("{mood:?}"))}>
                <div class="head">
                    <span class="portrait">{ portrait }</span>
                    <p class="who"><b>{ name(&node) }</b>{ line }</p>
                    <>{ badge }</>
                </div>
                <div class="verbs">{ verbs }</div>
                <>{ body }</>
            </div>
        }
    }
}
