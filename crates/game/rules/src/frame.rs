//! One moment of a level as plain data: everything that the page draws on the board.

use quorum_kernel::{NodeId, Text};
use serde::{Deserialize, Serialize};

use crate::table::{Remark, Table, Wording};

/// What a learner can do. A level chooses some of these.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Verb {
    /// A letter arrives now.
    Deliver,
    /// A letter is lost.
    Drop,
    /// A letter arrives, and its receiver crashes between two of its steps.
    Interrupt,
    /// A server loses its memory.
    Crash,
    /// A server starts from its disk.
    Restart,
    /// A server loses its disk too, and starts again.
    Wipe,
    /// A timer expires.
    Timeout,
    /// A person makes their request.
    Request,
    /// A person or a server stops, without forgetting anything.
    Freeze,
    /// They continue.
    Thaw,
    /// A link between two servers carries nothing.
    Cut,
    /// It works again.
    Heal,
    /// All letters arrive, and timers run. That ends the attempt.
    LetGo,
    /// One tick passes, on a board that has a clock.
    Wait,
    /// A server's clock loses a few ticks, so its timers run longer.
    SetBack,
    /// It gains as many, so its timers expire early.
    SetAhead,
}

impl Verb {
    /// All verbs, each with its word in levels and in the labels of moves.
    pub const ALL: [(Self, &str); 16] = [
        (Self::Deliver, "deliver"),
        (Self::Drop, "drop"),
        (Self::Interrupt, "interrupt"),
        (Self::Crash, "crash"),
        (Self::Restart, "restart"),
        (Self::Wipe, "wipe"),
        (Self::Timeout, "timeout"),
        (Self::Request, "request"),
        (Self::Freeze, "freeze"),
        (Self::Thaw, "thaw"),
        (Self::Cut, "cut"),
        (Self::Heal, "heal"),
        (Self::LetGo, "let-go"),
        (Self::Wait, "wait"),
        (Self::SetBack, "set-back"),
        (Self::SetAhead, "set-ahead"),
    ];

    /// Its word in [`Verb::ALL`].
    pub fn word(self) -> &'static str {
        Self::ALL[self as usize].1
    }
}

/// The board after a move. Here, a client's ID also stands for the node that acts for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Frame {
    /// The subject.
    pub table: Table,
    /// The letters that wait, oldest first.
    pub letters: Vec<Letter>,
    /// The level's moves, including those whose budget is used up.
    pub moves: Vec<Offer>,
    /// The labels of each node's buttons, in order. `None` keeps a place empty, so that no other button moves there.
    pub buttons: Vec<(NodeId, Option<String>)>,
    /// What's left of each budget that isn't one node's alone.
    pub budgets: Vec<(Verb, u8)>,
    /// How often the learner has to wait until something happens. 0 if nothing will, or if they can't.
    pub quiet_ticks: usize,
    /// The nodes that are down.
    pub down: Vec<NodeId>,
    /// The nodes that are frozen.
    pub frozen: Vec<NodeId>,
    /// The links that are cut.
    pub cuts: Vec<(NodeId, NodeId)>,
    /// The servers whose clocks were moved, each with the ticks that it has gained.
    pub clocks: Vec<(NodeId, i32)>,
    /// The move that led here, as a sentence.
    pub last_move: Option<Text>,
    /// How many steps of the run's [trace](crate::trace::Trace) lead here.
    pub steps: usize,
    /// What the nodes have just said, in order.
    pub remarks: Vec<Remark>,
    /// See [`Playable::details`](crate::Playable::details).
    pub details: Vec<(NodeId, Text)>,
    /// The level's other world, in which the same moves are made.
    pub twin: Option<Box<Frame>>,
}

/// A message between two things on the board.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Letter {
    /// Its name in the labels of moves: `c1>n3 ask#1`.
    pub name: String,
    /// Its index among the letters of the run's [trace](crate::trace::Trace).
    pub serial: usize,
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// What's written on it.
    pub wording: Wording,
}

/// A move, and the thing that it's on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Offer {
    /// Its label: `deliver c1>n3 ask#1`.
    pub label: String,
    /// Its verb.
    pub verb: Verb,
    /// Where its button is.
    pub place: Place,
    /// The words on its button.
    pub words: Text,
    /// The last step that an interrupted server takes, if the learner chooses that.
    pub after: Option<Text>,
    /// How many are left, if they're limited.
    pub left: Option<u8>,
    /// Whether it can be made now.
    pub is_possible: bool,
}

/// The thing that a move is on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Place {
    /// The letter with this name.
    Letter(String),
    /// A person or a server.
    Node(NodeId),
    /// The link between two servers.
    Link(NodeId, NodeId),
    /// The whole network.
    Network,
}
