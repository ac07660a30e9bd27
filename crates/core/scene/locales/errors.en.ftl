# The engine's English text about files and commands that are wrong, and the text of its tools for instructors.

problem-nothing-open = No lesson or cluster is open. Open one first.
problem-no-search = The search has to start from the beginning of this step, which isn’t part of the run you’re viewing. Restart the step, then search again.
problem-lesson = This lesson can’t be opened. There’s an error in { $why }.
problem-lesson-id = This lesson can’t be opened. In lessons/{ $folder }/lesson.json, “id” is “{ $id }”, but it has to match the folder name. Change it to “{ $folder }”, or rename the folder.
problem-protocol = There’s no protocol called “{ $id }”. Choose from { $known }.
problem-engine = The engine for this protocol couldn’t be loaded. Check your connection and reload the page.
problem-scenario = This cluster can’t be started: { $why }.
problem-seed = “{ $detail }” isn’t a valid seed. Enter a whole number from 0 to 18446744073709551615.
problem-label = { $why }.
problem-refused = That isn’t possible right now: { $why }.
problem-start = This step can’t start because of an error in lessons/{ $lesson }/lesson.json, at { $place }: { $why }. If you’re the lesson’s author, fix it and run “quorum lesson check”.
problem-script = The lesson can’t continue from here: { $why }. Restart this step to try again.
problem-not-left = You can’t use “{ $act }” in this step. You can only use { $left }.
problem-nothing-left = You don’t need any manual actions in this step. Go on, or answer the question.
problem-no-event = This branch ends at event { $events }, so there’s no event { $event }.
problem-no-property = This protocol has no property called “{ $detail }”.
problem-never-false = “{ $property }” hasn’t been false so far, so there’s nothing to explain.
problem-false-from-start = “{ $property }” has been false from the start, so no event caused it.
problem-without = There’s no way to tell whether this event mattered: { $why }.
problem-branch = There’s no branch { $detail }.
problem-recording = This recording can’t be opened. { $why }
problem-recording-protocol = This recording uses the protocol “{ $id }”, which isn’t available here. Reload the page, in case the site has been updated.
problem-recording-lesson = This recording was made in the lesson “{ $lesson }”, not in “{ $opened }”. Open it in “{ $lesson }” instead.
problem-recording-no-lesson = This recording wasn’t made in a lesson. Open it in the sandbox instead.
problem-too-large = This run is too large to save. The recording would be { $bytes } bytes long, and the limit is { $max }. Switch to a shorter branch, or start a new run.
problem-too-long = This run is too long to save. It has { $acts } manual actions, and the limit is { $max }. Switch to a shorter branch, or start a new run.

problem-long-log = This run is too long for a ShiViz log. It has { $events } events, and the limit is { $max }. Switch to a shorter branch, or start a new run.

problem-link = This link can’t be opened. { $why }

link-too-long = The link is too long: it has { $length } characters after the last slash, and the limit is { $max }. Ask the sender for the run as a file.
link-empty = The link doesn’t contain a run. Ask the sender for the link again.
link-version = The link uses format “{ $found }”, but this version of the page only reads format “{ $reads }”. Reload the page to get the latest version. If that doesn’t help, ask the sender for the link again.
link-character = The link contains an invalid character: “{ $found }” at position { $at } after the last slash. Ask the sender for the link again.
link-cut = The end of the link is missing. Some apps cut off long links, so ask the sender for the run as a file.
link-damaged = Part of the link is missing or was changed. Ask the sender for the link again, or for the run as a file.
link-bomb = The run in this link is too large: it’s more than { $max } bytes long. Ask the sender for a shorter run.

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

