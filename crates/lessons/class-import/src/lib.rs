//! Reads what a course system hands out: a class's hand-ins and its roster. The page runs it in a worker.

pub mod hand_ins;
pub mod roster;
