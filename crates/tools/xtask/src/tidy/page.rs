//! The page's design: which of its parts use which, and what a game downloads. See `docs/architecture/site.md`.

use std::collections::{BTreeMap, BTreeSet};

use super::{assert_none, import_circles::paths, name, root, sources};

/// Each folder, and the others that it uses.
const PARTS: [(&str, &[&str]); 10] = [
    ("platform", &[]),
    ("files", &["platform"]),
    ("widgets", &["platform", "files"]),
    ("lesson", &["platform", "files", "widgets"]),
    ("board", &["widgets"]),
    ("teach", &["platform", "files", "widgets"]),
    ("game", &["platform", "files", "widgets", "lesson", "board", "teach"]),
    ("timed", &["platform", "files", "widgets", "lesson", "board", "teach"]),
    ("pages", &["platform", "files", "widgets", "lesson", "teach", "game", "timed"]),
    ("programs", &["platform", "files", "widgets", "teach", "game", "timed", "pages"]),
];

/// A path without the crate's name, such as `["game", "bar"]`.
type Module = Vec<String>;

/// A file, without its comments and tests.
#[derive(Default)]
struct File {
    imports: Vec<Vec<String>>,
    /// What's outside of its imports.
    code: String,
}

impl File {
    fn read(text: &str) -> Self {
        let text = text.split("\n#[cfg(test)]\nmod tests").next().unwrap_or_default();
        let lines =
            text.lines().filter(|line| !["//", "mod ", "pub mod "].iter().any(|it| line.trim_start().starts_with(it)));
        let (mut file, mut outside) = (Self::default(), String::new());
        for statement in lines.flat_map(|line| [line, "\n"]).collect::<String>().split_inclusive(";\n") {
            match format!("\n{statement}").replace("\npub use ", "\nuse ").split_once("\nuse ") {
                Some((before, tree)) => {
                    outside += before;
                    let imports = paths(tree.trim_end_matches(";\n"));
                    // What has another name here counts as used.
                    let renamed =
                        imports.iter().filter_map(|path| path.last()).filter(|it| tree.contains(&format!("{it} as ")));
                    outside.extend(renamed.flat_map(|name| [name, "\n"]));
                    file.imports.extend(imports);
                }
                None => outside += statement,
            }
        }
        file.imports.iter_mut().for_each(|path| path.retain(|name| name != "self"));
        Self { code: outside, ..file }
    }
}

/// Names, and paths such as `art::person`.
fn words(code: &str) -> impl Iterator<Item = &str> {
    let words = code.split(|letter: char| !letter.is_alphanumeric() && !"_:".contains(letter));
    words.map(|word| word.trim_matches(':')).filter(|word| !word.is_empty())
}

struct Page(BTreeMap<Module, File>);

impl Page {
    fn read() -> Self {
        let files = sources(&[".rs"]).into_iter().filter_map(|(path, text)| {
            let path = name(path.strip_prefix("crates/apps/web/src").ok()?.with_extension("").as_path());
            let module = path.split(['/', '\\']).filter(|part| !["mod", "lib"].contains(part)).map(str::to_owned);
            (!path.starts_with("bin")).then(|| (module.collect(), File::read(&text)))
        });
        Self(files.collect())
    }

    /// The file that defines what `module` calls `path`. `None` if it's local, or from another crate.
    fn definition(&self, module: &Module, path: &[String]) -> Option<Module> {
        let mut at = module.clone();
        for (index, name) in path.iter().enumerate() {
            let child = [&at[..], std::slice::from_ref(name)].concat();
            let import = self.0[&at].imports.iter().find(|import| import.last() == Some(name));
            match (name.as_str(), import) {
                ("crate", _) => at.clear(),
                ("super", _) => drop(at.pop()),
                _ if self.0.contains_key(&child) && path.len() > 1 => at = child,
                // A crate can have the name of its macro.
                (_, Some(import)) if path.len() > 1 && import[0] == *name => return None,
                (_, Some(import)) => return self.definition(&at, &[import, &path[index + 1..]].concat()),
                (_, None) => return (index > 0).then_some(at),
            }
        }
        Some(at)
    }

    /// The files that some of a module's code names.
    fn named_in(&self, module: &Module, code: &str) -> BTreeSet<Module> {
        let paths = words(code).map(|word| Vec::from_iter(word.split("::").map(str::to_owned)));
        paths.filter_map(|path| self.definition(module, &path)).collect()
    }

