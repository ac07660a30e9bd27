//! What the games that follow an invention say about costs, damage, clocks and sessions.

use quorum_game::{Solution, format::Level};

use super::{
    board_parts::*,
    games::{game, last_frame, levels},
};

/// The table after a level's shortest win, if it has one.
fn won(id: &str, step: &str) -> Option<Table> {
    let (game, board) = game(id);
    let index = game.steps.iter().position(|it| it.id() == step).expect(step);
    let arena = game.arena(board, index).expect(step);
    let Solution::Moves(way) = arena.solve(&[]) else { return None };
    Some(last_frame(&*arena, &way).table)
}

/// The IDs of the alarms that a game's shortest wins end with, without this prefix.
fn alarms(id: &str, prefix: &str) -> Vec<String> {
    let alarm = |(_, level): (_, &Level)| Some(won(id, &level.id)?.alarm?.id.replace(prefix, ""));
    levels(&game(id).0).filter_map(alarm).collect()
}

fn status(id: &str, step: &str, moves: &[&str], person: usize) -> String {
    say(&frame_after(id, step, moves).table.people[person].status)
}

/// The family's tests count what each setting costs.
#[test]
fn a_win_beyond_two_phase_commit_shows_its_damage_and_its_costs() {
    for (step, alarm, costs) in [
        ("halfway", "Counted $230, but there’s $200!", &[][..]),
        ("circle", "Deadlock! No money moves.", &[]),
        ("cheap-commit", "$150 from nowhere!", &[8, 2]),
        ("only-silent", "$30 has vanished!", &[13, 7]),
    ] {
        let table = won("beyond-two-phase-commit", step).expect(step);
        let number = |exhibit: &Exhibit| if let Exhibit::Era { number, .. } = exhibit { Some(*number) } else { None };
        assert_eq!(table.alarm.as_ref().map(say).as_deref(), Some(alarm));
        assert_eq!(Vec::from_iter(table.people[0].exhibits.iter().filter_map(number)), costs, "{step}");
    }
}

#[test]
fn a_substitute_in_dynamos_ring_costs_one_more_round_trip() {
    let save = "request c1 put food sushi";
    assert_eq!(status("dynamo-ring", "closed", &["crash n3", save], 0), "2 round trips, 2 disks");
    assert_eq!(status("dynamo-ring", "yesterdays-menu", &[save, "timeout c1"], 0), "3 round trips, 2 disks");
}

#[test]
fn a_change_that_zab_has_delivered_stays_gold_after_a_crash() {
    let is_gold = |moves| frame_after("invent-zab", "only-copy", moves).table.columns[2].cells[0].is_final;
    assert!(is_gold(&[]) && is_gold(&["crash n3"]));
}

#[test]
fn each_win_against_dynamo_and_zookeeper_ends_with_an_alarm_that_says_the_damage() {
    let dynamo = alarms("dynamo-ring", "hash-ring-board-alarm-");
    assert_eq!(dynamo, ["offline", "offline", "old", "lost", "lost", "old", "old", "missing"]);
    let zookeeper = alarms("zookeeper-at-work", "zookeeper-board-alarm-");
    assert_eq!(zookeeper, ["stale", "stale", "outdated", "outdated", "herd", "twice", "holders", "lost"]);
}

#[test]
fn a_stable_leader_in_multi_paxos_saves_a_round_trip_and_four_disk_writes() {
    let costs = |step| Vec::from_iter(won("multi-paxos", step).expect(step).people.iter().map(|it| say(&it.status)));
    assert_eq!(costs("two-trips")[0], "cost: 2 round trips, 7 disk writes");
    assert_eq!(costs("rush-hour"), ["cost: 1 round trip, 3 disk writes"; 2]);
}

#[test]
fn an_alarm_in_multi_paxos_names_the_damage_and_a_no_op_is_none() {
    let alarm = |step| won("multi-paxos", step).expect(step).alarm.as_ref().map(say).unwrap_or_default();
    assert_eq!(alarm("no-questions"), "n3 has lost c1’s order!");
    assert_eq!(alarm("two-crowns"), "n1 has lost c2’s order!");
    assert_eq!(alarm("old-vote"), "n1 has lost c2’s order!");
    assert_eq!(alarm("jump-the-queue"), "c1 and c2 got the same place in line!");
    assert_eq!(alarm("second-helping"), "");
}

