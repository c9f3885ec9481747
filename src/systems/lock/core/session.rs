//! One lock at one client, from the first attempt to the end: Asking, Raising, Backoff, Held, Releasing; in the consensus variant
//! Queueing, Waiting, Held, Leaving.

use super::consensus::queueing::Queueing;
use super::message::{LockResponse, Request, Token};
use super::notes;
use super::role::Role;
use netsplit_base::encode::items;
use netsplit_base::{LocalTime, NodeId, Note, OpId, encode_fields};
use netsplit_node::{Effects, Outcome};
use netsplit_replicated::locks::command::Mode;

/// One round of requests to all nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    /// When the attempt began by the client's monotonic clock, microseconds: elapsed time counts from here.
    pub since_us: u64,
    /// When this round began, microseconds.
    pub began_us: u64,
    /// When the waiting ends, microseconds.
    pub until_us: Option<u64>,
    /// How many nodes were asked.
    pub asked: u16,
    /// Nodes that said yes, in the order of their answers.
    pub yes: Vec<NodeId>,
    /// Nodes that said no, or did not answer in time.
    pub no: Vec<NodeId>,
    /// How many of these did not answer.
    pub silent: u16,
}

encode_fields!(Round {
    since_us, began_us,
    until_us => (until_us.is_some(), until_us.unwrap_or(0)),
    asked, yes, no;
    skip silent
});

impl Round {
    /// A round that begins now.
    pub fn new(since_us: u64, began_us: u64) -> Round {
        Round { since_us, began_us, until_us: None, asked: 0, yes: Vec::new(), no: Vec::new(), silent: 0 }
    }

    /// How many nodes have replied with no.
    pub(super) fn refusals(&self) -> u64 {
        (self.no.len() as u64).saturating_sub(self.silent.into())
    }

    /// How many of the nodes that were asked have not replied.
    pub(super) fn unanswered(&self) -> u64 {
        u64::from(self.asked).saturating_sub(self.yes.len() as u64 + self.refusals())
    }

    /// Records a reply; false if that node has already replied.
    pub(super) fn hear(&mut self, from: NodeId, ok: bool) -> bool {
        let new = !self.yes.contains(&from) && !self.no.contains(&from);
        if new {
            if ok { &mut self.yes } else { &mut self.no }.push(from);
        }
        new
    }
}

/// The session's stage between request and release.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Phase {
    /// Storing its token at the nodes.
    Asking(Round),
    /// It has a majority, and raises the fencing token.
    Raising(Round),
    /// An attempt failed; the next one comes.
    Backoff,
    /// Held, as long as the client's clock says so.
    Held,
    /// It is being released.
    Releasing(Round),
    /// Consensus: an entry in the queue, or a look at it, is in flight.
    Queueing,
    /// Consensus: waiting behind another entry.
    Waiting,
    /// Consensus: its lease is being released.
    Leaving,
}

encode_fields!(enum Phase {
    0 => Asking(round),
    1 => Raising(round),
    2 => Backoff,
    3 => Held,
    4 => Releasing(round),
    5 => Queueing,
    6 => Waiting,
    7 => Leaving,
});

/// An operation that waits for a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Job {
    /// The id of the waiting operation.
    pub op: OpId,
    /// For a `use`: how long the work takes, microseconds, and what is written then.
    pub work: Option<(u64, u64)>,
}

/// One lock at one client.
#[derive(Clone, Debug)]
pub struct Session {
    /// The key that names the lock.
    pub key: u32,
    /// The owner's id, meaningful only within this client.
    pub owner: u64,
    /// Its token; a new one for each attempt.
    pub token: Token,
    /// The session's stage between request and release.
    pub phase: Phase,
    /// Attempts that are left, this one included.
    pub attempts: u32,
    /// The holder's fencing token; 0 without fencing.
    pub fence: u64,
    /// Expiry time on the client's monotonic clock, in microseconds.
    pub valid_until_us: u64,
    /// How often it was renewed.
    pub extensions: u32,
    /// The number of renewal requests sent, used to recognize stale replies.
    pub rounds: u32,
    /// A renewal that is in flight, and the operation that waits for it.
    pub extending: Option<(Round, OpId)>,
    /// In the backoff: when the next attempt begins, microseconds.
    pub retry_at_us: Option<u64>,
    /// When the work under it is done, microseconds.
    pub work_until_us: Option<u64>,
    /// The operation that waits for it.
    pub job: Option<Job>,
    /// Consensus: its place in the queue.
    pub place: Option<Queueing>,
}

// `place` needs no tag: Redlock has none, and its phases tell the two kinds of lock apart.
encode_fields!(Session {
    key, owner, token, phase, attempts, fence, valid_until_us, extensions, rounds,
    extending => extending.as_ref().map(|(round, _)| round),
    retry_at_us => retry_at_us.unwrap_or(0),
    work_until_us => work_until_us.unwrap_or(0),
    job => job.map(|job| items(job.work)),
    place => items(place),
});

