//! Reads an [`Episode`] from the trace. Events do not carry their messages, so the notes of the sender say what each one holds.

use super::calls::{Arrow, AttemptEnd, Call, Charge, Content, Episode, Job, JobResult, Origin, Phase, PhaseKind, Remark};
use super::{Source, note_keys, request_ids};
use crate::core::message::{Ask, CallId, Message};
use crate::core::role::Role;
use netsplit_base::{NodeId, Note, sorted};
use netsplit_node::{Class, Message as _};
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_toolkit::past::{Fate, Flight};

/// The notes that become remarks, and the keys of the remarks.
const REMARKS: &[(&str, &str)] = &[
    (note_keys::REPLAYS, "remark.known"),
    (note_keys::JOINS, "remark.in-progress"),
    (note_keys::TURNS_AWAY, "remark.overloaded"),
    (note_keys::REFUSES, "remark.invalid"),
    (note_keys::REFUSES_PAYLOAD, "remark.reused"),
    (note_keys::HAS_CHANGED, "remark.conflict"),
    (note_keys::DROPS, "remark.expired"),
    (note_keys::STOPS, "remark.canceled"),
    (note_keys::SETS_ASIDE, "remark.dead-letter"),
    (note_keys::REDRIVES, "remark.redriven"),
    (note_keys::FORGETS, "remark.forgotten"),
    (note_keys::HAS_FORGOTTEN, "remark.forgotten"),
    (note_keys::HEARS_TOO_LATE, "remark.ignored"),
    (note_keys::HEARS_NOTHING, "remark.ignored"),
    (note_keys::HAS_NO_BUDGET, "remark.no-budget"),
    (note_keys::KEEPS_BACK, "breaker.open"),
];

/// A call as its caller numbers it. The caller is a client or a middle tier.
type Numbered = (NodeId, u64);

/// A message that a note announces.
struct Sending {
    from: NodeId,
    at_us: u64,
    call: Numbered,
    origin: Origin,
    content: Content,
    has_flight: bool,
}

/// A middle tier's own call, and the incoming call for which it is made.
struct Forwarded {
    own: Numbered,
    incoming: Numbered,
    origin: Origin,
}

#[derive(Default)]
struct Reader {
    episode: Episode,
    sendings: Vec<Sending>,
    forwarded: Vec<Forwarded>,
    /// The latest event's node and time.
    node: NodeId,
    at_us: u64,
    /// True between a hedge's note and that of its attempt.
    is_hedging: bool,
    /// The last tier's latest start.
    started_us: u64,
}

/// Reads the calls that began at `from_us` or later.
pub(super) fn read(source: Source<'_>, from_us: u64) -> Episode {
    let config = source.world.deployment().config();
    let lacks_ids = config.rules.key(CallId { client: NodeId(0), seq: 0 }, 1, true).is_none();
    let omits_calls = source.world.history().invoked_before(from_us) > 0;
    let episode = Episode { from_us, omits_calls, calls: calls(source, from_us), lacks_ids, ..Episode::default() };
    let mut reader = Reader { episode, ..Reader::default() };
    source.past.visit(from_us..=source.now_us, |event, notes| reader.event(event, notes, config.worker()));
    let mut flights = source.past.flights(source.run, from_us..=source.now_us);
    // A message that the link will lose is due halfway, but must look like any other until then.
    for doomed in source.run.brief_messages().iter().filter(|message| message.lost) {
        flights
            .iter_mut()
            .filter(|flight| flight.id == doomed.id)
            .for_each(|flight| flight.end_us += flight.end_us.saturating_sub(flight.sent_us));
    }
    sorted::sort_by_key(&mut flights, |flight| (flight.sent_us, flight.id.n()));
    reader.episode.arrows = flights.into_iter().filter_map(|flight| reader.arrow(flight)).collect();
    reader.follow_account(source, config.worker());
    request_ids::read(source, &mut reader.episode);
    reader.episode
}

