//! Keeps a student's program away from everything that isn't its own. `docs/teaching/format.md` says what
//! remains open.

use std::{
    ffi::OsString,
    io,
    path::PathBuf,
    process::{Child, Command},
};

/// The most memory that a program gets, in bytes.
#[cfg(unix)]
const MEMORY_MAX: u64 = 2 << 30;

/// The limits of a program that's graded.
#[derive(Clone, Debug)]
pub struct Confinement {
    /// The only folder that it can change.
    pub home: PathBuf,
    /// What its language needs to read, besides the system's programs and libraries.
    pub readable: Vec<PathBuf>,
    /// Its user and group, if the grader is root.
    pub user: Option<u32>,
}

impl Confinement {
    /// A command that can write files of 1 GB, use [`memory_limit`], and, under its own user, have 512 threads.
    #[cfg(unix)]
    pub fn command(&self, program: &OsString) -> Command {
        use std::os::unix::process::CommandExt;
        // Shells name the limit on threads differently. It counts all of a user's, so it needs a separate user.
        let threads = if self.user.is_some() { "ulimit -u 512 || ulimit -p 512;" } else { "" };
        let files = ["/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"];
        let memory = memory_limit(files.iter().find_map(|file| std::fs::read_to_string(file).ok()).as_deref()) >> 10;
        // These only fail if a lower limit applies already, or if the shell has the other name.
        let script = format!("{{ ulimit -d {memory}; ulimit -f 2097152; {threads} }} 2>/dev/null; exec \"$@\"");
        let mut command = Command::new("/bin/sh");
        command.args(["-c", &script, "sh"]).arg(program);
        if let Some(user) = self.user {
            command.uid(user).gid(user);
        }
        command
    }

    #[cfg(not(unix))]
    pub fn command(&self, program: &OsString) -> Command {
        Command::new(program)
    }

    /// Landlock restricts a thread for good, and the processes that it starts. So each program gets a thread of its own.
    #[cfg(target_os = "linux")]
    pub fn spawn(&self, command: &mut Command) -> io::Result<Child> {
        let start = || self.restrict_thread().map_err(io::Error::other).and_then(|_| command.spawn());
        std::thread::scope(|scope| scope.spawn(start).join().expect("it doesn't panic"))
    }

    #[cfg(not(target_os = "linux"))]
    pub fn spawn(&self, command: &mut Command) -> io::Result<Child> {
        command.spawn()
    }

    /// Denies other files, TCP, and signals to other programs, as far as the kernel can. Returns whether it can at all.
    #[cfg(target_os = "linux")]
    fn restrict_thread(&self) -> Result<bool, landlock::RulesetError> {
        use landlock::{
            ABI, Access, AccessFs, AccessNet, Ruleset, RulesetAttr, RulesetCreatedAttr, RulesetStatus, Scope,
            path_beneath_rules,
        };
        const SYSTEM: [&str; 11] = [
            "/bin",
            "/lib",
            "/lib64",
            "/etc",
            "/usr/bin",
            "/usr/lib",
            "/usr/lib64",
            "/usr/libexec",
            "/usr/share",
            "/nix/store",
            "/dev/urandom",
        ];
        let abi = ABI::V6;
        let status = Ruleset::default()
            .handle_access(AccessFs::from_all(abi))?
            .handle_access(AccessNet::from_all(abi))?
            .scope(Scope::from_all(abi))?
            .create()?
            .add_rules(path_beneath_rules(SYSTEM, AccessFs::from_read(abi)))?
            .add_rules(path_beneath_rules(&self.readable, AccessFs::from_read(abi)))?
            .add_rules(path_beneath_rules([&self.home, &"/dev/null".into()], AccessFs::from_all(abi)))?
            .restrict_self()?;
        Ok(status.ruleset != RulesetStatus::NotEnforced)
    }
}

/// How many bytes a program gets, from the limit of the grader's cgroup. A third of that is left for the grader, because
/// the kernel would otherwise kill the whole container.
#[cfg(unix)]
fn memory_limit(cgroup: Option<&str>) -> u64 {
    cgroup.and_then(|limit| limit.trim().parse::<u64>().ok()).map_or(MEMORY_MAX, |all| MEMORY_MAX.min(all / 3 * 2))
}

/// Whether a program can be kept from the grades, its classmates and most of the memory: by Landlock, or by a user of its own.
pub fn can_confine() -> bool {
    #[cfg(target_os = "linux")]
    {
        use std::os::unix::fs::MetadataExt;
        can_hide_files() || std::fs::metadata("/proc/self").is_ok_and(|process| process.uid() == 0)
    }
    #[cfg(not(target_os = "linux"))]
    false
}

/// Whether this system can hide all other files from a student's program.
pub fn can_hide_files() -> bool {
    #[cfg(target_os = "linux")]
    {
        let trial = Confinement { home: std::env::temp_dir(), readable: Vec::new(), user: None };
        std::thread::spawn(move || trial.restrict_thread().unwrap_or(false)).join().unwrap_or(false)
    }
    #[cfg(not(target_os = "linux"))]
    false
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;

    #[test]
    fn a_program_has_a_limit_on_memory_below_that_of_its_container() {
        let confinement = Confinement { home: std::env::temp_dir(), readable: Vec::new(), user: None };
        let output = confinement.command(&"/bin/sh".into()).args(["-c", "ulimit -d"]).output().expect("it starts");
        let kilobytes = String::from_utf8_lossy(&output.stdout).trim().parse::<u64>();
        assert!(kilobytes.is_ok_and(|kilobytes| kilobytes <= 2 << 20));
        // Gradescope's default, no limit in both versions of cgroups, and no cgroup.
        let limits = [Some("805306368\n"), Some("max\n"), Some("9223372036854771712\n"), None].map(memory_limit);
        assert_eq!(limits, [512 << 20, MEMORY_MAX, MEMORY_MAX, MEMORY_MAX]);
    }
}
