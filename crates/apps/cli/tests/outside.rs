//! The command line in a folder outside of the source code, with the files that other tools and people make.

use std::{
    fs,
    io::{BufRead, BufReader, Cursor, Read, Write},
    net::TcpStream,
    process::{Command, Stdio},
};

use quorum_sim::link::pack;
use serde_json::{Value, json};
use zip::{ZipArchive, ZipWriter, write::SimpleFileOptions};

use crate::{Folder, QUORUM, assert_says, ours};

fn utf16(text: &str) -> Vec<u8> {
    format!("\u{feff}{}", text.replace('\n', "\r\n")).encode_utf16().flat_map(u16::to_le_bytes).collect()
}

fn zip<'a>(files: impl IntoIterator<Item = (&'a str, Vec<u8>)>) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        zip.start_file(name, SimpleFileOptions::default()).expect(name);
        zip.write_all(&content).expect(name);
    }
    zip.finish().expect("it's in memory").into_inner()
}

pub fn hand_in(name: &str, student: &str, solves: bool) -> String {
    let mut work: Value = ours("tests/fuzz/seeds/hand-ins/solved.json").parse().expect("JSON");
    (work["name"], work["student"]) = (name.into(), student.into());
    if !solves {
        work["steps"] = json!({});
    }
    work.to_string()
}

fn link(json: &str) -> String {
    format!("https://example.org/lab/#/grade/{}", pack(json))
}

fn wrapped(link: &str, gap: &str) -> String {
    link.as_bytes().chunks(28).map(String::from_utf8_lossy).collect::<Vec<_>>().join(gap)
}

#[test]
fn a_packed_history_is_read_and_every_key_is_decided() {
    let folder = Folder::new();
    let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    packed.write_all(ours("tests/histories/one-key-fails.edn").as_bytes()).expect("it's in memory");
    let packed = packed.finish().expect("it's in memory");
    folder.write("history.edn.gz", &packed);
    let printed = folder.run("linearizable history.edn.gz", 1);
    assert!(printed.contains("a: in this order") && !printed.contains("undecided"), "{printed}");
    folder.write("cut.edn.gz", &packed[..packed.len() / 2]);
    assert!(folder.run("linearizable cut.edn.gz", 2).contains("npack"));
}

#[test]
fn a_counter_reads_nil_until_something_is_added() {
    let folder = Folder::new();
    let operation = |f, value| {
        format!(
            "{{:process 0 :type :invoke :f :{f} :value {value}}}\n{{:process 0 :type :ok :f :{f} :value {value}}}\n"
        )
    };
    let [read, add] = [operation("read", "nil"), operation("add", "2")];
    for (history, code) in [([&*read, &add].concat(), 0), ([&*add, &read].concat(), 1)] {
        folder.write("history.edn", history);
        folder.run("linearizable history.edn", code);
    }
    folder.write("history.edn", add + &read.replace(":ok :f :read :value nil", ":ok :f :read :value 1.5"));
    assert!(folder.run("linearizable history.edn", 2).contains("line 4"));
}

#[test]
fn the_check_reports_text_that_students_would_not_get() {
    let folder = site_folder();
    let text = folder.read("my-lesson/en.md");
    let answer = text.lines().find(|line| line.starts_with("- (")).expect("an answer");
    let hint = text.lines().find(|line| line.ends_with("# Hint")).expect("a hint");
    for (old, new, expected) in [
        (answer, format!("{answer}\n- Another answer"), "has no ID"),
        (hint, format!("![A cluster](cluster.png)\n\n{hint}"), "can’t show images"),
        (hint, format!("| a | b |\n|---|---|\n| 1 | 2 |\n\n{hint}"), "can’t show tables"),
        (hint, format!("<details>More</details>\n\n{hint}"), "<details>"),
        (hint, format!("It needs 2*f+1 of 3*f+1.\n\n{hint}"), "stars would disappear"),
    ] {
        folder.write("my-lesson/en.md", text.replacen(old, &new, 1));
        let printed = folder.run("lesson check my-lesson", 1);
        assert!(printed.contains(expected), "{new}: {printed}");
    }
    // Windows-1252, a heading without its space, and a comment.
    let edited = text.replace(|c: char| !c.is_ascii(), "'").replace("# Hint", "#Hint") + "\n<!-- secret -->\nCaf";
    folder.write("my-lesson/en.md", [edited.as_bytes(), b"\xe9.\n"].concat());
    fs::rename(folder.path("my-lesson"), folder.path("week5")).expect("renamed");
    folder.run("lesson check week5", 0);
    folder.run("site out --site built --lessons week5 --class", 0);
    let published = folder.read("out/lessons/my-lesson/en.md");
    assert!(published.ends_with("Café.\n") && !published.contains("secret"), "{published}");
    fs::rename(folder.path("week5/en.md"), folder.path("week5/en.md.txt")).expect("renamed");
    assert!(folder.run("lesson check week5", 1).contains("there’s a file called “en.md.txt”"));
}