fn calls(source: Source<'_>, from_us: u64) -> Vec<Call> {
    let operations = source.world.history().operations();
    let latest = operations.iter_from(operations.len().saturating_sub(super::CALLS_MAX));
    let calls = latest.filter(|operation| operation.invoked.0 >= from_us).map(|operation| Call {
        client: operation.op.client,
        n: u64::from(operation.op.n) + 1,
        request: operation.request,
        from_us: operation.invoked.0,
        end: operation.returned.as_ref().map(|(at_us, _, outcome)| (*at_us, outcome.clone())),
        phases: Vec::new(),
    });
    calls.collect()
}

impl Reader {
    fn event(&mut self, event: &Event, notes: &[Note], worker: NodeId) {
        let Some(node) = event.node() else { return };
        (self.node, self.at_us) = (node, event.at_us);
        if node == worker && event.kind == EventKind::Started {
            self.started_us = event.at_us;
        }
        if node == worker && event.kind == EventKind::Crashed {
            self.end_job(JobResult::None);
            self.episode.waits.iter_mut().for_each(|wait| wait.to_us = wait.to_us.or(Some(event.at_us)));
        }
        for note in notes {
            self.caller_note(note);
            self.reply_note(note);
            if node == worker {
                self.worker_note(note);
            }
            self.episode.late_replies += usize::from(note.kind.key == note_keys::HEARS_TOO_LATE);
            let remark = REMARKS.iter().find(|(kind, _)| *kind == note.kind.key);
            self.episode.remarks.extend(remark.map(|(_, key)| Remark { node, at_us: event.at_us, key }));
        }
    }

    fn client_call(&self, call: Numbered) -> Option<usize> {
        self.episode.calls.iter().position(|known| (known.client, known.n) == call)
    }

    fn origin(&self, call: Numbered, attempt: u64) -> Option<Origin> {
        let own = self.client_call(call).map(|call| Origin { call, attempt });
        own.or_else(|| Some(self.forwarded.iter().rfind(|forwarded| forwarded.own == call)?.origin))
    }

    fn send(&mut self, call: Numbered, origin: Option<Origin>, content: Content) {
        let (from, at_us) = (self.node, self.at_us);
        self.sendings.extend(origin.map(|origin| Sending { from, at_us, call, origin, content, has_flight: false }));
    }

    /// Reads a note of a client or a middle tier about its own call.
    fn caller_note(&mut self, note: &Note) {
        let [n, second, third, ..] = note.args;
        let call = (self.node, n);
        match note.kind.key {
            note_keys::HEDGES => self.is_hedging = true,
            note_keys::ASKS => {
                let content = if std::mem::take(&mut self.is_hedging) { Content::Hedge } else { Content::Attempt };
                self.send(call, self.origin(call, second), content);
                self.begin_phase(call, PhaseKind::Attempt(second, AttemptEnd::None));
            }
            note_keys::BACKS_OFF => self.begin_phase(call, PhaseKind::Backoff(second)),
            note_keys::IS_HELD => self.begin_phase(call, PhaseKind::Held),
            note_keys::JOINS_CALL => self.begin_phase(call, PhaseKind::Joined(second)),
            note_keys::TIMES_OUT => self.end_attempt(call, second, AttemptEnd::Timeout(third)),
            note_keys::IS_TURNED_AWAY | note_keys::IS_REFUSED | note_keys::HEARS_OF_CHANGE => {
                self.end_attempt(call, second, AttemptEnd::Rejected)
            }
            note_keys::SUCCEEDS => self.pass_back(call, Content::Result(second)),
            note_keys::FAILS | note_keys::GIVES_UP => {
                self.send(call, self.origin(call, second), Content::Cancellation);
                self.pass_back(call, Content::Rejection);
            }
            _ => {}
        }
    }

    fn begin_phase(&mut self, call: Numbered, kind: PhaseKind) {
        if let Some(call) = self.client_call(call) {
            self.episode.calls[call].phases.push(Phase { from_us: self.at_us, kind });
        }
    }

