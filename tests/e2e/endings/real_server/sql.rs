//! PostgreSQL, and SQLite where a lesson names it.

use super::Check;
use crate::{code, shell::Shell};

pub const CHECKS: &[Check] = &[
    ("two-phase-commit", the_reply_is_the_vote),
    ("two-phase-commit-blocking", lists_the_longest_wait_first),
    ("bank-transfer", holds_a_read_lock),
    ("beyond-two-phase-commit", holds_a_read_lock),
    ("write-skew", prevents_write_skew),
    ("fencing-tokens", |shell, code| the_last_reader_wins(shell, code, "token", ["33", "34"])),
    ("fencing-tokens", an_old_token_cannot_read),
    ("redlock-and-the-pause", |shell, code| the_last_reader_wins(shell, code, "me", ["'b7'", "'a2'"])),
    ("redlock-at-work", |shell, code| the_last_reader_wins(shell, code, "me", ["'b7'", "'a2'"])),
    ("synchronous-or-asynchronous", waits_for_the_standby),
];

pub fn start(shell: &mut Shell) {
    shell.port("PGPORT");
    for (variable, value) in [("PGHOST", "127.0.0.1"), ("PGUSER", "ada"), ("PGDATABASE", "postgres")] {
        shell.set(variable, value);
    }
    // PostgreSQL refuses to run as root.
    let as_user = "mkdir data; [ $UID != 0 ] || { chown nobody data; echo setpriv --reuid=nobody; }";
    shell.set("AS_USER", shell.run(as_user));
    shell.run("$AS_USER initdb -D data -U ada -A trust --no-sync");
    let settings = "-c listen_addresses=127.0.0.1 -k '' -c max_prepared_transactions=2";
    shell.start("postgres", &format!("$AS_USER postgres -D data {settings}"));
    shell.define(r#"sql() { psql -At -c "$1"; }"#);
    shell.wait_for("sql 'CREATE TABLE accounts (name text, balance int CHECK (balance >= 0))'", "");
    shell.run(r#"sql "INSERT INTO accounts VALUES ('Ada', 50), ('Ada and Bob', 100)""#);
}

/// Types the statements into one session, and returns the replies.
fn psql(shell: &Shell, statements: &str) -> String {
    shell.write("typed.sql", statements);
    shell.run("psql -At -v VERBOSITY=verbose < typed.sql")
}

fn the_reply_is_the_vote(shell: &mut Shell, code: &str) {
    let (phase_one, phase_two) = code.split_at(code.find("COMMIT PREPARED").expect("a second phase"));
    let balance = || psql(shell, "SELECT balance FROM accounts WHERE name = 'Ada';");
    let yes = psql(shell, phase_one);
    assert_eq!(balance(), "50");
    psql(shell, phase_two);
    assert_eq!(balance(), "20");
    // Ada can't pay another $30.
    let no = psql(shell, phase_one);
    assert_eq!(no.matches("ERROR").count(), 1, "only the UPDATE reports an error: {no}");
    assert!(psql(shell, phase_two).contains("does not exist"));
    for (replies, vote) in [(yes, "yes"), (no, "no")] {
        let claim = format!("{} means {vote}", replies.lines().last().expect("a reply"));
        assert!(code.contains(&claim), "the lesson has to say that {claim}");
    }
}

fn lists_the_longest_wait_first(shell: &mut Shell, code: &str) {
    psql(shell, "BEGIN; PREPARE TRANSACTION 'old'; BEGIN; PREPARE TRANSACTION 'new';");
    let waiting = psql(shell, code);
    assert_eq!(Vec::from_iter(waiting.lines().filter_map(|row| row.split('|').next())), ["old", "new"]);
    psql(shell, "COMMIT PREPARED 'old'; ROLLBACK PREPARED 'new';");
    assert_eq!(psql(shell, code), "");
}

fn holds_a_read_lock(shell: &mut Shell, code: &str) {
    // `\!` runs a second session while the first one is open.
    let write = r#"\! psql -c "SET lock_timeout = 200; UPDATE accounts SET balance = 70 WHERE name = 'Ada and Bob'""#;
    assert!(psql(shell, &format!("{code}{write}")).contains("lock timeout"));
    assert!(psql(shell, &format!("{}{write}", code::fill(code, "FOR SHARE", ""))).contains("UPDATE 1"));
}

fn prevents_write_skew(shell: &mut Shell, code: &str) {
    psql(shell, "CREATE TABLE doctors AS SELECT id, true AS on_call FROM generate_series(1, 2) id;");
    let both_leave = |second_begins: &str| {
        let read = "SELECT count(*) FROM doctors WHERE on_call;";
        let leave = |id| format!("UPDATE doctors SET on_call = false WHERE id = {id}; COMMIT;");
        shell.write("second.sql", &format!("{second_begins} {read} {}", leave(2)));
        psql(shell, &format!("UPDATE doctors SET on_call = true; {code} {read}\n\\! psql -f second.sql\n{}", leave(1)))
    };
    assert!(both_leave(code).contains("ERROR:  40001"));
    assert!(!both_leave("BEGIN;").contains("ERROR"), "both transactions have to ask for the check");
}

/// Runs statements on a new table in both databases, each with a value for `:parameter`. Both have to return `rows`.
#[track_caller]
fn assert_rows(shell: &Shell, parameter: &str, statements: &[(&str, &str)], rows: &[&str]) {
    let table = "CREATE TEMP TABLE shows (id int, sold int, fence int, reader text);
        INSERT INTO shows VALUES (7, 10, 0, '');";
    let (mut postgresql, mut sqlite) = (format!("{table}\n\\set sold 10\n"), format!("{table}\n.param set :sold 10\n"));
    for (value, statement) in statements {
        postgresql += &format!("\\set {parameter} '{}'\n{statement}\n", value.replace('\'', "''"));
        sqlite += &format!(".param set :{parameter} \"{value}\"\n{statement}\n");
    }
    shell.write("postgresql.sql", &postgresql);
    shell.write("sqlite.sql", &sqlite);
    for database in ["psql -Atq < postgresql.sql", "sqlite3 < sqlite.sql"] {
        assert_eq!(Vec::from_iter(shell.run(database).lines()), rows, "{database}");
    }
}

fn read_and_write(code: &str) -> (&str, &str) {
    code.split_at(code.find(';').expect("two statements") + 1)
}

/// Ada reads and pauses, and Bob reads. Then only Bob's write counts.
fn the_last_reader_wins(shell: &mut Shell, code: &str, parameter: &str, [ada, bob]: [&str; 2]) {
    let (read, write) = read_and_write(code);
    let sold = ("0", "SELECT sold FROM shows;");
    let statements = [(ada, read), (bob, read), (ada, write), sold, (bob, write), sold];
    assert_rows(shell, parameter, &statements, &["10", "10", "10", "11"]);
}

fn an_old_token_cannot_read(shell: &mut Shell, code: &str) {
    let (read, _) = read_and_write(code);
    assert_rows(shell, "token", &[("34", read), ("33", read)], &["10"]);
}

fn waits_for_the_standby(shell: &mut Shell, code: &str) {
    shell.write("lines", code);
    shell.run("cat lines >> data/postgresql.conf; sql 'SELECT pg_reload_conf()'; mkdir wal");
    shell.wait_for("sql 'SHOW synchronous_standby_names'", "lima");
    let waiting = "sql 'SELECT wait_event FROM pg_stat_activity'";
    shell.start("write", "psql -c 'UPDATE accounts SET balance = 1'");
    shell.wait_for(waiting, "SyncRep");
    shell.start("lima", "pg_receivewal --synchronous -D wal -d application_name=lima");
    shell.wait_for("cat write.log", "UPDATE 2");
}
