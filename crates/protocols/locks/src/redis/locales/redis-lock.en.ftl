# The lock on one Redis server.
redis-lock = Redis lock
redis-lock-mutant-deletes-anyones = a client that’s done deletes the key, even if the key now belongs to another client
redis-lock-mutant-check-then-set = a client checks for the key and sets it in two separate steps, so two clients can get the lock
redis-lock-mutant-no-expiry = the key never expires, so a client that crashes keeps the lock forever
redis-lock-mutant-fence-stands-still = every client gets the same fencing token, so late writes aren’t rejected
redis-lock-mutant-ignores-elapsed = a client doesn’t start its lock timer until the answer arrives, so it might keep using a lock that has expired
redis-lock-mutant-reads-back = a client checks for the key, sets it and reads it back in three separate steps, so another client can still overwrite it
redis-lock-mutant-clients-count = each client numbers its own attempts and uses that number as its fencing token, so a newer lock can have the same token or a lower one
redis-lock-mutant-expires-separately = a client sets the key’s expiry with a second command, so the key stays forever if the client crashes in between
redis-lock-mutant-checks-then-deletes = a client checks that the key is its own and deletes it in two separate steps, so it can delete the next client’s key
redis-lock-mutant-renews-after-release = a client still renews a lock that it has released, so the key never expires if the release is lost
redis-lock-mutant-renews-unconfirmed = a client moves its deadline without waiting for Redis to confirm the renewal, so a long job can outlast its key
redis-lock-mutant-deletes-by-name = a server only checks which client a key belongs to, so a client’s late delete can remove its own newer key
redis-lock-mutant-trusts-old-answers = a client counts a late answer to an earlier attempt, although it has already deleted that attempt’s key
redis-lock-mutant-fences-only-writes = the resource only remembers the tokens of writes, so an old holder can still write after the new one has read
redis-lock-mutant-forgets-fence = the resource answers a read before its token is on disk, so it can accept an old holder’s write after a crash
redis-lock-mutant-answers-before-saving = Redis grants the lock before the key is on disk, so it can grant the lock again after a crash
redis-lock-mutant-waits-forever = a client only retries after a refusal, so it waits forever if its request or the answer is lost
locks-limit-resource = The resource that the lock protects is on a single server.
redis-lock-limit-server = Without a replica, every client has to reach the one Redis server.
redis-lock-limit-failover = A replica takes over only when it stops hearing from the master. A master that can still reach the replica stays the master, even if clients can’t get through.
redis-lock-limit-disk = A Redis server with a new disk grants a lock that’s already held, and issues the same tokens again.
redis-lock-setting-fencing = Fencing tokens
redis-lock-setting-ttl = Key expires after (ms)
redis-lock-setting-margin = Safety margin before expiry (ms)
redis-lock-setting-work = How long a client works before it writes (ms)
redis-lock-setting-persist = Keys are stored on disk
redis-lock-setting-delayed-restart = After a crash, Redis waits until old keys would have expired
redis-lock-setting-renews = Clients renew their locks in the background
redis-lock-renews-never = Never
redis-lock-renews-unconfirmed = Yes, without waiting for Redis (unsafe)
redis-lock-renews-confirmed = Yes, and wait for Redis to confirm
redis-lock-exclusion = No update is lost
redis-lock-one-holder = At most one client thinks it holds the lock
redis-lock-owner-releases = Clients only delete their own keys
redis-lock-lock-frees = Abandoned locks expire
redis-lock-incremented = A write succeeds

# Things to try.
redis-lock-try-1 = Tell both clients to send “increment”. Step forward until one of them is about to write, and pause that client. Resume it after the other client has written. Which server rejects the late write?
redis-lock-try-2 = Turn off “Fencing tokens”. Pause one client right before it writes, and resume it after the other client has written. Is an update lost?
redis-lock-try-3 = Crash and restart the Redis server while a client holds the lock. Can the other client get the lock too? Turn off “Keys are stored on disk”, and try again.

