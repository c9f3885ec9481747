//! The client. Each call has an overall deadline and makes attempts with timeouts and backoff, paid for from a shared retry
//! budget.
//!
//! - `sending`: hedging, the circuit breaker and the rate limit;
//! - `retries`: failed attempts;
//! - `joining`: request collapsing;
//! - `due`: the index of each call's next timer;
//! - `report`: the operands of its decisions.

mod due;
mod joining;
mod report;
mod retries;
mod sending;

use super::breaker::{Breaker, Change};
use super::budget::Bucket;
use super::call::{Call, CallEvent, CallOutcome, Phase};
use super::config::Config;
use super::decisions;
use super::latency::Latencies;
use super::limiter::Limiter;
use super::message::{Ask, Balance, CallId, Message, ReplyBody, Request, Timer};
use super::notes;
use super::role::Role;
use super::rules::Refusal;
use netsplit_base::encode::when;
use netsplit_base::{LocalTime, NodeId, Note, OpId, encode_fields};
use netsplit_node::{Effects, Input, Outcome};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Counters since the client last started.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// Attempts sent.
    pub attempts: u64,
    /// Successful calls.
    pub ok: u64,
    /// Calls that were given up.
    pub given_up: u64,
    /// Attempts that took too long.
    pub timeouts: u64,
    /// Hedges sent.
    pub hedges: u64,
    /// Calls that joined another one.
    pub joined: u64,
    /// Attempts that the breaker did not let through.
    pub kept_back: u64,
}

/// A client's open calls and the retry state they share.
#[derive(Clone, Debug)]
pub struct Client {
    id: NodeId,
    config: Arc<Config>,
    calls: BTreeMap<u32, Call>,
    bucket: Bucket,
    breaker: Breaker,
    limiter: Limiter,
    latencies: Latencies,
    /// When its last charge of each account was done, as far as it knows; microseconds of its monotonic clock.
    written: BTreeMap<u32, u64>,
    counts: Counts,
    due: due::Due,
    /// For when the timers are set: reply, retry, hedge.
    armed: [Option<u64>; TIMERS.len()],
    observations: Vec<CallEvent>,
}

encode_fields!(Client {
    calls, bucket, breaker,
    limiter => when(config.adaptive, limiter),
    latencies => when(config.hedge.percentile > 0, latencies),
    written => when(config.collapses, written);
    skip id, config, counts, due, armed, observations
});

const TIMERS: [Timer; 3] = [Timer::Reply, Timer::Retry, Timer::Hedge];

/// Accessors.
impl Client {
    /// A client before its first start.
    pub fn new(id: NodeId, config: Arc<Config>) -> Client {
        Client {
            id,
            calls: BTreeMap::new(),
            bucket: Bucket::new(config.budget),
            breaker: Breaker::new(config.breaker),
            limiter: Limiter::new(0),
            latencies: Latencies::default(),
            written: BTreeMap::new(),
            counts: Counts::default(),
            due: due::Due::default(),
            armed: [None; TIMERS.len()],
            observations: Vec::new(),
            config,
        }
    }

    /// Open calls, oldest first, each with its number.
    pub fn calls(&self) -> impl ExactSizeIterator<Item = (u32, &Call)> {
        self.calls.iter().map(|(seq, call)| (*seq, call))
    }

    /// The retry budget.
    pub fn bucket(&self) -> &Bucket {
        &self.bucket
    }

    /// Its circuit breaker, which may be none.
    pub fn breaker(&self) -> &Breaker {
        &self.breaker
    }

    /// The rate limit, if active, in millionths of an attempt per second.
    pub fn rate(&self) -> Option<u64> {
        self.limiter.rate()
    }

    /// How long its last calls took.
    pub fn latencies(&self) -> &Latencies {
        &self.latencies
    }

    /// An open call.
    pub fn call(&self, seq: u32) -> Option<&Call> {
        self.calls.get(&seq)
    }

    /// Counters since the client last started.
    pub fn counts(&self) -> &Counts {
        &self.counts
    }

    /// Observations from its last step.
    pub fn observations(&self) -> &[CallEvent] {
        &self.observations
    }

    /// The settings.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// A call's deadline, microseconds of the client's monotonic clock.
    pub fn ends_us(&self, call: &Call) -> u64 {
        self.config.rules.ends_us(call.since_us, call.attempt_since_us, call.within_us)
    }
}

