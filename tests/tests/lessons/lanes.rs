//! The board's layout: every level fits on every screen, nothing moves under the thumb, and a win explains itself.

use std::collections::{BTreeMap, BTreeSet};

use quorum_game::{Arena, Press, Solution, frame::Frame, trace::Trace};
use quorum_kernel::digest;
use quorum_lanes::{Action, Focus, Mode, Piece, ROOMS, Rect, Size, Subject, close_ups, faults, layout, picture_key};
use quorum_lesson::{Lesson, prose::Prose};
use quorum_text::{Catalog, Direction, set_language, with_names};

use super::{
    curriculum, file, folder,
    games::{after, buttons, game, last_frame, levels, open, reopen},
    is_wanted, lesson,
};

const PHONE: Size = ROOMS[1];
const LAPTOP: Size = ROOMS[3];

fn in_language<T>(lesson: &Lesson, step: &str, language: &str, run: impl FnOnce() -> T) -> T {
    let mut names = Prose::parse(&file(&format!("{}/{language}.md", lesson.id))).expect("a text").names_in(step);
    names.0.extend(lesson.pictures.iter().map(|(id, picture)| (picture_key(id), picture.clone())));
    let catalog = |source: String| Catalog::read(language, Direction::Ltr, &[&source]).0;
    set_language(
        (language != "en")
            .then(|| catalog(quorum_families::catalog(&folder().join(".."), language).expect("a catalog"))),
    );
    let result = with_names(names, run);
    set_language(None);
    result
}

struct Position {
    frame: Frame,
    traces: Vec<Trace>,
}

impl Position {
    fn after(arena: &dyn Arena, moves: &[String]) -> Self {
        let (mut frame, traces) = (last_frame(arena, moves), arena.traces(moves));
        if traces[0].is_won {
            (frame.moves, frame.buttons, frame.budgets) = Default::default();
        }
        Self { frame, traces }
    }

    fn layout(&self, arena: &dyn Arena, rule: Option<&str>, room: Size) -> Piece {
        self.layout_of(Focus::Run, arena, rule, room)
    }

    fn layout_of(&self, focus: Focus, arena: &dyn Arena, rule: Option<&str>, room: Size) -> Piece {
        let mode = if self.traces[0].is_won { Mode::Explaining(rule) } else { Mode::Playing };
        layout(&Subject { focus: Some(focus), ..Subject::new(&self.frame, &self.traces, arena.peaks(), mode) }, room)
    }

    /// The layouts of a win's moments.
    fn close_ups(&self, arena: &dyn Arena, rule: Option<&str>, room: Size) -> Vec<Piece> {
        let mode = if self.traces[0].is_won { Mode::Explaining(rule) } else { Mode::Playing };
        let moments = close_ups(&Subject::new(&self.frame, &self.traces, arena.peaks(), mode));
        moments.into_iter().map(|focus| self.layout_of(focus, arena, rule, room)).collect()
    }
}

fn keyed<'a>(layout: &'a Piece, key: &str) -> Option<(Rect, &'a Piece)> {
    layout.all().into_iter().find(|(_, piece)| piece.key.as_deref() == Some(key))
}

fn along(arena: &dyn Arena, moves: &[String]) -> Vec<Position> {
    (0..=moves.len()).map(|count| Position::after(arena, &moves[..count])).collect()
}

fn solution(arena: &dyn Arena) -> Vec<String> {
    if let Solution::Moves(moves) = arena.solve(&[]) { moves } else { Vec::new() }
}

/// The seeds aren't those with which the level finds its peaks.
fn random_game(arena: &dyn Arena, seed: u32) -> Vec<String> {
    let mut moves = Vec::new();
    for turn in 0..16 {
        let mut possible = buttons(arena, &moves);
        let Some(drawn) = digest(&("fit", seed, turn)).checked_rem(possible.len() as u64) else { break };
        moves.push(possible.swap_remove(drawn as usize));
    }
    moves
}

