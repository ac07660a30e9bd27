//! The rule sheets. Redlock has no replica, and other variants.

use quorum_kernel::Rule;

pub const SINGLE: &[Rule] = &[
    Rule::new("ask", &[]),
    Rule::new("grant", &["check-then-set", "fence-stands-still", "reads-back", "clients-count"]),
    Rule::new("hold", &["ignores-elapsed"]),
    Rule::new("retry", &[]),
    Rule::new("work", &[]),
    Rule::new("fence", &[]),
    Rule::new("renew", &["renews-after-release", "renews-unconfirmed"]),
    Rule::new("release", &["deletes-anyones", "checks-then-deletes"]),
    Rule::new("expire", &["no-expiry", "expires-separately"]),
    Rule::new("restart", &[]),
    Rule::new("replicate", &[]),
    Rule::new("failover", &[]),
];

pub const MAJORITY: &[Rule] = &[
    Rule::new("ask", &[]),
    Rule::new("grant", &["check-then-set", "highest-count"]),
    Rule::new("hold", &["ignores-elapsed", "counts-half"]),
    Rule::new("retry", &[]),
    Rule::new("work", &[]),
    Rule::new("fence", &[]),
    Rule::new("renew", &["first-yes-extends"]),
    Rule::new("release", &["deletes-anyones"]),
    Rule::new("expire", &["no-expiry"]),
    Rule::new("restart", &["restarts-at-once"]),
];