# Errors in a lesson's text: the line, then the reason.
prose-problem = line { $line }: { $why }
prose-no-title = the lesson has no title. Start the file with “# Title”
prose-second-title = the lesson already has a title. Use “# ” only once, and start each step with “## step-id”
prose-bad-step = “{ $name }” isn’t a valid step ID. Use the step’s ID from lesson.json, for example “## first-step”
prose-second-section = there’s already a “## { $name }” section. Merge the two, or rename one
prose-no-section-title = section “## { $name }” has no title. Add “### Title” below it
prose-second-section-title = section “## { $name }” already has a title. Use bold text instead of a second “### ” heading
prose-outside = “{ $name }” comes before the first step. Move it below a “## step-id” heading
prose-unknown-part = “#### { $name }” isn’t a valid heading. Use Goal, Question, Button, Hint, Hint (id), Note (id), Miss (id), Names, Incident, Rule or Then
prose-second-part = this step already has a “#### { $name }” section. Keep only one
prose-empty-part = “#### { $name }” has no text below it. Add some, or remove the heading
prose-second-answer = two answers or two explanations have the ID “({ $name })”. Rename or remove one
prose-explanation-without-answer = “> ({ $name })” explains an answer that doesn’t exist. Add “- ({ $name }) …” above it
prose-no-answers = the question has no answers. Add lines like “- (answer-id) text”
prose-answer-without-id = “{ $name }” has no ID, so it would become part of the text above it. Write “- (answer-id) text” for an answer, and “> (answer-id) text” for its explanation
prose-image = lessons can’t show images. Remove this one, or link to it
prose-table = lessons can’t show tables. Use a list, or put the table into a code block
prose-html = “{ $name }” looks like HTML, which isn’t shown. Put it between backticks, or remove it
prose-stars = these stars would disappear, and make the text between them italic. Write \*, or put the formula between backticks
prose-deep = lists, quotes or emphasis are nested too deeply here. Use at most 16 levels
prose-link = the link to “{ $name }” isn’t allowed. Links have to start with https:// or #/
prose-node = “[[{ $name }]]” isn’t a node. Write [[n1]] for a server or [[c1]] for a client
prose-unknown-node = there’s no node { $node } in this step. Choose from { $known }
prose-unknown-kind = there’s no message called “{ $name }”. Choose from { $known }
prose-not-translated = the English version of this section has “{ $name }”. Add it to the translation.
prose-not-in-english = the English version of this section doesn’t have “{ $name }”. Remove it, or add it to en.md.
prose-missing-section = step “{ $name }” from lesson.json has no text. Add a “## { $name }” section
prose-unknown-section = lesson.json has no step called “{ $name }”. Rename this section, or add the step to lesson.json
prose-missing-question = step “{ $name }” needs a question. Add a “#### Question” section
prose-missing-answer = step “{ $step }” has no text for the answer “{ $name }”. Add “- ({ $name }) …”
prose-unknown-answer = in lesson.json, step “{ $step }” has no answer called “{ $name }”. Add it to that step’s “answers”, or rename or remove it here
prose-missing-aside = step “{ $step }” needs a “#### { $part } ({ $name })” section. Add it, or remove “{ $name }” from lesson.json
prose-unknown-hint = in lesson.json, step “{ $step }” has no hint called “{ $name }”. Add it to that step’s “hints”, or rename or remove it here
prose-unknown-note = in lesson.json, step “{ $step }” has no note called “{ $name }”. Add it to that step’s “notes”, or rename or remove it here

# Errors in lesson.json: the place, then the reason.
lesson-fault = { $place }: { $problem }
json-words = { $why }
index-bytes = it’s { $bytes } bytes long, but the limit is { $max }. Shorten it
index-empty = the unit has no lessons. Add one, or remove the unit
index-unknown = “{ $id }” isn’t listed in index.json. Correct the ID, or remove it from “requires”
index-circle = these lessons have a circular dependency ({ $way }). To break it, delete one of them from a “requires” list
index-behind = this lesson requires “{ $id }”, which comes later in index.json. Move “{ $id }” before this lesson
index-no-words = the unit needs a name and a description. Add “{ $id }” and “{ $id }-about” to crates/core/scene/locales/units.en.ftl
json-bytes = it’s { $bytes } bytes long, but the limit is { $max }. Split the lesson in two
json-format = the file uses format { $format }, but this version of Quorum Lab only reads format { $reads }. Use a newer version, or write "format": { $reads } and follow lessons/README.md
json-between = the number has to be from { $min } to { $max }, but it’s { $n }
json-many-lessons = there are { $n } lessons, and the limit is { $max }. Remove some
json-id-taken = an earlier step already uses the ID “{ $id }”. Choose another
json-cluster-start = the step needs a “start”, because a step that changes the cluster can’t continue the previous step’s run. Write "start": [] to start from the beginning
json-no-act = “{ $act }” isn’t a valid action. Choose from { $acts }
json-write-protocol = “write” steps need "protocol": "node", and a lesson with that protocol can only have “write” and “quiz” steps
json-write-start = a “write” step needs a “start”, such as a first request. Write "start": [] to start without one
json-file-name = “{ $name }” isn’t a valid file name. Use lowercase letters, digits and hyphens, and end with “.js”
json-break-start = a step with a budget needs a “start”, because only actions after the start count toward the budget. Write "start": [] to start from the beginning
json-comparison-actions = this lesson compares protocols, so its steps can’t contain actions, ask the learner to break a property, or start a search. Put actions into the scenario’s “script”, so that they affect every protocol
json-no-answer = “{ $answer }” isn’t one of the answers. Choose from { $answers }
json-note-both = the note has both “on” and “when”. Keep one
json-note-never = the note doesn’t say when to appear. Add “on” with an event, or “when” with a condition
json-note-message = a note with “when” can’t point at a message. Point at a node or a link, or use “on” instead
json-note-no-message = the event that triggers this note doesn’t involve a message. Point the note at a node or a link instead
json-moves = there are { $n } moves, and the limit is { $max }. Use fewer
json-span = “run-for-ms” is { $ms }, but it can be at most { $max } (one minute)
json-twice = “{ $id }” appears twice. Change or remove one
json-second-field = this object can only have one field, but it also has “{ $name }”. Remove that field, or put it into an object of its own
json-no-id = “{ $id }” isn’t a valid ID. Use 1 to 48 lowercase letters, digits and hyphens
json-deep = the condition is nested more than { $max } levels deep. Simplify it
json-values = the condition has { $n } values, and the limit is { $max }. Simplify it
json-property = “{ $id }” isn’t a safety property. Choose from { $known }
json-dial = there’s no dial called “{ $id }”. { $count ->
    [0] This cluster has no dials, so remove it
   *[other] Choose from: { $known }
}
json-dial-controls = turning the dial “{ $id }” is a request, so add “invoke” to “controls”
json-view = there’s no view called “{ $id }”. Choose from { $known }
json-protocol = there’s no protocol called “{ $id }”. Choose from { $known }
json-no-event = “{ $text }” doesn’t start with an event name. Choose from { $events }
json-no-kind = this protocol has no message called “{ $kind }”. Choose from { $kinds }
check-no-part = the step “{ $step }” hides “{ $name }”, but no card shows that. Name a field or a timer in kebab case, or “details” or “lost”
json-no-timer = this protocol has no timer called “{ $timer }”
json-no-request = “{ $request }” isn’t a valid client request for this protocol
json-no-node = “{ $node }” isn’t a node in this cluster. Servers are called n1, n2 and so on, and clients c1, c2 and so on

