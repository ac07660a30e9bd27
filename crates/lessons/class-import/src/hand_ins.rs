//! Finds the hand-ins in what a course system hands out: files, links in text or HTML, and zips of those.

use std::io::{Cursor, Read, Seek};

use quorum_kernel::{Text, text};
use quorum_lesson::{HAND_IN_BYTES_MAX, HandIn};
use quorum_sim::link;
use zip::ZipArchive;

use quorum_encoding::decode;

/// The most files in a class, including junk.
pub const FILES_MAX: usize = 50_000;
/// The most bytes that are read from a class's files, after unpacking.
pub const BYTES_MAX: usize = 1 << 30;
/// How many zips can be inside each other.
const NESTING_MAX: usize = 3;
/// The limits of a zip inside a zip, so that one student can't use up those of the class.
const INNER_ZIP: Budget = Budget { files: 1_000, bytes: 32 << 20 };
/// The most links that are read from a file. The last ones count, because they're the corrections.
const LINKS_MAX: usize = 10;
/// The longest name of a file or folder, in characters.
const NAME_MAX: usize = 200;

/// A file's path, and its hand-in as JSON or why it has none.
pub type HandInFile = (String, Result<String, Text>);

#[derive(Clone, Copy)]
struct Budget {
    files: usize,
    bytes: usize,
}

/// Collects a class's hand-ins.
pub struct HandIns {
    /// What was found so far.
    pub files: Vec<HandInFile>,
    left: Budget,
}

impl Default for HandIns {
    fn default() -> Self {
        Self { files: Vec::new(), left: Budget { files: FILES_MAX, bytes: BYTES_MAX } }
    }
}

/// Whether a file or folder is one that operating systems and editors leave behind.
pub fn is_junk(name: &str) -> bool {
    name.starts_with(['.', '~']) || ["__macosx", "thumbs.db", "desktop.ini"].contains(&&*name.to_lowercase())
}

impl HandIns {
    /// Adds a file. If it's a zip, the paths of its files start with `folder`.
    ///
    /// # Errors
    /// If the class is over the limits. A problem with a single file is stored with that file.
    pub fn add(&mut self, path: &str, folder: &str, mut file: impl Read + Seek) -> Result<(), Text> {
        if is_zip(path) {
            return self.add_zip(path, folder, file, 1);
        }
        let bytes = self.read(&mut file, 2 * HAND_IN_BYTES_MAX)?;
        self.add_text(path, bytes)
    }

    fn add_zip(&mut self, path: &str, folder: &str, file: impl Read + Seek, depth: usize) -> Result<(), Text> {
        let Some(mut zip) = ZipArchive::new(file).ok().filter(|_| depth <= NESTING_MAX) else {
            let why = if depth > NESTING_MAX { text!("hand-in-deep-zip") } else { text!("hand-in-bad-zip") };
            self.files.push((path.to_owned(), Err(why)));
            return Ok(());
        };
        self.spend(zip.len(), 0)?;
        for index in 0..zip.len() {
            let name = zip.name_for_index(index).and_then(Result::ok).map(String::from);
            let Some(name) = name.as_deref().and_then(clean_path) else { continue };
            let path = format!("{folder}{name}");
            let limit = if is_zip(&path) { INNER_ZIP.bytes } else { 2 * HAND_IN_BYTES_MAX };
            let bytes = match zip.by_index(index) {
                Ok(entry) if entry.size() > limit as u64 => Err(text!("hand-in-too-large")),
                Ok(mut entry) => self.read(&mut entry, limit)?,
                Err(_) => Err(text!("hand-in-bad-zip")),
            };
            match bytes {
                Ok(bytes) if is_zip(&path) => self.add_inner_zip(path, &bytes, depth + 1)?,
                bytes => self.add_text(&path, bytes)?,
            }
        }
        Ok(())
    }

    fn add_inner_zip(&mut self, path: String, bytes: &[u8], depth: usize) -> Result<(), Text> {
        let mut inner = Self { files: Vec::new(), left: INNER_ZIP };
        match inner.add_zip(&path, &format!("{path}/"), Cursor::new(bytes), depth) {
            Ok(()) => self.files.append(&mut inner.files),
            Err(_) => self.files.push((path, Err(text!("hand-in-too-large")))),
        }
        self.spend(INNER_ZIP.files - inner.left.files, INNER_ZIP.bytes - inner.left.bytes)
    }

    /// Reads a file up to a limit, whatever size it claims to have.
    fn read(&mut self, file: &mut dyn Read, limit: usize) -> Result<Result<Vec<u8>, Text>, Text> {
        let mut bytes = Vec::new();
        let read = file.take(limit as u64 + 1).read_to_end(&mut bytes);
        self.spend(0, bytes.len())?;
        Ok(match read {
            Ok(length) if length > limit => Err(text!("hand-in-too-large")),
            Ok(_) => Ok(bytes),
            Err(_) => Err(text!("hand-in-unreadable")),
        })
    }

