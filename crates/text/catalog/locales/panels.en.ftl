# The text of the sandbox, the drawer and the dialogs.

# How numbers, times and lists are written.
elapsed-ms = { MS($us) }
elapsed-s = { TIME($us) }

# Sharing and files
share-title = Share or open a run
share-link = Link to this run
share-link-words = Anyone who opens the link to this run sees all the same events, and can continue from the moment you’re viewing.
share-step = Link to the start of this step
share-embed = Embed this run in a blog or a course page
share-preview = Preview the embed
share-pictures = Pictures for slides
share-pictures-words = For slides, choose the PNG. PowerPoint replaces the SVG’s font, so labels can overflow.
share-file-needs-lesson = This lesson isn’t on this site. The links contain the lesson, but the recording doesn’t. If you send the recording, also send the lesson’s file (download it under Teach).
share-file = Share as a file
share-file-words = The recording is a file with the whole run. Send it if the link is too long, or replay it with the command-line tool.
share-download = Download recording
share-png = Stage as PNG
share-svg = Stage as SVG
share-gif = Animation as GIF
open-title = Open a run or a lesson
open-words = To open a run, choose its recording. To open a lesson, choose its lesson.json and en.md together. You can also drop files or a lesson folder anywhere on this page.

# Manual mode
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

# The sandbox
sandbox-words = Choose a protocol, and build your own cluster to experiment with.
sandbox-with-bug = { $protocol }, with a bug
sandbox-restart = Start over at time zero
sandbox-start-over = Start over
sandbox-lost = { $node } has lost “{ $item }”, but every guarantee holds
sandbox-try = Try this
sandbox-press-play = Press Play to watch it, or go through it step by step.
sandbox-try-leader = To lose a write, send one and press Step until the leader has it. Isolate the leader, press Play, and later reconnect it.
sandbox-back = Back
sandbox-tip = Choose a card or a letter to get more moves.
sandbox-try-by-hand = Tap a letter to deliver it, or a card for more moves. Nothing happens until you make one.
sandbox-holds = Every guarantee holds
sandbox-broken = You broke “{ $property }”
sandbox-write = Write { $key } = { $value }
sandbox-send = Send “{ $request }”
sandbox-hand-over = Hand it a request…
sandbox-split = Split { $few } | { $many }
sandbox-heal = Heal the network
sandbox-step = Step
sandbox-links = Cut or heal a link…
sandbox-link-to = Link to { $node }: { $action }
sandbox-show-state = Show its state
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
variant-correct = Correct
variant-no-other = None
variant-another = Another bug
variant-words = Every variant except “Correct” contains one bug. Can you trigger it?
run-cluster = Run this cluster
try-this = Things to try

# Transport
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
seed-field = Seed
seed-title = This run’s seed
seed-words = The seed determines every random delay, loss and timeout. With the same settings, seed and manual actions, you always get the same run.
seed-run = Run with this seed
seed-again = Restart this run
seed-new = Use a random seed
seed-wrong = Enter a whole number from 0 to 18446744073709551615.

# Views and timeline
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
board-down = down
chart-expected = expected
timeline-value = { TIME($us) }, event { $event }
timeline-earlier = ‹ ended at { TIME($us) }
branches = Branches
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
act-fire-one = Fire { $timer } timer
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
events-title = Events
filter = Filter
filter-events = Filter the events
can-happen-next = Possible next events (showing { $shown } of { $all })
happen-now = Make it happen now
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

# Dialogs
keys-run = The run
keys-page = The page
key-play = play or pause
key-forward = go forward one event
key-back = go back one event
key-ends = go to the start or the end
key-speed = play slower or faster
key-tab = go to the next control, node or message
key-inspect = inspect a node
key-manual = play by hand, or run with the clock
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
help-manual = By hand, or with the clock
help-manual-words = With the clock, events happen at their scheduled times. By hand, nothing happens until you deliver a letter or let a timer expire.
help-branch = Branches
help-branch-words = If you go back and change something, the run forks into a new branch. The old branch stays on the timeline, and you can click it to return.
help-inspect = The inspector
help-inspect-words = The inspector shows the exact values of one node’s variables. Changes made by the current event are highlighted in yellow.
help-property = Properties
help-why = Why?
help-why-words = Click “Why?” next to an event or a violated property to see the causes. Click “Did it matter?” next to a fault to replay the run without that fault, in a new branch.
help-property-words = Properties are the protocol’s guarantees. You can see whether each one is true right now, and if not, why.

