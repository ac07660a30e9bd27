//! How long the simulator takes for a load balancer's jobs.

use cpu_time::ProcessTime;
use quorum_kernel::{LabProtocol, NodeId, Trace};
use quorum_sim::{Run, Scenario};
use quorum_traffic::{load_balancer::LoadBalancer, users};

use crate::table::{Row, Section};

/// The seconds for this many jobs in the default cluster, at half of its capacity.
fn seconds(jobs: u32) -> f64 {
    let mut choice = LoadBalancer::default_choice();
    choice.options.extend([("load".to_owned(), 40), ("jobs".to_owned(), jobs)]);
    let mut run = Run::<LoadBalancer>::new(Scenario::with::<LoadBalancer>(&choice, 1)).expect("a valid scenario");
    let (mut trace, start) = (Trace::default(), ProcessTime::now());
    while users::at(run.world(), NodeId::client(1)).is_some_and(|users| users.score.served + users.score.gave_up < jobs)
    {
        let (at, action, origin) = run.next_due().expect("users are waiting");
        run.perform(at, &action, origin, &mut trace).expect("it's due");
    }
    start.elapsed().as_secs_f64()
}

/// Measures 100,000 jobs, and ten times as many.
pub fn section() -> Section {
    let (few, many) = (seconds(100_000), seconds(1_000_000));
    let rows = vec![
        Row::at_most("100,000 jobs", "s", 1.0, few),
        Row::at_most("ten times the jobs", "× as long", 12.0, many / few),
    ];
    Section { title: "A load balancer with four workers, native".to_owned(), rows }
}
