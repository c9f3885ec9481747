//! Chooses the visible times and the lanes, and divides the stage among them.

use super::chart::{Chart, Hold};
use super::partitions;
use crate::journal::history::OPEN;
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::geometry::Area;
use netsplit_drawing::lanes::{Columns, TimeAxis};
use netsplit_drawing::layout::{NARROW, ViewOptions};

/// The least height of a bar with a text, pixels.
const BAR_MIN: f64 = 16.0;
/// The least height of one unit of headroom, pixels. Below it, lanes are folded.
const HEADROOM_MIN: f64 = 16.0;
/// The greatest number of clients with lanes of their own.
const CLIENTS_MAX: usize = 6;
const CLIENTS_MAX_NARROW: usize = 4;
/// The width that one hold gets on average before older ones leave the picture, pixels.
const HOLD_WIDTH: f64 = 72.0;
/// The width of a whole lease in a playground, pixels.
const LEASE_WIDTH: f64 = 220.0;
/// The width of the lanes' names on a narrow stage, pixels.
const NAMES_NARROW: f64 = 58.0;
/// The distance between the figure and the bars above and below it, pixels.
const FIGURE_GAP: f64 = 12.0;
/// The least height of the timer and all headroom together, beyond that of a bar, pixels.
const TIMER_MIN: f64 = 80.0;
/// The least weight of a headroom through which a rift runs.
const RIFT_HEADROOM: f64 = 0.4;
/// The time that stays in view before a fault on Raft, in lengths of a lease.
const LEASES_SHOWN: u64 = 2;

/// The owner of a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Subject {
    Client(NodeId),
    /// All clients without a lane of their own.
    Others,
    /// The lock service as a whole.
    Service,
    Node(NodeId),
    Leader,
    /// The leader's timer of a single lock on Raft. With the logs, it replaces the service and the leader.
    Timer,
    Log(NodeId),
    Network,
    Storage,
}

/// A strip for bars, and the headroom above it for faults, arrows and labels.
#[derive(Clone, Copy, Debug)]
pub(super) struct Lane {
    pub(super) subject: Subject,
    pub(super) headroom: Area,
    pub(super) bar: Area,
}

impl Lane {
    /// The node that the lane shows, if it shows one.
    pub(super) fn node(&self, chart: &Chart) -> Option<NodeId> {
        match self.subject {
            Subject::Client(node) | Subject::Node(node) | Subject::Log(node) => Some(node),
            Subject::Storage => Some(chart.storage()),
            _ => None,
        }
    }

    /// The area that selects the lane: its bar and its name.
    pub(super) fn target(&self) -> Area {
        Area { left: 3.0, width: self.bar.right() - 2.0, top: self.bar.top - 2.0, height: self.bar.height + 4.0 }
    }
}

#[derive(Debug)]
pub(super) struct Layout {
    pub(super) columns: Columns,
    pub(super) axis: TimeAxis,
    /// The width right of the cursor in which unfinished bars fade out, pixels.
    pub(super) overhang: f64,
    pub(super) lanes: Vec<Lane>,
    pub(super) figure: Area,
    /// True if the service's single lane stands for nodes that all have the same keys.
    pub(super) nodes_agree: bool,
}

/// A lane's subject, and the weights of its headroom and its bar.
type Weights = (Subject, f64, f64);

impl Layout {
    pub(super) fn new(chart: &Chart, options: &ViewOptions) -> Layout {
        if let Some(layout) = Layout::of_failover(chart, options) {
            return layout;
        }
        let columns = Columns::new(options, true).with_names(NAMES_NARROW);
        let (plot, overhang) = without_overhang(columns.plot, options);
        let axis = axis(chart, options, plot);
        let from_us = (axis.span().0 as u64).max(chart.complete_from_us);
        // While the reader edits a partition, each node needs a lane to be picked by.
        // A playground keeps those lanes, because they would come and go with each race between its clients.
        let is_edited = options.draft.is_some() && options.cut_line.is_none();
        let nodes_agree = chart.is_on_raft || (!is_edited && !chart.is_live && chart.nodes_agree(from_us));
        let has_partition = chart.partitions.iter().any(|partition| partition.until_us > from_us);
        let mut weights = choose(chart, nodes_agree, has_partition, &columns, options.is_short());
        make_room_for_rifts(chart, &mut weights, from_us, columns.plot);
        let lanes = stack(&weights, columns.plot);
        let figure = figure_area(&lanes, &columns);
        Layout { columns, axis, overhang, lanes, figure, nodes_agree }
    }

