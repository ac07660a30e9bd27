# The engine's English text: what happened, and what is guaranteed. Each protocol brings its own text.

search-protocol = There’s no protocol called “{ $id }”. Choose from { $known }.
search-protocol-list = the list that “quorum protocols” prints
search-departs = The search can’t start from this run, because the run turns out differently when it’s replayed. Start a new run, then search again.
search-start = The search can’t start from here. One of the actions leading up to this point, “{ $act }”, isn’t possible because { $why }. Choose another starting point.
search-timed = A search that models time can’t start in the middle of a run. Start it at the beginning.
search-property = This protocol has no property called “{ $id }”. Choose from { $known }.
search-request = “{ $request }” isn’t a valid client request. Try something like “c1 { $sample }”.
search-requests = A search can use at most { $max } client requests. Remove some.
search-broken = “{ $property }” is already false where the search starts. Choose an earlier starting point.
search-other-version = The search can’t start, because the site has been updated since you opened this page. Reload the page.
search-bad-goal = { $goal } isn’t a condition of this protocol. Check its values.
search-goal-reached = the condition is true
search-shown = The search found a run, but it can’t be shown. This is a bug in Quorum Lab.

fault-loss = lost messages
fault-duplication = duplicated messages
fault-crash = crashes
fault-wipe = lost disks
fault-timing = timing faults
promise = guaranteed even with { $faults }
promise-no-faults = guaranteed only if nothing fails
promise-none = not guaranteed with these settings

lost-dropped = dropped in transit
lost-cut = the link { $from }>{ $to } is cut
lost-down = { $to } is down
lost-closed = the connection was closed

cost-since-start = since the start
cost-since-act = since “{ $act }”

caption-same = { $nodes } did the same.
caption-cut = { $links } links were cut.
caption-healed = { $links } links were healed.
caption-count = { $title }: { $given } of the { $needed } needed.
caption-majority = { $title }: { $given } of { $all }. That’s a majority.
caption-enough = { $title }: { $given } of { $all }. That’s enough.
caption-partition = The network is split: { $one } can’t reach { $other }.
happened-start = Nothing has happened yet.
happened-delivered = { $message } from { $from } reached { $to }.
happened-refusal = “{ $message }” from { $from } reached { $to }.
happened-lost = { $message } from { $from } to { $to } was lost.
happened-lost-down = { $message } from { $from } was lost because { $to } is down.
happened-lost-cut = { $message } from { $from } was lost because the link to { $to } is cut.
happened-dropped = { $message } from { $from } to { $to } was dropped.
happened-duplicated = { $message } from { $from } to { $to } was duplicated.
happened-delayed = { $message } from { $from } to { $to } was delayed by { MS($by) }.
happened-disconnected = { $to } noticed that its connection to { $from } was lost.
happened-fired = { $timer ->
    [valid] { $node }’s lock expired.
    [work] { $node } has finished its work.
    [use] { $node } sends its write.
   *[other] { $node }’s { $timer } timer expired.
}
happened-fired-for = { $node }’s timer for { $other } expired.
happened-key-expired = A key expired on { $node }.
happened-invoked = { $node } starts a request: “{ $request }”.
happened-crashed = { $node } crashed.
happened-crashed-during = { $node } crashed while handling { $kind ->
    [message] { $step }
    [timer] its { $step } timer
   *[other] “{ $step }”
}, { $after ->
    [0] before doing anything
    [one] after one step (such as a disk write or a message)
   *[other] after { $after } steps (such as disk writes or messages)
}.
happened-lost-writes = { $node } lost { $n ->
    [one] one write that wasn’t
   *[other] { $n } writes that weren’t
} on disk yet.
happened-wiped = { $node } crashed and lost its disk.
happened-restarted = { $node } restarted.
happened-paused = { $node } was paused.
happened-resumed = { $node } resumed.
happened-cut = The link { $link } was cut.
happened-healed = The link { $link } was healed.
happened-cut-many = The links { $links } were cut.
happened-healed-many = The links { $links } were healed.
happened-isolated = { $node } is now cut off from all the others.
happened-rejoined = { $node } can reach the others again.
happened-clock = { $node }’s clock jumped by { $by } ms.
link-between = between { $a } and { $b }
link-from = from { $a } to { $b }

