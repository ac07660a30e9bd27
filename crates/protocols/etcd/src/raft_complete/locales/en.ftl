# The complete Raft. etcd uses its texts about servers, messages and notes too.
raft-complete = Raft, complete
raft-complete-mutant-changes-before-commit = a new leader changes the membership before it has committed an entry from its own term
raft-complete-mutant-overlapping-changes = a leader starts a membership change before the previous one is committed
raft-complete-mutant-prevote-reply-has-own-term = a server with an old term grants a PreVote in that term, so the candidate ignores it
raft-complete-mutant-snapshot-forgets-clients = a snapshot lacks the table of clients, so a retry after a restart is executed again
raft-complete-mutant-repeats-changes = a leader doesn’t recognize a late copy of a request to change the members
raft-complete-mutant-waits-for-old-entries = before it changes the membership, a new leader only waits until the entries from earlier terms in its log are committed
raft-complete-mutant-follower-reads = a follower answers reads from its own store
raft-complete-mutant-idle-follower-reads = a follower answers reads once it has applied its whole log
raft-complete-mutant-installs-any-snapshot = a follower replaces its log with any snapshot, even an old one
raft-complete-mutant-snapshot-ends-log = a follower that installs a snapshot deletes the entries after it
raft-complete-mutant-one-follower-is-enough = a leader stays as long as one follower answers
raft-complete-mutant-skips-confirmation = a leader answers reads without checking that it’s still the leader
raft-complete-mutant-reads-before-commit = a new leader answers reads before it has committed an entry from its own term
raft-complete-mutant-executes-retries = a server executes every committed entry, even a client’s retry
raft-complete-mutant-snapshot-forgets-voters = a snapshot lacks the configuration, so a restarted server counts majorities of the first one
raft-complete-mutant-snapshot-forgets-last-entry = a server with no entries after its snapshot votes for any log
raft-complete-mutant-snapshot-in-two-writes = a server saves a snapshot’s index before its data, so a crash in between skips entries
raft-complete-mutant-uses-applied-voters = a server counts majorities of the last configuration that it has applied, which is an old one after a restart
raft-complete-mutant-swaps-at-once = a leader swaps one voter for another in a single entry, without joint consensus
raft-complete-mutant-no-heartbeats = a leader sends no heartbeats, so its followers keep replacing it
raft-complete-mutant-never-sends-snapshot = a leader never sends its snapshot, so a follower that needs discarded entries can’t catch up
raft-complete-mutant-never-retries = a client never repeats a request, so one lost message leaves it waiting forever
raft-complete-mutant-reuses-numbers = a client reuses its numbers after a restart, so servers mistake a new request for a retry
raft-complete-mutant-renumbers-retries = a client gives each retry a new number, so servers execute its request twice
raft-complete-mutant-sends-ahead = a client sends its next request without waiting, so its requests can arrive out of order
raft-complete-mutant-leaves-early = a voter stops starting elections before its removal is committed, although it can be the only server that can win
raft-complete-setting-voters = Voters at the start
raft-complete-setting-pre-vote = PreVote
raft-complete-setting-check-quorum = CheckQuorum
raft-complete-setting-snapshot-every = Entries between two snapshots
raft-complete-setting-kept-entries = Entries kept after a snapshot
raft-complete-setting-lease = Leases for reads
raft-complete-setting-election-timeout = Shortest election timeout (ms)
raft-complete-try-1 = Wait for a leader, and tell c1 to send “replace n2 n5”. How many entries does that take?
raft-complete-try-2 = Crash a follower, send a dozen writes, and restart it. What does the leader send it?
raft-complete-try-3 = Isolate a follower for two seconds, and let it rejoin. Then turn PreVote off, and try again.

