//! Traces a different end back to the first divergence that led to it.
//!
//! The search starts at a server whose state differs between the two runs, and goes back to the phase in which that difference
//! began. If a message that only one side delivered caused it, the search goes on at that message's sender. It ends where a
//! server acted differently in the same state and on the same input. Each cause needs its own evidence there.

use super::changes::joining;
use super::cluster::{Envelope, View};
use super::replica::{HEARTBEATS_PER_TIMEOUT, Kind, Label, Members};
use super::schedule::{ALL, Action, SERVERS, servers};
use super::traces::{OURS, THEIRS, Traces};
use std::cmp::Ordering;

/// `docs/reference/systems/raft.md` explains each cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    ConfigurationInForce,
    Repair,
    RepeatedTimeoutNow,
    RemovedServerCampaigns,
    RemovedServerGetsEntries,
    StaleCandidateLearnsTerm,
    PreVoteForCurrentTerm,
    OldPreVoteCounts,
    VoteForFormerLeader,
    CandidateIgnoresTimeoutNow,
    CommitInVoteResponse,
    SlowCatchUp,
    WaitForDisk,
    /// No rule here fits. The run then fails, because the cause may be a bug.
    Unexplained,
}

/// A cause, and the phase in which it acted.
pub type Finding = (Cause, usize);

/// The parts of a server's state that both sides should share. Within a phase, earlier ones determine later ones.
const ASPECTS: [Aspect; 5] = [Aspect::Up, Aspect::Term, Aspect::Role, Aspect::Transfer, Aspect::Log];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Aspect {
    Up,
    Term,
    Role,
    Transfer,
    Log,
}

/// The cause of the difference at our final leader.
pub fn first(traces: &Traces, leader: usize) -> Finding {
    traces.of_state(leader, traces.phases.len() - 1).expect("different ends")
}

