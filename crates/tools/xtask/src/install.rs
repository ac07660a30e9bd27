//! How a tool is installed: the messages that report it, and apt for system packages.

use crate::project::Project;
use crate::shell;
use anyhow::{Context, Result};
use std::path::Path;
use std::process::Command;
use std::time::Instant;

/// Prints that a tool is already installed.
pub fn have(name: &str, version: &impl ToString) {
    if !shell::is_quiet() {
        eprintln!("have {name} {}", version.to_string());
    }
}

/// Prints what is being installed, why, and how long it takes. Then installs it.
pub fn installing(
    what: &str,
    version: &str,
    why: &str,
    time: &str,
    install: impl FnOnce() -> Result<()>,
) -> Result<()> {
    eprintln!("\ninstalling {what} {version}: {why} ({time}, once)");
    let start = Instant::now();
    install().with_context(|| format!("cannot install {what} {version}"))?;
    eprintln!("installed {what} in {:.0} s\n", start.elapsed().as_secs_f64());
    Ok(())
}

/// Whether this is Debian or Ubuntu, and the user can install packages.
pub fn can_apt() -> bool {
    let root = || shell::stdout(Command::new("id").arg("-u")).is_some_and(|id| id.trim() == "0");
    Path::new("/etc/debian_version").exists() && shell::find(&["apt-get"]).is_some() && root()
}

/// Installs system packages, after updating the list of packages.
pub fn apt_install(project: &Project, packages: &[&str]) -> Result<()> {
    // A new machine often runs its own updates at first, and those hold apt's locks.
    let apt = |args: &[&str]| {
        let mut command = project.command("apt-get");
        shell::run(command.args(["-o", "DPkg::Lock::Timeout=600"]).args(args).env("DEBIAN_FRONTEND", "noninteractive"))
    };
    // That option doesn't cover the lock on the lists.
    let update = || apt(&["update", "--quiet"]);
    (0..20).fold(update(), |updated, _| {
        updated.or_else(|_| {
            std::thread::sleep(std::time::Duration::from_secs(6));
            update()
        })
    })?;
    apt(&[&["install", "--quiet", "--yes", "--no-install-recommends"], packages].concat())
}
