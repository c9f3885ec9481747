//! The records of the Requests and Load views.

use crate::journal::latency::{CLASSES, class_us};
use netsplit_base::NodeId;

/// A snapshot of clients, server and effects.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestsView {
    /// Clients, by number.
    pub clients: Vec<ClientView>,
    /// The server, if there is one.
    pub server: Option<ServerView>,
    /// Calls with effects, the newest first.
    pub effects: Vec<EffectView>,
}

/// A client's calls, budget and breaker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientView {
    /// The calling node: a client or a middle tier.
    pub node: NodeId,
    /// Its open calls, oldest first; no more than can be shown.
    pub calls: Vec<CallView>,
    /// Number of open calls, including those not listed.
    pub open: usize,
    /// How many calls were done, and how many of them with another call's response.
    pub done: (u64, u64),
    /// Whole tokens in its retry budget, if it has one.
    pub tokens: Option<u64>,
    /// Text key of the circuit breaker's state, unless it is closed.
    pub breaker: Option<&'static str>,
}

/// An open call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CallView {
    /// Its number at its client, from 1.
    pub n: u64,
    /// How many attempts were made.
    pub attempt: u32,
    /// Whether the call is backing off rather than awaiting a reply.
    pub backs_off: bool,
    /// Number of the call whose reply this one shares.
    pub joined: Option<u64>,
    /// Time until the timeout or the retry, microseconds.
    pub waits_us: u64,
    /// Time until the call's deadline, microseconds.
    pub left_us: u64,
}

/// The server's worker, queue and tables.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerView {
    /// The node of the last tier.
    pub node: NodeId,
    /// The request being processed, if any.
    pub working: Option<JobView>,
    /// Queued requests, oldest first; no more than can be shown.
    pub queue: Vec<JobView>,
    /// Number of queued requests, and how many of them have expired.
    pub waiting: (usize, usize),
    /// Maximum number of queued requests.
    pub capacity: usize,
    /// Requests that it would recognize: in progress, and done.
    pub known: (usize, usize),
    /// As many dead letters as can be shown, and their total number.
    pub set_aside: (Vec<SetAsideView>, usize),
}

/// A request in the dead-letter queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SetAsideView {
    /// The client that made the call.
    pub client: NodeId,
    /// Number of the call at its client, from 1.
    pub n: u64,
    /// Number of deliveries to the worker.
    pub deliveries: u32,
}

/// A request at the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct JobView {
    /// The client that made the call.
    pub client: NodeId,
    /// Number of the call at its client, from 1.
    pub n: u64,
    /// Attempt number, from 1.
    pub attempt: u32,
    /// How long it has waited, microseconds.
    pub age_us: u64,
    /// Time until the attempt times out, microseconds; 0 if it has expired.
    pub left_us: u64,
}

/// A call that has, or should have, an effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EffectView {
    /// The client that made the call.
    pub client: NodeId,
    /// Its number at its client, from 1.
    pub n: u64,
    /// Number of times the call took effect.
    pub times: u32,
    /// The outcome reported to the caller: `ok`, `fail`, `unknown`, or `pending`.
    pub told: &'static str,
}

/// A second of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LoadSecond {
    /// Seconds since the start of the run.
    pub n: u64,
    /// Calls that began in it.
    pub demand: u32,
    /// Attempts that reached the server.
    pub offered: u32,
    /// Calls that succeeded, as seen by their callers.
    pub goodput: u32,
    /// Whether an injected fault was active.
    pub trouble: bool,
    /// The p50, p95 and p99 latency, microseconds; none if no call succeeded.
    pub latency_us: Option<[u64; 3]>,
    /// How many calls took how long, by class: see [`LoadSecond::class_us`].
    pub spread: [u16; CLASSES],
}

impl LoadSecond {
    /// Bounds of a latency class, microseconds; they grow by the square root of two per class.
    pub fn class_us(class: usize) -> (u64, u64) {
        class_us(class)
    }
}
