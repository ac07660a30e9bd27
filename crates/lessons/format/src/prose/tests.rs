//! Reads whole Markdown files, and checks the errors that authors can get.

use quorum_text::say;

use super::*;

const GOOD: &str = "\
# Electing a leader

How a term gets its leader.

## split
### Three of five
[[n3]] sent {{RequestVote}} to *all*.

- one
- two

#### Goal
Some node leads **term 3**.

#### Question
Who leads?

- (n3) **n3.** Its third vote
  is on its way.
- (nobody) Nobody.
> (n3) Right: [paper](https://raft.github.io/raft.pdf), section 5.2.
> It says so.
> (nobody) No.

#### Button
Lock in

#### Hint
Count.

#### Then
Well.

## end
### What next
Go on.
";

fn problems(markdown: &str) -> Vec<String> {
    match Prose::parse(markdown) {
        Ok(prose) => panic!("expected problems, got {prose:?}"),
        Err(problems) => problems.iter().map(|problem| say(&problem.text())).collect(),
    }
}

/// The problems of `GOOD` with one replacement.
fn broken(from: &str, to: &str) -> Vec<String> {
    assert!(GOOD.contains(from), "the test replaces {from:?}, which is not there");
    problems(&GOOD.replacen(from, to, 1))
}

fn words(text: &str) -> Inline {
    Inline::Text(text.to_owned())
}

#[test]
fn answers_and_names_can_have_any_bullet() {
    let text = GOOD.replace("#### Goal", "#### Names\n- (c1) Café\n\n#### Goal");
    for bullet in ["* (", "+ ("] {
        assert_eq!(Prose::parse(&text.replace("- (", bullet)).expect(bullet), Prose::parse(&text).expect("it's valid"));
    }
    let mixed = Prose::parse(&GOOD.replace("Who leads?", "* (a) Who leads?")).expect("it's valid");
    assert_eq!(mixed.sections[0].question.as_ref().map(|question| question.answers.len()), Some(2));
}

#[test]
fn a_file_becomes_sections_and_parts() {
    let prose = Prose::parse(GOOD).expect("the file is valid");
    assert_eq!(prose.title, "Electing a leader");
    assert_eq!(prose.sections.len(), 1, "the end section isn't a step");
    assert_eq!(prose.end.as_ref().map(|end| end.title.as_str()), Some("What next"));
    let section = prose.section("split").expect("it has a section");
    assert_eq!((section.line, section.title.as_str()), (5, "Three of five"));
    assert_eq!(section.button.as_deref(), Some("Lock in"));
    let Some(Block::Paragraph(first)) = section.body.first() else { panic!("the body starts with a paragraph") };
    assert_eq!(first[0], Inline::Node("n3".parse().expect("a node")));
    assert_eq!(first[2], Inline::Kind("RequestVote".to_owned()));
    assert_eq!(first[4], Inline::Emphasis(vec![words("all")]));
    assert!(matches!(&section.body[1], Block::List { numbered: false, items } if items.len() == 2));
    assert!(!section.goal.is_empty() && !section.hint.is_empty() && !section.then.is_empty());
}

#[test]
fn answers_keep_their_text_and_explanation() {
    let prose = Prose::parse(GOOD).expect("the file is valid");
    let question = prose.sections[0].question.as_ref().expect("the step has a question");
    let ids: Vec<_> = question.answers.iter().map(|choice| choice.id.as_str()).collect();
    assert_eq!(ids, ["n3", "nobody"]);
    let n3 = question.choice("n3").expect("the answer is there");
    let Some(Block::Paragraph(text)) = n3.text.first() else { panic!("a paragraph") };
    assert_eq!(text.last(), Some(&words("is on its way.")), "an answer can continue on the next line");
    let Some(Block::Paragraph(why)) = n3.why.first() else { panic!("a paragraph") };
    assert!(why.iter().any(|part| matches!(part, Inline::Link { href, .. } if href.starts_with("https://raft"))));
    assert_eq!(why.last(), Some(&words("It says so.")), "an explanation can continue on the next line");
}

#[test]
fn html_and_images_are_left_out() {
    let text = "# T\n\n<script>alert(1)</script>\n\na <b onclick='x'>bold</b> ![pic](https://x/y.png) end\n";
    let shown = format!("{:?}", Prose::parse(text).expect("HTML isn't an error"));
    assert!(!shown.contains("script") && !shown.contains("onclick") && !shown.contains("pic"), "{shown}");
    assert!(shown.contains("bold") && shown.contains("end"));
}

#[test]
fn headings_in_code_are_code() {
    let prose = Prose::parse("# T\n\n```\n## not-a-section\n```\n").expect("the file is valid");
    assert_eq!(prose.summary, [Block::Code("## not-a-section\n".to_owned())]);
}

#[test]
fn each_error_names_its_line_and_a_fix() {
    for (from, to, says) in [
        ("# Electing a leader\n", "\n", "line 1: the lesson has no title"),
        ("## split", "## Split it", "line 5: “Split it” isn’t a valid step ID"),
        ("### Three of five", "", "line 5: section “## split” has no title"),
        ("## end", "## split", "line 34: there’s already a “## split” section"),
        ("#### Goal", "#### Gaol", "line 12: “#### Gaol” isn’t a valid heading"),
        ("#### Then", "#### Hint", "line 31: this step already has a “#### Hint” section"),
        ("Count.", "", "line 28: “#### Hint” has no text below it"),
        ("> (nobody)", "> (somebody)", "line 23: “> (somebody)” explains an answer that doesn’t exist"),
        ("- (nobody)", "- (n3)", "line 20: two answers or two explanations have the ID “(n3)”"),
        ("https://raft", "javascript:raft", "line 21: the link to “javascript:raft"),
        ("[[n3]]", "[[x3]]", "line 7: “[[x3]]” isn’t a node"),
    ] {
        let found = broken(from, to);
        assert!(found.iter().any(|problem| problem.starts_with(says)), "{says}: {found:#?}");
    }
    let long = problems(&"x".repeat(PROSE_BYTES_MAX + 1));
    assert!(long[0].contains("Shorten it"), "{long:?}");
}

/// What `GOOD` has to contain: the step `split`, with these answers.
fn split(answers: [&str; 2]) -> ExpectedSection {
    let answers = answers.map(str::to_owned).to_vec();
    ExpectedSection { step: "split".to_owned(), answers, ..ExpectedSection::default() }
}

fn check(markdown: &str, steps: &[ExpectedSection]) -> Vec<String> {
    let prose = Prose::parse(markdown).expect("the file is valid");
    prose.check(steps).iter().map(|problem| say(&problem.text())).collect()
}

#[test]
fn the_steps_of_the_lesson_are_compared_with_the_sections() {
    assert_eq!(check(GOOD, &[split(["n3", "nobody"])]), Vec::<String>::new());
    let more = ExpectedSection { step: "more".to_owned(), ..ExpectedSection::default() };
    let found = check(GOOD, &[split(["n3", "n5"]), more]);
    assert_eq!(found.len(), 3, "{found:#?}");
    assert!(found[0].contains("step “more” from lesson.json has no text"), "{found:#?}");
    assert!(found[1].contains("has no text for the answer “n5”"), "{found:#?}");
    assert!(found[2].starts_with("line 20: in lesson.json, step “split” has no answer called “nobody”"), "{found:#?}");
    let left = check(GOOD, &[]);
    assert!(left[0].contains("lesson.json has no step called “split”"), "{left:#?}");
}

#[test]
fn hints_and_notes_have_ids_and_text() {
    let with =
        GOOD.replace("#### Then", "#### Hint (slow)\nWait.\n\n#### Note (third-vote)\nNow [[n3]] leads.\n\n#### Then");
    let section = Prose::parse(&with).expect("the file is valid").sections.remove(0);
    assert!(!section.hint.is_empty(), "a hint without an ID is a separate part");
    assert!(section.hint("slow").is_some_and(|hint| hint.text.len() == 1 && hint.line == 31));
    assert!(section.note("third-vote").is_some_and(|note| note.text.len() == 1));
    let mut expected = split(["n3", "nobody"]);
    expected.hints = vec!["slow".to_owned()];
    expected.notes = vec!["third-vote".to_owned()];
    assert_eq!(check(&with, core::slice::from_ref(&expected)), Vec::<String>::new());
    assert_eq!(
        check(GOOD, &[expected]),
        [
            "line 5: step “split” needs a “#### Hint (slow)” section. Add it, or remove “slow” from lesson.json",
            "line 5: step “split” needs a “#### Note (third-vote)” section. Add it, or remove “third-vote” from lesson.json",
        ]
    );
    assert_eq!(
        check(&with, &[split(["n3", "nobody"])]),
        [
            "line 31: in lesson.json, step “split” has no hint called “slow”. Add it to that step’s “hints”, or rename or remove it here",
            "line 34: in lesson.json, step “split” has no note called “third-vote”. Add it to that step’s “notes”, or rename or remove it here",
        ]
    );
    let at_the_end = GOOD.replace("Go on.", "Go on.\n\n#### Note (late)\nToo late.");
    let found = check(&at_the_end, &[split(["n3", "nobody"])]);
    assert!(found[0].contains("step “end” has no note called “late”"), "{found:?}");
    let twice = problems(&with.replace("(third-vote)", "(x)").replace("#### Hint (slow)", "#### Note (x)"));
    assert!(twice[0].starts_with("line 34: this step already has a “#### Note (x)” section"), "{twice:?}");
}

#[test]
fn faulty_parts_are_left_out_and_the_rest_is_read() {
    let bad = GOOD.replacen("Count.", "See [the *fine* paper](javascript:alert(1)) or [[x3]].", 1);
    let (prose, problems) = Prose::read(&bad).expect("it has a title");
    assert_eq!(problems.len(), 2, "{problems:#?}");
    let fine = Inline::Emphasis(vec![words("fine")]);
    let expected = [words("See "), words("the "), fine, words(" paper"), words(" or "), words(".")];
    assert_eq!(prose.sections[0].hint, [Block::Paragraph(expected.to_vec())]);
    assert!(Prose::parse(&bad).is_err(), "strict parsing rejects the file");
    assert!(Prose::read("## no title\n### T\n").is_err());
}

#[test]
fn a_moment_needs_a_move_and_a_short_caption() {
    let with = |line: &str| Prose::parse(&GOOD.replace("#### Then", &format!("#### Moments\n{line}\n\n#### Then")));
    let prose = with("- (drop n1>c2 ticket) Lost.\n- (crash n9) Gone.").expect("it's valid");
    assert_eq!(prose.names_in("split").get("drop n1>c2 ticket"), Some("Lost."));
    assert!(prose.references.iter().any(|it| it.to == Target::Node("n9".parse().expect("a node"))));
    let long = format!("- (crash n1) {}", "a".repeat(61));
    for line in
        ["- (n1) A", "- (lose n1>c1 ticket) A", "- (drop n1) A", "- (drop n1>c1 ask#2) A", "- (crash Oslo) A", &long]
    {
        assert_eq!(with(line).expect_err(line)[0].fault, ProseFault::BadMoment(60), "{line}");
    }
}
