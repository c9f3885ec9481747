//! A middle tier forwards each call under its original request id, so the last tier recognizes it by any route. It acts as a
//! client of the next tier, waits no longer than its own caller, and passes cancellations on. It makes one attempt, without
//! hedging or a breaker, and leaves retries to the original caller (Amazon Builders' Library, *Timeouts, retries and backoff with
//! jitter*).
//!
//! Deadlines are forwarded as remaining time, minus the time spent here. Network delays are unknown, so downstream work may
//! outlive its call by that much.

use super::client::Client;
use super::config::Config;
use super::decisions;
use super::message::{Attempt, Balance, CallId, Message, Record, ReplyBody, Request};
use super::notes;
use super::role::Role;
use super::rules::{Refusal, Rules};
use super::turned_away::TurnedAway;
use netsplit_base::{LocalTime, NodeId, Note, OpId, WriteId, encode_fields};
use netsplit_node::{Effect, Effects, Input, Outcome, Slot};
use std::collections::BTreeMap;
use std::sync::Arc;

/// An incoming call that waits for an outgoing one.
#[derive(Clone, Copy, Debug)]
struct Above {
    /// The newest attempt that waits.
    attempt: Attempt,
    /// The attempt for which it was passed on.
    first: u32,
    /// The arrival time of the newest attempt, microseconds of the tier's monotonic clock.
    arrived_us: u64,
    /// The next tier's rejection, if any.
    refusal: Option<Refusal>,
    /// The server's Retry-After, microseconds; 0 for none.
    after_us: u64,
}

encode_fields!(Above {
    attempt => Message::Call(*attempt),
    first, arrived_us,
    refusal => refusal.map_or(0, |refusal| refusal as u8 + 1),
    after_us,
});

/// A middle tier.
#[derive(Clone, Debug)]
pub struct Relay {
    id: NodeId,
    client: Client,
    above: BTreeMap<u32, Above>,
    /// Outgoing calls, by incoming call and its first attempt.
    asked: BTreeMap<(CallId, u32), u32>,
    turned_away: TurnedAway,
    /// Forwarded attempts whose outcome is unknown.
    unresolved: TurnedAway,
    /// Whether it may have forwarded calls before its last start.
    has_restarted: bool,
    rules: Rules,
    margin_us: u64,
    timeout_us: u64,
    /// Number of the next outgoing call.
    next: u32,
    /// The write that must reach the disk before any call is forwarded.
    starts: Option<WriteId>,
    arrived: u64,
    /// Its client did something in its last step.
    has_asked: bool,
}

encode_fields!(Relay {
    client, above, turned_away, unresolved, has_restarted, next,
    starts => starts.is_some();
    skip id, asked, rules, margin_us, timeout_us, arrived, has_asked
});

impl Relay {
    /// The tier with this number, before its first start.
    pub fn new(id: NodeId, all: &Config) -> Relay {
        let plain = Config::default();
        let config = Config {
            hedge: plain.hedge,
            breaker: plain.breaker,
            collapses: plain.collapses,
            adaptive: plain.adaptive,
            asks: NodeId(id.0 + 1),
            attempts: all.rules.attempts_between(all.attempts),
            deadline_us: all.timeout_us,
            ..all.clone()
        };
        Relay {
            id,
            client: Client::new(id, Arc::new(config)),
            above: BTreeMap::new(),
            asked: BTreeMap::new(),
            turned_away: TurnedAway::default(),
            unresolved: TurnedAway::default(),
            has_restarted: false,
            rules: all.rules,
            margin_us: all.margin_us,
            timeout_us: all.timeout_us,
            next: 0,
            starts: None,
            arrived: 0,
            has_asked: false,
        }
    }

    /// The embedded client that calls the next tier.
    pub fn client(&self) -> &Client {
        &self.client
    }

    /// The embedded client, if it acted in the last step.
    pub fn asking(&self) -> Option<&Client> {
        self.has_asked.then_some(&self.client)
    }

    /// Attempts received since it started.
    pub fn arrived(&self) -> u64 {
        self.arrived
    }

    /// Number of incoming calls awaiting a reply.
    pub fn waiting(&self) -> usize {
        self.above.len()
    }

