//! Copies a game's first screen from the live page, as HTML that `www/built/first-screen.js` shows before the program is there.

use serde_json::Value;

use crate::Page;

impl Page {
    /// Returns one line with a `template`, which fits any window. A game has to be at its start.
    pub fn first_screen(&self) -> String {
        let copy = format!("(() => {{ {}\nreturn copyScreen(arg); }})()", include_str!("first_screen.js"));
        self.see(".playfield");
        let site = self.value("({ root: quorumSite.root, programs: quorumSite.programs })", Value::Null);
        self.value(&copy, site).as_str().expect("it returns HTML").to_owned()
    }
}
