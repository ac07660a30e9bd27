# The English text of Quorum Lab. ../src/i18n.rs describes the subset of Fluent that can be used here.

# How numbers, times and lists are written.
number-group = ,
number-point = .
number-minus = −
unit-seconds = { $n } s
unit-milliseconds = { $n } ms
list-between = { ", " }
list-last = { " and " }
plain-number = { $n }
elapsed-ms = { MS($us) }
elapsed-s = { TIME($us) }

# The page: everywhere
brand = Quorum Lab
tab-title = { $title } · Quorum Lab
back-home = All lessons
where-you-are = Breadcrumb
theme-to-light = Switch to light theme
theme-to-dark = Switch to dark theme
close = Close
language = Language
dismiss = Dismiss
engine-starting = Starting the cluster…
lesson = Lesson
stage = Stage
inspector = Inspector
panes = Panels
by-hand = manual action

# Files that can't be loaded
fetch-failed = { $file } couldn’t be loaded. Check your connection and reload the page.
fetch-missing = { $file } couldn’t be loaded (error { $status }). The file may be missing. Reload the page to try again.
lesson-loading = Loading the lesson…
lesson-lost = This lesson couldn’t be opened
lesson-broken-at = { $lesson }/{ $file }, line { $line }: { $why }
lesson-broken-json = { $lesson }/lesson.json: { $why }
index-broken = lessons/index.json: { $why }
index-no-id = “{ $id }” in lessons/index.json isn’t a valid lesson ID. Use the name of the lesson’s folder. Folder names can only contain lowercase letters, digits and hyphens.
lesson-in-english = This lesson hasn’t been translated into { $language } yet, so it’s shown in English.
lesson-english-instead = This lesson is shown in English, because its translation has an error. { $why }
words-broken = { $n ->
    [one] One translation in { $file } has an error, so you see the English text instead. Line { $line }: { $why }.
   *[other] { $n } translations in { $file } have errors, so you see the English text instead. The first is on line { $line }: { $why }.
}
all-lessons = All lessons
missing-title = Page not found
missing-words = There’s no page or lesson at this address. The link may be incomplete or mistyped.

# The start page
hero-title = Learn distributed systems by breaking them
hero-lede = Apps run on many computers that send each other messages. Here, you’re the network between them. What can you get away with?
hero-under = No account, nothing to install.
open-sandbox = Open the sandbox
start-lesson = Start “{ $title }”
continue-lesson = Continue “{ $title }”
lessons = Lessons
lesson-after = Builds on { $lessons }.
in-quotes = “{ $words }”
lessons-loading = Loading the lessons…
lesson-finished = finished
forget-of = Reset progress in “{ $title }”
forgotten = Your progress has been reset.
undo = Undo
undo-of = Undo: restore your progress in “{ $title }”
sandbox-about = Build your own cluster and break it any way you like. If you go back and change something, the original run is kept, so you can compare the two runs.
instructors = For instructors
instructors-about = Present a lesson in class, assign it, and grade the runs that students hand in. You can also write your own lessons, without installing anything.
instructors-guide = Read the guide
foot = Runs entirely in your browser. Your progress stays on this device.
offline-partial = Lessons you’ve opened work offline.
offline-download = Download the rest
offline-downloading = Downloading…
offline-failed = The download failed. Check your connection and try again.
offline-complete = All lessons work offline.
update-ready = A new version is available.
update-reload = Reload
read-ahead = Read the other steps