/// Differences in state.
impl Traces<'_> {
    fn differs(&self, server: usize, aspect: Aspect, at: usize) -> bool {
        let [ours, theirs] = self.views(server, at);
        match aspect {
            Aspect::Up => ours.up != theirs.up,
            Aspect::Term => ours.status.term != theirs.status.term,
            Aspect::Role => ours.status.leads != theirs.status.leads,
            Aspect::Transfer => ours.status.transfers != theirs.status.transfers,
            Aspect::Log => ours.log != theirs.log,
        }
    }

    /// The cause of a server's unbroken run of differences up to this phase; `None` if it has no difference.
    fn of_state(&self, server: usize, at: usize) -> Option<Finding> {
        let difference = |at| Some((at, ASPECTS.into_iter().find(|aspect| self.differs(server, *aspect, at))?));
        let (at, aspect) = (0..=at).rev().map_while(difference).last()?;
        let finding = match self.action(at) {
            Some(action) => self.of_action(server, action, at),
            None => self.of_delivery(server, aspect, at),
        };
        Some(finding.unwrap_or((Cause::Unexplained, at)))
    }

    /// The cause for which an action had different effects on a server.
    fn of_action(&self, server: usize, action: Action, at: usize) -> Option<Finding> {
        let leaders = || self.of_leaders(at - 1);
        match action {
            Action::Timeout { .. } => self.of_campaign(server, at),
            Action::TimeoutIfLeaderless(_) => leaders().or_else(|| self.of_campaign(server, at)),
            Action::CheckQuorum => self.of_quorum(server, at).or_else(|| self.of_contacts(server, at)),
            Action::Transfer(to) => leaders().or_else(|| self.of_members(server, at, |members| members.voters & 1 << to)),
            Action::Change(_) => leaders().or_else(|| self.of_commit(server, at - 1)),
            Action::Heartbeat => self.of_next_step(server, at),
            // Entries that came later on one side were not on disk yet.
            Action::Restart(_) | Action::Reboot(_) => (0..at).rev().find_map(|at| self.of_state(server, at)),
            _ => leaders(),
        }
    }

    /// The cause for which the messages of a phase had different effects on a server.
    fn of_delivery(&self, server: usize, aspect: Aspect, at: usize) -> Option<Finding> {
        let before = self.statuses(server, at - 1)[OURS];
        let has_entries = |it: &Envelope| matches!(it.label.kind, Kind::Entries(_) | Kind::Snapshot);
        let follows = self.inbox(OURS, server, at).any(|it| has_entries(&it) && it.label.term > before.term);
        let votes = || self.of_inbox(server, at, |it| it.label.kind == Kind::Vote { pre: false });
        let raises_term = |it: &Envelope| match it.label.kind {
            Kind::VoteRequest { pre: true, .. } => false,
            Kind::TimeoutNow => it.label.term >= before.term,
            _ => it.label.term > before.term,
        };
        match aspect {
            Aspect::Term => self.of_inbox(server, at, raises_term).or_else(|| self.of_election(server, at)).or_else(votes),
            _ if before.leads && !follows => self.of_commit(server, at).or_else(|| self.of_next_step(server, at)),
            Aspect::Role => votes().or_else(|| self.of_election(server, at)),
            _ => self.of_inbox(server, at, has_entries).or_else(|| self.of_same_entries(server, at)),
        }
    }

    /// The cause for which an action for the leader finds different servers.
    fn of_leaders(&self, at: usize) -> Option<Finding> {
        let leader = |views: &[View; SERVERS]| {
            (0..SERVERS)
                .filter(|server| views[*server].up && views[*server].status.leads)
                .max_by_key(|server| views[*server].status.term)
        };
        let leaders = self.phases[at].views.map(leader);
        leaders.into_iter().flatten().filter(|_| leaders[OURS] != leaders[THEIRS]).find_map(|server| self.of_state(server, at))
    }

    /// Evidence that a server with the same log used different configurations in a phase, and that they differ in `part`.
    fn of_members<T: PartialEq>(&self, server: usize, at: usize, part: impl Fn(Members) -> T) -> Option<Finding> {
        let differs = |at| {
            let [ours, theirs] = self.statuses(server, at);
            part(ours.members) != part(theirs.members)
        };
        (differs(at - 1) || differs(at)).then_some((Cause::ConfigurationInForce, at))
    }

    fn of_quorum(&self, server: usize, at: usize) -> Option<Finding> {
        self.of_members(server, at, |members| (members.voters, members.outgoing))
    }
}

