//! Checks that a client reads its own acknowledged charges (`reads-own-writes`; Terry and others 1994). A read that joins an
//! older one can violate this, and so can a server that has lost its disk.

use super::notes;
use super::{PropertyId, Violations, whose};
use crate::core::call::{CallEvent, CallOutcome};
use crate::core::client::Client;
use crate::core::message::{Ask, CallId};
use crate::core::server::Server;
use netsplit_base::encode::list;
use netsplit_base::{EventId, NodeId, Note, encode_fields};
use netsplit_sim::trace::Event;
use std::collections::BTreeMap;

/// The lowest balance a client may read, and the event in which it learned it.
#[derive(Clone, Copy, Debug)]
struct Least {
    value: u64,
    since: EventId,
}

encode_fields!(Least { value; skip since });

/// Lower bounds for the results of reads.
#[derive(Clone, Debug, Default)]
pub(super) struct Reads {
    written: BTreeMap<(NodeId, u32), Least>,
    /// Open calls with their requests and, for reads, the lower bound.
    open: BTreeMap<CallId, (Ask, Option<Least>)>,
    /// The server has lost an acknowledged charge. Later charges can hide that from a read.
    pub(super) has_lost: bool,
}

encode_fields!(Reads {
    has_lost, written,
    open => list(open.iter().map(|(id, (_, least))| (id, least.map_or(0, |least| least.value.saturating_add(1))))),
});

impl Reads {
    /// Discards the open calls of a client that restarts.
    pub(super) fn starts(&mut self, node: NodeId) {
        self.open.retain(|id, _| id.client != node);
    }

    /// Compares the balances of a server that starts with those that it has acknowledged.
    pub(super) fn server_starts(&mut self, server: &Server) {
        self.has_lost |= self.written.iter().any(|((_, account), least)| least.value > server.balance(*account));
    }

    /// Checks a client's last step.
    pub(super) fn client(&mut self, event: &Event, node: NodeId, client: &Client, violations: &mut Violations) {
        for observation in client.observations() {
            match *observation {
                CallEvent::Began(id) => {
                    let Some(ask) = client.call(id.seq).map(|call| call.request.ask) else { continue };
                    self.open.insert(id, (ask, self.written.get(&(node, ask.account())).copied()));
                }
                CallEvent::Ended { id, told, .. } => self.ended(event, id, told, violations),
                _ => {}
            }
        }
    }

    fn ended(&mut self, event: &Event, id: CallId, told: CallOutcome, violations: &mut Violations) {
        let (Some((ask, least)), CallOutcome::Ok(value)) = (self.open.remove(&id), told) else { return };
        if ask.has_effect() {
            let known = self.written.entry((id.client, ask.account())).or_insert(Least { value, since: event.id });
            if value > known.value {
                *known = Least { value, since: event.id };
            }
        } else if let (Ask::Read { .. }, Some(least)) = (ask, least.filter(|least| value < least.value)) {
            let [at, node, n] = whose(event, id);
            let args = [at, node, n, value, least.value];
            let note = Note::new(&notes::READS_OWN_WRITES_VIOLATED, args);
            violations.at(PropertyId::ReadsOwnWrites, event, note, &[least.since], &[id.client]);
        }
    }
}
