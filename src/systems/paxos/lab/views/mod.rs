//! The pictures of Paxos: the single mode's ballots as a table, in lanes and on the time bar, and the multi mode's slots.

mod ballots;
pub(super) mod cluster;
pub(super) mod lanes;
mod slots;
mod time_bar;

pub(super) use ballots::VIEW as BALLOTS;
pub(super) use slots::{VIEW as SLOTS, draw_acceptors, draw_raft};
pub(super) use time_bar::overlay;
