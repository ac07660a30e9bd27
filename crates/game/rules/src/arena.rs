//! A position with its verbs and its goal. Only this part of the crate is compiled for each protocol.

mod copying;
mod drawing;
mod journal;
mod mover;
mod moves;
mod position;
mod script;
mod search;
mod terms;
mod tracing;

use std::cell::OnceCell;

use quorum_kernel::{Action, CaseTable, Choice, NodeId, Setting, Text, World, digest};
use serde::{Deserialize, Serialize};

use self::{journal::Journal, moves::Move, position::Position, search::Search, terms::Terms};
use crate::{
    NeededRules, Playable,
    format::{Challenge, DeadEnd, Fault},
    frame::Frame,
    peaks::Peaks,
    trace::Trace,
};
pub use copying::gist;
pub use script::Script;
pub use search::STATES_MAX;
pub(crate) use terms::cuts_a_person;

/// The most moves in one attempt.
pub const MOVES_MAX: usize = 200;

/// The label of a move that no level offers. It clears the letters from a position.
pub(crate) const DROP_ALL: &str = "drop all";

/// What an arena is made from.
pub(crate) struct Setup<'a> {
    pub choice: Choice,
    pub challenge: &'a Challenge,
    pub misses: &'a [DeadEnd],
    /// Whether it's a fault if one of the start's moves is impossible. If not, the move is left out.
    pub is_strict: bool,
    /// Whether every reply waits for a move.
    pub holds_replies: bool,
    /// Whether a `timeout` that names no node applies to people too. Only the check asks what would happen then.
    pub times_out_people: bool,
    /// The most positions in one search.
    pub states_max: usize,
}

impl<'a> Setup<'a> {
    /// A position as it's written, without misses.
    pub fn new(choice: Choice, challenge: &'a Challenge) -> Self {
        Self {
            choice,
            challenge,
            misses: &[],
            is_strict: true,
            holds_replies: false,
            times_out_people: false,
            states_max: STATES_MAX,
        }
    }
}

/// How many random games find a level's peaks.
const PEAK_GAMES: u32 = 16;
/// How many moves each of those has at most.
const PEAK_MOVES: u32 = 12;

/// The board of some protocol.
#[derive(Clone, Copy, Debug)]
pub struct AnyBoard {
    /// The protocol's ID.
    pub id: &'static str,
    /// The English text that its games need, in Fluent syntax.
    pub english: [&'static str; 2],
    /// See [`Playable::NEEDED_RULES`].
    pub needed_rules: NeededRules,
    /// The rules that learners can write as tables.
    pub cases: &'static [CaseTable],
    /// See [`Playable::OWN_VALUES`].
    pub(crate) own_values: &'static [&'static str],
    pub(crate) settings: &'static [Setting],
    pub(crate) open: fn(&Setup<'_>) -> Result<Box<dyn Arena>, Fault>,
}

impl AnyBoard {
    /// The board of the protocol `P`.
    pub const fn of<P: Playable>() -> Self {
        Self {
            id: P::ID,
            english: [P::SHARED_ENGLISH, P::ENGLISH],
            needed_rules: P::NEEDED_RULES,
            cases: P::CASES,
            own_values: P::OWN_VALUES,
            settings: P::SETTINGS,
            open: |setup| Ok(Box::new(TypedArena::<P>::new(setup)?)),
        }
    }
}

/// How some moves have turned out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The labels of the moves that were made.
    pub moves: Vec<String>,
    /// Whether they reach the goal.
    pub is_won: bool,
    /// The ID of the level's miss that has ended the attempt.
    pub miss: Option<String>,
    /// How many different positions the next move can lead to.
    pub outcomes: usize,
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Solution {
    /// The fewest moves that reach the goal.
    Moves(Vec<String>),
    /// Nothing does. The search has seen all of these positions.
    Impossible(usize),
    /// The search has stopped at [`STATES_MAX`], or after as much work as that many usual positions take.
    Unknown,
}

/// A position with its verbs and its goal. Moves are given by their labels, from the start.
pub trait Arena {
    /// Makes moves, up to the first one that isn't possible.
    fn attempt(&self, moves: &[String]) -> Attempt;

