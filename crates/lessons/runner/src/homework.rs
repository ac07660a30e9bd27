//! Finds the positions of a level that students get as homework.

use core::ops::RangeInclusive;

use quorum_game::{
    AnyBoard, Arena, Game, MOVES_MAX, Solution,
    format::{Generator, Level, LevelVariation},
    frame::Frame,
    generator::{IMPOSSIBLE_EVERY, LETTERS_MAX, Positions, STATES_MIN, looks, pick, possible_moves, random_moves},
};
use quorum_kernel::{CompactSort, digest};

use crate::published::Published;

/// How many moves a win can take.
const PARS: RangeInclusive<usize> = 4..=MOVES_MAX;
/// The most random moves with the level's own verbs that lead on from a known position.
const DETOUR_MAX: u64 = 3;
/// Reasons are looked for in at most one of this many tries.
const REASONS_EVERY: u64 = 10;

/// Which positions to look for.
#[derive(Clone, Copy, Debug)]
pub struct Wanted<'a> {
    /// How many at most.
    pub count: usize,
    /// How many starts are drawn.
    pub tries: u64,
    /// The most positions in one search.
    pub states_max: usize,
    /// How many random games have to show that a position can't be guessed.
    pub random_games: u32,
    /// Decides which starts are drawn.
    pub seed: u64,
    /// Whether they have to differ from the level's own position and its variations.
    pub are_new: bool,
    /// The attacks that must not win them.
    pub published: &'a Published,
}

/// Different positions from the generator of the level with this index, in an order that says nothing about them. A quarter
/// can't be won, if that many are found and the level has no repair.
pub fn positions(game: &Game, board: AnyBoard, index: usize, wanted: Wanted<'_>) -> Vec<LevelVariation> {
    let Some(level @ Level { generator: Some(generator), .. }) = game.steps[index].level() else { return Vec::new() };
    let positions = Positions::new(game, board, index).searching(wanted.states_max);
    let mut search = Search { level, generator, positions, wanted, seen: Vec::new() };
    let known = level.variations.iter().map(|it| (&it.start, &it.rules)).chain([(&level.start, &level.rules)]);
    for (start, rules) in known.filter(|_| wanted.are_new) {
        let look = search.positions.open(start, rules).ok().and_then(|arena| looks(&*arena));
        search.seen.extend(look.map(|look| (rules.clone(), look)));
    }
    let mut found = match level.repair {
        None => search.with_reasons(),
        Some(_) => search.generate(0).0.into_iter().map(|drawn| drawn.position).collect(),
    };
    found[..].compact_sort_by_key(|it| digest(&(wanted.seed, &it.start, &it.rules)));
    found
}

/// Gives a level's JSON these positions. The first one becomes its own.
pub fn set_positions(level: &mut serde_json::Value, positions: &[LevelVariation]) {
    let Some((own, others)) = positions.split_first() else { return };
    serde_json::json!(own).as_object().into_iter().flatten().for_each(|(name, value)| level[name] = value.clone());
    level["variations"] = serde_json::json!(others);
}

struct Search<'a> {
    level: &'a Level,
    generator: &'a Generator,
    positions: Positions<'a>,
    wanted: Wanted<'a>,
    /// The rules and the look of each position that was tried.
    seen: Vec<(Vec<String>, Frame)>,
}

/// A start, and where it leads.
struct Drawn {
    position: LevelVariation,
    arena: Box<dyn Arena>,
    look: Frame,
}

