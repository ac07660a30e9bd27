//! The file that Canvas and Moodle import, and the list of what it leaves out.

use std::collections::BTreeSet;

use quorum_kernel::CompactCollect;
use quorum_kernel::{Arg, Text};
use quorum_lesson::{Grade, Lesson};

use super::{
    csv::{csv_line, is_formula},
    graded_file::{GradedFile, decimal},
    names::{Name, is_other_script, words},
    roster::{Assignment, Roster, RosterIndex, RosterMember, plain_id},
    students::{Student, count, students},
    uploaders::{moodle_folder, refusals, uploader_name},
};

/// The titles of the columns with the IDs that a school gives to Canvas.
const SIS_IDS: [&str; 2] = ["SIS User ID", "SIS Login ID"];

/// The grades for a course system.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Import {
    /// The file. Canvas demands its titles (`header?` in `gradebook_importer.rb`), and Moodle lets you choose columns.
    pub csv: String,
    /// What to know before importing it.
    pub advice: Vec<Text>,
    /// Each submission that has no row, with the reason.
    pub left_out: Vec<Text>,
    /// The indexes of the roster's members that have handed in something.
    present: Vec<usize>,
}

/// How a course system finds a student. Canvas tries its own ID, then the other one, and then the name.
struct Account<'a> {
    name: &'a str,
    canvas_id: &'a str,
    id: &'a str,
    /// What the roster has in the columns [`SIS_IDS`], if neither of them is `id`.
    sis_ids: Option<&'a [String; 2]>,
}

impl Account<'_> {
    /// `None` if only the name is known.
    fn key(&self) -> Option<(&str, String)> {
        let id = if self.canvas_id.is_empty() { plain_id(self.id) } else { String::new() };
        (!self.canvas_id.is_empty() || !id.is_empty()).then_some((self.canvas_id, id))
    }
}

impl Import {
    pub(super) fn new(
        lesson: &Lesson,
        files: &[GradedFile],
        points: usize,
        roster: Option<&Roster>,
        assignment: Option<&Assignment>,
    ) -> Self {
        let (mut import, students, index) = (Self::default(), students(files), roster.map(RosterIndex::new));
        let knows_uploaders = refusals(files, index.as_ref()).is_some();
        let accounts: Vec<_> = match roster.zip(index.as_ref()) {
            Some((roster, index)) => {
                let mut members: Vec<_> = students.iter().map(|it| member(it, index, knows_uploaders)).collect();
                if !knows_uploaders {
                    forget_similar_names(&students, index, &mut members);
                }
                import.present = members.iter().flatten().copied().collect();
                members.into_iter().map(|member| account_in(roster, member?)).collect()
            }
            None => typed_accounts(&students),
        };
        let uses = count(accounts.iter().flatten().filter_map(Account::key));
        let title = assignment.map_or(&lesson.id, |assignment| &assignment.title);
        let possible = assignment.map(|it| u64::from(it.hundredths)).filter(|possible| *possible > 0 && points > 0);
        import.csv = csv_line(&["Student", "ID", SIS_IDS[0], SIS_IDS[1], "Section", title].map(str::to_owned));
        // One student's login could be another's ID, so a key of a known kind only goes into its own column.
        let is_key = SIS_IDS.map(|title| roster.is_some_and(|roster| roster.has_key(title)));
        for (Student { best, .. }, account) in students.iter().zip(&accounts) {
            let why = match account {
                _ if best.grade.is_err() => Text::new("import-not-graded"),
                Err(why) => why.clone(),
                Ok(account) if account.key().is_some_and(|key| uses[&key] > 1) => Text::new("import-twice"),
                Ok(Account { name, canvas_id, id, sis_ids }) => {
                    // Canvas would read such a row as the assignment's maximum.
                    let name = name.replace("Points Possible", "Points_Possible");
                    let score = possible.map_or_else(|| best.score(), |possible| scaled(best, points, possible));
                    let [user, login] = match sis_ids {
                        Some(own) => own.each_ref().map(String::as_str),
                        None => [is_key[1], is_key[0]].map(|is_other| if is_other { "" } else { *id }),
                    };
                    import.csv += &csv_line(&[&name, *canvas_id, user, login, "", &score].map(str::to_owned));
                    continue;
                }
            };
            import.left_out.push(Text::new("grades-unreadable").with("file", best.file.as_str()).with("why", why));
        }
        import.advice.extend(roster.and_then(|_| lost_zeros(&students, &accounts)));
        import.advice.extend((!knows_uploaders).then(|| Text::new("import-anonymous")));
        import.advice.extend(match (roster.map(|roster| &roster.key_title), possible) {
            (None, _) => advice_without_roster(&accounts),
            (Some(Some(column)), _) if !is_key.contains(&true) => {
                Some(Text::new("import-map").with("column", column.as_str()).with("title", title.as_str()))
            }
            (_, Some(possible)) => Some(
                Text::new("import-scaled").with("title", title.as_str()).with("points", decimal(possible as usize)),
            ),
            _ if assignment.is_some() => Some(Text::new("import-unscaled").with("title", title.as_str())),
            _ => Some(Text::new("import-no-assignment")),
        });
        import
    }
}

/// Names the students in the roster that none of these imports has a submission from.
pub fn absent_students(roster: &Roster, imports: &[Import]) -> Option<Text> {
    let present: BTreeSet<&usize> = imports.iter().flat_map(|import| &import.present).compact_collect();
    let absent = || roster.members.iter().enumerate().filter(|(index, _)| !present.contains(index));
    absent().next()?;
    Some(Text::new("import-absent").with("names", absent().map(|(_, member)| member.name.as_str()).collect::<Arg>()))
}

