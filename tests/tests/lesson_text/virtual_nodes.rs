//! Tests the claims that only the text of `virtual-nodes` makes.

use quorum_protocols::hash_ring::HashRing;
use serde_json::{Value, json};

use super::{
    StepText, act, check,
    modulo_vs_ring::{all, has_just, holds, moved, not},
    until,
};

fn owns(node: &str, percent: u32) -> Value {
    json!({"owns": {"node": node, "percent": percent}})
}

/// A member owns this many percent, rounded down. (The tabs round to the nearest percent.)
fn owns_just(node: &str, percent: u32) -> Value {
    all([owns(node, percent), not(owns(node, percent + 1))])
}

/// Each of n2 to n6 owns at least `least` percent, and less than `less_than`.
fn between(least: u32, less_than: u32) -> Value {
    let each = |node: &str| owns(node, least);
    let all_own = all(["n2", "n3", "n4", "n5", "n6"].map(each));
    all([all_own, not(json!({"owns": {"percent": less_than}}))])
}

#[test]
fn text_of_virtual_nodes_matches_its_runs() {
    let one_each = || {
        let keys = [has_just("n2", "defhiklm"), has_just("n3", "acgjo"), has_just("n4", ""), has_just("n6", "")];
        let shares = [owns_just("n2", 41), owns_just("n3", 21), owns_just("n6", 0)];
        all([all(keys), has_just("n5", "bnp"), all(shares)])
    };
    let steps: [StepText<HashRing>; 5] = [
        StepText::of("one-point-each", not(holds("n2", "d")), one_each()),
        StepText::of(
            "who-inherits",
            one_each(),
            all([
                has_just("n2", "acdefghijklmo"),
                has_just("n3", ""),
                moved(5),
                owns_just("n2", 63),
                not(owns("n3", 0)),
            ]),
        ),
        // Shown rounded: 15 % to 24 %.
        StepText::of("many-points", between(14, 25), between(14, 25)),
        StepText::of(
            "who-inherits-now",
            all([has_just("n3", "cekm"), owns_just("n3", 21), between(18, 22)]),
            all([
                moved(4),
                holds("n2", "c"),
                holds("n2", "e"),
                holds("n6", "k"),
                holds("n6", "m"),
                // Each of the four owns more than before.
                all([owns("n2", 26), owns("n4", 23), owns("n5", 24), owns("n6", 25)]),
                not(json!({"owns": {"percent": 27}})),
            ]),
        ),
        StepText::of(
            "twice-on-one",
            not(holds("n3", "y")),
            all([holds("n3", "y"), not(holds("n2", "y")), not(holds("n4", "y")), not(holds("n6", "y"))]),
        )
        // If n3 crashes too, the key can't be read.
        .and_then(
            [act("crash n3"), act("invoke c2 get y"), super::run_for_ms(5_000)],
            not(json!({"answered": {"client": "c2"}})),
        )
        // If n5 is up, it's on two servers.
        .or_else([act("invoke c1 put y 2"), until(&all([holds("n5", "y"), holds("n3", "y")]))], not(holds("n2", "y"))),
    ];
    check("virtual-nodes", &steps);
}

/// The shares that the text gives for other numbers of points.
#[test]
fn shares_match_the_text_for_other_numbers_of_points() {
    use quorum_kernel::{Choice, LabProtocol, NodeId};
    let shares = |points: u32| {
        let options =
            [("virtual-nodes", points), ("spare", 0), ("replicas", 1)].map(|(id, value)| (id.to_owned(), value));
        let choice = Choice { servers: 6, options: options.into(), ..HashRing::default_choice() };
        let config = HashRing::configure(&choice).expect("a good choice");
        let rounded = |number: u8| {
            let (share, of) = config.places.share(config.first_view().members, NodeId::server(number));
            (share * 100 + of / 2) / of
        };
        let mut shares: Vec<u32> = (2..=6).map(rounded).collect();
        shares.sort_unstable();
        (shares[0], shares[4])
    };
    assert_eq!([1, 16, 64, 256].map(shares), [(0, 42), (8, 30), (15, 24), (18, 22)]);
}
