//! The start page.

use maud::{Html, html};
use quorum_kernel::Text;
use quorum_lesson::{Summary, Track, Unit, UnitMap, portions, prose::plain};
use quorum_protocol_list::board_of;
use quorum_text::known;

use crate::{
    course::{Course, LessonText},
    page::{Page, head, header_with},
    short_translations,
};

pub fn page(course: &Course) -> anyhow::Result<Page> {
    let first = course.lessons.first();
    let places = html! {
        nav.places aria-label=(t!("map-places")) {
            a href={ "#/board/" (quorum_protocol_list::IDS[0]) } { (t!("sandbox")) }
            a href="chapters/" { (t!("chapters")) }
            a href="glossary/" { (t!("glossary")) }
        }
    };
    let body = html! {
        div.landing {
            (header_with("./", None, &places))
            main {
                (hero(course))
                (cards(course, "path", course.curriculum.path_cards(), &t!("map-path"), &t!("map-path-about")))
                (cards(course, "path invent", &course.curriculum.invent, &t!("map-invent"), &t!("map-invent-about")))
                section.sec { h2 { (t!("map-title")) } p.sub { (t!("map-about")) } div.finder {} (journey(course)) }
            }
            footer.page-foot { p { (t!("foot")) } }
        }
    };
    let head = head(&t!("hero-title"), &t!("hero-lede"));
    Ok(Page {
        head,
        body: body.into(),
        program: "play",
        engine: first
            .filter(|first| first.lesson.is_game())
            .and_then(|first| board_of(&first.lesson.scenario.protocol)),
        files: course.files().into_iter().chain(first.into_iter().flat_map(LessonText::files)).collect(),
        generated: course.summaries()?.into_iter().chain(short_translations::files()?).collect(),
        ..Page::default()
    })
}

fn hero(course: &Course) -> Html {
    html! {
        section.hero {
            h1 { (t!("hero-title")) }
            p.lede { (t!("hero-lede")) }
            div.live.waiting { p.starting { (t!("engine-starting")) } }
            div.after {
                p.go {
                    @if let Some(first) = course.lessons.first() {
                        a.btn href=(first.path()) { (t!("start-lesson", title = first.prose.title.as_str())) }
                    }
                }
                p.under { (t!("hero-under")) }
                nav.goals aria-label=(t!("today")) {
                    @for track in &course.curriculum.tracks { (route(course, track)) }
                    // Only the live page knows the date.
                    @if course.offered().any(|text| text.lesson.has_practice()) {
                        a { (picture(Some("clock"))) b { (t!("today-puzzle")) } span { (t!("today-puzzle-about")) } }
                    }
                }
            }
        }
    }
}

/// Empty for a track that isn't a route.
fn route(course: &Course, Track { id, lessons, days }: &Track) -> Html {
    let summaries = Vec::from_iter(course.find(lessons).map(|text| Summary::of(&text.lesson, &text.prose)));
    html! {
        @if let Some(days) = days {
            a href={ "#/route/" (id) } {
                (picture(Some("ticket")))
                b { (known(&Text::new(format!("track-{id}"))).unwrap_or_else(|| id.clone())) }
                span { (t!("today-route-about", count = portions(&Vec::from_iter(&summaries), days.get().into()).len())) }
            }
        }
    }
}

fn cards(course: &Course, class: &str, lessons: &[String], title: &str, about: &str) -> Html {
    html! {
        @if !lessons.is_empty() {
            section.sec {
                h2 { (title) }
                p.sub { (about) }
                ol class=(class) {
                    @for text in course.find(lessons) {
                        @let levels = text.lesson.steps.len();
                        li {
                            (picture(text.lesson.picture.as_deref())) h3 { (link(text)) } p.q { (plain(&text.prose.summary)) }
                            @if course.curriculum.invent.contains(&text.lesson.id) {
                                p.meter style={ "--done:0;--all:" (levels) } { (t!("map-levels", done = 0_u32, all = levels)) }
                            }
                            (minutes(text))
                        }
                    }
                }
            }
        }
    }
}

/// The map as a newcomer sees it.
fn journey(course: &Course) -> Html {
    let summaries: Vec<Summary> = course.offered().map(|text| Summary::of(&text.lesson, &text.prose)).collect();
    let (units, map) = (&course.curriculum.units, UnitMap::new(&course.curriculum, &Vec::from_iter(&summaries)));
    html! {
        div.journey {
            div.topics style={ "--columns:" (map.columns) ";--rows:" (map.rows) } {
                svg viewBox={ "0 0 " (100 * map.columns) " " (100 * map.rows) } preserveAspectRatio="none" aria-hidden="true" {
                    @for (to, station) in map.stations.iter().enumerate() {
                        @for from in &station.after { path d=(map.line(*from, to)) {} }
                    }
                }
                @for (station, listed) in map.stations.iter().zip(units) {
                    span style={ "grid-area:" (station.row + 1) "/" (station.column + 1) } {
                        (picture(station.picture.as_deref()))
                        b { (title(listed).split(':').next().unwrap_or_default()) }
                    }
                }
            }
            div.units { @for (index, listed) in units.iter().enumerate() { (unit(course, listed, index == 0)) } }
        }
    }
}

fn title(Unit { id, .. }: &Unit) -> String {
    known(&Text::new(format!("unit-{id}"))).unwrap_or_else(|| id.clone())
}

fn unit(course: &Course, listed: &Unit, is_open: bool) -> Html {
    let lessons = Vec::from_iter(course.find(&listed.lessons).filter(|it| course.curriculum.is_offered(&it.lesson.id)));
    html! {
        section.unit hidden[!is_open] {
            h3 { (title(listed)) }
            p.about { (known(&Text::new(format!("unit-{}-about", listed.id))).unwrap_or_default()) }
            p.m { (t!("map-unit-count", done = 0_u32, all = lessons.len())) }
            ol {
                @for text in lessons {
                    li.track { (picture(text.lesson.picture.as_deref())) h4 { (link(text)) } (minutes(text)) }
                }
            }
        }
    }
}

fn picture(name: Option<&str>) -> Html {
    html! { svg.art viewBox="0 0 48 48" aria-hidden="true" { use href={ "#p-" (name.unwrap_or("book")) } {} } }
}

fn link(text: &LessonText) -> Html {
    html! { a href=(text.path()) { (text.prose.title) } }
}

fn minutes(text: &LessonText) -> Html {
    html! { p.m { (t!("map-minutes", n = text.lesson.minutes, game = u32::from(text.lesson.is_game()))) } }
}
