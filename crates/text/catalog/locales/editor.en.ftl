# The lesson editor.

## Starting

editor = Lesson editor
editor-how-play = Open the sandbox, and choose a protocol and a buggy variant. Break it by hand, or let the search find a run.
editor-how-capture = Click Teach, and then “Make this a puzzle”.
editor-how-write = Write the text, add a fix and a question, and send the link to your students.
editor-how-copy = Or start from any lesson or game: open it, and click Teach and “Edit a copy”.
editor-capture = Make this a puzzle
editor-capture-about = Learners get the same cluster, and have to cause what you caused. Next, you choose the start, the goal and the allowed moves.
editor-capture-new = Start a new lesson
editor-capture-add = Add it to “{ $title }”
editor-capture-code = A run of your own code can’t become a puzzle. Edit a copy of a lab instead.
editor-new-title = My lesson
editor-edit = Edit this lesson
editor-edit-copy = Edit a copy
editor-copy-of = Edit a copy of “{ $title }”
editor-student-copy = This is a copy for students, so it has no solutions. Open the original file instead.
editor-damaged = This draft is damaged. Drop a downloaded copy of it on the page.
editor-no-storage = This browser can’t store the draft. Allow this site to store data, or delete an old draft.
editor-drafts = Your drafts
editor-drafts-about = They’re only stored in this browser. Download the ones that you want to keep.
editor-delete = Delete
editor-deleted = You deleted “{ $title }”.

## The frame

editor-undo = Undo
editor-redo = Redo
editor-preview = Preview
editor-no-preview = The lesson can’t be shown like this
editor-assign = Assign
editor-unchecked = The check hasn’t passed yet. Close this, and look below the form.
editor-folder = For a text editor: save these files in a folder called { $id }
editor-embed-step = HTML for this step alone
editor-language = Language of these texts
editor-working = Working it out…
editor-checking = Checking the lesson…
editor-works = Saved. Every step works.
editor-not-saved = This browser can’t store your changes. Click Assign, and download the lesson.
editor-in-step = Step { $n }:
editor-empty-answer = An answer has no text yet.

## Steps

editor-steps = Steps
editor-lesson = Title, names and stakes
editor-up = Move up
editor-down = Move down
editor-duplicate = Make a copy
editor-remove = Remove
editor-add = Add a step
editor-choose = Choose…
editor-another-run = Play another run
editor-kind-reach = Puzzle
editor-kind-fix = Fix
editor-kind-quiz = Question
editor-kind-predict = Prediction
editor-kind-turn = Your turn
editor-kind-do = Demonstration
editor-kind-watch = Watch
editor-kind-hunt = Search
editor-kind-write = Code
editor-level-position = Make another level from this position
editor-level-par = The fewest moves that win: { $count }.
editor-level-impossible = It can’t be won.
editor-repair = After the win, the learner repairs this rule
editor-open = Play or present
editor-add-level = Add a level from the sandbox
editor-kind-exam = Exam question
editor-kind-tour = Tour
editor-kind-sheet = All rules
editor-kind-level = Level
editor-add-fix = Fix: choose what stops the attack
editor-add-quiz = Question: choose the right answer
editor-add-predict = Prediction: guess how this run ends
editor-add-reach = Puzzle: another one from this run
editor-add-turn = Your turn: be one of the nodes
editor-add-do = Demonstration: a button plays this run
editor-add-watch = Watch: see what happens next
editor-add-hunt = Search: the gremlin finds the bug
editor-add-write = Code: write a server that passes the tests

## Fields

editor-title = Title
editor-text = Text
editor-summary = What it’s about, in one sentence
editor-minutes = Minutes that it takes
editor-end = The last page (optional)
editor-intro = What learners read first
editor-goal-text = The goal in your words
editor-hint = Hint (optional)
editor-then = The explanation at the end (optional)
editor-view = What the stage shows
editor-view-default = The usual view
editor-none = None
editor-as-written = As written in the lesson
editor-on = on
editor-off = off
editor-start = Where it starts
editor-start-before = Before: { $action }
editor-start-last = After the last action
editor-goal = Goal
editor-goal-break = Break this guarantee: “{ $property }”
editor-turn = The event to react to
editor-moves = Allowed moves
editor-budget = How often at most
editor-hold = Time waits for these messages
editor-hold-all = All
editor-no-waits = Time doesn’t wait in this step, so learners pause and act by themselves.
editor-buttons = Buttons
editor-add-button = Add a button
editor-contract = The service to build
editor-starter = The code that learners start from. It has to fail a test.
editor-solution = Your solution. It has to pass the tests.
editor-ways = Ways to win
editor-blind = Random moves win { $percent } % of their tries.
editor-action = { $verb }: { $what }
editor-action-request = { $client } sends “{ $request }”
editor-action-during = Crash in the middle of “{ $what }”
editor-verb-deliver = Deliver
editor-verb-drop = Drop
editor-verb-duplicate = Duplicate
editor-verb-delay = Delay
editor-verb-disconnect = Close a connection
editor-verb-invoke = Send requests
editor-verb-crash = Crash
editor-verb-restart = Restart
editor-verb-pause = Pause
editor-verb-resume = Resume
editor-verb-isolate = Isolate
editor-verb-rejoin = Reconnect
editor-verb-cut = Cut a link
editor-verb-heal = Heal a link
editor-verb-wipe = Wipe a disk
editor-verb-fire = Fire a timer
editor-verb-clock = Change a clock

## Questions

