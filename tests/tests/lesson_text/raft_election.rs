//! Checks the claims that only the text of `raft-election` makes.

use quorum_protocols::raft::Raft;
use serde_json::json;

use super::{StepText, act, check, until};

#[test]
fn text_of_raft_election_matches_its_runs() {
    let steps = [
        StepText::<Raft>::of(
            "first-leader",
            json!({"all": [{"no-leader": {}}, {"not": {"term-at-least": 1}}]}),
            json!({"leader": {"node": "n3", "term": 1, "followed-by": 4}}),
        ),
        StepText::of("crash-the-leader", json!({"leader": {"node": "n3", "term": 1}}), json!({"leader": {"term": 2}})),
        StepText::of(
            "split-vote",
            json!({"all": [
                {"down": {"node": "n3"}},
                {"split-vote": {"term": 2}},
                {"candidate": {"node": "n2"}},
                {"candidate": {"node": "n5"}},
                {"role": {"node": "n1", "role": "follower"}},
                {"role": {"node": "n4", "role": "follower"}},
            ]}),
            json!({"leader": {"node": "n1", "term": 3}}),
        ),
        StepText::of(
            "cut-off-a-minority",
            json!({"leader": {"node": "n3", "term": 1, "followed-by": 4}}),
            json!({"all": [
                {"leader": {"node": "n3", "term": 1, "followed-by": 2}},
                {"candidate": {"node": "n5"}},
                {"candidate": {"node": "n4"}},
                {"term-at-least": 3},
                {"not": {"term-at-least": 4}},
            ]}),
        )
        .passing_through([json!({"candidate": {"node": "n4"}}), json!({"candidate": {"node": "n5"}})]),
        StepText::of(
            "minority-returns",
            json!({"all": [
                {"leader": {"node": "n3", "term": 1, "followed-by": 2}},
                {"no-leader": {"among": ["n4", "n5"]}},
                {"candidate": {"node": "n5"}},
                {"term-at-least": 3},
                {"not": {"term-at-least": 4}},
            ]}),
            json!({"leader": {"term-at-least": 4}}),
        )
        // The leader steps down while n5 and n4 are still in term 3: their replies depose it, not a new election.
        .passing_through([json!({"all": [{"no-leader": {}}, {"not": {"term-at-least": 4}}]})]),
        StepText::of(
            "cut-off-the-leader",
            json!({"all": [{"leader": {"node": "n3", "term": 1}}, {"isolated": {"node": "n5"}}]}),
            json!({"all": [{"leader": {"node": "n5", "term": 2}}, {"stale-leader": {"node": "n3"}}]}),
        )
        // Two servers aren't enough, as the hint says.
        .or_else(
            [
                act("heal n1|n5"),
                act("cut n1|n2"),
                act("cut n1|n3"),
                act("cut n1|n4"),
                until(&json!({"term-at-least": 3})),
            ],
            json!({"leader": {"node": "n3", "term": 1}}),
        ),
        StepText::of(
            "heal",
            json!({"all": [{"leader": {"node": "n5", "term": 2, "followed-by": 2}}, {"stale-leader": {"node": "n3"}}]}),
            json!({"all": [
                {"leader": {"node": "n5", "term": 2, "followed-by": 4}},
                {"role": {"node": "n3", "role": "follower"}},
            ]}),
        ),
        StepText::of("no-more-leaders", json!({"leader": {"followed-by": 4}}), json!({"no-leader": {}}))
            // Two crashes aren't enough.
            .or_else(
                [act("crash n3"), act("crash n1"), until(&json!({"leader": {"term-at-least": 2}}))],
                json!({"leader": {}}),
            ),
    ];
    check("raft-election", &steps);
}
