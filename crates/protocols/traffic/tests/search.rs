//! The search's rules.

use crate::harness::HasUsers;
use quorum_traffic::search::{Search, corpus::DOCUMENTS};

type Cluster = crate::harness::Cluster<Search>;

#[test]
fn pages_equal_those_of_one_sorted_list_for_any_number_of_shards() {
    for servers in 2..=11 {
        let mut cluster = Cluster::with(&format!("{servers} load=0"));
        for word in ["cheese", "tomato", "rice", "chili", "peanut", "unknown"] {
            let mut all: Vec<_> = DOCUMENTS.iter().filter(|(_, text)| text.contains(word)).collect();
            all.sort_by_key(|(_, text)| std::cmp::Reverse(text.matches(word).count()));
            let expected: Vec<&str> = all.iter().take(6).map(|(name, _)| *name).collect();
            let pages =
                ["find", "more"].map(|page| cluster.play(&format!("invoke c1 {page} {word}; 300")).fact("c1", "found"));
            assert_eq!(pages.concat(), expected, "{word} on {servers} servers");
        }
    }
}

#[test]
fn the_other_copy_answers_for_one_that_is_down_or_recovering() {
    for fault in ["crash n4", "crash n4; restart n4"] {
        let cluster = Cluster::with("load=0 slow-percent=0 hedge=0").after(fault).after("5; invoke c1 find peanut; 20");
        assert!(cluster.holds(r#"{"found": "satay"}"#), "{fault}");
    }
}

#[test]
fn without_a_shard_a_search_fails_or_says_that_it_is_partial() {
    for faults in ["crash n4; crash n5", "pause n4; pause n5"] {
        let script = format!("{faults}; invoke c1 find cheese; 290");
        assert_eq!(Cluster::with("load=0").play(&script).score(), (0, 1));
        let mut cluster = Cluster::with("load=0 partial=1");
        assert_eq!(cluster.play(&script).fact("c1", "found"), ["margherita", "lasagna", "risotto"]);
        assert!(cluster.holds(r#"{"partial": {}}"#));
    }
}

#[test]
fn a_hedge_only_goes_to_the_shards_that_are_late() {
    let cluster = Cluster::with("load=0 slow-percent=0 hedge=50").after("pause n4; invoke c1 find peanut; 70");
    let asked: Vec<u8> = cluster.receivers("Query").iter().map(|to| to.number()).collect();
    assert_eq!((asked, cluster.score()), (vec![2, 4, 6, 5], (1, 0)));
    assert!(cluster.holds(r#"{"all": [{"hedges": 1}, {"not": {"hedges": 2}}]}"#));
}

#[test]
fn a_partial_answer_needs_at_least_one_shard() {
    let mut cluster = Cluster::with("5 load=0 partial=1");
    assert_eq!(cluster.play("crash n2; crash n3; invoke c1 find tomato; 500").score(), (1, 0));
    assert_eq!(cluster.play("crash n4; crash n5; invoke c1 find tomato; 500").score(), (1, 1));
}

#[test]
fn a_typed_document_is_found_once_both_copies_have_it_and_after_their_crashes() {
    let mut cluster = Cluster::with("load=0 slow-percent=0");
    cluster.play("crash n3; invoke c1 index Ramen, with noodles; 20; restart n3; 300; invoke c1 search noodles; 50");
    assert_eq!((cluster.score(), cluster.fact("c1", "found").len()), ((1, 1), 0));
    cluster.play("invoke c1 index Pho: beef, rice noodles 牛肉; 20; crash n2; crash n3; restart n2; restart n3; 300");
    for request in ["search NOODLES", "search 牛肉", "find noodles"] {
        assert_eq!(cluster.play(&format!("invoke c1 {request}; 50")).fact("c1", "found"), ["pho"], "{request}");
    }
}

#[test]
fn a_copy_with_a_new_disk_leaves_the_search_to_the_other_one() {
    let mut cluster = Cluster::with("3 load=0 slow-percent=0");
    cluster.play("invoke c1 index pho; 20; wipe n2; restart n2; 300");
    for _ in 0..2 {
        assert_eq!(cluster.play("invoke c1 search pho; 50").fact("c1", "found"), ["pho"]);
    }
    assert_eq!(cluster.receivers("Unavailable").len(), 1);
}

#[test]
fn a_shard_that_is_lost_before_the_fetch_is_replaced_by_the_next_best_hits() {
    let mut cluster = Cluster::with("load=0 slow-percent=0 partial=1");
    assert_eq!(cluster.play("invoke c1 search cheese; 50").fact("c1", "found"), ["fondue", "margherita", "quiche"]);
    cluster.play("invoke c1 search cheese; 15; crash n2; crash n3; 50");
    assert_eq!((cluster.fact("c1", "found").join(" "), cluster.broken()), ("fondue nachos omelet".to_owned(), None));
}

#[test]
fn a_word_that_is_second_on_every_shard_is_missing_from_the_top_words() {
    let top = |size: u8| {
        let mut cluster = Cluster::with(&format!("5 load=0 shard-size={size}"));
        for text in ["a c"; 8].into_iter().zip(["b c"; 8]).flat_map(<[&str; 2]>::from).chain(["a", "b"]) {
            cluster.play(&format!("invoke c1 index {text}; 10"));
        }
        (cluster.play("invoke c1 top-words; 10").fact("c1", "top-words").join(", "), cluster.broken())
    };
    assert_eq!([top(1), top(2)], [("a 9, b 9".to_owned(), None), ("c 16, a 9, b 9".to_owned(), None)]);
}

#[test]
fn a_canceled_loser_does_not_answer() {
    for (cancel, answers) in [(0, 2), (1, 1)] {
        let mut cluster = Cluster::with(&format!("3 load=0 slow-percent=100 hedge=50 cancel={cancel}"));
        assert_eq!(cluster.play("invoke c1 find rice; 400").receivers("Hits").len(), answers);
    }
}

#[test]
fn a_duplicated_search_does_not_take_the_hits_for_its_first_copy() {
    let mut cluster = Cluster::with("2 clients=2 load=0 work=80 slow-percent=0 deadline=50 hedge=0 timeout=1000");
    cluster.play(
        "invoke c1 find tomato; duplicate c1>n1 Search#1; delay c1>n1 Search#1.1 60ms; cut n1>c1; 52; heal n1>c1",
    );
    cluster.play("invoke c2 index tomato tomato tomato tomato; 300");
    assert_eq!((cluster.receivers("Query").len(), cluster.receivers("Results").len(), cluster.broken()), (2, 0, None));
}

#[test]
fn an_answer_without_a_confirmed_document_is_dishonest() {
    let mut cluster = Cluster::with("load=0 slow-percent=0");
    cluster.play("invoke c1 index zebra; 20; wipe n1; restart n1; 5; invoke c1 find zebra; 50");
    assert_eq!(cluster.broken(), Some("honest-answer"));
}

#[test]
fn a_client_that_reuses_an_id_does_not_take_old_results_for_its_document() {
    let mut cluster = Cluster::with("load=0 slow-percent=0");
    cluster.play("invoke c1 find tomato; 5; wipe c1; restart c1; cut c1>n1; invoke c1 index pho; 50");
    assert_eq!((cluster.receivers("Results").len(), cluster.score()), (1, (0, 0)));
}
