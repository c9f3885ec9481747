//! The check that all servers execute the same values in the same order.

use super::{PropertyId, ViolationSink, notes};
use crate::core::value::{Proposal, SlotNumber, Value};
use netsplit_base::encode::items;
use netsplit_base::{Chunked, EventId, NodeId, encode_fields};

/// The executed slots.
#[derive(Clone, Debug)]
pub(super) struct Prefixes {
    /// For each slot, the first value that any server executed, with the event.
    first: Chunked<(Value, EventId)>,
    /// For each server, the last slot that it has executed since it started.
    last: Vec<SlotNumber>,
}

encode_fields!(Prefixes { first => (first.len(), items((0..first.len()).map(|at| first[at].0))), last });

impl Prefixes {
    pub(super) fn new(servers: u16) -> Prefixes {
        Prefixes { first: Chunked::new(), last: vec![0; servers.into()] }
    }

    pub(super) fn restart(&mut self, server: NodeId) {
        self.last[server.index()] = 0;
    }

    pub(super) fn execute(&mut self, Proposal { slot, value }: Proposal, sink: &mut ViolationSink<'_>) {
        let node = sink.node.0.into();
        let expected = std::mem::replace(&mut self.last[sink.node.index()], slot) + 1;
        if slot != expected {
            return sink.report(PropertyId::EqualPrefixes, sink.note(&notes::SKIPS_SLOT, [node, slot, expected]), &[]);
        }
        match self.first.get(slot as usize - 1) {
            Some((first, event)) if *first != value => {
                let note = sink.note(&notes::PREFIXES_DIFFER, [node, slot, event.place().node().0.into()]);
                sink.report(PropertyId::EqualPrefixes, note, &[*event]);
            }
            Some(_) => {}
            None => self.first.push((value, sink.event.id)),
        }
    }
}