/// Differences in elections.
impl Traces<'_> {
    /// The cause for which a server starts an election on one side only.
    fn of_campaign(&self, server: usize, at: usize) -> Option<Finding> {
        let [ours, theirs] = self.statuses(server, at);
        let asks = |sent: &[Envelope]| sent.iter().any(|it| it.from == server && it.label.kind.is_vote_request());
        let only_ours = self.phases[at].sent.map(asks) == [true, false];
        if ours.members.is_voter(server) != theirs.members.is_voter(server) || only_ours && theirs.change_unapplied {
            return Some((Cause::ConfigurationInForce, at));
        }
        (only_ours && !ours.members.is_voter(server)).then_some((Cause::RemovedServerCampaigns, at))
    }

    /// The cause for which the same election messages had different effects on a server.
    fn of_election(&self, server: usize, at: usize) -> Option<Finding> {
        let (before, after) = (self.statuses(server, at - 1)[THEIRS], self.statuses(server, at)[THEIRS]);
        self.inbox(OURS, server, at).find_map(|message| match message.label.kind {
            Kind::VoteRefusal if before.campaigns && before.members != after.members => Some((Cause::CommitInVoteResponse, at)),
            Kind::TimeoutNow if before.campaigns => Some((Cause::CandidateIgnoresTimeoutNow, at)),
            Kind::VoteRequest { .. } => self.of_voter(message, at),
            Kind::Vote { .. } => self.of_quorum(server, at).or_else(|| self.of_earlier_votes(message, at)),
            Kind::TimeoutNow => self.of_members(server, at, |members| members.is_voter(server)),
            _ => None,
        })
    }

    /// The cause for which a candidate had counted different votes, or had given up, before this vote.
    fn of_earlier_votes(&self, vote: Envelope, at: usize) -> Option<Finding> {
        let asks = |at: &usize| {
            self.phases[*at].sent.iter().all(|sent| sent.iter().any(|it| it.from == vote.to && it.label.kind.is_vote_request()))
        };
        let began = (0..at).rev().find(asks)?;
        let term = self.statuses(vote.to, at - 1)[THEIRS].term;
        let is_old = |it: Envelope| it.label.kind == Kind::Vote { pre: true } && it.label.term <= term;
        let is_pre_vote = vote.label.kind == Kind::Vote { pre: true };
        if is_pre_vote && (began + 1..=at).any(|at| self.inbox(THEIRS, vote.to, at).any(is_old)) {
            return Some((Cause::OldPreVoteCounts, at));
        }
        (began + 1..=at).find_map(|at| self.of_inbox(vote.to, at, |it| it.label == vote.label || it.label.kind.is_from_leader()))
    }

    /// The cause for which a voter treated the same request differently.
    fn of_voter(&self, request: Envelope, at: usize) -> Option<Finding> {
        let (voter, term) = (request.to, request.label.term);
        let [ours, theirs] = self.statuses(voter, at - 1);
        let pre = matches!(request.label.kind, Kind::VoteRequest { pre: true, .. });
        let cause = match term.cmp(&ours.term) {
            Ordering::Less if !pre => Cause::StaleCandidateLearnsTerm,
            Ordering::Equal if pre => Cause::PreVoteForCurrentTerm,
            Ordering::Equal if ours.vote != theirs.vote => return self.of_vote(voter, at - 1),
            Ordering::Greater if [theirs, self.statuses(voter, at)[THEIRS]].iter().any(|it| it.leader == Some(request.from)) => {
                Cause::VoteForFormerLeader
            }
            _ => return self.of_contacts(voter, at),
        };
        Some((cause, at))
    }

    /// The cause for which a server has voted differently in its term.
    fn of_vote(&self, voter: usize, at: usize) -> Option<Finding> {
        let differs = |at: &usize| self.statuses(voter, *at)[OURS].vote != self.statuses(voter, *at)[THEIRS].vote;
        let at = (0..=at).rev().take_while(differs).last()?;
        self.of_state(voter, at).or_else(|| self.of_inbox(voter, at, |it| it.label.kind.is_vote_request()))
    }

    /// The cause for which a server has heard from another on one side only, since the last timeout or check of the quorum.
    fn of_contacts(&self, server: usize, at: usize) -> Option<Finding> {
        let leads = self.statuses(server, at - 1)[OURS].leads;
        let is_contact = |it: &Envelope| if leads { it.label.kind.is_to_leader() } else { it.label.kind.is_from_leader() };
        let resets = |earlier: &usize| match self.action(*earlier) {
            Some(Action::CheckQuorum) => leads && *earlier < at,
            Some(Action::Timeout { silence, .. }) => !leads && silence,
            _ => false,
        };
        (0..=at).rev().take_while(|at| !resets(at)).find_map(|at| {
            let heard = |side, from| self.inbox(side, server, at).any(|it| it.from == from && is_contact(&it));
            let (side, message) =
                self.one_sided(server, at, |it| is_contact(it) && heard(OURS, it.from) != heard(THEIRS, it.from))?;
            Some(self.of_message(side, message, at))
        })
    }
}

