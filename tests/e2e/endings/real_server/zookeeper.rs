//! A cluster of three ZooKeeper servers, which is set up as three of the lessons say.

use super::Check;
use crate::{code, shell::Shell};
use std::{thread, time::Duration};

pub const CHECKS: &[Check] = &[
    ("zab-broadcast", elects_a_leader),
    ("zab-recovery", allows_20_seconds),
    ("consensus-compared", shows_the_role),
    ("zookeeper-guarantees", only_writes_version_0),
    ("zookeeper-watches", reports_a_change),
    ("zookeeper-at-work", reports_a_change),
    ("zookeeper-lock", puts_an_id_into_the_name),
    ("zab-primary-order", shows_the_epoch),
    ("zab-is-not-an-election", an_empty_server_does_not_vote),
];

pub fn start(shell: &mut Shell) {
    let mut members = code::of("zab-broadcast", "en");
    for name in ["oslo", "lima", "rome"] {
        let ports = format!("127.0.0.1:{}:{}", shell.port("FOLLOW"), shell.port("ELECT"));
        members = code::fill(&members, &format!("{name}:2888:3888"), &ports);
    }
    shell.set("CLASSPATH", "/usr/share/java/zookeeper.jar");
    shell.set("OPTION", code::of("zab-is-not-an-election", "en").trim());
    for id in 1..=3 {
        let port = shell.port(&format!("PORT{id}"));
        // The first server also gets the limits from the lesson about recovery.
        let limits = if id == 1 { code::of("zab-recovery", "en") } else { String::new() };
        let settings = format!(
            "dataDir=data{id}\ndataLogDir=log{id}\nclientPortAddress=127.0.0.1\nclientPort={port}\n\
             admin.enableServer=false\n4lw.commands.whitelist=srvr,conf\n{members}{limits}"
        );
        shell.write(&format!("{id}.cfg"), &settings);
        shell.run(&format!("mkdir data{id} log{id}; echo {id} > data{id}/myid; touch log{id}/initialize"));
        start_server(shell, id);
    }
    // Debian's scripts read the settings from the file next to them.
    shell.write("zkEnv.sh", "JAVA=java ZOOCFGDIR=$HOME ZOOCFG=$HOME/1.cfg ZOO_LOG_DIR=$HOME");
    shell.run("cp /usr/share/zookeeper/bin/zk{Server,Cli}.sh .");
    shell.define("ask() { echo $1 | nc 127.0.0.1 $2; }");
}

fn start_server(shell: &mut Shell, id: u8) {
    shell.start(
        &format!("server{id}"),
        &format!("java $OPTION org.apache.zookeeper.server.quorum.QuorumPeerMain {id}.cfg"),
    );
}

/// Types commands into ZooKeeper's shell. It goes on after a command has failed.
fn zk_cli(shell: &Shell, commands: &str) -> String {
    shell.write("typed", commands);
    shell.run("zkCli.sh -server 127.0.0.1:$PORT1 < typed || true")
}

fn elects_a_leader(shell: &mut Shell, _: &str) {
    let modes = "for port in $PORT1 $PORT2 $PORT3; do ask srvr $port; done | grep Mode | sort | xargs";
    shell.wait_for(modes, "Mode: follower Mode: follower Mode: leader");
}

fn allows_20_seconds(shell: &mut Shell, _: &str) {
    assert_eq!(
        shell.run("declare $(ask conf $PORT1 | grep -E 'tickTime|initLimit'); echo $((tickTime * initLimit))"),
        "20000"
    );
}

fn shows_the_role(shell: &mut Shell, code: &str) {
    shell.prints(&code::commands(code)[1], &shell.run("ask srvr $PORT1 | grep Mode"));
}

fn only_writes_version_0(shell: &mut Shell, code: &str) {
    let output = zk_cli(shell, &format!("create /seat free\n{code}{}get /seat\n", code::fill(code, "Ada", "Bob")));
    for text in ["dataVersion = 0", "dataVersion = 1", "version No is not valid"] {
        assert!(output.contains(text), "“{text}” is missing in:\n{output}");
    }
    assert_eq!(output.lines().filter(|line| *line == "Ada").count(), 2, "{output}");
}

fn reports_a_change(shell: &mut Shell, code: &str) {
    // The last `sync` only returns after the watch's event.
    let output = zk_cli(shell, &format!("create /price 10\n{code}set /price 12\nsync /price\ndelete /price\n"));
    assert!(output.contains("Sync is OK\n10\n") && output.contains("NodeDataChanged path:/price"), "{output}");
}

fn puts_an_id_into_the_name(shell: &mut Shell, code: &str) {
    let program = r#"import org.apache.curator.framework.*;
        import org.apache.zookeeper.CreateMode;
        class Lock { public static void main(String[] server) throws Exception {
            var client = CuratorFrameworkFactory.newClient(server[0], new org.apache.curator.retry.RetryOneTime(1));
            client.start();
            client.create().forPath("/lock");
            CODE
            System.out.println(client.getChildren().forPath("/lock"));
            client.close();
        } }"#;
    shell.write("Lock.java", &program.replace("CODE", code));
    let jars = "$CLASSPATH:$(echo /usr/share/java/{curator-{client,framework},guava}.jar | tr ' ' :)";
    shell.run(&format!("java -cp {jars} Lock.java 127.0.0.1:$PORT1 > entries"));
    shell.run("cat entries; grep -qE '_c_[-0-9a-f]{36}-entry-0{10}' entries");
}

fn shows_the_epoch(shell: &mut Shell, code: &str) {
    let status = shell.run(&code::fill(code, "localhost 2181", "127.0.0.1 $PORT1"));
    let zxid = status.lines().find_map(|line| u64::from_str_radix(line.strip_prefix("Zxid: 0x")?, 16).ok());
    assert_eq!((zxid.expect("a zxid") >> 32).to_string(), shell.run("cat data1/version-2/currentEpoch"));
}

fn an_empty_server_does_not_vote(shell: &mut Shell, code: &str) {
    shell.kill("server2");
    shell.kill("server3");
    shell.run("rm -r data3/version-2 log3/version-2");
    start_server(shell, 3);
    shell.wait_for("ask srvr $PORT3", "not currently serving");
    // With the empty server's vote, the first one would be the leader by now.
    thread::sleep(Duration::from_secs(20));
    shell.prints("ask srvr $PORT1", "not currently serving");
    start_server(shell, 2);
    elects_a_leader(shell, code);
}
