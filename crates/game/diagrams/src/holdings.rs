//! What a person or a server has on the board, reduced to what fits into a diagram.

use quorum_game::table::{Cell, CellState, Exhibit, Row, Table, Token};
use quorum_kernel::NodeId;

/// What one node has.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Holdings<'a> {
    /// Whether it wears a crown.
    pub is_leader: bool,
    /// Its term.
    pub badge: Option<&'a Token>,
    /// Its things that have pictures of their own.
    pub exhibits: Vec<&'a Exhibit>,
    /// A server's entries or votes, or what a person was promised.
    pub values: Vec<Held<'a>>,
}

/// An entry, a vote or a prize.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Held<'a> {
    /// `None` if the server has promised to refuse all rounds up to this one.
    pub token: Option<&'a Token>,
    /// The round of its row, if rows are rounds.
    pub round: Option<u32>,
    /// Whether it's part of a decision.
    pub is_final: bool,
}

impl<'a> Holdings<'a> {
    /// They leave out the `settled` rows, and are empty for a node that isn't on the board.
    pub fn of(table: &'a Table, node: NodeId, settled: &[u32]) -> Self {
        if let Some(person) = table.people.iter().find(|it| it.node == node) {
            let prize = person.prize.iter().map(|token| Held { token: Some(token), round: None, is_final: false });
            return Self { exhibits: person.exhibits.iter().collect(), values: prize.collect(), ..Self::default() };
        }
        let Some(column) = table.columns.iter().find(|it| it.node == node) else { return Self::default() };
        let last = column.cells.iter().rposition(|cell| cell.state != CellState::Empty);
        let held = |(index, (cell, row)): (usize, (&'a Cell, &Row))| {
            let is_settled = row.number.is_some_and(|number| settled.contains(&number));
            let token = cell.token.as_ref().filter(|_| cell.state != CellState::Faded && !is_settled);
            let round = row.title.era.filter(|_| token.is_none_or(|token| token.era.is_none()));
            let is_promise = cell.state == CellState::Shut && last == Some(index) && round.is_some();
            (token.is_some() || is_promise).then_some(Held { token, round, is_final: cell.is_final })
        };
        Self {
            is_leader: column.is_leader,
            badge: column.badge.as_ref(),
            exhibits: column.exhibits.iter().collect(),
            values: column.cells.iter().zip(&table.rows).enumerate().filter_map(held).collect(),
        }
    }

    /// The numbers of the rows with a decided entry that every log has from the start to the end. They say nothing.
    pub fn settled_rows(start: &Table, end: &Table) -> Vec<u32> {
        let is_settled = |number: &u32| {
            let tokens = Vec::from_iter(cells_in(start, *number).chain(cells_in(end, *number)).map(|it| &it.token));
            cells_in(start, *number).any(|cell| cell.is_final) && tokens.iter().all(|token| *token == tokens[0])
        };
        start.rows.iter().filter_map(|row| row.number).take_while(is_settled).collect()
    }

    /// Leaves out the exhibits that are the same in all of the `others`.
    pub fn without_same(mut self, others: &[Self]) -> Self {
        self.exhibits.retain(|own| others.iter().any(|other| !other.exhibits.contains(own)));
        self
    }

    /// Whether it has other values, apart from which of them are decided.
    pub(crate) fn has_other_values(&self, other: &Self) -> bool {
        self.values.iter().filter_map(|it| it.token).ne(other.values.iter().filter_map(|it| it.token))
    }
}

/// A table only has the last rows of long logs, so a row can be missing.
fn cells_in(table: &Table, number: u32) -> impl Iterator<Item = &Cell> {
    let row = table.rows.iter().position(|row| row.number == Some(number));
    table.columns.iter().filter_map(move |column| column.cells.get(row?))
}