editor-question = Question
editor-answer = Answer { $n }
editor-answer-text = What learners read
editor-why = Why it’s right or wrong (optional)
editor-right = This is the right answer
editor-add-answer = Add an answer
editor-ask-predict = Will this come true? { $goal }
editor-yes = Yes
editor-no = No
editor-ask-fix = What stops your attack?
editor-fix-about = Say what each fix does in your own words, so that the right one doesn’t stand out.
editor-no-points = The grades list a student’s first answer, but it can’t be verified, so it earns no point.
editor-fix = What it changes
editor-fix-nothing = Change nothing.
editor-fix-correct = Use the correct protocol.
editor-fix-variant = Use a version in which { $bug }.
editor-fix-without = Use a version in which this changes: { $bug }.
editor-fix-setting = Set “{ $setting }” to { $value }.
editor-holds = Right: it survives the attack and a search
editor-falls = Wrong: it can still be broken

## Names and stakes

editor-names = Names
editor-names-about = Give nodes, messages and requests names from your story, such as Ada for c1.
editor-short-name = (up to { $n } letters)
editor-picture = Picture
editor-picture-of = Picture for { $id }
editor-stakes = Stakes
editor-stakes-about = A stake is something that your people care about. It’s drawn above the stage, and breaks with a guarantee.
editor-stake-n = Stake { $n }
editor-add-stake = Add a stake
editor-stake = What’s at stake
editor-stake-cases = Whether the guarantees hold
editor-stake-safe = Safe
editor-stake-lost = Lost
editor-case = Text { $n }
editor-shows = It shows
editor-style = Drawn as
editor-style-value = A value
editor-style-count = That many pictures
editor-style-list = A list
editor-picture-ballot = Ballot
editor-picture-bank = Bank
editor-picture-bolt = Bolt
editor-picture-book = Book
editor-picture-box = Box
editor-picture-cart = Cart
editor-picture-chat = Chat
editor-picture-clock = Clock
editor-picture-coin = Coin
editor-picture-crown = Crown
editor-picture-cup = Cup
editor-picture-door = Door
editor-picture-file = File
editor-picture-flask = Flask
editor-picture-gift = Gift
editor-picture-heart = Heart
editor-picture-key = Key
editor-picture-lock = Lock
editor-picture-pizza = Pizza
editor-picture-ring = Ring
editor-picture-scales = Scales
editor-picture-shop = Shop
editor-picture-sushi = Sushi
editor-picture-ticket = Ticket

## What the worker can’t do

author-no-run = Nothing has happened in this run yet. Play it, or do something on the stage.
author-no-attack = This needs a puzzle that breaks a guarantee. Choose such a step first.
author-no-move = No move is left for the learner. Choose an earlier start.
author-no-goal = The run reaches no goal after this start. Choose an earlier start, or play a longer run.
author-no-step = This run can’t become a step: { $why }. Try a shorter run.
author-no-turn = No node has a decision to make in this run. Play a longer one.
author-no-win = The puzzle can’t be won like this. Allow more moves, or undo the change.
author-no-search = No small search finds this bug. Try a run with fewer servers.
author-no-fix = One fix has to stop the attack, and a search has to break the others. That didn’t work out. Choose other fixes, or play a run with a buggy variant and fewer servers.

## The sandbox by hand, and its list of runs

runs-on-board = Start a run on the game’s board
runs-clock = Clock
runs-other-protocols = Other protocols
runs-time = Position in the run
runs-not-kept = This run isn’t saved, because your browser’s storage is full or blocked. To keep it, download it under “Share”.
runs-full = A run can have at most { $max } moves. Go back to an earlier move, or start a new run.
runs-no-game = This run belongs to the lesson “{ $id }”, which has no board on this site. Open the run on the site where it was made.
runs-classics = Classics
runs-own = Your runs
runs-own-about = This browser saves each run from your first move on.
runs-new = Start a new run
runs-open = Open
runs-export = Download this run
runs-name = The run’s name
runs-caption = Add a caption to this moment
runs-panel = Rules, moves and levels
runs-verb-let-go = Let go (all letters arrive)
level-verbs = Allowed moves, and how many in all
runs-verbs-about = Choose which moves have buttons on the board.
runs-verb-timeout = Time out
runs-verb-of = { $who }: { $action }
level-make = Make a level
level-make-about = Can this happen? Choose a goal, and the gremlin searches from the position on the board.
level-goal = Goal
level-choose-goal = Choose a goal…
level-goal-later = And later (a second goal)
level-nothing-later = None
level-goal-pair = { $first } And later: { $later }
level-add-verb = Allow another move…
level-verb-off = Remove
level-verb-any = No limit
level-searching = The gremlin is searching…
level-make-par = It can be won in { $count ->
        [one] 1 move
       *[other] { $count } moves
    }, which is the level’s par. Random play wins { $percent }% of its games.
level-make-impossible = It can’t be won: the gremlin has seen every position ({ $count }). Allow more moves or weaken a rule, or share it as a level that’s impossible. Such a level earns no point.
level-make-already = The goal is already true here. Go back to an earlier move, or choose another goal.
level-make-unknown = The search has stopped at its limit of { $max } positions or a few seconds, without an answer. Remove a move, lower a limit, or start at a later move.
level-add-solution = Add the winning moves to the run
level-goal-words = The goal, as learners read it
level-story = Story (optional)
level-link = Link to this level
level-try = Play it in a new tab
level-assign = To edit it, add a repair or assign several levels, add it to a lesson.
editor-how-level = Levels on the board are made in the sandbox by hand:
