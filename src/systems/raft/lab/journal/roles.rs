//! Each server's latest roles and terms, for the Lanes and Members views. No verdict depends on them.

use crate::core::{MAX_CHANGING_SERVERS, Role, Server, Term};
use netsplit_base::{Chunked, NodeId};
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use std::sync::Arc;

/// The number of a server's latest periods that are kept.
const PERIODS_MAX: usize = 256;

/// A server's role by its own state, or the reason why it has none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Activity {
    Crashed,
    Paused,
    Halted,
    Spare,
    Learner,
    Removed,
    Follower,
    /// A follower that knows no leader, and has voted for this other server.
    Voted(NodeId),
    PreCandidate,
    Candidate,
    Leader,
}

/// A time in which a server's activity and term stay the same. It lasts until the next one begins.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Period {
    pub(crate) from_us: u64,
    pub(crate) activity: Activity,
    pub(crate) term: Term,
    /// A bit for each server whose vote a candidate has received.
    pub(crate) votes: u32,
    /// The number of voters in the server's configuration.
    pub(crate) voters: u8,
}

/// One server's periods, oldest first.
pub(crate) type Periods = Chunked<Period, 8>;

/// The periods by server. A larger cluster than [`MAX_CHANGING_SERVERS`] has none.
#[derive(Clone, Debug)]
pub(crate) struct Roles(pub(crate) Arc<Vec<Periods>>);

impl Roles {
    pub(crate) fn new(servers: u16) -> Roles {
        let recorded = if servers <= MAX_CHANGING_SERVERS { servers } else { 0 };
        Roles(Arc::new(vec![Periods::new(); recorded.into()]))
    }

    /// Follows an event at a server. Checkpoints share the periods, so only news may copy them.
    pub(crate) fn follow(&mut self, event: &Event, server: &Server, process: Process) {
        let index = server.id().index();
        let Some(periods) = self.0.get(index) else { return };
        let activity = activity(server, process);
        let votes = if activity == Activity::Candidate { server.votes().first_word() } else { 0 };
        let last = periods.last().copied().filter(|last| last.term == server.term());
        match last {
            Some(last) if last.activity == activity && last.votes == votes => return,
            Some(last) if last.activity == activity => return self.add_votes(index, votes),
            Some(last) if last.activity == Activity::Candidate && activity == Activity::Leader => {
                // A leader has already forgotten the vote that elected it.
                let voter = if event.kind == EventKind::Delivered { event.peer } else { server.id() };
                self.add_votes(index, 1_u32.checked_shl(voter.0.into()).unwrap_or(0));
            }
            _ => {}
        }
        let voters = server.membership().all_voters().len() as u8;
        let periods = &mut Arc::make_mut(&mut self.0)[index];
        periods.push(Period { from_us: event.at_us, activity, term: server.term(), votes, voters });
        periods.remove_front(periods.len().saturating_sub(PERIODS_MAX));
    }

    fn add_votes(&mut self, index: usize, votes: u32) {
        let periods = &mut Arc::make_mut(&mut self.0)[index];
        if let Some(last) = periods.get_mut(periods.len() - 1) {
            last.votes |= votes;
        }
    }
}

fn activity(server: &Server, process: Process) -> Activity {
    match process {
        Process::Running => {}
        Process::Paused => return Activity::Paused,
        Process::Halted => return Activity::Halted,
        Process::Crashed => return Activity::Crashed,
    }
    match server.role() {
        Role::Leader(_) => Activity::Leader,
        Role::Candidate { .. } => Activity::Candidate,
        Role::PreCandidate { .. } => Activity::PreCandidate,
        Role::Follower { leader } if server.membership().is_voter(server.id()) => match server.voted_for() {
            Some(candidate) if leader.is_none() && candidate != server.id() => Activity::Voted(candidate),
            _ => Activity::Follower,
        },
        Role::Follower { .. } if server.membership().is_member(server.id()) => Activity::Learner,
        Role::Follower { .. } if server.was_member() => Activity::Removed,
        // The entry that makes it a learner comes at the end of the log that it is copying.
        Role::Follower { leader: Some(_) } => Activity::Learner,
        Role::Follower { leader: None } => Activity::Spare,
    }
}
