//! clang, which compiles QuickJS to WebAssembly. Only the labs need it, so the rest of the site builds without it.

use crate::install::{apt_install, can_apt, installing};
use crate::project::Project;
use crate::shell;
use anyhow::{Result, ensure};

const GET_CLANG: &str = "Install it with `apt-get install clang` on Debian and Ubuntu. On macOS, run `brew install llvm` \
                         and put it first on PATH, because Apple's clang can't compile to WebAssembly. On Windows, use WSL";

fn is_installed(project: &Project) -> bool {
    // On Windows, QuickJS's build script gives clang a path that it can't read.
    !cfg!(windows)
        && shell::stdout(project.command("clang").arg("--print-targets"))
            .is_some_and(|targets| targets.contains("wasm32"))
}

/// Returns whether clang is installed. If it isn't, says what won't work.
pub fn is_installed_or_warn(project: &Project) -> bool {
    let is_installed = is_installed(project);
    if !is_installed {
        eprintln!("\nclang is missing, so the labs won't open. All other lessons work without it.\n{GET_CLANG}.\n");
    }
    is_installed
}

/// Installs clang if it's missing. That takes root on Debian or Ubuntu.
pub fn install(project: &Project) -> Result<()> {
    if !is_installed(project) && can_apt() {
        let why = "it compiles the labs' JavaScript interpreter";
        installing("clang", "of this system", why, "a minute", || apt_install(project, &["clang"]))?;
    }
    ensure!(is_installed(project), "the checks of the labs need clang. {GET_CLANG}");
    Ok(())
}
