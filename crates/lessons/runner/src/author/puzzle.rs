//! Turns a run into a puzzle. A person acts at any moment, but a puzzle only waits at some. So this tries rules for where time
//! waits, until the run's actions win at those moments.

use quorum_kernel::Text;
use quorum_lesson::{BudgetItem, CLOCK_BACK_MS};
use quorum_sim::{Label, Micros};
use serde_json::{Value, json};

use super::{
    Author, Goal, fields,
    tape::{Action, Tape, kind},
};
use crate::{
    move_writer::{Moment, MoveWriter},
    solve::{
        board::{Board, Standing},
        ways,
    },
};

/// A puzzle starts this long before its first move, if it can, so that the learner has to find the moment.
const LEAD: Micros = 100_000;
/// The values that are tried for `patience-ms`, besides the pauses in the run.
const PATIENCES_MS: [u64; 6] = [1_000, 400, 200, 100, 30, 3_000];
/// The most events for trying one set of rules.
const EVENTS_MAX: u64 = 15_000;

impl Author<'_> {
    /// The `old` rules come first. If no rules work, the step has none, and the learner plays and pauses as the author did.
    pub(super) fn puzzle(&self, tape: &Tape, goal: &Goal, old: &Value) -> Result<Value, Text> {
        let actions = tape.actions_after(tape.start);
        if actions.is_empty() {
            return Err(Text::new("author-no-move"));
        }
        if let Some(puzzle) = self.timed_puzzle(tape, goal, &actions, old) {
            return Ok(puzzle);
        }
        let mut step = self.task(tape, tape.start, goal, &allowed(&actions, 0));
        fields(&mut step)["solution"] = tape.moves(tape.start, tape.end()).into();
        if let Some(reach) = step.get_mut("reach").and_then(Value::as_object_mut) {
            reach.remove("budget");
        }
        self.checked(step)
    }

    /// A search chooses the order of all events. If its faults also work in a timed run, they become a puzzle. Otherwise,
    /// the learner chooses each event too.
    pub(super) fn puzzle_from_search(&self, tape: &Tape) -> Result<Value, Text> {
        let goal = Goal::Break((*tape.broken().first().ok_or_else(|| Text::new("author-no-goal"))?).to_owned());
        for left_out in [&["deliver", "fire"][..], &["deliver"]] {
            let mut actions = tape.actions_after(tape.start);
            actions.retain(|action| !left_out.contains(&action.label.verb()));
            if let Some(puzzle) = self.timed_puzzle(tape, &goal, &actions, &Value::Null) {
                return Ok(puzzle);
            }
        }
        let mut events = Vec::from_iter(tape.events().skip(tape.start.0 as usize).map(|(event, _)| event));
        events.retain(|event| event.label.verb() != "lost");
        // No time may pass before the first event, or others would overtake it.
        let mut step = self.task(tape, tape.after_event(tape.start.0), &goal, &allowed(&events, 0));
        let own = fields(&mut step);
        own["budget"].as_object_mut().into_iter().for_each(|budget| budget.retain(|name, _| name != "deliveries"));
        (own["mode"], own["par"]) = ("manual".into(), events.len().into());
        own["solution"] = events.iter().map(|event| json!({ "act": event.label.as_str() })).collect();
        let step = self.checked(step).or_else(|_| self.puzzle(tape, &goal, &Value::Null));
        step.map_err(|why| Text::new("author-no-step").with("why", why))
    }

    fn timed_puzzle(&self, tape: &Tape, goal: &Goal, actions: &[Action], old: &Value) -> Option<Value> {
        let own = json!({ "controls": old["controls"], "budget": old["budget"], "puzzle": old["puzzle"] });
        let mut all_rules = Vec::from_iter(old["puzzle"].is_object().then_some(own));
        for pace in paces(tape, actions) {
            // Time runs on for as long as a move is left, so a spare one also gives the harm time to happen.
            let mut rules = allowed(actions, 1);
            rules["puzzle"] = pace;
            all_rules.push(rules);
        }
        let first = actions.first()?;
        let mut starts = Vec::from_iter((first.label.verb() != "invoke").then(|| tape.before_start(LEAD)));
        starts.push(tape.start);
        starts.dedup();
        let attempt = |(rules, start): (&Value, &Moment)| {
            self.settle_puzzle(self.with_actions(self.task(tape, *start, goal, rules), tape, actions)?).ok()
        };
        all_rules.iter().flat_map(|rules| starts.iter().map(move |start| (rules, start))).find_map(attempt)
    }

    /// Gives a puzzle a solution with the run's actions, if they win at moments at which time waits.
    pub(super) fn with_actions(&self, mut step: Value, tape: &Tape, actions: &[Action]) -> Option<Value> {
        let buttons = &fields(&mut step)["puzzle"]["buttons"];
        let name = |action: &Action| {
            let mut buttons = buttons.as_array().into_iter().flatten();
            let button = buttons.find(|button| button["acts"] == json!([action.label.as_str()]));
            button.and_then(|button| button["id"].as_str()).unwrap_or(action.label.as_str()).to_owned()
        };
        let names = Vec::from_iter(actions.iter().map(name));
        self.with_solution(step, &names, pauses(tape, actions).into_iter().max()?)
    }

    /// A `break` or `reach` step without a solution.
    pub(super) fn task(&self, tape: &Tape, start: Moment, goal: &Goal, rules: &Value) -> Value {
        let mut step = tape.frame(self.lesson, start);
        for (name, value) in rules.as_object().into_iter().flatten().filter(|(_, value)| !value.is_null()) {
            step[name] = value.clone();
        }
        step["solution"] = json!([]);
        let (kind, name, value) = match goal {
            Goal::Reach(until) => ("reach", "until", until.clone()),
            Goal::Break(id) | Goal::Turn(id) => ("break", "property", json!(id)),
        };
        step[name] = value;
        json!({ kind: step })
    }

    pub(super) fn board(&self, step: &Value) -> Option<Board> {
        let dials = self.lesson_of(&[step]).ok()?.steps.pop()?.frame.dials;
        Board::new(self.protocol, self.bind(&[step]).ok()?, &dials)
    }

    /// Gives a puzzle a solution with these moves in this order, if there is one that passes the check.
    pub(super) fn with_solution(&self, mut step: Value, names: &[String], longest_pause: Micros) -> Option<Value> {
        let mut board = self.board(&step)?;
        let start = (board.history().index(), board.at());
        board.wait_at_least(longest_pause);
        wins_with(&mut board, names, EVENTS_MAX)?.then_some(())?;
        let end = (board.history().index(), board.at());
        fields(&mut step)["solution"] = MoveWriter::new(board.history(), start).up_to(end).into();
        fields(&mut step)["par"] = board.moves().into();
        self.checked(step).ok()
    }

    /// Makes the shortest win the solution, and says whether `par` is proved.
    pub(super) fn settle_puzzle(&self, mut step: Value) -> Result<Value, Text> {
        let fault = self.check(&[&step]).err();
        let Some(mut board) = self.board(&step) else { return fault.map_or(Ok(step), Err) };
        let par = board.solution.len();
        let own = Vec::from_iter(board.solution.iter().map(|one| one.name.clone()));
        let (ways, tried) = ways::find(&mut board, u32::try_from(par).unwrap_or(u32::MAX));
        let better = ways.iter().filter(|way| fault.is_some() || way.len() < par);
        let better = better.map(|way| Vec::from_iter(way.iter().map(|one| one.name.clone())));
        let mut candidates = better.chain(fault.is_some().then_some(own));
        match (candidates.find_map(|names| self.with_solution(step.clone(), &names, 0)), fault.clone()) {
            (Some(better), _) => step = better,
            (None, Some(_)) => return Err(Text::new("author-no-win")),
            (None, None) => {}
        }
        let own = fields(&mut step);
        let is_proved = u64::from(tried) + 1 >= own["par"].as_u64().unwrap_or(par as u64);
        if let Some(puzzle) = own["puzzle"].as_object_mut() {
            puzzle.remove("par-unproved");
            puzzle.extend((!is_proved).then(|| ("par-unproved".to_owned(), true.into())));
        }
        Ok(step)
    }
}

