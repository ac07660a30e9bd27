//! A run on the board as a sequence diagram, with only the events that matter.

use quorum_game::{
    frame::{Place, Verb},
    table::{Remark, Table},
    trace::{SentLetter, Trace, TraceStep},
};
use quorum_kernel::{NodeId, Text};

use quorum_text::{own_name, say};

/// Why an event matters, from the least reason to the greatest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    /// It has sent a letter that matters.
    Cause,
    /// It shows on the board, or is a reply.
    Change,
    /// A node comments on it.
    Remark,
    /// It's a move, a refusal, a person's answer, or about the rule under attack.
    Decision,
}

/// A diagram has a lane for each person and server, and a row for each event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sequence {
    /// The people who take part, and then the servers.
    pub lanes: Vec<NodeId>,
    /// The events, in order.
    pub rows: Vec<SequenceRow>,
    /// The index of the row in which the damage is done. In a win without damage, it's the last one.
    pub fatal: Option<usize>,
    /// Whether some of the letters that lead from one row to another are left out.
    pub is_abridged: bool,
    /// The board before the first row.
    pub before: Table,
    /// The board after the last one.
    pub after: Table,
}

/// A letter as its paper writes it: `Accept(2, pizza)`.
pub fn formal_name(SentLetter { wording, .. }: &SentLetter) -> String {
    let (kind, era) = (say(&wording.formal), wording.era.map(|era| era.to_string()));
    // A command such as `OK` carries no value, only a picture.
    let values = wording.things.iter().filter(|_| kind.chars().any(char::is_lowercase)).filter_map(|id| own_name(id));
    let arguments = Vec::from_iter(era.into_iter().chain(values));
    if arguments.is_empty() || kind.contains(['(', ' ']) { kind } else { format!("{kind}({})", arguments.join(", ")) }
}

/// One event of a diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SequenceRow {
    /// The index of its first step in the trace.
    pub step: usize,
    /// What happens.
    pub verb: Verb,
    /// Where it happens.
    pub place: Place,
    /// The letter that arrives, or is lost.
    pub letter: Option<SentLetter>,
    /// Whether that letter answers one that its sender has refused.
    pub is_refusal: bool,
    /// If something has overtaken the letter: how many rows came before it was sent.
    pub waits_since: Option<usize>,
    /// For a request: the sentence that says which button was pressed.
    pub request: Option<Text>,
    /// How often it happens in a row, as a retry or a clock's tick does.
    pub count: usize,
    /// The last thing that a node says about it.
    pub remark: Option<Remark>,
}

impl Sequence {
    /// A win, up to its damage. If it has more than `rows_max` rows, the least important events are left out. What a node
    /// says about `rule` always stays.
    pub fn of_attack(trace: &Trace, rule: Option<&str>, rows_max: usize) -> Self {
        let (fatal, weights) = (fatal_step(trace), weights(trace, rule));
        // After the damage, only the learner's own moves still belong to the story.
        let is_told = |index: usize| fatal.is_none_or(|fatal| index <= fatal) || trace.steps[index].is_move;
        let with = |least: Weight| {
            let is_kept = |index: usize| Some(index) == fatal || is_told(index) && weights[index] >= Some(least);
            let kept = Vec::from_iter((0..weights.len()).map(is_kept));
            let mut sequence = Self { is_abridged: least > Weight::Cause, ..Self::new(trace, &kept, fatal) };
            if fatal.is_none() {
                sequence.cut_off_repeats();
                sequence.fatal = sequence.rows.len().checked_sub(1);
            }
            sequence
        };
        let mut details = [Weight::Cause, Weight::Change, Weight::Remark].into_iter().map(with);
        details.find(|it| it.rows.len() <= rows_max).unwrap_or_else(|| with(Weight::Decision))
    }

    /// An operation with every letter that arrives, so that a reader can count them.
    pub fn of_operation(trace: &Trace) -> Self {
        let arrives = |index: usize| index >= trace.start && trace.steps[index].verb == Verb::Deliver;
        let is_kept = |(index, weight): (usize, Option<Weight>)| weight.is_some() || arrives(index);
        Self::new(trace, &Vec::from_iter(weights(trace, None).into_iter().enumerate().map(is_kept)), None)
    }

    /// A cluster that's stuck can try the same thing again and again.
    fn cut_off_repeats(&mut self) {
        let repeats = |rows: &[SequenceRow], length: usize| {
            let (before, last) = rows[rows.len() - 2 * length..].split_at(length);
            before.iter().zip(last).all(|(row, again)| row.is_repeated_by(again))
        };
        while let Some(length) = (2..=self.rows.len() / 2).find(|length| repeats(&self.rows, *length)) {
            self.rows.truncate(self.rows.len() - length);
            self.is_abridged = true;
        }
    }

