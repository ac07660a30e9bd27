# Kafka's replicated log.
kafka = Kafka
kafka-try-1 = Tell c1 to send “produce a”. Which broker’s box fills first, and why do the others fill later?
kafka-try-2 = Isolate n3 and n4, and wait for the ISR to shrink. What happens to the next record?
kafka-try-3 = Set acks to 1. Can you lose an acknowledged record with one crash?
kafka-mutant-unclean-election = if no eligible replica is alive, the controller elects any broker
kafka-mutant-truncates-to-watermark = after an election, a follower truncates its log to its own high watermark
kafka-mutant-trusts-foreign-epoch = a follower only learns an offset, even if the leader has never seen its last epoch
kafka-mutant-unfenced-fetches = the leader counts fetches from other epochs
kafka-mutant-last-replica-standing = only the last member of the ISR can be elected, even after it has crashed
kafka-mutant-not-idempotent = the leader appends a retried record again
kafka-mutant-forgets-committed = the leader only recognizes a retried record until that record is committed
kafka-mutant-truncates-to-leader = after an election, a follower truncates its log to the new leader’s high watermark
kafka-mutant-keeps-newer-records = a follower keeps a record from an epoch that the leader has never seen, unless the leader has a newer record or a shorter log
kafka-mutant-elects-longest-log = if no eligible replica is alive, the controller elects the live broker with the longest log
kafka-mutant-commits-below-minimum = the leader commits the records that it has accepted, even if the ISR has since shrunk below its minimum
kafka-mutant-shrinks-isr-alone = the leader stops waiting for a lagging follower before the controller has removed it from the ISR
kafka-mutant-rejoins-early = a follower rejoins the ISR as soon as it fetches, even if it lacks committed records
kafka-mutant-confirms-retries-early = the leader confirms a retried record at once, even if no follower has it yet
kafka-mutant-sends-ahead = a producer sends its next record without waiting, although the leader only answers its latest one, so an earlier one is never confirmed
kafka-setting-partitions = Partitions
kafka-setting-acks = The producer waits for
kafka-setting-min-isr = Minimum ISR
kafka-acks-none = nothing (acks=0)
kafka-acks-leader = the leader (acks=1)
kafka-acks-all = the ISR (acks=all)
kafka-no-lost-writes = No acknowledged record is lost
kafka-leaders-have-all = each leader has had all acknowledged records
kafka-lost = { $leader } leads without { $value }, although { $producer } was told that it’s stored
kafka-isr-complete = Eligible replicas are complete
kafka-eligible-have-all = each broker that can be elected has all committed records
kafka-lacks = { $broker } can be elected, but lacks the committed record { $value }
kafka-logs-match = Committed logs match
kafka-logs-agree = all logs agree below their high watermarks
kafka-differ = { $one } has committed { $ours } where { $other } has committed { $theirs }
kafka-too-many-crashes = only the records that were lost when too many brokers crashed are missing
kafka-no-duplicates = No record is stored twice
kafka-none-twice = each log has each record at most once
kafka-twice = { $broker } has appended the same record { $value } twice
kafka-recovers = All brokers get back in sync
kafka-all-in-sync = every broker is in sync
kafka-not-in-sync = a broker is out of sync
kafka-limit-controller = The controller is one node here. If it hears nothing, it fences every broker, and if it loses its disk, it forgets the ISR.
kafka-limit-heartbeats = The controller relies only on heartbeats. A leader that still sends them stays the leader, even if clients can’t reach it.
kafka-limit-min-isr = Writes stop while the ISR is below its minimum, which is 2 here. Kafka’s min.insync.replicas is 1 by default. Records are only safe while fewer brokers than that minimum lose their page caches.
kafka-look-produce = Produce
kafka-look-produced = Produced
kafka-look-consume = Consume
kafka-look-consumed = Consumed
kafka-look-error = Error
kafka-look-fetch = Fetch
kafka-look-records = Records
kafka-look-diverged = Diverged
kafka-look-heartbeat = Heartbeat
kafka-look-change-isr = ChangeIsr
kafka-look-metadata = Metadata
kafka-look-continue = Continue
kafka-view-logs = Logs
kafka-view-logs-about = Each broker’s last records, with their epochs. Leaders are highlighted.
kafka-view-picture-about = Each broker’s log of partition 0. Records with a check are below the high watermark.
kafka-partition = Partition { $number }
kafka-records = { $records }
kafka-watermark = { $offset } of { $length } committed
kafka-isr = controller, in sync: { $isr }
kafka-isr-and-elr = controller, in sync: { $isr } ({ $elr } could also lead)
kafka-only-eligible = waits for { $elr }
kafka-none-eligible = no broker can lead
kafka-epoch = epoch { $epoch }
kafka-client-waits = waits ({ $request })
kafka-client-idle = idle
kafka-registering = restarting
kafka-leader = leader
kafka-follower = follower
kafka-out-of-sync = out of sync
kafka-appends = { $node } adds “{ $value }” to its log
kafka-knows-record = { $node } recognizes the retry, and doesn’t store “{ $value }” again
kafka-too-few-replicas = { $node } rejects “{ $value }”: it needs { $needed } brokers in sync, and has { $replicas }
kafka-copies = { $node } copies “{ $values }”
kafka-commits = { $node } learns that every broker in sync has “{ $values }”
kafka-truncates = { $node } deletes “{ $values }” from its log
kafka-flushes = { $node } saves its log to disk
kafka-takes-over = { $node } takes over as the leader (epoch { $epoch })
kafka-asks-to-add = { $follower } has caught up, so { $node } reports it as in sync
kafka-asks-to-remove = { $follower } has fallen behind, so { $node } reports it as out of sync
kafka-fences = { $node } gives up on { $broker }
kafka-registers = { $node } learns that { $broker } has restarted
kafka-elects = { $node } picks { $leader } as the new leader (epoch { $epoch })
kafka-elects-unclean = { $node } picks { $leader } as the leader, although it’s out of sync
kafka-has-no-leader = { $node } has no broker that it can safely make the leader
kafka-sets-isr = { $node } now lists { $isr } as in sync
kafka-retries = { $node } has no answer, and tries the next broker
kafka-reads = { $node } reads { $count ->
    [one] 1 record
   *[other] { $count } records
}
kafka-trusts = { $node } now counts on Kafka to keep “{ $value }”

