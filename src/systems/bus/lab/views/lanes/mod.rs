//! The lane view: one order's way to one consumer, over time. It reads the checker's itineraries into a chart.

mod arrows;
mod bands;
mod bracket;
mod card;
mod implied;
mod pins;
mod route;

use self::route::{Route, Station};
use super::frame::Frame;
use crate::checks::ledger::EventTrace;
use crate::core::config::{BUS, ORDERS};
use crate::core::jobs::{Change, Job};
use crate::core::record::Handled;
use crate::journal::itinerary::{Hop, Item, Leg, Place, Stay};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{CONTEXT, Chart};
use netsplit_drawing::scene::{Role, Scene};
use netsplit_toolkit::past::{Outage, Past};
use netsplit_toolkit::{Axis, Tab, View, ViewInput, lanes};

/// The view.
pub(crate) const VIEW: View = View { id: "lanes", tab: Tab::First, axis: Axis::Ahead, draw };

/// The distance from the followed order's number within which its neighbors are looked for.
const NEAR: u32 = 16;
/// The most orders that are shown behind a poison message.
const BEHIND_MAX: usize = 2;

fn draw(input: &ViewInput<'_>) -> Scene {
    let Some(mut frame) = Frame::new(input) else { return Scene::new(input.options.width, input.options.height, "") };
    let is_forgotten = |trace: &&EventTrace| Some(trace.since_us) <= frame.checks.itineraries.forgotten_until_us();
    if frame.traces.first().is_some_and(is_forgotten) {
        frame.order = frame.ledger.known.last().copied();
        frame.traces = frame.order.map(|order| frame.traces_of(order)).unwrap_or_default();
    }
    let reader = Reader::new(&frame, input.past);
    let mut chart = Chart {
        span_us: reader.span_us,
        lanes: reader.route.stations.iter().map(|station| reader.lane(*station)).collect(),
        left_out: reader.route.left_out(&frame),
        arrows: reader.orders.iter().flat_map(|order| reader.arrows(order)).collect(),
        bracket: reader.bracket(),
        card: reader.card(),
        ..Chart::default()
    };
    if let Some(lane) = reader.route.lane(Station::Database) {
        chart.lanes[lane].pins = reader.pins();
    }
    lanes::add_faults(&mut chart, input);
    chart.draw(input.actors(), input.run)
}

struct Reader<'a> {
    frame: &'a Frame<'a>,
    span_us: (u64, u64),
    now_us: u64,
    outages: Vec<Outage>,
    route: Route,
    /// The followed order and its visible neighbors, by number.
    orders: Vec<Order<'a>>,
}

/// An order's stays and hops at the nodes of the route, oldest first for each node.
struct Order<'a> {
    number: u32,
    /// Whether it is shown only for comparison with the followed order.
    is_context: bool,
    hue: Role,
    /// The hue of its cancellation, and of repeated copies.
    second_hue: Role,
    traces: Vec<&'a EventTrace>,
    stays: Vec<(NodeId, Stay)>,
    hops: Vec<Hop>,
}

impl ViewFrame for Reader<'_> {
    const WORDS: &'static str = "bus.lanes.";

    fn actors(&self) -> Actors<'_> {
        self.frame.actors()
    }
}

