//! Finds the positions of a level that students get as homework.

use core::ops::RangeInclusive;

use quorum_board::{
    AnyBoard, Arena, Game, MOVES_MAX, Solution,
    format::{Level, LevelVariation},
    frame::Frame,
    generator::{IMPOSSIBLE_EVERY, LETTERS_MAX, Positions, STATES_MIN, looks, pick, possible_moves, random_moves},
};
use quorum_kernel::{CompactSort, digest};

/// The fewest moves that win a position from a generator, and one that's near a level's own.
const PARS: RangeInclusive<usize> = 4..=MOVES_MAX;
const NEAR_PAR_MIN: usize = 3;
/// The most random moves with the level's own verbs that end a start.
const DETOUR_MAX: u64 = 6;
/// How many moves at the end of a level's start such a detour replaces. Each is as likely as the others.
const BACK: [usize; 5] = [0, 0, 0, 1, 2];
/// Reasons are looked for in at most one of this many tries.
const REASONS_EVERY: u64 = 10;

/// Which positions to look for.
#[derive(Clone, Copy, Debug)]
pub struct Wanted {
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
}

/// Different positions for the level with this index, in an order that says nothing about them.
///
/// With a generator, a quarter of them can't be won, if that many are found. Without one, they're a few moves from the
/// level's own position, and need other moves than its shortest solution.
pub fn positions(game: &Game, board: AnyBoard, index: usize, wanted: Wanted) -> Vec<LevelVariation> {
    let Some(level) = game.steps[index].level() else { return Vec::new() };
    let positions = Positions::new(game, board, index).searching(wanted.states_max);
    let mut search = Search { level, positions, wanted, seen: Vec::new(), letters_max: LETTERS_MAX };
    let known = level.variations.iter().map(|it| (&it.start, &it.rules)).chain([(&level.start, &level.rules)]);
    for (start, rules) in known.filter(|_| wanted.are_new) {
        let look = search.positions.open(start, rules).ok().and_then(|arena| looks(&*arena));
        search.seen.extend(look.map(|look| (rules.clone(), look)));
    }
    let mut found = match &level.generator {
        Some(_) if level.repair.is_none() => search.with_reasons(),
        Some(_) => search.generated(0).0.into_iter().map(|drawn| drawn.position).collect(),
        None => game.arena(board, index).map(|own| search.near(&*own)).unwrap_or_default(),
    };
    found[..].compact_sort_by_key(|it| digest(&(wanted.seed, &it.start, &it.rules)));
    found
}

struct Search<'a> {
    level: &'a Level,
    positions: Positions<'a>,
    wanted: Wanted,
    /// The rules and the look of each position that was tried.
    seen: Vec<(Vec<String>, Frame)>,
    /// More letters make a position crowded.
    letters_max: usize,
}

/// A start that leads to a new position.
struct Drawn {
    position: LevelVariation,
    arena: Box<dyn Arena>,
    look: Frame,
}

