//! Joins the families' tables of digests for `tests/wasm_determinism.rs`, because a test in a browser can't read files.

use std::{env, fs, io, path::Path};

fn main() -> io::Result<()> {
    let mut tables = String::new();
    for id in quorum_families::ids() {
        let file = quorum_families::folder(Path::new(".."), id).join("determinism.txt");
        println!("cargo::rerun-if-changed={}", file.display());
        // A new family's own tests write its table.
        tables += &fs::read_to_string(file).unwrap_or_default();
    }
    fs::write(Path::new(&env::var_os("OUT_DIR").expect("cargo sets it")).join("determinism.txt"), tables)
}
