//! An operator's requests to a server, and the reasons for refusing them.

use super::membership::{Change, MAX_CHANGING_SERVERS};
use super::node::Node;
use super::notes;
use super::role::Role;
use super::server::Server;
use netsplit_base::{NodeId, Note, NoteKind, encode_fields};
use netsplit_node::Effects;

/// An operator's request to a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Admin {
    /// Asks the leader to change the members.
    Change(Change),
    /// Asks the leader to hand over to this voter.
    Transfer(NodeId),
    /// Asks any server to replace its applied entries with a snapshot.
    Snapshot,
}

encode_fields!(enum Admin { 0 => Change(change), 1 => Transfer(target), 2 => Snapshot });

/// The reason why a server refuses an operator's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Objection {
    /// Only the leader takes this request.
    NotLeader,
    /// The request names a node that is not a server of this run.
    UnknownServer,
    /// The cluster is too large for changes of its members.
    TooManyServers,
    /// An earlier change of members is not finished.
    ChangeOpen,
    /// The leader has not yet committed an entry of its own term.
    TermUncommitted,
    /// The leader is handing over to another server.
    TransferOpen,
    /// No voter would be left.
    LastVoter,
    /// The named server is not a voter.
    NotVoter,
    /// The named server is a voter already.
    AlreadyVoter,
    /// The cluster is already as the request asks.
    NoChange,
    /// The server has applied nothing since its last snapshot.
    NothingToCompact,
    /// The named server is only an old voter of a joint configuration, and the next entry removes it.
    Leaving,
}

impl Objection {
    /// The note with which a server refuses.
    pub(crate) fn note(self) -> &'static NoteKind {
        match self {
            Objection::NotLeader => &notes::REFUSES_NOT_LEADER,
            Objection::UnknownServer => &notes::REFUSES_UNKNOWN_SERVER,
            Objection::TooManyServers => &notes::REFUSES_TOO_MANY_SERVERS,
            Objection::ChangeOpen => &notes::REFUSES_CHANGE_OPEN,
            Objection::TermUncommitted => &notes::REFUSES_TERM_UNCOMMITTED,
            Objection::TransferOpen => &notes::REFUSES_TRANSFER_OPEN,
            Objection::LastVoter => &notes::REFUSES_LAST_VOTER,
            Objection::NotVoter => &notes::REFUSES_NOT_VOTER,
            Objection::AlreadyVoter => &notes::REFUSES_ALREADY_VOTER,
            Objection::NoChange => &notes::REFUSES_NO_CHANGE,
            Objection::NothingToCompact => &notes::REFUSES_NOTHING_TO_COMPACT,
            Objection::Leaving => &notes::REFUSES_LEAVING,
        }
    }
}

impl Server {
    /// The reason why this server would refuse a request now, if it would.
    pub fn objection(&self, request: Admin) -> Option<Objection> {
        let known = |node: &NodeId| self.servers.contains(*node);
        let objection = match (request, &self.role) {
            (Admin::Snapshot, _) => return (!self.can_take_snapshot()).then_some(Objection::NothingToCompact),
            (_, Role::Follower { .. } | Role::PreCandidate { .. } | Role::Candidate { .. }) => Objection::NotLeader,
            (Admin::Transfer(target), _) if !known(&target) => Objection::UnknownServer,
            (Admin::Change(change), _) if !change.servers().iter().all(known) => Objection::UnknownServer,
            (_, Role::Leader(leader)) if leader.transfer.is_some() => Objection::TransferOpen,
            (Admin::Transfer(target), _) if target == self.id => Objection::NoChange,
            (Admin::Transfer(target), _) if self.voters().contains(target) => return None,
            (Admin::Transfer(target), _) if self.membership().is_voter(target) => Objection::Leaving,
            (Admin::Transfer(_), _) => Objection::NotVoter,
            _ if self.servers.iter().any(|node| node.0 >= MAX_CHANGING_SERVERS) => Objection::TooManyServers,
            _ if !self.may_change_members() => Objection::TermUncommitted,
            _ if self.configurations.latest.index > self.commit_index => Objection::ChangeOpen,
            (Admin::Change(change), _) => return self.membership().begin(change).err(),
        };
        Some(objection)
    }

    pub(super) fn admin_request(&mut self, request: Admin, out: &mut Effects<Node>) {
        if let Some(objection) = self.objection(request) {
            return out.note(Note::new(objection.note(), []));
        }
        match request {
            Admin::Change(change) => self.begin_change(change, out),
            Admin::Transfer(target) => self.begin_transfer(target, out),
            Admin::Snapshot => self.take_snapshot(out),
        }
    }
}
