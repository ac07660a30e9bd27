//! Reads the list of families without compiling any of them, for build scripts and `cargo xtask`.

use std::{
    fs,
    path::{Path, PathBuf},
};

const LIST: &str = include_str!("../../../protocols/all/Cargo.toml");

/// A protocol that has a board.
pub struct Board {
    /// The protocol's ID.
    pub id: String,
    /// Its family's ID.
    pub family: &'static str,
}

/// The boards that the families' `protocols.json` list, in order. The first lesson is played on the first one.
///
/// # Errors
/// If a family has no such file, or if it isn't JSON.
pub fn boards(root: &Path) -> std::io::Result<Vec<Board>> {
    let mut boards = Vec::new();
    for family in ids() {
        let listing: serde_json::Value = fs::read_to_string(folder(root, family).join("protocols.json"))?.parse()?;
        let ids = listing["boards"].as_array().into_iter().flatten().filter_map(|id| id.as_str());
        boards.extend(ids.map(|id| Board { id: id.to_owned(), family }));
    }
    Ok(boards)
}

/// The families' IDs, in order. The family `raft` is the package `quorum-raft` in `crates/protocols/raft`.
pub fn ids() -> impl Iterator<Item = &'static str> {
    LIST.lines()
        .filter(|line| line.starts_with("quorum-"))
        .filter_map(|line| line.split_once("\"../")?.1.split('"').next())
}

/// A family's folder in the workspace at `root`.
pub fn folder(root: &Path, id: &str) -> PathBuf {
    root.join("crates/protocols").join(id)
}

/// The files in and below `folder` that have a protocol's text in a language: `locales/zh.ftl` and
/// `locales/NAME.zh.ftl`. They're sorted by path.
pub fn texts(folder: &Path, language: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for path in fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()) {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if path.is_dir() {
            found.extend(texts(&path, language));
        } else if folder.ends_with("locales") && name.rsplit('.').take(2).eq(["ftl", language]) {
            found.push(path);
        }
    }
    found.sort();
    found
}

/// The whole English catalog, as its files are now.
pub fn english(root: &Path) -> std::io::Result<String> {
    let files = ["crates/text/catalog", "crates/protocols", "crates/labs"]
        .map(|folder| texts(&root.join(folder), "en"))
        .concat();
    Ok(files.iter().map(fs::read_to_string).collect::<Result<Vec<_>, _>>()?.join("\n"))
}

/// A language's whole catalog: its file in `www/locales`, followed by the text in the protocols' folders.
///
/// # Errors
/// If the language has no file in `www/locales`.
pub fn catalog(root: &Path, language: &str) -> std::io::Result<String> {
    let mut files = vec![root.join(format!("www/locales/{language}.ftl"))];
    files.extend(["crates/protocols", "crates/labs"].iter().flat_map(|folder| texts(&root.join(folder), language)));
    Ok(files.iter().map(fs::read_to_string).collect::<Result<Vec<_>, _>>()?.join("\n"))
}
