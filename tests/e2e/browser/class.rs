//! An instructor writes, checks and shares a lesson. Students hand it in, and the instructor grades it.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Command,
};

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use serde_json::Value;

use crate::walk::{
    perform,
    screen::{answer, go_on_until, leave_step},
};

const LESSON: &str = include_str!("../../../lessons/starter/my-lesson/lesson.json");
const TEXT: &str = include_str!("../../../lessons/starter/my-lesson/en.md");

pub fn empty_folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _missing = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder can be created");
    folder
}

pub fn field(page: &Page, name: &str) -> String {
    page.until(name, "one(`dialog [name=${arg}]`)?.value", name).as_str().expect("a text").to_owned()
}

/// Runs the command-line tool, and returns its output.
pub fn quorum(folder: &Path, args: &[&str]) -> String {
    let program = Path::new(env!("CARGO_TARGET_TMPDIR")).join("../debug/quorum");
    let output = Command::new(program).current_dir(folder).args(args).output();
    String::from_utf8_lossy(&output.expect("build it first: cargo tests --test cli --no-run").stdout).into_owned()
}

/// Opens a link as a first-time visitor.
pub fn open_as_new_visitor(page: &Page, link: &str) {
    page.value("localStorage.clear()", Value::Null);
    page.in_new_tab(&link[link.find('#').expect("a route")..]);
}

pub fn enter_name(page: &Page, name: &str) {
    page.type_into("[name=student]", name);
    page.press("Enter");
}

/// Writes the lesson with three mistakes, fixes them, and returns the link for students.
fn write_lesson(page: &Page, root: &Path) -> String {
    let folder = root.join("my-lesson");
    fs::create_dir(&folder).expect("a folder can be created");
    let open = |json: &str, text: &str| {
        fs::write(folder.join("lesson.json"), json)
            .and_then(|()| fs::write(folder.join("en.md"), text))
            .expect("written");
        page.drop_paths(&[&folder]);
    };
    open(
        &LESSON.replace("\"no-leader\": {}", "\"king\": {}").replace("restart n2", "crash n3"),
        &TEXT.replace("[[n2]]", "[[n9]]"),
    );
    page.click("[data-action=check-refused]");
    page.see("[data-problems='3']");
    page.must_be_accessible("the problems");
    let printed = quorum(root, &["lesson", "check", "my-lesson"]).replace("my-lesson/", "");
    assert_eq!(
        page.value("all('.problems li').map(row => row.textContent)", Value::Null),
        printed.lines().take(3).collect::<Value>()
    );
    page.press("Escape");
    let with_hints = LESSON.replace("\"minutes\"", "\"allow-hints\": true, \"minutes\"");
    open(&with_hints.replace("\"controls\"", "\"any-seed\": true, \"controls\""), TEXT);
    page.click("[data-action=check-draft]");
    page.see("[data-problems='0']");
    page.press("Escape");
    enter_name(page, "T");
    page.use_menu("teach");
    page.click("[data-action=ungraded]");
    let link = field(page, "lesson-link");
    page.must_be_accessible("the tools for instructors");
    link
}

/// Answers the question, and makes a move in the second step.
fn solve(page: &Page, link: &str, name: &str, prediction: &str, label: &str) {
    open_as_new_visitor(page, link);
    enter_name(page, name);
    answer(page, prediction);
    page.full_speed();
    leave_step(page);
    page.see("[data-step=bring-it-back] .seat");
    let (verb, node) = label.split_once(' ').expect("a verb and a node");
    perform(page, label);
    page.node_is(node, if verb == "crash" { "down" } else { "up" });
}

