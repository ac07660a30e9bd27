# Consistent hashing.
hash-ring = Consistent hashing
hash-ring-mutant-drops-boundary = a node doesn’t hand over a key that’s exactly at the end of a range, so the key can be lost
hash-ring-mutant-switches-early = a key changes owners before the new owner has received it
hash-ring-mutant-same-node = several replicas of a key can end up on the same node
hash-ring-mutant-serves-stale = a node answers clients that use an old view, even if the key has moved to another node
hash-ring-mutant-writes-to-old = during a handover, writes only go to the old owners, so these writes can be lost
hash-ring-mutant-copy-overwrites = during a handover, a node can overwrite a newer value with an older one
hash-ring-mutant-same-point = all of a node’s virtual nodes hash to the same point, so they don’t spread the load
hash-ring-mutant-spaces-evenly = the nodes’ points move to stay evenly spaced, so keys also move between nodes that stay
hash-ring-mutant-switches-at-once = there’s no handover: a node sends a key to its new owner and deletes it at once, so the key can be lost
hash-ring-mutant-switches-after-pause = keys change owners after a fixed time, even if they haven’t arrived
hash-ring-mutant-copies-again = during a handover, writes only go to the old owners, which send a second copy when they delete a key
hash-ring-mutant-pushes-views = the coordinator sends new views to the clients, and nodes don’t check whether a client has missed one
hash-ring-mutant-keeps-old-keys = a node keeps the keys that it has handed over, and still serves them to clients with an old view
hash-ring-mutant-checks-owner = a node only checks that it owns the key, so during a handover it accepts a write that the new owner never gets
hash-ring-mutant-skips-silent = each client skips servers that don’t answer, as in a ring of caches, so a server that returns serves old values
hash-ring-mutant-counts-silent = with sloppy quorums, a client counts a silent owner as an answer, so a write has too few copies
hash-ring-mutant-drops-hint = a substitute deletes a hint as soon as it has sent it, although it may never arrive
hash-ring-mutant-skips-read-repair = a read returns a value that only one owner has, so a later read can return an older one
hash-ring-mutant-guesses-version = a write picks its version after one owner’s answer, so it can lose against an earlier write
hash-ring-mutant-counts-old-answers = a client counts late answers to its earlier requests, so it can read an old value
hash-ring-mutant-acks-before-saving = a node acknowledges a value before it’s on disk, so a crash can erase it
hash-ring-mutant-forgets-views = a node hands its keys over before the new view is on disk, so it can serve the old view again after a crash
hash-ring-mutant-trusts-one-copy = a new owner is ready after one old owner’s copy, although that one may have missed a write
hash-ring-mutant-counts-old-ready = the coordinator counts a report from an earlier view, so a key changes owners before it has arrived
hash-ring-mutant-forgets-hints = a substitute loses its hints when it restarts
hash-ring-mutant-drops-newer-hint = a substitute deletes a hint when the owner confirms an older version
hash-ring-mutant-counts-duplicates = a client counts a duplicate acknowledgement as another owner’s, so a write has too few copies
hash-ring-mutant-overlaps-changes = the coordinator starts a membership change on top of an unfinished one, so an old owner can delete keys that it hasn’t handed over
hash-ring-mutant-announces-once = the coordinator announces each view only once, so one lost message can stall a membership change
hash-ring-mutant-never-asks-for-copies = a new owner never asks for missing copies, so a handover can wait forever for a lost one
hash-ring-mutant-never-retries = a client sends each message only once, so it can wait forever for a lost answer
hash-ring-mutant-reuses-versions = a client can use a version again after a restart, so two owners can keep different values with the same version
hash-ring-limit-disk = A node with a new disk counts toward majorities, although it has lost its keys.
hash-ring-limit-majority = A key with fewer than three replicas needs all of its replicas. A membership change also has to wait for n1, and for the nodes that take over keys.
hash-ring-setting-placement = Hashing scheme
hash-ring-setting-virtual-nodes = Virtual nodes per server
hash-ring-setting-replicas = Replicas per key
hash-ring-setting-spare = Spare servers (not members at the start)
hash-ring-setting-sloppy = Sloppy quorums with hinted handoff

# Things to try.
hash-ring-try-1 = Tell c1 to store a few keys, for example with “put x 1”, and then to send “join n6”. The “Moved keys” tab shows how many copies had to be made. Does the “key mod n” hashing scheme need more copies?
hash-ring-try-2 = Tell c1 to send “join n6”, and crash n6 before it has all its keys. Can you still read every key?
hash-ring-try-3 = Crash one of a key’s three owners, then a second one. Can clients still read the key after the first crash? And after the second?