# Errors in a glossary file. Others are the same as in lesson.json.
glossary-length = the text has to have 1 to { $max } characters, but it has { $n }
glossary-no-source = “{ $id }” isn’t in “sources”. Add it there, or use the ID of another source

# What the lesson check finds.
json-variations = a step with “variations” needs a “start”, and can have at most { $max } of them
json-variation-field = this variation has a field that its kind of step doesn’t have. Remove that field
json-any-seed = a step with “any-seed” needs a “start” and can’t have a “search”
prose-unknown-term = the glossary has no term with the ID “{ $name }”. Write the term as plain text: the page links glossary terms automatically
check-no-english = en.md: the file is missing. Every lesson needs its English text
check-student-copy = this is a copy for students, so it has no solutions to check. Check the original instead
check-with-seed = with seed { $seed }, { $what }. Make the step work with this seed too, or remove “any-seed”
check-ends = { $what }. The solution ends after event { $event }, “{ $label }” at { TIME($us) }
check-hint-early = the condition is already true when the step starts, so the hint would appear immediately. Use a condition that becomes true later
check-note-never = the note never appears in this step. Change its “on” or “when”
check-not-solved = the solution has to make the condition true, but it’s still false at the end
check-answers = exactly one answer has to be true after the moves, but the list of true answers is { $answers }
check-already = the condition is already true when the step starts, so the learner has nothing to do. Use a condition that becomes true later
check-violated-already = the property is already false when the step starts, so the learner has nothing to break. Change “start”, or choose another property
check-still-holds = the solution has to make “{ $property }” false, but it’s still true at the end
check-instead = { $what } ({ $instead })
check-solved-before = the condition was true after event { $event }, “{ $label }” at { TIME($us) }, but is false again at the end of the solution. End the solution after that event
check-broken-before = “{ $property }” was false after event { $event } (“{ $label }” at { TIME($us) }), but is true again at the end of the solution. End the solution right after event { $event }
check-budget = the solution uses more { $what } ({ $used }) than the budget allows ({ $of }). Raise the budget, or change the solution
check-search-limit = the search is too large to finish, and was stopped after { $states } states. Use a smaller budget
check-search-nothing = the search visits all { $states } states and finds nothing. Remove “finds”, or change the search
check-search-finds = the search finds a run with { $actions ->
    [one] one action
   *[other] { $actions } actions
}. Set “finds” to { $actions }, or change the search
check-search-states = the search visits { $states } states. Set “states” to that number
check-par = “par” is { $par }, but the solution only needs { $acts ->
    [one] one action
   *[other] { $acts } actions
}. Set “par” to { $acts }
check-controls = the solution uses “{ $act }”, but this step doesn’t allow that action. Add it to “controls”
script-refused = “{ $act }” isn’t possible, because { $why }
script-never-so = { $at ->
    [0] the condition
    [one] after the first move, the condition
   *[other] after the first { $at } moves, the condition
} doesn’t become true within a minute of simulated time
script-too-much = the moves cause more than { $max } events. The limit is reached in move { $at } (counting from 0). Make the moves shorter

# Errors in the saved progress of a lesson: a reason within a sentence.
kept-no-json = there’s an error at character { $column }: { $why }
kept-too-long = the saved data is too large: it’s { $bytes } bytes long, and the limit is { $most }
kept-too-many = the saved data lists too many steps. There are { $steps }, and the limit is { $most }
kept-no-id = “{ $id }” isn’t a valid step ID
kept-format = the saved data uses format { $format }, but this version of Quorum Lab only reads formats up to { $known }
kept-numbers = the numbers in the saved data don’t add up. They say that { $done } of { $of } steps are done, and that step { $step } (counting from 0) is open
progress-file-damaged = This progress file is damaged, or it’s from a newer version of the site. Nothing was imported. Export your progress again.
progress-file-too-much = Nothing was imported, because a lesson would have too much work, or a lab more than { $max } other versions of your code. Open the file in another browser.

