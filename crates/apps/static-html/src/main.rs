//! Writes the HTML that people read before any WebAssembly has arrived: the start page, the glossary, each lesson, and the
//! guide for instructors. With the argument `chapters`, it writes those instead.
//!
//! `cargo xtask` runs this in the project's root, and puts the result into `www/index.html`. The markup uses the
//! classes of the live page, so nothing moves when that takes over. A browser test compares the two.

/// Returns a message in English: `t!("tab-title", title = name)`.
macro_rules! t {
    ($id:literal $(, $name:ident = $value:expr)*) => {
        quorum_text::say(&quorum_kernel::Text::new($id)$(.with(stringify!($name), $value))*)
    };
}

mod chapters;
mod course;
mod glossary;
mod guide;
mod home;
mod lesson;
mod page;
mod prose;
mod short_translations;

fn main() -> anyhow::Result<()> {
    // The files can be newer than this program, and it has no protocol's text of its own.
    quorum_text::extend(&quorum_families::english(".".as_ref())?);
    let course = course::Course::read()?;
    if std::env::args().nth(1).as_deref() == Some("chapters") {
        println!("{}", serde_json::to_string(&chapters::pages(&course)?)?);
        return Ok(());
    }
    let mut pages = vec![home::page(&course)?];
    pages.extend(course.lessons.iter().map(|text| lesson::page(text, &course.languages)));
    pages.push(glossary::page(&course));
    pages.extend(guide::pages()?);
    println!("{}", serde_json::to_string(&pages)?);
    Ok(())
}
