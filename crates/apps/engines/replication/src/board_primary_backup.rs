//! The program that plays games about primary-backup replication on the board.

fn main() {
    quorum_timed_worker::board::serve::<quorum_replication::primary_backup::PrimaryBackup>();
}