# Errors in a language file.
words-long = the file is too long: it has { $bytes } bytes, and the limit is { $max }. Shorten it
words-deep = braces are nested more than { $max } levels deep. Simplify the message
words-syntax = this isn’t valid Fluent: { $why }
words-twice = { $id } appears twice. Keep one
words-no-value = a message needs text and can’t have attributes. Write “id = text”
words-many-gaps = a message can have at most { $max } placeholders. Use fewer
words-function = there’s no function called { $name }. Use TIME or MS, or write the argument without a function
words-function-args = { $name } takes one argument. Write { $name }($us)
words-reference = { $name } refers to another message, which isn’t supported. Write out the text instead
languages-broken = locales/languages.json can’t be read: { $why }
languages-many = locales/languages.json lists more than { $max } languages. Remove some.
languages-bad = Language { $place } in locales/languages.json (“{ $code }”) isn’t valid. Each language needs a name and its own valid language tag, for example "code": "de", "name": "Deutsch".

## Making a step from a run

capture-nothing = Nothing has happened yet. Play the run or do something on the stage, then try again.
capture-too-long = This run is too long for a step, which can have at most 200 moves of up to a minute each. Go back to an earlier event, then try again.
capture-from-search = This run can’t become a step, because it comes from a search, and searches ignore time. Repeat the run’s actions in manual mode, then try again.

## Grading

hand-in-too-large = This file is larger than 1 MB, so it can’t be a submission. Ask the student to hand in their work again.
hand-in-damaged = This file isn’t a valid submission ({ $why }). Ask the student to hand in their work again.
hand-in-format = This submission uses format { $format }, which this version of Quorum Lab can’t read. Grade it on the site that the student used.
hand-in-bad-id = This file has an invalid ID for a lesson, a step or an answer. Ask the student to hand in their work again.
hand-in-other-lesson = This submission is for another lesson, “{ $lesson }”. Grade it separately.
hand-in-bad-link = Part of this link is missing or was changed. Ask the student for the file instead.
hand-in-unreadable = This file can’t be read. Make sure that it’s a regular file, and that you have access to it.
hand-in-none = No submission was found. Open the lesson, press “Hand in”, and upload the file you get.
grade-other-cluster = The run has the wrong cluster or seed. It could be from another student or from another version of the lesson.
grade-other-start = The run doesn’t begin from this step’s starting point.
grade-not-allowed = This step doesn’t allow “{ $label }” (event { $event }).
grade-over-budget = “{ $label }” (event { $event }) goes over the budget.
grade-not-reached = The run ends at event { $event } without reaching the goal.
grade-wrong-turn = The first answer isn’t what the protocol does.
grade-other-turn = The first answer isn’t one of this student’s choices. It could be from another student or from another version of the site.
grade-too-long = The run has more than { $max } events.
grade-differs = The replay differs from the recording at or before event { $event }. The file was changed or damaged.
grade-other-version = The run is from another version of the protocol. Grade it on the site that the student used.
credit-like-starter = The code only passes tests that the starting code passes too. { $why }
credit-no-such-test = “partial-credit” names “{ $id }”, which isn’t one of this step’s tests. Choose from { $known }
credit-no-weight = “partial-credit” needs a test that the starting code fails, with a weight above 0
grades-name = Name
grades-file = File
grades-points = Points (of { $n }, replayed)
grades-answers = Right first answers (of { $n }, self-reported)
grades-hints = Hints (self-reported)
grades-notes = Notes
grades-replayed = { $step } (replayed)
grades-self-reported = { $step } (self-reported)
grades-solved = solved
grades-not-solved = not solved
grades-partly-solved = partly solved ({ $share })
grades-failed-tests = Failed tests: { $tests }. { $why }
grades-no-replay = doesn’t replay
grades-right = right
grades-wrong = wrong
grades-wrong-answer = wrong ({ $answer })
grades-done = done
grades-missing = not done
grades-same-name = Another submission has the same student name.

## Puzzles, fixes, stakes and editions

problem-no-moves = You have no moves of this kind left. Undo a move to try something else.
hand-in-other-edition = This file is for edition { $edition } of the lesson. Grade it with that edition’s files.
index-not-in-unit = “{ $id }” isn’t in any unit. Add it to one, or remove it here
json-fix-attack = a “fix” step has to follow a “break” step, or a “reach” step if it has a property in “keeps”, and can’t have a “start”. Move it, or remove its “start”
json-fix-holds = no fix holds. Add "holds": true to the right one
json-take-apart = a step that takes a protocol apart needs a “start”, and at least one safety property in “keeps”
json-reach-score = only a puzzle can have a “budget” or a “par” in a “reach” step. Add "puzzle": {"{"}{"}"}, or remove them
json-puzzle-step = a puzzle has to be a “reach” or “break” step with “start” and “controls”, and can’t use manual mode
json-incident-date = “{ $date }” isn’t a date. Write 2018-10-21, 2018-10 or 2018
json-incident-source = the source has to be an address that starts with https://
json-stake-source = a stake needs either “shows” or “cases”, but not both
json-picture = there’s no picture called “{ $id }”. The pictures are { $known }
json-fact = “{ $fact }” isn’t a node followed by a fact. This protocol’s facts are { $known }
prose-bad-name = write each name on its own line, as in “- (c1) Ada”. A name can have { $max } characters, and a node’s name { $node }
prose-missing-name = “{ $name }” has no name. Add “- ({ $name }) Its name” below “#### Names”
prose-incident = an incident needs both “incident” in lesson.json and “#### Incident” in its section. Add the missing one
prose-unknown-miss = step “{ $step }” has no miss “{ $name }” in lesson.json. Add it to “misses”, or remove this text
check-button = this button uses “{ $act }”, which “controls” doesn’t list. Add it there
check-solves-itself = the puzzle solves itself without a move, at “{ $label }” (event { $event }, { TIME($us) }). Change its start or its goal
check-puzzle-par = “par” is { $par }, but the number of moves in the solution is { $acts }. Make them the same, so that gold can be won
solver-summary = { $step }: the shortest win takes { $moves ->
    [one] 1 move
   *[other] { $moves } moves
  }. { $ways ->
    [one] 1 way to win
   *[other] { $ways } ways to win
  } found, with every play of up to { $tried } tried. Blind play wins { $percent } % of { $tries } tries.
