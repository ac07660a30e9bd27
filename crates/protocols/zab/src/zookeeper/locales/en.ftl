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
zookeeper-limit-counter = The counter that the lock protects is one server.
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
zookeeper-ensemble = ZooKeeper
zookeeper-leader = leader
zookeeper-client-unused = no session
zookeeper-client-connects = connecting to { $server }
zookeeper-client-connected = connected to { $server }
zookeeper-client-watching = has a watch on { $server }
zookeeper-client-calls = waiting for { $server }
zookeeper-client-creates = joining the queue
zookeeper-client-lists = checking the queue
zookeeper-client-waits = waiting behind { $client }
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
zookeeper-disconnects = { $node } loses its connection to { $server }
zookeeper-refuses = { $node } rejects { $client }, which has seen newer data
zookeeper-moved = { $node } drops “{ $op }”, because { $client } has reconnected since
zookeeper-expires = { $node } hasn’t heard from { $client } in time, and ends its session
zookeeper-ended = { $node } learns that its session { $session } has ended
zookeeper-answered = { $node } gets the answer to “{ $op }”: { $outcome }
zookeeper-notified = { $node }’s watch on { $path } fires: { $change }
zookeeper-finds = { $node } finds its znode { $znode }, so it doesn’t create another one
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
