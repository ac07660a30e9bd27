### The board, on which games are played.

## Moves

board-verb-deliver = Deliver
board-verb-drop = Drop
board-verb-interrupt = Crash after the answer
board-verb-crash = Crash
board-verb-restart = Restart
board-verb-wipe = Wipe
board-verb-freeze = Freeze
board-verb-thaw = Wake
board-verb-cut = Cut
board-verb-heal = Connect
board-verb-let-go = Let go
board-verb-wait = Wait 1 s
board-did-wait = One second passes.
board-verb-set-back = Clock −5 s
board-did-set-back = { $node }’s clock jumps back five seconds.
board-verb-set-ahead = Clock +5 s
board-did-set-ahead = { $node }’s clock jumps ahead five seconds.
board-clock-offset = { $offset } s
board-did-crash-after = { $node } crashes after this step: { $step }
board-did-deliver = { $from }’s letter reaches { $to }.
board-did-drop = { $from }’s letter to { $to } is lost.
board-did-interrupt = { $to } crashes while it handles the letter from { $from }.
board-did-crash = { $node } crashes.
board-did-restart = { $node } restarts.
board-did-wipe = { $node } loses its disk, and forgets everything.
board-did-timeout = { $node }’s timer expires.
board-did-retry = { $node } tries again.
board-did-request = { $node } taps “{ $request }”.
board-did-freeze = { $node } freezes.
board-did-thaw = { $node } wakes up.
board-did-cut = The link between { $from } and { $to } is cut.
board-did-heal = { $from } and { $to } are connected again.
board-did-let-go = The remaining letters arrive, and timers run.
board-move-on = { $verb }: { $thing }
board-letter = “{ $words }” from { $from } to { $to }
board-link = the link between { $from } and { $to }
board-deliver-to = Deliver to { $node }
board-left = { $count } left
board-long-wait = Wait until something happens
board-skip = Skip to the end
board-budget = { $verb ->
        [deliver] Deliveries
        [drop] Drops
        [timeout] Timeouts
        [interrupt] Crashes on arrival
        [restart] Restarts
        [wipe] Wipes
        [freeze] Freezes
        [thaw] Wake-ups
        [cut] Cuts
        [heal] Repairs
        [wait] Seconds
        [set-back] Clock jumps
        [set-ahead] Clock jumps
       *[crash] Crashes
    } left: { $count }
board-held = Letters wait for “Let go”.
board-tap-mark = Tap a letter to deliver it.
board-time-right = Time →
board-time-down = Time ↓
board-before = before you came
board-second = { $count } s
board-back-to = Go back to move { $number }
board-back-to-start = Go back to the start
board-moves = Moves
board-moves-of = { $node }’s moves
board-links = Links
board-all-of = Everything about { $node }
board-moments-first = Slow motion
board-moments-next = And then?
board-moments-all = Show the whole run
board-moments-back = Back
board-moments-show = Go back to moment { $number }
board-moment-lost = “{ $words }” never reaches { $to }.
board-moment-arrives = “{ $words }” reaches { $to }.
board-moment-changes = This is how it ends for { $node }.
board-says-and-crashes = { $node }: “{ $words }” Then it crashes.
board-to-repair = Repair it
search-not-in-class = This site is for a class, so it has no editor, and the gremlin doesn’t search positions of your own.
board-says = { $node }: “{ $words }”

## The picture

board-label = The board
board-crashed = crashed
board-frozen = frozen
board-shut = shut
board-was = was
board-pile = { $count } waiting
board-cell-empty = empty
board-cell-erased = erased
board-cell-faded = replaced
board-crash-during = Crash between two steps
board-crash-here = Crash here
board-steps = When this letter arrives, { $node } takes these steps.
board-cell-unsaved = not on disk
board-key-free = free
board-key-forever = { $node }’s, with no limit
board-key-until = { $node }’s for { $count } s
board-score-due = It should be { $count }.
board-locked = locked
board-ring = A ring of keys, each in its owner’s color
board-ring-spare = spare
board-ring-fullest = keys on the fullest server
board-ring-moved = keys moved in total
board-ring-needless = { $count } of them for nothing
board-world = World { $number }
board-cell-final = final

## Levels

board-levels = Levels
board-undo = Undo
board-restart = Reset
board-hint = Hint
board-hint-more = Show me
board-give-up = It can’t be done
board-next = Next
board-go-on = Go on
board-finish = Finish
board-unfinished = You’ve done { $done } of { $all } steps.
board-to-unfinished = Go to step { $number }
board-again = Play again
board-won = { $count ->
        [one] You did it in 1 move.
       *[other] You did it in { $count } moves.
    }
