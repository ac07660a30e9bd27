//! What each step of a run has done, and how much that matters to a reader.

use quorum_game::{
    frame::{Place, Verb},
    table::{Exhibit, Remark, Table, Token},
    trace::{SentLetter, Trace, TraceStep},
};
use quorum_kernel::NodeId;

/// Why a step is drawn, from the least reason to the greatest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Weight {
    /// It isn't.
    None,
    /// It's part of an exchange that goes on by itself.
    Chatter,
    /// It answers something that matters.
    Reply,
    /// A node comments on it.
    Remark,
    /// It changes what somebody holds, or is a refusal.
    Change,
    /// The learner has done it.
    Move,
}

/// The most telling thing that a step has changed at its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change<'a> {
    /// A person gets this.
    Prize(&'a Token),
    /// The server leads now.
    Crown,
    /// A cell gets this, and whether that replaces something else.
    Cell(&'a Token, bool),
    /// Something becomes final.
    Decision,
    /// Anything else that's held.
    Other,
}

/// A step, with the board around it.
#[derive(Clone, Copy)]
pub struct Event<'a> {
    pub step: &'a TraceStep,
    /// The letter that arrives or is lost, if it's between two lanes.
    pub letter: Option<&'a SentLetter>,
    /// The lane in which it happens.
    pub node: Option<NodeId>,
    pub change: Option<Change<'a>>,
    pub weight: Weight,
    pub after: &'a Table,
}

impl<'a> Event<'a> {
    /// The first `count` steps of a run. Only what happens at the `shown` nodes has any weight.
    pub fn all(trace: &'a Trace, count: usize, shown: &[NodeId]) -> Vec<Self> {
        let (mut events, mut before) = (Vec::<Self>::new(), &trace.first);
        for (index, step) in trace.steps.iter().enumerate().take(count) {
            let after = step.table.as_ref().unwrap_or(before);
            let node =
                if let Place::Node(node) = step.place { Some(node).filter(|it| shown.contains(it)) } else { None };
            let letter = step.letter.map(|serial| &trace.letters[serial]);
            let letter = letter.filter(|it| !it.is_private() && shown.contains(&it.from) && shown.contains(&it.to));
            let change = node.filter(|_| step.table.is_some()).and_then(|node| change(before, after, node));
            let mut event = Self { step, letter, node, change, weight: Weight::None, after };
            event.weight =
                if index < trace.start { event.weight_in_backstory(&events) } else { event.weight_after(&events) };
            // Seconds in which nothing happens are one mark.
            let last = events.iter_mut().rfind(|it| it.weight > Weight::None).filter(|it| it.step.verb == Verb::Wait);
            last.into_iter()
                .filter(|_| step.verb == Verb::Wait && index >= trace.start)
                .for_each(|it| it.weight = Weight::None);
            events.push(event);
            before = after;
        }
        events
    }

    fn weight_after(&self, earlier: &[Self]) -> Weight {
        let Self { step, letter, node, .. } = self;
        let cause = letter.and_then(|letter| earlier.get(letter.cause?));
        let is_repeated =
            || earlier.iter().any(|it| it.step.move_number == step.move_number && it.step.remarks == step.remarks);
        match step.verb {
            _ if node.is_none() && matches!(step.place, Place::Node(_)) => Weight::None,
            Verb::Wait => Weight::Move,
            // Each of these moves is several steps.
            Verb::Cut | Verb::Heal | Verb::SetAhead | Verb::SetBack if !step.is_move => Weight::None,
            _ if step.is_move => Weight::Move,
            // To reach the server that the learner has picked, a request is lost and repeated within one move.
            Verb::Drop if letter.is_some_and(|it| it.from.is_client()) && !step.is_move => Weight::None,
            _ if self.change.is_some() || step.is_answer && letter.is_some() => Weight::Change,
            _ if !step.remarks.is_empty() && is_repeated() => Weight::Chatter,
            _ if self.remark(None).is_some_and(|remark| remark.is_refusal) => Weight::Change,
            _ if !step.remarks.is_empty() => Weight::Remark,
            _ if letter.is_none() => Weight::None,
            Verb::Deliver if cause.is_some_and(|cause| cause.weight >= Weight::Remark) => Weight::Reply,
            _ => Weight::Chatter,
        }
    }

