# ZooKeeper.
zookeeper = ZooKeeper
zookeeper-setting-ttl = Session timeout (ms)
zookeeper-setting-fencing = The counter checks fencing tokens
zookeeper-setting-counter = The last server is a counter for “increment”
zookeeper-setting-work = Time that a client works with the lock (ms)
zookeeper-mutant-sorts-whole-name = clients sort the lock’s queue by name instead of by number, so two of them can be first
zookeeper-mutant-creates-after-close = a session that’s ending can still create an ephemeral znode, which then stays forever
zookeeper-mutant-retries-create = a client repeats its create after a lost connection, so it can wait behind its own znode
zookeeper-mutant-accepts-newer-client = a server accepts a client that has seen newer data, so the client’s reads can go back in time
zookeeper-mutant-checks-only-last = after a lost connection, a client only checks whether the last znode in the queue is its own
zookeeper-mutant-fences-only-writes = the counter only remembers the tokens of writes, so an old holder can still write after the new one has read
zookeeper-mutant-trusts-event = a client takes the lock as soon as the znode before its own is gone, although that one may not have been first
zookeeper-mutant-looks-without-sync = after a lost connection, a client looks for its znode without a sync, so it can miss a create that’s still being committed
zookeeper-mutant-accepts-old-connection = the leader accepts a create from a client’s earlier connection, after the client has looked for its znode
zookeeper-mutant-delays-events = a server only sends events when it answers a heartbeat, so a client can read a change before its watch fires
zookeeper-mutant-keeps-server = a client always reconnects to the same server, so it’s stuck while that one is down, although the others still work
zookeeper-mutant-ignores-silence = a client never notices that its server has stopped answering, so it waits forever
zookeeper-mutant-restarts-numbers = the token is the znode’s number instead of its czxid, although an empty queue is deleted and its numbers start again
zookeeper-limit-counter = The counter that the lock protects is stored on a single server.
zookeeper-limit-disk = A server with a new disk has forgotten its epoch and its history.
zookeeper-limit-majority = With fewer than three ZooKeeper servers, every one of them is needed.

# Things to try.
zookeeper-try-1 = Tell both clients to send “increment”, and open the Znodes view. Which znode does the second client watch?
zookeeper-try-2 = Tell c1 to send “create-ephemeral /y 1”, and c2 to send “children-watch /”. Then crash c1. When does c2 hear about it?
zookeeper-try-3 = Pause a client while it has the lock, and tell the other one to send “increment”. What happens when you resume the first one?

# Properties, and why they are true or false.
zookeeper-one-holder = At most one open session holds a lock
zookeeper-no-two-holders = two clients with open sessions have never been first in the same queue
zookeeper-two-holders = { $a } and { $b } both think they’re first in { $queue }, and both sessions are open
zookeeper-one-place = No client waits behind itself
zookeeper-no-second-place = no session has two znodes in the same queue
zookeeper-second-place = { $client } has two znodes in { $queue }
zookeeper-unique-tokens = No two holders have the same token
zookeeper-tokens-differ = if two clients think that they hold a lock, their tokens differ
zookeeper-same-token = { $a } and { $b } both think that they’re first in { $queue }, and both have token { $token }
zookeeper-no-orphans = Ephemeral znodes end with their session
zookeeper-all-owned = every ephemeral znode has an open session
zookeeper-orphan = { $path } still exists, although its session { $session } has ended
zookeeper-monotonic-reads = A client’s reads never go back
zookeeper-never-back = each answer was at least as new as its client’s previous one
zookeeper-goes-back = { $client } got an answer as of transaction { $position }, after one as of transaction { $earlier }
zookeeper-events-first = Events arrive before the new data
zookeeper-no-silent-change = no client has read a change before its watch fired
zookeeper-silent-change = “{ $op }” showed { $client } a change before its watch fired
zookeeper-write-order = Writes take effect in real-time order
zookeeper-in-order = each write came after everything that clients had seen when it was sent
zookeeper-out-of-order = { $client }’s “{ $op }” became transaction { $position }, although a client had already seen transaction { $earlier }
zookeeper-no-lost-update = No update is lost

# Nodes.
zookeeper-leader = leader
zookeeper-client-unused = not connected
zookeeper-client-connects = connecting to { $server }
zookeeper-client-connected = connected to { $server }
zookeeper-client-watching = has a watch on { $server }
zookeeper-client-calls = waiting for { $server }
zookeeper-client-creates = joining the queue
zookeeper-client-lists = checking the queue
zookeeper-client-waits = waiting behind { $client }
zookeeper-client-watches-queue = watching the queue
zookeeper-client-holds = has the lock
zookeeper-client-leads = won the election
zookeeper-client-releases = leaving the queue

