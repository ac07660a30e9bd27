//! Runs each mutant and the correct protocol through a script that exposes the mutant's bug. Once the two diverge,
//! commands that are no longer possible are skipped.

use quorum_kernel::Status;
use quorum_locks::redis::{Deployment, Lock, Majority, Single};

use crate::redis::harness::{self, Harness, property_holds};

/// Runs a script on a mutant and on the correct protocol, and checks that only the mutant violates the property.
fn assert_only_mutant_violates<K: Deployment>(mutant: &str, servers: u8, property: &str, script: &str) {
    let run = |mutant| {
        let mut cluster: Harness<Lock<K>> = harness::with(servers, mutant, &[]);
        cluster.run_what_can(script);
        cluster
    };
    let correct = run(None);
    assert!(property_holds(&correct, property), "the correct protocol violated the property\n{}", correct.logs());
    let buggy = run(Some(mutant));
    assert!(!property_holds(&buggy, property), "{mutant}\n{}", buggy.logs());
}

/// c1's lock expires and c2 gets the lock. Then c1 tries to delete the key, which is now c2's.
const TOO_LATE: &str = "
    invoke c1 increment
    deliver c1>n1 Set#1
    deliver n1>c1 Answer#1
    fire n1 expire lock
    invoke c2 increment
    deliver c2>n1 Set#1
    fire c1 valid
    deliver c1>n1 Delete#1";

#[test]
fn deletes_anyones() {
    assert_only_mutant_violates::<Single>("deletes-anyones", 2, "owner-releases", TOO_LATE);
    assert_only_mutant_violates::<Majority>("deletes-anyones", 2, "owner-releases", TOO_LATE);
}

/// Both clients check the key before either one sets it.
const BOTH_CHECK: &str = "
    invoke c1 increment
    invoke c2 increment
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
    let script = BOTH_CHECK.replace("    settle\n", "    deliver n1>c1 Answer#1\n    deliver n1>c2 Answer#1\n");
    assert_only_mutant_violates::<Single>("check-then-set", 2, "one-holder", &script);
    assert_only_mutant_violates::<Majority>("check-then-set", 2, "one-holder", &script);
}

#[test]
fn no_expiry() {
    fn lock_is_freed<K: Deployment>(mutant: Option<&str>) -> bool {
        let mut cluster: Harness<Lock<K>> = harness::with(2, mutant, &[]);
        cluster.run_what_can("invoke c1 increment\ndeliver c1>n1 Set#1\ncrash c1\nfire n1 expire lock");
        assert!(cluster.world().nodes().any(|node| node.status == Status::Down));
        property_holds(&cluster, "lock-frees")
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
        "invoke c1 increment
         deliver c1>n1 Set#1
         deliver n1>c1 Answer#1
         deliver c1>n2 Read#1
         deliver n2>c1 Value#1
         fire c1 work
         fire n1 expire lock
         invoke c2 increment
         deliver c2>n1 Set#1
         deliver n1>c2 Answer#1
         deliver c2>n2 Read#1
         deliver n2>c2 Value#1
         fire c1 use
         deliver c1>n2 Write#1
         fire c2 work
         fire c2 use
         deliver c2>n2 Write#1",
    );
}

/// There are two masters, and each client locks one.
#[test]
fn counts_half() {
    assert_only_mutant_violates::<Majority>(
        "counts-half",
        3,
        "one-holder",
        "invoke c1 increment
         invoke c2 increment
         deliver c1>n1 Set#1
         deliver n1>c1 Answer#1
         deliver c2>n2 Set#1
         deliver n2>c2 Answer#1",
    );
}

/// c1 locks n1, n2 and n3. Then n3 loses its key, and c2 locks n3, n4 and n5.
#[test]
fn restarts_at_once() {
    assert_only_mutant_violates::<Majority>(
        "restarts-at-once",
        6,
        "one-holder",
        "invoke c1 increment
         deliver c1>n1 Set#1
         deliver c1>n2 Set#1
         deliver c1>n3 Set#1
         deliver n1>c1 Answer#1
         deliver n2>c1 Answer#1
         deliver n3>c1 Answer#1
         crash n3
         restart n3
         invoke c2 increment
         deliver c2>n3 Set#1
         deliver c2>n4 Set#1
         deliver c2>n5 Set#1
         deliver n3>c2 Answer#1
         deliver n4>c2 Answer#1
         deliver n5>c2 Answer#1",
    );
}