# What has happened to a node. These are below its name, so they have to be short.
trace-dropped = missed { $name }
trace-delayed = { $name } delayed
trace-copied = { $name } copied
trace-restarted = restarted
trace-paused = was paused
trace-fired = early timeout
trace-cut-off = was cut off
trace-asked = “{ $call }”
# What a node has done under a rule.
turn-message = { $name } arrives from { $from }.
turn-timer = Your timer “{ $timer }” expires.
turn-disk = On disk:
turn-memory = In memory:
turn-force = Save { $names }.
turn-write = Write { $names }, without waiting for the disk.
turn-send = Send { $name } to { $to }.
turn-close = Close the connection to { $peer }.
turn-remember = Change { $names } in memory.
turn-part = Save a part of your changes.
rules-sends = { $node } sends { $name } to { $receivers }
rules-forces = { $node } writes to disk, and waits until that’s safe
rules-writes = { $node } writes to disk without waiting

# Crashes while a node handles an event, as the list of possible actions shows them.
action-crash-before = crash { $node } at the start of “{ $step }”
action-crash-after-write = crash { $node } during “{ $step }”, after { $n ->
    [one] one write
   *[other] { $n } writes
} to disk
action-crash-after-send = crash { $node } during “{ $step }”, after sending { $message } to { $to }
action-crash-after-reply = crash { $node } during “{ $step }”, after replying
action-crash-after-close = crash { $node } during “{ $step }”, after closing the connection to { $to }
action-crash-after-note = crash { $node } during “{ $step }”, right after “{ $note }”

# The space-time diagram.
view-space-time = Space-time
view-space-time-about = Time runs from left to right, and each slanted line is a message. Choose an event to see which other events could have affected it, and which it could affect.
diagram-scheduled = Scheduled: “{ $label }”.

# Views beside the cluster, and whether the clients' history is linearizable.
view-operations = Operations
view-operations-about = Each bar is a client request, from when it’s sent until the reply arrives. A single machine would give the same replies if it handled the requests one at a time, in the order of the numbered marks. The numbers start at 1 for each key.
operations-alarm = not linearizable
operations-none = No client has sent a request yet.
operations-fit = { $n ->
    [one] This request is linearizable: one machine could have handled it the same way.
   *[other] These { $n } requests are linearizable: one machine could have handled them one at a time, with the same replies.
}
operations-undecided = It would take too long to check whether these { $n } requests are linearizable, because too many of them overlap.
operations-many = Linearizability can’t be checked, because there are too many requests ({ $n }). The limit is { $max }.
operations-broken = Not linearizable: no order of the requests on “{ $part }” could produce the result “{ $call }”.
operations-stuck = { $n ->
    [0] No order of the requests on “{ $part }” explains every reply, because none of these requests can come first
    [one] No order of the requests on “{ $part }” explains every reply. The longest valid order stops after one request, because none of these can come next
   *[other] No order of the requests on “{ $part }” explains every reply. The longest valid order stops after { $n } requests, because none of these can come next
}: { $calls }.
consistency-sequential = Sequential consistency
consistency-sequential-rule = All clients agree on one order.
consistency-causal = Causal consistency
consistency-causal-rule = Clients see causes before effects.
consistency-read-your-writes = Read your writes
consistency-read-your-writes-rule = A client sees its own writes.
consistency-monotonic-reads = Monotonic reads
consistency-monotonic-reads-rule = A client’s reads never go backward.
consistency-monotonic-writes = Monotonic writes
consistency-monotonic-writes-rule = A client’s writes appear in order.
consistency-writes-follow-reads = Writes follow reads
consistency-writes-follow-reads-rule = A write appears after what its client had read.
consistency-yes = Yes
consistency-order = Yes, in this order: { $calls }
consistency-then = { $earlier }, { $later }
consistency-no = No, because of “{ $call }”
consistency-undecided = Unknown: the check ran out of steps
consistency-undefined = Not defined for append and cas
operations-call-of = { $client }: { $call }
operations-call = { $call }
operations-call-nothing = { $call } → nothing
operations-call-value = { $call } → { $value }
operations-call-yes = { $call } → yes
operations-call-no = { $call } → no

# How one event causes a later one.
cause-sent = { $from } sent { $message } to { $to }.
cause-copied = { $message } from { $from } to { $to } was duplicated.
cause-delayed = { $message } from { $from } to { $to } was delayed.
cause-made-way = The previous message from { $from } to { $to } was delivered, so { $message } was next.
cause-armed = { $node }’s { $timer } timer started.
cause-moved-clock = { $node }’s clock changed.
cause-started = { $node } started.
cause-remembered = { $node }’s memory changed: { $what }.
cause-remembered-unseen = { $node } changed something in its memory that isn’t shown here.
cause-wrote = { $node }’s disk changed: { $what }.
cause-wrote-unseen = { $node } changed something on its disk that isn’t shown here.
cause-crashed = { $node } crashed.
cause-paused = { $node } was paused.
cause-resumed = { $node } resumed.
cause-cut = The link { $link } was cut.
cause-healed = The link { $link } was healed.
cause-closed = The connection { $link } was closed.

