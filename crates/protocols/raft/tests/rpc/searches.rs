//! Searches of remote procedure calls.

use quorum_checker::{Limits, Outcome};
use quorum_kernel::{LabProtocol, SearchPlan};
use quorum_raft::rpc::Rpc;
use quorum_testing::search::{search, space};

#[test]
fn a_server_that_forgets_calls_sells_a_second_ticket_in_the_shortest_run() {
    let plan = SearchPlan { clients: 2, ..Rpc::SEARCH };
    let (_, outcome) = search(space::<Rpc>(&plan, Some("forgets-calls")), Limits::default(), 2);
    let Outcome::Broken(broken) = outcome else { panic!("nothing was found: {outcome:?}") };
    // A client is asked to buy a ticket. Its call arrives, its timer expires, and the repeated call arrives.
    assert_eq!((broken.property.id, broken.run.len()), ("at-most-once", 4));
}