# The rule sheet.
kafka-rules-state = On disk, the controller n1 keeps each partition’s leader, epoch, ISR and eligible replicas. A broker keeps its logs and counts its starts. In memory, it has a copy of the controller’s metadata and a high watermark. A leader also knows how far each follower has fetched.
kafka-rule-produce = Append.
kafka-rule-produce-about = As the leader, append a record with your epoch, unless you already have that sequence number from its producer. With acks=1, answer at once. With acks=all, reject it if the ISR is below its minimum. If you aren’t the leader, say which broker is.
kafka-rule-fetch = Fetch.
kafka-rule-fetch-about = As a follower, tell the leader where your log ends and your last record’s epoch. Append the records that you get, adopt the high watermark as far as your log goes, and fetch again.
kafka-rule-serve = Answer a fetch.
kafka-rule-serve-about = As the leader, ignore fetches that were sent in another epoch. Note the follower’s progress. Answer as soon as you have new records or a higher high watermark.
kafka-rule-commit = Commit.
kafka-rule-commit-about = As the leader, advance the high watermark past the records that the whole ISR has, if the ISR is at least its minimum size. A follower that you’ve asked to add counts too. Then answer the waiting producers.
kafka-rule-consume = Read.
kafka-rule-consume-about = As the leader, give consumers only the records below the high watermark. After an election, wait until the high watermark has reached the start of your epoch.
kafka-rule-isr = Change the ISR.
kafka-rule-isr-about = As the leader, ask the controller to remove a follower that lags, or to add one that has caught up. As the controller, only accept a request from the current leader with current metadata, and don’t add a broker that’s fenced or has restarted since.
kafka-rule-heartbeat = Heartbeat.
kafka-rule-heartbeat-about = As a broker, send the controller heartbeats, and repeat your open requests. As the controller, answer with the metadata if the broker’s copy is out of date.
kafka-rule-fence = Fence.
kafka-rule-fence-about = As the controller, remove a broker from the ISR if its heartbeats stop. If it was the leader, the partition needs a new leader. A broker that leaves the ISR stays eligible if the ISR is then below its minimum.
kafka-rule-elect = Elect.
kafka-rule-elect-about = As the controller, pick an unfenced broker from the ISR, or else an eligible one. If both sets are empty, compare all brokers’ logs. Save the leader with a new epoch, and tell the brokers. As a broker, take your role from the newest metadata.
kafka-rule-truncate = Truncate.
kafka-rule-truncate-about = As the leader, if a follower has records that you lack, reply with your latest epoch that’s no later than the follower’s last epoch, and where that epoch ends. As a follower, only delete records after such an answer: keep your log up to where that epoch ends for you or for the leader, whichever comes first.
kafka-rule-flush = Flush.
kafka-rule-flush-about = As a broker, never wait for the disk when you change a log. The operating system writes its page cache later.
kafka-rule-restart = Restart.
kafka-rule-restart-about = As a broker, increment your start count, and wait for the controller’s metadata. As the controller, remove a restarted broker from the ISR and the eligible replicas, even if it’s the last one. It might have lost records.
kafka-rule-client = Client.
kafka-rule-client-about = Number each request, and send it to the partition’s leader until you get an answer. Only then send the next one. After a timeout, try the next broker. With acks=0, send a record once and don’t wait.

