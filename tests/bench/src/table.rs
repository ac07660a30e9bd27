//! Formats the results as a table of targets, measurements and ratios.

use core::fmt::Write as _;

/// How a measurement should relate to its target.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Relation {
    /// At least the target.
    AtLeast,
    /// At most the target.
    AtMost,
}

/// One measurement and its target.
#[derive(Clone, Debug)]
pub struct Row {
    /// What was measured.
    pub label: String,
    /// The target value, or `None` if it depends on a peer that didn't run.
    pub target: Option<f64>,
    /// How the measurement should relate to the target.
    pub relation: Relation,
    /// The measured value.
    pub measured: f64,
    /// The unit of both values.
    pub unit: &'static str,
}

impl Row {
    /// A measurement that should be at most its target.
    pub fn at_most(label: &str, unit: &'static str, target: impl Into<Option<f64>>, measured: f64) -> Self {
        Self { label: label.to_owned(), target: target.into(), relation: Relation::AtMost, measured, unit }
    }

    /// A measurement that should be at least its target.
    pub fn at_least(label: &str, unit: &'static str, target: impl Into<Option<f64>>, measured: f64) -> Self {
        Self { relation: Relation::AtLeast, ..Self::at_most(label, unit, target, measured) }
    }

    /// How many times better the measurement is than the target, so 1 or more is good.
    pub fn ratio(&self) -> Option<f64> {
        Some(match self.relation {
            Relation::AtLeast => self.measured / self.target?,
            Relation::AtMost => self.target? / self.measured,
        })
    }

    /// Whether the measurement meets the target.
    pub fn met(&self) -> bool {
        self.ratio().is_some_and(|ratio| ratio >= 1.0)
    }
}

/// A group of rows with a heading.
#[derive(Clone, Debug)]
pub struct Section {
    /// The heading.
    pub title: String,
    /// The measurements in this section.
    pub rows: Vec<Row>,
}

/// Formats the sections as text.
pub fn print(sections: &[Section]) -> String {
    let mut text = String::new();
    for Section { title, rows } in sections {
        let head = ["target", "measured", "unit", "ratio"];
        let _infallible =
            writeln!(text, "\n{title}\n{:62}{:>11} {:>11}  {:12} {:>6}", "", head[0], head[1], head[2], head[3]);
        for row in rows {
            let sign = match row.relation {
                Relation::AtLeast => "≥",
                Relation::AtMost => "≤",
            };
            let target = row.target.map(|target| format!("{sign} {}", number(target))).unwrap_or_default();
            let verdict = if row.met() { "" } else { "  missed" };
            let ratio = row.ratio().map_or("no peer ran".to_owned(), |ratio| format!("{ratio:>6.2}{verdict}"));
            let (label, measured) = (&row.label, number(row.measured));
            let _infallible = writeln!(text, "  {label:60}{target:>11} {measured:>11}  {:12} {ratio}", row.unit);
        }
    }
    text
}

/// Formats a number with thousands separators, or with a few decimals if it's small.
pub(crate) fn number(value: f64) -> String {
    if value != 0.0 && value < 0.1 {
        return format!("{value:.5}");
    }
    if value < 100.0 {
        return if value.fract() == 0.0 { format!("{value}") } else { format!("{value:.2}") };
    }
    let digits = format!("{value:.0}");
    let mut text = String::new();
    for (at, digit) in digits.chars().enumerate() {
        if at > 0 && (digits.len() - at).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_get_separators_and_rounded_decimals() {
        assert_eq!(
            [1_234_567.4, 999.0, 0.2345, 16.0, 0.00123].map(number),
            ["1,234,567", "999", "0.23", "16", "0.00123"]
        );
    }

    #[test]
    fn a_ratio_above_one_is_better_than_the_target_in_both_directions() {
        let row = |relation, measured| Row { relation, ..Row::at_most("", "", 10.0, measured) };
        assert_eq!(row(Relation::AtLeast, 20.0).ratio(), Some(2.0));
        assert_eq!(row(Relation::AtMost, 20.0).ratio(), Some(0.5));
        let missed = print(&[Section { title: String::new(), rows: vec![row(Relation::AtMost, 20.0)] }]);
        assert!(missed.contains("missed"), "{missed}");
        let alone = print(&[Section { title: String::new(), rows: vec![Row::at_most("", "", None, 20.0)] }]);
        assert!(alone.ends_with(" no peer ran\n"), "{alone}");
    }
}
