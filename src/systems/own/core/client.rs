//! A client. It sends each request once and at once, and gives up after a timeout. A program file can redirect it to another server,
//! and an action can make it [retry](super::retries).
//!
//! The first client also makes the final reads. It cannot know when the last fault ends, so it repeats them, and the checks decide
//! which round counts. Among Maelstrom's clients, the plan has all faults, and one round decides.

use super::design::{Design, Workload};
use super::final_polls::FinalPolls;
use super::kafka::Consumer;
use super::message::{Message, Timer};
use super::node::Node;
use super::notes;
use super::policy::Policy;
use super::retries::Retries;
use super::workload::{Flaw, Op, Request, Response};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{Encode, Encoder, LocalTime, NodeId, Note, OpId, encode_fields};
use netsplit_node::{Effects, Input, Outcome};

/// The ids of final reads start here, above those of operations.
const FIRST_FINAL_ID: u64 = 1_000_000_000;
/// The type of a reply that refuses a request, and names another server in `to`.
pub(crate) const REDIRECT: &str = "redirect";
/// The most final reads of one key by one client.
const ATTEMPTS_PER_KEY: u32 = 3;

/// The times that clients and checks go by, microseconds.
#[derive(Clone, Copy, Debug)]
pub struct Timing {
    /// A client's wait for a reply.
    pub(crate) timeout_us: u64,
    /// The time without faults in which servers must spread a value or elect a leader.
    pub(crate) quiet_us: u64,
    /// The time that servers get to serve requests again at the end of an open-ended run.
    pub(crate) recovery_us: u64,
    /// The end of the planned requests.
    pub(crate) requests_end_us: u64,
    /// The time of the first final reads.
    pub(crate) final_reads_us: u64,
}

impl Default for Timing {
    fn default() -> Timing {
        Timing { timeout_us: SECOND, quiet_us: 3 * SECOND, recovery_us: 10 * SECOND, requests_end_us: 0, final_reads_us: 0 }
    }
}

/// A request that waits for its reply.
#[derive(Clone, Debug)]
struct Pending {
    msg_id: u64,
    /// `None` for a final read, which is not in the history.
    id: Option<OpId>,
    op: Op,
    server: NodeId,
    deadline_us: u64,
    /// The servers that have redirected it.
    redirected_by: Vec<NodeId>,
}

impl Encode for Pending {
    fn encode(&self, to: &mut Encoder) {
        to.put(&(self.msg_id, self.id, &self.op));
        to.put(&(self.server, self.deadline_us));
        if !self.redirected_by.is_empty() {
            to.put(&self.redirected_by);
        }
    }
}

/// A client of any workload.
#[derive(Clone, Debug)]
pub struct Client {
    timing: Timing,
    servers: u16,
    policy: Policy,
    pub(crate) own_server: NodeId,
    pub(crate) consumer: Consumer,
    pub(crate) final_polls: FinalPolls,
    pub(crate) retries: Retries,
    /// The attempts at final reads of keys. A success uses up those that its key has left.
    final_attempts: u32,
    /// The last input, if it was an error that left a request without a result.
    pub(crate) error: Option<Message>,
    /// The operation for final reads, if this client makes them.
    final_read: Option<Op>,
    /// Oldest first.
    pending: Vec<Pending>,
    /// The results of the latest final reads, in the order of their arrival.
    final_results: Vec<(NodeId, Response)>,
    /// The last input, if it was a message with a flaw.
    flaw: Option<(Flaw, Message)>,
}

encode_fields!(Client {
    pending, final_results, consumer; skip policy, timing, servers, own_server, final_polls, retries, final_attempts, error, final_read, flaw
});

impl Client {
    pub(crate) fn new(node: NodeId, design: &Design, timing: Timing) -> Client {
        let number = node.0 - design.first_client();
        Client {
            timing,
            servers: design.servers,
            own_server: NodeId(number % design.servers),
            policy: design.policy,
            consumer: Consumer::default(),
            final_polls: FinalPolls::default(),
            retries: Retries::default(),
            final_attempts: 0,
            error: None,
            final_read: final_read(design.workload).filter(|_| number == 0),
            pending: Vec::new(),
            final_results: Vec::new(),
            flaw: None,
        }
    }

