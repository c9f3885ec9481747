//! The locks that have expired at a client before their owners released them.
//!
//! An owner that checks its lock stops working, and is refused from then on. One that never checks does not notice the expiry: its
//! job goes on, and it writes with the old fencing token.

use super::config::Config;
use super::message::{Ask, Request, Token};
use super::notes;
use super::role::Role;
use super::session::{Session, SessionEvent, refuse};
use super::writes::{Write, Writes};
use netsplit_base::{LocalTime, Note, OpId, encode_fields};
use netsplit_node::{Effects, Outcome};

/// Beyond this many locks, the oldest one without a job is forgotten.
const REMEMBERED_MAX: usize = 100;

/// Expired locks, oldest first.
#[derive(Clone, Debug, Default)]
pub(super) struct Expired(Vec<Session>);

encode_fields!(Expired(sessions));

/// Whether holders write although no time is left of their locks.
pub(super) fn writes_late(config: &Config) -> bool {
    config.rules.may_write(0)
}

impl Expired {
    pub(super) fn sessions(&self) -> &[Session] {
        &self.0
    }

    /// Takes over a lock that has just expired.
    pub(super) fn add(&mut self, config: &Config, mut session: Session, out: &mut Effects<Role>) {
        if let Some(job) = session.job {
            if writes_late(config) && !session.is_shared() {
                out.note(Note::new(&notes::WORKS_ON, [session.key.into()]));
            } else {
                out.note(Note::new(&notes::CANCELS_JOB, [session.key.into()]));
                out.reply(job.op, Outcome::Fail);
                session.job = None;
                session.work_until_us = None;
            }
        }
        if self.0.len() >= REMEMBERED_MAX
            && let Some(oldest) = self.0.iter().position(|session| session.job.is_none())
        {
            self.0.remove(oldest);
        }
        self.0.push(session);
    }

    /// Handles a write, renewal or release by an owner that holds no valid lock.
    pub(super) fn ask(
        &mut self,
        config: &Config,
        writes: &mut Writes,
        op: OpId,
        request: Request,
        now: LocalTime,
        out: &mut Effects<Role>,
    ) -> Option<SessionEvent> {
        let Some(at) = self.0.iter().rposition(|session| session.is_for(request)) else {
            refuse(op, request.key, out);
            return None;
        };
        if let Ask::Write(value) = request.ask
            && writes_late(config)
            && !self.0[at].is_shared()
        {
            return writes.send(config, &self.0[at], Write { op, value, then_release: false }, now, out);
        }
        out.note(Note::new(&notes::HOLDS_NOTHING, [request.key.into(), 1]));
        out.reply(op, Outcome::Fail);
        if request.ask == Ask::Release
            && let Some(job) = self.0.remove(at).job
        {
            out.reply(job.op, Outcome::Fail);
        }
        None
    }

    /// Sends the writes of the jobs that are done.
    pub(super) fn finish_work(
        &mut self,
        config: &Config,
        writes: &mut Writes,
        now: LocalTime,
        out: &mut Effects<Role>,
    ) -> Vec<SessionEvent> {
        let mut observations = Vec::new();
        for session in &mut self.0 {
            if let Some((op, value)) = session.take_done(now.monotonic_us) {
                observations.extend(writes.send(config, session, Write { op, value, then_release: true }, now, out));
            }
        }
        observations
    }

    /// Forgets a lock whose job has ended.
    pub(super) fn forget(&mut self, token: Token) {
        self.0.retain(|session| session.token != token || session.job.is_some());
    }

    /// An owner that asks for a lock again no longer relies on the old one.
    pub(super) fn supersede(&mut self, request: Request) {
        self.0.retain(|session| !session.is_for(request) || session.job.is_some());
    }
}
