//! Leadership transfer (thesis 3.10): the leader takes no more commands, brings the target up to date, and has it start an election.

use super::entry::Term;
use super::message::Message;
use super::node::Node;
use super::notes;
use super::role::Role;
use super::server::Server;
use netsplit_base::{NodeId, Note, encode_fields};
use netsplit_node::Effects;

/// A transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Transfer {
    pub(super) target: NodeId,
    /// Heartbeats since the transfer began.
    heartbeats: u64,
    /// Whether TimeoutNow was sent since the last heartbeat.
    told: bool,
}

encode_fields!(Transfer { target, heartbeats, told });

impl Server {
    /// The server to which this leader is handing over, if any.
    pub(crate) fn transfer_target(&self) -> Option<NodeId> {
        self.leading()?.transfer.map(|transfer| transfer.target)
    }

    pub(super) fn begin_transfer(&mut self, target: NodeId, out: &mut Effects<Node>) {
        self.append_batch(out);
        let Role::Leader(leader) = &mut self.role else { return };
        out.note(Note::new(&notes::BEGINS_TRANSFER, [target.0.into()]));
        leader.transfer = Some(Transfer { target, heartbeats: 0, told: false });
        leader.has_transferred = true;
        // An open change rests meanwhile, so the leader would notice the end of this round too late.
        leader.catch_up = None;
    }

    /// Sends TimeoutNow once the target has the whole log.
    pub(super) fn continue_transfer(&mut self, out: &mut Effects<Node>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(transfer) = leader.transfer.as_mut().filter(|transfer| !transfer.told) else { return };
        if leader.progress[transfer.target.index()].match_index == self.log.last_index() {
            transfer.told = true;
            out.note(Note::new(&notes::SENDS_TIMEOUT_NOW, [transfer.target.0.into(), self.log.last_index()]));
            out.send(transfer.target, Message::TimeoutNow { term: self.hard.term });
        }
    }

    /// Counts a heartbeat. After an election timeout the leader gives up, and takes commands again.
    pub(super) fn transfer_heartbeat(&mut self, out: &mut Effects<Node>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(transfer) = &mut leader.transfer else { return };
        (transfer.heartbeats, transfer.told) = (transfer.heartbeats + 1, false);
        if transfer.heartbeats > self.config.heartbeats_per_timeout() {
            out.note(Note::new(&notes::ABANDONS_TRANSFER, [transfer.target.0.into()]));
            leader.transfer = None;
        }
    }

    /// Starts an election at once, without a pre-vote: the voters have just heard from the leader and would refuse one.
    pub(super) fn timeout_now(&mut self, from: NodeId, term: Term, out: &mut Effects<Node>) {
        if term != self.hard.term || self.is_leader() || !self.membership().is_voter(self.id) || !self.may_campaign() {
            return out.note(Note::new(&notes::IGNORES_TIMEOUT_NOW, [from.0.into(), term]));
        }
        out.note(Note::new(&notes::TAKES_OVER, [from.0.into(), term + 1]));
        self.become_candidate(super::election::Ballot::Transfer, out);
    }
}
