//! Reads the arguments of the `cluster` command.

use quorum_kernel::{Choice, LabProtocol};

/// Changes a protocol's default cluster as the arguments say: `servers=3 clients=1 mutant=no-locks forces-no=1`. Any
/// other key is a setting, and later arguments override earlier ones. You can leave out `servers=` and `mutant=`.
///
/// # Panics
/// If a value isn't a number.
pub fn choice<P: LabProtocol>(args: &str) -> Choice {
    changed(P::default_choice(), args)
}

/// A cluster with exactly these settings.
pub fn choice_of(servers: u8, clients: u8, mutant: Option<&str>, options: &[(&str, u32)]) -> Choice {
    let options = options.iter().map(|(id, value)| ((*id).to_owned(), *value)).collect();
    Choice { servers, clients, mutant: mutant.map(str::to_owned), options, program: None }
}

pub(crate) fn changed(mut choice: Choice, args: &str) -> Choice {
    for arg in args.split_whitespace() {
        let implied_key = if arg.parse::<u8>().is_ok() { "servers" } else { "mutant" };
        match arg.split_once('=').unwrap_or((implied_key, arg)) {
            ("servers", count) => choice.servers = number(count),
            ("clients", count) => choice.clients = number(count),
            ("mutant", id) => choice.mutant = Some(id.to_owned()),
            (setting, value) => drop(choice.options.insert(setting.to_owned(), number(value))),
        }
    }
    choice
}

fn number<T: std::str::FromStr>(text: &str) -> T {
    text.parse().unwrap_or_else(|_| panic!("`{text}` isn't a valid number. Write an argument like `servers=3`."))
}
