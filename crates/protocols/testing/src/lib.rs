//! The tests that every family gets from [`standard_tests!`], and helpers for its own: scripts ([`scripted`]), small
//! searches ([`search`]) and random [`walks`].
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod audit;
pub mod chaos;
pub mod determinism;
pub mod files;
pub mod listing;
pub mod process;
pub mod protocols;
pub mod random;
pub mod rules;
pub mod scripted;
pub mod search;
pub mod texts;
pub mod timed;
pub mod variants;
pub mod violations;
pub mod walks;

/// Adds the standard tests for each protocol of a family: `standard_tests!(quorum_messaging, audits: audits);`. `audits`
/// names a function next to the macro that returns the protocols' [audits](audit::Audit).
///
/// Some bugs need more coincidences than random faults produce. If only its declared search finds a variant, add its ID:
/// `standard_tests!(quorum_etcd, audits: audits, too_deep_for_sweeps: "changes-before-commit");`.
#[macro_export]
macro_rules! standard_tests {
    ($package:ident, audits: $audits:ident $(, too_deep_for_sweeps: $($variant:literal),+)?) => {
        mod standard {
            use $package::Family;

            #[test]
            fn short_sweeps_are_clean_and_catch_the_buggy_variants() {
                $crate::variants::check_sweeps_quickly::<Family>(&Family::searcher(), &[$($($variant),+)?]);
            }

            #[test]
            #[ignore = "takes up to a minute"]
            fn sweeps_of_the_correct_protocols_are_clean() {
                $crate::audit::check_sweeps::<Family>(&Family::searcher(), &super::$audits());
            }

            #[test]
            fn every_property_can_fail() {
                $crate::audit::check_properties(&Family::searcher(), &super::$audits());
            }

            #[test]
            fn every_declared_limit_is_real() {
                $crate::audit::check_limits(&Family::searcher(), &super::$audits());
            }

            #[test]
            #[ignore = "takes minutes"]
            fn searches_of_the_correct_protocols_are_complete() {
                $crate::audit::check_searches(&Family::searcher(), &super::$audits());
            }

            #[test]
            #[ignore = "takes up to a minute"]
            fn sweeps_catch_every_buggy_variant() {
                $crate::variants::check_sweeps::<Family>(&Family::searcher(), &[$($($variant),+)?]);
            }

            #[test]
            fn declared_searches_find_every_buggy_variant_and_a_violation_outside_the_fault_model() {
                $crate::variants::check_searches::<Family>(&Family::searcher());
            }

            #[test]
            fn no_fault_makes_a_handler_panic() {
                $crate::chaos::check::<Family>();
            }

            #[test]
            fn every_rule_fires_and_every_reaction_has_one() {
                $crate::rules::check::<Family>();
            }

            #[test]
            fn recorded_violations_still_reproduce() {
                $crate::violations::check::<Family>();
            }

            #[test]
            fn runs_have_the_committed_digests() {
                $crate::determinism::check::<Family>();
            }

            #[test]
            fn every_text_is_used_and_exists_in_english_and_chinese() {
                $crate::texts::check::<Family>();
            }

            #[test]
            fn the_listing_for_the_page_is_current() {
                $crate::listing::check::<Family>(Family::BOARDS.iter().map(|board| board.id));
            }
        }
    };
}

/// Adds the module `golden`, whose tests run [golden scripts](scripted::golden). Each row ends with the least number of
/// scripts, and the arguments that each `cluster` command starts with.
///
/// A protocol's module gets a test in the standard format: `kafka: Kafka, 7, "4 clients=2";`. Rows with their own format
/// name a folder in `src/`, and share one test: `RaftFormat, "raft/testscripts", 20, "servers=3";`.
#[macro_export]
macro_rules! golden_tests {
    ($($module:ident: $protocol:ty, $at_least:literal, $defaults:literal;)+) => {
        mod golden {
            $(
                #[test]
                fn $module() {
                    $crate::scripted::golden::check_standard::<$protocol>(stringify!($module), $at_least, $defaults);
                }
            )+
        }
    };
    ($($format:ty, $folder:literal, $at_least:literal, $defaults:literal;)+) => {
        mod golden {
            use super::*;

            #[test]
            fn scripts() {
                $($crate::scripted::golden::check::<$format>($folder, $at_least, $defaults);)+
            }
        }
    };
}
