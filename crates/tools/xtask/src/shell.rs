//! Runs other programs, and prints their command lines.

use crate::version::Version;
use anyhow::{Context, Result, bail};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};

/// These make jemalloc and glibc ask Linux for huge pages. rustc is faster with them.
pub const HUGE_PAGES: [(&str, &str); 2] =
    [("MALLOC_CONF", "thp:always,metadata_thp:always"), ("GLIBC_TUNABLES", "glibc.malloc.hugetlb=1")];
const CARGO_QUIET: &str = "CARGO_TERM_QUIET";

static IS_QUIET: AtomicBool = AtomicBool::new(false);

/// From now on, no command line is printed, and cargo only prints warnings and errors.
pub fn be_quiet() {
    IS_QUIET.store(true, Ordering::SeqCst);
}

pub fn is_quiet() -> bool {
    IS_QUIET.load(Ordering::SeqCst)
}

/// Runs `command` with its output on the terminal. The error says how to run it again.
pub fn run(command: &mut Command) -> Result<()> {
    let status = status(command)?;
    if !status.success() {
        bail!("{status}. To repeat it alone:\n\n    {}\n", command_line(command));
    }
    Ok(())
}

/// Runs `command` with its output on the terminal and returns how it ended.
pub fn status(command: &mut Command) -> Result<ExitStatus> {
    if is_quiet() {
        command.env(CARGO_QUIET, "true");
    } else {
        eprintln!("$ {}", command_line(command));
    }
    command.status().with_context(|| format!("cannot start `{}`", command_line(command)))
}

/// Runs `work` on all items, two at a time. Each call runs other programs, and most of them use one core.
pub fn side_by_side<T: Sync>(items: &[T], work: impl Fn(&T) -> Result<()> + Sync) -> Result<()> {
    let next = AtomicUsize::new(0);
    let worker = || {
        while let Some(item) = items.get(next.fetch_add(1, Ordering::SeqCst)) {
            work(item)?;
        }
        Ok(())
    };
    std::thread::scope(|scope| {
        let other = scope.spawn(worker);
        let own = worker();
        other.join().expect("running a program doesn't panic").and(own)
    })
}

/// Returns what a command prints on standard output, or `None` if it's missing or fails.
pub fn stdout(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Returns the version that a program prints with `--version`.
pub fn version(command: &mut Command) -> Option<Version> {
    Version::find_in(&stdout(command.arg("--version"))?)
}

/// Returns the path of the first of `names` that's in a folder of PATH.
pub fn find(names: &[&str]) -> Option<PathBuf> {
    let path = std::env::var_os("PATH")?;
    names.iter().find_map(|name| {
        std::env::split_paths(&path)
            .map(|folder| folder.join(name).with_extension(std::env::consts::EXE_EXTENSION))
            .find(|file| file.is_file())
    })
}

/// Returns a command as you would type it, with the environment variables that were set for it.
pub fn command_line(command: &Command) -> String {
    // These don't change the result. PATH only adds the folders of the installed tools.
    let hidden = ["PATH", CARGO_QUIET, HUGE_PAGES[0].0, HUGE_PAGES[1].0];
    let variables = command.get_envs().filter(|(name, _)| hidden.iter().all(|hidden| name != hidden));
    let variables = variables
        .filter_map(|(name, value)| Some(format!("{}={}", name.to_string_lossy(), quoted(&value?.to_string_lossy()))));
    let program = Path::new(command.get_program());
    // The program's name is easier to read than its full path.
    let program = program.file_name().unwrap_or(program.as_os_str()).to_string_lossy().into_owned();
    let args = command.get_args().map(|arg| quoted(&arg.to_string_lossy()));
    variables.chain([program]).chain(args).collect::<Vec<_>>().join(" ")
}

fn quoted(word: &str) -> String {
    let plain = |c: char| c.is_ascii_alphanumeric() || "-_./:=,@+".contains(c);
    if !word.is_empty() && word.chars().all(plain) { word.to_string() } else { format!("'{word}'") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_printed_command_can_be_pasted_into_a_shell() {
        let mut command = Command::new("/usr/bin/cargo");
        command.args(["test", "--test", "wasm_*"]).env("RUSTDOCFLAGS", "-D warnings").env("PATH", "/long");
        assert_eq!(command_line(&command), "RUSTDOCFLAGS='-D warnings' cargo test --test 'wasm_*'");
    }

    #[test]
    fn a_failure_says_how_to_repeat_it() {
        let error = run(Command::new("cargo").arg("no-such-command-here")).expect_err("there is no such command");
        assert!(error.to_string().contains("    cargo no-such-command-here"), "{error}");
    }

    #[test]
    fn parallel_work_fails_if_one_item_fails() {
        let done = AtomicUsize::new(0);
        let work = |item: &usize| {
            done.fetch_add(*item, Ordering::SeqCst);
            if *item == 3 { anyhow::bail!("three") } else { Ok(()) }
        };
        assert!(side_by_side(&[1, 2, 4], work).is_ok());
        assert_eq!(done.load(Ordering::SeqCst), 7);
        assert!(side_by_side(&[1, 3], work).is_err());
    }

    #[test]
    fn programs_are_found_on_the_path() {
        assert!(
            find(&["no-such-program-here", "cargo"]).is_some_and(|file| file.is_absolute()),
            "cargo runs this test"
        );
        assert_eq!(find(&["no-such-program-here"]), None);
    }
}
