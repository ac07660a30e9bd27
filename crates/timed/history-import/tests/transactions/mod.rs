//! The verdicts on transactions, against brute force, and a simulated database.

mod brute_force;
mod database;

use std::collections::BTreeSet;

use database::{Isolation, Random, Workload};
use quorum_history_import::{judge_transactions, read_transactions};
use quorum_isolation::{Anomaly, History, Level, Step, Verdict};
use quorum_text::say;

/// In the order of [`Level::ALL`].
const DATABASES: [Isolation; 4] =
    [Isolation::Strict, Isolation::StaleReads, Isolation::Snapshot, Isolation::ReadCommitted];

fn read(edn: &str) -> History {
    read_transactions(edn.as_bytes()).unwrap_or_else(|why| panic!("{}", say(&why)))
}

fn judge(history: &History) -> [Verdict; 4] {
    judge_transactions(history, None).expect("no value is written twice")
}

/// Whether a level allows the history. Its order has to work, and its cycle has to be closed.
fn is_allowed(history: &History, level: Level, verdict: &Verdict) -> bool {
    match verdict {
        Verdict::Allowed(order) => assert!(brute_force::explains(history, level, order), "{level:?} {history:?}"),
        Verdict::Forbidden(anomaly) => {
            let words = say(&anomaly.explain(history));
            assert!(!words.contains(['{', '$']) && !words.contains("anomaly-"), "{words}");
            if let Anomaly::Cycle { edges, .. } = anomaly {
                let mut joints = edges.iter().zip(edges.iter().cycle().skip(1));
                assert!(joints.all(|(edge, next)| edge.to == next.from && edge.from != edge.to), "{words}");
            }
        }
        undecided => panic!("{level:?}: {undecided:?}"),
    }
    matches!(verdict, Verdict::Allowed(_))
}

/// Changes what one read returned.
fn damage(history: &mut History, random: &mut Random) {
    let at = random.below(history.transactions.len());
    let index = random.below(history.transactions[at].steps.len().max(1));
    let Some(Step::Read(key, values)) = history.transactions[at].steps.get(index).cloned() else { return };
    let (mut values, other) = (values.into_vec(), history.value(key, (1 + random.below(3)).to_string().into()));
    match random.below(4) {
        0 => drop(values.pop()),
        1 if history.is_list(key) => values.reverse(),
        2 if history.is_list(key) => values.push(other),
        _ => values = vec![other],
    }
    history.transactions[at].steps[index] = Step::Read(key, values.into());
}

#[test]
fn small_histories_get_the_verdicts_of_brute_force() {
    let (mut kinds, mut strongest) = (BTreeSet::new(), [0; 5]);
    for seed in 0..20_000 {
        let mut random = Random(!seed);
        let (clients, keys) = (1 + random.below(5), 1 + random.below(4));
        let workload = Workload { clients, keys, ..Workload::new(DATABASES[random.below(4)], seed % 2 == 0) };
        let mut history = read(&workload.run(2 + random.below(5), seed));
        (0..random.below(4)).for_each(|_| damage(&mut history, &mut random));
        let verdicts = judge(&history);
        for (level, verdict) in Level::ALL.into_iter().zip(&verdicts) {
            assert_eq!(
                is_allowed(&history, level, verdict),
                brute_force::allows(&history, level),
                "{seed}: {level:?} {verdict:?}"
            );
            kinds.extend(if let Verdict::Forbidden(anomaly) = verdict { Some(anomaly.kind().names()) } else { None });
        }
        strongest[verdicts.iter().filter(|verdict| matches!(verdict, Verdict::Forbidden(_))).count()] += 1;
    }
    assert!(kinds.len() >= 15 && strongest.iter().all(|count| *count > 50), "{kinds:?} {strongest:?}");
}

/// For each key, the writer and the reader of each of its two values. Only guesses can order such blind writes.
type Tangle = Vec<[(usize, usize); 2]>;

fn tangle(random: &mut Random) -> (Tangle, String) {
    let (count, keys) = (8 + random.below(10), 8 + random.below(20));
    let mut steps = vec![String::new(); 2 * count];
    let mut access = |key: usize, value: usize| {
        let mut any = || (random.below(count / 2) * 2 + value + key) % count;
        let (writer, reader) = (any(), count + any());
        steps[writer] += &format!("[:w {key} {value}]");
        steps[reader] += &format!("[:r {key} {value}]");
        (writer, reader)
    };
    let tangle = Vec::from_iter((0..keys).map(|key| [access(key, 0), access(key, 1)]));
    let events =
        |kind| Vec::from_iter(steps.iter().enumerate().map(|(at, steps)| format!("{at} :{kind} :txn [{steps}]\n")));
    (tangle, [events("invoke"), events("ok")].concat().concat())
}

/// Tries both orders of each key's values. `later` has a bit for each transaction that has to follow the one at its index.
fn has_order(keys: &[[(usize, usize); 2]], later: [u64; 64]) -> bool {
    let put_before = |later: [u64; 64], (from, to): (usize, usize)| {
        let followers = later[to] | 1 << to;
        let grown =
            |at: usize| if at == from || later[at] >> from & 1 == 1 { later[at] | followers } else { later[at] };
        (followers >> from & 1 == 0).then(|| std::array::from_fn(grown))
    };
    let orders = |at: usize| {
        let order =
            |[old, new]: [(usize, usize); 2]| [old, (old.1, new.0), new].into_iter().try_fold(later, put_before);
        Vec::from_iter([keys[at], [keys[at][1], keys[at][0]]].into_iter().filter_map(order))
    };
    let Some(at) = (0..keys.len()).min_by_key(|at| orders(*at).len()) else { return true };
    orders(at).into_iter().any(|later| has_order(&[&keys[..at], &keys[at + 1..]].concat(), later))
}

