//! The latest election, from the servers' state and their notes.

use super::{Cluster, voters_of};
use crate::base::{Milestone, NodeId, NodesArg, Note, NoteKind};
use crate::systems::raft::core::{Role, Server, notes};
use crate::systems::raft::members;
use crate::systems::replicated::majorities::{Group, Stage};

/// The time for which refusals are searched, microseconds. A campaign rarely lasts longer.
const CAMPAIGN_US: u64 = 10_000_000;

impl Cluster<'_> {
    /// The campaign that is ahead, or else the running leader's election if that came after the term `since`. The second group
    /// elected another leader of that term, which only a violation allows.
    pub(super) fn elections(&self, since: u64, is_violated: bool) -> (Option<Group>, Option<Group>) {
        let leader = members::leader(self.world);
        // The search passes every later commit, so it is spared under a leader that has long been at work.
        let wanted = if is_violated { 2 } else { usize::from(leader.is_some_and(|leader| since < leader.term())) };
        let won = self.decisions(Milestone::Epoch).take(wanted);
        let mut won = won.map(|(leader, note)| self.group(Stage::Elected, leader, note.args[0], note));
        let (last, earlier) = (won.next(), won.next());
        // A pre-vote cannot unseat a leader.
        let campaign = self.campaign().filter(|campaign| leader.is_none_or(|leader| leader.term() < campaign.epoch));
        let campaign = campaign.map(|campaign| Group { refusers: self.refusers(campaign.leader), ..campaign });
        match (last, earlier) {
            (Some(last), Some(earlier)) if last.epoch == earlier.epoch && last.leader != earlier.leader => {
                (Some(last), Some(earlier))
            }
            _ if campaign.is_some() => (campaign, None),
            (last, _) => {
                let Some((last, leader)) = last.zip(leader).filter(|(last, leader)| last.leader == leader.id()) else {
                    return (None, None);
                };
                let has_committed = leader.log().term(leader.commit_index()) == Some(last.epoch);
                (Some(Group { stage: if has_committed { Stage::Elected } else { Stage::JustElected }, ..last }), None)
            }
        }
    }

    /// The elections or the commits, newest first. Both notes begin with a number, a set of servers, its size and the number of voters.
    pub(super) fn decisions(&self, milestone: Milestone) -> impl Iterator<Item = (NodeId, &Note)> {
        self.past.milestones().filter(move |(_, note)| note.kind.mark == Some(milestone))
    }

    pub(super) fn group(&self, stage: Stage, leader: NodeId, epoch: u64, decision: &Note) -> Group {
        let members = NodesArg::read(decision.args[1], self.servers.len() as u16).named;
        Group { stage, leader, epoch, members, voters: decision.args[3] as usize, refusers: Vec::new() }
    }

    /// The count of the candidate that is furthest ahead. Among pre-votes, one that was refused for its log comes first.
    fn campaign(&self) -> Option<Group> {
        let is_real = |server: &Server| matches!(server.role(), Role::Candidate { .. });
        let campaigns = |server: &&Server| is_real(server) || matches!(server.role(), Role::PreCandidate { .. });
        let running = self.servers.iter().rev().copied().filter(campaigns).filter(|server| self.is_up(server.id()));
        let is_refused = |server: &Server| !is_real(server) && self.lags(server) && !self.refusers(server.id()).is_empty();
        let candidate =
            running.max_by_key(|server| (server.term(), is_real(server), is_refused(server), server.votes().len()))?;
        Some(Group {
            stage: if is_real(candidate) { Stage::Election } else { Stage::PreVote },
            leader: candidate.id(),
            epoch: candidate.term(),
            members: candidate.votes().iter().collect(),
            voters: voters_of(candidate),
            refusers: Vec::new(),
        })
    }

    fn lags(&self, server: &Server) -> bool {
        self.servers.iter().any(|other| other.log().last_index() > server.log().last_index())
    }

    /// The servers whose last answer to a candidate was that its log is behind.
    fn refusers(&self, candidate: NodeId) -> Vec<NodeId> {
        let mut refusers = Vec::new();
        self.past.visit(self.now_us.saturating_sub(CAMPAIGN_US)..=self.now_us, |event, told| {
            for (server, note) in told.iter().filter_map(|note| Some((event.node()?, note))) {
                let is = |kinds: [&NoteKind; 2]| kinds.iter().any(|kind| kind.key == note.kind.key);
                if server == candidate && is([&notes::TIMES_OUT, &notes::TIMES_OUT_PRE]) {
                    refusers.clear();
                } else if note.kind.elects
                    && note.args[0] == u64::from(candidate.0)
                    && note.kind.args.first().is_some_and(|arg| arg.0 == "candidate")
                {
                    refusers.retain(|refuser| *refuser != server);
                    refusers.extend(is([&notes::VOTE_REFUSED_LOG, &notes::PRE_VOTE_REFUSED_LOG]).then_some(server));
                }
            }
        });
        refusers
    }
}