# Properties, and why they are true or false.
raft-complete-election-safety = Election safety
raft-complete-log-matching = Log matching
raft-complete-leader-completeness = Leader completeness
raft-complete-state-machine-safety = State machine safety
raft-complete-linearizable = The answers are linearizable
raft-complete-stable-leader = A connected majority has a stable leader
raft-complete-one-leader-per-term = no term has had two leaders
raft-complete-two-leaders = { $a } and { $b } both won the election in term { $term }
raft-complete-logs-match = entries with the same index and term are identical
raft-complete-logs-differ = { $a } and { $b } both have an entry from term { $term } at index { $index }, but their logs aren’t identical up to that point
raft-complete-committed-upto = the log is committed up to index { $index }
raft-complete-leader-lacks = { $leader } became leader of term { $term } without the committed entry at index { $index }
raft-complete-applied-differently = { $node } applied { $entry } at index { $index }, but another server applied { $first } there
raft-complete-answers-fit = a single copy of the data could have given every answer so far
raft-complete-no-majority = no majority is connected and agrees on who the voters are
raft-complete-changes-once = Each membership change is made once
raft-complete-no-change-repeated = no late request has changed the members again
raft-complete-change-repeated = a late copy of { $client }’s request has changed the members again: { $entry }
raft-complete-limit-clients = Followers don’t forward requests, so a client has to reach the leader.
raft-complete-limit-disk = A server with a new disk has forgotten its vote and its log. Remove it, and add it as a new member.
raft-complete-limit-deaf = Without CheckQuorum, a leader that can send messages but can’t receive them never steps down.
raft-complete-stable = { $leader } has led for ten heartbeats since the last fault
raft-complete-unstable = { $servers } are a connected majority, but no leader has lasted ten heartbeats since the last fault

# Nodes.
raft-complete-term = term { $term }
raft-complete-leader = leader
raft-complete-candidate = candidate
raft-complete-pre-candidate = asking around
raft-complete-follower = follower
raft-complete-follower-of = follower of { $leader }
raft-complete-learner = learner
raft-complete-spare = not a member
raft-complete-add = Add as a voter
raft-complete-remove = Remove from the cluster
raft-complete-view-members = Members
raft-complete-view-members-about = Each server uses the latest configuration in its own log, even if it isn’t committed yet. An arrow means joint consensus.
raft-complete-board-voters = voters
raft-complete-board-learners = learners
raft-complete-board-snapshot = snapshot up to
raft-complete-board-log = log up to
raft-complete-data = { $data }
raft-complete-view-picture-about = Each server’s log. A new list of voters is an entry too, and takes effect as soon as it’s in a server’s log.
raft-complete-picture-voters = { $count ->
    [one] 1 voter
   *[other] { $count } voters
}
raft-complete-picture-no-op = no-op
raft-complete-picture-snapshot = in snapshot

# Messages.
raft-complete-look-request-vote = RequestVote
raft-complete-look-vote-granted = Vote, granted
raft-complete-look-vote-refused = Vote, refused
raft-complete-look-append-entries = AppendEntries
raft-complete-look-heartbeat = heartbeat
raft-complete-look-append-response = AppendResponse
raft-complete-look-append-refused = AppendResponse, refused
raft-complete-look-pre-vote = PreVote
raft-complete-look-pre-vote-granted = PreVoteReply, yes
raft-complete-look-pre-vote-refused = PreVoteReply, no
raft-complete-look-install-snapshot = InstallSnapshot
raft-complete-look-timeout-now = TimeoutNow
raft-complete-look-request = Request
raft-complete-look-reply = Reply

# Notes.
raft-complete-entry = “{ $command }” from term { $term }
raft-complete-no-op = the no-op from term { $term }
raft-complete-starts-election = { $node } starts an election in term { $term }
raft-complete-votes = { $node } votes for { $candidate } in term { $term }
raft-complete-leads = { $node } becomes leader of term { $term }
raft-complete-steps-down = { $node } is now a follower in term { $term }
raft-complete-removes = { $node } deletes its entries from index { $from } onward
raft-complete-commits = { $node } now knows that entry { $index } is committed
raft-complete-applies = { $node } applies entry { $index }: { $entry }
raft-complete-confirms = { $node } sends heartbeats to check that it’s still the leader before it allows a read
raft-complete-confirmed = a majority has confirmed that { $node } is the leader, so the read can go ahead
raft-complete-reads-alone = { $node } allows the read without asking a majority
raft-complete-read-waits = { $node } holds a read until an entry from its own term is committed
raft-complete-lease-starts = { $node } has a lease
raft-complete-lease-expires = { $node }’s lease has expired
raft-complete-asks-for-pre-votes = { $node } asks whether it could win an election in term { $term }
raft-complete-stays-loyal = { $node } doesn’t support { $candidate }, because the cluster has a leader
raft-complete-lost-quorum = { $node } steps down, because it hasn’t heard from a majority
raft-complete-change-waits = { $node } can’t start “{ $change }” until its earlier entries are committed
raft-complete-reconfigures = { $node } changes the voters to { $voters }
raft-complete-reconfigures-learners = { $node } changes the members. Voters: { $voters }. Learners: { $learners }
raft-complete-retires = { $node } steps down, because it’s no longer a voter
raft-complete-hands-over = { $node } tells { $target } to start an election at once
raft-complete-transfer-failed = { $node } gives up on the transfer, and takes commands again
raft-complete-compacted = { $node } has a snapshot, so it discards its entries before index { $before }
raft-complete-installed = { $node } installs the leader’s snapshot, which reaches up to index { $index }
raft-complete-era = term { $term }: { $node } leads

