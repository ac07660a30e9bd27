//! Tests of consistent hashing: scripts with saved transcripts (`golden`), the sources' claims (`claims`), the buggy
//! variants (`variants`), random walks (`walks`), conditions for lessons (`predicates`), what people see (`display`),
//! small searches (`searches`), the charts that compare schemes (`compared`), sets of nodes (`nodes`), which keys
//! move under each scheme (`placements`), and forced removals (`dead_nodes`). `harness` sets up their clusters.

mod claims;
mod compared;
mod dead_nodes;
mod display;
mod harness;
mod nodes;
mod placements;
mod predicates;
mod searches;
mod variants;
mod walks;

quorum_testing::golden_tests! {
    harness::HashRingFormat, "hash_ring/testscripts", 18, "servers=3 clients=2 replicas=1 virtual-nodes=1";
}
