//! The shop of the contract `checkout`. The learner's server is its order service, the clients are its customers, and the
//! other three servers are ours.

pub mod catalog;
pub mod orders;
pub mod record;
pub mod service;
