//! Causal cones: what an intervention can have changed, and the proof that nothing else did.
//!
//! Happens-before has two edges: an event comes after its predecessor at the same node, and after its cause. Events at links,
//! disks and the plan order nothing between nodes. [`Cone::after`] follows these edges in one trace.
//!
//! [`Change`] compares two branches from one moment, the original and the one after an intervention. An event that one branch
//! lacks (a message that was dropped) has no edges there, so the cone is computed for both branches together, as the time
//! from which each node may be different:
//!
//! 1. *Seeds.* An action on a node changes that node from its time on. An action on links or on a message changes the
//!    receiver from the first delivery on such a link that the two branches do not have in common. The delivery of the message
//!    itself is always one: at the same microsecond it may change places with others.
//! 2. *Edges.* A node is changed from the first event on that, in either branch, has a cause at a changed node.
//! 3. *Queues.* A message that joins a slow node's queue takes another's place before its own delivery, which alone is an
//!    event. So a node is changed, too, from the first message on that its full queue turns away in one branch only, if
//!    anything that can send to it is changed by then.
//!
//! Everything else must be identical in id, time and content: [`Change::outside`].

use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, NodeId};
use netsplit_sim::plan::{Action, Cluster, Cut, Intervention, MessageAct};
use netsplit_sim::trace::{Event, EventKind, Loss};
use std::collections::{BTreeMap, BTreeSet};

/// The events of one trace that a set of seeds may have influenced: the seeds, and everything after them by the two edges of
/// happens-before.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Cone {
    /// Indexes of the events inside, into the list that was given, ascending.
    pub(crate) positions: Vec<usize>,
}

impl Cone {
    /// The cone of some events in a trace, which is a list of consecutive events.
    pub(crate) fn after(events: &[Event], seeds: &[EventId]) -> Cone {
        let mut inside: BTreeSet<EventId> = seeds.iter().copied().collect();
        let mut nodes: BTreeSet<NodeId> = BTreeSet::new();
        let mut positions = Vec::new();
        for (position, event) in events.iter().enumerate() {
            let node = event.node();
            if inside.contains(&event.id) || inside.contains(&event.cause) || node.is_some_and(|node| nodes.contains(&node)) {
                inside.insert(event.id);
                nodes.extend(node);
                positions.push(position);
            }
        }
        Cone { positions }
    }

    /// True if the event at this index is inside.
    pub(crate) fn contains(&self, position: usize) -> bool {
        self.positions.binary_search(&position).is_ok()
    }
}

/// What an action is aimed at.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Aim {
    /// Nodes that it changes.
    pub(crate) nodes: BTreeSet<NodeId>,
    /// Directed links that it changes.
    pub(crate) links: BTreeSet<(NodeId, NodeId)>,
    /// Messages that it changes.
    pub(crate) messages: BTreeSet<EventId>,
}

impl Aim {
    /// The aim of an action in a cluster.
    pub(crate) fn of(action: &Action, cluster: Cluster) -> Aim {
        let all: Vec<NodeId> = (0..cluster.nodes() as u16).map(NodeId).collect();
        let mut aim = Aim::default();
        match action {
            Action::Crash(node) | Action::Pause(node) | Action::Resume(node) => aim.node(*node),
            Action::Restart { node, .. } | Action::Slow { node, .. } => aim.node(*node),
            Action::Clock { node, .. } | Action::Disk { node, .. } | Action::Traitor { node, .. } => aim.node(*node),
            Action::Request { client, .. } => aim.node(*client),
            // Only the system knows which node handles it. The action's event happens there, and `Change::of` follows that.
            Action::System { .. } => {}
            Action::Choose(item) => aim.item(*item),
            Action::Message { message, act } => {
                aim.item(*message);
                aim.links.extend(action.emptied_link());
                if let MessageAct::Swap(other) = act {
                    aim.item(*other);
                }
            }
            Action::Cut(Cut::Islands(sides)) => aim.links_across(sides, &all),
            Action::Cut(Cut::Isolate(node)) => aim.links_both_ways(&[*node], &all),
            Action::Cut(Cut::OneWay { from, to }) => aim.links_one_way(from, to),
            Action::Cut(Cut::Links(links)) | Action::Clog { links, .. } => aim.listed_links(links),
            Action::Hold(links) | Action::Release(links) | Action::Heal(links) if !links.is_empty() => aim.listed_links(links),
            Action::Channel(rule) => {
                let senders = if rule.select.from.is_empty() { &all } else { &rule.select.from };
                let receivers = if rule.select.to.is_empty() { &all } else { &rule.select.to };
                aim.links_one_way(senders, receivers);
            }
            Action::SwizzleClog { nodes, .. } => aim.links_both_ways(nodes, &all),
            Action::Redraw(_) | Action::StopDrawing => {
                for node in &all {
                    aim.node(*node);
                }
                aim.links_one_way(&all, &all);
            }
            Action::Cut(_) | Action::ResetChannels | Action::Heal(_) | Action::Hold(_) | Action::Release(_) => {
                aim.links_one_way(&all, &all);
            }
        }
        aim
    }

