//! The latest election, from the servers' state and their notes.

use super::{Cluster, voters_of};
use crate::core::{Role, Server, notes};
use crate::members;
use netsplit_base::{Milestone, NodeId, NodesArg, Note, NoteKind};
use netsplit_toolkit::replicated::majorities::{Group, Stage};

/// The time for which refusals are searched, microseconds. A campaign rarely lasts longer.
const CAMPAIGN_US: u64 = 10_000_000;

/// The votes that a picture can show.
pub(super) struct Elections {
    pub(super) latest: Option<Group>,
    /// The servers that elected another leader of the same term, which only a violation allows.
    pub(super) rival: Option<Group>,
}

impl Cluster<'_> {
    /// The votes that the picture shows: both elections if a term has two leaders, else the leading campaign, else the running
    /// leader's election. Unless a property is violated, the last counts only if it came after `write_term`, the term of the
    /// followed write.
    pub(super) fn elections(&self, write_term: u64, is_violated: bool) -> Elections {
        let leader = members::leader(self.world);
        // Searching back for an election passes every later commit, so it is done only when needed. Only a run with a violation
        // can have two leaders in a term.
        let has_new_leader = leader.is_some_and(|leader| write_term < leader.term());
        let elections_needed = if is_violated { 2 } else { usize::from(has_new_leader) };
        let won = self.decisions(Milestone::Epoch).take(elections_needed);
        let mut won = won.map(|(winner, note)| self.group(Stage::Elected, winner, note.args[0], note));
        let latest = won.next();
        let previous = won.next();
        if let (Some(one), Some(other)) = (&latest, &previous)
            && one.epoch == other.epoch
            && one.leader != other.leader
        {
            return Elections { latest, rival: previous };
        }
        // A campaign threatens a running leader only from a higher term, and a pre-vote does not raise the term.
        if let Some(mut campaign) = self.campaign()
            && leader.is_none_or(|leader| leader.term() < campaign.epoch)
        {
            campaign.refusers = self.refusers(campaign.leader);
            return Elections { latest: Some(campaign), rival: None };
        }
        if let (Some(election), Some(leader)) = (latest, leader)
            && election.leader == leader.id()
        {
            let has_committed = leader.log().term(leader.commit_index()) == Some(election.epoch);
            let stage = if has_committed { Stage::Elected } else { Stage::JustElected };
            return Elections { latest: Some(Group { stage, ..election }), rival: None };
        }
        Elections { latest: None, rival: None }
    }

    /// The elections or the commits, newest first. Both notes begin with a number, a set of servers, its size and the number of voters.
    pub(super) fn decisions(&self, milestone: Milestone) -> impl Iterator<Item = (NodeId, &Note)> {
        self.past.milestones().filter(move |(_, note)| note.kind.mark == Some(milestone))
    }

    /// The servers that a note of [`Self::decisions`] names.
    pub(super) fn group(&self, stage: Stage, leader: NodeId, epoch: u64, decision: &Note) -> Group {
        let members = NodesArg::read(decision.args[1], self.servers.len() as u16).named;
        Group { stage, leader, epoch, members, voters: decision.args[3] as usize, refusers: Vec::new() }
    }

    /// The votes of the leading campaign; `None` if no running server campaigns. The highest term leads, then a real election,
    /// then a pre-vote that was refused for its log (the picture can explain that refusal), then the most votes.
    fn campaign(&self) -> Option<Group> {
        // `max_by_key` takes the last of equals, so the reversal gives a tie to the lowest id.
        let campaigning = self.servers.iter().rev().copied().filter(|server| self.is_campaigning(server));
        let candidate = campaigning
            .max_by_key(|server| (server.term(), is_candidate(server), self.is_refused_pre_vote(server), server.votes().len()))?;
        Some(Group {
            stage: if is_candidate(candidate) { Stage::Election } else { Stage::PreVote },
            leader: candidate.id(),
            epoch: candidate.term(),
            members: candidate.votes().iter().collect(),
            voters: voters_of(candidate),
            refusers: Vec::new(),
        })
    }

    fn is_campaigning(&self, server: &Server) -> bool {
        matches!(server.role(), Role::Candidate { .. } | Role::PreCandidate { .. }) && self.is_up(server.id())
    }

    /// Whether a campaigning server is still in its pre-vote, has a shorter log than another, and was refused for its log.
    fn is_refused_pre_vote(&self, server: &Server) -> bool {
        if is_candidate(server) {
            return false;
        }
        let lags = self.servers.iter().any(|other| other.log().last_index() > server.log().last_index());
        lags && !self.refusers(server.id()).is_empty()
    }

    /// The servers whose last answer to a candidate was that its log is behind.
    fn refusers(&self, candidate: NodeId) -> Vec<NodeId> {
        let mut refusers = Vec::new();
        self.past.visit(self.now_us.saturating_sub(CAMPAIGN_US)..=self.now_us, |event, told| {
            let Some(server) = event.node() else { return };
            for note in told {
                let starts_campaign = server == candidate && is_one_of(note, [&notes::TIMES_OUT, &notes::TIMES_OUT_PRE]);
                if starts_campaign {
                    refusers.clear();
                } else if is_answer_to(note, candidate) {
                    refusers.retain(|refuser| *refuser != server);
                    if is_one_of(note, [&notes::VOTE_REFUSED_LOG, &notes::PRE_VOTE_REFUSED_LOG]) {
                        refusers.push(server);
                    }
                }
            }
        });
        refusers
    }
}

fn is_candidate(server: &Server) -> bool {
    matches!(server.role(), Role::Candidate { .. })
}

fn is_one_of(note: &Note, kinds: [&NoteKind; 2]) -> bool {
    kinds.iter().any(|kind| kind.key == note.kind.key)
}

/// Whether a note is a voter's answer to a candidate. Such notes belong to an election, and name the candidate first.
fn is_answer_to(note: &Note, candidate: NodeId) -> bool {
    let Some((first_arg, _)) = note.kind.args.first() else { return false };
    note.kind.elects && note.args[0] == u64::from(candidate.0) && *first_arg == "candidate"
}