why-event = { $n ->
    [one] One event
   *[other] { $n } events
} led to this.
why-message = The trigger was { $message }, which { $from } sent { MS($us) } earlier.
why-timer = The trigger was a timer that { $node } set { MS($us) } earlier.
why-count = { $trigger } { $count }
why-property = “{ $property }” became false at event { $event }, as a result of { $n ->
    [one] one event
   *[other] { $n } events
}.
why-nothing = No earlier event led to this.

# A run without one action: the outcome, and why an event can't be left out.
without-same-way = “{ $label }” didn’t matter: without it, everything happens exactly the same way.
without-same-end = “{ $label }” didn’t matter in the end: without it, the run takes a different path but ends in the same state.
without-other-end = “{ $label }” mattered: without it, the run ends differently.
without-no-event = this branch has no event { $event }
without-not-by-hand = “{ $label }” isn’t a manual action, so the run can’t be replayed without it

sweep-open-requests = { $count ->
    [one] One request
   *[other] { $count } requests
} never got a reply, although the cluster had enough time.
sweep-stuck = { $client } couldn’t get “{ $request }” done, although only one fault lasted.
requests-answered = Every request gets an answer
requests-none-open = no client is waiting
requests-one-open = { $client } has been waiting for an answer to “{ $request }” since { TIME($us) }

# Anomalies in transactions.
anomaly = { $kind }: { $steps }
anomaly-garbage-read = Read of a value that nobody wrote
anomaly-internal-read = Read that contradicts its own transaction
anomaly-aborted-read = Read of an aborted write
anomaly-intermediate-read = Read of an intermediate value
anomaly-circular-flow = Circular information flow
anomaly-write-cycle = Write cycle
anomaly-nonadjacent = Conflicting snapshots
anomaly-lost-update = Lost update
anomaly-read-skew = Read skew
anomaly-write-skew = Write skew
anomaly-stale-read = Stale read
anomaly-causal-reverse = Causal reverse
anomaly-time-travel = Cycle through real time
dependency-write-write = { $first } wrote { $key } before { $second } did
dependency-write-read = { $first } wrote the { $key } that { $second } read
dependency-read-write = { $first } read { $key } before { $second } changed it
dependency-real-time = { $first } ended before { $second } began
dependency-bad-read = { $second } read { $key }
dependency-and = { $earlier }; { $later }
dependency-more = the cycle has { $n } more

# Protocols under load.
trend-queues = Queues
trend-waiting = waiting
trend-rates = Per second
trend-sent = sent
trend-served = served
trend-latency = Latency (ms)
trend-p50 = p50
trend-p99 = p99
trends = The last ten seconds

## Lessons, runs and searches that can't go on

