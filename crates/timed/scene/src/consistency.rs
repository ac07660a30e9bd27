//! Words for clients' requests: their answers, and which weaker consistency models allow those that aren't linearizable.

use quorum_checker::consistency::{Judgment, Model};
use quorum_kernel::{
    Arg, Text,
    operation::{AnswerValue, Meaning},
};

use crate::ModelVerdict;

/// The maximum number of requests in an order that's spelled out.
const ORDER_MAX: usize = 6;

/// One row per model. `name` names the request with an index.
pub fn model_verdicts(judgments: &[(Model, Judgment)], name: &dyn Fn(usize) -> Text) -> Vec<ModelVerdict> {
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

/// A request with its reply: “get x → 1”.
pub fn answered(request: String, meaning: &Meaning) -> Text {
    let text = match meaning.answer_value() {
        None => Text::new("operations-call"),
        Some(AnswerValue::Nothing) => Text::new("operations-call-nothing"),
        Some(AnswerValue::Value(value)) => Text::new("operations-call-value").with("value", value.as_ref()),
        Some(AnswerValue::Yes) => Text::new("operations-call-yes"),
        Some(AnswerValue::No) => Text::new("operations-call-no"),
    };
    text.with("call", request)
}
