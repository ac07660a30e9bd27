//! Reads a course's students from a CSV file: a gradebook from Canvas or Moodle, or any list with names and IDs.

mod columns;

use std::collections::BTreeMap;

use quorum_gradebook::{Assignment, Roster, RosterMember};
use quorum_kernel::{Text, text};
use quorum_lesson::clean_name;

use columns::{Columns, Row, cell, missing_titles};
use quorum_encoding::{decode, has_unknown_encoding};

/// The maximum size of a roster, in bytes.
pub const ROSTER_BYTES_MAX: usize = 16 << 20;
/// The most rows in a roster.
const ROWS_MAX: usize = 50_000;
/// The most cells in a roster.
const CELLS_MAX: usize = 4_000_000;
/// The most rows above and including the titles.
const HEADER_ROWS_MAX: usize = 10;
/// How many rows are tried with each delimiter.
const START_ROWS: usize = 40;
/// The longest cell that is kept, in characters. Canvas's titles have up to 255, plus their number.
const CELL_MAX: usize = 300;

/// Reads a roster with commas, semicolons, tabs or colons.
///
/// # Errors
/// Returns what is wrong with the file, and how to fix it.
pub fn read(bytes: &[u8]) -> Result<Roster, Text> {
    if bytes.len() > ROSTER_BYTES_MAX {
        return Err(too_large());
    } else if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"\xd0\xcf\x11\xe0") {
        return Err(text!("roster-spreadsheet"));
    }
    let text = decode(bytes)?;
    // Names have commas, and times have colons. So the right delimiter is the one that gives known titles.
    let start = |delimiter: u8| -> Vec<Row> {
        let filled = records(&text, delimiter).filter(|record| record.iter().any(|cell| !cell.trim().is_empty()));
        filled.take(START_ROWS).map(|record| record.iter().map(clean).collect()).collect()
    };
    let width = |rows: &[Row]| {
        rows.iter().take(HEADER_ROWS_MAX).map(|row| row.iter().filter(|it| !it.is_empty()).count()).max()
    };
    let fit = |delimiter: &u8| {
        let start = start(*delimiter);
        let width = width(&start).filter(|width| *width > 1);
        (Columns::find(&start, HEADER_ROWS_MAX).is_some(), width.is_some() && *delimiter != b':', width)
    };
    let rows = rows(&text, b":\t;,".iter().copied().max_by_key(fit).unwrap_or(b','))?;
    let (header, columns) =
        Columns::find(&rows, HEADER_ROWS_MAX).ok_or_else(|| missing_titles(&rows, HEADER_ROWS_MAX))?;
    let (titles, body) = (&rows[header], &rows[header + 1..]);
    let members = members(&columns, titles, body);
    if members.is_empty() {
        return Err(text!("roster-empty"));
    }
    let has_canvas_numbers = columns.is_canvas && !columns.ids.contains(&columns.key);
    let key_title = (!has_canvas_numbers).then(|| titles[columns.key].clone());
    let assignments = if columns.is_canvas { assignments(titles, body) } else { Vec::new() };
    Ok(Roster { key_title, members, assignments, is_encoding_guessed: has_unknown_encoding(bytes) })
}

fn too_large() -> Text {
    text!("roster-too-large", mb = ROSTER_BYTES_MAX >> 20, rows = ROWS_MAX)
}

fn records(text: &str, delimiter: u8) -> impl Iterator<Item = csv::StringRecord> {
    let mut builder = csv::ReaderBuilder::new();
    // Reading valid text from memory can't fail.
    builder.has_headers(false).flexible(true).delimiter(delimiter).from_reader(text.as_bytes()).into_records().flatten()
}

/// The rows that aren't empty.
fn rows(text: &str, delimiter: u8) -> Result<Vec<Row>, Text> {
    let (mut rows, mut cells) = (Vec::new(), 0);
    for record in records(text, delimiter).filter(|record| record.iter().any(|cell| !cell.trim().is_empty())) {
        cells += record.len();
        if rows.len() == ROWS_MAX || cells > CELLS_MAX {
            return Err(too_large());
        }
        // The parser reads everything after a quotation mark that's never closed as one cell.
        let is_open = |cell: &str| cell.split(['\n', '\r']).skip(1).any(|line| line.contains(char::from(delimiter)));
        if record.iter().next_back().is_some_and(|last| is_open(last) && text.ends_with(last)) {
            return Err(text!("roster-open-quote", line = record.position().map_or(0, |at| at.line() as usize)));
        }
        rows.push(record.iter().map(clean).collect());
    }
    Ok(rows)
}

