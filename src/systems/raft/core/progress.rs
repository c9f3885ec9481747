//! A leader's view of one follower's log (paper figure 2: nextIndex, matchIndex; thesis 10.2.2 for the pipeline).

use super::entry::Index;
use netsplit_base::encode_fields;

/// How a leader sends to a follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProgressState {
    /// It does not know where the logs agree, or its entries seem lost: one AppendEntries at a time, until one is accepted.
    Probe {
        /// One is on its way; the next goes out with its answer, or with a heartbeat.
        waiting: bool,
    },
    /// The logs agree: entries are sent as they come, without waiting for answers, within the window.
    Replicate {
        /// Entries are in flight, and none was acknowledged since the last heartbeat.
        stalled: bool,
    },
}

encode_fields!(enum ProgressState { Probe { waiting }, Replicate { stalled => 2 + u8::from(*stalled) } });

/// How the leader interprets a rejection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Rejected {
    /// The rejection is outdated; newer responses have arrived.
    Stale,
    /// The logs differ at that place: the next probe is an earlier one.
    Backtracked,
    /// The follower has both acknowledged and rejected an entry: it has lost it, or the acknowledgment has overtaken the rejection.
    /// The leader resets its progress.
    Contradictory,
}

/// A leader's view of one follower.
///
/// Invariant: `match_index < next_index`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The greatest index up to which the follower's log is known to be the leader's, on disk.
    pub match_index: Index,
    /// The next entry to send.
    pub next_index: Index,
    /// Whether the leader is probing or pipelining.
    pub state: ProgressState,
}

encode_fields!(Progress { match_index, next_index, state });

impl Progress {
    /// A new leader's initial state: nothing matched, and the end of its own log as a guess (paper 5.3).
    pub fn new(last_index: Index) -> Progress {
        Progress { match_index: 0, next_index: last_index + 1, state: ProgressState::Probe { waiting: false } }
    }

    /// Number of entries sent and not acknowledged.
    pub fn inflight(&self) -> u64 {
        match self.state {
            ProgressState::Probe { .. } => 0,
            ProgressState::Replicate { .. } => self.next_index - 1 - self.match_index,
        }
    }

    /// The follower has everything up to `index` on disk. True if that is news.
    pub(super) fn acknowledge(&mut self, index: Index) -> bool {
        let news = index > self.match_index;
        self.match_index = self.match_index.max(index);
        match self.state {
            // An index below the probed position acknowledges an older message, not this probe.
            ProgressState::Probe { .. } if index + 1 >= self.next_index => self.become_replicate(),
            ProgressState::Probe { .. } => self.next_index = self.next_index.max(self.match_index + 1),
            ProgressState::Replicate { stalled } => {
                self.next_index = self.next_index.max(self.match_index + 1);
                self.state = ProgressState::Replicate { stalled: stalled && !news };
            }
        }
        news
    }

    /// The follower refused `prev_index`; the logs may agree at `agreed` at the latest.
    pub(super) fn reject(&mut self, prev_index: Index, agreed: Index) -> Rejected {
        let probed = match self.state {
            ProgressState::Probe { .. } => prev_index + 1 == self.next_index,
            ProgressState::Replicate { .. } => true,
        };
        if !probed || prev_index < self.match_index || prev_index == 0 {
            return Rejected::Stale;
        }
        let agreed = agreed.min(prev_index - 1);
        if prev_index == self.match_index {
            // Forgetting what a follower has is safe at any time, so a late refusal does no harm here.
            self.match_index = 0;
            self.become_probe(agreed + 1, false);
            return Rejected::Contradictory;
        }
        self.become_probe(agreed.max(self.match_index) + 1, false);
        Rejected::Backtracked
    }

    /// How many entries may be sent now, of those up to `last_index`; `None` if no message goes out.
    pub(super) fn room(&self, last_index: Index, max_entries: u64, max_inflight: u64) -> Option<u64> {
        let left = (last_index + 1).saturating_sub(self.next_index);
        match self.state {
            ProgressState::Probe { waiting: true } => None,
            ProgressState::Probe { waiting: false } => Some(left.min(max_entries)),
            ProgressState::Replicate { .. } => {
                let room = left.min(max_entries).min(max_inflight.saturating_sub(self.inflight()));
                (room > 0).then_some(room)
            }
        }
    }

    /// Records that entries were sent, starting at `next_index`.
    pub(super) fn sent(&mut self, entries: u64) {
        match &mut self.state {
            ProgressState::Probe { waiting } => *waiting = true,
            ProgressState::Replicate { .. } => self.next_index += entries,
        }
    }

    /// Returns the position that the next heartbeat should check. Entries unacknowledged for a whole heartbeat interval count
    /// as lost and are probed again.
    pub(super) fn heartbeat(&mut self) -> Index {
        match self.state {
            ProgressState::Probe { .. } => self.next_index - 1,
            ProgressState::Replicate { .. } if self.inflight() == 0 => self.match_index,
            ProgressState::Replicate { stalled: false } => {
                self.state = ProgressState::Replicate { stalled: true };
                self.match_index
            }
            ProgressState::Replicate { stalled: true } => {
                self.become_probe(self.match_index + 1, true);
                self.match_index
            }
        }
    }

    /// Stops sending entries until the follower has installed a snapshot.
    pub(super) fn await_snapshot(&mut self) {
        self.become_probe(self.next_index, true);
    }

    fn become_replicate(&mut self) {
        self.next_index = self.match_index + 1;
        self.state = ProgressState::Replicate { stalled: false };
    }

    fn become_probe(&mut self, next_index: Index, waiting: bool) {
        self.next_index = next_index;
        self.state = ProgressState::Probe { waiting };
    }
}
