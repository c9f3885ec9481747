//! How a client comes to hold a lock: it asks all nodes at once, counts the votes, and tries again.

use super::super::decisions;
use super::super::message::{Message, Request, Token};
use super::super::notes;
use super::super::role::Role;
use super::super::session::{Alarm, Job, Phase, Round, Session, SessionEvent};
use super::{Client, SESSIONS_MAX};
use netsplit_base::{LocalTime, NodeId, Note, OpId};
use netsplit_node::{Effects, Outcome};

impl Client {
    pub(super) fn acquire(
        &mut self,
        op: OpId,
        request: Request,
        work: Option<(u64, u64)>,
        now: LocalTime,
        out: &mut Effects<Role>,
    ) {
        if self.sessions.len() >= SESSIONS_MAX {
            out.note(Note::new(&notes::HAS_TOO_MANY, [request.key.into(), SESSIONS_MAX as u64]));
            return out.reply(op, Outcome::Fail);
        }
        self.expired.supersede(request);
        let token = Token { client: self.id, op: op.n, attempt: 0 };
        let new = Session::new(request, token, Phase::Backoff, Job { op, work });
        self.sessions.push(Session { attempts: self.config.attempts, ..new });
        self.attempt(self.sessions.len() - 1, now, out);
    }

    fn attempt(&mut self, at: usize, now: LocalTime, out: &mut Effects<Role>) {
        let session = &mut self.sessions[at];
        let attempt = self.config.attempts.saturating_sub(session.attempts) + 1;
        let unique = Token { client: self.id, op: session.token.op, attempt };
        session.token = self.config.rules.token(unique, now.wall_us);
        session.fence = 0;
        session.retry_at_us = None;
        session.phase = Phase::Asking(Round::new(now.monotonic_us, now.monotonic_us));
        self.begun = self.begun.wrapping_add(1);
        out.note(Note::new(&notes::ASKS, [u64::from(session.key), u64::from(session.attempts)]));
        self.ask_nodes(at, self.config.rules.asked_at_once(self.config.nodes()), now, out);
        let session = &self.sessions[at];
        if let Phase::Asking(round) = &session.phase {
            out.decision(&decisions::ASKS_NODES, [round.asked.into(), self.config.nodes().into()]);
            self.observations.push(SessionEvent::Began(session.token, round.asked));
        }
    }

    /// Sends the lock request to further nodes.
    fn ask_nodes(&mut self, at: usize, count: u16, now: LocalTime, out: &mut Effects<Role>) {
        let (config, session, nth) = (&self.config, &mut self.sessions[at], self.begun);
        let Phase::Asking(round) = &mut session.phase else { return };
        let until = round.asked.saturating_add(count).min(config.nodes());
        let until_wall_us = now.wall_us.saturating_add_unsigned(config.ttl_us);
        for node in round.asked..until {
            let message = Message::Set { key: session.key, token: session.token, ttl_us: config.ttl_us, until_wall_us, nth };
            out.send(NodeId(node), message);
        }
        round.asked = until;
        round.until_us = config.rules.wait_us(config.node_timeout_us).map(|wait_us| now.monotonic_us.saturating_add(wait_us));
    }

    /// Counts the votes after a reply or a timeout.
    pub(super) fn count(&mut self, at: usize, from: NodeId, ok: bool, now: LocalTime, out: &mut Effects<Role>) {
        let nodes = u32::from(self.config.nodes());
        let quorum = self.config.rules.quorum(self.config.nodes());
        let phase = &mut self.sessions[at].phase;
        let (Phase::Asking(round) | Phase::Raising(round) | Phase::Releasing(round)) = phase else { return };
        if !round.hear(from, ok) {
            return;
        }
        let (yes, no, asked) = (round.yes.len() as u32, round.no.len() as u32, u32::from(round.asked));
        if ok {
            let tally = [yes.into(), nodes.into(), (yes >= quorum).into()];
            match phase {
                Phase::Asking(_) => out.decision(&decisions::COUNTS_KEYS, tally),
                Phase::Raising(_) => out.decision(&decisions::COUNTS_SAVED_TOKENS, tally),
                _ => {}
            }
        }
        if yes >= quorum {
            self.has_majority(at, now, out);
        } else if no + quorum > nodes {
            self.has_no_majority(at, now, out);
        } else if yes + no == asked {
            self.ask_nodes(at, 1, now, out);
        }
    }

