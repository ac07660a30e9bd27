//! The rule sheet beside a run: which rules light up, the lines that they lead to, and when it names a bug.

use quorum_excerpts::flags::flags_off;
use quorum_kernel::{Choice, LabProtocol};
use quorum_protocols::{IDS, Visitor, family_of, raft::Raft, two_phase_commit::TwoPhaseCommit, visit};
use quorum_scene::{Command, RuleSheet, RuleView, Scenario, SourceLine};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;

use super::{pictures::win, traces::open};

fn sheet(engine: &mut Engine) -> RuleSheet {
    engine.ask(Command::Rules { shown: true }).expect("a run is open").rules.expect("it has a sheet")
}

/// The rules that the last of these actions has fired.
fn fired(scenario: Scenario, actions: &[&str]) -> Vec<RuleView> {
    let (mut engine, _) = crate::cluster(scenario);
    crate::act_all(&mut engine, actions);
    sheet(&mut engine).rules.into_iter().filter(|rule| rule.fired.is_some()).collect()
}

fn code(SourceLine { file, line }: &SourceLine) -> String {
    let source = std::fs::read_to_string(format!("{}/../{file}", env!("CARGO_MANIFEST_DIR"))).expect(file);
    source.lines().nth(*line as usize - 1).expect("the line exists").trim().to_owned()
}

fn told(rule: &RuleView) -> Vec<String> {
    rule.effects.iter().map(|effect| say(&effect.words)).collect()
}

#[test]
fn a_rule_has_the_effects_of_the_last_event_and_their_lines() {
    let [timeout] = &fired(Scenario::of::<Raft>(1), &["fire n2 election"])[..] else { panic!("not one rule") };
    let sends = "n2 sends RequestVote to n1, n3, n4 and n5";
    assert_eq!(
        told(timeout),
        ["n2 writes to disk, and waits until that’s safe", "n2 starts an election in term 1", sends]
    );
    let lines: Vec<String> = timeout.effects.iter().flat_map(|effect| &effect.source).map(code).collect();
    assert_eq!(
        lines,
        ["self.fx.force(Write::Ballot { term, voted_for: Some(self.id) });", "self.fx.send(peer, request.clone());"]
    );
    assert_eq!(timeout.fired.as_ref().map(code).as_deref(), Some(r#"self.fx.rule("timeout");"#));
    assert_eq!(timeout.effects[2].fields[0].name, "term");
}

#[test]
fn one_event_can_fire_several_rules_and_a_fault_fires_none() {
    let ids =
        |last| Vec::from_iter(fired(Scenario::of::<Raft>(1), &["fire n2 election", last]).into_iter().map(|it| it.id));
    assert_eq!(ids("deliver n2>n1 RequestVote#1"), ["term", "vote"]);
    assert_eq!(ids("drop n2>n1 RequestVote#1"), [""; 0]);
}

#[test]
fn a_crash_in_the_middle_of_a_step_leaves_out_what_never_happened() {
    let rules = fired(Scenario::of::<Raft>(1), &["crash after 1 of fire n2 election"]);
    assert_eq!(told(&rules[0]), ["n2 writes to disk, and waits until that’s safe"]);
}

#[test]
fn a_variant_shows_in_the_order_of_its_effects() {
    let actions = ["invoke c1 transfer A B 30", "deliver c1>n1 Request#1", "deliver n1>n2 Prepare#1"];
    let vote = |mutant: Option<&str>| {
        fired(Scenario { mutant: mutant.map(str::to_owned), ..Scenario::of::<TwoPhaseCommit>(1) }, &actions).remove(0)
    };
    let (correct, buggy) = (vote(None), vote(Some("forgets-yes")));
    assert_eq!((&*told(&correct)[1], correct.bug), ("n2 writes to disk, and waits until that’s safe", None));
    assert_eq!(told(&buggy)[1], "n2 writes to disk without waiting");
    assert_eq!(
        buggy.bug.as_ref().map(say).as_deref(),
        Some("a participant votes yes before its vote is safely on disk")
    );
}

#[test]
fn a_lesson_only_names_the_changed_rule_once_the_step_is_done() {
    let changed = |mut engine: Engine| {
        Vec::from_iter(sheet(&mut engine).rules.into_iter().filter(|rule| rule.bug.is_some()).map(|rule| rule.id))
    };
    assert_eq!(changed(open("raft-figure-8", "four-copies").0), [""; 0]);
    assert_eq!(changed(win("raft-figure-8", "four-copies").0), ["commit"]);
}

/// The correct protocol and each variant, with its configuration as `Debug` prints it.
struct Configurations;

impl Visitor for Configurations {
    type Output = Vec<(Option<&'static str>, String)>;

    fn visit<P: LabProtocol>(self) -> Self::Output {
        let configured = |variant: Option<&'static str>| {
            let choice = Choice { mutant: variant.map(str::to_owned), ..P::default_choice() };
            Some((variant, format!("{:?}", P::configure(&choice).ok()?)))
        };
        P::MUTANTS.iter().map(|mutant| Some(mutant.id)).chain([None]).filter_map(configured).collect()
    }
}

/// The page finds a variant's flags in its source code. The compiled variant is the judge.
#[test]
fn the_code_view_never_dims_a_flag_that_is_on() {
    for id in IDS {
        let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let paths = crate::files_in(&quorum_families::folder(&root, family_of(id).expect(id)).join("src"));
        let sources = Vec::from_iter(paths.iter().map(|path| std::fs::read_to_string(path).expect("a text file")));
        for (variant, config) in visit(id, Configurations).expect(id) {
            let off = flags_off(sources.iter().map(String::as_str), variant.as_slice());
            for flag in &off {
                let is_on = ["true", "Some"].iter().any(|value| config.contains(&format!(" {flag}: {value}")));
                assert!(!is_on, "{id} {variant:?} sets {flag}");
            }
            if *id == "redis-lock" {
                assert_eq!(off.contains(&"no_expiry"), variant != Some("no-expiry"), "{variant:?}");
            }
        }
    }
}