    /// The number of keys whose final reads are over.
    pub(crate) fn keys_read_again(&self) -> u32 {
        self.final_attempts / ATTEMPTS_PER_KEY
    }

    pub(crate) fn is_idle(&self) -> bool {
        self.pending.is_empty()
    }

    /// Whether a final read waits for its reply.
    pub(crate) fn is_reading_finally(&self) -> bool {
        self.pending.iter().any(|pending| pending.id.is_none())
    }

    pub(crate) fn awaits_final_read(&self, server: NodeId) -> bool {
        self.pending.iter().any(|pending| pending.id.is_none() && pending.server == server)
    }

    pub(crate) fn final_results(&self) -> &[(NodeId, Response)] {
        &self.final_results
    }

    pub(crate) fn flaw(&self) -> Option<&(Flaw, Message)> {
        self.flaw.as_ref()
    }

    pub(crate) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        let now_us = now.monotonic_us;
        let deadline_us = now_us.saturating_add(self.timing.timeout_us);
        (self.flaw, self.error) = (None, None);
        match input {
            Input::Started { .. } if self.final_read.is_some() && !self.policy.is_open_ended => {
                arm(Timer::FinalReads, self.timing.final_reads_us.saturating_sub(now_us), out);
            }
            Input::Request { request, .. } if request.op == Op::Finish => self.schedule_final_reads(out),
            Input::Request { request: Request { op: Op::Retry(msg_id), target, .. }, .. } => {
                if let Some(op) = self.retries.repeat(msg_id) {
                    out.send(target.unwrap_or(self.own_server), op.message(msg_id));
                }
            }
            Input::Request { op: id, request } => {
                let server = request.target.unwrap_or(self.own_server);
                let msg_id = u64::from(id.n) + 1;
                if self.policy.has_file {
                    self.retries.remember(msg_id, &request.op);
                }
                self.send(Pending { msg_id, id: Some(id), op: request.op, server, deadline_us, redirected_by: Vec::new() }, out);
            }
            Input::Message { from, message } if self.policy.has_file && message.type_name() == REDIRECT => {
                self.on_redirect(now_us, from, &message, out);
            }
            Input::Message { message, .. } => self.flaw = self.on_reply(now_us, &message, out).err().map(|flaw| (flaw, message)),
            Input::Timer(Timer::FinalReads) => self.read_all(deadline_us, out),
            Input::Timer(Timer::Timeout) if !self.pending.is_empty() => {
                out.note(Note::new(&notes::GIVES_UP, [self.pending[0].server.0.into()]));
                self.finish(now_us, 0, Outcome::Unknown, out);
            }
            _ => {}
        }
        match self.pending.first() {
            Some(oldest) => arm(Timer::Timeout, oldest.deadline_us.saturating_sub(now_us), out),
            None => out.cancel_timer(Timer::Timeout),
        }
    }

    fn send(&mut self, pending: Pending, out: &mut Effects<Node>) {
        out.send(pending.server, pending.op.message(pending.msg_id));
        self.consumer.on_request(&pending.op);
        self.pending.push(pending);
    }

    fn schedule_final_reads(&self, out: &mut Effects<Node>) {
        if self.final_read.is_some() && !self.is_reading_finally() {
            arm(Timer::FinalReads, self.timing.quiet_us / 2, out);
        }
    }

    /// The ids come from the clock, so that a restarted client repeats none.
    fn read_all(&mut self, deadline_us: u64, out: &mut Effects<Node>) {
        let Some(op) = self.final_read.clone() else { return };
        out.note(Note::new(&notes::FINAL_READS, []));
        self.final_results.clear();
        for server in 0..self.servers {
            let msg_id = FIRST_FINAL_ID + deadline_us / MS * u64::from(self.servers) + u64::from(server);
            self.send(
                Pending { msg_id, id: None, op: op.clone(), server: NodeId(server), deadline_us, redirected_by: Vec::new() },
                out,
            );
        }
    }

    /// Late and repeated replies are ignored. Maelstrom's clients also ignore messages that are not meant as replies.
    fn on_reply(&mut self, now_us: u64, message: &Message, out: &mut Effects<Node>) -> Result<(), Flaw> {
        let body = message.body();
        let Some(msg_id) = body["in_reply_to"].as_u64() else {
            let is_awaited = self.pending.iter().any(|pending| pending.op.is_answered_by(message.type_name()));
            return if self.policy.ignores_stray_messages && !is_awaited { Ok(()) } else { Err(Flaw::NoReply) };
        };
        let Some(at) = self.pending.iter().position(|pending| pending.msg_id == msg_id) else { return Ok(()) };
        let outcome = self.pending[at].op.outcome(message, &body);
        self.error = matches!(outcome, Ok(Outcome::Fail | Outcome::Unknown)).then(|| message.clone());
        self.finish(now_us, at, outcome.clone().unwrap_or(Outcome::Unknown), out);
        outcome.map(drop)
    }

    /// Asks no server twice, so a duplicated redirect cannot repeat a request. A request that has nowhere to go has failed.
    fn on_redirect(&mut self, now_us: u64, from: NodeId, message: &Message, out: &mut Effects<Node>) {
        let body = message.body();
        let is_meant = |pending: &Pending| Some(pending.msg_id) == body["in_reply_to"].as_u64() && pending.server == from;
        let Some(at) = self.pending.iter().position(is_meant) else { return };
        let pending = &mut self.pending[at];
        pending.redirected_by.push(from);
        let named = body["to"].as_str().and_then(|address| address.strip_prefix('n')?.parse().ok()).map(NodeId);
        match named.filter(|server| server.0 < self.servers && !pending.redirected_by.contains(server)) {
            Some(server) => {
                pending.server = server;
                out.send(server, pending.op.message(pending.msg_id));
            }
            None => {
                self.error = Some(message.clone());
                self.finish(now_us, at, Outcome::Fail, out);
            }
        }
    }

    fn finish(&mut self, now_us: u64, at: usize, outcome: Outcome<Response>, out: &mut Effects<Node>) {
        let Pending { msg_id, id, op, server, deadline_us, .. } = self.pending.remove(at);
        let outcome = if matches!(outcome, Outcome::Fail) { self.retries.after_refusal(msg_id) } else { outcome };
        let response = if let Outcome::Ok(response) = &outcome { Some(response) } else { None };
        if let Some(response) = response {
            self.consumer.on_response(&op, response);
        }
        if deadline_us - self.timing.timeout_us >= self.timing.final_reads_us {
            self.final_attempts =
                (self.final_attempts + 1).next_multiple_of(if response.is_some() { ATTEMPTS_PER_KEY } else { 1 });
        }
        if self.policy.repeats_final_polls {
            self.final_polls.on_outcome(now_us, &op, response);
        }
        if let Some(id) = id {
            return out.reply(id, outcome);
        }
        if let Outcome::Ok(response) = outcome {
            self.final_results.push((server, response));
        }
        if !self.is_reading_finally() && !self.policy.knows_all_faults {
            arm(Timer::FinalReads, self.timing.quiet_us / 2, out);
        }
    }
}

/// The operation with which the first client reads every server in the end.
pub(crate) fn final_read(workload: Workload) -> Option<Op> {
    match workload {
        Workload::Broadcast => Some(Op::ReadMessages),
        Workload::GSet => Some(Op::ReadSet),
        Workload::GCounter | Workload::PnCounter => Some(Op::ReadCounter),
        _ => None,
    }
}

/// The number of the operation whose request has this id; `None` for a final read.
pub(crate) fn op_number(msg_id: u64) -> Option<u32> {
    (1..FIRST_FINAL_ID).contains(&msg_id).then(|| msg_id as u32 - 1)
}

fn arm(timer: Timer, delay_us: u64, out: &mut Effects<Node>) {
    out.set_timer(timer, delay_us, delay_us);
}
