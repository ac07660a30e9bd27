//! How a language writes numbers and times.

use std::cell::RefCell;

use fluent_bundle::FluentArgs;

/// Takes the place of the number in a unit such as `… s`. It's the object replacement character, which no catalog uses.
const GAP: &str = "\u{fffc}";

thread_local! {
    /// The style of the chosen language. Fluent's functions can't borrow it, because they have to be `'static`.
    pub(super) static STYLE: RefCell<Style> = RefCell::default();
}

/// The separators and units of a language.
#[derive(Clone, Default)]
pub(super) struct Style {
    /// The thousands separator: `,`.
    group: String,
    /// The decimal separator: `.`.
    point: String,
    /// The minus sign: `−`.
    minus: String,
    /// A number of seconds, with [`GAP`] for the number: `… s`.
    seconds: String,
    /// A number of milliseconds, with [`GAP`] for the number: `… ms`.
    milliseconds: String,
}

impl Style {
    /// Reads the style from a language's messages.
    pub fn of(say: impl Fn(&str, &FluentArgs) -> Result<String, String>) -> Self {
        let args = [("n", GAP)].into_iter().collect();
        let mark = |id| say(id, &args).unwrap_or_default();
        Self {
            group: mark("number-group"),
            point: mark("number-point"),
            minus: mark("number-minus"),
            seconds: mark("unit-seconds"),
            milliseconds: mark("unit-milliseconds"),
        }
    }

    /// Writes a whole number with thousands separators: `12,480`.
    pub fn whole(&self, n: i64) -> String {
        let digits = n.unsigned_abs().to_string();
        let mut out = if n < 0 { self.minus.clone() } else { String::new() };
        for (i, digit) in digits.chars().enumerate() {
            if i > 0 && (digits.len() - i).is_multiple_of(3) {
                out.push_str(&self.group);
            }
            out.push(digit);
        }
        out
    }

    /// Writes microseconds as seconds with three digits: `1.425 s`.
    pub fn time(&self, us: i64) -> String {
        let minus = if us < 0 { self.minus.as_str() } else { "" };
        let us = us.unsigned_abs();
        let number = format!("{minus}{}{}{:03}", us / 1_000_000, self.point, us % 1_000_000 / 1000);
        self.seconds.replacen(GAP, &number, 1)
    }

    /// Writes microseconds as milliseconds: `23 ms`. Below ten, there is one decimal digit: `4.2 ms`.
    pub fn ms(&self, us: i64) -> String {
        let number = if us.abs() < 10_000 && us % 1000 != 0 {
            format!("{:.1}", us as f64 / 1000.0).replacen('-', &self.minus, 1).replacen('.', &self.point, 1)
        } else {
            self.whole((us as f64 / 1000.0).round() as i64)
        };
        self.milliseconds.replacen(GAP, &number, 1)
    }
}
