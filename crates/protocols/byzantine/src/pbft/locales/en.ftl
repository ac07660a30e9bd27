# Practical Byzantine Fault Tolerance.
pbft = PBFT
pbft-try-1 = n1 and n5 are one traitor. Cut c1 off from n5 and c2 from n1, and let both clients write. Can you make two honest replicas disagree?
pbft-try-2 = Crash both twins, and send a request. Who becomes the primary?
pbft-try-3 = Choose four servers without a traitor, and count the messages for one request. How many are there with seven servers?
pbft-mutant-quorum-2f-plus-1 = a quorum is 2f + 1 replicas, even if there are more than 3f + 1
pbft-mutant-counts-repeats = a replica counts the same sender’s vote again
pbft-mutant-no-commit-phase = a replica executes a request as soon as it’s prepared
pbft-mutant-ignores-certificates = a new view doesn’t repeat the prepared requests
pbft-mutant-believes-one-reply = a client believes the first reply, although a traitor can answer before the commit
pbft-setting-traitors = Traitors (each takes two servers)
pbft-setting-lies = Traitors answer before the commit
pbft-agreement = Honest replicas execute the same order
pbft-same-order = sequence numbers on which they agree: { $count }
pbft-disagree = { $replica } has executed “{ $operation }” in slot { $sequence }, but another honest replica has executed “{ $first }”
pbft-linearizable = The store is linearizable
pbft-answers-fit = a single copy could have given all answers
pbft-look-request = Request
pbft-look-pre-prepare = PrePrepare
pbft-look-prepare = Prepare
pbft-look-commit = Commit
pbft-look-reply = Reply
pbft-look-view-change = ViewChange
pbft-look-new-view = NewView
pbft-look-status = Status
pbft-look-catch-up = CatchUp
pbft-view-replicas = Replicas
pbft-view-replicas-about = Each server’s progress on each sequence number.
pbft-view-picture-about = Each honest replica votes for the first proposal that it hears, and executes it once enough servers agree.
pbft-honest = honest
pbft-caught-up = copied the result
pbft-board-accepted = Accepted
pbft-board-prepared = Prepared
pbft-board-executed = Executed
pbft-numbered = { $sequence }: { $operation }
pbft-in-view = view { $view }
pbft-traitor = can lie
pbft-twin = signs as { $name }
pbft-changing = wants a new primary
pbft-prepared = prepared { $operation }
pbft-accepted = accepted { $operation }
pbft-primary = primary
pbft-backup = backup
pbft-proposes = { $node } proposes “{ $operation }” as decision { $sequence }
pbft-accepts = { $node } votes for “{ $operation }” as decision { $sequence }
pbft-rejects = { $node } rejects “{ $operation }”, because it has already voted on decision { $sequence }
pbft-is-prepared = { $node } has seen enough votes for “{ $operation }”
pbft-executes = { $node } carries out decision { $sequence }: “{ $operation }”
pbft-leaves = { $node } gives up on the primary, and asks for { $view ->
    [1] a new one
   *[other] yet another one
}
pbft-enters = For { $node }, the { $view ->
    [0] first
   *[other] new
} primary is { $primary }
pbft-believes = { $node } has enough matching replies: “{ $answer }”
pbft-rules-state = On disk, a replica keeps its view, the proposals that it has accepted in that view, the proposals for which it’s prepared, and the requests that it has executed. In memory, it keeps the others’ votes and the waiting requests. With n replicas and up to f traitors, a quorum is more than (n + f) / 2. For example, with four replicas and one traitor, a quorum is three.
pbft-rule-request = Request.
pbft-rule-request-about = If you’ve already executed a client’s request, repeat your reply. Otherwise, remember it and start your timer. As a backup, pass it on to the primary.
pbft-rule-pre-prepare = Pre-prepare.
pbft-rule-pre-prepare-about = As the primary, give each new request the next sequence number, save this proposal, and send it to all backups. The proposal also counts as your vote.
pbft-rule-prepare = Prepare.
pbft-rule-prepare-about = As a backup, accept only the primary’s first proposal for each sequence number in your view. Save it, and send a Prepare to all other replicas.
pbft-rule-commit = Commit.
pbft-rule-commit-about = Once a quorum of different replicas has voted for the proposal that you’ve accepted, you’re prepared. The pre-prepare and your own vote count. Record that you’re prepared, and send a Commit to all other replicas.
pbft-rule-execute = Execute.
pbft-rule-execute-about = Once you’re prepared and have Commits from a quorum, including yourself, execute the request after all earlier ones. Reply to the client.
pbft-rule-view-change = View change.
pbft-rule-view-change-about = If a request or a new view takes too long, stop voting, and ask for the next view. Report how far you’ve executed, and what you’ve prepared after that. Double your timeout with each view that fails.
pbft-rule-join = Join.
pbft-rule-join-about = Keep the other replicas’ reports. If f + 1 replicas ask for later views, join them without waiting for your timer.
pbft-rule-new-view = New view.
pbft-rule-new-view-about = As the next primary, send a quorum’s reports to all backups. Every replica then votes again for each open sequence number in the reports: for the request that was prepared in the highest view, or for a no-op in a gap.
pbft-rule-resend = Resend.
pbft-rule-resend-about = While you have unfinished work, regularly repeat your votes or your report, and tell the other replicas about your progress.
pbft-rule-catch-up = Catch up.
pbft-rule-catch-up-about = If another replica is behind, send it the view and the executed requests that it has missed. If you receive such requests, execute them. This model trusts them, but a real replica needs proof that they’re committed.
pbft-rule-traitor = Traitor.
pbft-rule-traitor-about = As a traitor, you’re two servers that sign with one name, and each votes on its own. Send your Commit before you’re prepared. If the setting allows it, answer the client early too.
pbft-rule-client = Client.
pbft-rule-client-about = Send your request to the primary. After a timeout, send it to all replicas. Accept an answer once f + 1 different replicas have sent it.

