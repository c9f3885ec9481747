//! The places of the Flow view. If not all rules and queues fit, those on the followed order's path are shown.

use super::foot::has_dead_letters;
use crate::core::jobs::Job;
use crate::views::frame::Frame;
use netsplit_base::sorted;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::selectable::Selectable;

/// The least distance from one rule or queue to the next.
const PITCH_MIN: f64 = 34.0;

pub(super) struct Layout {
    /// On a wide stage the order service is left of the bus, and on a narrow one above it.
    pub(super) is_wide: bool,
    pub(super) headings: Option<[Area; 4]>,
    pub(super) database: Area,
    /// The relay, or the service's memory if it has no outbox.
    pub(super) relay: Area,
    pub(super) bus: Area,
    /// The rules in view, by index.
    pub(super) rules: Vec<(usize, Area)>,
    pub(super) lanes: Vec<Lane>,
    /// The x of the line on which consumers' events return to the bus.
    pub(super) return_x: f64,
    pub(super) dead_letters: Option<Area>,
    pub(super) figure: Area,
}

/// A queue and one of its consumers, by their indexes. The lanes of one queue are adjacent and share its area.
pub(super) struct Lane {
    pub(super) queue: usize,
    pub(super) queue_area: Area,
    pub(super) consumer: Option<usize>,
    pub(super) consumer_area: Area,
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
        let (database, relay, [bus, queues, consumers]) = if is_wide {
            let share = (134.0 / body.width).max(0.165);
            let (service, height) = (columns(body, 0.0, share), (body.height * 0.41).min(132.0));
            let [database, relay] = [-height - 18.0, 18.0].map(|by| Area { top: body.middle().y + by, height, ..service });
            let parts = [((share + 0.04).max(0.22), 0.48), (0.525, 0.725), (0.77, 1.0)].map(|(from, to)| columns(body, from, to));
            (database, relay, parts)
        } else {
            let service = top.split_top(top.height - 20.0).0;
            let parts = [(0.0, 0.3), (0.337, 0.595), (0.63, 1.0)].map(|(from, to)| columns(body, from, to));
            (columns(service, 0.0, 0.52), columns(service, 0.61, 1.0), parts)
        };
        // The bus has a line for its name or status, beside which events return to it.
        let (head, indent, margin) = if is_wide { (14.0, 24.0, 9.0) } else { (18.0, 10.0, 3.0) };
        let rows = Area { top: body.top + head, height: body.height - head - margin / 3.0, ..body };
        let rules = place(rows, frame.design.rules.len(), |rule| {
            frame.traces.iter().filter(|own| own.rules >> rule & 1 == 1).count().min(1)
        });
        let heading = |below: Area| Area { left: below.left, width: below.width + 30.0, height: 24.0, ..top };
        Layout {
            is_wide,
            headings: is_wide.then(|| [database, bus, queues, Area { width: consumers.width - 30.0, ..consumers }].map(heading)),
            database,
            relay,
            bus,
            rules: rules
                .into_iter()
                .map(|(rule, row)| (rule, Area { left: bus.left + indent, width: bus.width - indent - margin, ..row }))
                .collect(),
            lanes: lanes(frame, rows, queues, consumers),
            return_x: stage.right() - if is_wide { 6.0 } else { 1.0 },
            dead_letters: has_dead.then(|| columns(foot, 0.0, split - 0.004)),
            figure: if has_dead { columns(foot, split + 0.004, 1.0) } else { foot },
        }
    }

    /// The first lane of each queue in view.
    pub(super) fn queues(&self) -> impl Iterator<Item = &Lane> {
        self.lanes.chunk_by(|a, b| a.queue == b.queue).map(|lanes| &lanes[0])
    }

    pub(super) fn lane(&self, queue: usize) -> Option<&Lane> {
        self.lanes.iter().find(|lane| lane.queue == queue)
    }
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
fn lanes(frame: &Frame<'_>, rows: Area, queues: Area, consumers: Area) -> Vec<Lane> {
    let (pairs, mut lanes) = (pairs(frame), Vec::new());
    for group in place(rows, pairs.len(), |at| weight(frame, pairs[at])).chunk_by(|a, b| pairs[a.0].0 == pairs[b.0].0) {
        let top = group[0].1.top.midpoint(group[group.len() - 1].1.top);
        lanes.extend(group.iter().map(|&(at, row)| Lane {
            queue: pairs[at].0,
            queue_area: Area { top, height: row.height, ..queues },
            consumer: pairs[at].1,
            consumer_area: Area { left: consumers.left, width: consumers.width, ..row },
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
