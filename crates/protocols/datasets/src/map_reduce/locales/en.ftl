# MapReduce.
map-reduce = MapReduce
map-reduce-try-1 = Tell c1 to send “count”, followed by a text of your own. The result is in the Counts view.
map-reduce-try-2 = Crash a worker after it has finished a map. Which of the master’s boxes empties again?
map-reduce-try-3 = Slow a worker down, with and without backup tasks. How long does a job take?
map-reduce-mutant-order-dependent-split = a map deals its words to the reduces in turn, and their order differs between workers
map-reduce-mutant-output-named-by-attempt = each attempt publishes its output under its own name
map-reduce-mutant-delete-then-rename = an earlier attempt’s file is deleted before the rename
map-reduce-mutant-keeps-dead-maps = the master never repeats a finished map
map-reduce-mutant-counts-completions = the master counts a reduce and its backup as two finished tasks
map-reduce-mutant-retries-same-worker = the master keeps giving a task to the worker on which it has just failed
map-reduce-mutant-writes-in-place = attempts write straight into the final file, so a backup can leave half of it
map-reduce-setting-maps = Map tasks
map-reduce-setting-reduces = Reduce tasks
map-reduce-setting-backups = Backup tasks
map-reduce-setting-pieces = Input and output in two pieces
map-reduce-setting-random-lengths = Tasks take random times
map-reduce-same-as-sequential = The counts are right
map-reduce-all-right = each job’s output was that of a plain loop
map-reduce-miscounted = the job has counted { $counted } for “{ $word }”, but the text has { $real }
map-reduce-whole-files = Published files stay
map-reduce-all-stayed = each published file is still there
map-reduce-file-gone = { $task }’s output was published, but it’s gone
map-reduce-job-finishes = Every job finishes
map-reduce-waiting = clients that wait for a job: { $count }
map-reduce-limit-single-nodes = The master and the file system are single nodes here, so each has to be reachable, and has to keep its disk.
map-reduce-limit-last-worker = At least one worker has to reach both.
map-reduce-look-submit = Submit
map-reduce-look-finished = Finished
map-reduce-look-assign = Assign
map-reduce-look-done = Done
map-reduce-look-failed = Failed
map-reduce-look-fetch = Fetch
map-reduce-look-rows = Rows
map-reduce-look-write-temp = WriteTemp
map-reduce-look-rename = Rename
map-reduce-look-renamed = Renamed
map-reduce-look-heartbeat = Heartbeat
map-reduce-look-read = Read
map-reduce-look-output = Output
map-reduce-look-slow = Slow
map-reduce-look-input = Input
map-reduce-look-append-temp = AppendTemp
map-reduce-group-clients = Clients
map-reduce-group-master = Master
map-reduce-group-store = Files
map-reduce-group-workers = Workers
map-reduce-view-counts = Counts
map-reduce-view-counts-about = The output of each client’s last job.
map-reduce-board-words = Words
map-reduce-rows = { $rows }
map-reduce-idle = idle
map-reduce-waits = waits
map-reduce-left = { $left } to do
map-reduce-files = { $count ->
    [0] no files
    [one] 1 file
   *[other] { $count } files
}
map-reduce-runs = runs { $task }
map-reduce-fetches = fetches for { $task }
map-reduce-slow = slow
map-reduce-view-picture-about = The master lists the open tasks. A map’s output stays on its worker, with one share for each reduce.
map-reduce-picture-map = map { $number }
map-reduce-picture-reduce = reduce { $number }
map-reduce-picture-runs = running
map-reduce-picture-again = output lost
map-reduce-slow-down = Slow down
map-reduce-slows-down = { $node } becomes ten times slower
map-reduce-no-such-worker = { $node } can’t slow down { $worker }, which isn’t a worker
map-reduce-starts-job = { $node } starts a job with { $maps ->
    [one] 1 map
   *[other] { $maps } maps
} and { $reduces ->
    [one] 1 reduce
   *[other] { $reduces } reduces
}
map-reduce-assigns = { $node } gives { $task } to { $worker }
map-reduce-backs-up = { $task } is late, so { $node } gives it to { $worker } too
map-reduce-has-mapped = { $node } has finished { $task }, and keeps its output
map-reduce-is-done = { $node } marks { $task } as done
map-reduce-already-done = { $node } hears a second time that { $task } is done
map-reduce-cannot-fetch = { $node } can’t get { $map }’s output from { $source }
map-reduce-cannot-publish = { $node } can’t reach the file system
map-reduce-gives-up = { $node } gives up on { $worker }
map-reduce-avoids = { $worker } keeps failing, so { $node } prefers other workers
map-reduce-loses-output = { $node } has to repeat { $tasks }, because that output is out of reach
map-reduce-publishes = { $node } publishes { $task }’s output
map-reduce-replaces = { $node } replaces { $task }’s output with another attempt’s
map-reduce-ends-job = { $node } reports that the job has succeeded
map-reduce-has-counts = { $node } reads the result. Words: { $words }, different ones: { $different }