    /// These files, and all that they reach. A type reaches the files that have its methods.
    fn reached_from(&self, mut next: Vec<Module>) -> BTreeSet<Module> {
        let mut methods: BTreeMap<Module, Vec<Module>> = BTreeMap::new();
        for (module, file) in &self.0 {
            let heads = file.code.lines().filter(|line| line.starts_with("impl") && !line.contains(" for "));
            for owner in heads.flat_map(|head| self.named_in(module, head)) {
                methods.entry(owner).or_default().push(module.clone());
            }
        }
        let mut seen = BTreeSet::new();
        while let Some(module) = next.pop() {
            if seen.insert(module.clone()) {
                next.extend(self.named_in(&module, &self.0[&module].code));
                next.extend(methods.remove(&module).unwrap_or_default());
            }
        }
        seen
    }

    /// The files that one of the programs reaches.
    fn program(&self, name: &str) -> BTreeSet<Module> {
        self.reached_from(vec![vec!["programs".to_owned(), name.to_owned()]])
    }
}

/// The IDs of the messages in the files that a constant of `quorum-text` lists.
fn messages(constant: &str) -> BTreeSet<String> {
    let code = std::fs::read_to_string(root().join("crates/text/catalog/src/lib.rs")).expect("it's there");
    let (_, list) = code.split_once(&format!("const {constant}:")).expect("the constant is there");
    let list = list.split("];").next().unwrap_or_default();
    let is_listed = |path: &str| path.strip_prefix("crates/text/catalog/").is_some_and(|path| list.contains(path));
    let catalogs = sources(&[".ftl"]).into_iter().filter(|(path, _)| is_listed(&name(path).replace('\\', "/")));
    let lines = String::from_iter(catalogs.map(|(_, text)| text));
    let ids = BTreeSet::from_iter(lines.lines().filter_map(|line| Some(line.split_once(" =")?.0.to_owned())));
    assert!(ids.len() > 100, "{constant} only has {} messages: this test looks in the wrong place", ids.len());
    ids
}

/// The strings in the code that are among `ids`, apart from the values of attributes.
fn used<'a>(code: &str, ids: &'a BTreeSet<String>) -> Vec<&'a String> {
    let pieces = Vec::from_iter(code.split('"'));
    pieces.windows(2).filter(|pair| !pair[0].ends_with('=')).filter_map(|pair| ids.get(pair[1])).collect()
}

#[test]
fn each_part_only_uses_those_in_the_table() {
    let page = Page::read();
    let mut found = BTreeSet::new();
    for (module, file) in page.0.iter().filter(|(module, _)| !module.is_empty()) {
        let imported = file.imports.iter().filter_map(|path| page.definition(module, path));
        let others = page.named_in(module, &file.code).into_iter().chain(imported);
        let parts = others.filter_map(|other| other.into_iter().next()).filter(|part| *part != module[0]);
        found.extend(parts.map(|part| format!("{} uses {part}", module[0])));
    }
    let allowed =
        PARTS.iter().flat_map(|(part, others)| others.iter().map(move |other| format!("{part} uses {other}")));
    let allowed = BTreeSet::from_iter(allowed);
    assert_none(found.difference(&allowed).cloned().collect(), "move what these parts share to one below both");
    assert_none(allowed.difference(&found).cloned().collect(), "that's no longer so: remove it from `PARTS`");
}

#[test]
fn a_game_loads_no_code_of_runs_with_a_clock_or_of_the_tools() {
    let page = Page::read();
    let main = Vec::from_iter(page.program("play").iter().map(|module| module.join("::")));
    assert!(main.iter().any(|file| file == "game::board::paint"), "this test doesn't even find the game's board");
    // `teach::dialogs` only lets the full program take over.
    let is_later = |file: &String| {
        ["timed", "teach::", "game::by_hand", "files::parsers"].iter().any(|start| file.starts_with(start))
            && file != "teach::dialogs"
    };
    assert_none(
        main.into_iter().filter(is_later).collect(),
        "only reach these from `programs/guided.rs` or `programs/full.rs`",
    );
}

#[test]
fn each_message_has_arrived_before_the_code_that_uses_it() {
    let (page, not_first) = (Page::read(), &messages("TIMED_ENGLISH") | &messages("LATER_ENGLISH"));
    let mut early = Vec::new();
    for module in page.program("play") {
        let ids = used(&page.0[&module].code, &not_first);
        early.extend(ids.iter().map(|id| format!("FIRST_ENGLISH: {id}, for {}", module.join("::"))));
    }
    for (path, code) in sources(&[".rs"]).iter().filter(|(path, _)| path.starts_with("crates/game/rules/src")) {
        early.extend(used(code, &not_first).iter().map(|id| format!("FIRST_ENGLISH: {id}, for {}", name(path))));
    }
    assert_none(early, "move each message to a file of that list in crates/text/catalog/src/lib.rs");
}
