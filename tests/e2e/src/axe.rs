//! Accessibility checks with axe-core.

use std::{env, fs};

use serde_json::Value;

use crate::Page;

/// Runs axe's serious and critical rules. For each violation, returns the rule, its help text and the elements that
/// break it.
const RUN: &str = "
    const done = arguments[arguments.length - 1];
    const mild = axe._audit.rules.filter(rule => ['minor', 'moderate'].includes(rule.impact));
    const rules = Object.fromEntries(mild.map(rule => [rule.id, { enabled: false }]));
    axe.run(document, { rules, resultTypes: ['violations'] }).then(result => done(result.violations
        .filter(one => ['serious', 'critical'].includes(one.impact))
        .map(one => `${one.impact} ${one.id}: ${one.help}\\n` + one.nodes.map(node =>
            `    ${node.target.join(' ')}: ${node.failureSummary.replaceAll('\\n', ' ')}`).join('\\n'))));";

/// Reads axe-core's script, which `cargo xtask test` installs.
fn script() -> String {
    let file = env::var("QUORUM_AXE").unwrap_or_else(|_| {
        panic!("set QUORUM_AXE to the path of axe.min.js (npm install axe-core), or run `cargo xtask test`")
    });
    fs::read_to_string(&file).unwrap_or_else(|why| panic!("{file}: {why}"))
}

impl Page {
    /// Checks that the page fits the screen and has no serious or critical axe violations.
    #[track_caller]
    pub fn must_be_accessible(&self, what: &str) {
        self.must_fit(what);
        if self.value("window.axe == null", Value::Null) == true {
            self.run(&format!("{}\narguments[arguments.length - 1](true);", script()));
        }
        let found = self.run(RUN);
        let found: Vec<&str> = found.as_array().into_iter().flatten().filter_map(Value::as_str).collect();
        if !found.is_empty() {
            self.fail(&format!("{what} to have no axe violations"), &found.join("\n"));
        }
    }
}