/// A cell without what keeps a spreadsheet from changing it: `="007"` or `'=Ada`.
fn clean(cell: &str) -> String {
    let cell = cell.trim();
    let cell =
        cell.strip_prefix("=\"").and_then(|cell| cell.strip_suffix('"')).or(cell.strip_prefix('\'')).unwrap_or(cell);
    cell.chars().filter(|c| !c.is_control()).take(CELL_MAX).collect()
}

fn members(columns: &Columns, titles: &Row, body: &[Row]) -> Vec<RosterMember> {
    let (mut members, mut places) = (Vec::<RosterMember>::new(), BTreeMap::<String, usize>::new());
    for row in body.iter().filter(|row| *row != titles) {
        let name = clean_name(&columns.names.iter().map(|column| cell(row, *column)).collect::<Vec<_>>().join(" "));
        let ids = columns.ids.iter().map(|column| cell(row, *column)).filter(|id| !id.is_empty()).map(str::to_owned);
        let (key, ids) = (cell(row, columns.key), ids.collect::<Vec<_>>());
        // A script that reads Canvas's empty cells turns its numbers into `104.0`.
        let key = key.strip_suffix(".0").filter(|_| columns.is_canvas).unwrap_or(key);
        // The login of Canvas's test student is a hash in every language.
        let is_test = ["Student, Test", "Test Student"].contains(&&*name)
            || matches!(&ids[..], [login] if login.len() == 40 && login.bytes().all(|byte| byte.is_ascii_hexdigit()));
        let is_student = !is_test && (!key.is_empty() || columns.ids.contains(&columns.key) && !ids.is_empty());
        if !name.contains(char::is_alphanumeric) || columns.is_canvas && !is_student {
            continue;
        }
        let sis_ids = columns.sis_ids.map(|column| column.map(|it| unless_rounded(cell(row, it))).unwrap_or_default());
        let mut member = RosterMember { name, key: unless_rounded(key), ids, sis_ids };
        let first = *places.entry(key.to_lowercase()).or_insert(members.len());
        if let Some(first) = members.get_mut(first).filter(|_| !member.key.is_empty()) {
            // A student can be listed once per group. Two students with one key can't be told apart.
            if first.name == member.name && first.ids == member.ids {
                continue;
            }
            (first.key, member.key) = Default::default();
        }
        members.push(member);
    }
    members
}

/// A spreadsheet turns a long number into `2.02601E+11`, which identifies nobody.
fn unless_rounded(id: &str) -> String {
    let is_rounded = id.contains("E+") && id.starts_with(|c: char| c.is_ascii_digit());
    if is_rounded { String::new() } else { id.to_owned() }
}

/// Canvas's assignments have their number in the title, and their points in a row above the students.
fn assignments(titles: &Row, body: &[Row]) -> Vec<Assignment> {
    let possible = body.iter().find(|row| row.iter().any(|cell| cell.eq_ignore_ascii_case("Points Possible")));
    let assignment = |(column, title): (usize, &String)| {
        title.strip_suffix(')')?.rsplit_once(" (")?.1.parse::<u64>().ok()?;
        let hundredths = match possible.map_or("", |row| cell(row, column)) {
            "" => 0,
            // A total, such as `Final Score (2026)`, is “read only”.
            points => hundredths(points)?,
        };
        Some(Assignment { title: title.clone(), hundredths })
    };
    titles.iter().enumerate().filter_map(assignment).collect()
}

/// Reads `10`, `7,5` or `1,000.00`. Canvas writes two decimals, so three digits are thousands.
fn hundredths(points: &str) -> Option<u32> {
    let (whole, decimals) = points.rsplit_once(['.', ',']).filter(|(_, rest)| rest.len() < 3).unwrap_or((points, ""));
    let digits = format!("{whole}{decimals:0<2}").replace(|c: char| c.is_whitespace() || ".,'’".contains(c), "");
    digits.parse().ok()
}
