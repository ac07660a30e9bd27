//! The query of a lesson's address, which says how to show the lesson: `?step=crash&embed`.

use quorum_game::{Difficulty, Order};

/// The words for difficulties in an address. They come after the seed, so that a link that's cut off has no position.
const DIFFICULTIES: [(Difficulty, &str); 4] = [
    (Difficulty::Easy, "easy"),
    (Difficulty::Medium, "medium"),
    (Difficulty::Hard, "hard"),
    (Difficulty::Review, "review"),
];

/// How a lesson is shown.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Layout {
    #[default]
    Normal,
    /// For a projector. All steps are open, and no progress is saved.
    Lecture,
    /// For a frame in another site.
    Embed,
    /// The same with only one step.
    EmbedStep,
    /// The same with only a shared run, which the reader can play but not change.
    EmbedRun,
    /// Only a shared run's stage, for a chapter's figure.
    Figure,
    /// Next to the editor. As in a lecture, all steps are open and no progress is saved. It has no address.
    Preview,
    /// All steps on paper.
    Handout,
    /// The same with answers and solutions.
    AnswerKey,
    /// A game's sheet to revise from.
    Sheet,
}

impl Layout {
    const NAMED: [(Self, &str); 8] = [
        (Self::Lecture, "lecture"),
        (Self::Embed, "embed"),
        (Self::EmbedStep, "embed-step"),
        (Self::EmbedRun, "embed-run"),
        (Self::Figure, "figure"),
        (Self::Handout, "handout"),
        (Self::AnswerKey, "answer-key"),
        (Self::Sheet, "sheet"),
    ];

    pub fn is_embedded(self) -> bool {
        matches!(self, Self::Embed | Self::EmbedStep | Self::EmbedRun | Self::Figure)
    }

    /// Whether a teacher is looking at the lesson, so that nothing counts as a learner's work.
    pub fn is_for_show(self) -> bool {
        matches!(self, Self::Lecture | Self::Preview)
    }

    /// Its name in the address.
    pub fn name(self) -> Option<&'static str> {
        Self::NAMED.iter().find(|(layout, _)| *layout == self).map(|(_, name)| *name)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Query {
    /// The ID of the step to open.
    pub step: Option<String>,
    pub layout: Layout,
    /// The edition of the lesson to open.
    pub edition: Option<u8>,
    /// The number of moves in which the sender of a challenge solved the step.
    pub beat: Option<u8>,
    /// The event at which a shared run opens, instead of its own cursor.
    pub event: Option<u32>,
    /// Whether an instructor has assigned the lesson.
    pub assigned: bool,
    /// Whether they allow hints in it.
    pub hints: bool,
    /// Whether the lesson's generators find endless levels, which aren't graded.
    pub practice: bool,
    /// The practice level to open.
    pub position: Option<Order>,
    /// Whether the address has a step, a position or a score that can't be read.
    pub is_damaged: bool,
    /// Whether the sandbox starts without its clock.
    pub by_hand: bool,
    /// Whether the sandbox opens with its level maker.
    pub make_level: bool,
}

impl Query {
    /// Reads the query of the part of an address that names the page. Ignores unknown parameters.
    pub fn parse(address: &str) -> Self {
        let page = address.split_once("#/").map_or(address, |(_, fragment)| fragment);
        let (_, query) = page.split('#').next().and_then(|page| page.split_once('?')).unwrap_or_default();
        let step = query.split('&').find_map(|part| part.strip_prefix("step=")).filter(|id| quorum_lesson::is_id(id));
        let has = |name| query.split('&').any(|part| part.split('=').next() == Some(name));
        let layout = Layout::NAMED.into_iter().find(|(_, name)| has(*name)).unwrap_or_default().0;
        let number = |name| query.split('&').find_map(|part| part.strip_prefix(name)?.parse().ok()).filter(|n| *n > 0);
        let (edition, beat) = (number("edition="), number("beat="));
        let event = query.split('&').find_map(|part| part.strip_prefix("event=")?.parse().ok());
        let position = query.split('&').find_map(|part| {
            let (seed, word) = part.strip_prefix("position=")?.split_once('-')?;
            Some(Order { seed: seed.parse().ok()?, difficulty: DIFFICULTIES.iter().find(|(_, own)| *own == word)?.0 })
        });
        Self {
            step: step.map(str::to_owned),
            position,
            is_damaged: has("step") && step.is_none()
                || has("position") && position.is_none()
                || has("beat") && beat.is_none(),
            layout,
            edition,
            beat,
            event,
            assigned: has("assigned"),
            hints: has("hints"),
            practice: has("practice"),
            by_hand: has("by-hand"),
            make_level: has("make-level"),
        }
    }

    /// The same for a link that stays within the assignment that's `open`.
    #[must_use]
    pub fn within(self, open: &Self) -> Self {
        Self { assigned: open.assigned, hints: open.hints, ..self }
    }

    /// The ID of the step that comes back because the learner got it wrong, and the seed of its new position.
    pub fn reviewed_step(&self) -> Option<(String, u32)> {
        self.step.clone().zip(self.position.filter(|order| order.difficulty == Difficulty::Review).map(|it| it.seed))
    }

    /// The text to append to an address.
    pub fn suffix(&self) -> String {
        let position = self.position.and_then(|Order { seed, difficulty }| {
            Some(format!("position={seed}-{}", DIFFICULTIES.iter().find(|(own, _)| *own == difficulty)?.1))
        });
        let parts = [
            self.practice.then(|| "practice".to_owned()),
            position,
            self.step.as_ref().map(|step| format!("step={step}")),
            self.edition.map(|edition| format!("edition={edition}")),
            self.beat.map(|moves| format!("beat={moves}")),
            self.event.map(|event| format!("event={event}")),
            self.assigned.then(|| "assigned".to_owned()),
            self.hints.then(|| "hints".to_owned()),
            self.by_hand.then(|| "by-hand".to_owned()),
            self.make_level.then(|| "make-level".to_owned()),
            self.layout.name().map(str::to_owned),
        ];
        let parts: Vec<String> = parts.into_iter().flatten().collect();
        if parts.is_empty() { String::new() } else { format!("?{}", parts.join("&")) }
    }
}

/// The query of the current address.
#[yew::hook]
pub fn use_query() -> Query {
    yew::use_context().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_forms_of_an_address_can_have_a_query() {
        let query = Query { step: Some("b".to_owned()), layout: Layout::Embed, ..Query::default() };
        for address in
            ["lessons/a/?step=b&embed", "lessons/a/?utm=1&embed=1&step=b#top", "?lecture#/lesson/a?step=b&embed"]
        {
            assert_eq!(Query::parse(address), query, "{address}");
        }
        assert_eq!(Query::parse(&query.suffix()), query);
        assert_eq!(Query::parse("lessons/a/?step=b#/lesson/c"), Query::default());
        assert_eq!(Query::parse("?step=<b>&beat=-1&edition=0"), Query { is_damaged: true, ..Query::default() });
        for cut in ["?practice&position=2027", "?practice&position=20270108-me", "?step=a&beat="] {
            assert!(Query::parse(cut).is_damaged, "{cut}");
        }
        let challenge = Query {
            edition: Some(2),
            beat: Some(3),
            event: Some(300),
            assigned: true,
            hints: true,
            practice: true,
            position: Some(Order { seed: 7, difficulty: Difficulty::Hard }),
            by_hand: true,
            ..query
        };
        assert_eq!(Query::parse(&challenge.suffix()), challenge);
    }
}
