//! A region's replication log. Each peer gets the entries in order, and an entry stays until every peer has acknowledged it.

use crate::core::config::{Config, RESEND_US};
use crate::core::message::{Batch, Entry};
use crate::core::node::Node;
use crate::core::notes;
use netsplit_base::{Note, encode_fields};
use netsplit_node::Effects;
use std::collections::VecDeque;

/// A log. Positions count entries from the start of the epoch, and times are microseconds on the region's clock.
#[derive(Clone, Debug)]
pub(super) struct Log {
    entries: VecDeque<Entry>,
    /// The position before the first entry that is still kept.
    trimmed: u64,
    /// The position up to which entries may be sent. Later ones are being collected into a batch.
    released: u64,
    release_us: Option<u64>,
    peers: Vec<Peer>,
}

encode_fields!(Log { entries, trimmed, released, release_us, peers });

#[derive(Clone, Debug)]
struct Peer {
    region: u8,
    /// The position up to which the peer has the log; `None` until it has confirmed a rebuild.
    acknowledged: Option<u64>,
    sent: u64,
    /// The time at which unacknowledged data is sent again.
    resend_us: Option<u64>,
    /// Whether the peer has missed an acknowledgment and not caught up since.
    is_behind: bool,
}

encode_fields!(Peer { acknowledged, sent, resend_us, is_behind; skip region });

/// Data that is due for a peer.
pub(super) enum Shipment {
    Entries(Batch),
    Database,
}

impl Log {
    /// An empty log. After a change of the writer, every peer `needs_rebuild` before it can take entries.
    pub(super) fn new(me: u8, config: &Config, needs_rebuild: bool) -> Log {
        let acknowledged = (!needs_rebuild).then_some(0);
        let peer = |region| Peer { region, acknowledged, sent: 0, resend_us: None, is_behind: false };
        let peers = config.regions().set(me, false).iter().map(peer).collect();
        Log { entries: VecDeque::new(), trimmed: 0, released: 0, release_us: None, peers }
    }

    pub(super) fn last(&self) -> u64 {
        self.trimmed + self.entries.len() as u64
    }

    pub(super) fn trimmed(&self) -> u64 {
        self.trimmed
    }

    /// The number of entries that a peer has not acknowledged; `None` if it needs a rebuild.
    pub(super) fn backlog(&self, region: u8) -> Option<u64> {
        Some(self.last() - self.peers.iter().find(|peer| peer.region == region)?.acknowledged?)
    }

    /// The time at which [`Log::take_due`] will have more to send.
    pub(super) fn next_us(&self) -> Option<u64> {
        self.peers.iter().filter_map(|peer| peer.resend_us).chain(self.release_us).min()
    }

    /// Adds an entry, which is sent at `release_us` or with an earlier batch.
    pub(super) fn push(&mut self, entry: Entry, release_us: u64) {
        self.entries.push_back(entry);
        self.release_us.get_or_insert(release_us);
    }

    /// Takes the acknowledgment of one peer, or of all. Returns true if a peer that was behind has caught up.
    pub(super) fn acknowledge(&mut self, region: Option<u8>, position: u64) -> bool {
        let (position, mut has_caught_up) = (position.min(self.last()), false);
        for peer in self.peers.iter_mut().filter(|peer| region.is_none_or(|region| region == peer.region)) {
            if peer.acknowledged < Some(position) {
                (peer.acknowledged, peer.sent, peer.resend_us) = (Some(position), peer.sent.max(position), None);
                has_caught_up |= position >= self.released && std::mem::take(&mut peer.is_behind);
            }
        }
        self.trim();
        has_caught_up
    }

    fn trim(&mut self) {
        let needed = self.peers.iter().map(|peer| peer.acknowledged.unwrap_or(0)).min().unwrap_or(self.last());
        self.entries.drain(..needed.saturating_sub(self.trimmed) as usize);
        self.trimmed = self.trimmed.max(needed);
    }

    /// The data to send now, by region.
    pub(super) fn take_due(&mut self, now_us: u64, epoch: u64, config: &Config, out: &mut Effects<Node>) -> Vec<(u8, Shipment)> {
        let last = self.last();
        if self.release_us.take_if(|at_us| *at_us <= now_us).is_some() {
            self.released = last;
        }
        let mut due = Vec::new();
        for peer in &mut self.peers {
            if peer.resend_us.take_if(|at_us| *at_us <= now_us).is_some() {
                peer.time_out(last, config, out);
            }
            match peer.acknowledged {
                None if peer.resend_us.is_none() => due.push((peer.region, Shipment::Database)),
                Some(acknowledged) if peer.sent < self.released.min(acknowledged + config.settings.window) => {
                    let after = std::mem::replace(&mut peer.sent, self.released.min(acknowledged + config.settings.window));
                    let entries = self.entries.range((after - self.trimmed) as usize..(peer.sent - self.trimmed) as usize);
                    let batch = Batch { epoch, acknowledged, after, entries: entries.cloned().collect() };
                    due.push((peer.region, Shipment::Entries(batch)));
                }
                _ => {}
            }
            if peer.acknowledged < Some(peer.sent) {
                peer.resend_us.get_or_insert(now_us + RESEND_US);
            }
        }
        self.trim();
        due
    }
}

impl Peer {
    /// Goes back to the first entry that the peer has not acknowledged.
    fn time_out(&mut self, last: u64, config: &Config, out: &mut Effects<Node>) {
        let Some(acknowledged) = self.acknowledged else { return };
        if config.rules.keeps_backlog() {
            out.note(Note::new(&notes::RESENDS, [config.arg(self.region), last - acknowledged]));
            (self.sent, self.is_behind) = (acknowledged, true);
        } else {
            out.note(Note::new(&notes::DROPS_BACKLOG, [config.arg(self.region), self.sent - acknowledged]));
            self.acknowledged = Some(self.sent);
        }
    }
}
