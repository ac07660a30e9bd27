//! The versions of all tools, which are known to work together.

use crate::version::Version;

/// The toolchain that we test with. This workspace needs its minor version.
pub const RUST: Version = Version { major: 1, minor: 100, patch: 1 };

/// The oldest Node.js for the tools that come from npm.
pub const NODE: u32 = 26;

/// A program that cargo builds and installs.
pub struct Pin {
    /// The program's name.
    pub program: &'static str,
    /// The package on crates.io that contains it.
    pub package: &'static str,
    /// The only version that's accepted.
    pub version: &'static str,
    /// Why it's needed, as a text that's printed when it's installed.
    pub why: &'static str,
    /// How many minutes two cores take to build it.
    pub minutes: u32,
    /// More options for `cargo install`.
    pub options: &'static [&'static str],
    /// The crates in which it spends its time. Only these are optimized.
    pub optimized: &'static [&'static str],
}

/// Another way to build and serve the page.
pub const TRUNK: Pin = Pin {
    program: "trunk",
    package: "trunk",
    version: "0.22.1",
    why: "the release checks try `trunk serve`",
    minutes: 4,
    options: &[],
    optimized: &["sha2", "seahash"],
};

/// Runs the wasm tests. Its version has to match the library's in `Cargo.lock`.
pub const WASM_TEST_RUNNER: Pin = Pin {
    program: "wasm-bindgen-test-runner",
    package: "wasm-bindgen-cli",
    version: "0.2.132",
    why: "it runs tests in a browser",
    minutes: 2,
    // This leaves out TLS, which the test runner only needs for a browser on another machine.
    options: &["--no-default-features", "--bin=wasm-bindgen-test-runner"],
    optimized: &["walrus", "wasm-encoder", "wasmparser"],
};

/// Runs the fuzz targets.
pub const FUZZ: Pin = Pin {
    program: "cargo-fuzz",
    package: "cargo-fuzz",
    version: "0.13.2",
    why: "it builds and runs the fuzz targets",
    minutes: 1,
    options: &[],
    optimized: &[],
};

/// The version of the npm package `binaryen`, which contains `wasm-opt` for release builds. Debian's version is too old
/// for today's wasm.
pub const BINARYEN: &str = "132.0.0";

/// The version of the npm package `axe-core`, which checks accessibility in the browser tests.
pub const AXE: &str = "4.14.2";
/// They check JavaScript.
pub const TYPESCRIPT: &str = "7.1.2";
pub const OXLINT: &str = "1.101.0";
/// The type checker and the linter for Python, as pip names them.
pub const PYTHON_LINTS: [&str; 2] = ["mypy==2.5.0", "ruff==0.17.9"];

/// The version of the npm package `lighthouse`, which `cargo xtask bench` uses.
pub const LIGHTHOUSE: &str = "13.9.1";

#[cfg(test)]
mod tests {
    use super::*;
    use crate::project::Project;

    fn read(path: &str) -> String {
        let root = Project::read().expect("the workspace can be read").root;
        std::fs::read_to_string(root.join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
    }

    #[test]
    fn trunk_accepts_the_version_that_the_docs_install() {
        let line = "trunk-version = \">=0.21.14\"";
        assert!(read("Trunk.toml").lines().any(|l| l == line), "{line}");
        let command = format!("`cargo install --locked {}`", TRUNK.package);
        for page in ["README.md", "README.zh.md", "docs/install.md"] {
            assert!(read(page).contains(&command), "{page} is missing {command}");
        }
    }

    #[test]
    fn the_lock_file_has_the_library_of_the_same_version() {
        let lock = read("Cargo.lock");
        let entry = lock.split("[[package]]").find(|entry| entry.contains("name = \"wasm-bindgen\"\n"));
        let entry = entry.expect("the page depends on wasm-bindgen");
        let version = format!("version = \"{}\"", WASM_TEST_RUNNER.version);
        assert!(entry.contains(&version), "wasm-bindgen's library and tool differ:{entry}");
    }

    #[test]
    fn the_workflows_use_the_same_rust_and_node() {
        for workflow in ["check", "full", "nightly", "pages", "release"] {
            let steps = read(&format!(".github/workflows/{workflow}.yml"));
            let rustup: Vec<_> = steps.lines().filter(|line| line.contains("rustup")).collect();
            let is_pinned = |line: &&str| line.ends_with(&format!("rustup default {RUST}"));
            assert!(!rustup.is_empty() && rustup.iter().all(is_pinned), "{workflow}: {rustup:?}");
            let needs_node = steps.contains("xtask test") || steps.contains("xtask build");
            assert!(!needs_node || steps.contains(&format!("node-version: {NODE}\n")), "{workflow}");
        }
    }

    #[test]
    fn the_workspace_asks_for_the_same_rust() {
        let line = format!("rust-version = \"{}.{}\"", RUST.major, RUST.minor);
        assert!(read("Cargo.toml").lines().any(|l| l == line), "Cargo.toml is missing {line}");
    }
}
