# Zab.
zab = Zab
zab-setting-window = Send a snapshot if a follower is missing more than this many transactions
zab-setting-local-reads = Followers answer reads
zab-setting-wait-for-all = The primary waits for all servers, not only for a quorum
zab-mutant-id-first = the server with the highest ID always wins the election, even if its history is outdated
zab-mutant-ignores-epoch = servers ignore the current epoch when they compare histories, so an outdated history can win
zab-mutant-active-too-early = the primary starts serving clients before a quorum has its history, so delivered transactions can be lost
zab-mutant-skips-synchronization = a follower that comes back doesn’t get the transactions it missed
zab-mutant-epoch-not-forced = servers don’t flush epochs to disk, so a crash can erase them
zab-mutant-epoch-before-history = a follower saves the new epoch before the new history, so a crash can make its old history look new
zab-mutant-delivers-proposals = followers deliver transactions that aren’t committed yet and can still be lost
zab-mutant-commits-alone = the primary delivers a transaction without waiting for any follower
zab-mutant-commits-at-timeout = the primary delivers a transaction without a quorum if the followers take too long
zab-mutant-acks-before-saving = a follower acknowledges a new primary’s history before it’s on disk, so a crash can erase it
zab-mutant-compares-promises = elections compare the accepted epoch instead of the current one, so a promise makes an old history look new
zab-mutant-no-epochs = there are no epochs, and a new primary takes the longest history
zab-mutant-merges-slots = a new primary takes the newest transaction for each position, so a transaction can survive without the one before it
zab-mutant-keeps-leftovers = a new primary appends the transactions that only its followers have, so old ones can follow new ones
zab-mutant-no-promise = a new primary adds one to the last epoch in its history, so two primaries can use the same epoch
zab-mutant-epoch-has-id = a new primary makes its epoch unique with its own ID and gets no promises, so a later primary can have a lower epoch
zab-mutant-counts-repeated-promise = a promise counts even if the server had already promised that epoch, so one epoch can get two primaries
zab-mutant-never-steps-down = the server with the highest ID wins the election, and doesn’t step down if a follower has a newer history
zab-mutant-acks-unsaved-proposals = a follower acknowledges a proposal before it’s on disk, so a crash can erase a delivered transaction
zab-mutant-never-repeats-vote = a server doesn’t repeat its vote, so an election never ends if the votes are lost
zab-mutant-winner-waits-forever = an election’s winner waits for followers without a timeout, so two winners can block the cluster forever
zab-mutant-follower-waits-forever = a follower waits for a silent leader without a timeout, so it can wait forever for a winner that has restarted and never leads
zab-limit-clients = In this model, followers don’t forward requests, so a client has to reach the primary.
zab-limit-disk = A server with a new disk has forgotten its epoch and its history.

# Things to try.
zab-try-1 = Press Play, wait for a primary and crash it. Which server becomes the next primary, and in which epoch?
zab-try-2 = Tell c1 to send “put x 1”, and crash the primary before its first Commit reaches a follower. Does the next primary have the transaction?
zab-try-3 = Choose 2 clients, and turn on “Followers answer reads”. Cut n1’s links to the other servers, tell c1 to send “put x 1”, and then tell c2 to send “get x”. What does c2 read?

# Properties, and why they are true or false.
zab-integrity = Integrity
zab-total-order = Total order
zab-agreement = Agreement
zab-local-primary-order = Local primary order
zab-global-primary-order = Global primary order
zab-primary-integrity = Primary integrity
zab-one-primary = One primary per epoch
zab-durability = Delivered transactions survive
zab-active-leader = A primary has a quorum
zab-transaction-delivered = A transaction is delivered

zab-txn = { $zxid } ({ $command })
zab-txn-without-id = “{ $command }”
zab-nothing = a transaction
zab-nothing-broadcast = nothing has been broadcast yet
zab-nothing-delivered = no running server has delivered a transaction
zab-all-was-broadcast = { $count ->
    [0] nothing has been broadcast yet
    [one] one transaction has been broadcast, and no server has delivered any other
   *[other] { $count } transactions have been broadcast, and no server has delivered any others
}
zab-delivered-from-nowhere = { $node } delivered { $txn }, which was never broadcast
zab-delivered-again = { $node } delivered { $txn } twice or out of order

