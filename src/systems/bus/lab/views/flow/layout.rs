//! The places of the Flow view. If not all rules and queues fit, those on the followed order's path are shown.

use super::foot::has_dead_letters;
use super::nodes::Station;
use crate::core::jobs::Job;
use crate::views::frame::Frame;
use netsplit_base::sorted;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::node::{Contour, lid};
use netsplit_drawing::selectable::Selectable;

/// The least distance from one rule or queue to the next.
const PITCH_MIN: f64 = 34.0;
/// A narrower queue has no room for a card beside its cylinder.
const QUEUE_CARD_FROM: f64 = 130.0;
/// The width below which the queues give a part of their column to the consumers.
const PHONE_BELOW: f64 = 560.0;
/// The least size of a stage on which the flow runs downward, and the most rules or lanes that then stand side by side.
const DOWNWARD_FROM: (f64, f64) = (340.0, 300.0);
const ABREAST_MAX: usize = 3;

pub(super) struct Layout {
    /// On a wide stage the order service is left of the bus, and on a narrow one above it.
    pub(super) is_wide: bool,
    /// On a phone the bus, the queues and the consumers are rows, so that a straight line can part any two of them.
    pub(super) is_downward: bool,
    /// The rows above the order service, the queues and the consumers.
    pub(super) headings: [Area; 3],
    /// The part of the picture that a rift divides.
    pub(super) ground: Area,
    pub(super) client: Station,
    pub(super) orders: Station,
    /// The relay, or the service's memory if it has no outbox.
    pub(super) relay: Station,
    /// The card with the rules.
    pub(super) bus: Area,
    pub(super) bus_station: Station,
    /// The rules in view, by index.
    pub(super) rules: Vec<(usize, Area)>,
    pub(super) lanes: Vec<Lane>,
    /// The x of the line on which consumers' events return to the bus.
    pub(super) return_x: f64,
    pub(super) dead_letters: Option<Area>,
    pub(super) figure: Area,
}

/// A queue and one of its consumers, by their indexes. The lanes of one queue are adjacent and share its station.
pub(super) struct Lane {
    pub(super) queue: usize,
    pub(super) queue_station: Station,
    pub(super) consumer: Option<usize>,
    pub(super) consumer_station: Station,
}

/// The part of an area between two fractions of its width.
fn columns(area: Area, from: f64, to: f64) -> Area {
    Area { left: (area.left + area.width * from).round(), width: (area.width * (to - from)).round(), ..area }
}

/// Whether a consumer sends events of its own to the bus.
pub(super) fn publishes(frame: &Frame<'_>, consumer: usize) -> bool {
    let own = &frame.design.consumers[consumer];
    own.publishes.is_some() || own.job.step().is_some() || own.job == Job::Orchestrate
}

impl Layout {
    pub(super) fn new(frame: &Frame<'_>) -> Layout {
        let ViewOptions { width, height, .. } = *frame.input.options;
        let is_wide = width >= 740.0 && height >= 300.0;
        let stage =
            Area::around(Area { left: 0.0, top: 0.0, width, height }.middle(), width.min(1500.0) / 2.0, height.min(820.0) / 2.0);
        let stage = if is_wide {
            Area { top: stage.top + 4.0, height: stage.height - 12.0, ..stage.inset(14.0) }
        } else {
            stage.inset(5.0)
        };
        let (main, foot) = above_foot(frame, stage);
        let (has_dead, split) = (has_dead_letters(frame), if is_wide { 0.545 } else { 0.46 });
        let has_return = (0..frame.design.consumers.len()).any(|consumer| publishes(frame, consumer));
        let return_width = if is_wide { 24.0 } else { 9.0 };
        let main = Area { width: main.width - if has_return { return_width } else { 0.0 }, ..main };
        let (top, body) = main.split_top(if is_wide { 28.0 } else { service_height(main) + 20.0 });
        let radius = (stage.width / 48.0).floor().max(12.0).min(if is_wide { 28.0 } else { 15.0 });
        let (service, bus_from) = if is_wide {
            let share = (150.0 / body.width).max(0.19);
            (Service::in_column(columns(body, 0.0, share), top.top, radius), share + 0.03)
        } else {
            (Service::in_row(top.split_top(top.height - 20.0).0, radius), 0.0)
        };
        let [bus, queues, consumers] = bus_columns(body, bus_from, is_wide);
        // The bus has a line for its name or status, beside which events return to it.
        let (head, indent, margin) = if is_wide { (14.0, 24.0, 9.0) } else { (18.0, 10.0, 3.0) };
        let rows = Area { top: body.top + head, height: body.height - head - margin / 3.0, ..body };
        let rules = place(rows, frame.design.rules.len(), |rule| {
            frame.traces.iter().filter(|own| own.rules >> rule & 1 == 1).count().min(1)
        });
        let heading_top = if is_wide { body.top - 20.0 } else { body.top };
        let heading = |below: Area| Area { top: heading_top, height: 18.0, ..below };
        let Service { client, orders, relay } = service;
        let mut layout = Layout {
            is_wide,
            is_downward: false,
            headings: [Area { top: orders.texts.top - 22.0, height: 18.0, ..orders.texts }, heading(queues), heading(consumers)],
            ground: Area { left: 1.0, top: 1.0, width: width - 2.0, height: main.bottom().midpoint(foot.top) - 1.0 },
            client,
            orders,
            relay: publisher_station(frame, relay),
            bus,
            bus_station: bus_station(bus, is_wide),
            rules: rules
                .into_iter()
                .map(|(rule, row)| (rule, Area { left: bus.left + indent, width: bus.width - indent - margin, ..row }))
                .collect(),
            lanes: lanes(frame, rows, queues, consumers, radius),
            return_x: stage.right() - if is_wide { 6.0 } else { 1.0 },
            dead_letters: has_dead.then(|| columns(foot, 0.0, split - 0.004)),
            figure: if has_dead { columns(foot, split + 0.004, 1.0) } else { foot },
        };
        let is_small_design = frame.design.rules.len().max(pairs(frame).len()) <= ABREAST_MAX && !has_return;
        if is_small_design && (DOWNWARD_FROM.0..PHONE_BELOW).contains(&width) && height >= DOWNWARD_FROM.1 {
            layout.turn_downward(frame, main, radius);
        }
        layout
    }

