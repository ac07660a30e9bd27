//! Earlier names in the legends. Instructors' lessons contain them, as in `{{Vote: granted}}`.

use quorum_kernel::Text;

/// The ID of an item's text, and an English name that the item had.
const EARLIER_NAMES: &[(&str, &str)] = &[
    ("tpc-look-inquiry", "Inquiry: asks for the decision"),
    ("tpc-look-release", "Release: end of a read lock"),
    ("tpc-look-uncertain", "Uncertain: in doubt too"),
    ("locks-look-granted", "Answer, granted"),
    ("locks-look-granted", "Answer: lock available"),
    ("locks-look-taken", "Answer, refused"),
    ("locks-look-taken", "Answer, taken"),
    ("locks-look-taken", "Answer: lock not available"),
    ("locks-look-value-refused", "Value: read rejected"),
    ("locks-look-value-refused", "Value, refused"),
    ("locks-look-write-refused", "Written: write rejected"),
    ("locks-look-write-refused", "Written, refused"),
    ("hash-ring-look-announce", "Announce: newest view"),
    ("hash-ring-look-change", "Change: join or leave"),
    ("hash-ring-look-copy", "Copy: keys handed over"),
    ("hash-ring-look-pull", "Pull: request for keys"),
    ("hash-ring-look-ready", "Ready: has all its keys"),
    ("hash-ring-look-stale", "Stale: outdated view"),
    ("raft-look-append-refused", "AppendResponse: refused"),
    ("raft-look-heartbeat", "AppendEntries (heartbeat)"),
    ("raft-look-heartbeat", "AppendEntries, no entries (heartbeat)"),
    ("raft-look-vote-granted", "Vote: granted"),
    ("raft-look-vote-refused", "Vote: refused"),
    ("zab-look-ack-epoch", "AckEpoch: promised"),
    ("zab-look-diff", "Diff: what a follower lacks"),
    ("zab-look-notification", "Notification (looking)"),
    ("zab-look-notification", "Notification from a looking server"),
    ("zab-look-notification", "Notification, of one that looks"),
    ("zab-look-settled", "Notification from a follower or leader"),
    ("zab-look-settled", "Notification (following or leading)"),
    ("zab-look-settled", "Notification, of one that follows or leads"),
    ("zab-look-snap", "Snap: all anew"),
    ("zab-look-trunc", "Trunc: last transaction to keep"),
    ("zab-look-trunc", "Trunc: transactions to drop"),
    ("zab-look-trunc", "Trunc: transactions to delete"),
    ("zab-look-trunc", "Trunc: what it has too much"),
];

/// The English names that this item of a legend had before.
pub fn earlier_legend_names(item: &Text) -> Vec<String> {
    EARLIER_NAMES.iter().filter(|(id, _)| *id == item.id).map(|(_, name)| (*name).to_owned()).collect()
}
