//! What the clients have read, and which of their reads were stale.

use super::stale::Staleness;
use crate::core::request::{Request, Response};
use netsplit_base::{Chunked, NodeId, NodeMap, OpId};
use netsplit_node::Outcome;
use netsplit_sim::history::History;

/// The reads of a run.
#[derive(Clone, Debug, Default)]
pub struct Reads {
    staleness: Staleness,
    /// The number of returns taken from the history.
    returns: usize,
    clients: NodeMap<Client>,
    stale_count: u64,
}

#[derive(Clone, Debug, Default)]
struct Client {
    /// By request id.
    stale: Chunked<bool, 1024>,
    stale_count: u64,
    last: Option<i64>,
}

impl Reads {
    /// Takes in what is new in the history. Call it after every event.
    pub fn follow(&mut self, history: &History<Request, Response>) {
        while let Some(operation) = history.operations().get(self.staleness.invoked()) {
            self.staleness.invoke(operation.request);
            self.clients.entry(operation.op.client).or_default().stale.push(false);
        }
        while let Some(&place) = history.returns().get(self.returns) {
            self.returns += 1;
            let operation = &history.operations()[place as usize];
            let Some((.., outcome)) = &operation.returned else { continue };
            let client = self.clients.entry(operation.op.client).or_default();
            if self.staleness.complete(place as usize, operation.request, outcome)
                && let Some(stale) = client.stale.get_mut(operation.op.n as usize)
            {
                *stale = true;
                self.stale_count += 1;
                client.stale_count += 1;
            }
            client.last = match outcome {
                Outcome::Ok(Response::Values(values) | Response::ValuesAndTombstone(values)) => {
                    Some(values.iter().max().map_or(0, |value| value.cast_signed()))
                }
                Outcome::Ok(Response::Sum(sum)) => Some(*sum),
                Outcome::Ok(Response::Members(set)) => Some(set.len() as i64),
                Outcome::Ok(Response::Fields(map)) => Some(map.len() as i64),
                Outcome::Ok(Response::OtherType) => Some(0),
                _ => client.last,
            };
        }
    }

    /// Whether an operation is a read that missed a write acknowledged before it began.
    pub fn is_stale(&self, op: OpId) -> bool {
        self.clients.get(&op.client).and_then(|client| client.stale.get(op.n as usize)) == Some(&true)
    }

    /// The number of such reads.
    pub fn stale_count(&self) -> u64 {
        self.stale_count
    }

    /// The number of such reads by one client.
    pub(crate) fn stale_count_of(&self, client: NodeId) -> u64 {
        self.clients.get(&client).map_or(0, |client| client.stale_count)
    }

    /// A client's last read as one number: the greatest value or 0, a sum, or a collection's size.
    pub fn last(&self, client: NodeId) -> Option<i64> {
        self.clients.get(&client)?.last
    }
}