#[test]
fn grades_have_titles_where_the_editor_has_made_up_ids() {
    let folder = Folder::new();
    let rename = |text: String| text.replace("my-lesson", "lesson-0084bba3");
    folder.write("my-lesson/lesson.json", rename(folder.read("my-lesson/lesson.json")));
    folder.write("class/a.json", rename(hand_in("Jürgen Müller", "7", true)));
    folder.write("roster.csv", b"Name;Matr.-Nr.\r\nM\xfcller, J\xfcrgen;7\r\n");
    folder.run("lesson grade class --lesson my-lesson --roster roster.csv", 0);
    let (import, text) = (folder.read("grades/import.csv"), folder.read("my-lesson/en.md"));
    let title = text.lines().next().expect("a title").trim_start_matches("# ");
    assert!(import.contains(title) && import.contains("Müller, Jürgen") && !import.contains("0084"), "{import}");
}

#[test]
fn a_lesson_that_was_only_shared_as_a_link_is_graded() {
    let folder = Folder::new();
    let link =
        format!("https://example.org/#/open/{}?embed", pack(&folder.run("lesson pack my-lesson --for-students", 0)));
    folder.write("class/a.json", hand_in("Ada", "7", true));
    let with_files = folder.run("lesson grade class --lesson my-lesson --out a", 0);
    assert!(with_files.contains("Ada, 1 of"), "{with_files}");
    folder.run(&format!("lesson grade class --lesson {link} --out b"), 0);
    assert_eq!(folder.read("a/grades.csv"), folder.read("b/grades.csv"));
    folder.run(&format!("lesson grade class --lesson {}", &link[..99]), 2);
}

#[test]
fn histories_have_the_same_verdict_in_every_encoding() {
    let folder = Folder::new();
    for (file, code, expected) in [
        ("stale-read.edn", 1, "once this operation returns:\n  events[5]  1  read → \"1\"  (5 to 6)"),
        ("timeout-took-effect.edn", 0, "events[0]  0  write \"3\"  (0, never returned)"),
        ("two-holders-events.json", 1, "returns:\n  events[2]  1  acquire"),
        ("cas-from-nothing.json", 0, "write \"v1\" if it is nothing → yes"),
        ("two-faults.json", 1, "no valid order is left once this operation returns:\n  operations[1]"),
    ] {
        let text = ours(&format!("tests/histories/{file}"));
        for bytes in [text.clone().into(), format!("\u{feff}{text}").into(), utf16(&text)] {
            folder.write(file, bytes);
            let printed = folder.run(&format!("linearizable {file}"), code);
            assert!(printed.contains(expected), "{file}: {printed}");
        }
    }
    assert!(folder.run("consistency stale-read.edn --require sequential", 0).contains("can't explain events[5]"));
    let result: Value = folder.run("linearizable stale-read.edn --json", 1).parse().expect("JSON");
    assert_eq!(result["parts"][0]["breaks"], 5);
}

#[test]
fn a_lesson_as_people_type_it_is_the_clean_lesson() {
    let folder = Folder::new();
    let (json, text) = (folder.read("my-lesson/lesson.json"), folder.read("my-lesson/en.md"));
    let typed = json
        .replace("\"seed\": \"4\"", "\"seed\": 4, /* n1 wins */")
        .replace("\"servers\": 3", "\"servers\": 3.0 // odd\n");
    assert!(typed.contains("n1 wins") && typed.contains("odd"), "{json}");
    folder.write("my-lesson/lesson.json", utf16(&typed));
    folder.write("my-lesson/en.md", utf16(&text.replace("# ", "#\u{a0}")));
    assert!(folder.run("lesson check my-lesson", 0).contains("0 problems"));
    assert!(!folder.run("lesson pack my-lesson --for-students", 0).contains("restart n2"));
    folder.write("my-lesson/en.md", b"\xef\xbb\xbf# Title\n\ncaf\xe9");
    assert!(folder.run("lesson check my-lesson", 2).contains("en.md: Line 3 has a damaged character"));
}

