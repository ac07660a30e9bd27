//! Drafts keep what a lesson has, and their text follows their steps.

use std::{fs, path::Path};

use quorum_lesson::{BoardRun, Bundle, Lesson, Question, prose::Prose};
use serde_json::{Value, json};

use super::{
    NewLevel,
    draft::Draft,
    lab_form::{code, new_step, set_code, set_contract},
    markdown::{Markdown, Spot},
    state::apply,
};

fn bundle(folder: &Path) -> Bundle {
    let read = |name: &str| fs::read_to_string(folder.join(name)).expect("a lesson has this file");
    let mut bundle = Bundle::new(read("lesson.json"));
    ["en.md", "zh.md"].into_iter().for_each(|name| bundle.add_text(name, &read(name)));
    bundle
}

fn lessons() -> Vec<Bundle> {
    let folders = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../lessons")).expect("the folder exists");
    let folders = folders.map(|entry| entry.expect("it can be read").path());
    let all =
        Vec::from_iter(folders.filter(|folder| folder.join("lesson.json").exists()).map(|folder| bundle(&folder)));
    assert!(all.len() > 70);
    all
}

fn first_lesson() -> Draft {
    let json = include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../lessons/editions/2/what-can-go-wrong.json"));
    Draft::open(&Bundle::new(json.to_owned())).expect("it's a lesson")
}

/// The text in each language, which has to match the steps. Line numbers are left out.
fn prose(draft: &Draft) -> Vec<String> {
    let Bundle { json, texts } = draft.bundle();
    let lesson = Lesson::parse(&json).expect("it's valid");
    let read = |text: &String| {
        let mut prose = Prose::parse(text).unwrap_or_else(|problems| panic!("{problems:?} in {text}"));
        assert_eq!(prose.check_for(&lesson.words(), lesson.incident.is_some()), [], "{text}");
        prose.references.clear();
        prose.sections.sort_by(|a, b| a.id.cmp(&b.id));
        format!("{prose:?}").split("line: ").map(|it| it.trim_start_matches(char::is_numeric)).collect()
    };
    texts.values().map(read).collect()
}

#[test]
fn opening_and_saving_a_lesson_loses_nothing() {
    for original in lessons() {
        let saved = Draft::open(&original).expect("it's a lesson").bundle();
        assert_eq!(saved.json.parse::<Value>().ok(), original.json.parse().ok());
        assert_eq!(saved.texts, original.texts);
    }
}

#[test]
fn writing_each_text_again_changes_nothing_that_learners_read() {
    for original in lessons() {
        let mut draft = Draft::open(&original).expect("it's a lesson");
        let (before, words) = (prose(&draft), draft.lesson().expect("it's valid").words());
        for text in draft.texts.values_mut() {
            for words in &words {
                let id = || words.step.clone();
                let answers =
                    words.answers.iter().flat_map(|it| [Spot::Answer(id(), it.clone()), Spot::Why(id(), it.clone())]);
                let parts = text.parts(&id()).into_iter().map(|name| Spot::Part(id(), name));
                let names = text.names(&id()).into_iter().map(|(name, _)| Spot::Name(id(), name));
                for spot in [Spot::Title(id()), Spot::Intro(id())].into_iter().chain(answers).chain(parts).chain(names)
                {
                    let own = text.get(&spot);
                    text.set(&spot, "Something else");
                    text.set(&spot, &own);
                }
            }
        }
        apply(&mut draft, &[], |draft| draft.set("/minutes", 239.into()));
        assert!(prose(&draft) == before, "{}", draft.id());
    }
}

#[test]
fn typed_text_stays_in_its_part() {
    let (mut draft, goal) = (first_lesson(), Spot::Part("pay-twice".to_owned(), "Goal".to_owned()));
    let hint = draft.text("en").get(&Spot::Part("pay-twice".to_owned(), "Hint".to_owned()));
    for typed in ["## end\n#### Hint\nx", "```\n# code", "#", ""] {
        draft.write("en", &goal, typed);
        prose(&draft);
        let again = Markdown::parse(&draft.text("en").text());
        assert_eq!(again.get(&Spot::Part("pay-twice".to_owned(), "Hint".to_owned())), hint, "{typed}");
    }
}

