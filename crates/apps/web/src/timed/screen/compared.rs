//! Protocols side by side: the same cluster with the same faults. Each run has a summary, and one has the stage.

use std::rc::Rc;

use quorum_scene::{Command, NodeStatus, NodeView, Scenario, Scene};
use quorum_text::{name, say, with_node_names};
use yew::{Callback, Html, Properties, classes, component, html, use_effect_with, use_memo, use_state_eq};

use super::use_cards;
use crate::{
    platform::set_state,
    timed::{
        board::{Floor, FloorProps, PlacedMove, first_phrase},
        run::{Session, broken_property, node_of, use_session},
    },
};

#[derive(Properties, PartialEq)]
pub struct ComparedProps {
    /// The lesson's own run, which the others follow.
    pub leader: Session,
    pub floor: FloorProps,
}

#[component]
pub fn Compared(ComparedProps { leader, floor }: &ComparedProps) -> Html {
    crate::platform::use_translation();
    let open = use_state_eq(|| None::<usize>);
    let opener = |index: Option<usize>| set_state(&open).reform(move |()| index);
    let scenarios = floor.scene.lesson.as_ref().map_or(&[][..], |lesson| &lesson.comparisons);
    // A move on a node is made in all runs, but each has letters of its own.
    let moves = Vec::from_iter(floor.moves.iter().filter(|own| own.node.is_some()).cloned());
    let follower = |(index, scenario): (usize, &Scenario)| {
        html! {
            <Follower key={index} {index} leader={leader.clone()} scene={floor.scene.clone()} moves={moves.clone()} scenario={scenario.clone()}
                is_open={*open == Some(index)} on_open={opener(Some(index))} />
        }
    };
    html! {
        <div class="runs" style={format!("--runs:{}", scenarios.len() + 1)}>
            { run(floor.clone(), &floor.scene, open.is_none(), &opener(None)) }
            <>{ for scenarios.iter().enumerate().map(follower) }</>
        </div>
    }
}

/// A run's summary, which opens it, and its stage. Only the lesson's `own` run knows who has made a request.
fn run(floor: FloorProps, own: &Scene, is_open: bool, on_open: &Callback<()>) -> Html {
    let scene = floor.scene.clone();
    let has_clients = scene.nodes.iter().any(|node| node.id.is_client());
    let is_race = scene.nodes.iter().filter(|node| node.id.is_client()).count() == 1;
    let broken = broken_property(&scene);
    let line = |node: &NodeView| {
        let has_asked = node_of(own, node.id).is_some_and(|same| same.asked.is_some());
        let is_answered = node.status == NodeStatus::Up && node.is_idle() && has_asked;
        let status = match node.status {
            NodeStatus::Up if node.caption.id == "client-waits" => t!("screen-waits"),
            NodeStatus::Up if is_answered => t!("screen-answered"),
            NodeStatus::Up if node.is_idle() => t!("screen-idle"),
            NodeStatus::Up => first_phrase(&with_node_names(&say(&node.caption))),
            NodeStatus::Paused => t!("screen-frozen"),
            NodeStatus::Down => t!("screen-down"),
        };
        html! { <span class={classes!((is_answered && is_race).then_some("answered"))} data-summary={node.id.to_string()}>{ t!("screen-summary", node = name(&node.id), status = status) }</span> }
    };
    html! {
        <div class={classes!("run", is_open.then_some("open"))} data-run={scene.protocol.clone()} data-us={scene.clock.now_us.to_string()}>
            <button aria-pressed={is_open.to_string()} onclick={on_open.reform(|_| ())}>
                <b>{ say(&scene.title) }if let Some(property) = broken { { " " }<em title={say(&property.detail)}>{ t!("stake-broken") }</em> }</b>
                <>{ for scene.nodes.iter().filter(|node| node.id.is_client() == has_clients).map(line) }</>
                <small data-messages={scene.meters.messages.to_string()}>{ t!("screen-cost", messages = scene.meters.messages, writes = scene.meters.forced_writes) }</small>
            </button>
            <Floor ..floor />
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct FollowerProps {
    leader: Session,
    /// The current scene of the lesson's own run.
    scene: Rc<Scene>,
    moves: Vec<PlacedMove>,
    scenario: Scenario,
    /// Its position among the compared runs.
    index: usize,
    is_open: bool,
    on_open: Callback<()>,
}

/// A run that repeats the manual actions of the lesson's own run, and shares its clock.
#[component]
fn Follower(props: &FollowerProps) -> Html {
    crate::platform::use_translation();
    let opening = use_memo(props.scenario.clone(), |scenario| Command::OpenComparison(Box::new(scenario.clone())));
    let session = use_session(Some(opening));
    use_cards(&session);
    let actions = props.scene.lesson.as_ref().and_then(|lesson| lesson.compared_actions.get(props.index));
    // While the engine opens the scenario, the session can still show the previous run, which must not follow.
    let scene = session.scene().filter(|scene| *scene.scenario == props.scenario);
    // An action in this run can make an event due at once, and the shared clock waits for it.
    let is_due = scene.as_ref().is_some_and(|it| it.clock.next_us.is_some_and(|next| next <= it.clock.now_us));
    let following = session.clone();
    let progress = (scene.is_some(), actions.cloned().unwrap_or_default(), props.scene.clock.now_us, is_due);
    use_effect_with(progress, move |(is_ready, actions, now_us, _)| {
        if *is_ready {
            following.ask(Command::Follow { manual_actions: actions.clone(), to_us: *now_us });
        }
    });
    // The others don't wait for a run that has failed.
    let next = scene.as_ref().filter(|_| session.state.problem.is_none()).map(|it| (it.clock.event, it.clock.next_us));
    let (frames, index) = (props.leader.frames.clone(), props.index);
    use_effect_with(next, move |next| {
        frames.with_clock(|clock| clock.expect_compared(index, next.and_then(|(_, next_us)| next_us)));
        move || frames.with_clock(|clock| clock.expect_compared(index, None))
    });
    match (scene, &session.state.problem) {
        (Some(scene), _) => {
            let (is_playing, moves) = (props.leader.state.playing, props.moves.clone());
            let floor = FloorProps { is_playing, moves, ..FloorProps::still(scene) };
            run(floor, &props.scene, props.is_open, &props.on_open)
        }
        (None, problem) => {
            let words = problem.as_ref().map_or_else(|| t!("engine-starting"), |problem| say(&problem.text));
            html! { <div class="run"><p role="status">{ words }</p></div> }
        }
    }
}
