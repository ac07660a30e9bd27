//! The program that plays the games about one Redis server on the board.

fn main() {
    quorum_timed_worker::board::serve::<quorum_locks::redis::RedisLock>();
}
