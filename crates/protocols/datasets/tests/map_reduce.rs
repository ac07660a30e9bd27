//! Word counts against a plain loop, and the paper's claims about failures.

use std::collections::BTreeMap;

use quorum_datasets::map_reduce::{MapReduce, Message, Request, State};
use quorum_kernel::{LabProtocol, LastingFault, NodeId, Trace, TraceEvent::Sent};
use quorum_sim::{Origin, Run};
use quorum_testing::{random::Random, timed::scenario};

type Cluster = quorum_testing::timed::Cluster<MapReduce>;

const JOB: &str = "invoke c1 count to be or not to be";
const COUNTED: &str = r#"{"counted": {}}"#;

fn assigned(cluster: &Cluster) -> String {
    let task = |it: &_| if let Message::Assign { attempt, .. } = it { Some(attempt.task.to_string()) } else { None };
    cluster.find_in_sent(task).join(" ")
}

#[test]
fn random_texts_with_random_crashes_are_counted_as_by_a_plain_loop() {
    for seed in 0..500 {
        let mut random = Random(seed);
        let words: Vec<&str> =
            (0..=random.below(40)).map(|_| ["a", "rose", "is", "to", "be", "größe"][random.below(6)]).collect();
        let mut expected: BTreeMap<&str, u32> = BTreeMap::new();
        words.iter().for_each(|word| *expected.entry(word).or_default() += 1);
        let (servers, maps, reduces) = (3 + random.below(4), 1 + random.below(4), 1 + random.below(2));
        let mut cluster = Cluster::with(&format!("{servers} maps={maps} reduces={reduces}"));
        cluster.play(&format!("invoke c1 count {}", words.join(" ")));
        for _ in 0..4 {
            let node = 1 + random.below(cluster.run.world().members().servers.into());
            let (fault, repair) = [("crash", "restart"), ("pause", "resume")][random.below(2)];
            cluster.play(&format!("{}; {fault} n{node}; {}; {repair} n{node}", random.below(120), random.below(600)));
        }
        cluster.until(COUNTED);
        let (mut counts, mut expected) =
            (cluster.fact("c1", "counts"), Vec::from_iter(expected.iter().map(|(word, n)| format!("{word} {n}"))));
        counts.sort();
        expected.sort();
        assert_eq!(counts, expected, "seed {seed}");
    }
}

#[test]
fn people_can_type_sentences() {
    let read = |text: &str| text.parse::<Request>().ok().map(|request| request.to_string());
    assert_eq!(read("count  To be, or NOT: that’s it!").as_deref(), Some("count to be or not thats it"));
    assert_eq!(read("count 学而时习之，ok").as_deref(), Some("count 学 而 时 习 之 ok"));
    assert_eq!([read("count"), read("count ?!"), read(&format!("count{}", " a".repeat(201)))], [None, None, None]);
}

/// §3.3.
#[test]
fn a_dead_workers_map_is_repeated_but_not_its_reduce() {
    let mut cluster = Cluster::with("5 backups=0").after(&format!("{JOB}; 150; invoke c1 slow n4"));
    cluster.until(r#"{"done": "R1"}"#);
    cluster.play("crash n3").until(COUNTED);
    assert_eq!(assigned(&cluster), "M1 M2 M3 R1 R2 M1");
}

/// §5.4 and §5.5.
#[test]
fn without_backups_a_slow_worker_is_worse_than_a_dead_one() {
    let took = |backups: u8, fault: &str| {
        Cluster::with(&format!("5 backups={backups}")).play(&format!("{JOB}; 50; {fault}")).until(COUNTED)
    };
    let [healthy, dead, slow, helped] = [(0, "0"), (0, "crash n5"), (0, "invoke c1 slow n5"), (1, "invoke c1 slow n5")]
        .map(|(backups, fault)| took(backups, fault));
    assert!(healthy < dead && 3 * dead < slow && helped < slow, "{healthy}, {dead}, {slow}, {helped}");
}

#[test]
fn a_worker_that_cant_publish_doesnt_block_the_job() {
    assert!(Cluster::from_file("map-reduce-bad-worker.json").until(COUNTED) < 2_000);
    for (variant, is_done) in [("", true), ("retries-same-worker", false)] {
        let mut cluster = Cluster::with(&format!("5 backups=0 {variant}"));
        assert_eq!(cluster.play(&format!("cut n2|n3; {JOB}; 5000")).holds(COUNTED), is_done);
    }
}

#[test]
fn a_client_that_has_waited_goes_before_the_next_job_of_another() {
    let mut cluster = Cluster::with("clients=2");
    cluster.play(JOB).play("invoke c1 count a rose; 10; invoke c2 count a rose is a rose; 3000");
    let mut clients = cluster.receivers("Finished");
    clients.dedup();
    assert_eq!(clients, [1, 2, 1].map(NodeId::client));
}

/// The last of n exponential tasks ends after 1 + 1/2 + … + 1/n times their mean.
#[test]
fn four_maps_of_random_lengths_take_as_long_as_the_formula_says() {
    let until_first_reduce =
        |seed| {
            let scenario = scenario::<MapReduce>("6 maps=4 backups=0 random-lengths=1", seed, 0);
            let mut run = Run::<MapReduce>::new(scenario).expect("a valid scenario");
            let (mut next, mut trace) = ((0, JOB.parse().expect("a label"), Origin::Manual), Trace::default());
            while !trace.happened.iter().any(
                |event| matches!(event, Sent { message: Message::Assign { sources, .. }, .. } if !sources.is_empty()),
            ) {
                run.perform(next.0, &next.1, next.2, &mut trace).expect("it's due");
                next = run.next_due().expect("there are always heartbeats");
            }
            run.now() as f64 / 100_000.0
        };
    let mean = (0..10_000).map(until_first_reduce).sum::<f64>() / 10_000.0;
    assert!((mean / (1.0 + 1.0 / 2.0 + 1.0 / 3.0 + 1.0 / 4.0) - 1.0).abs() < 0.03, "{mean}");
}

#[test]
fn with_pieces_the_network_picks_the_order_that_a_buggy_split_depends_on() {
    let shares = |variant: &str, fault: &str| {
        let mut cluster = Cluster::with(&format!("3 maps=1 pieces=1 {variant}"));
        cluster.play("invoke c1 count to be; 1").play(fault).play("150");
        let Some(State::Worker(worker)) = cluster.run.world().node(NodeId::server(3)).state else { panic!("n3 works") };
        worker.output[&1].clone()
    };
    for (variant, is_same) in [("", true), ("order-dependent-split", false)] {
        assert_eq!(shares(variant, "0") == shares(variant, "delay n1>n3 Assign#1 10ms"), is_same, "{variant}");
    }
}

#[test]
fn only_with_pieces_does_the_master_need_its_link_to_the_file_system() {
    let endurance = MapReduce::ENDURANCE.expect("it's declared");
    let cut = LastingFault::Cut { from: NodeId::server(1), to: NodeId::server(2), both: true };
    for (args, is_needed) in [("pieces=0", false), ("pieces=1", true)] {
        let cluster = Cluster::with(args).after("cut n1|n2; invoke c1 count to be; 3000");
        let world = cluster.run.world();
        let is_declared = endurance.limits.iter().any(|limit| (limit.covers)(world.config(), cut));
        assert_eq!((world.node(NodeId::server(2)).disk.output.is_empty(), is_declared), (is_needed, is_needed));
    }
}