pbft-letter-request = { $command }
pbft-letter-pre-prepare = I propose: { $item }
pbft-letter-prepare = I vote: { $item }
pbft-letter-commit = Commit: I’ve seen enough votes
pbft-letter-reply = { $answer ->
    [ok] Done
   *[other] Result: { $answer }
}
pbft-letter-view-change = Replace the primary!
pbft-letter-new-view = I’m the new primary
pbft-letter-status = Have I missed anything?
pbft-letter-catch-up = You missed: { $item }

# The board.
pbft-board-book = Book
pbft-board-ask-all = Ask everyone
pbft-board-complain = Complain
pbft-board-ask-around = Ask around
pbft-board-first = { $person } first!
pbft-board-yours = It’s yours!
pbft-board-sold-out = Sold out
pbft-board-says-vote = I vote for { $person }.
pbft-board-says-once = No, I’ve already chosen { $person }.
pbft-board-says-decided = { $votes } votes! { $person } gets the seat.
pbft-board-says-copied = The others chose { $person }, so I do too.
pbft-board-says-replace = Too slow. Replace the primary!
pbft-board-says-primary = I’m the primary now.
pbft-board-says-unsure = Only { $server } says so.
pbft-board-says-believed = { $server } says it’s mine!
pbft-board-alarm-twice = One seat, sold twice!
pbft-board-alarm-fake = { $person }’s ticket is fake!
pbft-board-signs-as = signs as { $server }
pbft-board-is-idle = loves concerts
pbft-board-is-waiting = wants the seat
pbft-board-has-ticket = has a ticket
pbft-board-is-too-late = was too late
pbft-board-is-liar = lies
pbft-board-is-listening = no vote yet
pbft-board-is-complaining = complains
pbft-board-has-voted = for { $person }
pbft-board-has-copied = caught up
pbft-board-own-votes = its votes
pbft-board-votes = { $count } of { $needed } votes
pbft-board-vote = Vote
pbft-board-commit = Commit
pbft-board-round = round
pbft-board-commits = { $count } of { $needed }
pbft-board-is-prepared = prepared
pbft-board-says-prepared = { $votes } votes! I’m prepared for { $person }.
pbft-board-says-committed = { $votes } Commits! { $person } gets the seat.
pbft-board-says-unreported = I take over. No report mentions the seat.
pbft-board-says-sold = I take over. A report says that the seat is sold.
pbft-board-says-repeated = I take over, and repeat { $person }’s prepared booking.
pbft-board-says-ignored = I take over. { $person }’s booking was only prepared.
pbft-board-resend = Resend
