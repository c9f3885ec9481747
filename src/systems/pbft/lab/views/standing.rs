//! How far one replica has come with one sequence number.

use super::frame::Frame;
use crate::byzantine::core::signature::Digest;
use crate::core::replica::{Replica, Slot};
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::scene::Role;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    Empty,
    Accepted,
    Prepared,
    /// The replica has enough COMMITs, but an earlier number is missing.
    Decided,
    Executed,
}

impl Stage {
    pub(super) fn key(self) -> &'static str {
        match self {
            Stage::Empty => "stage.empty",
            Stage::Accepted => "stage.accepted",
            Stage::Prepared => "stage.prepared",
            Stage::Decided => "stage.decided",
            Stage::Executed => "stage.executed",
        }
    }

    pub(super) fn fill(self, hue: Role) -> Fill {
        match self {
            Stage::Empty | Stage::Accepted => Fill::Hollow(hue),
            Stage::Prepared | Stage::Decided => Fill::Tinted(hue),
            Stage::Executed => Fill::Solid(hue),
        }
    }
}

#[derive(Clone, Copy)]
pub(super) struct SlotStatus<'a> {
    pub(super) node: NodeId,
    pub(super) number: u64,
    pub(super) replica: Option<&'a Replica>,
    pub(super) slot: Option<&'a Slot>,
    pub(super) stage: Stage,
    /// The request that has reached the stage. An executed number has none if the replica knows it only from a checkpoint.
    pub(super) request: Option<Digest>,
}

impl<'a> SlotStatus<'a> {
    pub(super) fn new(frame: &Frame<'a>, node: NodeId, number: u64) -> SlotStatus<'a> {
        let replica = frame.replica(node);
        let slot = replica.and_then(|replica| replica.log.get(&number));
        let decided = slot.and_then(|slot| Some(slot.decision.as_ref()?.proposal.statement().digest));
        let prepared = slot.and_then(|slot| Some(slot.prepared.as_ref()?.proposal.statement().digest));
        let proposed = slot.and_then(|slot| Some(slot.proposal.as_ref()?.statement().digest));
        let (stage, request) = match replica {
            Some(replica) if replica.executed() >= number => {
                (Stage::Executed, decided.or_else(|| frame.checks.decision_log.executed_by(node, number)))
            }
            _ if decided.is_some() => (Stage::Decided, decided),
            Some(replica) if prepared.is_some() && (replica.is_changing || slot.is_some_and(Slot::is_prepared)) => {
                (Stage::Prepared, prepared)
            }
            _ if proposed.is_some() => (Stage::Accepted, proposed),
            _ => (Stage::Empty, None),
        };
        SlotStatus { node, number, replica, slot, stage, request }
    }

    /// Whether the replica is one of those that have executed different requests for the number.
    pub(super) fn is_disputed(&self, frame: &Frame<'_>) -> bool {
        let decision_log = &frame.checks.decision_log;
        decision_log.executed(self.number).count() > 1 && decision_log.executed_by(self.node, self.number).is_some()
    }

    /// The stage with its request: "prepared for A".
    pub(super) fn text(&self, frame: &Frame<'_>) -> String {
        let key = if self.stage == Stage::Executed && self.request.is_none() { "stage.checkpoint" } else { self.stage.key() };
        frame.about(key, self.node, self.request, 0)
    }
}
