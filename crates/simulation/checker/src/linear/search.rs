//! Searches for an order of operations that explains a history.

use super::{
    History, Model, Operation,
    history::grouped,
    memory::{Memory, Set},
};
use quorum_kernel::CompactSort;

/// The maximum memory for all searches together, in bytes.
const BYTES_MAX: usize = 1 << 30;

/// The result for one part of a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// The part of the machine, such as a key.
    pub name: String,
    /// Whether its operations have a valid order.
    pub found: PartVerdict,
}

/// Whether the operations on one part of the machine have a valid order. Operations are given by their index in the
/// history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PartVerdict {
    /// An order in which one machine could have executed them. Operations that never returned are only included if
    /// others need them.
    Order(Vec<usize>),
    /// There's no valid order.
    OrderConflict(OrderConflict),
    /// The search took too many steps or too much memory, or another part already settled the verdict.
    Undecided,
}

impl PartVerdict {
    /// Replaces the index `n` of each operation with `places[n]`.
    pub fn renumber(&mut self, places: &[usize]) {
        let rename = |order: &mut Vec<usize>| order.iter_mut().for_each(|at| *at = places[*at]);
        match self {
            PartVerdict::Order(order) => rename(order),
            PartVerdict::OrderConflict(OrderConflict { breaks, longest, stuck }) => {
                *breaks = places[*breaks];
                rename(longest);
                rename(stuck);
            }
            PartVerdict::Undecided => {}
        }
    }
}

/// Why there's no valid order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OrderConflict {
    /// The operation whose return left no valid order. It's the first such operation, unless
    /// that would take much longer to find than the verdict.
    pub breaks: usize,
    /// The longest valid order of some of this part's operations.
    pub longest: Vec<usize>,
    /// The operations that could come next, none of which fits. Each of them was called before the first of them
    /// returned.
    pub stuck: Vec<usize>,
}

/// The result for all parts together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// One machine could have executed the whole history.
    Linearizable,
    /// At least one part has no valid order.
    Not,
    /// At least one part is undecided, and the others have a valid order.
    Undecided,
}

/// Combines the results of all parts. Parts can be checked separately: a history is linearizable if each part is
/// (Herlihy and Wing 1990, theorem 1).
pub fn verdict(parts: &[Part]) -> Verdict {
    let any = |is: fn(&PartVerdict) -> bool| parts.iter().any(|part| is(&part.found));
    if any(|found| matches!(found, PartVerdict::OrderConflict(_))) {
        Verdict::Not
    } else if any(|found| matches!(found, PartVerdict::Undecided)) {
        Verdict::Undecided
    } else {
        Verdict::Linearizable
    }
}

/// The maximum number of steps for each part in the first round.
const FIRST_STEPS: u64 = 12_500;
/// After each round, the maximum number of steps is multiplied by this.
const MORE_STEPS: u64 = 8;
/// Each part can use this many steps, even if another part has no order and already settles the verdict.
const STEPS_FOR_ALL: u64 = FIRST_STEPS * MORE_STEPS;

/// Looks for an order in which one machine could have executed all of a history, part by part, by name. Gives up on a part
/// after trying about `steps_max` operations.
///
/// The parts take turns, because a single one without an order decides the verdict. Once there is one, parts that would
/// take much longer stay undecided.
pub fn check<M: Model>(history: &History<M::Call, M::Answer>, steps_max: u64) -> Vec<Part> {
    check_parts::<M>(history.start.as_ref(), history.operations.len(), steps_max, &|at| {
        let Operation { call, request, reply, .. } = &history.operations[at];
        Some((*call, request, reply.as_ref().map(|(returned, answer)| (*returned, answer))))
    })
}

