//! The scripts in `src/raft/testscripts/`.

use quorum_kernel::{Choice, LabProtocol};
use quorum_raft::raft::{Config, Raft};

use crate::{
    raft::harness::Harness,
    scripted::{golden, harness::Result},
};

/// Builds the cluster for a command like `cluster servers=3 clients=1 mutant=no-log-check reads=2 batch=1`. All
/// arguments are optional.
fn cluster(args: &str) -> Result<Harness> {
    let mut choice = Choice { servers: 3, clients: 0, ..Raft::default_choice() };
    let mut batch = None;
    for arg in args.split_whitespace() {
        match arg.split_once('=').ok_or("expected `servers=3`")? {
            ("servers", number) => choice.servers = number.parse()?,
            ("clients", number) => choice.clients = number.parse()?,
            ("mutant", id) => choice.mutant = Some(id.to_owned()),
            ("reads", number) => drop(choice.options.insert("reads".to_owned(), number.parse()?)),
            ("batch", number) => batch = Some(number.parse()?),
            (key, _) => return Err(format!("unknown cluster argument `{key}`").into()),
        }
    }
    let config = Raft::configure(&choice)?;
    Ok(Harness::new(Config { batch: batch.unwrap_or(config.batch), ..config }))
}

#[test]
fn scripts() {
    golden::check::<Raft>("raft/testscripts", 20, cluster);
}