    fn has_majority(&mut self, at: usize, now: LocalTime, out: &mut Effects<Role>) {
        let (since_us, votes) = match &self.sessions[at].phase {
            Phase::Asking(round) | Phase::Raising(round) => (round.since_us, round.yes.len()),
            Phase::Releasing(_) => return self.released(at, out),
            _ => return,
        };
        let elapsed_us = now.monotonic_us.saturating_sub(since_us);
        let drift_us = self.config.drift();
        let validity_us = self.config.rules.validity_us(self.config.ttl_us, elapsed_us, drift_us);
        out.decision(&decisions::COMPUTES_VALIDITY, [validity_us, self.config.ttl_us, elapsed_us, drift_us]);
        if validity_us == 0 {
            out.note(Note::new(&notes::TOO_LATE, [u64::from(self.sessions[at].key), elapsed_us, self.config.ttl_us]));
            return self.has_no_majority(at, now, out);
        }
        if self.config.fencing && matches!(self.sessions[at].phase, Phase::Asking(_)) {
            return self.raise(at, since_us, now, out);
        }
        self.grant(at, (since_us, votes), validity_us, now, out);
    }

    /// Asks the nodes to store a fencing token one above the highest that the majority reported.
    fn raise(&mut self, at: usize, since_us: u64, now: LocalTime, out: &mut Effects<Role>) {
        let session = &mut self.sessions[at];
        let highest = session.fence;
        session.fence = highest.saturating_add(1);
        out.decision(&decisions::PICKS_TOKEN, [session.fence, highest]);
        let mut round = Round::new(since_us, now.monotonic_us);
        round.asked = self.config.nodes();
        let wait_us = self.config.rules.wait_us(self.config.node_timeout_us);
        round.until_us = wait_us.map(|wait_us| now.monotonic_us.saturating_add(wait_us));
        let message = Message::Raise { key: session.key, token: session.token, fence: session.fence };
        out.note(Note::new(&notes::HAS_MAJORITY, [u64::from(session.key), session.fence]));
        self.observations.push(SessionEvent::Began(session.token, round.asked));
        session.phase = Phase::Raising(round);
        self.nodes().for_each(|node| out.send(node, message.clone()));
    }

    fn grant(&mut self, at: usize, since: (u64, usize), validity_us: u64, now: LocalTime, out: &mut Effects<Role>) {
        let session = &mut self.sessions[at];
        session.phase = Phase::Held;
        if !self.config.fencing {
            session.fence = 0;
        }
        session.valid_until_us = now.monotonic_us.saturating_add(validity_us);
        let (key, token, fence, valid_until_us) = (session.key, session.token, session.fence, session.valid_until_us);
        self.alarms.push(Alarm { at_us: valid_until_us, key, token });
        self.observations.push(SessionEvent::Granted {
            key,
            token,
            fence,
            since_us: since.0,
            valid_until_us,
            votes: Some(since.1),
        });
        out.note(Note::new(&notes::HOLDS, [u64::from(key), validity_us, fence]));
        session.begin(validity_us, now, out);
    }

    /// Cleans up after a failed attempt on every node, even those that never said yes.
    fn has_no_majority(&mut self, at: usize, now: LocalTime, out: &mut Effects<Role>) {
        let (key, token) = (self.sessions[at].key, self.sessions[at].token);
        let phase = &self.sessions[at].phase;
        let (Phase::Asking(round) | Phase::Raising(round)) = phase else { return };
        let has_timed_out = round.silent > 0;
        let was_refused = matches!(phase, Phase::Asking(_)) && !has_timed_out;
        let yes = round.yes.len();
        self.observations.push(SessionEvent::Failed(key, token, yes, was_refused));
        let nodes = self.config.nodes();
        // With a majority, the attempt fails only because it took too long.
        let is_outvoted = (yes as u32) < self.config.rules.quorum(nodes);
        let refused = if is_outvoted { round.refusals() } else { 0 };
        let silent = if is_outvoted && has_timed_out { round.unanswered() } else { 0 };
        out.note(Note::new(&notes::FAILS, [key.into(), yes as u64, nodes.into(), refused, silent]));
        let held = self.sessions.iter().find(|session| session.key == key && session.phase == Phase::Held);
        let released = self.config.rules.token_to_release(token, held.map(|session| session.token));
        out.decision(&decisions::CLEANS_UP, [(released == Some(token)).into()]);
        if let Some(token) = released {
            self.delete_everywhere(key, token, out);
        }
        let session = &mut self.sessions[at];
        session.attempts = session.attempts.saturating_sub(1);
        session.phase = Phase::Backoff;
        if session.attempts == 0 {
            out.note(Note::new(&notes::GIVES_UP, [u64::from(key)]));
            return self.end(at, out);
        }
        let delay_us = self.config.retry_delay_us(token);
        out.decision(&decisions::BACKS_OFF, [delay_us, self.config.retry_us_max]);
        session.retry_at_us = Some(now.monotonic_us.saturating_add(delay_us));
    }

    pub(super) fn retry(&mut self, now: LocalTime, out: &mut Effects<Role>) {
        self.armed[3] = None;
        for at in 0..self.sessions.len() {
            if self.sessions[at].retry_at_us.is_some_and(|at_us| at_us <= now.monotonic_us) {
                self.attempt(at, now, out);
            }
        }
    }
}