# The rule sheet.
raft-complete-rules-state = On disk, a server keeps its term, its vote, its log and its latest snapshot. It uses the latest configuration in its log, committed or not. A leader also knows which members have answered lately, and which changes are waiting.
raft-complete-rule-log = Basic Raft.
raft-complete-rule-log-about = Vote, replicate, commit and apply as in Raft. Only count the voters of your latest configuration. Before a read, confirm that you still lead, unless you have a lease.
raft-complete-rule-request = Request.
raft-complete-rule-request-about = As the leader, accept a client’s request, and answer when it’s done. If you aren’t the leader, redirect the client to the leader.
raft-complete-rule-ask = Ask first.
raft-complete-rule-ask-about = With PreVote, if you don’t hear from a leader, ask the voters whether you could win the next term. Only start that term if a majority says yes. Learners and spare servers never ask.
raft-complete-rule-pre-vote = Answer a PreVote.
raft-complete-rule-pre-vote-about = Say yes if the proposed term is later than yours, the sender’s log is at least as up to date as yours, and you have no working leader. A yes carries the proposed term. Don’t change your own term or vote.
raft-complete-rule-stay = Keep your leader.
raft-complete-rule-stay-about = You have a working leader if you lead, or have heard from the leader within the shortest election timeout. With CheckQuorum, ignore requests for votes during that time, except during a leadership transfer.
raft-complete-rule-check-quorum = Check the quorum.
raft-complete-rule-check-quorum-about = As a leader with CheckQuorum, check once per election timeout that a majority has answered you. If not, step down.
raft-complete-rule-change = Change the members.
raft-complete-rule-change-about = As the leader, wait until the last change and an entry from your own term are committed. Then add the new configuration to your log, unless this request has already been executed.
raft-complete-rule-joint = Joint consensus.
raft-complete-rule-joint-about = To replace a voter, first add a configuration that needs a majority of both the old and the new voters. Once it’s committed, add a configuration with only the new voters.
raft-complete-rule-leave = Leave.
raft-complete-rule-leave-about = As the leader, send a last heartbeat to a server whose removal is committed. If you’re no longer a voter yourself, step down once that change is committed.
raft-complete-rule-transfer = Transfer.
raft-complete-rule-transfer-about = As the leader, stop accepting writes. Once the target has your whole log, send it TimeoutNow, which makes it start an election without PreVote. Give up after an election timeout. With leases, refuse a transfer.
raft-complete-rule-snapshot = Snapshot.
raft-complete-rule-snapshot-about = Every few entries, save your state machine with its configuration and its table of clients. Only then discard old entries. After a crash, start from the snapshot.
raft-complete-rule-install = Install.
raft-complete-rule-install-about = As the leader, send your snapshot to a follower that needs discarded entries. As a follower, install the snapshot if it goes beyond your commit index.
raft-complete-rule-client = Client.
raft-complete-rule-client-about = Number each request, and keep sending it until you get an answer. After a timeout, try the next server.

