# The screen of a lesson with a clock.

screen-network = The network
screen-frozen = frozen
screen-you = you
screen-left-ms = { $ms } ms
screen-deaf = can’t hear { $nodes }
screen-letter = { $from } to { $to }: { $words }
screen-choose-node = Choose { $node }
screen-sentence = { $words }.
screen-held = Now you hold a message from { $from } to { $to }.
screen-selected = This message goes from { $from } to { $to }. The protocol calls it { $name }.
screen-moved = You chose: { $words }.
screen-arrived = The message “{ $words }” from { $from } reaches { $to }.
screen-dropped = You dropped the message from { $from } to { $to }.
screen-your-answer = Your answer:
screen-attack-runs = This is the gremlin’s attack.
screen-wall = A partition cuts every link between the two sides
screen-one-way = { $from } → { $to }
screen-letter-to = for { $node }
screen-tap-letter = Tap a letter to see what you can do with it.
screen-quiet = Time has stopped. Make a move, or let it run on.
screen-stopped = Time has stopped. Let it run on to see what happens.
screen-aim = { $verb }: choose one of the marked cards.
screen-out-of-moves = This attempt has ended without reaching the goal.
screen-missed = Not this time
screen-attack-found = That stopped the first attack, but the gremlin has found another one.
screen-searching = The gremlin looks for an attack…
screen-hint-more = More
screen-hint-close = Close
screen-read-back = Back
screen-let-pass = Let it pass
screen-tried = You’ve tried this answer
screen-hold-next = Catch the next message
screen-after-move = Make another move, or let time run.
screen-incident = { $replay ->
    [1] (a real incident, { $year }):
   *[other] (a similar real incident, { $year }):
}
screen-run-to-news = Run to the next change
screen-run-to-end = Run to the end
screen-make-move = Make a move first
screen-choose = Choose an answer
screen-try-answer = Try this answer
screen-watch-attack = Watch the attack
screen-part = Part { $number }/{ $of }
screen-part-done = You’ve finished part { $number } of { $of }. This is a good place for a break: the lesson will go on from here.
screen-part-next = Start part { $number }
fix-holds-so-far = It holds, so far.
fix-stalls = It’s stuck.
fix-survived-all = The gremlin then tried { $n } other ways in which this situation could go on. None of them breaks your fix.
fix-survived-some = The gremlin then tried { $n } other ways to break your fix, and gave up. That isn’t a proof, but it’s a good sign.
fix-attack-running = { $whose ->
    [own] Here’s your attack once more.
   *[known] Here’s a known attack.
}
fix-attack-blocked = { $whose ->
    [own] That stopped your attack.
   *[known] That stopped the attack.
}
fix-attack-skipped = { $whose ->
    [own] Your attack couldn’t be repeated, because one of its moves is impossible with this fix.
   *[known] The attack couldn’t be repeated, because one of its moves is impossible with this fix.
}
fix-holds = It holds! The same attack now fails.
fix-falls = Broken again.
screen-attack-found-first = The gremlin has found an attack.
take-apart-breaks = That breaks it.
take-apart-off = Switched off:
take-apart-again = Other rules
take-apart-choose = Switch a rule off
protocol-print = Print
protocol-code = The real code
protocol-replay = Replay the failure
protocol-next-rule = Find the next rule
protocol-new-rule = New rule:
protocol-yours = Your protocol
screen-replay = Replay
screen-move-on = { $verb } { $node }
screen-move-aim = { $verb }…
screen-left = { $n } left
screen-drawer = Rules and more
screen-story = Story so far
screen-timeline = Timeline
screen-aim-link = Which link? Choose the card at one of its ends.
screen-aim-other-end = The link between { $node } and which other card?
screen-aim-client = Who sends the request? Choose one of the marked cards.
screen-own-request = Another request
screen-cross = Change sides
task-restart-run = Start again
task-steps = Steps
task-step = Step { $number }
task-step-done = Step { $number }, done
task-step-missed = Step { $number }, done; your first answer was wrong
task-goal = Goal:
task-predicted = Your prediction was right.
task-wrong-prediction = Not quite.
task-right = Correct.
task-wrong = Not quite.
task-outcome = The right answer:
task-hint = Hint:
task-hint-button = Hint
task-do = Run it
task-next = Next step
task-finish = Finish
task-no-words = This step has no text yet.
task-score = You got { $right } of { $all } questions right on the first try.
task-search = Search
task-bug = The bug: { $bug }.
task-guarantee = The guarantee to break: { $property }.
screen-one-event = One event
screen-next-event = Run the next event
screen-faster = Faster
screen-hint-new = New hint
screen-tests-pass = All tests pass
screen-goal-reached = You did it
screen-subject-messages = Messages
screen-subject-time = Time
screen-subject-requests = Requests
view-play-modulo = key mod n
view-play-ring = Hash ring
view-play-points = Many points
playground-add = Add
playground-remove = Remove
playground-keys = keys
playground-moved = keys moved
playground-points = Points per server:
playground-loading = Loading the ring… If it doesn’t appear, check your connection and reload the page.
screen-summary = { $node }: { $status }
screen-cost = { $messages ->
    [one] 1 message
   *[other] { $messages } messages
}, { $writes ->
    [one] 1 write
   *[other] { $writes } writes
}
lecture-back = go back
lecture-show-answer = Show the answer
lecture-show-solution = Show a solution
screen-waits = waiting
screen-stuck = Nothing more will happen by itself. Make a move, or start again.
screen-hint-offered = There’s a new hint.
screen-answered = has an answer
stage-down = crashed
stage-link = link between { $a } and { $b }
stage-link-cut = link between { $a } and { $b }, cut in both directions
stage-link-cut-from = link cut from { $from } to { $to }, but not in the other direction
screen-idle = idle
screen-enough-votes = { $n ->
    [one] 1 is enough
   *[other] { $n } are enough
}
screen-delay = Delay { $ms } ms
screen-down = down
details-words = Show the rules, all events and each server’s state
details-back = Back to the lesson
turn-safe = Every guarantee still holds.
turn-role = You’re { $node }: { $role }
turn-ask = What do you save and send, and in which order?
turn-nothing = Save nothing, and send nothing.
turn-right = That’s what the real code does.
turn-noted = Your answer is saved, and the grader will check it. To change it, open this step again.
turn-wrong = The real code does something else.
turn-bug = Your answer is this bug: { $bug }.
turn-see-rules = Open the rules, and try again.
caption-step-start = You’re back at the start
caption-later = { MS($us) } later

