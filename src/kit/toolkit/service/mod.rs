//! What the clients of a run get at one moment, and why.
//!
//! A [`Service`] depends only on the run's state and the time, so it is the same however the cursor came there. `clients` judges the
//! clients' operations for all systems. A system's own `service.rs` reads the network through a [`Probe`], names the obstacles that
//! no request could overcome, such as a missing [`Quorum`], and explains the result.
//!
//! A playground's timeline records when that result changes, so the status card and the outages on the time bar agree.

mod answer;
mod clients;
mod leader;
mod phrase;
mod probe;
mod quorum;

pub use answer::{Answer, Answers};
pub use clients::Expectation;
pub use leader::ViewLeader;
pub use phrase::Phrase;
pub use probe::Probe;
pub use quorum::{Quorum, Route};

use netsplit_base::NodeId;
use serde::Serialize;
use std::ops::Range;

/// Whether a service works.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum ServiceState {
    /// Requests succeed.
    Up,
    /// Some clients or requests are not served.
    Partial,
    /// No client is served.
    Down,
    /// There is no recent result, and no known obstacle.
    Idle,
}

impl ServiceState {
    /// The names that conditions use, in the order of the states.
    pub const NAMES: [&'static str; 4] = ["up", "partial", "down", "idle"];

    pub fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }

    pub fn is_outage(self) -> bool {
        matches!(self, ServiceState::Partial | ServiceState::Down)
    }
}

/// The state of a service, with its words.
pub struct Service {
    pub state: ServiceState,
    pub headline: Phrase,
    /// Full sentences.
    pub reason: Vec<Phrase>,
    /// The running clients that are not served, if the system judges them one by one.
    pub unserved: Vec<NodeId>,
    /// The key of the time bar's name for this state, if it is an outage.
    pub label: &'static str,
    /// False for processes that only talk to each other.
    pub has_users: bool,
    /// Whether the headline will not last, because so many messages are lost.
    pub is_intermittent: bool,
    /// The nodes whose events can change the state. Faults and changes of leader always can.
    pub watched: Range<usize>,
    /// The next time at which the state can change without such an event.
    pub alarm_us: u64,
}

/// The share of requests that fail, given that some do. It is 100 only if all fail.
pub fn failing_percent(failed: u64, requests: u64) -> u64 {
    if failed >= requests { 100 } else { ((failed * 100 + requests / 2) / requests).clamp(1, 99) }
}

impl Service {
    pub fn new(state: ServiceState, headline: Phrase, reason: Phrase) -> Service {
        let label = if state == ServiceState::Down { "service.outage.down" } else { "service.outage.partial" };
        Service {
            state,
            headline,
            reason: vec![reason],
            unserved: Vec::new(),
            label,
            has_users: true,
            is_intermittent: false,
            watched: 0..usize::MAX,
            alarm_us: u64::MAX,
        }
    }

    /// Whether this is an outage whose reason names no fault.
    pub fn lacks_cause(&self) -> bool {
        self.state.is_outage() && self.reason.first().is_some_and(|reason| reason.is_symptom)
    }

    /// The service of a system that models a rate of requests. There must be at least one.
    pub fn of_rate(failed: u64, requests: u64, reason: Phrase) -> Service {
        if failed == 0 {
            return Service::new(ServiceState::Up, Phrase::new("service.rate.up"), reason);
        }
        if failed >= requests {
            return Service::new(ServiceState::Down, Phrase::new("service.rate.down"), reason);
        }
        let percent = failing_percent(failed, requests);
        Service::new(ServiceState::Partial, Phrase::new("service.rate.partial").number("percent", percent), reason)
    }

    /// A service that answers its clients, but cannot do a part of its work.
    pub fn impaired(headline: &'static str, label: &'static str, reason: Phrase) -> Service {
        Service { label, ..Service::new(ServiceState::Partial, Phrase::new(headline), reason) }
    }
}
