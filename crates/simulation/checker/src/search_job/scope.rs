//! Says what a search covers. A search that finds nothing says nothing about the rest.

use quorum_kernel::{Arg, Budget, Fault, Method, Text, Timing, joined_ids, text};
use quorum_sim::ProtocolInfo;

use super::{combined::setups, job::SearchJob};

/// One paragraph for each search that a job runs, and a last one on what they leave out.
pub fn scope(protocol: &'static ProtocolInfo, job: &SearchJob) -> Vec<Vec<Text>> {
    let setups = setups(protocol, job);
    let covered = setups.iter().map(|job| covered(protocol, job));
    let left_out = if setups.iter().all(SearchJob::is_sweep) { "scope-sweeps-miss" } else { "scope-left-out" };
    covered.chain([vec![Text::new(left_out)]]).collect()
}

fn covered(protocol: &ProtocolInfo, job: &SearchJob) -> Vec<Text> {
    let scenario = &job.start.scenario;
    let mut sentences = vec![text!("scope-cluster", servers = scenario.servers, clients = scenario.clients)];
    if !scenario.options.is_empty() {
        let settings: Arg = scenario.options.iter().map(|(id, value)| format!("{id}={value}")).collect();
        sentences.push(text!("scope-settings", settings));
    }
    if let Method::Sweep { seeds } = job.method
        && job.is_sweep()
    {
        sentences.push(text!("scope-sweep", seeds));
        return sentences;
    }
    let events = job.start.cursor.unwrap_or(job.start.events);
    sentences.extend((events > 0).then(|| text!("scope-start", n = events)));
    sentences.push(if job.requests.is_empty() {
        text!("scope-no-requests")
    } else {
        text!("search-asked", requests = job.requests.iter().map(|it| text!("scope-quoted", it)).collect::<Arg>())
    });
    sentences.push(text!("search-allowed", faults = allowed(job.budget)));
    if !job.within_steps && job.budget.left(Fault::Crash) > 0 {
        sentences.push(text!("scope-between-steps"));
    }
    if let Timing::Bounded(bounds) = job.timing {
        sentences.push(text!("scope-punctual"));
        sentences.extend(bounds.delay.map(|n| text!("scope-delay", n)));
        sentences.extend(bounds.pause.map(|n| text!("scope-pause", n)));
        sentences.push(text!("scope-drift", n = bounds.drift.unwrap_or(0)));
    }
    sentences.extend((protocol.reads_clock)().then(|| text!("scope-clocks")));
    if job.goal().is_none() {
        let titles = joined_ids(job.property.as_deref()).map(|id| Text::new(format!("{}-{id}", protocol.id)));
        let properties: Arg = titles.map(|it| text!("scope-quoted", it)).collect();
        sentences.push(if job.property.is_some() { text!("scope-only", properties) } else { text!("scope-safety") });
    }
    sentences
}

/// A budget as text, such as “2 timeouts and one crash”.
pub fn allowed(budget: Budget) -> Text {
    let some = Fault::ALL.into_iter().filter(|fault| budget.left(*fault) > 0);
    let words: Vec<Arg> =
        some.map(|fault| Text::new(fault_text_id(fault)).with("n", budget.left(fault)).into()).collect();
    if words.is_empty() { Text::new("search-nothing") } else { Text::new("search-list").with("list", words) }
}

const fn fault_text_id(fault: Fault) -> &'static str {
    match fault {
        Fault::Crash => "search-some-crashes",
        Fault::Wipe => "search-some-wipes",
        Fault::Drop => "search-some-drops",
        Fault::Duplicate => "search-some-duplicates",
        Fault::Cut => "search-some-cuts",
        Fault::Pause => "search-some-pauses",
        Fault::Fire => "search-some-fires",
        Fault::Request => "search-some-requests",
    }
}
