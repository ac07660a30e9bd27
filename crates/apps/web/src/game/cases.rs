//! A rule as a table of cases. The lesson supplies its rows, its columns, its choices and their words.

use quorum_game::{Press, format::RuleTable};
use quorum_lesson::prose::{Block, Inline, Question, plain};
use yew::{Callback, Html, classes, html};

use super::words::{Words, line};
use crate::board::art::era_class;

/// In a column's example, this stands for the row's.
const OPEN: char = '?';

/// What a tap on a case does.
#[derive(Clone, Copy)]
pub enum Tap<'a> {
    Nothing,
    Decides(&'a Callback<Press>),
    Blames(&'a Callback<Press>),
}

pub struct Cases<'a> {
    /// The index of the level that has the table.
    level: usize,
    table: &'a RuleTable,
    question: &'a Question,
    pub choices: Vec<Option<u8>>,
    /// The cases that have turned out not to be to blame.
    pub innocent: &'a [usize],
    pub guilty: Option<usize>,
}

impl<'a> Cases<'a> {
    /// The table of the level with this index, as the learner has filled it in.
    pub fn of(words: Words<'a>, level: usize) -> Option<Self> {
        let step = &words.lesson.steps[level];
        let (table, question) = (step.level()?.table()?.1, words.prose.section(step.id())?.question.as_ref()?);
        let mut choices = words.screen.saved.tables.get(level).cloned().unwrap_or_default();
        choices.resize(table.cases(), None);
        Some(Self { level, table, question, choices, innocent: &[], guilty: None })
    }

    pub fn open_cases(&self) -> usize {
        self.choices.iter().filter(|choice| choice.is_none()).count()
    }

    /// How few of the possible tables hold. The lesson check has tried them all.
    pub fn odds(&self) -> String {
        t!("table-odds", all = self.table.rules(), count = self.table.right_rules().count())
    }

    pub fn ask(&self) -> Html {
        with_examples(&self.question.ask)
    }

    /// The words for a row, a column or a choice. A number needs none.
    fn label(&self, id: &str) -> String {
        self.question.choice(id).map_or_else(|| id.to_owned(), |answer| plain(&answer.text))
    }

    fn text(&self, id: &str) -> &[Block] {
        self.question.choice(id).map_or(&[], |answer| &answer.text)
    }

    /// A column's example, with the row's in place of its `?`.
    fn example(&self, case: usize) -> Option<Html> {
        let RuleTable { rows, columns, .. } = self.table;
        let code =
            |id| inlines(self.text(id)).find_map(|it| if let Inline::Code(code) = it { Some(code) } else { None });
        let column = code(columns.get(case.checked_rem(columns.len())?)?).filter(|it| it.contains(OPEN))?;
        Some(example(&column.replace(OPEN, code(&rows[case / columns.len()])?)))
    }

    /// The choices in words, for a table on paper.
    pub fn legend(&self) -> String {
        Vec::from_iter(self.table.choices.iter().map(|id| self.label(id))).join(" / ")
    }

    /// The table below its question. On a phone, folding it away makes room for the run.
    pub fn foldable(&self, tap: Tap<'_>) -> Html {
        html! { <details open=true><summary>{ self.ask() }</summary>{ self.draw(tap) }</details> }
    }

    pub fn draw(&self, tap: Tap<'_>) -> Html {
        let RuleTable { rows, columns, .. } = self.table;
        let width = columns.len().max(1);
        let row = |(row, id): (usize, &String)| {
            html! { <tr><th scope="row">{ with_examples(self.text(id)) }</th>{ for (row * width..(row + 1) * width).map(|case| self.case(case, tap)) }</tr> }
        };
        html! {
            <table class={classes!("cases", columns.is_empty().then_some("list"))} data-table={self.level.to_string()}>
                if !columns.is_empty() {
                    <thead><tr><td />{ for columns.iter().map(|id| html! { <th scope="col">{ with_examples(self.text(id)) }</th> }) }</tr></thead>
                }
                <tbody>{ for rows.iter().enumerate().map(row) }</tbody>
            </table>
        }
    }

    fn case(&self, case: usize, tap: Tap<'_>) -> Html {
        let (RuleTable { rows, columns, choices, .. }, chosen) = (self.table, self.choices[case]);
        let words =
            |choice: Option<u8>| choice.map_or_else(|| "?".to_owned(), |it| self.label(&choices[usize::from(it)]));
        let width = columns.len().max(1);
        let place =
            Vec::from_iter([&rows[case / width]].into_iter().chain(columns.get(case % width)).map(|id| self.label(id)));
        let button = |shown: Option<u8>, press: Press, to: &Callback<Press>| {
            let pick = if let Press::Decide { choice, .. } = press { Some(choice.to_string()) } else { None };
            let label = t!("table-case", case = place.join(", "), choice = words(shown));
            html! {
                <button class="case" data-value={shown.filter(|_| shown == chosen).map(|it| it.to_string())} data-pick={pick.clone()} aria-label={label}
                    aria-pressed={pick.is_some().then(|| (shown == chosen).to_string())} disabled={self.innocent.contains(&case)}
                    onclick={to.reform(move |_| press.clone())}>{ words(shown) }</button>
            }
        };
        let decide = |choice: u8| Press::Decide { level: self.level, case, choice };
        let content = match tap {
            Tap::Decides(to) => (0..choices.len() as u8).map(|it| button(Some(it), decide(it), to)).collect(),
            Tap::Blames(to) => button(chosen, Press::Blame(case), to),
            Tap::Nothing => {
                html! { <span class="case" data-value={chosen.map(|it| it.to_string())}>{ for chosen.map(|_| words(chosen)) }</span> }
            }
        };
        html! { <td data-case={case.to_string()} class={classes!((self.guilty == Some(case)).then_some("guilty"))}>{ for self.example(case) }<div>{ content }</div></td> }
    }
}

fn inlines(text: &[Block]) -> impl Iterator<Item = &Inline> {
    text.iter().filter_map(|block| if let Block::Paragraph(inlines) = block { Some(inlines) } else { None }).flatten()
}

/// Draws code, such as `1 1 2`, like the terms, rounds and tokens on the board.
fn with_examples(text: &[Block]) -> Html {
    let draw = |inline: &Inline| match inline {
        Inline::Code(code) if code.contains(OPEN) => Html::default(),
        Inline::Code(code) => example(code),
        other => line(&[Block::Paragraph(vec![other.clone()])]),
    };
    inlines(text).map(draw).collect()
}

fn example(code: &str) -> Html {
    let number = |word: &str| html! { <b class={era_class(word.parse().ok())}>{ word.to_owned() }</b> };
    html! { <span class="example">{ for code.split_whitespace().map(number) }</span> }
}
