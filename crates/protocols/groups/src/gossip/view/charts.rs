//! Bar charts of message load, detection times and false alarms.

use quorum_kernel::{
    Text,
    inspect::{Chart, ChartBar, ChartInfo, Tone},
    text,
};

use super::scaling;
use crate::gossip::{Config, Health, Measurements, spec::measure::Load};

pub const CHARTS: &[ChartInfo] = &[
    ChartInfo { id: "load", nothing: "gossip-chart-no-periods" },
    ChartInfo { id: "detection", nothing: "gossip-chart-no-crashes" },
    ChartInfo { id: "alarms", nothing: "gossip-chart-no-periods" },
    ChartInfo { id: "load-by-size", nothing: "gossip-chart-no-periods" },
    ChartInfo { id: "detection-by-size", nothing: "gossip-chart-no-crashes" },
    ChartInfo { id: "alarms-by-size", nothing: "gossip-chart-no-periods" },
];

/// In ten periods without faults, a member sends ten pings, and ten acks on average.
const EXPECTED_LOAD: u64 = 20;
/// In a large cluster, a member gets one ping per period on average. So the first ping comes about one period after the
/// crash, and that probe fails another period later. Small clusters are a little faster.
const EXPECTED_DETECTION: u64 = 2 * Measurements::PERIOD;

pub fn chart(config: &Config, measured: &Measurements, id: &str) -> Chart {
    match id {
        "load" => load(config, measured),
        "detection" => detection(config, measured),
        "alarms" => alarms(measured),
        "load-by-size" => load_by_size(),
        "alarms-by-size" => alarms_by_size(),
        _ => detection_by_size(config),
    }
}

fn load_bar(label: Text, load: Load) -> ChartBar {
    let value = (10 * load.messages + load.periods / 2) / load.periods;
    ChartBar { label, value, tone: Tone::Report, expected: Some(EXPECTED_LOAD) }
}

/// For comparison: with all-to-all heartbeats, each member sends one message per period to every other member.
fn heartbeat_bar(servers: u8) -> ChartBar {
    let value = 10 * u64::from(servers - 1);
    ChartBar { label: text!("gossip-bar-heartbeats", servers), value, tone: Tone::Calm, expected: None }
}

fn load(config: &Config, measured: &Measurements) -> Chart {
    let loads = measured.load.iter().filter(|(_, load)| load.periods > 0);
    let mut bars: Vec<_> = loads.map(|(node, load)| load_bar(text!("gossip-bar-node", node), *load)).collect();
    if !bars.is_empty() {
        bars.push(heartbeat_bar(config.members.servers));
    }
    Chart { unit: text!("gossip-unit-load"), bars }
}

fn load_by_size() -> Chart {
    let bars = scaling::outcomes().iter().flat_map(|&scaling::Outcome { servers, load, .. }| {
        [load_bar(text!("gossip-bar-size", servers), load), heartbeat_bar(servers)]
    });
    Chart { unit: text!("gossip-unit-load"), bars: bars.collect() }
}

fn time_bar(config: &Config, label: Text, time: u64, expected: Option<u64>, tone: Tone) -> ChartBar {
    let ms = |time: u64| time * u64::from(config.period) / Measurements::PERIOD;
    ChartBar { label, value: ms(time), tone, expected: expected.map(ms) }
}

fn detection(config: &Config, measured: &Measurements) -> Chart {
    let mut bars = Vec::new();
    for crash in &measured.crashes {
        let (first, all) =
            (text!("gossip-bar-first", node = crash.member), text!("gossip-bar-all", node = crash.member));
        bars.extend(
            crash.first_detection.map(|time| time_bar(config, first, time, Some(EXPECTED_DETECTION), Tone::Ask)),
        );
        bars.extend(crash.known_to_all.map(|time| time_bar(config, all, time, None, Tone::Refuse)));
    }
    Chart { unit: text!("gossip-unit-ms"), bars }
}

fn detection_by_size(config: &Config) -> Chart {
    let bars = scaling::outcomes().iter().map(|&scaling::Outcome { servers, first_detection, .. }| {
        time_bar(config, text!("gossip-bar-size", servers), first_detection, Some(EXPECTED_DETECTION), Tone::Ask)
    });
    Chart { unit: text!("gossip-unit-ms"), bars: bars.collect() }
}

fn alarms(measured: &Measurements) -> Chart {
    let bar = |label, value, tone| ChartBar { label, value, tone, expected: None };
    let bars = vec![
        bar(text!("gossip-bar-helped"), measured.indirect_acks.into(), Tone::Grant),
        bar(text!("gossip-bar-wrongly-suspected"), measured.false_alarms(Health::Suspected), Tone::Ask),
        bar(text!("gossip-bar-wrongly-dead"), measured.false_alarms(Health::Dead), Tone::Refuse),
    ];
    Chart { unit: text!("gossip-unit-times"), bars }
}

fn alarms_by_size() -> Chart {
    let bar = |label, value, tone| ChartBar { label, value, tone, expected: None };
    let bars = scaling::outcomes().iter().flat_map(
        |&scaling::Outcome { servers, wrong_suspicions: [direct, swim], .. }| {
            [
                bar(text!("gossip-bar-size", servers), swim, Tone::Ask),
                bar(text!("gossip-bar-direct", servers), direct, Tone::Calm),
            ]
        },
    );
    Chart { unit: text!("gossip-unit-times"), bars: bars.collect() }
}
