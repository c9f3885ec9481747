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
        let number = shown_number(frame, speaker);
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
    let traitors = Vec::from_iter(frame.config.group.ids().filter(|node| frame.world.is_traitor(*node)));
    if let Some(&traitor) = traitors.iter().find(|node| has_turn(frame, **node)) {
        return traitor;
    }
    if let Some(&played) = traitors.iter().find(|node| frame.is_you(**node)) {
        return played;
    }
    if traitors.contains(&primary) {
        return primary;
    }
    match traitors.first() {
        Some(&first) if frame.config.group.replicas <= FEW => first,
        _ => NodeId(0),
    }
}

/// Whether a node is a traitor with a drafted message that waits to be sent.
fn has_turn(frame: &Frame<'_>, node: NodeId) -> bool {
    frame.world.traitor(node).is_some_and(|traitor| !traitor.drafts.is_empty())
}

/// The sequence number that the picture shows: that of a dispute, else that of the speaker's turn, else the open one.
fn shown_number(frame: &Frame<'_>, speaker: NodeId) -> u64 {
    if let Some(disputed) = frame.checks.decision_log.disputed {
        return disputed;
    }
    drafted_number(frame, speaker).unwrap_or_else(|| open_number(frame))
}

/// The number that the speaker's turn is about.
fn drafted_number(frame: &Frame<'_>, speaker: NodeId) -> Option<u64> {
    let draft = frame.world.traitor(speaker)?.drafts.front()?;
    Some(told::phase(&draft.message)?.number)
}

/// The first unfinished number for which honest replicas hold different requests, else the oldest unfinished one if work on it has
/// begun, else the last finished one (1 at the start).
fn open_number(frame: &Frame<'_>) -> u64 {
    let Some(highest_executed) = frame.honest().map(Replica::executed).max() else {
        return number_at_stop(frame);
    };
    let finished = finished_number(frame, highest_executed);
    let next = finished + 1;
    for number in next..=highest_executed + frame.config.in_flight {
        if is_contested(frame, number) {
            return number;
        }
    }
    if has_begun(frame, next) { next } else { finished.max(1) }
}

/// The number at which the replicas stopped, when all honest ones are down.
fn number_at_stop(frame: &Frame<'_>) -> u64 {
    let mut executed = 0;
    for node in frame.config.group.ids() {
        if let Some(replica) = frame.replica(node) {
            executed = executed.max(replica.executed());
        }
    }
    executed + 1
}

/// The last number that all honest replicas have executed. One that is far behind does not count, because it would hold the
/// picture in the past.
fn finished_number(frame: &Frame<'_>, highest_executed: u64) -> u64 {
    let mut finished = highest_executed;
    for replica in frame.honest() {
        let keeps_up = replica.executed() + frame.config.in_flight >= highest_executed;
        if keeps_up {
            finished = finished.min(replica.executed());
        }
    }
    finished
}

/// Whether honest replicas hold different requests for a sequence number.
fn is_contested(frame: &Frame<'_>, number: u64) -> bool {
    let mut seen = None;
    for replica in frame.honest() {
        let Some(request) = SlotStatus::new(frame, replica.id(), number).request else { continue };
        if seen.is_some_and(|other| other != request) {
            return true;
        }
        seen = Some(request);
    }
    false
}

/// Whether a running replica has at least accepted a request for a sequence number.
fn has_begun(frame: &Frame<'_>, number: u64) -> bool {
    let mut running = frame.config.group.ids().filter(|node| !frame.is_down(*node));
    running.any(|node| SlotStatus::new(frame, node, number).stage != Stage::Empty)
}