    /// Moves all parts into rows.
    fn turn_downward(&mut self, frame: &Frame<'_>, main: Area, radius: f64) {
        /// The least and the greatest height of the bus, the queues and the consumers, each after the gap above it.
        const ROWS: [(f64, f64); 6] = [(14.0, 24.0), (58.0, 80.0), (24.0, 52.0), (36.0, 52.0), (10.0, 20.0), (58.0, 84.0)];
        const ROWS_LEAST: f64 = 200.0;
        const ROWS_GROWTH: f64 = 112.0;
        let (service, mut rest) = main.split_top(if main.height >= 320.0 { 78.0 } else { 40.0 });
        let scale = ((rest.height - ROWS_LEAST) / ROWS_GROWTH).min(1.5);
        let [_, bus, _, queues, _, consumers] = ROWS.map(|(least, most)| {
            let row;
            (row, rest) = rest.split_top((least + (most - least) * scale).floor());
            row
        });
        let Service { client, orders, relay } = Service::in_row(service, radius);
        self.is_downward = true;
        self.client = client;
        self.orders = orders;
        self.relay = publisher_station(frame, relay);
        self.bus = bus;
        let capsule = Area { left: bus.left + 10.0, top: bus.top - 9.0, width: bus.width * 0.42, height: 19.0 };
        self.bus_station = Station { contour: Contour::Capsule, body: capsule, card: Some(bus), texts: capsule };
        let rules = Area { top: bus.top + 21.0, height: bus.height - 25.0, ..bus };
        let count = frame.design.rules.len();
        self.rules = Vec::from_iter((0..count).map(|rule| (rule, cell(rules, rule, count))));
        self.lanes = lanes_abreast(frame, queues, consumers, radius);
    }

    /// The first lane of each queue in view.
    pub(super) fn queues(&self) -> impl Iterator<Item = &Lane> {
        self.lanes.chunk_by(|a, b| a.queue == b.queue).map(|lanes| &lanes[0])
    }

    pub(super) fn lane(&self, queue: usize) -> Option<&Lane> {
        self.lanes.iter().find(|lane| lane.queue == queue)
    }

    pub(super) fn lane_of(&self, consumer: usize) -> Option<&Lane> {
        self.lanes.iter().find(|lane| lane.consumer == Some(consumer))
    }
}

/// The places of the client, the order service and the relay.
struct Service {
    client: Station,
    orders: Station,
    relay: Station,
}

impl Service {
    /// The three from top to bottom. The client may stand in the row of the headings, which begins at `top`.
    fn in_column(column: Area, top: f64, radius: f64) -> Service {
        const WIRE_MAX: f64 = 110.0;
        let orders_height = (column.height * 0.37).min(132.0);
        let relay_height = (column.height * 0.25).min(92.0);
        let wire = (column.height * 0.15).min(WIRE_MAX);
        let spare = column.height - orders_height - wire - relay_height;
        let orders = Area { top: column.top + spare.min(spare / 2.0 + 60.0), height: orders_height, ..column };
        let relay = Area { top: orders.bottom() + wire, height: relay_height, ..column };
        let row = Area { top: (orders.top - WIRE_MAX - radius).max(top + 2.0), height: 2.0 * radius, ..column };
        let (person, name) = row.split_left(row.height);
        Service::new(Station::alone(Contour::Circle, person, name.split_left(8.0).1), orders, relay, radius)
    }

