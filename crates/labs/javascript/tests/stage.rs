//! A learner's servers in the lab: the order of their effects, crashes between them, and runs with new code.

use quorum_javascript::JavaScript;
use quorum_kernel::{Choice, Contract, Effect, LabProtocol, NodeId, Program, Protocol, TraceEvent};
use quorum_scene::{Command, LessonSource, Scene};
use quorum_sim::{History, Scenario};
use quorum_text::say;
use quorum_timed_engine::Engine;

fn code(handler: &str) -> String {
    format!(
        "export default class {{ start() {{ this.disk.log ??= []; }} message() {{}} request(client, op) {{ {handler} }} }}"
    )
}

/// A run in which c1's first request is about to arrive at n1.
fn run(handler: &str) -> History<JavaScript> {
    let program = Some(Program { contract: Contract::Kv, code: code(handler).into() });
    let scenario = Scenario::with::<JavaScript>(&Choice { program, ..JavaScript::default_choice() }, 1);
    let mut history = History::new(scenario).expect("a valid cluster");
    act(&mut history, "invoke c1 get x");
    history
}

fn act(history: &mut History<JavaScript>, label: &str) {
    history.act(label.parse().expect("a valid label")).expect("it's possible");
}

fn effects(handler: &str) -> Vec<String> {
    let effects = run(handler).run().preview_effects(0, &"deliver c1>n1 Request#1".parse().expect("a valid label"));
    let describe = |effect| match effect {
        Effect::<JavaScript>::Write { write, .. } => {
            serde_json::to_value(write).map(|it| format!("{} {}", it["field"], it["value"])).expect("JSON")
        }
        Effect::Send { to, message } => format!("{to} {}", JavaScript::kind_name(JavaScript::kind(&message))),
        other => format!("{other:?}"),
    };
    effects
        .expect("it can be delivered")
        .into_iter()
        .filter(|effect| !matches!(effect, Effect::Note(_)))
        .map(describe)
        .map(|text| text.replace('"', ""))
        .collect()
}

#[test]
fn writes_and_sends_keep_their_order() {
    let send = "this.send('n2', { kind: 'Ping' });";
    assert_eq!(
        effects(&format!("this.disk.a = 1; {send} this.disk.b = 2; this.reply(client);")),
        ["a 1", "n2 Ping", "b 2", "c1 Reply"]
    );
    assert_eq!(effects("this.disk.a = 1; this.disk.log.push(2); this.disk.a = 3;"), ["a 1", "log [2]", "a 3"]);
    assert_eq!(
        effects("const { log } = this.disk; this.disk.a = 1; log.push({}); log[0].x = 2;"),
        ["a 1", "log [{x:2}]"]
    );
    assert_eq!(effects(&format!("const a = this.disk.a = {{}}; {send} a.x = 1;")), ["a {}", "n2 Ping", "a {x:1}"]);
    assert_eq!(effects("this.disk.log = []; this.disk = { a: 1 };"), ["log null", "a 1"]);
}

