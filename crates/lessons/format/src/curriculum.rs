//! `lessons/index.json`: the site's lessons, grouped into units and in the recommended order.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::Text;
use serde::Deserialize;

use crate::format::{LessonFault, check_count, check_id, check_picture, is_id, quoted, unreadable};

/// The maximum size of `index.json`, in bytes.
pub const INDEX_BYTES_MAX: usize = 256 * 1024;
/// The maximum number of units.
const UNITS_MAX: usize = 200;
/// The maximum number of lessons in all units together. The site's own lessons leave most of it to an instructor's.
const LESSONS_MAX: usize = 1_000;

/// The lessons of a site.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Curriculum {
    /// The units, in the recommended order.
    pub units: Vec<Unit>,
    /// The IDs of a few lessons for beginners, in order.
    #[serde(default)]
    pub path: Vec<String>,
    /// The IDs of the lessons in which learners invent a system. The start page shows them below its first puzzle.
    #[serde(default)]
    pub invent: Vec<String>,
    /// Selections of lessons by interest.
    #[serde(default)]
    pub tracks: Vec<Track>,
    /// The IDs of lessons that don't come next when a learner finishes the one before, such as labs and problem sets.
    #[serde(default)]
    pub optional: Vec<String>,
    /// Lessons that only repeat another one, each with the ID of that replacement. They stay in their units, so that
    /// links, progress and hand-ins keep working.
    #[serde(default)]
    pub replaced: BTreeMap<String, String>,
}

/// Lessons for one interest, from any units.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Track {
    /// The track's ID. In the text catalog, `track-ID` is its name.
    pub id: String,
    /// The IDs of its lessons.
    pub lessons: Vec<String>,
    /// With this many days, it's a route: the start page offers it, and it's cut into [portions](crate::portions).
    pub days: Option<std::num::NonZeroU8>,
}

/// Lessons on one topic.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Unit {
    /// The unit's ID. In the text catalog, `unit-ID` is its name and `unit-ID-about` its description.
    pub id: String,
    /// The name of its picture on the map. If left out, its first lesson's.
    #[serde(default)]
    pub picture: Option<String>,
    /// The IDs of the unit's lessons, in the recommended order. An ID is also the name of the lesson's folder.
    pub lessons: Vec<String>,
}

/// The IDs of the lessons that each lesson builds on, by lesson ID.
pub type Requires = BTreeMap<String, Vec<String>>;

impl Curriculum {
    /// Reads an `index.json`. Doesn't check whether the lessons exist or have valid IDs, so that one bad entry doesn't
    /// hide the other lessons.
    ///
    /// # Errors
    /// Returns the first fault, with its place and how to fix it.
    pub fn parse(json: &str) -> Result<Self, LessonFault> {
        if json.len() > INDEX_BYTES_MAX {
            let problem = Text::new("index-bytes").with("bytes", json.len()).with("max", INDEX_BYTES_MAX);
            return Err(LessonFault::new("the file", problem));
        }
        let curriculum: Self = serde_json::from_str(&quorum_sim::saved::strict_json(json)).map_err(unreadable)?;
        curriculum.check_shape().map_err(|fault| fault.in_text(json))?;
        Ok(curriculum)
    }

    /// The IDs of all lessons, in order.
    pub fn lessons(&self) -> impl Iterator<Item = &str> {
        self.units.iter().flat_map(|unit| &unit.lessons).map(String::as_str)
    }

    /// Whether lists of lessons include this one, which they do unless it's replaced.
    pub fn is_offered(&self, id: &str) -> bool {
        !self.replaced.contains_key(id)
    }

    /// The path's cards on the start page. There are none if the first puzzle and the games already show the whole path.
    pub fn path_cards(&self) -> &[String] {
        let is_shown = !self.invent.is_empty() && self.path.iter().skip(1).all(|id| self.invent.contains(id));
        if is_shown { &[] } else { &self.path }
    }

    /// The ID of the next lesson that's neither optional nor replaced. `None` if there is none, if its ID is invalid,
    /// or if this lesson isn't listed.
    pub fn after(&self, id: &str) -> Option<&str> {
        let mut later = self.lessons().skip_while(|other| *other != id).skip(1);
        later
            .find(|next| self.is_offered(next) && self.optional.iter().all(|optional| optional != next))
            .filter(|next| is_id(next))
    }

