//! The scripts in `src/redis/testscripts/`.

use quorum_locks::redis::{RedisLock, Redlock};
use quorum_testing::scripted::golden;

use crate::redis::harness::LockFormat;

#[test]
fn scripts() {
    golden::check::<LockFormat<RedisLock>>("redis/testscripts/redis-lock", 13, "");
    golden::check::<LockFormat<Redlock>>("redis/testscripts/redlock", 8, "");
}
