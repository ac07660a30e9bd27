//! Ordinary mistakes get a message that names their cause.

use std::{
    io::{Read, Write},
    os::unix::net::UnixListener,
    process::Stdio,
};

use quorum_lab_processes::Language::{self, Go, Python};

use super::project::{Project, edited, example};

/// Each mistake has a line for the top of the file, a line for the handler, and its message. `@` is the handler's line.
fn names(language: Language, [top, handler]: [&str; 2], mistakes: &[[&str; 3]]) {
    let (project, starter) = (Project::new(language, "at-most-once"), example(language, "at-most-once/starter"));
    for [global, statement, expected] in mistakes {
        let code = edited(&starter, &[[top, &format!("{top}\n{global}")], [handler, statement]]);
        let line = 1 + code.lines().position(|line| line.trim() == *statement).expect(statement);
        let printed = project.test(&code, "store", 1);
        assert!(
            printed.contains(&expected.replace('@', &format!("{}:{line}", language.main_file()))),
            "{statement}: {printed}"
        );
    }
}

#[test]
#[ignore = "it takes half a minute"]
fn in_python() {
    let mistakes = [
        ["seen = []", "seen.append(op); values['n'] = str(len(seen))", "global variable"],
        ["store = {}", "store.update(values); values.clear(); values = store", "global variable"],
        [
            "import time",
            "values['t'] = str(time.time())",
            "@: the same call got different answers, and this line reads the clock",
        ],
        [
            "import random",
            "self.set_timer('t', random.randint(900, 9000))",
            "@: the same call got different answers, and this line uses rand",
        ],
        ["", "[self.log(name) for name in set('abcdefghijkl')]", "sort its keys"],
        ["", "print('got', op.id)", "printed “got 1” to stdout"],
        ["print('hello')", "pass", "printed “hello” to stdout"],
        ["", "values['missing']", "@: KeyError"],
        ["", "self.reply('n1', ok=True)", "@: \"n1\" isn’t a client"],
        ["", "self.set_timer('t', 0)", "1 to 60,000 ms"],
        ["", "values['big'] = 'x' * 70_000", "memory is too large"],
        ["", "while True: values.get('x')", "@: the handler ran for too long"],
        ["import os", "os._exit(0)", "ended in the middle of a handler"],
        ["", "self.log('got', op.kind)", "n1: got put"],
        ["", "if if", "SyntaxError"],
    ];
    names(Python, ["from quorum import Node, Op, run", "# TODO: append"], &mistakes);
}

#[test]
#[ignore = "it builds many programs"]
fn in_go() {
    let mistakes = [
        ["var count int", "count++; s.Log(count)", "global variable"],
        [
            "import \"time\"",
            "s.Log(time.Now())",
            "@: the same call got different answers, and this line reads the clock",
        ],
        [
            "import \"math/rand\"",
            "s.SetTimer(\"t\", 900+rand.Intn(9000))",
            "@: the same call got different answers, and this line uses rand",
        ],
        ["", "for n := range map[int]int{1: 1, 2: 2, 3: 3, 4: 4, 5: 5, 6: 6} { s.Log(n) }", "sort its keys"],
        ["import \"fmt\"", "fmt.Print(\"got\")", "printed “got” to stdout"],
        ["", "s.Log(s.Peers[7])", "@: runtime error: index out of range"],
        ["", "for op.ID > 0 { values[\"x\"] = op.Key }", "@: the handler ran for too long"],
        ["", "s.Log(\"got %s from %s\", op.Kind, client)", "n1: got put from c1"],
        ["", "unknown()", "undefined: unknown"],
    ];
    names(Go, ["import \"lab/quorum\"", "// TODO: append"], &mistakes);
}

/// Adds fields to the starter's memory. One run has to report them all. Each has its message, which is empty if it's fine.
fn reports_fields(language: Language, [top, imports]: [&str; 2], last_field: &str, fields: &[[&str; 2]]) {
    let added: String = fields.iter().map(|[field, _]| format!("\n    {field}")).collect();
    let edits = [[top, &format!("{top}\n{imports}")], [last_field, &format!("{last_field}{added}")]];
    let code = edited(&example(language, "at-most-once/starter"), &edits);
    let printed = Project::new(language, "at-most-once").test(&code, "store", 1);
    for [field, expected] in fields {
        let line = 1 + code.lines().position(|line| line.trim() == *field).expect(field);
        let message = format!("{}:{line}: {expected}", language.main_file());
        assert_eq!(printed.contains(&message), !expected.is_empty(), "{field}: {printed}");
    }
}