    /// Repeats moves that were made under other rules. A letter that doesn't exist is replaced with another one on the
    /// same link, a request can go to another server, and other impossible moves are left out.
    fn repeat(&self, moves: &[String]) -> Attempt;

    /// Whether one of these attacks wins. Each of their moves is a [`gist`]. It tries every possible move with that
    /// gist, and skips the move if there's none.
    fn is_won_by_copying(&self, attacks: &[&[String]]) -> bool;

    /// Searches for the shortest way to the goal after these moves.
    fn solve(&self, moves: &[String]) -> Solution;

    /// The most of these moves after which the goal can still be reached. `None` if there's no way, or none is known.
    fn last_chance(&self, moves: &[String]) -> Option<usize>;

    /// Draws the last of these moves, which can use any verb. *Let go* takes several frames. `None` if a move is
    /// impossible.
    fn frames(&self, moves: &[String]) -> Option<Vec<Frame>>;

    /// Everything that happens up to the end of these moves, which can use any verb. A level with a twin has two traces,
    /// and there are none if a move is impossible.
    fn traces(&self, moves: &[String]) -> Vec<Trace>;

    /// The most that the board shows in some random games. A search would be complete, but too slow for opening a level.
    fn peaks(&self) -> &Peaks;

    /// How many of these games are won if each move is drawn from the possible ones.
    fn random_wins(&self, games: u32) -> u32;

    /// The servers on the board.
    fn servers(&self) -> Vec<NodeId>;

    /// What has led to the start, as the actions of a run with a clock.
    fn script(&self) -> Script;
}

struct TypedArena<P: Playable> {
    terms: Terms<P>,
    start: Play<P>,
    peaks: OnceCell<Peaks>,
}

/// A position, and how it came about.
#[derive(Clone)]
struct Play<P: Playable> {
    position: Position<P>,
    journal: Journal<P>,
}

impl<P: Playable> Play<P> {
    /// Makes the moves in a level's `field`. Unless it `is_strict`, impossible ones are left out.
    fn set_up(
        world: World<P>,
        terms: &Terms<P>,
        is_strict: bool,
        field: &str,
        labels: &[String],
    ) -> Result<Self, Fault> {
        let mut journal = Journal::default();
        let position = Position::start(world, terms, &mut journal);
        let mut play = Self { position, journal };
        for (index, label) in labels.iter().enumerate() {
            let fault = |problem| Fault::new(format!("{field}[{index}]"), problem);
            let label = terms::with_plain_spaces(label);
            let (label, is_required) =
                label.strip_suffix('?').map_or((label.as_str(), is_strict), |label| (label, false));
            terms::Permit::<P>::of_label(label, play.position.world.members()).map_err(fault)?;
            if !play.make_free(label, terms) && is_required {
                return Err(fault(drawing::impossible(label, &play.position, &play.journal)));
            }
        }
        play.position.begin(terms);
        play.journal.begin(None);
        Ok(play)
    }

    fn make(&mut self, one: &Move<P>, terms: &Terms<P>) {
        self.journal.begin(Some(drawing::sentence(one, &self.position)));
        self.position.play(one, terms, Some(&mut self.journal));
    }

    fn label(&self, one: &Move<P>) -> String {
        moves::label(one, &self.position, &self.journal)
    }

    /// The labels of moves that are made one after the other.
    fn spell(mut self, way: &[Move<P>], terms: &Terms<P>) -> Vec<String> {
        let label = |one: &Move<P>| {
            let label = self.label(one);
            self.make(one, terms);
            label
        };
        way.iter().map(label).collect()
    }

    /// The move with this label. Without its number, a label means the newest such letter.
    fn find(&self, mut moves: Vec<Move<P>>, label: &str) -> Option<Move<P>> {
        let label = terms::with_plain_spaces(label);
        let fits =
            |own: &str| own.strip_prefix(&label).is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', '#']));
        let at = moves.iter().rposition(|one| one.is_possible && fits(&self.label(one)))?;
        Some(moves.swap_remove(at))
    }