problem-nothing-open = No lesson or cluster is open. Open one first.
problem-no-search = The search has to start from the beginning of this step, which isn’t part of the run you’re viewing. Restart the step, then search again.
problem-protocol = There’s no protocol called “{ $id }”. Choose from { $known }.
problem-scenario = This cluster can’t be started: { $why }.
problem-seed = “{ $detail }” isn’t a valid seed. Enter a whole number from 0 to 18446744073709551615.
problem-label = { $why }.
problem-start = This step can’t start because of an error in lessons/{ $lesson }/lesson.json, at { $place }: { $why }. If you’re the lesson’s author, fix it and run “quorum lesson check”.
problem-not-left = You can’t use “{ $act }” in this step. You can only use { $left }.
problem-nothing-left = You don’t need any manual actions in this step. Go on, or answer the question.
problem-no-event = This branch ends at event { $events }, so there’s no event { $event }.
problem-no-property = This protocol has no property called “{ $detail }”.
problem-never-false = “{ $property }” hasn’t been false so far, so there’s nothing to explain.
problem-false-from-start = “{ $property }” has been false from the start, so no event caused it.
problem-without = There’s no way to tell whether this event mattered: { $why }.
problem-branch = There’s no branch { $detail }.
problem-recording-protocol = This recording uses the protocol “{ $id }”, which isn’t available here. Reload the page, in case the site has been updated.
problem-recording-lesson = This recording was made in the lesson “{ $lesson }”, not in “{ $opened }”. Open it in “{ $lesson }” instead.
problem-recording-no-lesson = This recording wasn’t made in a lesson. Open it in the sandbox instead.
problem-too-large = This run is too large to save. The recording would be { $bytes } bytes long, and the limit is { $max }. Switch to a shorter branch, or start a new run.
problem-too-long = This run is too long to save. It has { $acts } manual actions, and the limit is { $max }. Switch to a shorter branch, or start a new run.
problem-long-log = This run is too long for a ShiViz log. It has { $events } events, and the limit is { $max }. Switch to a shorter branch, or start a new run.
problem-no-moves = You have no moves of this kind left. Undo a move to try something else.
recording-bytes = The recording is too large: it’s { $bytes } bytes long, and the limit is { $max }. Check that you chose a file saved by Quorum Lab.
recording-json = There’s an error at line { $line }, column { $column }: { $why }. Ask the sender for the file again.
recording-format = The recording uses format { $format }, but this version of Quorum Lab only reads formats { $from } to { $to }. Reload the page to get the latest version.
recording-bound = The recording has an invalid value: “{ $place }” is over the limit of { $max }. Ask the sender for the file again.
recording-order = The recording has an invalid value: “{ $place }” refers to an event that’s missing or out of order. Ask the sender for the file again.
recording-label = There’s an error in “{ $place }”: { $why }.
recording-mark = “{ $place }” isn’t a valid checksum. To open the recording anyway, delete “marks” from the file.
recording-protocol = The recording uses the protocol “{ $id }”, but the open cluster doesn’t. Open a “{ $id }” cluster first.
recording-scenario = The recording’s scenario isn’t valid: { $why }.
departure-same = This run was recorded with version { $made } of the protocol, and this is version { $here }. The replay still matches the recording.
departure-earlier = This run was recorded with version { $made } of the protocol, so it replays with that version’s behavior. New runs use the corrected version { $here }.
departure-made = This run was recorded with version { $made } of the protocol, and this is version { $here }. { $what }
departure = At event { $departed }, the replay no longer matches the recording: { $why }. { $agreed ->
    [0] The difference may have started earlier.
    [one] The first event is the same.
   *[other] The first { $agreed } events are the same.
}
departure-other-way = some events are different
departure-nothing-due = the replay ends there, but the recording has more events
departure-moment = events happen in a different order around “{ $act }” (at { TIME($us) })
departure-refused = “{ $act }” isn’t possible at that point, because { $why }
departure-step = This run was recorded in the step “{ $step }”, which is no longer part of the lesson. You’re seeing the first step instead.
json-note-no-message = the event that triggers this note doesn’t involve a message. Point the note at a node or a link instead
json-dial = there’s no dial called “{ $id }”. { $count ->
    [0] This cluster has no dials, so remove it
   *[other] Choose from: { $known }
}
json-dial-controls = turning the dial “{ $id }” is a request, so add “invoke” to “controls”
json-view = there’s no view called “{ $id }”. Choose from { $known }
json-fact = “{ $fact }” isn’t a node followed by a fact. This protocol’s facts are { $known }
json-turn-mutant = a “turn” step runs the correct protocol. Use “cluster” to turn off the lesson’s buggy variant
script-refused = “{ $act }” isn’t possible, because { $why }
script-never-so = { $at ->
    [0] the condition
    [one] after the first move, the condition
   *[other] after the first { $at } moves, the condition
} doesn’t become true within a minute of simulated time
script-too-much = the moves cause more than { $max } events. The limit is reached in move { $at } (counting from 0). Make the moves shorter
grade-other-cluster = The run has the wrong cluster or seed. It could be from another student or from another version of the lesson.
grade-other-start = The run doesn’t begin from this step’s starting point.
grade-not-allowed = This step doesn’t allow “{ $label }” (event { $event }).
grade-over-budget = “{ $label }” (event { $event }) goes over the budget.
grade-not-reached = The run ends at event { $event } without reaching the goal.
credit-like-starter = The code only passes tests that the starting code passes too. { $why }
credit-no-such-test = “partial-credit” names “{ $id }”, which isn’t one of this step’s tests. Choose from { $known }
credit-no-weight = “partial-credit” needs a test that the starting code fails, with a weight above 0
check-turn-never = this event doesn’t happen after “start”. “quorum run” prints the events of a run
check-turn-event = no node reacts to this event. Use “deliver” or “fire”, at a node that’s running
check-turn-answer = the answer “{ $answer }” isn’t a different reaction to this event. Leave it out, or choose another event
check-turn-choice = the node saves and sends nothing here, and no buggy variant does. Choose another event
challenge-about-variation = { $n ->
    [one] The link opens this step with your score, one move. Your friend’s name picks their puzzle, so it can differ from yours.
   *[other] The link opens this step with your score, { $n } moves. Your friend’s name picks their puzzle, so it can differ from yours.
}
