//! The kernel: protocols as pure state machines, and one function that applies one action to one world.
//!
//! Clicks, lesson scripts, random runs, replays and the checker all use [`World::apply`], so what you see on the page
//! is what the tests check. To learn the kernel, start with the tiny protocols in `tests/tiny/`. There is one for each
//! feature.

mod action;
mod apply;
mod budget;
mod condition;
mod effects;
mod enabled;
mod hash;
mod id;
pub mod inspect;
mod kinds;
mod lab_protocol;
mod label_text;
mod network;
pub mod operation;
mod options;
pub mod parts;
mod program;
mod property;
mod protocol;
mod search_plan;
mod shared;
mod shared_vec;
mod shorten;
mod shrink;
mod sort;
mod symmetry;
mod text;
mod timing;
mod world;

pub use action::{Action, ActionKind, Refusal, Step, TraceEvent};
pub use apply::{Clock, Trace};
pub use budget::{Budget, Fault, UNLIMITED};
pub use condition::{CommonCondition, Condition, ProtocolCondition};
pub use effects::{Effect, Effects, Embedding, Output};
pub use hash::{StableHasher, digest, hex};
pub use id::{NodeId, NotANode};
pub use kinds::{Kind, Kinds, joined, total};
pub use lab_protocol::{BadChoice, Choice, Describe, Inspect, LabProtocol, Mutant};
pub use label_text::{Argument, LabelText, ParseLabelTextError};
pub use network::{InFlight, LossReason};
pub use options::{Options, Setting};
pub use program::{Contract, Program};
pub use property::{FaultModel, Fold, Mode, Monitor, Property, Spec, Verdict};
pub use protocol::{After, Channel, Input, Members, Protocol, Value};
pub use quorum_derive::{Kinds, LabelText};
pub use search_plan::{Method, SearchPlan};
pub use shared::Shared;
pub use shared_vec::SharedVec;
pub use shorten::shorten;
pub use shrink::shrink;
pub use sort::{CompactCollect, CompactSort};
pub use symmetry::{Rename, Renaming, Symmetry};
pub use text::{Arg, Text, ToArg};
pub use timing::{Bounds, ClockSlip, Timing};
pub use world::{NodeRef, Status, World};