    fn node(&mut self, node: NodeId) {
        self.nodes.insert(node);
    }

    fn link(&mut self, from: NodeId, to: NodeId) {
        self.links.insert((from, to));
    }

    fn listed_links(&mut self, links: &[(NodeId, NodeId)]) {
        for &(from, to) in links {
            self.link(from, to);
        }
    }

    /// Adds the link from each sender to each receiver to those that the action changes.
    fn links_one_way(&mut self, senders: &[NodeId], receivers: &[NodeId]) {
        for &from in senders {
            for &to in receivers {
                self.link(from, to);
            }
        }
    }

    fn links_both_ways(&mut self, nodes: &[NodeId], peers: &[NodeId]) {
        self.links_one_way(nodes, peers);
        self.links_one_way(peers, nodes);
    }

    /// Adds the links that a partition into these sides cuts. The nodes that no side lists form one more side.
    fn links_across(&mut self, sides: &[Vec<NodeId>], all: &[NodeId]) {
        let side_of = |node| sides.iter().position(|side| side.contains(&node));
        for &from in all {
            for &to in all {
                if side_of(from) != side_of(to) {
                    self.link(from, to);
                }
            }
        }
    }

    fn item(&mut self, item: EventId) {
        match link_of(item) {
            Some((from, to)) => {
                self.messages.insert(item);
                self.link(from, to);
            }
            None => self.node(item.place().node()),
        }
    }
}

/// The link of a message or of a loss.
fn link_of(item: EventId) -> Option<(NodeId, NodeId)> {
    let place = item.place();
    match place.kind() {
        PlaceKind::Link | PlaceKind::Copy | PlaceKind::HandCopy | PlaceKind::Loss => Some((place.node(), place.to())),
        _ => None,
    }
}

/// What may differ between two branches from one moment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Change {
    aim: Aim,
    at_us: u64,
    /// The id of the intervention. Its events are inside the cone.
    action_id: EventId,
    /// Planned actions that missed their target in one of the branches.
    missed: BTreeSet<EventId>,
    /// The time from which each node may be different, microseconds; nodes not named are untouched.
    pub(crate) nodes: BTreeMap<NodeId, u64>,
}

/// An event outside the cone that differs between two branches: the intervention changed more than it may.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Outside {
    /// The event of the original branch; `None` if it has no more.
    pub(crate) original: Option<Event>,
    /// The event of the changed branch; `None` if it has no more.
    pub(crate) changed: Option<Event>,
}

impl Change {
    /// What `intervention` may have changed. Both branches are lists of all events from the intervention on, the changed one
    /// with the intervention's event first, and reach up to the same time.
    pub(crate) fn of(intervention: &Intervention, cluster: Cluster, original: &[Event], changed: &[Event]) -> Change {
        let aim = Aim::of(&intervention.action, cluster);
        let at_us = intervention.at.at_us;
        let action_id = EventId::new(netsplit_base::Place::hand(), intervention.n);
        let misses = original.iter().chain(changed).filter(|event| event.kind == EventKind::Missed);
        let missed = misses.map(|event| event.id).collect();
        let nodes = aim.nodes.iter().map(|node| (*node, at_us)).collect();
        let mut change = Change { aim, at_us, action_id, missed, nodes };
        change.seed_receivers(original, changed);
        change.spread(original, changed);
        change
    }

    /// Marks as changed the receivers of the links and messages that the action aims at, each from its first affected delivery.
    fn seed_receivers(&mut self, original: &[Event], changed: &[Event]) {
        let whole_link = self.aim.messages.is_empty();
        for (sender, receiver) in self.aim.links.clone() {
            if let Some(at_us) = first_difference((sender, receiver), whole_link, original, changed) {
                self.touch(receiver, at_us);
            }
        }
        // A targeted message always counts, because it may change places with others of the same microsecond.
        for event in original.iter().chain(changed) {
            if event.kind == EventKind::Delivered
                && self.aim.messages.contains(&event.item)
                && let Some(receiver) = event.node()
            {
                self.touch(receiver, event.at_us);
            }
        }
    }

    /// Extends `self.nodes`, the time from which each node may differ between the branches, to a fixed point. A change spreads
    /// from cause to effect, and to a node whose queue overflows in only one branch.
    fn spread(&mut self, original: &[Event], changed: &[Event]) {
        let original_by_id = by_id(original);
        let changed_by_id = by_id(changed);
        let original_overflows = overflows(original);
        let changed_overflows = overflows(changed);
        // One pass is not enough, because causes at the same microsecond may be found in any order.
        loop {
            let before = self.nodes.clone();
            for overflow in original_overflows.symmetric_difference(&changed_overflows) {
                self.follow_overflow(overflow);
            }
            self.follow_causes(original, &original_by_id);
            self.follow_causes(changed, &changed_by_id);
            if self.nodes == before {
                return;
            }
        }
    }