    fn new(trace: &Trace, kept: &[bool], fatal: Option<usize>) -> Self {
        // Each row, with the index of its step.
        let mut rows = Vec::<(usize, SequenceRow)>::new();
        // For each step, how many rows there are once it has happened.
        let mut heights = vec![0; trace.steps.len()];
        for (index, step) in trace.steps.iter().enumerate() {
            let mut row = SequenceRow::of(trace, index);
            // A person's letter to their own agent, and a timer that expires without a word, have no row of their own.
            // Neither do the other timers of a node that has just timed out.
            let is_same_timeout = |(first, _): &(usize, SequenceRow)| {
                trace.steps[*first..index].iter().all(|other| other.verb == Verb::Timeout && other.place == step.place)
            };
            let is_unseen = step.verb == Verb::Deliver && row.letter.as_ref().is_none_or(SentLetter::is_private)
                || step.verb == Verb::Timeout
                    && !step.is_move
                    && (row.remark.is_none() || rows.last().is_some_and(is_same_timeout));
            match rows.last_mut() {
                Some((_, last)) if kept[index] && is_unseen => last.remark = row.remark.or(last.remark.take()),
                _ if kept[index] && !is_unseen => {
                    let sent = row.letter.as_ref().map(|letter| letter.cause.map_or(0, |cause| heights[cause]));
                    let is_overtaken = |sent: &usize| {
                        rows.iter().skip(*sent).any(|(other, _)| overtakes(trace, &trace.steps[*other], step))
                    };
                    row.waits_since = sent.filter(is_overtaken);
                    match rows.last_mut().filter(|(_, last)| last.is_repeated_by(&row)) {
                        Some((own, last)) => (*own, last.count) = (index, last.count + 1),
                        None => rows.push((index, row)),
                    }
                }
                _ => {}
            }
            heights[index] = rows.len();
        }
        let (rows, after) = (Vec::from_iter(rows.into_iter().map(|(_, row)| row)), last_table(trace).clone());
        let (lanes, fatal) = (lanes(&rows, &after), fatal.and_then(|step| heights[step].checked_sub(1)));
        Self { lanes, rows, fatal, is_abridged: false, before: trace.table_after(trace.start).clone(), after }
    }
}

impl SequenceRow {
    fn of(trace: &Trace, index: usize) -> Self {
        let step = &trace.steps[index];
        let refusal = |step: &TraceStep| step.remarks.iter().rfind(|remark| remark.is_refusal).cloned();
        let asked = asker(trace, step).map(|asked| &trace.steps[asked]);
        let mut letter = step.letter.map(|letter| trace.letters[letter].clone());
        // In a run with only one term or view, that number could be mistaken for another one.
        if let Some(letter) = letter.as_mut().filter(|_| trace.letters.iter().all(|it| it.wording.era <= Some(1))) {
            letter.wording.era = None;
        }
        Self {
            step: index,
            verb: step.verb,
            place: step.place.clone(),
            letter,
            is_refusal: asked.is_some_and(|asked| refusal(asked).is_some() && asker(trace, asked).is_none()),
            waits_since: None,
            request: step.request.clone(),
            count: 1,
            remark: refusal(step).or_else(|| step.remarks.last().cloned()),
        }
    }

    /// The node at which it happens, if there's just one.
    pub fn node(&self) -> Option<NodeId> {
        if let Place::Node(node) = self.place { Some(node) } else { None }
    }

    /// Whether the same happens to two letters of one broadcast.
    pub fn is_sibling_of(&self, other: &Self) -> bool {
        let letters = self.letter.as_ref().zip(other.letter.as_ref());
        self.verb == other.verb
            && letters.is_some_and(|(a, b)| (a.from, &a.wording) == (b.from, &b.wording) && a.to != b.to)
    }

    fn is_repeated_by(&self, next: &Self) -> bool {
        let letter = |row: &Self| row.letter.as_ref().map(|letter| (letter.from, letter.wording.clone()));
        (self.verb, &self.place, letter(self), &self.request) == (next.verb, &next.place, letter(next), &next.request)
            && self.remark == next.remark
            && next.waits_since.is_none()
    }
}

fn last_table(trace: &Trace) -> &Table {
    trace.steps.iter().rev().find_map(|step| step.table.as_ref()).unwrap_or(trace.table_after(trace.start))
}

/// If a step's letter is a reply: the index of the step in which the letter that it answers has arrived.
fn asker(trace: &Trace, step: &TraceStep) -> Option<usize> {
    let reply = &trace.letters[step.letter?];
    reply.cause.filter(|cause| trace.steps[*cause].letter.is_some_and(|asked| trace.letters[asked].from == reply.to))
}

/// The step that sets off the alarm with which the run ends.
fn fatal_step(trace: &Trace) -> Option<usize> {
    let alarm = last_table(trace).alarm.as_ref()?;
    trace.steps.iter().position(|step| step.table.as_ref().is_some_and(|table| table.alarm.as_ref() == Some(alarm)))
}