/// Differences in replication.
impl Traces<'_> {
    /// The cause for which a leader has committed more on one side.
    fn of_commit(&self, leader: usize, at: usize) -> Option<Finding> {
        let commits = |at| self.statuses(leader, at).map(|status| status.commit);
        let [ours, theirs] = commits(at);
        let ahead = (ours != theirs).then_some(if ours > theirs { OURS } else { THEIRS })?;
        let index = ours.min(theirs) + 1;
        let at = (1..=at).rev().take_while(|at| commits(*at)[ahead] >= index).last()?;
        let voters = servers(ALL).filter(|server| self.statuses(leader, at - 1)[ahead].members.is_voter(*server));
        let is_decisive = |voter: &usize| {
            self.acknowledged(ahead, leader, *voter, at) >= index && self.acknowledged(1 - ahead, leader, *voter, at) < index
        };
        let earlier = || voters.filter(is_decisive).find_map(|voter| self.of_acknowledged(leader, voter, at));
        self.of_state(leader, at - 1).or_else(|| self.of_quorum(leader, at)).or_else(earlier)
    }

    /// The highest index that a follower has acknowledged to a leader in the leader's term.
    fn acknowledged(&self, side: usize, leader: usize, follower: usize, at: usize) -> u64 {
        let term = self.statuses(leader, at)[side].term;
        let index = |it: Envelope| match it.label.kind {
            Kind::Accepted(index) if (it.from, it.label.term) == (follower, term) => Some(index),
            _ => None,
        };
        (0..=at).flat_map(|at| self.inbox(side, leader, at)).filter_map(index).max().unwrap_or(0)
    }

    /// The cause for which a follower has acknowledged more on one side.
    fn of_acknowledged(&self, leader: usize, follower: usize, at: usize) -> Option<Finding> {
        let [ours, theirs] = [OURS, THEIRS].map(|side| self.acknowledged(side, leader, follower, at));
        let ahead = (ours != theirs).then_some(if ours > theirs { OURS } else { THEIRS })?;
        let label = Label { kind: Kind::Accepted(ours.max(theirs)), term: self.statuses(leader, at)[ahead].term };
        (0..=at).find_map(|at| {
            let message = self.inbox(ahead, leader, at).find(|it| (it.from, it.label) == (follower, label))?;
            Some(self.of_message(ahead, message, at))
        })
    }

    /// The cause for which a leader promotes the joining servers at different times.
    fn of_next_step(&self, leader: usize, at: usize) -> Option<Finding> {
        let joining = |at| joining(self.statuses(leader, at)[OURS].members);
        let waiting = (0..at).rev().take_while(|at| joining(*at) != 0);
        let heartbeats = waiting.filter(|at| matches!(self.action(*at), Some(Action::Heartbeat))).count() as u64;
        let [ours, theirs] = self.views(leader, at).map(|view| view.log.last_index);
        // The shortest election timeout is half of the longest.
        let slow = (ours < theirs && heartbeats >= HEARTBEATS_PER_TIMEOUT / 2).then_some((Cause::SlowCatchUp, at));
        servers(joining(at - 1)).find_map(|server| self.of_acknowledged(leader, server, at)).or(slow)
    }

    /// Leaders with the same log can still send different snapshots, or entries from different indexes onward.
    fn of_same_entries(&self, server: usize, at: usize) -> Option<Finding> {
        let has_snapshot = self.inbox(OURS, server, at).any(|it| it.label.kind == Kind::Snapshot);
        let rejects = |sent: &[Envelope]| sent.iter().any(|it| it.from == server && it.label.kind == Kind::Response);
        let [ours, theirs] = self.phases[at].sent.map(rejects);
        (has_snapshot || ours != theirs).then_some((Cause::Repair, at))
    }
}

