//! Conditions that lessons can check: general ones for every protocol, and each protocol's own.

use core::{fmt, marker::PhantomData};

use serde::{
    Deserialize, Deserializer,
    de::{self, DeserializeSeed, Error as _, IntoDeserializer, MapAccess, Visitor, value::MapAccessDeserializer},
    forward_to_deserialize_any,
};

use crate::{Constraints, LabProtocol, Monitor, NodeId, ProtocolCondition, Status, Text, World};

/// A condition that a lesson can check: `{"leader": {"term-at-least": 2}}`.
#[derive(Clone, Debug)]
pub enum Condition<P: LabProtocol> {
    /// One of the protocol's own. It takes precedence over a general one with the same name.
    Own(P::Predicate),
    /// A general one.
    General(CommonCondition<P>),
}

/// A condition that every protocol has.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "General", bound = ""))]
#[serde(rename_all = "kebab-case", deny_unknown_fields, bound = "")]
pub enum CommonCondition<P: LabProtocol> {
    /// A node is down.
    Down {
        /// The node's ID, such as `n1`.
        node: NodeId,
    },
    /// At least this many servers are down.
    DownAtLeast(u32),
    /// A node is paused.
    Paused {
        /// The node's ID, such as `n1`.
        node: NodeId,
    },
    /// A server is cut off from all other servers, in both directions.
    Isolated {
        /// The server's ID.
        node: NodeId,
    },
    /// A running client has received at least this many answers.
    Answered {
        /// The client's ID. The client has to be running.
        client: NodeId,
        /// The minimum number of answered requests since the client started (1 if left out).
        #[serde(default = "once")]
        times: u32,
    },
    /// A safety property that this cluster should guarantee is false.
    Broken {},
    /// All of these are true.
    All(Vec<Condition<P>>),
    /// At least one of these is true.
    Any(Vec<Condition<P>>),
    /// This is false.
    Not(Box<Condition<P>>),
}

fn once() -> u32 {
    1
}

impl<P: LabProtocol> Condition<P> {
    /// Whether the condition is true in this world.
    pub fn holds(&self, world: &World<P>, monitor: &Monitor<P>) -> bool {
        let node_of = |id: NodeId| world.members().index(id).map(|_| world.node(id));
        let general = match self {
            Condition::Own(own) => return own.holds(world, monitor),
            Condition::General(general) => general,
        };
        match general {
            CommonCondition::Down { node } => node_of(*node).is_some_and(|node| node.status == Status::Down),
            CommonCondition::DownAtLeast(count) => down(world) >= *count,
            CommonCondition::Paused { node } => {
                node_of(*node).is_some_and(|node| matches!(node.status, Status::Paused { .. }))
            }
            CommonCondition::Isolated { node } => {
                let is_cut_from = |other| other == *node || world.is_cut(*node, other) && world.is_cut(other, *node);
                !node.is_client() && node_of(*node).is_some() && world.members().server_ids().all(is_cut_from)
            }
            CommonCondition::Answered { client, times } => {
                let up = node_of(*client).filter(|node| node.status == Status::Up);
                up.and_then(|node| P::answers(node.state?)).is_some_and(|answers| answers >= *times)
            }
            CommonCondition::Broken {} => monitor.violation(world).is_some(),
            CommonCondition::All(all) => all.iter().all(|condition| condition.holds(world, monitor)),
            CommonCondition::Any(any) => any.iter().any(|condition| condition.holds(world, monitor)),
            CommonCondition::Not(condition) => !condition.holds(world, monitor),
        }
    }

    /// How close the condition is to being true, to show next to a goal: “n3 has 2 of 3 votes”.
    pub fn progress(&self, world: &World<P>, monitor: &Monitor<P>) -> Option<Text> {
        match self {
            Condition::Own(own) => own.progress(world, monitor),
            Condition::General(CommonCondition::DownAtLeast(count)) => {
                Some(Text::new("condition-down").with("down", down(world)).with("needed", *count))
            }
            // If there are several goals, show the first one that isn't reached yet.
            Condition::General(CommonCondition::All(all)) => {
                all.iter().find(|goal| !goal.holds(world, monitor))?.progress(world, monitor)
            }
            Condition::General(CommonCondition::Any(any)) => any.iter().find_map(|goal| goal.progress(world, monitor)),
            Condition::General(_) => None,
        }
    }

    /// What's true whenever the condition is. It doesn't look into `all`, `any` and `not`.
    pub fn constraints(&self) -> Constraints {
        let general = match self {
            Condition::Own(own) => return own.constraints(),
            Condition::General(general) => general,
        };
        let (exact, servers_down) = (Constraints::exact(), "servers down");
        match *general {
            CommonCondition::Down { node } => exact
                .at_least(Constraints::down(node), 1)
                .at_most(Constraints::paused(node), 0)
                .at_least(servers_down, (!node.is_client()).into()),
            CommonCondition::DownAtLeast(count) => exact.at_least(servers_down, count.into()),
            CommonCondition::Paused { node } => {
                exact.at_least(Constraints::paused(node), 1).at_most(Constraints::down(node), 0)
            }
            // With `times` 0, it still says that the client counts its answers.
            CommonCondition::Answered { client, times } => {
                exact.running(client).at_least(format_args!("{client}'s answers"), u64::from(times) + 1)
            }
            _ => Constraints::implied(),
        }
    }
}