#[test]
fn histories_that_need_guesses_get_the_verdicts_of_trying_both_orders_of_each_key() {
    let mut counts = [0; 2];
    for seed in 0..2_000 {
        let (keys, edn) = tangle(&mut Random(seed));
        let (history, expected) = (read(&edn), has_order(&keys, [0; 64]));
        assert_eq!(is_allowed(&history, Level::Serializable, &judge(&history)[1]), expected, "{edn}");
        counts[usize::from(expected)] += 1;
    }
    assert!(counts.iter().all(|count| *count > 200), "{counts:?}");
}

#[test]
fn a_long_history_gets_exactly_the_levels_that_its_database_guarantees() {
    for (strongest, isolation) in DATABASES.into_iter().enumerate() {
        for has_lists in [false, true] {
            let history = read(&Workload::new(isolation, has_lists).run(2_500, 1));
            for (at, verdict) in judge(&history).iter().enumerate().take(strongest + 1) {
                assert_eq!(is_allowed(&history, Level::ALL[at], verdict), at == strongest, "{isolation:?} {at}");
            }
        }
    }
}

#[test]
fn a_search_without_steps_is_undecided() {
    let history = read(&Workload::new(Isolation::Strict, false).run(200, 1));
    let verdicts = judge_transactions(&history, Some(0)).expect("no value is written twice");
    assert!(matches!(verdicts, [Verdict::OutOfSteps, Verdict::OutOfSteps, Verdict::OutOfSteps, Verdict::Allowed(_)]));
}

#[test]
fn each_anomaly_has_its_standard_name_and_quotes_the_history() {
    for (transactions, forbidding, expected) in [
        (
            "[:w x 1] [:w x 2]; [:r x 1]",
            4,
            "(G1b): events[1] read 1 from key x, but events[0] wrote 2 to key x after 1",
        ),
        (
            "[:w x 1] [:r y 2]; [:w y 2] [:r x 1]",
            4,
            "(G1c): events[0] wrote 1 to key x before events[1] read 1 from key x",
        ),
        ("[:append x 1] [:append x 2]; [:r x [2]]", 4, "but events[0] appended 1 to key x before it appended 2"),
        ("[:r x 1] [:w x 1]", 4, "and only later events[0] wrote 1 to key x"),
        ("[:w x [1 2]]; [:r x [1 2]]; [:r x [1]]", 4, "events[2] read [1] from key x, but no transaction wrote [1]"),
        ("[:w x 1] [:r x nil]", 3, "events[0] wrote 1 to key x, but then events[0] read nil"),
        (
            "[:r x nil] [:w x 1]; [:r x nil] [:w x 2]",
            3,
            "Lost update: events[0] read nil from key x, and didn’t see that events[1] wrote 2",
        ),
        (
            "[:append x 1]; [:append x 2]; [:r x []] [:append x 3]; [:r x [1 2 3]]",
            3,
            "Lost update: events[1] appended 2",
        ),
        ("[:w x 1] [:w y 2]; [:r x nil] [:r y 2]", 3, "Read skew (G-single)"),
        ("[:w x 1]; [:w x 2]; [:r x 1] [:r x 2]", 3, "every other order has a cycle too"),
        ("[:w x 1]; [:w y 2]; [:r x 1] [:r y nil]; [:r x nil] [:r y 2]", 3, "(G-nonadjacent)"),
        ("[:r x nil] [:w y 1]; [:r y nil] [:w x 2]", 2, "Write skew (G2-item)"),
    ] {
        let edn = Vec::from_iter(transactions.split("; ").map(|steps| format!("{{:type :ok :value [{steps}]}}")));
        let history = read(&edn.concat());
        let said = Vec::from_iter(judge(&history).into_iter().filter_map(|verdict| match verdict {
            Verdict::Forbidden(anomaly) => Some(say(&anomaly.explain(&history))),
            _ => None,
        }));
        assert!(said.len() == forbidding && said[0].contains(expected), "{transactions}: {said:?}");
    }
}

#[test]
fn a_read_is_only_stale_if_its_start_is_known() {
    let event = |event: &str| {
        let (kind, step) = event.split_once(' ').expect("a type and a step");
        format!("{{:type :{kind} :f :any :value [[:{step}]]}}")
    };
    let strict = |events: &str| judge(&read(&events.split("; ").map(event).collect::<String>()))[0].clone();
    assert!(matches!(strict("invoke w x 1; ok w x 1; invoke r x nil; ok r x nil"), Verdict::Forbidden(_)));
    assert!(matches!(strict("invoke w x 1; invoke r x nil; ok w x 1; ok r x nil"), Verdict::Allowed(_)));
    assert!(matches!(strict("info w x 1; ok r x 1"), Verdict::Allowed(_)));
    assert_eq!(strict("ok w x 1; ok r x nil"), Verdict::UnknownStarts);
    assert_eq!(
        strict("invoke r x nil; invoke w x 1; ok w x 1; invoke r x nil; ok r x 1; ok r x nil"),
        Verdict::UnknownStarts
    );
}
