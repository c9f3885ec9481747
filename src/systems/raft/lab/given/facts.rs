//! A run from given logs at the cursor: its logs, its faults and how far its election is.

use super::forecast::Vote;
use super::logs::GivenLogs;
use crate::core::{Server, Term};
use crate::{Raft, members};
use netsplit_base::NodeId;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_node::Class;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;
use netsplit_toolkit::ViewInput;

/// The size of the largest cluster whose question is answered.
pub(super) const SERVERS_MAX: usize = 11;
/// Once a log has grown by more entries than this, the run has left its starting point behind.
const GROWTH_MAX: usize = 8;

pub(super) struct Facts<'a> {
    pub(super) input: &'a ViewInput<'a>,
    pub(super) world: &'a World<Raft>,
    pub(super) given: &'a GivenLogs,
    pub(super) servers: Vec<&'a Server>,
    /// The terms of each server's entries now.
    pub(super) logs: Vec<Vec<Term>>,
}

impl ViewFrame for Facts<'_> {
    const WORDS: &'static str = "raft.given.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

impl<'a> Facts<'a> {
    pub(super) fn of(input: &'a ViewInput<'a>) -> Option<Facts<'a>> {
        let world = CheckedWorld::<Raft>::of(input.run)?.world();
        let given = world.deployment().given.as_deref()?;
        let servers: Vec<&Server> = members::servers(world).collect();
        if servers.len() > SERVERS_MAX {
            return None;
        }
        let index_max = (longest(&given.0) + GROWTH_MAX) as u64;
        let mut logs = given.0.clone();
        for server in servers.iter().filter(|server| world.has_started(server.id())) {
            let log = server.log();
            if log.last_index() > index_max || log.snapshot().is_some() || server.membership_index() > 0 {
                return None;
            }
            logs[server.id().index()] = log.iter_from(1).map(|entry| entry.term).collect();
        }
        Some(Facts { input, world, given, servers, logs })
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.servers.len() as u16).map(NodeId)
    }

    pub(super) fn log(&self, node: NodeId) -> &[Term] {
        &self.logs[node.index()]
    }

    pub(super) fn term(&self, node: NodeId) -> Term {
        if self.world.has_started(node) { self.servers[node.index()].term() } else { self.given.term() }
    }

    pub(super) fn majority(&self) -> usize {
        self.servers.len() / 2 + 1
    }

    /// The server whose row or entry is selected, or else the first one.
    pub(super) fn selected(&self) -> NodeId {
        let parts: Vec<&str> = self.input.options.selected.as_deref().unwrap_or("").split([':', ',']).collect();
        let ["node" | "entry" | "deleted", number, ..] = parts[..] else { return NodeId(0) };
        self.nodes().find(|node| number.parse() == Ok(node.0)).unwrap_or(NodeId(0))
    }

    /// Whether the logs decide who can win: nobody has won yet, and all servers vote by Raft's rules.
    pub(super) fn is_open(&self) -> bool {
        let term = self.given.term();
        let has_led = self.servers.iter().any(|server| server.is_leader() || server.log().last_term() > term);
        !has_led && self.follows_rules()
    }

    pub(super) fn follows_rules(&self) -> bool {
        let is_honest_voter = |node| members::is_voter(self.world, node) && !self.world.is_traitor(node);
        self.world.plan().mutants.is_empty() && self.nodes().all(is_honest_voter)
    }

    /// Whether a server is writing, or a message between servers is on its way.
    pub(super) fn is_busy(&self) -> bool {
        let runs = |node: NodeId| node.index() < self.servers.len() && self.absence(node).is_none();
        let messages = self.input.run.brief_messages();
        let mut moving = messages.iter().filter(|message| message.due_us.is_some() && message.from.index() < self.servers.len());
        moving.any(|message| runs(message.to))
            || self.servers.iter().any(|server| runs(server.id()) && server.pending_writes() > 0)
    }

    /// The reason why a server takes no part now.
    pub(super) fn absence(&self, node: NodeId) -> Option<Vote> {
        match self.world.process(node) {
            _ if !self.world.has_started(node) => None,
            Process::Running => None,
            Process::Paused => Some(Vote::Paused),
            Process::Crashed | Process::Halted => Some(Vote::Down),
        }
    }

    /// The reply that a candidate gets in a term without a rival.
    pub(super) fn vote(&self, voter: NodeId, candidate: NodeId) -> Vote {
        if let Some(absence) = self.absence(voter) {
            absence
        } else if voter == candidate {
            Vote::Itself
        } else if !self.reaches(candidate, voter) {
            Vote::Unreachable
        } else {
            Vote::by_logs(self.log(voter), self.log(candidate))
        }
    }

    /// Whether two servers run and can talk in both directions.
    pub(super) fn reaches(&self, a: NodeId, b: NodeId) -> bool {
        self.absence(a).is_none() && self.absence(b).is_none() && !self.is_blocked((a, b)) && !self.is_blocked((b, a))
    }

    fn is_blocked(&self, link: (NodeId, NodeId)) -> bool {
        let links = &self.world.kernel().links;
        let loses_all =
            [Class::Request, Class::Reply].into_iter().all(|class| links.channel_now(link, class).loss_ppm >= 1_000_000);
        loses_all || links.is_cut(link) || links.is_held(link) || links.clogged_until(link, self.input.run.now_us()).is_some()
    }

    pub(super) fn possible_votes(&self, candidate: NodeId) -> usize {
        self.nodes().filter(|voter| self.vote(*voter, candidate).is_granted()).count()
    }

    /// `entry 3`, `entries 3 and 4` or `entries 3 to 5`.
    pub(super) fn entries(&self, first: usize, last: usize) -> String {
        let key = match last - first {
            0 => "entries.one",
            1 => "entries.two",
            _ => "entries.many",
        };
        self.say(key, &[("first", &first.to_string()), ("last", &last.to_string())])
    }

    /// `4 of 5`.
    pub(super) fn share(&self, votes: usize) -> String {
        self.say("share", &[("n", &votes.to_string()), ("all", &self.servers.len().to_string())])
    }
}

pub(super) fn longest(logs: &[Vec<Term>]) -> usize {
    logs.iter().map(Vec::len).max().unwrap_or(0)
}
