//! Bad code gets a clear message with its line, and can't crash the lab or make a run unrepeatable.

use proptest::prelude::*;
use quorum_javascript::{Assignment, Failure, Judge};
use quorum_kernel::Contract;
use quorum_text::say;

/// Tests a register with two servers.
fn failure(code: &str) -> Option<Failure> {
    let tests = Some(vec!["one-client".to_owned()]);
    let assignment = Assignment { contract: Contract::Register, servers: 2, tests, budget: None };
    Judge::tests(&assignment, code).expect("a valid assignment").finish().failure
}

/// A correct register, with this statement in line 3.
fn with_statement(statement: &str) -> String {
    format!(
        "export default class JavaScript {{\n request(client, op) {{\n {statement}\n if (op.value) this.disk.x = op.value;
          this.reply(client, {{ value: this.disk.x }}); }} message() {{}} timer() {{}} }}"
    )
}

#[track_caller]
fn assert_fails(code: &str, line: Option<u32>, expected: &str) {
    let failure = failure(code).unwrap_or_else(|| panic!("this passes: {code}"));
    let why = say(&failure.why);
    assert!(why.contains(expected) && !why.contains('⟦'), "{code}\nfails with: {why}");
    assert!(line.is_none() || failure.line == line, "{code}\nfails in line {:?}: {why}", failure.line);
}

#[test]
fn each_mistake_is_explained_at_its_line() {
    assert_eq!(failure(&with_statement("")), None);
    for (statement, expected) in [
        ("for (let i = 0; i >= 0; i++) op.id += 0;", "endless loop"),
        ("const again = () => again() + 1; again();", "endless recursion"),
        ("new Array(1e8).fill(0);", "16 MB"),
        ("/(a+)+b/.test('a'.repeat(40));", "too long"),
        ("this.send('n2', { kind: 'Big', data: 'x'.repeat(1e6) });", "the message is too large"),
        ("for (let i = 0; i < 1000; i++) this.send('n2', { kind: 'Ping' });", "200 times"),
        ("Array.prototype.push = () => {};", "only this.memory and this.disk can change"),
        ("Object.prototype.x = 1;", "only this.memory and this.disk can change"),
        ("globalThis.count = 1;", "only this.memory and this.disk can change"),
        ("Object.getPrototypeOf([].values()).count = 1;", "only this.memory and this.disk can change"),
        ("this.count = 1;", "only this.memory and this.disk can change"),
        ("$watch.count = 1;", "only this.memory and this.disk can change"),
        ("for (const _ of Array(10)) this.reply(client, { data: 'x'.repeat(6e4) });", "512 KB"),
        ("Date.now();", "Date isn’t available"),
        ("setTimeout(() => {}, 1);", "Use this.setTimer()"),
        ("Math.random();", "Math.random isn’t available"),
        ("Math.sin(1);", "sin isn’t available"),
        ("this.send('n3', { kind: 'Ping' });", "\"n3\" isn’t a server"),
        ("this.send('n2', { type: 'Ping' });", "kind is undefined"),
        ("this.reply('n2', {});", "isn’t a client"),
        ("this.reply('c2', {});", "needs the request’s id"),
        ("this.reply(client, 'ok');", "has to be an object"),
        ("this.setTimer('two words', 10);", "without spaces"),
        ("this.setTimer('t', [300, 150]);", "not 300,150"),
        ("this.memory = [];", "this.memory has to be an object"),
        ("op.nothing.here;", "TypeError"),
    ] {
        assert_fails(&with_statement(statement), Some(3), expected);
    }
}

#[test]
fn mistakes_without_a_line_of_their_own_are_explained() {
    for (statement, expected) in [
        ("while (true) { try { while (true); } catch {} }", "endless loop"),
        ("try { 'x'.repeat(1e8); } catch {}", "16 MB"),
        ("new Array(2 ** 32 - 1).indexOf(1);", "too long"),
        ("this.memory.votes = new Set();", "votes: Set"),
        ("this.memory.count++;", "count: NaN"),
        ("this.disk.f = () => {};", "Function"),
        ("this.memory.me = this.memory;", "circular"),
        ("this.memory.big = 'x'.repeat(1e5);", "this.memory is too large"),
        ("(async () => { await 0; })();", "async"),
        ("throw { toString() { throw 1; } };", "stopped"),
        ("throw new Error('\\x1b[2J' + 'x'.repeat(1e5));", "Error:  [2Jxxx"),
        ("let deep = []; for (let i = 0; i < 1e4; i++) deep = [deep]; this.memory.deep = deep;", "stopped"),
    ] {
        assert_fails(&with_statement(statement), None, expected);
    }
}