# Properties, and why they are true or false.
hash-ring-linearizable = No stale reads
hash-ring-acknowledged-kept = Acknowledged writes have enough copies
hash-ring-one-owner = Old and new owners never accept writes independently
hash-ring-unique-versions = No version has two values
hash-ring-only-what-must-move = No key moves unnecessarily
hash-ring-even-load = No server owns too much of the key space
hash-ring-fair-shares = No server owns more than twice its fair share
hash-ring-changes-end = Every membership change finishes
hash-ring-keys-move = A key is handed over

hash-ring-nothing-acknowledged = nothing has been acknowledged yet
hash-ring-none-too-old = { $keys ->
    [one] one key has an acknowledged value
   *[other] { $keys } keys have acknowledged values
}, and no read has returned an outdated value
hash-ring-found-nothing = { $client } found no value for { $key }, although version { $floor } was acknowledged before { $client } sent its request
hash-ring-found-too-old = { $client } read or wrote version { $version } of { $key }, although version { $floor } was acknowledged before { $client } sent its request
hash-ring-held-by-none = version { $version } of { $key } was acknowledged, but no node stores this version or a newer one; it should be on at least { $needed ->
    [one] one node
   *[other] { $needed } nodes
}
hash-ring-lost-with-dead = forcing out { $nodes } has lost the acknowledged values of these keys: { $keys }
hash-ring-held-by-few = version { $version } of { $key } was acknowledged, so at least { $needed } nodes need this version or a newer one, but no node other than { $nodes } has one
hash-ring-all-held = { $keys ->
    [one] one key has an acknowledged value, and this value is
   *[other] { $keys } keys have acknowledged values, and each value is
} stored on at least { $needed ->
    [one] one node
   *[other] { $needed } nodes
}
hash-ring-accepted-once = for every key, the old owners and the new owners can’t accept writes independently of each other
hash-ring-accepted-twice = { $key }’s owners in view { $older } and its owners in view { $newer } would accept writes independently of each other
hash-ring-versions-differ = different values of a key have different versions
hash-ring-version-reused = { $node } and { $other } store different values for { $key }, both with version { $version }
hash-ring-moved-least = { $moved ->
    [0] no key has been handed over yet
    [one] one key has been handed over so far, and it had to move
   *[other] { $moved } keys have been handed over so far, and all of them had to move
}
hash-ring-moved-too-many = this membership change moves { $moved } of { $keys } keys, although moving { $needed } would be enough
hash-ring-moved-for-nothing = { $from } handed { $key } over to { $node } unnecessarily
hash-ring-nobody-owns = there are no members
hash-ring-owns-most = { $node } owns the largest part of the key space ({ $percent }%); a fair share is { $fair }%
hash-ring-owns-too-much = { $node } owns { $percent }% of the key space, far more than its fair share of { $fair }%
hash-ring-change-under-way = a membership change is in progress in view { $epoch }
hash-ring-change-with-node-down = a membership change is in progress in view { $epoch }, and { $server } is down. If it won’t come back, another client can send “force-leave { $server }”
hash-ring-all-in-view = every running storage node uses view { $epoch }
hash-ring-some-behind = nodes that don’t use view { $epoch } yet: { $nodes }
hash-ring-none-moved = no key has been handed over yet
hash-ring-some-moved = { $moved ->
    [one] one key has
   *[other] { $moved } keys have
} been handed over so far

# Nodes.
hash-ring-badge = view { $epoch }
hash-ring-view-settled = view { $epoch }: { $members }
hash-ring-view-joining = view { $epoch }: { $members }; { $nodes } joining
hash-ring-view-leaving = view { $epoch }: { $members }; { $nodes } leaving
hash-ring-view-forced = view { $epoch }: { $members }; { $nodes } forced out
hash-ring-coordinator = keeps the server list
hash-ring-coordinator-changing = new owners ready: { $ready } of { $needed }
hash-ring-holds = { $keys ->
    [0] no keys
    [one] 1 key
   *[other] { $keys } keys
}
hash-ring-holds-one = { $key } = { $label }
hash-ring-takes-over = fetching keys ({ $heard } of { $needed } replies)
hash-ring-has-all = has all its keys
hash-ring-leaves = leaving
hash-ring-no-member = not a member
hash-ring-add = Add { $node }
hash-ring-remove = Remove { $node }
hash-ring-force-out = Force { $node } out
hash-ring-client-asks = waiting: “{ $request }”
hash-ring-keeps-keys = keys on disk: { $keys }
hash-ring-tally-query = Owners that answered ({ $client }: { $request })
hash-ring-tally-store = Owners with the value ({ $client }: { $request })