    /// Marks as changed a node whose queue overflows in only one branch, if the intervention can explain that: it changed a link
    /// to the node, or some node, which may be a sender, has changed by then.
    fn follow_overflow(&mut self, overflow: &Overflow) {
        let has_changed_link = self.aim.links.iter().any(|(_, to)| *to == overflow.receiver);
        if has_changed_link || self.nodes.values().any(|from_us| *from_us <= overflow.at_us) {
            self.touch(overflow.receiver, overflow.at_us);
        }
    }

    /// Marks a node as changed from the time at which it handles the intervention, or an event whose cause may have changed.
    fn follow_causes(&mut self, events: &[Event], by_id: &BTreeMap<EventId, &Event>) {
        for event in events {
            let Some(node) = event.node() else { continue };
            let has_changed_cause = by_id.get(&event.cause).is_some_and(|cause| self.contains(cause));
            if has_changed_cause || event.item == self.action_id {
                self.touch(node, event.at_us);
            }
        }
    }

    /// Marks a node as changed from this time onward, unless it is marked from an earlier time.
    fn touch(&mut self, node: NodeId, at_us: u64) {
        let known = self.nodes.entry(node).or_insert(at_us);
        *known = at_us.min(*known);
    }

    fn touched(&self, node: NodeId, at_us: u64) -> bool {
        self.nodes.get(&node).is_some_and(|from_us| *from_us <= at_us)
    }

    /// True if an event of either branch is inside the cone.
    pub(crate) fn contains(&self, event: &Event) -> bool {
        if event.at_us < self.at_us {
            return false;
        }
        if event.item == self.action_id {
            return true;
        }
        match (event.id.place().kind(), link_of(event.id)) {
            (PlaceKind::Node, _) => self.touched(event.id.place().node(), event.at_us),
            // The sender's messages may be others, or the receiver may be down, or the link is aimed at.
            (_, Some(link)) => {
                self.touched(link.0, event.at_us) || self.touched(link.1, event.at_us) || self.aim.links.contains(&link)
            }
            // A planned action may find its target in one branch only.
            _ => self.missed.contains(&event.id),
        }
    }

    /// The first event outside the cone that is not identical in both branches.
    pub(crate) fn outside(&self, original: &[Event], changed: &[Event]) -> Option<Outside> {
        let mut ours = original.iter().filter(|event| !self.contains(event));
        let mut theirs = changed.iter().filter(|event| !self.contains(event));
        loop {
            let pair = Outside { original: ours.next().copied(), changed: theirs.next().copied() };
            match (pair.original, pair.changed) {
                (None, None) => return None,
                (a, b) if a == b => {}
                _ => return Some(pair),
            }
        }
    }
}

fn by_id(events: &[Event]) -> BTreeMap<EventId, &Event> {
    events.iter().map(|event| (event.id, event)).collect()
}

/// A message that was lost because its receiver's queue was full.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Overflow {
    message: EventId,
    receiver: NodeId,
    at_us: u64,
}

fn overflows(events: &[Event]) -> BTreeSet<Overflow> {
    let lost = events.iter().filter(|event| event.loss() == Some(Loss::QueueFull));
    lost.map(|event| Overflow { message: event.item, receiver: event.peer, at_us: event.at_us }).collect()
}

/// The arrival of a message, with its place among the events of the same microsecond.
#[derive(PartialEq)]
struct Delivery {
    message: EventId,
    at_us: u64,
    /// It differs between two branches if the message changed places with another one.
    event: EventId,
    /// The number of earlier planned actions. It differs if the message changed places with one of them.
    planned_before: usize,
}

/// The deliveries on a link in order, for comparing two branches. If the intervention acts on the `whole_link` rather than on
/// single messages, each also counts the planned actions before it, so that changing places with one is a difference.
fn deliveries(link: (NodeId, NodeId), whole_link: bool, events: &[Event]) -> Vec<Delivery> {
    let mut deliveries = Vec::new();
    let mut planned_before = 0;
    for event in events {
        if whole_link && event.id.place().kind() == PlaceKind::Plan {
            planned_before += 1;
        }
        if event.kind == EventKind::Delivered && link_of(event.item) == Some(link) {
            deliveries.push(Delivery { message: event.item, at_us: event.at_us, event: event.id, planned_before });
        }
    }
    deliveries
}

/// The time of the first delivery on a link that only one of two branches has. `None` if their deliveries are the same.
fn first_difference(link: (NodeId, NodeId), whole_link: bool, original: &[Event], changed: &[Event]) -> Option<u64> {
    let original = deliveries(link, whole_link, original);
    let changed = deliveries(link, whole_link, changed);
    let common = original.iter().zip(&changed).take_while(|(a, b)| a == b).count();
    match (original.get(common), changed.get(common)) {
        (Some(a), Some(b)) => Some(a.at_us.min(b.at_us)),
        (Some(only), None) | (None, Some(only)) => Some(only.at_us),
        (None, None) => None,
    }
}
