# A key-value store with quorums, after Dynamo.
quorum-store = Quorum store (Dynamo)
quorum-store-try-1 = Crash n3, and tell c1 to send “put x 1”. Then restart n3, and tell c2 to send “get x via n3”. What does c2 get?
quorum-store-try-2 = Tell c1 to send “put x 1” and c2 to send “put x 2”, and then read x. What changes if you turn off siblings?
quorum-store-try-3 = Turn on sloppy quorums, crash n2 and n3, and tell c1 to send “put x 1”. Where does the write go, and what happens when you restart them?

## Settings

quorum-store-setting-n = N: replicas per key
quorum-store-setting-r = R: answers that a read needs
quorum-store-setting-w = W: copies that a write needs
quorum-store-setting-siblings = Keep conflicting writes as siblings (otherwise, the last write wins)
quorum-store-setting-read-repair = Reads repair stale replicas
quorum-store-setting-sloppy = Sloppy quorums with hinted handoff (needs more than N servers)
quorum-store-setting-anti-entropy = Replicas sync in the background (anti-entropy)
quorum-store-setting-show-quorums = Mark the quorums of the latest write and the latest read

## Buggy variants

quorum-store-mutant-first-answer = a read waits for R answers, but returns the first one
quorum-store-mutant-counts-twice = a duplicated Ack counts twice (with R = 1 and W = N)
quorum-store-mutant-skips-flush = replicas acknowledge writes without flushing them to disk (with last write wins)
quorum-store-mutant-overwrites = each write overwrites a replica’s data, without comparing versions (with R = W = 1)
quorum-store-mutant-drops-hint = a substitute deletes a hinted write before the replica has acknowledged it (with N = 1 and sloppy quorums)
quorum-store-limit-coordinator = A client doesn’t look for another coordinator by itself. To choose one, add “via n3” to its request.
quorum-store-limit-quorum = If R or W equals N, a strict quorum needs every replica.
quorum-store-limit-disk = A replica with a new disk counts toward quorums before it has caught up.

## Properties

quorum-store-fresh-reads = Reads see all finished writes
quorum-store-no-stale-read = so far, each read has returned the writes that finished before it began, or a newer version
quorum-store-stale-read = { $client } read { $data }, although the write { $missed } had finished before the read began
quorum-store-empty-read = { $client } found no value, although the write { $missed } had finished before the read began
quorum-store-no-lost-writes = No acknowledged write is silently lost
quorum-store-no-write-lost = so far, each acknowledged write is still stored, or was replaced on purpose
quorum-store-write-lost = the write { $data } was acknowledged, but no server has it, and no client meant to replace it
quorum-store-linearizable = The store behaves like a single copy (linearizable)
quorum-store-like-one-copy = so far, a single copy of the data could have given the same answers
quorum-store-converges = All replicas end up with the same data
quorum-store-replicas-agree = all replicas have the same data
quorum-store-replicas-differ = some writes haven’t reached all replicas yet

## The stage

quorum-store-replica = keeps a copy
quorum-store-not-a-replica = keeps no copy
quorum-store-has-hints = keeps writes for { $replicas }
quorum-store-coordinates = handles “{ $request }”
quorum-store-badge = { $data }
quorum-store-empty = empty
quorum-store-wrote = wrote { $data }
quorum-store-found = read { $data }
quorum-store-found-nothing = found no value for { $key }
quorum-store-failed = request failed
quorum-store-write-tally = Copies of “{ $request }”
quorum-store-read-tally = Answers to “{ $request }”
quorum-store-look-request = Request
quorum-store-look-reply = Reply
quorum-store-look-error = Reply (error)
quorum-store-look-write = Write
quorum-store-look-ack = Ack
quorum-store-look-read = Read
quorum-store-look-value = Value
quorum-store-look-repair = Repair
quorum-store-look-handoff = Handoff
quorum-store-look-handoff-ack = HandoffAck
quorum-store-look-sync = Sync

## Notes from clients

quorum-store-asks = { $node } sends “{ $request }” to { $server }
quorum-store-no-such-server = { $node }’s request fails, because this cluster has no server { $server }
quorum-store-write-done = { $node } hears “Saved” for { $data }
quorum-store-reads = { $node } sees { $data }
quorum-store-reads-nothing = { $node } finds nothing for { $key }
quorum-store-reads-siblings = { $node } sees conflicting values: { $data }
quorum-store-read-fails = { $node } gets an error instead of a value
quorum-store-write-fails = { $node } gets an error, but some servers might have stored the change
quorum-store-gives-up = { $node } got no reply in time, so it doesn’t know what happened to its request

## Notes from coordinators

quorum-store-starts-write = { $node } passes “{ $request }” on, { $quorum ->
    [1] but one saved copy is enough
   *[other] and waits until { $quorum } servers have it
}
quorum-store-starts-read = { $node } passes “{ $request }” on, { $quorum ->
    [1] but one answer is enough
   *[other] and waits until it has { $quorum } answers
}
quorum-store-answers-alone = { $node } answers { $client } from its own copy, without asking another server
quorum-store-write-quorum = { $node } tells { $client } “Saved”, because the change is on { $servers }, and { $quorum ->
    [1] one copy is
   *[other] { $quorum } copies are
} enough
quorum-store-read-quorum = { $node } replies to { $client } with { $quorum ->
    [1] the answer
   *[other] the newest of { $quorum } answers,
} from { $servers }
quorum-store-no-quorum = { $node } only has { $count } of the { $quorum } answers that it needs, so it sends { $client } an error
quorum-store-substitutes = { $replica } hasn’t answered in time, so { $node } uses { $substitute } as a substitute
quorum-store-repairs = { $replica }’s copy is behind, so { $node } sends it { $data }
quorum-store-repairs-itself = { $node }’s own copy was behind, so it stores { $data }

## Notes from replicas and substitutes

quorum-store-stores = { $node } stores { $data }
quorum-store-stores-sibling = { $node } stores { $data } as a sibling, because it conflicts with another write
quorum-store-stores-hint = { $node } stores { $data }, with a hint that it’s meant for { $replica }
quorum-store-keeps-newer = { $node } ignores { $data }, because it already has this version or a newer one
quorum-store-answers = { $node } answers with { $data }
quorum-store-answers-nothing = { $node } answers that it has no value for { $key }
quorum-store-catches-up = { $node } catches up with { $from }, and now has { $data }
quorum-store-offers-hint = { $node } tries to hand { $data } over to { $replica }
quorum-store-deletes-hint = { $replica } has acknowledged the handoff, so { $node } deletes the copy of { $key } that it kept for { $replica }
quorum-store-syncs = { $node } sends its data to { $replica }, in case { $replica } has missed a write
quorum-store-view-picture-about = What each server has stored.
quorum-store-picture-hint = kept for { $replica }
quorum-store-picture-version = version { $number }
quorum-store-picture-write = Write
quorum-store-picture-read = Read

# The rule sheet.
quorum-store-rules-state = On disk, a replica keeps each key’s newest versions, and a substitute keeps hinted writes. A coordinator keeps its count of answers only in memory. For each key, a client keeps a context that records which versions it has seen. Any server can coordinate.
quorum-store-rule-client = Client.
quorum-store-rule-client-about = Remember the vector clocks that you’ve seen for a key. To write, merge them, and increment your own counter. Send each request once, to one server.
quorum-store-rule-coordinate = Coordinate.
quorum-store-rule-coordinate-about = Forward a new request to all N replicas. With last write wins, first give each write a timestamp that’s higher than both the client’s and your own. With R = 1 and no read repair, a replica only reads its own copy.
quorum-store-rule-merge = Compare versions.
quorum-store-rule-merge-about = As a replica, only keep the versions that no other version replaces. Keep concurrent versions as siblings. With last write wins, keep the version with the highest timestamp.
quorum-store-rule-store = Acknowledge.
quorum-store-rule-store-about = Acknowledge a write once that write, or a newer version, is on your disk.
quorum-store-rule-write-quorum = Write quorum.
quorum-store-rule-write-quorum-about = As the coordinator, tell the client that its write is done once W different servers have acknowledged it.
quorum-store-rule-answer = Answer a read.
quorum-store-rule-answer-about = Send the coordinator all versions that you have for the key.
quorum-store-rule-read-quorum = Read quorum.
quorum-store-rule-read-quorum-about = As the coordinator, wait for R servers to answer. Discard any version that another version replaces, and send the rest to the client.
quorum-store-rule-repair = Read repair.
quorum-store-rule-repair-about = This is optional. After you’ve answered a read, send the newest versions to each replica whose answer was stale. The replica merges them with its own.
quorum-store-rule-timeout = Timeout.
quorum-store-rule-timeout-about = With sloppy quorums, ask the next unused server in place of each silent replica, with a hint that names the replica. If there’s no such server and no quorum, send the client an error. Don’t undo any writes.
quorum-store-rule-hand-off = Hinted handoff.
quorum-store-rule-hand-off-about = As a substitute, keep sending a hinted write to the replica that it was meant for, which saves it and acknowledges it. Only then delete your copy.
quorum-store-rule-sync = Anti-entropy.
quorum-store-rule-sync-about = This is optional. As a replica, regularly send your data to the next replica, which merges it with its own.

quorum-store-letter-request = { $version ->
   *[other] Update { $key }
}
quorum-store-letter-request-otherwise = Look up { $key }
quorum-store-letter-reply = { $result ->
    [written] Saved
    [read] { $versions ->
        [0] I found nothing
        [1] It’s { $versions-first }
       *[other] I found { $versions } versions
    }
   *[other] Error: too few answers
}
quorum-store-letter-write = Keep { $key } for { $hint }
quorum-store-letter-write-otherwise = Store { $item }
quorum-store-letter-ack = Got it
quorum-store-letter-read = What do you have for { $key }?
quorum-store-letter-value = { $versions ->
    [0] I have nothing
    [1] I have { $versions-first }
   *[other] I have { $versions } versions
}
quorum-store-letter-repair = Catch up on { $key }
quorum-store-letter-handoff = I kept { $key } for you
quorum-store-letter-handoff-ack = I have { $key } now
quorum-store-letter-sync = Here’s all my data

## The board

quorum-store-board-write = write
quorum-store-board-read = read
quorum-store-board-saved = saved
quorum-store-board-nothing = nothing
quorum-store-board-copies = { $count }/{ $quorum } copies
quorum-store-board-answers = { $count }/{ $quorum } answers
quorum-store-board-is-idle = hasn’t asked yet
quorum-store-board-is-waiting = waits for { $server }
quorum-store-board-has-saved = heard “Saved”
quorum-store-board-has-failed = got an error
quorum-store-board-sees = sees { $value }
quorum-store-board-alarm-stale = { $person } sees an old value!
quorum-store-board-alarm-error = { $person } only gets an error!
quorum-store-board-set = Set { $value }
quorum-store-board-set-at = { $value } to { $server }
quorum-store-board-look = Look
quorum-store-board-ask = Ask { $server }
quorum-store-board-give-up = Give up
quorum-store-board-sync = Sync
quorum-store-board-did-give-up = { $node } stops waiting.
quorum-store-board-store = Store { $value }
quorum-store-board-your-copy = Your copy?
quorum-store-board-it-is = It’s { $value }
quorum-store-board-done = Saved
quorum-store-board-error = Error
quorum-store-board-says-stored = I store { $value } as version { $number }.
quorum-store-board-says-mine = My copy says { $value }.
quorum-store-board-says-saved = The change is on { $quorum } of us. Saved!
quorum-store-board-says-alone = I don’t wait for other servers: it’s { $value }.
quorum-store-board-says-first = I don’t compare versions. The first answer was { $value }.
quorum-store-board-says-newest = Of { $quorum } answers, the newest is { $value }.
quorum-store-board-says-too-few = I need { $quorum } servers, but only have { $count }.
quorum-store-board-stamp = stamp { $stamp }
quorum-store-board-stamped = { $value }, stamp { $stamp }
quorum-store-board-alarm-erased = { $person }’s { $value } is erased!
quorum-store-board-alarm-missed = { $person } doesn’t see { $value }!
quorum-store-board-says-at-once = Saved! I don’t wait for other servers.
quorum-store-board-says-kept = I store { $value }.
quorum-store-board-says-both = Neither writer saw the other’s change. I keep both.
quorum-store-board-says-settled = The writer saw both, so { $value } replaces both.
quorum-store-board-says-arrived = { $value } arrived last, so I erase { $loser }.
quorum-store-board-says-higher = Stamp { $stamp } beats { $other }, so { $value } replaces { $loser }.
quorum-store-board-says-ignored = My stamp { $stamp } beats { $other }, so I ignore { $loser }.
quorum-store-board-says-tie = Equal stamps! Our tiebreaker picks { $value }.
quorum-store-board-says-sync = Here’s all my data, just in case.
quorum-store-board-says-repair = { $server }’s copy is behind, so I send it mine.
