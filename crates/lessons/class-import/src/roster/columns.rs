//! Finds a roster's titles, and its columns with names and IDs. Moodle translates its titles, and Canvas doesn't.

use quorum_kernel::{Arg, Text, shorten, text};

/// These lists have titles in lowercase, without spaces or punctuation.
const FIRST_NAMES: &str = "firstname givenname vorname prénom nombre nome voornaam имя 名 名字 이름";
const LAST_NAMES: &str = "lastname surname familyname nachname nomdefamille apellido apellidos sobrenome cognome achternaam фамилия 姓 姓氏 성";
/// Next to a first name, these can also mean the last name.
const NAMES: &str = "name fullname studentname student vollständigername nom nomcomplet nombrecompleto 姓名 全名 氏名";
const IDS: &str = "idnumber studentid studentnumber studentno sid matrikelnummer matrikelnr matrnr matrikel idnummer numérodidentification númerodeid \
                   学号 學號 id号 idナンバ 学籍番号 sisuserid sisloginid orgdefinedid username login netid anmeldename 用户名 id";
/// The titles of the IDs that a school gives to Canvas.
const SIS_IDS: [&str; 2] = ["SIS User ID", "SIS Login ID"];

pub(super) type Row = Vec<String>;

pub(super) fn cell(row: &Row, column: usize) -> &str {
    row.get(column).map_or("", String::as_str)
}

/// The indexes of the columns that matter.
pub(super) struct Columns {
    pub is_canvas: bool,
    /// The parts of the name.
    pub names: Vec<usize>,
    /// Everything that a student could enter as their ID.
    pub ids: Vec<usize>,
    /// What identifies a student in an import.
    pub key: usize,
    /// The SIS IDs that an import repeats next to the key.
    pub sis_ids: [Option<usize>; 2],
}

impl Columns {
    /// Returns the index of the row with the titles, which has to be one of the first `limit`.
    pub fn find(rows: &[Row], limit: usize) -> Option<(usize, Self)> {
        let candidates = || 0..rows.len().min(limit);
        let known = |at: usize| {
            [Self::of_canvas, Self::of_canvas_guide, Self::by_titles]
                .iter()
                .find_map(|read| read(&rows[at], &rows[at + 1..]))
        };
        let by_places = |at: usize| Self::by_places(&rows[at], &rows[at + 1..]);
        let known = candidates().find_map(|at| Some((at, known(at)?)));
        known.or_else(|| candidates().find_map(|at| Some((at, by_places(at)?))))
    }

    /// Canvas also imports a table without its own numbers, and so instructors make such tables.
    fn of_canvas(titles: &Row, body: &[Row]) -> Option<Self> {
        let column = |title: &str| column(titles, title);
        let names = column("Student").map(|name| vec![name]);
        let names = names.or_else(|| Some(vec![column("FirstName")?, column("LastName")?]))?;
        let ids = SIS_IDS.into_iter().filter_map(column).collect();
        let by_ids = Self::with_key(names, ids, body)?;
        let numbers = column("ID").filter(|numbers| body.iter().any(|row| !cell(row, *numbers).is_empty()));
        Some(Self { is_canvas: true, key: numbers.unwrap_or(by_ids.key), ..by_ids })
    }

    /// A table with the titles from Canvas's guide, where “Student ID” is Canvas's own number. Elsewhere, that title
    /// means the school's number, so it has to differ from the SIS User ID.
    fn of_canvas_guide(titles: &Row, body: &[Row]) -> Option<Self> {
        let (name, key) = (column(titles, "Student Name")?, column(titles, "Student ID")?);
        let sis_ids @ [Some(user), Some(login)] = SIS_IDS.map(|title| column(titles, title)) else { return None };
        let mut numbered = body.iter().filter(|row| !cell(row, key).is_empty()).peekable();
        let has_numbers = numbered.peek().is_some() && numbered.all(|row| cell(row, key) != cell(row, user));
        has_numbers.then(|| Self { is_canvas: true, names: vec![name], ids: vec![user, login], key, sis_ids })
    }