    /// The lesson that comes next for a learner: this one's replacement, or else the next one in their `track`, or else
    /// an invented system's second game, or else the next one [on the path](Self::next_on_path), or else [in order](Self::after).
    pub fn next(&self, id: &str, track: Option<&str>) -> Option<&str> {
        let track = self.tracks.iter().find(|own| Some(own.id.as_str()) == track);
        let named = self.replaced.get(id).or_else(|| track?.lessons.iter().skip_while(|other| *other != id).nth(1));
        let named = named.map(String::as_str).filter(|next| is_id(next));
        named.or_else(|| self.second_game(id)).or_else(|| self.next_on_path(id)).or_else(|| self.after(id))
    }

    /// The next lesson on the beginners' path. A second game has its first game's place there.
    pub fn next_on_path(&self, id: &str) -> Option<&str> {
        let mut later = self.path.iter().skip_while(|other| *other != id && self.second_game(other) != Some(id));
        later.nth(1).map(String::as_str).filter(|next| is_id(next))
    }

    /// The lesson that follows one of `invent` in its unit.
    fn second_game(&self, id: &str) -> Option<&str> {
        let has = |unit: &Unit, id: &str| unit.lessons.iter().any(|own| own == id);
        let next = self.after(id).filter(|_| self.invent.iter().any(|own| own == id))?;
        self.units.iter().any(|unit| has(unit, id) && has(unit, next)).then_some(next)
    }

    fn check_shape(&self) -> Result<(), LessonFault> {
        check_count("units", 1, UNITS_MAX, self.units.len())?;
        let lessons = self.lessons().count();
        if lessons > LESSONS_MAX {
            let problem = Text::new("json-many-lessons").with("n", lessons).with("max", LESSONS_MAX);
            return Err(LessonFault::new("units", problem));
        }
        let (mut units, mut seen) = (BTreeSet::new(), BTreeSet::new());
        for (index, unit) in self.units.iter().enumerate() {
            let place = format!("units[{index}]");
            check_id(&format!("{place}.id"), &unit.id)?;
            unit.picture.iter().try_for_each(|picture| check_picture(&format!("{place}.picture"), picture))?;
            if !units.insert(unit.id.clone()) {
                return Err(LessonFault::new(format!("{place}.id"), twice(&unit.id)));
            }
            if unit.lessons.is_empty() {
                return Err(LessonFault::new(format!("{place}.lessons"), Text::new("index-empty")));
            }
            if let Some((at, id)) = unit.lessons.iter().enumerate().find(|(_, id)| !seen.insert((*id).clone())) {
                return Err(LessonFault::new(format!("{place}.lessons[{at}]"), twice(id)));
            }
        }
        for (index, track) in self.tracks.iter().enumerate() {
            let [id, lessons] = ["id", "lessons"].map(|field| format!("tracks[{index}].{field}"));
            check_id(&id, &track.id)?;
            if self.tracks[..index].iter().any(|earlier| earlier.id == track.id) {
                return Err(LessonFault::new(id, twice(&track.id)));
            }
            if track.lessons.is_empty() {
                return Err(LessonFault::new(lessons, Text::new("index-empty-track")));
            }
            check_list(&lessons, &track.lessons, &seen)?;
        }
        for (place, lessons) in [("path", &self.path), ("invent", &self.invent), ("optional", &self.optional)] {
            check_list(place, lessons, &seen)?;
        }
        self.check_replaced(&seen).map_err(|problem| LessonFault::new("replaced", problem))
    }

    fn check_replaced(&self, in_units: &BTreeSet<String>) -> Result<(), Text> {
        for (old, new) in &self.replaced {
            if let Some(id) = [old, new].into_iter().find(|id| !in_units.contains(*id)) {
                return Err(not_in_unit(id));
            }
            let later = || std::iter::successors(Some(new), |id| self.replaced.get(*id)).take(self.replaced.len());
            if let Some(last) = later().position(|id| id == old) {
                let way = later().take(last + 1).fold(old.clone(), |way, id| way + " → " + id);
                return Err(Text::new("index-replaced-circle").with("way", way));
            }
        }
        Ok(())
    }