# Sharing and files
share = Share
share-title = Share or open a run
share-saving = Preparing the link…
share-link = Link to this run
share-link-words = Anyone who opens the link to this run sees all the same events, and can continue from the moment you’re viewing.
share-copy = Copy
copy-named = Copy: { $what }
share-step = Link to the start of this step
share-embed = Embed this run in a blog or a course page
share-preview = Preview the embed
share-pictures = Pictures for slides
share-png = Stage as PNG
share-svg = Stage as SVG
share-gif = Animation as GIF
share-drawing = Drawing…
share-picture-failed = The picture couldn’t be made. Check your connection, and try again.
share-file-needs-lesson = This lesson isn’t on this site. The links contain the lesson, but the recording doesn’t. If you send the recording, also send the lesson’s file (download it under Teach).
share-copied = Copied.
share-by-hand = Your browser blocked copying. The text is selected, so you can copy it with your keyboard.
share-long = This link is { $n } characters long. Some apps cut off links after { $safe } characters, so it’s safer to send the file below.
share-file = Share as a file
share-file-words = The recording is a file with the whole run. Send it if the link is too long, or replay it with the command-line tool.
share-download = Download recording
open-title = Open a run or a lesson
open-words = To open a run, choose its recording. To open a lesson, choose its lesson.json and en.md together. You can also drop files or a lesson folder anywhere on this page.
open-file = Choose files…
drop-here = Drop a recording, a lesson or submissions here
file-opened = Opened { $file }.
file-none = No recording or lesson was found. Drop a recording (a .json file), a history, or a folder with lesson.json and en.md.
file-refused = { $file } couldn’t be opened, so your current run hasn’t changed. { $why }
file-too-long = { $file } couldn’t be opened because it’s larger than { $mb } MB. Choose a lesson folder, or a recording that was downloaded from this site.
file-no-words = { $file } is missing. Choose lesson.json and en.md together, or drop the whole lesson folder.
link-old-browser = This browser can’t create or open links to runs. Use a current version of Firefox, Chrome, Edge or Safari, or share the run as a file.
link-none = This run is too long for a link. Download the recording instead: anyone can open it on this site.
shared-title = A shared run
shared-loading = Opening the shared run…
shared-lost = The shared run couldn’t be opened
shared-sandbox = Open the sandbox instead
shared-lesson = Open the lesson instead

# Manual mode
mode = How the next event is chosen
mode-auto = Auto
mode-auto-words = Events happen at their scheduled times
mode-manual = Manual
mode-manual-words = You choose each event from everything that can happen next
details = Details
actions-title = What can happen now
actions-due = Scheduled, soonest first
actions-count = { $n ->
    [one] one action
   *[other] { $n } actions
 }
actions-hidden = { $n ->
    [one] One rarely needed action isn’t shown.
   *[other] { $n } rarely needed actions aren’t shown.
 }
actions-unfold = Show more actions ({ $n })
actions-fold = Show fewer actions
actions-none = Nothing can happen now.
actions-no-match = No matching actions.
action-early = a clock fault: the timer would expire earlier than any correct clock allows
filter-actions = Filter the actions
network = Network
settings = Settings

# The sandbox
sandbox = Sandbox
sandbox-words = Choose a protocol, and build your own cluster to experiment with.
sandbox-with-bug = { $protocol }, with a bug
sandbox-restart = Start over at time zero
sandbox-start-over = Start over
sandbox-lost = { $node } has lost “{ $item }”, but every guarantee holds
sandbox-cut-off-leader = cut off, thinks it leads
sandbox-try = Try this
sandbox-press-play = Press Play to watch it, or go through it step by step.
sandbox-try-leader = To lose a write, send one and press Step until the leader has it. Isolate the leader, press Play, and later reconnect it.
sandbox-tip = Choose a card or a letter to get more moves.
sandbox-holds = Every guarantee holds
sandbox-broken = You broke “{ $property }”
sandbox-write = Write { $key } = { $value }
sandbox-send = Send “{ $request }”
sandbox-split = Split { $few } | { $many }
sandbox-heal = Heal the network
sandbox-step = Step
sandbox-links = Cut or heal a link…
sandbox-link-to = Link to { $node }: { $action }
sandbox-show-state = Show its state
setup = Setup
protocol = Protocol
servers = Servers
clients = Clients
network-calm = reliable
network-lossy = lossy
network-slow = slow
latency = Latency (ms)
jitter = Jitter (ms)
loss = Messages lost (%)
duplication = Messages duplicated (%)
seed-draw = Pick a random seed
form-servers = { $max ->
    [1] Enter 1: this protocol only has one server.
   *[other] Choose { $min } to { $max } servers.
}
form-clients = Choose { $min } to { $max } clients.
form-count = Enter a whole number, for example 3.
form-span = Enter a time from 0 to 60,000 ms, for example 12.5.
form-setting = Enter a whole number from { $min } to { $max }.
form-share = Enter a percentage from 0 to 100, for example 2.5.
variant = Variant
variant-correct = Correct
variant-no-other = None
variant-another = Another bug
variant-words = Every variant except “Correct” contains one bug. Can you trigger it?
run-cluster = Run this cluster
cluster-replaced = Your previous run has been replaced.
cluster-undo = Undo: go back to the previous run
broke-here = “{ $property }” became false here: { $detail }.
try-this = Things to try

# The caption below the stage
caption-later = { MS($us) } later

