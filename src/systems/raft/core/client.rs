//! A client of the cluster (paper 8, thesis 6.2). It finds the leader, sends one request at a time, and retries until it gets a
//! response or the deadline passes. An urgent request replaces all earlier ones.

use super::config::{Config, Reads};
use super::message::Message;
use super::node::{Node, Request, Timer};
use super::notes;
use netsplit_base::encode::list;
use netsplit_base::{NodeId, Note, OpId, encode_fields};
use netsplit_node::{Effects, Input, Outcome};
use netsplit_replicated::machine::ApplyResult;
use netsplit_replicated::quorum::NodeSet;
use std::collections::VecDeque;
use std::sync::Arc;

/// A client. It keeps nothing on disk: after a crash it has forgotten its requests, and goes on with later numbers.
///
/// Requests carry the operation's number as their sequence number. It grows across restarts, so the servers' session
/// (thesis 6.3) is the client's for all its life, and a new request is never taken for an old one.
#[derive(Clone, Debug)]
pub struct Client {
    id: NodeId,
    servers: NodeSet,
    config: Arc<Config>,
    leader_guess: NodeId,
    /// The server that it asks for reads, if followers answer them.
    reader: NodeId,
    outstanding: Option<Outstanding>,
    queue: VecDeque<(OpId, Request)>,
    /// The last urgent or targeted operation that was answered by another server than the first one asked, with both servers.
    detour: Option<(OpId, [NodeId; 2])>,
}

// Servers are renamed only if no client will use its guesses again, so these stay as they are.
encode_fields!(Client {
    leader_guess => leader_guess.0, reader => reader.0, outstanding,
    queue => list(queue.iter().map(|(op, request)| (op.n, request)));
    skip id, servers, config, detour
});

/// The request that a client waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outstanding {
    /// The workload's id for the operation.
    pub op: OpId,
    /// The request to send on each attempt.
    pub request: Request,
    /// The server asked last.
    pub server: NodeId,
    /// Number of retries after a timeout.
    pub retries: u32,
    /// Redirects followed since the last wait; used to end a redirect loop after one round.
    hops: u32,
    /// The server asked first.
    first: NodeId,
    /// The server whose attempt timed out last, unless it has sent something since.
    pub(crate) silent: Option<NodeId>,
    /// Whether `server` has responded without naming a usable leader, so that the client waits before its next attempt.
    pub(crate) backs_off: bool,
}

// The request id is part of the state because requests and responses in flight carry it.
encode_fields!(Outstanding { op => op.n, request, server, hops; skip retries, first, silent, backs_off });

/// Accessors.
impl Client {
    /// A client of the cluster `servers` before its first start.
    pub fn new(id: NodeId, servers: NodeSet, config: Arc<Config>) -> Client {
        let leader_guess = first_guess(id, &config.first_voters(&servers));
        Client {
            id,
            servers,
            config,
            leader_guess,
            reader: leader_guess,
            outstanding: None,
            queue: VecDeque::new(),
            detour: None,
        }
    }

    /// The client's node id.
    pub fn id(&self) -> NodeId {
        self.id
    }

    /// The request that it waits for.
    pub fn outstanding(&self) -> Option<&Outstanding> {
        self.outstanding.as_ref()
    }

    /// Number of requests queued behind the outstanding one.
    pub fn queue_len(&self) -> usize {
        self.queue.len()
    }

    /// The server that it believes is the leader.
    pub fn leader_guess(&self) -> NodeId {
        self.leader_guess
    }

    /// The server asked first and the one that answered, if this operation was the last to take such a detour.
    pub fn detour(&self, op: OpId) -> Option<[NodeId; 2]> {
        self.detour.filter(|(own, _)| *own == op).map(|(_, servers)| servers)
    }
}

/// Clients begin at different servers, so that none is special.
fn first_guess(id: NodeId, servers: &NodeSet) -> NodeId {
    servers.iter().nth(id.index() % servers.len().max(1)).unwrap_or(id)
}

/// Input handling.
impl Client {
    /// Handles one input.
    pub(super) fn handle(&mut self, input: Input<Node>, out: &mut Effects<Node>) {
        if let (Input::Message { from, .. }, Some(outstanding)) = (&input, &mut self.outstanding) {
            outstanding.silent.take_if(|silent| silent == from);
        }
        match input {
            Input::Started { .. } => *self = Client::new(self.id, self.servers.clone(), self.config.clone()),
            Input::Request { op, request } => self.request(op, request, out),
            Input::Message { from, message: Message::ClientAnswer { seq, answer } } => self.answer(from, seq, answer, out),
            Input::Message { from, message: Message::ClientRedirect { seq, leader } } => self.redirect(from, seq, leader, out),
            Input::Timer(Timer::Retry) => self.retry(out),
            Input::Timer(Timer::Deadline) => self.give_up(out),
            Input::Message { from, .. } => out.note(Note::new(&notes::IGNORES_FOREIGN, [from.0 as u64])),
            // A client has no disk and no server's timers.
            Input::Timer(Timer::Election | Timer::Heartbeat | Timer::CheckQuorum) => {}
            Input::Persisted(_) | Input::WriteFailed(_) => {}
        }
    }

    fn request(&mut self, op: OpId, request: Request, out: &mut Effects<Node>) {
        if request.urgent {
            self.abandon_all(out);
        }
        if self.outstanding.is_none() {
            return self.begin(op, request, out);
        }
        if self.queue.len() >= self.config.client_queue_max as usize {
            out.note(Note::new(&notes::CLIENT_QUEUE_FULL, [op.n as u64, self.queue.len() as u64]));
            return out.reply(op, Outcome::Fail);
        }
        self.queue.push_back((op, request));
    }