# Messages.
zookeeper-look-connect = Connect
zookeeper-look-connected = Connected
zookeeper-look-expired = Expired: the session has ended
zookeeper-look-call = Call
zookeeper-look-answer = Answer
zookeeper-look-event = Event: a watch has fired
zookeeper-look-heartbeat = Heartbeat
zookeeper-look-alive = Alive: the answer to a heartbeat
zookeeper-look-forward = Forward: a write for the leader
zookeeper-look-touch = Touch: a client is alive
zookeeper-look-sync = Sync: a follower wants to catch up
zookeeper-look-synced = Synced
zookeeper-look-read = Read
zookeeper-look-value = Value
zookeeper-look-write = Write
zookeeper-look-written = Written
zookeeper-look-fenced = Fenced

# Notes.
zookeeper-connects = { $node } is connected to { $server } with session { $session }
zookeeper-disconnects = { $node }’s connection to { $server } breaks
zookeeper-refuses = { $node } rejects { $client }, which has seen newer data
zookeeper-moved = { $node } drops “{ $op }”, because { $client } has reconnected since
zookeeper-expires = { $node } hasn’t heard from { $client } in time, and ends the session
zookeeper-ended = { $node } learns that session { $session } has ended
zookeeper-answered = { $node } gets the answer to “{ $op }”: { $outcome }
zookeeper-notified = { $node }’s watch on { $path } fires: { $change }
zookeeper-finds = { $node } finds the znode { $znode }, and doesn’t create another one
zookeeper-waits = { $node } waits until { $before } is deleted
zookeeper-is-first = { $node } is first in { $queue }, and has token { $token }

# Views.
zookeeper-view-znodes = Znodes
zookeeper-view-znodes-about = Each server’s copy of the znodes and open sessions, and the watches of the clients that are connected to it.
zookeeper-board-znodes = znodes
zookeeper-board-sessions = open sessions
zookeeper-board-watches = watches
zookeeper-cell-znode = { $path } = { $data } (version { $version })
zookeeper-cell-ephemeral = { $path } = { $data } (version { $version }, ephemeral)
zookeeper-cell-session = { $session }
zookeeper-cell-watch = { $client } watches { $path }
zookeeper-view-picture-about = The znodes on each server, and what each client holds or has read.
zookeeper-picture-ticket = number { $number }
zookeeper-picture-first = “I’m first”
zookeeper-picture-read = last read

# The rule sheet.
zookeeper-rules-state = On disk, a server keeps Zab’s history. In memory, it keeps the tree of znodes, the open sessions, and its own clients’ watches. The leader also has a timer for each session. A client keeps its session, its watches and the latest transaction that it has seen.
zookeeper-rule-log = Replicate.
zookeeper-rule-log-about = As a server, run Zab with the others, so that every server delivers the same transactions in the same order. If you have no leader, disconnect your clients.
zookeeper-rule-connect = Accept a client.
zookeeper-rule-connect-about = Reject a client that has seen a later transaction than you have. Otherwise, catch up with the leader, which opens the session if it’s new. Then send the events that the client has missed, or tell it that its session has ended.
zookeeper-rule-read = Read.
zookeeper-rule-read-about = Answer a read from your own tree, without asking any other server. If the client wants a watch, remember it.
zookeeper-rule-write = Write.
zookeeper-rule-write-about = Forward a write to the leader. As the leader, broadcast the write, unless the client has reconnected since sending it.
zookeeper-rule-apply = Apply.
zookeeper-rule-apply-about = Execute delivered transactions in order. A write fails if its session has ended, or if it expects a different version of the znode. If the client is connected to you, send it the result.
zookeeper-rule-watch = Notify.
zookeeper-rule-watch-about = When a watched znode changes, send one event before any answer that shows the change. You and the client then forget the watch. You also forget it if the connection closes.
zookeeper-rule-sync = Sync.
zookeeper-rule-sync-about = Pass a sync to the leader, and answer once you hear back. As the leader, reply after you’ve committed everything that you proposed before the sync arrived.
zookeeper-rule-session = Time sessions.
zookeeper-rule-session-about = Answer each heartbeat, and tell the leader. As the leader, end any session that’s been silent for a whole timeout. The same transaction deletes the session’s ephemeral znodes.
zookeeper-rule-client = Call.
zookeeper-rule-client-about = As a client, connect to one server, and make one call at a time. Remember your watches and the latest transaction that you’ve seen. Send three heartbeats per session timeout.
zookeeper-rule-reconnect = Reconnect.
zookeeper-rule-reconnect-about = If your connection breaks, or is silent for two thirds of the timeout, resume your session and watches on the next server. An unanswered write may or may not have happened. If your session has ended, you’ve lost your locks.
zookeeper-rule-lock = Lock.
zookeeper-rule-lock-about = Create an ephemeral sequential znode, and list the queue. If your number is the lowest, you have the lock. Otherwise, watch the znode before yours, and list the queue again when that znode is deleted. To unlock, delete your znode.
zookeeper-rule-look = Look first.
zookeeper-rule-look-about = If the answer to your create request is lost, sync, and then look for a znode with your session’s ID in its name. Here, reconnecting includes that sync. Create another znode only if you don’t find one.
zookeeper-rule-fence = Fence.
zookeeper-rule-fence-about = While you hold the lock, read the counter, do your work, and write the result. Send a token that says when your znode was created. In real ZooKeeper, that’s its czxid. Here, the queue is never deleted, so its number plus one gives the same order. With fencing, the counter rejects a token that’s lower than the highest it has seen.