# Transport
transport = Playback
play = Play
pause = Pause
to-start = Go to the start
one-back = Back one event
one-forward = Forward one event
to-end = Go to the end of this branch
clock-at-head = event { $event }
clock-within = event { $event } of { $events }
clock-on-branch = { $place }, branch { $branch }
speed = Speed
speed-times = { $times }×
speed-real = Real time
speed-real-times = { $times }× real time
seed = seed
seed-field = Seed
seed-title = This run’s seed
seed-words = The seed determines every random delay, loss and timeout. With the same settings, seed and manual actions, you always get the same run.
seed-run = Run with this seed
seed-again = Restart this run
seed-new = Use a random seed
seed-wrong = Enter a whole number from 0 to 18446744073709551615.

# Views and timeline
views = Views
view-picture = Picture
picture-value = { $value }
picture-final = final
picture-wrong = wrong
picture-more = { $n } more
picture-stored = { $key } = { $value }
picture-outdated = outdated
picture-isolated = cut off
picture-entry = entry { $n }
picture-lost = { $more ->
    [0] erased
   *[other] erased, with { $more } more
}
picture-before = before: { $words }
picture-gone = was here
picture-database = Database, which survives a crash
picture-volatile = Memory, which a crash erases
picture-empty = empty
picture-says = says
picture-heard = heard
picture-decided = decided
picture-votes = { $given } of the { $needed } needed
picture-voters = from { $nodes }
picture-past = past
picture-true-time = the true time
picture-future = future
picture-clock-right = on time
picture-clock-fast = { $ms } ms fast
picture-clock-slow = { $ms } ms slow
picture-clock-misses = The true time is outside this interval.
picture-really = Real order
picture-stamped = Timestamps
picture-served = { $n } of the last { $of } were served
picture-new = { $n } new per second
picture-retries = { $n } retries per second
picture-waiting = { $n } waiting
picture-wasted = { $n } already timed out
picture-work = work for { $servers }
picture-ready = { $n } ready
picture-booting = { $n } booting
picture-excess = too much
picture-ms = { $ms } ms
picture-deadline = gives up at { $ms } ms
picture-span = A call from { $start } to { $end } ms, with { $queued } ms in the queue: { $state }.
picture-span-open = no answer yet
picture-span-done = answered
picture-span-failed = failed
picture-span-wasted = its caller had left
view-earlier = Anything that started before { TIME($us) } isn’t shown.
diagram-messages = Messages
diagram-messages-words = Hide the messages that you don’t need. Events that only involve hidden messages disappear too.
diagram-hidden = { $n } hidden
diagram-compare = Compare with
diagram-compare-none = no other branch
diagram-compare-branch = branch { $letter }
diagram-branch = Branch { $letter }
diagram-difference = first difference
diagram-zoom-in = Zoom in (or hold Ctrl and turn the mouse wheel)
diagram-zoom-out = Zoom out (or hold Ctrl and turn the mouse wheel)
diagram-export = Export
diagram-export-words = Save what you see as a picture.
diagram-svg = SVG
diagram-png = PNG
diagram-shiviz-words = Save the whole branch as a log for ShiViz, a tool that uses the log’s vector clocks to draw a diagram.
diagram-shiviz = ShiViz log
diagram-walk = Space-time diagram: use the arrow keys to select an event, and Enter to go to it
diagram-walk-none = No event selected
diagram-event = Event { $n }, { TIME($us) }: { $words }
diagram-related = This event { $causes ->
    [0] couldn’t have been affected by any earlier event in view
    [one] could have been affected by one earlier event in view
   *[other] could have been affected by { $causes } earlier events in view
}, and { $effects ->
    [0] couldn’t affect any later one.
    [one] could affect one later event.
   *[other] could affect { $effects } later ones.
}
diagram-cut = link cut
diagram-folded = { MS($us) } later
lane-of = { $node }’s timeline
lane-empty = Nothing yet.
bar-description = { $label }, from { TIME($from) } to { TIME($to) }
bar-description-open = { $label }, since { TIME($from) }
bar-tick = linearization point { $n }, at { TIME($us) }
bar-faulty = not linearizable
point-description = { $label }, at { TIME($us) }
down-description = Down from { TIME($from) } to { TIME($to) }
down-description-open = Down since { TIME($from) }
consistency-title = Does a weaker model allow these replies?
board-node = node
board-down = down
ring-walk = The ring: use the arrow keys to move around it
ring-walk-none = Nothing selected
ring-hint = Each node has its own track: the arcs are the ranges it owns, and the dots are the keys it stores. Point at an arc or a dot to see the details. The arrow keys work too.
ring-no-places = This scheme doesn’t place nodes on the ring, so there are no ranges to show.
ring-arc-description = { $owner } owns the range after { $from }, up to and including { $to }: { $share } of the ring.
ring-arc-moves = This range is being handed over to { $to }.
ring-key-description = { $key } is at position { $at }. It’s stored on { $first }, with copies on { $copies }.
ring-key-alone = { $key } is at position { $at }. It’s only stored on { $first }.
ring-key-lost = { $key } is at position { $at }, but no node stores it.
ring-share = { $percent }.{ $tenths }%
ring-moved = { $n ->
    [one] 1 key moved
   *[other] { $n } keys moved
}
ring-count = { $node }: { $n ->
    [one] 1 key
   *[other] { $n } keys
}
ring-owns = share
ring-points = points
ring-answers = keys owned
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
ring-owner = owner
ring-moving-to = moving to
chart-expected = expected
timeline = Timeline
timeline-value = { TIME($us) }, event { $event }
timeline-earlier = ‹ ended at { TIME($us) }
branches = Branches
trunk = original run
left-alone = no manual changes
branch-without = without “{ $act }”
trunk-words = Branch { $letter }: { $words }
branch-words = Branch { $letter }: starts at { TIME($us) } with “{ $act }”
zoom = Zoom
zoom-in = Zoom in
zoom-out = Zoom out
zoom-fit = fit
zoom-fit-words = Show the whole run