#[test]
fn a_crash_can_come_between_two_writes() {
    let mut history = run("this.disk.a = 1; this.disk.b = 2;");
    act(&mut history, "crash after 1 of deliver c1>n1 Request#1");
    let disk = history.run().world().node(NodeId::server(1)).disk;
    assert_eq!(serde_json::to_string(disk).expect("JSON"), r#"{"a":1,"log":[]}"#);
}

#[test]
fn the_labs_clients_do_not_crash() {
    for label in ["crash c1", "wipe c1", "crash after 0 of fire c1 retry"] {
        let refused = run("").act(label.parse().expect("a valid label")).expect_err(label);
        assert!(say(&refused.text()).contains("don’t crash"), "{label}");
    }
}

#[test]
fn new_code_repeats_the_run_and_marks_the_first_difference() {
    let mut lab = Engine::of::<JavaScript>();
    let mut ask = |command| lab.handle(command).ok().and_then(|reply| reply.into_scene()).expect("a scene");
    let message = |scene: &Scene| scene.departure.as_ref().map(say).unwrap_or_default();
    let json = include_str!("../../../../lessons/lab-at-most-once/lesson.json");
    ask(Command::OpenLesson(LessonSource::new("lab-at-most-once", json)));
    assert_eq!(message(&ask(Command::SetCode(code("this.reply(client);")))), "");
    ask(Command::Advance { to_us: 5_000 });
    ask(Command::Act { label: "drop c1>n1 Request#1".to_owned() });
    let end = ask(Command::Advance { to_us: 1_000_000 }).clock.event;

    let same = ask(Command::SetCode(code("this.reply(client, {});")));
    assert_eq!(
        (message(&same).as_str(), same.clock.event),
        ("The run on the stage is the same with your new code.", end)
    );

    let other = ask(Command::SetCode(code("this.reply(client, op.kind === 'get' ? { value: 'a' } : {});")));
    let at_cursor = other.events.iter().find(|event| event.at_cursor).expect("an event");
    assert_eq!(at_cursor.label, "deliver c1>n1 Request#3");
    assert!(message(&other).contains(&format!("differs at event {}.", at_cursor.index)), "{}", message(&other));
    assert_eq!(other.clock.events, end);

    let restarted = ask(Command::Retry);
    assert_eq!(restarted.scenario.program, other.scenario.program, "restarting the step keeps the code");
}

#[test]
fn a_caption_says_what_a_message_between_servers_contains() {
    let mut lab = Engine::of::<JavaScript>();
    let mut ask = |command| lab.handle(command).ok().and_then(|reply| reply.into_scene()).expect("a scene");
    let json = include_str!("../../../../lessons/lab-paxos/lesson.json");
    ask(Command::OpenLesson(LessonSource::new("lab-paxos", json)));
    ask(Command::SetCode(code("this.send('n2', { kind: 'Ask', entries: [1], term: 3 });")));
    ask(Command::Act { label: "deliver c1>n1 Request#1".to_owned() });
    let caption = ask(Command::Act { label: "deliver n1>n2 Ask#1".to_owned() }).caption;
    let words: String = caption.lead.iter().chain(&caption.detail).map(say).collect();
    assert!(words.contains("Ask {term: 3, entries: [1]}"), "{words}");
}

/// Sends each message from n1 to a given service, one after the other. Returns the kinds of the answers, and the service's disk.
fn ask_service(service: u8, messages: &[&str]) -> (Vec<String>, String) {
    let code = format!(
        "export default class {{ request(_, op) {{ this.send('n{service}', [{}][op.id - 1]); this.reply('c1'); }} message() {{}} }}",
        messages.join(", ")
    );
    let program = Some(Program { contract: Contract::Checkout, code: code.into() });
    let choice = Choice { servers: 4, program, ..JavaScript::default_choice() };
    let mut history = History::<JavaScript>::new(Scenario::with::<JavaScript>(&choice, 1)).expect("a valid cluster");
    let (service, mut answers) = (NodeId::server(service), Vec::new());
    for _ in messages {
        act(&mut history, "invoke c1 order book");
        while history.run().flights().next().is_some() {
            history.forward().expect("an event is due");
            answers.extend(history.trace().happened.iter().filter_map(|event| match event {
                TraceEvent::Sent { from, message, .. } if *from == service => {
                    Some(JavaScript::kind_name(JavaScript::kind(message)))
                }
                _ => None,
            }));
        }
        // A service forgets nothing in a crash.
        act(&mut history, &format!("crash {service}"));
        act(&mut history, &format!("restart {service}"));
    }
    (answers, serde_json::to_string(history.run().world().node(service).disk).expect("JSON"))
}

/// The rules are those of <https://docs.stripe.com/docs/idempotency>.
#[test]
fn the_provider_repeats_the_first_answer_for_a_key_and_rejects_other_parameters() {
    let charge = |amount: u32, key: &str| format!("{{ kind: 'Charge', order: 'a', amount: {amount}, key: {key} }}");
    for (second, answers, charges) in [
        (charge(20, "'k'"), &["Charged", "Charged"][..], 1),
        (charge(20, "'other'"), &["Charged", "Charged"], 2),
        (charge(20, "null"), &["Charged", "Charged"], 2),
        (charge(30, "'k'"), &["Charged"], 1),
        (charge(20, "'k'").replace("'a'", "'b'"), &["Charged"], 1),
        (charge(20, "'k'").replace("Charge", "Refund"), &["Charged"], 1),
    ] {
        let (got, disk) = ask_service(2, &[&charge(20, "'k'"), &second]);
        assert!(got == answers && disk.matches("deed").count() == charges, "{second}: {got:?}, {disk}");
    }
    let (got, disk) = ask_service(2, &[&charge(5000, "'k'"), &charge(5000, "'k'")]);
    assert!(got == ["Declined", "Declined"] && disk.matches("deed").count() == 1, "{got:?}, {disk}");
}

#[test]
fn the_stock_has_one_lamp_and_remembers_an_early_release() {
    let [a, b, c, d] = ["a", "b", "c", "d"].map(|it| format!("{{ kind: 'Reserve', order: '{it}', item: 'lamp' }}"));
    let [release_a, release_c] = ["a", "c"].map(|it| format!("{{ kind: 'Release', order: '{it}' }}"));
    let (answers, _) = ask_service(3, &[&a, &a, &b, &release_a, &b, &release_c, &c, &d]);
    assert_eq!(answers, ["Reserved", "Reserved", "SoldOut", "Released", "SoldOut", "Released", "Released", "Reserved"]);
}
