//! The choice of the consumer, and of the stations on the way to it that get a lane.

use crate::checks::ledger::EventTrace;
use crate::core::config::{BUS, ORDERS, RELAY};
use crate::core::event::Envelope;
use crate::views::followed::{dead_letters, incidents};
use crate::views::frame::Frame;
use crate::views::outcome::{self, is_matched_by};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::selectable::Selectable;
use netsplit_toolkit::lanes::{self, Interest, LANES_MAX};
use netsplit_toolkit::past::Outage;
use std::cmp::Reverse;

/// A part that holds events. All but the last are in the order of an event's way.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Station {
    /// The order service's database, with its outbox.
    Database,
    /// The memory of the relay, or that of the order service if it has no outbox.
    Publisher,
    Bus,
    Queue,
    Consumer,
    /// Those of the queue, and those that the bus keeps for it.
    DeadLetters,
}

impl Station {
    pub(super) const WAY: [Station; 5] = [Station::Database, Station::Publisher, Station::Bus, Station::Queue, Station::Consumer];
}

/// The way from the order service to one queue and its consumer.
pub(super) struct Route {
    /// The indexes of the queue and the consumer; `None` if the design has none.
    pub(super) queue: Option<usize>,
    pub(super) consumer: Option<usize>,
    /// The node of each station of [`Station::WAY`].
    pub(super) path: [Option<NodeId>; 5],
    /// The stations with a lane, from top to bottom.
    pub(super) stations: Vec<Station>,
}

impl Route {
    /// Chooses the queue and consumer that the lanes show, and the stations on the way that get a lane. Of equally relevant
    /// routes, the first in the design wins. `chosen` are the lesson's nodes, which keep their lanes unless trouble elsewhere
    /// needs the room.
    pub(super) fn new(frame: &Frame<'_>, chosen: &[NodeId], outages: &[Outage]) -> Route {
        let design = frame.design;
        let consumers = design.consumers.iter().enumerate();
        let to_consumers = consumers.map(|(index, consumer)| Route::ending_at(frame, Some(consumer.queue), Some(index)));
        let unread_queues = (0..design.queues.len()).filter(|queue| design.readers_of(*queue).next().is_none());
        let to_unread_queues = unread_queues.map(|queue| Route::ending_at(frame, Some(queue), None));

        let best = to_consumers.chain(to_unread_queues).min_by_key(|route| Reverse(route.claims(frame, chosen, outages)));
        let mut route = best.unwrap_or_else(|| Route::ending_at(frame, None, None));
        route.stations = route.choose_stations(frame, chosen, outages);
        route
    }

    /// The route to a queue and a consumer, still without lanes.
    fn ending_at(frame: &Frame<'_>, queue: Option<usize>, consumer: Option<usize>) -> Route {
        let queue_node = queue.map(|index| frame.design.queue_node(index));
        let consumer_node = consumer.map(|index| frame.design.consumer_node(index));
        let path = [Some(ORDERS), Some(frame.publisher()), Some(BUS), queue_node, consumer_node];
        Route { queue, consumer, path, stations: Vec::new() }
    }

    /// The reasons to show this queue and consumer. The strongest comes first, so comparing two arrays ranks their routes.
    fn claims(&self, frame: &Frame<'_>, chosen: &[NodeId], outages: &[Outage]) -> [bool; 8] {
        let selected = frame.input.options.selected.as_deref().and_then(Selectable::parse);
        let is_poison = frame.traces.iter().any(|trace| trace.event.basket.poison);

        let is_selected = self.queue_or_consumer(&|node| selected == Some(Selectable::Node(node)));
        let is_blamed = self.queue_or_consumer(&|node| frame.order.is_some_and(|order| frame.blames(order, node)));
        let is_routed = frame.traces.iter().any(|trace| self.is_due(frame, trace));
        let is_chosen = self.queue_or_consumer(&|node| chosen.contains(&node));
        let has_incident = self.queue_or_consumer(&|node| has_followed_incident(frame, node));
        let fails_on_poison = is_poison && self.consumer.is_some_and(|index| !frame.design.consumers[index].survives_poison);
        let has_fault = self.queue_or_consumer(&|node| has_outage(outages, node) || frame.is_cut(BUS, node));
        let has_delivery = self.queue_or_consumer(&|node| frame.traces.iter().any(|trace| trace.at(node).delivered > 0));
        [is_selected, is_blamed, is_routed, is_chosen, has_incident, fails_on_poison, has_fault, has_delivery]
    }

    /// Whether the queue or the consumer passes a test. All routes share their other nodes.
    fn queue_or_consumer(&self, test: &dyn Fn(NodeId) -> bool) -> bool {
        self.node(Station::Queue).is_some_and(test) || self.node(Station::Consumer).is_some_and(test)
    }

    /// The stations that get a lane, from top to bottom. The consumer and any dead letters always do, and the others compete.
    fn choose_stations(&self, frame: &Frame<'_>, chosen: &[NodeId], outages: &[Outage]) -> Vec<Station> {
        let mut candidates = Vec::new();
        for station in [Station::Database, Station::Publisher, Station::Bus, Station::Queue] {
            if let Some(interest) = self.interest(frame, station, chosen, outages) {
                candidates.push((station, interest));
            }
        }
        let has_dead_letters = self.has_dead_letters(frame, chosen);
        let reserved_lanes = 1 + usize::from(has_dead_letters);
        let (mut stations, _) = lanes::choose(&candidates, LANES_MAX - reserved_lanes);
        if has_dead_letters {
            // Above the queue, the dead letters stay clear of the arrows to the consumer.
            let above_queue = stations.iter().take_while(|station| **station != Station::Queue).count();
            stations.insert(above_queue, Station::DeadLetters);
        }
        if self.consumer.is_some() {
            stations.push(Station::Consumer);
        }
        stations
    }

    /// The strength of a station's claim to a lane; `None` if the lesson has chosen other nodes and nothing went wrong here. The
    /// levels serve only as ranks here: `Evidence` beats `Fault`, then come `Operation` and `Interest::None`.
    fn interest(&self, frame: &Frame<'_>, station: Station, chosen: &[NodeId], outages: &[Outage]) -> Option<Interest> {
        let node = self.node(station)?;
        // Without an outbox the publisher shares its node with the database, so a lesson always names it by the relay.
        let node_in_lesson = if station == Station::Publisher { RELAY } else { node };
        if chosen.contains(&node_in_lesson) || (station == Station::Database && chosen.is_empty()) {
            return Some(Interest::Evidence);
        }
        let has_trouble = self.has_trouble(frame, station);
        if has_trouble && station == Station::Queue {
            Some(Interest::Evidence)
        } else if has_trouble || has_outage(outages, node) {
            Some(Interest::Fault)
        } else if !chosen.is_empty() {
            None
        } else if station == Station::Publisher && frame.has_outbox() {
            Some(Interest::None)
        } else {
            Some(Interest::Operation)
        }
    }

    /// Whether a station has repeated or lost the followed order's events, or holds up deliveries on this route.
    fn has_trouble(&self, frame: &Frame<'_>, station: Station) -> bool {
        match station {
            Station::Publisher => outcome::times_published(&frame.traces) > 1 || outcome::is_lost(frame, &frame.traces),
            Station::Bus => {
                let has_replayed = frame.traces.iter().any(|trace| trace.replayed > 0);
                has_replayed || frame.stuck.iter().any(|pending| Some(frame.target(pending).queue) == self.queue)
            }
            Station::Queue => {
                let Some(consumer) = self.node(Station::Consumer) else { return false };
                frame.traces.iter().any(|trace| {
                    let copies = trace.at(consumer);
                    // One delivery without a result is normal: the consumer may be working on it.
                    let is_redelivered = copies.delivered > copies.effects + copies.skipped + 1;
                    is_redelivered || copies.failed > 0 || copies.is_lost
                })
            }
            _ => false,
        }
    }

    /// Whether the followed order has been a dead letter, or the lesson gives its queue a limit of receives.
    fn has_dead_letters(&self, frame: &Frame<'_>, chosen: &[NodeId]) -> bool {
        let Some(queue) = self.node(Station::Queue) else { return false };
        if dead_letters(frame.ledger).any(|letter| letter.node == queue && frame.follows(letter.order)) {
            return true;
        }
        chosen.contains(&queue) && frame.world.plan().setting_at(queue, "max_receives").is_some_and(|limit| limit > 0)
    }

    pub(super) fn node(&self, station: Station) -> Option<NodeId> {
        self.path.get(station as usize).copied().flatten()
    }

    pub(super) fn lane(&self, station: Station) -> Option<usize> {
        self.stations.iter().position(|own| *own == station)
    }

    /// Whether a rule has sent an event to the route's queue, or would if it were published now.
    pub(super) fn is_due(&self, frame: &Frame<'_>, trace: &EventTrace) -> bool {
        let targets = frame.design.targets.iter().filter(|target| Some(target.queue) == self.queue);
        let mut rules = targets.map(|target| target.rule);
        if trace.published == 0
            && let Some(bus) = frame.bus()
        {
            let json = frame.design.json(&Envelope { id: 0, time_s: 0, replay: 0, event: trace.event });
            return rules.any(|rule| bus.patterns[rule].pattern.matches(&json));
        }
        rules.any(|rule| is_matched_by(trace, rule))
    }

    /// The names of the nodes on the way that have no lane, and of the other consumers.
    pub(super) fn left_out(&self, frame: &Frame<'_>) -> Vec<String> {
        let mut nodes: Vec<NodeId> = self.path.iter().flatten().copied().filter(|node| !self.shows(*node)).collect();
        // Without an outbox, the order service is on the path twice.
        nodes.dedup();
        for consumer in 0..frame.design.consumers.len() {
            if Some(consumer) != self.consumer {
                nodes.push(frame.design.consumer_node(consumer));
            }
        }
        nodes.into_iter().map(|node| frame.short_name(node)).collect()
    }

    fn shows(&self, node: NodeId) -> bool {
        self.stations.iter().any(|station| self.node(*station) == Some(node))
    }
}

fn has_outage(outages: &[Outage], node: NodeId) -> bool {
    outages.iter().any(|outage| outage.node == node)
}

/// Whether one of the latest incidents happened to the followed order at this node.
fn has_followed_incident(frame: &Frame<'_>, node: NodeId) -> bool {
    incidents(frame.ledger).any(|incident| incident.node == node && frame.follows(incident.order))
}
