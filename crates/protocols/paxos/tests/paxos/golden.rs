//! The scripts in `src/paxos/testscripts/`.

use quorum_kernel::{Choice, LabProtocol};
use quorum_paxos::paxos::Paxos;

use crate::{
    paxos::harness::Harness,
    scripted::{golden, harness::Result},
};

/// Builds the cluster for a command like `cluster servers=3 clients=2 mutant=counts-half proposers=2`. All arguments
/// are optional. Any key other than `servers`, `clients` and `mutant` is a protocol setting.
fn cluster(args: &str) -> Result<Harness> {
    let mut choice = Choice { servers: 3, clients: 2, ..Paxos::default_choice() };
    for arg in args.split_whitespace() {
        match arg.split_once('=').ok_or("expected `servers=3`")? {
            ("servers", number) => choice.servers = number.parse()?,
            ("clients", number) => choice.clients = number.parse()?,
            ("mutant", id) => choice.mutant = Some(id.to_owned()),
            (setting, number) => drop(choice.options.insert(setting.to_owned(), number.parse()?)),
        }
    }
    Ok(Harness::new(Paxos::configure(&choice)?))
}

#[test]
fn scripts() {
    golden::check::<Paxos>("paxos/testscripts", 20, cluster);
}