#[test]
fn a_lessons_lines_can_end_in_any_way() {
    let folder = Folder::new();
    let packed = folder.run("lesson pack my-lesson", 0);
    let (json, text) = (format!("// Week 5\n{}", folder.read("my-lesson/lesson.json")), folder.read("my-lesson/en.md"));
    for ending in ["\r", "\r\n", "\r\r\n"] {
        folder.write("my-lesson/lesson.json", json.replace('\n', ending));
        folder.write("my-lesson/en.md", text.replace('\n', ending));
        assert_eq!(folder.run("lesson pack my-lesson", 0), packed, "{ending:?}");
    }
    folder.write("de.ftl", "play = Start\rpause = Pause\r");
    assert!(folder.run("words de.ftl", 1).contains("CR alone"));
}

#[test]
fn a_value_in_a_condition_needs_no_quotes() {
    let folder = Folder::new();
    let lesson = crate::quorum("lessons", ["lesson", "pack", "stale-reads"], 0);
    assert!(lesson.contains("\"value\": \"9\""));
    folder.write("typed.json", lesson.replace("\"value\": \"9\"", "\"value\": 9"));
    folder.run("lesson check typed.json", 0);
}

#[test]
fn a_wrapped_link_replays() {
    let folder = Folder::new();
    folder.run("record raft --until 1s", 0);
    let link = folder.run("link run.json", 0);
    folder.write("mail.txt", utf16(&wrapped(link.trim(), "\n> ")));
    assert_eq!(folder.run("replay mail.txt", 0), folder.run("replay run.json", 0));
}