# Inspector
node-to-inspect = Node to inspect
node-summary = { $node }: { $caption }
acts-on = Actions for { $node }
act-crash = Crash
act-restart = Restart
act-wipe = Wipe disk
act-pause = Pause
act-resume = Resume
act-isolate = Isolate
act-rejoin = Reconnect
act-fire = Fire timer
act-fire-one = Fire { $timer } timer
act-clock = Set clock back
act-request = Send request
act-heal = Heal
request-of = { $node }’s request
state-title = { $node }’s state
this-step = just changed
since-start = since the start
since-event = since event { $event }
changed-step = changed by this event
changed-since = changed
in-memory = In memory (lost in a crash)
on-disk = On disk (survives a crash)
no-memory = This node is down, so its memory is gone.
faults-title = Faults
fix-all = Fix all
fault-paused = { $node } is paused
fault-isolated = { $node } is isolated from all other nodes
fault-down = { $node } is down
fault-cut = The link between { $a } and { $b } is cut in both directions
fault-cut-one = The link from { $from } to { $to } is cut
clock-faults = { $n ->
    [one] one timer expired earlier than any correct clock allows
   *[other] { $n } timers expired earlier than any correct clock allows
}
properties-title = Properties
ask-why = Why?
ask-why-of = Why? “{ $label }”
ask-why-false = Why? “{ $property }” is violated.
ask-without-short = Did it matter?
ask-without = Did it matter? “{ $label }”
cause-role-effect = selected event
cause-role-direct = direct cause
cause-role-past = earlier cause
asked-close = Close
why-title = Why?
why-direct = Direct causes
why-indirect = Indirect causes ({ $n })
why-follow = Step through the causes
why-back = Back
why-next = Next
why-hidden = { $n ->
    [one] The oldest cause isn’t listed.
   *[other] The { $n } oldest causes aren’t listed.
}
why-older = There are even earlier causes that aren’t shown.
without-title = Did it matter?
without-with = With it
without-without = Without it
without-first = First difference
without-none = none
without-nothing = nothing else happens
without-messages = Messages sent
without-lost = Messages lost
without-answered = Requests answered
without-nodes = Without this event, the final state is different on { $nodes }.
without-passed = Without this event, these later actions wouldn’t have been possible: { $acts }.
without-passed-more = { $n } more
without-until = Both runs use the same random numbers, so any difference comes from this event. The runs are compared up to { TIME($us) }.
without-until-short = The comparison stops at { TIME($us) } because there are too many later events to compare.
without-visit = See the run without this event (branch { $letter })
without-here = You’re viewing the run without this event (branch { $letter })
at-the-cursor = at the current event
mode-always = always
mode-eventually = eventually
mode-sometimes = sometimes
property-holds = true
property-false = false
property-open = not yet
promised-under = With these settings and no bugs, this property is { $promise }.
events-title = Events
filter = Filter
filter-events = Filter the events
can-happen-next = Possible next events (showing { $shown } of { $all })
happen-now = Make it happen now
now = now
no-events = Nothing has happened yet.
no-match = No matching events.
meters-title = Cost
meter-messages-words = Messages sent
meter-lost-words = Messages lost
meter-writes-words = Forced disk writes
meter-time-words = Simulated time
meter-messages = sent
meter-lost = lost
meter-writes = { $n ->
    [one] disk write
   *[other] disk writes
}
meter-time = time
call-of = { $client }: { $request }
call-sum = { $trips }, { $messages ->
    [one] one message
   *[other] { $messages } messages
}, { $writes }
call-trips = { $half ->
    [0] { $n ->
        [one] one round trip
       *[other] { $n } round trips
    }
   *[other] { $n ->
        [0] half a round trip
       *[other] { $n }½ round trips
    }
}
call-writes = { $n ->
    [0] no disk writes
    [one] one disk write
   *[other] { $n } disk writes
}
call-bytes = total message size in bytes (as JSON)
call-time = time from request to reply

