//! Other tools' files, and the verdicts on their histories.

mod histories;
mod initial;
mod rosters;
mod text;
mod transactions;
