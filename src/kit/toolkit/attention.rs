//! The reader's latest actions, which pictures prefer to steady traffic.

use netsplit_base::NodeId;
use netsplit_sim::history::{History, Operation};

/// What the reader has done up to the cursor. Times are in microseconds.
#[derive(Clone, Copy, Default)]
pub struct Attention {
    /// The reader plays freely, so pictures follow the latest traffic instead of a script's few requests.
    pub is_live: bool,
    /// The run is a walkthrough, whose pictures show only what it has explained.
    pub is_walkthrough: bool,
    /// The picture is for a slide or for paper, where nothing can be selected and colors may be lost.
    pub is_still: bool,
    /// The client and the time of the latest request.
    pub request: Option<(NodeId, u64)>,
    /// The time of the latest fault or repair.
    pub fault_us: Option<u64>,
    /// A result from before this time has been shown long enough to read.
    pub unread_from_us: u64,
    /// The time that passes in a millisecond on screen; 0 while playback is paused.
    pub speed: f64,
}

impl Attention {
    /// The reader's latest request while it is open, and then until its result has been read or a fault follows.
    pub fn request_in<Q: Clone, A: Clone>(self, history: &History<Q, A>) -> Option<&Operation<Q, A>> {
        let (client, at_us) = self.request?;
        let operation = history.invoked_at(at_us).filter(|operation| operation.op.client == client).last()?;
        match operation.returned {
            Some((at_us, ..)) if !self.is_live || at_us < self.unread_from_us || self.is_outdated(at_us) => None,
            _ => Some(operation),
        }
    }

    /// The time of the latest action of any kind.
    pub fn latest_us(self) -> Option<u64> {
        self.request.map(|(_, at_us)| at_us).max(self.fault_us)
    }

    /// Whether a result says nothing about a playground's present state, because a fault or repair has followed it.
    pub fn is_outdated(self, returned_us: u64) -> bool {
        self.is_live && self.fault_us >= Some(returned_us)
    }
}
