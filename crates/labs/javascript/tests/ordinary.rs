//! JavaScript as students write it either works, or gets a message that names the cause and the line.

use quorum_javascript::{Assignment, Judge};
use quorum_kernel::Contract;
use quorum_text::say;

/// A correct key-value server. `top` comes before the class, `members` are in it, and `statement` runs for each request.
fn server(top: &str, members: &str, statement: &str) -> String {
    format!(
        "{top}
export default class Node {{
  {members}
  start() {{ this.disk.s ??= {{ data: {{}}, seen: {{}} }}; }}
  request(client, op) {{
    {statement}
    const s = this.disk.s;
    if (op.kind !== 'get' && op.id > (s.seen[client] ?? 0)) {{
      s.data[op.key] = (op.kind === 'append' ? s.data[op.key] ?? '' : '') + op.value;
      s.seen[client] = op.id;
    }}
    this.reply(client, {{ value: s.data[op.key] }});
  }}
}}
"
    )
}

/// Says what's wrong with the result. The code has to pass if `expected` is empty. Otherwise, it has to fail with that
/// message, in the line that has the comment `/*!*/`.
fn complaint(code: &str, expected: &str) -> Option<String> {
    let tests = Some(vec!["one-client".to_owned()]);
    let assignment = Assignment { contract: Contract::Kv, servers: 1, tests, budget: None };
    let failure = Judge::tests(&assignment, code).expect("a valid assignment").finish().failure;
    let found = failure.map(|failure| (failure.line, say(&failure.why)));
    let marked = (1..).zip(code.lines()).find(|(_, line)| line.contains("/*!*/")).map(|(number, _)| number);
    let is_right = match &found {
        None => expected.is_empty(),
        Some((line, why)) => !expected.is_empty() && why.contains(expected) && *line == marked,
    };
    (!is_right).then(|| format!("{code}\nexpected {expected:?} in line {marked:?}, but got {found:?}"))
}

