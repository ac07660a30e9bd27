//! Looks for names in the page's source. The page only runs in a browser, so this test can't call it.

use std::{fs, path::Path, sync::LazyLock};

use crate::release::repository;

static SOURCE: LazyLock<String> = LazyLock::new(|| {
    let mut all = String::new();
    ["crates", "www"].iter().for_each(|folder| add_sources(&repository(folder), &mut all));
    all
});

/// Whether the page still builds storage keys like this one.
pub fn has_key(key: &str) -> bool {
    let pattern = match key.split('.').collect::<Vec<_>>()[..] {
        [_, "code" | "other-code", _, _, "versions"] => "`${this.key}.versions`".to_owned(),
        [_, "code" | "other-code", ..] => {
            r#"`quorum.${page.isHosted ? "code" : "other-code"}.${this.lesson.id}.${this.task.id}`"#.to_owned()
        }
        [_, _, _, _edition] if !SOURCE.contains(r#""{lesson}.{edition}""#) => return false,
        [_, kind, _, ..] => format!("\"quorum.{kind}.{{lesson}}\""),
        _ => format!("\"{key}\""),
    };
    SOURCE.contains(&pattern)
}

/// Whether the page still reads this parameter of an address.
pub fn reads_parameter(name: &str) -> bool {
    SOURCE.contains(&format!("(\"{name}=\")"))
}

fn add_sources(folder: &Path, all: &mut String) {
    for path in fs::read_dir(folder).expect("the folder exists").flatten().map(|entry| entry.path()) {
        if path.is_dir() {
            add_sources(&path, all);
        } else if path.extension().is_some_and(|end| end == "rs" || end == "js") {
            all.push_str(&fs::read_to_string(path).unwrap_or_default());
        }
    }
}