/// Calls `look` with each level's name, its arena, its weak rule and its runs, once per language.
fn each_level(
    runs: impl Fn(&dyn Arena) -> Vec<Vec<String>>,
    mut look: impl FnMut(&str, &dyn Arena, Option<&str>, &[Vec<Position>]),
) {
    for lesson in curriculum().lessons().filter(|id| is_wanted(id)).map(lesson).filter(Lesson::is_game) {
        let (game, board) = game(&lesson.id);
        for (index, level) in levels(&game) {
            let arena = game.arena(board, index).expect("a level");
            let rule = level.repair.as_ref().and_then(|repair| game.option(&repair.right)).map(|(rule, _)| &*rule.id);
            let runs = Vec::from_iter(runs(&*arena).iter().map(|moves| along(&*arena, moves)));
            for language in ["en", "zh"] {
                let name = format!("{}/{} ({language})", lesson.id, level.id);
                in_language(&lesson, &level.id, language, || look(&name, &*arena, rule, &runs));
            }
        }
    }
}

fn button_areas(layout: &Piece) -> BTreeMap<&String, Rect> {
    let button = |(area, piece): (Rect, &'_ Piece)| {
        matches!(piece.action, Some(Action::Press(Press::Move(_), _))).then_some(area)
    };
    layout.all().into_iter().filter_map(|it| Some((it.1.key.as_ref()?, button(it)?))).collect()
}

fn count(layout: &Piece, kind: &str) -> usize {
    layout.all().iter().filter(|(_, piece)| piece.has(kind)).count()
}

#[derive(Debug, Default)]
struct Tally {
    layouts: usize,
    /// Those in which something has folded into a card.
    folded: usize,
    /// Those in which a button isn't where it was.
    moved: usize,
    /// Those in which a node says something, and no bubble has room.
    mute: usize,
    wins: usize,
    /// The wins that have fewer than two moments.
    unexplained: usize,
}

/// Fails unless everything fits. Returns a tally for each room.
fn fit(runs: impl Fn(&dyn Arena) -> Vec<Vec<String>>) -> [Tally; 4] {
    let (mut found, mut tallies) = (BTreeSet::new(), <[Tally; 4]>::default());
    each_level(runs, |name, arena, rule, runs| {
        for (room, tally) in ROOMS.into_iter().zip(&mut tallies) {
            for run in runs {
                let layouts = Vec::from_iter(run.iter().map(|position| position.layout(arena, rule, room)));
                for (index, (Position { frame, traces }, layout)) in run.iter().zip(&layouts).enumerate() {
                    let wrong = faults(layout, frame, room);
                    found.extend(wrong.into_iter().take(1).map(|fault| format!("{name}, {} px: {fault}", room.width)));
                    for close_up in run[index].close_ups(arena, rule, room) {
                        let place = |layout| keyed(layout, "place").map(|(area, _)| area);
                        let mut wrong = faults(&close_up, frame, room);
                        wrong.extend((count(&close_up, "callout") != 1).then(|| "it has no caption".to_owned()));
                        wrong.extend((place(&close_up) != place(layout)).then(|| "the cast has moved".to_owned()));
                        found.extend(
                            wrong.first().map(|fault| format!("{name}, {} px, a close-up: {fault}", room.width)),
                        );
                    }
                    let (before, now) = (button_areas(&layouts[index.saturating_sub(1)]), button_areas(layout));
                    let is_drawn = |node| layout.all().iter().any(|it| it.1.key == Some(format!("{node}")));
                    let speaks = !traces[0].is_won && frame.remarks.iter().any(|remark| is_drawn(remark.node));
                    let has_moved = |(label, area)| before.get(label).is_some_and(|old| old != area);
                    let needs_moments = traces[0].is_won && frame.table.ring.is_none();
                    tally.layouts += 1;
                    tally.folded += usize::from(count(layout, "more") + count(layout, "pile") > 0);
                    tally.moved += usize::from(now.iter().any(has_moved));
                    tally.mute += usize::from(speaks && count(layout, "bubble") == 0);
                    tally.wins += usize::from(needs_moments);
                    tally.unexplained += usize::from(needs_moments && count(layout, "callout") < 2);
                }
            }
        }
    });
    println!("{tallies:?}");
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), Vec::from_iter(found).join("\n"));
    tallies
}

#[test]
fn every_level_fits_along_its_solution() {
    for (Tally { layouts, folded, moved, mute, wins, unexplained }, room) in
        fit(|arena| vec![solution(arena)]).iter().zip(ROOMS)
    {
        // Folding makes anything fit, so it has to stay the exception. And the peaks can miss a position.
        let (folded_max, unexplained_max) = match room.width {
            ..360 => (45, 5),
            360..400 => (25, 1),
            _ => (3, 0),
        };
        assert!(100 * folded <= folded_max * layouts && 100 * moved <= 3 * layouts, "{room:?}");
        assert!(*mute == 0 && 100 * unexplained <= unexplained_max * wins, "{room:?}");
    }
}

