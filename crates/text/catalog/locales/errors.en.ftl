# What's wrong with a lesson, a link, a translation or saved progress.

problem-lesson = This lesson can’t be opened. There’s an error in { $why }.
problem-lesson-id = This lesson can’t be opened. In lessons/{ $folder }/lesson.json, “id” is “{ $id }”, but it has to match the folder name. Change it to “{ $folder }”, or rename the folder.
problem-engine = The engine for this protocol couldn’t be loaded. Check your connection and reload the page.
problem-refused = That isn’t possible right now: { $why }.
problem-script = The lesson can’t continue from here: { $why }. Restart this step to try again.
problem-recording = This recording can’t be opened. { $why }

problem-link = This link can’t be opened. { $why }

link-too-long = The link is too long: it has { $length } characters after the last slash, and the limit is { $max }. Ask the sender for the run as a file.
link-empty = The link doesn’t contain a run. Ask the sender for the link again.
link-version = The link uses format “{ $found }”, but this version of the page only reads format “{ $reads }”. Reload the page to get the latest version. If that doesn’t help, ask the sender for the link again.
link-character = The link contains an invalid character: “{ $found }” at position { $at } after the last slash. Ask the sender for the link again.
link-cut = The end of the link is missing. Some apps cut off long links, so ask the sender for the run as a file.
link-damaged = Part of the link is missing or was changed. Ask the sender for the link again, or for the run as a file.
link-bomb = The run in this link is too large: it’s more than { $max } bytes long. Ask the sender for a shorter run.

# Errors in a lesson's text: the line, then the reason.
prose-problem = line { $line }: { $why }
prose-no-title = the lesson has no title. Start the file with “# Title”
prose-second-title = the lesson already has a title. Use “# ” only once, and start each step with “## step-id”
prose-bad-step = “{ $name }” isn’t a valid step ID. Use the step’s ID from lesson.json, for example “## first-step”
prose-second-section = there’s already a “## { $name }” section. Merge the two, or rename one
prose-no-section-title = section “## { $name }” has no title. Add “### Title” below it
prose-second-section-title = section “## { $name }” already has a title. Use bold text instead of a second “### ” heading
prose-outside = “{ $name }” comes before the first step. Move it below a “## step-id” heading
prose-unknown-part = “#### { $name }” isn’t a valid heading. Use Goal, Question, Button, Hint, Hint (id), Note (id), Miss (id), Names, Moments, Incident, Rule or Then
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
index-empty-track = the track has no lessons. Add one, or remove the track
index-replaced-circle = these lessons replace each other ({ $way }). Remove the entry of the one that stays
index-unknown = “{ $id }” isn’t listed in index.json. Correct the ID, or remove it from “requires”
index-circle = these lessons have a circular dependency ({ $way }). To break it, delete one of them from a “requires” list
index-behind = this lesson requires “{ $id }”, which comes later in index.json. Move “{ $id }” before this lesson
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
json-moves = there are { $n } moves, and the limit is { $max }. Use fewer
json-span = “run-for-ms” is { $ms }, but it can be at most { $max } (one minute)
json-twice = “{ $id }” appears twice. Change or remove one
json-second-field = this object can only have one field, but it also has “{ $name }”. Remove that field, or put it into an object of its own
json-no-id = “{ $id }” isn’t a valid ID. Use 1 to 48 lowercase letters, digits and hyphens
json-deep = the condition is nested more than { $max } levels deep. Simplify it
json-values = the condition has { $n } values, and the limit is { $max }. Simplify it
json-property = “{ $id }” isn’t a safety property. Choose from { $known }
json-protocol = there’s no protocol called “{ $id }”. Choose from { $known }
json-no-event = “{ $text }” doesn’t start with an event name. Choose from { $events }
json-no-kind = this protocol has no message called “{ $kind }”. Choose from { $kinds }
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

# Errors in the saved progress of a lesson: a reason within a sentence.
kept-no-json = there’s an error at character { $column }: { $why }
kept-too-long = the saved data is too large: it’s { $bytes } bytes long, and the limit is { $most }
kept-too-many = the saved data lists too many steps. There are { $steps }, and the limit is { $most }
kept-no-id = “{ $id }” isn’t a valid step ID
kept-format = the saved data uses format { $format }, but this version of Quorum Lab only reads formats up to { $known }
kept-numbers = the numbers in the saved data don’t add up. They say that { $done } of { $of } steps are done, and that step { $step } (counting from 0) is open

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

## Puzzles, fixes, stakes and editions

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
prose-bad-moment = write each moment on its own line: a move on a letter or a node, as in “- (drop n1>c1 ticket)” or “- (crash n1)”, and then a caption of up to { $max } characters
prose-bad-name = write each name on its own line, as in “- (c1) Ada”. A name can have { $max } characters, and a node’s name { $node }
prose-missing-name = “{ $name }” has no name. Add “- ({ $name }) Its name” below “#### Names”
prose-incident = an incident needs both “incident” in lesson.json and “#### Incident” in its section. Add the missing one
prose-unknown-miss = step “{ $step }” has no miss “{ $name }” in lesson.json. Add it to “misses”, or remove this text
json-turn-start = a “turn” step needs a “start”. Use [] for the start of a new run
json-turn-right = one of the answers has to be “right”
json-turn-graded = students can read the IDs of listed answers, so this step can’t be graded. Leave out “answers” or “graded”

