//! The pictures of PBFT: the replicas with their votes, and the table of sequence numbers.

mod frame;
mod numbers;
mod replicas;
mod standing;

pub(super) use numbers::VIEW as NUMBERS;
pub(super) use replicas::VIEW as REPLICAS;