    /// The layout with the leader's timer and every log, if the run has a single lock on Raft, no writes, and room for all lanes.
    fn of_failover(chart: &Chart, options: &ViewOptions) -> Option<Layout> {
        if !chart.is_on_raft || chart.expects_writes || chart.has_many_holders() || chart.clients().len() > CLIENTS_MAX_NARROW {
            return None;
        }
        let columns = Columns::new(options, options.width >= NARROW).with_names(NAMES_NARROW);
        let (plot, overhang) = without_overhang(columns.plot, options);
        let axis = options.span.map_or_else(|| failover_axis(chart, plot), |span| TimeAxis::new(plot, span));
        let mut clients = chart.clients().map(|client| (Subject::Client(client), 0.24, 0.26));
        let mut weights: Vec<Weights> = clients.next().into_iter().collect();
        weights.push((Subject::Timer, 0.42, 1.1));
        weights.extend(chart.lock_nodes().map(|node| (Subject::Log(node), if node.0 == 0 { 0.16 } else { 0.04 }, 0.22)));
        let has_partition = chart.partitions.iter().any(|partition| partition.until_us as f64 > axis.span().0);
        weights.extend(has_partition.then_some((Subject::Network, 0.1, 0.22)));
        weights.extend(clients);
        make_room_for_rifts(chart, &mut weights, axis.span().0 as u64, columns.plot);
        if weights.len() as f64 * BAR_MIN + TIMER_MIN > columns.plot.height {
            return None;
        }
        let lanes = stack(&weights, columns.plot);
        let logs =
            lanes.iter().filter(|lane| matches!(lane.subject, Subject::Log(_))).map(|lane| lane.bar).reduce(Area::union)?;
        let below = Area { top: columns.plot.bottom(), height: 22.0, ..columns.plot };
        let figure = if columns.is_narrow { below } else { Area { top: logs.top, height: logs.height, ..columns.side } };
        Some(Layout { columns, axis, overhang, lanes, figure, nodes_agree: true })
    }

    pub(super) fn lane(&self, subject: Subject) -> Option<&Lane> {
        self.lanes.iter().find(|lane| lane.subject == subject)
    }

    /// A client's own lane, or else the shared one.
    pub(super) fn lane_of(&self, client: NodeId) -> Option<&Lane> {
        self.lane(Subject::Client(client)).or_else(|| self.lane(Subject::Others))
    }

    /// A lane's bar, and the room for its captions up to halfway to the nearer neighbor.
    pub(super) fn row(&self, lane: &Lane) -> Area {
        let next = self.lanes.iter().find(|next| next.bar.top > lane.bar.top).unwrap_or(lane);
        lane.bar.inset(-lane.headroom.height.min(next.headroom.height) / 2.0)
    }

    pub(super) fn is_folded(&self, client: NodeId) -> bool {
        self.lane(Subject::Client(client)).is_none()
    }
}

/// Widens each headroom through which a rift runs after `from_us`.
fn make_room_for_rifts(chart: &Chart, weights: &mut [Weights], from_us: u64, plot: Area) {
    let lanes = stack(weights, plot);
    let places = partitions::places(chart, &lanes, plot);
    for partition in chart.partitions.iter().filter(|partition| partition.until_us > from_us) {
        for y in places.borders(&partition.sides) {
            if let Some(index) = lanes.iter().position(|lane| y <= lane.bar.top) {
                weights[index].1 = weights[index].1.max(RIFT_HEADROOM);
            }
        }
    }
}

/// The plot up to the cursor, and the width beyond it. The viewer's time window leaves none.
fn without_overhang(plot: Area, options: &ViewOptions) -> (Area, f64) {
    let overhang = if options.span.is_some() { 0.0 } else { (plot.width * 0.04).floor() };
    (plot.split_left(plot.width - overhang).0, overhang)
}

/// The figure stands beside the storage's lane, or else beside the largest headroom.
fn figure_area(lanes: &[Lane], columns: &Columns) -> Area {
    let side = columns.side;
    let (top, room) = match lanes.iter().max_by(|a, b| a.headroom.height.total_cmp(&b.headroom.height)) {
        Some(lane) if !columns.is_narrow && lane.subject == Subject::Storage => {
            (side.bottom(), lane.headroom.height + lane.bar.height - 4.0)
        }
        Some(lane) if !columns.is_narrow => (lane.headroom.top + FIGURE_GAP, lane.headroom.height - 2.0 * FIGURE_GAP),
        _ => return side,
    };
    let height = room.clamp(124.0, 184.0).min(side.height);
    Area { top: top.min(side.bottom() - height), height, ..side }
}