/// A person only has a lane if they take part, or hold something.
fn lanes(rows: &[SequenceRow], table: &Table) -> Vec<NodeId> {
    let mut named = Vec::new();
    for row in rows {
        named.extend(row.letter.iter().map(|letter| letter.from));
        match row.place {
            Place::Node(node) => named.push(node),
            Place::Link(a, b) => named.extend([a, b]),
            Place::Letter(_) | Place::Network => {}
        }
    }
    let people = table.people.iter().filter(|it| it.prize.is_some() || named.contains(&it.node)).map(|it| it.node);
    let mut lanes = Vec::from_iter(people.chain(table.columns.iter().map(|column| column.node)));
    for node in named {
        if !lanes.contains(&node) {
            lanes.push(node);
        }
    }
    lanes
}

/// Whether an earlier event has come between a letter's departure and its arrival, so that the two can't be drawn as one
/// moment. A reply to another letter of the same broadcast doesn't count.
fn overtakes(trace: &Trace, other: &TraceStep, arrival: &TraceStep) -> bool {
    let letter_of = |step: &TraceStep| step.letter.map(|letter| &trace.letters[letter]);
    let Some(letter) = letter_of(arrival) else { return false };
    let answered = asker(trace, other).and_then(|asked| letter_of(&trace.steps[asked]));
    let is_reply = answered.is_some_and(|sibling| sibling.cause == letter.cause);
    [&arrival.place, &Place::Network].contains(&&other.place) || other.place == Place::Node(letter.from) && !is_reply
}

/// For each step, why it matters, if it does. As in `quorum_sim::Causes`, a delivery depends on the event that sent its letter.
fn weights(trace: &Trace, rule: Option<&str>) -> Vec<Option<Weight>> {
    let (steps, moves) = (&trace.steps, trace.start..trace.steps.len());
    let cause = |index: usize| trace.letters[steps[index].letter?].cause.filter(|cause| moves.contains(cause));
    let own = |index: usize| match moves.contains(&index) {
        true if is_retry(&steps[index], &steps[trace.start..index]) => Some(Weight::Cause),
        true => own_weight(&steps[index], rule),
        false => lasts(&steps[index], &steps[index + 1..trace.start]).then_some(Weight::Decision),
    };
    let mut weights = Vec::from_iter((0..steps.len()).map(own));
    for index in moves.clone().rev() {
        if let Some(cause) = cause(index).filter(|_| weights[index].is_some()) {
            weights[cause] = weights[cause].max(Some(Weight::Cause));
        }
    }
    // A reply that only adds to a count shows nowhere, but its receiver's next step depends on it.
    for index in moves.clone().filter(|index| steps[*index].verb == Verb::Deliver) {
        let acts_later =
            (index + 1..steps.len()).any(|it| weights[it].is_some() && steps[it].place == steps[index].place);
        let asked = asker(trace, &steps[index]).filter(|_| acts_later).and_then(|asked| weights[asked]);
        weights[index] = weights[index].max(asked.min(Some(Weight::Change)));
    }
    // To reach the server that the learner has picked, a person's request is lost and repeated within one move.
    for index in moves.filter(|index| steps[*index].verb == Verb::Request) {
        let is_detour = |at: &usize| {
            let is_lost = steps[*at].verb == Verb::Drop && !steps[*at].is_move;
            is_lost && steps.get(at + 1).is_some_and(|it| it.verb == Verb::Timeout && it.place == steps[index].place)
        };
        (index + 1..steps.len()).step_by(2).take_while(is_detour).for_each(|at| weights[at..=at + 1].fill(None));
    }
    weights
}

fn own_weight(step: &TraceStep, rule: Option<&str>) -> Option<Weight> {
    // Each of these moves is several steps.
    if !step.is_move && matches!(step.verb, Verb::SetAhead | Verb::SetBack | Verb::Cut | Verb::Heal) {
        return None;
    }
    let is_automatic = !step.is_move && matches!(step.verb, Verb::Deliver | Verb::Timeout | Verb::Drop | Verb::Wait);
    if !is_automatic || step.is_answer || step.remarks.iter().any(|it| it.is_refusal || Some(&*it.rule) == rule) {
        return Some(Weight::Decision);
    }
    (!step.remarks.is_empty()).then_some(Weight::Remark).or(step.table.as_ref().map(|_| Weight::Change))
}

/// Whether a step is a fault that none of the later ones repairs or repeats.
fn lasts(step: &TraceStep, later: &[TraceStep]) -> bool {
    let repair = match step.verb {
        Verb::Crash | Verb::Interrupt => Verb::Restart,
        Verb::Freeze => Verb::Thaw,
        Verb::Cut => Verb::Heal,
        _ => return false,
    };
    later.iter().all(|other| other.place != step.place || ![repair, step.verb].contains(&other.verb))
}

/// Whether a node refuses a letter that arrives by itself, in the same words as before.
fn is_retry(step: &TraceStep, earlier: &[TraceStep]) -> bool {
    let is_routine = step.verb == Verb::Deliver && !step.is_move && !step.remarks.is_empty();
    is_routine
        && step.remarks.iter().all(|it| it.is_refusal)
        && earlier.iter().any(|other| other.remarks == step.remarks)
}