#[test]
fn moodles_zip_gives_one_row_per_student() {
    let folder = Folder::new();
    let solved = |name: &str| hand_in(name, &format!("{name}@example.org"), true);
    let corrected = format!(
        "{}\nSorry, use this one:\n{}\nThanks",
        (link(&hand_in("Bob", "", false)) + " and ").repeat(12),
        wrapped(&link(&solved("Bob")), "\n> ")
    );
    let files = [
        ("Ada_1_assignsubmission_file/first.json", hand_in("Ada", "", false).into()),
        ("Ada_1_assignsubmission_file/second.json", utf16(&solved("Ada"))),
        ("Ada_1_assignsubmission_file/.DS_Store", vec![0]),
        ("__MACOSX/Ada_1_assignsubmission_file/._first.json", vec![0]),
        ("Bob_2_assignsubmission_onlinetext/onlinetext.html", utf16(&corrected)),
        (
            "Cy_3_assignsubmission_file/work.zip",
            zip([("../../work.json", solved("Cy").into()), ("Thumbs.db", vec![0])]),
        ),
        ("Di_4_assignsubmission_file/copied.json", solved("Cy").into()),
        ("Ed_5_assignsubmission_file/report.pdf", b"%PDF-1.7".into()),
        ("Flo_6_assignsubmission_file/lock.js", b"export default class {}".into()),
        ("Gus_7_assignsubmission_file/a.json", folder.run("lesson pack my-lesson --for-students", 0).into()),
        ("Hal_8_assignsubmission_file/bomb.json", vec![b' '; 3 << 20]),
    ];
    folder.write("moodle.zip", zip(files));
    let printed = folder.run("lesson grade moodle.zip --lesson my-lesson", 0);
    let results: Vec<_> = printed
        .lines()
        .filter(|line| !line.starts_with(' '))
        .filter_map(|line| line.split_once("submission_")?.1.split_once(": "))
        .collect();
    let (graded, others) = results.split_at(4);
    assert_eq!(
        graded,
        [
            ("file/second.json", "Ada, 1 of 1"),
            ("onlinetext/onlinetext.html (2)", "Bob, 1 of 1"),
            ("file/work.zip/work.json", "Cy, 1 of 1"),
            ("file/copied.json", "not graded"),
        ]
    );
    assert_eq!(others.len(), 4, "{printed}");
    assert_says(&printed, &["The others: Ada_1", "“Cy”, but it was uploaded by Di"]);
    assert_says(&printed, &["a PDF file", "JavaScript code", "copy of a lesson", "larger than 1 MB"]);
    assert!(folder.read("grades/grades.csv").contains(r#""solved","Ada@example.org""#));
    assert_eq!(folder.read("grades/import.csv").lines().count(), 4);
}

#[test]
fn canvas_gets_back_its_own_ids() {
    let folder = Folder::new();
    let files = [
        ("lovelaceada_LATE_1815_77_my-lesson.json", hand_in("=Ada", "s1", true).into()),
        ("smithbob_42_text.html", format!("<a href=\"{0}\">{0}</a>", link(&hand_in("Bob", "", false))).into()),
    ];
    folder.write("downloads/submissions.zip", zip(files));
    assert!(!folder.run("lesson grade downloads --lesson my-lesson", 0).contains("The others"));
    assert_eq!(
        folder.read("grades/import.csv").replace('"', ""),
        "Student,ID,SIS User ID,SIS Login ID,Section,my-lesson\r\n'=Ada,1815,s1,s1,,1\r\nBob,42,,,,0\r\n"
    );
}

#[test]
fn a_zip_beyond_the_limits_is_refused() {
    let folder = Folder::new();
    let nested = (0..3).fold(hand_in("Ada", "", true).into_bytes(), |inner, _| zip([("a.zip", inner)]));
    for (content, expected) in [(nested, "inside three others"), (b"PK\x03\x04 cut".into(), "is damaged")] {
        folder.write("class.zip", content);
        assert!(folder.run("lesson grade class.zip", 2).contains(expected));
    }
    let mut many = ZipWriter::new(Cursor::new(Vec::new()));
    (0..50_001).for_each(|nth| many.add_directory(nth.to_string(), SimpleFileOptions::default()).expect("a name"));
    folder.write("class.zip", many.finish().expect("it's in memory").into_inner());
    assert!(folder.run("lesson grade class.zip", 2).contains("more than 50,000 files"));
}

#[test]
fn the_editors_code_counts_and_equal_code_is_noted() {
    let folder = Folder::new();
    let (right, wrong) = (ours("lessons/lab-lock/solution.js"), ours("lessons/lab-lock/starter.js"));
    for (name, work) in [
        ("Ada", json!({ "code": wrong, "later-code": right, "solution": true })),
        ("Bob", json!({ "code": right.replace("  ", "\t"), "later-code": wrong })),
    ] {
        let json = json!({ "hand-in": 1, "lesson": "lab-lock", "name": name, "steps": { "lock": work } });
        folder.write(&format!("class/{name}.json"), json.to_string());
    }
    let printed = folder.run("lesson grade class", 0);
    let times = ["1 of 1", "2 students have handed in this same code", "looked at the solution"]
        .map(|it| printed.matches(it).count());
    assert_eq!(times, [2, 2, 1], "{printed}");
}

#[test]
#[cfg(all(target_os = "linux", target_arch = "x86_64"))]
fn the_autograder_refuses_a_classmates_file() {
    let folder = Folder::new();
    // Compressing the real program would take long in a test build.
    folder.write("program", &fs::read(QUORUM).expect("the program")[..4096]);
    assert!(folder.run("lesson autograder my-lesson --program my-lesson/en.md", 2).contains("isn’t built for that"));
    assert!(folder.run("lesson autograder my-lesson --program program", 0).contains("points to 1."));
    let mut zip = ZipArchive::new(fs::File::open(folder.path("autograder.zip")).expect("a zip")).expect("a zip");
    zip.extract(folder.path("autograder/source")).expect("unpacked");
    fs::remove_file(folder.path("autograder/source/quorum")).expect("it's in the zip");
    std::os::unix::fs::symlink(QUORUM, folder.path("autograder/source/quorum")).expect("a link");
    fs::rename(folder.path("autograder/source/run_autograder"), folder.path("autograder/run_autograder"))
        .expect("moved");
    let script =
        |name| assert!(Command::new("bash").arg(folder.path(name)).output().expect("it starts").status.success());
    script("autograder/source/setup.sh");
    fs::rename(folder.path("autograder/source/setup.sh"), folder.path("autograder/setup.sh")).expect("moved");
    script("autograder/setup.sh");
    folder.write("autograder/submission/work.json", hand_in("Ada Lovelace", "", true));
    folder.write("autograder/submission/z.pdf", "%PDF");
    for (uploader, score, output) in [("Lovélace, Ada", 1, "Ada Lovelace"), ("Bob Smith", 0, "uploaded by Bob Smith")]
    {
        let metadata = json!({ "users": [{ "name": uploader, "id": 1 }] });
        folder.write("autograder/submission_metadata.json", metadata.to_string());
        script("autograder/run_autograder");
        let results: Value = folder.read("autograder/results/results.json").parse().expect("JSON");
        assert!(results["score"] == score && results["output"].to_string().contains(output), "{results}");
    }
}

/// The browser tests open a real site.
pub fn site_folder() -> Folder {
    let folder = Folder::new();
    folder.write("built/index.html", "the start page");
    folder.write("built/404.html", "no such page");
    folder.write(
        "built/service-worker.js",
        r#"const { programs, files, languages } = {"files":["","lessons/lab-lock/solution.js"]};"#,
    );
    folder.write("built/lessons/index.json", r#"{"units": [{"id": "labs", "lessons": ["lab-lock"]}]}"#);
    for file in ["lesson.json", "solution.js", "starter.js"] {
        for end in ["", ".gz"] {
            folder.write(&format!("built/lessons/lab-lock/{file}{end}"), ours(&format!("lessons/lab-lock/{file}")));
        }
    }
    folder
}

#[test]
fn a_class_site_has_no_solution_left() {
    let folder = site_folder();
    folder.write("my-lesson/key.md", "restart n2");
    assert!(folder.run("site out", 2).contains("Run `cargo xtask build`"));
    assert!(folder.run("site my-lesson --site built", 2).contains("already has files"));
    folder.run("site out --site built --lessons .", 0);
    assert!(!folder.read("out/lessons/my-lesson/lesson.json").contains("restart n2"));
    assert!(folder.path("out/lessons/lab-lock/solution.js").exists());
    folder.run("site out --site built --lessons my-lesson --class", 0);
    let files = |lesson: &str| fs::read_dir(folder.path(lesson)).expect(lesson).count();
    assert_eq!([files("out/lessons/lab-lock"), files("out/lessons/my-lesson")], [2, 2]);
    assert!(!folder.read("out/lessons/my-lesson/lesson.json").contains("restart n2"));
    assert!(folder.read("out/lessons/index.json").contains("my-lesson"));
    let offline = folder.read("out/service-worker.js");
    assert!(offline.contains("my-lesson/en.md") && !offline.contains("solution.js"), "{offline}");
}

#[test]
fn a_long_course_fits_next_to_the_sites_lessons_or_is_refused() {
    let folder = site_folder();
    let lesson = folder.run("lesson pack my-lesson --for-students", 0);
    for week in (0..100).map(|nth| format!("week-{nth}")) {
        folder.write(&format!("course/{week}.json"), lesson.replace("my-lesson", &week));
    }
    let ours = ours("lessons/index.json");
    folder.write("built/lessons/index.json", &ours);
    folder.run("site out --site built --lessons course", 0);
    let count = |index: &str| quorum_lesson::Curriculum::parse(index).expect("the page reads it").lessons().count();
    assert_eq!(count(&folder.read("out/lessons/index.json")), count(&ours) + 100);

    let most = Vec::from_iter((0..1_000).map(|nth| format!("lesson-{nth}")));
    for (lessons, flag, why) in [(most, " --lessons my-lesson", "1,001 lessons"), (Vec::new(), "", "has no lessons")] {
        folder.write("built/lessons/index.json", json!({ "units": [{ "id": "u", "lessons": lessons }] }).to_string());
        for command in ["site refused", "serve --port 0"] {
            assert_says(&folder.run(&format!("{command} --site built{flag}"), 2), &["start page", why]);
        }
    }
    assert!(!folder.path("refused").exists());
}

#[test]
fn earlier_editions_are_published_as_one_file_and_give_nothing_away() {
    let folder = site_folder();
    let mut lesson: Value = folder.read("my-lesson/lesson.json").parse().expect("JSON");
    let id = |step: &Value| step.as_object().and_then(|step| step.values().next()).expect("a step")["id"].clone();
    let steps = Value::from_iter(lesson["steps"].as_array().expect("steps").iter().map(id));
    // The first edition is a folder, and the second one is packed.
    folder.write("my-lesson/en.md", folder.read("my-lesson/en.md") + "\n<!-- the answer key -->\n");
    for file in ["lesson.json", "en.md"] {
        folder.write(&format!("editions/1/my-lesson/{file}"), folder.read(&format!("my-lesson/{file}")));
    }
    lesson["earlier-editions"] = json!([steps]);
    folder.write("my-lesson/lesson.json", lesson.to_string());
    folder.write("editions/2/my-lesson.json", folder.run("lesson pack my-lesson", 0));
    lesson["earlier-editions"] = json!([steps, steps]);
    folder.write("my-lesson/lesson.json", lesson.to_string());

    for (flag, has_solutions) in [(" --with-solutions", true), ("", false), (" --class", false)] {
        folder.run(&format!("site out --site built --lessons my-lesson{flag}"), 0);
        for edition in [1, 2] {
            let file = folder.read(&format!("out/lessons/editions/{edition}/my-lesson.json"));
            assert!(quorum_lesson::Bundle::new(file.clone()).texts["en"].starts_with("# "));
            assert_eq!(
                ["restart n2", "answer key"].map(|secret| file.contains(secret)),
                [has_solutions; 2],
                "{edition}{flag}"
            );
            let for_grader = quorum_lesson::grader_copy(&file);
            assert!(for_grader.contains("steps") && !for_grader.contains("answer key"));
        }
    }
}

#[test]
fn an_instructors_version_of_a_lesson_that_left_the_map_is_on_the_map() {
    let folder = site_folder();
    let index =
        r#"{"units": [{"id": "labs", "lessons": ["lab-lock", "my-lesson"]}], "replaced": {"my-lesson": "lab-lock"}}"#;
    folder.write("built/lessons/index.json", index);
    folder.run("site out --site built --lessons my-lesson", 0);
    assert!(folder.read("out/lessons/index.json").contains(r#""replaced":{}"#));
}

#[test]
fn a_replaced_lesson_does_not_start_with_the_first_screen_of_the_original() {
    const PAGE: &str = "<body>\n<template data-first-screen=\"all\">cards</template>\n<div>text</div>";
    let folder = site_folder();
    folder.write("built/lessons/my-lesson/lesson.json", "{}");
    for lesson in ["my-lesson", "lab-lock"] {
        folder.write(&format!("built/lessons/{lesson}/index.html"), PAGE);
    }
    folder.run("site out --site built --lessons my-lesson", 0);
    assert_eq!(folder.read("out/lessons/my-lesson/index.html"), "<body>\n\n<div>text</div>");
    assert_eq!(folder.read("out/lessons/lab-lock/index.html"), PAGE);
}

#[test]
fn a_site_has_each_game_compiled_from_the_copy_that_it_publishes() {
    let folder = site_folder();
    folder.run("lesson new game", 0);
    folder.write("built/lessons/my-lesson/lesson.json", "{}");
    folder.write("built/lessons/my-lesson/en.bin", "the game that this lesson with a clock replaces");
    for (flag, is_for_students) in [(" --with-solutions", false), ("", true)] {
        folder.run(&format!("site out --site built --lessons .{flag}"), 0);
        let bytes = fs::read(folder.path("out/lessons/game/en.bin")).expect("it's compiled");
        let game = quorum_lesson::CompiledGame::read(&bytes).expect("the page can read it");
        assert_eq!(
            (game.json, game.lesson.student_copy),
            (folder.read("out/lessons/game/lesson.json"), is_for_students)
        );
        assert!(!folder.path("out/lessons/my-lesson/en.bin").exists());
    }
}

#[test]
fn a_reload_shows_a_changed_lesson() {
    let folder = site_folder();
    let args = "serve --port 0 --site built --lessons my-lesson".split(' ');
    let mut server =
        Command::new(QUORUM).current_dir(&folder.0).args(args).stdout(Stdio::piped()).spawn().expect("it starts");
    let line = BufReader::new(server.stdout.take().expect("it's piped")).lines().next().expect("a line").expect("text");
    let get = |path: &str| {
        let (mut stream, mut answer) = (TcpStream::connect(line.split('/').nth(2)?).ok()?, String::new());
        write!(stream, "GET {path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")
            .and_then(|()| stream.read_to_string(&mut answer))
            .ok()?;
        Some(answer.split_once("\r\n\r\n")?.1.lines().next()?.to_owned())
    };
    let text = folder.read("my-lesson/en.md");
    folder.write("my-lesson/en.md", format!("# Changed\n{}", text.split_once('\n').expect("a title").1));
    let answers = ["/", "/lessons/my-lesson/en.md", "/../my-lesson/en.md"].map(|path| get(path).unwrap_or_default());
    server.kill().and_then(|()| server.wait()).expect("it ends");
    assert_eq!(answers, ["the start page", "# Changed", "no such page"]);
}

#[test]
fn a_history_of_transactions_is_judged_on_both_levels() {
    let folder = Folder::new();
    let event = |process: u8, kind: &str, value: &str| {
        format!("{{:process {process}, :type :{kind}, :f :txn, :value {value}}}\n")
    };
    let (ada, bob, stale) = ("[[:r :x nil] [:w :y 1]]", "[[:r :y nil] [:w :x 2]]", "[[:r :y nil]]");
    let skew = [event(0, "invoke", ada), event(1, "invoke", bob), event(0, "ok", ada), event(1, "ok", bob)];
    folder.write("skew.edn", skew.concat());
    let verdicts: Value = folder.run("serializable skew.edn --json", 1).parse().expect("JSON");
    assert_eq!(
        [&verdicts[0]["verdict"], &verdicts[1]["verdict"], &verdicts[1]["edges"][0]["dependency"]],
        ["no", "no", "rw"]
    );

    let events = [event(0, "invoke", ada), event(0, "ok", ada), event(1, "invoke", stale), event(1, "ok", stale)];
    folder.write("stale.edn", utf16(&events.concat()));
    assert!(folder.run("serializable stale.edn", 0).contains("yes"));
    assert!(folder.run("serializable stale.edn --strict", 1).contains("no. "));
    folder.write("broken.edn", event(0, "invoke", "[[:erase :x]]"));
    assert!(folder.run("serializable broken.edn", 2).contains("broken.edn"));
}

/// Removes the variations of `choose-two` from a problem set, and returns them.
fn take_second_puzzles(set: &mut Value) -> Vec<Value> {
    serde_json::from_value(set["steps"][2]["break"]["variations"].take()).expect("it has some")
}

#[test]
fn a_generated_problem_set_is_the_released_one_without_its_guessable_tasks() {
    let folder = Folder::new();
    folder.run("lesson new set", 0);
    let mut on_site: Value = ours("lessons/editions/2/problems-remote-calls.json").parse().expect("JSON");
    let mut empty = on_site.clone();
    empty["steps"] = json!([]);
    folder.write("set/lesson.json", empty.to_string());
    assert!(folder.run("lesson problems set --runs 0", 2).contains("no short attack"));
    folder.run("lesson problems set", 0);
    let mut written = folder.json("set/lesson.json");
    let generated = take_second_puzzles(&mut written);
    let released = take_second_puzzles(&mut on_site);
    assert_eq!(written, on_site);
    // Pressing every button in turn wins the other 15.
    let kept = Vec::from_iter((0..released.len()).filter(|index| generated.contains(&released[*index])));
    assert_eq!(kept, [1, 2, 3, 4, 5, 7, 8, 13, 16, 17, 18, 20, 21, 24]);
    assert_eq!(generated.len(), 17);

    folder.run("lesson problems set --runs 200 --turns", 0);
    let turn = &folder.json("set/lesson.json")["steps"][0]["turn"];
    assert!(turn["graded"] == true && turn["variations"].as_array().is_some_and(|all| all.len() > 9), "{turn}");
}

#[test]
fn swapping_servers_makes_the_byzantine_set_from_its_first_tasks() {
    let folder = Folder::new();
    let on_site: Value = ours("lessons/editions/2/problems-byzantine.json").parse().expect("JSON");
    let mut first = on_site.clone();
    for (index, (kind, count)) in [("predict", 4), ("break", 1), ("break", 3), ("quiz", 1)].into_iter().enumerate() {
        first["steps"][index][kind]["variations"].as_array_mut().expect("it has some").truncate(count);
    }
    folder.write("set/lesson.json", first.to_string());
    assert!(folder.run("lesson problems set --swap n2,n2", 2).contains("different nodes"));
    assert!(folder.run("lesson problems set --swap n2,n7", 2).contains("names n7"));
    for round in ["the first run", "a second run"] {
        folder.run("lesson problems set --swap n2,n3,n4,n5", 0);
        assert!(folder.json("set/lesson.json") == on_site, "{round} writes other tasks");
    }
}
