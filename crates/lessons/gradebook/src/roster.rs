//! The students in a course, from the course system's own export. `quorum-class-import` reads it.

use std::collections::BTreeMap;

use quorum_kernel::Text;
pub(super) use quorum_lesson::plain_id;
use serde::{Deserialize, Serialize};

use super::{
    graded_file::GradedFile,
    names::{Name, NameIndex, words},
};

/// A course's students and assignments.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Roster {
    /// The title of the column that identifies students in an import. `None` for Canvas, which uses its own numbers.
    pub key_title: Option<String>,
    /// The students, in the file's order.
    pub members: Vec<RosterMember>,
    /// The assignments, if the file is a gradebook from Canvas.
    pub assignments: Vec<Assignment>,
    /// Whether the file is in an older encoding, which had to be guessed. See [`Roster::check_encoding`].
    pub is_encoding_guessed: bool,
}

/// One student in a roster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RosterMember {
    /// The name, as the course system writes it.
    pub name: String,
    /// What identifies the student in an import. It's empty if the roster has no usable value.
    pub key: String,
    /// The student's ID numbers, logins and email addresses.
    pub ids: Vec<String>,
    /// The SIS User ID and the SIS Login ID, if an import has to repeat them next to the key.
    pub sis_ids: [String; 2],
}

/// A column in Canvas's gradebook.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assignment {
    /// The column's title, which ends with Canvas's number: `Homework 1 (4711)`.
    pub title: String,
    /// The possible points, in hundredths. It's 0 if they're unknown.
    pub hundredths: u32,
}

impl Roster {
    /// The only assignment whose title contains these words. A title that has no other words is preferred.
    ///
    /// # Errors
    /// If no assignment fits, or several do.
    pub fn assignment(&self, name: &str) -> Result<&Assignment, Text> {
        let wanted = words(name);
        let fitting = |fits: &dyn Fn(&[String]) -> bool| -> Vec<_> {
            self.assignments.iter().filter(|assignment| fits(&words(&assignment.title))).collect()
        };
        let exact = fitting(&|title| title.split_last().is_some_and(|(_, title)| title == wanted));
        let partial = fitting(&|title| title.windows(wanted.len().max(1)).any(|part| part == wanted));
        match (&exact[..], &partial[..]) {
            ([only], _) | (_, [only]) => Ok(only),
            _ if self.assignments.is_empty() => Err(Text::new("roster-no-assignments")),
            _ => {
                let known: quorum_kernel::Arg = self.assignments.iter().map(|it| it.title.as_str()).collect();
                Err(Text::new("roster-assignment").with("name", name).with("known", known))
            }
        }
    }

    /// Makes sure that a guessed encoding costs nobody a grade. Call it before anything is matched with the roster.
    ///
    /// # Errors
    /// If a submission's name isn't in the roster, and could be a non-ASCII name that no submission confirms.
    pub fn check_encoding<'a>(&self, files: impl IntoIterator<Item = &'a GradedFile>) -> Result<(), Text> {
        if !self.is_encoding_guessed {
            return Ok(());
        }
        let (index, mut stranger) = (RosterIndex::new(self), None);
        let mut is_doubtful = Vec::from_iter(self.members.iter().map(|member| !member.name.is_ascii()));
        for grade in files.into_iter().flat_map(|graded| &graded.grade) {
            let typed = Name::new(&grade.name);
            let mut found = index.names.find(&typed);
            let owners = index.with_id(&grade.student).iter().copied();
            found.extend(owners.filter(|owner| typed.fits(&Name::new(&self.members[*owner].name))));
            stranger = stranger.or(found.is_empty().then_some(grade.name.as_str()));
            found.into_iter().for_each(|member| is_doubtful[member] = false);
        }
        let (Some(typed), Some(member)) = (stranger, is_doubtful.iter().position(|it| *it)) else { return Ok(()) };
        Err(Text::new("roster-encoding").with("typed", typed).with("name", self.members[member].name.as_str()))
    }

    /// Whether an import identifies students by Canvas's column with this title.
    pub(super) fn has_key(&self, title: &str) -> bool {
        self.key_title.as_ref().is_some_and(|own| own.eq_ignore_ascii_case(title))
    }

    /// The assignment that's named after a lesson's ID, or else after its title.
    pub fn assignment_for(&self, id: &str, title: &str) -> Option<&Assignment> {
        [id, title].into_iter().find_map(|name| self.assignment(name).ok())
    }
}

/// Finds a roster's members, and returns their indexes.
pub(super) struct RosterIndex<'a> {
    pub members: &'a [RosterMember],
    pub names: NameIndex,
    canvas_ids: BTreeMap<&'a str, usize>,
    ids: BTreeMap<String, Vec<usize>>,
}

impl<'a> RosterIndex<'a> {
    pub fn new(Roster { members, key_title, .. }: &'a Roster) -> Self {
        let (mut canvas_ids, mut ids) = (BTreeMap::new(), BTreeMap::<_, Vec<_>>::new());
        for (place, member) in members.iter().enumerate() {
            if key_title.is_none() {
                canvas_ids.insert(&*member.key, place);
            }
            for id in member.ids.iter().map(|id| plain_id(id)).filter(|id| !id.is_empty()) {
                let places = ids.entry(id).or_default();
                places.extend((places.last() != Some(&place)).then_some(place));
            }
        }
        Self { members, names: NameIndex::new(&mut members.iter().map(|member| &*member.name)), canvas_ids, ids }
    }

    pub fn with_id(&self, id: &str) -> &[usize] {
        self.ids.get(&plain_id(id)).map_or(&[], Vec::as_slice)
    }

    /// The member that a course system names as the uploader. The ID that they typed only decides between namesakes.
    pub fn uploader(&self, canvas_id: Option<&str>, name: &str, typed_id: &str) -> Option<usize> {
        match canvas_id {
            Some(id) if !self.canvas_ids.is_empty() => self.canvas_ids.get(id).copied(),
            _ => self.named(name, typed_id),
        }
    }

    /// The only member with this name, or else the only one with both the name and the ID.
    pub fn named(&self, name: &str, id: &str) -> Option<usize> {
        let mut found = self.names.find(&Name::new(name));
        if found.len() > 1 {
            found.retain(|place| self.with_id(id).contains(place));
        }
        found.first().copied().filter(|_| found.len() == 1)
    }
}
