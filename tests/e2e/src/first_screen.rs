//! Copies a game's first screen from the live page, as HTML that `www/built/first-screen.js` shows before the program is there.

use serde_json::Value;

use crate::Page;

impl Page {
    /// The board's HTML, once the fonts around it have decided its room.
    pub fn board(&self) -> String {
        self.see("#app .lanes");
        self.run("document.fonts.ready.then(() => requestAnimationFrame(() => requestAnimationFrame(arguments[0])))");
        self.value("one('#app .lanes').outerHTML", Value::Null).as_str().expect("it's HTML").to_owned()
    }

    /// Returns one line with a `template`, which has the board for this window and for a `phone`. A game has to be at its
    /// start.
    pub fn first_screen(&self, phone: &str) -> String {
        let copy = format!("(() => {{ {}\nreturn copyScreen(arg); }})()", include_str!("first_screen.js"));
        self.board();
        let site = self.value("({ root: quorumSite.root, programs: quorumSite.programs, phone: arg })", phone);
        self.value(&copy, site).as_str().expect("it returns HTML").to_owned()
    }
}
