//! Linearizability: well-known examples, and 100,000 random histories compared with stateright's tester.

use quorum_checker::linear::{
    BadHistory, Counter, History, KeyValue, Lock, Model, Operation, OrderConflict, Part, PartVerdict, Verdict, check,
    verdict,
};
use quorum_kernel::operation::{CounterCall, KeyValueAnswer, KeyValueCall, KeyValueVerb, LockCall, LockVerb};
use stateright::semantics::{ConsistencyTester, LinearizabilityTester, register};

type Op = Operation<KeyValueCall, KeyValueAnswer>;

const STEPS: u64 = 1_000_000;

fn operation(client: &str, call: u64, key: &str, verb: KeyValueVerb, reply: Option<(u64, KeyValueAnswer)>) -> Op {
    Operation { client: client.to_owned(), call, request: KeyValueCall { key: key.into(), verb }, reply }
}

fn value(value: Option<&str>) -> KeyValueAnswer {
    KeyValueAnswer::Value(value.map(Into::into))
}

fn write(client: &str, call: u64, value: &str, returned: Option<u64>) -> Op {
    operation(client, call, "", KeyValueVerb::Put(value.into()), returned.map(|at| (at, KeyValueAnswer::Done)))
}

fn read(client: &str, call: u64, returned: u64, read: Option<&str>) -> Op {
    operation(client, call, "", KeyValueVerb::Get, Some((returned, value(read))))
}

fn cas(client: &str, call: u64, (old, new): (&str, &str), returned: Option<(u64, bool)>) -> Op {
    let verb = KeyValueVerb::Cas { old: old.into(), new: new.into() };
    operation(client, call, "", verb, returned.map(|(at, swapped)| (at, KeyValueAnswer::Swapped(swapped))))
}

fn check_all<M: Model>(operations: Vec<Operation<M::Call, M::Answer>>) -> Vec<Part> {
    check::<M>(&History::new(operations).expect("a history"), STEPS)
}

/// The result for a history on one key.
fn check_one(operations: Vec<Op>) -> PartVerdict {
    check_all::<KeyValue>(operations).remove(0).found
}

fn order(operations: Vec<Op>) -> Vec<usize> {
    match check_one(operations) {
        PartVerdict::Order(order) => order,
        other => panic!("{other:?}"),
    }
}

