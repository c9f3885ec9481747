//! A client: runs the two phases of each request. Its requests may overlap, and are independent of each other.

use super::{Body, Message, Node, Phase, Tagged, notes};
use crate::core::config::Config;
use crate::core::count::Count;
use crate::core::decisions;
use crate::core::request::{Op, Request, Response};
use netsplit_base::encode::items;
use netsplit_base::{LocalTime, NodeId, Note, OpId, encode_fields};
use netsplit_node::{Effects, Input, Outcome, TimerName};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

/// A request's timeout is divided among this many attempts.
const ATTEMPTS: u8 = 4;

/// The client's only timer: the end of the oldest attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Resend;

impl TimerName for Resend {
    const NAMES: &'static [&'static str] = &["resend"];

    fn index(self) -> u8 {
        0
    }

    fn from_index(index: u8) -> Option<Resend> {
        (index == 0).then_some(Resend)
    }
}

/// A client of the CP store.
#[derive(Clone, Debug)]
pub struct Client {
    config: Arc<Config>,
    open: BTreeMap<u32, Call>,
    /// Request ids with the ends of their attempts, earliest first. The first is open, and the timer runs for it.
    deadlines: VecDeque<(u32, u64)>,
    served: Tagged,
    /// The count that the latest input changed.
    pub(crate) count: Option<Count>,
}

encode_fields!(Client {
    open => open.len(),
    deadlines => items(deadlines.iter().filter_map(|(id, _)| open.get(id)));
    skip config, served, count
});

/// An open request.
#[derive(Clone, Debug)]
struct Call {
    id: OpId,
    request: Request,
    attempt: u8,
    phase: Phase,
    /// The replicas that have replied in this phase, ascending.
    replied: Vec<NodeId>,
    /// The number of replies at the end of the last attempt that timed out in the query phase.
    reachable: Option<usize>,
    /// The highest value found, and then the value to store.
    tagged: Tagged,
    unanimous: bool,
}

encode_fields!(Call {
    id => id.n,
    request, attempt,
    phase => *phase as u8,
    replied,
    reachable => reachable.map_or(0, |count| count + 1),
    tagged, unanimous,
});

impl Client {
    pub(super) fn new(config: Arc<Config>) -> Client {
        Client { config, open: BTreeMap::new(), deadlines: VecDeque::new(), served: Tagged::default(), count: None }
    }

    /// What the last successful request read or wrote. One input ends at most one request.
    pub fn served(&self) -> Tagged {
        self.served
    }

    /// The phase of the oldest open request, and the replicas that have replied in it.
    pub fn waiting(&self) -> Option<(Phase, &[NodeId])> {
        self.open.values().next().map(|call| (call.phase, &call.replied[..]))
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        let mut armed = self.deadlines.front().copied();
        self.count = None;
        match input {
            Input::Request { op, request } => self.on_request(now, op, request, out),
            Input::Message { from, message } => self.on_reply(from, message, out),
            Input::Timer(Resend) => {
                armed = None;
                self.on_timeout(now, out);
            }
            Input::Started { .. } | Input::Persisted(_) | Input::WriteFailed(_) => {}
        }
        while self.deadlines.front().is_some_and(|(id, _)| !self.open.contains_key(id)) {
            self.deadlines.pop_front();
        }
        match self.deadlines.front().copied() {
            next if next == armed => {}
            Some((_, due_us)) => {
                let delay_us = due_us.saturating_sub(now.monotonic_us);
                out.set_timer(Resend, delay_us, delay_us);
            }
            None => out.cancel_timer(Resend),
        }
    }

    fn on_request(&mut self, now: LocalTime, id: OpId, request: Request, out: &mut Effects<Node>) {
        if !matches!(request.op, Op::Get | Op::Put(_) | Op::Delete | Op::Resolve(_)) {
            out.note(Note::new(&notes::ONLY_REGISTERS, []));
            return out.reply(id, Outcome::Fail);
        }
        let (replied, tagged) = (Vec::new(), Tagged::default());
        let mut call = Call { id, request, attempt: 0, phase: Phase::Query, replied, reachable: None, tagged, unanimous: true };
        if let Some(counter) = self.config.rules.counter_without_query(now.wall_us).filter(|_| !request.op.is_read()) {
            call.begin_write(counter, &self.config, out);
        } else {
            out.decision(&decisions::QUERIES, [request.key.into()]);
        }
        self.attempt(now, call, out);
    }

    fn attempt(&mut self, now: LocalTime, mut call: Call, out: &mut Effects<Node>) {
        let id = call.id.n;
        call.attempt += 1;
        call.send(&self.config, out);
        self.deadlines.push_back((id, now.monotonic_us.saturating_add(self.config.timeout_us / u64::from(ATTEMPTS))));
        self.open.insert(id, call);
        self.advance(id, out);
    }

    fn on_reply(&mut self, from: NodeId, message: Message, out: &mut Effects<Node>) {
        let Some(call) = self.open.get_mut(&message.request) else { return };
        let Err(place) = call.replied.binary_search(&from) else { return };
        match (call.phase, message.body) {
            (Phase::Query, Body::QueryOk(found)) => {
                call.unanimous &= call.replied.is_empty() || found.tag == call.tagged.tag;
                if found.tag > call.tagged.tag {
                    call.tagged = found;
                }
            }
            (Phase::Update, Body::UpdateOk) => {}
            _ => return,
        }
        call.replied.insert(place, from);
        let needs = call.needs(&self.config);
        if call.replied.len() < needs {
            call.report_tally(false, &self.config, out);
            out.note(Note::new(&notes::COUNTS, [from.0.into(), call.replied.len() as u64, needs as u64]));
        }
        self.advance(message.request, out);
    }