/// What both kinds of clients do with it.
impl Session {
    /// A new session with one attempt and no queue entry.
    pub(super) fn new(request: Request, token: Token, phase: Phase, job: Job) -> Session {
        Session {
            key: request.key,
            owner: request.owner,
            token,
            phase,
            attempts: 1,
            fence: 0,
            valid_until_us: 0,
            extensions: 0,
            rounds: 0,
            extending: None,
            retry_at_us: None,
            work_until_us: None,
            job: Some(job),
            place: None,
        }
    }

    /// Whether it has a request's key and owner.
    pub(super) fn is_for(&self, request: Request) -> bool {
        self.key == request.key && self.owner == request.owner
    }

    /// Once the lock is held, replies to the waiting operation or starts its work.
    pub(super) fn begin(&mut self, for_us: u64, now: LocalTime, out: &mut Effects<Role>) {
        let Some(job) = self.job else { return };
        match job.work {
            Some((work_us, _)) => self.work_until_us = Some(now.monotonic_us.saturating_add(work_us)),
            None => {
                self.job = None;
                out.reply(job.op, Outcome::Ok(LockResponse::Acquired { fence: self.fence, for_us }));
            }
        }
    }

    /// The operation whose work under the lock is done by now, and what it writes.
    pub(super) fn take_done(&mut self, now_us: u64) -> Option<(OpId, u64)> {
        self.work_until_us.take_if(|until_us| *until_us <= now_us)?;
        let Job { op, work } = self.job.take()?;
        work.map(|(_, value)| (op, value))
    }
}

/// Finds the lock held by the requesting owner.
pub(super) fn held_by(sessions: &[Session], request: Request) -> Option<usize> {
    let held = |s: &Session| s.is_for(request) && s.phase == Phase::Held;
    sessions.iter().position(held)
}

/// Rejects a request from an owner that holds no lock.
pub(super) fn refuse(op: OpId, key: u32, out: &mut Effects<Role>) {
    out.note(Note::new(&notes::HOLDS_NOTHING, [u64::from(key), 0]));
    out.reply(op, Outcome::Fail);
}

impl Session {
    /// Whether others may hold the lock with it.
    pub fn is_shared(&self) -> bool {
        self.place.as_ref().is_some_and(|place| place.mode == Mode::Shared)
    }

    /// Whether its owner believes it holds it at this moment of the client's monotonic clock.
    pub fn believes(&self, now_us: u64) -> bool {
        self.phase == Phase::Held && now_us < self.valid_until_us
    }

    /// How long it is valid from then on, microseconds.
    pub fn valid_for_us(&self, now_us: u64) -> u64 {
        if self.phase == Phase::Held { self.valid_until_us.saturating_sub(now_us) } else { 0 }
    }
}

/// A timer that ends a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Alarm {
    /// When it runs out by the client's monotonic clock, microseconds.
    pub at_us: u64,
    /// The key that it is about.
    pub key: u32,
    /// The token that it was set for.
    pub token: Token,
}

encode_fields!(Alarm { at_us, key, token });

/// An observation from a client's last step, for the checkers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SessionEvent {
    /// A round of requests began: with which token, how many nodes were asked at once.
    Began(Token, u16),
    /// A round of requests began that is to extend the lock with this token.
    Extends(Token),
    /// An attempt failed: key, token, how many nodes had said yes, and whether all others that count said no, rather than nothing.
    Failed(u32, Token, usize, bool),
    /// A lock is held from now on.
    Granted {
        /// The key that names the lock.
        key: u32,
        /// The lock value, which identifies the acquiring attempt.
        token: Token,
        /// The holder's fencing token; 0 without fencing.
        fence: u64,
        /// When the attempt began, microseconds.
        since_us: u64,
        /// Expiry time on the client's monotonic clock, in microseconds.
        valid_until_us: u64,
        /// How many nodes stored the token; a log counts no votes, but grants in the order of its queue.
        votes: Option<usize>,
    },
    /// A lock is valid for longer.
    Extended {
        /// The lock value, which identifies the acquiring attempt.
        token: Token,
        /// The number of renewals, including this one.
        nth: u32,
        /// When the renewal began, microseconds.
        since_us: u64,
        /// The previous expiry time, in microseconds.
        before_us: u64,
        /// Expiry time on the client's monotonic clock, in microseconds.
        valid_until_us: u64,
        /// How many nodes renewed, if nodes were asked.
        votes: Option<usize>,
    },
    /// A lock was released: the requesting owner, then the real owner.
    Released(u64, u64),
    /// A holder wrote to the resource.
    Wrote(u32, Token),
}
