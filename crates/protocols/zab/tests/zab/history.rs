//! Transaction IDs and histories.

use std::sync::Arc;

use quorum_kernel::NodeId;

use quorum_common::session::{Call, Serial, Sessions};
use quorum_zab::zab::*;

fn txn(zxid: &str) -> Txn {
    let command = "get x".parse().expect("a command");
    let call = Call { client: NodeId::client(1), serial: Serial::default(), command };
    Txn { zxid: zxid.parse().expect("a zxid"), call: Arc::new(call) }
}

fn zxids(txns: &Txns) -> Vec<String> {
    txns.iter().map(|txn| txn.zxid.to_string()).collect()
}

#[test]
fn an_id_prints_as_it_is_parsed_and_is_ordered_by_epoch_first() {
    for text in ["0.0", "1.3", "12.40"] {
        assert_eq!(text.parse::<Zxid>().map(|zxid| zxid.to_string()).as_deref(), Ok(text));
    }
    for text in ["", "1", "1.", ".1", "1.2.3", "01.2", "+1.2", "1.-2"] {
        assert!(text.parse::<Zxid>().is_err(), "{text}");
    }
    let [old, new]: [Zxid; 2] = ["1.9", "2.1"].map(|text| text.parse().expect("a zxid"));
    assert!(old < new);
    assert_eq!((old.next_in(1).to_string(), old.next_in(2)), ("1.10".to_owned(), new));
}

#[test]
fn a_history_is_searched_by_id() {
    let mut history = History::default();
    assert_eq!((history.last(), history.upto(Zxid { epoch: 7, counter: 1 })), (Zxid::ZERO, Some(0)));
    history.replace(0, &["1.1", "1.2", "3.1"].map(txn));
    let upto = |history: &History, zxid: &str| history.upto(zxid.parse().expect("a zxid"));
    let cases = [("0.0", 0), ("1.1", 1), ("1.9", 2), ("2.5", 2), ("3.1", 3), ("4.1", 3)];
    for (zxid, index) in cases {
        assert_eq!(upto(&history, zxid), Some(index), "{zxid}");
    }
    assert_eq!(zxids(&history.after(1)), ["1.2", "3.1"]);
    history.replace(2, &[txn("4.1")]);
    assert_eq!((history.length(), history.last().to_string()), (3, "4.1".to_owned()));
}

#[test]
fn a_snapshot_counts_the_transactions_that_it_replaces() {
    let snapshot = Snapshot { upto: Zxid { epoch: 1, counter: 4 }, length: 4, machine: Sessions::default() };
    let mut history = History::default();
    history.restore(&Arc::new(snapshot), &[txn("1.5")]);
    assert_eq!((history.length(), history.last().to_string()), (5, "1.5".to_owned()));
    assert_eq!(history.upto(Zxid { epoch: 1, counter: 3 }), None);
    assert_eq!(history.upto(Zxid { epoch: 1, counter: 4 }), Some(4));
    assert_eq!((zxids(&history.after(4)), history.get(4)), (vec!["1.5".to_owned()], None));
    history.replace(2, &[]);
    assert_eq!(history.length(), 4, "a snapshot can't be truncated");
}
