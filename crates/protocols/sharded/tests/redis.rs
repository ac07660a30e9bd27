//! Compares our hash slots with those of Debian's Redis. `cargo xtask test --release` gets it, and names it in `REDIS_SERVER`.

use std::io::{BufRead, BufReader, Write};

use quorum_sharded::sharding::hash_slot;
use quorum_testing::{
    process::{Process, free_address},
    random::Random,
};

#[test]
#[ignore = "needs Redis"]
fn hash_slots_are_those_of_redis_cluster() {
    let server = Process::start("redis-server", |_, address| {
        let (port, bus) = (address.port(), free_address().port());
        let flags = format!("--bind 127.0.0.1 --port {port} --cluster-enabled yes --cluster-port {bus} --logfile log");
        flags.split(' ').map(str::to_owned).collect()
    });
    let (mut connection, mut random) = (BufReader::new(server.connect()), Random(1));
    let letters: Vec<char> = "abcxyz019-{{}}é键".chars().collect();
    for length in (1..=10).cycle().take(5_000) {
        let key: String = (0..length).map(|_| letters[random.below(letters.len())]).collect();
        connection.get_mut().write_all(format!("CLUSTER KEYSLOT {key}\r\n").as_bytes()).expect("it's connected");
        let mut answer = String::new();
        connection.read_line(&mut answer).expect("an answer");
        assert_eq!(answer.trim(), format!(":{}", hash_slot(&key)), "{key}");
    }
}