# Progress, stored on this device
progress-damaged = Your saved progress in this lesson can’t be read, because { $why }. You’ll start from the beginning, but the old data stays in your browser’s storage.
progress-not-kept = Your progress can’t be saved, because your browser’s storage is blocked or full. You can continue, but your progress will be lost when you close this tab.
progress-export = Export progress
progress-import = Import progress…
progress-file-added = The file’s progress and code were added to this browser.
progress-file-versions = The file’s progress and code were added. A lab now has several versions of your code. To see them, choose “More” in that lab, and then “Switch to your other version”.
progress-file-not-stored = Some of your progress couldn’t be imported, because your browser’s storage is blocked or full. Keep the file.
start-over = Start over
start-over-title = Start “{ $title }” over?
start-over-words = This deletes your progress in this lesson, any work that you haven’t handed in, and the current run with all its branches. You can’t undo this.
keep-progress = Keep my progress

# Around the lesson
step-of = step { $step } of { $of }

# Dialogs
keys-title = Keyboard shortcuts
keys-run = The run
keys-page = The page
key-play = play or pause
key-forward = go forward one event
key-back = go back one event
key-ends = go to the start or the end
key-speed = play slower or faster
key-tab = go to the next control, node or message
key-inspect = inspect a node
key-manual = switch between manual and auto mode
key-details = open or close the drawer
key-filter = filter the events
key-why = ask why the selected or current event happened
key-without = ask whether the selected or current fault mattered
key-keys = show this list
key-escape = close the dialog or the drawer, or clear the selection
help-title = How to read this screen
help-stage = The stage
help-stage-words = Cards are nodes, and show what each one holds. Letters are messages on their way. Choose a card or a letter to see everything that you can do to it.
help-time = Time
help-time-words = Time is simulated: you can speed it up, stop it or go back. At speeds below “Real time”, long waits are shortened, and the run pauses after important events so that you can read what happened. The ring around a node shows the time until its next timer expires.
help-fault = Faults
help-fault-words = You can crash a node, cut a link or drop a message. A crashed node loses its memory but keeps its disk. A wiped node loses both.
help-manual = Auto and manual
help-manual-words = In auto mode, events happen at their scheduled times. In manual mode, you choose each event from everything that could happen next, including rare cases.
help-branch = Branches
help-branch-words = If you go back and change something, the run forks into a new branch. The old branch stays on the timeline, and you can click it to return.
help-inspect = The inspector
help-inspect-words = The inspector shows the exact values of one node’s variables. Changes made by the current event are highlighted in yellow.
help-property = Properties
help-why = Why?
help-why-words = Click “Why?” next to an event or a violated property to see the causes. Click “Did it matter?” next to a fault to replay the run without that fault, in a new branch.
help-property-words = Properties are the protocol’s guarantees. You can see whether each one is true right now, and if not, why.


# Stage: nodes, messages, links
stage-clock-jump = clock { $ms } ms
stage-paused = paused, but its clock keeps running
stage-down = crashed
stage-lost-why = lost: { $why }
ballot-down = { $node } is down
stage-link = link between { $a } and { $b }
stage-link-cut = link between { $a } and { $b }, cut in both directions
stage-link-cut-from = link cut from { $from } to { $to }, but not in the other direction

