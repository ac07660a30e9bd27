//! A cluster of three etcd servers.

use super::Check;
use crate::{code, shell::Shell};

pub const CHECKS: &[Check] = &[
    ("raft-election", shows_one_leader),
    ("consensus-compared", |shell, code| shows_one_leader(shell, &code::commands(code)[0])),
    ("raft-replication", shows_the_committed_index),
    ("state-machine", only_books_a_free_seat),
    ("locks-compared", tokens_grow),
    ("etcd-lock", only_the_owner_writes),
    ("etcd-inconsistency", checksums_match),
    ("majorities", reports_a_dead_server),
    ("raft-membership", replaces_the_dead_server),
    ("stale-reads", only_a_stale_read_works_without_a_majority),
    ("raft-at-work", |shell, code| {
        ["lima", "kiel"].into_iter().for_each(|name| start_server(shell, name, "etcd"));
        shell.wait_for("etcdctl get price", "12");
        only_a_stale_read_works_without_a_majority(shell, code);
    }),
    ("raft-prevote", a_lone_server_keeps_its_term),
    ("never-deciding", triples_the_timeout),
];

/// Chooses a server's ports, and returns its entry in `--initial-cluster`.
fn member(shell: &mut Shell, name: &str) -> String {
    shell.port(&format!("CLIENT_{name}"));
    format!("{name}=http://127.0.0.1:{}", shell.port(&format!("PEER_{name}")))
}

fn start_server(shell: &mut Shell, name: &str, command: &str) {
    let (client, peer) = (format!("http://127.0.0.1:$CLIENT_{name}"), format!("http://127.0.0.1:$PEER_{name}"));
    let urls = format!(
        "--listen-client-urls {client} --advertise-client-urls {client} \
         --listen-peer-urls {peer} --initial-advertise-peer-urls {peer}"
    );
    shell.start(name, &format!("{} --name {name} {urls}", command.trim()));
}

pub fn start(shell: &mut Shell) {
    let names = ["oslo", "lima", "pune"];
    let cluster = names.map(|name| member(shell, name)).join(",");
    for name in names {
        start_server(shell, name, &format!("etcd --initial-cluster {cluster}"));
    }
    shell.set("ETCDCTL_ENDPOINTS", shell.run("echo 127.0.0.1:$CLIENT_oslo"));
    shell.wait_for("etcdctl endpoint health --cluster", "");
}

/// One column of etcdctl's table.
fn column(table: &str, title: &str) -> Vec<String> {
    let mut rows = table.lines().filter(|line| line.starts_with('|')).map(|row| row.split('|').map(str::trim));
    let index = rows.next().and_then(|mut titles| titles.position(|other| other == title));
    let index = index.unwrap_or_else(|| panic!("{title} is missing in:\n{table}"));
    rows.filter_map(|mut row| row.nth(index)).map(str::to_owned).collect()
}

fn shows_one_leader(shell: &mut Shell, code: &str) {
    let table = shell.run(code);
    let mut leaders = column(&table, "IS LEADER");
    leaders.sort();
    assert_eq!(leaders, ["false", "false", "true"]);
    assert_eq!(column(&table, "RAFT TERM").len(), 3);
}

fn shows_the_committed_index(shell: &mut Shell, code: &str) {
    let highest = || {
        let indexes = column(&shell.run(code), "RAFT INDEX");
        indexes.iter().map(|index| index.parse::<u64>().expect("a number")).max().expect("a server")
    };
    let before = highest();
    shell.run("etcdctl put price 9");
    assert!(highest() > before);
}

fn only_books_a_free_seat(shell: &mut Shell, code: &str) {
    shell.prints(code, "SUCCESS");
    shell.prints(&code::fill(code, "Ada", "Bob"), "FAILURE");
    assert_eq!(shell.run("etcdctl get seat --print-value-only"), "Ada");
}

fn tokens_grow(shell: &mut Shell, code: &str) {
    shell.write("sell-seat.sh", "#!/bin/sh\necho $ETCD_LOCK_REV; sleep 0.3; echo $ETCD_LOCK_REV");
    let output = shell.run(&format!("chmod +x sell-seat.sh; for _ in 1 2 3; do {} & done; wait", code.trim()));
    let tokens: Vec<u64> = output.lines().map(|token| token.parse().expect("a token")).collect();
    assert!(matches!(tokens[..], [a, b, c, d, e, f] if a == b && b < c && c == d && d < e && e == f), "{tokens:?}");
}

