//! The workspace's folders and packages.

use crate::shell::{self, HUGE_PAGES};
use anyhow::{Context, Result};
use serde_json::Value;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::Command;

/// The workspace as cargo describes it.
pub struct Project {
    /// The folder of the workspace's `Cargo.toml`.
    pub root: PathBuf,
    /// Cargo's target folder.
    pub target: PathBuf,
    /// The packages, in cargo's order.
    pub packages: Vec<Package>,
}

/// A package of the workspace.
pub struct Package {
    pub name: String,
    /// Its folder, with a slash at the end. The path starts at the root.
    pub folder: String,
    /// The names of its integration tests.
    pub tests: Vec<String>,
    /// Cargo's options for the programs that `cargo test` runs for it, such as `--test=paxos`. No option names one library.
    pub test_targets: Vec<String>,
    /// The names of the packages that its code uses.
    pub dependencies: Vec<String>,
    /// The names of those that only its tests use.
    pub test_dependencies: Vec<String>,
}

impl Project {
    /// Asks cargo about the workspace that this crate belongs to.
    pub fn read() -> Result<Project> {
        let mut metadata = Command::new(cargo());
        metadata.args(["metadata", "--format-version", "1", "--no-deps"]);
        metadata.current_dir(std::env::var_os("CARGO_MANIFEST_DIR").unwrap_or_else(|| ".".into()));
        let output = metadata.output().context("cannot start cargo")?;
        anyhow::ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr).trim());
        let metadata: Value = serde_json::from_slice(&output.stdout).context("what cargo metadata printed")?;
        let path = |key: &str| metadata[key].as_str().map(PathBuf::from).context("cargo metadata lacks a folder");
        let root = path("workspace_root")?;
        let packages = list(&metadata["packages"]).map(|package| Package::read(package, &root)).collect();
        Ok(Project { root, target: path("target_directory")?, packages })
    }

    /// Whether the workspace has a package of this name.
    pub fn has(&self, name: &str) -> bool {
        self.packages.iter().any(|package| package.name == name)
    }

    /// Returns a cargo command for the whole workspace. Cargo chooses features for all named packages together, so with
    /// these options, each crate is compiled only once. Without their default features, the families don't depend on the
    /// lesson engine.
    pub fn workspace(&self, command: &str) -> Command {
        self.cargo(&[command, "--workspace", "--no-default-features"])
    }

    /// Builds one of our programs, and returns its path. Building its test builds it with the same features as
    /// `cargo test`, so nothing is compiled twice.
    pub fn build_with_test(&self, program: &str, test: &str) -> Result<PathBuf> {
        shell::run(self.workspace("build").args(["--test", test]))?;
        Ok(self.built(program))
    }

    /// Builds `quorum-bindgen`, which connects a program to JavaScript.
    pub fn build_bindgen(&self) -> Result<()> {
        shell::run(self.workspace("build").arg("--bin=quorum-bindgen"))
    }

    /// Builds `quorum-static-html`, which writes the text of the HTML pages.
    pub fn build_pages(&self) -> Result<()> {
        self.build_with_test("quorum-static-html", "pages").map(drop)
    }

    /// Returns a command that runs one of our programs, once it's built.
    pub fn helper(&self, program: &str) -> Command {
        self.command(self.built(program))
    }

    fn built(&self, program: &str) -> PathBuf {
        self.target.join("debug").join(program).with_extension(std::env::consts::EXE_EXTENSION)
    }

    /// The folder for tools and their settings.
    pub fn tools(&self) -> PathBuf {
        self.target.join("tools")
    }

    /// Returns a command that runs in the root. Its PATH starts with the folders of the installed tools.
    pub fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let mut folders = vec![self.tools().join("bin"), self.tools().join("node_modules/.bin")];
        folders.extend(std::env::split_paths(&std::env::var_os("PATH").unwrap_or_default()));
        let script = cfg!(windows).then(|| windows_script(Path::new(&program), &folders)).flatten();
        let mut command = Command::new(script.as_ref().map_or(program.as_ref(), |script| script.as_os_str()));
        // This only fails if a folder's name contains PATH's separator.
        if let Ok(path) = std::env::join_paths(folders) {
            command.env("PATH", path);
        }
        if Path::new("/sys/kernel/mm/transparent_hugepage").exists() {
            command.envs(HUGE_PAGES.into_iter().filter(|(name, _)| std::env::var_os(name).is_none()));
        }
        command.current_dir(&self.root);
        command
    }

    /// Returns a cargo command that runs in the root.
    pub fn cargo(&self, args: &[&str]) -> Command {
        let mut command = self.command(cargo());
        command.args(args);
        command
    }

    /// Writes `text` to a file under the tools folder and returns its path.
    pub fn write_tool_file(&self, name: &str, text: &str) -> Result<PathBuf> {
        let path = self.tools().join(name);
        std::fs::create_dir_all(self.tools())
            .and_then(|()| std::fs::write(&path, text))
            .with_context(|| format!("cannot write {}", path.display()))?;
        Ok(path)
    }
}