    /// The three from left to right. The client has no room for its name.
    fn in_row(row: Area, radius: f64) -> Service {
        let person = Area::around(Point::new(row.left + radius, row.middle().y), radius, radius);
        let rest = row.split_left(person.width + (row.width * 0.045).max(16.0)).1;
        let client = Station::alone(Contour::Circle, person, Area { left: person.right(), width: 0.0, ..person });
        Service::new(client, columns(rest, 0.0, 0.5), columns(rest, 0.555, 1.0), radius)
    }

    fn new(client: Station, orders: Area, relay: Area, radius: f64) -> Service {
        let [orders, relay] = [orders, relay].map(|area| Station::beside_card(Contour::Circle, area, radius));
        Service { client, orders, relay }
    }
}

/// The relay, or in its place a plain card for the service's memory.
fn publisher_station(frame: &Frame<'_>, relay: Station) -> Station {
    if frame.has_outbox() { relay } else { Station::alone(Contour::Card, relay.whole(), relay.whole()) }
}

/// One of `count` areas side by side in a row.
fn cell(row: Area, index: usize, count: usize) -> Area {
    let pitch = row.width / count as f64;
    let middle = Point::new(row.left + pitch * (index as f64 + 0.5), row.middle().y);
    Area::around(middle, (pitch - 7.0).min(220.0) / 2.0, row.height / 2.0)
}

/// All lanes side by side. A queue is centered above its consumers, each of which stands on the upper edge of its card.
fn lanes_abreast(frame: &Frame<'_>, queues: Area, consumers: Area, radius: f64) -> Vec<Lane> {
    let pairs = pairs(frame);
    let mut lanes = Vec::new();
    for (index, &(queue, consumer)) in pairs.iter().enumerate() {
        let first = cell(queues, pairs.partition_point(|pair| pair.0 < queue), pairs.len());
        let last = cell(queues, pairs.partition_point(|pair| pair.0 <= queue) - 1, pairs.len());
        let cylinder = Area::around(first.union(last).middle(), first.width.min(120.0) * 0.42, queues.height / 2.0);
        let area = cell(consumers, index, pairs.len());
        let body = Area::around(Point::new(area.middle().x, area.top + radius), radius, radius);
        let card = Some(area.split_top(radius).1);
        // The texts are centered, so a long name may use their margins.
        let texts = Area { left: area.left - 5.0, width: area.width + 10.0, ..area.split_top(body.height).1 };
        let consumer_station = Station { contour: Contour::Circle, body, card, texts };
        lanes.push(Lane { queue, queue_station: queue_station(cylinder, radius), consumer, consumer_station });
    }
    lanes
}

/// The columns of the bus, the queues and the consumers. The bus begins at the fraction `from` of the width.
fn bus_columns(body: Area, from: f64, is_wide: bool) -> [Area; 3] {
    let fractions = if is_wide {
        [(from, 0.49), (0.53, 0.727), (0.765, 1.0)]
    } else if body.width < PHONE_BELOW {
        [(from, 0.3), (0.338, 0.525), (0.56, 1.0)]
    } else {
        [(from, 0.29), (0.335, 0.6), (0.645, 1.0)]
    };
    fractions.map(|(from, to)| columns(body, from, to))
}

/// The bus's capsule on the upper edge of its card. On a narrow stage a wire passes it on the left.
fn bus_station(card: Area, is_wide: bool) -> Station {
    let capsule = if is_wide {
        Area { left: card.left + 9.0, top: card.top - 22.0, width: card.width - 18.0, height: 29.0 }
    } else {
        Area { left: card.left + 10.0, top: card.top - 3.0, width: (card.width - 13.0).max(0.0), height: 19.0 }
    };
    let top = card.top.min(capsule.middle().y);
    Station {
        contour: Contour::Capsule,
        body: capsule,
        card: Some(Area { top, height: card.bottom() - top, ..card }),
        texts: capsule,
    }
}

/// A cylinder beside a card, or one that holds the messages itself.
fn queue_station(area: Area, radius: f64) -> Station {
    if area.width >= QUEUE_CARD_FROM {
        return Station::beside_card(Contour::Cylinder, area, radius);
    }
    let body = Area::around(area.middle(), area.width / 2.0, area.height.min(76.0) / 2.0);
    let below_lid = body.split_top(lid(body).height).1;
    Station::alone(Contour::Cylinder, body, Area { height: below_lid.height - 2.0, ..below_lid })
}

