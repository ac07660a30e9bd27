//! Reuses browsers between tests, because starting one takes longer than most tests.

use std::{
    ops::Deref,
    sync::{Mutex, MutexGuard, PoisonError},
    thread,
};

use crate::driver::Driver;

struct Pool {
    idle: Vec<Driver>,
    leases: usize,
}

fn pool() -> MutexGuard<'static, Pool> {
    static POOL: Mutex<Pool> = Mutex::new(Pool { idle: Vec::new(), leases: 0 });
    POOL.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Idle browsers stay open as long as one of these exists.
pub struct BrowserLease(());

/// Keeps the browsers open between a test's visits, even if no other test is running.
pub fn keep_browsers() -> BrowserLease {
    pool().leases += 1;
    BrowserLease(())
}

impl Drop for BrowserLease {
    fn drop(&mut self) {
        let mut pool = pool();
        pool.leases -= 1;
        // Statics are never dropped, so the last test has to close the browsers.
        if pool.leases == 0 {
            pool.idle.clear();
        }
    }
}

/// A browser with an empty tab. It goes back to the pool when it's dropped.
pub struct PooledDriver {
    driver: Option<Driver>,
    _lease: BrowserLease,
}

impl PooledDriver {
    pub fn take() -> Self {
        let _lease = keep_browsers();
        let idle = pool().idle.pop();
        Self { driver: Some(idle.unwrap_or_else(Driver::start)), _lease }
    }
}

impl Deref for PooledDriver {
    type Target = Driver;

    fn deref(&self) -> &Driver {
        self.driver.as_ref().expect("it's only missing while it's dropped")
    }
}

impl Drop for PooledDriver {
    fn drop(&mut self) {
        // After a failed test, the browser can be in any state.
        let driver = self.driver.take().filter(|driver| !thread::panicking() && driver.replace_tab().is_ok());
        pool().idle.extend(driver);
    }
}