board-won-after-call = No gold medal: you had said that it can’t be done.
board-won-par = It can be done in { $par }.
board-proved = It can’t be done: { $node } stops you.
board-over = That didn’t do it. Undo a move, or ask for a hint.
board-winnable = { $count ->
        [one] You can still win, in 1 move.
       *[other] You can still win, in { $count } moves.
    }
board-next-move = Try the move that’s glowing.
board-lost = You could still win until move { $number }.
board-go-back = Go back there
board-hopeless = The gremlin can’t find a way either, even from the start. Make the call.
board-unknown = Unknown: there are too many positions to search from here.
board-wrong-call = It can be done. That call costs you this level’s gold medal.
board-point = Right. Which server stops you?
board-point-about = One of them remembers something that blocks every attack.
board-point-here = It’s { $node }
board-harmless = Even if { $node } forgot everything, you couldn’t win.
board-proved-down = It can’t be done without { $node }.
board-proved-alone = Right. It can’t be done.
board-point-down = Right. Which server do you need?
board-point-down-about = Only one of them knows what you’re missing.
board-harmless-up = { $node } can’t tell you anything new.
board-what-if-back = What if { $node } came back?
board-what-if-about = Then it could be done. Here’s how.
board-blocker = The gremlin has tried every way to play this level, and none wins.
board-what-if = What if { $node } forgot?

## Homework, practice and the sandbox

board-verb-drop-all = Drop all letters
board-did-drop-all = All waiting letters are lost.
board-did-nothing = This move isn’t possible under these rules, so nothing happens.
board-over-graded = That didn’t do it. Undo a move, or reset the level.
board-reason = It can’t be done? Then say why.
board-reason-about = If you’re right, a rule is stopping you, and only one of these changes would let you win.
board-reasons = You could win if the rule were…
board-called = Your answer: it can’t be done.
board-called-about = The grader will check that. You can change your answer until you hand it in.
assigned-repair = Now repair it.
hand-in-called = it can’t be done
answer-kept = Your answer so far: { $answer }.
answer-call-because = it can’t be done, but could with “{ $reason }”
answer-win = { $count ->
    [one] a win in 1 move
   *[other] a win in { $count } moves
}
answer-win-and-rule = { $count ->
    [one] a win in 1 move, and a rule
   *[other] a win in { $count } moves, and a rule
}
answer-win-and-option = { $count ->
    [one] a win in 1 move, and the rule “{ $rule }”
   *[other] a win in { $count } moves, and the rule “{ $rule }”
}
board-reason-shown = Here’s how you could win with this rule instead:
board-take-back = Keep trying
board-another = Another one
board-nothing-generated = The search didn’t find a new level in time. Ask for another one, or change the difficulty.
board-to-sandbox = Open this level in the sandbox
practice = Practice
practice-another = Another one: endless practice
practice-first = Practice first, with hints
practice-difficulty = Difficulty
practice-easy = Easy
practice-medium = Medium
practice-hard = Hard

## After a win

takeaway-safety = Why?
takeaway-costs = Costs
takeaway-challenge = Share
takeaway-level = Level { $number }: { $title }
takeaway-sheet = Your sheet to revise from
takeaway-sheet-about = Your rules and your attacks, to print or save.
takeaway-no-sheet = This lesson has no sheet to revise from. Remove “sheet” from the address to open the lesson.
takeaway-bad-link = This link is damaged or outdated, so this may not be the level that it meant. Ask for the link again.
challenge = Challenge a friend
challenge-score = { $n ->
    [one] Your friend did it with one move
   *[other] Your friend did it with { $n } moves
}
challenge-won = You beat your friend, who needed { $n }.
challenge-tied = You matched your friend’s score.
challenge-lost = Your friend only needed { $n }.
second-try = Second try
second-try-goal = Make this happen:{" "}
second-try-story = You got this one wrong before, and the position or the rules may have changed. Look closely. Then win, or say that it can’t be done.

## Rules and the gremlin

