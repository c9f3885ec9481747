//! The choice of the consumer, and of the stations on the way to it that get a lane.

use crate::base::NodeId;
use crate::drawing::frame::ViewFrame;
use crate::drawing::selectable::Selectable;
use crate::systems::bus::checks::ledger::{EventTrace, IncidentKind};
use crate::systems::bus::core::config::{BUS, ORDERS, RELAY};
use crate::systems::bus::core::event::Envelope;
use crate::systems::bus::views::followed::incidents;
use crate::systems::bus::views::frame::Frame;
use crate::systems::bus::views::outcome;
use crate::systems::lanes::{self, Interest, LANES_MAX};
use crate::systems::past::Outage;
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
    /// `chosen` are the lesson's nodes. They keep their lanes unless the reader's run needs the room.
    pub(super) fn new(frame: &Frame<'_>, chosen: &[NodeId], outages: &[Outage]) -> Route {
        let design = frame.design;
        let to = |queue: Option<usize>, consumer: Option<usize>| {
            let [queue_node, consumer_node] =
                [queue.map(|at| design.queue_node(at)), consumer.map(|at| design.consumer_node(at))];
            let path = [Some(ORDERS), Some(frame.publisher()), Some(BUS), queue_node, consumer_node];
            Route { queue, consumer, path, stations: Vec::new() }
        };
        let routes = design.consumers.iter().zip(0..).map(|(consumer, at)| to(Some(consumer.queue), Some(at)));
        let unread = (0..design.queues.len()).filter(|queue| design.readers_of(*queue).next().is_none());
        let routes = routes.chain(unread.map(|queue| to(Some(queue), None)));
        let route = routes.min_by_key(|route| Reverse(route.claims(frame, chosen, outages))).unwrap_or_else(|| to(None, None));
        Route { stations: route.choose_stations(frame, chosen, outages), ..route }
    }

    /// The reasons to show this queue and consumer, the strongest first.
    fn claims(&self, frame: &Frame<'_>, chosen: &[NodeId], outages: &[Outage]) -> [bool; 8] {
        let any = |test: &dyn Fn(NodeId) -> bool| self.path[3..].iter().flatten().any(|node| test(*node));
        let selected = frame.input.options.selected.as_deref().and_then(Selectable::parse);
        let is_poison = frame.traces.iter().any(|trace| trace.event.basket.poison);
        [
            any(&|node| selected == Some(Selectable::Node(node))),
            any(&|node| frame.order.is_some_and(|order| frame.blames(order, node))),
            frame.traces.iter().any(|trace| self.is_due(frame, trace)),
            any(&|node| chosen.contains(&node)),
            any(&|node| incidents(frame.ledger).any(|incident| incident.node == node && frame.follows(incident.order))),
            is_poison && self.consumer.is_some_and(|at| !frame.design.consumers[at].survives_poison),
            any(&|node| outages.iter().any(|outage| outage.node == node) || frame.is_cut(BUS, node)),
            any(&|node| frame.traces.iter().any(|trace| trace.at(node).delivered > 0)),
        ]
    }

    fn choose_stations(&self, frame: &Frame<'_>, chosen: &[NodeId], outages: &[Outage]) -> Vec<Station> {
        let traces = || frame.traces.iter();
        let at_consumer = || traces().filter_map(|trace| Some(trace.at(self.node(Station::Consumer)?)));
        let has_trouble = |station| match station {
            Station::Publisher => outcome::times_published(&frame.traces) > 1 || outcome::is_lost(frame, &frame.traces),
            Station::Bus => {
                traces().any(|trace| trace.replayed > 0)
                    || frame.stuck.iter().any(|own| Some(frame.target(own).queue) == self.queue)
            }
            Station::Queue => {
                at_consumer().any(|own| own.delivered > own.effects + own.skipped + 1 || own.failed > 0 || own.is_lost)
            }
            _ => false,
        };
        let interest = |station: Station| {
            let node = self.node(station)?;
            let is_chosen = chosen.contains(if station == Station::Publisher { &RELAY } else { &node });
            let interest = match station {
                _ if is_chosen => Interest::Evidence,
                Station::Database if chosen.is_empty() => Interest::Evidence,
                Station::Queue if has_trouble(station) => Interest::Evidence,
                _ if has_trouble(station) || outages.iter().any(|outage| outage.node == node) => Interest::Fault,
                _ if !chosen.is_empty() => return None,
                Station::Publisher if frame.has_outbox() => Interest::None,
                _ => Interest::Operation,
            };
            Some((station, interest))
        };
        let candidates: Vec<(Station, Interest)> = Station::WAY[..4].iter().copied().filter_map(interest).collect();
        let has_dead = self.has_dead_letters(frame, chosen);
        let mut stations = lanes::choose(&candidates, LANES_MAX - 1 - usize::from(has_dead)).0;
        // Above the queue, the dead letters stay clear of the arrows to the consumer.
        let above_queue = stations.iter().take_while(|station| **station != Station::Queue).count();
        has_dead.then(|| stations.insert(above_queue, Station::DeadLetters));
        stations.extend(self.consumer.map(|_| Station::Consumer));
        stations
    }

    /// Whether the followed order has been a dead letter, or the lesson gives its queue a limit of receives.
    fn has_dead_letters(&self, frame: &Frame<'_>, chosen: &[NodeId]) -> bool {
        let Some(queue) = self.node(Station::Queue) else { return false };
        let mut letters = incidents(frame.ledger).filter(|own| own.kind == IncidentKind::DeadLettered && own.node == queue);
        letters.any(|letter| frame.follows(letter.order))
            || (chosen.contains(&queue) && frame.world.plan().setting_at(queue, "max_receives").is_some_and(|limit| limit > 0))
    }

    pub(super) fn node(&self, station: Station) -> Option<NodeId> {
        self.path.get(station as usize).copied().flatten()
    }

    pub(super) fn lane(&self, station: Station) -> Option<usize> {
        self.stations.iter().position(|own| *own == station)
    }

    /// Whether a rule has sent an event to the route's queue, or would if it were published now.
    pub(super) fn is_due(&self, frame: &Frame<'_>, trace: &EventTrace) -> bool {
        let mut rules = frame.design.targets.iter().filter(|target| Some(target.queue) == self.queue).map(|target| target.rule);
        let Some(bus) = frame.bus().filter(|_| trace.published == 0) else {
            return rules.any(|rule| trace.rules >> rule & 1 == 1);
        };
        let json = frame.design.json(&Envelope { id: 0, time_s: 0, replay: 0, event: trace.event });
        rules.any(|rule| bus.patterns[rule].pattern.matches(&json))
    }

    /// The names of the other consumers, and of the nodes on the way that have no lane.
    pub(super) fn left_out(&self, frame: &Frame<'_>) -> Vec<String> {
        let is_shown = |node: &NodeId| self.stations.iter().any(|station| self.node(*station) == Some(*node));
        let consumers = (0..frame.design.consumers.len()).filter(|at| Some(*at) != self.consumer);
        let mut nodes: Vec<NodeId> = self.path.iter().flatten().copied().filter(|node| !is_shown(node)).collect();
        nodes.dedup();
        nodes.into_iter().chain(consumers.map(|at| frame.design.consumer_node(at))).map(|node| frame.short_name(node)).collect()
    }
}
