//! Reads rosters as course systems and spreadsheets save them, and matches grades with them.

use quorum_class_import::roster::{ROSTER_BYTES_MAX, read};
use quorum_gradebook::{Gradebook, GradedFile, Import, refuse_classmates_files};
use quorum_lesson::{Grade, Lesson, StepGrade};
use quorum_text::say;

const CANVAS: &str = include_str!("../../../../tests/class/canvas.csv");
const MOODLE: &str = include_str!("../../../../tests/class/moodle.csv");
const LESSON: &str = include_str!("../../../../tests/class/order-twice/lesson.json");

fn members(text: &str) -> Vec<String> {
    read(text.as_bytes()).expect(text).members.iter().map(|member| format!("{}: {}", member.name, member.key)).collect()
}

#[test]
fn canvas_has_rows_and_columns_that_are_neither_students_nor_assignments() {
    assert_eq!(members(CANVAS), ["A, Student: 101", "=D, Student: 104", "E, Student: 105"]);
    assert_eq!(members(&CANVAS.replace("Student, Test", "Teilnehmer, Test")), members(CANVAS));
    assert_eq!(members(&CANVAS.replace(";104;", ";104.0;").replace("SIS Login ID", "sis login id")), members(CANVAS));
    assert_eq!(members("LastName,FirstName,ID,SIS Login ID,Section\nLi,Wei,7,wli,A"), ["Wei Li: 7"]);
    for (points, expected) in [("7,50", 750), ("7.5", 750), ("10", 1000), ("1.000,00", 100_000), ("1,000", 100_000)] {
        let roster = read(CANVAS.replace("7,50", points).as_bytes()).expect(points);
        assert_eq!(roster.assignments.iter().map(|it| it.hundredths).collect::<Vec<_>>(), [500, expected]);
    }
}

#[test]
fn a_table_for_canvas_only_needs_one_of_its_ids() {
    let table = "Student,SIS Login ID,Section,Order twice (71)\n    Points Possible,,,10\n\"Novak, Ada\",ada,A,\n";
    for title in ["SIS Login ID", "SIS User ID"] {
        let table = table.replace("SIS Login ID", title);
        let roster = read(table.as_bytes()).expect(title);
        assert_eq!((roster.key_title.as_deref(), roster.assignments[0].hundredths), (Some(title), 1000));
        assert_eq!(members(&table), ["Novak, Ada: ada"]);
        let (user_ids, remarks) = import(&[["a", "Ada Novak", "ada"]], Some(&table));
        assert_eq!(user_ids, [if title == "SIS User ID" { "ada" } else { "" }], "a login isn't a user ID");
        assert!(!remarks.contains("Moodle"), "{remarks}");
    }
    assert_eq!(members("Student,ID,SIS User ID,SIS Login ID\nAda,,,ada\nBob,,,bob"), ["Ada: ada", "Bob: bob"]);
    assert_eq!(members("Student,ID,SIS User ID\nAda,7,s1"), ["Ada: 7"]);
    assert_eq!(members("Name,SIS Login ID\nAda,ada"), ["Ada: ada"]);
}

#[test]
fn a_roster_is_the_same_however_it_is_saved() {
    let clean = read(MOODLE.as_bytes()).expect("it's valid");
    assert_eq!((clean.members.len(), &*clean.members[3].name), (8, "=Student D"));
    let (_, body) = MOODLE.split_once('\n').expect("it has rows");
    let saved = [";", "\t", ":", " , "].map(|delimiter| match delimiter {
        " , " => MOODLE.replace('"', "").replace(',', delimiter),
        _ => MOODLE.replace(',', delimiter),
    });
    let edited = [
        format!("sep=,\nSystems, fall\n\n{MOODLE},,,\n"),
        format!("{MOODLE}{MOODLE}"),
        format!("```csv\n{MOODLE}```\n"),
        MOODLE.replace('\n', "\r"),
    ];
    for text in saved.iter().chain(&edited) {
        let utf16: Vec<u8> = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
        assert_eq!([read(text.as_bytes()), read(&utf16)], [Ok(clean.clone()), Ok(clean.clone())], "{text}");
    }
    for translated in [
        "Vorname,Nachname,ID-Nummer,a,b,E-Mail-Adresse",
        "名,姓,学号,a,b,电子邮件",
        "Etunimi,Sukunimi,Tunnus,a,b,Posti",
    ] {
        assert_eq!(read(format!("{translated}\n{body}").as_bytes()).expect(translated).members, clean.members);
    }
}

