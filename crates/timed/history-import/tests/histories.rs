//! Jepsen's events in their several styles, and the errors for broken ones.

use quorum_checker::linear::{Verdict, verdict};
use quorum_history_import::{HistoryFile, view, view_of};
use quorum_text::say;

/// Writes `0 invoke read nil; …` as EDN.
pub fn edn(events: &str) -> String {
    let event = |event: &str| {
        let [process, kind, f, value] = event.splitn(4, ' ').collect::<Vec<_>>()[..] else { panic!("{event}") };
        format!("{{:process {process}, :type :{kind}, :f :{f}, :value {value}}}\n")
    };
    events.split("; ").map(event).collect()
}

pub fn read(text: &str) -> HistoryFile {
    HistoryFile::read(text.as_bytes(), None).unwrap_or_else(|why| panic!("{}: {text}", say(&why)))
}

pub fn fits(file: &HistoryFile) -> bool {
    verdict(&file.check(1_000).expect("valid times")) == Verdict::Linearizable
}

#[test]
fn each_kind_of_ending_means_what_it_means_in_jepsen() {
    let read_1 = "; 1 invoke read nil; 1 ok read 1";
    for (events, expected) in [
        (format!("0 invoke write 1; 0 ok write 1{read_1}"), true),
        (format!("0 invoke write 1; 0 fail write 1{read_1}"), false),
        (format!("0 invoke write 1; 0 info write :timeout; 2 invoke read nil; 2 ok read nil{read_1}"), true),
        (format!("0 invoke write 1{read_1}"), true),
        (format!("0 invoke write \"1\"; 0 ok write \"1\"{read_1}"), false),
        (format!("0 invoke write 1.0; 0 ok write 1.0{read_1}"), true),
        (format!("0 invoke cas [nil 1]; 0 ok cas [nil 1]{read_1}"), true),
        ("0 invoke write 2; 0 ok write 2; 0 invoke cas [nil 1]; 0 ok cas [nil 1]".into(), false),
        ("0 invoke write [1 2]; 0 ok write [1 2]; 0 invoke read nil; 0 ok read [1 2]".into(), true),
        ("0 invoke cas [7 [nil 1]]; 0 ok cas [7 [nil 1]]; 0 invoke read [8 nil]; 0 ok read [8 1]".into(), false),
        ("0 invoke acquire nil; 0 info acquire nil; 5 invoke release nil; 5 ok release nil".into(), true),
        (format!("0 invoke add 2; 0 ok add 2{read_1}"), false),
        ("0 invoke get nil; 0 ok get \"\"; 0 invoke append \"a\"; 0 ok append \"a\"; 0 invoke get nil; 0 ok get \"a\"".into(), true),
    ] {
        assert_eq!(fits(&read(&edn(&events))), expected, "{events}");
    }
}

#[test]
fn events_can_be_vectors() {
    let maps = read(&edn("0 invoke write 1; 0 ok write 1; :nemesis info start nil; 1 invoke read nil; 1 ok read 1"));
    let lines =
        "[0 :invoke :write 1]\n[0, :ok, :write, 1]\n[:nemesis :info :start]\n[1 :invoke :read]\n[1 :ok :read 1]";
    let json = r#"[0,"invoke","write",1] [0,"ok","write",1.0] ["nemesis","info","start",null]
        [1, "invoke", "read", null] [1, "ok", "read", 1]"#;
    let lists = [format!("[{lines}]"), format!("(\n{lines}\n)"), format!("[{}]", json.replace("] ", "], "))];
    let with_commas = json.replace(']', ",]");
    for text in [lines, json, &with_commas].into_iter().chain(lists.iter().map(String::as_str)) {
        assert_eq!(read(text), maps, "{text}");
    }
}