    fn add_text(&mut self, path: &str, bytes: Result<Vec<u8>, Text>) -> Result<(), Text> {
        for (nth, found) in (1..).zip(bytes.map_or_else(|why| vec![Err(why)], |bytes| hand_ins_in(path, &bytes))) {
            // A short link can unpack to a large file.
            self.spend(0, found.as_ref().map_or(0, String::len))?;
            self.files.push((if nth == 1 { path.to_owned() } else { format!("{path} ({nth})") }, found));
        }
        Ok(())
    }

    fn spend(&mut self, files: usize, bytes: usize) -> Result<(), Text> {
        let left = self.left.files.checked_sub(files).zip(self.left.bytes.checked_sub(bytes));
        let (files, bytes) = left.ok_or_else(|| text!("hand-in-too-many", files = FILES_MAX, mb = BYTES_MAX >> 20))?;
        self.left = Budget { files, bytes };
        Ok(())
    }
}

/// Documents from office programs are zips too, so this goes by the name.
pub fn is_zip(path: &str) -> bool {
    path.to_lowercase().ends_with(".zip")
}

/// A path that can't lead out of a folder. `None` for a folder or for junk.
fn clean_path(name: &str) -> Option<String> {
    let parts = name.split(['/', '\\']).filter(|part| !["", ".", ".."].contains(part));
    let clean = |part: &str| part.replace(|c: char| c.is_control() || c == ':', "_").chars().take(NAME_MAX).collect();
    let parts: Vec<String> = parts.take(16).map(clean).collect();
    let is_file = !name.ends_with(['/', '\\']) && !parts.is_empty();
    (is_file && !parts.iter().any(|part| is_junk(part))).then(|| parts.join("/"))
}

/// The file itself, or each of its links. There's at least one result.
fn hand_ins_in(path: &str, bytes: &[u8]) -> Vec<Result<String, Text>> {
    let text = decode(bytes);
    if let Ok(json) = &text
        && json.trim_start().starts_with('{')
    {
        return vec![if HandIn::is_in(json) { Ok(json.to_string()) } else { Err(other_json(json)) }];
    }
    // Rich text and some PDF files have their links in ASCII.
    let links = links(&text.clone().unwrap_or_else(|_| String::from_utf8_lossy(bytes)));
    match text {
        _ if !links.is_empty() => links,
        Ok(_) if path.ends_with(".js") => vec![Err(text!("hand-in-is-code"))],
        Ok(_) => vec![Err(text!("hand-in-no-link-found"))],
        Err(why) => vec![Err(text!("hand-in-other-file", why))],
    }
}

fn other_json(json: &str) -> Text {
    match () {
        () if json.contains("\"acts\"") && json.contains("\"engine\"") => text!("hand-in-is-run"),
        () if json.contains("\"sealed\"") => text!("hand-in-is-lesson"),
        () if json.contains("\"scenario\"") && json.contains("\"published\"") => text!("hand-in-is-key"),
        () if json.contains("\"scenario\"") => text!("hand-in-is-lesson"),
        () => text!("hand-in-no-link-found"),
    }
}

fn links(text: &str) -> Vec<Result<String, Text>> {
    // Mail programs and editors break a long link, and put quotation marks or tags at the breaks.
    let gaps = ["<br>", "<br/>", "<br />", "<wbr>", "<p>", "</p>", "&gt;"];
    let text = gaps.iter().fold(text.replace("%23%2Fgrade%2F", "#/grade/"), |text, gap| text.replace(gap, ""));
    let joined: String = text.lines().map(|line| line.trim_matches([' ', '\t', '>', '=', '\\'])).collect();
    let mut found = Vec::new();
    let skipped = joined.matches("#/grade/").count().saturating_sub(LINKS_MAX);
    for rest in joined.split("#/grade/").skip(1 + skipped) {
        let payload =
            rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_').next().unwrap_or_default();
        // The next line's first word can be stuck to the end. Compressed data says where it ends, so that does no harm.
        let json = link::unpack(&format!("{payload}{}", "A".repeat((5 - payload.len() % 4) % 4)));
        let json = json.ok().filter(|json| serde_json::from_str::<serde::de::IgnoredAny>(json).is_ok());
        let json = json.ok_or_else(|| text!("hand-in-bad-link"));
        // HTML has a link twice: as an address, and as text.
        if !found.contains(&json) {
            found.push(json);
        }
    }
    found
}