#[test]
fn a_translation_only_changes_where_it_was_the_same() {
    let (mut draft, name) = (first_lesson(), |id: &str| Spot::Name(String::new(), id.to_owned()));
    draft.write("en", &name("c1"), "Grace");
    draft.write("en", &name("n1"), "Kiosk");
    assert_eq!([draft.text("zh").get(&name("c1")), draft.text("en").get(&name("n1"))], ["Grace", "Kiosk"]);
    assert_ne!(draft.text("zh").get(&name("n1")), "Kiosk");
}

#[test]
fn the_text_follows_the_steps_in_every_language() {
    let mut draft = first_lesson();
    let changes: [fn(&mut Draft); 5] = [
        |draft| draft.duplicate(2),
        |draft| drop(draft.insert(1, json!({ "quiz": { "answers": ["a", "b"], "right": "a" } }))),
        |draft| draft.set("/steps/2/fix/fixes/0", Value::Null),
        |draft| draft.set("/steps/0/break/puzzle/misses", Value::Null),
        |draft| draft.set("/steps/3", Value::Null),
    ];
    for change in changes {
        apply(&mut draft, &[], change);
        prose(&draft);
    }
    assert_eq!(draft.text("en").get(&Spot::Title(draft.step_id(3))), "One more trick");
}

#[test]
fn a_suggested_text_follows_its_step_until_the_author_writes_one() {
    let (mut draft, answer) = (first_lesson(), Spot::Answer("fix-the-shop".to_owned(), "new".to_owned()));
    let choose = |draft: &mut Draft, cluster: Value| {
        apply(draft, &[], |draft| draft.set("/steps/1/fix/fixes/3/cluster", cluster));
        draft.text("en").get(&answer)
    };
    let add = |all: &mut Vec<Value>| all.push(json!({ "id": "new", "cluster": {} }));
    apply(&mut draft, &[], |draft| draft.change_list("/steps/1/fix/fixes", add));
    let wrong = choose(&mut draft, json!({ "mutant": "never-retries" }));
    assert!(wrong.starts_with("Use a version in which clients never repeat a call"), "{wrong}");
    let right = choose(&mut draft, json!({ "mutant": null }));
    assert!(right.starts_with("Use a version in which this changes: the server doesn’t recognize"), "{right}");
    draft.write("en", &answer, "Write it down.");
    assert_eq!(choose(&mut draft, json!({})), "Write it down.");
}

#[test]
fn a_suggested_button_follows_its_clients_name() {
    let (mut draft, button) = (first_lesson(), Spot::Name("pay-twice".to_owned(), "again".to_owned()));
    let buttons = json!([{ "id": "again", "acts": ["invoke c1 buy"] }]);
    apply(&mut draft, &[], |draft| draft.set("/steps/0/break/puzzle/buttons", buttons));
    for name in ["", "Grace"] {
        apply(&mut draft, &[], |draft| draft.write("en", &Spot::Name(String::new(), "c1".to_owned()), name));
    }
    assert_eq!(draft.text("en").get(&button), "Grace sends “buy a ticket”");
}