impl Package {
    fn read(package: &Value, root: &Path) -> Package {
        let name = |value: &Value| value["name"].as_str().unwrap_or_default().to_string();
        let folder = Path::new(package["manifest_path"].as_str().unwrap_or_default()).parent().unwrap_or(root);
        let folder = format!("{}/", folder.strip_prefix(root).unwrap_or(folder).display()).replace('\\', "/");
        // An optional dependency belongs to a feature that our builds turn off.
        let used = || list(&package["dependencies"]).filter(|dependency| dependency["optional"] != true);
        let option = |target: &Value| match target["kind"][0].as_str() {
            Some(kind @ ("test" | "bin" | "example")) => format!("--{kind}={}", name(target)),
            _ => "--lib".to_owned(),
        };
        Package {
            name: name(package),
            test_targets: list(&package["targets"]).filter(|target| target["test"] == true).map(option).collect(),
            folder,
            tests: list(&package["targets"]).filter(|target| target["kind"][0] == "test").map(name).collect(),
            dependencies: used().filter(|dependency| dependency["kind"] != "dev").map(name).collect(),
            test_dependencies: used().filter(|dependency| dependency["kind"] == "dev").map(name).collect(),
        }
    }
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

/// On Windows, npm and its packages' programs are scripts, but Rust only looks for `.exe`.
fn windows_script(program: &Path, folders: &[PathBuf]) -> Option<PathBuf> {
    let files = folders.iter().flat_map(|folder| ["exe", "cmd"].map(|end| folder.join(program).with_extension(end)));
    files.into_iter().find(|file| file.is_file()).filter(|file| file.extension().is_some_and(|end| end == "cmd"))
}

/// The cargo that started this program, or the one in PATH.
fn cargo() -> OsString {
    std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into())
}

/// The folder where cargo keeps what it downloads and installs.
pub fn cargo_home() -> Option<PathBuf> {
    let home = std::env::var_os("CARGO_HOME").map(PathBuf::from);
    home.or_else(|| std::env::home_dir().map(|home| home.join(".cargo")))
}

/// Returns the version of a program, which is looked up as in [`Project::command`].
pub fn installed_version(project: &Project, program: &str) -> Option<crate::version::Version> {
    shell::version(&mut project.command(program))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_script_is_used_if_no_program_comes_first() {
        let folder = std::env::temp_dir().join(format!("xtask-scripts-{}", std::process::id()));
        std::fs::create_dir_all(&folder).expect("a temporary folder");
        for file in ["npm", "npm.cmd", "node.exe", "node.cmd"] {
            std::fs::write(folder.join(file), "").expect("a temporary file");
        }
        let found = ["npm", "node", "cargo"].map(|name| windows_script(Path::new(name), std::slice::from_ref(&folder)));
        std::fs::remove_dir_all(&folder).expect("it was just made");
        assert_eq!(found, [Some(folder.join("npm.cmd")), None, None]);
    }
}