# Files that aren't text.
saved-pdf = This is a PDF file, but a text file is needed.
saved-zip = This is a zip file or an office document, but a text file is needed.
saved-rich-text = This file was saved as rich text. Save it as plain text.
saved-binary = This is a picture or another binary file, but a text file is needed. If it’s text, save it as UTF-8.
saved-encoding = Line { $line } has a damaged character. Correct it, and save the file as UTF-8, which Excel calls “CSV UTF-8”.
saved-not-utf8 = This file isn’t in UTF-8. Save it as UTF-8, which Excel calls “CSV UTF-8”.

file-misnamed = { $wanted } is missing, but there’s a file called “{ $found }”. Rename that file to { $wanted }.

## Levels

level-no-verb = “{ $verb }” isn’t a verb of the board. Use one of { $known }.
level-no-node = “{ $node }” isn’t in this cluster, which has { $known }. Correct the name, or add nodes in `cluster`.
level-no-value = Nothing in this level has “{ $name }”, so a condition about it can’t come true. Spell it as in the level’s requests, or add a request that has it.
level-no-request = A request needs a client and what it asks for. Write it like “request c1 { $sample }”.
level-verb-is-move = “{ $verb }” names a move, but a level only lists verbs. Write the verb alone, or with one node: “crash n3”.
level-no-letter = “{ $letter }” isn’t a kind of letter in this protocol. Use one of { $known }.
level-no-move = “{ $label }” isn’t possible at this point. Correct it, or move it to where it is. { $count ->
        [0] No letter is waiting.
       *[other] The waiting letters are { $letters }.
    }
level-cuts-person = “{ $label }” names a person, but only a link between two servers can be cut. To keep a person from a server, drop their letters, or leave them waiting.
level-no-clock = “{ $label }” needs a clock, and this board has none. Remove the verb, or give the cluster the settings for a clock, which the guide to levels lists.
level-person-times-out = A `timeout` that names no node only applies to servers. If a person can time out too, these moves reach the goal: { $way }. Add a verb for that person, such as “timeout c1”. If you only mean servers, name each one: “timeout n1”.
level-other-points = This variation isn’t worth the same as its level. A position earns a point if it has a `par` or `reasons`, so give `reasons` to each one that can’t be won.
level-too-large = The search has stopped at its limit of { $max } positions or a few seconds, so nothing is proved. Start later, give the verbs smaller budgets instead of null, or end lost attempts with `misses`.
level-too-long = The shortest win takes { $count } moves, but an attempt can only have { $max }. Start later.
level-already-won = The goal is already true when the level starts. Remove moves from `start`, or change the goal.
level-other-par = The fewest moves that win are { $way }. Set `par` to { $par }, or change the level.
level-impossible = This level can’t be won: the search has seen all { $states } positions. Set `par` to null, or allow more moves.
level-nothing-to-repair = This level can’t be won, so there’s nothing to repair. Remove `repair`.
level-repair-not-enough = The level can still be won after this repair. Choose another rule, or make it the only weak one.
level-no-blocker = Learners have to point at the server that stops them, but the level can’t even be won if one server loses its disk (or restarts, with `is-down`). Allow the moves that the attack would need, or change `blocker`.
level-no-option = The sheet has no option “{ $id }”. Add it to the `sheet` step, or use one of these: { $known }.
level-too-many-options = The rules have { $count } options in all, but a sheet can only have { $max }. Remove some.
level-no-options = “{ $id }” has to be an option of the sheet, but this game has none. Add it to the `sheet` step, or remove it here.
level-other-rule = “{ $id }” isn’t an option of the rule “{ $rule }”. A repair fills in one blank, so choose options of that rule.
level-no-step = The lesson has no step “{ $id }”. Use the ID of one of its steps.
level-early-option = “{ $id }” is the right option on the whole sheet, so it has to be offered there. Remove `early`.
level-option-survives = The gremlin finds no attack on “{ $id }”. Add a position in which it fails to its repair’s `attacks`, or remove the option.
table-fails-sweep = the table “{ $rule }” breaks “{ $property }” in the random run with seed { $seed }. Remove it from “holds”, and add a position that refutes it
table-is-wrong = the table “{ $rule }” survives your positions, but it’s known to break this protocol or to get it stuck. Remove it from “holds”, and add a position that refutes it. The site’s game about this protocol has one
table-sweeps-too-weak = this table survives { $seeds } random runs, so those runs prove nothing about the tables in “holds”. Choose a tempting table that fails more often, or another size in “servers”
table-falls = the table “{ $rule }” falls in the position “{ $id }”: { $way }. Remove it from “holds”, or correct that position
table-survives = the gremlin finds no attack on the table “{ $rule }”, which only differs from the right one in { $cases }. Add a position to “attacks” in which such a case decides the outcome, or list the table in “holds” if it’s right
table-twice = the table “{ $rule }” is listed twice. Keep it under the option that says it in words
table-tempting-holds = this table is listed in “holds” too. Choose one that fails
table-lacks-right = there’s no table for “{ $id }”, which is the repair’s right option. Add the one that says the same
table-unreadable = “{ $text }” isn’t a table. Write one choice for each of the { $count } cases, row by row. The choices are { $choices }
table-too-large = { $cases } cases with { $choices } choices each allow more than { $max } rules, which are too many to try. Remove a row, a column or a choice. A case that you leave out follows the paper
level-option-falls = The right rules fall to the gremlin’s attack: { $way }. Change the rules, or the position in which it attacks.
level-other-answers = Only the right answer may be possible, but { $count ->
        [0] none of the answers can happen
       *[other] the search reaches { $answers }
    }. Change `right`, the answers or the verbs.
