//! Servers that only cope with a few waiting clients, requests, attempts or tame strings. A model wrote these bugs.

use quorum_javascript::Judge;
use quorum_sim::Recording;
use quorum_text::say;

use super::{ELECTION, JOB, LOCK, LOG, PARTS, PAXOS, Part, SHOP, STORE, for_each};

const WAITING: &str = "many-waiting";
const ATTEMPTS: &str = "many-attempts";
const REQUESTS: &str = "many-requests";
const CLIENTS: &str = "many-client-ids";
const STRINGS: &str = "unusual-strings";
const BUILT_IN: &str = "built-in-keys";
const TESTS: [&str; 6] = [STRINGS, BUILT_IN, WAITING, ATTEMPTS, REQUESTS, CLIENTS];

/// The limits that every lab's tests have to exceed.
const LIMITS: [u16; 5] = [3, 5, 10, 32, 64];

type Edit = (&'static str, &'static str);
/// A name, a correct solution, the test that has to fail, the edits to the solution, and the largest `LIMIT` to try.
type Bug = (&'static str, Part, &'static str, &'static [Edit], u16);

const SAVE_ID: &str = "lastId[client] = op.id;";
const REQUEST: &str = "request(client, op) {";
const START: &str = "start() {";
const KEY: &str = "`/${op.key}`";
const RESUME: &str = "Object.keys(this.disk.orders))";

const EVICTS_CLIENT: Edit = (SAVE_ID, "lastId[client] = op.id; delete lastId[Object.keys(lastId).at(-LIMIT - 1)];");
const SKIPS_CLIENT: Edit =
    (SAVE_ID, "if (client in lastId || Object.keys(lastId).length < LIMIT) lastId[client] = op.id;");
const SHARES_SLOTS: Edit = ("lastId[client]", "lastId[client.slice(1) % LIMIT]");
const EVICTS_KEY: Edit = (SAVE_ID, "lastId[client] = op.id; delete values[Object.keys(values).at(-LIMIT - 1)];");
const IGNORES_NEW_CLIENTS: Edit = (
    REQUEST,
    "request(client, op) {
    const known = this.disk.known ??= [];
    if (!known.includes(client) && (known.length >= LIMIT || !known.push(client))) return;",
);
const IGNORES_REPEATS: Edit = (
    REQUEST,
    "request(client, op) {
    if ((this.memory[client + ' ' + op.id] = (this.memory[client + ' ' + op.id] ?? 0) + 1) > LIMIT) return;",
);
const COUNTS_STARTS: Edit = (START, "start() { this.disk.starts = (this.disk.starts ?? 0) + 1;");
const STOPS_AFTER_STARTS: Edit = (REQUEST, "request(client, op) { if (this.disk.starts > LIMIT) return;");
const STOPS_CAMPAIGNING: &[Edit] = &[
    ("startElection() {", "startElection() { if ((this.memory.tries = (this.memory.tries ?? 0) + 1) > LIMIT) return;"),
    ("onAppendEntries() {", "onAppendEntries() { this.memory.tries = 0;"),
];

const QUEUE_IS_FULL: Bug =
    ("the queue is full", LOCK, WAITING, &[("queue.push(client)", "queue.length < LIMIT && queue.push(client)")], 256);
const READS_FIRST_ORDERS: Bug = (
    "a restart reads the first orders",
    SHOP,
    REQUESTS,
    &[(RESUME, "Object.keys(this.disk.orders).slice(0, LIMIT))")],
    128,
);
const STOPS_HANDING_OUT: Bug = (
    "a task is only handed out a few times",
    JOB,
    ATTEMPTS,
    &[(
        "this.setTimer(nameOf(task)",
        "if ((this.memory[nameOf(task)] = (this.memory[nameOf(task)] ?? 0) + 1) < LIMIT) this.setTimer(nameOf(task)",
    )],
    256,
);
const FORGETS_OLD_CLIENTS: Bug = ("the oldest client is forgotten", STORE, CLIENTS, &[EVICTS_CLIENT], 256);

const BUGS_WITH_LIMITS: &[Bug] = &[
    FORGETS_OLD_CLIENTS,
    ("new clients aren't recorded", STORE, CLIENTS, &[SKIPS_CLIENT], 256),
    ("clients share slots", STORE, CLIENTS, &[SHARES_SLOTS], 256),
    (
        "a restart reads the first clients",
        STORE,
        CLIENTS,
        &[(
            "lastId: {} };",
            "lastId: {} }; const { lastId } = this.disk.store; for (const it of Object.keys(lastId).slice(LIMIT)) delete lastId[it];",
        )],
        256,
    ),
    ("the oldest key is forgotten", STORE, REQUESTS, &[EVICTS_KEY], 256),
    (
        "a restart reads the first keys",
        STORE,
        REQUESTS,
        &[(
            "lastId: {} };",
            "lastId: {} }; const { values } = this.disk.store; for (const it of Object.keys(values).slice(LIMIT)) delete values[it];",
        )],
        256,
    ),
    ("repeated requests are ignored", STORE, ATTEMPTS, &[IGNORES_REPEATS], 256),
    ("it gives up after restarts", STORE, ATTEMPTS, &[COUNTS_STARTS, STOPS_AFTER_STARTS], 256),
    ("keys are cut off", STORE, STRINGS, &[(KEY, "`/${op.key.slice(0, LIMIT)}`")], 256),
    ("values are cut off", STORE, STRINGS, &[("+ op.value", "+ op.value.slice(0, LIMIT)")], 256),
    QUEUE_IS_FULL,
    (
        "a restart shortens the queue",
        LOCK,
        WAITING,
        &[("lastId: {} };", "lastId: {} }; this.disk.lock.queue.splice(LIMIT);")],
        256,
    ),
    (
        "a full queue drops the holder",
        LOCK,
        WAITING,
        &[("queue.push(client)", "queue.push(client) > LIMIT && queue.shift()")],
        256,
    ),
    ("the oldest client is forgotten", LOCK, CLIENTS, &[EVICTS_CLIENT], 256),
    ("new clients aren't recorded", LOCK, CLIENTS, &[SKIPS_CLIENT], 256),
    ("repeated requests are ignored", LOCK, ATTEMPTS, &[IGNORES_REPEATS], 256),
    (
        "a client that has waited long takes the lock",
        LOCK,
        ATTEMPTS,
        &[(
            "// The first reply",
            "if (queue[1] === client && (this.memory[client] = isNew ? 0 : (this.memory[client] ?? 0) + 1) > LIMIT) queue.shift(); //",
        )],
        256,
    ),
    STOPS_HANDING_OUT,
    (
        "a reduce counts as finished after a few attempts",
        JOB,
        ATTEMPTS,
        &[(
            "timer(name) {",
            "timer(name) { if ((this.disk[name] = (this.disk[name] ?? 0) + 1) > LIMIT && name[0] === 'r') this.disk.finished[name] = true;",
        )],
        256,
    ),
    (
        "a worker that has to wait is sent home",
        JOB,
        WAITING,
        &[(
            "if (!task) return this.reply(client, { ok: false });",
            "const idle = this.memory.idle ??= {}; idle[client] = true;
            if (!task) return this.reply(client, Object.keys(idle).length > LIMIT ? { type: 'done' } : { ok: false });",
        )],
        256,
    ),
    ("new workers are ignored", JOB, CLIENTS, &[IGNORES_NEW_CLIENTS], 256),
    ("it gives up after restarts", JOB, ATTEMPTS, &[COUNTS_STARTS, STOPS_AFTER_STARTS], 256),
    READS_FIRST_ORDERS,
    (
        "a restart resumes a few open orders",
        SHOP,
        WAITING,
        &[(
            RESUME,
            "Object.keys(this.disk.orders).filter(it => !this.disk.orders[it].step.endsWith('done')).slice(0, LIMIT))",
        )],
        64,
    ),
    (
        "only a few orders have a timer",
        SHOP,
        WAITING,
        &[(
            "this.setTimer(order, RETRY_MS);",
            "const open = Object.keys(this.disk.orders).filter(it => !this.disk.orders[it].step.endsWith('done'));
            if (open.indexOf(order) < LIMIT) this.setTimer(order, RETRY_MS);",
        )],
        100,
    ),
    ("new customers are ignored", SHOP, CLIENTS, &[IGNORES_NEW_CLIENTS], 256),
    (
        "later orders are canceled",
        SHOP,
        REQUESTS,
        &[(
            "this.disk.orders[op.order] = {",
            "if (Object.keys(this.disk.orders).length >= LIMIT) return this.reply(client, { value: 'canceled' });
            this.disk.orders[op.order] = {",
        )],
        128,
    ),
    (
        "an order is only resumed a few times",
        SHOP,
        ATTEMPTS,
        &[(RESUME, "Object.keys(this.disk.orders).filter(it => (this.disk[it] = (this.disk[it] ?? 0) + 1) <= LIMIT))")],
        128,
    ),
    (
        "the list of waiting clients is full",
        PAXOS,
        WAITING,
        &[(REQUEST, "request(client, op) { if (Object.keys(this.memory.waiting).length >= LIMIT) return;")],
        64,
    ),
    (
        "it gives up after a few ballots",
        PAXOS,
        ATTEMPTS,
        &[
            (REQUEST, "request(client, op) { if ((this.memory.tries = (this.memory.tries ?? 0) + 1) > LIMIT) return;"),
            ("learn(value) {", "learn(value) { this.memory.tries = 0;"),
        ],
        100,
    ),
    ("new clients are ignored", PAXOS, CLIENTS, &[IGNORES_NEW_CLIENTS], 64),
    ("values are cut off", PAXOS, STRINGS, &[("value: op.value", "value: op.value.slice(0, LIMIT)")], 256),
    ("it gives up after a few elections", ELECTION, ATTEMPTS, STOPS_CAMPAIGNING, 200),
    ("new clients are ignored", ELECTION, CLIENTS, &[IGNORES_NEW_CLIENTS], 256),
    ("it gives up after restarts", LOG, ATTEMPTS, &[COUNTS_STARTS, STOPS_AFTER_STARTS], 128),
    ("the oldest client is forgotten", LOG, CLIENTS, &[EVICTS_CLIENT], 256),
    ("clients share slots", LOG, CLIENTS, &[SHARES_SLOTS], 256),
    ("the oldest key is forgotten", LOG, REQUESTS, &[EVICTS_KEY], 128),
    (
        "a write is confirmed and dropped if many wait",
        LOG,
        WAITING,
        &[(
            "this.disk.log.push({ term",
            "if (op.kind !== 'get' && this.disk.log.length - this.memory.commitIndex >= LIMIT) {
              this.memory.lastId[client] = op.id;
              return this.reply(client, {});
            }
            this.disk.log.push({ term",
        )],
        100,
    ),
];

const SHARES_TABLE: &[Edit] = &[(KEY, "op.key"), ("lastId[client]", "values[client]")];

const BUGS_WITH_STRINGS: &[Bug] = &[
    ("keys share a table with clients", STORE, STRINGS, SHARES_TABLE, 0),
    ("keys share a table with clients", LOG, STRINGS, SHARES_TABLE, 0),
    ("keys are the names of fields", STORE, BUILT_IN, &[(KEY, "op.key")], 0),
    ("keys are the names of fields", LOG, BUILT_IN, &[(KEY, "op.key")], 0),
    ("only __proto__ is a field's name", STORE, BUILT_IN, &[(KEY, "op.key[0] === '_' ? op.key : `/${op.key}`")], 0),
    ("keys ignore case", STORE, STRINGS, &[(KEY, "`/${op.key.toLowerCase()}`")], 0),
    ("keys are trimmed", STORE, STRINGS, &[(KEY, "`/${op.key.trim()}`")], 0),
    ("keys are ASCII", STORE, STRINGS, &[(KEY, "`/${op.key.replace(/[^\\0-~]+/g, '?')}`")], 0),
    ("keys end at a slash", STORE, STRINGS, &[(KEY, "`/${op.key.split('/')[0]}`")], 0),
    ("an empty key is ignored", STORE, STRINGS, &[("isNew && ", "isNew && op.key && ")], 0),
    ("an empty value is ignored", STORE, STRINGS, &[("isNew && ", "isNew && op.value && ")], 0),
    ("values end at a line break", STORE, STRINGS, &[("+ op.value", "+ op.value.split('\\n')[0]")], 0),
    ("values become numbers", STORE, STRINGS, &[("+ op.value", "+ (+op.value || op.value)")], 0),
    (
        "entries end at a space",
        LOG,
        STRINGS,
        &[("client, op });", "client, op: { ...op, value: op.value?.split(' ')[0] } });")],
        0,
    ),
    (
        "an empty value counts as none",
        PAXOS,
        STRINGS,
        &[("if (accepted.ballot >", "if (accepted.value && accepted.ballot >")],
        0,
    ),
    ("values end at a colon", PAXOS, STRINGS, &[("{ ballot, value };", "{ ballot, value: value.split(':')[0] };")], 0),
    ("items end at a comma", SHOP, STRINGS, &[("item: op.item", "item: op.item.split(',')[0]")], 0),
    (
        "items are the names of fields",
        SHOP,
        STRINGS,
        &[(REQUEST, "request(client, op) { ((this.memory.byItem ??= {})[op.item] ??= []).push(op.order);")],
        0,
    ),
];

/// These have limits or back off, but every request still gets the right reply.
const DESIGNS: &[(&str, Part, &[Edit])] = &[
    (
        "a full queue refuses",
        LOCK,
        &[("if (isNew) {", "if (isNew && op.kind === 'acquire' && queue.length >= 3) return; if (isNew) {")],
    ),
    ("the newest client is next", LOCK, &[("queue.push(client)", "queue.splice(1, 0, client)")]),
    ("the first name is next", LOCK, &[("else queue.shift();", "else queue.shift(), queue.sort();")]),
    (
        "a task's timeout doubles",
        JOB,
        &[(", TIMEOUT)", ", this.memory[nameOf(task)] = Math.min(60000, 2 * (this.memory[nameOf(task)] ?? 250)))")],
    ),
    (
        "retries back off",
        SHOP,
        &[("(order, RETRY_MS)", "(order, this.memory[order] = Math.min(60000, 2 * (this.memory[order] ?? 50)))")],
    ),
    (
        "elections back off",
        ELECTION,
        &[
            (
                "this.memory.votes = [this.id];\n    this.setTimer(\"election\", [150, 300]);",
                "this.memory.votes = [this.id];
                const ms = this.memory.ms = Math.min(30000, 2 * (this.memory.ms ?? 75));
                this.setTimer('election', [ms, 2 * ms]);",
            ),
            ("onAppendEntries() {", "onAppendEntries() { this.memory.ms = 75;"),
        ],
    ),
];

fn code((_, part, _, edits, _): &Bug, limit: u16) -> String {
    part.edited(edits).replace("LIMIT", &limit.to_string())
}

/// Returns what the test says.
fn failure(bug @ (name, part, test, ..): &Bug, limit: u16) -> String {
    let failure = part.test(Some(test), &code(bug, limit));
    let failure = failure.unwrap_or_else(|| panic!("{test} misses: {}, {name}, {limit}", part.id));
    let why = say(&failure.why);
    println!("{}, {name}, {limit}: {} events: {why}", part.id, failure.recording.events);
    assert!(!why.contains("SyntaxError") && !why.contains("ReferenceError"), "{name}: {why}");
    let json = serde_json::to_string(&failure.recording).expect("plain data");
    let replay = Recording::parse(&json).expect("the page can open it").replay_with(quorum_javascript::protocol().info);
    assert_eq!(replay.expect("it replays").departure, None, "{name}");
    why
}

#[test]
fn a_limit_of_ten_fails_and_the_message_says_what_happened() {
    for (bug, words) in [
        (QUEUE_IS_FULL, ["“acquire” never succeeded", "14 clients send a request"]),
        (READS_FIRST_ORDERS, ["order c1-", "14 requests, and then restarts"]),
        (STOPS_HANDING_OUT, ["map 2, which c10 got", "14 workers in a row"]),
        (FORGETS_OLD_CLIENTS, ["v1v1", "clients up to c14"]),
    ] {
        let why = failure(&bug, 10);
        assert!(words.iter().all(|words| why.contains(words)), "{why}");
    }
    assert!(failure(&BUGS_WITH_STRINGS[0], 0).ends_with("the strings “c1” and “c2”"));
    let cuts_keys: Bug = ("keys are cut off", STORE, STRINGS, &[(KEY, "`/${op.key.slice(0, 64)}`")], 0);
    assert!(failure(&cuts_keys, 0).contains("for (69 × w)a."));
}

#[test]
#[ignore = "it takes a minute"]
fn each_bug_with_a_limit_fails() {
    let with_limits = BUGS_WITH_LIMITS.iter().flat_map(|bug| {
        let larger = Some(bug.4).filter(|limit| !LIMITS.contains(limit));
        LIMITS.into_iter().chain(larger).map(move |limit| (bug, limit))
    });
    for_each(with_limits.chain(BUGS_WITH_STRINGS.iter().map(|bug| (bug, 0))), |(bug, limit)| drop(failure(bug, limit)));
}

#[test]
#[ignore = "it takes half a minute"]
fn bounded_and_patient_designs_pass() {
    for_each(DESIGNS.iter(), |(name, part, edits)| {
        for test in TESTS.into_iter().filter(|test| ids(&graded(*part, "")).contains(test)) {
            assert_eq!(part.test(Some(test), &part.edited(edits)).map(|failure| say(&failure.why)), None, "{name}");
        }
    });
}

fn graded(part: Part, code: &str) -> Judge {
    Judge::tests(&part.assignment(None), code).expect("a valid assignment")
}

fn attack(part: Part, code: &str) -> Judge {
    Judge::attack(&part.assignment(None), code, 0..Judge::ATTACK_SEEDS).expect("a valid assignment")
}

fn ids(judge: &Judge) -> Vec<&'static str> {
    judge.report().tests.iter().map(|test| test.id).collect()
}

#[test]
fn every_part_of_an_attack_is_a_graded_test() {
    for part in PARTS {
        let tests = ids(&graded(part, ""));
        assert!([WAITING, ATTEMPTS, REQUESTS, CLIENTS].iter().all(|test| tests.contains(test)), "{}", part.id);
        for id in ids(&attack(part, "")) {
            // These two have more runs of random faults, and of `explore` and the other tests that aim.
            let test = match id {
                "sweep" => "random-faults",
                "aimed" => "explore",
                id => id,
            };
            assert!(tests.contains(&test), "{}: {id}", part.id);
        }
    }
}

#[test]
#[ignore = "it takes minutes"]
fn an_attack_and_the_tests_find_the_same_limits() {
    let bugs = BUGS_WITH_LIMITS.iter().filter(|(_, _, test, ..)| *test != STRINGS);
    for_each(bugs, |bug @ (name, part, ..)| {
        let code = code(bug, 10);
        let fails = [attack(*part, &code), graded(*part, &code)].map(|judge| judge.finish().failure.is_some());
        assert_eq!(fails, [true, true], "{}, {name}", part.id);
    });
}

#[test]
fn the_search_is_a_test_that_can_run_alone() {
    let forgets = STORE.test(Some("search"), &STORE.edited(&[("this.disk", "this.memory")])).expect("it forgets");
    assert_eq!(forgets.property, Some("contract"));
    let throws = STORE.test(Some("search"), &STORE.edited(&[(START, "start() { throw 1;")])).expect("it can't start");
    assert_eq!(throws.property, Some("no-errors"));
}

#[test]
fn a_reply_only_reaches_the_client_that_it_names() {
    let confuses = ("this.reply(client, {", "this.reply(`c${(client.slice(1) - 1) % 9 + 1}`, { id: op.id,");
    let why = say(&STORE.test(Some(CLIENTS), &STORE.edited(&[confuses])).expect("c10 gets no reply").why);
    assert!(why.starts_with("c10 kept asking"), "{why}");
    let invents = STORE.edited(&[("this.reply(client, {", "this.reply('c10', { id: op.id,")]);
    assert!(say(&STORE.test(Some("one-client"), &invents).expect("there's no c10").why).contains("isn’t a client"));
}
