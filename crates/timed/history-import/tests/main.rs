//! Other tools' histories, and the verdicts on them.

mod histories;
mod initial;
mod transactions;
