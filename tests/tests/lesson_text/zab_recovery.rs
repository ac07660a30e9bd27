//! Checks the claims that only the text of `zab-recovery` makes.

use quorum_protocols::zab::Zab;
use serde_json::json;

use super::{
    StepText, act, check, run_for_ms, until,
    zab_broadcast::{all, answered, delivered, down, has, last, not, phase, primary, value},
};

#[test]
fn text_of_zab_recovery_matches_its_runs() {
    let nobody_delivered = || not(json!({"delivered": {"zxid": "1.1"}}));
    let only_n3 = || all([has("n3", "1.1"), last("n1", "0.0"), last("n2", "0.0")]);
    let all_down = || all([down("n1"), down("n2"), down("n3")]);
    let behind = || all([last("n1", "1.1"), last("n3", "1.2")]);
    let steps: [StepText<Zab>; 5] = [
        StepText::of(
            "on-one-of-two",
            all([down("n3"), has("n1", "1.1"), last("n2", "0.0"), nobody_delivered(), not(answered("c1"))]),
            all([primary("n1", 2), delivered("n1", "1.1"), delivered("n2", "1.1")]),
        )
        .passing_through([
            json!({"wants": {"node": "n2", "leader": "n2"}}),
            json!({"wants": {"node": "n2", "leader": "n1"}}),
            // n1 doesn't become primary until n2 has the transaction too.
            all([has("n2", "1.1"), not(json!({"primary": {}})), nobody_delivered()]),
        ]),
        StepText::of(
            "on-nobody-else",
            all([down("n3"), last("n3", "1.1"), primary("n2", 2), delivered("n2", "2.1"), not(has("n1", "1.1"))]),
            all([last("n3", "2.1"), not(has("n3", "1.1")), primary("n2", 2), not(has("n2", "1.1"))]),
        )
        .passing_through([all([phase("n3", "synchronization"), last("n3", "1.1")])]),
        StepText::of("your-choice", all([all_down(), only_n3()]), all([primary("n3", 2), delivered("n3", "1.1")]))
            // Any two servers work, as long as n3 is one of them.
            .or_else(
                [act("restart n3"), act("restart n2"), until(&delivered("n3", "1.1"))],
                all([primary("n3", 2), has("n2", "1.1")]),
            )
            // Without n3, the transaction is lost for good.
            .or_else(
                [
                    act("restart n1"),
                    act("restart n2"),
                    until(&primary("n2", 2)),
                    act("restart n3"),
                    until(&phase("n3", "broadcast")),
                ],
                all([last("n3", "0.0"), nobody_delivered()]),
            ),
        StepText::of(
            "too-far-behind",
            all([down("n1"), last("n1", "0.0"), delivered("n3", "1.3"), primary("n3", 1)]),
            all([last("n1", "1.3"), not(has("n1", "1.3")), value("n1", "x", Some("3"))]),
        ),
        StepText::of(
            "skipped",
            all([delivered("n1", "1.1"), delivered("n2", "1.1"), delivered("n3", "1.1"), primary("n3", 1)]),
            all([has("n1", "1.3"), not(has("n1", "1.2")), has("n3", "1.2"), has("n2", "1.2")]),
        )
        .passing_through([all([behind(), phase("n1", "broadcast")])])
        // The gap doesn't show until the next proposal.
        .or_else(
            [
                act("crash n1"),
                act("invoke c1 put x 2"),
                until(&delivered("n3", "1.2")),
                act("restart n1"),
                run_for_ms(1_000),
            ],
            all([behind(), phase("n1", "broadcast"), value("n1", "x", Some("1"))]),
        ),
    ];
    check("zab-recovery", &steps);
}