# The pictures and rings that a lesson can start with
picture-deadline = gives up at { $ms } ms
picture-ms = { $ms } ms
picture-span = A call from { $start } to { $end } ms, with { $queued } ms in the queue: { $state }.
picture-span-done = answered
picture-span-failed = failed
picture-span-open = no answer yet
picture-span-wasted = its caller had left
picture-new = { $n } new per second
picture-retries = { $n } retries per second
picture-served = { $n } of the last { $of } were served
picture-wasted = { $n } already timed out
picture-booting = { $n } booting
picture-excess = too much
picture-ready = { $n } ready
picture-work = work for { $servers }
picture-isolated = cut off
picture-heard = heard
picture-votes = { $given } of the { $needed } needed
picture-waiting = { $n } waiting
picture-past = past
picture-true-time = the true time
picture-future = future
picture-clock-right = on time
picture-clock-fast = { $ms } ms fast
picture-clock-slow = { $ms } ms slow
picture-clock-misses = The true time is outside this interval.
picture-really = Real order
picture-stamped = Timestamps
board-node = node
ring-answers = keys owned
ring-holds = { $n ->
    [one] 1 key
   *[other] { $n } keys
} · { $share }
ring-moved = { $n ->
    [one] 1 key moved
   *[other] { $n } keys moved
}
ring-owns = share
ring-share = { $percent }.{ $tenths }%
ring-owner = owner
ring-no-places = This scheme doesn’t place nodes on the ring, so there are no ranges to show.
ring-points = points
ring-copies = copies
ring-keys = Keys: { $n }
ring-key = key
ring-place = position
ring-holders = stored by
ring-note = note
ring-arcs = Ranges: { $n }
ring-more = And { $n } more on the ring.
ring-from = after
ring-to = up to
ring-moving-to = moving to
card-message = { $name } from { $from } to { $to }
card-delay = Delay in milliseconds
card-delay-do = Delay

# An assigned lesson

## The bar, the buttons and the drawer

