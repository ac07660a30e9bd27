# The English text that every page has. ../src/lib.rs describes the subset of Fluent that can be used here.

# How numbers, times and lists are written.
number-group = ,
number-point = .
number-minus = −
unit-seconds = { $n } s
unit-milliseconds = { $n } ms
list-between = { ", " }
list-last = { " and " }
plain-number = { $n }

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
part-loading = Loading…
part-again = Try again
lessons-loading = Loading the lessons…
lesson-finished = finished
forget-of = Reset progress in “{ $title }”
forgotten = Your progress has been reset.
undo = Undo
undo-of = Undo: restore your progress in “{ $title }”
sandbox-about = Build your own cluster and break it any way you like. If you go back and change something, the original run is kept, so you can compare the two runs.
instructors = For instructors
instructors-about = To present a lesson or to assign it, open it and choose “Teach” in its ⋯ menu. You can also write your own lessons, without installing anything.
instructors-guide = Read the guide
foot = Runs entirely in your browser. Your progress stays on this device.
offline-partial = Lessons you’ve opened work offline.
offline-download = Download the rest
offline-downloading = Downloading…
offline-failed = The download failed. Check your connection and try again.
offline-complete = All lessons work offline.
update-ready = A new version is available.
update-reload = Reload

# Sharing and files
share = Share
open-file = Choose files…
drop-here = Drop a recording, a lesson or submissions here
file-opened = Opened { $file }.
file-no-words = { $file } is missing. Choose lesson.json and en.md together, or drop the whole lesson folder.
link-old-browser = This browser can’t create or open links to runs. Use a current version of Firefox, Chrome, Edge or Safari, or share the run as a file.
link-none = This run is too long for a link. Download the recording instead: anyone can open it on this site.
shared-lost = The shared run couldn’t be opened
shared-sandbox = Open the sandbox instead
shared-lesson = Open the lesson instead

# Manual mode
details = Details
network = Network
settings = Settings

# The sandbox
sandbox = Sandbox
setup = Setup
protocol = Protocol
servers = Servers
clients = Clients
variant = Variant
cluster-replaced = Your previous run has been replaced.
cluster-undo = Undo: go back to the previous run

# Transport
transport = Playback
play = Play
pause = Pause
seed = seed

# Views and timeline
views = Views
view-picture = Picture
picture-value = { $value }
picture-final = final
picture-wrong = wrong
picture-more = { $n } more
picture-stored = { $key } = { $value }
picture-outdated = outdated
picture-lost = { $more ->
    [0] erased
   *[other] erased, with { $more } more
}
picture-before = before: { $words }
picture-decided = decided
timeline = Timeline
trunk = original run

# Progress, stored on this device
progress-damaged = Your saved progress in this lesson can’t be read, because { $why }. You’ll start from the beginning, but the old data stays in your browser’s storage.
progress-not-kept = Your progress can’t be saved, because your browser’s storage is blocked or full. You can continue, but your progress will be lost when you close this tab.
progress-export = Export progress
progress-import = Import progress…
progress-file-added = The file’s progress, code, drafts and runs were added to this browser. If a draft or a run was already here in another version, you now have both.
progress-file-versions = Everything in the file was added. A lab now has several versions of your code. To see them, choose “More” in that lab, and then “Switch to your other version”.
progress-file-not-stored = Some of your progress couldn’t be imported, because your browser’s storage is blocked or full. Keep the file.
start-over = Start over
start-over-title = Start “{ $title }” over?
start-over-words = This deletes your progress in this lesson, any work that you haven’t handed in, and the current run with all its branches. You can’t undo this.
start-over-lab = This deletes your progress in this lab and your test results. Your code stays, but you have to test it again before you hand it in.
keep-progress = Keep my progress

# Around the lesson
step-of = step { $step } of { $of }

# Stage: nodes, messages, links
stage-clock-jump = clock { $ms } ms

note = Note
task-finished = You finished “{ $title }”
task-what-next = What’s next
task-next-lesson = Next lesson: “{ $title }”
task-next-other = Or go on to “{ $title }”
task-sandbox = Break your own cluster
task-lessons = All lessons

# Searching every order of events for a run that breaks a property.
search-allowed = Allowed: { $faults }.
search-from = Starting point
search-asked = Client requests: { $requests }.

# The glossary
glossary = Glossary
glossary-open = Show in the glossary

## Handing in

hand-in = Hand in
hand-in-name = Your name
name-about-problems = Your name chooses your problems, and stays on this device until you hand in your work. For a course, enter the name that your instructor knows you by. To just try them, enter any word.
syllabus = Syllabus
systems-index = Index of systems
name-about = Some tasks in this lesson differ from student to student. Enter the name that your instructor knows you by. Your name stays on this device until you hand in your work.
name-about-id = Your student ID picks your problems, and your instructor checks it against the class list. Only enter an email instead if your instructor says so. Both fields stay on this device until you hand in your work.
name-about-assignment = Enter your name and your student ID, as your course has them. They stay on this device until you hand in your work.
hand-in-id = Student ID
name-about-draft = In this lesson, each student gets their own random seed, based on their name. Enter a name to open the lesson.
name-begin = Start the lesson

## For instructors