/// The length of a playground's axis of this width, microseconds.
pub(super) fn sliding_us(chart: &Chart, width: f64) -> f64 {
    chart.ttl_us as f64 * (width / LEASE_WIDTH).max(1.5)
}

/// The viewer's time window, or else the latest holds up to the cursor. A playground's axis slides at a fixed scale.
fn axis(chart: &Chart, options: &ViewOptions, plot: Area) -> TimeAxis {
    if let Some(span) = options.span {
        // The first lease is known from its grant on, so the axis stays still while it makes room for the writes that follow.
        let first = chart.leases.first().filter(|_| {
            chart.expects_writes
                && chart.permits == 1
                && span.0 == 0.0
                && span.1 >= chart.now_us.min(chart.ttl_us + chart.ttl_us / 4) as f64
        });
        let margin_us = chart.ttl_us / 25;
        let idle_us = first.into_iter().flat_map(|lease| [margin_us, chart.ttl_us - margin_us].map(|us| lease.from_us + us));
        return TimeAxis::new(plot, span).compressed(idle_us);
    }
    if chart.is_live {
        let length_us = sliding_us(chart, plot.width);
        let from_us = (chart.now_us as f64 - length_us).max(chart.complete_from_us as f64);
        return TimeAxis::new(plot, (from_us, from_us + length_us));
    }
    let hidden = chart.holds.iter().rev().nth(((plot.width / HOLD_WIDTH) as usize).max(4));
    let from_us = hidden.map_or(0, |hold| hold.from_us).max(chart.complete_from_us);
    let axis = TimeAxis::new(plot, (from_us as f64, (chart.now_us as f64).max(1_000.0)));
    // Lengths stay comparable unless the tags of writes, or a client's brief mistake, need the room.
    let brief_us = chart.now_us.saturating_sub(from_us) / 50;
    let errs_briefly = |hold: &Hold| {
        (1..brief_us).contains(&hold.until_us.saturating_sub(hold.backed_until_us)) && hold.backed_until_us <= chart.now_us
    };
    if !chart.expects_writes && !chart.holds.iter().any(errs_briefly) {
        return axis;
    }
    let mut busy_us = vec![from_us, chart.now_us];
    busy_us.extend(chart.holds.iter().flat_map(|hold| [hold.from_us, hold.until_us]));
    busy_us.extend(chart.waits.iter().flat_map(|wait| [wait.from_us, wait.until_us]));
    busy_us.extend(chart.leases.iter().flat_map(|lease| [lease.from_us, lease.until_us]));
    busy_us.extend(chart.leaders.iter().flat_map(|leader| [leader.from_us, leader.until_us]));
    busy_us.extend(chart.writes.iter().flat_map(|write| [write.sent_us, write.until_us]));
    busy_us.extend(chart.outages.iter().flat_map(|outage| [outage.from_us, outage.to_us.unwrap_or(OPEN)]));
    busy_us.extend(chart.jumps.iter().map(|(_, at_us, _)| *at_us));
    busy_us.extend(chart.partitions.iter().flat_map(|partition| [partition.from_us, partition.until_us]));
    axis.compressed(busy_us)
}

/// The time from a few leases before the latest fault, so that single renewals can be seen. A long calm after it is compressed.
fn failover_axis(chart: &Chart, plot: Area) -> TimeAxis {
    let mut faults_us: Vec<u64> = chart.outages.iter().map(|outage| outage.from_us).collect();
    faults_us.extend(chart.partitions.iter().map(|partition| partition.from_us));
    let reach_us = chart.ttl_us.saturating_mul(LEASES_SHOWN);
    let first_us = chart.waits.iter().map(|wait| wait.from_us).min().unwrap_or(0);
    let latest_us = faults_us.iter().copied().max().unwrap_or(chart.now_us);
    let start_us = faults_us.iter().copied().fold(first_us, u64::min);
    let from_us = latest_us.saturating_sub(reach_us).max(start_us).max(chart.complete_from_us).max(chart.logs_from_us);
    let changes_us = chart.holds.iter().map(|hold| hold.from_us).chain(chart.leaders.iter().map(|leader| leader.from_us));
    let calm_us = changes_us.fold(latest_us, u64::max).saturating_add(reach_us);
    TimeAxis::new(plot, (from_us as f64, (chart.now_us as f64).max(1_000.0))).compressed([calm_us, chart.now_us.max(calm_us)])
}

