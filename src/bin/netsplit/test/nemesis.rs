//! The faults of a test, drawn from its seed. They spare clients and services, and leave no usual bug to luck.

use super::Arguments;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::SECOND;
use netsplit_sim::fault::{Episode, Fault};
use netsplit_sim::plan::{Cut, PlannedAction};

/// The number of splits in half after which every node, and so any leader, has been on the smaller side.
const ROTATION: u64 = 3;
/// The shortest period whose split outlasts a slow election.
const ELECTION_PERIOD_US: u64 = 6 * SECOND;
/// The longest time by which the last split outlasts the requests.
const OVERHANG_US_MAX: u64 = 2 * SECOND;

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
pub(super) enum Kind {
    Partition,
    Kill,
    Pause,
}

/// Partitions have a schedule of their own. Kills and pauses take turns on another.
pub(super) fn faults(arguments: &Arguments, seed: u64) -> Vec<PlannedAction> {
    let draws = |id| Sequence::new(seed, Purpose::Nemesis, id);
    let mut faults = [partitions(arguments, &mut draws(0)), stops(arguments, &mut draws(1))].concat().concat();
    faults.sort_by_key(|fault| fault.at_us);
    faults
}

/// The first split heals under load. The last one outlasts the requests, so that none of them can repair its losses.
fn partitions(arguments: &Arguments, draws: &mut Sequence) -> Vec<Episode> {
    if !arguments.nemesis.contains(&Kind::Partition) || arguments.node_count == 1 {
        return Vec::new();
    }
    let has_leader = arguments.workload == "lin-kv";
    let periods =
        Periods::new(arguments, if has_leader { (arguments.time_limit_us / ELECTION_PERIOD_US).clamp(2, ROTATION) } else { 2 });
    let (mut nodes, half) = (shuffled(arguments, draws), usize::from(arguments.node_count / 2));
    let episode = |n| {
        let is_last = n + 1 == periods.count;
        nodes.rotate_left(half);
        let fault = match (n >= ROTATION && !is_last).then(|| draws.range(0, 2)) {
            Some(0) if half > 1 => Fault::cut(Cut::Ring(shuffled(arguments, draws))),
            Some(1) => Fault::split(&nodes, &shuffled(arguments, draws)[..1]),
            _ => Fault::split(&nodes, &nodes[..half]),
        };
        // A leader must exist before it can be cut off.
        let is_from_start = n == 0 && !has_leader && draws.range(0, 1) == 0;
        let start_us = if is_from_start { 0 } else { periods.time_us(n, (25, 40), draws) };
        let after_requests_us = arguments.time_limit_us + OVERHANG_US_MAX.min(arguments.time_limit_us / 4);
        fault.during(start_us, if is_last { after_requests_us } else { periods.time_us(n, (80, 95), draws) })
    };
    (0..periods.count).map(episode).collect()
}

/// The first kill hits all nodes, so that only their disks have the data. Other faults hit one, a minority, a majority or all.
fn stops(arguments: &Arguments, draws: &mut Sequence) -> Vec<Episode> {
    let kinds = Vec::from_iter([Kind::Kill, Kind::Pause].into_iter().filter(|kind| arguments.nemesis.contains(kind)));
    let (periods, all) = (Periods::new(arguments, kinds.len().max(1) as u64), usize::from(arguments.node_count));
    let episode = |(n, kind)| {
        let count = [1, (all - 1) / 2, all / 2 + 1, all][draws.range(0, 3) as usize].max(1);
        let fault = match (kind, shuffled(arguments, draws)) {
            (Kind::Kill, nodes) => Fault::crash(if n == 0 { &nodes } else { &nodes[..count] }),
            (_, nodes) => Fault::pause(&nodes[..count]),
        };
        // It ends early, because the clients of a killed node must time out before they ask again.
        fault.during(periods.time_us(n, (25, 35), draws), periods.time_us(n, (55, 70), draws))
    };
    (0..periods.count).zip(kinds.into_iter().cycle()).map(episode).collect()
}

fn shuffled(arguments: &Arguments, draws: &mut Sequence) -> Vec<NodeId> {
    let mut nodes = Vec::from_iter((0..arguments.node_count).map(NodeId));
    draws.shuffle(&mut nodes);
    nodes
}

/// Equal parts of the time limit, each with one fault and one quiet time.
struct Periods {
    count: u64,
    length_us: u64,
}

impl Periods {
    fn new(arguments: &Arguments, least: u64) -> Periods {
        let count = (arguments.time_limit_us / (2 * arguments.nemesis_interval_us)).max(least);
        Periods { count, length_us: arguments.time_limit_us / count }
    }

    /// A random time between two percentages of the `n`-th period.
    fn time_us(&self, n: u64, (from, to): (u64, u64), draws: &mut Sequence) -> u64 {
        n * self.length_us + draws.range(self.length_us * from / 100, self.length_us * to / 100)
    }
}
