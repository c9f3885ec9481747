//! The key-value store of a replica, with each client's last reply and the requests that wait for a place in the order.

use super::config::Group;
use super::node::Protocol;
use super::notes;
use super::output::{Observation, Output};
use super::request::{FALSE_VALUE, Reply, RequestId, SignedRequest};
use super::signature::Digest;
use netsplit_base::{NodeId, encode_fields};
use netsplit_replicated::kv::{self, KvResult, Store};
use std::sync::Arc;

/// The number of latest requests that a state remembers.
const RECENT: usize = 8;

/// The result of executing a prefix of the order.
#[derive(Clone, Debug, Default)]
pub struct State {
    /// The length of the prefix.
    pub(crate) executed: u64,
    pub(crate) store: Store,
    /// The latest requests that took effect, oldest first.
    pub(crate) recent: Vec<RequestId>,
    /// By client: the number and the result of its last request.
    last_replies: Arc<Vec<Option<(u32, KvResult)>>>,
}

encode_fields!(State { executed, store, recent, last_replies });

impl State {
    pub(crate) fn digest(&self) -> Digest {
        Digest::of_content(None, self)
    }

    /// The state with a value that no client wrote.
    pub(crate) fn falsified(&self) -> State {
        let mut state = self.clone();
        state.store.apply(&kv::Op::Append(kv::Key(0), FALSE_VALUE));
        state
    }

    fn last_reply(&self, client: u16) -> Option<&(u32, KvResult)> {
        self.last_replies.get(usize::from(client))?.as_ref()
    }

    /// Whether this request or a later one of its client has taken effect.
    fn covers(&self, id: RequestId) -> bool {
        self.last_reply(id.client).is_some_and(|(n, _)| *n >= id.n)
    }

    fn apply(&mut self, request: &SignedRequest) -> KvResult {
        let (id, result) = (request.id(), self.store.apply(&request.op()));
        let replies = Arc::make_mut(&mut self.last_replies);
        replies.resize(replies.len().max(usize::from(id.client) + 1), None);
        replies[usize::from(id.client)] = Some((id.n, result.clone()));
        self.recent.drain(..self.recent.len().saturating_sub(RECENT - 1));
        self.recent.push(id);
        result
    }
}

#[derive(Clone, Debug, Default)]
pub struct Service {
    pub state: State,
    /// The latest unexecuted request of each client, longest waiting first.
    pub pending: Vec<SignedRequest>,
}

encode_fields!(Service { state, pending });

impl Service {
    /// Adds a request to the pending ones, and says whether it waits there now.
    pub fn hold(&mut self, request: SignedRequest) -> bool {
        let id = request.id();
        match self.pending.iter_mut().find(|known| known.id().client == id.client) {
            _ if self.state.covers(id) => return false,
            Some(known) if known.id().n > id.n => return false,
            Some(known) => *known = request,
            None => self.pending.push(request),
        }
        true
    }

    /// Sends the longest waiting request to all replicas. Its client may be gone, and one replica cannot replace a leader.
    pub fn share_oldest<P: Protocol>(&self, group: &Group, out: &mut Output<'_, P>) {
        if let Some(request) = self.pending.first().filter(|_| group.shares_oldest_request()) {
            out.broadcast(&(*request).into());
        }
    }

    /// Sends the saved reply again, if `from` is a client that repeats its last executed request.
    pub fn repeat_reply<P: Protocol>(&self, from: NodeId, id: RequestId, view: u64, out: &mut Output<'_, P>) {
        if let Some((_, result)) = self.state.last_reply(id.client).filter(|(n, _)| *n == id.n && from.0 >= out.replicas) {
            out.say(&notes::REPEATS_REPLY, [id.word()]);
            out.send(from, Reply { view, request: id, result: result.clone() }.into());
        }
    }

    /// Executes the next position, and says whether its request took effect.
    pub fn execute<P: Protocol>(
        &mut self,
        digest: Digest,
        request: Option<SignedRequest>,
        view: u64,
        out: &mut Output<'_, P>,
    ) -> bool {
        self.state.executed += 1;
        let request = request.filter(|request| !self.state.covers(request.id()));
        let effect = request.map(|request| (request, self.state.apply(&request)));
        if let Some((request, result)) = &effect {
            out.send(request.signature().signer(), Reply { view, request: request.id(), result: result.clone() }.into());
            self.drop_executed();
        }
        out.observe(Observation::Executed { number: self.state.executed, digest, effect });
        request.is_some()
    }

    /// Continues from a state that the disk or a peer has provided.
    pub fn install<P: Protocol>(&mut self, state: State, out: &mut Output<'_, P>) {
        out.observe(Observation::Reached { number: state.executed, state: state.digest() });
        self.state = state;
        self.drop_executed();
    }

    fn drop_executed(&mut self) {
        self.pending.retain(|request| !self.state.covers(request.id()));
    }

    /// The request that an equivocating traitor puts in place of `truth`: another pending one, or else the null request.
    pub fn alternative_to(&self, truth: Option<RequestId>) -> Option<Option<SignedRequest>> {
        let other = self.pending.iter().find(|request| Some(request.id()) != truth).copied();
        (other.is_some() || truth.is_some()).then_some(other)
    }
}