/// Returns an operation by its index: the time of its call, its request, and its reply. `None` if it's for another model.
type Operations<'a, M> =
    &'a dyn Fn(usize) -> Option<(u64, &'a <M as Model>::Call, Option<(u64, &'a <M as Model>::Answer)>)>;

/// Does the work of [`check`], without a copy of the operations. Each part begins by executing `start`.
pub fn check_parts<M: Model>(
    start: Option<&M::Call>,
    count: usize,
    steps_max: u64,
    operations: Operations<'_, M>,
) -> Vec<Part> {
    let members = grouped(count, &|at| Some(M::part(operations(at)?.1)));
    let undecided = |name: &&str| Part { name: (*name).to_owned(), found: PartVerdict::Undecided };
    let mut parts: Vec<Part> = members.keys().map(undecided).collect();
    let mut searches: Vec<(usize, Search<M>)> =
        members.values().map(|members| Search::new(start, operations, members, u64::MAX)).enumerate().collect();
    let (mut spent, mut steps) = (0, FIRST_STEPS.min(steps_max));
    while !searches.is_empty() {
        let bytes_max = BYTES_MAX / searches.len();
        searches.retain_mut(|(part, search)| {
            parts[*part].found = search.run(steps - spent, bytes_max);
            parts[*part].found == PartVerdict::Undecided
        });
        if steps == steps_max || (steps >= STEPS_FOR_ALL && verdict(&parts) == Verdict::Not) {
            break;
        }
        (spent, steps) = (steps, steps.saturating_mul(MORE_STEPS).min(steps_max));
    }
    drop(searches);
    for (part, members) in parts.iter_mut().zip(members.values()) {
        if let PartVerdict::OrderConflict(order_conflict) = &mut part.found {
            order_conflict.breaks = first_break::<M>(start, operations, members, order_conflict.breaks, steps);
        }
    }
    parts
}

/// The first operation whose return left no valid order, given any operation whose return did.
///
/// The search for the verdict knew all answers. At an earlier moment, operations that hadn't returned yet could still
/// have got an answer for which there's an order. Once there's no order, there never is one again, so a binary search
/// finds the moment. If `steps` aren't enough to decide, the result can be a later operation than the first.
fn first_break<M: Model>(
    start: Option<&M::Call>,
    operations: Operations<'_, M>,
    members: &[usize],
    breaks: usize,
    steps: u64,
) -> usize {
    let returned = |member: &usize| Some((operations(*member)?.2?.0, *member));
    let mut returns: Vec<(u64, usize)> = members.iter().filter_map(returned).collect();
    returns.compact_sort();
    let given = returns.partition_point(|other| Some(*other) < returned(&breaks));
    let has_order = |moment| {
        let found = Search::<M>::new(start, operations, members, moment).run(steps, BYTES_MAX);
        !matches!(found, PartVerdict::OrderConflict(_))
    };
    // Usually it's the given one.
    if !has_order(returns[given].0) {
        return breaks;
    }
    let after = returns[given..].partition_point(|(moment, _)| has_order(*moment));
    returns.get(given + after).map_or(breaks, |(_, member)| *member)
}

/// An entry of the list that the search goes through: the call of an operation, or its return.
#[derive(Clone, Copy, Debug)]
struct Entry {
    /// The operation's index in this part.
    operation: usize,
    is_call: bool,
    /// For a call, the entry of its return, or [`END`] if it never returned.
    pair: usize,
    before: usize,
    after: usize,
}

/// A call that has been placed in the order.
struct PlacedCall {
    call: usize,
    /// The state before it.
    state: u32,
}

/// A point where the search couldn't continue.
struct DeadEnd {
    /// The entry of an operation that returns without having been placed.
    at: usize,
    order: Vec<usize>,
    stuck: Vec<usize>,
}

struct Search<M: Model> {
    model: M,
    /// The operations of this part, by their indexes in the history.
    members: Vec<usize>,
    steps: Vec<M::Step>,
    /// Whether each of them never changes the state ([`Model::is_quiet`]).
    quiet: Vec<bool>,
    /// The number of steps left in this round.
    left: u64,
    /// The number of operations that returned and still have to be placed.
    to_place: usize,
    /// Calls and returns in the order of time, as a linked list. Placed operations are removed from it, and put back
    /// when the search goes back. Entry 0 is the head. Operations that never returned have no return in the list.
    entries: Vec<Entry>,
    /// The next entry to try, or the head if the search hasn't started.
    at: usize,
    state: u32,
    placed: Vec<PlacedCall>,
    set: Set,
    tried: Memory,
    /// The latest return at which the search couldn't continue.
    breaks: usize,
    longest: Option<DeadEnd>,
    /// How many placed calls are still the same as in `longest`.
    unchanged: usize,
}

/// The head of the list, which isn't an event.
const HEAD: usize = 0;
/// Means that there's no entry, such as after the end of the list.
const END: usize = usize::MAX;

impl<M: Model> Search<M> {
    /// Creates a search for an order of a part's operations, with only what had happened by `moment`.
    fn new(start: Option<&M::Call>, operations: Operations<'_, M>, members: &[usize], moment: u64) -> Self {
        let (all, mut members) = (members, Vec::new());
        let mut model = M::default();
        let state = start.map_or(0, |start| {
            let step = model.read(start, None);
            model.step(0, &step).expect("a call without an answer fits in any state")
        });
        let mut steps = Vec::new();
        // If a return and a call have the same time, the call comes first. The two then overlap, which allows more
        // orders.
        let mut events: Vec<(u64, bool, usize)> = Vec::new();
        for member in all {
            let Some((call, request, reply)) = operations(*member).filter(|(call, ..)| *call <= moment) else {
                continue;
            };
            let (operation, reply) = (members.len(), reply.filter(|(returned, _)| *returned <= moment));
            members.push(*member);
            steps.push(model.read(request, reply.map(|(_, answer)| answer)));
            events.push((call, false, operation));
            events.extend(reply.map(|(returned, _)| (returned, true, operation)));
        }
        events.sort_unstable();
        let set = Set::new(members.len());
        Self {
            model,
            quiet: steps.iter().map(M::is_quiet).collect(),
            steps,
            left: 0,
            to_place: events.len() - members.len(),
            entries: linked_list(&events, members.len()),
            members,
            at: HEAD,
            state,
            placed: Vec::new(),
            tried: Memory::default(),
            set,
            breaks: 0,
            longest: None,
            unchanged: 0,
        }
    }

    /// Continues the search for at most `steps` more steps, and while it uses at most `bytes_max` bytes.
    fn run(&mut self, steps: u64, bytes_max: usize) -> PartVerdict {
        self.left = steps;
        if self.at == HEAD && steps > 0 {
            self.place_quiet();
            self.at = self.first();
        }
        while self.to_place > 0 {
            if self.left == 0 || self.tried.bytes() > bytes_max {
                return PartVerdict::Undecided;
            }
            let entry = self.entries[self.at];
            if entry.is_call {
                self.at = if self.advance(self.at) { self.first() } else { entry.after };
                continue;
            }
            self.dead_end(self.at);
            match self.go_back() {
                Some(next) => self.at = next,
                None => return self.order_conflict(),
            }
        }
        PartVerdict::Order(self.order_from(0))
    }

    /// Places a call that can change the state, and the quiet operations that fit after it. Returns `false` if the call
    /// doesn't fit, or if it leads to something that was already tried.
    fn advance(&mut self, call: usize) -> bool {
        let operation = self.entries[call].operation;
        if self.quiet[operation] {
            // If it fit here, `place_quiet` would have placed it.
            return false;
        }
        self.left -= 1;
        let Some(next) = self.model.step(self.state, &self.steps[operation]) else { return false };
        self.place(call, next);
        if !self.tried.insert(&self.set, next) {
            self.unplace();
            return false;
        }
        self.place_quiet();
        true
    }

    /// Places all quiet operations that fit here. They don't change the state, so every order that continues from here
    /// also works with them in this place. There's no need to try them later, or to try anything else here.
    fn place_quiet(&mut self) {
        let mut at = self.first();
        while at != END && self.entries[at].is_call && self.to_place > 0 {
            let Entry { operation, before, after, .. } = self.entries[at];
            let fits = self.quiet[operation] && self.model.step(self.state, &self.steps[operation]).is_some();
            self.left = self.left.saturating_sub(self.quiet[operation].into());
            at = if fits {
                self.place(at, self.state);
                // Its return has also been removed from the list, and may have been the next entry.
                self.entries[before].after
            } else {
                after
            };
        }
    }

    fn first(&self) -> usize {
        self.entries[HEAD].after
    }

    fn place(&mut self, call: usize, next: u32) {
        let Entry { operation, pair, .. } = self.entries[call];
        self.placed.push(PlacedCall { call, state: core::mem::replace(&mut self.state, next) });
        self.set.insert(operation);
        self.to_place -= usize::from(pair != END);
        self.unlink(call);
    }

    /// Removes the operation that was placed last, and returns its call. Returns `None` if nothing is placed.
    fn unplace(&mut self) -> Option<usize> {
        let PlacedCall { call, state } = self.placed.pop()?;
        let Entry { operation, pair, .. } = self.entries[call];
        (self.state, self.unchanged) = (state, self.unchanged.min(self.placed.len()));
        self.set.remove(operation);
        self.to_place += usize::from(pair != END);
        self.relink(call);
        Some(call)
    }

    /// Goes back to before the last operation that could change the state, and returns the entry to try instead.
    fn go_back(&mut self) -> Option<usize> {
        loop {
            let call = self.unplace()?;
            if !self.quiet[self.entries[call].operation] {
                return Some(self.entries[call].after);
            }
        }
    }

    /// Records that the operation that returns at `at` hasn't been placed, so the current order can't be continued.
    fn dead_end(&mut self, at: usize) {
        self.breaks = self.breaks.max(at);
        if self.longest.as_ref().is_none_or(|longest| (longest.order.len(), longest.at) < (self.placed.len(), at)) {
            // Copying the whole order each time would take quadratic time.
            let mut order = self.longest.take().map(|longest| longest.order).unwrap_or_default();
            order.truncate(self.unchanged);
            order.extend(self.order_from(self.unchanged));
            (self.longest, self.unchanged) = (Some(DeadEnd { at, order, stuck: self.waiting(at) }), self.placed.len());
        }
    }

    fn order_conflict(&mut self) -> PartVerdict {
        let DeadEnd { order, stuck, .. } = self.longest.take().expect("a search goes back from a dead end only");
        PartVerdict::OrderConflict(OrderConflict {
            breaks: self.members[self.entries[self.breaks].operation],
            longest: order,
            stuck,
        })
    }

    /// The placed operations, in order, without the first few.
    fn order_from(&self, first: usize) -> Vec<usize> {
        self.placed[first..].iter().map(|placed| self.members[self.entries[placed.call].operation]).collect()
    }

    /// The operations that were called before the entry `end` and haven't been placed.
    fn waiting(&self, end: usize) -> Vec<usize> {
        let after = |at: &usize| Some(self.entries[*at].after);
        let waiting = core::iter::successors(Some(self.first()), after).take_while(|at| *at != end);
        waiting.map(|at| self.members[self.entries[at].operation]).collect()
    }

    /// Removes a call and its return from the list.
    fn unlink(&mut self, call: usize) {
        for at in [call, self.entries[call].pair] {
            if at == END {
                continue;
            }
            let Entry { before, after, .. } = self.entries[at];
            self.entries[before].after = after;
            if after != END {
                self.entries[after].before = before;
            }
        }
    }

    /// Puts a call and its return back where they were.
    fn relink(&mut self, call: usize) {
        for at in [self.entries[call].pair, call] {
            if at == END {
                continue;
            }
            let Entry { before, after, .. } = self.entries[at];
            self.entries[before].after = at;
            if after != END {
                self.entries[after].before = at;
            }
        }
    }
}

/// Creates the linked list of calls and returns from events in the order of time.
fn linked_list(events: &[(u64, bool, usize)], operations: usize) -> Vec<Entry> {
    let mut entries = vec![Entry { operation: 0, is_call: false, pair: END, before: END, after: END }];
    let mut calls = vec![END; operations];
    for (_, returns, operation) in events {
        let at = entries.len();
        entries[at - 1].after = at;
        entries.push(Entry { operation: *operation, is_call: !returns, pair: END, before: at - 1, after: END });
        if *returns {
            entries[calls[*operation]].pair = at;
        } else {
            calls[*operation] = at;
        }
    }
    entries
}