board-rules = Your protocol
board-rule-failed = The rule that failed
board-rules-short = Rules
board-left-out = What this sheet leaves out
board-rule-new = new
runs-details = Show the paper’s names and details
board-rules-inherited = Show the first game’s rules
board-blank = fill in this blank
board-repair = Now repair it. The gremlin will attack your rule.
board-why-not = Why not the other rule?
board-repeated = Your own attack from level { $number } still works.
board-repeated-here = Your own attack still works.
board-found = The gremlin has found an attack.
board-stuck = Too strict: the gremlin gets it stuck.
table-decide = Write the rule: decide each case.
table-case = { $case }: { $choice }
table-cases-left = Cases left: { $count }
table-change = Change a case
table-broken = Your rule can be broken. Your turn!
table-watch = Let the gremlin do it
table-blame = Broken. Which case let that happen?
table-stuck = Too strict. Which case is in the way?
table-point = Tap the case that’s to blame.
table-tell = Tell me which
table-innocent = Changing that case wouldn’t have stopped this run. Try another.
table-for-gold = For gold, blame the right case at once, and find a rule within three tries.
table-at-start = At the start:
table-guilty = That’s the case.
table-holds = Your rule holds!
table-odds = { $count ->
    [one] Of { $all } possible tables, only yours holds.
   *[other] Of { $all } possible tables, only { $count } hold.
}
table-holds-too = It holds, and it isn’t the usual rule!
table-in-words = Your rule, as part of the protocol
table-usual-next = The next levels use the usual one:
table-one-more = Last step: catch a wrong rule
table-quiz = Here, one case is decided differently. Which?
table-point-other = This is your table. Tap the case that the run gets wrong.
table-passed = That’s the case. Your rule gets it right.
table-rewrite = Try another rule
board-other-falls = Here’s how that other rule breaks.
board-alone = Even with all other rules right, this one breaks.
board-holds = That stops your attack.
board-holds-but = That’s fixed, but now something else breaks.
board-sheet-holds = Your protocol holds!
board-survived = It survives { $attacks ->
        [0] the gremlin’s search of { $count } positions
        [one] your attack, and the gremlin’s search of { $count } positions
       *[other] { $attacks } of your attacks, and the gremlin’s search of { $count } positions
    }.
board-attack = Release the gremlin
board-own-sheet = Back to your sheet
board-last-rule = Break one more rule
board-break-rule = Break a rule
board-break-rule-about = Pick any other option, and watch what the gremlin does with it.
board-blanks-left = Blanks left: { $count }
board-replay = Move { $at } of { $of }
board-replay-back = Previous move
board-replay-forward = Next move
board-replay-again = Watch again
board-choice-right = right
board-choice-wrong = wrong

## What the board shares with runs that have a clock

screen-disk = on disk
screen-memory = in memory
screen-nothing-yet = nothing yet
keeps-disk = lost its memory, but not its disk
keeps-nothing = lost its memory, and has nothing on disk
linearizable-broken = { $client } got the answer “{ $answer }” for { $key }. A single copy of the data could only have answered: { $expected }
linearizable-unchecked = { $key } isn’t checked right now, because its requests could have taken effect in too many orders
counter-face = count: { $value }
counter-count = writes: { $writes }, count: { $value }
counter-fences = { $node } rejects { $client }’s token { $token }, because it has seen token { $highest }
counter-stores = { $node } stores { $value } for { $client }
counter-client-reads = has the lock, reading
counter-client-works = has the lock, read { $read }
counter-client-writes = has the lock, writing { $value }
client-idle = idle client
client-waits = waiting for { $server } to answer “{ $request }”

## What learners take with them from a game

revision-attack-on = Your attack in “{ $title }”
revision-flaw = , when your rule was still wrong:{" "}
revision-save = Save as a picture
revision-safety = Why it’s safe
revision-needs = needs { $count } of { $all }
revision-try-groups = Can you keep the groups apart? Tap a name to add or remove it.
revision-in-both = { $names } { $count ->
    [one] is
   *[other] are
} in both groups.
revision-apart = Now they’re apart.
revision-too-small = But “{ $group }” only counts with at least { $count }.
revision-which-step = { $count ->
    [0] Put the argument in order. Which step comes first?
   *[other] Which step follows from that?
}
revision-too-early = Not yet: that step depends on one that’s still missing.
revision-argued = That’s the whole argument. Each link leads to the level in which you saw that step.
revision-costs = What it costs
revision-round-trips = Round trips
revision-letters = Letters
revision-forced-writes = Forced writes
revision-counted = Counted in one run, on all servers. A person’s request to a leader or coordinator and its reply are left out.
revision-yours = your rule
revision-run = The run: { $name }
revision-message = Message with the link
revision-dare = { $count ->
    [one] I did it in 1 move. Can you?
   *[other] I did it in { $count } moves. Can you?
}
revision-dare-plain = I solved this level. Can you?
revision-sheet-title = { $title }: your sheet
revision-rules-missing = { $count ->
    [one] One more rule appears here once you’ve earned it.
   *[other] { $count } more rules appear here as you earn them.
}
revision-step-missing = A later level adds this step.
revision-when-not = When not to use it
challenge-link = Link to this puzzle
