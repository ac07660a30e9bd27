//! The kernel: protocols as pure state machines, and one function that applies one action to one world.
//!
//! Clicks, lesson scripts, random runs, replays and the checker all use [`World::apply`], so what you see on the page
//! is what the tests check. To learn the kernel, start with the tiny protocols in `tests/tiny/`. There is one for each
//! feature.

mod action;
mod apply;
mod budget;
mod case_table;
mod choice;
mod condition;
mod constraints;
mod enabled;
mod endurance;
mod family;
mod hash;
mod id;
pub mod inspect;
mod kinds;
mod lab_protocol;
mod label_text;
mod look;
mod network;
pub mod operation;
pub mod parts;
mod program;
mod property;
mod protocol;
mod protocol_condition;
mod renaming;
mod rule;
mod search_plan;
mod shared;
mod shared_vec;
mod shorten;
mod shrink;
mod sort;
mod text;
mod timing;
mod value;
mod vocabulary;
mod world;

pub use action::{Action, ActionKind, Refusal, Step, TraceEvent};
pub use apply::{Trace, crash_points};
pub use budget::{Budget, Fault, UNLIMITED};
pub use case_table::CaseTable;
pub use choice::{BadChoice, Choice, Options, Setting, joined_ids};
pub use condition::{CommonCondition, Condition};
pub use constraints::{Constraint, Constraints};
pub use endurance::{Endurance, LastingFault, Limit};
pub use family::{Family, Visitor};
pub use hash::{StableHasher, digest, hex};
pub use id::{NodeId, NotANode};
pub use kinds::{Kind, Kinds, joined, total};
pub use lab_protocol::{Inspect, LabProtocol, Mutant};
pub use label_text::{Argument, LabelText, ParseLabelTextError};
pub use network::{InFlight, LossReason};
pub use program::{Contract, Program};
pub use property::{FaultModel, Fold, Mode, Monitor, Property, Spec, Symmetry, Verdict};
pub use protocol::{After, Channel, Effect, Effects, Embedding, Input, Members, Output, Protocol};
pub use protocol_condition::{Describe, ProtocolCondition};
pub use quorum_derive::{Display, Kinds, LabelText};
pub use renaming::{Rename, Renaming};
pub use rule::{Mark, NamedRule, Rule};
#[cfg(feature = "schema")]
#[doc(hidden)]
pub use schemars;
pub use search_plan::{Method, SearchPlan};
pub use shared::Shared;
pub use shared_vec::SharedVec;
pub use shorten::shorten;
pub use shrink::shrink;
pub use sort::{CompactCollect, CompactSort};
pub use text::{Arg, Text, ToArg};
pub use timing::{Bounds, Clock, ClockSlip, Timing};
pub use value::Value;
pub use vocabulary::Vocabulary;
pub use world::{NodeRef, Status, World};
