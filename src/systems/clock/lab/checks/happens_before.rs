//! True happens-before among the events of processes (Lamport 1978): the order at each process, and from send to receive.
//!
//! Sending a join request is not an event, so the request carries the past of the sender's previous event.
//!
//! A lane is one incarnation of a process. A restarted process counts as new: its earlier events enter its past only through
//! messages. Each event stores how many events of each lane are in its past.
//!
//! An event can be dropped once it is in the past of every live lane, since no later event will be concurrent with it. So only
//! events that some lane has not seen are stored, at most [`KEPT_MAX`] per lane. The most recent ones stay too, because a late message
//! can give a restarted process an older past than any other lane has.
//!
//! Once the limits leave the past of any event unknown, comparing stops.

use crate::core::stamp::Stamp;
use netsplit_base::{EventId, NodeId, encode_fields};
use std::collections::VecDeque;
use std::sync::Arc;

/// Maximum events kept per lane. Beyond it, not every pair can be compared.
pub(super) const KEPT_MAX: usize = 4_096;
/// The number of recent events that stay in any case, shared among the processes.
const RECENT: usize = 384;
/// Maximum number of lanes. Beyond it, comparing stops.
const LANES_MAX: usize = 256;
/// The number of events between two sweeps, which drop the events that are no longer needed.
const SWEEP_EVERY: u32 = 32;

/// An event with its true causal past and its timestamp.
#[derive(Clone, Debug)]
pub(super) struct Seen {
    pub(super) event: EventId,
    pub(super) at_us: u64,
    /// The number of events of each lane in its past, including itself. Lanes beyond the end count as 0.
    past: Arc<[u32]>,
    pub(super) stamp: Stamp,
}

encode_fields!(Seen { past, stamp; skip event, at_us });

#[derive(Clone, Debug)]
struct Lane {
    node: NodeId,
    /// The `Started` event of this incarnation.
    from: EventId,
    living: bool,
    /// The first event, kept for lanes that start later and have seen none.
    first: Option<Seen>,
    /// The number of events that were dropped from the front of `kept`.
    forgotten: u32,
    kept: VecDeque<Seen>,
}

encode_fields!(Lane { node, living, kept; skip from, first, forgotten });

impl Lane {
    fn count(&self) -> u32 {
        self.forgotten + self.kept.len() as u32
    }

    /// Event number `n`, from 0; `None` if it was dropped or has not happened.
    fn get(&self, n: u32) -> Option<&Seen> {
        match n.checked_sub(self.forgotten) {
            Some(at) => self.kept.get(at as usize),
            None => self.first.as_ref().filter(|_| n == 0),
        }
    }
}

/// The causal past of a message.
enum Sent {
    /// The send event: its lane, and its index in `kept`.
    Event(usize, usize),
    /// The sender had no event before it sent the message.
    Nothing,
    /// The send event was dropped from this lane.
    Forgotten(usize),
}

/// The happens-before relation across all lanes.
#[derive(Clone, Debug, Default)]
pub(super) struct HappensBefore {
    lanes: Vec<Lane>,
    /// The living lane of each node.
    current: Vec<Option<usize>>,
    since_sweep: u32,
    /// Whether some pair of events could not be compared.
    pub(super) lost: bool,
    /// Whether comparing has stopped, because the past of some event is unknown.
    pub(super) over: bool,
}

// The stored events of each lane, without their ids. There are no lanes once comparing has stopped.
encode_fields!(HappensBefore { lost, lanes; skip current, since_sweep, over });

/// The events that a new event is compared with.
pub(super) struct Around<'a> {
    /// The previous event of the same process.
    pub(super) before: Option<&'a Seen>,
    /// The send event of the message that the new event receives.
    pub(super) cause: Option<&'a Seen>,
    /// For each other lane, the first and last event outside its past. Timestamps grow along a lane, so if both compare as
    /// concurrent, so do all events between them.
    pub(super) concurrent: Vec<&'a Seen>,
    pub(super) event: &'a Seen,
}

impl HappensBefore {
    pub(super) fn new(nodes: usize) -> HappensBefore {
        HappensBefore { current: vec![None; nodes], ..HappensBefore::default() }
    }