kafka-letter-produce = Store “{ $item }”
kafka-letter-produced = It’s stored
kafka-letter-consume = Read partition { $partition }
kafka-letter-consumed = { $values ->
    [0] Nothing to read
    [1] Here’s “{ $values-first }”
   *[other] Here are { $values } records
}
kafka-letter-error = { $leader ->
    [none] No. I know of no leader
   *[other] No: too few in sync, or wrong broker
}
kafka-letter-fetch = { $offset ->
    [0] Any records for me?
   *[other] I have { $offset }. What’s next?
}
kafka-letter-records = { $records ->
    [0] Committed so far: { $high-watermark }
    [1] Copy “{ $item }”
   *[other] Copy { $records } records
}
kafka-letter-diverged = Cut your log back
kafka-letter-heartbeat = I’m alive
kafka-letter-change-isr = { $joins ->
    [none] Fewer brokers in sync: { $isr }
   *[other] More brokers in sync: { $isr }
}
kafka-letter-metadata = Who leads, who’s in sync
kafka-letter-continue = Use boot number { $boot }

# The board.
kafka-board-send = Send “{ $value }”
kafka-board-read = Read { $partition }
kafka-board-retry = Retry
kafka-board-fetch-again = Fetch again
kafka-board-store = Store “{ $value }”
kafka-board-stored = Confirmed
kafka-board-refused = Not here
kafka-board-orders = Your orders
kafka-board-fetch = Anything new?
kafka-board-copy = Copy “{ $value }”
kafka-board-news = News
kafka-board-leads = leads partition { $partition }
kafka-board-leads-both = leads both partitions
kafka-board-copy-of = Copy of { $number }
kafka-board-reading-order = Reading order
kafka-board-from = partition { $partition }
kafka-board-idle = hasn’t sent anything
kafka-board-sends = sends “{ $value }”
kafka-board-confirmed = “{ $value }” is confirmed
kafka-board-must-pay = has to pay
kafka-board-unwanted = unwanted
kafka-board-ignored = was ignored
kafka-board-no-orders = has no orders
kafka-board-cooks = cooks { $value }
kafka-board-stops = skips the { $value }
kafka-board-puzzled = “What { $value }?”
kafka-board-alarm-cooked = Canceled, then cooked!
kafka-board-alarm-lost = The cancellation is lost!
kafka-board-says-offset = “{ $value }” gets offset { $offset }.
kafka-board-says-looks-new = This “{ $value }” looks new, so it gets offset { $offset }.
kafka-board-says-known = I know this number, so I skip the second “{ $value }”.
kafka-board-says-confirmed = I confirm { $person }’s message.
kafka-board-says-ask = { $leader } leads that partition.
kafka-board-says-takes-over = I lead partition { $partition } now, starting from my copy.
kafka-board-says-arrival = That’s the order in which they reached me.
kafka-board-says-no-copy = I can’t show “{ $value }” until it’s copied.
kafka-board-says-empty = Partition { $partition } is empty.
kafka-board-says-only = Here’s partition { $partition }. I only keep order within it.
kafka-board-says-old-leader = { $leader } no longer leads, so I ignore its copy.
kafka-board-mark = Check mark
kafka-shop-log = Log
kafka-shop-leads = leader, { $count } in sync
kafka-shop-in-sync = in sync
kafka-shop-out-of-sync = out of sync
kafka-shop-eligible = eligible to lead
kafka-shop-wants = wants a ticket
kafka-shop-waits = has no confirmation
kafka-shop-confirmed = has a confirmation
kafka-shop-upset = is upset
kafka-shop-no-ticket = no ticket
kafka-shop-pays-twice = pays twice
kafka-shop-alarm-lost = Confirmed, then lost!
kafka-shop-alarm-twice = Ordered twice!
kafka-shop-says-appends = I add the order to my log.
kafka-shop-says-looks-new = This looks like a new order, so I add it.
kafka-shop-says-new-number = This order has a new number, so I add it.
kafka-shop-says-known = I know this number, so I skip the retry.
kafka-shop-says-too-few = Too few brokers are in sync, so I refuse.
kafka-shop-says-at-once = I confirm at once, without waiting for copies.
kafka-shop-says-alone = I’m the only one in sync, so I confirm.
kafka-shop-says-copied = All brokers in sync have it, so I confirm.
kafka-shop-says-left = { $follower } is silent, so it’s no longer in sync.
kafka-shop-says-ask = { $leader } is the leader.
kafka-shop-says-leads = I lead now, and I have the order.
kafka-shop-says-leads-empty = I lead now, and my log has no orders.
kafka-shop-says-no-mark = My copy has no check mark, so I delete it.
kafka-shop-says-leaders-mark = My leader has no check mark, so I delete my copy.
kafka-shop-says-deletes = My leader has no such order, so I delete it.
kafka-shop-says-back = I’m back, with an empty log.
kafka-shop-says-forgot = My app has restarted, and shows no order.
