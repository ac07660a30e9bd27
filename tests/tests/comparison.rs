//! Comparison runs follow the lesson's run through every action and every undo.

use quorum_scene::{Command, ManualAction, NodeStatus, Scenario, Scene};
use quorum_timed_engine::Engine;

use crate::ask;

/// A lesson's run and its comparison runs.
struct ComparedRuns {
    lead: Engine,
    others: Vec<(Scenario, Engine)>,
}

impl ComparedRuns {
    fn open() -> Self {
        let (lead, scene) = crate::lessons::traces::open_folder("editions/1/consensus-compared");
        let open = |scenario: Scenario| {
            let (lab, scene) = crate::start(Command::OpenComparison(Box::new(scenario.clone())));
            assert_eq!(*scene.scenario, scenario, "this is how the page knows that the run is open");
            assert_eq!(scene.black_box, None, "only the lesson's run is saved if the page crashes");
            (scenario, lab)
        };
        let others: Vec<_> = scene.lesson.expect("a lesson").comparisons.into_iter().map(open).collect();
        assert_eq!(others.len(), 2);
        Self { lead, others }
    }

    /// Runs a command in the lead run and makes the others follow. Checks that they have the same time and the same
    /// servers down, and that each matches a fresh run that gets all the manual actions at once.
    fn lead(&mut self, command: Command, down: &[&str]) -> Scene {
        let lead = ask(&mut self.lead, command);
        assert_eq!(servers_down(&lead), down, "in the lead run");
        let manual_actions = lead.lesson.as_ref().expect("a lesson").manual_actions.clone();
        let follow = |manual_actions: &[ManualAction]| Command::Follow {
            manual_actions: manual_actions.to_vec(),
            to_us: lead.clock.now_us,
        };
        for (scenario, lab) in &mut self.others {
            let scene = ask(lab, follow(&manual_actions));
            let protocol = &scene.protocol;
            assert_eq!(scene.clock.now_us, lead.clock.now_us, "{protocol}");
            assert_eq!(servers_down(&scene), down, "{protocol}");
            assert_eq!(scene.black_box, None, "{protocol}");
            let (mut fresh, _) = crate::start(Command::OpenComparison(Box::new(scenario.clone())));
            assert_eq!(scene.digest, ask(&mut fresh, follow(&manual_actions)).digest, "{protocol}, {manual_actions:?}");
        }
        lead
    }

    fn act(&mut self, label: &str, down: &[&str]) -> Scene {
        self.lead(Command::Act { label: label.to_owned() }, down)
    }

    /// Advances each run independently, like playback does.
    fn advance(&mut self, to_us: u64) {
        ask(&mut self.lead, Command::Advance { to_us });
        for (_, lab) in &mut self.others {
            ask(lab, Command::Advance { to_us });
        }
    }
}

fn servers_down(scene: &Scene) -> Vec<String> {
    let down = scene.nodes.iter().filter(|node| node.status == NodeStatus::Down);
    down.map(|node| node.id.to_string()).collect()
}

#[test]
fn manual_actions_are_applied_and_undone_in_every_run() {
    let mut runs = ComparedRuns::open();
    runs.advance(700_000);
    runs.act("crash n1", &["n1"]);
    // The time is the same, but no server has crashed.
    let before = runs.lead(Command::Back, &[]);
    assert_eq!(before.lesson.expect("a lesson").manual_actions, []);
    runs.lead(Command::Forward, &["n1"]);
    runs.lead(Command::SeekTime { to_us: 300_000 }, &[]);
    runs.act("crash n2", &["n2"]);
    // No run repeats an action from an abandoned branch.
    runs.advance(900_000);
    runs.lead(Command::Forward, &["n2"]);
    runs.lead(Command::Branch { id: 0 }, &["n1"]);
    runs.lead(Command::Seek { event: 0 }, &[]);
    // On replay, the lead run repeats its earlier action, and the others follow.
    runs.advance(900_000);
    runs.lead(Command::Forward, &["n1"]);
    runs.act("restart n1", &[]);
}

#[test]
fn other_runs_skip_actions_that_do_not_apply_to_them() {
    let mut runs = ComparedRuns::open();
    runs.advance(400_000);
    let scene = ask(&mut runs.lead, Command::Forward);
    let flight = scene.flights.first().expect("Raft's leader sends a heartbeat every 50 ms").id.clone();
    let scene = runs.act(&format!("drop {flight}"), &[]);
    assert_eq!(scene.lesson.expect("a lesson").manual_actions.len(), 1);
    runs.act("crash n2", &["n2"]);
    runs.lead(Command::Back, &[]);
    runs.lead(Command::Back, &[]);
}
