//! Rules that are written as tables. A filled-in table has one choice per case, and serves as an option of the sheet.

use crate::format::{Game, Level, RuleRepair, RuleTable};

/// The most rules that one table can allow. The check tries all of them.
pub const RULES_MAX: usize = 1_024;

/// Whether an option is a filled-in table, such as `own-term:000011`.
pub fn is_written(option: &str) -> bool {
    option.contains(':')
}

impl RuleTable {
    /// How many cases it has.
    pub fn cases(&self) -> usize {
        self.rows.len() * self.columns.len().max(1)
    }

    /// How many rules it allows.
    pub fn rules(&self) -> usize {
        self.choices.len().saturating_pow(self.cases() as u32)
    }

    /// Each of those rules.
    pub fn all(&self) -> impl Iterator<Item = Vec<u8>> {
        let base = self.choices.len();
        let choice = move |rule: usize, case: usize| (rule / base.pow(case as u32) % base) as u8;
        (0..self.rules()).map(move |rule| (0..self.cases()).map(|case| choice(rule, case)).collect())
    }

    /// Whether it has these cases and choices.
    pub fn fits(&self, cases: &[u8]) -> bool {
        cases.len() == self.cases() && cases.iter().all(|choice| usize::from(*choice) < self.choices.len())
    }

    /// Reads a rule as an author writes it.
    pub fn read(&self, text: &str) -> Option<Vec<u8>> {
        let words = text.split(|sign: char| sign == ',' || sign.is_whitespace()).filter(|word| !word.is_empty());
        let cases: Option<Vec<u8>> =
            words.map(|word| Some(self.choices.iter().position(|id| id == word)? as u8)).collect();
        cases.filter(|cases| self.fits(cases))
    }

    /// The opposite of [`Self::read`].
    pub fn spell(&self, cases: &[u8]) -> String {
        let row = |row: &[u8]| Vec::from_iter(row.iter().map(|it| self.choices[usize::from(*it)].as_str())).join(" ");
        Vec::from_iter(cases.chunks(self.columns.len().max(1)).map(row)).join(", ")
    }

    /// The rules that hold, each with the ID of its option.
    pub fn right_rules(&self) -> impl Iterator<Item = (&String, Vec<u8>)> {
        self.holds.iter().flat_map(move |(id, texts)| texts.iter().filter_map(move |text| Some((id, self.read(text)?))))
    }

    /// The ID of the option that says a rule in words, if that rule holds.
    pub fn name_of(&self, cases: &[u8]) -> Option<&String> {
        self.right_rules().find(|(_, right)| right == cases).map(|(id, _)| id)
    }

    /// The protocol's settings for a rule.
    pub fn settings(&self, cases: &[u8]) -> Vec<(String, u32)> {
        let setting = |(case, choice): (usize, &u8)| {
            let width = self.columns.len().max(1);
            let parts = [&self.setting, &self.rows[case / width]].into_iter().chain(self.columns.get(case % width));
            let value = self.choices[usize::from(*choice)].parse().unwrap_or((*choice).into());
            (Vec::from_iter(parts.map(String::as_str)).join("-"), value)
        };
        cases.iter().enumerate().map(setting).collect()
    }
}

impl RuleRepair {
    /// A filled-in table as an option.
    pub fn option_for(&self, cases: &[u8]) -> String {
        format!("{}:{}", self.right, String::from_iter(cases.iter().map(|choice| char::from(b'0' + choice))))
    }

    /// The table that says the same as `right`.
    pub fn right_cases(&self) -> Option<Vec<u8>> {
        self.table.as_ref()?.right_rules().find(|(id, _)| **id == self.right).map(|(_, cases)| cases)
    }
}

impl Level {
    /// Its repair, if that has a table.
    pub fn table(&self) -> Option<(&RuleRepair, &RuleTable)> {
        self.repair.as_ref().and_then(|repair| Some((repair, repair.table.as_ref()?)))
    }
}

impl Game {
    /// The table of the step with this index.
    pub fn table(&self, index: usize) -> Option<(&RuleRepair, &RuleTable)> {
        self.steps.get(index)?.level()?.table()
    }

    /// The index of the last level in which the learner writes this option's rule as a table.
    pub fn table_of(&self, option: &str) -> Option<usize> {
        let rule_of = |id: &str| self.option(id).map(|(rule, _)| &rule.id);
        (0..self.steps.len())
            .rfind(|index| self.table(*index).is_some_and(|it| rule_of(&it.0.right) == rule_of(option)))
    }

    /// The index of that level, and the right choices in its table.
    pub fn right_table(&self, option: &str) -> Option<(usize, Vec<u8>)> {
        let level = self.table_of(option)?;
        Some((level, self.table(level)?.0.right_cases()?))
    }

    /// The table and the choices of an option that [is written](is_written).
    pub(crate) fn written(&self, option: &str) -> Option<(&RuleTable, Vec<u8>)> {
        let cases = Vec::from_iter(option.split_once(':')?.1.bytes().map(|digit| digit.wrapping_sub(b'0')));
        let (_, table) = self.table(self.table_of(option)?)?;
        table.fits(&cases).then_some((table, cases))
    }
}