impl Search<'_> {
    fn open(&self, start: Vec<String>, rules: Vec<String>) -> Option<Drawn> {
        let arena = self.positions.open(&start, &rules).ok()?;
        let position = LevelVariation { rules, start, par: None, reasons: Vec::new() };
        Some(Drawn { position, look: looks(&*arena)?, arena })
    }

    fn is_new(&self, Drawn { position, look, .. }: &Drawn) -> bool {
        self.seen.iter().all(|seen| (&seen.0, &seen.1) != (&position.rules, look))
    }

    /// A new position that's neither crowded nor broken. Some generators have few besides those that the level already has,
    /// so a detour leads on from a known one.
    fn draw(&mut self, seed: u64) -> Option<Drawn> {
        let rules = vec![pick(&self.generator.bugs, digest(&(seed, "bug")))?.clone()];
        let mut drawn = self.open(self.positions.random_start(self.generator, seed, &rules)?, rules)?;
        if self.wanted.are_new && !self.is_new(&drawn) {
            let detour = random_moves(&*drawn.arena, digest(&(seed, "detour")), 1 + seed % DETOUR_MAX);
            drawn = self.open([drawn.position.start, detour].concat(), drawn.position.rules)?;
        }
        let fits = drawn.look.letters.len() <= LETTERS_MAX && drawn.look.table.alarm.is_none();
        (fits && self.is_new(&drawn)).then_some(())?;
        self.seen.push((drawn.position.rules.clone(), drawn.look.clone()));
        Some(drawn)
    }

    /// Draws positions until there are enough that can be won, and not by guessing, and `impossible_max` others. Only
    /// those have reasons yet.
    fn generate(&mut self, impossible_max: usize) -> (Vec<Drawn>, Vec<LevelVariation>) {
        let (mut winnable, mut impossible) = (Vec::new(), Vec::new());
        // Looking for reasons takes a search per option, and some levels never have any.
        let mut chances = self.wanted.tries / REASONS_EVERY;
        for turn in 0..self.wanted.tries {
            let wants_impossible = impossible.len() < impossible_max && chances > 0;
            let wants_winnable = winnable.len() + impossible.len() < self.wanted.count;
            if !wants_impossible && !wants_winnable {
                break;
            }
            let seed = digest(&(self.wanted.seed, &self.level.id, turn));
            let Some(mut drawn) = self.draw(seed) else { continue };
            match drawn.arena.solve(&[]) {
                Solution::Impossible(states) if wants_impossible && states >= STATES_MIN => {
                    chances -= 1;
                    let reasons = self.positions.reasons(&drawn.position, &drawn.look, seed, &PARS);
                    impossible.extend(reasons.map(|reasons| LevelVariation { reasons, ..drawn.position }));
                }
                Solution::Moves(way) if wants_winnable && PARS.contains(&way.len()) && !self.is_guessable(&drawn) => {
                    drawn.position.par = Some(way.len() as u32);
                    winnable.push(drawn);
                }
                _ => {}
            }
        }
        winnable.truncate(self.wanted.count - impossible.len());
        (winnable, impossible)
    }

    /// Whether random play wins 2% of its games, or if pressing the buttons in order or copying an attack wins.
    fn is_guessable(&self, Drawn { arena, .. }: &Drawn) -> bool {
        is_won_in_order(&**arena)
            || 50 * arena.random_wins(self.wanted.random_games) >= self.wanted.random_games
            || self.wanted.published.wins(&**arena)
    }

    /// Positions that can't be won, and others with the same reasons, so that those don't tell the two kinds apart. If most
    /// of the others can only offer different ones, all positions can be won.
    fn with_reasons(&mut self) -> Vec<LevelVariation> {
        let (winnable, mut impossible) = self.generate(self.wanted.count / IMPOSSIBLE_EVERY as usize);
        // Otherwise, guessing a reason would pay in a level that has few wins.
        impossible.truncate(winnable.len().div_ceil(IMPOSSIBLE_EVERY as usize - 1));
        let sharing = self.share_reasons(&winnable, &impossible);
        if 2 * sharing.len() <= winnable.len() {
            let with_own = |Drawn { position, look, .. }: Drawn| {
                let seed = digest(&(self.wanted.seed, &position.start));
                Some(LevelVariation { reasons: self.positions.reasons(&position, &look, seed, &PARS)?, ..position })
            };
            let own = Vec::from_iter(winnable.into_iter().filter_map(with_own));
            if own.len() >= sharing.len() {
                return own;
            }
        }
        impossible.retain(|other| sharing.iter().any(|it| it.reasons == other.reasons));
        [sharing, impossible].concat()
    }

    /// Gives each position the least used reasons of the `others` that it can offer, if there are any.
    fn share_reasons(&self, winnable: &[Drawn], others: &[LevelVariation]) -> Vec<LevelVariation> {
        let mut found = Vec::<LevelVariation>::new();
        for Drawn { position, .. } in winnable {
            let is_possible = |id: &String| {
                let rules = [&position.rules[..], core::slice::from_ref(id)].concat();
                !position.rules.contains(id) && self.positions.open(&position.start, &rules).is_ok()
            };
            let uses = |other: &LevelVariation| found.iter().filter(|it| it.reasons == other.reasons).count();
            let fitting = others.iter().filter(|other| other.reasons.iter().all(is_possible));
            let best = fitting.min_by_key(|other| (uses(other), other.rules != position.rules));
            found.extend(best.map(|other| LevelVariation { reasons: other.reasons.clone(), ..position.clone() }));
        }
        found
    }
}

/// Whether always pressing the first, the last or the next button wins.
fn is_won_in_order(arena: &dyn Arena) -> bool {
    let orders: [fn(usize, usize) -> usize; 3] = [|_, _| 0, |_, count| count - 1, |turn, count| turn % count];
    orders.into_iter().any(|order| {
        let mut moves = Vec::new();
        while moves.len() < MOVES_MAX {
            let mut offered = possible_moves(arena, &moves);
            if offered.is_empty() {
                break;
            }
            moves.push(offered.swap_remove(order(moves.len(), offered.len())));
        }
        arena.attempt(&moves).is_won
    })
}