#[test]
fn commas_in_names_do_not_hide_the_delimiter() {
    for delimiter in [";", "\t"] {
        let text = "Name;Student ID\nB, Student;002\nC, Student, Jr.;003".replace(';', delimiter);
        assert_eq!(members(&text), ["B, Student: 002", "C, Student, Jr.: 003"]);
    }
    assert_eq!(members("Nachname;Vorname;Matr.-Nr.\nB;Student;002"), ["Student B: 002"]);
}

#[test]
fn a_key_that_is_shared_or_rounded_is_not_used() {
    assert_eq!(members("Name,Student ID\nA,1\nB,1\nC,2.02601E+11\nD,\nE,007"), ["A: ", "B: ", "C: ", "D: ", "E: 007"]);
}

#[test]
fn another_file_is_refused_with_a_reason() {
    for (bytes, expected) in [
        (b"PK\x03\x04".to_vec(), "Export or save it as CSV"),
        (Vec::new(), "no titles"),
        (b"Ada,Lovelace,a@example.edu\nBob,Li,b@example.edu".to_vec(), "no titles"),
        (b"Name;Kennung\nAda;1".to_vec(), "columns Name and Kennung, but none of them is a known title for an ID"),
        (b"Wer,Student ID\nAda,1".to_vec(), "known title for a name"),
        (b"Name,ID\n".to_vec(), "no students"),
        (b"Name,ID\nAda,1\n\"Bob,2\nCy,3\n".to_vec(), "Line 3 has a quotation mark"),
        (b"\xef\xbb\xbfName,ID\nRen\xe9,1".to_vec(), "Line 2 has a damaged character"),
        ("Name,ID\n".repeat(50_001).into(), "too large"),
        (vec![b','; ROSTER_BYTES_MAX + 1], "too large"),
    ] {
        let why = say(&read(&bytes).expect_err(expected));
        assert!(why.contains(expected), "{expected}: {why}");
    }
}

/// Each file is a path, a name and an ID.
fn graded(files: &[[&str; 3]]) -> Vec<GradedFile> {
    let graded = |[file, name, id]: &[&str; 3]| GradedFile {
        file: (*file).into(),
        grade: Ok(Grade {
            name: (*name).into(),
            student: (*id).into(),
            steps: vec![StepGrade::Solved],
            ..Grade::default()
        }),
    };
    files.iter().map(graded).collect()
}

fn whole_import(files: &[[&str; 3]], roster: Option<&str>) -> Import {
    let (mut files, roster) = (graded(files), roster.map(|it| read(it.as_bytes()).expect(it)));
    refuse_classmates_files(&mut files, roster.as_ref());
    Gradebook { lesson: &Lesson::parse(LESSON).expect("it's valid"), files: &files }.import(roster.as_ref(), None)
}

/// The IDs that are imported, and the remarks.
fn import(files: &[[&str; 3]], roster: Option<&str>) -> (Vec<String>, String) {
    let import = whole_import(files, roster);
    let ids = import.csv.lines().skip(1).filter_map(|row| row.split("\",\"").nth(2)).map(str::to_owned);
    (ids.collect(), import.advice.iter().chain(&import.left_out).map(say).collect())
}

const CLASS: Option<&str> =
    Some("Name,Student ID\nAda Lovelace,01\nWei Li,2\nWei Li,3\nFang Wang,4\nBob Smith,5\nEve Low,=6");

#[test]
fn a_rosters_sis_ids_stay_in_their_columns() {
    const GUIDE: &str = "Student Name,Student ID,SIS User ID,SIS Login ID,Section";
    for (roster, expected) in [
        (format!("{GUIDE}\nNora Quill,88200,4410021,nquill,A"), "88200,4410021,nquill"),
        (format!("{GUIDE}\nNora Quill,4410021,4410021,nquill,A"), ",4410021,"),
        ("Name,Student ID,Email,SIS User ID\nNora Quill,88200,nq@example.edu,4410021".to_owned(), ",4410021,"),
    ] {
        let import = whole_import(&[["a", "Nora Quill", "4410021"]], Some(&roster));
        let csv = import.csv.replace('"', "");
        assert!(csv.contains(&format!("\nNora Quill,{expected},,")), "{roster}: {csv}");
        assert!(import.advice.iter().all(|advice| !say(advice).contains("Moodle")), "{roster}");
    }
}

