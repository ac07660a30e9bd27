//! The rule sheets. Redlock has no replica, and other variants.

use quorum_kernel::Rule;

pub const SINGLE: &[Rule] = &[
    Rule::new("ask", &[]),
    Rule::new(
        "grant",
        &["check-then-set", "fence-stands-still", "reads-back", "clients-count", "answers-before-saving"],
    ),
    Rule::new("hold", &["ignores-elapsed", "trusts-old-answers"]),
    Rule::new("retry", &["waits-forever"]),
    Rule::new("work", &[]),
    Rule::new("fence", &["fences-only-writes", "forgets-fence"]),
    Rule::new("renew", &["renews-after-release", "renews-unconfirmed"]),
    Rule::new("release", &["deletes-anyones", "checks-then-deletes", "deletes-by-name"]),
    Rule::new("expire", &["no-expiry", "expires-separately"]),
    Rule::new("restart", &[]),
    Rule::new("replicate", &[]),
    Rule::new("failover", &[]),
];

pub const MAJORITY: &[Rule] = &[
    Rule::new("ask", &[]),
    Rule::new("grant", &["check-then-set", "highest-count", "forgets-votes"]),
    Rule::new("hold", &["ignores-elapsed", "counts-half", "trusts-old-answers", "counts-duplicates"]),
    Rule::new("retry", &["waits-forever"]),
    Rule::new("work", &[]),
    Rule::new("fence", &["fences-only-writes", "forgets-fence"]),
    Rule::new("renew", &["first-yes-extends", "confirms-any-renewal"]),
    Rule::new("release", &["deletes-anyones", "deletes-by-name"]),
    Rule::new("expire", &["no-expiry"]),
    Rule::new("restart", &["restarts-at-once"]),
];
