//! Tells a built site's pages and its service worker which release they belong to, and writes the site. `cargo xtask build`
//! and `quorum site` share this, and it isn't meant for other programs.
//!
//! A release is named after a hash of everything that an offline copy stores. So changing one lesson makes a new one.

mod folder;

use std::collections::BTreeMap;

use serde_json::json;
use sha2::{Digest, Sha256};

pub use folder::{write_site, write_whole};

/// The service worker's file name.
pub const SERVICE_WORKER: &str = "service-worker.js";
/// The service worker reads this file to find out which release the host has now.
pub const RELEASE_FILE: &str = "release.txt";
/// The start of the line in each page that names its release.
pub const RELEASE_LINE: &str = "<meta name=\"quorum-release\"";
/// The start of the only line in a page that depends on the site's address.
pub const PREVIEW_LINE: &str = "<meta property=\"og:image\"";
/// The start of the line in a lesson's page that has its first screens.
pub const FIRST_SCREENS_LINE: &str = "<template data-first-screen";
/// The start of the service worker's line with its settings.
const SETTINGS_LINE: &str = "const { programs, files, languages";

/// The line of a page that names this release.
pub fn release_line(release: &str) -> String {
    format!("{RELEASE_LINE} content=\"{release}\">")
}

/// Returns the new content of the service worker, of [`RELEASE_FILE`] and of each page. `site` has each file's content by
/// its path. `None` if it has no service worker of ours.
pub fn stamp(site: &BTreeMap<String, impl AsRef<[u8]>>) -> Option<Vec<(String, String)>> {
    let mut release = Sha256::new();
    let mut files = Vec::new();
    let mut hashes = BTreeMap::new();
    for (path, content) in site {
        let Some(address) = offline_address(path) else { continue };
        files.push(address);
        release.update(path);
        if is_page(path) {
            // The service worker recognizes a page by its release, because some hosts add to pages.
            let text = String::from_utf8_lossy(content.as_ref());
            let lines = text.lines().filter(|line| !line.starts_with(RELEASE_LINE) && !line.starts_with(PREVIEW_LINE));
            lines.for_each(|line| release.update(line));
        } else if program_folder(path).is_none() {
            let hash = short(&Sha256::digest(content));
            release.update(&hash);
            hashes.insert(address, hash);
        }
    }
    let release = short(&release.finalize());
    let programs = site.keys().find_map(|path| program_folder(path));
    let languages: Vec<&str> = site.keys().filter_map(|path| language_of(path)).collect();
    let settings =
        json!({ "programs": programs, "files": files, "languages": languages, "release": release, "hashes": hashes });

    let worker = str::from_utf8(site.get(SERVICE_WORKER)?.as_ref()).ok()?;
    let old = worker.lines().find(|line| line.starts_with(SETTINGS_LINE))?;
    let (names, _) = old.split_once(" = ")?;
    let mut stamped = vec![(SERVICE_WORKER.to_owned(), worker.replacen(old, &format!("{names} = {settings};"), 1))];
    for (path, content) in site.iter().filter(|(path, _)| is_page(path)) {
        let page = String::from_utf8_lossy(content.as_ref());
        if let Some(old) = page.lines().find(|line| line.starts_with(RELEASE_LINE)) {
            stamped.push((path.clone(), page.replacen(old, &release_line(&release), 1)));
        }
    }
    stamped.push((RELEASE_FILE.to_owned(), release));
    Some(stamped)
}

/// The code of a language, if this path in the site is its catalog.
pub fn language_of(path: &str) -> Option<&str> {
    path.strip_prefix("locales/")?.strip_suffix(".ftl")
}

/// The address under which an offline copy stores a file, if it does.
fn offline_address(path: &str) -> Option<&str> {
    if let Some(folder) = path.strip_suffix("index.html") {
        // The start page can show the glossary and the lessons.
        return (!folder.starts_with("lessons/") && folder != "glossary/").then_some(folder);
    }
    // With an offline copy, a page runs the full program, which reads a lesson's sources.
    if ["/page-play", "/page-guided"].iter().any(|small| path.contains(small)) && program_folder(path).is_some() {
        return None;
    }
    let endings = [".js", ".wasmz", ".json", ".md", ".ftl", ".svg", ".css", ".woff2"];
    let is_loaded = endings.iter().any(|end| path.ends_with(end));
    // A browser that can install the site asks for the manifest's icon.
    (is_loaded && !path.ends_with(".schema.json") && path != SERVICE_WORKER || path == "icon.png").then_some(path)
}

fn is_page(path: &str) -> bool {
    path.ends_with("index.html")
}

/// The folder of programs, if the file is in it. Its name has a hash of its content.
fn program_folder(path: &str) -> Option<&str> {
    path.split_inclusive('/').next().filter(|folder| folder.starts_with("app-"))
}

/// The first eight bytes of a hash, as the service worker writes them too.
fn short(hash: &[u8]) -> String {
    hash[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn site() -> BTreeMap<String, String> {
        let page = format!("<head>\n{}\n{PREVIEW_LINE} content=\"a\">\n</head>", release_line(""));
        let files = [
            ("app-1/a.woff2", "font"),
            ("app-1/web.js", "program"),
            ("guide/index.html", &page),
            ("icon.png", "icon"),
            ("index.html", &page),
            ("lessons/a/en.md", "abc"),
            ("lessons/a/index.html", &page),
            ("locales/zh.ftl", "words"),
            ("previews/a.png", "picture"),
            (SERVICE_WORKER, "const { programs, files, languages, release, hashes } = SITE;\nrest"),
        ];
        files.into_iter().map(|(path, text)| (path.to_owned(), text.to_owned())).collect()
    }

    fn stamped(mut site: BTreeMap<String, String>) -> BTreeMap<String, String> {
        site.extend(stamp(&site).expect("it has a service worker"));
        site
    }

    #[test]
    fn the_worker_and_every_page_name_the_same_release() {
        let site = stamped(site());
        let (_, settings) = site[SERVICE_WORKER].split_once(" = ").expect("its first line");
        let settings: serde_json::Value = settings.trim_end_matches(";\nrest").parse().expect("JSON");
        assert_eq!(
            settings["files"],
            json!(["app-1/a.woff2", "app-1/web.js", "guide/", "icon.png", "", "lessons/a/en.md", "locales/zh.ftl"])
        );
        assert_eq!((&settings["programs"], &settings["languages"]), (&json!("app-1/"), &json!(["zh"])));
        // From a shell: printf abc | sha256sum
        assert_eq!(settings["hashes"]["lessons/a/en.md"], "ba7816bf8f01cfea");
        assert_eq!(settings["release"], site[RELEASE_FILE]);
        for page in ["index.html", "guide/index.html", "lessons/a/index.html"] {
            assert!(site[page].contains(&release_line(&site[RELEASE_FILE])), "{page}");
        }
        assert_eq!(stamped(site.clone()), site, "stamping again changes nothing");
    }

    #[test]
    fn any_stored_file_makes_a_new_release_but_the_address_does_not() {
        let release_with = |path: &str, text: &str| {
            let mut site = site();
            site.insert(path.to_owned(), text.to_owned());
            stamped(site).remove(RELEASE_FILE)
        };
        let first = stamped(site()).remove(RELEASE_FILE);
        for path in ["lessons/a/en.md", "lessons/b/en.md", "locales/zh.ftl", "guide/index.html", "app-2/web.js"] {
            assert_ne!(release_with(path, "new"), first, "{path}");
        }
        assert_eq!(release_with("index.html", &site()["index.html"].replace("\"a\"", "\"b\"")), first);
    }
}
