//! Reuses browsers between tests, because starting one takes longer than most tests.

use std::{
    ops::Deref,
    sync::{Mutex, MutexGuard, PoisonError},
    thread,
};

use crate::driver::Driver;

struct Pool {
    idle: Vec<Driver>,
    in_use: usize,
}

fn pool() -> MutexGuard<'static, Pool> {
    static POOL: Mutex<Pool> = Mutex::new(Pool { idle: Vec::new(), in_use: 0 });
    POOL.lock().unwrap_or_else(PoisonError::into_inner)
}

/// A browser with an empty tab. It goes back to the pool when it's dropped.
pub struct PooledDriver(Option<Driver>);

impl PooledDriver {
    pub fn take() -> Self {
        let mut taken = {
            let mut pool = pool();
            pool.in_use += 1;
            Self(pool.idle.pop())
        };
        taken.0.get_or_insert_with(Driver::start);
        taken
    }
}

impl Deref for PooledDriver {
    type Target = Driver;

    fn deref(&self) -> &Driver {
        self.0.as_ref().expect("it's only missing while it's dropped")
    }
}

impl Drop for PooledDriver {
    fn drop(&mut self) {
        // After a failed test, the browser can be in any state.
        let driver = self.0.take().filter(|driver| !thread::panicking() && driver.replace_tab().is_ok());
        let mut pool = pool();
        pool.idle.extend(driver);
        pool.in_use -= 1;
        // Statics are never dropped, so the last test has to close the browsers.
        if pool.in_use == 0 {
            pool.idle.clear();
        }
    }
}