teach = Teach
teach-too-large = This lesson is larger than 256 KB (including its text), so it doesn’t fit into a link or a single file. Split the lesson, or host it on your own site.
editor-write = Write a lesson
teach-no-worker = The tool that checks and grades lessons didn’t load or stopped working. Check your connection and try again.
check-lesson = Check this lesson
check-draft = Your draft
check-all = Show all problems
file-too-many = These files couldn’t be read. Try again, with at most 50,000 files and 500 MB at a time.
lesson-bad-link = Part of the link is missing or was changed. Ask the sender for the lesson as a file, and drop it on this page.
lecture-exit = End the lecture
embed-exit = Open in a new tab
grades-title = Grade submissions
grades-confirm = { $file } is a lesson. Before you use it for grading, make sure that it’s your own copy, not a student’s.
grades-use-lesson = Grade with this lesson
grades-link = link
grades-unreadable = { $file }: { $why }
print = Print
print-no-key = This copy of the lesson is for students, so it has no answer key.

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

## Puzzles, fixes, medals, incidents and the map

today = For today
today-welcome = Welcome back
today-mistakes = { $count ->
    [one] A mistake is back
   *[other] { $count } mistakes are back
}
today-mistakes-about = Try again in a new position, from “{ $title }”.
today-route-about = { $count } portions of about 20 minutes
today-route-day = Day { $day } of { $days }
today-route-done = You’ve finished this route.
today-puzzle = Puzzle of the day
today-puzzle-about = The same for everybody
map-path = Start here
map-path-about = A few short lessons. You don’t need to know anything yet.
map-invent = Invent it yourself
map-invent-about = In each game, you break the obvious solution and repair it, until you’ve built the real system. You don’t need to know anything yet.
map-levels = { $all ->
    [one] { $done } of one level
   *[other] { $done } of { $all } levels
}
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
map-minutes = { $game ->
    [1] Game · { $n } min
   *[other] { $n } min
}
stakes = What’s at stake
moves = Your moves
rules = Rules
chapters = How it works
chapter-read = How it works: { $protocol }
medal-solved = Solved
medal-gold = Solved with the fewest moves

# Editions
edition-earlier = This is an earlier edition of the lesson.
edition-open-new = Open the next edition
edition-new = This lesson has changed since you worked on it.
edition-open-earlier = Open your earlier work
task-menu = More options

site-search = Search
by-hand = manual action
runs-missing = This browser has no run with that address. To open a run on another device, use its link under “Share”.
incident-replay = Replay of a real incident
incident-based = Based on a real incident
incident-source = Read the report
storage-frame = In a frame, this browser deletes your work when it quits.
storage-save = Download a copy
storage-tab = Open in a tab
storage-week = This browser deletes your work if you don’t come back for a week.
hand-in-ending = Hand in your work

## The glossary

glossary-loading = Loading the glossary…
glossary-lost = The glossary couldn’t be loaded.
glossary-none = No term matches “{ $text }”.
glossary-about = Every term from the lessons, plus a few others, each explained in one sentence.
glossary-search = Search the glossary
glossary-count = { $n ->
    [one] one term
   *[other] { $n } terms
}
glossary-lessons = Lessons
glossary-source = Source
glossary-broken = lessons/glossary/{ $file }: { $why }

## Handing in

hand-in-about = If this lesson is an assignment, download the file and send it to your instructor. This site doesn’t send it for you. The file contains your name, your answers, the hints and solutions that you opened, your runs, and your code.
hand-in-name-fixed = Your tasks are based on this name. To change the name, start the lesson over.
hand-in-id-fixed = Your problems are based on this ID. To change it, start the assignment over.
hand-in-about-assignment = Download the file, and send it to your instructor. This site doesn’t send it for you. If you hand in several files, the last one counts.
hand-in-no-rule = { $answer }, but no rule yet
hand-in-download = Download the file
hand-in-link = Or send this link instead
hand-in-no-link = Your work is too large for a link, so send the file.
hand-in-unsaved = Your browser couldn’t save your work. Download it before you leave this page.
hand-in-right = first answer was right
hand-in-wrong = first answer was wrong
hand-in-answered = answered
hand-in-solved = solved, with your run
hand-in-done = done
hand-in-open = not done yet
hand-in-solve-again = no valid run: restart this step and solve it again
assign-points = { $n ->
    [one] It’s worth 1 point
   *[other] It’s worth { $n } points
}
assign-point = 1 point
assign-point-own = own problem: 1 point
assign-point-own-and-rule = own problem: 1 point, and 1 for the rule
assign-rules-condition = { $of ->
    [one] Rules can be copied, so they only earn points once the level that’s marked “own problem” is won.
   *[other] Rules can be copied, so they only earn points once { $n } of the { $of } levels that are marked “own problem” are solved.
}
assign-point-and-rule = 1 point for the win, 1 for the rule
assign-rule = 1 point for the rule
assign-no-point = no points
hand-in-student = Student ID or email (optional)
hand-in-code-solved = solved, with your code
hand-in-code-changed = solved, with the code that passed and your later changes
hand-in-code-open = not passed yet, with the code in your editor

## A route, day by day

route-about = { $count } portions of about 20 minutes, in { $days } days. Once you’ve started, each lesson leads to the next one on this route.
route-day = Day { $day }
route-steps = steps { $first } to { $last }
route-minutes = { $count } min
route-go = Day { $day }: play “{ $title }”
route-leave = Leave this route

## Copying and saving

share-drawing = Drawing…
share-picture-failed = The picture couldn’t be made. Check your connection, and try again.
print-back = Back to the lesson
share-copy = Copy
share-copied = Copied.
share-by-hand = Your browser blocked copying. The text is selected, so you can copy it with your keyboard.
share-long = This link is { $n } characters long. Some apps cut off links after { $safe } characters, so it’s safer to send the file below.
copy-named = Copy: { $what }
