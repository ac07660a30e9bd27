//! No files of a crate import each other, directly or through others. Only `use` lines at the top level count, and a name
//! that a module passes on counts for the file that defines it.

use std::collections::{BTreeMap, BTreeSet};

/// A path without the crate's name, such as `["stage", "card"]`.
type ModulePath = Vec<String>;

/// One name in a `use` line.
struct Import {
    is_public: bool,
    path: Vec<String>,
}

/// The imports of each file of a crate.
#[derive(Default)]
struct Modules(BTreeMap<ModulePath, Vec<Import>>);

impl Modules {
    /// Adds a file. `file` is its path below `src`.
    fn add(&mut self, file: &str, text: &str) {
        let parts = file.trim_end_matches(".rs").split('/').filter(|part| !["mod", "lib", "main"].contains(part));
        let mut imports = Vec::new();
        for (start, is_public) in [("\nuse ", false), ("\npub use ", true), ("\npub(crate) use ", true)] {
            let trees = text.split(start).skip(1).filter_map(|rest| rest.split(';').next());
            imports.extend(trees.flat_map(paths).map(|path| Import { is_public, path }));
        }
        self.0.insert(parts.map(str::to_owned).collect(), imports);
    }

    /// The module that defines what `module` calls `path`. `None` if it's from another crate.
    fn definition(&self, module: &[String], path: &[String]) -> Option<ModulePath> {
        let mut at = module.to_vec();
        for (index, name) in path.iter().enumerate() {
            let child = [&at[..], std::slice::from_ref(name)].concat();
            match name.as_str() {
                "crate" => at.clear(),
                "super" => drop(at.pop()),
                _ if self.0.contains_key(&child) => at = child,
                _ if index == 0 => return None,
                _ => {
                    let import = self.0.get(&at)?.iter().find(|import| import.path.last() == Some(name));
                    return match import.filter(|_| at != module) {
                        Some(import) => self.definition(&at, &import.path),
                        None => Some(at),
                    };
                }
            }
        }
        Some(at)
    }

    fn imported_by(&self, module: &ModulePath) -> Vec<ModulePath> {
        let used = self.0.get(module).into_iter().flatten().filter(|import| !import.is_public);
        used.filter_map(|import| self.definition(module, &import.path)).filter(|other| other != module).collect()
    }

    /// The modules that are part of a circle.
    fn in_circles(&self) -> Vec<String> {
        let is_in_circle = |module: &&ModulePath| {
            let (mut seen, mut next) = (BTreeSet::new(), self.imported_by(module));
            while let Some(other) = next.pop() {
                if seen.insert(other.clone()) {
                    next.extend(self.imported_by(&other));
                }
            }
            seen.contains(*module)
        };
        self.0.keys().filter(is_in_circle).map(|module| module.join("::")).collect()
    }
}

/// Lists the paths in a tree such as `a::{b, c::{d, e}}`.
fn paths(tree: &str) -> Vec<Vec<String>> {
    let (mut found, mut prefixes) = (Vec::new(), vec![Vec::new()]);
    for piece in format!("{tree},").split_inclusive(['{', '}', ',']) {
        let (names, end) = piece.split_at(piece.len() - 1);
        let names = names.split(" as ").next().unwrap_or_default().trim();
        let mut path = prefixes.last().cloned().unwrap_or_default();
        path.extend(names.split("::").filter(|name| !name.is_empty()).map(str::to_owned));
        match end {
            "{" => prefixes.push(path),
            _ if names.is_empty() => {}
            _ => found.push(path),
        }
        if end == "}" {
            prefixes.pop();
        }
    }
    found
}

#[test]
fn no_files_import_each_other() {
    let mut crates: BTreeMap<String, Modules> = BTreeMap::new();
    for (path, text) in super::sources(&[".rs"]) {
        if let Some((folder, file)) = super::name(&path).replace('\\', "/").split_once("/src/") {
            crates.entry(folder.to_owned()).or_default().add(file, &text);
        }
    }
    let in_circles = crates.iter().flat_map(|(folder, modules)| {
        modules.in_circles().into_iter().map(move |module| format!("{folder}: {module}"))
    });
    super::assert_none(
        in_circles.collect(),
        "these modules import each other: move what they share to a file of its own",
    );
}

#[test]
fn a_circle_is_found_through_groups_and_exports() {
    let mut modules = Modules::default();
    modules.add("lib.rs", "\npub use a::A;");
    modules.add("a.rs", "\nuse crate::{b::{self, inner::C}, d::D};");
    modules.add("b/mod.rs", "\nuse std::fmt;");
    modules.add("b/inner.rs", "\nuse super::super::A as Other;");
    modules.add("d.rs", "");
    assert_eq!(modules.in_circles(), ["a", "b::inner"]);
}
