//! The table that says which weaker consistency models allow requests that aren't linearizable.

use quorum_checker::consistency::{Judgment, Model};
use quorum_kernel::{Arg, Text};

use crate::ModelVerdict;

/// The maximum number of requests in an order that's spelled out.
const ORDER_MAX: usize = 6;

/// One row per model. `name` names the request with an index.
pub fn verdicts(judgments: &[(Model, Judgment)], name: &dyn Fn(usize) -> Text) -> Vec<ModelVerdict> {
    let row = |(model, judgment): &(Model, Judgment)| {
        let (allows, reason) = match judgment {
            Judgment::Allowed(Some(order)) if order.len() <= ORDER_MAX => {
                let then = |earlier, later| Text::new("consistency-then").with("earlier", earlier).with("later", later);
                let calls = order.iter().map(|at| Text::new("in-quotes").with("words", name(*at))).reduce(then);
                (Some(true), Text::new("consistency-order").with("calls", calls.into_iter().collect::<Arg>()))
            }
            Judgment::Allowed(_) => (Some(true), Text::new("consistency-yes")),
            Judgment::Forbidden(at) => (Some(false), Text::new("consistency-no").with("call", name(*at))),
            Judgment::Undecided => (None, Text::new("consistency-undecided")),
            Judgment::Undefined => (None, Text::new("consistency-undefined")),
        };
        let (model, rule) = texts(*model);
        ModelVerdict { model: Text::new(model), rule: Text::new(rule), allows, reason }
    };
    judgments.iter().map(row).collect()
}

/// A model's name and its rule.
fn texts(model: Model) -> (&'static str, &'static str) {
    use quorum_checker::consistency::Guarantee::{MonotonicReads, MonotonicWrites, ReadYourWrites, WritesFollowReads};
    match model {
        Model::Sequential => ("consistency-sequential", "consistency-sequential-rule"),
        Model::Causal => ("consistency-causal", "consistency-causal-rule"),
        Model::Session(ReadYourWrites) => ("consistency-read-your-writes", "consistency-read-your-writes-rule"),
        Model::Session(MonotonicReads) => ("consistency-monotonic-reads", "consistency-monotonic-reads-rule"),
        Model::Session(MonotonicWrites) => ("consistency-monotonic-writes", "consistency-monotonic-writes-rule"),
        Model::Session(WritesFollowReads) => {
            ("consistency-writes-follow-reads", "consistency-writes-follow-reads-rule")
        }
    }
}
