# A sharded key-value store.
sharding = Sharding
sharding-try-1 = Put three keys, send “split kiwi”, and move kiwi to the other shard. Then get kiwi. Who tells the client about the move?
sharding-try-2 = Crash a shard’s leader in the middle of a move. Does the move still finish?
sharding-try-3 = Send “scan a f”, with and without hashes. How many shards does it ask?
sharding-limit-majority = A group with fewer than three servers needs every one of them.
sharding-limit-leaders = Followers don’t pass messages on, so leaders have to reach each other and the clients.
sharding-limit-disk = A server with a new disk has forgotten its vote and its log.
sharding-mutant-counts-orphans = a count includes keys that the shard stores, but doesn’t own
sharding-mutant-scans-trust-map = a shard answers a scan without checking the client’s map
sharding-mutant-keeps-serving = the donor keeps serving a range until it hears that the move has ended
sharding-mutant-leaves-replies-behind = a move takes the keys along, but not the last replies
sharding-setting-hashes = Place keys by their hash
sharding-setting-cleanup = Time until orphans are deleted (ms)
sharding-one-owner = At most one shard serves a key
sharding-no-overlap = the shards’ ranges don’t overlap
sharding-overlap = { $first } and { $second } both serve keys in { $range }
sharding-linearizable = Single keys are linearizable
sharding-answers-fit = a single copy could have given all answers
sharding-exact-scans = A scan finds each key once
sharding-scans-fit = no scan has missed or repeated a key
sharding-misses = { $client } has missed { $key }
sharding-repeats = { $client } has found { $key } twice
sharding-invents = { $client }’s scan has { $key }, which didn’t exist at any time during it
sharding-settles = Moves end, and orphans are deleted
sharding-unsettled = servers with a move or with orphans: { $count }
sharding-look-raft = Raft: inside a group
sharding-look-request = Request
sharding-look-reply = Reply
sharding-look-scan = Scan
sharding-look-wrong-shard = WrongShard
sharding-look-get-map = GetMap
sharding-look-map = Map
sharding-look-split = Split
sharding-look-move = Move
sharding-look-donate = Donate
sharding-look-copy = Copy
sharding-look-copied = Copied
sharding-look-changes = Changes
sharding-look-ready = Ready
sharding-look-commit-move = CommitMove
sharding-look-release = Release
sharding-look-released = Released
sharding-view-maps = Maps
sharding-view-maps-about = Who owns which range, as far as each node knows. A shard only knows what it serves.
sharding-board-ranges = Ranges
sharding-range-of = { $range }: { $shard }
sharding-clients = Clients
sharding-directory = Directory
sharding-shard = Shard { $number }
sharding-map = map { $version }
sharding-follower = follower
sharding-ranges = { $count } ranges
sharding-moving = moves { $range }
sharding-frozen = blocks { $range }
sharding-load = { $count ->
    [one] 1 request
   *[other] { $count } requests
}
sharding-leads = { $node } becomes its group’s leader
sharding-serves = { $node } executes “{ $command }”
sharding-refuses = { $node } tells { $client } that it’s asking the wrong shard
sharding-blocks = { $node } doesn’t answer, because the range is changing hands
sharding-gets-map = { $node } gets map { $version }
sharding-finds = { $node } finds { $count ->
    [one] 1 key
   *[other] { $count } keys
}
sharding-no-shard = { $node } moves nothing, because { $server } isn’t in a shard
sharding-splits = { $node } splits off the range { $range }
sharding-already-there = { $node } finds that { $shard } already owns { $range }
sharding-stores-copy = { $node } stores a copy of { $range }, but doesn’t own it yet
sharding-freezes = { $node } sends the last changes to { $range }
sharding-commits = { $node } gives { $range } to { $shard } in the map
sharding-lets-go = { $node } no longer owns { $range }
sharding-takes-over = { $node } now serves { $range }
sharding-cleans-up = { $node } deletes { $count ->
    [one] 1 orphan
   *[other] { $count } orphans
}
sharding-view-picture-about = The keys that each shard stores.
sharding-picture-orphan = not its own