# Stage: nodes, messages, links
stage-lost-why = lost: { $why }
ballot-down = { $node } is down

# Stage: what you can do
not-in-this-step = can’t be fixed in this step

# Searching every order of events for a run that breaks a property.
search-ask = Find a violation
ask-words = Describe a situation. The search tries every order of messages, timeouts and faults, and shows you the shortest run that gets there.
ask-limits = Change the limits. Servers: { $servers }. Requests: { $requests }. Allowed: { $faults }.
ask-from-declared = { $n ->
    [0] It starts from a new cluster.
   *[other] It starts from a prepared cluster, after its first { $n } events. To search those too, change the starting point.
}
ask-from-here = It starts from the moment that you see.
ask-why-false = Why? “{ $property }” is violated.
search-words = The search tries every order of messages, crashes and timeouts (within the limits below) to find the shortest run that breaks a property. It works in the background, and uses the same protocol code as your own runs.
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
search-from-declared = A small cluster, recommended for this variant
search-from-start = This cluster, from the start
search-from-here = This cluster, in its current state
search-states-max = Maximum number of states
search-begin = Search
search-open = Find a violation…

## For instructors
teach-in-class = Use it in class
teach-lecture = Start the lecture view
teach-handout = Print a handout
teach-answer-key = Print the answer key
teach-assign = Assign it, with grades
teach-share = Share or embed it, without grades
assign-about = An assignment is two files: one for students, without answers, and your key. Where it can, it gives each student their own problems.
assign-about-lab = An assignment is two files: one for students, and your key. Anybody can read this lab’s solution. The grader refuses a copy of it, but can’t recognize one that was rewritten.
assign-count-all = Also give points where students could look up or copy the answer.
assign-make = Make the assignment
assign-running = Making the assignment…
assign-unchecked = The lesson has to pass its check first: { $why }
assign-no-points = Students could look up or copy every answer here, so the grades will only say what’s done. To give points anyway, check the second box.
assign-partial-credit = Give a share of the point for each test that passes.
assign-file-about = To open that file, students drop it on this site.
assign-where = To make one, open a lesson, and choose “Teach” in its ⋯ menu.
assign-for-students = For your students
assign-link = Link for students
assign-try = Try it as a student
assign-for-you = For you
assign-key = Download the key
assign-key-downloaded = Your browser has downloaded the key, and keeps a copy. Only the key can grade this assignment, so keep it, and keep it private.
assign-key-about = Only the key can grade this assignment, so keep it, and keep it private.
assign-yours = Your assignments
assign-remove = Download the key, and remove it from this browser
teach-packed = This lesson isn’t on this site, so the link contains the lesson itself, without the solutions. If you change the lesson, send a new link.
teach-link = Link to the lesson
teach-hints = Allow hints. They can solve a level, and cost no points.
teach-embed = HTML for your course’s site
teach-for-students = Download for students
teach-with-solutions = Download with solutions
teach-write = Write your own
check-title = Lesson check
check-running = Playing every step… Searches can take a minute.
check-solving = Looking for other ways to win…
check-result = { $n ->
    [0] No problems found. Every step works and has its text. The check can’t tell whether that text is true.
    [one] Found 1 problem. Fix it, then drop the lesson on this page again.
   *[other] Found { $n } problems. Fix them, then drop the lesson on this page again.
  }
