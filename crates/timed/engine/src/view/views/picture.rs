//! Asks the protocol for its picture, and adds the messages that matter and the items that were lost.

use quorum_kernel::inspect::{Cargo, Picture};
use quorum_sim::{Micros, Surroundings};

use crate::{PictureView, open_run::OpenRun};

/// How many events back the notes reach. Under heavy load, that's about one second.
const EVENTS_NOTED: u32 = 5_000;

fn ms(us: Micros) -> u32 {
    u32::try_from(us / 1_000).unwrap_or(u32::MAX)
}

pub fn draw(open_run: &OpenRun) -> Option<PictureView> {
    let (history, run) = (&open_run.history, open_run.history.run());
    let recent = history.index().saturating_sub(EVENTS_NOTED) + 1..=history.index();
    let events = recent.filter_map(|index| history.event(history.branch(), index));
    let timers = |id| run.timers(id).into_iter().map(move |(timer, set, due)| (id, timer, ms(set), ms(due)));
    let around = Surroundings {
        now: ms(history.at()),
        notes: events.flat_map(|event| event.notes.iter().map(|(node, note)| (ms(event.at), *node, note))).collect(),
        clock: &|id| run.clock(id, history.at()),
        timers: run.world().members().iter().flat_map(timers).collect(),
    };
    let mut picture = run.world().picture(&around)?;
    if matches!(picture, Picture::Logs { .. } | Picture::Shelves(_)) {
        // What the last manual action has destroyed stays visible.
        picture.mark_losses(&open_run.since.1.picture(&around)?);
    }
    let finished = run.lost().iter().chain(run.delivered()).map(|finished| &finished.flight);
    let messages = run.flights().chain(finished).filter_map(|flight| {
        let item = match run.world().cargo(&flight.message) {
            Cargo::Hidden => return None,
            Cargo::Plain => None,
            Cargo::Item(item) => Some(item),
        };
        Some((run.protocol().message_label(flight.name), item))
    });
    Some(PictureView { picture, messages: messages.collect() })
}
