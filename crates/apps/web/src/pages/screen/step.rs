//! The three parts of a step: the stage, the narrator and the moves.

use quorum_kernel::NodeId;
use quorum_scene_core::{PuzzleOutcome, Scene, TaskView};
use yew::{Callback, Html, classes, component, html, use_effect_with, use_node_ref, use_state_eq};

use super::{
    moves::{self, Effect},
    player::{Player, Reading, StepProps},
    script::Situation,
};
use crate::{controls::answer_nodes, network::Network, stage_props::Selection, t};

/// A moment of a lesson. The narrator starts again whenever it changes.
type Moment = Option<(u32, u32, u64, TaskView)>;

fn moment_of(scene: &Scene) -> Moment {
    scene.lesson.as_ref().map(|lesson| (lesson.step, scene.clock.event, scene.clock.now_us, lesson.task.clone()))
}

#[component]
pub fn StepView(props: &StepProps) -> Html {
    crate::hooks::use_translation();
    let StepProps { session, scene, source, prose, .. } = props;
    let (state, main_button) = (use_state_eq(|| (Moment::None, Reading::default())), use_node_ref());
    let moment = moment_of(scene);
    let reading = if state.0 == moment { state.1.clone() } else { Reading::default() };
    let set_reading = Callback::from(move |reading| state.set((moment.clone(), reading)));
    let situation = scene.lesson.as_ref().and_then(|lesson| {
        let step = source.steps.get(lesson.step as usize)?;
        Some(Situation { scene, lesson, step, section: prose.section(step.id())?, is_playing: session.state.playing })
    });
    let player = situation.map(|situation| Player::new(props, situation, reading, set_reading, main_button));
    let (said, on_said) = (
        player.as_ref().filter(|_| !session.state.playing).and_then(|player| player.thought().cloned()),
        props.on_said.clone(),
    );
    use_effect_with(said, move |said| said.iter().for_each(|thought| on_said.emit(thought.clone())));
    player.map_or_else(|| html! { <main><p class="missing">{ t!("task-no-words") }</p></main> }, |player| player.draw())
}

impl Player<'_> {
    fn draw(&self) -> Html {
        let Situation { section, lesson, .. } = self.situation;
        // Two buttons fit into one row, even on a phone.
        let class = classes!(
            section.question.is_some().then_some("has-question"),
            (self.moves.len() > 2).then_some("has-many-moves"),
            self.moves.is_empty().then_some("has-no-moves")
        );
        let outcome = lesson.puzzle.as_ref().and_then(|puzzle| match puzzle.outcome {
            PuzzleOutcome::Open => None,
            PuzzleOutcome::Won => Some("won"),
            PuzzleOutcome::Missed(_) => Some("missed"),
        });
        html! {
            <main {class} data-outcome={outcome} style={section.question.as_ref().map(|question| format!("--answers:{}", question.answers.len()))}>
                <>{ self.stage() }</>
                <div class="desk" lang={self.props.lang}>{ self.narrator() }{ self.answers() }</div>
                <div class="move-bar" role="group" aria-label={t!("moves")}>{ for self.moves.iter().map(|own| self.move_button(own)) }</div>
                <div class="way-on">{ self.back_button() }{ self.main_button() }{ self.hint_button() }</div>
            </main>
        }
    }

    fn stage(&self) -> Html {
        let (StepProps { session, scene, source, .. }, selected) =
            (self.props, self.props.session.state.selected.clone());
        let answers = if self.is_asking() { answer_nodes(scene) } else { Vec::new() };
        let mut choices: Vec<(NodeId, Callback<()>)> = Vec::new();
        let mut chosen = self.reading.answer.as_ref().and_then(|answer| answer.parse().ok());
        choices.extend(
            answers.iter().map(|(node, _)| {
                (*node, self.read(Reading { answer: Some(node.to_string()), ..self.reading.clone() }))
            }),
        );
        if let Some((_, targets)) = self.targets() {
            choices.extend(targets.iter().map(|(node, label)| (*node, self.act(vec![label.clone()]))));
        } else if let Some(rules) = &self.situation.step.frame.puzzle {
            chosen = if let Some(Selection::Node(node)) = selected { Some(node) } else { None };
            for own in moves::list(scene, rules, None, None) {
                let Effect::Aim(targets) = own.effect else { continue };
                choices.extend(targets.into_iter().map(|(node, _)| {
                    let (session, wanted) = (session.clone(), (chosen != Some(node)).then_some(Selection::Node(node)));
                    (node, Callback::from(move |()| session.select(wanted.clone())))
                }));
            }
        }
        let nodes: Vec<NodeId> = choices.iter().map(|(node, _)| *node).collect();
        let in_hand = match &selected {
            _ if self.situation.is_playing => None,
            Some(Selection::Message(id)) => Some(id.clone()),
            _ => self.situation.waiting_message(),
        };
        let session = session.clone();
        let on_select =
            move |selection: Selection| match choices.iter().find(|(node, _)| selection == Selection::Node(*node)) {
                Some((_, choose)) => choose.emit(()),
                None => session.select(Some(selection).filter(|new| Some(new) != selected.as_ref())),
            };
        let stakes = self.situation.step.frame.stakes.clone().unwrap_or_else(|| source.stakes.clone());
        html! { <Network key={self.situation.lesson.step} scene={scene.clone()} {stakes} is_playing={self.situation.is_playing} choices={nodes} is_aiming={self.targets().is_some()} {chosen} {in_hand} {on_select} /> }
    }
}
