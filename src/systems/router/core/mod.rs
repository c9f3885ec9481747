//! Global routing as Amazon Route 53 does it: which region a user reaches, and how long it takes until everybody has left one that
//! is down.
//!
//! Three layers decide together, each late in its own way. Health checkers need several results in a row, name servers answer by
//! policy and health, and resolvers cache the answers.
//! - [`checker`] checks all regions from its place;
//! - [`dns`] concludes from the checkers which regions are healthy, and answers queries by its [`policy`];
//! - [`users`] are the people of a place behind some resolvers, or a single user: the same code with a count of one;
//! - [`region`] serves requests with the capacity that it has, and drowns in more;
//! - [`payments`] charges accounts for all regions, and recognizes what is asked twice.
//!
//! Requests that a place sends within one second travel as one message with a count. [`places`] has the map, [`rules`] every
//! decision with its broken versions. Data that is replicated between regions is left out.

pub mod checker;
pub mod config;
pub(crate) mod decisions;
pub mod dns;
pub mod message;
pub mod notes;
pub mod payments;
pub mod places;
pub mod policy;
pub mod region;
pub mod role;
pub mod rules;
pub mod users;
