//! A few calls with their attempts, messages, work and charges. All times are microseconds of the run.

use crate::core::message::{Balance, Key, Request};
use netsplit_base::NodeId;
use netsplit_base::ids::PlaceKind;
use netsplit_drawing::scene::Role;
use netsplit_node::Outcome;
use netsplit_toolkit::past::Flight;

/// Everything that happened since the first call shown.
#[derive(Debug, Default)]
pub(super) struct Episode {
    pub(super) from_us: u64,
    /// Whether the run has calls from before that time.
    pub(super) omits_calls: bool,
    /// Oldest first, like all other lists.
    pub(super) calls: Vec<Call>,
    pub(super) arrows: Vec<Arrow>,
    /// Stays in the last tier's queue.
    pub(super) waits: Vec<Job>,
    /// Work at the last tier.
    pub(super) jobs: Vec<Job>,
    pub(super) charges: Vec<Charge>,
    pub(super) remarks: Vec<Remark>,
    /// The number of replies that came after their attempt had ended.
    pub(super) late_replies: usize,
    /// The account that the picture follows and its balance, if a call changes one.
    pub(super) account: Option<(u32, u64)>,
    /// True if a broken rule omits request ids.
    pub(super) lacks_ids: bool,
    /// The time and the request id of the latest charge, if the server has that id at the cursor.
    pub(super) remembered: Option<(u64, Key)>,
}

/// A client's call.
#[derive(Debug)]
pub(super) struct Call {
    pub(super) client: NodeId,
    /// Its number at its client, from 1.
    pub(super) n: u64,
    pub(super) request: Request,
    pub(super) from_us: u64,
    pub(super) end: Option<(u64, Outcome<Balance>)>,
    pub(super) phases: Vec<Phase>,
}

/// A part of a call. It lasts until the next one begins or the call ends.
#[derive(Clone, Copy, Debug)]
pub(super) struct Phase {
    pub(super) from_us: u64,
    pub(super) kind: PhaseKind,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum PhaseKind {
    /// The client waits for the reply to the attempt with this number.
    Attempt(u64, AttemptEnd),
    /// A backoff of this length.
    Backoff(u64),
    /// The client waits for its rate limit.
    Held,
    /// The call shares the reply of the call with this number.
    Joined(u64),
}

/// How an attempt failed, if it did.
#[derive(Clone, Copy, Debug)]
pub(super) enum AttemptEnd {
    None,
    /// No reply came within this time.
    Timeout(u64),
    Rejected,
}

/// The client's attempt that caused something, through any number of tiers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Origin {
    /// An index into [`Episode::calls`].
    pub(super) call: usize,
    pub(super) attempt: u64,
}

/// A message.
#[derive(Clone, Copy, Debug)]
pub(super) struct Arrow {
    pub(super) flight: Flight,
    pub(super) origin: Origin,
    pub(super) content: Content,
    /// The id that an attempt carries. It is read only in a run without middle tiers.
    pub(super) request_id: Option<Key>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Content {
    Attempt,
    Hedge,
    Result(u64),
    /// The result that the server saved for an earlier attempt.
    SavedResult(u64),
    Rejection,
    Cancellation,
}

impl Content {
    pub(super) fn is_attempt(self) -> bool {
        matches!(self, Content::Attempt | Content::Hedge)
    }

    pub(super) fn is_reply(self) -> bool {
        !self.is_attempt() && self != Content::Cancellation
    }
}

/// A period that a request spends at the last tier.
#[derive(Clone, Copy, Debug)]
pub(super) struct Job {
    pub(super) origin: Origin,
    pub(super) from_us: u64,
    pub(super) to_us: Option<u64>,
    pub(super) result: JobResult,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum JobResult {
    /// Unfinished, or finished without an effect.
    None,
    Charged(u64),
    Read,
    Failed,
}

/// One change of a balance.
#[derive(Clone, Copy, Debug)]
pub(super) struct Charge {
    /// `None` if the call began before the episode.
    pub(super) origin: Option<Origin>,
    pub(super) account: u32,
    pub(super) at_us: u64,
    pub(super) before: u64,
    pub(super) after: u64,
    /// How often its call has been charged, including this time.
    pub(super) times: usize,
    /// The restart after which the server no longer had it.
    pub(super) lost_us: Option<u64>,
}

/// A decision of a node that no message shows.
#[derive(Clone, Copy, Debug)]
pub(super) struct Remark {
    pub(super) node: NodeId,
    pub(super) at_us: u64,
    /// The key of its text.
    pub(super) key: &'static str,
}

impl Episode {
    /// The number of attempts sent to a tier, for one call or for all. A copy made by the network is no attempt.
    pub(super) fn attempts(&self, tier: NodeId, call: Option<usize>) -> usize {
        let counts = |arrow: &&Arrow| {
            let is_wanted = call.is_none_or(|call| call == arrow.origin.call);
            arrow.content.is_attempt() && arrow.flight.to == tier && is_wanted && !arrow.is_copy()
        };
        self.arrows.iter().filter(counts).count()
    }

    /// The call that causes the most attempts in a chain of tiers; among equals the latest one.
    pub(super) fn busiest_call(&self, tiers: u16) -> Option<usize> {
        let attempts = |call: &usize| (0..tiers).map(|tier| self.attempts(NodeId(tier), Some(*call))).sum::<usize>();
        (0..self.calls.len()).max_by_key(attempts)
    }

    /// The charges that make up the followed account's balance or once did.
    pub(super) fn account_charges(&self) -> impl Iterator<Item = &Charge> {
        self.charges.iter().filter(|charge| self.account.is_some_and(|(account, _)| account == charge.account))
    }

    /// The charges in that balance that repeat an earlier charge of the same call.
    pub(super) fn repeated_charges(&self) -> impl Iterator<Item = &Charge> {
        self.account_charges().filter(|charge| charge.times > 1 && charge.lost_us.is_none())
    }
}

impl Call {
    pub(super) fn has_timeout(&self) -> bool {
        self.phases.iter().any(|phase| matches!(phase.kind, PhaseKind::Attempt(_, AttemptEnd::Timeout(_))))
    }

    /// Whether it has ended without success, or is still open after a timeout.
    pub(super) fn is_harmed(&self) -> bool {
        match &self.end {
            Some((_, outcome)) => !matches!(outcome, Outcome::Ok(_)),
            None => self.has_timeout(),
        }
    }
}

impl Arrow {
    fn is_copy(&self) -> bool {
        self.flight.id.place().kind() == PlaceKind::Copy
    }
}

impl Origin {
    /// The attempt's hue.
    pub(super) fn hue(self) -> Role {
        Role::epoch(self.attempt)
    }
}