    /// Finds faults in the `requires` field of `lesson`: unlisted lessons, cycles, and lessons that come later in the
    /// order. `all` has the `requires` fields of all lessons. The places refer to the lesson's own `lesson.json`.
    pub fn misplaced(&self, lesson: &str, all: &Requires) -> Vec<LessonFault> {
        let order: Vec<&str> = self.lessons().collect();
        let at = |id: &str| order.iter().position(|other| *other == id);
        let problem = |required: &String| {
            if at(required).is_none() {
                return Some(Text::new("index-unknown").with("id", required.as_str()));
            }
            if let Some(mut cycle) = find_path(required, lesson, all) {
                cycle.insert(0, lesson);
                return Some(Text::new("index-circle").with("way", cycle.join(" → ")));
            }
            (at(required) > at(lesson)).then(|| Text::new("index-behind").with("id", required.as_str()))
        };
        let requires = all.get(lesson).map_or(&[][..], Vec::as_slice).iter().enumerate();
        requires
            .filter_map(|(i, required)| Some(LessonFault::new(format!("requires[{i}]"), problem(required)?)))
            .collect()
    }
}

fn twice(id: &str) -> Text {
    Text::new("json-twice").with("id", quoted(id))
}

fn not_in_unit(id: &str) -> Text {
    Text::new("index-not-in-unit").with("id", quoted(id))
}

/// Checks that a list only has lessons from the units, and each of them once.
fn check_list(place: &str, lessons: &[String], in_units: &BTreeSet<String>) -> Result<(), LessonFault> {
    for (at, id) in lessons.iter().enumerate() {
        let fault = |problem| Err(LessonFault::new(format!("{place}[{at}]"), problem));
        if !in_units.contains(id) {
            return fault(not_in_unit(id));
        }
        if lessons[..at].contains(id) {
            return fault(twice(id));
        }
    }
    Ok(())
}