/// The most detailed lanes that fit. Clients are folded first, then the network's lane goes, and then the nodes are folded.
fn choose(chart: &Chart, nodes_agree: bool, has_partition: bool, columns: &Columns, is_short: bool) -> Vec<Weights> {
    let ranked = by_importance(chart);
    // On a short stage, the writes need the room of a leader that never changed.
    let has_leader =
        chart.is_on_raft && !(is_short && chart.expects_writes && chart.leaders.iter().all(|it| it.until_us == OPEN));
    let with = |detail, count: usize| weights(chart, &ranked[..count.min(ranked.len())], detail, has_leader, columns.is_narrow);
    let most = if columns.is_narrow { CLIENTS_MAX_NARROW } else { CLIENTS_MAX };
    let fits = |lanes: &Vec<Weights>| {
        lanes.iter().map(|(_, headroom, _)| headroom * HEADROOM_MIN + BAR_MIN).sum::<f64>() <= columns.plot.height
    };
    let details = [!nodes_agree, false].into_iter().flat_map(|is_split| [(is_split, has_partition), (is_split, false)]);
    let options = details.flat_map(|detail| (2..=most).rev().map(move |count| (detail, count)));
    options.map(|(detail, count)| with(detail, count)).find(fits).unwrap_or_else(|| with((false, false), 2))
}

/// The clients: present holders first, then those that held a lock most recently.
fn by_importance(chart: &Chart) -> Vec<NodeId> {
    let mut ranked: Vec<(u64, NodeId)> = chart
        .clients()
        .map(|client| (OPEN - chart.holds_of(client).map(|hold| hold.until_us).max().unwrap_or(0), client))
        .collect();
    sorted::sort_by_key(&mut ranked, |rank| *rank);
    ranked.into_iter().map(|(_, client)| client).collect()
}

/// The lanes from top to bottom. The lock service stands between the first client and the others.
fn weights(
    chart: &Chart,
    shown: &[NodeId],
    (is_split, has_network): (bool, bool),
    has_leader: bool,
    is_narrow: bool,
) -> Vec<Weights> {
    let headroom = if shown.len() > 3 { 0.36 } else { 0.6 };
    let mut clients =
        chart.clients().filter(|client| shown.contains(client)).map(|client| (Subject::Client(client), headroom, 0.28));
    // On a phone, the first client needs extra headroom for the text of a pause.
    let extra = if is_narrow { 0.25 } else { 0.0 };
    let mut lanes: Vec<Weights> =
        clients.next().map(|(client, headroom, bar)| (client, headroom + extra, bar)).into_iter().collect();
    if is_split {
        lanes.extend(chart.lock_nodes().map(|node| (Subject::Node(node), if node.0 == 0 { 0.45 } else { 0.08 }, 0.28)));
    } else {
        lanes.push((Subject::Service, 0.55 - extra / 2.0, if chart.has_many_holders() { 0.8 } else { 0.45 }));
    }
    lanes.extend(has_leader.then_some((Subject::Leader, 0.1, 0.28)));
    lanes.extend(has_network.then_some((Subject::Network, 0.1, 0.28)));
    let below_service = lanes.len();
    lanes.extend(clients);
    lanes.extend((shown.len() < chart.clients().len()).then_some((Subject::Others, 0.3, 0.28)));
    if chart.expects_writes {
        lanes.push((Subject::Storage, 1.45, if is_narrow { 0.7 } else { 0.85 }));
    } else if !is_narrow {
        // Room for the figure.
        let lane = below_service.min(lanes.len() - 1);
        lanes[lane].1 = if is_split || shown.len() > 2 { 1.9 } else { 1.3 };
    }
    lanes
}

/// Gives the bars their heights first, and the rest to the headroom.
fn stack(weights: &[Weights], plot: Area) -> Vec<Lane> {
    let height = (plot.height - 8.0).max(1.0);
    let unit = height / weights.iter().map(|(_, headroom, bar)| headroom + bar).sum::<f64>();
    let least = BAR_MIN.min(height * 0.8 / weights.len() as f64);
    let bar_height = |weight: f64| (weight * unit.min(130.0)).max(least);
    let spare = (height - weights.iter().map(|(.., bar)| bar_height(*bar)).sum::<f64>()).max(0.0);
    let headroom_unit = spare / weights.iter().map(|(_, headroom, _)| headroom).sum::<f64>();
    let mut rest = plot;
    let lane = |&(subject, headroom, bar): &Weights| {
        let (headroom, below) = rest.split_top(headroom * headroom_unit);
        let (bar, below) = below.split_top(bar_height(bar));
        rest = below;
        Lane { subject, headroom, bar }
    };
    weights.iter().map(lane).collect()
}
