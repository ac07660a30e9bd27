//! The grades of a class, as a table, as CSV, and for Gradescope. The page and the command line share it.

mod csv;
mod graded_file;
mod import;
mod names;
mod roster;
mod student_ids;
mod students;
mod titles;
mod uploaders;

use quorum_kernel::{Arg, CompactSort, Text};
use quorum_lesson::{HandIn, Lesson, Step, StepGrade, StepTask};
use serde_json::{Value, json};

use csv::csv_line;
pub use graded_file::GradedFile;
use graded_file::decimal;
pub use import::{Import, absent_students};
pub use names::{is_other_script, is_same_person};
use quorum_text::say;
pub use roster::{Assignment, Roster, RosterMember};
pub use student_ids::refuse_classmates_files;
pub use students::Student;
use students::{count, students};
pub use titles::{file_stem, rules_condition, step_title, step_worth, with_titles};
pub use uploaders::is_upload;

/// The grades for one lesson.
pub struct Gradebook<'a> {
    /// The instructor's lesson.
    pub lesson: &'a Lesson,
    /// The files that were handed in.
    pub files: &'a [GradedFile],
}

/// The ID of the lesson that most of these hand-ins are for.
pub fn most_common_lesson<'a>(hand_ins: impl Iterator<Item = &'a String>) -> Option<String> {
    let ids = count(hand_ins.filter_map(|json| Some(HandIn::parse(json).ok()?.lesson)));
    ids.into_iter().max_by_key(|(_, times)| *times).map(|(id, _)| id)
}

/// The editions of a lesson that these hand-ins are for. The most common one comes first.
pub fn editions_of<'a>(lesson: &str, hand_ins: impl Iterator<Item = &'a String>) -> Vec<usize> {
    let counts = count(hand_ins.filter_map(|json| edition_of(lesson, json)));
    let mut editions: Vec<usize> = counts.keys().copied().collect();
    editions.compact_sort_by_key(|edition| (usize::MAX - counts[edition], *edition));
    editions
}

/// The edition that a hand-in is for. `None` if it can't be read, or is for another lesson.
pub fn edition_of(lesson: &str, hand_in: &str) -> Option<usize> {
    HandIn::parse(hand_in).ok().filter(|hand_in| hand_in.lesson == lesson).map(|hand_in| hand_in.edition)
}

/// The column of a step, or of a level's rule.
struct Column<'a> {
    step: &'a Step,
    name: String,
    earns_point: bool,
}

impl Column<'_> {
    fn title(&self) -> String {
        let id = match (self.earns_point, self.step.is_graded()) {
            (true, _) => "grades-replayed",
            (false, true) => "grades-no-point",
            (false, false) => "grades-self-reported",
        };
        say(&Text::new(id).with("step", self.name.as_str()))
    }
}