    fn end_attempt(&mut self, call: Numbered, attempt: u64, how: AttemptEnd) {
        let Some(call) = self.client_call(call) else { return };
        let is_it = |phase: &&mut Phase| matches!(phase.kind, PhaseKind::Attempt(number, _) if number == attempt);
        if let Some(phase) = self.episode.calls[call].phases.iter_mut().rfind(is_it) {
            phase.kind = PhaseKind::Attempt(attempt, how);
        }
    }

    /// Announces a middle tier's reply to its own caller.
    fn pass_back(&mut self, own: Numbered, content: Content) {
        if let Some(&Forwarded { incoming, origin, .. }) = self.forwarded.iter().rfind(|forwarded| forwarded.own == own) {
            self.send(incoming, Some(origin), content);
        }
    }

    /// Reads a note of any tier about an attempt that it forwards or answers without work.
    fn reply_note(&mut self, note: &Note) {
        let [caller, n, attempt, fourth, _] = note.args;
        let incoming = (NodeId(caller as u16), n);
        let origin = self.origin(incoming, attempt);
        match note.kind.key {
            note_keys::PASSES_ON => {
                self.forwarded.extend(origin.map(|origin| Forwarded { own: (self.node, fourth), incoming, origin }))
            }
            note_keys::REPLAYS => self.send(incoming, origin, Content::SavedResult(fourth)),
            note_keys::TURNS_AWAY
            | note_keys::STAYS_AWAY
            | note_keys::STAYS_ASIDE
            | note_keys::REFUSES
            | note_keys::REFUSES_PAYLOAD
            | note_keys::IS_AT_IT => {
                self.send(incoming, origin, Content::Rejection);
            }
            _ => {}
        }
    }

    /// Reads a note of the last tier about its queue or its work.
    fn worker_note(&mut self, note: &Note) {
        let [caller, n, third, value, _] = note.args;
        let incoming = (NodeId(caller as u16), n);
        let origin = self.origin(incoming, third);
        let job = origin.map(|origin| Job { origin, from_us: self.at_us, to_us: None, result: JobResult::None });
        let latest = self.episode.jobs.last().map(|job| job.origin).filter(|job| origin.is_some_and(|its| its.call == job.call));
        match note.kind.key {
            note_keys::QUEUES => self.episode.waits.extend(job),
            note_keys::DROPS | note_keys::TURNS_AWAY => self.end_waits(|waiting| Some(waiting) == origin, 1),
            note_keys::STARTS | note_keys::STARTS_LATE => {
                self.end_waits(|waiting| origin.is_some_and(|origin| origin.call == waiting.call), 1);
                self.episode.jobs.extend(job);
            }
            note_keys::STOPS => {
                self.end_waits(|waiting| origin.is_some_and(|origin| origin.call == waiting.call), usize::MAX);
                if latest.is_some() {
                    self.end_job(JobResult::None);
                }
            }
            note_keys::CHARGES => {
                let amount = self.charge(latest, third as u32, value);
                self.end_job(JobResult::Charged(amount));
                self.send(incoming, latest, Content::Result(value));
            }
            note_keys::READS => {
                self.end_job(JobResult::Read);
                self.send(incoming, latest, Content::Result(value));
            }
            note_keys::WORK_FAILS => self.end_job(JobResult::Failed),
            note_keys::HAS_CHANGED => {
                self.end_job(JobResult::Failed);
                self.send(incoming, latest, Content::Rejection);
            }
            note_keys::SETS_ASIDE => self.send(incoming, latest, Content::Rejection),
            note_keys::REDRIVES | note_keys::NOTHING_TO_REDRIVE => self.answer_redrive(caller),
            _ => {}
        }
    }

    /// Announces the reply to the latest redrive, whose note names no call.
    fn answer_redrive(&mut self, count: u64) {
        let is_redrive = |sending: &&Sending| {
            sending.content.is_attempt() && matches!(self.episode.calls[sending.origin.call].request.ask, Ask::Redrive { .. })
        };
        if let Some(&Sending { call, origin, .. }) = self.sendings.iter().rfind(is_redrive) {
            self.send(call, Some(origin), Content::Result(count));
        }
    }

