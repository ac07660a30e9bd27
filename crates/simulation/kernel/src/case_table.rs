//! A rule as a table of cases, which a learner decides one by one.

use crate::{Options, Setting};

/// Each case is a setting that no form shows. A handler follows the paper in every case that isn't set.
#[derive(Clone, Copy, Debug)]
pub struct CaseTable {
    /// The IDs of the settings, such as `vote-older-longer`.
    pub cases: &'static [&'static str],
    /// The highest value of a case.
    pub max: u32,
    /// Every rule that holds, with a value for each case. The first is the paper's. Random runs miss most wrong rules,
    /// so these are the ones that survive every position of a game, which a test checks. It's empty if no game has this
    /// table, or if the rules depend on the cluster or on what a game asks for.
    pub right: &'static [&'static [u32]],
}

impl CaseTable {
    /// Its cases as settings.
    pub fn settings(&self) -> impl Iterator<Item = Setting> {
        self.cases.iter().map(|id| Setting { id, default: 0, min: 0, max: self.max })
    }

    /// Whether these options make one of the [`right`](Self::right) rules. `None` if those aren't known.
    pub fn holds(&self, options: &Options) -> Option<bool> {
        let paper = self.right.first()?;
        let rule = || self.cases.iter().zip(*paper).map(|(id, paper)| options.get(*id).unwrap_or(paper));
        Some(self.right.iter().any(|right| rule().eq(*right)))
    }

    /// What these options decide in each case. A case's value is an index into `meanings`.
    pub fn read<T: Copy, const N: usize>(&self, options: &Options, meanings: &[T]) -> [Option<T>; N] {
        core::array::from_fn(|case| meanings.get(*options.get(self.cases[case])? as usize).copied())
    }
}
