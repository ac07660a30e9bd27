//! What a lesson's stakes look like in a run.

use quorum_kernel::NodeId;
use quorum_lesson::{Stake, StakeContent, StakeStyle, StakeView};
use quorum_sim::Run;

use crate::{
    any_protocol::{AnyCondition, AnyProtocol},
    facts,
};

/// The most pictures or items that a stake shows.
const SHOWN_MAX: u8 = 6;

/// A parsed [`Stake`].
#[derive(Clone, Debug)]
pub struct BoundStake {
    pub(crate) source: Stake,
    pub(crate) owner: Option<NodeId>,
    /// The node, the name of its fact, and the key.
    pub(crate) fact: Option<(NodeId, String, String)>,
    pub(crate) cases: Vec<(String, AnyCondition)>,
    pub(crate) broken_by: Option<&'static str>,
    pub(crate) broken_when: Option<AnyCondition>,
}

impl BoundStake {
    /// The stake in a run of its protocol.
    pub fn view(&self, _protocol: &AnyProtocol, run: &Run) -> StakeView {
        let mut values = match &self.fact {
            Some((node, name, key)) => facts::read(run, *node, name, key),
            None => self.cases.iter().find(|(_, when)| when.holds(run)).map(|(id, _)| id.clone()).into_iter().collect(),
        };
        let content = match self.source.style {
            StakeStyle::Value => StakeContent::Value(values.pop()),
            StakeStyle::Count => {
                let count = values.pop().and_then(|value| value.parse().ok()).unwrap_or(0_u64);
                let count = u8::try_from(count).unwrap_or(u8::MAX).min(SHOWN_MAX);
                match self.source.from.map(|from| from.min(SHOWN_MAX)) {
                    Some(from) => StakeContent::Count { left: from.saturating_sub(count), gone: count.min(from) },
                    None => StakeContent::Count { left: count, gone: 0 },
                }
            }
            StakeStyle::List => {
                let items = values.iter().flat_map(|value| value.split('+')).filter(|item| !item.is_empty());
                let mut items: Vec<String> = items.map(str::to_owned).collect();
                StakeContent::List(items.split_off(items.len().saturating_sub(SHOWN_MAX.into())))
            }
        };
        let is_violated = self.broken_by.and_then(|id| run.verdict(id)).is_some_and(|verdict| !verdict.holds);
        StakeView {
            id: self.source.id.clone(),
            picture: self.source.picture.clone(),
            owner: self.owner,
            content,
            is_broken: is_violated || self.broken_when.as_ref().is_some_and(|when| when.holds(run)),
        }
    }
}
