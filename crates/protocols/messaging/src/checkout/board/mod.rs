//! The checkout on the board. Five servers don't fit on a phone, so it shows the three that take an order, or the three
//! that take its payment, or those that cancel it.

mod play;
mod saga;
mod table;