    /// Ends each phase that has enough replies.
    fn advance(&mut self, id: u32, out: &mut Effects<Node>) {
        let Some(call) = self.open.get_mut(&id) else { return };
        while call.replied.len() >= call.needs(&self.config) {
            call.report_tally(true, &self.config, out);
            call.report_write_back(&self.config, out);
            match call.phase {
                Phase::Query if !call.request.op.is_read() => {
                    let highest = call.tagged.tag.counter;
                    call.begin_write(highest.saturating_add(1), &self.config, out);
                    out.decision(&decisions::CHOOSES_TAG, [highest, call.tagged.tag.counter]);
                }
                Phase::Query if self.config.rules.writes_back(call.unanimous) => {
                    out.note(Note::new(&notes::WRITES_BACK, [call.request.key.into(), call.tagged.tag.counter]));
                    call.begin(Phase::Update);
                }
                _ => {
                    call.succeed(&self.config, out);
                    (self.served, self.count) = (call.tagged, Some(call.count(&self.config)));
                    self.open.remove(&id);
                    return;
                }
            }
            out.decision(&decisions::SENDS_UPDATE, [call.request.key.into(), call.tagged.tag.counter]);
            call.send(&self.config, out);
        }
        self.count = Some(call.count(&self.config));
    }

    fn on_timeout(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        let Some(mut call) = self.deadlines.pop_front().and_then(|(id, _)| self.open.remove(&id)) else { return };
        if call.attempt == ATTEMPTS {
            return call.give_up(&self.config, out);
        }
        out.decision(&decisions::RESENDS, [call.phase_number()]);
        if call.phase == Phase::Query {
            call.reachable = Some(call.replied.len());
        } else if !call.request.op.is_read() && !self.config.rules.retry_keeps_tag() {
            out.note(Note::new(&notes::STARTS_OVER, [call.request.key.into()]));
            call.begin(Phase::Query);
        }
        self.attempt(now, call, out);
    }
}

impl Call {
    fn needs(&self, config: &Config) -> usize {
        let (rules, members) = (config.rules, usize::from(config.replicas));
        let quorum = rules.majority_of(members, self.reachable);
        if self.request.op.is_read() {
            rules.replies_to_read(quorum)
        } else {
            rules.replies_to_write(self.phase, quorum, members)
        }
    }

    fn count(&self, config: &Config) -> Count {
        Count::new(self.id, self.replied.iter().copied(), self.needs(config))
    }

    fn begin(&mut self, phase: Phase) {
        self.phase = phase;
        self.replied.clear();
    }

    fn begin_write(&mut self, counter: u64, config: &Config, out: &mut Effects<Node>) {
        self.tagged = Tagged { tag: config.rules.new_tag(counter, self.id), value: self.request.op.numbers().next() };
        out.note(Note::new(&notes::UPDATES, [self.request.key.into(), counter]));
        self.begin(Phase::Update);
    }

    /// Sends this phase's message to the replicas that have not replied.
    fn send(&self, config: &Config, out: &mut Effects<Node>) {
        let body = if self.phase == Phase::Query { Body::Query } else { Body::Update(self.tagged) };
        for replica in (0..config.replicas).map(NodeId).filter(|replica| self.replied.binary_search(replica).is_err()) {
            out.send(replica, Message { request: self.id.n, key: self.request.key, body });
        }
    }

    fn succeed(&self, config: &Config, out: &mut Effects<Node>) {
        let (key, count, of) = (self.request.key.into(), self.replied.len() as u64, config.replicas.into());
        let (note, response) = match self.tagged.value {
            _ if !self.request.op.is_read() => (Note::new(&notes::WRITTEN, [key, count, of]), Response::Done),
            Some(value) => (Note::new(&notes::READS, [key, value, count, of]), Response::Values(vec![value])),
            None => (Note::new(&notes::READS_NOTHING, [key, count, of]), Response::Values(Vec::new())),
        };
        out.note(note);
        out.reply(self.id, Outcome::Ok(response));
    }

    fn give_up(&self, config: &Config, out: &mut Effects<Node>) {
        let has_sent = self.phase == Phase::Update && !self.request.op.is_read();
        let outcome = config.rules.after_timeout(has_sent);
        out.decision(&decisions::JUDGES_TIMEOUT, [self.request.key.into(), has_sent.into(), (outcome != Outcome::Fail).into()]);
        let kind = if outcome == Outcome::Fail { &notes::REFUSED } else { &notes::UNKNOWN };
        out.note(Note::new(kind, [self.request.key.into(), self.replied.len() as u64, self.needs(config) as u64]));
        out.reply(self.id, outcome);
    }
}

/// Reports of decisions.
impl Call {
    fn phase_number(&self) -> u64 {
        self.phase as u64 + 1
    }

    fn report_tally(&self, ends_phase: bool, config: &Config, out: &mut Effects<Node>) {
        let count = self.replied.len() as u64;
        out.decision(&decisions::TALLIES, [self.phase_number(), count, config.replicas.into(), ends_phase.into()]);
    }

    fn report_write_back(&self, config: &Config, out: &mut Effects<Node>) {
        if out.wants_decisions() && self.phase == Phase::Query && self.request.op.is_read() {
            let writes_back = config.rules.writes_back(self.unanimous);
            out.decision(&decisions::COMPARES_REPLIES, [self.tagged.tag.counter, self.unanimous.into(), writes_back.into()]);
        }
    }
}