capture-running = Making the step…
capture-about = This step replays the run up to the current event. Add the step to a lesson with the same protocol and settings. It’s a “do” step, so it earns no points. To make it a graded task, rename “do” to “reach” and “moves” to “solution”, and add the goal as “until”.
capture-about-graded = This run breaks a guarantee, so it becomes a “break” step, which earns a point. Add the step to a lesson with the same protocol and settings.
capture-json = Add this to “steps” in lesson.json
capture-markdown = Add this to en.md
capture-download = Download as a new lesson
lecture-next = continue
lecture-next-step = next step
lecture-previous-step = previous step
grades-about = Drop your students’ files on this page: one by one, as a folder, or as the zip from Moodle or Canvas. Their runs are replayed in your browser, and nothing is uploaded.
grades-class = Whole class
grades-total = { $n } of { $of }
grades-clear = Remove all
grades-running = Replaying the runs…
grades-no-lesson = These submissions are for the lesson “{ $lesson }”, which isn’t on this site. To grade them, drop that lesson’s folder or file here.
grades-only-copy = Only an instructor can grade “{ $lesson }”, because this is the copy for students. Drop your own folder or file of that lesson here.
grades-lesson-link = Or paste the link that you gave to your students
grades-from-site = Graded { $n ->
    [one] 1 file
   *[other] { $n } files
  } with this site’s lesson.
grades-from-file = Graded { $n ->
    [one] 1 file
   *[other] { $n } files
  } with the lesson that you opened.
grades-evidence = A step earns one point if the replay shows that the student solved it. Self-reported results earn no points, because students can edit them.
grades-no-points = All results are self-reported. This lesson has no step that earns a point: a level that can be won or has “reasons”, a “write” step, a “turn” step with “graded”, or a “reach” or “break” step with a “start” field.
grades-csv = Download as CSV
print-key-title = Answer key: { $title }
print-before = At the start of step { $number }
print-after = At the end of step { $number }
print-solution = One solution
print-moves = Your moves
print-budget = { $action } ×{ $count }
print-one-variation = On the site, each student’s name picks other positions. These are only one set of them.
print-impossible = It can’t be done.
print-right = ✓ Correct:
print-wait = Play for { MS($us) }.
print-until = Play for { MS($us) }, until this happens: { $event }.
print-run-to = Wait until { $letter } is halfway.
print-to-goal = Play until you reach the goal.
print-press = Press “{ $button }”.
print-request = Have { $node } send the request “{ $request }”.
print-delay = Delay { $letter } by { $ms } ms.
print-on-letter = { $verb ->
    [deliver] Deliver { $letter }.
    [duplicate] Duplicate { $letter }.
   *[drop] Drop { $letter }.
  }
print-on-node = { $verb ->
    [restart] Restart { $node }.
    [wipe] Wipe { $node }’s disk.
    [pause] Pause { $node }.
    [resume] Resume { $node }.
    [isolate] Isolate { $node }.
    [rejoin] Reconnect { $node }.
   *[crash] Crash { $node }.
  }
print-on-link = { $verb ->
    [heal] Heal the link { $link }.
   *[cut] Cut the link { $link }.
  }
print-cause = Make this happen: { $event }.

## Puzzles, fixes, medals, incidents and the map
rules-title = The rules of the correct protocol
rules-none = No rule applies, so { $node } does nothing.
rules-bug = The bug in this run: { $bug }.
rules-break = Give this rule a bug
rules-code = The code that just ran
rules-line = Show the line of code

# A step in which the learner is a node.
edition-title = { $title } (edition { $n })

## Other pages and dialogs

inspector = Inspector
read-ahead = Read the other steps
file-none = No recording or lesson was found. Drop a recording (a .json file), a history, or a folder with lesson.json and en.md.
file-unknown = It isn’t exported progress, a lesson, a run, a hand-in or a history. Choose a file that was saved from this site, such as quorum-progress.json.
file-refused = { $file } couldn’t be opened, so your current run hasn’t changed. { $why }
file-too-long = { $file } couldn’t be opened because it’s larger than { $mb } MB. Choose a lesson folder, or a recording that was downloaded from this site.
properties-title = Properties
at-the-cursor = at the current event
mode-always = always
mode-eventually = eventually
mode-sometimes = sometimes
property-holds = true
property-false = false
property-open = not yet