    /// Makes a move that needs no verb of the level's, and costs nothing. Returns whether it was possible.
    fn make_free(&mut self, label: &str, terms: &Terms<P>) -> bool {
        if label == DROP_ALL {
            // A client can send its request again after each drop.
            let dropped = (0..self.position.letters.len()).take_while(|_| self.make_free("drop", terms)).count();
            self.journal.begin(Some(Text::new("board-did-drop-all")));
            return dropped > 0;
        }
        let permit = terms::Permit::of_label(label, self.position.world.members());
        let found = permit.ok().and_then(|permit| self.find(moves::free(&self.position, &permit), label));
        found.map(|one| self.make(&one, terms)).is_some()
    }
}

impl<P: Playable> TypedArena<P> {
    fn new(setup: &Setup<'_>) -> Result<Self, Fault> {
        let config = P::configure(&setup.choice).map_err(|bad| Fault::new("cluster", bad.text()))?;
        let timing = P::timing(&config);
        let world = World::new(config, timing);
        let terms = Terms::new(setup, &world)?;
        let set_up = |field, labels| Play::set_up(world.clone(), &terms, setup.is_strict, field, labels);
        let mut start = set_up("start", &setup.challenge.start)?;
        if !setup.challenge.twin.is_empty() {
            let Play { position, journal } = set_up("twin", &setup.challenge.twin)?;
            (start.position.twin, start.journal.twin) = (Some(Box::new(position)), Some(Box::new(journal)));
        }
        Ok(Self { terms, start, peaks: OnceCell::new() })
    }

    /// The positions after none, one, two… of these moves, up to the first impossible one.
    fn replay(&self, labels: &[String]) -> Vec<Play<P>> {
        let mut plays = vec![self.start.clone()];
        for label in labels.iter().take(MOVES_MAX) {
            let mut play = plays[plays.len() - 1].clone();
            let Some(one) = play.find(moves::list(&play.position, &self.terms), label) else { break };
            play.make(&one, &self.terms);
            plays.push(play);
        }
        plays
    }

    fn after(&self, labels: &[String]) -> Play<P> {
        self.replay(labels).pop().expect("there's always a start")
    }

    /// The same with moves that can use any verb. `None` if one is impossible.
    fn after_any(&self, labels: &[String]) -> Option<Play<P>> {
        let mut play = self.start.clone();
        for label in labels.iter().take(MOVES_MAX + 1) {
            match play.find(moves::list(&play.position, &self.terms), label) {
                Some(one) => play.make(&one, &self.terms),
                None => play.make_free(label, &self.terms).then_some(())?,
            }
        }
        Some(play)
    }

    fn random_move(&self, position: &Position<P>, game: u32, turn: u32) -> Option<Move<P>> {
        let mut moves = moves::possible(position, &self.terms);
        let drawn = digest(&(game, turn)).checked_rem(moves.len() as u64)?;
        Some(moves.swap_remove(drawn as usize))
    }

    fn judge(&self, position: &Position<P>, moves: Vec<String>) -> Attempt {
        let mut keys = Vec::new();
        for one in moves::possible(position, &self.terms) {
            let key = position.after(&one, &self.terms).key(&self.terms);
            if !keys.contains(&key) {
                keys.push(key);
            }
        }
        let miss = position.miss.map(|index| self.terms.misses[index].0.clone());
        Attempt { moves, is_won: position.is_won(&self.terms), miss, outcomes: keys.len() }
    }
}

impl<P: Playable> Arena for TypedArena<P> {
    fn attempt(&self, moves: &[String]) -> Attempt {
        let plays = self.replay(moves);
        self.judge(&plays[plays.len() - 1].position, moves[..plays.len() - 1].to_vec())
    }

