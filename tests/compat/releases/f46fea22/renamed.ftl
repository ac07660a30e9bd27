bar-said = { $label }, from { TIME($from) } to { TIME($to) }
bar-said-open = { $label }, since { TIME($from) }
point-said = { $label }, at { TIME($us) }
down-said = Down from { TIME($from) } to { TIME($to) }
down-said-open = Down since { TIME($from) }
ring-arc-said = { $owner } owns what lies after { $from }, up to { $to }: { $share } of the circle.
ring-key-said = { $key } lies at { $at }: { $first } answers for it; copies are at { $copies }.
mend-all = Heal all
kin-effect = asked about
kin-direct = direct cause
kin-past = cause
why-list = Causes, newest first
why-leads-to = → event { $events }
beside-no-call = No call has been answered yet.
beside-view = This view is of { $protocol } alone.
ribbon-done = Done. Go on with the lesson.
ribbon-watch = Watch what happens.
ribbon-do = Something to do.
ribbon-predict = Predict, then run it.
ribbon-reach = Make it happen.
ribbon-break = Break it, within the budget.
ribbon-quiz = A question.
stage-doomed = will be lost: { $why }
stage-unanimous = needed: all { $all }
stage-votes = Votes, { $needed } of { $all } needed
deed-deliver = Deliver now
deed-drop = Drop
deed-duplicate = Duplicate
deed-delay = Delay { $ms } ms
deed-crash = Crash
deed-wipe = Crash and lose disk
deed-restart = Restart
deed-pause = Pause
deed-resume = Resume
deed-isolate = Cut off
deed-rejoin = Rejoin
deed-fire = Fire { $timer } timer
deed-cut = Cut both ways
deed-cut-from = Cut { $from } to { $to }
deed-heal = Heal
task-surprised = The run says otherwise.
task-truth = What happened:
break-beyond = It is false, but you used more than you may.
task-watch = Press play on the stage, or Space.
hunt-open = Find a violation…
hunt-ask = Find a violation
hunt-words = Searches every order of messages, crashes and time-outs within a budget, on the very code that runs here, for the shortest run that breaks a property. It works beside the page.
hunt-title = Search
hunt-put-away = Put the result away
hunt-loading = Loading the search…
hunt-under-way = Searching…
hunt-paused = The search stands still.
hunt-pause = Pause
hunt-resume = Go on
hunt-cancel = Cancel
hunt-number = { $n }
hunt-states = states
hunt-seeds = seeds
hunt-rate = a second
hunt-depth = actions deep
hunt-waiting = waiting
hunt-complete = { $n ->
    [one] One state searched, all there is: it holds.
   *[other] All { $n } states searched: what must hold does, in every one.
}
hunt-stopped = Stopped after { $n } states, { $limit }. What was searched is clean.
hunt-limit-depth = as deep as it may
hunt-limit-states = as many as it may
hunt-limit-walks = after all its walks
hunt-limit-bytes = as its memory is full
hunt-found = { $property } does not hold. { $detail }
hunt-shortest = { $n ->
    [one] One action breaks it, and none cannot.
   *[other] { $n } actions break it, and no fewer can.
}
hunt-short = { $n ->
    [one] One action breaks it.
   *[other] { $n } actions break it. Fewer may, too.
}
hunt-show = Show the run
hunt-allowed = Within: { $faults }.
hunt-nothing = nothing goes wrong
hunt-list = { $list }
hunt-some-crashes = { $n ->
    [255] any number of crashes
    [one] one crash
   *[other] { $n } crashes
}
hunt-some-wipes = { $n ->
    [255] any number of lost disks
    [one] one lost disk
   *[other] { $n } lost disks
}
hunt-some-drops = { $n ->
    [255] any number of lost messages
    [one] one lost message
   *[other] { $n } lost messages
}
hunt-some-duplicates = { $n ->
    [255] any number of doubled messages
    [one] one doubled message
   *[other] { $n } doubled messages
}
hunt-some-cuts = { $n ->
    [255] any number of cuts
    [one] one cut
   *[other] { $n } cuts
}
hunt-some-pauses = { $n ->
    [255] any number of pauses
    [one] one pause
   *[other] { $n } pauses
}
hunt-some-fires = { $n ->
    [255] any number of time-outs
    [one] one time-out
   *[other] { $n } time-outs
}
hunt-some-requests = { $n ->
    [one] one request
   *[other] { $n } requests
}
hunt-budget = What may go wrong, and how often
hunt-count-crashes = Crashes
hunt-count-wipes = Lost disks
hunt-count-drops = Lost messages
hunt-count-duplicates = Doubled messages
hunt-count-cuts = Cuts, one way
hunt-count-pauses = Pauses
hunt-count-fires = Timers that run out
hunt-within-steps = A crash may strike in the middle of a step
hunt-requests-asked = What clients are asked for, a line each, in this order
hunt-property-asked = Property
hunt-any-property = Whatever must always hold
hunt-from = Where it starts
hunt-from-declared = A small cluster, as the authors suggest for this variant
hunt-from-start = This cluster, at its start
hunt-from-here = This cluster, where the run stands
hunt-states-max = At most so many states
hunt-begin = Search
hunt-task = Search for a violation
hunt-asked = Clients ask: { $requests }.
hunt-no-worker = The search could not be loaded. Check your connection, and load the page again.
task-hunt = Search
ribbon-hunt = Let the checker search.
hunt-protocol = there is no protocol “{ $id }”; there are: { $known }
hunt-departs = the run that leads to where the search starts goes another way here: it was made by another version
hunt-start = “{ $act }”, which leads to where the search starts, cannot be done there: { $why }
hunt-timed = where time is bounded, a search starts where the run does: go back to its start first
hunt-property = there is no property “{ $id }” of this protocol; there are: { $known }
hunt-request = “{ $request }” is no request to one of the clients: write for example “c1 { $sample }”
hunt-requests = a search asks clients for { $max } things at most: leave some out
hunt-broken = { $property } does not hold where the search starts: start it earlier
hunt-other-version = the page and its search are of different versions: load the page again
hunt-shown = a run was found that cannot be shown: this is a bug of ours
prose-lonely = “> ({ $name })” explains an answer that is not there: add “- ({ $name }) …” above it
json-beside-acts = acts, or is there to be broken: beside other protocols what happens stands in the script of the scenario, so that it happens to all of them
refusal-slipped-lately = the clock of { $node } has slipped lately
refusal-paused-lately = { $node } has just gone on from a pause
raft-applied-alike = all applied the same: { $nodes }
raft-stand = in term { $term } { $candidates }
raft-nobody-stands = nobody stands for election
raft-client-idle = client, nothing to ask
raft-client-waits = asks { $server }: { $command }
raft-keeps-lives = keeps its disk; started { $lives ->
    [one] once
   *[other] { $lives } times
 }
