# Transactions across groups, after Spanner.
spanner = Spanner
spanner-try-1 = Tell c1 to send “transfer x 30”, and crash n1 while it waits. Who finishes the transfer?
spanner-try-2 = Change the uncertainty, and send “put x 200”. How long does the leader wait?
spanner-try-3 = Choose two clients and a clock error of 200 ms. Let c1 write, and let c2 read right after that. What does c2 see?
spanner-limit-majority = A group with fewer than three servers needs every one of them.
spanner-limit-leaders = Followers don’t pass messages on, so leaders have to reach each other and the clients.
spanner-limit-disk = A server with a new disk has forgotten its vote and its log.
spanner-mutant-no-commit-wait = the coordinator announces a commit without waiting
spanner-mutant-forgets-read-promise = after answering a read, a group can still commit with a lower timestamp
spanner-mutant-reads-past-prepare = a read doesn’t wait for a prepared write
spanner-mutant-snapshot-isolation = transactions read without locks, and only two writes to the same key conflict
spanner-mutant-no-conflict-check = transactions read without locks, and a write never checks for conflicts
spanner-setting-uncertainty = Uncertainty that the nodes assume (ms)
spanner-setting-skew = Real error of each clock (ms)
spanner-serializable = Transactions are serializable
spanner-externally-consistent = Their order agrees with real time
spanner-has-order = there’s such an order that explains all reads
spanner-unchecked = this is no longer checked, because the history is too long, or a client has lost its disk
spanner-request-of = { $client }’s “{ $request }”
spanner-releases-locks = All locks are released
spanner-locked-servers = servers with open transactions: { $count }
spanner-look-raft = Raft: inside a group
spanner-look-read = Read: with a lock
spanner-look-read-at = ReadAt: without a lock
spanner-look-value = Value
spanner-look-commit = Commit
spanner-look-prepared = Prepared
spanner-look-inquiry = Inquiry
spanner-look-committed = Outcome: committed
spanner-look-aborted = Outcome: aborted
spanner-view-transactions = Transactions
spanner-view-transactions-about = Each client’s transactions with their timestamps, and each leader’s commit wait.
spanner-view-versions = Versions
spanner-view-versions-about = Each server’s newest versions, and the locks on its account.
spanner-view-picture-about = Each node only knows that the time is somewhere in its bar. It takes timestamps from the right end.
spanner-commit-wait = commit wait
spanner-stamp-open = in progress
spanner-stamp-done = confirmed
spanner-stamp-saw = saw x = { $x }, y = { $y }
spanner-board-versions = Versions
spanner-board-locks = Locks
spanner-version = { $value } from { $timestamp } on
spanner-read-lock = { $client } reads
spanner-write-lock = { $client } writes
spanner-bar = { $request }
spanner-bar-done = { $request } at { $timestamp }
spanner-bar-aborted = { $request }: aborted
spanner-clients = Clients
spanner-group = Group for { $key }
spanner-balance = { $key }: { $value }
spanner-follower = follower
spanner-uncertain = clock ±{ $ms } ms
spanner-locked = locked
spanner-waiting = waits until { $timestamp }
spanner-leads = { $node } becomes its group’s leader
spanner-begins = { $node } begins “{ $request }”
spanner-reads-at = { $node }’s time is between { $earliest } and { $latest }, so it reads at the later one
spanner-too-little = { $node } finds too little money, and changes nothing
spanner-is-done = { $node }’s “{ $request }” is done, with timestamp { $timestamp }
spanner-retries = { $node }’s “{ $request }” was aborted, so it tries again
spanner-delays-read = { $node } can’t answer a read at { $timestamp } until a prepared write is decided
spanner-wounds = { $node } wants to abort { $victim }’s transaction, because { $older }’s is older
spanner-finds-conflict = { $node } finds that { $key } has changed since { $client } read it
spanner-prepares = { $node }’s group prepares { $client }’s transaction
spanner-picks = { $node } commits at { $timestamp }. Its time was between { $earliest } and { $latest }
spanner-waits = { $node } waits { $ms } ms, until { $timestamp } has certainly passed
spanner-has-waited = { $node } is sure that { $timestamp } has passed
spanner-applies = { $node } stores { $key } = { $value } with timestamp { $timestamp }
spanner-rules-state = Each group keeps its account’s versions, the locks, the outcomes of transactions, and the highest timestamp that it has used or promised. All of that survives a crash. Every node’s clock gives an interval from the earliest to the latest possible time.
spanner-rule-begin = Begin.
spanner-rule-begin-about = As a client, start a transaction that writes by reading both accounts under locks. Say when its first attempt began, which gives its age. Keep your writes to yourself for now. A “put” reads nothing.
spanner-rule-lock = Read lock.
spanner-rule-lock-about = As a group, serve waiting transactions oldest first. Grant a read lock once no other transaction has the write lock, and return the newest version.
spanner-rule-wound = Wound or wait.
spanner-rule-wound-about = If a transaction needs a lock that an older one has, let it wait. If a younger one has the lock, give up on the younger one.
spanner-rule-commit = Ask to commit.
spanner-rule-commit-about = As a client, pick one group as the coordinator. Send each group in the transaction its write and the coordinator’s name. You’re done when you get a commit timestamp.
spanner-rule-prepare = Prepare.
spanner-rule-prepare-about = As a group, take the write lock if the transaction writes your account, and abort if that has changed since it was read. Pick a prepare timestamp above all that you’ve used or promised, and tell the coordinator.
spanner-rule-decide = Decide.
spanner-rule-decide-about = As the coordinator, commit once all groups are prepared. The timestamp has to be at least every prepare timestamp and your clock’s latest time, and above all that you’ve used or promised.
spanner-rule-wait = Commit wait.
spanner-rule-wait-about = As a leader, keep a commit to yourself until your clock’s earliest time is past its timestamp. Then tell the client and the groups, including your own.
spanner-rule-apply = Apply.
spanner-rule-apply-about = As a group, store a committed write as a new version with the commit timestamp. After a commit or an abort, release the locks. Remember the outcome, and repeat it if you’re asked again.
spanner-rule-give-up = Give up.
spanner-rule-give-up-about = As a group, abort a transaction that has been open for too long, or that the other group asks about. If it’s already decided, repeat the outcome instead. If you’ve prepared it and don’t coordinate it, you can only ask the coordinator.
spanner-rule-read-only = Only read.
spanner-rule-read-only-about = As a client, take your clock’s latest time as the timestamp, and read both accounts at that timestamp. You need no locks and no commit.
spanner-rule-safe-time = Safe time.
spanner-rule-safe-time-about = As any server, answer a read at a timestamp with the newest version up to it. But first, your group has to promise that new writes get higher timestamps, and learn the outcome of any write that’s prepared at or below it.
spanner-rule-retry = Retry.
spanner-rule-retry-about = As a client, repeat an unanswered message to all servers of its group. After an abort, begin again, but keep the transaction’s age.
spanner-rule-log = Log.
spanner-rule-log-about = Each group runs Raft. As its leader, put each message into the log with your clock’s interval, and only act once it’s committed. Followers execute it silently. A group of one uses its disk instead.

spanner-letter-read = Lock and read
spanner-letter-read-at = Read as of { $timestamp }
spanner-letter-value = It’s { $version-value }
spanner-letter-commit = { $write ->
    [none] Commit. I only read { $key }
   *[other] Commit { $key } = { $write }
}
spanner-letter-prepared = I’m prepared
spanner-letter-inquiry = Abort, unless decided
spanner-letter-outcome = { $timestamp ->
    [none] Aborted
   *[other] Committed at { $timestamp }
}
spanner-letter-raft = { $entries ->
    [0] I’m still the leader
   *[other] Add this to your log
}
spanner-letter-raft-otherwise = A Raft message