#[browser_test(LAPTOP.still())]
fn a_lesson_goes_from_the_instructor_to_the_students_and_back(page: &Page) {
    let (root, hand_ins) = (empty_folder("class"), empty_folder("class/hand-ins"));
    let link = write_lesson(page, &root);
    let packed = crate::sharing::unpack_link(&link);
    assert!(packed.contains("crash n2") && !packed.contains("restart n2"), "the link has no solution");

    solve(page, &link, "Ada", "new-leader", "restart n1");
    go_on_until(page, "a leader", "main === 'leave'");
    page.see("[data-verdict=right]");
    page.until(
        "the run to be saved",
        "JSON.parse(localStorage[arg]).steps['bring-it-back'].done",
        "quorum.work.my-lesson",
    );
    page.reload();
    page.click("[data-action=hand-in]");
    page.read("[data-work=bring-it-back]", "solved");
    page.must_be_accessible("handing in");
    page.type_into("[name=student-id]", "s1815");
    let ada = page.download("[data-action=download-hand-in]", &hand_ins.join("my-lesson-Ada.json"));

    page.look_on(PHONE.still());
    solve(page, &link, "Bob", "no-leader", "crash n3");
    page.click("[data-hint]");
    page.click("[data-action=hand-in]");
    page.read("[data-work=bring-it-back]", "not done yet");
    page.must_fit("handing in");
    let bob = field(page, "hand-in-link");
    fs::write(hand_ins.join("bob.txt"), format!("Here it is: {bob}.")).expect("written");
    fs::write(hand_ins.join("tampered.json"), ada.replace("restart n1", "restart n2").replace("s1815", "s2"))
        .expect("written");
    // A student must not be able to choose the lesson.
    fs::write(hand_ins.join("lesson.json"), LESSON).expect("written");

    page.look_on(LAPTOP.still());
    page.host_loses(Some("my-lesson/lesson.json"));
    open_as_new_visitor(page, &bob);
    page.read(".grades [role=alert]", "drop that lesson’s folder");
    page.drop_paths(&[&root.join("my-lesson")]);
    page.click("[data-action=use-lesson]");
    page.read("[data-file=link]", "Bob");
    page.click("[data-action=clear]");
    page.drop_paths(&[&hand_ins]);
    compare_grades(page, &root);
}

