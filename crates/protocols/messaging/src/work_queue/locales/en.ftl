# A work queue.
work-queue = Work queue
work-queue-try-1 = Tell c1 to send “publish a”, and crash the consumer while it works. Who gets the job next?
work-queue-try-2 = Send “publish poison”. How many consumers does it kill?
work-queue-try-3 = Choose a consumer group with five servers, and publish a few jobs. Why is one consumer idle?
work-queue-mutant-no-delivery-limit = the broker redelivers a job forever
work-queue-mutant-forgets-applied-ids = the ledger doesn’t recognize a job that it has already applied
work-queue-mutant-acks-first = a consumer acknowledges a job before it does the work
work-queue-mutant-confirms-before-disk = the broker confirms a job before it’s on disk
work-queue-mutant-accepts-old-generation = in a consumer group, the broker accepts a former owner’s commit
work-queue-setting-group = Consumer group with two partitions
work-queue-setting-prefetch = Open jobs per consumer
work-queue-setting-limit = Deliveries per job
work-queue-setting-timeout = Timeout for an acknowledgment (ms)
work-queue-no-lost-jobs = No confirmed job is lost
work-queue-none-lost = each confirmed job is queued, in progress, applied or set aside
work-queue-lost = { $job } was confirmed, but nobody will ever do it
work-queue-applied-once = No job has two effects
work-queue-none-twice = the ledger has each job at most once
work-queue-twice = the ledger has the same job { $job } twice
work-queue-bounded-deliveries = Deliveries are limited
work-queue-within-limit = no job has exceeded the limit of { $limit }
work-queue-only-in-queue = this isn’t checked in a group, which has no limit
work-queue-too-often = { $job } has exceeded the limit of { $limit }
work-queue-only-owner-commits = Only a partition’s owner commits
work-queue-no-foreign-commit = no former owner has changed an offset
work-queue-foreign-commit = { $consumer } has committed an offset in a partition that it no longer owns
work-queue-drains = The queue drains
work-queue-pending = jobs that aren’t done: { $count }
work-queue-delivered-twice = A job is delivered twice
work-queue-overtakes = A job overtakes an earlier one
work-queue-was-redelivered = a consumer has got a job that was delivered before
work-queue-has-overtaken = the ledger has a producer’s jobs in another order
work-queue-not-yet = this hasn’t happened yet
work-queue-limit-single-nodes = The broker and the ledger aren’t replicated here, so each has to be reachable, and has to keep its disk.
work-queue-limit-last-consumer = At least one consumer has to reach both. A group has no limit on deliveries, so poison stops it forever.
work-queue-limit-rebalances = In a group, a consumer that keeps leaving and rejoining causes so many rebalances that no job ends.
work-queue-look-publish = Publish
work-queue-look-confirm = Confirm
work-queue-look-subscribe = Subscribe
work-queue-look-deliver = Deliver
work-queue-look-ack = Ack
work-queue-look-apply = Apply
work-queue-look-applied = Applied
work-queue-look-assign = Assign
work-queue-look-commit = Commit
work-queue-look-rejected = Rejected
work-queue-look-nack = Nack
work-queue-group-producers = Producers
work-queue-group-broker = Broker
work-queue-group-consumers = Consumers
work-queue-group-ledger = Ledger
work-queue-jobs = { $count ->
    [0] no jobs
    [one] 1 job
   *[other] { $count } jobs
}
work-queue-entries = { $count ->
    [0] no entries
    [one] 1 entry
   *[other] { $count } entries
}
work-queue-dead = { $count } dead
work-queue-idle = idle
work-queue-publishes = publishing
work-queue-works = works on { $job }
work-queue-poisoned = restarting
work-queue-owns = { $partitions }
work-queue-is-confirmed = { $node } knows that the broker has { $job }
work-queue-delivers = { $node } gives { $job } to { $consumer }
work-queue-redelivers = { $node } delivers { $job } again, to { $consumer }
work-queue-applies = { $node } applies { $job }
work-queue-knows-job = { $node } knows { $job }’s ID, and doesn’t apply it again
work-queue-acknowledges = { $node } tells the broker that { $job } is done
work-queue-dies = The job kills { $node }
work-queue-gives-back = { $node } can’t do the job, and gives it back
work-queue-gives-up = { $node } has waited too long for { $consumer }
work-queue-takes-back = { $node } takes { $jobs ->
    [one] a job
   *[other] { $jobs } jobs
} back from { $consumer }
work-queue-sets-aside = { $node } sets { $job } aside after { $deliveries ->
    [one] 1 delivery
   *[other] { $deliveries } deliveries
}
work-queue-rebalances = { $node } assigns the partitions for generation { $generation }
work-queue-rejects = { $node } rejects { $consumer }’s commit from generation { $generation }
work-queue-is-full = { $node }’s queue is full, so the producer has to try again
work-queue-view-picture-about = The jobs in the queue, at each consumer, and in the ledger.
work-queue-picture-deliveries = deliveries: { $count }
work-queue-picture-dead = dead letter
work-queue-picture-done = done
