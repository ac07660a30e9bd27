//! Records a first visit to the site, and splits the page and its first engine accordingly. `cargo xtask build` runs this.

mod first_visit;

use std::{fs, path::Path};

use anyhow::{Context, Result, bail, ensure};
use quorum_split::{Part, Program, Symbols};

use crate::first_visit::Hits;

const USAGE: &str = "usage: quorum-split LINKED COMPILED IN_SITE HITS LESSON PAGE ENGINE
  LINKED    the folder with the programs as the linker wrote them
  COMPILED  the folder with the finished programs, which the parts replace
  IN_SITE   the programs' folder in a copy of the site, which QUORUM_SITE names
  HITS      the file for what was recorded. If it exists, nothing is recorded again
  LESSON    the first lesson's ID
  PAGE and ENGINE are the names of the two programs";

fn main() -> Result<()> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [linked, compiled, in_site, hits, lesson, page, engine] = &args[..] else { bail!(USAGE) };
    let ([linked, compiled, in_site], names) = ([linked, compiled, in_site].map(Path::new), [page.as_str(), engine]);
    let [page_file, engine_file] = names.map(|name| load(&compiled.join(format!("{name}_named.wasm"))));
    let files = [page_file?, engine_file?];
    let programs = [Program::read(&files[0])?, Program::read(&files[1])?];

    if !Path::new(hits).is_file() {
        for (name, program) in names.into_iter().zip(&programs) {
            fs::write(in_site.join(format!("{name}_bg.wasm")), program.with_probes())?;
            fs::write(in_site.join(format!("{name}.js")), script(compiled, name, include_str!("probes.js"))?)?;
        }
        fs::write(hits, serde_json::to_vec(&first_visit::record(lesson, &names))?)?;
    }
    let hits: [Hits; 2] = serde_json::from_slice(&load(Path::new(hits))?)?;

    for ((name, mut program), [home, lesson]) in names.into_iter().zip(programs).zip(hits) {
        program.set_hits(|probe| Part::needed_by(home.contains(&probe), lesson.contains(&probe)));
        // An engine needs no margin, because it always does the same for the same commands.
        if name == page {
            program.add_margin();
        }
        let mut script = script(compiled, name, include_str!("parts.js"))?;
        program.shorten_imports(&mut script);
        fs::write(compiled.join(format!("{name}.js")), script)?;
        let symbols = Symbols::read(&load(&linked.join(format!("{name}.wasm")))?);
        let files = symbols
            .and_then(|symbols| program.split(&symbols, name == page))
            .with_context(|| format!("can't split {name}"))?;
        for (part, file) in Part::ALL.into_iter().zip(files) {
            fs::write(compiled.join(format!("{name}_{}.wasm", part.name())), file)?;
        }
    }
    Ok(())
}

fn load(file: &Path) -> Result<Vec<u8>> {
    fs::read(file).with_context(|| format!("can't read {}", file.display()))
}

/// Returns wasm-bindgen's script for a program, changed to load it with the function `loadProgram` from `loader`.
fn script(folder: &Path, program: &str, loader: &str) -> Result<String> {
    const LOAD: &str = "__wbg_load(await module_or_path, imports)";
    let script = String::from_utf8(load(&folder.join(format!("{program}.js")))?)?;
    ensure!(script.contains(LOAD), "{program}.js has no “{LOAD}”. Has wasm-bindgen changed?");
    Ok(script.replace(LOAD, &format!("loadProgram({program:?}, imports, async imports => {LOAD})")) + loader)
}
