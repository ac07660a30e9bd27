//! Passes the list of families in `Cargo.toml` to the macro in `src/lib.rs`.

use std::{env, fs, io, path::Path};

fn main() -> io::Result<()> {
    let entry = |id: &str| {
        let name: String = id.split('-').map(|word| word[..1].to_uppercase() + &word[1..]).collect();
        format!("{name} = quorum_{}", id.replace('-', "_"))
    };
    let entries: Vec<String> = quorum_families::ids().map(entry).collect();
    println!("cargo::rerun-if-changed=build.rs");
    let out = env::var_os("OUT_DIR").expect("cargo sets it");
    fs::write(Path::new(&out).join("families.rs"), format!("register!({});", entries.join(", ")))
}
