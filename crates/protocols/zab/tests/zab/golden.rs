//! The scripts in `src/zab/testscripts/`.

use quorum_kernel::{Choice, LabProtocol};
use quorum_zab::zab::Zab;

use crate::{
    scripted::{golden, harness::Result},
    zab::harness::Harness,
};

/// Builds the cluster for a command like `cluster servers=3 clients=1 mutant=id-first window=2`. All arguments are
/// optional.
fn cluster(args: &str) -> Result<Harness> {
    let mut choice = Choice { servers: 3, clients: 0, ..Zab::default_choice() };
    for arg in args.split_whitespace() {
        match arg.split_once('=').ok_or("expected `servers=3`")? {
            ("servers", number) => choice.servers = number.parse()?,
            ("clients", number) => choice.clients = number.parse()?,
            ("mutant", id) => choice.mutant = Some(id.to_owned()),
            (setting, value) => drop(choice.options.insert(setting.to_owned(), value.parse()?)),
        }
    }
    Ok(Harness::new(Zab::configure(&choice)?))
}

#[test]
fn scripts() {
    golden::check::<Zab>("zab/testscripts", 20, cluster);
}
