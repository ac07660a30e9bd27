# Redlock. The text it shares with the lock on one Redis server is in redis-lock.en.ftl.
redlock = Redlock
redlock-mutant-deletes-anyones = a client that’s done deletes the key, even if the key now belongs to another client
redlock-mutant-check-then-set = a client checks for the key and sets it in two separate steps, so two clients can get the lock
redlock-mutant-no-expiry = keys never expire, so a client that crashes keeps the lock forever
redlock-mutant-ignores-elapsed = a client doesn’t start its lock timer until a majority has answered, so it might keep using a lock that has expired
redlock-mutant-restarts-at-once = a server grants locks right after a restart, although it has forgotten which locks it granted before
redlock-mutant-counts-half = half of the servers count as a majority, so two clients can get the lock
redlock-mutant-first-yes-extends = a client moves its deadline as soon as one server has extended its key, so it can outlast its other keys
redlock-mutant-highest-count = each server counts its own grants, and a client uses the highest count as its fencing token, so two locks can have the same token
redlock-mutant-deletes-by-name = a server only checks which client a key belongs to, so a client’s late delete can remove its own newer key
redlock-mutant-trusts-old-answers = a client counts a late answer to an earlier attempt, although it has already deleted that attempt’s key
redlock-mutant-fences-only-writes = the resource only remembers the tokens of writes, so an old holder can still write after the new one has read
redlock-mutant-forgets-fence = the resource answers a read before its token is on disk, so it can accept an old holder’s write after a crash
redlock-mutant-forgets-votes = a server says yes before its vote is on disk, so two locks can get the same token after a crash
redlock-mutant-confirms-any-renewal = a server agrees to extend a key that it doesn’t have, so a client can keep the lock without a majority
redlock-mutant-counts-duplicates = a client counts a server’s yes again if it arrives twice, so a minority can grant the lock
redlock-mutant-waits-forever = a client only retries once too many servers have refused, so it can wait forever for lost answers
redlock-limit-majority = With fewer than three Redis servers, every one of them is needed.
redlock-limit-disk = A server with a new disk doesn’t know that it has restarted, so it grants the lock without waiting for the restart delay.
redlock-setting-fencing = Fencing by compare-and-set
redlock-setting-ttl = Keys expire after (ms)
redlock-setting-margin = Safety margin before expiry (ms)
redlock-setting-work = How long a client works before it writes (ms)
redlock-setting-delayed-restart = Delayed restart after a crash
redlock-setting-watchdog = A watchdog extends the lock
redlock-setting-voted-tokens = A majority votes on fencing tokens
redlock-exclusion = No update is lost
redlock-one-holder = At most one client thinks it holds the lock
redlock-owner-releases = Clients only delete their own keys
redlock-lock-frees = Abandoned locks expire
redlock-incremented = A write succeeds

# Things to try.
redlock-try-1 = Crash two of the five Redis servers. Can a client still get the lock? What if a third one is down?
redlock-try-2 = Crash a server that has set the key, and restart it. How long does it stay silent? What happens if you turn off “Delayed restart after a crash”?
redlock-try-3 = Tell both clients to send “increment”. Step forward until one of them is about to write, and pause that client. Resume it after the other client has written. Is an update lost? What changes if you turn on “Fencing by compare-and-set”?
redlock-view-picture-about = When each client thinks it holds the lock, and when each server stores that client’s key.

# The board.
redlock-board-buy = Buy
redlock-board-seat = seat { $seat }
redlock-board-is-idle = wants a seat
redlock-board-is-silent = silent for { $seconds } s
redlock-board-last-reader = last reader: { $id }
redlock-board-cost = lock: { $rounds ->
    [one] 1 round trip
   *[other] { $rounds } round trips
}, { $writes ->
    [one] 1 disk write
   *[other] { $writes } disk writes
}
redlock-board-says-set = Yes, { $person }.
redlock-board-says-mine = { $count } of { $all } said yes. It’s my lock!
redlock-board-says-silent = I’ve just restarted. No answer.
redlock-board-says-extended = Now I have { $seconds } s again.
redlock-board-says-no-key = No. I don’t have { $person }’s key.
redlock-board-says-stop = My key is gone, so I’ll stop.
redlock-board-says-voted = No. I’ve voted for token { $last }.
redlock-board-says-other-reader = No. { $person } read last.
redlock-board-alarm-twice = Seat { $seat } sold twice!
redlock-board-alarm-rejected = { $person } had the lock, and got no seat!
