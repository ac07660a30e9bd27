# A look-aside cache.
cache = Look-aside cache
cache-try-1 = Tell c2 to send “put pizza 12”, and drop the Delete. How long do users see the old value?
cache-try-2 = Crash c1 while it has a lease. When can c2 read that key?
cache-try-3 = Start with 100 keys and a warm cache, turn the load up to 200, and restart the cache.
cache-mutant-trusts-reply-order = a web server takes the next answer on its connection, even if it’s for a canceled request
cache-mutant-deletes-on-error = a web server deletes the cached value if its query times out
cache-mutant-no-leases = the cache accepts every fill, so an old row can come back
cache-mutant-deletes-before-commit = the database deletes the cached copy before its commit instead of after it
cache-mutant-reuses-tokens = a restarted cache gives out the same tokens again
cache-mutant-never-says-wait = every miss gets a new lease, which cancels the last one, so a popular key causes a stampede
cache-setting-load = New users per second
cache-setting-timeout = Timeout (ms)
cache-setting-retries = Retries
cache-setting-queue = Longest queue
cache-setting-keys = Keys that users read
cache-setting-warm = Start with a full cache
cache-setting-work = Length of a query (ms)
cache-setting-lease = Lease (ms)
cache-setting-writer-deletes = The writer deletes the cached copy too
cache-no-stale-fill = A deleted value never comes back
cache-none-came-back = the cache has stored nothing that’s older than a deletion
cache-came-back = the old value { $value } is back in the cache for { $key }
cache-right-key = An answer belongs to its key
cache-all-keys-right = every read got the row that it asked for
cache-wrong-key = { $client } asked for { $asked }, and got { $got }
cache-errors-dont-evict = Only writes delete from the cache
cache-only-writes-evicted = every deletion came from a write
cache-evicts-without-write = { $client } deletes { $key } from the cache, although its query only timed out
cache-converges = The cache catches up with the database
cache-is-current = every cached row equals the database’s
cache-is-stale = the cached { $key } is stale
cache-one-filler = Only one web server fills a key at a time
cache-one-lease-each = no lease was granted while its key had another one
cache-second-lease = the cache grants a lease for { $key }, although the last one hasn’t ended
cache-stale-read = A read gets an old value
cache-no-stale-hit = every hit so far had the database’s value
cache-had-stale-hit = a hit came between a commit and its deletion
cache-limit-database = There’s one database, so writes and misses need it, and it has to keep its disk.
cache-limit-deletions = While the database can’t reach the cache, old values stay there, because they never expire.
cache-limit-disk = The cache counts its starts on its disk. With a new one, its tokens repeat, so an old fill can get in.
cache-group-web-servers = Web servers
cache-group-cache = Cache
cache-group-database = Database
cache-rows = { $rows ->
    [0] empty
    [one] 1 row
   *[other] { $rows } rows
}
cache-leases = { $leases ->
    [one] 1 lease
   *[other] { $leases } leases
}
cache-keeps-no-rows = has no rows
cache-misses = { $node } doesn’t have { $key }
cache-grants-lease = { $node } doesn’t have { $key }, and gives { $client } a lease for it
cache-fills = { $node } stores { $key } = { $value }
cache-rejects-fill = { $node } rejects { $key } = { $value }, because its lease is gone
cache-cancels-lease = { $node } cancels the lease for { $key }
cache-deletes = { $node } deletes { $key }
cache-deletes-nothing = { $node } has no { $key } to delete
cache-lease-expires = the lease for { $key } expires at { $node }
cache-commits = { $node } commits { $key } = { $value }
cache-shows = { $node } shows { $key } = { $value }
cache-bypasses = { $node } has lost the cache, so it asks the database for { $key }
cache-ignores-answer = { $node } ignores a late answer to request { $number }
traffic-look-get = Get
traffic-look-hit = Hit
traffic-look-miss = Miss
traffic-look-wait = Wait
traffic-look-set = Set
traffic-look-read = Read
traffic-look-row = Row
traffic-look-write = Write
traffic-look-written = Written
traffic-look-delete = Delete
traffic-look-deleted = Deleted
cache-view-picture-about = The cache, and the database behind it.
cache-picture-rows = { $count } cached
