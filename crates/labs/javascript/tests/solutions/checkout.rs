//! Typical mistakes in an order service. Each fails a named test in a short run, with a message that says what happened.

use quorum_javascript::Judge;
use quorum_text::say;

use super::{Part, SHOP, for_each};

const EVENTS_MAX: u32 = 15;

const ACK: &str = r#"if (m.kind === "Returned") this.send(QUEUE, { kind: "Ack", order: m.order });"#;
const RESUME: &str = "for (const name of Object.keys(this.disk.orders)) this.sendStep(name);";
const RETRY: &str = "this.setTimer(order, RETRY_MS);";
const SAVE: &str = "Object.assign(order, change);";
const TIMER: &str = "timer(name) {";

/// Changes to the lab's solution, the test that fails, and a part of its message.
type Mistake<'a> = (&'a [(&'a str, &'a str)], &'a str, &'a str);

fn all_fail(mistakes: &[Mistake<'_>]) {
    for_each(mistakes.iter(), |(edits, test, words)| {
        let failure = SHOP.test(Some(test), &SHOP.edited(edits)).unwrap_or_else(|| panic!("{edits:?} passes"));
        let (why, events) = (say(&failure.why), failure.recording.events);
        println!("{} in {events} events: {why}", failure.test);
        assert!(why.contains(words), "{edits:?} fails {}: {why}", failure.test);
        assert!(events <= EVENTS_MAX, "{edits:?} needs {events} events");
    });
}

#[test]
fn mistakes_with_keys_and_retries_fail() {
    let counts_tries = "timer(name) { const tries = this.memory[name] = (this.memory[name] ?? 0) + 1;";
    let gives_up = |outcome| {
        let end = format!("Object.assign(this.disk.orders[name], {{ step: 'release', outcome: '{outcome}' }});");
        format!(
            "{counts_tries} if (tries > 3 && this.disk.orders[name].step === 'charge') {{ {end} this.tell(name); }}"
        )
    };
    all_fail(&[
        (&[(", key: `charge-${order}`", "")], "lost-message", "c1 was charged twice for order c1-1"),
        (&[("`charge-${order}`", "`${order}-${this.memory[order]}`"), (TIMER, counts_tries)], "lost-message", "twice"),
        (&[("`charge-${order}`", "`${this.disk.orders[order].id}`")], "several-clients", "already belongs to a Charge"),
        (&[(RETRY, "")], "lost-message", "the network dropped"),
        (
            &[(RETRY, &format!("if (step === 'publish') this.cancelTimer(order); else {RETRY}"))],
            "lost-message",
            "the queue has no event",
        ),
        (&[("return this.tell(op.order)", "return")], "lost-message", "c1 is waiting for a reply"),
        (&[(r#"Published: { step: "done" }, "#, "")], "one-client", "never stops sending “Publish”"),
        (&[(r#"{ step: "charge" }"#, r#"{ step: "charge", outcome: "confirmed" }"#)], "one-client", "it isn’t paid"),
        (&[(TIMER, &gives_up("declined"))], "service-away", "the provider hasn’t declined"),
        (&[(TIMER, &gives_up("canceled"))], "service-away", "neither a delivery nor a refund"),
        (
            &[
                (RETRY, "this.setTimer('retry', RETRY_MS); this.memory.last = order;"),
                (TIMER, "timer(_, name = this.memory.last) {"),
            ],
            "lost-message",
            "the network dropped",
        ),
    ]);
}

#[test]
fn mistakes_in_the_saga_fail() {
    all_fail(&[
        (&[(r#""release", outcome"#, r#""undone", outcome"#)], "declined", "one yacht is reserved"),
        (&[(r#""release", outcome"#, r#""refund", outcome"#)], "declined", "hadn’t been charged"),
        (&[(r#""done", outcome: "sold-out""#, r#""charge""#)], "sold-out", "ticket"),
        (&[(r#"Returned: { step: "refund" }"#, r#"Returned: { step: "release" }"#)], "returned", "has no refund"),
        (
            &[(r#"Refunded: { step: "release" }"#, r#"Refunded: { step: "undone" }"#)],
            "returned",
            "one piano is reserved",
        ),
        (&[(r#"Published: { step: "done" }"#, r#"Published: { step: "release" }"#)], "one-client", "sold twice"),
        (&[("`refund-${order}`", "`charge-${order}`")], "returned", "already belongs to a Charge of 900"),
        (&[(", key: `refund-${order}`", "")], "lost-undo", "two refunds"),
        (&[(ACK, "")], "returned", "keeps sending Returned"),
        (&[(r#"if (m.kind === "Returned")"#, r#"if (change && m.kind === "Returned")"#)], "lost-undo", "has no Ack"),
        (&[(r#"}, Returned: { step: "refund" }"#, "}")], "returned", "has no refund"),
        (
            &[(RETRY, &format!("if (step === 'release') this.cancelTimer(order); else {RETRY}"))],
            "lost-undo",
            "one yacht is reserved",
        ),
        (&[("release: { ", r#"release: { Charged: { step: "publish" }, "#)], "two-faults", "duplicated “Charge”"),
        (&[("refund: { ", r#"refund: { Published: { step: "done" }, "#)], "returned", "piano"),
        (&[("if (this.disk.orders[op.order]) return this.tell(op.order);", "")], "lost-undo", "order c1-1"),
    ]);
}

#[test]
fn mistakes_with_crashes_fail() {
    let resumes = |condition| RESUME.replace(")) this", &format!(")) if ({condition}) this"));
    let counts_starts = "this.disk.starts = (this.disk.starts ?? 0) + 1; this.disk.orders ??= {};";
    all_fail(&[
        (&[("this.disk", "this.memory")], "crash-between", "n1 crashed"),
        (&[(RESUME, "")], "crash-between", "n1 crashed"),
        (&[(RESUME, &resumes("!this.disk.orders[name].outcome"))], "crash-between", "n1 crashed"),
        (&[(RESUME, &resumes("this.disk.orders[name].step !== 'refund'"))], "crash-between", "n1 crashed"),
        (&[(RESUME, &resumes("name.startsWith('c1')"))], "crash-between", "order c2-1"),
        (
            &[("this.disk.orders ??= {};", counts_starts), ("`charge-${order}`", "`${order}-${this.disk.starts}`")],
            "crash-between",
            "charged twice",
        ),
        (
            &[("if (change) {", &format!("{ACK} if (change) {{"))],
            "crash-inside",
            "before it had saved this.disk.orders",
        ),
        (
            // The inbox is a separate field, so it's a separate write.
            &[("if (change) {", "if (change && !this.disk[m.kind + m.order]) { this.disk[m.kind + m.order] = true;")],
            "crash-inside",
            "before it had saved this.disk.orders",
        ),
        (
            // The order counts as done while its event is only being retried from memory.
            &[
                (
                    SAVE,
                    &format!(
                        "{SAVE} if (order.step === 'publish') {{ order.step = 'done'; this.memory[m.order] = 'publish'; }}"
                    ),
                ),
                ("const change =", "if (m.kind === 'Published') delete this.memory[m.order]; const change ="),
                (
                    "const { step, item, amount } = this.disk.orders[order];",
                    "const { item, amount, step } = { ...this.disk.orders[order], ...this.memory[order] && this.disk.orders[order].step === 'done' && { step: 'publish' } };",
                ),
            ],
            "crash-inside",
            "before it had sent “Publish” to n4",
        ),
        (
            &[(RESUME, &RESUME.replace("this.sendStep(name);", "{ this.sendStep(name); this.cancelTimer(name); }"))],
            "two-faults",
            "the network dropped",
        ),
    ]);
}

#[test]
fn a_service_cannot_leave_its_retries_to_the_customer() {
    let code = Part { file: "../tests/labs/wrong/outbox-no-timers.js", ..SHOP }.solution();
    let failure = SHOP.test(None, &code).expect("it has no outbox");
    assert_eq!(failure.test, "customer-leaves");
    assert!(failure.recording.events <= EVENTS_MAX);
    let resumes_decided = RESUME.replace(")) this", ")) if (this.disk.orders[name].outcome) this");
    let resends = ("return this.tell(op.order)", "return this.sendStep(op.order), this.tell(op.order)");
    all_fail(&[(&[(RESUME, &resumes_decided), resends], "customer-leaves", "c1 left, and never asked again")]);
}

#[test]
fn a_service_cannot_give_up_after_many_tries() {
    let gives_up =
        [("publish", 40, "the queue has no event"), ("refund", 100, "has no refund"), ("release", 300, "is reserved")];
    for_each(gives_up.iter(), |(step, tries, words)| {
        let counts =
            format!("this.disk.orders[name].step === '{step}' && (this.memory[name] = (this.memory[name] ?? 0) + 1)");
        let code = SHOP.edited(&[(TIMER, &format!("{TIMER} if (({counts}) > {tries}) return;"))]);
        let why = say(&SHOP.test(Some("long-outage"), &code).expect(step).why);
        assert!(why.contains(words), "{step}: {why}");
    });
}

#[test]
fn a_service_can_back_off_for_a_minute() {
    let backs_off =
        "this.setTimer(order, this.memory[order + step] = Math.min(60000, 2 * (this.memory[order + step] ?? 50)));";
    assert_eq!(SHOP.test(Some("long-outage"), &SHOP.edited(&[(RETRY, backs_off)])).map(|it| say(&it.why)), None);
}

#[test]
fn the_recap_of_endless_messages_shows_where_they_begin() {
    let code = Part { file: "../tests/labs/wrong/outbox-forgets-finished-orders.js", ..SHOP }.solution();
    let failure = SHOP.test(None, &code).expect("a repeated request starts the order again");
    assert!(say(&failure.why).contains("never stops sending “Reserve”"), "{}", say(&failure.why));
    let recap = failure.recap();
    let sends_reserve =
        |event: &&quorum_javascript::RecapEvent| event.effects.iter().any(|(it, _)| say(it).contains("Reserve"));
    assert!(
        recap.events.iter().filter(sends_reserve).filter(|event| event.label.contains("c1>n1")).count() > 1,
        "{recap:?}"
    );
}

/// A model wrote these without seeing the tests. One needs two returned orders, and so more than `EVENTS_MAX` events.
#[test]
fn mistakes_that_the_tests_were_not_written_for_fail() {
    let mistakes: Vec<serde_json::Value> = serde_json::from_str(include_str!("unseen_mistakes.json")).expect("a list");
    for_each(mistakes.iter(), |mistake| {
        let [id, old, new, test] = ["id", "replace", "with", "fails"].map(|key| mistake[key].as_str().expect(key));
        let failure = SHOP.test(Some(test), &SHOP.edited(&[(old, new)])).unwrap_or_else(|| panic!("{id} passes"));
        assert_eq!(mistake["events"], failure.recording.events, "{id}");
    });
}

#[test]
fn a_service_cannot_pass_by_canceling_every_order() {
    let code = "export default class { request(client) { this.reply(client, { value: 'canceled' }); } }";
    let failure = SHOP.test(None, code).expect("it sells nothing");
    assert_eq!(say(&failure.why), "order c1-1 was canceled, although nothing had gone wrong");
}

#[test]
fn a_message_that_a_service_cannot_use_is_explained() {
    all_fail(&[
        (
            &[("STOCK, { kind: \"Reserve\"", "QUEUE, { kind: \"Reserve\"")],
            "one-client",
            "only takes “Publish” and “Ack”",
        ),
        (&[("\"Reserve\", order, item", "\"Reserve\", order")], "one-client", "“item” has to be a string"),
        (&[("\"Reserve\", order, item", "\"Reserve\", order: 'x', item")], "one-client", "no customer has placed"),
        (&[("\"Publish\", order, item", "\"Publish\", order, item: 'lamp'")], "one-client", "says “lamp”"),
        (&[("\"Charge\", order, amount", "\"Charge\", order")], "one-client", "“amount” has to be a whole number"),
        (&[("\"Charge\", order, amount", "\"Charge\", order, amount: 1")], "one-client", "costs 20"),
        (&[("`charge-${order}`", "7")], "one-client", "“key” has to be a string"),
        (&[("value: outcome", "ok: true")], "one-client", "Its value has to be “confirmed”"),
    ]);
}

#[test]
fn the_recap_names_the_crash_that_lost_an_order() {
    let failure = SHOP.test(Some("crash-inside"), &SHOP.edited(&[(RESUME, "")])).expect("it forgets its work");
    let recap = failure.recap();
    let event = recap.events.iter().find(|event| Some(event.event) == recap.turning_point).expect("a turning point");
    assert!(event.label.starts_with("crash after"), "{recap:?}");
}

#[test]
fn a_shop_needs_its_four_servers() {
    let assignment = quorum_javascript::Assignment { servers: 1, ..SHOP.assignment(None) };
    let why = Judge::tests(&assignment, "").err().expect("the given services are missing");
    assert!(say(&why).contains("needs 4 servers"), "{}", say(&why));
}
