//! Interchangeable nodes: a search up to names looks at one state of each orbit, and misses no violation.

use std::{collections::BTreeSet, sync::Arc};

use quorum_checker::{Limits, Outcome, Space, State};
use quorum_kernel::{
    Budget, Channel, Effects, Fault, FaultModel, Input, Members, Mode, NodeId, Property, Protocol, Renaming, Shared,
    Spec, Symmetry, Text, Timing, Trace, TraceEvent, World, digest,
};

use super::searches::{FIRE_AND_CRASH, FIRES_2, FIRES_AND_CRASH, space};
use quorum_raft::raft::Raft;
use quorum_testing::search::{complete, property, search};

/// Every state of a space, found without the checker's search.
fn all_states<P: Spec>(space: &Space<P>) -> Vec<State<P>> {
    let mut states = vec![space.start().clone()];
    let mut seen = BTreeSet::from([digest(space.start())]);
    let mut at = 0;
    while at < states.len() {
        let state = states[at].clone();
        for action in space.actions(&state) {
            let mut next = state.clone();
            space.take(&mut next, &action, &mut Trace::default());
            if seen.insert(digest(&next)) {
                states.push(next);
            }
        }
        at += 1;
    }
    states
}

/// A state with its nodes renamed.
fn renamed<P: Spec>(state: &State<P>, symmetry: &Symmetry<P>, renaming: &Renaming) -> State<P> {
    let (world, members) = (&state.world, state.world.members());
    let ids: Vec<NodeId> = members.iter().collect();
    let old = |id: NodeId| {
        let id = ids.iter().find(|other| renaming.of(**other) == id).expect("a renaming is a permutation");
        members.index(*id).expect("a member")
    };
    let nodes = ids.iter().map(|id| Arc::new(world.node_parts()[old(*id)].renamed(symmetry, renaming)));
    let ends = ids.iter().flat_map(|from| ids.iter().map(move |to| (*from, *to)));
    let links = ends.map(|(from, to)| {
        let ordered = from != to && world.channel(from, to) == Channel::Fifo;
        let link = &world.link_parts()[old(from) * ids.len() + old(to)];
        Arc::new(link.renamed(ordered, symmetry, renaming))
    });
    let ghosts = state.ghosts.iter().map(|ghost| Shared::from(Arc::new((symmetry.ghost)(ghost, renaming))));
    State { world: world.with_parts(nodes, links), ghosts: ghosts.collect(), left: state.left }
}

#[test]
fn a_search_up_to_names_finds_one_state_of_each_orbit() {
    let symmetry = Raft::symmetry().expect("Raft has one");
    for (servers, budget, states, orbits) in [(2, FIRES_AND_CRASH, 936, 472), (3, FIRE_AND_CRASH, 1_757, 306)] {
        let space = || space(servers, None, budget, &[]).crashing_between_steps().checking_all();
        let all = all_states(&space());
        let renamings = Renaming::all(&(symmetry.sets)(space().start().world.config()));
        let least = |state| renamings.iter().map(|renaming| digest(&renamed(state, &symmetry, renaming))).min();
        let least: BTreeSet<u64> = all.iter().filter_map(least).collect();
        assert_eq!((all.len(), least.len()), (states, orbits), "{servers} servers");
        for threads in [1, 3] {
            let (search, outcome) = search(space().up_to_names(), Limits::default(), threads);
            assert!(matches!(outcome, Outcome::Complete), "{outcome:?}");
            assert_eq!(search.states() as usize, least.len(), "{servers} servers");
        }
    }
}

#[test]
fn a_large_search_is_smaller_by_almost_the_number_of_renamings() {
    let search = complete(space(3, None, FIRES_2, &[]).checking_all().up_to_names());
    // Without symmetry, there are 108,097 states.
    assert_eq!((search.states(), search.depth()), (18_039, 20));
}

