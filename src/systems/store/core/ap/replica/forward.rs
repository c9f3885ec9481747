//! A write at a replica that is not a home of its key (DeCandia et al. 2007, section 4.5).
//!
//! Such a replica has no copy to apply the write to, so it forwards the write. It pings the homes first and chooses only one:
//! if it tried them in turn, a home whose answer was lost and the next one would both apply an addition.

use super::super::message::Call;
use super::super::{Body, Node, Record, notes};
use super::Replica;
use super::coordinator::Handled;
use netsplit_base::{NodeId, Note, OpId};
use netsplit_node::Effects;
use std::sync::Arc;

impl Replica {
    pub(super) fn look_for_home(&mut self, op: OpId, call: &Arc<Call>, out: &mut Effects<Node>) {
        if self.unforwarded.insert(op, call.clone()).is_none() {
            out.note(Note::new(&notes::LOOKS_FOR_HOME, [call.request.key.into()]));
            self.deadlines.add(self.now.monotonic_us, op);
            self.ring.homes(call.request.key).for_each(|home| self.send(home, Body::Ping, out));
        }
    }

    /// Forwards the writes that wait for this home. The choice is saved first, so that a restart cannot lead to a second one.
    pub(super) fn forward_to(&mut self, home: NodeId, out: &mut Effects<Node>) {
        let ring = self.ring;
        let calls: Vec<_> = self.unforwarded.extract_if(.., |_, call| ring.is_home(home, call.request.key)).collect();
        for (op, call) in calls {
            let key = call.request.key;
            out.note(Note::new(&notes::FORWARDS, [key.into(), op.client.0.into(), home.0.into()]));
            let record = Record { key, hint_for: Some(home), object: Arc::default(), epoch: self.me.epoch, op: Some(op) };
            self.last_write = Some(out.persist(record));
            self.applied.entry(op.client).or_default().insert(op.n, Handled::Forwarded(home));
            self.send(home, Body::Forward { client: op.client, call }, out);
        }
    }

    /// No home has answered, so the write is applied here, on top of the replica's hints.
    pub(super) fn coordinate_without_home(&mut self, op: OpId, call: &Call, out: &mut Effects<Node>) {
        let key = call.request.key;
        self.silent.extend(self.ring.homes(key));
        self.merge(self.me.node, key, self.read(key), out);
        self.coordinate(op, None, call, None, out);
    }
}