# What both kinds of lock share: properties, and why they are true or false.
locks-nothing-written = nothing has been written yet
locks-written = the counter is { $value } after { $writes ->
    [one] one accepted write, which
   *[other] { $writes } accepted writes; the last one
} came from { $node }
locks-write-lost = { $node } wrote { $value } based on an old value, and overwrote { $other }’s update
locks-held-by-nobody = no client thinks it holds the lock
locks-held-by = { $node } thinks it holds the lock
locks-held-by-several = { $nodes } each think they hold the lock
locks-released-by-owners = no client has deleted another client’s key
locks-released-wrong-key = { $node } deleted { $owner }’s key at { $by }’s request
locks-no-orphan = there are no abandoned keys
locks-orphan = { $node } still has { $owner }’s key, but { $owner } no longer needs it
locks-orphan-of-crashed = { $node } still has { $owner }’s key, but { $owner } has crashed
locks-writes = { $writes ->
    [one] one write has
   *[other] { $writes } writes have
} been accepted

# Nodes.
locks-free = not locked
locks-locked = locked by { $owner }
locks-replica = waits to take over
locks-replica-of = replica with { $owner }’s key
locks-silent = silent until old keys expire
locks-epoch = epoch { $epoch }
locks-resource = the counter is { $value }
locks-highest = highest token: { $fence }
locks-fence = token { $fence }
locks-client-wrote = wrote { $value }
locks-client-refused = was rejected
locks-client-too-late = ran out of time
locks-client-unknown = write not confirmed
locks-client-waits = waiting to retry
locks-client-has = keys so far: { $granted } (needs { $needed })
locks-client-asks = asks { $server } for the lock
locks-client-reads = has the lock, reads the count
locks-client-works = has the lock, has read { $value }
locks-client-checked = about to write { $value }
locks-client-writes = writes { $value }
locks-keeps-lock = on disk: locked by { $owner }
locks-keeps-value = on disk: the counter is { $value }
locks-keeps-nothing = its memory is lost
locks-tally = Said yes to { $client }

# Messages.
locks-look-set = Set
locks-look-get = Get
locks-look-granted = Answer: lock granted
locks-look-taken = Answer: lock refused
locks-look-delete = Delete
locks-look-extend = Extend
locks-look-renew = Renew
locks-look-renewed = Renewed
locks-look-renewal-refused = Renewal refused
locks-look-replicate = Replicate
locks-look-read = Read
locks-look-value = Value
locks-look-value-refused = Read rejected
locks-look-write = Write
locks-look-written = Written
locks-look-write-refused = Write rejected

# Notes.
locks-note-acquired = { $node } gets the lock
locks-note-acquired-numbered = { $node } gets the lock, with token { $fence }
locks-note-failed = { $node } doesn’t get the lock, and will try again
locks-note-ended = { $node } is done with the lock after { $reply }
locks-note-locked = { $node } stores { $token }’s key
locks-note-locked-numbered = { $node } stores { $token }’s key, and gives out token { $fence }
locks-note-unlocked = { $node } deletes { $token }’s key at { $by }’s request
locks-note-expired = { $token }’s key expires on { $node }
locks-note-extended = { $node } gives { $token }’s key a new expiry time
locks-note-silent = { $node } stays silent until any keys it lost in the crash would have expired
locks-note-rejoined = { $node } starts answering requests again
locks-note-promoted = { $node } becomes master in epoch { $epoch }
locks-note-demoted = { $node } is no longer master, because another server became master in epoch { $epoch }
locks-note-read = { $node } tells { $token } the count
locks-note-read-numbered = { $node } sees token { $fence }, and tells { $token } the count
locks-note-accepted = { $node } saves { $token }’s new count: { $value }
locks-note-accepted-numbered = { $node } accepts token { $fence }, and saves { $token }’s new count: { $value }
locks-note-rejected = { $node } rejects { $token }’s write, because { $token } wasn’t the last to read
locks-note-rejected-numbered = { $node } rejects { $token }’s request, because token { $fence } is too low
locks-reply-written = writing { $value }
locks-reply-refused = being rejected
locks-reply-too-late = running out of time
locks-reply-unknown = waiting too long for a reply
locks-era-holds = { $node } has the lock
locks-era-master = { $node } is master

