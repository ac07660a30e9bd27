//! No command destroys a file.

use crate::{
    Folder, ours,
    outside::{hand_in, site_folder},
};

#[test]
fn an_earlier_output_is_kept_once() {
    for command in [
        "record raft --until 200ms",
        "sweep raft --mutant forgets-vote --seeds 2000",
        "explore paxos --mutant counts-half",
        "lesson autograder my-lesson --program fake",
    ] {
        let (folder, code) = (Folder::new(), i32::from(command.contains("--mutant")));
        folder.write("fake", b"\x7fELF..............\x3e\0");
        for (earlier, copy) in [("my thesis", "it.old"), ("my diary", "it.old-2")] {
            folder.write("it", earlier);
            assert!(folder.run(&format!("{command} --out it"), code).contains(&format!("is now {copy}")), "{command}");
            assert_eq!(folder.read(copy), earlier);
        }
        folder.run(&format!("{command} --out it"), code);
        assert!(!folder.path("it.old-3").exists() && folder.read("it.old") == "my thesis", "{command}");
    }
}

#[test]
fn no_command_writes_over_its_input() {
    let folder = Folder::new();
    folder.write("server.js", ours("lessons/lab-lock/starter.js"));
    folder.write("class/ada.json", hand_in("Ada Lovelace", "7", true));
    folder.write("course/import.csv", "Name,ID\nAda Lovelace,7\n");
    for (command, input) in [
        ("record my-lesson --out ./my-lesson/../my-lesson/lesson.json", "my-lesson/lesson.json"),
        ("lesson autograder my-lesson --out my-lesson/en.md", "my-lesson/en.md"),
        ("node test server.js --contract lock --out server.js", "server.js"),
        ("lesson grade class --lesson my-lesson --roster course/import.csv --out course", "course/import.csv"),
    ] {
        let before = folder.read(input);
        assert!(folder.run(command, 2).contains("one of this command’s inputs"), "{command}");
        assert_eq!(folder.read(input), before);
    }
    assert!(!folder.path("course/grades.csv").exists());
}

#[test]
fn a_game_without_a_generator_gets_no_problems_and_any_other_lesson_keeps_its_old_file() {
    let folder = Folder::new();
    folder.run("lesson new game", 0);
    let game = folder.read("game/lesson.json");
    assert!(folder.run("lesson problems game", 2).contains("“generator”"));
    assert_eq!(folder.read("game/lesson.json"), game);

    // The later levels' generators need many more runs.
    let mut set: serde_json::Value = ours("lessons/problems-replicated-log/lesson.json").parse().expect("JSON");
    set["steps"].as_array_mut().expect("steps").truncate(1);
    let homework = format!("// my notes\n{set}");
    folder.write("game/lesson.json", &homework);
    folder.run("lesson problems game --runs 40", 0);
    assert_eq!(folder.read("game/lesson.json.old"), homework);
}

#[test]
fn grading_nothing_is_an_error_and_edited_grades_are_kept() {
    let folder = Folder::new();
    folder.write("class/ada.json", hand_in("Ada Lovelace", "7;=3+3;", true));
    folder.write("empty/.keep", "");
    folder.write("grades/grades.csv", "edited by hand");
    for command in ["empty --lesson my-lesson", "class --lesson invent-raft"] {
        assert!(folder.run(&format!("lesson grade {command}"), 2).contains("nothing was written"));
        assert!(folder.read("grades/grades.csv") == "edited by hand" && !folder.path("grades/import.csv").exists());
    }
    folder.run("lesson grade class --lesson my-lesson", 0);
    assert_eq!(folder.read("grades/grades.csv.old"), "edited by hand");
    assert!(folder.read("grades/grades.csv").contains("7;'=3+3;"));
    assert!(!folder.read("grades/import.csv").contains(";="));
}

