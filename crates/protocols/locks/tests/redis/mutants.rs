//! Runs each mutant and the correct protocol through a script that exposes the mutant's bug. Once the two diverge,
//! commands that are no longer possible are skipped.

use quorum_kernel::Status;
use quorum_locks::redis::{Deployment, Lock, Majority, Single};

use crate::redis::harness::{self, Harness, property_holds};

/// Runs a script on a mutant and on the correct protocol, and checks that only the mutant violates the property.
fn assert_only_mutant_violates<K: Deployment>(mutant: &str, servers: u8, property: &str, script: &str) {
    let run = |mutant| {
        let mut lab: Harness<Lock<K>> = harness::with(servers, mutant, &[]);
        lab.run_what_can(script);
        lab
    };
    let correct = run(None);
    assert!(property_holds(&correct, property), "the correct protocol violated the property\n{}", correct.logs());
    let buggy = run(Some(mutant));
    assert!(!property_holds(&buggy, property), "{mutant}\n{}", buggy.logs());
}

/// c1's lock expires and c2 gets the lock. Then c1 tries to delete the key, which is now c2's.
const TOO_LATE: &str = "
    ask c1 increment
    deliver c1>n1 Set
    deliver n1>c1 Answer
    fire n1 expire lock
    ask c2 increment
    deliver c2>n1 Set
    fire c1 valid
    deliver c1>n1 Delete";

#[test]
fn deletes_anyones() {
    assert_only_mutant_violates::<Single>("deletes-anyones", 2, "owner-releases", TOO_LATE);
    assert_only_mutant_violates::<Majority>("deletes-anyones", 2, "owner-releases", TOO_LATE);
}

/// Both clients check the key before either one sets it.
const BOTH_CHECK: &str = "
    ask c1 increment
    ask c2 increment
    deliver c1>n1 Get
    deliver c2>n1 Get
    settle
    deliver c1>n1 Set
    deliver n1>c1 Answer
    deliver c2>n1 Set
    deliver n1>c2 Answer";

#[test]
fn check_then_set() {
    // Deliver only the replies to `Get`. With `settle`, the clients wouldn't hold the lock at the same time.
    let script = BOTH_CHECK.replace("    settle\n", "    deliver n1>c1 Answer\n    deliver n1>c2 Answer\n");
    assert_only_mutant_violates::<Single>("check-then-set", 2, "one-holder", &script);
    assert_only_mutant_violates::<Majority>("check-then-set", 2, "one-holder", &script);
}

#[test]
fn no_expiry() {
    fn lock_is_freed<K: Deployment>(mutant: Option<&str>) -> bool {
        let mut lab: Harness<Lock<K>> = harness::with(2, mutant, &[]);
        lab.run_what_can("ask c1 increment\ndeliver c1>n1 Set\ncrash c1\nfire n1 expire lock");
        assert!(lab.world.nodes().any(|node| node.status == Status::Down));
        property_holds(&lab, "lock-frees")
    }
    assert!(lock_is_freed::<Single>(None) && !lock_is_freed::<Single>(Some("no-expiry")));
    assert!(lock_is_freed::<Majority>(None) && !lock_is_freed::<Majority>(Some("no-expiry")));
}

/// c1 is about to write when its key expires. c2 reads, c1 writes, and c2 overwrites c1's value.
#[test]
fn fence_stands_still() {
    assert_only_mutant_violates::<Single>(
        "fence-stands-still",
        2,
        "exclusion",
        "ask c1 increment
         deliver c1>n1 Set
         deliver n1>c1 Answer
         deliver c1>n2 Read
         deliver n2>c1 Value
         fire c1 work
         fire n1 expire lock
         ask c2 increment
         deliver c2>n1 Set
         deliver n1>c2 Answer
         deliver c2>n2 Read
         deliver n2>c2 Value
         fire c1 use
         deliver c1>n2 Write
         fire c2 work
         fire c2 use
         deliver c2>n2 Write",
    );
}

/// There are two masters, and each client locks one.
#[test]
fn counts_half() {
    assert_only_mutant_violates::<Majority>(
        "counts-half",
        3,
        "one-holder",
        "ask c1 increment
         ask c2 increment
         deliver c1>n1 Set
         deliver n1>c1 Answer
         deliver c2>n2 Set
         deliver n2>c2 Answer",
    );
}

/// c1 locks n1, n2 and n3. Then n3 loses its key, and c2 locks n3, n4 and n5.
#[test]
fn restarts_at_once() {
    assert_only_mutant_violates::<Majority>(
        "restarts-at-once",
        6,
        "one-holder",
        "ask c1 increment
         deliver c1>n1 Set
         deliver c1>n2 Set
         deliver c1>n3 Set
         deliver n1>c1 Answer
         deliver n2>c1 Answer
         deliver n3>c1 Answer
         crash n3
         restart n3
         ask c2 increment
         deliver c2>n3 Set
         deliver c2>n4 Set
         deliver c2>n5 Set
         deliver n3>c2 Answer
         deliver n4>c2 Answer
         deliver n5>c2 Answer",
    );
}
