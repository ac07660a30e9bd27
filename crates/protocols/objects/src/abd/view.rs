//! How the lab configures and shows the register, and what lessons can check.

use core::ops::RangeInclusive;

use quorum_common::view::{face, member};
use quorum_kernel::{
    BadChoice, Choice, Endurance, Inspect, LabProtocol, Members, Monitor, Mutant, NodeId, NodeRef, ProtocolCondition,
    Rule, SearchPlan, Text, World,
    inspect::{Arrangement, Face, Icon, PictureInfo, Tally, Tone},
    operation::{KeyValueAnswer, KeyValueCall, KeyValueVerb, Meaning},
    text,
};
use serde::Deserialize;

use super::{Abd, Bugs, Client, Config, Disk, Message, Request, spec};

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A server has this value on its disk.
    Value { node: NodeId, key: String, value: String },
    /// A running client's last read has returned this value.
    Read { client: NodeId, value: String },
}

impl ProtocolCondition<Abd> for Predicate {
    fn holds(&self, world: &World<Abd>, _: &Monitor<Abd>) -> bool {
        match self {
            Self::Value { node, key, value } => {
                member(world, *node).is_some_and(|it| Abd::fact(&it, "value", key) == [&**value])
            }
            Self::Read { client, value } => {
                let read = member(world, *client).and_then(|node| node.state?.as_ref()?.read.clone());
                read == Some(KeyValueAnswer::Value(Some(value.as_str().into())))
            }
        }
    }
}

impl LabProtocol for Abd {
    const ID: &'static str = "abd";
    const SERVERS: RangeInclusive<u8> = 1..=7;
    const CLIENTS: RangeInclusive<u8> = 1..=3;
    const DEFAULT_SIZE: Members = Members { servers: 3, clients: 2 };
    const ENGLISH: &'static str = include_str!("locales/en.ftl");
    const MUTANTS: &'static [Mutant<Config>] = spec::MUTANTS;
    const ENDURANCE: Option<Endurance<Self>> = Some(spec::ENDURANCE);
    const SEARCH: SearchPlan = spec::SEARCH;
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = Some(spec::WIPE);

    type Predicate = Predicate;

    fn correct(choice: &Choice) -> Result<Config, BadChoice> {
        Ok(Config { members: choice.members(), bugs: Bugs::default() })
    }

    fn answers(client: &Option<Client>) -> Option<u32> {
        Some(client.as_ref()?.requests.answers)
    }

    fn meaning(_: NodeId, request: &Request, answer: Option<&KeyValueAnswer>) -> Option<Meaning> {
        let verb =
            if let Request::Put { value, .. } = request { KeyValueVerb::Put(value.clone()) } else { KeyValueVerb::Get };
        Some(Meaning::KeyValue(KeyValueCall { key: request.key().clone(), verb }, answer.cloned()))
    }
}

impl Inspect for Abd {
    const TEXTS: &'static str = "abd";
    const RULES: &'static [Rule] = &[
        Rule::new("query", &[]),
        Rule::new("answer", &[]),
        Rule::new("write", &["no-query"]),
        Rule::new("write-back", &["no-write-back", "returns-early"]),
        Rule::new("store", &["overwrites"]),
        Rule::new("finish", &[]),
        Rule::new("retry", &[]),
    ];
    const PICTURE: Option<PictureInfo<Self>> = Some(super::picture::PICTURE);

    fn arrangement(world: &World<Self>) -> Arrangement {
        Arrangement::Groups(vec![world.members().server_ids().collect()])
    }

    fn uses_link(_: &Config, a: NodeId, b: NodeId) -> bool {
        a.is_client() != b.is_client()
    }

    fn face(_: &Config, _: NodeId, client: &Option<Client>, disk: &Disk) -> Face {
        let caption = match (client, disk.versions.first_key_value()) {
            (Some(client), _) if client.requests.current().is_none() => text!("abd-idle"),
            (Some(client), _) => text!(if client.is_storing { "abd-storing" } else { "abd-querying" }),
            (None, Some((key, it))) => {
                text!("abd-has", key = &**key, value = &*it.value, number = it.number).shortened()
            }
            (None, None) => text!("abd-empty"),
        };
        if client.is_some() {
            face(Icon::Client, Tone::Client, caption)
        } else {
            face(Icon::Store, Tone::Calm, caption)
        }
    }

    fn tag(_: &Config, message: &Message) -> Option<String> {
        let (Message::Store { version, .. } | Message::Value { version: Some(version), .. }) = message else {
            return None;
        };
        Some(version.value.chars().take(6).collect())
    }

    fn describe_note(note: &Text) -> Text {
        note.clone()
    }

    fn tallies(world: &World<Self>) -> Vec<Tally> {
        let of = |node: NodeRef<'_, Self>| {
            let client = node.state?.as_ref().filter(|client| client.requests.current().is_some())?;
            let (title, needed) =
                (text!("abd-answers", client = node.id), usize::from(world.members().servers) / 2 + 1);
            Some(Tally::new(node.id, title, needed, world.members().server_ids(), |server| {
                client.answered.contains(server)
            }))
        };
        world.nodes().filter_map(of).collect()
    }

    const FACTS: &'static [(&'static str, &'static str)] = &[("value KEY", "The key's value on a server.")];

    fn fact(node: &NodeRef<'_, Self>, _: &str, key: &str) -> Vec<String> {
        node.disk.versions.get(key).iter().map(|version| version.value.to_string()).collect()
    }

    fn sample_requests() -> &'static [&'static str] {
        &["put x 1", "put x 2", "get x"]
    }
}
