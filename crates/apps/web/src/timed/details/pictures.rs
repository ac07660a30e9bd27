//! The buttons that save the stage as a picture or an animation. `www/share` draws them.

use quorum_kernel::Text;
use quorum_scene::{Command, Fate, Scene};
use quorum_text::say;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::{Html, NodeRef, Properties, component, html, use_node_ref, use_state_eq};

use crate::{
    platform::{
        Loaded,
        site::{self, Film},
    },
    timed::run::{Clip, Session, is_routine},
    widgets::{draw_icon, file_name},
};

/// An animation shows at most this many events, and only looks for them among the last ones.
const SHOWN_MAX: usize = 24;
const SEARCHED_MAX: u32 = 400;

// How long a frame is shown, in milliseconds.
const NEWS_MS: u32 = 900;
const CAPTION_MS: u32 = 3_500;
const FLIGHT_MS: u32 = 260;
const LAST_MS: u32 = 2_500;

#[derive(Properties, PartialEq)]
pub struct PictureButtonsProps {
    pub session: Session,
    /// What the animation shows.
    pub clip: Clip,
}

#[component]
pub fn PictureButtons(PictureButtonsProps { session, clip }: &PictureButtonsProps) -> Html {
    crate::platform::use_translation();
    let (status, line) = (use_state_eq(|| Loaded::Ready(())), use_node_ref());
    let button = |format: &'static str, words: String| {
        let (session, status, clip, line) = (session.clone(), status.clone(), *clip, line.clone());
        let is_busy = *status == Loaded::Loading;
        let onclick = move |_| {
            let (session, status, line) = (session.clone(), status.setter(), line.clone());
            status.set(Loaded::Loading);
            spawn_local(async move {
                let saved = save(&session, format, clip, &line).await;
                status.set(saved.map_or_else(|| Loaded::Failed(Text::new("share-picture-failed")), Loaded::Ready));
            });
        };
        html! { <button class="btn" data-action={format!("save-{format}")} aria-disabled={is_busy.then_some("true")} onclick={(!is_busy).then_some(onclick)}>{ draw_icon("download") }{ words }</button> }
    };
    let words = match &*status {
        Loaded::Loading => t!("share-drawing"),
        Loaded::Failed(why) => say(why),
        Loaded::Ready(()) => String::new(),
    };
    html! {
        <p class="line" ref={line.clone()}>
            { button("png", t!("share-png")) }
            { button("svg", t!("share-svg")) }
            if clip.from < clip.to { { button("gif", t!("share-gif")) } }
            <span role="status">{ words }</span>
        </p>
    }
}

/// Gives up on an animation once `buttons` are gone, because their dialog has closed.
async fn save(session: &Session, format: &str, clip: Clip, buttons: &NodeRef) -> Option<()> {
    let scene = session.scene()?;
    let id = scene.lesson.as_ref().map_or(&scene.protocol, |lesson| &lesson.id);
    let name = file_name(&session.state.captions.name().unwrap_or_else(|| format!("quorum-{id}")), format);
    if format != "gif" {
        return JsFuture::from(site::save_stage(&name, format)).await.ok().map(drop);
    }
    let film = Film::from(JsFuture::from(site::film_stage()).await.ok()?);
    let mut recorded = record(session, &film, clip, buttons).await;
    // Whatever has happened, the cursor goes back to where it was.
    session.peek(Command::Seek { event: scene.clock.event }).await;
    let has_waited = scene.clock.now_us > scene.clock.event_us;
    session.show(if has_waited { Command::Advance { to_us: scene.clock.now_us } } else { Command::Look }).await;
    if scene.clock.event == clip.to {
        recorded = recorded.and(JsFuture::from(film.add(LAST_MS)).await.ok().map(drop));
    }
    recorded.map(|()| film.save(&name))
}

/// Shows the clip's last events that matter, and films each with the letters that then fly.
async fn record(session: &Session, film: &Film, Clip { from, to }: Clip, buttons: &NodeRef) -> Option<()> {
    let has_letters = |scene: &Scene| scene.flights.iter().any(|it| it.fate == Fate::Flying && !is_routine(scene, it));
    let mut events = Vec::new();
    let has_caption = |event| session.state.captions.at(event).is_some();
    let searched = from.max(to.saturating_sub(SEARCHED_MAX));
    // The cursor's own event is the last frame, unless a later one has a caption.
    let end = to + u32::from(session.scene()?.clock.event != to);
    for event in (from..end).filter(|event| *event >= searched || has_caption(*event)) {
        let scene = session.peek(Command::Seek { event }).await?;
        let is_news = event == from || has_caption(event) || scene.caption.rests && !scene.caption.continues_beat;
        // Manual actions share one time, and seeking to that would show the last of them.
        let halfway = scene.clock.next_us.filter(|_| has_letters(&scene)).map(|next| scene.clock.now_us.midpoint(next));
        let halfway = halfway.filter(|halfway| *halfway > scene.clock.now_us);
        if is_news || halfway.is_some() {
            events.push((event, is_news, halfway));
        }
    }
    if events.len() > SHOWN_MAX {
        events.retain(|(_, is_news, _)| *is_news);
    }
    let first_shown = events.get(events.len().saturating_sub(SHOWN_MAX)).map_or(0, |(event, ..)| *event);
    for (event, is_news, halfway) in events.into_iter().filter(|(it, ..)| *it >= first_shown || has_caption(*it)) {
        let ms = if is_news { NEWS_MS } else { FLIGHT_MS };
        let first = (Command::Seek { event }, if has_caption(event) { CAPTION_MS } else { ms });
        for (command, ms) in [first].into_iter().chain(halfway.map(|to_us| (Command::SeekTime { to_us }, FLIGHT_MS))) {
            buttons.get()?;
            session.show(command).await;
            JsFuture::from(film.add(ms)).await.ok()?;
        }
    }
    Some(())
}
