//! What a client does with a lock that it holds: extend it, work and write under it, release it.

use super::super::decisions;
use super::super::message::{LockResponse, Message, Request};
use super::super::notes;
use super::super::role::Role;
use super::super::session::{Alarm, Job, Phase, Round, Session, SessionEvent, held_by};
use super::super::writes::{Open, Write};
use super::Client;
use netsplit_base::{LocalTime, NodeId, Note, OpId};
use netsplit_node::{Effects, Outcome};

impl Client {
    pub(super) fn extend(&mut self, op: OpId, request: Request, now: LocalTime, out: &mut Effects<Role>) {
        let Some(at) = held_by(&self.sessions, request) else { return self.ask_without_lock(op, request, now, out) };
        let (config, session) = (&self.config, &mut self.sessions[at]);
        let valid_for_us = session.valid_for_us(now.monotonic_us);
        let is_busy = session.extending.is_some();
        let may_extend = config.rules.may_extend(valid_for_us, session.extensions, config.extensions);
        if !is_busy && valid_for_us > 0 {
            out.decision(&decisions::COUNTS_RENEWALS, [session.extensions.into(), config.extensions.into(), may_extend.into()]);
        }
        if is_busy || !may_extend {
            let args = [session.key.into(), session.extensions.into(), (valid_for_us == 0).into(), is_busy.into()];
            out.note(Note::new(&notes::MAY_NOT_EXTEND, args));
            return out.reply(op, Outcome::Fail);
        }
        let mut round = Round::new(now.monotonic_us, now.monotonic_us);
        round.asked = config.nodes();
        let wait_us = config.rules.wait_us(config.node_timeout_us);
        round.until_us = wait_us.map(|wait_us| now.monotonic_us.saturating_add(wait_us));
        session.extending = Some((round, op));
        session.rounds += 1;
        let message = Message::Extend {
            key: session.key,
            token: session.token,
            ttl_us: config.ttl_us,
            until_wall_us: now.wall_us.saturating_add_unsigned(config.ttl_us),
            nth: session.rounds,
        };
        self.observations.push(SessionEvent::Extends(session.token));
        out.note(Note::new(&notes::ASKS_TO_EXTEND, [u64::from(session.key)]));
        self.nodes().for_each(|node| out.send(node, message.clone()));
    }

    pub(super) fn count_extension(&mut self, at: usize, from: NodeId, ok: bool, now: LocalTime, out: &mut Effects<Role>) {
        let (nodes, quorum) = (u32::from(self.config.nodes()), self.config.rules.quorum(self.config.nodes()));
        let session = &mut self.sessions[at];
        let valid_for_us = session.valid_for_us(now.monotonic_us);
        let Some((round, _)) = &mut session.extending else { return };
        if !round.hear(from, ok) {
            return;
        }
        let (yes, no) = (round.yes.len() as u32, round.no.len() as u32);
        let counts = self.config.rules.extension_counts(yes, quorum, valid_for_us);
        out.decision(&decisions::COUNTS_RENEWED_KEYS, [yes.into(), nodes.into(), valid_for_us, counts.into()]);
        if counts {
            self.extended(at, now, out);
        } else if yes >= quorum || no + quorum > nodes {
            self.not_extended(at, 0, now, out);
        }
    }

    fn extended(&mut self, at: usize, now: LocalTime, out: &mut Effects<Role>) {
        let (config, session) = (&self.config, &mut self.sessions[at]);
        let Some((round, op)) = session.extending.take() else { return };
        let elapsed_us = now.monotonic_us.saturating_sub(round.since_us);
        let drift_us = config.drift();
        let validity_us = config.rules.validity_us(config.ttl_us, elapsed_us, drift_us);
        out.decision(&decisions::COMPUTES_VALIDITY, [validity_us, config.ttl_us, elapsed_us, drift_us]);
        let before_us = session.valid_until_us;
        let valid_until_us = now.monotonic_us.saturating_add(validity_us);
        session.valid_until_us = valid_until_us.max(before_us);
        session.extensions += 1;
        let (key, token, nth) = (session.key, session.token, session.extensions);
        match self.alarms.iter_mut().find(|alarm| alarm.token == token) {
            Some(alarm) => alarm.at_us = config.rules.alarm_after_extension(alarm.at_us, session.valid_until_us),
            None => self.alarms.push(Alarm { at_us: session.valid_until_us, key, token }),
        }
        let (valid_until_us, votes) = (session.valid_until_us, Some(round.yes.len()));
        self.observations.push(SessionEvent::Extended { token, nth, since_us: round.since_us, before_us, valid_until_us, votes });
        out.note(Note::new(&notes::EXTENDED, [u64::from(key), validity_us, u64::from(nth)]));
        out.reply(op, Outcome::Ok(LockResponse::Extended(validity_us)));
    }