#[test]
fn the_advice_for_moodle_maps_the_student_and_the_grade() {
    let import = whole_import(&[["a", "Bob Smith", "5"]], CLASS);
    let title = import.csv.lines().next().and_then(|titles| titles.rsplit('"').nth(1)).expect("a title");
    let advice: String = import.advice.iter().map(say).collect();
    for part in ["calls “Student ID”", &format!("Under “Grade item mappings”, map “{title}”")] {
        assert!(advice.contains(part), "{part}: {advice}");
    }
}

#[test]
fn a_guessed_encoding_has_to_agree_with_the_submissions() {
    let check = |roster: &[u8], names: &[&str]| {
        let files = Vec::from_iter(names.iter().map(|name| ["a", *name, "7"]));
        read(roster).expect("it's valid").check_encoding(&graded(&files)).map_err(|why| say(&why))
    };
    let western = b"Name;Matr.-Nr.\r\nM\xfcller, J\xfcrgen;7\r\nAda Lovelace;8\r\n";
    assert_eq!(check(western, &["Jürgen Müller", "Zoe Day"]), Ok(()), "the name is confirmed");
    assert_eq!(check(western, &["Jürgen"]), Ok(()), "a part of the name and the ID confirm it too");
    assert_eq!(check(western, &["Ada Lovelace"]), Ok(()), "no submission needs the name");
    assert_eq!(check("Name,ID\nJürgen Müller,7".as_bytes(), &["Zoe Day"]), Ok(()), "nothing was guessed");

    // Excel's plain CSV on a Mac has Jürgen Müller in an encoding that's never guessed.
    let why = check(b"Name,ID\nJ\x9frgen M\x9fller,7\n", &["Jürgen Müller"]).expect_err("the name is misread");
    assert!(why.contains("nobody called “Jürgen Müller”") && why.contains("CSV UTF-8"), "{why}");
}

#[test]
fn a_roster_without_its_zeros_gets_a_warning() {
    let warns = |typed, listed| {
        import(&[["a", "Ada", typed]], Some(&format!("Name,Student ID\nAda,{listed}"))).1.contains("leading zeros")
    };
    assert_eq!([warns("007", "7"), warns("7", "007"), warns("007", "007")], [true, false, false]);
}

#[test]
fn a_similar_name_does_not_take_the_row_of_the_student_with_the_id() {
    let (ids, remarks) = import(&[["a", "Bob Smith Jones", "9"], ["b", "Bob Smith", "5"]], CLASS);
    assert_eq!(ids, ["5"]);
    assert!(remarks.contains("is clearly “Bob Smith Jones”"), "{remarks}");
    // This can be one student, who has mistyped the ID once.
    assert!(import(&[["a", "Bob Smith", "9"], ["b", "Bob Smith", "5"]], CLASS).0.len() < 2);
}

#[test]
fn files_without_an_uploader_go_by_the_id_and_the_name() {
    let files = [
        ["a", "Ada", "1"],
        ["b", "Li Wei", "3"],
        ["c", "王芳", "4"],
        ["d", "smith, bob", ""],
        ["e", "Zoe Day", "2"],
        ["f", "Yan Roe", "9"],
        ["g", "Eve Low", ""],
    ];
    let (ids, remarks) = import(&files, CLASS);
    assert_eq!(ids, ["01", "3", "4", "5"]);
    for part in ["“2” belongs to Wei Li", "is clearly “Yan Roe”", "only Eve Low has"] {
        assert!(remarks.contains(part), "{part}: {remarks}");
    }
    assert!(import(&files, None).1.contains("There’s no ID for smith, bob and Eve Low."));
}

#[test]
fn an_id_decides_between_namesakes_but_does_not_make_a_classmates_file_count() {
    let files = [
        ["Wei Li_7_assignsubmission_file/a", "Wei Li", "3"],
        ["Wei Li_8_assignsubmission_file/a", "Wei Li", ""],
        ["Fang Wang_9_assignsubmission_file/a", "王芳", "4"],
        ["Bob Smith_6_assignsubmission_file/a", "Ada Lovelace", "5"],
    ];
    assert_eq!(import(&files, CLASS).0, ["3", "4"]);
}

#[test]
fn anonymous_uploads_keep_their_points() {
    let files = [
        ["Participant_7_assignsubmission_file/a", "Ada Lovelace", ""],
        ["Participant_8_assignsubmission_file/a", "Bob Smith", "5"],
    ];
    let (ids, remarks) = import(&files, CLASS);
    assert!(ids == ["01", "5"] && remarks.contains("anonymous grading"), "{ids:?}: {remarks}");
    assert!(import(&files[..1], CLASS).0.is_empty());
}