#[test]
fn the_results_of_an_earlier_class_are_set_aside() {
    let folder = Folder::new();
    for (file, name) in [("first/ada.json", "Ada"), ("first/late/bob.json", "Bob"), ("second/ada.json", "Ada")] {
        folder.write(file, hand_in(name, "", true));
    }
    let own = ["gradescope/notes.txt", "grades-final.csv", "results.json"];
    own.iter().for_each(|file| folder.write(&format!("grades/{file}"), "mine"));
    for (edit, copy) in [("my first edit", "results.json"), ("my second edit", "results.json.old")] {
        folder.run("lesson grade first --lesson my-lesson", 0);
        folder.write("grades/gradescope/late/bob.json/results.json", edit);
        folder.write("grades/import-edition-2.csv", edit);
        assert!(folder.run("lesson grade second --lesson my-lesson", 0).contains("gradescope.old"));
        assert!(
            !folder.path("grades/gradescope/late").exists() && !folder.path("grades/import-edition-2.csv").exists()
        );
        assert_eq!(folder.read("grades/import-edition-2.csv.old"), edit);
        assert_eq!(folder.read("grades/gradescope.old/late/bob.json/results.json"), edit);
        assert_eq!(folder.read(&format!("grades/gradescope.old/late/bob.json/{copy}")), "my first edit");
    }
    assert_eq!(folder.json("grades/gradescope/ada.json/results.json")["score"], 1);
    own.iter().for_each(|file| assert_eq!(folder.read(&format!("grades/{file}")), "mine"));
}

#[test]
fn grades_among_the_submissions_are_no_submissions() {
    let folder = Folder::new();
    folder.write("class/gradescope/bob.json", hand_in("Bob", "", true));
    folder.write("class/essay.txt", "An essay");
    let grade = |solves| {
        folder.write("class/results.json", hand_in("Ada", "", solves));
        folder.run("lesson grade class --lesson my-lesson --out ./class", 0);
        folder.read("class/grades.csv")
    };
    let first = grade(true);
    assert_eq!(first.lines().count(), 4, "{first}");
    assert_ne!(grade(false), first);
    assert_eq!(grade(true), first);
}

#[test]
fn a_site_only_replaces_what_it_has_written() {
    let folder = site_folder();
    folder.run("site out --site built --lessons my-lesson", 0);
    folder.write("out/CNAME", "example.edu");
    for file in ["out/lessons/my-lesson/en.md", "out/lessons/lab-lock/solution.js"] {
        let written = folder.read(file);
        folder.write(file, "my edit");
        assert!(
            folder.run("site out --site built --lessons my-lesson --class", 2).contains("changed or added by hand")
        );
        assert_eq!(folder.read(file), "my edit");
        folder.write(file, written);
    }
    for command in ["--site out --class", "--site built --lessons out/lessons/my-lesson --class"] {
        assert!(folder.run(&format!("site out {command}"), 2).contains("this command’s inputs"));
    }
    folder.run("site out --site built --class", 0);
    assert!(folder.read("out/CNAME") == "example.edu" && !folder.path("out/lessons/my-lesson").exists());
}

#[test]
fn no_site_is_written_from_a_wrong_level() {
    let folder = site_folder();
    folder.run("lesson new game", 0);
    folder.write("game/lesson.json", folder.read("game/lesson.json").replace("\"par\": ", "\"par\": 1"));
    assert!(folder.run("site out --site built --lessons game", 2).contains("Set `par` to"));
    assert!(!folder.path("out").exists());
}

/// The system stops a write in the middle once a file reaches its limit.
#[cfg(unix)]
#[test]
fn an_interrupted_write_leaves_the_old_file() {
    let folder = Folder::new();
    folder.write("run.json", "earlier");
    let script = format!("ulimit -f 1; exec '{}' record raft --until 20s", crate::QUORUM);
    let ended = std::process::Command::new("sh").args(["-c", &script]).current_dir(folder.path("")).output();
    assert!(!ended.expect("it starts").status.success());
    assert_eq!(folder.read("run.json"), "earlier");
}