/// Tries the first move at each wait, and the others after it. After a win, the board stays there. `None` if the board
/// gets beyond `events_max`.
fn wins_with(board: &mut Board, names: &[String], events_max: u64) -> Option<bool> {
    // A message's number changes with the timing.
    let kind = |name: &str| name.split('#').next().map(str::to_owned);
    while board.events < events_max {
        if let Some((name, rest)) = names.split_first() {
            let (here, offers) = (board.position(), [board.offers(), board.offers_on_other_messages()].concat());
            for offer in offers.iter().filter(|offer| kind(&offer.name) == kind(name)) {
                match board.make(offer) {
                    Standing::Won => return Some(true),
                    Standing::Open if wins_with(board, rest, events_max)? => return Some(true),
                    _ => board.return_to(&here),
                }
            }
        }
        match board.let_run() {
            Standing::Open => {}
            end => return Some(end == Standing::Won),
        }
    }
    None
}

/// The time after each action.
fn pauses(tape: &Tape, actions: &[Action]) -> Vec<Micros> {
    let times = Vec::from_iter(actions.iter().map(|action| action.at).chain([tape.end().1]));
    times.windows(2).map(|pair| pair[1] - pair[0]).collect()
}

/// The values of `puzzle` that are worth trying for these actions.
pub(super) fn paces(tape: &Tape, actions: &[Action]) -> Vec<Value> {
    let own_ms = pauses(tape, actions).into_iter().map(|us| us / 1_000).filter(|ms| *ms >= 5).take(3);
    let (patiences, mut all) = (PATIENCES_MS.into_iter().chain(own_ms), Vec::new());
    let mut holds = vec![held(tape, actions, false), held(tape, actions, true)];
    holds.dedup();
    for (hold, patience) in holds.iter().flat_map(|hold| patiences.clone().map(move |ms| (hold, ms))) {
        let mut pace = json!({ "hold": hold, "patience-ms": patience, "buttons": buttons(actions) });
        if let Some(ms) = actions.iter().find_map(|action| delay_ms(&action.label)) {
            pace["delay-ms"] = ms.into();
        }
        all.push(pace);
    }
    all
}

