//! Compares `Voters` with the test cases of etcd's Raft, which `cargo xtask test --release` takes from Debian's
//! `golang-etcd-server-dev`.

use std::{collections::BTreeMap, env, fs, path::Path};

use quorum_common::voters::{Servers, Voters};
use quorum_kernel::NodeId;

/// The items of an argument such as `cfg=(1, 2)`.
fn items<'a>(line: &'a str, name: &str) -> Vec<&'a str> {
    let list = line.split_once(&format!(" {name}=(")).and_then(|(_, rest)| rest.split(')').next());
    list.into_iter().flat_map(|list| list.split(',')).map(str::trim).collect()
}

/// Our answer to a case, or `None` if it has no voters, which our configurations never do.
fn answer(line: &str) -> Option<String> {
    let ids = |name| items(line, name).into_iter().map(|id| NodeId::server(id.parse().expect("a number")));
    let (new, old): (Servers, Servers) = (ids("cfg").collect(), ids("cfgj").collect());
    let voters = Voters::joint(old, new);
    // Each server has one value, in the order in which the servers are first named.
    let mut values = [items(line, "idx"), items(line, "votes")].concat().into_iter();
    let mut value_of = BTreeMap::new();
    for id in ids("cfg").chain(ids("cfgj")) {
        value_of.entry(id).or_insert_with(|| values.next().unwrap_or("_"));
    }
    Some(match line.split(' ').next() {
        _ if new.is_empty() => return None,
        Some("committed") => voters.reached(0, |id| value_of[&id].parse().unwrap_or(0)).to_string(),
        _ if voters.agree(|id| value_of[&id] == "y") => "VoteWon".to_owned(),
        _ if voters.agree(|id| value_of[&id] != "n") => "VotePending".to_owned(),
        _ => "VoteLost".to_owned(),
    })
}

#[test]
#[ignore = "needs etcd's source"]
fn every_commit_index_and_vote_result_is_the_same() {
    let source = env::var("ETCD_SOURCE").expect("set ETCD_SOURCE to the folder with etcd's source");
    let mut compared = 0;
    for file in ["majority_commit", "majority_vote", "joint_commit", "joint_vote"] {
        let path = Path::new(&source).join(format!("raft/quorum/testdata/{file}.txt"));
        for case in fs::read_to_string(path).expect("the file exists").split("\n\n") {
            let Some((before, after)) = case.split_once("\n----\n") else { continue };
            let (line, expected) = (before.lines().last().expect("a command"), after.trim_end().lines().last());
            if let Some(ours) = answer(line) {
                assert_eq!(Some(ours.as_str()), expected, "{file}: {line}");
                compared += 1;
            }
        }
    }
    println!("{compared} cases agree");
    assert!(compared > 100, "only {compared} cases");
}