zab-one-order = all servers deliver transactions in the same order; the last delivered transaction is { $nodes } (0.0 means none)
zab-delivered-upto = { $zxid } on { $node }
zab-other-order = { $node } delivered { $txn } at position { $index }, although this transaction had already been delivered at a different position

zab-agree = the servers agree on { $count ->
    [one] the only transaction
    [2] both transactions
   *[other] all { $count } transactions
} delivered so far
zab-disagree = { $node } delivered { $txn } at position { $index }, but another server had already delivered { $first } at that position

zab-nothing-skipped = each primary’s transactions were delivered in the order they were broadcast
zab-skipped = { $node } delivered { $txn } but skipped { $before }, which the same primary broadcast earlier

zab-epochs-rise = every server delivered transactions in the order of their epochs
zab-older-primary = { $node } delivered { $txn } after { $after }, which comes from a newer primary

zab-primary-began = { $count ->
    [0] { $primary } started broadcasting in epoch { $epoch }; no server has delivered a transaction from an earlier epoch
   *[other] { $primary } caught up before it started broadcasting in epoch { $epoch }: it had already delivered every older transaction that any server has delivered
}
zab-primary-lacks = when { $node } started broadcasting in epoch { $epoch }, it hadn’t delivered { $txn }, although another server had
zab-primary-lacked = { $node } delivered { $txn }, which { $primary } hadn’t delivered before its first broadcast in epoch { $epoch }

zab-no-primary-yet = there has been no primary yet
zab-primaries = latest primaries: { $epochs }
zab-epoch-of = { $primary } in epoch { $epoch }
zab-two-primaries = { $b } became primary of epoch { $epoch }, but { $a } had already been primary of that epoch

zab-nothing-lost = every new primary had the transactions that were delivered before
zab-delivered-lost = { $node } became primary without { $txn }, which had already been delivered

zab-primary-serves = { $leader } is primary of epoch { $epoch }, and { $count ->
    [one] one server is
   *[other] { $count } servers are
} ready (a quorum needs { $needed })
zab-being-established = { $leader } was elected and is in the { $phase } phase
zab-nobody-leads = there’s no primary

# Nodes.
zab-epoch = epoch { $epoch }
zab-looking = sees { $votes ->
    [one] 1 vote
   *[other] { $votes } votes
} for { $leader } (needs { $needed })
zab-follower-discovers = joining { $leader }
zab-follower-waits = follows { $leader } (not synced yet)
zab-follower-promised = syncing with { $leader }
zab-follower-took-over = synced with { $leader }
zab-follower-serves = follows { $leader }
zab-leader-collects = elected, has { $count ->
    [one] 1 history
   *[other] { $count } histories
} (needs { $needed })
zab-leader-discovers = elected, { $count ->
    [one] 1 server
   *[other] { $count } servers
} connected (needs { $needed })
zab-leader-proposes = elected, epoch accepted by { $count ->
    [one] 1 server
   *[other] { $count } servers
} (needs { $needed })
zab-leader-synchronizes = elected, { $count ->
    [one] 1 server
   *[other] { $count } servers
} synced (needs { $needed })
zab-primary = { $epoch ->
    [0] primary
   *[other] primary of epoch { $epoch }
}
zab-keeps-epoch = on disk: accepted epoch { $accepted }, current epoch { $current }, no history
zab-keeps-history = on disk: accepted epoch { $accepted }, current epoch { $current }, history up to { $last }
zab-keeps-boot-count = on disk: boot count { $boots }
zab-tally-votes = Votes for { $node }
zab-tally-present = { $node } and its connected followers
zab-tally-promises = Servers that accepted epoch { $epoch }
zab-tally-taken-over = Servers synced for epoch { $epoch }
zab-tally-acks = Acknowledgements for { $txn }

