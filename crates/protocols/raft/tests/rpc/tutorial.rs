//! Checks that the excerpts in `docs/add-a-protocol.md` and `docs/add-a-board.md` match the real code.

use std::{fs, path::Path};

/// The files that the protocol's tutorial quotes.
const QUOTED: [&str; 5] =
    ["src/rpc/mod.rs", "src/rpc/spec.rs", "src/rpc/inspect.rs", "src/rpc/locales/en.ftl", "src/lib.rs"];

fn read(file: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The non-empty lines, trimmed because excerpts can be indented differently.
fn lines(text: &str) -> Vec<&str> {
    text.lines().map(str::trim).filter(|line| !line.is_empty()).collect()
}

#[test]
fn every_excerpt_is_in_the_code() {
    check_excerpts("add-a-protocol.md", QUOTED, 10);
}

#[test]
fn every_excerpt_of_the_board_is_in_the_code() {
    check_excerpts("add-a-board.md", ["src/rpc/game/mod.rs", "src/rpc/locales/board.en.ftl", "src/lib.rs"], 5);
}

fn check_excerpts<const N: usize>(page: &str, quoted: [&str; N], excerpts_min: usize) {
    let (tutorial, sources) = (read(&format!("../../../docs/{page}")), quoted.map(read));
    let sources = sources.each_ref().map(|source| lines(source));
    // Every second part is between two fences, and starts with its language.
    let blocks = tutorial.split("\n```").skip(1).step_by(2).filter_map(|block| block.split_once('\n'));
    let excerpts: Vec<&str> =
        blocks.filter(|(language, _)| ["rust", "ftl"].contains(language)).map(|(_, code)| code).collect();
    assert!(excerpts.len() >= excerpts_min, "only {} excerpts were found", excerpts.len());
    for excerpt in excerpts {
        // A line with three dots stands for code that's left out.
        for part in lines(excerpt).split(|line| *line == "// …") {
            let is_in = |source: &Vec<&str>| source.windows(part.len()).any(|lines| lines == part);
            assert!(!part.is_empty() && sources.iter().any(is_in), "the code has changed:\n{}", part.join("\n"));
        }
    }
}

#[test]
fn the_protocol_is_as_short_as_the_tutorial_says() {
    let total: usize = QUOTED[..4].iter().map(|file| read(file).lines().count()).sum();
    assert!(total < 370, "{total} lines");
}
