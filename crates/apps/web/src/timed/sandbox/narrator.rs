//! What the sandbox says below the stage: the last event, a broken guarantee, or what to try.

use quorum_kernel::inspect::Picture;
use quorum_lesson::BoardRun;
use quorum_scene::Command;
use quorum_text::{label, say};
use yew::{Html, InputEvent, html};

use super::{
    selected,
    view::{Sandbox, SandboxFrameProps},
};
use crate::{
    platform::field_value,
    timed::{
        run::{AppAction, Motion, broken_property, lost_request, picture},
        widgets::{StoryCaption, headline},
    },
};

impl Sandbox<'_> {
    pub fn narrator(&self) -> Html {
        let SandboxFrameProps { session, scene, clip, .. } = self.props;
        let broken = broken_property(scene);
        let on_why =
            clip.is_none().then(|| session.callback(|session, event| session.ask_about(Command::Why { event })));
        let caption = html! { <StoryCaption scene={scene.clone()} playing={session.state.playing} {on_why} /> };
        let selected = selected::draw(self).filter(|_| clip.is_none());
        let lost = lost_request(scene).map(|(node, item)| t!("sandbox-lost", node = node, item = label(item)));
        let heading = lost.unwrap_or_else(|| t!("sandbox-holds"));
        let verdict = broken.filter(|_| selected.is_none()).map(|_| "wrong");
        let (heading, thought) = match (selected, broken, self.advice()) {
            (Some(selected), ..) => selected,
            (_, Some(property), _) => (
                t!("sandbox-broken", property = property.title.clone()),
                html! { <><p class="reason">{ t!("screen-sentence", words = property.detail.clone()) }</p>{ self.clock_faults() }{ caption }</> },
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
                <div class="thought" tabindex="0"><>{ self.own_caption() }</><>{ thought }</></div>
                <p class="sr" role="status" data-live="">if is_announced { { headline(&scene.caption.lead) } }</p>
            </div>
        }
    }

    /// The reader's words about this moment. An embed can't change them.
    fn own_caption(&self) -> Html {
        let SandboxFrameProps { session, scene, clip, .. } = self.props;
        let (state, event) = (session.state.clone(), scene.clock.event);
        let words = state.captions.at(event).map(str::to_owned);
        if clip.is_some() {
            return html! { if let Some(words) = words { <p class="own-caption">{ words }</p> } };
        }
        let is_hidden = state.selected.is_some();
        let oninput = move |input: InputEvent| {
            state.dispatch(AppAction::Captions(state.captions.clone().with(event, &field_value(input))));
        };
        html! {
            <textarea class="own-caption" name="caption" rows="1" aria-label={t!("runs-caption")} placeholder={t!("runs-caption")} hidden={is_hidden}
                maxlength={BoardRun::TEXT_MAX.to_string()} value={words.unwrap_or_default()} {oninput} onfocus={session.callback(|it, _| it.play(false))} />
        }
    }

    /// A timer that expires too early can break a guarantee that relies on clocks.
    fn clock_faults(&self) -> Html {
        let count = self.props.scene.clock.clock_faults;
        html! { if count > 0 { <p class="tip">{ t!("clock-faults", n = count) }</p> } }
    }

    /// What to try first, until somebody has touched the run.
    fn advice(&self) -> Option<String> {
        let SandboxFrameProps { session, scene, is_new, .. } = self.props;
        let is_untouched = self.opened.presses.borrow().is_empty() && self.opened.event == scene.clock.event;
        if !is_new || !is_untouched || session.state.playing {
            return None;
        }
        if session.is_manual() {
            return Some(t!("sandbox-try-by-hand"));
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
        let SandboxFrameProps { session, scene, clip, .. } = self.props;
        let words = match self.opened.presses.borrow().len() {
            _ if clip.is_some() || scene.load.is_some() => None,
            ..8 if session.is_manual() => Some(t!("sandbox-try-by-hand")),
            ..8 if self.can_lose_write() => Some(t!("sandbox-try-leader")),
            ..12 => Some(t!("sandbox-tip")),
            _ => None,
        };
        html! { if let Some(words) = words { <p class="tip">{ words }</p> } }
    }
}
