//! The start page.

use maud::{Markup, html};
use quorum_lesson_core::{Unit, prose::plain};
use quorum_protocol_list::FIRST_FAMILY;
use quorum_scene_core::{Text, i18n::known};

use crate::{
    course::Course,
    page::{Page, head, header, icon},
};

pub fn page(course: &Course) -> anyhow::Result<Page> {
    let minutes: u32 = course.lessons.iter().map(|text| text.lesson.minutes).sum();
    let body = html! {
        div.landing {
            (header("./", None))
            main {
                (hero(course))
                section.sec {
                    div.head { h2 { (t!("lessons")) } a.more href="glossary/" { (t!("glossary")) (icon("send")) } }
                    p.sub {
                        (t!("lessons-sub")) " " (t!("map-sub", lessons = course.lessons.len(), hours = minutes.div_ceil(60)))
                    }
                    div.tracks style="--columns:4" { @for listed in &course.curriculum.units { (unit(course, listed)) } }
                }
            }
            footer.page-foot { p { (t!("foot")) } }
        }
    };
    let head = head(&t!("hero-title"), &t!("hero-lede"));
    Ok(Page {
        path: String::new(),
        head,
        body: body.into(),
        lesson: None,
        student_copy: None,
        is_plain: false,
        engine: Some(FIRST_FAMILY),
        files: course.files(),
        generated: course.summaries()?,
    })
}

fn hero(course: &Course) -> Markup {
    html! {
        section.hero {
            div {
                h1 { (t!("hero-title")) }
                p.lede { (t!("hero-lede")) }
                p.go {
                    @if let Some(first) = course.lessons.first() {
                        a.btn.primary href=(first.path()) { (t!("start-lesson", title = first.prose.title.as_str())) }
                    }
                    a.btn href="#/sandbox" { (t!("open-sandbox")) }
                }
                p.under { (t!("hero-under")) }
            }
            div.live.waiting { p.starting { (t!("engine-starting")) } }
        }
    }
}

fn unit(course: &Course, Unit { id, lessons }: &Unit) -> Markup {
    let text = |end: &str| known(&Text::new(format!("unit-{id}{end}")));
    let minutes: u32 = course.find(lessons).map(|text| text.lesson.minutes).sum();
    html! {
        section.unit {
            header {
                h3 { (text("").as_ref().unwrap_or(id)) }
                p.sum { (t!("unit-sum", lessons = lessons.len(), minutes = minutes)) }
                p.about { (text("-about").unwrap_or_default()) }
            }
            ol {
                @for text in course.find(lessons) {
                    li.track {
                        h4 { a href=(text.path()) { (text.prose.title) } }
                        p.q { (plain(&text.prose.summary)) }
                        p.m { (t!("minutes", n = text.lesson.minutes)) }
                    }
                }
            }
        }
    }
}
