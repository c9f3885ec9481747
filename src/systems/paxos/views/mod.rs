//! The pictures of the single mode: the table of ballots, and the ballots on the time bar.

mod ballots;
mod time_bar;

pub(super) use ballots::VIEW as BALLOTS;
pub(super) use time_bar::overlay;