/// The share of the `possible` hundredths that a file has earned, rounded.
fn scaled(graded: &GradedFile, points: usize, possible: u64) -> String {
    let all = 100 * points as u64;
    decimal(((graded.hundredths() as u64 * possible + all / 2) / all) as usize)
}

/// A student's index in the roster. The uploader counts if there is one, and otherwise what the student has typed.
fn member(student: &Student<'_>, roster: &RosterIndex<'_>, knows_uploaders: bool) -> Result<usize, Text> {
    let (name, id) = student.best.grade.as_ref().map_or(("", ""), |grade| (&grade.name, &grade.student));
    let unknown = |name: &str| Text::new("import-unknown").with("name", name);
    if let Some(uploader) = uploader_name(&student.best.file, student.canvas_id) {
        match roster.uploader(student.canvas_id, uploader, id) {
            Some(member) => return Ok(member),
            None if knows_uploaders => return Err(unknown(uploader)),
            None => {}
        }
    }
    let (typed, owners) = (Name::new(name), roster.with_id(id));
    let &[owner] = owners else { return roster.named(name, id).ok_or_else(|| unknown(name)) };
    let own = &roster.members[owner].name;
    let is_translated = is_other_script(name, own) && roster.names.find(&typed).is_empty();
    if is_translated || roster.names.allows(&typed, &Name::new(own)) {
        return Ok(owner);
    }
    Err(Text::new("import-other-id").with("name", name).with("id", id).with("owner", own.as_str()))
}

/// A student whose name and ID both fit a member keeps the account, even if another student's name is similar.
fn forget_similar_names(students: &[Student<'_>], roster: &RosterIndex<'_>, members: &mut [Result<usize, Text>]) {
    let mut owners = vec![None; roster.members.len()];
    for (student, member) in students.iter().zip(&*members) {
        if let (Ok(grade), &Ok(member)) = (&student.best.grade, member)
            && roster.with_id(&grade.student).contains(&member)
        {
            owners[member] = Some(words(&grade.name).len());
        }
    }
    for (student, member) in students.iter().zip(members) {
        if let (Ok(grade), &Ok(place)) = (&student.best.grade, &*member)
            && !grade.student.is_empty()
            && !roster.with_id(&grade.student).contains(&place)
            && owners[place].is_some_and(|word_count| word_count != words(&grade.name).len())
        {
            *member = Err(Text::new("import-unknown").with("name", grade.name.as_str()));
        }
    }
}

fn account_in(roster: &Roster, member: usize) -> Result<Account<'_>, Text> {
    let RosterMember { name, key, sis_ids, .. } = &roster.members[member];
    match roster.key_title {
        _ if key.is_empty() || is_formula(key) => Err(Text::new("import-no-key").with("name", name.as_str())),
        Some(_) => Ok(Account { name, canvas_id: "", id: key, sis_ids: None }),
        None => Ok(Account { name, canvas_id: key, id: "", sis_ids: Some(sis_ids) }),
    }
}

/// The accounts that students have named themselves. Moodle refuses the whole file if it can't find one of them, and it
/// only looks at one kind of ID.
fn typed_accounts<'a>(students: &[Student<'a>]) -> Vec<Result<Account<'a>, Text>> {
    let ids = || students.iter().flat_map(|student| &student.best.grade).filter(|grade| !grade.student.is_empty());
    let uses_emails = 2 * ids().filter(|grade| grade.student.contains('@')).count() >= ids().count();
    let account = |student: &Student<'a>| {
        let Grade { name, student: id, .. } = student.best.grade.as_ref().map_err(Text::clone)?;
        if student.canvas_id.is_none() && moodle_folder(&student.best.file).is_some() {
            if id.is_empty() {
                return Err(Text::new("import-no-id"));
            } else if id.contains('@') != uses_emails || is_formula(id) {
                return Err(Text::new("import-other-kind").with("id", id.as_str()));
            }
        }
        Ok(Account { name, canvas_id: student.canvas_id.unwrap_or_default(), id, sis_ids: None })
    };
    students.iter().map(account).collect()
}

/// Warns if students have typed zeros in front of an ID that has none in the roster. Spreadsheets drop them.
fn lost_zeros(students: &[Student<'_>], accounts: &[Result<Account<'_>, Text>]) -> Option<Text> {
    students.iter().zip(accounts).find_map(|(student, account)| {
        let (typed, id) = (&student.best.grade.as_ref().ok()?.student, account.as_ref().ok()?.id);
        let has_lost = !id.is_empty() && typed.len() > id.len() && plain_id(typed) == plain_id(id);
        has_lost.then(|| Text::new("import-lost-zeros").with("typed", typed.as_str()).with("id", id))
    })
}

fn advice_without_roster(accounts: &[Result<Account<'_>, Text>]) -> Option<Text> {
    let accounts = || accounts.iter().flatten();
    let without_id = || accounts().filter(|account| account.key().is_none()).map(|account| account.name);
    accounts().next()?;
    Some(match () {
        () if accounts().any(|account| !account.canvas_id.is_empty()) => Text::new("import-no-assignment"),
        () if without_id().next().is_none() => Text::new("import-unchecked"),
        () => Text::new("import-only-names").with("names", without_id().collect::<Arg>()),
    })
}
