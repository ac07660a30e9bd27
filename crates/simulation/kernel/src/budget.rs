//! The faults that can happen in a search, and how often.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::ActionKind;

/// What a budget limits: faults, timers and requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum Fault {
    /// A node crashes, between steps or during one.
    #[serde(rename = "crashes")]
    Crash,
    /// A node loses its memory and its disk.
    #[serde(rename = "wipes")]
    Wipe,
    /// A message is lost. If delays aren't bounded, leave this at 0. A message that's never delivered has the same
    /// effect, so the search still finds every safety violation.
    #[serde(rename = "drops")]
    Drop,
    /// A message is duplicated.
    #[serde(rename = "duplicates")]
    Duplicate,
    /// One direction of a link is cut. Like [`Fault::Drop`], this is only useful if delays are bounded.
    #[serde(rename = "cuts")]
    Cut,
    /// A node pauses. If time isn't bounded, a node that takes no steps has the same effect.
    #[serde(rename = "pauses")]
    Pause,
    /// A timer expires. If time isn't bounded, timers can expire forever, and only a limit makes the search finite.
    #[serde(rename = "fires")]
    Fire,
    /// A client receives a request.
    #[serde(rename = "requests")]
    Request,
}

/// How many kinds of fault there are.
const KINDS: usize = 8;

/// The value for a fault without a limit.
pub const UNLIMITED: u8 = u8::MAX;

/// How often each fault can still happen. In a search, this is part of the state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Budget([u8; KINDS]);

impl Budget {
    /// No faults, no timers and no requests.
    pub const NONE: Self = Self([0; KINDS]);

    /// The same budget with another limit for one fault. [`UNLIMITED`] removes the limit.
    #[must_use]
    pub const fn with(mut self, fault: Fault, times: u8) -> Self {
        self.0[fault as usize] = times;
        self
    }

    /// How often a fault can still happen.
    pub const fn left(self, fault: Fault) -> u8 {
        self.0[fault as usize]
    }

    /// The budget that's left after an action of this kind, or `None` if the budget doesn't allow the action.
    pub fn after(mut self, kind: ActionKind) -> Option<Self> {
        let Some(fault) = Fault::of(kind) else { return Some(self) };
        let left = &mut self.0[fault as usize];
        if *left != UNLIMITED {
            *left = left.checked_sub(1)?;
        }
        Some(self)
    }

    /// Packs the budget into two numbers, which a search stores next to the parts of a world.
    pub fn pack(self) -> [u32; 2] {
        let [a, b, c, d, e, f, g, h] = self.0;
        [u32::from_le_bytes([a, b, c, d]), u32::from_le_bytes([e, f, g, h])]
    }

    /// Restores a budget that [`Budget::pack`] packed.
    pub fn unpack([low, high]: [u32; 2]) -> Self {
        let ([a, b, c, d], [e, f, g, h]) = (low.to_le_bytes(), high.to_le_bytes());
        Self([a, b, c, d, e, f, g, h])
    }
}

/// Writes only the faults that can happen, each with its limit: `{"crashes": 1, "fires": 2}`.
impl Serialize for Budget {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let allowed: Vec<_> = Fault::ALL.into_iter().filter(|fault| self.left(*fault) > 0).collect();
        // Collected first, because binary formats such as postcard need the length of a map.
        serializer.collect_map(allowed.iter().map(|fault| (fault, self.left(*fault))))
    }
}

impl<'de> Deserialize<'de> for Budget {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let allowed = std::collections::BTreeMap::<Fault, u8>::deserialize(deserializer)?;
        Ok(allowed.into_iter().fold(Self::NONE, |budget, (fault, times)| budget.with(fault, times)))
    }
}

impl Fault {
    /// All of them, in the order in which they're shown.
    pub const ALL: [Self; KINDS] =
        [Self::Crash, Self::Wipe, Self::Drop, Self::Duplicate, Self::Cut, Self::Pause, Self::Fire, Self::Request];

    /// Its name in a written budget: `crashes`.
    pub fn word(self) -> &'static str {
        match self {
            Fault::Crash => "crashes",
            Fault::Wipe => "wipes",
            Fault::Drop => "drops",
            Fault::Duplicate => "duplicates",
            Fault::Cut => "cuts",
            Fault::Pause => "pauses",
            Fault::Fire => "fires",
            Fault::Request => "requests",
        }
    }

    /// What an action of this kind counts as. `None` means that it's free.
    pub fn of(kind: ActionKind) -> Option<Self> {
        match kind {
            ActionKind::Crash => Some(Fault::Crash),
            ActionKind::Wipe => Some(Fault::Wipe),
            ActionKind::Drop => Some(Fault::Drop),
            ActionKind::Duplicate => Some(Fault::Duplicate),
            ActionKind::Cut => Some(Fault::Cut),
            ActionKind::Pause => Some(Fault::Pause),
            ActionKind::Fire => Some(Fault::Fire),
            ActionKind::Invoke => Some(Fault::Request),
            // These aren't faults: messages arrive, nodes and links recover, and time passes within its bounds.
            ActionKind::Deliver
            | ActionKind::Disconnect
            | ActionKind::Restart
            | ActionKind::Resume
            | ActionKind::Heal
            | ActionKind::Tick
            | ActionKind::Slip => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_budget_can_be_written_and_read_back() {
        let budget = Fault::ALL.into_iter().zip(1..).fold(Budget::NONE, |budget, (fault, n)| budget.with(fault, n));
        let json = serde_json::to_string(&budget).expect("plain data");
        assert!(Fault::ALL.iter().all(|fault| json.contains(&format!("\"{}\":", fault.word()))), "{json}");
        assert_eq!(serde_json::from_str::<Budget>(&json).expect("read back"), budget);
        assert_eq!(Budget::unpack(budget.pack()), budget);
        assert!(serde_json::from_str::<Budget>("{\"meteors\": 1}").is_err());
    }
}
