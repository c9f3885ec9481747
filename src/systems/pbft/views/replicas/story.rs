//! The subject of the picture: the speaker, the sequence number that matters now, and a dispute or a view change.

use super::dispute::Dispute;
use super::told;
use super::view_change::Change;
use crate::base::NodeId;
use crate::systems::pbft::core::replica::Replica;
use crate::systems::pbft::views::frame::Frame;
use crate::systems::pbft::views::standing::{SlotStatus, Stage};

/// The greatest number of replicas among which a traitor takes an honest primary's place in the picture.
const FEW: u16 = 13;

pub(super) struct Story<'a> {
    /// The latest view that an honest replica has entered.
    pub(super) view: u64,
    pub(super) number: u64,
    /// The replica at the top left: a traitor, or else the primary.
    pub(super) speaker: NodeId,
    /// By replica.
    pub(super) standings: Vec<SlotStatus<'a>>,
    pub(super) dispute: Option<Dispute<'a>>,
    pub(super) change: Option<Change<'a>>,
    /// The sides of the partition, or of the one that the user is drawing.
    pub(super) sides: Vec<Vec<NodeId>>,
}

impl<'a> Story<'a> {
    pub(super) fn new(frame: &Frame<'a>) -> Story<'a> {
        let (view, dispute) = (frame.checks.decision_log.view, Dispute::new(frame));
        let speaker = speaker(frame, frame.config.primary(view));
        let number =
            frame.checks.decision_log.disputed.or_else(|| drafted_number(frame, speaker)).unwrap_or_else(|| open_number(frame));
        Story {
            view,
            number,
            speaker,
            standings: frame.config.group.ids().map(|node| SlotStatus::new(frame, node, number)).collect(),
            dispute,
            change: Change::new(frame, view, number),
            sides: frame.actors.sides(frame.run),
        }
    }
}

/// The traitor whose turn it is, else one that the viewer plays, else a traitor among a few replicas, else the primary.
fn speaker(frame: &Frame<'_>, primary: NodeId) -> NodeId {
    let traitors = || frame.config.group.ids().filter(|node| frame.world.is_traitor(*node));
    let has_turn = |node: &NodeId| frame.world.traitor(*node).is_some_and(|traitor| !traitor.drafts.is_empty());
    let played = traitors().find(has_turn).or_else(|| traitors().find(|node| frame.is_you(*node)));
    let shown = traitors().next().filter(|_| frame.config.group.replicas <= FEW && !frame.world.is_traitor(primary));
    played.or(shown).unwrap_or(primary)
}

/// The number that the speaker's turn is about.
fn drafted_number(frame: &Frame<'_>, speaker: NodeId) -> Option<u64> {
    Some(told::phase(&frame.world.traitor(speaker)?.drafts.front()?.message)?.number)
}

/// The first unfinished number for which honest replicas hold different requests, else the oldest unfinished one, else the last.
fn open_number(frame: &Frame<'_>) -> u64 {
    let Some(front) = frame.honest().map(Replica::executed).max() else {
        // All are down, so the picture shows the number at which they stopped.
        return frame.config.group.ids().filter_map(|id| frame.replica(id)).map(Replica::executed).max().unwrap_or(0) + 1;
    };
    // A replica that is far behind must not hold the picture in the past.
    let is_near = |executed: &u64| executed + frame.config.in_flight >= front;
    let finished = frame.honest().map(Replica::executed).filter(is_near).min().unwrap_or(0);
    let is_contested = |number: &u64| {
        let mut requests = frame.honest().filter_map(|replica| SlotStatus::new(frame, replica.id(), *number).request);
        requests.next().is_some_and(|first| requests.any(|other| other != first))
    };
    let has_begun = |node| !frame.is_down(node) && SlotStatus::new(frame, node, finished + 1).stage != Stage::Empty;
    let contested = (finished + 1..=front + frame.config.in_flight).find(is_contested);
    contested.unwrap_or_else(|| if frame.config.group.ids().any(has_begun) { finished + 1 } else { finished.max(1) })
}
