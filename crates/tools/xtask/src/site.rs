//! `cargo xtask build`: builds the site as files for a static host.

mod class;
mod comments;
mod files;
mod html;
mod list;
mod programs;
mod sources;
mod tested;

use crate::project::Project;
use crate::steps::{duration, step};
use anyhow::{Result, bail};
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
    Builder::new(project, Binary::all(project)?, public_url, solutions, release)?.publish(dist)
}

/// Builds the same pages as [`build`], with these programs. They're quick to compile.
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
    builder.publish(dist)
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

    fn publish(&self, dist: &Path) -> Result<()> {
        let site = self.assemble()?;
        quorum_offline::write_site(dist, &site.0)?;
        let megabytes = site.0.values().map(Vec::len).sum::<usize>().div_ceil(1_000_000);
        println!("\nWrote {megabytes} MB to {}, in {}", dist.display(), duration(self.start.elapsed()));
        Ok(())
    }

    fn assemble(&self) -> Result<Files> {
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