    /// Handles a failed renewal: the original expiry time still applies. `silent` nodes have missed the timeout.
    pub(super) fn not_extended(&mut self, at: usize, silent: u64, now: LocalTime, out: &mut Effects<Role>) {
        let session = &mut self.sessions[at];
        let Some((round, op)) = session.extending.take() else { return };
        let (key, left_us) = (u64::from(session.key), session.valid_for_us(now.monotonic_us));
        out.note(Note::new(&notes::NOT_EXTENDED, [key, round.yes.len() as u64, u64::from(self.config.nodes()), left_us, silent]));
        out.reply(op, Outcome::Fail);
        if left_us == 0 {
            self.expire(at, out);
        }
    }

    /// Handles the expiry timers that are due.
    pub(super) fn ring(&mut self, now: LocalTime, out: &mut Effects<Role>) {
        self.armed[0] = None;
        let due = |alarm: &Alarm| alarm.at_us <= now.monotonic_us;
        let (rung, left): (Vec<Alarm>, Vec<Alarm>) = self.alarms.iter().copied().partition(due);
        self.alarms = left;
        for alarm in rung {
            let own = self.find(alarm.token, |phase| *phase == Phase::Held);
            let under_that_name = |s: &Session| s.key == alarm.key && s.phase == Phase::Held;
            let Some(at) = own.or_else(|| self.sessions.iter().position(under_that_name)) else { continue };
            let session = &self.sessions[at];
            let (key, token) = (session.key, session.token);
            let (over, extending) = (!session.believes(now.monotonic_us), session.extending.is_some());
            out.decision(&decisions::ENDS_LOCK, [session.valid_for_us(now.monotonic_us)]);
            out.note(Note::new(&notes::IS_OVER, [u64::from(key)]));
            self.delete_everywhere(key, token, out);
            // If the timer was stale or belonged to another lock, the owner still relies on its lock.
            if over && !extending {
                self.expire(at, out);
            }
        }
    }

    pub(super) fn finish_work(&mut self, now: LocalTime, out: &mut Effects<Role>) {
        self.armed[2] = None;
        self.observations.extend(self.expired.finish_work(&self.config, &mut self.writes, now, out));
        for at in (0..self.sessions.len()).rev() {
            if let Some((op, value)) = self.sessions[at].take_done(now.monotonic_us) {
                self.write(at, Write { op, value, then_release: true }, now, out);
            }
        }
    }

    pub(super) fn write(&mut self, at: usize, write: Write, now: LocalTime, out: &mut Effects<Role>) {
        self.observations.extend(self.writes.send(&self.config, &self.sessions[at], write, now, out));
    }

    pub(super) fn written(&mut self, seq: u32, ok: bool, out: &mut Effects<Role>) {
        let Some(write) = self.writes.take(seq) else { return };
        out.reply(write.op, if ok { Outcome::Ok(LockResponse::Written) } else { Outcome::Fail });
        self.release_after(write, out);
    }

    pub(super) fn release_after(&mut self, write: Open, out: &mut Effects<Role>) {
        if !write.then_release {
            return;
        }
        self.expired.forget(write.token);
        if let Some(at) = self.find(write.token, |phase| *phase == Phase::Held) {
            let (key, owner) = (self.sessions[at].key, self.sessions[at].owner);
            self.observations.push(SessionEvent::Released(owner, owner));
            out.note(Note::new(&notes::RELEASES, [u64::from(key)]));
            self.delete_everywhere(key, write.token, out);
            self.end(at, out);
        }
    }

    pub(super) fn release(&mut self, op: OpId, request: Request, now: LocalTime, out: &mut Effects<Role>) {
        let rules = self.config.rules;
        let may = |s: &Session| s.key == request.key && s.phase == Phase::Held && rules.may_release(request.owner, s.owner);
        let Some(at) = held_by(&self.sessions, request).or_else(|| self.sessions.iter().position(may)) else {
            return self.ask_without_lock(op, request, now, out);
        };
        let session = &mut self.sessions[at];
        let (key, token, owner) = (session.key, session.token, session.owner);
        self.observations.push(SessionEvent::Released(request.owner, owner));
        out.note(Note::new(&notes::RELEASES, [u64::from(key)]));
        if owner == request.owner {
            let mut round = Round::new(now.monotonic_us, now.monotonic_us);
            round.asked = self.config.nodes();
            round.until_us = Some(now.monotonic_us.saturating_add(self.config.node_timeout_us));
            session.phase = Phase::Releasing(round);
            let open = session.job.replace(Job { op, work: None }).map(|job| job.op);
            let open = open.into_iter().chain(session.extending.take().map(|(_, op)| op));
            open.for_each(|op| out.reply(op, Outcome::Fail));
            session.work_until_us = None;
            self.alarms = rules.alarms_left(&self.alarms, token);
        } else {
            out.decision(&decisions::RELEASES_FOR_ANOTHER, [request.owner, owner]);
            // The real owner is not notified.
            out.reply(op, Outcome::Ok(LockResponse::Released));
        }
        self.delete_everywhere(key, token, out);
    }

    pub(super) fn released(&mut self, at: usize, out: &mut Effects<Role>) {
        let session = self.sessions.remove(at);
        if let Some(job) = session.job {
            out.reply(job.op, Outcome::Ok(LockResponse::Released));
        }
    }
}