#[test]
fn a_broken_file_is_explained() {
    let class = |body: &str| format!("export default class JavaScript {{\n{body}\n}}");
    assert_fails("", None, "has to export a class");
    assert_fails("export default 1", None, "has to export a class");
    assert_fails(&" ".repeat(70_000), None, "more than 65,536 bytes");
    assert_fails(&class("start( {"), None, "SyntaxError");
    assert_fails(&class("start() { ) }"), Some(2), "SyntaxError");
    assert_fails(&class("\0"), None, "stopped");
    assert_fails(&format!("}}); (function () {{ {}", class("")), Some(1), "SyntaxError");
    assert_fails(&class(""), None, "no request() method");
    assert_fails(&class("async request() {}"), None, "can’t be async");
    assert_fails(&class("constructor() { this.memory = {}; }"), None, "Use start()");
    assert_fails(&class("memory = {};"), None, "Use start()");
    assert_fails(&format!("\nlet count = 0;\n{}", class("start() { count++; }")), Some(2), "top-level variable");
    assert_fails(
        &format!("const seen = {{}};\n{}", class("start() { seen.x = 1; }")),
        Some(3),
        "keep your state there",
    );
    assert_fails(&class("#seen = [];\nstart() { this.#seen = []; }"), Some(2), "private field");
    assert_fails(
        &format!("const seen = new Set();\n{}", class("start() { seen.add(1); }")),
        Some(3),
        "Set is read-only",
    );
    assert_fails(&class("seen = []; start() { this.seen.push(1); }"), Some(2), "keep your state there");
}

#[test]
fn ordinary_javascript_works() {
    let top = "/*\nexport default class Old {}\n*/\nexport const KINDS = new Set(['read']);
        class Failed extends Error { constructor() { super(); this.name = 'Failed'; } }\n";
    for statement in [
        "\nlet unindented = KINDS.has(op.kind);",
        "console.assert(new Failed().name === 'Failed', structuredClone(op));",
        "const entry = {}; (this.disk.log ??= []).push(entry); if (!this.disk.log.includes(entry)) throw 1;",
        "const down = n => n && 1 + down(n - 1); down(100);",
        "if (this.disk.hasOwnProperty('y')) throw 1;",
        // A list that grows at its end is saved in a quicker way, which must not lose other changes.
        "[l => l.reverse(), l => l[0].n++, l => l.splice(1, 1, 5, 6), l => l.length--, l => delete l[1]].forEach((change, i) => {
           const json = this.disk[`json${i}`] ?? '[{\"n\":1},2,3]', lists = [this.disk[i] ??= JSON.parse(json), JSON.parse(json)];
           if (JSON.stringify(lists[0]) !== json) throw 1;
           for (const list of lists) change(list), list.push(7, 8), this.disk[`json${i}`] = JSON.stringify(list); });",
        // Each call leaves garbage that only the cycle collector frees.
        "const cycle = { text: 'x'.repeat(9e6) }; cycle.self = cycle;",
    ] {
        assert_eq!(failure(&(top.to_owned() + &with_statement(statement))).map(|it| say(&it.why)), None, "{statement}");
    }
}

/// Each of these defines a counter, `next`, in a place that's hard to see. It either gets an error or starts at 0 every time.
#[test]
fn no_state_survives_a_handler() {
    for top in [
        "class A { n = 0; next = () => this.n++; } const { next } = new A();",
        "const { next } = class A { static n = 0; static next() { return A.n++; } };",
        "class A { static n = 0; static next() { return A.n++; } } const { next } = A; A = null;",
        "const { next } = { __proto__: { box: [0] }, next() { return super.box[0]++; } };",
        "const next = Function('let n = 0; return () => n++')();",
        "const next = function (box) { return box[0]++; }.bind(null, [0]);",
        "const all = new Set(), next = () => Set.prototype.add.call(all, {}).size - 1;",
        "const next = ((n, f = () => n++) => f)(0);",
        "let next; for (let n = 0; !next; ) next = () => n++;",
        "let next; try { throw 0; } catch (n) { next = () => n++; }",
        "let \\u006e = 0; const next = () => \\u006e++;",
        "const a = {} / 1; let n = 0; const next = () => n++; 1 / 1;",
        "class A { class\n static(n) { return () => n++; } } const next = new A().static(0);",
        "class A extends function () { return Math; } { #n = 0; static next() { return (#n in Math ? Math : new A()).#n++; } }
         const { next } = A;",
        "let n = 0; const next = () => { const old = n++; for (let i = 0; i < 2e5; i++); n = old; return old; };",
    ] {
        let code = format!("{top}\n{}", with_statement("if (next() !== 0) throw 'it survived';"));
        let why = failure(&code).map(|failure| say(&failure.why));
        assert!(why.as_ref().is_none_or(|why| why.contains("wouldn’t keep its value")), "{top}\n{why:?}");
    }
}

