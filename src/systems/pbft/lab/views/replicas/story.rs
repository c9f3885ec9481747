//! The subject of the picture: the speaker, the sequence number that matters now, and a dispute or a view change.

use super::dispute::Dispute;
use super::told;
use super::view_change::Change;
use crate::core::replica::Replica;
use crate::views::frame::Frame;
use crate::views::standing::{SlotStatus, Stage};
use netsplit_base::NodeId;

/// The greatest number of replicas among which a traitor that is not the primary takes R0's place in the picture.
const FEW: u16 = 13;

pub(super) struct Story<'a> {
    /// The latest view that an honest replica has entered.
    pub(super) view: u64,
    pub(super) number: u64,
    /// The replica at the top left: a traitor, or else R0.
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
        let view = frame.checks.decision_log.view;
        let speaker = speaker(frame, frame.config.primary(view));
        let number = match frame.checks.decision_log.disputed {
            Some(disputed) => disputed,
            None => drafted_number(frame, speaker).unwrap_or_else(|| open_number(frame)),
        };
        Story {
            view,
            number,
            speaker,
            standings: frame.config.group.ids().map(|node| SlotStatus::new(frame, node, number)).collect(),
            dispute: Dispute::new(frame),
            change: Change::new(frame, view, number),
            sides: frame.actors.sides(frame.run),
        }
    }
}

/// The replica that the picture features at its top left: a traitor with a message to send, else one that the viewer plays.
/// Failing that it is a lying primary, or the first traitor of a small cluster. Otherwise R0 keeps that place in every view.
fn speaker(frame: &Frame<'_>, primary: NodeId) -> NodeId {
    let traitors = || frame.config.group.ids().filter(|node| frame.world.is_traitor(*node));
    if let Some(traitor) = traitors().find(|node| has_turn(frame, *node)) {
        return traitor;
    }
    if let Some(played) = traitors().find(|node| frame.is_you(*node)) {
        return played;
    }
    if frame.world.is_traitor(primary) {
        return primary;
    }
    traitors().next().filter(|_| frame.config.group.replicas <= FEW).unwrap_or(NodeId(0))
}

/// Whether a node is a traitor with a drafted message that waits to be sent.
fn has_turn(frame: &Frame<'_>, node: NodeId) -> bool {
    frame.world.traitor(node).is_some_and(|traitor| !traitor.drafts.is_empty())
}

/// The number that the speaker's turn is about.
fn drafted_number(frame: &Frame<'_>, speaker: NodeId) -> Option<u64> {
    let draft = frame.world.traitor(speaker)?.drafts.front()?;
    Some(told::phase(&draft.message)?.number)
}

/// The sequence number that the picture shows: the first unfinished one for which honest replicas hold different requests, else
/// the oldest unfinished one if work on it has begun, else the last finished one (1 at the start).
fn open_number(frame: &Frame<'_>) -> u64 {
    let Some(highest_executed) = frame.honest().map(Replica::executed).max() else {
        // All are down, so the picture shows the number at which they stopped.
        let replicas = frame.config.group.ids().filter_map(|id| frame.replica(id));
        return replicas.map(Replica::executed).max().unwrap_or(0) + 1;
    };
    let window = frame.config.in_flight;
    // A replica that is far behind must not hold the picture in the past.
    let keeping_up = frame.honest().map(Replica::executed).filter(|executed| executed + window >= highest_executed);
    let finished = keeping_up.min().unwrap_or(0);
    let next = finished + 1;
    if let Some(contested) = (next..=highest_executed + window).find(|number| is_contested(frame, *number)) {
        return contested;
    }
    if has_begun(frame, next) { next } else { finished.max(1) }
}

/// Whether honest replicas hold different requests for a sequence number.
fn is_contested(frame: &Frame<'_>, number: u64) -> bool {
    let mut requests = frame.honest().filter_map(|replica| SlotStatus::new(frame, replica.id(), number).request);
    let Some(first) = requests.next() else { return false };
    requests.any(|other| other != first)
}

/// Whether a running replica has at least accepted a request for a sequence number.
fn has_begun(frame: &Frame<'_>, number: u64) -> bool {
    let mut running = frame.config.group.ids().filter(|node| !frame.is_down(*node));
    running.any(|node| SlotStatus::new(frame, node, number).stage != Stage::Empty)
}