panes = Panels
share-saving = Preparing the link…
shared-title = A shared run
shared-loading = Opening the shared run…
sandbox-cut-off-leader = cut off, thinks it leads
broke-here = “{ $property }” became false here: { $detail }.
act-crash = Crash
act-restart = Restart
act-wipe = Wipe disk
act-pause = Pause
act-resume = Resume
act-isolate = Isolate
act-rejoin = Reconnect
act-fire = Fire timer
act-clock = Set clock back
act-request = Send request
ask-why = Why?
ask-why-of = Why? “{ $label }”
ask-title = Can this happen?
ask-legend = All of these at the same moment
ask-truth = True or false
ask-true = True:
ask-false = False:
ask-predicate = Condition
ask-value = number or value
ask-any = any
ask-add = Add a condition
ask-later = And later…
ask-later-legend = And later, all of these at the same moment
ask-later-part = Later:
ask-remove = Remove this condition
ask-yes = Yes, this can happen.
ask-shortest = { $n ->
    [0] It’s already true at the start.
    [one] One action is enough.
   *[other] The shortest run that gets there has { $n } actions.
}
ask-no = No. The search tried all { $n } states within these limits:
ask-unknown = Not in { $depth } actions or fewer. The search stopped after { $n } states, so a longer run could still get there.
promised-under = With these settings and no bugs, this property is { $promise }.
now = now
keys-title = Keyboard shortcuts
button-deliver = Deliver now
button-drop = Drop
button-duplicate = Duplicate
button-delay = Delay by { $ms } ms
button-crash = Crash
button-wipe = Crash and wipe disk
button-restart = Restart
button-pause = Pause
button-resume = Resume
button-isolate = Isolate
button-rejoin = Reconnect
button-fire = Fire { $timer } timer
button-clock-back = Set clock back { $ms } ms
button-cut = Cut both directions
button-cut-from = Cut only { $from } → { $to }
button-heal = Heal
break-title = Property to break
break-over-budget = You broke the property, but you went over budget.
break-overspent = You went over budget.
break-par = { $n ->
    [one] One manual action is enough.
   *[other] { $n } manual actions are enough.
}
budget-crashes = Crashes
budget-wipes = Disks lost
budget-drops = Messages dropped
budget-duplicates = Messages duplicated
budget-cuts = Links cut
budget-pauses = Pauses
budget-clocks = Clock changes
budget-deliveries = Messages delivered early
budget-delays = Messages delayed
budget-fires = Timers fired early
budget-requests = Requests
controls-some = Actions you can use in this step: { $verbs }.
controls-none = You don’t need any manual actions in this step. Go on, or answer the question.
search-any-property = Any safety property
search-task = Search for a violation
search-no-worker = The search couldn’t be loaded. Check your connection and reload the page.
search-title = Search
search-close = Close the result
search-loading = Loading the search…
search-running = Searching…
search-paused = Search paused.
search-pause = Pause
search-resume = Resume
search-cancel = Cancel
search-number = { $n }
search-states = states
search-seeds = seeds
search-rate = per second
search-depth = search depth
search-waiting = left to check
search-complete = { $n ->
    [one] Searched the only reachable state: no violation.
   *[other] Searched all { $n } reachable states: no violation.
}
search-stopped = Stopped after { $n } states ({ $limit }). No violation found so far.
search-limit-depth = depth limit reached
search-limit-states = state limit reached
search-limit-walks = finished all random walks
search-limit-bytes = memory limit reached
search-found = Found a run where “{ $property }” is false: { $detail }.
search-shortest = { $n ->
    [one] One action is enough to break this property.
   *[other] The shortest run that breaks this property has { $n } actions.
}
search-short = { $n ->
    [one] One action breaks this property.
   *[other] A run of { $n } actions breaks this property. There may be a shorter one.
}
search-show = Show the run
search-nothing = no further faults
search-list = { $list }
search-some-crashes = { $n ->
    [255] any number of crashes
    [one] one crash
   *[other] { $n } crashes
}
search-some-wipes = { $n ->
    [255] any number of lost disks
    [one] one lost disk
   *[other] { $n } lost disks
}
search-some-drops = { $n ->
    [255] any number of lost messages
    [one] one lost message
   *[other] { $n } lost messages
}
search-some-duplicates = { $n ->
    [255] any number of duplicated messages
    [one] one duplicated message
   *[other] { $n } duplicated messages
}
search-some-cuts = { $n ->
    [255] any number of cut links
    [one] one link cut in one direction
   *[other] { $n } links cut in one direction
}
search-some-pauses = { $n ->
    [255] any number of pauses
    [one] one pause
   *[other] { $n } pauses
}
search-some-fires = { $n ->
    [255] any number of timeouts
    [one] one timeout
   *[other] { $n } timeouts
}
search-some-requests = { $n ->
    [one] one request
   *[other] { $n } requests
}
search-no-seed = No violation in { $n } random runs.
score-search = Find the shortest run
score-shortest = { $n ->
    [one] The shortest run that breaks this property has one action.
   *[other] The shortest run that breaks this property has { $n } actions.
}
score-yours = Your run has { $n ->
    [one] one action
   *[other] { $n } actions
}.
score-equal = Your run also has { $n ->
    [one] one action
   *[other] { $n } actions
}, so it can’t be beaten.
hand-in-uncounted = You can’t hand in this run, because it was shared with you, or because you changed how it starts. Restart this step and solve it from the beginning.
lesson-no-step = The link leads to the step “{ $step }”, but this lesson has no such step.
lesson-no-workshop = The editor couldn’t be loaded. Check your connection and reload the page.
stake-broken = Broken!
move-cut = Cut
moves-go = Let it run
outcome-broke = { $n ->
    [one] You broke it with one move!
   *[other] You broke it with { $n } moves!
}
outcome-reached = { $n ->
    [one] Solved with one move!
   *[other] Solved with { $n } moves!
}
outcome-gold-unproved = You’ve matched our best score. A shorter win might still exist.
outcome-record = That’s a new record! Our best score was { $n }.
outcome-par = { $n ->
    [one] For gold, do it with one move.
   *[other] For gold, do it with { $n } moves.
}
outcome-again = Try again
recap-won = How it happened. Choose an event to see it again.
recap-missed = What happened instead. Choose an event to see it again.
recap-move = your move
rules-tab-state = State
rules-file = { $file }, line { $line }
rules-flags = Each “bugs” flag turns on a buggy variant. In the correct protocol, they’re all false.
rules-flags-off = The gray code belongs to variants that are off.
medal-moves = { $n ->
    [one] one move
   *[other] { $n } moves
}
medal-moves-par = { $n } moves. For gold, do it in { $par }.
challenge-about = { $n ->
    [one] The link opens this puzzle with your score, one move. It doesn’t show how you did it.
   *[other] The link opens this puzzle with your score, { $n } moves. It doesn’t show how you did it.
}
consistency-title = Does a weaker model allow these replies?
scope-cluster = Cluster: { $servers ->
    [one] one server
   *[other] { $servers } servers
} and { $clients ->
    [0] no clients
    [one] one client
   *[other] { $clients } clients
}.
scope-settings = Settings: { $settings }.
scope-sweep = { $seeds } runs with random requests and faults, which ignore the limits on faults.
scope-start = { $n ->
    [one] The search starts after one given event.
   *[other] The search starts after { $n } given events.
}
scope-no-requests = No client sends a new request.
scope-quoted = “{ $it }”
scope-between-steps = Nodes only crash between events.
scope-punctual = Timers expire on time.
scope-delay = A message takes at most { $n } ms.
scope-pause = A pause lasts at most { $n } ms.
scope-drift = { $n ->
    [0] Clocks don’t drift.
   *[other] A clock drifts by at most 1 ms in { $n }.
}
scope-clocks = The nodes’ clocks don’t advance, although timers can expire.
scope-only = Only checked: { $properties }.
scope-safety = Checked: the safety properties, and not progress.
scope-left-out = Left out: other clusters, other requests and more faults.
scope-sweeps-miss = Random runs can miss a bug.
question-missing-node = The question is about { $node }, but this cluster only has { $known }. Choose one of those, or a larger cluster.
question-few-crashes = No. That takes { $needed ->
        [one] a crash
       *[other] { $needed } servers down at once
    }, and the limits allow { $allowed }. Allow more crashes.
question-no-client = The question needs a client, such as c1, but { $node } is a server.
question-contradiction = { $n ->
    [one] The question contradicts itself, because it asks for something impossible: { $conditions }.
   *[other] The question contradicts itself, because these can’t happen at the same moment: { $conditions }.
}
question-advised = { $contradiction } { $advice }
question-true = “{ $condition }” is true
question-false = “{ $condition }” is false
question-empty = The question can’t be true, because it needs a condition from an empty list.
capture = Get the step as JSON instead
review-title = This run contains code
review-about = Someone wrote the code below. If you run it, it can’t reach the network or your data.
review-run = Run this code
editor-preview-about = This is what learners get. Try it.
runs = Systems and runs
runs-verbs = Moves
