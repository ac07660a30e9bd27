//! The timed driver. It runs a world with a virtual clock, a network and faults, all determined by a seed, and keeps
//! the branching history.
//!
//! `Run<Raft>` has Raft's own types. A plain `Run` is [`Erased`]: it works with any protocol, and is only compiled once.

mod absorb;
mod activity_log;
pub mod as_json;
mod causes;
mod counterfactual;
pub mod draw;
mod draw_keys;
mod due;
mod earlier_versions;
mod erased;
mod found;
mod history;
mod in_transit;
mod json;
mod judge;
mod label;
mod labeled_action;
pub mod link;
mod listing;
mod message_change;
mod offers;
mod queries;
mod recording;
mod replay;
mod request_cost;
mod rerun;
mod run;
pub mod run_condition;
pub mod saved;
mod scenario;
mod schedule;
mod seam;
mod spelling;
mod sweep;
mod timers;
mod unanswered;

pub use activity_log::{ActivityLog, ClientCall, Outage};
pub use causes::{CausalPast, Cause, Causes, ExplainedCause, Reason, WINDOW};
pub use counterfactual::{Counterfactual, CounterfactualError, Difference, Moment, Side};
pub use erased::{Erased, ErasedLabel, ErasedValue};
pub use found::NotARun;
pub use history::{BRANCHES_MAX, Bookmark, Branch, EVENTS_MAX, Event, History, TIME_MAX};
pub use in_transit::{FinishedFlight, Flight};
pub use json::json_words;
pub use label::{Label, MESSAGE_VERBS};
pub use labeled_action::{FlightName, LabeledAction, LinkEnds, VERBS};
pub use listing::{FamilyListing, Listing, ProtocolView, SettingView};
pub use message_change::{MessageChange, MessageStatus};
pub use offers::{Availability, Offer};
pub use queries::Midway;
pub use recording::{ACTIONS_MAX, BadRecording, FORMAT, FORMATS, RECORDING_BYTES_MAX, RecordedAction, Recording};
pub use replay::{Departure, DepartureReason, Replay};
pub use request_cost::RequestCost;
pub use run::{ActionError, BadScenario, Costs, Mark, Origin, Run};
pub use scenario::{ClockRate, Link, Micros, Network, Scenario, ScriptedAction, decimal};
pub use seam::{
    AnyWorld, Differences, EnduranceInfo, MutantInfo, PropertyInfo, ProtocolInfo, Runnable, Surroundings, erase_action,
};
pub use spelling::{LABEL_MAX, NotALabel, parse_span};
pub use sweep::{Coverage, Finding, PropertyCoverage, sweep_seed, sweep_seed_within, swept_run};
pub use timers::TICK_US;
pub use unanswered::REQUESTS_ANSWERED;