solver-summary-no-win = { $step }: no win found, with every play of up to { $tried } tried. Blind play wins { $percent } % of { $tries } tries.
solver-way = { $moves }
solver-move = “{ $move }” at { TIME($us) }
solver-shorter = there’s a win with fewer than { $par } moves: { $way }. Make it the solution, or change the puzzle so that it fails
solver-misses-solution = the solver finds no win within par ({ $par }). Raise “patience-ms” if the attempt ends before the solution wins, or give its moves buttons
solver-unproved = the puzzle is too large to rule out a win with fewer than { $par } moves. Offer fewer moves, or add "par-unproved": true, and the page will say so
solver-proved = the solver has proved that no win takes fewer than { $par } moves. Remove “par-unproved”
solver-blind = random moves win { $percent } % of their tries. After a lesson’s first puzzle, aim for less than { $max } %: offer moves that fail for a reason worth learning
solver-every-button = pressing every button in turn, from the left or from the right, wins. Add a move that spoils the attempt, or make the moment matter
check-no-wait = time doesn’t wait for this action, so a learner would have to hit the moment. Add the message to “hold” and use “run-to”, or add the condition to “waits” and use “run-until”
check-over-budget = this action goes over the budget. Raise the budget, or change the solution
check-miss = this miss ends the solution at “{ $label }” (event { $event }, { TIME($us) }). Make its condition stricter
site-search-results = Search results
site-search-count = Results: { $n }
site-search-loading = Loading the lessons and chapters…
site-search-none = Nothing matches. Try other words, or the name of a system.
site-search-failed = Some pages couldn’t be loaded, so results can be missing. Check your connection.
site-search-retry = Try again
site-search-lesson = Lesson
site-search-incident = Incident
site-search-chapter = Chapter
site-search-term = Definition
chapters-about = Each protocol has a chapter with the problem, a real run, the rules, and why they’re right. A few more chapters explain the background.
chapters-all = Read or print them all on one page.
chapters-play = Play it
chapters-back = Back
chapters-next = Next
chapters-live = Take over this run
chapters-fired = Rules used:
chapters-message = from { $from } to { $to }
chapters-code = { $title }: the code
chapters-code-about = This is the Rust that runs in the lessons, rule by rule. A check of “bugs” switches on a buggy variant, and is false in the correct protocol.
chapters-code-back = Back to the pseudocode
chapters-code-of = The Rust code of “{ $rule }”
json-turn-start = a “turn” step needs a “start”. Use [] for the start of a new run
json-turn-mutant = a “turn” step runs the correct protocol. Use “cluster” to turn off the lesson’s buggy variant
json-turn-right = one of the answers has to be “right”
json-turn-graded = students can read the IDs of listed answers, so this step can’t be graded. Leave out “answers” or “graded”
check-turn-never = this event doesn’t happen after “start”. “quorum run” prints the events of a run
check-turn-event = no node reacts to this event. Use “deliver” or “fire”, at a node that’s running
check-turn-answer = the answer “{ $answer }” isn’t a different reaction to this event. Leave it out, or choose another event
check-turn-choice = the node saves and sends nothing here, and no buggy variant does. Choose another event
check-fix-attack = this fix should hold, but the solution of the “break” step still breaks it
check-fix-stalls = this fix should hold, but it gets stuck in the run “{ $id }” from “progress”
check-fix-search = this fix should hold, but the search breaks it. The number of actions in that run is { $actions }
check-fix-survives = this fix should fall, but the search finds nothing. It visited { $states } states. Allow other faults, or start closer with “search-from”

# Files that aren't text.
saved-pdf = This is a PDF file, but a text file is needed.
saved-zip = This is a zip file or an office document, but a text file is needed.
saved-rich-text = This file was saved as rich text. Save it as plain text.
saved-binary = This is a picture or another binary file, but a text file is needed.
saved-encoding = Line { $line } has a character that isn’t valid UTF-8. Save the file as UTF-8, which Excel calls “CSV UTF-8”.

