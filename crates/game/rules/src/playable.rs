//! What a protocol adds so that it can be played on the board.

use quorum_kernel::{Effect, LabProtocol, NodeId, Text, Timing, TraceEvent, World};

use crate::table::{Remark, Table, Wording};

/// One action of a run, with the worlds around it.
pub struct Event<'a, P: LabProtocol> {
    /// The world before it.
    pub before: &'a World<P>,
    /// The world after it.
    pub after: &'a World<P>,
    /// What it did.
    pub happened: &'a [TraceEvent<P>],
}

/// The IDs of rules, each with the IDs of buggy variants.
pub type NeededRules = &'static [(&'static str, &'static [&'static str])];

/// A protocol that has a board. The verbs are the same for all protocols, and this says what they apply to.
pub trait Playable: LabProtocol {
    /// English text that its games need, although it's in another protocol's file.
    const SHARED_ENGLISH: &'static str = "";
    /// The words with which levels name letters. See [`Playable::letter`].
    const LETTERS: &'static [&'static str];

    /// The rules that safety or progress depend on, by their IDs on a game's sheet, each with the buggy variants that
    /// break it. Every variant names one rule here. A final sheet states each rule, or lists it as left out.
    const NEEDED_RULES: NeededRules = &[];

    /// The IDs of the properties whose memory the protocol's conditions read.
    const REMEMBERED: &'static [&'static str] = &[];

    /// The values that conditions can name although no request has them, such as a word for an empty answer.
    const OWN_VALUES: &'static [&'static str] = &[];

    /// A guarantee that no condition, no property and no function that decides on moves reads [`World::in_flight`].
    /// Then a letter that waits can't stand in the way, and the search skips moves that only get rid of one.
    const IGNORES_WAITING_LETTERS: bool = false;

    /// Whether a letter travels alone if it's sent over a cut link, or to a server that's down. Then it takes no room.
    const HIDES_BLOCKED_LETTERS: bool = false;

    /// The ID of the sentence that says that a person's timer has expired. Its argument is `node`.
    const PERSON_TIMES_OUT: &'static str = "board-did-retry";

    /// With bounded timing, the board has a clock, and the verb `wait` lets one tick pass. If its `drift` is 0, the verbs
    /// `set-back` and `set-ahead` change a server's clock.
    fn timing(_config: &Self::Config) -> Timing {
        Timing::Asynchronous
    }

    /// Which of the [`Playable::LETTERS`] a message is. Variants that send different messages for the same purpose use
    /// the same word, so that an attack on one can be repeated against the other.
    fn letter(message: &Self::Message) -> &'static str;

    /// Whether a message arrives without a move, as a reply does. `cause` is the message that its sender was handling.
    fn travels_alone(message: &Self::Message, cause: Option<&Self::Message>) -> bool;

    /// The node that acts for a person. The board draws both as one.
    fn agent(_config: &Self::Config, client: NodeId) -> NodeId {
        client
    }

    /// The servers to which a client can take a request now. If the client knows where to send it, that's the client itself.
    fn takers(_world: &World<Self>, client: NodeId, _request: &Self::Request) -> Vec<NodeId> {
        vec![client]
    }

    /// Whether a request is offered now.
    fn makes_sense(_world: &World<Self>, _request: &Self::Request) -> bool {
        true
    }

    /// For an operator's request: the server that has its button, and the sentence that says what was done.
    fn request_on(_request: &Self::Request) -> Option<(NodeId, Text)> {
        None
    }

    /// A timer that's set on a node, and expires without a move once no letter is traveling.
    fn due_timer(_world: &World<Self>, _node: NodeId) -> Option<Self::Timer> {
        None
    }

    /// If `interrupt` can crash a server right after this effect: a word for the move's label, and the step as a sentence.
    fn step_words(_effect: &Effect<Self>) -> Option<(String, Text)> {
        None
    }

    /// The timers that the verb `timeout` fires on a node, in order. Those that can't fire at their turn are left out.
    fn timeout(world: &World<Self>, node: NodeId) -> &'static [Self::Timer];

    /// Whether a node's timer would expire if the network were left alone, with nothing in flight.
    fn is_impatient(world: &World<Self>, node: NodeId) -> bool;

    /// The label of the button for [`Playable::timeout`].
    fn timeout_words(world: &World<Self>, node: NodeId) -> Text;

    /// The label of the button for a request.
    fn request_words(request: &Self::Request, server: Option<NodeId>) -> Text;

    /// What's written on a message.
    fn wording(world: &World<Self>, from: NodeId, message: &Self::Message) -> Wording;

    /// Draws a world. `past` has everything that led to it.
    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table;

    /// The paper's variables that the table leaves out, each with the server that they're about.
    fn details(_world: &World<Self>) -> Vec<(NodeId, Text)> {
        Vec::new()
    }

    /// What nodes say about an action.
    fn remarks(event: &Event<'_, Self>) -> Vec<Remark>;
}
