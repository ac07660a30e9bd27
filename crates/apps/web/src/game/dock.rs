//! What's below the board, or next to it during a question: the checker's advice, the choices, and the buttons.

use quorum_game::{
    Difficulty, Press,
    format::BoardStep,
    screen::{Advice, Report, RuleView, Task, Verdict},
};
use quorum_kernel::Text;
use quorum_lanes::Focus;
use quorum_text::say;
use yew::{Callback, Html, html};

use super::{
    GameSession,
    cases::{Cases, Tap},
    replay::WinReplay,
    rules::{choice, option_choice},
    takeaway::Takeaway,
    words::{Words, line, sentence},
};
use crate::{
    files::answer_words,
    widgets::{draw_icon, on_single_click},
};

/// The icons of a level's buttons, by their actions.
const ICONS: [(&str, &str); 5] =
    [("undo", "undo"), ("again", "seed"), ("restart", "seed"), ("hint", "help"), ("give-up", "shield")];

pub struct Dock<'a> {
    pub words: Words<'a>,
    pub press: &'a Callback<Press>,
    pub has_hints: bool,
    /// A win that's handed in can't be replaced with “It can't be done”.
    pub can_call: bool,
}

/// `on_next` leaves a finished step.
pub fn dock(
    words: Words<'_>,
    session: &GameSession,
    is_settled: bool,
    replay: Option<&WinReplay>,
    on_next: Option<&Callback<()>>,
    on_takeaway: Option<&Callback<Takeaway>>,
) -> Html {
    let (press, screen) = (&session.press, words.screen);
    let can_call = session.answer.as_ref().is_none_or(|work| work.moves().is_none());
    let dock = Dock { words, press, has_hints: session.terms.has_hints, can_call };
    // The other screens are about that answer.
    let answer = session.answer.as_ref().filter(|_| matches!(screen.task, Task::Play { .. } | Task::Reason { .. }));
    let answer = answer.and_then(|work| answer_words(work, Some((words.lesson, words.prose))));
    let take_back = || dock.button("take-back", t!("board-take-back"), Press::Rewind(screen.saved.moves.len()), true);
    let again = || dock.button("again", t!("board-again"), Press::Rewind(0), true);
    let (card, buttons) = match &screen.task {
        Task::Write { rule, report: Some(_), advice, is_over, .. } => {
            dock.writing(rule, dock.advice(None, *is_over, advice.as_ref()))
        }
        _ if !is_settled && screen.replay.is_none() => (Html::default(), dock.play_buttons(false)),
        _ if screen.stays_at_win() => {
            let go_on = main_button("repair", t!("board-to-repair"), press.reform(|()| Press::GoOn));
            (Html::default(), html! { <>{ again() }{ go_on }</> })
        }
        Task::Play { miss, is_over, advice } => {
            (dock.advice(miss.as_deref(), *is_over, advice.as_ref()), dock.play_buttons(true))
        }
        Task::Point { harmless } => {
            let id = if words.blocker_is_down() { "board-harmless-up" } else { "board-harmless" };
            (note(harmless.last().map(|node| say(&Text::new(id).with("node", *node)).into())), again())
        }
        Task::Won { blocker: None, .. } => {
            let is_proof = screen.par.is_none() && !words.is_graded;
            (note(is_proof.then(|| t!("board-blocker").into())), again())
        }
        Task::Won { .. } if screen.replay.is_some() => (Html::default(), again()),
        Task::Won { blocker: Some(node), .. } => {
            let what_if = dock.button("what-if", words.what_if(*node), Press::Point(*node), true);
            (note(Some(t!("board-blocker").into())), what_if)
        }
        Task::Repair { rule, options, report, unseen, .. } => {
            let why_not = unseen.as_ref().map(|id| dock.why_not(id, t!("board-why-not")));
            (dock.repair(rule, options, report.as_ref()), html! { <>{ again() }{ for why_not }</> })
        }
        Task::Write { rule, .. } => dock.writing(rule, Html::default()),
        Task::Sheet { report, unseen } => dock.sheet(report.as_ref(), unseen.as_deref()),
        Task::Tour { is_waiting, .. } => {
            // While a part is playing, the button skips to its end.
            let after = |at: usize| if *is_waiting { at + 1 } else { end_of_part(words, at) };
            let next = screen.replay.as_ref().filter(|it| it.at < it.of).map(|it| after(it.at));
            let go_on = |next| main_button("go-on", t!("board-go-on"), press.reform(move |()| Press::Seek(next)));
            (Html::default(), next.map(go_on).unwrap_or_default())
        }
        Task::Reason { options } => (dock.reasons(options), take_back()),
        Task::Called { reason } => (note(reason.as_deref().and_then(|id| words.reason(id))), take_back()),
        Task::Rule { rule, options, answer } => (dock.rule(rule, options, answer.as_ref()), again()),
        Task::Exam { tried } => (dock.exam(tried), Html::default()),
    };
    let way_on = match screen.saved.order {
        Some(order) if order.difficulty == Difficulty::Review => t!("board-next"),
        Some(_) => t!("board-another"),
        None if screen.step + 1 == words.lesson.steps.len() => t!("board-finish"),
        None => t!("board-next"),
    };
    let next = on_next.filter(|_| screen.is_done && (is_settled || screen.replay.is_some()));
    let next = next.map(|on_next| main_button("next", way_on, on_next.clone()));
    let offered = |open| Takeaway::offered(words.lesson, screen).into_iter().map(move |takeaway| takeaway.button(open));
    let takeaways = on_takeaway.filter(|_| is_settled || screen.replay.is_some()).into_iter().flat_map(offered);
    let has_others = replay.is_none_or(|replay| replay.focus == Focus::Run);
    html! {
        <div class="dock">
            <div class="card" aria-live="polite">{ card }</div>
            <>if let Some(answer) = answer { <p class="proof handed-in" data-answer="">{ t!("answer-kept", answer = answer) }</p> }</>
            <div class="buttons">
                <>{ for replay.map(WinReplay::buttons) }</>
                <>if has_others { <>{ for takeaways }</><>{ buttons }</><>{ for next }</> }</>
            </div>
        </div>
    }
}