level-second-sheet = A game has only one sheet. Move these rules into the first one.
level-mixed = A lesson with levels can only have `level`, `sheet`, `tour` and `exam` steps. Move this step into another lesson.
level-needs-board = This lesson is a game, which is played on the board and has no runs of its own. Open it without a recording.
level-no-board = The protocol “{ $id }” has no board. { $id ->
        [three-phase-commit] Use two-phase-commit, and set its option three-phases to 1.
       *[other] The guide to levels lists the protocols that have one, such as paxos and raft.
    }
level-other-reasons = With exactly one of these options, the level has to become winnable, but that’s true of { $count }. Change `reasons`.

## Options and actions that a protocol refuses

label-none = “{ $label }” isn’t a valid action. Try something like “crash n1”, “drop n5>n3 Vote#18”, “cut n1|n2”, “cut n1>n2”, “isolate n3”, “fire n2 election”, “invoke c1 put x 1”, “delay n5>n3 Vote#18 50ms”
choice-servers = { $max ->
    [1] this protocol only allows one server
   *[other] this protocol allows { $min } to { $max } servers
}
choice-clients = this protocol allows { $min } to { $max } clients
choice-setting = this protocol has no setting called “{ $id }”. Choose from { $known }
choice-program = only the protocol “node” can run a program
choice-range = “{ $id }” has to be a whole number from { $min } to { $max }
choice-mutant = this protocol has no variant called “{ $id }”. Choose from { $known }
scenario-name = “{ $name }” isn’t a node or link in this cluster. Write a node like “n1”, or a link like “n1>n2”
scenario-clock = { $node }’s clock is too fast or too slow: “fast-ppm” has to be between -900000 and 1000000
scenario-latency = latency and jitter can’t be longer than an hour
scenario-script-lines = a script can have at most { $max } actions
scenario-script-span = all actions in a script have to happen within the first hour
refused-no-such-message = { $message } isn’t in transit
refused-nothing = “{ $act }” wouldn’t change anything
refused-full = this run has too many events or branches to continue. Start a new run
refused-crowded = there are too many messages in transit. Drop some, go back to an earlier event, or choose a faster network
refusal-no-such-node = { $node } isn’t part of this cluster
refusal-same-node = { $node } has no link to itself
refusal-down = { $node } is down
refusal-not-down = { $node } isn’t down
refusal-paused = { $node } is paused
refusal-not-paused = { $node } isn’t paused
refusal-reliable-client = { $node } is one of the lab’s clients, which don’t crash
refusal-not-a-client = { $node } isn’t a client, and only clients can send requests
refusal-not-in-flight = there’s no such message in transit from { $from } to { $to }
refusal-not-at-head = the link from { $from } to { $to } delivers messages in order, and another message is ahead of this one
refusal-fifo = the link from { $from } to { $to } never delivers a message twice
refusal-link-cut = the link from { $from } to { $to } is cut
refusal-not-cut = the link from { $from } to { $to } isn’t cut
refusal-not-armed = that timer isn’t running on { $node }
refusal-too-early = { $node }’s timer can’t expire this early, even with a fast clock
refusal-no-time = this search doesn’t model time
refusal-overdue = another event has to happen first
refusal-just-adjusted = { $node }’s clock has just been adjusted, and can’t be adjusted again yet
refusal-just-resumed = { $node } has just resumed, and can’t be paused again yet
refusal-beyond-end = the crash refers to more steps or unsaved writes than { $node } has. Use a smaller number
condition-down = servers down: { $down } (goal: { $needed })

## Hand-ins

hand-in-too-large = This file is larger than 1 MB, so it can’t be a submission. Ask the student to hand in their work again.
hand-in-damaged = This file isn’t a valid submission ({ $why }). Ask the student to hand in their work again.
hand-in-format = This submission uses format { $format }, which this version of Quorum Lab can’t read. Grade it on the site that the student used.
hand-in-bad-id = This file has an invalid ID for a lesson, a step or an answer. Ask the student to hand in their work again.
