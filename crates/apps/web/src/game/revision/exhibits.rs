//! The parts of a node's state that have a picture of their own: a key, coins, a score, an epoch, a phase.

use quorum_game::table::{Exhibit, Lease, Mood};
use quorum_kernel::{NodeId, Text};
use quorum_text::say;
use yew::{Html, classes, html};

use crate::{
    board::{Shelf, art},
    widgets::draw_picture,
};

/// What one coin is worth.
const COIN: i64 = 10;
/// The most coins, and the most things of a score, that are drawn.
const PIECES_MAX: u32 = 30;

pub fn exhibit(exhibit: &Exhibit) -> Html {
    let (class, picture, caption) = match exhibit {
        Exhibit::Key { holder, lease } => key(*holder, *lease),
        Exhibit::Coins { balance, promised, is_locked } => coins(*balance, promised, *is_locked),
        Exhibit::Score { thing, count, due } => {
            let piece =
                |index| html! { <i class={classes!((index >= *count).then_some("missing"))}>{ art::thing(thing) }</i> };
            let pieces = html! { <><b>{ count }</b>{ for (0..*count.max(due).clamp(&1, &PIECES_MAX)).map(piece) }</> };
            if due > count {
                ("score short", pieces, t!("board-score-due", count = *due))
            } else {
                ("score", pieces, String::new())
            }
        }
        Exhibit::Era { caption, number } => {
            let shown = if *number == 0 { "–".to_owned() } else { number.to_string() };
            let class = classes!("era", art::era_class(Some(*number)));
            ("number", html! { <span key={*number} {class}>{ shown }</span> }, say(caption))
        }
        Exhibit::Phases { names, at } => phases(names, *at),
        Exhibit::Shelf(shelf) => return Shelf::of(shelf).draw(),
    };
    html! { <figure class={classes!("exhibit", class)}><div>{ picture }</div><figcaption>{ caption }</figcaption></figure> }
}

/// An exhibit's class, picture and caption.
type Parts = (&'static str, Html, String);

fn key(holder: Option<NodeId>, lease: Option<Lease>) -> Parts {
    let caption = match (holder, lease) {
        (None, _) => t!("board-key-free"),
        (Some(node), None) => t!("board-key-forever", node = node),
        (Some(node), Some(lease)) => t!("board-key-until", node = node, count = lease.left),
    };
    let dial = art::dial(lease, draw_picture("key"));
    let owner = holder.map(|node| art::person(node, Mood::Calm));
    (if holder.is_some() { "lock-key" } else { "lock-key free" }, html! { <>{ dial }{ for owner }</> }, caption)
}

fn coins(balance: i64, promised: &[i64], is_locked: bool) -> Parts {
    let sum = |sign: i64| promised.iter().filter(|change| change.signum() == sign).sum::<i64>();
    let count = |money: i64| (money / COIN).clamp(0, PIECES_MAX.into());
    let (staying, owned, expected) = (count(balance + sum(-1)), count(balance), count(balance + sum(1)));
    let coin = |index| match () {
        () if index < staying => html! { <i class="" /> },
        () if index < owned => html! { <i class="leaving" /> },
        () => html! { <i class="coming" /> },
    };
    let picture = html! {
        <>
            <span class="heap">{ for (0..expected).map(coin) }</span>
            <b key={balance}>{ money(balance, "") }</b>
            if is_locked { { draw_picture("lock") } }
        </>
    };
    let changes = promised.iter().map(|change| money(*change, "+")).collect::<Vec<_>>().join(", ");
    let mut caption: Vec<_> = is_locked.then(|| t!("board-locked")).into_iter().collect();
    caption.extend((!changes.is_empty()).then_some(changes));
    (if balance < 0 { "coins overdrawn" } else { "coins" }, picture, caption.join(" · "))
}

fn money(amount: i64, plus: &str) -> String {
    format!("{}${}", if amount < 0 { "−" } else { plus }, amount.unsigned_abs())
}

fn phases(names: &[Text], at: Option<usize>) -> Parts {
    let step = |index| html! { <i class={classes!((Some(index) <= at).then_some("reached"))} /> };
    let caption = at.and_then(|at| names.get(at)).map(say).unwrap_or_default();
    ("phases", html! { <>{ for (0..names.len()).map(step) }</> }, caption)
}
