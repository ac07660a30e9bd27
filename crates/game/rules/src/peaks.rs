//! The most that a level shows at once. The board keeps that much room from the start, so that nothing moves later.

use quorum_kernel::{NodeId, Text};
use serde::{Deserialize, Serialize};

use crate::{
    frame::{Frame, Offer, Place, Verb},
    table::{Exhibit, Row, Table, Token, Wording},
};

/// How many different examples of one thing are kept.
const EXAMPLES_MAX: usize = 24;

/// The fullest state of each part of some frames.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Peaks {
    /// The people and the servers.
    pub seats: Vec<SeatPeak>,
    /// The longest list of rows.
    pub rows: Vec<Row>,
    /// What cells hold.
    pub tokens: Vec<Token>,
    /// The moves on links and on the network.
    pub offers: Vec<Offer>,
    /// Whether ballots or terms have colors.
    pub has_eras: bool,
}

/// The most that one person or server shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SeatPeak {
    /// Its ID.
    pub node: NodeId,
    /// How many letters wait for it.
    pub letters: usize,
    /// What's written on those.
    pub wordings: Vec<Wording>,
    /// The verbs on those, besides delivering.
    pub letter_verbs: Vec<Verb>,
    /// How many places for buttons it has.
    pub buttons: usize,
    /// The words on those.
    pub button_words: Vec<Text>,
    /// The lines below its name.
    pub statuses: Vec<Text>,
    /// Its term.
    pub badge: Option<Token>,
    /// The fullest one in each place.
    pub exhibits: Vec<Exhibit>,
    /// The longest list of answers.
    pub heard: Vec<(NodeId, Token)>,
    /// What a person gets.
    pub prizes: Vec<Token>,
}

impl Peaks {
    /// The peaks of a node that's in one of the frames.
    pub fn of(&self, node: NodeId) -> Option<&SeatPeak> {
        self.seats.iter().find(|seat| seat.node == node)
    }

    /// Raises the peaks to a frame's.
    pub fn add(&mut self, frame: &Frame) {
        self.add_table(&frame.table);
        for seat in &mut self.seats {
            let letters = || frame.letters.iter().filter(|letter| letter.to == seat.node);
            seat.letters = seat.letters.max(letters().count());
            add_examples(&mut seat.wordings, letters().map(|letter| &letter.wording));
            seat.buttons = seat.buttons.max(frame.buttons.iter().filter(|(node, _)| *node == seat.node).count());
            for offer in &frame.moves {
                match &offer.place {
                    Place::Node(node) if *node == seat.node => add_examples(&mut seat.button_words, [&offer.words]),
                    Place::Letter(name) if offer.verb != Verb::Deliver && letters().any(|it| it.name == *name) => {
                        add_examples(&mut seat.letter_verbs, [&offer.verb]);
                    }
                    _ => {}
                }
            }
        }
        for offer in frame.moves.iter().filter(|offer| matches!(offer.place, Place::Link(..) | Place::Network)) {
            if self.offers.iter().all(|known| known.label != offer.label) {
                self.offers.push(offer.clone());
            }
        }
        self.has_eras |= frame.letters.iter().any(|letter| letter.wording.era.is_some());
        frame.twin.iter().for_each(|twin| self.add(twin));
    }

    /// Raises the peaks to a table's.
    pub fn add_table(&mut self, table: &Table) {
        if table.rows.len() > self.rows.len() {
            self.rows.clone_from(&table.rows);
        }
        for person in &table.people {
            let seat = self.seat(person.node);
            add_examples(&mut seat.statuses, [&person.status]);
            add_examples(&mut seat.prizes, &person.prize);
            add_exhibits(&mut seat.exhibits, &person.exhibits);
            if person.heard.len() > seat.heard.len() {
                seat.heard.clone_from(&person.heard);
            }
        }
        for column in &table.columns {
            let seat = self.seat(column.node);
            add_examples(&mut seat.statuses, &column.status);
            add_exhibits(&mut seat.exhibits, &column.exhibits);
            seat.badge = column.badge.clone().or(seat.badge.take());
            let tokens = || column.cells.iter().filter_map(|cell| cell.token.as_ref());
            add_examples(&mut self.tokens, tokens());
            self.has_eras |= tokens().chain(&column.badge).any(|token| token.era.is_some());
        }
    }

    fn seat(&mut self, node: NodeId) -> &mut SeatPeak {
        let index = self.seats.iter().position(|seat| seat.node == node).unwrap_or_else(|| {
            let (letters, wordings, letter_verbs, buttons, button_words) = Default::default();
            let (statuses, badge, exhibits, heard, prizes) = Default::default();
            self.seats.push(SeatPeak {
                node,
                letters,
                wordings,
                letter_verbs,
                buttons,
                button_words,
                statuses,
                badge,
                exhibits,
                heard,
                prizes,
            });
            self.seats.len() - 1
        });
        &mut self.seats[index]
    }
}

fn add_examples<'a, T: Clone + PartialEq + 'a>(examples: &mut Vec<T>, new: impl IntoIterator<Item = &'a T>) {
    for example in new {
        if examples.len() < EXAMPLES_MAX && !examples.contains(example) {
            examples.push(example.clone());
        }
    }
}

fn add_exhibits(fullest: &mut Vec<Exhibit>, new: &[Exhibit]) {
    for (index, exhibit) in new.iter().enumerate() {
        match fullest.get_mut(index) {
            Some(known) if fullness(exhibit) > fullness(known) => *known = exhibit.clone(),
            Some(_) => {}
            None => fullest.push(exhibit.clone()),
        }
    }
}

fn fullness(exhibit: &Exhibit) -> usize {
    match exhibit {
        Exhibit::Key { holder, .. } => usize::from(holder.is_some()),
        Exhibit::Coins { promised, is_locked, .. } => promised.len() + usize::from(*is_locked),
        Exhibit::Score { count, due, .. } => usize::from(due > count),
        Exhibit::Era { .. } | Exhibit::Phases { .. } => 0,
        Exhibit::Shelf(shelf) => {
            shelf.items.iter().chain(&shelf.lost).map(|item| 2 + usize::from(item.detail.is_some())).sum()
        }
    }
}
