//! `cargo xtask build --from`: the site for another address or for a class, with the programs of a site that was tested.

use super::{Binary, Builder, Files, Solutions};
use crate::project::Project;
use anyhow::{Context, Result, ensure};
use quorum_offline::{FIRST_SCREENS_LINE, PREVIEW_LINE, RELEASE_FILE, RELEASE_LINE, SERVICE_WORKER};
use std::{fs, path::Path};

/// Writes the site into `dist` without compiling its programs. Fails if it isn't the site in `from`, apart from the link
/// previews and the solutions.
pub fn build_from(project: &Project, from: &Path, public_url: &str, dist: &Path, solutions: Solutions) -> Result<()> {
    ensure!(from.join("index.html").is_file(), "{} isn’t a built site", from.display());
    let mut tested = Files::default();
    tested.copy_into("", from).with_context(|| format!("cannot read {}", from.display()))?;
    tested.0.retain(|path, _| !path.starts_with("/."));
    let tested = Files(tested.0.into_iter().map(|(path, content)| (path[1..].to_owned(), content)).collect());

    let compiled = project.target.join("tested-programs");
    // It's missing the first time.
    let _removed = fs::remove_dir_all(&compiled);
    programs(&tested).write(&compiled)?;
    let builder = Builder::new(project, Binary::all(project)?, public_url, solutions, |_, _| Ok(compiled))?;
    let site = builder.assemble().with_context(|| format!("cannot use the programs of {}", from.display()))?;
    let untested = differences(&site, &tested, &builder.solutions);
    ensure!(
        untested.is_empty(),
        "{} was built from other sources, or with --class. Build and test it again. {} files differ, such as {}",
        from.display(),
        untested.len(),
        untested[..untested.len().min(5)].join(", ")
    );
    quorum_offline::write_site(dist, &site.0)?;
    println!("\nWrote {}, with the programs of {}", dist.display(), from.display());
    Ok(())
}

/// The files in a site's folder of programs.
fn programs(site: &Files) -> Files {
    let inside = site.0.iter().filter_map(|(path, content)| {
        let (_, file) = path.strip_prefix("app-")?.split_once('/')?;
        Some((file.to_owned(), content.clone()))
    });
    Files(inside.collect())
}

/// The files that are new, changed or missing, unless the address or the missing solutions explain it.
fn differences<'a>(site: &'a Files, tested: &'a Files, solutions: &Solutions) -> Vec<&'a str> {
    let is_class = *solutions != Solutions::Included;
    // Without the solutions, the site is another release.
    let changing_lines: &[&str] =
        if is_class { &[PREVIEW_LINE, RELEASE_LINE, FIRST_SCREENS_LINE] } else { &[PREVIEW_LINE] };
    let is_same = |path: &str, new: &[u8], old: &[u8]| {
        let is_lesson =
            path.ends_with("/lesson.json") || path.ends_with(".bin") || path.starts_with("lessons/editions/");
        let is_rewritten = is_class && (is_lesson || [SERVICE_WORKER, RELEASE_FILE].contains(&path));
        is_rewritten
            || new == old
            || path.ends_with(".html") && without(changing_lines, new).eq(without(changing_lines, old))
    };
    let changed = site.0.iter().filter(|(path, new)| tested.0.get(*path).is_none_or(|old| !is_same(path, new, old)));
    let can_be_missing = |path: &str| is_class && path.starts_with("lessons/");
    let missing = tested.0.iter().filter(|(path, _)| !site.0.contains_key(*path) && !can_be_missing(path));
    changed.chain(missing).map(|(path, _)| path.as_str()).collect()
}

/// The lines of a page that start with none of these texts.
fn without<'a>(starts: &'a [&str], page: &'a [u8]) -> impl Iterator<Item = &'a [u8]> {
    page.split(|byte| *byte == b'\n')
        .filter(|line| !line.is_empty() && !starts.iter().any(|start| line.starts_with(start.as_bytes())))
}

#[cfg(test)]
mod tests {
    use super::*;

    const TESTED: [(&str, &str); 6] = [
        ("app-1/snippets/a.js", "script"),
        ("app-1/web_bg.wasm", "program"),
        ("index.html", "<head>\n<meta property=\"og:image\" content=\"/lab/a.png\">\n</head>"),
        ("lessons/a/lesson.json", "with solutions"),
        ("lessons/a/solution.js", "solution"),
        ("service-worker.js", "all files"),
    ];

    fn files(list: &[(&str, &str)]) -> Files {
        Files(list.iter().map(|(path, content)| (path.to_string(), content.as_bytes().to_vec())).collect())
    }

    /// The differences after one file is written or removed.
    fn after(path: &str, content: Option<&str>, solutions: &Solutions) -> Vec<String> {
        let mut site = files(&TESTED);
        site.0.remove(path);
        content.into_iter().for_each(|content| site.add(path, content));
        differences(&site, &files(&TESTED), solutions).into_iter().map(str::to_owned).collect()
    }

    #[test]
    fn the_programs_are_taken_from_their_folder() {
        assert_eq!(programs(&files(&TESTED)).0, files(&[("snippets/a.js", "script"), ("web_bg.wasm", "program")]).0);
    }

    #[test]
    fn only_the_link_previews_can_differ() {
        let moved = TESTED[2].1.replace("/lab/", "https://example.org/");
        for solutions in [Solutions::Included, Solutions::Removed] {
            assert_eq!(after("index.html", Some(&moved), &solutions), [""; 0]);
            for (path, content) in [
                ("index.html", Some(&*moved.replace("<head>", "<head><script>"))),
                ("app-1/web_bg.wasm", Some("another program")),
                ("app-1/web_bg.wasm", None),
                ("lessons/b/lesson.json", Some("new")),
            ] {
                assert_eq!(after(path, content, &solutions), [path]);
            }
        }
    }

    #[test]
    fn only_a_class_can_lose_its_solutions() {
        for (path, content) in [
            ("lessons/a/lesson.json", Some("for students")),
            ("lessons/a/solution.js", None),
            ("service-worker.js", Some("fewer files")),
            ("index.html", Some(&*format!("{}\n{}", TESTED[2].1, quorum_offline::release_line("other")))),
        ] {
            assert_eq!(after(path, content, &Solutions::Removed), [""; 0]);
            assert_eq!(after(path, content, &Solutions::Included), [path]);
        }
    }
}
