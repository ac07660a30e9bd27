//! Drives the built site in a real browser.
//!
//! `site.rs` serves the site locally, with the tests' own lessons (`fixtures.rs`), and `driver.rs` controls a tab in
//! Chromium. Tests use both through a [`Page`], which waits for conditions while there's progress (`patience.rs`). Every
//! test also checks that the console has no warnings or errors, that no text is missing, and that every requested file
//! exists. The tests are in `browser/`.
//!
//! By design, tests don't rely on sleeps, aren't retried, and don't look inside the page's engine. They use only what a
//! user sees and the `data-` attributes that locate it. A test can open a saved file with its own engine.

mod axe;
mod devtools;
mod driver;
mod first_screen;
mod fixtures;
mod input;
mod lab;
mod other_browsers;
mod page;
mod palette;
mod patience;
mod pool;
mod site;
mod stopwatch;

pub use lab::{Branch, Clock, Leader, progress_key};
pub use other_browsers::OtherBrowser;
pub use page::{Page, explore, visit};
pub use palette::palette;
pub use pool::{BrowserLease, keep_browsers};
pub use quorum_browser_test::browser_test;
pub use site::{Failure, Site, compressed_size, site_file, site_has, site_path};

/// The screen and browser settings that a test emulates.
#[derive(Clone, Copy, Debug)]
pub struct Screen {
    /// Width in CSS pixels.
    pub width: u32,
    /// Height in CSS pixels.
    pub height: u32,
    /// Whether the user prefers a dark theme.
    pub dark: bool,
    /// Whether the user prefers reduced motion.
    pub still: bool,
    /// The languages in the browser's settings, separated by commas.
    pub language: &'static str,
}

/// A laptop screen, with animations on.
pub const LAPTOP: Screen = Screen { width: 1440, height: 900, dark: false, still: false, language: "en-US" };
/// A phone screen, with animations on.
pub const PHONE: Screen = Screen { width: 390, height: 844, ..LAPTOP };

impl Screen {
    /// The same screen with a dark theme.
    pub const fn dark(self) -> Self {
        Self { dark: true, ..self }
    }

    /// The same screen with the browser set to Chinese.
    pub const fn chinese(self) -> Self {
        Self { language: "zh-CN", ..self }
    }

    /// The same screen with reduced motion.
    pub const fn still(self) -> Self {
        Self { still: true, ..self }
    }
}