/// Input handling.
impl Client {
    /// Handles one input.
    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        self.observations.clear();
        let now_us = now.monotonic_us;
        match input {
            Input::Started { .. } => {
                *self = Client::new(self.id, self.config.clone());
                self.limiter = Limiter::new(now_us);
            }
            Input::Request { op, request } => self.begin(op, request, now_us, out),
            Input::Message { message: Message::Reply { id, attempt, says }, .. } if id.client == self.id => {
                self.hear(id, attempt, says, now_us, out);
            }
            Input::Message { from, .. } => out.note(Note::new(&notes::IGNORES_FOREIGN, [u64::from(from.0)])),
            Input::Timer(Timer::Reply) => {
                self.armed[0] = None;
                self.stop_waiting(now_us, out);
            }
            Input::Timer(Timer::Retry) => {
                self.armed[1] = None;
                self.retry(now_us, out);
                self.catch_up(1, now_us, out);
            }
            Input::Timer(Timer::Hedge) => {
                self.armed[2] = None;
                self.hedge(now_us, out);
                self.catch_up(2, now_us, out);
            }
            Input::Timer(Timer::Work) | Input::Persisted(_) | Input::WriteFailed(_) => {}
        }
        self.go_on(now_us, out);
        self.arm(now_us, out);
    }

    /// Abandons calls whose caller has stopped waiting.
    pub(super) fn abandon(&mut self, calls: &[u32], now: LocalTime, out: &mut Effects<Role>) {
        self.observations.clear();
        calls.iter().for_each(|seq| self.give_up(*seq, now.monotonic_us, out));
        self.go_on(now.monotonic_us, out);
        self.arm(now.monotonic_us, out);
    }

    fn call_id(&self, seq: u32) -> CallId {
        CallId { client: self.id, seq }
    }

    fn begin(&mut self, op: OpId, request: Request, now_us: u64, out: &mut Effects<Role>) {
        let call = Call {
            op,
            request,
            since_us: now_us,
            attempt_since_us: now_us,
            within_us: request.within_us.unwrap_or(u64::MAX).min(self.config.deadline_us),
            made: 0,
            counted: 0,
            unanswered: 0,
            refused: 0,
            open: Vec::new(),
            phase: Phase::Waits(now_us),
            slept_us: 0,
            last_cost: None,
            own: Bucket::new(self.config.budget),
            hedge_us: None,
            seen: None,
            halves: 0,
            trial: None,
        };
        self.calls.insert(op.n, call);
        self.due.touch(op.n);
        self.bucket.begin();
        self.observations.push(CallEvent::Began(self.call_id(op.n)));
        if !self.join(op.n, out) {
            self.attempt(op.n, true, now_us, out);
        }
    }

    fn hear(&mut self, id: CallId, attempt: u32, says: ReplyBody, now_us: u64, out: &mut Effects<Role>) {
        let oldest = self.calls.keys().next().map_or(id, |seq| self.call_id(*seq));
        let seq = self.config.rules.answers(id, oldest).seq;
        let newest = self.calls.get(&seq).map_or(0, |call| call.made);
        let told = [u64::from(id.seq) + 1, u64::from(attempt)];
        if newest > 0 && matches!(says, ReplyBody::Done { .. }) {
            self.observations.push(CallEvent::Heard(self.call_id(seq)));
            if out.wants_decisions() {
                let takes = self.config.rules.takes(attempt, newest);
                out.decision(&decisions::MATCHES_RESULT, [told[0], u64::from(seq) + 1, told[1], newest.into(), takes.into()]);
            }
        }
        let Some(call) = self.calls.get_mut(&seq).filter(|_| self.config.rules.takes(attempt, newest)) else {
            return out.note(Note::new(&notes::HEARS_TOO_LATE, told));
        };
        let (says, asked_us) = match says {
            ReplyBody::Later(after_us) => (ReplyBody::Refused(Refusal::Overloaded), after_us),
            says => (says, 0),
        };
        match says {
            ReplyBody::Done { value, .. } if self.config.rules.is_answer(value) => {
                call.unanswered = call.unanswered.saturating_sub(1);
                self.judge(seq, None, now_us, out);
                self.succeed(seq, value, id, now_us, out);
            }
            ReplyBody::Done { .. } => {
                out.note(Note::new(&notes::HEARS_NOTHING, [told[0]]));
                self.attempt(seq, false, now_us, out);
            }
            ReplyBody::Seen(value) => {
                // If two reads of an update are in flight, only the newer one leads to a write.
                let looks = call.seen.is_none() && matches!(call.request.ask, Ask::Update { .. });
                if attempt != newest || !looks || !matches!(call.phase, Phase::Waits(_)) {
                    return out.note(Note::new(&notes::HEARS_TOO_LATE, told));
                }
                call.unanswered = call.unanswered.saturating_sub(1);
                call.seen = Some(value);
                self.observations.push(CallEvent::Saw(self.call_id(seq)));
                self.judge(seq, None, now_us, out);
                self.attempt(seq, true, now_us, out);
            }
            ReplyBody::Refused(refusal) => {
                if refusal.is_certain() && !call.is_refused(attempt) {
                    return out.note(Note::new(&notes::HEARS_TOO_LATE, told));
                }
                let kind = match refusal {
                    Refusal::Overloaded => &notes::IS_TURNED_AWAY,
                    Refusal::Invalid | Refusal::OtherPayload => &notes::IS_REFUSED,
                    Refusal::SetAside => &notes::IS_SET_ASIDE,
                    Refusal::InProgress => &notes::IS_IN_PROGRESS,
                    Refusal::Unreachable => &notes::HEARS_OF_SILENCE,
                    Refusal::Changed => &notes::HEARS_OF_CHANGE,
                };
                out.note(Note::new(kind, told));
                self.is_refused(seq, (attempt, refusal, asked_us), now_us, out);
            }
            ReplyBody::Later(_) => {}
        }
    }

    fn succeed(&mut self, seq: u32, value: u64, by: CallId, now_us: u64, out: &mut Effects<Role>) {
        let Some(call) = self.calls.get(&seq) else { return };
        let took_us = now_us.saturating_sub(call.since_us);
        out.note(Note::new(&notes::SUCCEEDS, [u64::from(seq) + 1, value, u64::from(call.made), took_us]));
        self.bucket.succeed(call.last_cost);
        self.latencies.add(took_us);
        if call.request.ask.has_effect() {
            self.written.insert(call.request.ask.account(), now_us);
        }
        self.end(seq, CallOutcome::Ok(value), Some(by), now_us, out);
    }

    /// Ends a call and all calls that joined it.
    fn end(&mut self, seq: u32, told: CallOutcome, by: Option<CallId>, now_us: u64, out: &mut Effects<Role>) {
        let Some(call) = self.calls.remove(&seq) else { return };
        self.due.touch(seq);
        let (id, unanswered) = (self.call_id(seq), call.unanswered);
        if call.trial.is_some() {
            self.breaker.hears(false, call.trial, now_us);
        }
        match told {
            CallOutcome::Ok(_) => self.counts.ok += 1,
            CallOutcome::Fail | CallOutcome::Unknown => self.counts.given_up += 1,
        }
        self.observations.push(CallEvent::Ended { id, told, took_us: now_us.saturating_sub(call.since_us), unanswered, by });
        let cancels = self.config.rules.cancels(unanswered);
        if unanswered > 0 {
            out.decision(&decisions::CANCELS, [unanswered.into(), cancels.into()]);
        }
        if cancels {
            out.send(self.config.server(), Message::Cancel { id });
        }
        out.reply(
            call.op,
            match told {
                CallOutcome::Ok(value) => Outcome::Ok(Balance(value)),
                CallOutcome::Fail => Outcome::Fail,
                CallOutcome::Unknown => Outcome::Unknown,
            },
        );
        self.share(seq, told, by, now_us, out);
    }

    fn give_up(&mut self, seq: u32, now_us: u64, out: &mut Effects<Role>) {
        let Some(call) = self.calls.get(&seq) else { return };
        // An update that has only looked has changed nothing.
        let may_have_done = call.request.ask.has_effect() && (call.halves > 0 || !matches!(call.request.ask, Ask::Update { .. }));
        let told = self.config.rules.told(call.unanswered, may_have_done);
        if may_have_done {
            out.decision(&decisions::JUDGES_OUTCOME, [call.unanswered.into(), (told == CallOutcome::Unknown).into()]);
        }
        let kind = if told == CallOutcome::Unknown { &notes::GIVES_UP } else { &notes::FAILS };
        out.note(Note::new(kind, [u64::from(seq) + 1, u64::from(call.made)]));
        self.end(seq, told, None, now_us, out);
    }
}

