//! Finds new positions for a level: random moves lead to one, and searches say whether it's worth playing.

use core::ops::RangeInclusive;

use quorum_kernel::{CompactSort, digest};

use crate::{
    AnyBoard, Arena, Difficulty, Order, Solution,
    arena::Setup,
    format::{Challenge, Fault, Game, Generator, Level, LevelVariation},
    frame::Frame,
};

/// The most positions in one search for homework.
const HOMEWORK_STATES_MAX: usize = 2_500;
/// A level with fewer positions is only impossible because there's nothing to do.
pub const STATES_MIN: usize = 20;
/// More letters don't fit on a phone.
pub const LETTERS_MAX: usize = 6;
/// How many reasons a level offers.
const REASONS: usize = 4;
/// One in this many positions can't be won.
pub const IMPOSSIBLE_EVERY: u64 = 4;
/// How many positions are tried for one practice level.
const PRACTICE_TRIES: u64 = 600;
/// How many of those are for one that can't be won, if that's wanted. Each can take a search per option.
const IMPOSSIBLE_TRIES: u64 = 40;
/// How many positions are tried for a mistake that comes back, and among how many good ones it chooses.
const REVIEW_TRIES: u64 = 40;
const REVIEW_CHOICES: usize = 4;

impl Game {
    /// A new position for one of the levels that have a generator, with that level's index. `None` if none is found in time.
    pub fn practice(&self, board: AnyBoard, Order { seed, difficulty }: Order) -> Option<(usize, Level)> {
        let has_generator = |index: &usize| self.steps[*index].level().is_some_and(|level| level.generator.is_some());
        let indexes: Vec<_> = (0..self.steps.len()).filter(has_generator).collect();
        let wants_impossible = digest(&seed).is_multiple_of(IMPOSSIBLE_EVERY);
        let positions = |index| Positions::new(self, board, index).searching(difficulty.states_max());
        if difficulty == Difficulty::Review {
            let index = *indexes.first()?;
            return Some((index, self.steps[index].level()?.with(positions(index).review(seed, !wants_impossible)?)));
        }
        (0..PRACTICE_TRIES).find_map(|turn| {
            let seed = digest(&(seed, turn));
            let index = *pick(&indexes, seed)?;
            let (positions, is_winnable) = (positions(index), !wants_impossible || turn >= IMPOSSIBLE_TRIES);
            Some((index, positions.level.with(positions.find(seed, &difficulty.pars(), is_winnable)?)))
        })
    }
}

/// The item that a seed picks.
pub fn pick<T>(items: &[T], seed: u64) -> Option<&T> {
    items.get(digest(&seed).checked_rem(items.len() as u64)? as usize)
}

fn last_frame(arena: &dyn Arena, moves: &[String]) -> Option<Frame> {
    arena.frames(moves)?.pop()
}

/// The labels of the moves that can follow these.
pub fn possible_moves(arena: &dyn Arena, moves: &[String]) -> Vec<String> {
    let offers = last_frame(arena, moves).into_iter().flat_map(|frame| frame.moves);
    offers.filter(|offer| offer.is_possible).map(|offer| offer.label).collect()
}

/// The person who makes a request with this label. Each makes only one at random, because the board shows one at a time.
fn requester(label: &str) -> Option<&str> {
    label.strip_prefix("request ")?.split(' ').next()
}

/// Up to `count` moves, each drawn from the possible ones.
pub fn random_moves(arena: &dyn Arena, seed: u64, count: u64) -> Vec<String> {
    let mut moves = Vec::<String>::new();
    for turn in 0..count {
        let mut offered = possible_moves(arena, &moves);
        offered
            .retain(|label| requester(label).is_none_or(|who| moves.iter().all(|made| requester(made) != Some(who))));
        moves.extend(pick(&offered, digest(&(seed, turn))).cloned());
    }
    moves
}

/// What a learner sees of a position. The letters' names and numbers only say how many came before them.
pub fn looks(arena: &dyn Arena) -> Option<Frame> {
    let mut frame = last_frame(arena, &[])?;
    frame.moves.clear();
    frame.steps = 0;
    frame.letters.iter_mut().for_each(|letter| (letter.name, letter.serial) = Default::default());
    Some(frame)
}

/// The positions of one level.
pub struct Positions<'a> {
    game: &'a Game,
    board: AnyBoard,
    level: &'a Level,
    /// The options that are in force without the level's own.
    options: Vec<String>,
    states_max: usize,
}

impl<'a> Positions<'a> {
    /// The step with this index has to be a level.
    pub fn new(game: &'a Game, board: AnyBoard, index: usize) -> Self {
        let level = game.steps[index].level().expect("only levels have positions");
        Self { game, board, level, options: game.earned_options(index), states_max: HOMEWORK_STATES_MAX }
    }

    /// The same with another limit on the positions in one search.
    #[must_use]
    pub fn searching(self, states_max: usize) -> Self {
        Self { states_max, ..self }
    }

    fn arena(&self, challenge: &Challenge, rules: &[String]) -> Result<Box<dyn Arena>, Fault> {
        let options = rules.iter().fold(self.options.clone(), |options, id| self.game.with_option(options, id));
        let setup = Setup::new(self.game.choice(&challenge.cluster, &options), challenge);
        (self.board.open)(&Setup { misses: &self.level.misses, states_max: self.states_max, ..setup })
    }