# Messages.
hash-ring-look-query = Query
hash-ring-look-value = Value
hash-ring-look-store = Store
hash-ring-look-stored = Stored
hash-ring-look-stale = Stale
hash-ring-look-change = Change
hash-ring-look-changed = Changed
hash-ring-look-announce = Announce
hash-ring-look-ready = Ready
hash-ring-look-pull = Pull
hash-ring-look-copy = Copy
hash-ring-look-store-for = StoreFor
hash-ring-look-handoff = Handoff
hash-ring-look-taken = Taken

# Notes.
hash-ring-note-began = { $node } starts “{ $request }”
hash-ring-note-read-nothing = { $node } finds no value for { $key }
hash-ring-note-read = { $node } has read { $key } (version { $version })
hash-ring-note-wrote = { $node } hears that { $key } is saved
hash-ring-note-corrected = { $node } gets a newer view from { $by } ({ $view })
hash-ring-note-adopted = { $drops ->
    [0] { $node } switches to { $view }
    [one] { $node } deletes one key and switches to { $view }
   *[other] { $node } deletes { $drops } keys and switches to { $view }
}
hash-ring-note-rejected = { $node } rejects { $client }’s request, because { $client } still uses view { $epoch }
hash-ring-note-hands-over = { $node } sends { $keys ->
    [0] no keys
    [one] one key
   *[other] { $keys } keys
} to { $to }
hash-ring-note-takes-over = { $node } receives { $keys ->
    [0] nothing new
    [one] one key
   *[other] { $keys } keys
} from { $from }
hash-ring-note-has-all = { $node } has all its keys
hash-ring-note-joins = { $server } is joining, so some keys have to move
hash-ring-note-leaves = { $server } is leaving, so its keys have to move
hash-ring-note-forced-out = { $server } is forced out. Other servers take over its keys, but values that only it had are lost
hash-ring-note-settles = The new list of servers is on its way: { $members }
hash-ring-note-told-handover = { $node } hears that a handover has begun
hash-ring-note-told-members = { $node } hears that the members are now { $members }
hash-ring-note-skips = { $node } gets no answer from { $servers }, and moves on along the ring
hash-ring-note-substitutes = { $node } gets no answer from { $owner }, and asks { $substitute } in its place
hash-ring-era-begins = { $change }
hash-ring-era-settles = view { $epoch }

# Views.
hash-ring-view-views = Membership
hash-ring-view-views-about = The bars show which view each server uses. Each view has a number and a list of members. The bars have a different color while keys are being handed over. The dots show when a server sends keys, receives keys or rejects a request.
hash-ring-lane-view = view { $epoch }
hash-ring-lane-hands-over = sends { $keys ->
    [0] no keys
    [one] one key
   *[other] { $keys } keys
} to { $node }
hash-ring-lane-takes-over = receives { $keys ->
    [0] nothing new
    [one] one new value
   *[other] { $keys } new values
} from { $node }
hash-ring-lane-rejected = rejects { $client }’s request, because { $client } still uses view { $epoch }
hash-ring-view-holdings = Stored keys
hash-ring-view-holdings-about = Each server’s view, share of the key space, and stored keys. The share only counts each key’s first replica. In the list of keys, “x = 5 (2/c1)” means that x has the value 5 (version 2, written by c1).
hash-ring-board-view = view
hash-ring-board-share = share
hash-ring-board-holds = keys
hash-ring-percent = { $percent }%
hash-ring-board-item = { $key } = { $value } ({ $version })
hash-ring-circle = Ring
hash-ring-circle-about = Start at a key and go clockwise. The first server you reach owns the key.
hash-ring-buckets = Keys
hash-ring-buckets-about = Each server and the keys that it owns.
hash-ring-key-held = The newest value is { $value } (version { $version }). It’s stored on { $holders }.
hash-ring-view-load = Load
hash-ring-view-load-about = How many keys each node stores, including replicas. The line shows the ideal: all members store the same number of keys.
hash-ring-view-moved = Moved keys
hash-ring-view-moved-about = How many copies each membership change requires, calculated for the keys that exist now. The line shows the ideal: when a node joins or leaves, only its fair share of the keys is copied.
hash-ring-chart-moved-nothing = Nothing has moved yet, because no node has joined or left. Tell a client to send “join n6”, for example.
hash-ring-chart-no-nodes = There are no nodes to show.
hash-ring-view-placements = Moved keys by scheme
hash-ring-view-placements-about = How many keys each scheme would have moved so far, tested with 1,000 sample keys. The line shows the ideal: when a node joins or leaves, only its fair share of the keys moves.
hash-ring-view-fullest = Load by scheme
hash-ring-view-fullest-about = How many of 1,000 sample keys the fullest server gets under each scheme. The line shows the ideal: every server gets the same number.
hash-ring-unit-keys = keys
hash-ring-unit-drawn = sample keys
hash-ring-bar-modulo = key mod n
hash-ring-bar-ring = ring
hash-ring-bar-rendezvous = rendezvous
hash-ring-bar-jump = jump
hash-ring-bar-maglev = Maglev
hash-ring-bar-bounded = ring, at most 1.1 × fair share
hash-ring-unit-copies = copies
hash-ring-bar-node = { $node }
hash-ring-bar-join = { $nodes } joins
hash-ring-bar-leave = { $nodes } leaves