/// Timers.
impl Client {
    /// Handles the timeouts that made a retry or hedge pointless when its timer fired. On a drifting clock the reply timer can be
    /// a microsecond late.
    fn catch_up(&mut self, timer: usize, now_us: u64, out: &mut Effects<Role>) {
        self.index();
        if self.due.next_us(timer).is_some_and(|at_us| at_us <= now_us) && !self.config.old.waits_for_late_timer {
            self.stop_waiting(now_us, out);
        }
    }

    /// Sets each timer to the next moment at which it is needed.
    fn arm(&mut self, now_us: u64, out: &mut Effects<Role>) {
        self.index();
        let mut next = [0, 1, 2].map(|timer| self.due.next_us(timer));
        if !self.due.held().is_empty() {
            let token_us = self.limiter.next_us(now_us);
            next[1] = Some(next[1].map_or(token_us, |next_us| next_us.min(token_us)));
        }
        for ((timer, at_us), armed) in TIMERS.into_iter().zip(next).zip(&mut self.armed) {
            let at_us = at_us.filter(|at_us| *at_us != u64::MAX);
            if *armed == at_us {
                continue;
            }
            *armed = at_us;
            match at_us {
                Some(at_us) => {
                    let delay_us = at_us.saturating_sub(now_us);
                    out.set_timer(timer, delay_us, delay_us);
                }
                None => out.cancel_timer(timer),
            }
        }
    }
}