/// The height of the order service on a narrow stage. A tall stage has room for the outbox.
fn service_height(main: Area) -> f64 {
    if main.height >= 300.0 { 80.0 } else { (main.height * 0.2).max(40.0) }
}

/// The rest of the stage, and the row below it.
fn above_foot(frame: &Frame<'_>, stage: Area) -> (Area, Area) {
    let (height, gap) = match stage.height {
        all if all < 120.0 + 38.0 * pairs(frame).len().clamp(2, 4) as f64 => (21.0, 3.0),
        all if all < 380.0 => ((all * 0.15).max(38.0), 5.0),
        _ if stage.width < PHONE_BELOW => (60.0, 8.0),
        _ => (64.0, 18.0),
    };
    (stage.split_top(stage.height - height - gap).0, stage.split_top(stage.height - height).1)
}

/// Each queue with each of its consumers, or alone if it has none.
fn pairs(frame: &Frame<'_>) -> Vec<(usize, Option<usize>)> {
    let (consumers, mut pairs) = (&frame.design.consumers, Vec::new());
    for queue in 0..frame.design.queues.len() {
        let mut readers = (0..consumers.len()).filter(|at| consumers[*at].queue == queue);
        pairs.push((queue, readers.next()));
        pairs.extend(readers.map(|consumer| (queue, Some(consumer))));
    }
    pairs
}

/// The lanes that fit into the rows and these two columns. A queue is centered beside its consumers.
fn lanes(frame: &Frame<'_>, rows: Area, queues: Area, consumers: Area, radius: f64) -> Vec<Lane> {
    let (pairs, mut lanes) = (pairs(frame), Vec::new());
    for group in place(rows, pairs.len(), |at| weight(frame, pairs[at])).chunk_by(|a, b| pairs[a.0].0 == pairs[b.0].0) {
        let top = group[0].1.top.midpoint(group[group.len() - 1].1.top);
        lanes.extend(group.iter().map(|&(at, row)| Lane {
            queue: pairs[at].0,
            queue_station: queue_station(Area { top, height: row.height, ..queues }, radius),
            consumer: pairs[at].1,
            consumer_station: Station::beside_card(
                Contour::Circle,
                Area { top: row.top, height: row.height, ..consumers },
                radius,
            ),
        }));
    }
    lanes
}

/// The priority of a queue and a consumer when not all lanes fit.
fn weight(frame: &Frame<'_>, (queue, consumer): (usize, Option<usize>)) -> usize {
    let consumer = consumer.map(|consumer| frame.design.consumer_node(consumer));
    let nodes = || std::iter::once(frame.design.queue_node(queue)).chain(consumer);
    let is_taken = consumer.is_some_and(|node| frame.traces.iter().any(|trace| trace.at(node).is_taken));
    let selected = frame.input.options.selected.as_deref().and_then(Selectable::parse);
    let claims = [
        nodes().any(|node| selected == Some(Selectable::Node(node))),
        nodes().any(|node| frame.order.is_some_and(|order| frame.blames(order, node))),
        frame.dead.iter().any(|letter| letter.queue == queue && frame.follows(letter.event.order)),
        is_on_path(frame, queue),
        !is_taken,
        nodes().any(|node| frame.is_down(node)),
    ];
    claims.into_iter().fold(0, |weight, has_claim| 2 * weight + usize::from(has_claim))
}

/// Whether a rule has sent an event of the followed order to this queue.
fn is_on_path(frame: &Frame<'_>, queue: usize) -> bool {
    let rules = frame.traces.iter().fold(0, |rules, trace| rules | trace.rules);
    frame.design.targets.iter().any(|target| target.queue == queue && rules >> target.rule & 1 == 1)
}

/// Rows for as many of `count` items as fit, the weightiest ones, in their own order.
fn place(area: Area, count: usize, weight: impl Fn(usize) -> usize) -> Vec<(usize, Area)> {
    let mut items: Vec<usize> = (0..count).collect();
    let room = (area.height / PITCH_MIN) as usize;
    if count > room {
        let weights: Vec<usize> = (0..count).map(weight).collect();
        sorted::sort_by_key(&mut items, |item| (usize::MAX - weights[*item], *item));
        items.truncate(room);
        sorted::sort_by_key(&mut items, |item| *item);
    }
    let pitch = area.height / items.len().max(1) as f64;
    let height = (pitch - ((pitch - 40.0) * 0.25).clamp(2.5, 24.0)).min(112.0);
    let row = |n: usize| Area { top: area.top + pitch * (n as f64 + 0.5) - height / 2.0, height, ..area };
    items.into_iter().enumerate().map(|(n, item)| (item, row(n))).collect()
}
