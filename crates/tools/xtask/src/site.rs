//! `cargo xtask build`: builds the site as files for a static host.

mod budget;
mod class;
mod comments;
mod files;
mod first_visits;
mod html;
mod list;
mod parts;
mod programs;
mod sections;
mod sources;
mod tested;

use crate::steps::{duration, step};
use crate::{browser, project::Project};
use anyhow::{Result, bail, ensure};
use files::read_text;
use first_visits::WholeSite;
use programs::ON_DEMAND;
use std::path::{Path, PathBuf};
use std::time::Instant;

pub use class::{Solutions, check_own_lessons};
pub use files::{Files, name};
pub use html::Contents;
pub use list::{Audience, DEVELOPMENT_PROGRAMS, Site};
pub use programs::{Binary, develop, developed, release};
pub use tested::build_from;

/// Builds the optimized site into `dist`. Only link previews depend on `public_url`.
pub fn build(project: &Project, public_url: &str, dist: &Path, solutions: Solutions) -> Result<()> {
    let builder = Builder::new(project, Binary::all(project), public_url, solutions, release)?;
    for problem in builder.publish(browser::chromium(project).as_deref(), dist)? {
        eprintln!("warning: {problem}");
    }
    Ok(())
}

/// Builds the optimized site into `dist`, and fails if a visitor has to download too much. Also checks that a build
/// survives if its programs can't be split.
pub fn build_and_check(project: &Project, public_url: &str, dist: &Path) -> Result<()> {
    let builder = Builder::new(project, Binary::all(project), public_url, Solutions::Included, release)?;
    println!("The next warning is expected.");
    let (whole, _) = builder.assemble_in_parts(&project.target.join("no-such-browser"))?;
    ensure!(whole.0.keys().all(|path| !path.ends_with("_rest.wasm")), "a site that can't be split has parts");
    let problems = builder.publish(Some(browser::find_or_install(project)?.chromium()), dist)?;
    ensure!(
        problems.is_empty(),
        "{}\nMake it smaller, or raise the limit in www/built/budget.json",
        problems.join("\n")
    );
    Ok(())
}

/// Builds the same pages as [`build`], with these programs. They're quick to compile, and aren't split.
pub fn build_quickly(
    project: &Project,
    programs: Vec<Binary>,
    public_url: &str,
    dist: &Path,
    solutions: Solutions,
) -> Result<()> {
    let compile =
        |project: &Project, programs: &[Binary]| step("Compiling the programs", || develop(project, programs));
    let builder = Builder::new(project, programs, public_url, solutions, compile)?;
    step(&format!("Writing {}", dist.display()), || {
        let (site, _) = builder.assemble()?;
        Ok(quorum_offline::write_site(dist, &site.0)?)
    })
}

/// Builds a site for visitors, once its programs are compiled.
struct Builder<'a> {
    project: &'a Project,
    programs: Vec<Binary>,
    contents: Contents,
    public_url: String,
    solutions: Solutions,
    /// The folder of the compiled programs.
    compiled: PathBuf,
    start: Instant,
}

impl<'a> Builder<'a> {
    fn new(
        project: &'a Project,
        programs: Vec<Binary>,
        public_url: &str,
        solutions: Solutions,
        compile: impl FnOnce(&Project, &[Binary]) -> Result<PathBuf>,
    ) -> Result<Self> {
        let (public_url, start) = (with_slash(public_url)?, Instant::now());
        let (compiled, contents) = Contents::read_during(project, || compile(project, &programs))?;
        Ok(Self { project, programs, contents, public_url, solutions, compiled, start })
    }

    /// Writes the site and prints its sizes. Returns a sentence for each one that's over its limit.
    fn publish(&self, chromium: Option<&Path>, dist: &Path) -> Result<Vec<String>> {
        let (site, programs) = match chromium {
            Some(chromium) => self.assemble_in_parts(chromium)?,
            None => self.assemble()?,
        };
        quorum_offline::write_site(dist, &site.0)?;
        let megabytes = site.0.values().map(Vec::len).sum::<usize>().div_ceil(1_000_000);
        println!("\nWrote {megabytes} MB to {}, in {}\n", dist.display(), duration(self.start.elapsed()));
        if chromium.is_none() {
            println!(
                "Lessons would start twice as fast if this build had Chromium. Install it, or name it in CHROME.\n"
            );
        }

        let size = |files: &[String]| budget::kilobytes(&site, files);
        let scripts = ["snippets/", "engine.js", "offline.js"].map(|path| format!("{programs}{path}"));
        let frame: Vec<String> = scripts.into_iter().chain([html::file(self.contents.first_lesson()?)]).collect();
        let mut sizes = vec![("html-css-js", size(&frame)), ("workshop", size(&[format!("{programs}workshop")]))];
        sizes.push(("search", size(&[format!("{programs}site-search")])));
        sizes.push(("stage-export", size(&[format!("{programs}stage-export")])));
        let loader = site.0.get(&format!("{programs}{ON_DEMAND}/loader.js")).map(|js| String::from_utf8_lossy(js));
        for part in ["details", "sandbox", "extras", "revision", "route", "tools"] {
            let files = budget::files_on_demand(loader.as_deref().unwrap_or_default(), part);
            sizes.push((part, size(&Vec::from_iter(files.map(|file| format!("{programs}{ON_DEMAND}/{file}."))))));
        }
        for program in &self.programs {
            let name = &program.name;
            sizes.push((name, size(&[".js", "_"].map(|end| format!("{programs}{name}{end}")))));
        }
        budget::report(&sizes, &read_text(&self.project.root.join("www/built/budget.json"))?)
    }

    /// Like [`Self::assemble`], with the first screens, and with the programs of a first visit in parts. If that
    /// fails, they stay whole.
    fn assemble_in_parts(&self, chromium: &Path) -> Result<(Files, String)> {
        let (files, folder) = self.assemble()?;
        let Self { project, programs, contents, compiled, .. } = self;
        let site = WholeSite { project, files: &files, folder: &folder, programs, contents, compiled };
        match site.prepare_first_visits(chromium) {
            Ok(()) => self.assemble(),
            Err(why) => {
                eprintln!(
                    "\nwarning: the site works, but a first visit is slower, because its programs stay whole: {why:#}"
                );
                Ok((files, folder))
            }
        }
    }

    /// Returns the site's files, and the name of its folder of programs.
    fn assemble(&self) -> Result<(Files, String)> {
        let Self { project, programs, contents, public_url, solutions, compiled, .. } = self;
        let (root, audience) = (&project.root, Audience::Visitors);
        Site { root, contents, programs, compiled, public_url, solutions: *solutions, audience }.files()
    }
}

/// Returns a public URL that ends with a slash, because file names are appended to it.
fn with_slash(public_url: &str) -> Result<String> {
    let from_known_place = ["/", "./", "http://", "https://"].iter().any(|start| public_url.starts_with(start));
    if public_url != "." && !from_known_place {
        bail!("--public-url {public_url}: write a path such as /quorum/, a whole address, or ./ for any place");
    }
    Ok(format!("{}/", public_url.trim_end_matches('/')))
}

#[cfg(test)]
mod tests {
    use super::with_slash;

    #[test]
    fn a_public_url_is_a_folder() {
        let folders = ["/lab", "/lab/", "/", ".", "./", "https://a.b/c"].map(|url| with_slash(url).expect(url));
        assert_eq!(folders, ["/lab/", "/lab/", "/", "./", "./", "https://a.b/c/"]);
    }

    #[test]
    fn a_public_url_without_a_prefix_is_rejected() {
        assert!(with_slash("lab").is_err(), "it could be a folder or a host");
    }
}