#[test]
fn a_long_file_is_read_in_order_wherever_the_cores_cut_it() {
    // Most lines look like events, but are inside another event's error.
    let inner = edn("7 invoke write 7; 7 ok write 7; 7 invoke write 7").repeat(3);
    let operation = |n| {
        format!("{{:process 0, :type :invoke, :f :write, :value {n}}}\n{{:process 0, :type :ok, :error [\n{inner}]}}\n")
    };
    for text in [(0..6_000).map(operation).collect::<String>(), edn("0 invoke write 1; 0 ok write 1").repeat(30_000)] {
        let times = read(&text).calls.into_iter().map(|call| (call.call, call.returned));
        assert!(times.eq((0..text.matches(":process 0").count() as u64).step_by(2).map(|at| (at, Some(at + 1)))));
        let why = HistoryFile::read(format!("{text}{{:a}}\n{text}}}").as_bytes(), None).expect_err("it's broken");
        assert_eq!(why.args[0].1, (text.lines().count() + 1).into());
    }
}

#[test]
fn too_many_operations_are_refused_before_any_is_read() {
    let list = format!(r#"{{"model": "kv", "operations": [{}0]}}"#, "0,".repeat(5_000_000));
    for text in ["0 :invoke\n".repeat(5_000_001), list] {
        let why = HistoryFile::read(text.as_bytes(), None).err().map(|why| say(&why)).unwrap_or_default();
        assert!(why.contains("more than 5,000,000 operations"), "{why}");
    }
}

#[test]
fn every_form_gives_the_same_operations() {
    let lines = edn("0 invoke write [:a 1]; :nemesis info start #{\"n1\"}; 0 ok write [:a 1]");
    let json = r#"{"process": 0, "type": "invoke", "f": "write", "value": ["a", 1.0]}
        {"process": "nemesis", "type": "invoke", "f": "start"}
        {"process": 0, "type": "ok", "f": "write", "value": ["a", 1]}"#;
    for form in [
        format!("; A comment\n[{lines}]\n"),
        format!("({lines})"),
        lines.replace("{:p", "#jepsen.history.Op{:error #object[a.B 0x1f \"c\"], :p"),
        lines.replace(":value [:a 1]", ":key :a, :value 1"),
        lines.replace(":a 1]}", r#":a 1N], :error [##NaN ##-Inf 1.5M #"\d" #'a/b "\u0000\f\\"]}"#),
        json.to_owned(),
        json.replace('}', ",}").replace("1]", "1, ]"),
        format!("/* A comment */ {}", json.replace('{', &format!("{{ /* {} */ // \"\n", "}".repeat(999)))),
        format!("// A comment\r{}", json.replace('\n', " // Another\r")),
        "0\t:invoke\t:write\t[:a 1]\r\n:nemesis\t:info\t:start\t#<Cut>\r\n0\t:ok\t:write\t[:a 1]\tslow (\r\n at A.b\r\n".into(),
        "0   :invoke :w  [:a 1]\n:nemesis :info :start nil\n0   :ok     :w  [:a 1]".into(),
        format!("[{},]", json.replace('\n', ",")),
    ] {
        assert_eq!(read(&form), read(&lines), "{form}");
    }
}

#[test]
fn a_register_can_start_with_a_value() {
    for (value, expected) in [("0", true), ("nil", false), ("1", false)] {
        let mut file = read(&edn(&format!("0 invoke read nil; 0 ok read {value}; 0 invoke cas [0 1]; 0 ok cas [0 1]")));
        assert!(!fits(&file));
        file.start_with("0").expect("a register takes any value");
        assert_eq!(fits(&file), expected, "{value}");
    }
}

#[test]
fn an_error_names_its_line_and_its_cause() {
    let start = edn("0 invoke read nil");
    for (next, expected) in [
        (edn("0 invoke read nil"), "before its last one has ended"),
        (edn("1 ok read 1"), "that it hasn’t invoked"),
        (edn("1 done read 1"), "isn’t an event"),
        ("{:process 0 :f :read :value 1}".into(), "has no \"type\""),
        ("{\"type\": \"ok\",, }".into(), "a comma before the closing bracket"),
        (edn("1 invoke txn [[:r 1 nil]]"), "quorum serializable"),
        (edn("1 invoke cas 1"), "[old new]"),
        (edn("1 invoke juggle 1"), "no \"f\" \"juggle\""),
        (edn("1 invoke enqueue 1"), "“queue” workload"),
        (edn("1 invoke transfer {:from 0}"), "“bank” workload"),
        (edn("1 invoke txn [[:send 1 2]]"), "“kafka” workload"),
        (edn("0 ok read #{1}; 2 invoke write 1"), "“set” workload"),
        ("{:type :invoke :f :read} {:type :invoke :f :read}".into(), "give each event a process"),
        (format!("{{:error [a\\\" \" {}", "{:a ".repeat(100_000)), "more than 64 levels"),
        (format!("{{:error {}1}}", "#a ".repeat(100_000)), "more than 64 levels"),
        (format!("{{:error {}", "#{\"}\" \\} ".repeat(100_000)), "more than 64 levels"),
        (edn(&format!("1 invoke write {}{}", "[".repeat(100), "]".repeat(100))), "more than 64 levels"),
        (format!("[{}", "1 ".repeat(1 << 20)), "longer than 1 MB"),
        ("{:a 1]".into(), "isn’t valid EDN"),
        ("{\"type\" 1}".into(), "expected `:`"),
    ] {
        let why = say(&HistoryFile::read(format!("{start}{next}").as_bytes(), None).expect_err(expected));
        assert!(why.starts_with("line 2, column ") && why.contains(expected), "{why}");
    }
    let wrong_result = start + &edn("1 invoke write [nil 1]; 1 ok write [1 1]");
    let why = say(&HistoryFile::read(wrong_result.as_bytes(), None).expect_err("the values differ"));
    assert!(why.starts_with("line 3, column ") && why.contains("another value than its invoke"), "{why}");
}

#[test]
fn a_first_event_without_a_type_is_named() {
    for first in [r#"{"process": 0, "f": "write", "value": 1}"#, r#"{"f": "write", "kind": "invoke",}"#, "{:f :read}"] {
        for text in [first.to_owned(), format!("{first}\n{first}"), format!("[{first}]")] {
            let why = say(&view_of(text.as_bytes()).expect_err(&text));
            assert!(why.starts_with("line 1, ") && why.contains("has no \"type\""), "{why}");
        }
    }
}

#[test]
fn the_view_shows_the_earliest_fault_of_any_key() {
    let fine = "0 invoke write [:b 1]; 0 ok write [:b 1]; ".repeat(50);
    let events =
        format!("{fine}1 invoke read [:b nil]; 1 ok read [:b 2]; {fine}1 invoke read [:a nil]; 1 ok read [:a 3]");
    let shown = view(&read(&edn(&events))).expect("valid times");
    assert!(say(&shown.finding.words).ends_with("events[100]: read → 2"), "{shown:?}");
    let bars: Vec<_> = shown.lanes.iter().flat_map(|(_, bars)| bars).collect();
    assert_eq!((shown.key.as_str(), bars.len(), bars.iter().filter(|bar| bar.faulty).count()), ("b", 17, 1));
}

#[test]
fn a_long_history_of_one_register_is_decided() {
    // The first order that's tried is wrong in each round.
    let round = edn("0 invoke write 1; 1 invoke write 2; 0 ok write 1; 1 ok write 2; 0 invoke read nil; 0 ok read 1");
    let file = read(&(round.repeat(40_000) + &edn("0 invoke read nil; 0 ok read 2")));
    assert!(say(&view(&file).expect("valid times").finding.words).ends_with("events[240000]: read → 2"));
}

#[test]
fn transactions_on_registers_and_on_lists_are_judged() {
    let ok = |process: u8, value: &str| format!("{process} invoke txn {value}; {process} ok txn {value}");
    let appends = format!("{}; {}", ok(0, "[[:append :x 1]]"), ok(1, "[[:append :x 2]]"));
    for (events, expected) in [
        (format!("{}; {}", ok(0, "[[:w :x 1]]"), ok(1, "[[:r :x 1] [:r :y nil]]")), "Strictly serializable"),
        (
            format!("{}; {}", ok(0, "[[:r :x nil] [:w :y 1]]"), ok(1, "[[:r :y nil] [:w :x 1]]")),
            "Not serializable. Write skew (G2-item).",
        ),
        (format!("0 invoke txn [[:r :y nil] [:w :x 1]]; 0 info txn nil; {}", ok(1, "[[:r :x 1]]")), "Strictly"),
        (format!("0 invoke txn [[:w :x 1]]; 0 fail txn nil; {}", ok(1, "[[:r :x 1]]")), "an aborted write"),
        (format!("{appends}; {}", ok(2, "[[:r :x [1 2]] [:r :y []]]")), "Strictly serializable"),
        (format!("{appends}; {}", ok(2, "[[:r :x [1]]]")), "but not strictly. Stale read"),
        (format!("{appends}; {}", ok(2, "[[:r :x [2 1]]]")), "but not strictly"),
        (format!("{appends}; {}", ok(2, "[[:r :x [1 2]] [:r :x [2]]]")), "Not serializable"),
        (format!("{appends}; {}", ok(2, "[[:r :x [1 1]]]")), "Not serializable"),
        (format!("{appends}; {}", ok(2, "[[:append :x 1]]")), "events[4]: it writes the same value"),
        (format!("{appends}; {}", ok(2, "[[:w :x 3]]")), "both “w” and “append”"),
        ("0 invoke txn [[:w :x 1]]; 0 fail txn nil".into(), "nothing committed"),
        ("0 invoke write 1; 0 info write 1".into(), "no operation succeeded"),
        (format!("{appends}; {}", ok(2, "[[:cas :x 1]]")), "a transaction needs"),
    ] {
        let said = say(&view_of(edn(&events).as_bytes()).map_or_else(|why| why, |view| view.finding.words));
        assert!(said.contains(expected), "{events}: {said}");
    }
}

#[test]
fn a_versioned_register_has_to_count_its_writes() {
    let start = "0 invoke write [nil 1]; 0 ok write [1 1]";
    for (events, expected) in [
        ("0 invoke cas [nil [1 2]]; 0 ok cas [2 [1 2]]; 0 invoke read [nil nil]; 0 ok read [2 2]", true),
        ("0 invoke write [nil 1]; 0 ok write [2 1]; 0 invoke read [nil nil]; 0 ok read [1 1]", false),
        ("0 invoke write [nil 2]; 0 ok write [3 2]", false),
        ("1 invoke write [nil 1]; 0 invoke write [nil 2]; 0 ok write [3 2]", true),
        ("1 invoke cas [nil [5 1]]; 0 invoke write [nil 2]; 0 ok write [3 2]", false),
        ("1 invoke cas [nil [5 1]]; 0 invoke write [nil 2]; 0 ok write [2 2]", true),
    ] {
        let plain = edn(&format!("{start}; {events}"));
        let keyed = plain.replace(":value ", ":value [7 ").replace('}', "]}");
        assert_eq!([plain, keyed].map(|text| fits(&read(&text))), [expected; 2], "{events}");
    }
}

#[test]
fn events_without_processes_are_paired_by_their_requests() {
    let without = |events: &str| read(&edn(events).replace(":process 0, ", ""));
    assert!(fits(&without("0 invoke write 1; 0 invoke read nil; 0 ok write 1; 0 ok read nil")));
    assert!(!fits(&without("0 invoke write 1; 0 ok write 1; 0 invoke read nil; 0 ok read nil")));
}
