//! The live cluster on the start page, whose leader the reader can crash.

use std::collections::BTreeMap;

use quorum_kernel::inspect::Icon as RoleIcon;
use quorum_scene_core::{Command, Network, NodeStatus, Scenario, Scene};
use yew::{Callback, ContextProvider, Html, component, html, use_effect_with, use_memo};

use crate::{
    components::{StoryCaption, draw_icon},
    hooks::{reduced_motion, use_session},
    playback::Frames,
    stage::Cluster,
    state::AppAction,
    t,
};

/// The sandbox's first cluster without its clients. It's spelled out, so that a first visit doesn't read the list of protocols.
fn scenario() -> Scenario {
    Scenario {
        protocol: "raft".to_owned(),
        servers: 5,
        clients: 0,
        mutant: None,
        options: BTreeMap::new(),
        program: None,
        seed: 42,
        network: Network::default(),
        clocks: BTreeMap::new(),
        script: Vec::new(),
    }
}

/// A Raft cluster that starts running at once.
#[component]
pub fn Demo() -> Html {
    crate::hooks::use_translation();
    let opening = use_memo((), |()| Command::Open(Box::new(scenario())));
    let session = use_session(Some(opening));
    let is_open = session.state.scene.is_some();
    {
        let session = session.clone();
        use_effect_with(is_open, move |is_open| {
            // With reduced motion, the reader has to press Play.
            if *is_open && !reduced_motion() {
                session.play(true);
            }
        });
    }
    let Some(scene) = session.scene() else {
        let problem = session.state.problem.as_ref().map(|problem| quorum_scene_core::i18n::say(&problem.text));
        let status = problem.unwrap_or_else(|| t!("engine-starting"));
        return html! { <div class="live waiting"><p role="status">{ status }</p></div> };
    };
    let leader = leader(&scene);
    let playing = session.state.playing;
    let toggle = {
        let session = session.clone();
        move |_| session.play(!playing)
    };
    let crash = {
        let (session, label) = (session.clone(), leader.clone().map(|id| format!("crash {id}")));
        move |_| {
            if let Some(label) = label.clone() {
                session.act(label);
            }
        }
    };
    let down = scene.nodes.iter().find(|node| node.status == NodeStatus::Down).map(|node| node.id);
    let restart = {
        let session = session.clone();
        move |_| {
            if let Some(id) = down {
                session.act(format!("restart {id}"));
            }
        }
    };
    let on_select = {
        let session = session.clone();
        Callback::from(move |selected| session.select(selected))
    };
    let on_action = {
        let session = session.clone();
        Callback::from(move |label| session.act(label))
    };
    let (icon, words) = if playing { ("pause", t!("pause")) } else { ("play", t!("play")) };
    let state = session.state.clone();
    html! {
        <ContextProvider<Frames> context={session.frames.clone()}>
            <div class="live">
                <div class="canvas">
                    <Cluster scene={scene.clone()} motion={session.state.motion()} selected={session.state.selected.clone()} {on_select} {on_action} />
                </div>
                <StoryCaption scene={scene.clone()} {playing} />
                <div class="livebar">
                    <p>
                        if let Some(problem) = &state.problem {
                            <span class="lost-ink" role="alert">{ quorum_scene_core::i18n::say(&problem.text) }</span>
                            <button class="btn quiet small" onclick={move |_| state.dispatch(AppAction::Dismiss)}>{ t!("dismiss") }</button>
                        } else { { caption(&scene) } }
                    </p>
                    <button class="btn" data-action="demo-play" onclick={toggle}>{ draw_icon(icon) }{ words }</button>
                    // This button comes first. Otherwise, the crash button would move when it appears.
                    if let Some(id) = down {
                        <button class="btn" data-action="demo-restart" onclick={restart}>{ draw_icon("power") }{ t!("restart-node", node = id.to_string()) }</button>
                    }
                    <button class="btn danger" data-action="demo-crash" aria-disabled={leader.is_none().then_some("true")} onclick={crash}>{ draw_icon("power") }{ t!("crash-leader") }</button>
                </div>
            </div>
        </ContextProvider<Frames>>
    }
}

/// The text below the cluster: how many servers are left, and what to try next.
fn caption(scene: &Scene) -> String {
    let servers = || scene.nodes.iter().filter(|node| !node.id.is_client());
    let (up, all) = (servers().filter(|node| node.status == NodeStatus::Up).count(), servers().count());
    if up == all {
        t!("demo-words")
    } else if 2 * up > all {
        t!("demo-crash-more", up = up, all = all)
    } else {
        t!("demo-no-majority", up = up, all = all)
    }
}

/// The leader. If two servers are leaders, it can be either of them, because a scene doesn't say which one was elected
/// later.
fn leader(scene: &Scene) -> Option<String> {
    let leads =
        |node: &&quorum_scene_core::NodeView| node.icon == Some(RoleIcon::Leader) && node.status == NodeStatus::Up;
    scene.nodes.iter().rfind(leads).map(|node| node.id.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn three_crashes_of_five_leave_no_majority() {
        let mut lab = crate::engine::raft_engine();
        let mut ask =
            |command: Command| lab.handle(command).expect("the command succeeds").into_scene().expect("a scene");
        assert_eq!(scenario(), Scenario { clients: 0, ..crate::setup::default_scenario(None) });
        let scene = ask(Command::Open(Box::new(scenario())));
        assert!(caption(&scene).starts_with("A live Raft cluster"));
        for (label, start) in
            [("crash n1", "4 of 5"), ("crash n2", "3 of 5"), ("crash n3", "Only 2 of 5"), ("restart n1", "3 of 5")]
        {
            let caption = caption(&ask(Command::Act { label: label.to_owned() }));
            assert!(caption.starts_with(start), "{caption}");
        }
    }
}