    /// Handles one input.
    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        self.has_asked = false;
        match input {
            Input::Started { disk } => self.start(now, &disk, out),
            Input::Message { from, message: Message::Call(attempt) } if attempt.id.client == from => {
                self.receive(now, attempt, out);
            }
            Input::Message { from, message: Message::Cancel { id } } if id.client == from => {
                self.cancel(now, id, out);
            }
            Input::Message {
                message: Message::Reply { id, says: says @ (ReplyBody::Refused(_) | ReplyBody::Later(_)), .. },
                ..
            } => {
                if let Some(above) = self.above.get_mut(&id.seq).filter(|_| id.client == self.id) {
                    (above.refusal, above.after_us) = match says {
                        ReplyBody::Refused(refusal) => (Some(refusal), 0),
                        ReplyBody::Later(after_us) => (Some(Refusal::Overloaded), after_us),
                        ReplyBody::Done { .. } | ReplyBody::Seen(_) => (None, 0),
                    };
                }
                self.ask(now, input, out);
            }
            Input::Persisted(write) => self.starts = self.starts.filter(|starts| write.0 < starts.0),
            Input::WriteFailed(_) => out.exit(Note::new(&notes::CANNOT_WRITE, [])),
            Input::Message { message: Message::Reply { .. }, .. } | Input::Timer(_) => self.ask(now, input, out),
            Input::Message { from, .. } => out.note(Note::new(&notes::IGNORES_FOREIGN, [u64::from(from.0)])),
            Input::Request { .. } => {}
        }
    }

    fn start(&mut self, now: LocalTime, disk: &[Slot<Record>], out: &mut Effects<Role>) {
        self.above.clear();
        self.asked.clear();
        self.turned_away = TurnedAway::default();
        self.unresolved = TurnedAway::default();
        self.has_restarted = now.monotonic_us > 0;
        self.arrived = 0;
        self.next = self.rules.first_call(disk.len(), now.monotonic_us);
        out.decision(&decisions::NUMBERS_CALLS, [u64::from(self.next) + 1]);
        self.ask(now, Input::Started { disk: Vec::new() }, out);
        // Only the broken rule reads it.
        self.starts = Some(out.persist(Record::Start));
    }

    fn receive(&mut self, now: LocalTime, attempt: Attempt, out: &mut Effects<Role>) {
        let CallId { client, seq } = attempt.id;
        let told = [client.0.into(), u64::from(seq) + 1, attempt.attempt.into()];
        self.arrived += 1;
        if let Some(above) = self.waiting_with(&attempt) {
            if attempt.attempt > above.attempt.attempt {
                (above.attempt, above.arrived_us) = (attempt, now.monotonic_us);
            }
            return out.note(Note::new(&notes::JOINS, told));
        }
        let stays_away = self.rules.stays_away(self.turned_away.has(&attempt));
        // A rejection says that the attempt has no effect, but a forwarded duplicate may have one.
        let is_unsure = self.unresolved.has(&attempt) || self.has_restarted && self.starts.is_some() && attempt.ask.has_effect();
        if is_unsure && !stays_away && !self.client.config().old.rejects_forwarded_copies {
            return out.note(Note::new(&notes::IGNORES_COPY, told));
        }
        if stays_away || self.starts.is_some() {
            out.note(Note::new(if stays_away { &notes::STAYS_AWAY } else { &notes::TURNS_AWAY }, told));
            return self.turn_away(&attempt, 0, out);
        }
        let op = OpId { client: self.id, n: self.next };
        self.next = self.next.wrapping_add(1);
        self.above
            .insert(op.n, Above { attempt, first: attempt.attempt, arrived_us: now.monotonic_us, refusal: None, after_us: 0 });
        self.asked.insert((attempt.id, attempt.attempt), op.n);
        out.note(Note::new(&notes::PASSES_ON, [told[0], told[1], told[2], u64::from(op.n) + 1]));
        let within_us = self.rules.waits_behind_us(attempt.left_us, self.margin_us, self.timeout_us);
        out.decision(&decisions::FORWARDS, [self.client.config().attempts.into()]);
        out.decision(&decisions::LIMITS_WAIT, [attempt.left_us, self.timeout_us, within_us]);
        let request = Request { within_us: Some(within_us), ..Request::new(attempt.ask, attempt.work_us) };
        self.ask(now, Input::Request { op, request }, out);
    }

    /// The pending entry of the same call that an attempt joins. Without side effects only network duplicates join, because a
    /// second attempt may be faster than the first.
    fn waiting_with(&mut self, attempt: &Attempt) -> Option<&mut Above> {
        let attempts = if attempt.ask.has_effect() { 0..=u32::MAX } else { attempt.attempt..=attempt.attempt };
        let (_, seq) = self.asked.range((attempt.id, *attempts.start())..=(attempt.id, *attempts.end())).next()?;
        self.above.get_mut(seq)
    }

    /// Remembers the rejection so that a network duplicate is not executed later.
    fn turn_away(&mut self, attempt: &Attempt, after_us: u64, out: &mut Effects<Role>) {
        self.turned_away.add(attempt);
        answer(attempt, ReplyBody::overloaded(after_us), out);
    }

    fn take(&mut self, seq: u32) -> Option<Above> {
        let above = self.above.remove(&seq)?;
        self.asked.remove(&(above.attempt.id, above.first));
        Some(above)
    }

    /// Cancels an incoming call and the outgoing calls made for it.
    fn cancel(&mut self, now: LocalTime, id: CallId, out: &mut Effects<Role>) {
        let below: Vec<u32> = self.asked.range((id, 0)..=(id, u32::MAX)).map(|(_, seq)| *seq).collect();
        if below.is_empty() {
            return;
        }
        out.note(Note::new(&notes::STOPS, [id.client.0.into(), u64::from(id.seq) + 1]));
        for seq in &below {
            self.take(*seq);
        }
        self.lead(now, |client, inner| client.abandon(&below, now, inner), out);
    }

    /// Lets the client handle an input.
    fn ask(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        self.lead(now, |client, inner| client.handle(now, input, inner), out);
    }

    /// Runs the embedded client and takes over its outputs.
    fn lead(&mut self, now: LocalTime, what: impl FnOnce(&mut Client, &mut Effects<Role>), out: &mut Effects<Role>) {
        let mut inner = out.inside::<Role>();
        self.has_asked = true;
        what(&mut self.client, &mut inner);
        for effect in inner.drain() {
            match effect {
                Effect::Send { to, message: Message::Call(attempt), .. } => {
                    out.send(to, Message::Call(self.passed_on(now, attempt)))
                }
                Effect::Send { to, message, after } => out.send_after(to, message, after),
                Effect::SetTimer { timer, delay_us_min, delay_us_max } => out.set_timer(timer, delay_us_min, delay_us_max),
                Effect::CancelTimer(timer) => out.cancel_timer(timer),
                Effect::Reply { op, outcome } => self.hear(op, outcome, out),
                Effect::Note(note) => out.note(note),
                Effect::Persist { .. } | Effect::Violation(_) | Effect::Exit(_) => {}
            }
        }
    }

    /// Gives an outgoing attempt the identity and deadline of the original call.
    fn passed_on(&self, now: LocalTime, attempt: Attempt) -> Attempt {
        let Some(Above { attempt: above, arrived_us, .. }) = self.above.get(&attempt.id.seq) else { return attempt };
        let spent_us = now.monotonic_us.saturating_sub(*arrived_us);
        Attempt {
            key: above.key,
            origin: above.origin,
            retries: above.retries.saturating_add(attempt.attempt.saturating_sub(1)),
            call_left_us: above.call_left_us.saturating_sub(spent_us),
            ..attempt
        }
    }

    fn hear(&mut self, op: OpId, outcome: Outcome<Balance>, out: &mut Effects<Role>) {
        let Some(Above { attempt, refusal, after_us, .. }) = self.take(op.n) else { return };
        let says = match (outcome, refusal) {
            (Outcome::Ok(Balance(value)), _) => ReplyBody::Done { value, again: false },
            (Outcome::Fail, Some(Refusal::Overloaded)) => return self.turn_away(&attempt, after_us, out),
            (_, Some(refusal)) if refusal != Refusal::Overloaded => ReplyBody::Refused(refusal),
            // Here a charge may have had an attempt that was not rejected, and a read got no reply.
            (Outcome::Fail | Outcome::Unknown, _) => ReplyBody::Refused(Refusal::Unreachable),
        };
        if says == ReplyBody::Refused(Refusal::Unreachable) {
            self.unresolved.add(&attempt);
        }
        answer(&attempt, says, out);
    }
}

fn answer(attempt: &Attempt, says: ReplyBody, out: &mut Effects<Role>) {
    out.send(attempt.id.client, Message::Reply { id: attempt.id, attempt: attempt.attempt, says });
}
