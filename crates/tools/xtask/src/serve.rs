//! `cargo xtask serve`: serves the site on this machine.
//!
//! The page is built first, with the first lesson's program. You can use it while the other programs and the HTML's writer
//! are being compiled. A request for one of them waits until it's ready. When a file changes, the page reloads.

mod host;
mod progress;
mod watch;

use crate::project::Project;
use crate::site::{self, Binary};
use crate::steps::{duration, step};
use crate::{shell, tools};
use anyhow::{Context, Result, bail};
use host::{Host, WRITER};
use pico_args::Arguments;
use progress::State;
use quorum_http::Server;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, channel};
use std::time::Instant;
use watch::Watch;

const PORT: u16 = 8080;
/// How many programs are built together. One alone leaves cores idle, and a change or a request has to wait for all of them.
const BATCH: usize = 4;

/// Installs missing tools, then builds and serves the site until Ctrl-C.
pub fn serve(project: Project, mut options: Arguments) -> Result<()> {
    let port = options.opt_value_from_str("--port")?.unwrap_or(PORT);
    let open = options.contains("--open");
    let rest = options.finish();
    if !rest.is_empty() {
        let rest: Vec<_> = rest.iter().map(|option| option.to_string_lossy()).collect();
        let rest = rest.join(" ");
        bail!("unexpected: {rest}. The options are --port PORT and --open. For more, use trunk: `trunk serve --help`");
    }
    shell::be_quiet();
    let watch = Watch::new(&["crates", "www", "lessons", "docs/teaching"].map(|folder| project.root.join(folder)))?;
    let programs = Binary::for_developers(&project)?;
    let host = Arc::new(Host::new(project, programs));
    let server = {
        let host = host.clone();
        Server::start(port, move |request| host.answer(&request))
            .with_context(|| format!("cannot use port {port}. Choose another with --port"))?
    };
    let address = format!("http://{}", server.address());
    eprintln!("\nBuilding Quorum Lab for {address}. The first time, this takes about three minutes on two cores.\n");
    if open {
        open_browser(&address);
    }
    tools::for_compiling(&host.project)?;
    let (code_changed, changes) = channel();
    let watcher = host.clone();
    // This has its own thread, so that a changed text doesn't wait for the compiler.
    std::thread::spawn(move || {
        loop {
            if watch.wait().iter().any(|file| needs_compiler(&watcher.project.root, file)) {
                let _stopped = code_changed.send(());
            } else {
                watcher.refresh();
            }
        }
    });
    compile(&host, &changes, &address)
}

/// Whether a file is part of a program. The server publishes all others as they are, including the texts.
fn needs_compiler(root: &Path, file: &Path) -> bool {
    let Ok(in_crates) = file.strip_prefix(root.join("crates")) else { return false };
    !in_crates.iter().any(|part| part == "locales")
}

/// Compiles all programs, and starts again whenever the code changes.
fn compile(host: &Host, changes: &Receiver<()>, address: &str) -> Result<()> {
    let mut start = Some(Instant::now());
    // The page, and the first lesson's program.
    let (first, others) = host.programs.split_at(2);
    loop {
        // This build includes all changes so far.
        changes.try_iter().for_each(drop);
        host.progress.set(&host.programs, State::Building);
        host.progress.compiling();
        let mut is_outdated = false;
        if step("Compiling the page and the first lesson", || build(host, first)).is_ok() {
            if let Some(start) = host.page_is_compiled().then(|| start.take()).flatten() {
                let time = duration(start.elapsed());
                eprintln!("\n    Quorum Lab is at {address} (ready after {time}). Ctrl-C stops it.\n");
                eprintln!("The other lessons are compiled while you play, starting with any that you open.");
            }
            let (mut queue, mut is_built) = (others.to_vec(), true);
            std::thread::scope(|scope| {
                let writer = scope.spawn(|| build_writer(host));
                while !queue.is_empty() && !is_outdated {
                    is_built &=
                        build(host, &next_batch(&mut queue, |program| host.progress.is_awaited(program))).is_ok();
                    is_outdated = changes.try_recv().is_ok();
                }
                is_built &= writer.join().expect("it doesn't panic");
            });
            if is_built && !is_outdated {
                eprintln!("\nEverything is built for {address}. The page reloads when a file changes.");
            }
        } else {
            host.progress.set(others, State::Failed);
        }
        if !is_outdated {
            changes.recv().context("the files are no longer being watched")?;
        }
    }
}

/// Compiles programs, and tells the terminal and the pages if that fails.
fn build(host: &Host, programs: &[Binary]) -> Result<()> {
    let built = site::develop(&host.project, programs);
    if let Err(why) = &built {
        eprintln!("\n{why:#}");
        host.progress.fail(&anyhow::anyhow!("The code doesn’t compile. The terminal shows the compiler’s errors."));
    }
    host.progress.set(programs, if built.is_ok() { State::Ready } else { State::Failed });
    built.map(drop)
}

/// Compiles the HTML's writer, and publishes its pages. Returns whether it has compiled.
fn build_writer(host: &Host) -> bool {
    let built = host.project.build_pages();
    match &built {
        Ok(()) => host.writer_is_compiled(),
        Err(why) => host.progress.fail(why),
    }
    host.progress.set_one(WRITER, if built.is_ok() { State::Ready } else { State::Failed });
    built.is_ok()
}

/// Takes the programs to build next: one that the page waits for, or else a few.
fn next_batch(queue: &mut Vec<Binary>, is_awaited: impl Fn(&Binary) -> bool) -> Vec<Binary> {
    match queue.iter().position(is_awaited) {
        Some(awaited) => vec![queue.remove(awaited)],
        None => queue.drain(..BATCH.min(queue.len())).collect(),
    }
}

/// Opens an address in the default browser, if the system has a command for that.
fn open_browser(address: &str) {
    let openers = if cfg!(target_os = "macos") {
        ["open"]
    } else if cfg!(windows) {
        ["explorer"]
    } else {
        ["xdg-open"]
    };
    if let Some(opener) = shell::find(&openers) {
        // If this fails, people can still use the printed address.
        let _opened = Command::new(opener).arg(address).spawn();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_program_that_the_page_waits_for_is_built_first_and_alone() {
        let mut queue = ["a", "b", "c", "d", "e", "f"].map(Binary::engine).to_vec();
        let mut next = || -> String {
            let batch = next_batch(&mut queue, |program| program.name == "engine-e");
            batch.iter().map(|program| program.name.trim_start_matches("engine-")).collect()
        };
        assert_eq!([next(), next(), next(), next()], ["e", "abcd", "f", ""]);
    }

    #[test]
    fn only_code_waits_for_the_compiler() {
        let root = Path::new("/lab");
        for file in ["crates/apps/web/src/lib.rs", "crates/apps/web/src/platform/site.js"] {
            assert!(needs_compiler(root, &root.join(file)), "{file}");
        }
        for file in
            ["crates/text/catalog/locales/en.ftl", "crates/protocols/a/src/locales/.zh.ftl.swp", "www/engine.js"]
        {
            assert!(!needs_compiler(root, &root.join(file)), "{file}");
        }
    }
}