#[test]
fn a_write_a_read_index_read_and_a_lease_read_cost_what_the_text_says() {
    let cost = |step, moves: &[&str], person| status("raft-at-work", step, moves, person);
    let moves = ["request c1 put price 30 at n3", "deliver n3>n2 copy", "request c2 get price at n3"];
    assert_eq!(cost("ask-first", &moves, 0), "waited for 1 round trip, 2 disk writes");
    assert_eq!(cost("ask-first", &moves, 1), "waited for 1 round trip, 0 disk writes");
    assert_eq!(cost("slow-clock", &["request c2 get price"], 1), "waited for 0 round trips, 0 disk writes");
}

#[test]
fn a_lease_is_safe_unless_the_leaders_own_clock_goes_back() {
    let (game, board) = game("raft-at-work");
    let level = game.steps[3].level().expect("the lease's level");
    for (clock, is_broken) in [("set-back n1", true), ("set-back n2", false), ("set-back n3", false)] {
        let mut level = Level { rules: game.options_at(3), ..level.clone() };
        level.verbs.remove("set-back");
        level.verbs.insert(clock.to_owned(), Some(1));
        let solution = game.appraise(board, &level).expect("a level").solution;
        assert!(solution != Solution::Unknown && matches!(solution, Solution::Moves(_)) == is_broken, "{clock}");
    }
}

#[test]
fn only_a_follower_that_has_lost_its_leader_times_out_and_bob_waits_for_a_working_one() {
    let timeouts = |step, moves: &[&str]| {
        let labels = frame_after("raft-at-work", step, moves).moves.into_iter().map(|offer| offer.label);
        Vec::from_iter(labels.filter_map(|label| Some(label.strip_prefix("timeout ")?.to_owned())))
    };
    assert_eq!(timeouts("old-leader", &["cut n1|n3"]), ["n3"]);
    assert_eq!(timeouts("pay-twice", &["request c2 append bob t"]), ["n1"]);
    assert_eq!(timeouts("pay-twice", &["request c2 append bob t", "crash n1"]), ["n2", "n3", "n4", "c2"]);
}

#[test]
fn each_attack_on_rafts_safety_ends_with_an_alarm() {
    for (_, Level { id, .. }) in levels(&game("raft-at-work").0) {
        let Some(table) = won("raft-at-work", id) else { continue };
        assert_eq!(table.alarm.is_some(), !["bad-link", "too-loyal"].contains(&id.as_str()), "{id}");
    }
}

#[test]
fn a_voted_token_in_redlock_costs_disk_writes_and_a_used_one_a_second_round_trip() {
    let moves = ["wait", "timeout c1"];
    assert_eq!(status("redlock-at-work", "sleeping-dog", &moves, 0), "lock: 1 round trip, 0 disk writes");
    let moves = ["wait", "freeze c1", "wait", "wait", "request c2 increment", "wait", "wait", "timeout c2"];
    assert_eq!(status("redlock-at-work", "still-two", &moves, 1), "lock: 2 round trips, 2 disk writes");
}

#[test]
fn redlocks_alarm_names_the_seat_that_was_sold_twice() {
    let moves = ["request c2 increment", "deliver c2>n2 set#1", "let-go"];
    let alarm = frame_after("redlock-at-work", "one-yes", &moves).table.alarm;
    assert_eq!(alarm.as_ref().map(say).as_deref(), Some("Seat 1 sold twice!"));
}

#[test]
fn a_read_in_zookeeper_costs_one_call_sync_adds_one_and_a_write_adds_disk_writes() {
    const GET: &str = "request c2 get /price";
    let cost = |step, moves: &[&str]| status("zookeeper-at-work", step, moves, 1);
    assert_eq!(cost("old-price", &[GET]), "1 call, 0 disk writes");
    assert_eq!(cost("old-leader", &[GET]), "2 calls, 0 disk writes");
    assert_eq!(cost("write-first", &["heal n2|n3", "heal n1|n3", "timeout c2", GET]), "2 calls, 3 disk writes");
}

#[test]
fn only_a_silent_session_runs_out() {
    let moves = ["request c1 increment", "request c2 increment", "freeze c1", "wait"];
    let table = frame_after("zookeeper-at-work", "frozen", &moves).table;
    let left = table.columns[2].cells.iter().map(|cell| Some(cell.token.as_ref()?.lease?.left));
    assert_eq!(Vec::from_iter(left), [Some(2), Some(3)]);
}