    /// Begins a lane for a process that starts or restarts.
    pub(super) fn begin(&mut self, node: NodeId, from: EventId) {
        let Some(current) = self.current.get_mut(node.index()) else { return };
        if current.is_some_and(|lane| self.lanes[lane].first.is_none()) {
            // Nothing happened since the last start: one lane is enough for both.
            return;
        }
        if let Some(lane) = current.take().and_then(|lane| self.lanes.get_mut(lane)) {
            lane.living = false;
        }
        if self.lanes.len() >= LANES_MAX {
            return self.end();
        }
        *current = Some(self.lanes.len());
        self.lanes.push(Lane { node, from, living: true, first: None, forgotten: 0, kept: VecDeque::new() });
    }

    /// Stops comparing for the rest of the run.
    fn end(&mut self) {
        *self = HappensBefore { lost: true, over: true, ..HappensBefore::default() };
    }

    /// Adds an event of a process. If it receives a message, `cause` is the send event. Returns the events to compare it with, or
    /// `None` if too many were dropped.
    pub(super) fn add(
        &mut self,
        node: NodeId,
        (event, at_us): (EventId, u64),
        cause: Option<EventId>,
        stamp: Stamp,
    ) -> Option<Around<'_>> {
        let own = (*self.current.get(node.index())?)?;
        let mut past: Vec<u32> = self.lanes[own].kept.back().map_or(Vec::new(), |seen| seen.past.to_vec());
        past.resize(self.lanes.len(), 0);
        match cause.map_or(Sent::Nothing, |cause| self.sent(cause)) {
            Sent::Event(lane, at) => {
                let theirs = &self.lanes[lane].kept[at].past;
                past.iter_mut().zip(theirs.iter()).for_each(|(mine, theirs)| *mine = (*mine).max(*theirs));
            }
            Sent::Forgotten(lane) if past[lane] < self.lanes[lane].forgotten => {
                self.end();
                return None;
            }
            // An event that every lane had seen adds nothing.
            Sent::Forgotten(_) => {}
            Sent::Nothing => {}
        }
        past[own] += 1;
        let seen = Seen { event, at_us, past: past.into(), stamp };
        let lane = &mut self.lanes[own];
        lane.first.get_or_insert_with(|| seen.clone());
        lane.kept.push_back(seen);
        self.since_sweep += 1;
        if self.since_sweep >= SWEEP_EVERY {
            self.since_sweep = 0;
            self.sweep();
        }
        self.notice_gaps(own);
        self.around(own, cause)
    }

    /// The kept events of all incarnations of a node, oldest first.
    pub(super) fn of(&self, node: NodeId) -> impl Iterator<Item = &Seen> {
        let lanes = self.lanes.iter().filter(move |lane| lane.node == node);
        lanes.flat_map(|lane| lane.first.iter().filter(|_| lane.forgotten > 0).chain(&lane.kept))
    }

    fn sent(&self, cause: EventId) -> Sent {
        let node = cause.place().node();
        let lanes = self.lanes.iter().enumerate().rev();
        let Some((n, lane)) = lanes.filter(|(_, lane)| lane.node == node).find(|(_, lane)| lane.from <= cause) else {
            return Sent::Nothing;
        };
        let is_before_first = lane.first.as_ref().is_none_or(|first| cause < first.event);
        match lane.kept.partition_point(|seen| seen.event <= cause) {
            0 if !is_before_first => Sent::Forgotten(n),
            0 => Sent::Nothing,
            after => Sent::Event(n, after - 1),
        }
    }

    /// Sets `lost` if an event needed for comparison was dropped. That can happen because a restarted process has an empty past.
    fn notice_gaps(&mut self, own: usize) {
        let Some(event) = self.lanes[own].kept.back() else { return };
        let gap = self.lanes.iter().enumerate().filter(|(n, _)| *n != own).any(|(n, lane)| {
            let known = event.past.get(n).copied().unwrap_or(0);
            known < lane.count() && lane.get(known).is_none()
        });
        self.lost |= gap;
    }

    fn around(&self, own: usize, cause: Option<EventId>) -> Option<Around<'_>> {
        let event = self.lanes[own].kept.back()?;
        let mut concurrent = Vec::new();
        for (n, lane) in self.lanes.iter().enumerate().filter(|(n, _)| *n != own) {
            let (known, count) = (event.past.get(n).copied().unwrap_or(0), lane.count());
            if known < count {
                concurrent.extend(lane.get(known));
                concurrent.extend(lane.kept.back().filter(|_| known + 1 < count));
            }
        }
        let kept = &self.lanes[own].kept;
        let before = kept.len().checked_sub(2).and_then(|at| kept.get(at));
        let cause = cause.and_then(|cause| match self.sent(cause) {
            Sent::Event(lane, at) => self.lanes[lane].kept.get(at),
            Sent::Nothing | Sent::Forgotten(_) => None,
        });
        Some(Around { before, cause, concurrent, event })
    }

    /// Drops events that every live lane has seen, except the recent ones of each lane.
    fn sweep(&mut self) {
        let recent = (RECENT / self.current.len().max(1)).max(2);
        let living = self.lanes.iter().filter(|lane| lane.living);
        let latest: Vec<Option<Arc<[u32]>>> = living.map(|lane| lane.kept.back().map(|seen| seen.past.clone())).collect();
        for n in 0..self.lanes.len() {
            let known = |past: &Option<Arc<[u32]>>| past.as_ref().and_then(|past| past.get(n).copied()).unwrap_or(0);
            let by_all = latest.iter().map(known).min().unwrap_or(0);
            let lane = &mut self.lanes[n];
            while lane.kept.len() > recent && (lane.forgotten < by_all || lane.kept.len() > KEPT_MAX) {
                self.lost |= lane.forgotten >= by_all;
                lane.kept.pop_front();
                lane.forgotten += 1;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_base::Place;
    use netsplit_base::ids::PlaceKind;
    use proptest::prelude::*;
    use std::collections::BTreeSet;

    fn id(node: u16, n: u32) -> EventId {
        EventId::new(Place::of_node(PlaceKind::Node, NodeId(node)), n)
    }

    type Incarnation = (u16, u32);

    /// An event of the model: its id, its process and incarnation, and its causal past.
    #[derive(Clone)]
    struct ModelEvent(EventId, Incarnation, BTreeSet<EventId>);

    proptest! {
        /// Against sets of events, with restarts: the neighbours are those that they should be.
        #[test]
        fn neighbors_match_the_true_causal_order(steps in proptest::collection::vec((0..3u16, 0..4u8, any::<prop::sample::Index>()), 1..200)) {
            let mut order = HappensBefore::new(3);
            (0..3).for_each(|node| order.begin(NodeId(node), id(node, 0)));
            let (mut counts, mut incarnations) = ([0u32; 3], [0u32; 3]);
            let mut all: Vec<ModelEvent> = Vec::new();
            for (node, what, which) in steps {
                if what == 3 && all.len() % 17 == 16 {
                    order.begin(NodeId(node), id(node, counts[node as usize]));
                    incarnations[node as usize] += 1;
                    continue;
                }
                let me = (node, incarnations[node as usize]);
                let before = all.iter().rev().find(|earlier| earlier.1 == me).cloned();
                let cause = (what == 1 && !all.is_empty()).then(|| all[which.index(all.len())].clone()).filter(|earlier| earlier.1.0 != node);
                let event = id(node, counts[node as usize]);
                counts[node as usize] += 1;
                let mut past: BTreeSet<EventId> = before.iter().chain(&cause).flat_map(|earlier| earlier.2.iter().copied()).collect();
                past.insert(event);
                let around = order.add(NodeId(node), (event, 0), cause.as_ref().map(|earlier| earlier.0), Stamp::default());
                let Some(around) = around else {
                    prop_assert!(order.over, "it has a lane");
                    break;
                };
                prop_assert_eq!(around.event.event, event);
                prop_assert_eq!(around.before.map(|seen| seen.event), before.map(|earlier| earlier.0));
                let concurrent: Vec<EventId> = around.concurrent.iter().map(|seen| seen.event).collect();
                let count: u32 = around.event.past.iter().sum();
                all.push(ModelEvent(event, me, past.clone()));
                if order.lost {
                    break;
                }
                prop_assert_eq!(count as usize, past.len());
                prop_assert!(concurrent.iter().all(|earlier| !past.contains(earlier)));
                for incarnation in all.iter().map(|earlier| earlier.1).filter(|incarnation| *incarnation != me) {
                    let mut outside = all.iter().filter(|earlier| earlier.1 == incarnation && !past.contains(&earlier.0)).map(|earlier| earlier.0);
                    if let Some(first) = outside.next() {
                        let last = outside.next_back().unwrap_or(first);
                        prop_assert!(concurrent.contains(&first) && concurrent.contains(&last));
                    }
                }
            }
        }
    }

    #[test]
    fn events_known_to_all_processes_are_pruned() {
        let mut order = HappensBefore::new(2);
        (0..2).for_each(|node| order.begin(NodeId(node), id(node, 0)));
        for n in 0..10_000 {
            order.add(NodeId(0), (id(0, n), 0), n.checked_sub(1).map(|n| id(1, n)), Stamp::default());
            order.add(NodeId(1), (id(1, n), 0), Some(id(0, n)), Stamp::default());
        }
        assert!(order.lanes.iter().all(|lane| lane.kept.len() < RECENT) && !order.lost);
        // Events that no other lane has seen are kept, up to the limit.
        for n in 10_000..20_000 {
            order.add(NodeId(0), (id(0, n), 0), None, Stamp::default());
        }
        assert!(order.lost && order.lanes[0].kept.len() <= KEPT_MAX + SWEEP_EVERY as usize);
    }

    #[test]
    fn more_incarnations_than_lanes_stop_the_comparison() {
        let incarnations = |count: u32, with_events: bool| {
            let mut order = HappensBefore::new(2);
            order.begin(NodeId(0), id(0, 0));
            for incarnation in 0..count {
                order.begin(NodeId(1), id(1, 2 * incarnation));
                if with_events {
                    order.add(NodeId(1), (id(1, 2 * incarnation + 1), 0), None, Stamp::default());
                }
            }
            order
        };
        let most = LANES_MAX as u32 - 1;
        assert!(!incarnations(most, true).over);
        let mut order = incarnations(most + 1, true);
        assert!(order.lost && order.over);
        let newest = id(1, 2 * most + 1);
        assert!(order.add(NodeId(0), (id(0, 1), 0), Some(newest), Stamp::default()).is_none(), "its past is not known");
        assert!(!incarnations(10 * most, false).over, "an incarnation without an event takes no room");
    }

    #[test]
    fn a_pruned_message_is_not_compared() {
        let mut order = HappensBefore::new(3);
        (0..3).for_each(|node| order.begin(NodeId(node), id(node, 0)));
        // S2 knows of S1, and S3 soon knows of both.
        order.add(NodeId(0), (id(0, 1), 0), None, Stamp::default());
        order.add(NodeId(1), (id(1, 1), 0), Some(id(0, 1)), Stamp::default());
        let old = id(1, 1);
        for n in 2..400 {
            order.add(NodeId(0), (id(0, n), 0), Some(id(2, n - 1)), Stamp::default());
            order.add(NodeId(1), (id(1, n), 0), Some(id(0, n)), Stamp::default());
            order.add(NodeId(2), (id(2, n), 0), Some(id(1, n)), Stamp::default());
        }
        order.begin(NodeId(2), id(2, 400));
        assert!(order.add(NodeId(2), (id(2, 401), 0), Some(old), Stamp::default()).is_none() && order.over);
    }

    #[test]
    fn a_late_message_to_a_restarted_process_is_compared() {
        let mut order = HappensBefore::new(2);
        (0..2).for_each(|node| order.begin(NodeId(node), id(node, 0)));
        for n in 1..100 {
            order.add(NodeId(0), (id(0, n), 0), Some(id(1, n - 1)), Stamp::default());
            order.add(NodeId(1), (id(1, n), 0), Some(id(0, n)), Stamp::default());
        }
        order.begin(NodeId(1), id(1, 100));
        assert!(order.add(NodeId(1), (id(1, 101), 0), Some(id(0, 5)), Stamp::default()).is_some() && !order.lost);
    }

    #[test]
    fn a_message_without_an_event_has_the_event_before_it_in_its_past() {
        let mut order = HappensBefore::new(2);
        (0..2).for_each(|node| order.begin(NodeId(node), id(node, 0)));
        order.add(NodeId(0), (id(0, 1), 0), None, Stamp::default());
        let around = order.add(NodeId(1), (id(1, 1), 0), Some(id(0, 4)), Stamp::default()).expect("it has a lane");
        assert_eq!(around.cause.map(|seen| seen.event), Some(id(0, 1)));
        assert!(around.concurrent.is_empty());
        // A restarted process has none.
        order.begin(NodeId(0), id(0, 5));
        let around = order.add(NodeId(1), (id(1, 2), 0), Some(id(0, 6)), Stamp::default()).expect("it has a lane");
        assert!(around.cause.is_none());
    }
}
