//! The languages that have a library, and the projects that learners start from.

use quorum_kernel::Contract;

/// A language with a library in `languages/`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it all")]
pub enum Language {
    Go,
    Python,
    Rust,
}

/// A file's path in a project, and its content.
type File = (&'static str, &'static str);

macro_rules! file {
    ($($part:literal),+) => { include_str!(concat!("../languages/", $($part),+)) };
}

impl Language {
    /// All of them.
    pub const ALL: [Self; 3] = [Self::Go, Self::Python, Self::Rust];

    /// Its name on the command line.
    pub fn id(self) -> &'static str {
        ["go", "python", "rust"][self as usize]
    }

    /// The file that the learner edits.
    pub fn main_file(self) -> &'static str {
        ["main.go", "server.py", "src/main.rs"][self as usize]
    }

    /// The command that builds and runs a project.
    pub fn command(self) -> &'static str {
        ["go run .", "python3 server.py", "cargo run --quiet --release"][self as usize]
    }

    /// The language of the source file with this name.
    pub fn of_file(name: &str) -> Option<Self> {
        Self::ALL
            .into_iter()
            .zip([".go", ".py", ".rs"])
            .find(|(_, end)| name.ends_with(end))
            .map(|(language, _)| language)
    }

    pub(crate) fn library(self) -> File {
        match self {
            Self::Go => ("quorum/quorum.go", file!("go/quorum/quorum.go")),
            Self::Python => ("quorum.py", file!("python/quorum.py")),
            Self::Rust => ("src/quorum.rs", file!("rust/quorum.rs")),
        }
    }

    /// A project's files besides the learner's own.
    pub fn support(self) -> impl Iterator<Item = File> {
        let manifest = match self {
            Self::Go => Some(("go.mod", file!("go/go.mod"))),
            Self::Python => None,
            Self::Rust => Some(("Cargo.toml", file!("rust/Cargo.toml.in"))),
        };
        manifest.into_iter().chain([self.library()])
    }

    /// The starting code for a lab whose first step has this contract.
    pub fn starter(self, contract: Contract) -> Option<&'static str> {
        macro_rules! starters {
            ($lab:literal) => {
                [Some(file!("go/", $lab, "/starter/main.go")), Some(file!("python/", $lab, "/starter.py")), None]
            };
        }
        let starters = match contract {
            Contract::Kv if self == Self::Rust => return Some(file!("rust/at-most-once/starter.rs")),
            Contract::Kv => starters!("at-most-once"),
            Contract::Lock => starters!("lock"),
            Contract::MapReduce => starters!("map-reduce"),
            Contract::Checkout if self == Self::Rust => return Some(file!("rust/checkout/starter.rs")),
            Contract::Checkout => starters!("checkout"),
            Contract::Consensus => starters!("paxos"),
            Contract::Election => starters!("raft"),
            Contract::Register => return None,
        };
        starters[self as usize]
    }
}