/// Finds a path from one lesson to another that it builds on, directly or indirectly. Includes both ends.
fn find_path<'a>(from: &'a str, to: &str, all: &'a Requires) -> Option<Vec<&'a str>> {
    let mut paths = vec![vec![from]];
    let mut seen = BTreeSet::from([from]);
    while let Some(path) = paths.pop() {
        let last = *path.last().expect("a path starts with a lesson");
        if last == to {
            return Some(path);
        }
        let next = all.get(last).into_iter().flatten().map(String::as_str).filter(|next| seen.insert(next));
        paths.extend(next.map(|next| [path.as_slice(), &[next]].concat()));
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fault(json: &str) -> (String, String) {
        let fault = Curriculum::parse(json).expect_err("the index is invalid");
        (fault.place, fault.problem.id)
    }

    fn says(place: &str, id: &str) -> (String, String) {
        (place.to_owned(), id.to_owned())
    }

    #[test]
    fn units_keep_their_lessons_in_order() {
        let json = r#"{"units": [{"id": "one", "lessons": ["b", "a"]}, {"id": "two", "lessons": ["c"]}]}"#;
        let curriculum = Curriculum::parse(json).expect("the index is valid");
        assert_eq!(curriculum.lessons().collect::<Vec<_>>(), ["b", "a", "c"]);
        assert_eq!(["b", "a", "c", "d"].map(|id| curriculum.after(id)), [Some("a"), Some("c"), None, None]);
        let skipping = Curriculum { optional: vec!["a".to_owned()], ..curriculum };
        assert_eq!(["b", "a"].map(|id| skipping.after(id)), [Some("c"), Some("c")]);
        let strange = Curriculum::parse(&json.replace("\"a\"", "\"../a\""))
            .expect("a bad lesson ID doesn't fail the whole index");
        assert_eq!(strange.after("b"), None, "that isn't a valid folder name");
    }

    #[test]
    fn the_next_lesson_stays_on_the_learners_path() {
        let json = r#"{"units": [{"id": "one", "lessons": ["a", "b", "c", "d", "e"]}], "path": ["a", "c"],
            "tracks": [{"id": "short", "lessons": ["a", "e"]}]}"#;
        let curriculum = Curriculum::parse(json).expect("the index is valid");
        assert_eq!(["a", "b", "c", "e"].map(|id| curriculum.next(id, None)), [Some("c"), Some("c"), Some("d"), None]);
        assert_eq!(["a", "b"].map(|id| curriculum.next(id, Some("short"))), [Some("e"), Some("c")]);
        assert_eq!(curriculum.next("a", Some("removed")), Some("c"));
    }

    #[test]
    fn a_game_leads_to_the_same_systems_second_game_unless_a_route_goes_elsewhere() {
        let json = r#"{"units": [{"id": "one", "lessons": ["a", "a2", "a3"]}, {"id": "two", "lessons": ["b"]},
            {"id": "three", "lessons": ["x", "c"]}], "path": ["a", "b", "c"], "invent": ["a", "b", "c"],
            "tracks": [{"id": "exam", "days": 7, "lessons": ["a", "c"]}]}"#;
        let curriculum = Curriculum::parse(json).expect("the index is valid");
        assert_eq!(["a", "a2", "b"].map(|id| curriculum.next(id, None)), [Some("a2"), Some("b"), Some("c")]);
        assert_eq!(curriculum.next("a", Some("exam")), Some("c"));
    }

    #[test]
    fn a_replaced_lesson_leads_to_its_replacement_and_never_comes_next() {
        let json = r#"{"units": [{"id": "one", "lessons": ["a", "b", "c"]}], "replaced": {"b": "a"}}"#;
        let curriculum = Curriculum::parse(json).expect("the index is valid");
        assert_eq!(curriculum.lessons().collect::<Vec<_>>(), ["a", "b", "c"]);
        assert_eq!(["a", "b"].map(|id| curriculum.is_offered(id)), [true, false]);
        assert_eq!(["a", "b"].map(|id| curriculum.next(id, None)), [Some("c"), Some("a")]);
        for unlisted in [r#""x": "a""#, r#""b": "x""#] {
            assert_eq!(fault(&json.replace(r#""b": "a""#, unlisted)), says("line 1, replaced", "index-not-in-unit"));
        }
    }

    #[test]
    fn the_path_has_cards_unless_it_only_leads_to_the_games() {
        let cards = |lists: &str| {
            let json = format!(r#"{{"units": [{{"id": "one", "lessons": ["a", "b", "c"]}}], {lists}}}"#);
            Curriculum::parse(&json).expect("the index is valid").path_cards().len()
        };
        assert_eq!(cards(r#""path": ["a", "c"], "invent": ["c"]"#), 0);
        assert_eq!(cards(r#""path": ["a", "b", "c"], "invent": ["c"]"#), 3);
        assert_eq!(cards(r#""path": ["a"]"#), 1);
    }

    #[test]
    fn tracks_and_lists_are_checked() {
        let with =
            |lists: &str| fault(&format!(r#"{{"units": [{{"id": "u", "lessons": ["a", "b", "c"]}}], {lists}}}"#));
        let track = r#"{"id": "t", "lessons": ["a"]}"#;
        for (tracks, place, id) in [
            (track.replace("\"t\"", "\"<b>/../X Y\""), "tracks[0].id", "json-no-id"),
            (track.replace("\"t\"", "\"\""), "tracks[0].id", "json-no-id"),
            (format!("{track}, {track}"), "tracks[1].id", "json-twice"),
            (track.replace("\"a\"", ""), "tracks[0].lessons", "index-empty-track"),
            (track.replace("\"a\"", r#""a", "b", "a""#), "tracks[0].lessons[2]", "json-twice"),
        ] {
            assert_eq!(with(&format!(r#""tracks": [{tracks}]"#)), says(&format!("line 1, {place}"), id));
        }
        for list in ["path", "invent", "optional"] {
            assert_eq!(with(&format!(r#""{list}": ["a", "a"]"#)), says(&format!("line 1, {list}[1]"), "json-twice"));
        }
        for cycle in [r#""a": "a""#, r#""a": "b", "b": "a""#, r#""a": "b", "b": "c", "c": "b""#] {
            assert_eq!(with(&format!(r#""replaced": {{{cycle}}}"#)), says("line 1, replaced", "index-replaced-circle"));
        }
    }

    #[test]
    fn an_index_can_have_the_most_units_and_lessons_with_the_longest_ids() {
        let lessons = Vec::from_iter((0..LESSONS_MAX).map(|nth| format!("{nth:0>48}")));
        let units =
            lessons.chunks(LESSONS_MAX / UNITS_MAX).map(|own| serde_json::json!({ "id": own[0], "lessons": own }));
        let index = serde_json::json!({ "units": Vec::from_iter(units), "optional": lessons });
        assert_eq!(Curriculum::parse(&format!("{index:#}")).map(|it| it.lessons().count()), Ok(LESSONS_MAX));
    }

    #[test]
    fn errors_include_their_location() {
        assert_eq!(fault(r#"{"units": []}"#), says("line 1, units", "json-between"));
        assert_eq!(
            fault("{\"units\": [\n{\"id\": \"x\", \"lessons\": []}]}"),
            says("line 2, units[0].lessons", "index-empty")
        );
        assert_eq!(fault(r#"{"units": [{"id": "X", "lessons": ["a"]}]}"#), says("line 1, units[0].id", "json-no-id"));
        let twice = r#"{"units": [{"id": "x", "lessons": ["a"]}, {"id": "y", "lessons": ["b", "a"]}]}"#;
        assert_eq!(fault(twice), says("line 1, units[1].lessons[1]", "json-twice"));
        assert_eq!(fault(&twice.replace("\"y\"", "\"x\"")), says("line 1, units[1].id", "json-twice"));
        let unlisted = r#"{"units": [{"id": "x", "lessons": ["a"]}], "path": ["a", "b"]}"#;
        assert_eq!(fault(unlisted), says("line 1, path[1]", "index-not-in-unit"));
        assert_eq!(fault(r#"{"lessons": ["a"]}"#), says("line 1, column 10", "json-words"));
        assert_eq!(fault(&" ".repeat(INDEX_BYTES_MAX + 1)), says("the file", "index-bytes"));
        let many =
            format!(r#"{{"units": [{{"id": "x", "lessons": [{}]}}]}}"#, vec!["\"a\""; LESSONS_MAX + 1].join(","));
        assert_eq!(fault(&many), says("line 1, units", "json-many-lessons"));
    }

    /// The errors for one of these lessons, if the index lists them in this order.
    fn misplaced(lesson: &str, lessons: &[(&str, &[&str])]) -> Vec<(String, Text)> {
        let ids = Vec::from_iter(lessons.iter().map(|(id, _)| id));
        let curriculum =
            Curriculum::parse(&format!(r#"{{"units": [{{"id": "u", "lessons": {ids:?}}}]}}"#)).expect("valid");
        let owned = |ids: &[&str]| ids.iter().map(|id| (*id).to_owned()).collect();
        let all = lessons.iter().map(|(id, requires)| ((*id).to_owned(), owned(requires))).collect();
        let faults = curriculum.misplaced(lesson, &all);
        faults.into_iter().map(|fault| (fault.place, fault.problem)).collect()
    }

    #[test]
    fn prerequisites_have_to_be_listed_earlier() {
        let valid: &[(&str, &[&str])] = &[("a", &[]), ("b", &["a"]), ("c", &["a", "b"])];
        for (id, _) in valid {
            assert_eq!(misplaced(id, valid), []);
        }
        let unknown = ("requires[1]".to_owned(), Text::new("index-unknown").with("id", "x"));
        assert_eq!(misplaced("b", &[("a", &[]), ("b", &["a", "x"])]), [unknown]);
        let behind = ("requires[0]".to_owned(), Text::new("index-behind").with("id", "b"));
        assert_eq!(misplaced("a", &[("a", &["b"]), ("b", &[])]), [behind]);
    }

    #[test]
    fn a_cycle_is_reported_in_full() {
        let cycle: &[(&str, &[&str])] = &[("a", &["c"]), ("b", &["a"]), ("c", &["b"]), ("d", &["c"])];
        let named = |way: &str| [("requires[0]".to_owned(), Text::new("index-circle").with("way", way))];
        assert_eq!(misplaced("a", cycle), named("a → c → b → a"));
        assert_eq!(misplaced("c", cycle), named("c → b → a → c"));
        assert_eq!(misplaced("d", cycle), [], "d isn't part of the cycle");
        assert_eq!(misplaced("a", &[("a", &["a"])]), named("a → a"));
    }
}