# Histories from other systems.
history-fault = { $place }: { $why }
history-syntax = line { $line }, column { $column }: { $why }
history-empty = the history has no operations of clients
history-too-many = the history has more than { $max } operations. Split it
history-bad-gzip = this compressed file is damaged, or has more than { $mb } MB after unpacking. Unpack it yourself
history-no-model = model: is missing. Add "model": "register", "kv", "counter" or "lock", or use --model
history-other-model = model: the file says "{ $named }", but the command says --model { $wanted }. Leave one out
history-backwards = returns before it’s called. Swap "call" and "return", or fix the clock
history-overlaps = is called before { $first } of the same client has returned. A client does one thing at a time, so give each thread its own client name
history-long-name = "{ $field }" is { $bytes } bytes long, and the limit is { $max }. Shorten it
history-unknown-op = this model has no "{ $field }" "{ $op }". Use { $known }
history-missing = has no "{ $field }". Add it
history-unwanted = "{ $field }" isn’t used by a { $op } of this model. Remove it
history-no-return = has a "result" but no "return". Add the time when it returned, or remove the result
history-no-value-read = a read that returned needs a "result": the value as text, or null if there was none
history-no-outcome = needs a "result" (true or false), because it returned
history-not-whole = "{ $field }" isn’t a 64-bit whole number, which a counter needs
history-cut = the file ends too early, or this event is longer than 1 MB. Check for a missing bracket, quote or value
history-not-edn = this isn’t valid EDN ({ $why }). Correct or remove this event
history-not-an-event = this isn’t an event. An event is a map or a vector with a value and a type: invoke, ok, fail or info
history-too-deep = this event is nested more than { $max } levels deep. Check for a missing bracket, or use a simpler value
history-still-running = process { $process } invokes an operation before its last one has ended. Add the missing ok, fail or info
history-not-invoked = process { $process } ends an operation that it hasn’t invoked. Add the invoke, or remove this event
history-not-a-pair = the value of a cas has to be [old new], or [key [old new]] if every operation has a key
history-transactions = this is a transaction, but this check is for single operations. Use “quorum serializable” for transactions
history-not-a-transaction = a transaction needs a list of reads and writes as its value, such as [["r", "x", 1], ["w", "y", 2]] or [["append", "x", 3]]
history-repeated-write = it writes the same value to the same key as { $first }. Give each write its own value, so that a read tells which one it saw
history-strict = Strictly serializable: one order explains all reads, and it agrees with real time.
history-not-strict = Serializable, but not strictly. { $anomaly }.
history-not-serializable = Not serializable. { $anomaly }.
history-maybe-serializable = Not strictly serializable. { $anomaly }.
history-undecided = Undecided. The check ran out of steps, or there are more than { $max } transactions.
history-out-of-steps = Undecided. The reads show no cycle, but the search for an order of the writes ran out of steps.
history-broken = Not linearizable. No valid order is left once this operation returns: { $call }
history-title = Operations in { $file }
history-none = Drop a history on this page: Jepsen’s history.edn, history.txt or JSON, or a list of operations. Nothing is uploaded.
history-check = Check a history
history-about = Each client has a lane, and each bar lasts from a call to its return. The numbers give the longest valid order. A long history is only shown in part.
history-key = These operations use the key “{ $key }”.
history-rank = number { $n } in the valid order

