//! Tests the consistency models with textbook histories, and compares them with their definitions on random ones.

use quorum_checker::{
    consistency::{Judgment, Model, judge},
    linear::{MachineCall, Verdict, check_calls, verdict},
};
use quorum_kernel::operation::{KeyValueAnswer, KeyValueCall, KeyValueVerb, Meaning};

const STEPS: u64 = 1_000_000;

/// Reads calls that happen one after the other: `a put x 1; b get x 1; b get y -`. A `?` at the end means that the
/// call never returns.
fn history(text: &str) -> Vec<MachineCall> {
    let call = |(at, text): (u64, &str)| {
        let words: Vec<&str> = text.trim_end_matches('?').split_whitespace().collect();
        let (verb, answer) = match words[1..] {
            ["get", _, "-"] => (KeyValueVerb::Get, KeyValueAnswer::Value(None)),
            ["get", _, value] => (KeyValueVerb::Get, KeyValueAnswer::Value(Some(value.into()))),
            ["put", _, "-"] => (KeyValueVerb::Delete, KeyValueAnswer::Done),
            ["put", _, value] => (KeyValueVerb::Put(value.into()), KeyValueAnswer::Done),
            ["append", _, value] => (KeyValueVerb::Append(value.into()), KeyValueAnswer::Done),
            _ => panic!("unknown call: {text}"),
        };
        let returned = (!text.ends_with('?')).then_some(2 * at + 1);
        let meaning = Meaning::KeyValue(KeyValueCall { key: words[2].into(), verb }, returned.and(Some(answer)));
        MachineCall { client: words[0].to_owned(), call: 2 * at, returned, meaning }
    };
    (0..).zip(text.split(';')).map(call).collect()
}

fn judgments(text: &str) -> Vec<(Model, Judgment)> {
    judge(&history(text), STEPS).expect("a key-value store")
}

/// The models that forbid a history.
fn forbidden_by(text: &str) -> Vec<&'static str> {
    let forbids = |(model, judgment)| match judgment {
        Judgment::Forbidden(_) => Some(Model::id(model)),
        Judgment::Allowed(_) => None,
        other => panic!("{text}: {other:?}"),
    };
    judgments(text).into_iter().filter_map(forbids).collect()
}

#[test]
fn a_stale_read_is_sequentially_consistent() {
    let stale = "a put x 1; b get x -; b get x 1";
    assert_eq!(verdict(&check_calls(&history(stale), STEPS).expect("valid")), Verdict::Not);
    assert_eq!(judgments(stale)[0], (Model::Sequential, Judgment::Allowed(Some(vec![1, 0, 2]))));
    assert!(forbidden_by(stale).is_empty());
}

#[test]
fn causal_consistency_lets_clients_disagree_about_concurrent_writes() {
    // Each key alone is sequentially consistent, so keys can't be checked separately.
    assert_eq!(forbidden_by("a put x 1; b put y 1; a get y -; b get x -"), ["sequential"]);
    assert_eq!(forbidden_by("a put x 1; b put x 2; c get x 1; c get x 2; d get x 2; d get x 1"), ["sequential"]);
}

#[test]
fn each_session_guarantee_can_break_alone() {
    for (guarantee, text) in [
        ("read-your-writes", "a put x 1; a get x -"),
        ("monotonic-reads", "a put x 1; b get x 1; b get x -"),
        ("monotonic-reads", "a put x 1; b put x 2; c get x 1; c get x 2; c get x 1"),
        ("monotonic-writes", "a put x 1; a put y 1; b get y 1; b get x -"),
        ("writes-follow-reads", "a put x 1; b get x 1; b put y 1; c get y 1; c get x -"),
    ] {
        assert_eq!(forbidden_by(text), ["sequential", "causal", guarantee], "{text}");
    }
}

#[test]
fn seeing_two_writes_of_a_key_backward_breaks_two_guarantees() {
    let backward = |text| forbidden_by(text)[2..].to_vec();
    assert_eq!(backward("a put x 1; a put x 2; b get x 2; b get x 1"), ["monotonic-reads", "monotonic-writes"]);
    assert_eq!(
        backward("a put x 1; b get x 1; b put x 2; c get x 2; c get x 1"),
        ["monotonic-reads", "writes-follow-reads"]
    );
}

#[test]
fn causality_reaches_further_than_each_session_guarantee() {
    assert_eq!(
        forbidden_by("a put x 1; a put y 1; b get y 1; b put z 1; c get z 1; c get x -"),
        ["sequential", "causal"]
    );
}

#[test]
fn no_model_allows_a_value_that_nobody_wrote_or_that_caused_itself() {
    assert_eq!(forbidden_by("a get x 7").len(), Model::ALL.len());
    assert_eq!(forbidden_by("a get x 1; a put y 1; b get y 1; b put x 1").len(), Model::ALL.len());
}

#[test]
fn a_write_that_never_returned_can_take_effect_late_or_never() {
    assert!(forbidden_by("a put x 1?; a get x -").is_empty());
    assert!(forbidden_by("a put x 1?; a put x 2; a get x 1").is_empty());
    assert!(forbidden_by("a put x 1?; b get x 1; b get x -").contains(&"monotonic-reads"));
}

#[test]
fn the_first_forbidden_answer_is_reported() {
    let judged = judgments("a put x 1; b get x 1; c get x -; b get x -; a get x -; c get x 1");
    let first: Vec<&Judgment> = judged.iter().map(|(_, judgment)| judgment).take(4).collect();
    assert_eq!(first, [3, 3, 4, 3].map(Judgment::Forbidden).each_ref());
}

