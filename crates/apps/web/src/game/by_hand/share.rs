//! Shares a run on the board as a link, an embed, a picture, an animation or a file. All of them have its captions.

use std::rc::Rc;

use quorum_game::{Request, Screen, format::Level};
use quorum_kernel::Text;
use quorum_lesson::BoardRun;
use quorum_text::say;
use wasm_bindgen_futures::JsFuture;
use yew::{Callback, Html, Properties, component, html, use_state};

use super::state::OpenRun;
use crate::{
    game::BoardProgram,
    platform::{
        Loaded, Route, pack,
        site::{self, Film},
        use_task,
    },
    widgets::{draw_icon, export, file_name, share_dialog, share_ways, when_loaded},
};

/// An animation shows at most this many moves. They are the last ones.
const FILMED_MAX: usize = 40;
// How long a frame is shown, in milliseconds.
const MOVE_MS: u32 = 900;
const CAPTION_MS: u32 = 3_500;

#[derive(Properties, PartialEq)]
pub struct ShareRunProps {
    pub open: OpenRun,
    /// Puts a frame of the animation on the board, or the run again.
    pub on_frame: Callback<Option<Rc<Screen>>>,
    pub on_close: Callback<()>,
}

#[component]
pub fn ShareRun(ShareRunProps { open, on_frame, on_close }: &ShareRunProps) -> Html {
    crate::platform::use_translation();
    let json = open.run.write();
    let packed = json.clone();
    let link = use_task((), async move { Ok(pack(&packed).await.map(|run| Route::shared(None, &run).href())) });
    // The number makes each press a new task.
    let wanted = use_state(|| None::<(&'static str, u32)>);
    let (format, own, board) = (wanted.map(|(format, _)| format), open.clone(), on_frame.clone());
    let drawing = use_task(*wanted, async move {
        let Some(format) = format else { return Ok(()) };
        draw(&own, format, &Borrowed(board)).await.ok_or_else(|| Text::new("share-picture-failed"))
    });
    let button = |format: &'static str, words: String| {
        let wanted = wanted.clone();
        let onclick = move |_| wanted.set(Some((format, wanted.map_or(0, |(_, presses)| presses + 1))));
        html! { <button class="btn" data-action={format!("save-{format}")} {onclick}>{ draw_icon("download") }{ words }</button> }
    };
    let status = match &drawing {
        Loaded::Loading if wanted.is_some() => t!("share-drawing"),
        Loaded::Failed(why) => say(why),
        _ => String::new(),
    };
    let name = open.run.name.clone();
    let pictures = html! { <p class="line">{ button("png", t!("share-png")) }{ button("gif", t!("share-gif")) }<span role="status">{ status }</span></p> };
    let download = Callback::from(move |()| export(&name, &json));
    let ways = |link: &Result<String, Text>| {
        share_ways(&open.run.name, link.clone().map(|run| (run, Html::default())), Some(pictures), download)
    };
    share_dialog(when_loaded(&link, t!("share-saving"), ways), on_close)
}

/// The board while it shows other frames. It goes back to the run when this is dropped, even if the dialog closes first.
struct Borrowed(Callback<Option<Rc<Screen>>>);

impl Drop for Borrowed {
    fn drop(&mut self) {
        self.0.emit(None);
    }
}

/// Shows positions without their buttons, and with the caption below them, and saves those.
async fn draw(open: &OpenRun, format: &str, board: &Borrowed) -> Option<()> {
    let (run, program) = (&open.run, BoardProgram::start(&open.files.lesson.scenario.protocol).await.ok()?);
    let name = file_name(&run.name, format);
    let (first, end) = (run.beginning(), run.moves.len());
    let moments = if format == "gif" { first.max(end.saturating_sub(FILMED_MAX))..=end } else { run.at..=run.at };
    let film = Film::from(JsFuture::from(site::film_stage()).await.ok()?);
    for at in moments {
        let moment = BoardRun { at, ..(**run).clone() };
        let position = Level { verbs: Default::default(), ..moment.position() };
        let mut screen = program.screen(Request::Show(Box::new(((*open.game).clone(), position)))).await.ok()?;
        let mut frame = screen.frames.pop()?;
        let caption = run.captions.get(&at).map(|words| Text::new("picture-value").with("value", words.as_str()));
        frame.last_move = caption.or(frame.last_move);
        board.0.emit(Some(Rc::new(Screen { frames: vec![frame], ..screen })));
        let ms = if run.captions.contains_key(&at) || at == end { CAPTION_MS } else { MOVE_MS };
        JsFuture::from(film.add(ms)).await.ok()?;
    }
    if format == "gif" {
        film.save(&name);
        return Some(());
    }
    JsFuture::from(site::save_stage(&name, format)).await.ok().map(drop)
}
