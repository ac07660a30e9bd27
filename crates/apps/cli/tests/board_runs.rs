//! The commands that take a run also take one from the board.

use quorum_lesson::{BoardRun, PreparedRun};
use quorum_sim::link::{linked, unpack};

use crate::{Folder, ours};

#[test]
fn each_prepared_run_replays_from_a_file_and_from_its_link() {
    let folder = Folder::new();
    for PreparedRun { id, run, .. } in
        serde_json::from_str::<Vec<PreparedRun>>(&ours("lessons/runs.json")).expect("runs")
    {
        folder.write("run.json", run.write());
        let link = folder.run("link run.json --site https://example.edu/", 0);
        let shared = unpack(linked(link.trim()).expect("a link").payload).expect("it unpacks");
        assert_eq!(BoardRun::parse(&shared).as_ref(), Ok(&run), "{id}: a link keeps the names and the captions");
        assert_eq!(
            folder.run("replay run.json", 0),
            folder.run(&format!("replay {}?embed-run", link.trim()), 0),
            "{id}"
        );
    }
}

#[test]
fn a_run_on_the_board_has_causes_and_can_lose_a_move() {
    let folder = Folder::new();
    let run = r#"{"board-run": 1, "lesson": "invent-raft", "edition": 3, "at": 0,
        "rules": ["one-leader", "once-on-disk", "any-newer", "same-term", "term-then-length", "own-term", "add-no-op"],
        "moves": ["timeout n1", "deliver n1>n2 ask#1"]}"#;
    folder.write("run.json", run);
    assert!(folder.run("replay run.json", 0).contains("deliver n2>n1"), "the answer travels by itself");
    assert!(folder.run("why run.json --event 2", 0).contains("fire n1"));
    assert!(folder.run("without run.json --event 1", 0).contains("different outcome"));
    assert!(folder.run(r#"explore raft --from run.json --until {"leader":{}}"#, 0).contains("run found"));
    assert!(folder.run("run run.json", 2).contains("quorum replay"));
    folder.write("run.json", run.replace("invent-raft", "no-such-game"));
    assert!(folder.run("replay run.json", 2).contains("“no-such-game”"));
}

#[test]
fn the_check_warns_about_a_level_that_does_not_fit_on_a_phone() {
    let folder = Folder::new();
    let game = |servers: u8| {
        let level = r#"{"id": "lead", "verbs": {"timeout n1": 1}, "goal": [{"when": {"leader": {}}}], "par": null, "blocker": "no-server"}"#;
        let scenario = format!(r#"{{"protocol": "raft", "servers": {servers}, "clients": 1, "seed": "1"}}"#);
        format!(
            r#"{{"format": 1, "id": "crowd", "minutes": 1, "scenario": {scenario}, "steps": [{{"level": {level}}}]}}"#
        )
    };
    folder.write("crowd/en.md", "# Crowd\n\nA test.\n\n## lead\n\n### Lead\n\nNobody leads.\n\n#### Goal\n\nElect a leader.\n\n#### Hint\n\nTry.\n\n#### Then\n\nVotes have to arrive.\n");
    folder.write("crowd/lesson.json", game(3));
    assert!(!folder.run("lesson check crowd", 0).contains("warning"));
    folder.write("crowd/lesson.json", game(9));
    assert!(folder.run("lesson check crowd", 0).contains("warning: The level “lead” needs a board of"));
}