/// Differences in messages.
impl Traces<'_> {
    /// The cause for which a server got different messages, or the same ones from senders that differ.
    fn of_inbox(&self, server: usize, at: usize, matters: impl Fn(&Envelope) -> bool) -> Option<Finding> {
        match self.one_sided(server, at, &matters) {
            Some((side, message)) => Some(self.of_message(side, message, at)),
            None => self.inbox(OURS, server, at).filter(matters).find_map(|it| self.of_state(it.from, self.sent(&it))),
        }
    }

    /// The cause for which only one side has delivered a message in a phase.
    fn of_message(&self, side: usize, message: Envelope, delivered: usize) -> Finding {
        let (sender, at) = (message.from, self.sent(&message));
        let finding = match self.phases[at].sent[1 - side].iter().find(|it| it.is_like(&message)) {
            Some(twin) if twin.waited != message.waited => Some((Cause::WaitForDisk, at)),
            Some(_) => self.of_partition(delivered).or_else(|| (at..=delivered).find_map(|at| self.of_state(sender, at))),
            None => {
                self.of_state(sender, at - 1).or_else(|| self.of_state(sender, at)).or_else(|| self.of_sending(side, message, at))
            }
        };
        finding.unwrap_or((Cause::Unexplained, at))
    }

    /// The cause for which a partition around the leader has different sides.
    fn of_partition(&self, at: usize) -> Option<Finding> {
        let differs = |at: &usize| self.phases[*at].sides_a[OURS] != self.phases[*at].sides_a[THEIRS];
        (0..=at)
            .rev()
            .take_while(differs)
            .find_map(|at| matches!(self.action(at), Some(Action::PartitionLeader(_))).then(|| self.of_leaders(at))?)
    }

    /// The cause for which a server that is alike on both sides has sent a message on one side only.
    fn of_sending(&self, side: usize, message: Envelope, at: usize) -> Option<Finding> {
        let Envelope { from: sender, to, .. } = message;
        let action = self.action(at);
        let response_to = |matters: fn(Kind) -> bool| self.of_inbox(sender, at, |it| it.from == to && matters(it.label.kind));
        match message.label.kind {
            Kind::VoteRequest { .. } => {
                let recipient = || self.of_members(sender, at, |members| members.is_voter(to));
                match action {
                    Some(action) => self.of_action(sender, action, at).or_else(recipient),
                    None => recipient()
                        .or_else(|| {
                            self.of_inbox(sender, at, |it| matches!(it.label.kind, Kind::Vote { pre: true } | Kind::TimeoutNow))
                        })
                        .or_else(|| self.of_election(sender, at))
                        .or_else(|| self.of_inbox(sender, at, |it| it.label.kind == Kind::VoteRefusal)),
                }
            }
            Kind::Vote { .. } | Kind::VoteRefusal => {
                let mut requests = self.inbox(side, sender, at).filter(|it| it.from == to && it.label.kind.is_vote_request());
                response_to(Kind::is_vote_request).or_else(|| requests.find_map(|request| self.of_voter(request, at)))
            }
            // Our response to a heartbeat acknowledges entries, and the crate's does not.
            Kind::Accepted(_) | Kind::Response => response_to(Kind::is_from_leader).or(Some((Cause::Repair, at))),
            Kind::TimeoutNow if side == OURS && matches!(action, Some(Action::Heartbeat)) => {
                Some((Cause::RepeatedTimeoutNow, at))
            }
            Kind::TimeoutNow => {
                let leaves = !self.statuses(sender, at)[side].members.is_voter(sender);
                self.of_quorum(sender, at)
                    .filter(|_| leaves)
                    .or_else(|| [at, at - 1].into_iter().find_map(|at| self.of_acknowledged(sender, to, at)))
            }
            Kind::Entries(_) | Kind::Snapshot | Kind::Heartbeat => {
                let is_member = |members: Members| members.all() & 1 << to != 0;
                let is_removed = side == OURS && !is_member(self.statuses(sender, at)[OURS].members);
                let cause = if is_removed { Cause::RemovedServerGetsEntries } else { Cause::Repair };
                self.of_members(sender, at, is_member).or_else(|| self.of_follower(sender, to, at)).or(Some((cause, at)))
            }
        }
    }

    /// The cause for which a leader has had different responses from a follower in this phase.
    fn of_follower(&self, leader: usize, follower: usize, at: usize) -> Option<Finding> {
        self.of_inbox(leader, at, |it| it.from == follower && it.label.kind.is_to_leader())
    }
}