    /// The level with another start and other rules.
    ///
    /// # Errors
    /// If it can't be set up.
    pub fn open(&self, start: &[String], rules: &[String]) -> Result<Box<dyn Arena>, Fault> {
        self.arena(&Challenge { start: start.to_vec(), ..self.level.challenge() }, rules)
    }

    /// The arena of the random moves.
    pub(crate) fn walk(&self, generator: &Generator, rules: &[String]) -> Result<Box<dyn Arena>, Fault> {
        let Generator { start, verbs, .. } = generator.clone();
        self.arena(&Challenge { start, verbs, goal: Vec::new(), ..self.level.challenge() }, rules)
    }

    /// The generator's moves, with random ones between them.
    pub fn random_start(&self, generator: &Generator, seed: u64, rules: &[String]) -> Option<Vec<String>> {
        let count = digest(&(seed, "length")) % (u64::from(generator.moves) + 1);
        let moves = random_moves(&*self.walk(generator, rules).ok()?, seed, count);
        Some([&generator.start[..], &moves, &generator.then].concat())
    }

    /// Makes random moves. Returns where they lead and how that looks, unless it's crowded, already broken, or `known`.
    /// It has no par if it can't be won. `own_rules` are in force together with one of the bugs.
    fn draw(&self, seed: u64, own_rules: &[String], known: Option<&Frame>) -> Option<(LevelVariation, Frame)> {
        let generator = self.level.generator.as_ref()?;
        let rules = [own_rules, core::slice::from_ref(pick(&generator.bugs, digest(&(seed, "bug")))?)].concat();
        let start = self.random_start(generator, seed, &rules)?;
        let arena = self.open(&start, &rules).ok()?;
        let letters_max = known.map_or(LETTERS_MAX, |known| known.letters.len().max(LETTERS_MAX));
        let look = looks(&*arena).filter(|it| it.letters.len() <= letters_max && it.table.alarm.is_none())?;
        (Some(&look) != known).then_some(())?;
        let par = match arena.solve(&[]) {
            Solution::Moves(way) => Some(way.len() as u32),
            // A step that comes back can be as small as it was at first.
            Solution::Impossible(states) if states >= STATES_MIN || known.is_some() => None,
            _ => return None,
        };
        Some((LevelVariation { rules, start, par, reasons: Vec::new() }, look))
    }

    /// Tries one position.
    fn find(&self, seed: u64, pars: &RangeInclusive<usize>, is_winnable: bool) -> Option<LevelVariation> {
        let (variation, look) = self.draw(seed, &[], None)?;
        variation.par.map_or(!is_winnable, |par| is_winnable && pars.contains(&(par as usize))).then_some(())?;
        Some(LevelVariation { reasons: self.reasons(&variation, &look, seed, pars)?, ..variation })
    }

    /// A position that doesn't look like the level's own, if possible with the wanted answer. A level that has no other
    /// position keeps its own.
    fn review(&self, seed: u32, is_winnable: bool) -> Option<LevelVariation> {
        let Level { start, rules, par, generator, .. } = self.level;
        let own = looks(&*self.open(start, rules).ok()?);
        // Each drawn position has a bug of its own.
        let mut kept = rules.clone();
        kept.retain(|id| generator.as_ref().is_some_and(|it| !it.bugs.contains(id)));
        let drawn = (0..REVIEW_TRIES).filter_map(|turn| self.draw(digest(&(seed, turn)), &kept, own.as_ref()));
        let mut other = None;
        for (found, _) in drawn.filter(|(found, _)| found.par != Some(0)).take(REVIEW_CHOICES) {
            if found.par.is_some() == is_winnable {
                return Some(found);
            }
            other = Some(found);
        }
        other.or_else(|| {
            Some(LevelVariation { rules: rules.clone(), start: start.clone(), par: *par, reasons: Vec::new() })
        })
    }

    /// Other wrong options under which the position looks the same. If it can't be won, exactly one of them changes that.
    pub fn reasons(
        &self,
        position: &LevelVariation,
        look: &Frame,
        seed: u64,
        pars: &RangeInclusive<usize>,
    ) -> Option<Vec<String>> {
        let offered = self.game.rules().iter().flat_map(|rule| &rule.options).filter(|option| !option.early);
        let is_new = |id: &&String| !self.options.contains(id) && !position.rules.contains(id);
        let mut ids: Vec<_> = offered.map(|option| &option.id).filter(is_new).collect();
        ids[..].compact_sort_by_key(|id| digest(&(seed, id)));
        let (mut reasons, mut right) = (Vec::new(), None);
        let wrong_ones = REASONS - usize::from(position.par.is_none());
        for id in ids {
            let Ok(arena) = self.open(&position.start, &[&position.rules[..], core::slice::from_ref(id)].concat())
            else {
                continue;
            };
            if looks(&*arena).as_ref() != Some(look) {
                continue;
            }
            match position.par.is_none().then(|| arena.solve(&[])) {
                Some(Solution::Moves(way)) if pars.contains(&way.len()) => right = right.or(Some(id.clone())),
                None | Some(Solution::Impossible(_)) if reasons.len() < wrong_ones => reasons.push(id.clone()),
                _ => {}
            }
            if reasons.len() + usize::from(right.is_some()) == REASONS {
                reasons.extend(right);
                reasons[..].compact_sort_by_key(|id| digest(&(id, seed)));
                return Some(reasons);
            }
        }
        None
    }
}