#[test]
fn every_level_fits_along_random_play() {
    fit(|arena| vec![random_game(arena, 0)]);
}

/// The captions of the shortest win, or of the one with these moves.
fn captions(id: &str, level: &str, moves: &[&str], room: Size) -> Vec<String> {
    let (game, board) = game(id);
    let (index, own) = levels(&game).find(|(_, it)| it.id == level).expect(level);
    let arena = game.arena(board, index).expect(level);
    let moves = if moves.is_empty() { solution(&*arena) } else { moves.iter().map(|it| (*it).to_owned()).collect() };
    let rule = own.repair.as_ref().and_then(|repair| game.option(&repair.right)).map(|(rule, _)| &*rule.id);
    let layout = in_language(&lesson(id), level, "en", || Position::after(&*arena, &moves).layout(&*arena, rule, room));
    layout.all().into_iter().filter(|(_, piece)| piece.has("callout")).map(|(_, piece)| piece.text()).collect()
}

#[test]
fn figure_8_is_explained_by_its_sale_its_vote_and_its_overwrite() {
    let sale = "Oslo: “Seat 1 is from term 1, but a majority has it, so it’s committed.”";
    let vote = "Oslo: “I vote for Pune: its log ends in term 2, and mine in term 1.”";
    assert_eq!(captions("invent-raft", "figure-8", &[], LAPTOP)[..3], [sale, vote, "Oslo: “I overwrite seat 1.”"]);
    assert_eq!(captions("invent-raft", "figure-8", &[], PHONE)[0], sale);
}

#[test]
fn on_a_phone_figure_8s_captions_are_in_the_order_of_time() {
    let (game, board) = game("invent-raft");
    let (index, _) = levels(&game).find(|(_, level)| level.id == "figure-8").expect("it's there");
    let arena = game.arena(board, index).expect("a level");
    let win = Position::after(&*arena, &solution(&*arena));
    let layout = in_language(&lesson("invent-raft"), "figure-8", "en", || win.layout(&*arena, Some("commit"), PHONE));
    let tops = Vec::from_iter(layout.all().into_iter().filter(|it| it.1.has("callout")).map(|(area, _)| area.y));
    assert!(tops.len() >= 3 && tops.is_sorted(), "{tops:?}");
}

#[test]
fn stepping_through_figure_8_shows_each_moment_with_what_the_cast_held_then() {
    let (game, board) = game("invent-raft");
    let (index, _) = levels(&game).find(|(_, level)| level.id == "figure-8").expect("it's there");
    let arena = game.arena(board, index).expect("a level");
    let win = Position::after(&*arena, &solution(&*arena));
    let close_ups =
        in_language(&lesson("invent-raft"), "figure-8", "en", || win.close_ups(&*arena, Some("commit"), PHONE));
    let has = |layout: &Piece, key: &str, words: &str| keyed(layout, key).is_some_and(|it| it.1.text().contains(words));
    let state = |it: &Piece| {
        [has(it, "c1", "seat 1"), has(it, "n1", "term 2"), has(it, "c2", "seat 1"), count(it, "alarm") > 0]
    };
    let (sold, overwritten) = ([true, false, false, false], [true, true, false, false]);
    assert_eq!(Vec::from_iter(close_ups.iter().map(state)), [sold, sold, overwritten, [true; 4]]);
    for (close_up, words) in close_ups.iter().zip(["Copied", "Vote for me!", "Copy seat 1", "Copied"]) {
        let stands_out = |(_, it): &(Rect, &Piece)| it.has("tag") && !it.has("pale") && it.text().contains(words);
        assert!(close_up.all().iter().any(stands_out), "{words}");
    }
}

#[test]
fn a_race_in_paxos_is_explained_by_an_answer_and_the_older_vote_that_makes_it_untrue() {
    let captions = captions("invent-paxos", "close-race", &[], LAPTOP);
    let place = |words: &str| captions.iter().position(|it| it == words).expect(words);
    assert!(place("Lima: “I haven’t voted.”") < place("Lima: “I vote pizza.”"));
}