# Messages.
zab-look-notification = Notification: looking for a leader
zab-look-settled = Notification: following or leading
zab-look-follower-info = FollowerInfo
zab-look-leader-info = LeaderInfo: the new epoch
zab-look-ack-epoch = AckEpoch: epoch accepted
zab-look-diff = Diff: missing transactions
zab-look-trunc = Trunc: drop your extra changes
zab-look-snap = Snap: a full snapshot
zab-look-new-leader = NewLeader
zab-look-up-to-date = UpToDate
zab-look-proposal = Proposal
zab-look-ack = Ack
zab-look-commit = Commit
zab-look-ping = Ping
zab-look-pong = Pong
zab-look-request = Request
zab-look-reply = Reply

# Notes.
zab-note-looks = { $round ->
    [1] { $node } looks for a primary
   *[other] { $node } looks for a new primary
}
zab-note-votes = { $node } votes for { $leader }
zab-note-elected = { $node } wins the election
zab-note-follows = { $node } follows { $leader }
zab-note-new-epoch = { $node } asks the others to accept epoch { $epoch }
zab-note-synchronizes = { $node } starts to sync its followers for epoch { $epoch }
zab-note-took-over = { $epoch ->
    [0] { $node } is synced
   *[other] { $node } is synced for epoch { $epoch }
}
zab-note-established = { $epoch ->
    [0] { $node } becomes primary
   *[other] { $node } becomes primary of epoch { $epoch }
}
zab-note-serves = { $epoch ->
    [0] { $node } starts serving clients
   *[other] { $node } is ready to work in epoch { $epoch }
}
zab-note-truncated = { $node } deletes { $keep ->
    [0] its entire history
    [one] all but its first change
   *[other] all but its first { $keep } changes
}
zab-note-broadcast = { $node } asks its followers to save { $txn }
zab-note-delivered = { $node } delivers { $txn }
zab-note-abandons-silence = { $node } has waited too long for an answer
zab-note-abandons-no-quorum = { $node } steps down, because it has lost its majority
zab-note-abandons-behind = { $node } steps down, because a follower has a newer history
zab-note-abandons-disconnected = { $node } has lost its connection
zab-note-abandons-leader-follows = { $node } stops following, because the server that it voted for is trying to follow { $node }
zab-note-abandons-old-epoch = { $node } stops following, because it has promised a later epoch
zab-era = epoch { $epoch }: { $node } is primary

# Views.
zab-view-epochs = Epochs
zab-view-epochs-about = The bars show which phase and epoch each server was in. The dots show when a server voted, synced, truncated its history or gave up its role.
zab-view-picture-about = Each server’s history. A check means that the server has delivered the transaction.
zab-picture-zxid = zxid { $zxid }
zab-picture-saved = { $zxid } saved
zab-picture-delivered = { $zxid }
zab-picture-saved-without-id = saved
zab-picture-delivered-without-id = delivered
zab-picture-disconnected = lost its connection
zab-picture-no-quorum = stepped down
zab-picture-snapshot = in a snapshot
zab-lane-looks = in an election
zab-lane-votes = votes for { $leader }
zab-lane-elected = discovery
zab-lane-follows = follows { $leader }
zab-lane-new-epoch = discovery, epoch { $epoch }
zab-lane-synchronizes = synchronization, epoch { $epoch }
zab-lane-took-over = synced for epoch { $epoch }
zab-lane-primary = primary, epoch { $epoch }
zab-lane-serves = serving, epoch { $epoch }
zab-lane-truncated = truncates its { $keep ->
    [0] entire history
    [one] history to one transaction
   *[other] history to { $keep } transactions
}
zab-lane-abandons = gives up its role
zab-view-histories = Histories
zab-view-histories-about = Each server’s epochs and transactions on disk, and which transactions it has delivered. Deliveries aren’t saved on disk, so after a crash, transactions can move back to “not delivered yet”.
zab-board-accepted = accepted epoch
zab-board-current = current epoch
zab-board-delivered = delivered
zab-board-open = not delivered yet
zab-board-number = epoch { $n }
zab-board-more = … { $n } earlier