# Goals.
hash-ring-heard-so-far = members that have sent keys to { $node }: { $heard } (goal: { $needed })
hash-ring-fullest = servers: { $servers }; keys on the fullest one: { $keys }
hash-ring-too-full = { $node } has { $keys } keys, which is too many

# The rule sheet.
hash-ring-rules-state = A view is a numbered list of the members. During a change, it also lists the new members. On disk, each node keeps its view, and its keys with their versions. A client’s view is only in memory, and can be out of date.
hash-ring-rule-client = Client.
hash-ring-rule-client-about = Work on one request at a time, and resend its messages until they’re answered.
hash-ring-rule-query = Ask the owners.
hash-ring-rule-query-about = Hash the key to find its owners. On a ring, each node has its own points, and the owners are the next distinct nodes clockwise from the key. Query the owners, wait for a majority, and use the newest value. With sloppy quorums, the next nodes stand in for silent owners.
hash-ring-rule-store = Store.
hash-ring-rule-store-about = To write, send the owners the new value with a higher version that you’ve never used, even before a restart. After a read, write the value back if too few owners have it. During a change, you need a majority of the old owners and a majority of the new ones.
hash-ring-rule-serve = Serve.
hash-ring-rule-serve-about = Answer a query with your stored value. When a client sends a value, save it if it’s newer than yours, and then acknowledge the request.
hash-ring-rule-reject = Reject.
hash-ring-rule-reject-about = If a client’s view is older than yours, send it your view instead of an answer.
hash-ring-rule-catch-up = Catch up.
hash-ring-rule-catch-up-about = If a node sends you a newer view, switch to that view, and start the current round again.
hash-ring-rule-change = Change.
hash-ring-rule-change-about = The coordinator makes one change at a time. It saves a view with both the old and the new members. A change can be interrupted only to force out a dead node.
hash-ring-rule-announce = Announce.
hash-ring-rule-announce-about = Resend the current view to each node until that node is ready. While a node is being forced out, send the view to the clients too.
hash-ring-rule-adopt = Adopt.
hash-ring-rule-adopt-about = Save a newer view as soon as you see it, and delete the keys that you no longer own in that view.
hash-ring-rule-hand-over = Hand over.
hash-ring-rule-hand-over-about = Send each new owner all the keys that it takes over from you. Offer each hint to its owner until the owner confirms it.
hash-ring-rule-take-over = Take over.
hash-ring-rule-take-over-about = Save the copies that are newer than your own, and ask for any that haven’t arrived. Once a majority of each key’s old owners have sent their copies, report that you’re ready.
hash-ring-rule-settle = Settle.
hash-ring-rule-settle-about = Once every new owner is ready, save a view with only the new members.

hash-ring-letter-query = Do you have { $key }?
hash-ring-letter-value = { $item ->
    [none] I have no value
   *[other] I have { $label }
}
hash-ring-letter-store = Store { $key } = { $label }
hash-ring-letter-stored = Got it
hash-ring-letter-stale = { $handover ->
    [yes] A handover has begun
   *[no] Use this new view
}
hash-ring-letter-change = Please: { $change }
hash-ring-letter-changed = { $outcome ->
    [settled] The change is done
    [canceled] The change is canceled
   *[other] I can’t do that
}
hash-ring-letter-announce = { $handover ->
    [yes] Start the handover
   *[no] Use this new view
}
hash-ring-letter-ready = I’m ready
hash-ring-letter-pull = Send me my keys
hash-ring-letter-store-for = Keep { $label } for { $owner }
hash-ring-letter-handoff = I kept { $label } for you
hash-ring-letter-taken = I have it now
hash-ring-letter-copy = { $items ->
    [0] No keys for you
    [1] Here’s { $key } = { $label }
   *[other] Here are { $items } keys
}
hash-ring-card-memory-uses = { $variant ->
    [pushes-views] View
   *[other] View { $uses-number }
}: { $uses-change ->
    [join] { $uses-nodes } joins
    [leave] { $uses-nodes } leaves
   *[none] { $uses-nodes }
}