# Stage: what you can do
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
card-message = { $name } from { $from } to { $to }
card-delay = Delay in milliseconds
card-delay-do = Delay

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
details-back = Back to the lesson
task-hint = Hint:
task-hint-button = Hint
break-title = Property to break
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
break-over-budget = You broke the property, but you went over budget.
break-overspent = You went over budget.
break-par = { $n ->
    [one] One manual action is enough.
   *[other] { $n } manual actions are enough.
}
controls-some = Actions you can use in this step: { $verbs }.
controls-none = You don’t need any manual actions in this step. Go on, or answer the question.
not-in-this-step = can’t be fixed in this step
note = Note
task-lock-in = Submit and run
task-do = Run it
task-next = Next step
task-finish = Finish
task-no-words = This step has no text yet.
task-finished = You finished “{ $title }”
task-score = You got { $right } of { $all } questions right on the first try.
task-what-next = What’s next
task-next-lesson = Next lesson: “{ $title }”
task-next-in-track = Next in your track: “{ $title }”
task-sandbox = Break your own cluster
task-lessons = All lessons

# Searching every order of events for a run that breaks a property.
search-open = Find a violation…
search-ask = Find a violation
ask-title = Can this happen?
ask-words = Describe a situation. The search tries every order of messages, timeouts and faults, and shows you the shortest run that gets there.
ask-legend = All of these at the same moment
ask-truth = True or false
ask-true = True:
ask-false = False:
ask-predicate = Condition
ask-value = number or value
ask-any = any
ask-add = Add a condition
ask-remove = Remove this condition
ask-limits = Change the limits. Servers: { $servers }. Requests: { $requests }. Allowed: { $faults }.
ask-yes = Yes, this can happen.
ask-shortest = { $n ->
    [0] It’s already true at the start.
    [one] One action is enough.
   *[other] The shortest run that gets there has { $n } actions.
}
ask-no = No. The search tried all { $n } states that this cluster can reach within the limits. A larger cluster or more faults could still get there.
ask-unknown = Not in { $depth } actions or fewer. The search stopped after { $n } states, so a longer run could still get there.
search-words = The search tries every order of messages, crashes and timeouts (within the limits below) to find the shortest run that breaks a property. It works in the background, and uses the same protocol code as your own runs.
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
search-allowed = Allowed: { $faults }.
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
search-budget = Limit for each type of fault
search-count-crashes = Crashes
search-count-wipes = Disks lost
search-count-drops = Messages lost
search-count-duplicates = Messages duplicated
search-count-cuts = One-way link cuts
search-count-pauses = Pauses
search-count-fires = Timeouts
search-within-steps = Nodes can also crash while handling an event
search-requests-asked = Client requests in order, one per line
search-property-asked = Property
search-any-property = Any safety property
search-from = Starting point
search-from-declared = A small cluster, recommended for this variant
search-from-start = This cluster, from the start
search-from-here = This cluster, in its current state
search-states-max = Maximum number of states
search-begin = Search
search-task = Search for a violation
search-asked = Client requests: { $requests }.
search-no-worker = The search couldn’t be loaded. Check your connection and reload the page.
task-search = Search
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

# The glossary
glossary = Glossary
glossary-about = Every term from the lessons, plus a few others, each explained in one sentence.
glossary-loading = Loading the glossary…
glossary-lost = The glossary couldn’t be loaded.
glossary-broken = lessons/glossary/{ $file }: { $why }
glossary-search = Search the glossary
glossary-count = { $n ->
    [one] one term
   *[other] { $n } terms
}
glossary-none = No term matches “{ $text }”.
glossary-lessons = Lessons
glossary-source = Source
glossary-open = Show in the glossary

## Handing in

hand-in = Hand in
hand-in-ending = Hand in your work
hand-in-about = If this lesson is an assignment, download the file and send it to your instructor. This site doesn’t send it for you. The file contains your name, your first answer to each question, the hints and solutions that you opened, your runs, and your code.
hand-in-name = Your name
hand-in-name-fixed = Your tasks are based on this name. To change the name, start the lesson over.
hand-in-download = Download the file
hand-in-link = Or send this link instead
hand-in-no-link = Your work is too large for a link, so send the file.
hand-in-unsaved = Your browser couldn’t save your work. Download it before you leave this page.
hand-in-right = first answer was right
hand-in-wrong = first answer was wrong
hand-in-solved = solved, with your run
hand-in-done = done
hand-in-open = not done yet
hand-in-solve-again = no valid run: restart this step and solve it again
hand-in-uncounted = You can’t hand in this run, because it was shared with you, or because you changed how it starts. Restart this step and solve it from the beginning.
task-bug = The bug: { $bug }.
task-guarantee = The guarantee to break: { $property }.
name-about-problems = Your name chooses your problems, and stays on this device until you hand in your work. For a course, enter the name that your instructor knows you by. To practice, enter any word.
syllabus = Syllabus
systems-index = Index of systems
name-about = Some tasks in this lesson differ from student to student. Enter the name that your instructor knows you by. Your name stays on this device until you hand in your work.
name-about-draft = In this lesson, each student gets their own random seed, based on their name. Enter a name to open the lesson.
name-begin = Start the lesson

