//! `quorum site` and `quorum serve`: the built site, with an instructor's own lessons.

mod files;

use std::{
    ffi::OsString,
    path::{Path, PathBuf},
    sync::Mutex,
};

use anyhow::{Context, Result, anyhow, bail, ensure};
use quorum_http::{MISSING_PAGE, Request, Response, Server};
use quorum_lab_processes::Live;
use quorum_lesson::Lesson;
use quorum_text::say;

use crate::{Outcome, any_protocol, node::project::launch, sources};
use files::Site;

/// Tells the workshop that there's a local program.
const LIVE_MARK: &[u8] = b"<template id=\"local-program\"></template>";

#[derive(clap::Args)]
pub struct Contents {
    /// Your own lessons: one lesson's folder or file, or a folder of those.
    #[arg(long)]
    lessons: Option<PathBuf>,
    /// Leave out all solutions and searches, for a supervised exam.
    #[arg(long)]
    class: bool,
    /// The built site [default: the folder `site` next to this program].
    #[arg(long)]
    site: Option<PathBuf>,
}

impl Contents {
    fn built(&self) -> Result<Site> {
        let folder = self.site.clone().map_or_else(beside, Ok)?;
        ensure!(
            is_site(&folder),
            "there’s no site in {}. Run `cargo xtask build` in the source code, and name its folder `dist` with --site",
            folder.display()
        );
        sources::note_input(&folder);
        Site::read(&folder)
    }

    /// `with_solutions` is about the instructor's own lessons.
    fn apply(&self, mut site: Site, with_solutions: bool) -> Result<Site> {
        let own = self.lessons.as_deref().map(|folder| site.add_lessons(folder)).transpose()?.unwrap_or_default();
        site.curriculum().context("the start page would have no lessons")?;
        site.remove_solutions(|id| self.class || !with_solutions && own.iter().any(|own| own == id));
        site.stamp()?;
        Ok(site)
    }
}

/// Where an archive has the site.
pub fn beside() -> std::io::Result<PathBuf> {
    Ok(std::env::current_exe()?.canonicalize()?.with_file_name("site"))
}

fn is_site(folder: &Path) -> bool {
    ["index.html", quorum_offline::SERVICE_WORKER, "lessons/index.json"].iter().all(|file| folder.join(file).is_file())
}

/// Writes the site into a folder.
pub fn write(out: &Path, contents: &Contents, with_solutions: bool) -> Result<Outcome> {
    let site = contents.apply(contents.built()?, with_solutions)?;
    contents.lessons.iter().try_for_each(|path| check_lessons(path))?;
    ensure!(!sources::has_read_inside(out), "{} contains this command’s inputs. Choose another folder", out.display());
    site.write(out)?;
    println!("The site is in {}. Copy that folder to any web host.", out.display());
    if contents.lessons.is_some() && !with_solutions && !contents.class {
        println!("Your own lessons are the copies for students. To publish their solutions too, add --with-solutions.");
    }
    Ok(Outcome::Good)
}

/// Fails if a step doesn't work, because students could then get a level that's wrong.
fn check_lessons(path: &Path) -> Result<()> {
    for path in files::lessons_in(path)? {
        let json = sources::bundle(&path)?.json;
        // A copy for students has no solutions to check.
        if !Lesson::parse(&json)?.student_copy
            && let Some(problem) = any_protocol::check_json(&json).first()
        {
            bail!(
                "{0}: {1}\nNothing was written. To see all problems, run: quorum lesson check {0}",
                path.display(),
                say(problem)
            );
        }
    }
    Ok(())
}

/// Serves the site until the program is stopped. With a command, the labs use the server that it starts.
pub fn serve(port: u16, contents: Contents, command: Vec<OsString>) -> Result<Outcome> {
    let built = contents.built()?;
    let site = Mutex::new(contents.apply(built.clone(), true)?);
    let live = (!command.is_empty()).then(|| Live::new(launch(&command)));
    let is_live = live.is_some();
    let get = move |request: Request| {
        let (path, mut site) = (request.path.trim_start_matches('/'), site.lock().expect("no request has panicked"));
        let is_page = path.is_empty() || path.ends_with('/');
        // A reload shows the latest version of the instructor's lessons.
        if is_page {
            match contents.apply(built.clone(), true) {
                Ok(latest) => *site = latest,
                Err(why) => eprintln!("The lessons haven’t changed: {}", crate::error_text(&why)),
            }
        }
        let file = if is_page { format!("{path}index.html") } else { path.to_owned() };
        let Some(mut content) = site.get(&file).map(<[u8]>::to_vec) else {
            return Response::missing(site.get(MISSING_PAGE));
        };
        if is_live && file.ends_with(".html") {
            content.extend(LIVE_MARK);
        }
        Response::file(Path::new(&file), content)
    };
    let post = move |request: Request, body: &[u8]| {
        let answer = live.as_ref().filter(|_| request.path == "/program").and_then(|live| live.answer(body));
        answer.map_or_else(
            || Response::missing(None),
            |json| Response::file(Path::new("answer.json"), json.to_string().into()),
        )
    };
    // On a shared machine, other users can reach the port too.
    let token = format!("{:016x}{:016x}", random()?, random()?);
    let server = Server::start_with_token(port, &token, get, post);
    let server = server.with_context(|| format!("port {port} can’t be used. Choose another with --port"))?;
    let query = if is_live { format!("?token={token}") } else { String::new() };
    println!("Quorum Lab is at http://{}/{query} (Ctrl-C stops it)", server.address());
    crate::printing::finish()?;
    loop {
        std::thread::park();
    }
}

pub fn random() -> Result<u64> {
    getrandom::u64().map_err(|why| anyhow!("this system has no random numbers: {why}"))
}
