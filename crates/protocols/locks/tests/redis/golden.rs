//! The scripts in `src/redis/testscripts/`.

use quorum_kernel::{Choice, LabProtocol};
use quorum_locks::redis::{RedisLock, Redlock};

use crate::{
    redis::harness::Harness,
    scripted::{
        golden,
        harness::{Result, Tested},
    },
};

/// Creates a cluster from a line like `cluster servers=3 clients=1 mutant=no-expiry fencing=0`. Every argument is
/// optional.
fn cluster<P: Tested + LabProtocol>(args: &str) -> Result<Harness<P>> {
    let mut choice: Choice = P::default_choice();
    for arg in args.split_whitespace() {
        match arg.split_once('=').ok_or("expected `servers=3`")? {
            ("servers", number) => choice.servers = number.parse()?,
            ("clients", number) => choice.clients = number.parse()?,
            ("mutant", id) => choice.mutant = Some(id.to_owned()),
            (setting, value) => drop(choice.options.insert(setting.to_owned(), value.parse()?)),
        }
    }
    Ok(Harness::new(P::configure(&choice)?))
}

#[test]
fn scripts() {
    golden::check::<RedisLock>("redis/testscripts/redis-lock", 13, cluster);
    golden::check::<Redlock>("redis/testscripts/redlock", 8, cluster);
}