    fn end_waits(&mut self, is_it: impl Fn(Origin) -> bool, most: usize) {
        let open = self.episode.waits.iter_mut().filter(|wait| wait.to_us.is_none() && is_it(wait.origin));
        open.take(most).for_each(|wait| wait.to_us = Some(self.at_us));
    }

    fn end_job(&mut self, result: JobResult) {
        if let Some(job) = self.episode.jobs.last_mut().filter(|job| job.to_us.is_none()) {
            (job.to_us, job.result) = (Some(self.at_us), result);
        }
    }

    /// Records a charge and returns its amount.
    fn charge(&mut self, origin: Option<Origin>, account: u32, after: u64) -> u64 {
        let before = match origin.map(|origin| self.episode.calls[origin.call].request.ask) {
            Some(Ask::Charge { amount, .. } | Ask::Faulty { amount, .. }) => after.saturating_sub(amount),
            Some(_) => after.saturating_sub(1),
            None => self.last_balance(account).unwrap_or(0).min(after),
        };
        self.lose_charges_above(account, before);
        let is_same_call = |charge: &&Charge| charge.origin.zip(origin).is_some_and(|(a, b)| a.call == b.call);
        let times = 1 + self.episode.charges.iter().filter(is_same_call).filter(|charge| charge.lost_us.is_none()).count();
        self.episode.charges.push(Charge { origin, account, at_us: self.at_us, before, after, times, lost_us: None });
        after - before
    }

    fn last_balance(&self, account: u32) -> Option<u64> {
        self.episode
            .charges
            .iter()
            .rfind(|charge| charge.account == account && charge.lost_us.is_none())
            .map(|charge| charge.after)
    }

    /// Marks the charges that a crash has lost, which only a later, lower balance reveals.
    fn lose_charges_above(&mut self, account: u32, balance: u64) {
        for charge in self.episode.charges.iter_mut().filter(|charge| charge.account == account && charge.after > balance) {
            charge.lost_us.get_or_insert(self.started_us.max(charge.at_us));
        }
    }

    /// Chooses the account: one that was charged twice, or else that of the latest call with an effect.
    fn follow_account(&mut self, source: Source<'_>, worker: NodeId) {
        let repeated = self.episode.charges.iter().rfind(|charge| charge.times > 1).map(|charge| charge.account);
        let asked = self.episode.calls.iter().map(|call| call.request.ask).rfind(Ask::has_effect).map(|ask| ask.account());
        let (Some(account), Role::Server(server)) = (repeated.or(asked), source.world.core(worker)) else { return };
        let is_up = matches!(source.world.process(worker), Process::Running | Process::Paused);
        let balance = self.last_balance(account).filter(|_| !is_up).unwrap_or(server.balance(account));
        self.lose_charges_above(account, balance);
        self.episode.account = Some((account, balance));
    }

    /// Finds the content of a flight. A reply may leave after its note, once a write is on disk.
    fn arrow(&mut self, flight: Flight) -> Option<Arrow> {
        let class = Message::KINDS.get(usize::from(flight.kind))?.class;
        let fits = |sending: &&mut Sending| {
            let fits_class = match class {
                Class::Reply => sending.content.is_reply() && sending.call.0 == flight.to && sending.at_us <= flight.sent_us,
                Class::Request => sending.content.is_attempt() && sending.at_us == flight.sent_us,
                Class::OneWay => sending.content == Content::Cancellation && sending.at_us == flight.sent_us,
            };
            let is_other_call = matches!(flight.fate, Fate::Delivered(event) if u64::from(event.figure()) != sending.call.1);
            sending.from == flight.from && fits_class && !is_other_call
        };
        let sending = self.sendings.iter_mut().rev().filter(fits).max_by_key(|sending| (!sending.has_flight, sending.at_us))?;
        sending.has_flight = true;
        Some(Arrow { flight, origin: sending.origin, content: sending.content, request_id: None })
    }
}