# A class's files.
hand-in-other-file = { $why } Ask the student for the file from “Hand in”.
hand-in-is-code = This is JavaScript code. Ask the student for the file from “Hand in”, which contains their code.
hand-in-is-lesson = This is a copy of a lesson, not a student’s work. Ask the student for the file from “Hand in”.
hand-in-is-run = This is a single saved run. Ask the student for the file from “Hand in”.
hand-in-no-link-found = This file has no submission, and no link to one. Ask the student for the file from “Hand in”.
hand-in-bad-zip = This zip file is damaged or encrypted, or it uses an unusual compression. Download it again, or unpack it yourself.
hand-in-deep-zip = This zip file is inside three others. Unpack it yourself.
hand-in-too-many = There are more than { $files } files, or more than { $mb } MB after unpacking. Grade them in parts.
hand-in-other-student = This file has the name “{ $name }”, but it was uploaded by { $uploader }. Hand in your own work, under the name that you have in Gradescope. If your name is in another script there, also enter your Gradescope email under “Hand in”.
hand-in-student = Student ID or email (optional)
hand-in-code-solved = solved, with your code
hand-in-code-changed = solved, with the code that passed and your later changes
hand-in-code-open = not passed yet, with the code in your editor
file-is-code = { $file } is JavaScript code. To use it in a lab, open the lab and choose the file in the editor’s menu.
challenge-about-variation = { $n ->
    [one] The link opens this step with your score, one move. Your friend’s name picks their puzzle, so it can differ from yours.
   *[other] The link opens this step with your score, { $n } moves. Your friend’s name picks their puzzle, so it can differ from yours.
}
grades-student-id = Student ID or email
grades-other-files = The best of this student’s files counts. The others: { $files }.
grades-same-id = Another submission has the same ID, “{ $id }”.
grades-other-uploader = This file has the name “{ $name }”, but it was uploaded by { $uploader }, so it earns nothing. If both are the same student, enter its points yourself: { $points }.
roster-about = Add the gradebook from Canvas or Moodle as a CSV file, so that each grade reaches the right student.
roster-loaded = Students in { $file }: { $n }.
roster-choose = Assignment in Canvas
roster-choose-later = Choose during the import
roster-several = { $files } could each be the roster. Add only one of them.
roster-spreadsheet = This is a spreadsheet, but the roster has to be a CSV file. Export or save it as CSV in UTF-8.
roster-too-large = The roster is too large. It can have { $mb } MB and { $rows } rows. Remove the columns with grades, or export one section at a time.
roster-open-quote = Line { $line } has a quotation mark that’s never closed. Remove it, or export the roster again.
file-misnamed = { $wanted } is missing, but there’s a file called “{ $found }”. Rename that file to { $wanted }.
roster-no-columns = The first rows have no titles for a name and an ID. Export the gradebook from Canvas or Moodle, or call two columns “Name” and “Student ID”.
roster-no-id = The roster has the columns { $found }, but none of them is a known title for an ID. Call that column “{ $title }”.
roster-no-name = The roster has the columns { $found }, but none of them is a known title for a name. Call that column “{ $title }”.
roster-empty = The roster has no students below its titles. Export it again, with all groups or sections.
roster-no-assignments = The roster has no assignments. Export the gradebook from Canvas after you’ve published the assignment.
roster-assignment = “{ $name }” has to be part of exactly one assignment’s title. Choose from { $known }.
import-left-out = These submissions aren’t in the file to import:
import-not-graded = This file has no grade. Its notes say why.
import-twice = Another submission leads to the same account. Check both, and enter the grades yourself.
import-unknown = No student in the roster is clearly “{ $name }”. Check the roster, or enter the grade yourself.
import-other-id = The name is “{ $name }”, but the ID “{ $id }” belongs to { $owner }. Enter the grade yourself.
import-no-key = The roster has no usable ID that only { $name } has. Correct the roster, or enter the grade yourself.
import-no-id = The student entered no ID, and Moodle needs one. Add the roster.
import-other-kind = “{ $id }” isn’t the kind of ID that most students entered, and Moodle only reads one kind. Add the roster.
import-absent = No submission was matched to { $names }.
import-anonymous = No file has its uploader’s name, as with groups or anonymous grading. So a classmate’s file isn’t detected.
import-map = In Moodle, map from “SIS User ID” to the field that the roster calls “{ $column }”.
import-scaled = The points are scaled to the maximum of “{ $title }”, which is { $points }.
import-unscaled = The points aren’t scaled, because “{ $title }” or the lesson has no maximum.
import-no-assignment = Canvas will ask which assignment this is, and the points aren’t scaled. To avoid that, add its gradebook and choose the assignment.
import-unchecked = Students typed these IDs themselves, and Moodle refuses the whole file if one is wrong. Add the roster to check them.
import-lost-zeros = The roster’s IDs seem to have lost their leading zeros: it has “{ $id }”, but the student typed “{ $typed }”. Moodle would refuse the file. Export the roster again, and don’t save it in a spreadsheet.
import-only-names = There’s no ID for { $names }. Canvas then goes by the name, but don’t import this file into Moodle. Add the roster first.
grades-same-code = { $step }: { $n } students have handed in this same code.
grades-solution = { $step }: The student looked at the solution (self-reported).
grades-progress = Graded { $n } of { $of } files…
grades-ungraded = Files that couldn’t be graded: { $n }.
grades-import = Download for Canvas or Moodle
grades-watch = Watch the run
grades-later-code = The student changed the code after it had passed. The better version counts.
history-running = Checking the history…
history-unknown-format = this isn’t a history. From a Jepsen test, use history.edn or history.txt
history-other-key = this operation’s ok has another key than its invoke. Correct one of them
history-other-value = this write’s ok has another value than its invoke, so it’s unclear what was written. Correct one of them
history-other-workload = this is the “{ $name }” workload, which isn’t supported. Use its own checker in Jepsen or Maelstrom
history-single-operations = these are single operations, but this check is for transactions. Use “quorum linearizable”
history-no-process = it’s unclear when this operation began. Give it an invoke, and give each event a process
history-mixed-key = the key { $key } gets both “w” and “append”. Use one key for a register, and another for a list
history-empty-file = the file is empty. Check whether the test stopped before it wrote its history
history-nothing-committed = nothing committed as far as any client knows, so this history says nothing about isolation. Check why the transactions failed
history-nothing-succeeded = no operation succeeded, so this history says nothing about consistency. Check why the clients got no answers
history-unknown-start = the first value is unknown: nothing is written, and the first read returns { $value }. If that was the value at the start, name it with --initial on the command line
history-versioned = { $call } (version { $version })
history-serializable = Serializable: one order explains all reads.
isolation-title = Which isolation levels allow this history?
isolation-strictly-serializable = Strict serializability
isolation-strictly-serializable-rule = One order explains all reads, and agrees with real time.
isolation-serializable = Serializability
isolation-serializable-rule = One order explains all reads.
isolation-snapshot-isolation = Snapshot isolation
isolation-snapshot-isolation-rule = Transactions read snapshots, and concurrent ones write different keys.
isolation-read-committed = Read committed
isolation-read-committed-rule = Transactions only read and overwrite committed values.
isolation-no = No
isolation-unknown-starts = Unknown: the file doesn’t say when each transaction began
cycle-about = Each transaction has to come before the next one, and the last one before the first. No order can do that.
cycle-ww = Earlier write (ww)
cycle-wr = Write that was read (wr)
cycle-rw = Missed write (rw)
cycle-real-time = Real time
anomaly-with-code = { $name } ({ $code })
anomaly-assumed = { $steps }. The history doesn’t show the order of all these writes, but every other order has a cycle too
anomaly-duplicate-item = Duplicate item
anomaly-incompatible-order = Incompatible orders
anomaly-missing-item = Missing or misplaced item
anomaly-write-cycle = Write cycle
anomaly-nonadjacent = Conflicting snapshots
transaction-r = { $who } read { $value } from key { $key }
transaction-w = { $who } wrote { $value } to key { $key }
transaction-append = { $who } appended { $value } to key { $key }
dependency-missed = { $first }, and didn’t see that { $second }
dependency-before = { $first } before { $second }
bad-read-garbage = { $read }, but no transaction wrote { $value } there
bad-read-duplicate = { $read }, so it saw { $value } twice
bad-read-order = { $other }, but { $read }, so they saw different orders
bad-read-missing = { $read }, but { $other } before it appended { $value }
bad-read-aborted = { $read }, but { $other } and then failed
bad-read-intermediate = { $read }, but { $other } after { $value }, in the same transaction
bad-read-future = { $read }, and only later { $other }
bad-read-own = { $other }, but then { $read }
grades-other-names = These files have different names in them: { $names }.