fn order_conflict(operations: Vec<Op>) -> OrderConflict {
    match check_one(operations) {
        PartVerdict::OrderConflict(order_conflict) => order_conflict,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_call_that_never_returned_may_have_happened_or_not() {
    let open = |value| vec![write("a", 0, "1", None), read("b", 5, 6, value)];
    assert_eq!(order(open(Some("1"))), [0, 1]);
    assert_eq!(order(open(None)), [1], "nothing needs the write");
    let twice = vec![write("a", 0, "1", None), read("b", 5, 6, Some("1")), read("b", 7, 8, None)];
    assert_eq!(order_conflict(twice), OrderConflict { breaks: 2, longest: vec![0, 1], stuck: vec![2] });
    // It can take effect after all others have returned, but only once.
    let late = vec![cas("a", 0, ("1", "2"), None), write("b", 1, "1", Some(2)), read("b", 3, 4, Some("2"))];
    assert_eq!(order(late), [1, 0, 2]);
    let again = vec![
        cas("a", 0, ("1", "2"), None),
        write("b", 1, "1", Some(2)),
        read("b", 3, 4, Some("2")),
        write("b", 5, "1", Some(6)),
        read("b", 7, 8, Some("2")),
    ];
    assert_eq!(order_conflict(again).breaks, 4);
    // If no call returned, there's nothing to explain.
    assert!(order(vec![write("a", 0, "1", None), cas("b", 0, ("1", "2"), None)]).is_empty());
}

/// The random histories below have neither.
#[test]
fn an_empty_string_is_a_value_and_an_answer_of_the_wrong_kind_is_not_linearizable() {
    let delete = operation("b", 2, "", KeyValueVerb::Delete, Some((3, KeyValueAnswer::Done)));
    assert_eq!(order_conflict(vec![write("a", 0, "1", Some(1)), delete, read("a", 4, 5, Some(""))]).breaks, 2);
    let nonsense = vec![operation("a", 0, "", KeyValueVerb::Get, Some((1, KeyValueAnswer::Swapped(true))))];
    assert_eq!(order_conflict(nonsense), OrderConflict { breaks: 0, longest: vec![], stuck: vec![0] });
}

/// A key that would take hours to check doesn't hold up the verdict.
#[test]
fn one_key_without_an_order_is_enough() {
    let done = |at| Some((at, KeyValueAnswer::Done));
    let pieces = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k", "l", "m", "n"];
    let append = |piece: &&str| operation(piece, 0, "hard", KeyValueVerb::Append((*piece).into()), done(10));
    let mut operations: Vec<Op> = pieces.iter().map(append).collect();
    operations.push(operation("reader", 11, "hard", KeyValueVerb::Get, Some((12, value(Some("none of them"))))));
    operations.push(operation("reader", 13, "stale", KeyValueVerb::Get, Some((14, value(Some("1"))))));
    let parts = check::<KeyValue>(&History::new(operations).expect("a history"), u64::MAX);
    assert_eq!((verdict(&parts), &parts[0].found), (Verdict::Not, &PartVerdict::Undecided));
    assert!(
        matches!(&parts[1].found, PartVerdict::OrderConflict(order_conflict) if order_conflict.breaks == 15),
        "{parts:?}"
    );
}

#[test]
fn a_counter_returns_the_sum_of_its_additions() {
    let add = |client: &str, call, add, reply: Option<(u64, Option<i64>)>| Operation {
        client: client.to_owned(),
        call,
        request: CounterCall { counter: "".into(), add },
        reply,
    };
    let history =
        |total| vec![add("a", 0, 2, Some((5, Some(2)))), add("b", 1, 3, None), add("c", 6, 0, Some((7, Some(total))))];
    for total in [2, 5] {
        assert_eq!(verdict(&check_all::<Counter>(history(total))), Verdict::Linearizable, "{total}");
    }
    assert_eq!(verdict(&check_all::<Counter>(history(3))), Verdict::Not);
    let silent = vec![add("a", 0, i64::MAX, Some((1, None))), add("a", 2, 1, Some((3, Some(i64::MIN))))];
    assert_eq!(verdict(&check_all::<Counter>(silent)), Verdict::Linearizable);
}

#[test]
fn a_lock_has_one_holder() {
    let lock_call = |who: &str, call, verb, reply| Operation {
        client: who.to_owned(),
        call,
        request: LockCall { lock: "".into(), who: who.into(), verb },
        reply,
    };
    let (acquire, release) = (LockVerb::Acquire, LockVerb::Release);
    let both = vec![lock_call("a", 0, acquire, Some((1, true))), lock_call("b", 2, acquire, Some((3, true)))];
    assert_eq!(verdict(&check_all::<Lock>(both)), Verdict::Not);
    let handover = |released| {
        vec![
            lock_call("a", 0, acquire, Some((1, true))),
            lock_call("b", 2, acquire, Some((3, false))),
            lock_call("a", 4, release, released),
            lock_call("b", 5, acquire, Some((6, true))),
            lock_call("a", 7, release, Some((8, false))),
        ]
    };
    // A release that never returned may have taken effect.
    for released in [Some((5, true)), None] {
        assert_eq!(verdict(&check_all::<Lock>(handover(released))), Verdict::Linearizable);
    }
    assert_eq!(verdict(&check_all::<Lock>(handover(Some((5, false))))), Verdict::Not);
}

#[test]
fn impossible_histories_are_rejected() {
    let backwards = vec![read("a", 5, 4, None)];
    assert_eq!(History::new(backwards), Err(BadHistory::ReturnsBeforeCall(0)));
    let overlapping = vec![read("a", 0, 4, None), read("a", 3, 6, None)];
    assert_eq!(History::new(overlapping), Err(BadHistory::Overlaps(0, 1)));
    let parts = check::<KeyValue>(&History::new(vec![read("a", 0, 1, None)]).expect("a history"), 0);
    assert_eq!((verdict(&parts), &parts[0].found), (Verdict::Undecided, &PartVerdict::Undecided));
}

/// Returns the next number of a SplitMix64 generator.
fn next(seed: &mut u64) -> u64 {
    *seed = seed.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let mut z = *seed;
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// A random history of a few clients on one register, and whether stateright's tester accepts it.
fn random(mut seed: u64) -> (Vec<Op>, bool) {
    let clients = 2 + next(&mut seed) % 3;
    let steps = 4 + next(&mut seed) % 10;
    let mut open: Vec<Option<usize>> = vec![None; clients as usize];
    let mut operations: Vec<Op> = Vec::new();
    let mut peer = LinearizabilityTester::new(register::Register('0'));
    for now in 0..steps {
        let client = (next(&mut seed) % clients) as usize;
        let value = char::from(b'0' + (next(&mut seed) % 3) as u8);
        match open[client].take() {
            None => {
                open[client] = Some(operations.len());
                let name = client.to_string();
                if next(&mut seed).is_multiple_of(2) {
                    operations.push(write(&name, now, &value.to_string(), None));
                    peer.on_invoke(client, register::RegisterOp::Write(value)).expect("one call at a time");
                } else {
                    operations.push(operation(&name, now, "", KeyValueVerb::Get, None));
                    peer.on_invoke(client, register::RegisterOp::Read).expect("one call at a time");
                }
            }
            Some(at) => {
                let (peer_reply, reply) = match operations[at].request.verb {
                    // For stateright, a register that was never written contains 0. Here, it contains nothing.
                    KeyValueVerb::Get if value == '0' => (register::RegisterRet::ReadOk(value), self::value(None)),
                    KeyValueVerb::Get => (register::RegisterRet::ReadOk(value), self::value(Some(&value.to_string()))),
                    _ => (register::RegisterRet::WriteOk, KeyValueAnswer::Done),
                };
                operations[at].reply = Some((now, reply));
                peer.on_return(client, peer_reply).expect("it was called");
            }
        }
    }
    // Writing 0 would have to write nothing here, which isn't possible. Return no history in that case.
    let writes_nothing = operations.iter().any(|op| op.request.verb == KeyValueVerb::Put("0".into()));
    (if writes_nothing { Vec::new() } else { operations }, peer.serialized_history().is_some())
}

#[test]
fn verdicts_match_stateright_on_random_histories() {
    let (mut compared, mut fit) = (0, 0);
    for seed in 0.. {
        let (operations, expected) = random(seed);
        if operations.is_empty() {
            continue;
        }
        let ours = verdict(&check_all::<KeyValue>(operations.clone())) == Verdict::Linearizable;
        assert_eq!(ours, expected, "seed {seed}: {operations:#?}");
        compared += 1;
        fit += u32::from(expected);
        if compared == 100_000 {
            break;
        }
    }
    assert!((10_000..90_000).contains(&fit), "too few histories of one kind: {fit} are linearizable");
}

/// A simple store with one key. Returns the answer to a call, and the value after it.
fn simple_store(value: Option<&str>, verb: &KeyValueVerb) -> (KeyValueAnswer, Option<String>) {
    let same = || value.map(str::to_owned);
    match verb {
        KeyValueVerb::Get => (self::value(value), same()),
        KeyValueVerb::Put(new) => (KeyValueAnswer::Done, Some(new.to_string())),
        KeyValueVerb::Append(end) => (KeyValueAnswer::Done, Some(value.unwrap_or_default().to_owned() + end)),
        KeyValueVerb::Cas { old, new } if value == Some(old) => (KeyValueAnswer::Swapped(true), Some(new.to_string())),
        KeyValueVerb::Cas { .. } => (KeyValueAnswer::Swapped(false), same()),
        KeyValueVerb::Delete => (KeyValueAnswer::Done, None),
    }
}

/// Calls `visit` with every order of some of a history's operations that one machine could have executed.
fn every_order(history: &[Op], value: Option<&str>, order: &mut Vec<usize>, visit: &mut dyn FnMut(&[usize])) {
    visit(order);
    for (at, op) in history.iter().enumerate().filter(|(at, _)| !order.contains(at)).collect::<Vec<_>>() {
        let comes_first = |other: &usize| {
            !order.contains(other) && history[*other].reply.as_ref().is_some_and(|(returned, _)| *returned < op.call)
        };
        if (0..history.len()).any(|other| comes_first(&other)) {
            continue;
        }
        let (answer, next) = simple_store(value, &op.request.verb);
        if op.reply.as_ref().is_none_or(|(_, given)| *given == answer) {
            order.push(at);
            every_order(history, next.as_deref(), order, visit);
            order.pop();
        }
    }
}

/// Tries all orders. Returns whether one of them contains every operation that returned, and the length of the longest.
fn brute_force(history: &[Op]) -> (bool, usize) {
    let (mut whole, mut longest) = (false, 0);
    every_order(history, None, &mut Vec::new(), &mut |order| {
        whole |= history.iter().enumerate().all(|(at, op)| op.reply.is_none() || order.contains(&at));
        longest = longest.max(order.len());
    });
    (whole, longest)
}

/// A random history on one key, with every operation that a store has.
fn random_store(mut seed: u64) -> Vec<Op> {
    let mut draw = |below: u64| next(&mut seed) % below;
    let clients = 2 + draw(3) as usize;
    let mut open: Vec<Option<usize>> = vec![None; clients];
    let mut operations: Vec<Op> = Vec::new();
    let letters = ["a", "b", "ab"];
    for now in 0..6 + draw(6) {
        let client = draw(clients as u64) as usize;
        let mut letter = || letters[draw(3) as usize];
        if let Some(at) = open[client].take() {
            let answer = match operations[at].request.verb {
                KeyValueVerb::Get => value([None, Some("a"), Some("b"), Some("ab")][draw(4) as usize]),
                KeyValueVerb::Cas { .. } => KeyValueAnswer::Swapped(draw(2) == 0),
                _ => KeyValueAnswer::Done,
            };
            operations[at].reply = Some((now, answer));
            continue;
        }
        let (one, other) = (letter(), letter());
        let verb = match draw(8) {
            0 | 1 => KeyValueVerb::Put(one.into()),
            2 | 3 => KeyValueVerb::Append(one.into()),
            4 => KeyValueVerb::Cas { old: one.into(), new: other.into() },
            5 => KeyValueVerb::Delete,
            _ => KeyValueVerb::Get,
        };
        open[client] = Some(operations.len());
        operations.push(operation(&client.to_string(), now, "", verb, None));
    }
    operations
}

#[test]
fn results_match_a_brute_force_search() {
    let mut misfits = 0;
    for seed in 0..20_000 {
        let history = random_store(seed);
        let (whole, longest) = brute_force(&history);
        let is_valid = |order: &[usize]| {
            let mut found = false;
            every_order(&history, None, &mut Vec::new(), &mut |other| found |= other == order);
            found
        };
        match check_one(history.clone()) {
            PartVerdict::Order(order) => {
                assert!(whole, "seed {seed}: {history:#?}");
                assert!(is_valid(&order), "seed {seed}: {order:?} isn't a valid order of {history:#?}");
            }
            PartVerdict::OrderConflict(order_conflict) => {
                assert!(!whole, "seed {seed}: {history:#?}");
                assert_eq!(order_conflict.longest.len(), longest, "seed {seed}: {history:#?}");
                assert!(
                    is_valid(&order_conflict.longest) && !order_conflict.stuck.is_empty(),
                    "seed {seed}: {order_conflict:?} of {history:#?}"
                );
                // There's no order up to that return, but there's one up to just before it.
                let broke = history[order_conflict.breaks].reply.as_ref().expect("it returned").0;
                assert!(!brute_force(&until(&history, broke)).0, "seed {seed}: {history:#?}");
                assert!(brute_force(&until(&history, broke - 1)).0, "seed {seed}: {history:#?}");
                misfits += 1;
            }
            PartVerdict::Undecided => panic!("seed {seed} takes more than {STEPS} steps"),
        }
    }
    assert!((4_000..16_000).contains(&misfits), "too few histories of one kind: {misfits} aren't linearizable");
}

/// A history as it was at a point in time.
fn until(history: &[Op], now: u64) -> Vec<Op> {
    let called = history.iter().filter(|op| op.call <= now).cloned();
    called.map(|op| Op { reply: op.reply.filter(|(returned, _)| *returned <= now), ..op }).collect()
}