impl Search<'_> {
    fn seeds(&self, purpose: &'static str) -> impl Iterator<Item = u64> + use<> {
        let seed = digest(&(self.wanted.seed, &self.level.id, purpose));
        (0..self.wanted.tries).map(move |turn| digest(&(seed, turn)))
    }

    /// Adds up to `detour` random moves to a start. Returns where they lead, unless that's crowded, broken or known.
    fn after(&self, mut start: Vec<String>, rules: Vec<String>, seed: u64, detour: u64) -> Option<Drawn> {
        let mut arena = self.positions.open(&start, &rules).ok()?;
        if detour > 0 {
            start.extend(random_moves(&*arena, digest(&(seed, "detour")), detour));
            arena = self.positions.open(&start, &rules).ok()?;
        }
        let look = looks(&*arena)?;
        let fits = look.letters.len() <= self.letters_max && look.table.alarm.is_none();
        let is_new = self.seen.iter().all(|seen| (&seen.0, &seen.1) != (&rules, &look));
        let position = LevelVariation { rules, start, par: None, reasons: Vec::new() };
        (fits && is_new).then_some(Drawn { position, arena, look })
    }

    /// A position from the generator. If that's known, a detour leads on from it.
    fn draw(&self, seed: u64) -> Option<Drawn> {
        let generator = self.level.generator.as_ref()?;
        let rules = vec![pick(&generator.bugs, digest(&(seed, "bug")))?.clone()];
        let start = self.positions.random_start(generator, seed, &rules)?;
        let detour = || self.after(start.clone(), rules.clone(), seed, 1 + seed % 2).filter(|_| self.wanted.are_new);
        self.after(start.clone(), rules.clone(), seed, 0).or_else(detour)
    }

    fn solve(&mut self, drawn: &Drawn) -> Solution {
        self.seen.push((drawn.position.rules.clone(), drawn.look.clone()));
        drawn.arena.solve(&[])
    }

    /// Draws positions until there are enough that can be won, and not by guessing, and `impossible_max` others. Only
    /// those have reasons yet.
    fn generated(&mut self, impossible_max: usize) -> (Vec<Drawn>, Vec<LevelVariation>) {
        let (mut winnable, mut impossible) = (Vec::new(), Vec::new());
        // Looking for reasons takes a search per option, and some levels never have any.
        let mut chances = self.wanted.tries / REASONS_EVERY;
        for seed in self.seeds("generated") {
            let wants_impossible = impossible.len() < impossible_max && chances > 0;
            let wants_winnable = winnable.len() + impossible.len() < self.wanted.count;
            if !wants_impossible && !wants_winnable {
                break;
            }
            let Some(mut drawn) = self.draw(seed) else { continue };
            match self.solve(&drawn) {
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

    /// Whether random play wins 2% of its games, or pressing the buttons in order wins.
    fn is_guessable(&self, Drawn { arena, .. }: &Drawn) -> bool {
        is_won_in_order(&**arena) || 50 * arena.random_wins(self.wanted.random_games) >= self.wanted.random_games
    }

    /// Positions that can't be won, and others with the same reasons, so that those don't tell the two kinds apart.
    fn with_reasons(&mut self) -> Vec<LevelVariation> {
        let (winnable, mut impossible) = self.generated(self.wanted.count / IMPOSSIBLE_EVERY as usize);
        let mut found = Vec::<LevelVariation>::new();
        for Drawn { position, look, .. } in winnable {
            let is_possible = |id: &String| {
                let rules = [&position.rules[..], core::slice::from_ref(id)].concat();
                !position.rules.contains(id) && self.positions.open(&position.start, &rules).is_ok()
            };
            let uses = |other: &LevelVariation| found.iter().filter(|it| it.reasons == other.reasons).count();
            let fitting = impossible.iter().filter(|other| other.reasons.iter().all(is_possible));
            let reasons = if impossible.is_empty() {
                self.positions.reasons(&position, &look, digest(&(self.wanted.seed, &position.start)), &PARS)
            } else {
                fitting.min_by_key(|other| (uses(other), other.rules != position.rules)).map(|it| it.reasons.clone())
            };
            found.extend(reasons.map(|reasons| LevelVariation { reasons, ..position }));
        }
        impossible.retain(|other| found.iter().any(|it| it.reasons == other.reasons));
        [found, impossible].concat()
    }

    /// Positions near the level's own, in which the moves that win that one don't.
    fn near(&mut self, own: &dyn Arena) -> Vec<LevelVariation> {
        let (level, mut found) = (self.level, Vec::new());
        // Random moves would only change one of two worlds.
        let Some(Solution::Moves(known)) = (level.par.is_some() && level.twin.is_empty()).then(|| own.solve(&[]))
        else {
            return found;
        };
        self.letters_max = self.letters_max.max(looks(own).map_or(0, |look| look.letters.len()));
        for seed in self.seeds("near") {
            if found.len() == self.wanted.count {
                break;
            }
            let kept = level.start.len().saturating_sub(*pick(&BACK, seed).expect("there are some"));
            let drawn = self.after(level.start[..kept].to_vec(), level.rules.clone(), seed, seed % (DETOUR_MAX + 1));
            let Some(drawn) = drawn.filter(|drawn| !drawn.arena.repeat(&known).is_won) else { continue };
            if let Solution::Moves(way) = self.solve(&drawn)
                && way.len() >= NEAR_PAR_MIN
                && !is_like(&way, &known)
            {
                let (par, reasons) = (Some(way.len() as u32), level.reasons.clone());
                found.push(LevelVariation { par, reasons, ..drawn.position });
            }
        }
        found
    }
}

/// Whether a win can be read off a known one: it only has moves of the same kinds, or it has all of those in their order.
/// Which nodes make the moves doesn't count.
fn is_like(way: &[String], known: &[String]) -> bool {
    let kind = |label: &String| {
        let words = label.split([' ', '>', '|', '#']).filter(|word| !word.ends_with(|c: char| c.is_ascii_digit()));
        Vec::from_iter(words).join(" ")
    };
    let [way, known] = [way, known].map(|moves| Vec::from_iter(moves.iter().map(kind)));
    let count = |moves: &[String], kind: &String| moves.iter().filter(|other| *other == kind).count();
    let mut rest = way.iter();
    way.iter().all(|kind| count(&way, kind) <= count(&known, kind))
        || known.iter().all(|kind| rest.any(|other| other == kind))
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

/// Gives a level's JSON these positions. The first one becomes its own.
pub fn set_positions(level: &mut serde_json::Value, positions: &[LevelVariation]) {
    let Some((own, others)) = positions.split_first() else { return };
    serde_json::json!(own).as_object().into_iter().flatten().for_each(|(name, value)| level[name] = value.clone());
    level["variations"] = serde_json::json!(others);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_win_is_like_a_known_one_in_another_order_with_other_nodes_or_with_more_moves_around_it() {
        let moves = |text: &str| Vec::from_iter(text.split(", ").map(str::to_owned));
        let known = moves("freeze c1, wait, deliver c2>n1 set#1");
        for (way, expected) in [
            ("wait, freeze c2", true),
            ("deliver c1>n1 set#2, wait, freeze c1", true),
            ("drop c1>n1 set#1, freeze c1, wait, wait, deliver c2>n1 set#2", true),
            ("freeze c1, deliver c2>n1 delete#1, wait", false),
        ] {
            assert_eq!(is_like(&moves(way), &known), expected, "{way}");
        }
    }
}
