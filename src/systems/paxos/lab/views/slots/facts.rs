//! The facts of the picture, from the servers and from the checker's record of votes.

use super::is_leader;
use crate::Paxos;
use crate::checks::votes::{Round, Votes};
use crate::core::server::Server;
use crate::core::value::{SlotNumber, Value};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use std::ops::Range;

/// A server's row.
pub(super) struct Row<'a> {
    pub(super) node: NodeView,
    pub(super) server: &'a Server,
    /// Whether cut links keep the server's messages from reaching a quorum.
    pub(super) is_cut_off: bool,
}

/// The reason for the state of the slots in view.
pub(super) enum Reason<'a> {
    /// The first round that proposed a no-op for its slot.
    NoOp(&'a Round),
    /// The leader has proposed a later slot, but nothing for this hole.
    Skipped(NodeId, SlotNumber),
    /// The highest ballot of the first slot that is not chosen, and the size of a quorum.
    LacksVotes(&'a Round, usize),
    Leads(NodeId),
    NoLeader,
    Empty,
}

/// A run of the multi mode at the cursor.
pub(super) struct Facts<'a> {
    pub(super) votes: &'a Votes,
    pub(super) rows: Vec<Row<'a>>,
}

impl<'a> Facts<'a> {
    pub(super) fn of(run: &'a dyn Run) -> Option<Facts<'a>> {
        let live = CheckedWorld::<Paxos>::of(run).filter(|live| !live.world().deployment().config.is_single())?;
        let (votes, count) = (&live.checks().votes, usize::from(run.cluster().servers));
        let mut reached = vec![count; count];
        for (from, _) in run.cut_links().into_iter().filter(|(from, to)| from.max(to).index() < count) {
            reached[from.index()] -= 1;
        }
        let row = |(node, reached): (NodeView, usize)| {
            Some(Row { server: live.world().core(node.id).server()?, is_cut_off: reached < votes.quorum, node })
        };
        Some(Facts { votes, rows: run.brief_nodes().into_iter().zip(reached).filter_map(row).collect() })
    }

    /// The last slot that any server has executed since its start.
    pub(super) fn executed(&self) -> SlotNumber {
        self.rows.iter().map(|row| row.server.executed).max().unwrap_or(0)
    }

    /// The running leader with the highest ballot.
    pub(super) fn leader(&self) -> Option<&Row<'a>> {
        let leaders = self.rows.iter().filter(|row| is_leader(&row.node) && row.node.status == NodeStatus::Running);
        leaders.max_by_key(|row| row.server.ballot)
    }

    /// Whether a slot is a hole, or was one in the latest wait.
    pub(super) fn is_or_was_hole(&self, slot: SlotNumber) -> bool {
        let holes = self.votes.holes;
        let is_hole = slot < holes.highest && self.votes.chosen(slot).is_none();
        is_hole || holes.wait.is_some_and(|wait| (wait.hole..wait.blocked).contains(&slot))
    }

    pub(super) fn reason(&self, slots: Range<SlotNumber>) -> Reason<'a> {
        let (votes, slot) = (self.votes, self.votes.holes.complete + 1);
        let no_op = match votes.holes.open() {
            Some(hole) => self.no_op(hole),
            None => slots.rev().find_map(|slot| self.no_op(slot)),
        };
        let has_proposed = |leader: &Row<'_>, slot| votes.rounds(slot).any(|round| round.ballot == leader.server.ballot);
        let skips =
            |leader| votes.holes.open().is_some() && !has_proposed(leader, slot) && has_proposed(leader, votes.holes.highest);
        match (self.leader(), no_op, self.deciding(slot)) {
            (Some(leader), ..) if skips(leader) => Reason::Skipped(leader.node.id, slot),
            (_, Some(round), _) => Reason::NoOp(round),
            (.., Some(round)) => Reason::LacksVotes(round, votes.quorum),
            (None, ..) => Reason::NoLeader,
            _ if votes.last_slot() == 0 => Reason::Empty,
            (Some(leader), ..) => Reason::Leads(leader.node.id),
        }
    }

    /// The round that chose a slot, or else the one with the highest ballot.
    fn deciding(&self, slot: SlotNumber) -> Option<&'a Round> {
        self.votes.chosen(slot).or_else(|| self.votes.rounds(slot).max_by_key(|round| round.ballot))
    }

    /// The first proposal of a slot's no-op, unless a command has displaced the no-op.
    fn no_op(&self, slot: SlotNumber) -> Option<&'a Round> {
        let is_no_op = |round: &&Round| round.proposal.value == Value::NO_OP;
        self.deciding(slot).filter(is_no_op).and_then(|_| self.votes.rounds(slot).filter(is_no_op).last())
    }
}