# Goals.
zab-followers-so-far = { $leader } is primary of epoch { $epoch } and has { $followers ->
    [0] no followers
    [one] one follower
   *[other] { $followers } followers
} (goal: { $needed })
zab-nobody-elected = no new primary has been elected yet
zab-one-latest-primary = “primary” only means the primary with the latest epoch.
zab-delivered-so-far = last delivered transaction: { $reached } (goal: { $zxid })

# The rule sheet.
zab-rules-state = On disk, a server keeps its history of transactions, the highest epoch that it has accepted, and the epoch of the last leader that it synced with. A transaction’s ID, its zxid, is an epoch plus a counter. Votes are only in memory.
zab-rule-look = Look.
zab-rule-look-about = If you’ve restarted or have no primary, vote for yourself. Resend your vote until the election ends.
zab-rule-vote = Vote.
zab-rule-vote-about = Switch your vote to any candidate with a more recent history. Compare the epoch, then the last zxid, and only then the server’s ID.
zab-rule-decide = Decide.
zab-rule-decide-about = Once a quorum agrees, lead if you’ve won, and otherwise connect to the winner. If a server is still looking, tell it which server won.
zab-rule-epoch = New epoch.
zab-rule-epoch-about = As the winner, wait for a quorum to connect. Then save and propose an epoch that’s higher than any of those servers’ epochs.
zab-rule-promise = Promise.
zab-rule-promise-about = Refuse an epoch below the one that you’ve accepted. Otherwise, save the new epoch, and say where your history ends. If you’d already accepted the same epoch, your answer doesn’t count toward the quorum.
zab-rule-synchronize = Synchronize.
zab-rule-synchronize-about = Once a quorum has promised, send each follower the changes that turn its history into yours. Step down if a follower has a more recent history.
zab-rule-take-over = Take over.
zab-rule-take-over-about = Save the winner’s history, then its epoch, and then acknowledge.
zab-rule-establish = Establish.
zab-rule-establish-about = Once a quorum has saved your history, the whole history is committed. Don’t serve clients until then.
zab-rule-broadcast = Broadcast.
zab-rule-broadcast-about = As the primary, give a new command the next zxid, propose it, and save it. A follower redirects the client to the primary, except for reads that it’s allowed to answer itself.
zab-rule-acknowledge = Acknowledge.
zab-rule-acknowledge-about = Save each proposal in order, and acknowledge it. Don’t execute it yet.
zab-rule-commit = Commit.
zab-rule-commit-about = Once a quorum has saved a transaction, tell the followers to commit it. Every server delivers committed transactions in order.
zab-rule-watch = Keep in touch.
zab-rule-watch-about = The primary pings its followers. Give up your role if you lose contact with your primary or your quorum.
zab-rule-client = Client.
zab-rule-client-about = Number each command, and send it until you get an answer. After a timeout, try the next server.

zab-letter-notification = { $state ->
    [looking] I vote for { $leader }
    [following] I follow { $leader }
   *[other] I won the election
}
zab-letter-follower-info = I’ll follow you
zab-letter-leader-info = { $epoch ->
    [0] Send me your history
   *[other] Accept epoch { $epoch }?
}
zab-letter-ack-epoch = { $current-epoch ->
    [none] I already accepted it
   *[other] I accept the epoch
}
zab-letter-diff = { $txns ->
    [0] Nothing to add
   *[other] Add what you missed
}
zab-letter-trunc = Drop your extra changes
zab-letter-snap = { $snapshot-length ->
    [0] Here’s my whole history
   *[other] Here’s my snapshot
}
zab-letter-new-leader = Save my history
zab-letter-up-to-date = Start serving clients
zab-letter-proposal = Save “{ $item }”
zab-letter-ack = Got it
zab-letter-commit = Deliver { $zxid }
zab-letter-ping = Are you there?
zab-letter-pong = I’m here
zab-letter-request = { $item }
zab-letter-reply = { $answer ->
    [ok] Done
    [nothing] It has no value
   *[other] It’s { $answer }
}
zab-letter-reply-otherwise = { $ask-instead ->
    [none] I’m not the primary
   *[other] Try { $ask-instead }
}
zab-card-disk-accepted-epoch = { $variant ->
    [no-promise] { "" }
    [epoch-has-id] { "" }
    [merges-slots] { "" }
    [keeps-leftovers] { "" }
    [epoch-not-forced] { $accepted-epoch ->
        [0] { "" }
       *[other] Unsaved promise { $accepted-epoch }
    }
   *[other] { $accepted-epoch ->
        [0] { "" }
       *[other] Promised epoch { $accepted-epoch }
    }
}

