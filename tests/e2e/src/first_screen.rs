//! Copies a lesson's first screen from the live page, as HTML that `www/built/first-screen.js` shows before the program is there.

use crate::{Page, Screen};

/// The kinds of windows, each with the size at which it's drawn. The style sheet fits the cards into any window, but
/// what they hold and how much the narrator says are decided at this size. The first that matches is used.
const WINDOWS: [(&str, u32, u32); 6] = [
    ("(max-width: 611px) and (max-height: 739px)", 375, 660),
    ("(max-width: 611px)", 400, 830),
    ("(max-width: 759px)", 700, 900),
    ("(max-width: 997px) and (max-height: 759px)", 844, 390),
    ("(max-height: 759px)", 1366, 660),
    ("all", 1440, 900),
];

impl Page {
    /// Returns one line with a `template` for each kind of window. A lesson has to be at its start.
    pub fn first_screens(&self, screen: Screen) -> String {
        let copy = format!("(() => {{ {}\nreturn copyScreen(arg); }})()", include_str!("first_screen.js"));
        let mut templates = String::new();
        for (media, width, height) in WINDOWS {
            self.look_on(Screen { width, height, ..screen });
            self.run("requestAnimationFrame(() => requestAnimationFrame(arguments[0]))");
            self.wait_while("[data-loading], .workshop:empty, .run > [role=status]");
            let site = self.value("({ root: quorumSite.root, programs: quorumSite.programs, media: arg })", media);
            templates += self.value(&copy, site).as_str().expect("it returns HTML");
        }
        templates
    }
}
