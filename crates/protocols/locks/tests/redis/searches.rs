//! Locks that expire are safe within bounds on time, and unsafe just outside any of them.

use quorum_checker::{Limits, Outcome, Space};
use quorum_kernel::{Bounds, Budget, Fault, Timing};
use quorum_locks::redis::{Deployment, Lock, Majority, Single};
use quorum_testing::{
    scripted::choice_of,
    search::{asking, complete, property, search, started},
};

/// Settings: the key's time to live (`ttl`), the safety margin that a client leaves (`margin`), and others.
type Options<'a> = &'a [(&'a str, u32)];

/// The space of two clients that each want the lock once.
fn space<K: Deployment>(
    servers: u8,
    mutant: Option<&str>,
    options: Options<'_>,
    bounds: Bounds,
    budget: Budget,
) -> Space<Lock<K>> {
    let world = started(&choice_of(servers, 2, mutant, options), Timing::Bounded(bounds));
    asking(world, budget, ["c1 increment", "c2 increment"]).crashing_between_steps()
}

fn is_clean(space: Space<Lock<Single>>) -> bool {
    match search(space, Limits::default(), 2).1 {
        Outcome::Complete => true,
        Outcome::Broken(_) => false,
        Outcome::Limit(limit) => panic!("{limit:?}"),
    }
}

/// Whether a lock on a single Redis is exclusive without fencing.
fn is_exclusive([ttl, margin, work]: [u32; 3], bounds: Bounds, budget: Budget) -> bool {
    let options = [("ttl", ttl), ("margin", margin), ("work", work), ("fencing", 0)];
    let space = space::<Single>(2, None, &options, bounds, budget).checking(property("exclusion"));
    is_clean(space)
}

/// A margin of one tick covers one tick of delay or one tick of a pause, but not both.
#[test]
#[ignore = "it takes a quarter of a minute"]
fn without_fencing_the_margin_has_to_cover_delays_and_pauses() {
    let fires = Budget::NONE.with(Fault::Fire, 6);
    let bounds = |delay, pause| Bounds { drift: None, delay: Some(delay), pause: Some(pause) };
    for (delay, pauses, pause, exclusive) in
        [(0, 1, 1, true), (0, 1, 2, false), (1, 0, 0, true), (2, 0, 0, false), (1, 1, 1, false)]
    {
        let budget = fires.with(Fault::Pause, pauses);
        assert_eq!(is_exclusive([2, 1, 0], bounds(delay, pause), budget), exclusive, "delay {delay}, pause {pause}");
    }
}

/// The client's clock can lose a tick while the server's clock gains one. That takes a margin of two ticks.
#[test]
#[ignore = "it takes a quarter of a minute"]
fn without_fencing_the_margin_has_to_cover_clock_drift() {
    let fires = Budget::NONE.with(Fault::Fire, 6);
    let bounds = Bounds { drift: Some(4), delay: Some(0), pause: None };
    // The client works until only its margin is left.
    assert!(is_exclusive([4, 2, 2], bounds, fires));
    assert!(!is_exclusive([4, 1, 3], bounds, fires));
}

/// Messages can take any time, so renewals and their answers can be late, out of order, or as good as lost.
#[test]
#[ignore = "it takes several seconds"]
fn only_confirmed_renewals_keep_one_holder() {
    let has_one_holder = |mutant| {
        let options = [("ttl", 3), ("margin", 1), ("work", 4), ("renews", 2)];
        let space = space::<Single>(2, mutant, &options, Bounds::default(), Budget::NONE.with(Fault::Fire, 4));
        is_clean(space.checking(property("one-holder")))
    };
    assert!(has_one_holder(None));
    assert!(!has_one_holder(Some("renews-unconfirmed")));
}

/// The masters are interchangeable, so a search up to their names finds the same in fewer states.
#[test]
fn redlock_can_be_searched_up_to_the_names_of_its_masters() {
    let bounds = Bounds { drift: None, delay: Some(0), pause: None };
    let options = [("ttl", 2), ("margin", 1), ("work", 0)];
    let fires = Budget::NONE.with(Fault::Fire, 4);
    let clean = || space::<Majority>(3, None, &options, bounds, fires).checking_all();
    let [all, up_to_names] = [clean(), clean().up_to_names()].map(|space| {
        let search = complete(space);
        search.states()
    });
    assert_eq!((all, up_to_names), (30_314, 15_293));
    let crash = fires.with(Fault::Crash, 1);
    let buggy = || {
        let space = space::<Majority>(4, Some("restarts-at-once"), &[("ttl", 4), ("margin", 1)], bounds, crash);
        space.checking(property("one-holder"))
    };
    let lengths = [buggy(), buggy().up_to_names()].map(|space| match search(space, Limits::default(), 2).1 {
        Outcome::Broken(broken) => broken.run.len(),
        outcome => panic!("{outcome:?}"),
    });
    assert_eq!(lengths, [12, 12]);
}