/// How many servers are down.
fn down<P: LabProtocol>(world: &World<P>) -> u32 {
    world.members().server_ids().fold(0, |down, id| down + u32::from(world.node(id).status == Status::Down))
}

impl<'de, P: LabProtocol> Deserialize<'de> for Condition<P> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(ConditionVisitor(PhantomData))
    }
}

struct ConditionVisitor<P>(PhantomData<P>);

impl<'de, P: LabProtocol> Visitor<'de> for ConditionVisitor<P> {
    type Value = Condition<P>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a condition, such as `{\"down\": {\"node\": \"n1\"}}`")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Condition<P>, A::Error> {
        let name: String = map.next_key()?.ok_or_else(|| A::Error::custom("expected a condition"))?;
        let (own, general) = (variants::<P::Predicate>(), variants::<CommonCondition<P>>());
        let is_known = |names: &[&str]| names.contains(&name.as_str());
        if is_known(own) {
            let map = PeekedMap { first_key: Some(name), map };
            P::Predicate::deserialize(MapAccessDeserializer::new(map)).map(Condition::Own)
        } else if is_known(general) {
            let map = PeekedMap { first_key: Some(name), map };
            CommonCondition::deserialize(MapAccessDeserializer::new(map)).map(Condition::General)
        } else {
            let known = [own, general].concat().join("`, `");
            Err(A::Error::custom(format_args!("unknown condition `{name}`, expected one of `{known}`")))
        }
    }
}

/// A map whose first key has already been read. It returns that key again.
struct PeekedMap<A> {
    first_key: Option<String>,
    map: A,
}

impl<'de, A: MapAccess<'de>> MapAccess<'de> for PeekedMap<A> {
    type Error = A::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, A::Error> {
        match self.first_key.take() {
            Some(key) => seed.deserialize(key.into_deserializer()).map(Some),
            None => self.map.next_key_seed(seed),
        }
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, A::Error> {
        self.map.next_value_seed(seed)
    }
}

/// The names of an enum's variants, as they are deserialized. The derived `Deserialize` passes them to
/// `deserialize_enum`.
fn variants<'de, T: Deserialize<'de>>() -> &'static [&'static str] {
    struct Names<'a>(&'a mut &'static [&'static str]);

    impl<'de> Deserializer<'de> for Names<'_> {
        type Error = de::value::Error;

        fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Self::Error> {
            Err(Self::Error::custom("only the names are wanted"))
        }

        fn deserialize_enum<V: Visitor<'de>>(
            self,
            _: &'static str,
            variants: &'static [&'static str],
            visitor: V,
        ) -> Result<V::Value, Self::Error> {
            *self.0 = variants;
            self.deserialize_any(visitor)
        }

        forward_to_deserialize_any! {
            bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char str string bytes byte_buf option unit unit_struct
            newtype_struct seq tuple tuple_struct map struct identifier ignored_any
        }
    }

    let mut names: &'static [&'static str] = &[];
    drop(T::deserialize(Names(&mut names)));
    names
}

#[cfg(feature = "schema")]
impl<P: LabProtocol> schemars::JsonSchema for Condition<P> {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        "Condition".into()
    }

    fn schema_id() -> std::borrow::Cow<'static, str> {
        format!("Condition<{}>", P::ID).into()
    }

    fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
        let own_names = variants::<P::Predicate>();
        let mut schema = P::Predicate::json_schema(generator);
        let general = CommonCondition::<P>::json_schema(generator);
        let general = general.get("oneOf").and_then(|kinds| kinds.as_array()).into_iter().flatten();
        if let Some(kinds) = schema.get_mut("oneOf").and_then(|kinds| kinds.as_array_mut()) {
            kinds.iter_mut().for_each(describe_arguments);
            // Leave out general conditions that the protocol replaces with its own.
            let shown = general.filter(|kind| own_names.iter().all(|name| kind["properties"][name].is_null()));
            kinds.extend(shown.cloned());
        }
        schema.insert("description".to_owned(), "A condition that a lesson can check.".into());
        schema
    }
}

/// Describes the arguments that have no doc comment, because their name says enough: “The term, or any if left out.”
#[cfg(feature = "schema")]
fn describe_arguments(condition: &mut serde_json::Value) {
    fn properties(schema: &mut serde_json::Value) -> impl Iterator<Item = (&String, &mut serde_json::Value)> {
        schema.get_mut("properties").and_then(|properties| properties.as_object_mut()).into_iter().flatten()
    }

    for (_, arguments) in properties(condition) {
        let required = arguments["required"].as_array().cloned().unwrap_or_default();
        for (name, argument) in properties(arguments).filter(|(_, argument)| argument["description"].is_null()) {
            let id = if ["node", "client"].contains(&name.as_str()) { "'s ID" } else { "" };
            let matches_any = !required.iter().any(|other| other == name) && argument["default"].is_null();
            let or_any = if matches_any { ", or any if left out" } else { "" };
            let noun = if name == "at-least" { "minimum".to_owned() } else { name.replace('-', " ") };
            argument["description"] = format!("The {noun}{id}{or_any}.").into();
        }
    }
}