    /// Queued requests cannot be sent after a newer one, because the servers would take them for duplicates. They were never
    /// sent, so they fail. The outstanding one may still take effect.
    fn abandon_all(&mut self, out: &mut Effects<Node>) {
        if self.outstanding.is_some() {
            out.note(Note::new(&notes::CLIENT_ABANDONS, [self.queue.len() as u64 + 1]));
            self.queue.drain(..).for_each(|(op, _)| out.reply(op, Outcome::Fail));
            self.finish(Outcome::Unknown, out);
        }
    }

    /// The server that the client asks first for a request like this one.
    fn guess(&mut self, request: &Request) -> &mut NodeId {
        let any_server_answers = self.config.follower_reads && self.config.reads != Reads::Log && request.op.is_read();
        if any_server_answers { &mut self.reader } else { &mut self.leader_guess }
    }

    fn begin(&mut self, op: OpId, request: Request, out: &mut Effects<Node>) {
        let server = request.target.filter(|target| self.servers.contains(*target)).unwrap_or(*self.guess(&request));
        self.outstanding =
            Some(Outstanding { op, request, server, retries: 0, hops: 0, first: server, silent: None, backs_off: false });
        out.set_timer(Timer::Deadline, self.config.client_deadline_us, self.config.client_deadline_us);
        out.note(Note::new(&notes::CLIENT_SENDS, [server.0 as u64, op.n as u64]));
        self.send(out);
    }

    fn send(&self, out: &mut Effects<Node>) {
        let Some(outstanding) = &self.outstanding else { return };
        out.send(outstanding.server, Message::ClientRequest { seq: outstanding.op.n, op: outstanding.request.op });
        out.set_timer(Timer::Retry, self.config.client_retry_us, self.config.client_retry_us);
    }

    fn answer(&mut self, from: NodeId, seq: u32, answer: ApplyResult, out: &mut Effects<Node>) {
        match self.outstanding {
            Some(outstanding) if outstanding.op.n == seq => {
                *self.guess(&outstanding.request) = from;
                if from != outstanding.first && (outstanding.request.urgent || outstanding.request.target.is_some()) {
                    self.detour = Some((outstanding.op, [outstanding.first, from]));
                }
                self.finish(Outcome::Ok(answer), out);
            }
            _ => out.note(Note::new(&notes::CLIENT_IGNORES_STALE, [from.0 as u64, seq as u64])),
        }
    }

    /// Follows a redirect at once. If the server knows no leader, backs off and tries the next server.
    fn redirect(&mut self, from: NodeId, seq: u32, leader: Option<NodeId>, out: &mut Effects<Node>) {
        let Some(outstanding) = self.outstanding.as_mut().filter(|it| it.op.n == seq && it.server == from) else {
            return out.note(Note::new(&notes::CLIENT_IGNORES_STALE, [from.0 as u64, seq as u64]));
        };
        match leader.filter(|leader| *leader != from && self.servers.contains(*leader)) {
            Some(leader) if outstanding.hops < self.servers.len() as u32 => {
                outstanding.hops += 1;
                outstanding.backs_off = false;
                outstanding.server = leader;
                self.leader_guess = leader;
                out.note(Note::new(&notes::CLIENT_FOLLOWS_REDIRECT, [from.0 as u64, leader.0 as u64, seq as u64]));
                self.send(out);
            }
            _ => {
                outstanding.backs_off = true;
                out.note(Note::new(&notes::CLIENT_BACKS_OFF, [from.0 as u64, seq as u64]));
                out.set_timer(Timer::Retry, self.config.client_backoff_us, self.config.client_backoff_us);
            }
        }
    }

    fn retry(&mut self, out: &mut Effects<Node>) {
        let Some(outstanding) = &mut self.outstanding else { return };
        let previous = outstanding.server;
        if !std::mem::take(&mut outstanding.backs_off) {
            outstanding.silent = Some(previous);
        }
        outstanding.server = self.servers.after(previous).unwrap_or(previous);
        outstanding.hops = 0;
        outstanding.retries = outstanding.retries.saturating_add(1);
        let outstanding = *outstanding;
        *self.guess(&outstanding.request) = outstanding.server;
        let args = [outstanding.server.0 as u64, outstanding.op.n as u64, outstanding.retries as u64 + 1, previous.0 as u64];
        out.note(Note::new(&notes::CLIENT_RETRIES, args));
        self.send(out);
    }

    fn give_up(&mut self, out: &mut Effects<Node>) {
        let Some(outstanding) = self.outstanding else { return };
        out.note(Note::new(&notes::CLIENT_GIVES_UP, [outstanding.op.n as u64, self.config.client_deadline_us]));
        *self.guess(&outstanding.request) = self.servers.after(outstanding.server).unwrap_or(outstanding.server);
        // An earlier attempt may still reach a leader, so the outcome is unknown.
        self.finish(Outcome::Unknown, out);
    }

    fn finish(&mut self, outcome: Outcome<ApplyResult>, out: &mut Effects<Node>) {
        let Some(outstanding) = self.outstanding.take() else { return };
        out.cancel_timer(Timer::Retry);
        out.cancel_timer(Timer::Deadline);
        out.reply(outstanding.op, outcome);
        if let Some((op, request)) = self.queue.pop_front() {
            self.begin(op, request, out);
        }
    }
}
