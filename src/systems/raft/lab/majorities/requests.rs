//! The request that each client waits for, or its last result.

use super::Cluster;
use super::write::{is_entry_of, writes};
use crate::Raft;
use crate::core::Entry;
use netsplit_base::OpId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::replicated::majorities::{OVERDUE_US, Request};
use netsplit_toolkit::replicated::text::{label_of, spaced};

/// With more clients, only the reader's request has room.
const CLIENTS_MAX: u16 = 8;

impl Cluster<'_> {
    /// The reader's request outranks the other requests of its client.
    pub(super) fn find_requests(&self, run: &dyn Run) -> Vec<Request> {
        let history = self.world.history();
        // A lesson whose steps send requests has its pictures made for them.
        let readers = self.attention.request_in(history).filter(|_| self.past.first_key().is_none());
        let shows_all = self.attention.is_live && run.cluster().clients <= CLIENTS_MAX;
        let mut requests = Vec::new();
        for client in (0..run.cluster().clients).map(|n| run.cluster().client(n)) {
            let own = readers.filter(|operation| operation.op.client == client);
            let latest = if shows_all { history.latest(client).last() } else { None };
            let Some(operation) = own.or(latest) else { continue };
            let view = CheckedWorld::<Raft>::operation_view(operation);
            let op = &operation.request.op;
            requests.push(Request {
                write: (!op.is_read()).then(|| spaced(&label_of(op))),
                epoch: self.newest_term_of(operation.op),
                is_readers: own.is_some(),
                is_outdated: view.returned_us.is_some_and(|at_us| self.attention.is_outdated(at_us)),
                operation: view,
            });
        }
        requests
    }

    /// The request of an entry, if it is the reader's or overdue.
    pub(super) fn awaited(&self, entry: &Entry) -> Option<&Request> {
        let request =
            self.requests.iter().find(|it| is_entry_of(entry, OpId { client: it.operation.client, n: it.operation.n }))?;
        let is_overdue = request.operation.returned_us.is_none() && self.now_us >= request.operation.invoked_us + OVERDUE_US;
        (request.is_readers || is_overdue).then_some(request)
    }

    fn newest_term_of(&self, request: OpId) -> Option<u64> {
        let copies = self.servers.iter().filter_map(|server| writes(server).find(|(_, entry)| is_entry_of(entry, request)));
        copies.map(|(_, entry)| entry.term).max()
    }
}
