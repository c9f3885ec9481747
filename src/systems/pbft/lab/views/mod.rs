//! The pictures of PBFT: the replicas with their votes, the phases of a request, and the table of sequence numbers.

mod frame;
mod numbers;
mod replicas;
mod standing;

pub(super) use numbers::VIEW as NUMBERS;
pub(super) use replicas::VIEW as REPLICAS;
pub(super) use replicas::phases::VIEW as PHASES;
pub(super) use replicas::tally::draw as draw_tally;