#[test]
fn buggy_variants_violate_the_same_property_in_as_few_actions() {
    let mut violations = 0;
    for mutant in ["forgets-vote", "no-log-check", "counts-half", "sends-before-write", "leader-overwrites"] {
        let space = || space(3, Some(mutant), FIRES_AND_CRASH, &[]).crashing_between_steps().checking_all();
        let limits = Limits { depth: 8, ..Limits::default() };
        let outcomes = [space(), space().up_to_names()].map(|space| search(space, limits, 2).1);
        match outcomes {
            [Outcome::Broken(all), Outcome::Broken(up_to_names)] => {
                assert_eq!(up_to_names.property.id, all.property.id, "{mutant}");
                assert_eq!(up_to_names.run.len(), all.run.len(), "{mutant}");
                let (space, mut state) = (space(), space().start().clone());
                let take = |action| space.take(&mut state, action, &mut Trace::default()).map(|broken| broken.id);
                let last = up_to_names.run.iter().map(take).last().expect("a run has actions");
                assert_eq!(last, Some(all.property.id), "{mutant}: the run has to replay");
                violations += 1;
            }
            [Outcome::Limit(_), Outcome::Limit(_)] => {}
            outcomes => panic!("{mutant}: {outcomes:?}"),
        }
    }
    assert_eq!(violations, 4, "all except the bug that needs a crash within a step");
}

#[test]
fn symmetry_is_ignored_where_it_could_hide_a_violation() {
    let count = |space: Space<Raft>| search(space, Limits::default(), 1).0.states();
    for space in [
        || space(2, None, FIRE_AND_CRASH, &[]).checking_all(),
        || space(2, None, FIRE_AND_CRASH, &["get x"]).crashing_between_steps().checking_all(),
        || space(2, None, FIRES_2, &[]).checking(property("live-leader")),
    ] {
        assert_eq!(count(space()), count(space().up_to_names()));
    }
}

/// A protocol that compares the numbers of its nodes, so they aren't interchangeable. Its property is violated when a
/// node gets a message from one with a higher number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum ComparesIds {}

/// Whether the protocol falsely declares its nodes interchangeable.
#[derive(Clone, Debug)]
struct ClaimsSymmetry(bool);

impl Protocol for ComparesIds {
    type Config = ClaimsSymmetry;
    type State = ();
    type Disk = ();
    type Write = ();
    type Message = ();
    type Timer = String;
    type Request = String;
    type Reply = ();
    type Note = ();

    const KINDS: &'static [&'static str] = &["Peck"];

    fn members(_: &ClaimsSymmetry) -> Members {
        Members { servers: 2, clients: 0 }
    }

    fn write((): &mut (), (): &()) {}

    fn boot(_: &ClaimsSymmetry, _: NodeId, fx: &mut Effects<'_, Self>) {
        fx.set_timer("peck".to_owned(), 1..=1);
    }

    fn step(_: &ClaimsSymmetry, id: NodeId, (): &mut (), input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match input {
            Input::Timer(_) => fx.send(NodeId::server(3 - id.number()), ()),
            Input::Message { from, .. } if from > id => fx.note(()),
            _ => {}
        }
    }
}

impl Spec for ComparesIds {
    type Ghost = bool;

    fn properties() -> &'static [Property<Self>] {
        &[Property {
            id: "nobody-hears-from-a-higher-one",
            mode: Mode::Always,
            fault_model: |_| Some(FaultModel::ALL_BUT_WIPE),
            fold: |heard, _, happened| {
                if happened.iter().any(|event| matches!(event, TraceEvent::Noted { .. })) {
                    **heard = true;
                }
            },
            holds: |heard, _| !heard,
            broken: |_| None,
            detail: |_, _| Text::new("pecking"),
        }]
    }

    fn symmetry() -> Option<Symmetry<Self>> {
        Some(Symmetry {
            sets: |claims_symmetry| {
                if claims_symmetry.0 { vec![vec![NodeId::server(1), NodeId::server(2)]] } else { Vec::new() }
            },
            within_steps: true,
            state: |(), _| (),
            disk: |(), _| (),
            write: |(), _| (),
            message: |(), _| (),
            timer: |timer, _| timer.clone(),
            ghost: |heard, _| *heard,
        })
    }
}

#[test]
fn a_protocol_that_compares_numbers_must_not_declare_its_nodes_interchangeable() {
    let outcome = |claims_symmetry: bool| {
        let mut world = World::<ComparesIds>::new(ClaimsSymmetry(claims_symmetry), Timing::Asynchronous);
        world.start(&mut Trace::default());
        let space = Space::new(world, Budget::NONE.with(Fault::Fire, 1)).checking_all().up_to_names();
        search(space, Limits::default(), 1).1
    };
    assert!(matches!(outcome(false), Outcome::Broken(broken) if broken.run.len() == 2));
    // The search counts n2's message to n1 as the same as n1's message to n2, which is harmless, so it misses the
    // violation.
    assert!(matches!(outcome(true), Outcome::Complete));
}