fn compare_grades(page: &Page, root: &Path) {
    page.see("[data-file='my-lesson-Ada.json'] .solved");
    page.read("[data-caveat]", "its answers were public");
    page.see("[data-file='bob.txt'] .not-solved");
    page.see("[data-file='tampered.json'] .no-replay");
    page.must_be_accessible("the grades");
    quorum(root, &["lesson", "grade", "hand-ins", "--lesson", "my-lesson"]);
    let written = |file: &str| fs::read_to_string(root.join("grades").join(file)).expect(file);
    let csv = page.download("[data-action=download-csv]", &root.join("my-lesson-grades.csv"));
    assert_eq!(csv, written("grades.csv"));
    assert!(csv.contains(r#""Bob","bob.txt","0","0","bring-it-back""#) && csv.contains("wrong (no-leader)"), "{csv}");
    assert!(csv.contains(r#""Ada","my-lesson-Ada.json","1","1","","#), "{csv}");
    let import = page.download("[data-action=download-import]", &root.join("my-lesson-import.csv"));
    assert!(import == written("import.csv") && import.contains(r#""Ada","","s1815","s1815","","1""#), "{import}");

    page.click("[data-action=clear]");
    page.drop_paths(&[&Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("fuzz").join("seeds/uploads/moodle.zip")]);
    page.see("[data-file='Bob_2_assignsubmission_onlinetext/onlinetext.html']");
    page.click("[data-file='Ada_1_assignsubmission_file/work.zip/work.json'] [data-action=open-work]");
    let run = page.until("the link", "one('[data-action=watch-run]')?.href", Value::Null);
    page.must_be_accessible("a student's work");
    open_as_new_visitor(page, run.as_str().expect("an address"));
    page.node_is("n3", "up");
}

#[browser_test(LAPTOP.still())]
fn a_roster_decides_which_rows_are_imported(page: &Page) {
    let (root, inputs) = (empty_folder("roster"), Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("class"));
    let files = ["canvas-classmates-file.zip", "canvas.csv", "order-twice"].map(|name| inputs.join(name));
    let [zip, roster, lesson] = files.each_ref().map(|file| file.to_str().expect("a path"));
    quorum(&root, &["lesson", "grade", zip, "--lesson", lesson, "--roster", roster]);
    let written = fs::read_to_string(root.join("grades/import.csv")).expect("import.csv");
    page.host_loses(Some("order-twice/lesson.json"));
    page.in_new_tab("#/grade");
    page.see("[data-import=roster]");
    page.drop_text("notes.csv", "a,b\n1,2\n");
    page.read("[data-refused=true]", "no titles for a name and an ID");
    page.drop_paths(&[&files[0], &files[1]]);
    page.read("[data-import=roster]", "canvas.csv: 3");
    page.read(".grades [role=alert]", "drop that lesson’s folder");
    page.drop_paths(&[&files[2]]);
    page.click("[data-action=use-lesson]");
    page.read("[data-file^=estudent]", "“Student A”, but it was uploaded by E, Student");
    page.read("[data-import=left-out]", "estudent_105");
    page.read("[data-import=advice]", "Order twice (71)");
    page.read("[data-import=absent]", "A, Student");
    page.must_be_accessible("the grades with a roster");
    assert_eq!(page.download("[data-action=download-import]", &root.join("order-twice-import.csv")), written);

    let choose =
        "Object.assign(one('[name=assignment]'), { value: arg }).dispatchEvent(new Event('change', { bubbles: true }))";
    page.value(choose, "Quiz 1 (70)");
    page.read("[data-import=advice]", "Quiz 1 (70)");
    page.click("[data-action=clear]");
    page.read("[data-import=roster]", "Add your roster");
    page.pick(".grades input[type=file]", &[&inputs.join("moodle.csv")]);
    page.read("[data-import=roster]", "moodle.csv: 8");

    // Excel's plain CSV in Chinese: 姓名,学号 and 学生乙,2.
    fs::write(root.join("gbk.csv"), b"\xd0\xd5\xc3\xfb,\xd1\xa7\xba\xc5\r\n\xd1\xa7\xc9\xfa\xd2\xd2,2")
        .expect("a file");
    page.drop_paths(&[&root.join("gbk.csv")]);
    page.read("[data-import=roster]", "gbk.csv: 1");
}

#[browser_test(LAPTOP.still())]
fn the_check_in_the_page_solves_puzzles_as_the_command_line_does(page: &Page) {
    let lessons = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../fixtures/lessons"));
    page.go("#/lesson/test-shop?step=amnesia");
    page.see("[data-step=amnesia] .aim");
    page.use_menu("teach");
    page.click("[data-action=check]");
    page.read("[data-solved=amnesia] .ways", "“Turn the shop off and on”");
    page.must_be_accessible("the solver's report");
    let printed = quorum(lessons, &["lesson", "check", "test-shop"]);
    let shown = page.value("all('[data-solved] p').map(line => line.textContent)", Value::Null);
    for line in shown.as_array().expect("a list").iter().filter_map(Value::as_str) {
        assert!(printed.contains(line), "“{line}” isn't in {printed}");
    }
}

#[browser_test(LAPTOP.still())]
fn a_run_becomes_a_single_file_lesson_that_can_be_shared_as_a_link(page: &Page) {
    let folder = empty_folder("capture");
    page.open_sandbox();
    page.forward();
    page.act("crash n2");
    page.node_is("n2", "down");
    let digest = page.digest();
    page.use_menu("teach");
    page.click("[data-action=capture]");
    page.click("[data-action=as-json]");
    assert!(field(page, "step").contains("crash n2"));
    let lesson = page.download("[data-action=download-lesson]", &folder.join("my-lesson.json"));
    assert!(lesson.contains(r#""id": "lesson-"#), "each download has an ID of its own: {lesson}");
    page.drop_text("any-name.json", &lesson);
    page.see("[data-step=my-step]");
    page.reload();
    go_on_until(page, "the end of the step", "main === 'leave'");
    page.see("[data-step=my-step][data-done=true]");
    open_as_new_visitor(page, &page.link());
    page.see("[data-step=my-step]");
    assert_eq!(page.digest(), digest);
    page.click("[data-action=try-again]");
    page.node_is("n2", "up");
}