    fn by_titles(titles: &Row, body: &[Row]) -> Option<Self> {
        let ids = emails(titles, body).into_iter().chain(columns(titles, IDS)).collect();
        let found = Self::with_key(names(titles)?, ids, body)?;
        // An import has the key under these titles, where any other ID could find the wrong student.
        let is_filled = |column: &usize| body.iter().any(|row| !cell(row, *column).is_empty());
        let sis_ids = SIS_IDS.into_iter().filter_map(|title| column(titles, title)).filter(is_filled).collect();
        let key = Self::with_key(Vec::new(), sis_ids, body).map_or(found.key, |by_sis_ids| by_sis_ids.key);
        Some(Self { key, ..found })
    }

    /// Moodle's exports start with the two names in every language. Its gradebook has the ID number next, and then the
    /// institution, the department and the email address.
    fn by_places(titles: &Row, body: &[Row]) -> Option<Self> {
        let email = emails(titles, body).filter(|email| *email >= 2 && !cell(titles, *email).is_empty())?;
        let has_words = |column| body.iter().all(|row| !cell(row, column).contains(|c: char| c.is_ascii_digit()));
        let ids = [email].into_iter().chain((email == 5).then_some(2)).collect();
        Self::with_key(vec![0, 1], ids, body).filter(|_| has_words(0) && has_words(1))
    }

    /// The key is the first of the IDs that the most students have.
    fn with_key(names: Vec<usize>, ids: Vec<usize>, body: &[Row]) -> Option<Self> {
        let filled = |column: &usize| body.iter().filter(|row| !cell(row, *column).is_empty()).count();
        let key = ids.iter().copied().rev().max_by_key(filled)?;
        Some(Self { is_canvas: false, names, ids, key, sis_ids: [None; 2] })
    }
}

fn column(titles: &Row, title: &str) -> Option<usize> {
    titles.iter().position(|other| other.eq_ignore_ascii_case(title))
}

/// The columns with one of these titles.
fn columns(titles: &Row, known: &str) -> Vec<usize> {
    let plain: Vec<_> = titles.iter().map(|it| it.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "")).collect();
    known.split(' ').filter_map(|title| plain.iter().position(|other| other == title)).collect()
}

fn names(titles: &Row) -> Option<Vec<usize>> {
    match (&columns(titles, FIRST_NAMES)[..], &columns(titles, LAST_NAMES)[..], &columns(titles, NAMES)[..]) {
        ([first, ..], [last, ..], _) | ([first, ..], _, [last, ..]) => Some(vec![*first, *last]),
        (_, _, [name, ..]) => Some(vec![*name]),
        _ => None,
    }
}

/// Says which column [`Columns::find`] has missed.
pub(super) fn missing_titles(rows: &[Row], limit: usize) -> Text {
    let lacks = |titles: &Row| {
        let (id, title) = match names(titles) {
            Some(_) => ("roster-no-id", "Student ID"),
            None if columns(titles, IDS).is_empty() => return None,
            None => ("roster-no-name", "Name"),
        };
        let found: Arg = titles.iter().filter(|it| !it.is_empty()).take(12).map(|it| shorten(it.clone())).collect();
        Some(text!(id, found, title))
    };
    rows.iter().take(limit).find_map(lacks).unwrap_or_else(|| text!("roster-no-columns"))
}

/// The first column in which most rows have an email address.
fn emails(titles: &Row, body: &[Row]) -> Option<usize> {
    let is_email = |cell: &str| cell.contains('@') && !cell.contains(' ');
    let has_emails = |column: &usize| 2 * body.iter().filter(|row| is_email(cell(row, *column))).count() > body.len();
    (0..titles.len().min(100)).filter(|column| !is_email(&titles[*column])).find(has_emails)
}