## For instructors

teach = Teach
teach-in-class = Use it in class
teach-lecture = Start the lecture view
teach-handout = Print a handout
teach-answer-key = Print the answer key
teach-assign = Assign it
teach-packed = This lesson isn’t on this site, so the link contains the lesson itself, without the solutions. If you change the lesson, send a new link.
teach-public = Anybody can open the answer key on this site. For graded work, use your own lesson or a class build (see the guide).
teach-link = Link for students
teach-embed = HTML for your course’s site
teach-for-students = Download for students
teach-with-solutions = Download with solutions
teach-too-large = This lesson is larger than 256 KB (including its text), so it doesn’t fit into a link or a single file. Split the lesson, or host it on your own site.
editor-write = Write a lesson
teach-write = Write your own
teach-no-worker = The tool that checks and grades lessons didn’t load or stopped working. Check your connection and try again.
check-lesson = Check this lesson
check-draft = Your draft
check-all = Show all problems
check-title = Lesson check
check-running = Playing every step… Searches can take a minute.
check-solving = Looking for other ways to win…
check-result = { $n ->
    [0] No problems found. Every step works.
    [one] Found 1 problem. Fix it, then drop the lesson on this page again.
   *[other] Found { $n } problems. Fix them, then drop the lesson on this page again.
  }
capture = Get the step as JSON instead
capture-running = Making the step…
capture-about = This step replays the run up to the current event. Add the step to a lesson with the same protocol and settings. It’s a “do” step, so it earns no points. To make it a graded task, rename “do” to “reach” and “moves” to “solution”, and add the goal as “until”.
capture-about-graded = This run breaks a guarantee, so it becomes a “break” step, which earns a point. Add the step to a lesson with the same protocol and settings.
capture-json = Add this to “steps” in lesson.json
capture-markdown = Add this to en.md
capture-download = Download as a new lesson
file-too-many = These files couldn’t be read. Try again, with at most 50,000 files and 500 MB at a time.
lesson-no-step = The link leads to the step “{ $step }”, but this lesson has no such step.
lesson-bad-link = Part of the link is missing or was changed. Ask the sender for the lesson as a file, and drop it on this page.
lecture-next = continue
lecture-next-step = next step
lecture-previous-step = previous step
lecture-exit = End the lecture
embed-exit = Open in a new tab
grades-title = Grade submissions
grades-about = Drop your students’ files on this page: one by one, as a folder, or as the zip from Moodle or Canvas. Their runs are replayed in your browser, and nothing is uploaded.
grades-confirm = { $file } is a lesson. Before you use it for grading, make sure that it’s your own copy, not a student’s.
grades-use-lesson = Grade with this lesson
grades-class = Whole class
grades-total = { $n } of { $of }
grades-clear = Remove all
grades-link = link
grades-running = Replaying the runs…
grades-unreadable = { $file }: { $why }
grades-no-lesson = These submissions are for the lesson “{ $lesson }”, which isn’t on this site. To grade them, drop that lesson’s folder or file here.
grades-from-site = Graded { $n ->
    [one] 1 file
   *[other] { $n } files
  } with this site’s lesson.
grades-from-file = Graded { $n ->
    [one] 1 file
   *[other] { $n } files
  } with the lesson that you opened.
grades-evidence = A step earns one point if the replay shows that the student solved it. Self-reported results earn no points, because students can edit them.
grades-no-points = All results are self-reported. Only “write” steps, and “reach” and “break” steps with a “start” field, earn points. This lesson has no such steps.
grades-csv = Download as CSV
print = Print
print-back = Back to the lesson
print-key-title = Answer key: { $title }
print-no-key = This copy of the lesson is for students, so it has no answer key.
print-before = At the start of step { $number }
print-after = At the end of step { $number }
print-solution = One solution
print-right = ✓ Correct:
print-wait = Play for { MS($us) }.
print-events = Go forward { $n ->
    [one] one event
   *[other] { $n } events
  }.