/// How many of a tour's moves are made when the part with the next one ends.
fn end_of_part(words: Words<'_>, at: usize) -> usize {
    let Some(BoardStep::Tour(tour)) = words.lesson.steps[words.screen.step].on_board() else { return at + 1 };
    tour.stops.iter().fold(0, |end, stop| if end > at { end } else { end + stop.moves.len() })
}

fn note(text: Option<Html>) -> Html {
    text.map(|text| html! { <p class="advice">{ text }</p> }).unwrap_or_default()
}

pub fn main_button(action: &'static str, words: String, on_press: Callback<()>) -> Html {
    html! { <button key={action} class="key main" data-action={action} data-main={action} onclick={on_single_click(on_press)}>{ words }</button> }
}

/// What the gremlin has tried without success.
fn survival(report: &Report) -> Option<Html> {
    let Verdict::Holds(count) = report.verdict else { return None };
    Some(html! { <p class="proof">{ t!("board-survived", attacks = report.survived.len(), count = count) }</p> })
}

impl Dock<'_> {
    pub fn button(&self, action: &'static str, words: String, press: Press, is_enabled: bool) -> Html {
        // A double click on Undo takes back two moves, but a call or a second hint can cost the medal.
        let is_harmless = matches!(press, Press::Rewind(_));
        let on_press = self.press.reform(move |()| press.clone());
        let onclick = if is_harmless { on_press.reform(|_| ()) } else { on_single_click(on_press) };
        let icon = ICONS.iter().find(|(own, _)| *own == action).map(|(_, icon)| draw_icon(icon));
        html! { <button key={action} class="key" data-action={action} disabled={!is_enabled} {onclick}>{ for icon }{ words }</button> }
    }

    /// The main button while there's a wrong option that the learner has to see.
    fn why_not(&self, id: &str, words: String) -> Html {
        let id = id.to_owned();
        main_button("why-not", words, self.press.reform(move |()| Press::Choose(id.clone())))
    }

    fn play_buttons(&self, is_open: bool) -> Html {
        let (screen, moves) = (self.words.screen, self.words.screen.saved.moves.len());
        let has_hinted =
            matches!(screen.task, Task::Play { advice: Some(Advice::Winnable { .. } | Advice::Hopeless { .. }), .. });
        let hint = if has_hinted { t!("board-hint-more") } else { t!("board-hint") };
        html! {
            <>
                { self.button("undo", t!("board-undo"), Press::Rewind(moves.saturating_sub(1)), moves > 0) }
                { self.button("restart", t!("board-restart"), Press::Rewind(0), moves > 0) }
                { for self.has_hints.then(|| self.button("hint", hint, Press::Hint, is_open)) }
                { self.button("give-up", t!("board-give-up"), Press::GiveUp, is_open && self.can_call) }
            </>
        }
    }

    fn advice(&self, miss: Option<&str>, is_over: bool, advice: Option<&Advice>) -> Html {
        let section = self.words.section();
        // The level's hint isn't about the gremlin's positions.
        let is_level = matches!(self.words.screen.task, Task::Play { .. });
        let hint = section.filter(|_| is_level).map(|section| line(&section.hint)).unwrap_or_default();
        let miss = section.zip(miss).and_then(|(section, id)| section.misses.iter().find(|aside| aside.id == id));
        note(match advice {
            None if let Some(aside) = miss => Some(line(&aside.text)),
            None if !self.has_hints => is_over.then(|| t!("board-over-graded").into()),
            None => is_over.then(|| t!("board-over").into()),
            Some(Advice::Winnable { moves, next: None }) => {
                Some(html! { <>{ hint }{ " " }<b>{ t!("board-winnable", count = *moves) }</b></> })
            }
            Some(Advice::Winnable { .. }) => Some(t!("board-next-move").into()),
            Some(Advice::Lost { at, why }) => {
                let sentence = |(speaker, words): &(Option<quorum_kernel::NodeId>, Text)| match speaker {
                    Some(node) => t!("board-says", node = *node, words = words.clone()),
                    None => say(words),
                };
                let why = why.iter().map(sentence).collect::<Vec<_>>().join(" ");
                let back = self.button("go-back", t!("board-go-back"), Press::Rewind(at - 1), true);
                Some(html! { <><b>{ t!("board-lost", number = *at) }</b>{ " " }{ why }{ back }</> })
            }
            Some(Advice::Hopeless { is_said: false }) => Some(hint),
            Some(Advice::Hopeless { is_said: true }) => Some(t!("board-hopeless").into()),
            Some(Advice::Unknown) => Some(t!("board-unknown").into()),
            Some(Advice::WrongCall) => Some(t!("board-wrong-call").into()),
            Some(Advice::NothingGenerated) => Some(t!("board-nothing-generated").into()),
        })
    }

    fn reasons(&self, options: &[(String, bool)]) -> Html {
        let option = |(id, is_wrong): &(String, bool)| {
            choice(id, self.words.with_option(id).unwrap_or_default(), is_wrong.then_some(false), false, self.press)
        };
        html! {
            <div class="repair reasons">
                <h2>{ t!("board-reasons") }</h2>
                <div class="choices">{ for options.iter().map(option) }</div>
            </div>
        }
    }

    fn repair(&self, rule: &str, options: &[(String, Option<bool>)], report: Option<&Report>) -> Html {
        let current = report.and_then(|report| report.option.as_deref());
        let option = |id: &String| {
            let result = options.iter().find(|(own, _)| own == id).and_then(|(_, result)| *result);
            option_choice(self.words, id, result, current == Some(id), self.press)
        };
        html! {
            <div class="repair">
                <h2>{ t!("board-repair") }</h2>
                <p>{ sentence(self.words.sheet(), rule, current.filter(|_| report.and_then(survival).is_some())) }</p>
                <div class="choices">{ for self.words.shuffled(options.iter().map(|(id, _)| id)).into_iter().map(option) }</div>
                { for report.and_then(survival) }
            </div>
        }
    }

    /// A repair that only the grader judges.
    fn rule(&self, rule: &str, options: &[String], answer: Option<&String>) -> Html {
        let option = |id: &String| option_choice(self.words, id, None, answer == Some(id), self.press);
        html! {
            <div class="repair" data-rule-answer={answer.cloned().unwrap_or_default()}>
                if let Some(cases) = Cases::of(self.words, self.words.screen.step) {
                    <h2>{ t!("table-decide") }</h2>
                    { cases.foldable(Tap::Decides(self.press)) }
                } else {
                    <h2>{ t!("assigned-repair") }</h2>
                    <p>{ sentence(self.words.sheet(), rule, answer.map(String::as_str)) }</p>
                    <div class="choices">{ for self.words.shuffled(options.iter()).into_iter().map(option) }</div>
                }
                if answer.is_some() { <p class="proof">{ t!("board-called-about") }</p> }
            </div>
        }
    }

    /// The card and the buttons of the finale.
    fn sheet(&self, report: Option<&Report>, unseen: Option<&str>) -> (Html, Html) {
        let rules = &self.words.screen.rules;
        let Some(report) = report else {
            let is_blank =
                |rule: &&RuleView| rule.option.is_none() && (rule.table.is_some() || !rule.choices.is_empty());
            let button = match rules.iter().filter(is_blank).count() {
                0 if self.words.screen.is_done => self.button("own-sheet", t!("board-own-sheet"), Press::Attack, true),
                0 => main_button("attack", t!("board-attack"), self.press.reform(|()| Press::Attack)),
                count => self.button("blanks", t!("board-blanks-left", count = count), Press::Attack, false),
            };
            return (Html::default(), button);
        };
        let Some(rule) = self.words.blamed_rule(report) else {
            // Picking an option that's in its blank already only shows the others again.
            let reopen = |id| self.button("break-rule", t!("board-break-rule"), Press::Choose(id), true);
            let button = match unseen {
                Some(id) => Some(self.why_not(id, t!("board-last-rule"))),
                None => {
                    rules.iter().find_map(|rule| rule.option.clone().filter(|id| rule.choices.contains(id))).map(reopen)
                }
            };
            return (survival(report).unwrap_or_default(), button.unwrap_or_default());
        };
        let option = |id: &String| {
            let is_blamed = report.option.as_ref() == Some(id);
            option_choice(self.words, id, is_blamed.then_some(false), is_blamed, self.press)
        };
        if let Some(cases) = rule.table.and_then(|level| Cases::of(self.words, level)) {
            let table = cases.foldable(Tap::Decides(self.press));
            return (html! { <div class="repair"><h2>{ t!("board-alone") }</h2>{ table }</div> }, Html::default());
        }
        let card = html! {
            <div class="repair">
                <h2>{ t!("board-alone") }</h2>
                <p>{ sentence(self.words.sheet(), &rule.id, None) }</p>
                <div class="choices">{ for self.words.shuffled(rule.choices.iter()).into_iter().map(option) }</div>
            </div>
        };
        (card, Html::default())
    }

    fn exam(&self, tried: &[String]) -> Html {
        let step = self.words.lesson.steps[self.words.screen.step].on_board();
        let (Some(question), Some(BoardStep::Exam(exam))) =
            (self.words.section().and_then(|section| section.question.as_ref()), step)
        else {
            return Html::default();
        };
        let answer = |id: &String| {
            let text = question.choice(id).map(|answer| line(&answer.text)).unwrap_or_default();
            choice(id, text, tried.contains(id).then(|| *id == exam.right), tried.last() == Some(id), self.press)
        };
        html! {
            <div class="repair">
                <p>{ line(&question.ask) }</p>
                <div class="choices">{ for self.words.shuffled(exam.answers.iter().map(|it| &it.id)).into_iter().map(answer) }</div>
                { note(tried.last().and_then(|id| question.choice(id)).map(|answer| line(&answer.why))) }
            </div>
        }
    }
}
