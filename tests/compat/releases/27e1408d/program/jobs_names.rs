//! Names the public items of `quorum_jobs` with their fields, variants, methods and traits, from its rustdoc. They can
//! move to another crate, where cargo-semver-checks no longer finds them.

use std::{fmt::Debug, hash::Hash};

use quorum_jobs::*;
use serde::{Deserialize, Serialize};

#[rustfmt::skip]
fn names() {
    use quorum_jobs::{check_json as _};
    (Jobs::begin, Jobs::declared, Jobs::sweep, Jobs::protocol, Jobs::check, Jobs::check_own_part, Jobs::solve,
        Jobs::grade, Jobs::capture, Jobs::author,);
    |SweepJob { seeds, mutant, options, servers, .. }: SweepJob| ();
    (SweepJob::choices, SweepJob::run,);
    |SweepReport { first_bad, coverage, .. }: SweepReport| ();
    fn traits0<T: Send + Sync>() {}
    (traits0::<Jobs>,);
    fn traits1<T: Clone + Debug + Default + Send + Sync>() {}
    (traits1::<SweepJob>,);
    fn traits2<T: Clone + Debug + Send + Sync>() {}
    (traits2::<SweepReport>,);
}