    /// Of the way to a level's position, only what has lasting effects is told.
    fn weight_in_backstory(&self, earlier: &[Self]) -> Weight {
        let cause = self.letter.filter(|letter| letter.to.is_client()).and_then(|letter| earlier.get(letter.cause?));
        match self.step.verb {
            _ if self.change.is_some() => Weight::Remark,
            Verb::Cut | Verb::Heal if self.step.is_move => Weight::Remark,
            _ if self.node.is_none() => Weight::None,
            Verb::Crash | Verb::Interrupt | Verb::Restart | Verb::Wipe | Verb::Freeze | Verb::Thaw => Weight::Remark,
            Verb::Deliver if !self.step.remarks.is_empty() => Weight::Reply,
            Verb::Deliver if cause.is_some_and(|cause| cause.weight >= Weight::Reply) => Weight::Reply,
            Verb::Request | Verb::Timeout if self.step.is_move => Weight::Reply,
            _ => Weight::None,
        }
    }

    /// The most telling thing that's said: about this rule, or else a refusal, or else what has the most facts.
    pub fn remark(&self, rule: Option<&str>) -> Option<&'a Remark> {
        self.step
            .remarks
            .iter()
            .max_by_key(|remark| (Some(&*remark.rule) == rule, remark.is_refusal, remark.words.args.len()))
    }
}

fn change<'a>(before: &Table, after: &'a Table, node: NodeId) -> Option<Change<'a>> {
    if let Some((old, new)) = before.people.iter().zip(&after.people).find(|(_, it)| it.node == node) {
        let prize = new.prize.as_ref().filter(|new| old.prize.as_ref().is_none_or(|old| !is_same(old, new)));
        return prize.map(Change::Prize).or(differ(&old.exhibits, &new.exhibits).then_some(Change::Other));
    }
    let (old, new) = before.columns.iter().zip(&after.columns).find(|(_, it)| it.node == node)?;
    // A table only has the last rows of a long log, so a row is known by its head.
    let old_cell = |row: usize| {
        let is_it =
            |it: &quorum_game::table::Row| (&it.title, it.number) == (&after.rows[row].title, after.rows[row].number);
        old.cells.get(before.rows.iter().position(is_it)?)
    };
    let cells = || new.cells.iter().enumerate().take(after.rows.len());
    let written = cells().find_map(|(row, cell)| {
        let (old, token) = (old_cell(row).and_then(|old| old.token.as_ref()), cell.token.as_ref()?);
        old.is_none_or(|old| !is_same(old, token)).then_some(Change::Cell(token, old.is_some()))
    });
    let is_decided = cells().any(|(row, cell)| cell.is_final && old_cell(row).is_none_or(|old| !old.is_final));
    let crown = (new.is_leader && !old.is_leader).then_some(Change::Crown);
    let is_other = differ(&old.exhibits, &new.exhibits) || old.is_leader != new.is_leader;
    crown.or(written).or(is_decided.then_some(Change::Decision)).or(is_other.then_some(Change::Other))
}

/// A lease that runs down is no change.
fn is_same(one: &Token, other: &Token) -> bool {
    (&one.thing, &one.words, one.era) == (&other.thing, &other.words, other.era)
}

fn differ(old: &[Exhibit], new: &[Exhibit]) -> bool {
    let differs = |pair: (&Exhibit, &Exhibit)| match pair {
        (Exhibit::Key { holder: old, .. }, Exhibit::Key { holder: new, .. }) => old != new,
        (old, new) => old != new,
    };
    old.iter().zip(new).any(differs)
}