raft-note-stood = { $node } stands for election in term { $term }
raft-era-stands = term { $term }: { $node } stands
raft-lane-stands = stands in term { $term }
raft-down-so-far = { $down } of { $needed } servers down
paxos-nobody-learnt = nobody has learnt a value yet
paxos-first-learnt = { $node } learnt { $value }
paxos-learnt-differently = { $a } learnt { $first }, and { $b } learnt { $second }
paxos-accepted-unasked = { $node } accepted { $value }, which nobody asked for
paxos-learnt-unchosen = { $node } learnt { $value }, which no majority has accepted
paxos-client-idle = client, nothing to ask
paxos-client-waits = asks { $server }: { $request }
paxos-note-outdone = { $node } gives up ballot { $ballot }: an acceptor is bound to { $promised }
paxos-note-learnt = { $node } learns that { $value } is chosen
paxos-era-learnt = { $value } is chosen: { $node } knows
paxos-down-so-far = { $down } of { $needed } servers down
zab-client-idle = client, nothing to ask
zab-client-waits = asks { $server }: { $command }
zab-keeps-lives = keeps its disk; started { $lives ->
    [one] once
   *[other] { $lives } times
 }
zab-down-so-far = { $down } of { $needed } servers down
tpc-decided-alike = transactions decided so far: { $count }, each alike by all that decided it; the newest, { $tx }: { $decision }
tpc-so-far-well = transactions under way without a no or a failure: { $count }
tpc-told-true = no client was told anything that is not so
tpc-client-idle = client, nothing to ask
tpc-client-waits = asks: { $transfer }
tpc-keeps-lives = keeps its disk; started { $lives ->
    [one] once
   *[other] { $lives } times
 }
tpc-note-told = { $node } is told of { $serial }: { $outcome }
tpc-record-life = life
locks-released-anothers = { $node } deleted the key of { $owner }, asked by { $by }
locks-rests = silent after a crash
locks-keeps-lives = keeps its disk; started { $lives ->
    [one] once
   *[other] { $lives } times
 }
locks-note-rests = { $node } stays silent until all keys that it may have lost are over
locks-lane-in-vain = { $token } in vain
locks-lane-rests = silent after a crash
hash-ring-moved-as-placed = keys handed over so far: { $moved }, as this placement has it: it also moves keys between nodes that stay
hash-ring-keeper = keeps the view
hash-ring-keeper-changing = change: { $ready } of { $needed } ready
hash-ring-keeps-lives = keeps its disk; started { $lives ->
    [one] once
   *[other] { $lives } times
 }
hash-ring-note-turned-away = { $node } turns { $client } away, which comes by view { $epoch }
hash-ring-note-begins = { $node } begins a change: { $change }
hash-ring-lanes = Views
hash-ring-lanes-about = Which view each server is in: settled, or one in which ranges are handed over. Dots are what was handed over, taken over, or turned away.
hash-ring-lane-turned-away = turns { $client } away, which comes by view { $epoch }
hash-ring-board = Holdings
hash-ring-board-about = What each server holds, and by which view. The share is of all keys there could be, as far as the node is the first owner.
hash-ring-chart-load = Load
hash-ring-chart-load-about = How many of the keys each node holds, replicas counted, beside an even share.
hash-ring-chart-moved = Moved
hash-ring-chart-moved-about = How many copies each change of the members had to make, of the keys that there are now, beside what consistent hashing expects.
hash-ring-chart-placements = Placements: moved
hash-ring-chart-placements-about = Of a thousand keys, the same for each placement: how many get another owner by the changes of the members so far, beside the share of who came or went, which has to.
hash-ring-chart-fullest = Placements: load
hash-ring-chart-fullest-about = Of a thousand keys, the same for each placement: how many the member owns that owns most, beside an even share.
