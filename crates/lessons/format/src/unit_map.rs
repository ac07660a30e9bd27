//! Places the units on the start page's map, so that each is to the right of those that it builds on.

use quorum_kernel::CompactSort;

use crate::{Curriculum, Summary};

/// The map has at least this many columns.
const COLUMNS_MIN: usize = 4;

/// A unit's place on the map.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Station {
    /// From the left, starting at 0.
    pub column: usize,
    /// From the top, starting at 0.
    pub row: usize,
    /// The indices of the units that it builds on directly.
    pub after: Vec<usize>,
    /// The name of its picture.
    pub picture: Option<String>,
}

/// The map. Units without any line are in rows of their own, at the bottom.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct UnitMap {
    /// In the order of the units.
    pub stations: Vec<Station>,
    /// The number of columns.
    pub columns: usize,
    /// The number of rows.
    pub rows: usize,
}

impl UnitMap {
    /// A unit builds on an earlier one if one of its lessons requires one of that unit's.
    pub fn new(curriculum: &Curriculum, summaries: &[&Summary]) -> Self {
        let mut map = Self::default();
        for (index, unit) in curriculum.units.iter().enumerate() {
            let lessons = || summaries.iter().filter(|summary| unit.lessons.contains(&summary.id));
            let is_required = |other: &usize| {
                lessons().flat_map(|it| &it.requires).any(|id| curriculum.units[*other].lessons.contains(id))
            };
            let picture = unit.picture.clone().or_else(|| lessons().find_map(|summary| summary.picture.clone()));
            map.add((0..index).filter(is_required).collect(), picture);
        }
        map.arrange();
        map
    }

    fn add(&mut self, required: Vec<usize>, picture: Option<String>) {
        let is_direct = |unit: &usize| !required.iter().any(|other| self.builds_on(*other, *unit));
        let after: Vec<usize> = required.iter().copied().filter(is_direct).collect();
        let column = after.iter().map(|unit| self.stations[*unit].column + 1).max().unwrap_or(0);
        self.stations.push(Station { column, row: 0, after, picture });
    }

    /// Whether a unit builds on an earlier one, directly or not.
    fn builds_on(&self, unit: usize, earlier: usize) -> bool {
        let mut is_needed = vec![false; unit + 1];
        is_needed[unit] = true;
        for index in (0..=unit).rev() {
            if is_needed[index] {
                self.stations[index].after.iter().for_each(|before| is_needed[*before] = true);
            }
        }
        earlier < unit && is_needed[earlier]
    }

    /// The units that build directly on this one.
    fn followers(&self, unit: usize) -> Vec<usize> {
        (0..self.stations.len()).filter(|other| self.stations[*other].after.contains(&unit)).collect()
    }

    /// Keeps lines short: each unit goes near the average row of its neighbors.
    fn arrange(&mut self) {
        let (alone, linked): (Vec<usize>, Vec<usize>) = (0..self.stations.len())
            .partition(|unit| self.stations[*unit].after.is_empty() && self.followers(*unit).is_empty());
        self.columns = self.stations.iter().map(|station| station.column + 1).fold(COLUMNS_MIN, usize::max);
        let mut columns = vec![Vec::new(); self.columns];
        linked.iter().for_each(|unit| columns[self.stations[*unit].column].push(*unit));
        // The second column takes its order from the first, and the first then moves next to it.
        self.fill(&columns[0], &|_, _| Vec::new());
        self.fill(&columns[1], &|map, unit| map.stations[unit].after.clone());
        let second = |map: &Self, unit| map.followers(unit).into_iter().filter(|it| columns[1].contains(it)).collect();
        self.fill(&columns[0], &second);
        columns[2..].iter().for_each(|units| self.fill(units, &|map, unit| map.stations[unit].after.clone()));
        let first_row = linked.iter().map(|unit| self.stations[*unit].row + 1).max().unwrap_or(0);
        for (index, unit) in alone.iter().enumerate() {
            let station = &mut self.stations[*unit];
            (station.column, station.row) = (index % self.columns, first_row + index / self.columns);
        }
        self.rows = first_row + alone.len().div_ceil(self.columns);
    }

    /// Gives each unit of a column a row, as near to its neighbors' as the units above it allow.
    fn fill(&mut self, units: &[usize], neighbors: &dyn Fn(&Self, usize) -> Vec<usize>) {
        // In tenths of a row.
        let wish = |unit: &usize| {
            let rows: Vec<usize> = neighbors(self, *unit).iter().map(|other| self.stations[*other].row).collect();
            (10 * rows.iter().sum::<usize>() / rows.len().max(1), *unit)
        };
        let mut wishes: Vec<(usize, usize)> = units.iter().map(wish).collect();
        wishes.compact_sort();
        let mut free_row = 0;
        for (tenths, unit) in wishes {
            self.stations[unit].row = free_row.max(tenths / 10);
            free_row = self.stations[unit].row + 1;
        }
    }

    /// The SVG path from a unit to one that builds on it. A cell of the map is 100 wide and 100 high.
    pub fn line(&self, from: usize, to: usize) -> String {
        let (from, to) = (&self.stations[from], &self.stations[to]);
        let (start, end, turn) = (100 * from.row + 50, 100 * to.row + 50, 100 * to.column);
        let (before, after) = (turn - 14, turn + 14);
        format!("M{} {start}H{before}C{turn} {start} {turn} {end} {after} {end}H{}", 100 * from.column + 50, turn + 50)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each unit's column, row and direct requirements.
    fn placed(requires: &[&[usize]]) -> Vec<(usize, usize, Vec<usize>)> {
        let mut map = UnitMap::default();
        requires.iter().for_each(|required| map.add(required.to_vec(), None));
        map.arrange();
        map.stations.into_iter().map(|station| (station.column, station.row, station.after)).collect()
    }

    #[test]
    fn a_unit_is_right_of_those_that_it_builds_on_and_has_no_line_to_indirect_ones() {
        assert_eq!(placed(&[&[], &[0], &[0, 1]]), [(0, 0, vec![]), (1, 0, vec![0]), (2, 0, vec![1])]);
    }

    #[test]
    fn lines_do_not_cross_needlessly() {
        assert_eq!(placed(&[&[], &[], &[1], &[0]])[2..], [(1, 1, vec![1]), (1, 0, vec![0])]);
    }

    #[test]
    fn units_without_lines_fill_rows_at_the_bottom() {
        let places = placed(&[&[], &[], &[1], &[], &[], &[], &[]]);
        let places: Vec<_> = places.into_iter().map(|(column, row, _)| (column, row)).collect();
        assert_eq!(places, [(0, 1), (0, 0), (1, 0), (1, 1), (2, 1), (3, 1), (0, 2)]);
    }
}