#[test]
fn an_exception_in_any_handler_shows_its_input_and_state() {
    let code = |handler: &str| {
        format!(
            "export default class {{ start() {{ this.memory.a = 1; this.disk.b = [2]; this.setTimer('t', 1);
               this.send('n2', {{ kind: 'Hi' }}); }} request() {{}} message() {{}} timer() {{}}
               {handler}() {{ this.memory.a = 5; this.disk.b.push(6); throw new Error('oops'); }} }}"
        )
    };
    for (handler, expected) in [
        ("start", ["start()", "{}", "{}"]),
        ("timer", ["timer(\"t\")", r#"{"a":1}"#, r#"{"b":[2]}"#]),
        ("message", [r#"message("n2", {"kind":"Hi"})"#, r#"{"a":1}"#, r#"{"b":[2]}"#]),
        ("request", [r#"request("c1", {"id":1,"kind":"read"})"#, r#"{"a":1}"#, r#"{"b":[2]}"#]),
    ] {
        let failure = failure(&code(handler)).expect("it throws");
        assert_eq!((failure.line, failure.context), (Some(3), Some(expected.map(str::to_owned))));
    }
}

#[test]
fn handlers_that_keep_triggering_each_other_are_stopped() {
    let ping = |to: &str| {
        let send = format!("for (const to of {to}) this.send(to, {{ kind: 'Ping' }});");
        format!("export default class {{ start() {{ {send} }} message() {{ {send} }} request() {{}} }}")
    };
    assert_fails(&ping("[this.id]"), None, "messages to itself");
    assert_fails(&ping("[...this.peers, ...this.peers]"), None, "more than 500 messages");
}

/// A JavaScript expression, made of values that are hard to pass to Rust.
fn expression() -> impl Strategy<Value = String> {
    let leaves = [
        "undefined",
        "null",
        "NaN",
        "-0",
        "1",
        "2.5",
        "1e300",
        "1n",
        "''",
        "'n1'",
        "'n2'",
        "'c1'",
        "'__proto__'",
        "'\\ud800'",
        "'\\0'",
        "'a b'",
        "'Ping'",
        "Symbol()",
        "this",
        "this.disk",
        "this.memory",
        "this.disk.a",
        "op",
        "JavaScript",
        "new Map()",
    ];
    proptest::sample::select(leaves.to_vec()).prop_map(str::to_owned).prop_recursive(3, 12, 2, |inner| {
        (inner.clone(), inner, 0..6_usize).prop_map(|(a, b, form)| match form {
            0 => format!("[{a}, {b}]"),
            1 => format!("({{ kind: {a}, id: {b} }})"),
            2 => format!("({{ kind: 'Ping', [{a}]: {b} }})"),
            3 => format!("({{ kind: 'Ping', toJSON: () => {a} }})"),
            4 => format!("({{ get kind() {{ return {a}; }}, toString: () => {b} }})"),
            _ => format!("Object.freeze({a})"),
        })
    })
}

fn statement() -> impl Strategy<Value = String> {
    (expression(), expression(), 0..12_usize, any::<bool>()).prop_map(|(a, b, form, is_caught)| {
        let statement = match form {
            0 => format!("this.send({a}, {b});"),
            1 => format!("this.send('n2', {b});"),
            2 => format!("this.reply(client, {b});"),
            3 => format!("this.setTimer({a}, {b});"),
            4 => format!("this.cancelTimer({a});"),
            5 => format!("this.disk[{a}] = {b};"),
            6 => format!("this.disk.a = {b};"),
            7 => format!("this.disk = {a};"),
            8 => format!("this.memory = {a};"),
            9 => format!("this.memory[{a}] = {b};"),
            10 => format!("console.log({a}, {b});"),
            _ => format!("throw {a};"),
        };
        if is_caught { format!("try {{ {statement} }} catch {{}}") } else { statement }
    })
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn any_values_give_the_same_result_twice(statements in proptest::collection::vec(statement(), 1..5)) {
        let code = with_statement(&statements.concat());
        let first = failure(&code);
        // Another thread has its own interpreter.
        let second = std::thread::scope(|scope| scope.spawn(|| failure(&code)).join().expect("no panic"));
        prop_assert!(first.as_ref().is_none_or(|failure| !say(&failure.why).contains('⟦')));
        prop_assert_eq!(first, second);
    }
}
