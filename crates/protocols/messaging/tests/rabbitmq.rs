//! Compares our redeliveries with those of Debian's RabbitMQ, through its STOMP plugin. `cargo xtask test --release` gets the
//! server, and names its folder in `RABBITMQ`.

use std::{
    collections::{BTreeMap, VecDeque},
    env, fs,
    io::{BufRead, BufReader, Write},
    net::TcpStream,
    process::Command,
    thread,
    time::Duration,
};

use quorum_messaging::work_queue::{Message, WorkQueue};
use quorum_testing::{
    process::{Process, free_address},
    random::Random,
    timed::{Cluster, scenario},
};

fn start_rabbitmq() -> Process {
    let home = env::var("RABBITMQ").expect("the folder with RabbitMQ's versions");
    let home = fs::read_dir(home).expect("a folder").flatten().next().expect("a version").path();
    Process::run("rabbitmq", |folder, address| {
        let file = |name: &str, content: &str| {
            fs::write(folder.join(name), content).expect("a temporary file");
            folder.join(name)
        };
        // Without Erlang's port mapper, no other process starts. The node's own port is on loopback too.
        let cluster_port = free_address().port().to_string();
        let flags =
            format!("-start_epmd false -erl_epmd_port {cluster_port} -kernel inet_dist_use_interface {{127,0,0,1}}");
        let mut command = Command::new(home.join("sbin/rabbitmq-server"));
        command
            .envs(["HOME", "RABBITMQ_MNESIA_BASE", "RABBITMQ_LOG_BASE"].map(|name| (name, folder)))
            .env(
                "RABBITMQ_CONFIG_FILE",
                file("rabbitmq.conf", &format!("listeners.tcp = none\nstomp.listeners.tcp.1 = {address}\n")),
            )
            .env("RABBITMQ_ENABLED_PLUGINS_FILE", file("plugins", "[rabbitmq_stomp]."))
            .envs([("RABBITMQ_NODENAME", "quorum@localhost"), ("RABBITMQ_DIST_PORT", &cluster_port)])
            .envs([("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", flags.as_str()), ("RUNNING_UNDER_SYSTEMD", "true")]);
        command
    })
}

type Frame = (BTreeMap<String, String>, String);

struct Connection {
    stream: BufReader<TcpStream>,
    /// The deliveries that have arrived while it waited for a receipt.
    early: VecDeque<Frame>,
}

impl Connection {
    fn to(server: &Process) -> Self {
        let stream = server.connect();
        let mut connection = Self { stream: BufReader::new(stream), early: VecDeque::new() };
        connection.send("CONNECT\naccept-version:1.2\nlogin:guest\npasscode:guest", "");
        connection
    }

    /// The next frame, and whether it's a delivery.
    fn read(&mut self) -> (bool, Frame) {
        let mut bytes = Vec::new();
        self.stream.read_until(0, &mut bytes).expect("RabbitMQ sends what our broker has sent");
        let text = String::from_utf8(bytes).expect("text");
        let (head, body) = text.trim_start().trim_end_matches('\0').split_once("\n\n").expect("a frame");
        let headers = head.lines().filter_map(|line| line.split_once(':')).map(|(a, b)| (a.to_owned(), b.to_owned()));
        assert!(!head.starts_with("ERROR"), "{text}");
        (head.starts_with("MESSAGE"), (headers.collect(), body.to_owned()))
    }

    /// Sends a frame, and waits until the server has handled it.
    fn send(&mut self, head: &str, body: &str) {
        let receipt = if head.starts_with("CONNECT") { "" } else { "\nreceipt:1" };
        self.stream.get_mut().write_all(format!("{head}{receipt}\n\n{body}\0").as_bytes()).expect("an open connection");
        while let (true, frame) = self.read() {
            self.early.push_back(frame);
        }
    }

    fn delivery(&mut self) -> Frame {
        self.early.pop_front().unwrap_or_else(|| self.read().1)
    }
}

/// One consumer works and crashes while jobs are published. After each action, both brokers have to deliver the same jobs
/// in the same order, with the same flags.
#[test]
#[ignore = "needs RabbitMQ"]
fn rabbitmq_redelivers_as_our_queue_does() {
    let server = start_rabbitmq();
    let (mut producer, mut redeliveries) = (Connection::to(&server), 0);
    for seed in 0..200 {
        let (mut random, queue) = (Random(seed), format!("destination:/queue/q{seed}"));
        let prefetch = 1 + random.below(3);
        let subscribe = || {
            let mut consumer = Connection::to(&server);
            consumer.send(&format!("SUBSCRIBE\nid:1\n{queue}\nack:client-individual\nprefetch-count:{prefetch}"), "");
            consumer
        };
        let (mut consumer, mut open, mut compared) = (subscribe(), VecDeque::new(), 0);
        // Time stands still, so the consumer only finishes a job when it's told to.
        let args = format!("3 prefetch={prefetch} limit=20");
        let mut ours = Cluster::<WorkQueue>::recording(scenario::<WorkQueue>(&args, seed, 0));
        for step in 0..16 {
            match random.below(5) {
                0 => {
                    ours.play("crash n3; 0; restart n3; 0");
                    consumer.send("UNSUBSCRIBE\nid:1", "");
                    consumer.send("DISCONNECT", "");
                    assert_eq!(consumer.early, [], "seed {seed}: RabbitMQ has delivered more");
                    // The queue only takes the jobs back once it has seen the channel end.
                    thread::sleep(Duration::from_millis(20));
                    (consumer, open) = (subscribe(), VecDeque::new());
                }
                1 | 2 if let Some(id) = open.pop_front() => {
                    ours.play("fire n3 work; 0");
                    consumer.send(&format!("ACK\nid:{id}"), "");
                }
                _ if !ours.holds(r#"{"pending": 10}"#) => {
                    ours.play(&format!("invoke c1 publish j{step}; 0"));
                    producer.send(&format!("SEND\n{queue}"), &format!("j{step}"));
                }
                _ => {}
            }
            let deliveries =
                ours.find_in_sent(|it| if let Message::Deliver(it) = it { Some(it.clone()) } else { None });
            for expected in deliveries.into_iter().skip(compared) {
                let (headers, body) = consumer.delivery();
                let is_redelivered = headers["redelivered"] == "true";
                assert_eq!((&*body, is_redelivered), (&*expected.job.name, expected.is_redelivered), "seed {seed}");
                open.push_back(headers["ack"].clone());
                (compared, redeliveries) = (compared + 1, redeliveries + u32::from(expected.is_redelivered));
            }
        }
    }
    assert!(redeliveries > 300, "{redeliveries}");
}