#[test]
fn only_sequential_consistency_judges_appends() {
    assert!(forbidden_by("a append x 1; b append x 2; c get x 21").is_empty());
    let judged = judgments("a append x 1; a append x 2; c get x 21");
    assert_eq!((&judged[0].1, &judged[1].1), (&Judgment::Forbidden(2), &Judgment::Undefined));
}

#[test]
fn a_search_that_runs_out_of_steps_says_so() {
    let judged = judge(&history("a put x 1; b put y 1; a get y -; b get x -"), 5).expect("a key-value store");
    assert!(judged.iter().all(|(_, judgment)| *judgment == Judgment::Undecided), "{judged:?}");
}

/// Whether some order of the `left` calls explains their answers and never puts a call before one of its causes.
/// `sources` says which write each read has to see, if that's fixed.
fn has_order(
    calls: &[MachineCall],
    left: &[usize],
    placed: &mut Vec<usize>,
    causes: &[Vec<usize>],
    sources: Option<&[Option<usize>]>,
) -> bool {
    let fits = |at: usize, placed: &[usize]| {
        let last_write = placed.iter().rfind(|other| is_write(&calls[**other]) && same_key(calls, **other, at));
        is_write(&calls[at]) || sources.map_or(sees(calls, at, last_write.copied()), |of| of[at] == last_write.copied())
    };
    left.iter().all(|at| calls[*at].returned.is_none())
        || left.iter().any(|at| {
            if causes[*at].iter().any(|cause| left.contains(cause)) || !fits(*at, placed) {
                return false;
            }
            placed.push(*at);
            let rest: Vec<usize> = left.iter().copied().filter(|other| other != at).collect();
            let found = has_order(calls, &rest, placed, causes, sources);
            placed.pop();
            found
        })
}

fn is_write(call: &MachineCall) -> bool {
    !matches!(&call.meaning, Meaning::KeyValue(KeyValueCall { verb: KeyValueVerb::Get, .. }, _))
}

fn same_key(calls: &[MachineCall], a: usize, b: usize) -> bool {
    calls[a].meaning.part() == calls[b].meaning.part()
}

/// Whether a read returned the value of this write, or the initial value.
fn sees(calls: &[MachineCall], read: usize, write: Option<usize>) -> bool {
    let mut value = None;
    if let Some(Meaning::KeyValue(call, _)) = write.map(|write| &calls[write].meaning) {
        call.verb.apply(&mut value);
    }
    matches!(&calls[read].meaning, Meaning::KeyValue(_, Some(KeyValueAnswer::Value(got))) if *got == value)
}

fn program_order(calls: &[MachineCall]) -> Vec<Vec<usize>> {
    let follows =
        |at: usize, earlier: usize| calls[earlier].client == calls[at].client && calls[earlier].returned.is_some();
    (0..calls.len()).map(|at| (0..at).filter(|earlier| follows(at, *earlier)).collect()).collect()
}

/// The definition of causal memory. It tries every source for each read that `sources` doesn't have yet.
fn is_causal(calls: &[MachineCall], sources: &mut Vec<Option<usize>>) -> bool {
    let (all, at) = (0..calls.len(), sources.len());
    if at < calls.len() {
        let writes = all.filter(|write| is_write(&calls[*write]) && same_key(calls, *write, at)).map(Some);
        let fits =
            |source: &Option<usize>| if is_write(&calls[at]) { source.is_none() } else { sees(calls, at, *source) };
        return writes.chain([None]).filter(fits).any(|source| {
            sources.push(source);
            let found = is_causal(calls, sources);
            sources.pop();
            found
        });
    }
    let mut causes = program_order(calls);
    causes.iter_mut().zip(&*sources).for_each(|(causes, source)| causes.extend(source));
    for (via, at) in all.clone().flat_map(|via| all.clone().map(move |at| (via, at))) {
        if causes[at].contains(&via) {
            causes[at] =
                all.clone().filter(|cause| causes[at].contains(cause) || causes[via].contains(cause)).collect();
        }
    }
    ["a", "b", "c"].iter().all(|client| {
        let visible: Vec<usize> =
            all.clone().filter(|at| is_write(&calls[*at]) || calls[*at].client == *client).collect();
        has_order(calls, &visible, &mut Vec::new(), &causes, Some(sources))
    })
}

#[test]
fn verdicts_match_a_brute_force_search() {
    let mut seed = 1_u64;
    let mut pick = |choices: &[&'static str]| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        choices[(seed >> 33) as usize % choices.len()]
    };
    let mut counts = [0; 3];
    for _ in 0..6_000 {
        let call = |_| {
            let verb = pick(&["put", "get"]);
            let end = if verb == "put" { pick(&["", "", "", "", "", "?"]) } else { "" };
            let value = if verb == "put" { pick(&["1", "1", "1", "2", "2", "-"]) } else { pick(&["1", "2", "-", "-"]) };
            format!("{} {verb} {} {value}{end}", pick(&["a", "a", "b", "b", "c"]), pick(&["x", "x", "y"]))
        };
        let text = (0..7).map(call).collect::<Vec<_>>().join(";");
        let (calls, forbidden) = (history(&text), forbidden_by(&text));
        let sequential = has_order(&calls, &Vec::from_iter(0..7), &mut Vec::new(), &program_order(&calls), None);
        let causal = is_causal(&calls, &mut Vec::new());
        assert_eq!(
            (!forbidden.contains(&"sequential"), !forbidden.contains(&"causal")),
            (sequential, causal),
            "{text}"
        );
        counts[usize::from(sequential) + usize::from(causal)] += 1;
    }
    assert!(counts.iter().all(|count| *count >= 5), "too few histories of some kind: {counts:?}");
}
