//! Where each lesson is on the map: to the right of the lessons in its unit that it builds on.

/// The maximum number of columns. A longer chain of lessons continues below the last one.
const COLUMNS_MAX: usize = 4;

/// The place of a lesson.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Spot {
    /// The column within the unit, from 0 at the left.
    pub column: usize,
    /// The row within the unit, from 0 at the top.
    pub row: usize,
}

/// Places lessons. Each has the index of its unit and the indices of the earlier lessons that it builds on.
pub fn place(lessons: &[(usize, &[usize])]) -> Vec<Spot> {
    let mut spots: Vec<Spot> = Vec::new();
    for (at, (unit, requires)) in lessons.iter().enumerate() {
        let near = || requires.iter().filter(|before| lessons[**before].0 == *unit).map(|before| spots[*before]);
        let column = near().map(|before| before.column + 1).max().unwrap_or(0).min(COLUMNS_MAX - 1);
        // In the same row as an earlier lesson or below it, so that the line between them bends once at most.
        let first_row = near().map(|before| before.row).min();
        let taken = |row: &usize| {
            let others = lessons[..at].iter().zip(&spots).filter(|((other, _), _)| other == unit);
            others.into_iter().any(|(_, spot)| *spot == Spot { column, row: *row })
        };
        let row = (first_row.unwrap_or(0)..).find(|row| !taken(row)).expect("some row is free");
        spots.push(Spot { column, row });
    }
    spots
}

#[cfg(test)]
mod tests {
    use super::*;

    fn spots(lessons: &[(usize, &[usize])]) -> Vec<(usize, usize)> {
        place(lessons).iter().map(|spot| (spot.column, spot.row)).collect()
    }

    #[test]
    fn a_lesson_is_to_the_right_of_those_it_builds_on() {
        let spots = spots(&[(0, &[]), (0, &[0]), (0, &[1]), (0, &[0]), (1, &[0]), (1, &[4, 2])]);
        assert_eq!(spots, [(0, 0), (1, 0), (2, 0), (1, 1), (0, 0), (1, 0)], "other units don’t matter");
    }

    #[test]
    fn a_lesson_stays_in_the_row_of_the_one_it_builds_on() {
        let spots = spots(&[(0, &[]), (0, &[]), (0, &[1]), (0, &[0])]);
        assert_eq!(spots, [(0, 0), (0, 1), (1, 1), (1, 0)]);
    }

    #[test]
    fn a_long_chain_continues_below() {
        let before: Vec<Vec<usize>> = (0..9_usize).map(|n| n.checked_sub(1).into_iter().collect()).collect();
        let lessons: Vec<(usize, &[usize])> = before.iter().map(|requires| (0, requires.as_slice())).collect();
        let spots = spots(&lessons);
        assert_eq!(spots[3..6], [(3, 0), (3, 1), (3, 2)]);
    }
}