zookeeper-letter-connect = { $attempt ->
    [0] Open a session
   *[other] Continue my session
}
zookeeper-letter-connected = You’re connected
zookeeper-letter-expired = Your session has ended
zookeeper-letter-call = { $op ->
    [sync] Catch up first
    [close] End my session
   *[other] { $op }
}
zookeeper-letter-answer = { $outcome ->
    [created] Created it
    [version] OK, it’s version { $version }
    [data] It’s { $data }, version { $version }
    [children] { $names ->
        [1] There’s 1 in the list
       *[other] There are { $names } in the list
    }
    [failed] { $why ->
        [no-node] No such znode
        [node-exists] It already exists
        [bad-version] Wrong version
       *[other] That failed
    }
   *[other] Done
}
zookeeper-letter-event = { $change ->
    [created] { $path } was created
    [deleted] That znode is gone
   *[other] { $path } has changed
}
zookeeper-letter-heartbeat = I’m still here
zookeeper-letter-alive = I hear you
zookeeper-letter-forward = My client has a write
zookeeper-letter-touch = My client is alive
zookeeper-letter-sync = Have I missed anything?
zookeeper-letter-synced = You’ve caught up
zookeeper-letter-read = What’s the count?
zookeeper-letter-value = It’s { $value }
zookeeper-letter-write = Set it to { $value }
zookeeper-letter-written = Saved
zookeeper-letter-fenced = Your token is too old
zookeeper-letter-notification = { $state ->
    [looking] I vote for { $leader }
    [following] I follow { $leader }
   *[other] I’m the leader
}
zookeeper-letter-follower-info = I’ll follow you
zookeeper-letter-leader-info = Accept epoch { $epoch }?
zookeeper-letter-ack-epoch = { $current-epoch ->
    [none] I already accepted it
   *[other] I accept the epoch
}
zookeeper-letter-diff = { $txns ->
    [0] Nothing to add
   *[other] Add what you missed
}
zookeeper-letter-trunc = Drop your extra changes
zookeeper-letter-snap = Here’s my snapshot
zookeeper-letter-new-leader = Save my history
zookeeper-letter-up-to-date = Start serving clients
zookeeper-letter-proposal = Save change { $zxid }
zookeeper-letter-ack = Got it
zookeeper-letter-commit = Apply change { $zxid }
zookeeper-letter-ping = Are you there?
zookeeper-letter-pong = I’m here
zookeeper-letter-request = Please make this change
zookeeper-letter-reply = Here’s your answer

# The board.
zookeeper-board-did-go-on = { $node }’s app takes its next step.
zookeeper-board-finish = Finish
zookeeper-board-reconnect = Try { $server }
zookeeper-board-time-out = Time out
zookeeper-board-order = Order
zookeeper-board-set = Set { $value }
zookeeper-board-get = Read the price
zookeeper-board-get-watch = Read and watch
zookeeper-board-watch = Watch it
zookeeper-board-create = A number, please
zookeeper-board-done = OK
zookeeper-board-event = It changed!
zookeeper-board-proposal = Save this
zookeeper-board-commit = Apply it
zookeeper-board-reads = My copy says { $value }.
zookeeper-board-wakes = Wake up, { $person }!
zookeeper-board-fires = I tell { $person }, and forget the watch.
zookeeper-board-missed = { $person }, read again.
zookeeper-board-resumes = { $person }’s session goes on here.
zookeeper-board-count = { $person }, I have { $value }.
zookeeper-board-leads = I lead now.
zookeeper-board-refuses = No. { $client } has seen newer data.
zookeeper-board-expires = { $client }’s session has expired.
zookeeper-board-finds = I’ll use that number.
zookeeper-board-is-first = My turn!
zookeeper-board-stores = { $client } makes it { $value }.
zookeeper-board-fences = No. Token { $token } is below { $highest }.
zookeeper-board-alarm-stale = { $person } charges the old price!
zookeeper-board-alarm-outdated = { $person }’s menu stays wrong!
zookeeper-board-alarm-lost = { $person }’s pizza is never baked!
zookeeper-board-alarm-holders = Two people have the lock!
zookeeper-board-alarm-twice = { $person } is in the queue twice!
zookeeper-board-alarm-herd = { $person } keeps waking up for nothing!
zookeeper-board-cost = { $calls ->
    [1] 1 call
   *[other] { $calls } calls
}, { $writes } disk writes
zookeeper-board-queue = queue
zookeeper-board-copy = its copy
zookeeper-board-serves = serves
zookeeper-board-has-watch = watch
zookeeper-board-follower = follower
zookeeper-board-looking = no leader
zookeeper-board-session = { $left } s
zookeeper-board-place = place
zookeeper-board-vote = My vote
zookeeper-board-idle = idle
zookeeper-board-woken = wake-ups for nothing: { $count }
zookeeper-board-failed = { $why ->
    [connection-loss] got no answer
   *[other] is told “it failed”
}
zookeeper-board-confirmed = { $value } is confirmed