raft-complete-letter-request-vote = Vote for me in term { $term }?
raft-complete-letter-vote = { $granted ->
    [true] My vote for term { $term }
   *[other] No vote for you in term { $term }
}
raft-complete-letter-append-entries = { $entries ->
    [0] I’m still the leader
   *[other] { $item-id ->
        [no-op] I lead term { $term }
       *[other] Add “{ $item }”
    }
}
raft-complete-letter-append-response = { $success ->
    [true] Got it
   *[other] I can’t add that
}
raft-complete-letter-pre-vote = Would you vote for me?
raft-complete-letter-pre-vote-reply = { $granted ->
    [true] I would
   *[other] I wouldn’t
}
raft-complete-letter-install-snapshot = Here’s my snapshot
raft-complete-letter-timeout-now = Take over now
raft-complete-letter-request = { $command }
raft-complete-letter-reply = { $answer ->
    [ok] Done
    [refused] Refused
   *[other] { $answer }
}
raft-complete-letter-reply-otherwise = I’m not the leader
raft-complete-card-disk-term = Term { $term }

# The game’s board.
raft-complete-board-ask-again = Ask again
raft-complete-board-send-heartbeat = Heartbeat
raft-complete-board-time-out = Time out
raft-complete-board-no-taker = No leader
raft-complete-board-request-at = { $request } via { $server }
raft-complete-board-ask-server = Ask { $server }
raft-complete-board-numbered = { $request } #{ $number }
raft-complete-board-get = Price?
raft-complete-board-put = Set { $value }
raft-complete-board-buy = Buy
raft-complete-board-add = Add { $server }
raft-complete-board-remove = Remove { $server }
raft-complete-board-replace = Swap { $old } for { $new }
raft-complete-board-yes = Yes
raft-complete-board-no = No
raft-complete-board-ask = Vote for me!
raft-complete-board-heartbeat = Still with me?
raft-complete-board-copy = Copy entry { $index }
raft-complete-board-confirmation = I follow you
raft-complete-board-install = Snapshot up to { $index }
raft-complete-board-promise-ends = My promise has expired.
raft-complete-board-lease-ends = My lease has expired.
raft-complete-board-reads-alone = My copy says { $value }.
raft-complete-board-reads-confirmed = A majority has answered. It’s { $value }.
raft-complete-board-reads-by-lease = My lease still runs. It’s { $value }.
raft-complete-board-confirms = Am I still the leader? I’ll ask.
raft-complete-board-refuses-log = No. Your log is behind mine.
raft-complete-board-refuses-term = No. Term { $term } is taken.
raft-complete-board-still-leads = No. I’m still the leader.
raft-complete-board-outdated = No. I’m in term { $term } now.
raft-complete-board-ignores-snapshot = I’m past that snapshot.
raft-complete-board-installs = I install the snapshot up to { $index }.
raft-complete-board-copies = I’ve copied entry { $index }.
raft-complete-board-votes = I vote for { $candidate }.
raft-complete-board-wins = I lead term { $term }!
raft-complete-board-steps-down = There’s a newer term, so I step down.
raft-complete-board-commits = Entry { $index } is committed.
raft-complete-board-sells = Entry { $index } sells { $person } a ticket.
raft-complete-board-skips = Entry { $index } sells { $person } nothing.
raft-complete-board-has-promised = No. I’ve promised not to vote yet.
raft-complete-board-stays-loyal = No. I still have a leader.
raft-complete-board-quits = No majority answers, so I step down.
raft-complete-board-change-waits = That change has to wait.
raft-complete-board-joins = Now both lists need a majority.
raft-complete-board-reconfigures = My majority is now { $needed } of { $count }.
raft-complete-board-nothing = nothing
raft-complete-board-entry = entry
raft-complete-board-term = term
raft-complete-board-clock = clock
raft-complete-board-store = its copy
raft-complete-board-lease = lease { $left } s
raft-complete-board-promise = promise { $left } s
raft-complete-board-serial = #{ $number }
raft-complete-board-joint = both lists
raft-complete-board-alarm-stale = { $person } sees the old price!
raft-complete-board-alarm-twice = { $person } pays twice!
raft-complete-board-alarm-lost = Committed entry { $index } is lost!
raft-complete-board-is-idle = hasn’t asked yet
raft-complete-board-is-waiting = has no answer yet
raft-complete-board-is-done = is told “done”
raft-complete-board-without = { $count ->
    [0] all vote
   *[other] no { $servers }
}
raft-complete-board-is-refused = was refused
raft-complete-board-cost = waited for { $rounds } { $rounds ->
    [one] round trip
   *[other] round trips
}, { $writes } { $writes ->
    [one] disk write
   *[other] disk writes
}
