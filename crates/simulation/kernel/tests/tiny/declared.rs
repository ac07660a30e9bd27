//! What the lab derives from a protocol's types: kinds and looks of messages, labels that people type, and fields to
//! show.

use std::{collections::BTreeMap, sync::Arc};

use quorum_kernel::{
    Kinds, LabelText, NodeId, ParseLabelTextError, SharedVec, digest,
    inspect::{Field, FieldValue, Glyph, Look, Tone, fields, newest},
};
use serde::Serialize;

#[derive(Clone, Debug, PartialEq, Serialize, Kinds)]
enum Message {
    #[look(DiamondRing, Ask)]
    AskFor {
        key: u8,
    },
    #[look(inner)]
    Answer(Answer),
    Bye,
}

#[derive(Clone, Debug, PartialEq, Serialize, Kinds)]
enum Answer {
    #[look(DiscCheck, Grant)]
    #[look(DiscBar, Refuse, "nothing", Answer::Value(None))]
    Value(Option<u8>),
    #[look(SquareBar, Refuse)]
    Late,
}

#[test]
fn every_variant_is_a_kind_and_inner_kinds_are_included() {
    assert_eq!(Message::KINDS, ["AskFor", "Value", "Late", "Bye"]);
    let all = [
        Message::AskFor { key: 1 },
        Message::Answer(Answer::Value(Some(1))),
        Message::Answer(Answer::Late),
        Message::Bye,
    ];
    assert_eq!(all.each_ref().map(Kinds::kind), [0, 1, 2, 3]);
}

#[test]
fn a_numbered_kind_can_be_inserted_anywhere_without_changing_the_others() {
    #[derive(Hash, Kinds)]
    enum Before {
        Ask(u8),
        Tell(u8),
    }
    #[derive(Hash, Kinds)]
    #[repr(isize)]
    enum After {
        Ask(u8) = 0,
        Snapshot = 2,
        Tell(u8) = 1,
    }
    assert_eq!((After::KINDS, After::Snapshot.kind()), (&["Ask", "Tell", "Snapshot"][..], 2));
    for (before, after) in [(Before::Ask(7), After::Ask(7)), (Before::Tell(7), After::Tell(7))] {
        assert_eq!((before.kind(), digest(&before)), (after.kind(), digest(&after)));
    }
}

#[test]
fn a_look_with_a_pattern_is_for_messages_that_match() {
    let names: Vec<_> = Message::LOOKS.iter().map(|(name, _)| *name).collect();
    assert_eq!(names, ["ask-for", "value", "nothing", "late", "bye"]);
    let look = |value| Message::Answer(Answer::Value(value)).look();
    assert_eq!(look(Some(1)), Look { glyph: Glyph::DiscCheck, tone: Tone::Grant });
    assert_eq!(look(None), Look { glyph: Glyph::DiscBar, tone: Tone::Refuse });
    assert_eq!(Message::Bye.look(), Look::PLAIN);
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
enum Request {
    Put {
        key: Arc<str>,
        value: u8,
    },
    HangUp,
    Tell(NodeId),
    #[label_text(inner)]
    Other(Other),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
enum Other {
    Audit,
}

#[test]
fn labels_print_as_they_are_typed() {
    for text in ["put x 1", "hang-up", "tell n2", "audit"] {
        assert_eq!(text.parse::<Request>().map(|request| request.to_string()).as_deref(), Ok(text));
    }
    for text in ["", "put", "put x", "put x y", "put x 1 2", "hang up", "tell 2", "Audit"] {
        let wrong = text.parse::<Request>();
        assert_eq!(wrong, Err(ParseLabelTextError(&["put key value", "hang-up", "tell …"])), "{text}");
    }
}

#[derive(Serialize)]
struct State {
    role: Role,
    empty: BTreeMap<u8, u8>,
    votes: BTreeMap<NodeId, Vote>,
    #[serde(serialize_with = "newest")]
    log: SharedVec<u32>,
}

#[derive(Serialize)]
#[serde(rename_all = "kebab-case")]
enum Role {
    Leader { followers: Vec<NodeId> },
}

#[derive(Serialize)]
struct Vote {
    granted: bool,
    by: Option<(NodeId, u8)>,
}

#[test]
fn a_state_is_shown_as_it_is_serialized() {
    let node = NodeId::server;
    let state = State {
        role: Role::Leader { followers: vec![node(2), node(3)] },
        empty: BTreeMap::new(),
        votes: BTreeMap::from([(node(1), Vote { granted: true, by: None })]),
        log: (1..=20).collect(),
    };
    let vote = Field { name: "n1".to_owned(), value: FieldValue::One("granted=true by=none".to_owned()) };
    let shown = [
        Field::one("role", "leader"),
        Field::many("followers", ["n2", "n3"]),
        Field::fields("votes", vec![vote]),
        Field::many("log", 13..=20),
    ];
    assert_eq!(fields(&state), shown);
    assert_eq!(fields(&Vote { granted: false, by: Some((node(2), 7)) })[1], Field::one("by", "n2 7"));
}

#[test]
fn the_only_value_of_a_message_is_named_after_its_type() {
    #[derive(Serialize)]
    struct Ballot(u32);
    #[derive(Serialize)]
    enum Message {
        Prepare(Ballot),
        Ping,
    }
    assert_eq!(fields(&Message::Prepare(Ballot(3))), [Field::one("ballot", 3)]);
    assert_eq!(fields(&Message::Ping), []);
}
