//! The map: a station for each unit, with lines to those that it builds on, and the chosen unit's lessons next to it.

use quorum_kernel::Text;
use quorum_lesson::{Station, Track};
use quorum_text::known;
use yew::{Callback, Html, Properties, classes, component, html, use_effect_with, use_state};

use super::{
    card::LessonCard,
    plan::{LessonStatus, Plan, Stop},
};
use crate::{
    files::{choose_track, chosen_track},
    platform::{focus, use_translation},
    widgets::draw_picture,
};

#[derive(Properties, PartialEq)]
pub struct LessonMapProps {
    pub plan: Plan,
    /// Called when the learner chooses a track, or deletes or restores a lesson's progress.
    pub on_change: Callback<()>,
}

#[derive(Clone)]
struct Choice {
    track: Option<String>,
    /// The index of the unit that's open until the learner chooses one.
    first_unit: usize,
    unit: Option<usize>,
}

/// Everything that one render needs.
struct Map<'a> {
    props: &'a LessonMapProps,
    track: Option<&'a Track>,
    /// The index of the unit whose lessons are shown.
    open: usize,
}

#[component]
pub fn LessonMap(props: &LessonMapProps) -> Html {
    use_translation();
    let LessonMapProps { plan, on_change } = props;
    // The open unit stays when its progress is deleted, because the focus is inside.
    let choice = use_state(|| Choice { track: chosen_track(), first_unit: plan.first_unit(), unit: None });
    let track = plan.tracks.iter().find(|track| choice.track.as_ref() == Some(&track.id));
    let map = Map { props, track, open: choice.unit.unwrap_or(choice.first_unit) };
    // On a phone, that also scrolls to the lessons.
    use_effect_with(choice.unit, |unit| unit.iter().for_each(|_| focus(".unit:not([hidden])")));
    let chip = |track: Option<&Track>, words: String| {
        let (setter, refresh, wanted) = (choice.setter(), on_change.clone(), track.map(|track| track.id.clone()));
        let first_unit = plan.first_unit_of(track);
        let (id, is_pressed) = (wanted.clone().unwrap_or_else(|| "all".to_owned()), map.track == track);
        let onclick = move |_| {
            // Without storage, the choice only lasts as long as the map is open.
            choose_track(wanted.as_deref());
            setter.set(Choice { track: wanted.clone(), first_unit, unit: None });
            refresh.emit(());
        };
        html! { <button class="btn" data-track={id} aria-pressed={is_pressed.to_string()} {onclick}>{ words }</button> }
    };
    let track_chip = |track: &Track| chip(Some(track), track_title(track));
    let own = choice.clone();
    let choose = Callback::from(move |unit| own.set(Choice { unit: Some(unit), ..(*own).clone() }));
    let (columns, rows) = (plan.map.columns, plan.map.rows);
    html! {
        <>
            <div class="finder" role="group" aria-label={t!("map-tracks")}>
                if !plan.tracks.is_empty() { { chip(None, t!("map-all")) }{ for plan.tracks.iter().map(track_chip) } }
            </div>
            <p class="sr" role="status">{ t!("map-shown", n = plan.stops.iter().filter(|stop| map.is_in_track(stop)).count()) }</p>
            <div class="journey">
                <div class="topics" role="group" aria-label={t!("map-units")} style={format!("--columns:{columns};--rows:{rows}")}>
                    <svg viewBox={format!("0 0 {} {}", 100 * columns, 100 * rows)} preserveAspectRatio="none" aria-hidden="true">{ map.lines() }</svg>
                    <>{ for plan.map.stations.iter().enumerate().map(|(unit, station)| map.station(unit, station, &choose)) }</>
                </div>
                <div class="units">{ for (0..plan.units.len()).map(|unit| map.unit(unit)) }</div>
            </div>
        </>
    }
}

pub fn track_title(track: &Track) -> String {
    known(&Text::new(format!("track-{}", track.id))).unwrap_or_else(|| track.id.clone())
}

impl Map<'_> {
    /// A unit's lessons in the chosen track, or all of them if it has none there.
    fn lessons(&self, unit: usize) -> Vec<(usize, &Stop)> {
        let is_listed = |(_, stop): &(usize, &Stop)| self.is_in_track(stop) || !self.has_track(unit);
        self.props.plan.of_unit(unit).filter(is_listed).collect()
    }

    fn is_in_track(&self, stop: &Stop) -> bool {
        self.track.is_none_or(|track| track.lessons.contains(&stop.id))
    }

    fn has_track(&self, unit: usize) -> bool {
        self.props.plan.of_unit(unit).any(|(_, stop)| self.is_in_track(stop))
    }

    /// How many of a unit's lessons are finished, and how many it has.
    fn progress(&self, unit: usize) -> (usize, usize) {
        let lessons = self.lessons(unit);
        (lessons.iter().filter(|(_, stop)| matches!(stop.status, LessonStatus::Done(_))).count(), lessons.len())
    }

    fn title(&self, unit: usize) -> String {
        let id = &self.props.plan.units[unit];
        known(&Text::new(format!("unit-{id}"))).unwrap_or_else(|| id.clone())
    }

    fn short_title(&self, unit: usize) -> String {
        self.title(unit).split([':', '：']).next().unwrap_or_default().to_owned()
    }

    fn lines(&self) -> Html {
        let map = &self.props.plan.map;
        let links = map.stations.iter().enumerate().flat_map(|(to, it)| it.after.iter().map(move |from| (*from, to)));
        let line = |(from, to)| html! { <path d={map.line(from, to)} class={[from, to].contains(&self.open).then_some("open")} /> };
        links.map(line).collect()
    }

    fn station(&self, unit: usize, station: &Station, choose: &Callback<usize>) -> Html {
        let (plan, (done, all)) = (&self.props.plan, self.progress(unit));
        let is_here = plan.next.is_some_and(|next| plan.stops[next].unit == unit);
        let class = classes!(
            (!self.has_track(unit)).then_some("off-track"),
            plan.of_unit(unit).any(|(_, stop)| stop.has_problem()).then_some("broken"),
        );
        let style = format!("grid-area:{}/{};--done:{}%", station.row + 1, station.column + 1, 100 * done / all.max(1));
        html! {
            <button {class} {style} data-station={plan.units[unit].clone()} aria-pressed={(unit == self.open).to_string()} onclick={choose.reform(move |_| unit)}>
                { draw_picture(station.picture.as_deref().unwrap_or("book")) }
                <b>{ self.short_title(unit) }</b>
                if is_here { <mark>{ t!("map-here") }</mark> }
                if done > 0 { <span class="sr">{ t!("map-unit-count", done = done, all = all) }</span> }
            </button>
        }
    }

    fn unit(&self, unit: usize) -> Html {
        let (LessonMapProps { plan, on_change }, (done, all)) = (self.props, self.progress(unit));
        let id = &plan.units[unit];
        let card = |(at, stop): (usize, &Stop)| {
            html! { <LessonCard key={stop.id.clone()} stop={stop.clone()} is_next={plan.next == Some(at)} after={plan.titles_before(stop)} on_change={on_change.clone()} /> }
        };
        html! {
            <section key={id.clone()} class="unit" data-unit={id.clone()} hidden={unit != self.open} tabindex="-1" aria-label={self.title(unit)}>
                <h3>{ self.title(unit) }</h3>
                <p class="about">{ known(&Text::new(format!("unit-{id}-about"))) }</p>
                <p class="m">{ t!("map-unit-count", done = done, all = all) }</p>
                <ol>{ for self.lessons(unit).into_iter().map(card) }</ol>
            </section>
        }
    }
}