/// The last frame of a level's shortest win, on a laptop.
fn win_of(id: &str, level: &str, rule: Option<&str>) -> Piece {
    let (game, board) = game(id);
    let (index, _) = levels(&game).find(|(_, it)| it.id == level).expect(level);
    let arena = game.arena(board, index).expect(level);
    in_language(&lesson(id), level, "en", || Position::after(&*arena, &solution(&*arena)).layout(&*arena, rule, LAPTOP))
}

#[test]
fn only_a_win_against_a_bug_marks_a_mistake() {
    let mistakes = |win: Piece| {
        let marked = win.all().into_iter().filter(|(_, it)| it.has("callout") && it.has("refusal"));
        Vec::from_iter(marked.map(|(_, it)| it.text()))
    };
    assert_eq!(mistakes(win_of("invent-two-phase-commit", "worst-night", None)), [""; 0]);
    assert_eq!(mistakes(win_of("invent-zab", "paid-twice", Some("recent"))), ["Lima: “I win with label 2.1.”"]);
}

#[test]
fn a_key_that_no_server_has_is_crossed_out() {
    let win = win_of("invent-lock", "not-your-key", None);
    assert_eq!(["c1", "c2"].map(|node| keyed(&win, node).expect(node).1.has("keyless")), [false, true]);
}

#[test]
fn each_route_to_a_win_gets_its_own_moments() {
    let vote_of = |server: &str| {
        let moves = ["deliver c1>n3 propose", &format!("deliver c2>{server} propose")];
        captions("invent-paxos", "first-vote", &moves, LAPTOP).join(" ")
    };
    assert!(vote_of("n4").contains("Lima: “I vote sushi.”") && vote_of("n5").contains("Pune: “I vote sushi.”"));
}

#[test]
fn an_authors_caption_only_appears_if_the_run_has_its_move() {
    let (charge, lost) = ("Shop: “A new order! That’s $30.”", "The ticket is lost. Ada can’t tell that she has paid.");
    assert_eq!(captions("what-can-go-wrong", "lost-ticket", &[], PHONE), [charge, lost, charge]);
    let mut names = Prose::parse(&file("invent-paxos/en.md")).expect("a text").names_in("first-vote");
    names.0.push(("deliver c2>n4 propose".to_owned(), "Lima disagrees.".to_owned()));
    let (game, board) = game("invent-paxos");
    let (index, _) = levels(&game).find(|(_, level)| level.id == "first-vote").expect("it's there");
    let arena = game.arena(board, index).expect("a level");
    for (server, has_it) in [("n4", true), ("n5", false)] {
        let win =
            Position::after(&*arena, &["deliver c1>n3 propose".to_owned(), format!("deliver c2>{server} propose")]);
        let layout = with_names(names.clone(), || win.layout(&*arena, None, LAPTOP));
        assert_eq!(layout.text().contains("Lima disagrees."), has_it, "{server}");
    }
}

#[test]
fn no_move_is_made_for_the_learner() {
    let (game, board) = game("invent-raft");
    let (index, _) = levels(&game).find(|(_, level)| level.id == "figure-8").expect("it's there");
    let way = solution(&*game.arena(board, index).expect("a level"));
    let mut session = open("invent-raft", "figure-8");
    for (count, label) in (1..).zip(&way) {
        let screen = after(&mut session, Press::Move(label.clone()));
        assert_eq!((screen.saved.moves.len(), screen.stays_at_win()), (count, count == way.len()));
    }
    let saved = after(&mut session, Press::GoOn).saved;
    assert!(!session.screen().stays_at_win() && !reopen("invent-raft", saved).screen().stays_at_win());
}

#[test]
fn the_check_of_a_layout_finds_each_kind_of_fault() {
    let (game, board) = game("what-can-go-wrong");
    let arena = game.arena(board, 0).expect("a level");
    let start = Position::after(&*arena, &[]);
    let with = |change: fn(&mut Piece)| {
        let mut layout = start.layout(&*arena, None, PHONE);
        let world = layout.parts.iter_mut().find(|it| it.has("world")).expect("a world");
        change(world.parts.iter_mut().find(|it| it.has("mail")).expect("a letter"));
        faults(&layout, &start.frame, PHONE).join("; ")
    };
    assert_eq!(with(|_| {}), "");
    assert!(with(|letter| letter.area.y += 40).contains("covers"));
    assert!(with(|letter| letter.area.x += 400).contains("sticks out"));
    assert!(with(|letter| letter.parts[0].area.height = 30).contains("too small to press"));
    assert!(with(|letter| letter.parts.clear()).contains("has no button"));
}
