//! The pictures of PBFT: the replicas with their votes, the table of sequence numbers, and the views on the time bar.

mod chips;
mod frame;
mod numbers;
mod replicas;
mod standing;
mod time_bar;

pub(super) use numbers::VIEW as NUMBERS;
pub(super) use replicas::VIEW as REPLICAS;
pub(super) use time_bar::overlay;