## The board

zab-board-send = Send { $thing }
zab-board-buy = Buy { $thing }
zab-board-ask-again = Ask again
zab-board-wait = Wait 50 ms
zab-board-time-out = Time out
zab-board-step-promise = Save the promise for epoch { $epoch }
zab-board-step-epoch = Save current epoch { $epoch }
zab-board-step-history = Save the history
zab-board-step-answer = Answer { $leader }
zab-board-letter-vote = I vote { $leader }
zab-board-letter-follow = I’ll follow you
zab-board-letter-ask = Your history?
zab-board-letter-epoch = Promise this epoch?
zab-board-letter-promise = I promise
zab-board-letter-changes = What you lack
zab-board-letter-history = Take my history
zab-board-letter-start = Start serving
zab-board-letter-proposal = Save { $thing }
zab-board-letter-ack = Saved
zab-board-letter-commit = Deliver it
zab-board-letter-alive = Still here
zab-board-letter-reply = Reply
zab-board-promises = I promise epoch { $epoch }.
zab-board-saves = I’ve saved the { $thing }.
zab-board-mixes = I combine our histories.
zab-board-erases = I erase the { $thing }.
zab-board-saves-later = Got the history. I’ll save it later.
zab-board-copies = I’ve copied the history.
zab-board-only-history = I saved the history, but not its epoch.
zab-board-only-epoch = I saved epoch { $epoch }, and nothing else.
zab-board-serves = I deliver right away.
zab-board-picks = I pick epoch { $epoch }.
zab-board-is-established = A majority has my history, so I deliver it.
zab-board-approves = I approve the { $thing }.
zab-board-delivers = I deliver the { $thing }.
zab-board-is-behind = A follower’s history is newer than mine. I step down.
zab-board-has-promised = No. I’ve promised epoch { $epoch }.
zab-board-has-no-majority = I have no majority, so I step down.
zab-board-has-no-leader = I’ve lost my leader.
zab-board-wins = I win the election.
zab-board-wins-by-length = I win with length { $count }.
zab-board-wins-by-label = I win with label { $last }.
zab-board-wins-by-promise = I win with promised epoch { $epoch }.
zab-board-wins-by-epoch = I win with current epoch { $epoch }.
zab-board-wins-by-both = I win with current epoch { $epoch } and label { $last }.
zab-board-forgets-promise = My promise for epoch { $epoch } is gone.
zab-board-forgets-history = My unsaved writes are gone.
zab-board-plus = +${ $amount }
zab-board-minus = −${ $amount }
zab-board-promised-epoch = promised
zab-board-current-epoch = current
zab-board-phase-election = election
zab-board-phase-discovery = discovery
zab-board-phase-sync = sync
zab-board-phase-broadcast = broadcast
zab-board-is-looking = has no leader
zab-board-is-following = follows { $leader }
zab-board-is-primary = primary
zab-board-is-elected = elected
zab-board-is-idle = hasn’t asked yet
zab-board-is-waiting = { $thing }: no answer
zab-board-is-told = is told “done”
zab-board-alarm-gap = The { $thing } without the { $skipped }!
zab-board-alarm-lost = The delivered { $thing } is lost!
zab-board-alarm-overdrawn = Overdrawn by ${ $amount }!
