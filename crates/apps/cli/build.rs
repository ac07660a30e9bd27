//! Lists the files of the site's lessons and their earlier editions, for `src/lesson_source.rs`. Students install this
//! program, so it only gets their copy of each lesson that has solutions or answers.

use std::{
    env, fs, io,
    path::{Path, PathBuf},
};

use quorum_lesson::{Bundle, Lesson, prose::without_comments, student_copy};

fn main() -> io::Result<()> {
    let lessons = Path::new("../../../lessons");
    println!("cargo::rerun-if-changed={}", lessons.display());
    let has_ending = |file: &PathBuf, wanted: &str| file.is_file() && file.extension().is_some_and(|end| end == wanted);
    let mut table = String::new();
    let mut add = |path: &Path, files: Vec<(String, String)>| {
        let name = path.strip_prefix(lessons).expect("it's in that folder").to_string_lossy().replace('\\', "/");
        table += &format!("({name:?}, &{files:?}),\n");
    };
    for folder in entries(lessons)?.iter().filter(|folder| folder.join("lesson.json").is_file()) {
        let (json, is_copy) = built_in(&folder.join("lesson.json"))?;
        let mut files = vec![("lesson.json".to_owned(), json)];
        for file in entries(folder)?.iter().filter(|file| has_ending(file, "md")) {
            let (name, text) = (file.file_name().unwrap_or_default().to_string_lossy(), fs::read_to_string(file)?);
            files.push((name.into_owned(), if is_copy { without_comments(&text) } else { text }));
        }
        add(folder, files);
    }
    for edition in entries(&lessons.join("editions"))?.iter().filter(|edition| edition.is_dir()) {
        for file in entries(edition)?.iter().filter(|file| has_ending(file, "json")) {
            add(file, vec![("lesson.json".to_owned(), built_in(file)?.0)]);
        }
    }
    fs::write(Path::new(&env::var_os("OUT_DIR").expect("cargo sets it")).join("lessons.rs"), format!("&[{table}]"))
}

/// A lesson's JSON, and whether it's a copy for students. A lab has its starting code inside.
fn built_in(file: &Path) -> io::Result<(String, bool)> {
    let json = fs::read_to_string(file)?;
    // A game has no moves that win, and only a problem set's answers earn points.
    if Lesson::parse_outline(&json).is_ok_and(|lesson| lesson.is_game() && !lesson.has_student_seeds()) {
        return Ok((json, false));
    }
    let mut bundle = Bundle::new(json);
    bundle.attach(|name| fs::read_to_string(file.with_file_name(name)).ok());
    Ok((student_copy(&bundle.json), true))
}

fn entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.sort();
    Ok(paths)
}
