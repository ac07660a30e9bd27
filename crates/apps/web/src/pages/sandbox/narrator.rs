//! What the sandbox says below the stage: the last event, a broken guarantee, or what to try.

use quorum_kernel::inspect::Picture;
use quorum_scene_core::{Command, PropertyMode, i18n::say, stage_words::label};
use yew::{Callback, Html, html};

use super::{
    selected,
    view::{Sandbox, SandboxFrameProps},
};
use crate::{
    platform::focus,
    run::{
        controls::{lost_request, picture},
        state::Motion,
    },
    t,
    widgets::{StoryCaption, headline},
};

impl Sandbox<'_> {
    pub fn narrator(&self) -> Html {
        let SandboxFrameProps { session, scene, clip, .. } = self.props;
        let broken = scene.properties.iter().find(|it| it.mode == PropertyMode::Always && !it.holds);
        let asking = session.clone();
        let on_why = clip.is_none().then(|| Callback::from(move |event| asking.ask_about(Command::Why { event })));
        let caption = html! { <StoryCaption scene={scene.clone()} playing={session.state.playing} {on_why} /> };
        // These buttons disappear when they're pressed.
        let act = self.act(false).reform(|labels| {
            focus("[data-main]");
            labels
        });
        let selected = selected::draw(session, scene, &act).filter(|_| clip.is_none());
        let lost = lost_request(scene).map(|(node, item)| t!("sandbox-lost", node = node, item = label(item)));
        let heading = lost.unwrap_or_else(|| t!("sandbox-holds"));
        let verdict = broken.filter(|_| selected.is_none()).map(|_| "wrong");
        let (heading, thought) = match (selected, broken, self.advice()) {
            (Some(selected), ..) => selected,
            (_, Some(property), _) => (
                t!("sandbox-broken", property = property.title.clone()),
                html! { <><p class="reason">{ t!("screen-sentence", words = property.detail.clone()) }</p>{ caption }</> },
            ),
            _ if clip.is_some_and(|clip| clip.from == scene.clock.event) && !session.state.playing => {
                (t!("shared-title"), html! { <p>{ t!("sandbox-press-play") }</p> })
            }
            (.., Some(advice)) => (t!("sandbox-try"), html! { <p class="advice">{ advice }</p> }),
            _ => (heading, html! { <>{ caption }{ self.reminder() }</> }),
        };
        // While time runs, only the captions that Play rests for leave a screen reader time to speak.
        let is_announced = match session.state.motion() {
            Motion::Paused => true,
            Motion::Story => scene.caption.rests && !scene.caption.continues_beat,
            Motion::Fast => false,
        };
        html! {
            <div class="narration">
                <h1 class="aim" data-verdict={verdict}>{ heading }</h1>
                <div class="thought" tabindex="0">{ thought }</div>
                <p class="sr" role="status" data-live="">if is_announced { { headline(&scene.caption.lead) } }</p>
            </div>
        }
    }

    /// What to try first, until somebody has touched the run.
    fn advice(&self) -> Option<String> {
        let SandboxFrameProps { session, scene, is_new, .. } = self.props;
        let is_untouched = self.opened.presses.borrow().is_empty() && self.opened.event == scene.clock.event;
        if !is_new || !is_untouched || session.state.playing {
            return None;
        }
        if self.can_lose_write() {
            return Some(t!("sandbox-try-leader"));
        }
        quorum_protocol_list::listing(&scene.protocol)?.view.tries.first().map(say)
    }

    /// Whether the sandbox has opened with an elected leader of a log. The protocol's own advice starts before that.
    fn can_lose_write(&self) -> bool {
        let SandboxFrameProps { scene, is_new, .. } = self.props;
        let (has_logs, was_elected) = (matches!(picture(scene), Some(Picture::Logs { .. })), self.opened.event > 0);
        *is_new && has_logs && was_elected
    }

    /// The advice stays in view for the first presses, and then gives way to a tip.
    fn reminder(&self) -> Html {
        let SandboxFrameProps { scene, clip, .. } = self.props;
        let words = match self.opened.presses.borrow().len() {
            _ if clip.is_some() || scene.load.is_some() => None,
            ..8 if self.can_lose_write() => Some(t!("sandbox-try-leader")),
            ..12 => Some(t!("sandbox-tip")),
            _ => None,
        };
        html! { if let Some(words) = words { <p class="tip">{ words }</p> } }
    }
}