## The game
hash-ring-board-add = Add
hash-ring-board-remove = Remove
hash-ring-board-force-out = Force out
hash-ring-board-save = Save { $value }
hash-ring-board-open = Open { $key }
hash-ring-board-try-again = Try again
hash-ring-board-time-out = Time out
hash-ring-board-did-add = { $node } is told to join.
hash-ring-board-did-remove = { $node } is told to leave.
hash-ring-board-ask = Got the { $key }?
hash-ring-board-answer = It’s { $value } v{ $number }
hash-ring-board-store = Save { $value } v{ $number }
hash-ring-board-stored = Saved
hash-ring-board-stale = Use my view
hash-ring-board-handover = Start the handover
hash-ring-board-switch = Switch views
hash-ring-board-changed = Done
hash-ring-board-ready = Ready
hash-ring-board-pull = Send it again
hash-ring-board-copy = Copy: { $value } v{ $number }
hash-ring-board-copies = Keys: { $count }
hash-ring-board-has-nothing = I have nothing.
hash-ring-board-has = I have { $value } v{ $number }.
hash-ring-board-stores = Now I’ve stored { $value } v{ $number }.
hash-ring-board-sends-copy = I’m sending { $value } v{ $number }.
hash-ring-board-takes-copy = I got the copy: { $value } v{ $number }.
hash-ring-board-ignores-copy = That handover is finished.
hash-ring-board-keeps = No. I keep my { $value } v{ $number }.
hash-ring-board-overwrites = I keep the last arrival: { $value } v{ $number }.
hash-ring-board-settles = Switch to view { $epoch }!
hash-ring-board-deletes = I’m no longer an owner, so I delete it.
hash-ring-board-disowns = No. That key isn’t mine.
hash-ring-board-rejects = No. View { $epoch } is old. Use view { $own }.
hash-ring-board-needs-new-owners = I need two new owners.
hash-ring-board-skips = No answer, so I’ll skip { $servers }.
hash-ring-board-takes-keys = I take { $count } of the keys, from { $servers }.
hash-ring-board-gives-keys = I give { $count } of the keys to { $servers }.
hash-ring-board-version = v{ $number }
hash-ring-board-version-by = v{ $number } { $person }
hash-ring-board-nothing = nothing
hash-ring-board-role-handover = handover
hash-ring-board-role-owner = owner
hash-ring-board-role-old-owner = old owner
hash-ring-board-role-new-owner = new owner
hash-ring-board-role-spare = spare
hash-ring-board-status = view { $epoch }: { $doing }
hash-ring-board-status-idle = uses view { $epoch }
hash-ring-board-is-online = is online
hash-ring-board-is-offline = is offline
hash-ring-board-is-saving = saves { $value }
hash-ring-board-is-reading = asks
hash-ring-board-is-repairing = passes { $value } on
hash-ring-board-is-adding = adds { $node }
hash-ring-board-is-removing = removes { $node }
hash-ring-board-has-saved = saved { $value }
hash-ring-board-sees = sees { $value }
hash-ring-board-sees-nothing = finds nothing
hash-ring-board-alarm-missing = It’s gone!
hash-ring-board-alarm-old = Out of date!
hash-ring-board-alarm-lost = The { $value } is lost!
hash-ring-board-alarm-offline = The { $key } is offline!
hash-ring-board-hand-off = Hand off
hash-ring-board-taken = I have v{ $number }
hash-ring-board-substitutes = I’ll ask { $substitute }.
hash-ring-board-holds-for = Now I keep { $value } for { $owners }.
hash-ring-board-deletes-hint = I delete my hint.
hash-ring-board-place = #{ $number }
hash-ring-board-owner-at = #{ $number } owner
hash-ring-board-hint = hint
hash-ring-board-for = for { $owners }
hash-ring-board-cost = { $rounds } round trips, { $writes } { $writes ->
    [one] disk
   *[other] disks
}