    fn repeat(&self, moves: &[String]) -> Attempt {
        let (mut play, mut made) = (self.start.clone(), Vec::new());
        for label in moves.iter().take(MOVES_MAX) {
            let is_about_letter = label.contains('>') && label.split(' ').all(|word| word != "after");
            let similar =
                if is_about_letter { label.rsplit_once(' ').map(|it| it.0) } else { terms::without_server(label) };
            let find = |label| play.find(moves::list(&play.position, &self.terms), label);
            if let Some(one) = find(label).or_else(|| find(similar?)) {
                made.push(play.label(&one));
                play.make(&one, &self.terms);
            }
        }
        self.judge(&play.position, made)
    }

    fn is_won_by_copying(&self, attacks: &[&[String]]) -> bool {
        self.is_won_after(&self.start, attacks)
    }

    fn solve(&self, moves: &[String]) -> Solution {
        let (play, mut search) = (self.after(moves), Search::new(&self.terms));
        match search.from(&play.position) {
            Ok(Some(way)) => Solution::Moves(play.spell(&way, &self.terms)),
            Ok(None) => Solution::Impossible(search.states()),
            Err(search::TooLarge) => Solution::Unknown,
        }
    }

    fn last_chance(&self, moves: &[String]) -> Option<usize> {
        // A search that fails has only seen lost positions, so the next one doesn't have to look at those again.
        let mut search = Search::new(&self.terms);
        for (count, play) in self.replay(moves).iter().enumerate().rev() {
            if search.from(&play.position).ok()?.is_some() {
                return Some(count);
            }
        }
        None
    }

    fn frames(&self, moves: &[String]) -> Option<Vec<Frame>> {
        let Play { position, journal } = self.after_any(moves)?;
        let mut frames = drawing::frames(&position, &journal, &self.terms);
        frames.last_mut()?.quiet_ticks = drawing::quiet_ticks(&position, &journal, &self.terms);
        Some(frames)
    }

    fn traces(&self, moves: &[String]) -> Vec<Trace> {
        let Some(Play { position, journal }) = self.after_any(moves) else { return Vec::new() };
        let twins = self.start.journal.twin.as_deref().zip(journal.twin.as_deref());
        let trace = |(start, end): (&Journal<P>, &Journal<P>)| {
            let world = World::new(position.world.config().clone(), position.world.timing());
            tracing::trace(world, end, start, position.is_won(&self.terms))
        };
        [(&self.start.journal, &journal)].into_iter().chain(twins).map(trace).collect()
    }

    fn peaks(&self) -> &Peaks {
        self.peaks.get_or_init(|| {
            let mut peaks = Peaks::default();
            let mut look_at = |Play { position, journal }: &Play<P>| {
                drawing::frames(position, journal, &self.terms).iter().for_each(|frame| peaks.add(frame));
            };
            look_at(&self.start);
            // Without a goal, play never ends, and has no peak.
            for game in (0..PEAK_GAMES).filter(|_| !self.terms.goal.is_empty()) {
                let mut play = self.start.clone();
                for turn in 0..PEAK_MOVES {
                    let Some(one) = self.random_move(&play.position, game, turn) else { break };
                    play.make(&one, &self.terms);
                    look_at(&play);
                }
            }
            peaks
        })
    }

    fn random_wins(&self, games: u32) -> u32 {
        let is_won = |game: &u32| {
            let mut position = self.start.position.clone();
            for turn in 0..MOVES_MAX as u32 {
                let Some(one) = self.random_move(&position, *game, turn) else { break };
                position.play(&one, &self.terms, None);
            }
            position.is_won(&self.terms)
        };
        (0..games).filter(is_won).count() as u32
    }

    fn script(&self) -> Script {
        Script::of(&self.start.journal)
    }

    fn servers(&self) -> Vec<NodeId> {
        self.start.position.seats().filter(|seat| !seat.is_client()).collect()
    }
}

/// The kernel's actions for a position's start and some moves, so that they can be recorded like any other run.
///
/// # Errors
/// If the position can't be set up.
pub fn actions_of<P: Playable>(
    choice: Choice,
    challenge: &Challenge,
    moves: &[String],
) -> Result<Vec<Action<P>>, Fault> {
    let arena = TypedArena::<P>::new(&Setup::new(choice, challenge))?;
    Ok(arena.after(moves).journal.actions.into_iter().map(|(action, _)| action).collect())
}