/// Checks each file as it is, with Windows line endings, and with a constant that makes it run again for every handler.
#[track_caller]
fn check(files: impl IntoIterator<Item = (String, &'static str)>) {
    let complaint = |(code, expected): (String, &str)| {
        let variants = [code.replace('\n', "\r\n"), format!("{code}\nconst NOT_PLAIN = new Set();"), code];
        variants.iter().find_map(|code| complaint(code, expected))
    };
    let complaints: Vec<_> = files.into_iter().filter_map(complaint).collect();
    assert!(complaints.is_empty(), "{}", complaints.join("\n\n"));
}

#[test]
fn a_class_can_be_exported_in_many_ways() {
    let file = |start: &str, end: &str| server("", "", "").replace("\nexport default class Node", start) + end;
    let working = [
        ("class Node", "export default Node"),
        ("class Node", "export { Node as default };"),
        ("const A = 1; class Node", "export {\n  A,\n  Node as default,\n}"),
        ("export { Node as default }\nclass Node", ""),
        ("class Node", "module.exports = Node;"),
        ("class Node", "exports.default = Node;"),
        ("module.exports = class", ""),
        ("const Node = class", ";export default Node; // the end"),
        ("export default class", ""),
        ("export\ndefault\nclass\nNode", "Node.VERSION = 1"),
        ("const A = 1; export /* it */ default class Node", "export const B = 2; export function f() {}"),
        ("class Base", "export default class extends Base {}"),
        (
            "const mixin = Base => class extends Base",
            ";export default class Node extends mixin(Object.getPrototypeOf(class extends class {} {})) {}",
        ),
        ("class Base", "export default function Node() {}\nNode.prototype = Object.create(Base.prototype);"),
        ("#!/usr/bin/env node\nexport default class Node", ""),
        ("\u{feff}'use strict'\nexport default class Node", ""),
        ("// #!\nconst module = 1, exports = 2;\nexport default class Node", ""),
    ];
    check(working.map(|(start, end)| (file(start, end), "")));
    check([
        (file("\nclass Node /*!*/", ""), "export default class Node"),
        (file("class Node", "export { Node }; /*!*/"), "export default class Node"),
        (server("\nimport fs from 'fs'; /*!*/", "", ""), "can’t import"),
        (server("\nconst fs = require('fs'); /*!*/", "", ""), "require isn’t available"),
    ]);
}

#[test]
fn a_local_object_can_shadow_a_property_of_its_prototype() {
    let working = [
        "const o = {}; o.toString = () => 'a'; if (`${o}` !== 'a' || `${{}}` === 'a') throw 1;",
        "const o = Object.assign({}, { valueOf: () => 2 }); if (o + 1 !== 3) throw 1;",
        "for (const key of ['constructor', 'hasOwnProperty']) { this.disk.s[key] = 1; this.memory[key] = 1; }",
        "const e = new TypeError(); e.name = 'A'; e.name = 'B'; e.message = 'c'; if (`${e}` !== 'B: c') throw 1;",
        "function F() {} F.prototype = {}; F.prototype.constructor = F; F.call = 1;",
        "const a = [1]; a.join = () => 'b'; a[Symbol.iterator] = () => [2].values(); if (a + [...a] !== 'b2') throw 1;",
        "const m = new Map(); m['get'] = m.toJSON = () => 1; if (JSON.stringify(m) !== '1') throw 1;",
        "const o = Object.create(BASE); o.size += 1; if (o.size + BASE.size !== 3) throw 1;",
    ];
    let failing = [
        "Object.prototype.toString = () => 'a'; /*!*/",
        "Object.prototype.toString.count = 1; /*!*/",
        "TypeError.prototype.name = 'A'; /*!*/",
        "BASE.toString = () => 'a'; /*!*/",
        "Object.create(BASE); BASE.size = 2; /*!*/",
    ];
    let file = |statement| server("const BASE = { size: 1 };", "", statement);
    check(working.map(|statement| (file(statement), "")));
    check(failing.map(|statement| (file(statement), "only this.memory and this.disk can change")));
}

#[test]
fn code_without_hidden_state_works() {
    let working = [
        ("let LIMIT = 5; var a, b = [1];", "", "if (LIMIT + b[0] !== 6 || a) throw 1;"),
        ("const T = {}; for (let i = 0; i < 3; i++) T[i] = () => i;", "", "if (T[2]() !== 2) throw 1;"),
        (
            "const text = `\nlet x = ${`{${1}`};\nexport default 1`;",
            "",
            "if (text !== '\\nlet x = {1;\\nexport default 1') throw 1;",
        ),
        ("/* a\nlet x; */ // export default 1\nconst q = /['`{/]/, half = 4 / 2 / 1;", "", "q.test('a');"),
        ("const WORD = /\\w/g;", "", "if (!WORD.test('a')) throw 1;"),
        ("const { max, min: least } = Math, log = console.log;", "", "log(max(1, least(2, 3)));"),
        ("const 多数 = n => n / 2;", "", "let i = 多数(2); i++ / 2;"),
        ("const add = a => b => a + b, inc = add(1);", "", "if (inc(1) !== 2) throw 1;"),
        (
            "const ALL = (() => { const all = []; for (var i = 0; i < 3; i++) all.push(i); return all; })();",
            "",
            "ALL.at(0);",
        ),
        ("class Pair {\n#a = 0;\nset(a) { this.#a = a; } }", "", "new Pair().set(1);"),
        ("function Box() { this.size = 1; } Box.prototype.size = 0;", "", "if (!new Box().size) throw 1;"),
        ("const Role = { A: Symbol() };", "", "if (op.kind === Role.A) throw 1;"),
        (
            "",
            "static MAX = 3; static #MIN = 1; static { Node.SUM = Node.MAX + Node.#MIN; }",
            "if (Node.SUM !== 4) throw 1;",
        ),
        ("", "#max = 3\n#twice = n => 2 * n\n#thrice(n) { return 3 * n }", "this.#twice(this.#thrice(this.#max));"),
        (
            "",
            "get data() { return this.disk.s.data; } set last(id) { this.memory.id = id; }",
            "this.last = this.data.x;",
        ),
        ("", "majority = this.servers.length / 2; f = () => this.majority;", "if (this.f() !== 0.5) throw 1;"),
        ("", "constructor() { this.f = this.f.bind(this); } f() { return this.id; }", "[1].map(this.f);"),
        ("", "async note() { this.memory.a = 1; }", "this.note();"),
        ("", "*ids() { yield 1; } let() {}", "switch (op.id) { case 1:\nconst o = { const: [...this.ids()] }; }"),
        ("", "", "this.memory.list = [undefined, , 1.5, -0, '\"\\n\\ud800é']; this.memory.gone = undefined;"),
        ("", "", "if (2n ** 64n < 1n) throw 1;"),
    ];
    check(working.map(|(top, members, statement)| (server(top, members, statement), "")));
}

#[test]
fn hidden_state_is_reported_at_its_line() {
    let hidden = [
        ("  let count = 0; /*!*/", "", "count++;"),
        ("let a = 1,\n  b; /*!*/", "", "b = op.id;"),
        ("function f(n) { return n; }\nlet n; /*!*/", "", "n = 1;"),
        ("if (true) { var last; } /*!*/", "", "last = op;"),
        ("export let [x, { y }] = [1, {}]; /*!*/", "", "y = 1;"),
        ("let n = 0; /*!*/", "", "try { n++; } catch {}"),
        ("  const seen = {};", "", "seen[client] = op.id; /*!*/"),
        ("const a = 1, { list } = { list: [] };", "", "list.push(1); /*!*/"),
        ("const state = Object.freeze({ list: [1] });", "", "state.list.pop(); /*!*/"),
        ("const seen = new Map([['a', {}]]);", "", "seen.get('a').x = 1; /*!*/"),
        ("const seen = new WeakSet();", "", "seen.add(op); /*!*/"),
        ("function count() { count.n = 1; } /*!*/", "", "count();"),
        ("const next = (() => {\nlet a = 1, n = 0; /*!*/\nreturn () => ++n; })();", "", "next();"),
        (
            "function counter(n) { /*!*/\nreturn { next() { return n++; } }; }\nconst ids = counter(0);",
            "",
            "ids.next();",
        ),
        ("const counter = n => () => n++; /*!*/\nconst next = counter(0);", "", "next();"),
        ("const add = (function () { const all = [];\nreturn x => all.push(x); /*!*/\n})();", "", "add(1);"),
        ("let next; {\nlet n = 0; /*!*/\nnext = () => n++; }", "", "next();"),
        ("function* count() { for (let n = 0; ; ) yield n++; }\nconst ids = count();", "", "ids.next(); /*!*/"),
        ("class Ids {\n#n = 0; /*!*/\nnext() { return this.#n++; } }\nconst ids = new Ids();", "", "ids.next();"),
        ("function Box() {} Box.prototype.all = [];", "", "new Box().all.push(1); /*!*/"),
        ("class Store { static all = []; }", "", "Store.all.push(1); /*!*/"),
        ("", "static count = 0;", "Node.count++; /*!*/"),
        ("", "static #count = 0; /*!*/", "Node.#count++;"),
        ("", "#seen /*!*/", "this.#seen = {};"),
        ("", "#seen = new Set();", "this.#seen.add(1); /*!*/"),
        ("", "constructor() {\nlet n = 0; /*!*/\nthis.next = () => n++; }", "this.next();"),
        ("", "count = 0;", "this.count++; /*!*/"),
    ];
    check(hidden.map(|(top, members, statement)| (server(top, members, statement), "wouldn’t keep its value")));
}

#[test]
fn logging_never_stops_a_server() {
    let statements = [
        "console.log({ votes: new Set([1]), map: new Map([[1, 2]]), f() {}, r: /x/ });",
        "const a = { n: 1n }; a.a = a; console.log(a, 2n, Symbol(), Object.create(null), this, this.disk);",
        "console.log({ get x() { throw 1; } }, '\\ud800', 'x'.repeat(1e6));",
        "for (let i = 0; i < 5000; i++) console.log(i);",
        "for (const name of 'table dir group groupCollapsed groupEnd time timeEnd count trace clear'.split(' ')) console[name](op);",
    ];
    check(statements.map(|statement| (server("", "", statement), "")));
    check([(server("console.log('loaded');", "constructor() { console.log(this.id); }", ""), "")]);
}

#[test]
fn other_mistakes_name_their_cause() {
    let store = "class Store { data = {}; read() {} get first() { return {}; } }";
    let mistakes = [
        ("", "async answer() { this.replyy(); } /*!*/", "this.answer();", "not a function"),
        ("", "async answer() {\nawait 1; /*!*/\n}", "this.answer();", "can’t be async"),
        ("", "constructor(id) { this.id = id; } /*!*/", "", "this.id is read-only"),
        ("", "", "this.peers = []; /*!*/", "this.peers is read-only"),
        ("const A = Symbol('a');", "", "this.memory.role = A; /*!*/", "isn’t plain data (role: Symbol(a))"),
        ("const A = Symbol('a');", "", "this.memory[A] = 1; /*!*/", "Symbol(a)"),
        ("", "", "this.disk.s.list = [Symbol()]; /*!*/", "isn’t plain data"),
        ("", "", "this.reply(client, { value: Symbol() }); /*!*/", "isn’t plain data"),
        ("", "", "this.memory = { votes: new Set() }; /*!*/", "votes: Set"),
        ("", "", "this.memory.count++; /*!*/", "count: NaN"),
        ("", "", "this.disk.id = 1n; /*!*/", "id: BigInt"),
        (
            store,
            "",
            "this.disk.store ??= new Store();\nthis.disk.store.read(); /*!*/",
            "stored objects lose their class",
        ),
        (store, "", "this.memory.store ??= new Store();\nthis.memory.store.first.x; /*!*/", "has no first"),
        (store, "", "this.disk.s.write(); /*!*/", "not a function"),
    ];
    check(mistakes.map(|(top, members, statement, expected)| (server(top, members, statement), expected)));
}