impl<'a> Reader<'a> {
    fn new(frame: &'a Frame<'a>, past: Past<'_>) -> Reader<'a> {
        let span_us = lanes::span(frame.input, 4 * SECOND);
        let mut outages = past.outages_around(frame.input.run, span_us);
        outages.retain(|outage| outage.to_us.is_none_or(|to_us| to_us >= span_us.0));
        let route = Route::new(frame, &past.lanes(), &outages);
        let mut reader = Reader { frame, span_us, now_us: frame.input.now_us as u64, outages, route, orders: Vec::new() };
        reader.orders = frame.order.map(|order| reader.with_neighbors(order)).unwrap_or_default();
        reader
    }

    /// The previous order shows the usual way if that is in view, and the next one is context if nothing is.
    /// Behind a poison message, the next ones have hues of their own.
    fn with_neighbors(&self, followed: u32) -> Vec<Order<'a>> {
        let (frame, is_poison) = (self.frame, self.follows_poison());
        let first = |order: Option<u32>| frame.ledger.traces_of(order?).next().filter(|own| self.route.is_due(frame, own));
        let is_past = |trace: &&EventTrace| trace.latest_us < self.span_us.0;
        let is_idle = !frame.traces.is_empty() && frame.traces.iter().all(is_past);
        let before = (1..NEAR).find_map(|by| first(followed.checked_sub(by)));
        let before = before.filter(|trace| is_idle || trace.since_us >= self.span_us.0);
        let behind = (1..NEAR).filter_map(|by| first(followed.checked_add(by)));
        let behind = behind.take(if is_poison { BEHIND_MAX } else { usize::from(is_idle) });
        let mut orders = Vec::from_iter(before.map(|trace| self.context_order(trace.event.order)));
        orders.push(self.order(followed, Role::Epoch(0), Role::Epoch(if is_poison { 3 } else { 1 })));
        for (trace, hue) in behind.zip((1..).map(Role::Epoch)) {
            let number = trace.event.order;
            orders.push(if is_poison { self.order(number, hue, hue) } else { self.context_order(number) });
        }
        orders
    }

    fn context_order(&self, number: u32) -> Order<'a> {
        Order { is_context: true, ..self.order(number, CONTEXT, CONTEXT) }
    }

    fn follows_poison(&self) -> bool {
        self.frame.traces.first().is_some_and(|trace| trace.event.basket.poison)
    }

    fn order(&self, number: u32, hue: Role, second_hue: Role) -> Order<'a> {
        let (log, mut stays, mut hops) = (&self.frame.checks.itineraries, Vec::new(), Vec::new());
        let mut nodes: Vec<NodeId> = self.route.path.iter().flatten().copied().collect();
        nodes.dedup();
        let is_on_route = |item: Item| Some(self.frame.design.targets[item.slot as usize].queue) == self.route.queue;
        for &node in &nodes {
            let is_shown = |stay: &Stay| node != BUS || stay.place == Place::Accepted || is_on_route(stay.item);
            let own = log.stays.of(node, number).into_iter().filter(|stay| stay.to_us != Some(stay.from_us));
            stays.extend(own.filter(is_shown).map(|stay| (node, stay)));
            hops.extend(log.hops.of(node, number).into_iter().filter(|hop| nodes.contains(&hop.to())));
        }
        Order { number, is_context: false, hue, second_hue, traces: self.frame.traces_of(number), stays, hops }
    }

    fn followed(&self) -> Option<&Order<'a>> {
        self.orders.iter().find(|order| self.frame.follows(order.number))
    }

    /// An event's name in the picture: the number of its order, its version if the order has two, or its type if a consumer sent it.
    fn name_of(&self, order: &Order<'_>, item: Item) -> String {
        let has_two = order.traces.iter().any(|trace| trace.event.version > 1);
        match order.trace(item).map(|trace| trace.event) {
            Some(event) if event.id.source != ORDERS => self.frame.design.kinds[usize::from(event.kind.0)].clone(),
            Some(event) if has_two && self.frame.follows(order.number) => format!("v{}", event.version),
            Some(event) if has_two => format!("{} v{}", order.name(), event.version),
            _ => order.name(),
        }
    }

    /// The first crash of the route's consumer at or after a time.
    fn crash_after(&self, at_us: u64) -> Option<u64> {
        let crashes = self.outages.iter().filter(|own| !own.is_pause && Some(own.node) == self.route.node(Station::Consumer));
        crashes.map(|crash| crash.from_us).find(|from_us| *from_us >= at_us)
    }

    /// The end of the consumer's work on a delivered copy, with the key of the reason if it leaves nothing behind; `None` until then.
    fn work_end(&self, order: &Order<'_>, hop: &Hop) -> Option<(u64, Option<&'static str>)> {
        let crash_us = self.crash_after(hop.end_us?);
        let Some((at_us, result)) = hop.result else { return Some((crash_us?, Some("erased"))) };
        let reason = match result {
            Handled::Failed => "fails",
            Handled::NotTried => "",
            Handled::Skipped if self.shows_work() => "skipped",
            Handled::Skipped => "in-inbox",
            Handled::Done(Change::None) if hop.item.id.source == ORDERS && self.job() == Job::Track => "older",
            Handled::Done(Change::None) => "ignored",
            Handled::Done(_) => {
                let saved_us = order.stay_after(hop.to(), hop.item, at_us).map(|stay| stay.from_us);
                let erased_us = crash_us.filter(|crash_us| saved_us.is_none_or(|saved_us| saved_us > *crash_us));
                return Some((erased_us.or(saved_us).unwrap_or(at_us), erased_us.map(|_| "erased")));
            }
        };
        Some((at_us, Some(reason)))
    }

    /// The words for such a reason.
    fn reason(&self, key: Option<&str>) -> String {
        key.filter(|key| !key.is_empty()).map(|key| self.word(key)).unwrap_or_default()
    }

    /// The time that the route's consumer needs for a batch.
    fn work_us(&self) -> u64 {
        self.route.node(Station::Consumer).map_or(0, |node| self.frame.config(node).work_us)
    }

    /// Whether that time is long enough for a band of its own.
    fn shows_work(&self) -> bool {
        self.work_us() * 14 >= self.span_us.1 - self.span_us.0
    }
}