print-until = Play until this is true:

# The text of www/index.html, for loading and failures. Each message has to be one line without arguments.
broken-title = Something in this page broke
broken-sorry = Sorry, this is a bug in Quorum Lab. Your progress in the lessons is safe.
broken-network = A part of Quorum Lab couldn’t be downloaded. Check your connection. Your progress in the lessons is safe.
broken-run = You can save the current run as a file and open it later with Share.
broken-save = Save the run
broken-again = Start again
broken-home = Go to the start page
boot-failed = Quorum Lab couldn’t be loaded. Check your connection and reload the page.
boot-no-wasm = Quorum Lab needs WebAssembly, which this browser doesn’t support or has turned off. Use a current version of Firefox, Chrome, Edge or Safari.
boot-old = Quorum Lab needs a newer browser: Chrome or Edge 123, Firefox 125, or Safari 17.5. Update this one, or use another.
boot-loading = Loading Quorum Lab…
boot-reload = Reload

## Code that learners write. The rest is in node.en.ftl.
code = Code
lesson-no-workshop = The editor couldn’t be loaded. Check your connection and reload the page.
review-title = This run contains code
review-about = Someone wrote the code below. If you run it, it can’t reach the network or your data.
review-run = Run this code

## Puzzles, fixes, medals, incidents and the map

map-path = Start here
map-path-about = A few short lessons. You don’t need to know anything yet.
map-invent = Invent it yourself
map-invent-about = Start with the obvious solution. Break it, add a rule, and meet the next attack, until you’ve built the real thing.
map-title = The whole map
map-about = Choose a topic to see its lessons. A line leads from a topic to those that build on it. Topics without a line need nothing else.
map-here = You’re here
map-units = Topics
map-tracks = Show the lessons for one interest
map-places = Other pages
map-incidents-more = More incidents ({ $n })
map-incidents = It really happened
map-incidents-about = Cause a real outage or bug yourself, and then try the fix.
map-all = All
map-shown = { $n ->
    [0] No lesson matches. Try another word.
    [one] One lesson
   *[other] { $n } lessons
}
map-unit-count = { $done ->
    [0] { $all ->
        [one] one lesson
       *[other] { $all } lessons
    }
   *[other] { $done } of { $all } done
}
map-minutes = { $n } min
stakes = What’s at stake
stake-broken = Broken!
move-cut = Cut
moves = Your moves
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
rules = Rules
chapters = How it works
chapter-read = How it works: { $protocol }
rules-tab-state = State
rules-title = The rules of the correct protocol
rules-none = No rule applies, so { $node } does nothing.
rules-bug = The bug in this run: { $bug }.
rules-code = The code that just ran
rules-line = Show the line of code
rules-file = { $file }, line { $line }
rules-flags = Each “bugs” flag turns on a buggy variant. In the correct protocol, they’re all false.
medal-solved = Solved
medal-gold = Solved with the fewest moves
medal-moves = { $n ->
    [one] one move
   *[other] { $n } moves
}
medal-moves-par = { $n } moves. For gold, do it in { $par }.
challenge = Challenge a friend
challenge-link = Link to this puzzle
challenge-about = { $n ->
    [one] The link opens this puzzle with your score, one move. It doesn’t show how you did it.
   *[other] The link opens this puzzle with your score, { $n } moves. It doesn’t show how you did it.
}
challenge-score = { $n ->
    [one] Your friend did it with one move
   *[other] Your friend did it with { $n } moves
}
challenge-won = You beat your friend, who needed { $n }.
challenge-tied = You matched your friend’s score.
challenge-lost = Your friend only needed { $n }.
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

# A step in which the learner is a node.
turn-role = You’re { $node }: { $role }
turn-ask = What do you save and send, and in which order?
turn-nothing = Save nothing, and send nothing.
turn-right = That’s what the real code does.
turn-wrong = The real code does something else.
turn-bug = Your answer is this bug: { $bug }.
turn-see-rules = Open the rules, and try again.
incident-replay = Replay of a real incident
incident-based = Based on a real incident
incident-source = Read the report
edition-earlier = This is an earlier edition of the lesson.
edition-open-new = Open the next edition
edition-new = This lesson has changed since you worked on it.
edition-open-earlier = Open your earlier work
edition-title = { $title } (edition { $n })
task-menu = More options
print-run-to = Wait until this message is halfway:
