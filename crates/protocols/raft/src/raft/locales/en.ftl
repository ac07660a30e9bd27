# Raft.
raft = Raft
raft-mutant-forgets-vote = a server forgets its vote when it restarts, so it can vote twice in the same term
raft-mutant-no-log-check = servers also vote for candidates with outdated logs, so committed entries can be lost
raft-mutant-commits-old-term = a leader commits entries from older terms as soon as a majority has them, although they can still be lost
raft-mutant-leader-overwrites = a new leader deletes entries from its log, even though they might be committed
raft-mutant-sends-before-write = a server replies before writing to disk, so a crash can erase data that was already confirmed
raft-mutant-counts-half = half of the servers count as a majority, so one term can have two leaders
raft-mutant-skips-confirmation = a leader answers reads without checking that it’s still the leader, so its answers can be stale
raft-mutant-reads-before-commit = a new leader answers reads before it has committed an entry from its term, so it can miss the latest writes
raft-mutant-lease-ignores-drift = a lease isn’t shortened to allow for clock drift, so a leader with a slow clock can still hold it after a new election
raft-mutant-counts-late-answers = a leader counts a late answer to an earlier heartbeat for a newer read, so its answers can be stale
raft-mutant-no-leader = there’s no leader, and each server adds entries as they arrive, so their order can differ
raft-mutant-no-leader-replaces = there’s no leader, and a copy replaces the entry at its index, even a committed one
raft-mutant-no-leader-refuses = there’s no leader, and a server refuses a copy if its index is taken, so logs can stay different
raft-mutant-no-election = a server becomes leader as soon as its timeout expires, so several can take over at once
raft-mutant-votes-twice = a server votes for several candidates in one term, so that term can have two leaders
raft-mutant-obeys-old-leader = a follower accepts entries from earlier terms’ leaders, so a leader can still commit after it was replaced
raft-mutant-obeys-until-new-leader = a follower accepts an old leader’s entries until it hears from the new leader, although it has already voted
raft-mutant-checks-index-only = a follower doesn’t check the previous entry’s term, so it can keep a wrong entry
raft-mutant-checks-length-only = a follower checks its log’s length instead of the previous entry, so it can keep a wrong entry
raft-mutant-longest-log = a voter only compares the logs’ lengths, so a long but outdated log can win
raft-mutant-last-term-only = a voter only compares the last entries’ terms, so a log that lacks its last entries can win
raft-mutant-counts-old-votes = a candidate counts a vote from an earlier term, so one term can have two leaders
raft-mutant-counts-repeated-votes = a candidate counts a vote again if it arrives twice, so a minority can elect it
raft-mutant-counts-old-confirmations = a leader counts a confirmation from an earlier term, although its log has changed since
raft-mutant-counts-sent-entries = a leader counts a confirmation for all entries that it has sent, even those that never arrived
raft-mutant-times-out-once = a candidate never times out, so a split vote can leave the cluster without a leader forever
raft-mutant-deletes-later-entries = a follower deletes everything after a message’s last entry, so a late message erases confirmed entries
raft-mutant-trusts-heartbeats = a follower doesn’t check the previous entry’s term in a heartbeat, so it can commit a wrong entry
raft-mutant-commits-unchecked = a follower commits as far as its leader before their logs match, so it can execute a wrong entry
raft-mutant-applies-uncommitted = a leader executes an entry before it’s committed, although the entry can still be lost
raft-mutant-fixed-timeout = all servers have the same election timeout, so they can split the vote again and again
raft-mutant-never-resends = a leader never resends a lost entry, so it can wait for a majority forever
raft-limit-clients = Followers don’t pass requests on, so a client has to reach the leader.
raft-limit-deaf = Without CheckQuorum and PreVote, a leader that can’t receive never steps down, and a follower that can’t receive keeps deposing leaders.
raft-limit-disk = A server with a new disk has forgotten its vote and its log.

# Settings.
raft-setting-reads = Reads
raft-reads-log = through the log
raft-reads-any-server = from any server
raft-reads-read-index = by ReadIndex
raft-reads-lease = by lease
raft-setting-election-timeout = Shortest election timeout (ms)
raft-setting-no-op = A new leader adds a no-op
raft-setting-pipelining = A leader sends more entries without waiting for answers
raft-setting-wait-for-all = A commit waits for all servers
raft-setting-batch = The most entries in one message

# Things to try.
raft-try-1 = Press Play, wait for a leader and crash it. How long is the cluster without a leader?
raft-try-2 = Isolate two of the five servers, and tell c1 to send “put x 1”. Does c1 get a reply? Isolate a third server, and try again.
raft-try-3 = Go back to the first election and drop one vote. This starts a new branch, and the original run stays on the timeline.

# Properties, and why they are true or false.
raft-election-safety = Election safety
raft-leader-append-only = Leader append-only
raft-log-matching = Log matching
raft-leader-completeness = Leader completeness
raft-state-machine-safety = State machine safety
raft-live-leader = The cluster has a leader
raft-entry-committed = An entry is committed
raft-linearizable = No stale reads
raft-exclusive-lease = Only the newest leader holds a lease

raft-no-election-yet = no election yet
raft-terms = { $terms }
raft-term-led = term { $term }: leader { $leader }
raft-term-lost = term { $term }: no leader
raft-term-open = term { $term }: no leader yet
raft-two-leaders = { $a } and { $b } both won the election in term { $term }

raft-no-leader-appends = there’s no leader
raft-leaders-append = { $leaders }
raft-leader-length = { $length ->
    [0] { $leader } hasn’t deleted or replaced any entries since it became leader (its log is empty)
    [one] { $leader } hasn’t deleted or replaced any entries since it became leader (its log has one entry)
   *[other] { $leader } hasn’t deleted or replaced any entries since it became leader (its log has { $length } entries)
}
raft-leader-overwrote = while it was leader, { $leader } deleted its entries from index { $from } onward (the last one was at index { $upto })

raft-logs-agree = { $servers ->
    [one] there’s only one log
    [2] both logs agree up to index { $index }
   *[other] all { $servers } logs agree up to index { $index }
}
raft-logs-agree-nowhere = { $servers ->
    [one] there’s only one log
    [2] no entry is in both logs
   *[other] no entry is in all { $servers } logs
}
raft-logs-differ = { $a } and { $b } both have an entry from term { $term } at index { $index }, but their logs aren’t identical up to that point

raft-nothing-committed = nothing has been committed yet
raft-committed-upto = the log is committed up to index { $index }
raft-leader-complete = when { $leader } became leader of term { $term }, its log had every entry that was committed in earlier terms; the log is now committed up to index { $index }
raft-leader-lacks = { $leader } led term { $term } without the entry at index { $index }, which was committed in term { $committed-in }
raft-committed-twice = in term { $term }, { $leader } committed { $entry } at index { $index }, but { $first } was already committed there

raft-nothing-applied = nothing has been applied yet
raft-applied-upto = { $index ->
    [0] none on { $node }
   *[other] { $index } on { $node }
}
raft-applied-none-up = the servers agreed on every entry they applied; no server is running now
raft-applied-same = the servers agree on every entry they’ve applied; the last applied index is { $nodes }
raft-applied-differently = { $node } applied { $entry } at index { $index }, but another server applied { $first } there

raft-answers-fit = a single copy of the data could have given every answer so far, so the answers are linearizable
raft-no-lease = no server holds a lease
raft-lease-held = { $holder } holds a lease, and there’s no newer leader
raft-lease-outlived = { $holder } still held a lease while { $leader } was already the leader of term { $term }

raft-leads = { $leader } leads term { $term }
raft-no-live-leader = { $past }; { $present }
raft-nobody-led = there has been no leader yet
raft-leader-down = { $leader }, leader of term { $term }, is down
raft-leader-paused = { $leader }, leader of term { $term }, is paused
raft-leader-outdated = { $leader }, leader of term { $term }, doesn’t know yet that a newer term has started
raft-leader-without-majority = { $leader } leads term { $term }, but too few servers are running to form a majority
raft-leader-stepped-down = { $leader } no longer leads term { $term }
raft-election-running = in the election for term { $term }, { $candidates }
raft-has-votes = { $node } has { $votes } of the { $needed } votes it needs
raft-no-candidate = no election is running
raft-one-newest-leader = “leader” only means the leader with the newest term. To ask for two leaders, use “role” for each of them, or “stale-leader”.

# Nodes.
raft-term = term { $term }
raft-follower = follower
raft-follower-of = follower of { $leader }
raft-follower-voted = follower, voted for { $candidate }
raft-candidate = candidate, { $votes ->
    [one] one vote
   *[other] { $votes } votes
} (needs { $needed })
raft-leader = leads term { $term }
raft-leader-without-term = leader
raft-server = server
raft-with-value = { $role }, { $key }={ $value }
raft-leader-with-lease = leads with a lease
raft-keeps-term = on disk: term { $term }, empty log
raft-keeps-log = on disk: term { $term }, log up to index { $last }
raft-keeps-boot-count = on disk: boot count { $boots }
raft-tally = Votes for { $node } in term { $term }

# Messages.
raft-look-request-vote = RequestVote
raft-look-vote-granted = Vote, granted
raft-look-vote-refused = Vote, refused
raft-look-append-entries = AppendEntries
raft-look-heartbeat = heartbeat
raft-look-append-response = AppendResponse
raft-look-append-refused = AppendResponse, refused
raft-look-request = Request
raft-look-reply = Reply

# Notes.
raft-entry = { $term ->
    [0] “{ $command }”
   *[other] “{ $command }” from term { $term }
}
raft-entry-noop = the no-op from term { $term }
raft-note-started-election = { $node } starts an election in term { $term }
raft-note-voted = { $node } votes for { $candidate } in term { $term }
raft-note-leads = { $node } becomes leader of term { $term }
raft-note-stepped-down = { $node } becomes a follower in term { $term }
raft-note-removed = { $node } deletes its entries from index { $from } onward
raft-note-committed = { $node } knows that entry { $index } is committed
raft-note-applied = { $node } applies entry { $index }: { $entry }
raft-note-confirming = { $node } sends heartbeats to check that it’s still the leader before it answers { $client }
raft-note-read-waits = { $node } can’t answer { $client } until it has committed an entry from its own term
raft-note-read-unchecked = { $node } tells { $client } “{ $answer }” without asking any other server
raft-note-read-confirmed = { $node } tells { $client } “{ $answer }”, because a majority has confirmed that it’s the leader
raft-note-read-leased = { $node } tells { $client } “{ $answer }” right away, because it holds a lease
raft-note-lease-started = { $node } gets a lease, because a majority has promised not to vote for a while
raft-note-lease-expired = { $node }’s lease expires, so it can no longer answer reads on its own
raft-note-ignored = { $node } ignores { $candidate }’s request for a vote, because a leader could still hold a lease
raft-note-refused-later = { $node } refuses to vote for { $candidate }, because its own log ends in a later term (term { $term })
raft-note-refused-longer = { $node } refuses to vote for { $candidate }, because its own log is longer
raft-era-candidate = term { $term }: { $node } is a candidate
raft-era-leads = term { $term }: { $node } leads

# Views.
raft-view-roles = Terms
raft-view-roles-about = The bars show when each server was a candidate or the leader. Dots mark its votes for other servers.
raft-view-picture-about = Each server’s log. A check means committed. A log that ends in a later term wins votes.
raft-picture-noop = no-op
raft-picture-votes = { $votes } of { $needed } votes
raft-picture-voted = voted for { $candidate }
raft-picture-voted-later = voted { $candidate }: term { $theirs } beats { $own }
raft-lane-candidate = candidate in term { $term }
raft-lane-leads = leads term { $term }
raft-lane-votes = votes for { $candidate } in term { $term }
raft-view-logs = Logs
raft-view-logs-about = Each server’s log on disk. Entries have an index, a term (t1, t2, …) and a command. The commit index isn’t on disk, so a crashed server forgets which entries are committed.
raft-board-term = term
raft-board-vote = vote
raft-board-committed = known to be committed
raft-board-open = not known to be committed
raft-board-number = { $n }
raft-board-vote-for = { $candidate }
raft-board-entry = { $index } t{ $term } { $command }
raft-board-noop = { $index } t{ $term } no-op
raft-board-more = … { $n } earlier

# Goals.
raft-votes-so-far = { $node } has { $votes } of the { $needed } votes it needs
raft-followers-so-far = { $followers ->
    [0] { $leader } leads term { $term } and has no followers (goal: { $needed })
    [one] { $leader } leads term { $term } and has one follower (goal: { $needed })
   *[other] { $leader } leads term { $term } and has { $followers } followers (goal: { $needed })
}
raft-committed-so-far = commit index: { $reached } (goal: { $index })
raft-term-so-far = highest term: { $reached } (goal: { $term })

# The rule sheet.
raft-rules-state = On disk, a server keeps its term, its vote in that term, and its log. In memory, it keeps its role and how much of the log is committed. A leader also knows how far each follower’s log matches its own.
raft-rule-timeout = Timeout.
raft-rule-timeout-about = If you don’t hear from a leader in time, start the next term, vote for yourself, and ask the others for votes.
raft-rule-term = Terms.
raft-rule-term-about = If a message has a later term, adopt it and become a follower. Reject requests from earlier terms.
raft-rule-vote = Vote.
raft-rule-vote-about = Vote once per term, and only for a candidate whose log is at least as up to date as yours: a later last term, or the same and at least as long. Save the vote before you answer.
raft-rule-win = Win.
raft-rule-win-about = With votes from a majority, become the leader. Keep your whole log, and add a no-op from your own term.
raft-rule-request = Request.
raft-rule-request-about = As the leader, add a client’s command to your log, unless it’s already been executed. As a follower, say which server leads.
raft-rule-replicate = Replicate.
raft-rule-replicate-about = As the leader, send each follower its next entries, with the index and term of the preceding entry. If there are none, send a heartbeat.
raft-rule-append = Append.
raft-rule-append-about = If you have the entry before the new ones, replace whatever conflicts with them, save your log, and then answer. Otherwise, refuse.
raft-rule-go-back = Go back.
raft-rule-go-back-about = If a follower refuses, retry from an earlier entry.
raft-rule-commit = Commit.
raft-rule-commit-about = Once a majority has an entry from your own term, commit it and everything before it. Followers learn this from your next message.
raft-rule-apply = Apply.
raft-rule-apply-about = Execute committed entries in order. The leader then answers the client.
raft-rule-restart = Restart.
raft-rule-restart-about = Read your term, your vote and your log from disk, and wait as a follower.
raft-rule-read = Read without the log.
raft-rule-read-about = This is optional. Once an entry from your term is committed, note the commit index. Answer when a majority has confirmed that you still lead, and you’ve applied that index. Reads from any server skip this.
raft-rule-lease = Lease.
raft-rule-lease-about = This is optional too. After a heartbeat, followers refuse to vote for a while. Once a majority has answered, the leader can read without confirmation for slightly less time, counted from the heartbeat.
raft-rule-client = Client.
raft-rule-client-about = Number each command, and resend it until it’s answered. After a timeout, try the next server.

raft-letter-request-vote = Vote for me in term { $term }?
raft-letter-vote = { $granted ->
    [true] My vote for term { $term }
   *[other] No vote for you in term { $term }
}
raft-letter-append-entries = { $entries ->
    [0] I’m the leader
   *[other] { $item-id ->
        [no-op] I lead term { $term }
       *[other] Add “{ $item }”
    }
}
raft-letter-append-response = { $success ->
    [true] Got it
   *[other] I can’t add that
}
raft-letter-request = { $item }
raft-letter-reply = { $answer ->
    [ok] Done
    [nothing] No value
   *[other] It’s { $answer }
}
raft-letter-reply-otherwise = I’m not the leader
raft-card-disk-term = { $variant ->
    [no-leader] { "" }
    [no-leader-replaces] { "" }
    [no-leader-refuses] { "" }
    [no-election] { "" }
   *[other] Term { $term }
}
raft-card-disk-voted-for = { $variant ->
    [no-election] { "" }
   *[other] { $voted-for ->
        [none] { "" }
       *[other] Vote: { $voted-for }
    }
}
raft-card-timer-election = timeout

## The board

raft-board-book = Book at { $server }
raft-board-no-taker = No leader
raft-board-ask-again = Ask again
raft-board-send-heartbeat = Heartbeat
raft-board-time-out = Time out
raft-board-ask = Vote for me!{ $length ->
        [0] {""}
       *[other] {" "}Log: { $length } long, last term { $last }
    }
raft-board-yes = Yes
raft-board-no = No
raft-board-heartbeat = Follow my log
raft-board-copy = Copy seat { $seat }
raft-board-confirmation = Copied
raft-board-request = One seat, please
raft-board-ticket = Your ticket
raft-board-votes = I vote for { $candidate }.
raft-board-votes-for-newer = I vote for { $candidate }: its log ends in term { $term }, and mine in term { $own }.
raft-board-has-voted = No. I voted for { $candidate } in term { $term }.
raft-board-has-voted-self = No. I voted for myself in term { $term }.
raft-board-outdated = No. You’re in term { $old }, and I’m in term { $term }.
raft-board-is-newer = No. My log ends in term { $term }, which is newer than yours.
raft-board-is-longer = No. My log is longer than yours.
raft-board-is-refused = No. I don’t vote for such a log.
raft-board-taken = No. Seat { $seat } isn’t my next free seat.
raft-board-lacks = I lacked seat { $seat }, so we went back.
raft-board-differs = Seat { $seat } differed, so we went back.
raft-board-replaces = I overwrite seat { $seat }.
raft-board-copies = I’ve copied seat { $seat }.
raft-board-hears-commit = So seat { $seat } is committed.
raft-board-follows = Nothing new to copy.
raft-board-too-old = Seat { $seat } is from term { $old }, so its copies don’t count.
raft-board-takes-over = I’m the leader now!
raft-board-wins = I lead term { $term }!
raft-board-steps-down = There’s a newer term, so I step down.
raft-board-commits = Seat { $seat } is committed.
raft-board-commits-old = Seat { $seat } is from term { $old }, but a majority has it, so it’s committed.
raft-board-forgets = I’m back. Did I vote?
raft-board-seat = seat
raft-board-term-badge = term
raft-board-sold = sold
raft-board-final = final
raft-board-commit-index = commitIndex { $index }
raft-board-match-index = matchIndex { $index }
raft-board-next-index = nextIndex { $index }
raft-board-is-leader = leader
raft-board-is-idle = wants a seat
raft-board-is-waiting = has no ticket yet
raft-board-has-ticket = has a ticket
raft-board-ticket-for = seat { $seat }
raft-board-sold-twice = Seat { $seat } is sold twice!
raft-board-disputed = Two owners for seat { $seat }!
raft-board-two-leaders = Two leaders!