## Levels

level-no-verb = “{ $verb }” isn’t a verb of the board. Use one of { $known }.
level-no-node = “{ $node }” isn’t in this cluster, which has { $known }. Correct the name, or add nodes in `cluster`.
level-no-request = A request needs a client and what it asks for. Write it like “request c1 { $sample }”.
level-verb-is-move = “{ $verb }” names a move, but a level only lists verbs. Write the verb alone, or with one node: “crash n3”.
level-no-letter = “{ $letter }” isn’t a kind of letter in this protocol. Use one of { $known }.
level-no-move = “{ $label }” isn’t possible at this point. Correct it, or move it to where it is. { $count ->
        [0] No letter is waiting.
       *[other] The waiting letters are { $letters }.
    }
level-too-large = The search has stopped after { $max } positions, so nothing is proved. Start later, give the verbs smaller budgets, limit them to single nodes (“timeout n3”), or end lost attempts with `misses`.
level-already-won = The goal is already true when the level starts. Remove moves from `start`, or change the goal.
level-other-par = The fewest moves that win are { $way }. Set `par` to { $par }, or change the level.
level-impossible = This level can’t be won: the search has seen all { $states } positions. Set `par` to null, or allow more moves.
level-nothing-to-repair = This level can’t be won, so there’s nothing to repair. Remove `repair`.
level-no-blocker = Learners have to point at the server that stops them, but the level can’t even be won if one server loses its disk (or restarts, with `is-down`). Allow the moves that the attack would need, or change `blocker`.
level-no-option = The sheet has no option “{ $id }”. Add it to the `sheet` step, or use one of these: { $known }.
level-other-rule = “{ $id }” isn’t an option of the rule “{ $rule }”. A repair fills in one blank, so choose options of that rule.
level-no-step = The lesson has no step “{ $id }”. Use the ID of one of its steps.
level-early-option = “{ $id }” is the right option on the whole sheet, so it has to be offered there. Remove `early`.
level-option-survives = The gremlin finds no attack on “{ $id }”. Add a position in which it fails to its repair’s `attacks`, or remove the option.
level-option-falls = The right rules fall to the gremlin’s attack: { $way }. Change the rules, or the position in which it attacks.
level-other-answers = Only the right answer may be possible, but { $count ->
        [0] none of the answers can happen
       *[other] the search reaches { $answers }
    }. Change `right`, the answers or the verbs.
level-second-sheet = A game has only one sheet. Move these rules into the first one.
level-mixed = A lesson with levels can only have `level`, `sheet`, `tour` and `exam` steps. Move this step into another lesson.
level-needs-board = This lesson is a game, which is played on the board and has no runs of its own. Open it without a recording.
level-no-board = The protocol “{ $id }” has no board yet. The guide to levels lists the protocols that have one, such as paxos and raft.
grade-no-move = Move { $number } (“{ $label }”) isn’t possible in this level.
grade-not-won = The moves don’t reach the level’s goal.
level-other-reasons = With exactly one of these options, the level has to become winnable, but that’s true of { $count }. Change `reasons`.
grade-wrong-call = The first answer was “It can’t be done”, but the level can be won, or the reason was wrong.
board-run-damaged = This run is damaged: { $why } Ask for its link or its file again.
board-run-format = This run has format { $format }, which this version of the site can’t read. Reload the page to update the site.
board-run-too-large = This run is too large. A run can have at most { $max } moves.
