# A lesson's screen.

screen-network = The network
site-search = Search
screen-disk = on disk
screen-memory = in memory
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
screen-attack-runs = This is the computer’s attack.
screen-wall = A partition cuts every link between the two sides
screen-one-way = { $from } → { $to }
screen-letter-to = for { $node }
screen-tap-letter = Tap a letter to see what you can do with it.
screen-quiet = Time has stopped. Make a move, or let it run on.
screen-stopped = Time has stopped. Let it run on to see what happens.
screen-aim = { $verb }: choose one of the marked cards.
screen-out-of-moves = This attempt has ended without reaching the goal.
screen-missed = Not this time
screen-attack-found = That stopped the first attack, but the computer has found another one.
screen-searching = The computer looks for an attack…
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
fix-survived-all = The computer then tried { $n } other ways in which this situation could go on. None of them breaks your fix.
fix-survived-some = The computer then tried { $n } other ways to break your fix, and gave up. That isn’t a proof, but it’s a good sign.
screen-attack-found-first = The computer has found an attack.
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
screen-nothing-yet = nothing yet
stage-down = crashed
screen-idle = idle
screen-enough-votes = { $n ->
    [one] 1 is enough
   *[other] { $n } are enough
}
screen-delay = Delay { $ms } ms
screen-down = down
details-words = Show the rules, all events and each server’s state
turn-safe = Every guarantee still holds.
caption-step-start = You’re back at the start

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
card-message = { $name } from { $from } to { $to }

# An assigned lesson
name-begin = Start the lesson
hand-in-name = Your name
storage-frame = In a frame, this browser deletes your work when it quits.
storage-save = Download a copy
storage-tab = Open in a tab
storage-week = This browser deletes your work if you don’t come back for a week.