# The view of leases.
locks-view-leases = Leases
locks-view-leases-about = The bars show when each client thinks it holds the lock, and when each Redis server has the key. Two clients’ bars should never overlap. For the server that stores the counter, the dots show reads and writes. A label like “c1.1.2” identifies one of c1’s attempts to get the lock.
redis-lock-view-picture-about = When each client thinks it holds the lock, and when each server stores that client’s key.
locks-picture-key = { $client }’s key
locks-picture-holds = “my lock”
locks-picture-last-token = last token: { $fence }
locks-picture-counter = count: { $value }
locks-picture-adds = { $before } → { $value }
locks-picture-rejected = rejected
locks-lane-holds = { $token } holds the lock
locks-lane-no-write = { $token } held the lock, but no write was confirmed
locks-lane-failed = { $token } doesn’t get the lock
locks-lane-locked = locked by { $token }
locks-lane-expired = locked by { $token } until the key expired
locks-lane-silent = silent until old keys expire
locks-lane-promoted = master in epoch { $epoch }
locks-lane-read = { $token } reads
locks-lane-accepted = { $token } writes { $value }
locks-lane-rejected = rejects the request from { $token }

# Goals.
locks-holders-so-far = clients that think they hold the lock: { $reached } (goal: { $needed })
locks-keys-so-far = servers with { $owner }’s key: { $reached } (goal: { $needed })
locks-writes-so-far = accepted writes: { $reached } (goal: { $needed })

# The rule sheet.
locks-rules-state = A lock server keeps one key, whose value is the holder’s token, and a timer that expires the key. The key is only in memory, unless the server stores its keys on disk. A client keeps its token and its own timer. The resource keeps its value, and what it needs for fencing.
locks-rule-ask = Ask.
locks-rule-ask-about = Generate a new token, start your timer, and ask every lock server to set the key if it doesn’t exist.
locks-rule-grant = Grant.
locks-rule-grant-about = In one step, check that the key is free, and set it with a time to live. With fencing tokens, also increment a counter, and return it as the fencing token.
locks-rule-hold = Hold.
locks-rule-hold-about = You hold the lock once a majority of the lock servers has granted it, as long as the timer that you started hasn’t expired.
locks-rule-retry = Retry.
locks-rule-retry-about = If you can’t get the lock in time, delete your keys. Ask again after a random delay.
locks-rule-work = Work.
locks-rule-work-about = Read the value, work on it, check your timer, and write the result. You can be paused between the check and the write.
locks-rule-fence = Fence.
locks-rule-fence-about = Without fencing, the resource serves every client. With fencing, it saves the highest fencing token from any read or write, and rejects lower tokens. In Redlock, it rejects a write if another client has read the value since the writer did.
locks-rule-renew = Renew.
locks-rule-renew-about = If renewal is on, regularly ask for a new time to live while you hold the lock. A server agrees only if the key still has your token. Only restart your timer once a majority has agreed, and count from when you asked.
locks-rule-release = Release.
locks-rule-release-about = When you’re done, ask the servers to delete the key. A server deletes it only if the key still contains your token.
locks-rule-expire = Expire.
locks-rule-expire-about = Delete the key when it expires, no matter what the lock’s holder is doing.
locks-rule-restart = Restart.
locks-rule-restart-about = After a restart, a server only has the keys that were on its disk. With a delayed restart, it stays silent until any lost key would have expired.
locks-rule-replicate = Replicate.
locks-rule-replicate-about = The master answers the client first, and then sends its keys to the replica.
locks-rule-failover = Fail over.
locks-rule-failover-about = If the master stays silent, the replica takes over with the keys that it has.

locks-letter-set = { $nx ->
    [true] Lock it, if it’s free
   *[other] Make it my lock
}
locks-letter-get = Who has the lock?
locks-letter-answer = { $outcome ->
    [granted] { $fence ->
        [0] Locked for you
       *[other] Locked for you, token { $fence }
    }
    [free] It’s free
    [taken] Taken. Try later
    [outdated] Too low
   *[other] I’m only a replica
}
locks-letter-delete = { $compare ->
    [true] Delete my key
   *[other] Delete the key
}
locks-letter-replicate = A copy of my keys
locks-letter-extend = Keep my key for { $px } ms
locks-letter-renew = Can I have { $px } ms from now?
locks-letter-renewed = { $accepted ->
    [true] Your lock is renewed
   *[other] It’s no longer your lock
}
locks-card-disk-highest = { $highest ->
    [0] { "" }
   *[other] Highest token: { $highest }
}
locks-letter-read = Token { $fence }: the count?
locks-letter-value = { $value ->
    [none] You can’t read it
   *[other] It’s { $value }
}
locks-letter-write = Token { $fence }: set it to { $value }
locks-letter-written = { $accepted ->
    [true] Saved
   *[other] Rejected
}
locks-letter-read-otherwise = What’s the count?
locks-letter-write-otherwise = Set it to { $value }

# The board.
locks-board-like = Like
locks-board-write-now = Write
locks-board-did-write = { $node } sends the new count.
locks-board-look = Any key?
locks-board-set = Set my key!
locks-board-set-if-free = My key, if free!
locks-board-set-id = Set ID { $id }, if free!
locks-board-id = { $person }{ $attempt }
locks-board-has-id = has ID { $id }
locks-board-granted = It’s yours
locks-board-free = It’s free
locks-board-no = No
locks-board-extend = Keep it { $seconds } s!
locks-board-renewed = Renewed
locks-board-delete = Delete the key!
locks-board-delete-id = Delete ID { $id }!
locks-board-copy = Copy this!
locks-board-read = How many?
locks-board-value = It’s { $value }
locks-board-write = Write { $value }!
locks-board-written = Saved
locks-board-rejected = Rejected
locks-board-says-free = There’s no key.
locks-board-says-taken = No. I have { $person }’s key.
locks-board-says-replica = No. I’m only a replica.
locks-board-says-still-yours = Yes, it’s still { $person }’s key.
locks-board-says-other-id = { $person }’s ID doesn’t match, so the key stays.
locks-board-says-yours = It’s yours, { $person }.
locks-board-says-token = { $person } gets token { $fence }.
locks-board-says-released = I’ve deleted { $person }’s key.
locks-board-says-deleted = { $person } asked, so I’ve deleted { $owner }’s key.
locks-board-says-deleted-later = { $person }’s old attempt has deleted the new key.
locks-board-says-expired = { $person }’s key has expired.
locks-board-says-extended = { $person }’s key gets { $seconds } s from now.
locks-board-says-rested = All old keys would have expired by now.
locks-board-says-promoted = I hear nothing, so I’m taking over.
locks-board-says-count = The count is { $value }.
locks-board-says-seen = It’s { $value }. No tokens below { $fence } now.
locks-board-says-saved = I’ve saved { $person }’s { $value }.
locks-board-says-replaced = I’ve replaced { $old } with { $person }’s { $value }.
locks-board-says-too-old = No. That’s token { $fence }, and I’ve seen { $highest }.
locks-board-says-no-token = No. I reject token { $fence }.
locks-board-says-remembers = I’m back, and I remember token { $fence }.
locks-board-says-forgets = I’m back, and my memory is empty.
locks-board-says-mine = I have { $seconds } s left.
locks-board-says-in-time = { $seconds } s left. I can write!
locks-board-says-late-grant = Too late. I’ll ask again.
locks-board-says-too-late = Time’s up. I won’t write.
locks-board-says-unknown = Time’s up. Did it arrive?
locks-board-last-token = last token
locks-board-highest-token = highest token
locks-board-is-replica = replica
locks-board-is-resting = isn’t answering yet
locks-board-is-idle = is looking at a photo
locks-board-is-off = has a dead battery
locks-board-is-asking = asks for the lock
locks-board-is-waiting = waits for the lock
locks-board-is-reading = holds the lock
locks-board-is-working = has read { $value }
locks-board-is-checked = about to write { $value }
locks-board-is-writing = has sent { $value }
locks-board-is-done = wrote { $value }
locks-board-is-rejected = was rejected
locks-board-is-too-late = ran out of time
locks-board-is-unsure = got no answer
locks-board-alarm-lost = { $person }’s like is lost!
locks-board-alarm-deleted = { $person }’s key is gone!
locks-board-alarm-holders = Two holders!