#[test]
fn python_reports_all_unsupported_types_at_once() {
    let types = "from collections import defaultdict\nfrom typing import NewType, Optional, Union\nClient = NewType('Client', str)\n\
                 @dataclass\nclass Idle: pass\n@dataclass\nclass Busy: pass";
    let plain_dict = "can't hold a defaultdict. Use a plain dict and .get";
    let fields = [
        ["seen: set[int] = field(default_factory=set)", "Memory.seen can't hold a set. Use a list."],
        ["last: Optional[Client] = None", ""],
        ["a: dict[str, int] = field(default_factory=lambda: defaultdict(int))", &format!("Memory.a {plain_dict}")],
        ["b: defaultdict[str, int] = field(default_factory=defaultdict)", &format!("Memory.b {plain_dict}")],
        ["state: Union[Idle, Busy] = field(default_factory=Idle)", "Memory.state is a union, but only X | None works"],
    ];
    let last_field = "values: dict[str, str] = field(default_factory=dict)";
    reports_fields(Python, ["from quorum import Node, Op, run", types], last_field, &fields);
}

#[test]
#[ignore = "it builds a program"]
fn go_reports_all_unsupported_types_at_once() {
    let fields = [
        ["Count int `json:\"-\"`", "Memory.Count has the tag json:\"-\", but fields can't be left out"],
        ["Limit int `json:\"-\"`", "Memory.Limit has the tag"],
        ["Names []string", ""],
        ["since int", "Memory.since isn't exported"],
        ["Times []time.Time", "Memory.Times can't hold a time.Time"],
    ];
    reports_fields(Go, ["import \"lab/quorum\"", "import \"time\""], "Values map[string]string", &fields);
}

#[test]
fn in_the_command_or_the_library() {
    let project = Project::new(Python, "lock");
    assert!(project.run("node test --contract lock -- ./missing", 1).contains("“./missing” can’t be started"));
    assert!(project.run("node test server.py --contract lock", 2).contains("-- python3 server.py"));
    assert!(project.run("serve python3 server.py", 2).contains("put `--` before"));
    for (script, expected) in [
        (r#"echo '{"quorum":2}'"#, "version 2"),
        (r#"exec <&-; echo '{"quorum":1}'"#, "ended in the middle"),
        (r#"echo '{"quorum":1}'; sleep 600"#, "endless loop"),
        (r#"echo '{"quorum":1}'; while read call; do echo '{"memory":{},"effects":7}'; done"#, "can’t be read"),
    ] {
        project.write("server.sh", script);
        let printed = project.run("node test --contract lock -- sh server.sh", 1);
        assert!(printed.contains(expected), "{script}: {printed}");
    }
}

/// The program's child connects to a socket of the test. When the child ends, so does the connection.
#[test]
fn no_child_outlives_the_command() {
    let project = Project::new(Python, "lock");
    let listener = UnixListener::bind(project.path("alive")).expect("a socket");
    let child = "s = socket.socket(socket.AF_UNIX); s.connect('alive'); s.recv(1); os.system('echo oops')";
    project.write(
        "server.py",
        format!("import os, socket, time\nif os.fork(): os.wait()\nelse: {child}; time.sleep(60); s.send(b'alive')"),
    );
    for is_killed in [false, true] {
        let mut command = project.command("node test --contract lock -- python3 server.py");
        let mut quorum = command.stdout(Stdio::null()).spawn().expect("it starts");
        let (mut connection, mut said) = (listener.accept().expect("the child connects").0, String::new());
        if is_killed { quorum.kill() } else { connection.write_all(b"!") }.expect("it runs");
        quorum.wait().expect("it ends");
        let _closed = (connection.write_all(b"!"), connection.read_to_string(&mut said));
        assert_eq!(said, "");
    }
}

#[test]
fn a_program_can_clean_up_after_its_input_has_ended() {
    let project = Project::new(Python, "lock");
    project.write("server.sh", "python3 server.py; echo done > cleaned-up");
    project.run("node test --contract lock -- sh server.sh", 1);
    assert_eq!(project.read("cleaned-up"), "done\n");
}