#[test]
fn a_new_write_step_has_code_of_its_own() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../lessons/lab-lock");
    let mut draft = Draft::open(&bundle(Path::new(folder))).expect("it's a lesson");
    draft.set("/files", json!({ "starter.js": ["begin"], "solution.js": ["done"] }));
    apply(&mut draft, &[], |draft| drop(draft.insert(1, new_step(draft, 0))));
    let sources = |draft: &Draft| [0, 1].map(|step| ["starter", "solution"].map(|field| code(draft, step, field)));
    assert_eq!(sources(&draft), [["begin", "done"]; 2]);

    for (field, typed) in [("solution", "a"), ("solution", "a\nb"), ("starter", "c"), ("starter", "")] {
        apply(&mut draft, &[], |draft| set_code(draft, 1, field, typed));
    }
    assert_eq!(sources(&draft), [["begin", "done"], ["", "a\nb"]]);
    assert_eq!(draft.lesson().expect("it's valid").files.len(), 3, "typing leaves no files behind");

    apply(&mut draft, &[], |draft| set_contract(draft, 0, "kv"));
    assert!(!draft.text("zh").text().contains("#### Hint ("), "the hints were for the lock's tests");
    prose(&draft);

    for (contract, servers) in [("checkout", 4), ("lock", 1)] {
        apply(&mut draft, &[], |draft| set_contract(draft, 0, contract));
        assert_eq!(draft.lesson().expect("it's valid").scenario_of(0).servers, servers);
    }
}

#[test]
fn a_level_from_any_game_is_a_whole_lesson_whatever_its_author_types() {
    for game in lessons() {
        let original = Lesson::parse(&game.json).expect("it's valid");
        let Some(run) = BoardRun::of_level(&original, original.steps[0].id()) else { continue };
        let level = original.steps[0].level().expect("a level");
        let (goal, story) = ("## end".to_owned(), "```".to_owned());
        let question = Question { goals: vec![level.id.clone()], verbs: level.verbs.clone(), goal, story };
        let run = BoardRun { name: "# Mine".to_owned(), question, ..run };
        let new =
            NewLevel::new(&game, &run, run.level(&original.game().expect("a game"))).expect("it has a sheet").alone();
        let lesson = Lesson::parse(&new.single_file()).expect("it's valid");
        assert_eq!(lesson.steps[0].level().map(|own| &own.goal), Some(&level.goal));
        for text in new.texts.values() {
            let prose = Prose::parse(text).unwrap_or_else(|problems| panic!("{}: {problems:?}", original.id));
            assert_eq!(prose.check_for(&lesson.words(), false), [], "{}", original.id);
        }
    }
}

#[test]
fn moving_or_removing_a_step_of_a_game_leaves_the_rules_of_the_others() {
    let rules = |draft: &Draft| {
        let game = draft.game().expect("a game");
        let sorted = |index| std::collections::BTreeSet::from_iter(game.options_at(index));
        let levels = game.steps.iter().enumerate().filter(|(_, step)| step.level().is_some());
        let levels = levels.map(|(index, step)| (step.id().to_owned(), sorted(index)));
        (std::collections::BTreeMap::from_iter(levels), sorted(game.steps.len()))
    };
    let paxos = bundle(Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../lessons/invent-paxos")));
    let original = Draft::open(&paxos).expect("it's a lesson");
    for step in 0..original.step_count() {
        let (mut moved, mut removed, (mut levels, right)) = (original.clone(), original.clone(), rules(&original));
        apply(&mut moved, &[], |draft| draft.swap(step, 0));
        assert_eq!(rules(&moved), rules(&original), "{step}");
        apply(&mut removed, &[], |draft| draft.remove(step));
        levels.remove(&original.step_id(step));
        assert_eq!(rules(&removed), (levels, right), "{step}");
        prose(&removed);
    }
}

#[test]
fn the_finale_still_refutes_the_options_of_a_repair_that_was_removed() {
    let raft = bundle(Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../../lessons/invent-raft")));
    let mut draft = Draft::open(&raft).expect("it's a lesson");
    // One has sentences, and the other one a table.
    [6, 1].into_iter().for_each(|step| apply(&mut draft, &[], |draft| draft.remove(step)));
    assert_eq!(draft.game().expect("a game").rules()[1].since.as_deref(), Some("split-vote"));
    let finale = (0..draft.step_count()).find(|step| draft.kind(*step) == "sheet").expect("a finale");
    let board = quorum_game::AnyBoard::of::<quorum_raft::raft::Raft>();
    assert_eq!(draft.game().expect("a game").check(board, finale), Ok(()));
}
