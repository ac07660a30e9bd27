//! Measures the linearizability check on key-value histories.
//!
//! The histories are generated, and similar to those in porcupine's tests. They have ten keys. Half of the calls are
//! reads, and the rest are short appends and occasional puts. Only a few clients are fast at any time, so the other
//! clients' calls stay pending for a long time.

use quorum_checker::linear::{History, KeyValue, Operation, Verdict, check, verdict};
use quorum_kernel::operation::{KeyValueAnswer, KeyValueCall, KeyValueVerb};

use crate::clock;

type Op = Operation<KeyValueCall, KeyValueAnswer>;

/// The number of keys.
const KEYS: usize = 10;
/// How many times each history is checked. The fastest round counts.
const ROUNDS: usize = 15;
/// A step limit that no check reaches.
const STEPS_MAX: u64 = 1_000_000_000;

/// The parameters of a generated history.
#[derive(Clone, Copy, Debug)]
pub struct Shape {
    /// The number of clients.
    pub clients: usize,
    /// The total number of calls.
    pub operations: usize,
    /// The error to put into the answers.
    pub flaw: Flaw,
}

/// Why a history isn't linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flaw {
    /// It is linearizable.
    None,
    /// One read misses an update.
    LostUpdate,
    /// In the second half, a tenth of the reads come from a replica that lags behind. Many keys then have no order, and
    /// for some of them, proving that takes very long.
    StaleReads,
}

/// Measures how long it takes to check a history of this shape. Returns the median and the maximum over seven seeds, in
/// milliseconds.
pub fn milliseconds(shape: Shape) -> (f64, f64) {
    let seeds = (1..8).map(|seed| {
        let history = generate(shape, seed);
        let expected = if shape.flaw == Flaw::None { Verdict::Linearizable } else { Verdict::Not };
        let round = |_| {
            let start = clock::now();
            let found = check::<KeyValue>(&history, STEPS_MAX);
            let spent = clock::now() - start;
            assert_eq!(verdict(&found), expected, "{shape:?}, seed {seed}");
            spent * 1_000.0
        };
        (0..ROUNDS).map(round).fold(f64::INFINITY, f64::min)
    });
    let mut seeds: Vec<f64> = seeds.collect();
    seeds.sort_by(f64::total_cmp);
    (seeds[seeds.len() / 2], seeds[seeds.len() - 1])
}

/// A client's pending call.
struct PendingCall {
    operation: usize,
    /// The store's answer, once the call has been executed.
    answer: Option<KeyValueAnswer>,
}

/// Generates a history of this shape.
fn generate(shape: Shape, seed: u64) -> History<KeyValueCall, KeyValueAnswer> {
    let mut rng = Rng(seed);
    let mut store = vec![String::new(); KEYS];
    let mut open: Vec<Option<PendingCall>> = (0..shape.clients).map(|_| None).collect();
    let mut counts = vec![0_usize; shape.clients];
    let mut operations: Vec<Op> = Vec::new();
    let mut hot = 0;
    let mut replica = store.clone();
    for now in 0.. {
        let all_called = operations.len() == shape.operations;
        if all_called && open.iter().all(Option::is_none) {
            break;
        }
        if rng.below(20) == 0 {
            hot = rng.below(shape.clients);
        }
        if shape.flaw == Flaw::StaleReads && rng.below(100) == 0 {
            replica.clone_from(&store);
        }
        let client = if rng.below(2) == 0 { hot } else { rng.below(shape.clients) };
        match &mut open[client] {
            None if all_called => {}
            None => {
                let piece = format!("x {client} {} y", counts[client]);
                counts[client] += 1;
                open[client] = Some(PendingCall { operation: operations.len(), answer: None });
                let request = rng.request(piece);
                operations.push(Op { client: client.to_string(), call: now, request, reply: None });
            }
            Some(PendingCall { operation, answer: answer @ None }) => {
                let request = &operations[*operation].request;
                let may_be_stale = shape.flaw == Flaw::StaleReads && *operation > shape.operations / 2;
                let is_stale = may_be_stale && request.verb == KeyValueVerb::Get && rng.below(10) == 0;
                *answer = Some(execute(if is_stale { &mut replica } else { &mut store }, request));
            }
            Some(PendingCall { operation, answer: Some(answer) }) => {
                operations[*operation].reply = Some((now, answer.clone()));
                open[client] = None;
            }
        }
    }
    if shape.flaw == Flaw::LostUpdate {
        lose_update(&mut operations, &mut rng);
    }
    History::new(operations).expect("each client makes one call at a time")
}

fn execute(store: &mut [String], KeyValueCall { key, verb }: &KeyValueCall) -> KeyValueAnswer {
    let value = &mut store[key.parse::<usize>().expect("keys are numbers")];
    match verb {
        // A key that was never set has no value.
        KeyValueVerb::Get => {
            return KeyValueAnswer::Value((!value.is_empty()).then(|| value.as_str().into()));
        }
        KeyValueVerb::Put(new) => *value = new.to_string(),
        KeyValueVerb::Append(end) => value.push_str(end),
        other => unreachable!("{other:?} is never generated"),
    }
    KeyValueAnswer::Done
}

/// Removes a piece from the middle of one read's answer, as if an update were lost.
fn lose_update(operations: &mut [Op], rng: &mut Rng) {
    loop {
        let at = operations.len() / 2 + rng.below(operations.len() / 2);
        let Some((_, KeyValueAnswer::Value(Some(value)))) = &mut operations[at].reply else { continue };
        let pieces: Vec<&str> = value.split_inclusive('y').collect();
        if pieces.len() > 3 {
            let middle = pieces.len() / 2;
            *value = [&pieces[..middle], &pieces[middle + 1..]].concat().concat().into();
            return;
        }
    }
}

/// A SplitMix64 random number generator.
struct Rng(u64);

impl Rng {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        ((z ^ (z >> 31)) % bound as u64) as usize
    }

    fn request(&mut self, piece: String) -> KeyValueCall {
        let key = self.below(KEYS).to_string().into();
        let verb = match self.below(20) {
            0..10 => KeyValueVerb::Get,
            10..19 => KeyValueVerb::Append(piece.into()),
            _ => KeyValueVerb::Put(piece.into()),
        };
        KeyValueCall { key, verb }
    }
}
