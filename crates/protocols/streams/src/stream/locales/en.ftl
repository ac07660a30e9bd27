# A stream processor with checkpoints.
stream = Stream with checkpoints
stream-try-1 = Tell c1 to send “order”. When does its receipt become visible?
stream-try-2 = Crash n2 right after it has counted an order, and restart it. What’s the count in the end?
stream-try-3 = Pause c2 before a checkpoint, and send orders to c1. What does the counter do with them?
stream-mutant-reuses-transaction-id = the sink takes turns with two transaction IDs, so a restore can commit a later transaction
stream-mutant-skips-alignment = the counter doesn’t hold an input back after its barrier
stream-mutant-commits-only-notified = the sink never commits the transaction of an abandoned checkpoint
stream-mutant-no-transactions = the sink publishes each receipt at once
stream-mutant-transactions-expire = a prepared transaction expires if it isn’t committed in time, although its orders are never replayed
stream-limit-standby = There are no spare nodes here, so the job waits until every node and its links are back.
stream-limit-disk = The checkpoints and the receipts are on one disk each.
stream-setting-interval = Time between checkpoints (ms)
stream-counted-once = Each order is counted once
stream-counts-match = each checkpoint’s count has matched its orders
stream-wrong-count = checkpoint { $number } has the count { $count }, but the sources had sent { $orders }
stream-output-once = No order gets two receipts
stream-no-two-receipts = all receipts are for different orders
stream-two-receipts = order { $order } has two receipts
stream-all-output = Each order gets a receipt
stream-missing = orders without a receipt: { $count }
stream-processed-twice = An order is processed twice
stream-was-replayed = the counter has processed an order again
stream-no-replay-yet = the counter hasn’t processed any order again
stream-look-record = Record
stream-look-barrier = Barrier
stream-look-trigger = Trigger
stream-look-saved = Saved
stream-look-complete = Complete
stream-look-failed = Failed
stream-look-restore = Restore
stream-look-ready = Ready
stream-look-start = Start
stream-group-sources = Sources
stream-group-counter = Counter
stream-group-coordinator = Coordinator
stream-group-sink = Sink
stream-is-running = running
stream-collects = collects #{ $number }
stream-is-restoring = restoring
stream-is-stopped = stopped
stream-has-sent = { $offset } sent
stream-count = count { $count }
stream-aligns = count { $count }, waits for a barrier
stream-receipts = { $count ->
    [one] 1 receipt
   *[other] { $count } receipts
}
stream-badge = has #{ $number }
stream-view-picture-about = Each order is counted, and gets a receipt. After a crash, all nodes go back to the last checkpoint.
stream-picture-order = order { $number }
stream-picture-counted = counted
stream-picture-again = counted again
stream-picture-receipt = receipt
stream-picture-hidden = not committed
stream-takes-order = { $node } takes order { $order }
stream-counts = { $node } counts { $order }, which makes { $count }
stream-adds = { $node } adds { $order }’s receipt to its transaction
stream-writes-at-once = { $node } publishes { $order }’s receipt
stream-triggers = { $node } starts checkpoint { $number }
stream-abandons = { $node } gives up on its checkpoint, and starts number { $number }
stream-saves-offset = { $node } saves its position { $offset }, and sends barrier { $number }
stream-has-barrier = { $node } has { $from }’s barrier, but not all of them
stream-holds-back = { $node } holds { $from }’s input back until it has all barriers
stream-saves-count = { $node } saves the count { $count } for checkpoint { $number }
stream-prepares = { $node } prepares its transaction for checkpoint { $number }
stream-completes = { $node } has stored checkpoint { $number }
stream-commits = { $node } commits { $receipts ->
    [one] 1 receipt
   *[other] { $receipts } receipts
}
stream-expires = A prepared transaction expires at { $node }. Lost receipts: { $receipts }
stream-stops = { $node } has lost its connection to { $peer }, and stops
stream-fails = { $node } notices a failure, so every node has to go back
stream-restores = { $node } sends every node back to { $number ->
    [0] the start
   *[other] checkpoint { $number }
}
stream-rewinds = { $node } goes back to position { $offset }
stream-resets-count = { $node } goes back to the count { $count }
stream-aborts = { $node } goes back{ $receipts ->
    [0] {""}
    [one] , and discards 1 receipt
   *[other] , and discards { $receipts } receipts
}
stream-resumes = { $node } tells the sources to continue
