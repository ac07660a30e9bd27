//! Opens the start page and every lesson of a site whose programs have probes. It notes which code each one starts with,
//! and copies the first screens. `cargo xtask build` runs this.

mod lessons;
mod newcomers;
mod recording;

use std::{env, fs, io, path::PathBuf, thread};

use serde_json::Value;

use crate::{lessons::Lesson, recording::Recording};

const USAGE: &str = "usage: quorum-first-visits LESSONS OUT
  LESSONS  a JSON file that lists the lessons, starting with the first one
  OUT      the folder for PROGRAM.json with each program's hits, and for LESSON.html
  QUORUM_SITE names the site";

fn main() -> io::Result<()> {
    let args: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    let [list, out] = &args[..] else { return Err(io::Error::other(USAGE)) };
    let list: Vec<Value> = serde_json::from_slice(&fs::read(list)?)?;
    let lessons: Vec<Lesson> = list.iter().map(Lesson::read).collect();
    let recording = Recording::default();
    newcomers::record(&lessons, &recording);
    thread::scope(|scope| {
        for tour in lessons::tours(&lessons) {
            let recording = &recording;
            scope.spawn(move || tour.record(recording));
        }
    });
    recording.write(out)
}
