//! Freezes recordings and links of every protocol.

use std::{env, fs};

use quorum_compat::Check;
use quorum_sim::Scenario;
use serde_json::json;

use crate::{
    freezer::Freezer,
    lessons::{LAB, STARTER},
};

pub fn protocol(freezer: &mut Freezer, id: &str) {
    let info = quorum_protocols::jobs().protocol(id).expect("a registered protocol").info;
    let (mut scenario, requests) = (Scenario::with_id(id, &(info.default_choice)(), 42), (info.sample_requests)());
    let legend = (info.legend)().iter().map(|(_, name)| quorum_text::say(name)).collect();
    let node = if scenario.servers == 0 { "c2" } else { "n1" };
    let invoke = |ms: u32, nth: usize| format!("{ms}ms invoke c1 {}", requests[nth % requests.len()]);
    let calm = vec![invoke(0, 0), invoke(600, 1)];
    let faults = ["5ms pause", "40ms resume", "615ms crash", "800ms restart", "1210ms isolate", "1500ms rejoin"];
    let faults = faults.iter().map(|fault| format!("{fault} {node}")).chain(calm.clone()).chain([invoke(1200, 2)]);
    let file = env::temp_dir().join(format!("quorum-freeze-{}.json", std::process::id()));
    let input = file.with_extension("scenario.json");
    let [path, input_path] = [&file, &input].map(|it| it.to_str().expect("the path is text"));
    for (name, actions) in [(id.to_owned(), calm), (format!("{id}-faults"), faults.collect())] {
        fs::write(&input, json!(scenario).to_string()).expect("a temporary file");
        let actions = actions.iter().flat_map(|action| ["--act", action]);
        let record = ["record", input_path, "--until", "3s", "--out", path];
        freezer.print(&record.into_iter().chain(actions).collect::<Vec<_>>());
        freezer.write(&format!("runs/{name}.json"), &fs::read_to_string(&file).expect("it was recorded"));
        freezer.run(&name);
        // The run with faults also has an unreliable network.
        (scenario.network.default.loss_ppm, scenario.network.default.duplication_ppm) = (30_000, 50_000);
    }
    // A recording's marks depend on each request's hash, so this run has all of them.
    let all: Vec<String> = (0..requests.len()).map(|nth| invoke(nth as u32, nth)).collect();
    let all = all.iter().flat_map(|action| ["--act", action]);
    freezer.print(&["record", id, "--until", "0ms", "--out", path].into_iter().chain(all).collect::<Vec<_>>());
    let link = format!("runs/{id}-requests.link");
    freezer.write(&link, &freezer.print(&["link", path]));
    freezer.checks.push(Check::Replay(link));
    fs::remove_file(&file).and_then(|()| fs::remove_file(&input)).expect("temporary files");
    freezer.command(&format!("run {id} --until 1s --json"));
    freezer.command(&format!("predicates {id} --json"));
    freezer.checks.push(Check::Legend { lesson: format!("lessons/{STARTER}"), protocol: id.to_owned(), names: legend });
}

/// Runs of a learner's code: the starter fails without faults, and the other code fails after a crash.
pub fn learners_runs(freezer: &mut Freezer) {
    let forgetful = freezer.release.read(&format!("lessons/{LAB}/solution.js")).replace("this.disk", "this.memory");
    freezer.write("runs/forgetful.js", &forgetful);
    for (name, code) in [("node", &*format!("lessons/{LAB}/starter.js")), ("node-faults", "runs/forgetful.js")] {
        freezer.print(&["node", "test", code, "--contract", "kv", "--out", &format!("runs/{name}.json")]);
        freezer.run(name);
    }
}