impl Order<'_> {
    /// A single digit gets a sign, or `1 sent` would read as a count.
    fn name(&self) -> String {
        format!("{}{}", if self.number < 10 { "#" } else { "" }, self.number)
    }

    fn trace(&self, item: Item) -> Option<&EventTrace> {
        self.traces.iter().copied().find(|trace| trace.event.id == item.id)
    }

    fn stays_in(&self, node: Option<NodeId>, place: Place) -> impl Iterator<Item = &Stay> {
        self.stays.iter().filter(move |(own, stay)| Some(*own) == node && stay.place == place).map(|(_, stay)| stay)
    }

    /// The first stay of an event, and of its copy if that is known, that begins at a node at or after a time.
    fn stay_after(&self, node: NodeId, item: Item, at_us: u64) -> Option<&Stay> {
        let mut stays = self.stays.iter().filter(|(own, _)| *own == node).map(|(_, stay)| stay);
        stays.find(|stay| stay.from_us >= at_us && stay.item.is_like(item))
    }

    /// The hops that take the order's events to a node.
    fn hops_to(&self, node: Option<NodeId>) -> impl DoubleEndedIterator<Item = &Hop> {
        self.hops.iter().filter(move |hop| hop.leg == Leg::Forward && Some(hop.to()) == node)
    }

    /// The number of times that an event was sent to the bus before a time.
    fn publications(&self, item: Item, before_us: u64) -> usize {
        self.hops_to(Some(BUS)).filter(|hop| hop.item.id == item.id && hop.sent_us < before_us).count()
    }

    /// Whether a copy at a time repeats an earlier one: in front of the bus by a further call, and behind it by a further id.
    fn is_repeat(&self, item: Item, at_us: u64) -> bool {
        match item.copy {
            0 => self.publications(item, at_us) > 0,
            copy => self.stays_in(Some(BUS), Place::Accepted).any(|stay| stay.item.id == item.id && stay.item.copy < copy),
        }
    }

    fn hue_of(&self, item: Item, is_repeat: bool) -> Role {
        let has_two = self.traces.iter().any(|trace| trace.event.version > 1);
        let is_second = if has_two { self.trace(item).is_some_and(|trace| trace.event.version > 1) } else { is_repeat };
        if is_second { self.second_hue } else { self.hue }
    }
}