impl Gradebook<'_> {
    /// The index of the first step's column.
    pub const FIRST_STEP: usize = 6;

    /// The highest possible number of points.
    pub fn points(&self) -> usize {
        self.lesson.points()
    }

    /// One for each of a grade's results.
    fn columns(&self) -> impl Iterator<Item = Column<'_>> {
        let steps = self.lesson.steps.iter().enumerate().map(|(index, step)| Column {
            step,
            name: step.id().to_owned(),
            earns_point: self.lesson.earns_point(index),
        });
        steps.chain(self.lesson.graded_rules().map(|(_, step)| Column {
            step,
            name: say(&Text::new("grades-rule").with("step", step.id())),
            earns_point: true,
        }))
    }

    /// What the instructor has to know about the whole table.
    pub fn caveat(&self, roster: Option<&Roster>) -> Option<Text> {
        match (&self.lesson.assignment, roster) {
            (None, _) => (self.points() > 0).then(|| Text::new("grades-not-assigned")),
            (Some(_), None) => self.lesson.has_student_seeds().then(|| Text::new("grades-ids-unchecked")),
            (Some(_), Some(_)) => None,
        }
    }

    /// The title of each column.
    pub fn header(&self) -> Vec<String> {
        let is_question = |step: &&Step| step.is_question() || step.on_board().is_some() && !step.is_graded();
        let questions = self.lesson.steps.iter().filter(is_question).filter(|step| step.kind() != "tour").count();
        let first = [
            Text::new("grades-name"),
            Text::new("grades-file"),
            Text::new("grades-points").with("n", self.points()),
            Text::new("grades-answers").with("n", questions),
            Text::new("grades-hints"),
            Text::new("grades-notes"),
        ];
        let id = self.has_ids().then(|| say(&Text::new("grades-student-id")));
        first.iter().map(say).chain(self.columns().map(|column| column.title())).chain(id).collect()
    }

    /// The IDs come last, so that the other columns are always in the same places.
    fn has_ids(&self) -> bool {
        self.files.iter().flat_map(|graded| &graded.grade).any(|grade| !grade.student.is_empty())
    }

    /// A file's cell for each column.
    pub fn row(&self, graded: &GradedFile) -> Vec<String> {
        Self::cells(graded, &self.notes(graded), self.header().len())
    }

    /// One entry per student, in the order of their first files.
    pub fn students(&self) -> Vec<Student<'_>> {
        let mut all = students(self.files);
        all.iter_mut().for_each(|student| drop(student.notes.splice(..0, self.own_notes(student.best))));
        all
    }

    /// Each student, with a cell for each column.
    pub fn rows(&self) -> Vec<(&GradedFile, Vec<String>)> {
        let columns = self.header().len();
        self.students()
            .into_iter()
            .map(|Student { best, notes, .. }| (best, Self::cells(best, &notes, columns)))
            .collect()
    }

    fn cells(graded: &GradedFile, notes: &[String], columns: usize) -> Vec<String> {
        let (file, notes) = (graded.file.clone(), notes.join("\n"));
        let mut cells: Vec<_> = match &graded.grade {
            Err(_) => [String::new(), file, String::new(), String::new(), String::new(), notes].into(),
            Ok(grade) => {
                let answers = grade.count(&StepGrade::RightAnswer).to_string();
                let hints = grade.hints.join(if grade.hints.concat().contains(' ') { "; " } else { " " });
                let cells = [grade.name.clone(), file, graded.score(), answers, hints, notes];
                cells.into_iter().chain(grade.steps.iter().map(result)).chain([grade.student.clone()]).collect()
            }
        };
        cells.resize(columns, String::new());
        cells
    }

    /// Why a file or its runs earn no points, and whether another file has the same name in it.
    pub fn notes(&self, graded: &GradedFile) -> Vec<String> {
        let grades = self.files.iter().flat_map(|other| &other.grade);
        let namesakes = grades.filter(|other| graded.grade.as_ref().is_ok_and(|grade| other.name == grade.name));
        let repeated = (namesakes.count() > 1).then(|| say(&Text::new("grades-same-name")));
        self.own_notes(graded).into_iter().chain(repeated).collect()
    }

    /// The notes that don't depend on other files.
    fn own_notes(&self, graded: &GradedFile) -> Vec<String> {
        let grade = match &graded.grade {
            Ok(grade) => grade,
            Err(why) => return vec![say(why)],
        };
        let looked = grade.solutions.iter().map(|step| say(&Text::new("grades-solution").with("step", step.as_str())));
        let steps = self.columns().zip(&grade.steps);
        let tests: Arg = grade.newer_tests.iter().map(String::as_str).collect();
        let newer = (!grade.newer_tests.is_empty()).then(|| say(&Text::new("grades-newer-tests").with("tests", tests)));
        let reasons = steps.filter_map(|(column, grade)| Some(format!("{}: {}", column.name, reason(grade)?)));
        reasons.chain(grade.withheld.iter().map(say)).chain(looked).chain(newer).collect()
    }

    /// The table as CSV (RFC 4180), with one row per student. The byte order mark tells Excel that it's UTF-8.
    pub fn csv(&self) -> String {
        let rows: String = self.rows().iter().map(|(_, cells)| csv_line(cells)).collect();
        format!("\u{feff}{}{rows}", csv_line(&self.header()))
    }

    /// The points as a CSV file that Canvas and Moodle can import.
    /// With an `assignment`, it has that column, and the points are scaled to fit.
    pub fn import(&self, roster: Option<&Roster>, assignment: Option<&Assignment>) -> Import {
        Import::new(self.lesson, self.files, self.points(), roster, assignment)
    }

    /// One student's `results.json`. See <https://gradescope-autograders.readthedocs.io/en/latest/specs/>.
    pub fn gradescope(&self, graded: &GradedFile) -> String {
        let test = |(column, grade): (Column<'_>, &StepGrade)| {
            let mut test = json!({
                "name": column.title(),
                "score": number(grade.hundredths()),
                "max_score": u8::from(column.earns_point),
                "status": if grade.is_passed() { "passed" } else { "failed" },
                "output": reason(grade).unwrap_or_else(|| result(grade)),
            });
            // Otherwise, a student could upload each answer in turn. They can run a lab's tests themselves.
            if !matches!(column.step.ask, StepTask::Write { .. }) {
                test["visibility"] = "after_published".into();
            }
            test
        };
        let (output, tests) = match &graded.grade {
            Ok(grade) => (grade.name.clone(), self.columns().zip(&grade.steps).map(test).collect()),
            Err(why) => (say(why), Vec::new()),
        };
        let results = json!({
            "score": number(graded.hundredths()), "output": output, "tests": tests,
            "output_format": "text", "test_output_format": "text",
        });
        format!("{results:#}\n")
    }
}

fn result(grade: &StepGrade) -> String {
    say(&match grade {
        StepGrade::Solved => Text::new("grades-solved"),
        StepGrade::PartlySolved { .. } => Text::new("grades-partly-solved").with("share", decimal(grade.hundredths())),
        StepGrade::NotSolved(_) => Text::new("grades-not-solved"),
        StepGrade::NoReplay(_) => Text::new("grades-no-replay"),
        StepGrade::RightAnswer => Text::new("grades-right"),
        StepGrade::WrongAnswer(None) => Text::new("grades-wrong"),
        StepGrade::WrongAnswer(Some(answer)) => Text::new("grades-wrong-answer").with("answer", answer.as_str()),
        StepGrade::Done => Text::new("grades-done"),
        StepGrade::Missing => Text::new("grades-missing"),
    })
}

fn reason(grade: &StepGrade) -> Option<String> {
    match grade {
        StepGrade::NotSolved(why) | StepGrade::NoReplay(why) => Some(say(why)),
        StepGrade::PartlySolved { failed, why, .. } => {
            let tests: Arg = failed.iter().map(String::as_str).collect();
            Some(say(&Text::new("grades-failed-tests").with("tests", tests).with("why", why.clone())))
        }
        _ => None,
    }
}

/// Whole points stay integers in JSON.
fn number(hundredths: usize) -> Value {
    if hundredths.is_multiple_of(100) { json!(hundredths / 100) } else { json!(hundredths as f64 / 100.0) }
}