fn only_the_owner_writes(shell: &mut Shell, code: &str) {
    let program = r#"package main
        import ("context"; "fmt"; "os"; "go.etcd.io/etcd/clientv3"; "go.etcd.io/etcd/clientv3/concurrency")
        func main() {
            ctx := context.Background()
            client, _ := clientv3.NewFromURL(os.Getenv("ETCDCTL_ENDPOINTS"))
            session, _ := concurrency.NewSession(client)
            mutex := concurrency.NewMutex(session, "/prices")
            mutex.Lock(ctx)
            for try := 0; try < 2; try++ {
                CODE
                fmt.Println(resp.Succeeded, err)
                client.Revoke(ctx, session.Lease())
            }
        }"#;
    shell.write("main.go", &program.replace("CODE", code));
    let output = shell.run("GO111MODULE=off CGO_ENABLED=0 GOPATH=$SERVERS/usr/share/gocode go run main.go");
    assert!(output.contains("true <nil>\n") && output.contains("false <nil>"), "{output}");
}

fn checksums_match(shell: &mut Shell, code: &str) {
    shell.write("hashkv.sh", code);
    let checksums = "bash hashkv.sh | cut -d , -f 2 | uniq -c";
    let before = shell.wait_for(checksums, "3  ");
    shell.run("etcdctl put price 12");
    assert_ne!(shell.wait_for(&format!("etcdctl get price > /dev/null; {checksums}"), "3  "), before);
}

fn reports_a_dead_server(shell: &mut Shell, code: &str) {
    assert_eq!(shell.run(code).matches("is healthy").count(), 3);
    shell.kill("pune");
    shell.wait_for("etcdctl get price", "");
    assert_eq!(shell.prints(code, "is unhealthy").matches("is healthy").count(), 2);
}

fn replaces_the_dead_server(shell: &mut Shell, code: &str) {
    let [remove, add, promote] = &code::commands(code)[..] else { panic!("three commands") };
    let id = |name| format!("$(etcdctl member list | grep {name} | cut -d , -f 1)");
    member(shell, "kiel");
    // etcd refuses changes until its servers have been connected for five seconds.
    shell.wait_for(&code::fill(remove, "PUNE_ID", &id("pune")), "removed");
    let added = shell.wait_for(&code::fill(add, "kiel:2380", "127.0.0.1:$PEER_kiel"), "added");
    let cluster = added.lines().find_map(|line| line.strip_prefix("ETCD_INITIAL_CLUSTER=")).expect("the members");
    start_server(shell, "kiel", &format!("etcd --initial-cluster {cluster} --initial-cluster-state existing"));
    shell.wait_for("etcdctl member list | grep kiel", "true");
    shell.wait_for(&code::fill(promote, "KIEL_ID", &id("kiel")), "promoted");
    shell.wait_for("etcdctl member list | cut -d , -f 3,6 | sort | xargs", "kiel, false lima, false oslo, false");
}

fn only_a_stale_read_works_without_a_majority(shell: &mut Shell, code: &str) {
    let [fresh, stale] = &code::commands(code)[..] else { panic!("two commands") };
    shell.prints(fresh, "price\n12");
    shell.kill("lima");
    shell.kill("kiel");
    shell.prints(stale, "price\n12");
    shell.prints(fresh, "Error");
    shell.prints("etcdctl get price", "Error");
}

fn a_lone_server_keeps_its_term(shell: &mut Shell, code: &str) {
    shell.kill("oslo");
    start_server(shell, "oslo", code);
    // Without PreVote, it would become a candidate, and each attempt would start a new term.
    shell.wait_for("grep -o 'became pre-candidate at term .*' oslo.log | uniq -c", "2 became");
    shell.run("! grep 'became candidate' oslo.log");
}

fn triples_the_timeout(shell: &mut Shell, code: &str) {
    shell.prints("etcd --help", "--election-timeout '1000'");
    member(shell, "rome");
    start_server(shell, "rome", code);
    assert!(shell.wait_for("grep 'election = ' rome.log", "").ends_with("3000ms"));
}
