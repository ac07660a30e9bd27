//! Finds the words for a screen in its lesson's text.

use quorum_game::{
    Screen,
    format::Blocker,
    screen::{Report, RuleView},
};
use quorum_kernel::NodeId;
use quorum_lesson::{
    Lesson,
    prose::{Block, Choice, Prose, REVISION_SECTION, Section, plain},
};
use yew::{Html, html};

use crate::lesson::ProseRenderer;

/// A game's text, for the open step.
#[derive(Clone, Copy)]
pub struct Words<'a> {
    pub lesson: &'a Lesson,
    pub prose: &'a Prose,
    pub screen: &'a Screen,
    /// It decides the order of options and answers.
    pub seed: u32,
    /// Whether the grader judges calls, and the page doesn't know a level's par.
    pub is_graded: bool,
}

impl<'a> Words<'a> {
    pub(super) fn section(self) -> Option<&'a Section> {
        self.prose.section(&self.screen.saved.step)
    }

    /// The section with the rules' sentences and their options.
    pub(super) fn sheet(self) -> Option<&'a Section> {
        self.prose.section(self.lesson.sheet_id()?)
    }

    /// The sentence of an option's rule, with that option in its blank.
    pub(super) fn with_option(self, id: &str) -> Option<Html> {
        let game = self.lesson.game()?;
        Some(sentence(self.sheet(), &game.option(id)?.0.id, Some(id)))
    }

    /// An option as the reason why a level can't be won.
    pub(super) fn reason(self, id: &str) -> Option<Html> {
        Some(html! { <>{ t!("board-reasons") }{ " " }{ self.with_option(id)? }</> })
    }

    /// Whether the open level can't be won because a server is down.
    pub(super) fn blocker_is_down(self) -> bool {
        self.lesson.steps[self.screen.step].level().is_some_and(|level| level.blocker == Blocker::IsDown)
    }

    /// Says that the level can't be won because of this server.
    pub(super) fn proof(self, node: NodeId) -> String {
        if self.blocker_is_down() { t!("board-proved-down", node = node) } else { t!("board-proved", node = node) }
    }

    /// Asks what would happen if this server didn't stop the learner.
    pub(super) fn what_if(self, node: NodeId) -> String {
        if self.blocker_is_down() { t!("board-what-if-back", node = node) } else { t!("board-what-if", node = node) }
    }

    pub(super) fn option(self, id: &str) -> Option<&'a Choice> {
        self.sheet()?.question.as_ref()?.choice(id)
    }

    /// The rule whose option the gremlin has beaten.
    pub(super) fn blamed_rule(self, report: &Report) -> Option<&'a RuleView> {
        self.screen.rules.iter().find(|rule| rule.option.is_some() && rule.option == report.option)
    }

    pub(super) fn shuffled(self, ids: impl Iterator<Item = &'a String>) -> Vec<&'a String> {
        let mut ids: Vec<_> = ids.collect();
        quorum_kernel::CompactSort::compact_sort_by_key(&mut ids[..], |id| quorum_kernel::digest(&(self.seed, id)));
        ids
    }
}

pub(super) fn line(blocks: &[Block]) -> Html {
    ProseRenderer::default().line(blocks)
}

/// A paragraph of a note in the section `revision`. It's empty if the note has fewer.
pub(super) fn revision_note<'a>(prose: &'a Prose, id: &str, nth: usize) -> &'a [Block] {
    prose.section(REVISION_SECTION).and_then(|section| section.note(id)?.text.get(nth..=nth)).unwrap_or_default()
}

/// How a rule's text marks its blank.
const BLANK: &str = "___";

/// A rule's sentence with an option in its blank.
pub fn sentence(sheet: Option<&Section>, rule: &str, option: Option<&str>) -> Html {
    let text = sheet.and_then(|sheet| sheet.note(rule)?.text.get(..1)).map(plain).unwrap_or_default();
    let Some((before, after)) = text.split_once(BLANK) else { return text.into() };
    let blank = match option.and_then(|id| sheet?.question.as_ref()?.choice(id)) {
        Some(choice) => html! { <b>{ line(&choice.text) }</b> },
        None => html! { <span class="blank" role="img" aria-label={t!("board-blank")} /> },
    };
    html! { <>{ before.to_owned() }{ blank }{ after.to_owned() }</> }
}

/// A heading with its text, and a picture in front.
#[derive(Default)]
pub struct Talk {
    pub picture: Html,
    pub tone: Option<&'static str>,
    pub heading: Html,
    pub text: Html,
}
