//! The keys of a design that shape the requests and their checks.

/// A share of 100 %, in parts per million.
pub const ALL_PPM: u32 = 1_000_000;

/// The options of a workload.
#[derive(Clone, Copy, Debug)]
pub struct Options {
    pub has_exponential_delays: bool,
    /// The share of operations that must succeed, parts per million.
    pub availability_ppm: Option<u32>,
    /// The number of keys in use at a time.
    pub key_count: u32,
    pub max_txn_length: u32,
    pub max_writes_per_key: u32,
}