/// The `controls` and the `budget` for these actions, with `spare` more of each fault.
fn allowed(actions: &[Action], spare: u64) -> Value {
    let (mut controls, mut budget) = (Vec::new(), json!({}));
    for Action { label, .. } in actions {
        let verbs =
            [Some(label.verb()), label.interrupted_step().as_ref().map(Label::verb)].map(|it| it.map(str::to_owned));
        let needed =
            verbs.into_iter().flatten().filter(|verb| verb == label.verb() || ["invoke", "restart"].contains(&&**verb));
        controls.extend(Vec::from_iter(needed.filter(|verb| !controls.contains(verb))));
        if let Some(item) = BudgetItem::of(label) {
            let none = if item.is_fault() { spare } else { 0 };
            budget[item.word()] = (budget[item.word()].as_u64().unwrap_or(none) + 1).into();
        }
    }
    json!({ "controls": controls, "budget": budget })
}

/// Buttons for the kinds of actions that the stage doesn't offer, or only on a card.
pub(super) fn buttons(actions: &[Action]) -> Vec<Value> {
    let is_hidden = |label: &Label| match label.verb() {
        "clock" => !label.as_str().ends_with(&format!(" -{CLOCK_BACK_MS}ms")),
        verb => ["invoke", "disconnect"].contains(&verb) || label.interrupted_step().is_some(),
    };
    let mut labels: Vec<&Label> = Vec::new();
    for Action { label, .. } in actions {
        if !labels.contains(&label) && actions.iter().any(|it| it.label.verb() == label.verb() && is_hidden(&it.label))
        {
            labels.push(label);
        }
    }
    // The run's order would give the solution away.
    labels.sort_by_key(|label| quorum_kernel::digest(label.as_str()));
    (1..).zip(labels).map(|(n, label)| json!({ "id": format!("button-{n}"), "acts": [label.as_str()] })).collect()
}

/// The kinds of messages that wait: those that the actions are about, and maybe those that arrive right after the others.
fn held(tape: &Tape, actions: &[Action], with_next: bool) -> Vec<String> {
    let next = |action: &Action| tape.events().skip(action.index as usize).find_map(|(event, _)| kind(&event.label));
    let of = |action: &Action| kind(&action.label).or_else(|| with_next.then(|| next(action))?);
    let mut kinds = Vec::from_iter(actions.iter().filter_map(of));
    kinds.sort();
    kinds.dedup();
    kinds
}

fn delay_ms(label: &Label) -> Option<u32> {
    label.as_str().strip_prefix("delay ")?.rsplit(' ').next()?.strip_suffix("ms")?.parse().ok()
}
