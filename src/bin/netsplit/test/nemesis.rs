//! The faults of a test, drawn from its seed. They spare clients and services, and all end by the time limit.

use super::Arguments;
use netsplit::base::NodeId;
use netsplit::base::random::{Purpose, Sequence};
use netsplit::sim::plan::{Action, Cut, PlannedAction};

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
pub(super) enum Fault {
    Partition,
    Kill,
    Pause,
}

/// Partitions have a schedule of their own. Kills and pauses take turns on another.
pub(super) fn faults(arguments: &Arguments, seed: u64) -> Vec<PlannedAction> {
    let mut faults = Vec::new();
    for (id, kinds) in (0..).zip([&[Fault::Partition][..], &[Fault::Kill, Fault::Pause]]) {
        let kinds: Vec<Fault> = kinds.iter().copied().filter(|kind| arguments.nemesis.contains(kind)).collect();
        if !kinds.is_empty() {
            faults.extend(schedule(arguments, &kinds, &mut Sequence::new(seed, Purpose::Nemesis, id)));
        }
    }
    faults.sort_by_key(|fault| fault.at_us);
    faults
}

/// Faults and quiet times in turn. A short test shortens them, so that each kind begins and ends while requests still come.
fn schedule(arguments: &Arguments, kinds: &[Fault], draws: &mut Sequence) -> Vec<PlannedAction> {
    let end_us = arguments.time_limit_us;
    let mean_us = arguments.nemesis_interval_us.min(end_us / (3 * kinds.len() as u64 - 1));
    let length_us = |draws: &mut Sequence| draws.range(mean_us * 3 / 4, mean_us * 5 / 4);
    let (mut planned, mut at_us) = (Vec::new(), length_us(draws) / 2);
    for kind in kinds.iter().cycle() {
        if at_us >= end_us {
            break;
        }
        let repair_us = end_us.min(at_us + length_us(draws));
        for (fault, repair) in kind.draw(arguments.node_count, draws) {
            planned.extend([PlannedAction { at_us, action: fault }, PlannedAction { at_us: repair_us, action: repair }]);
        }
        at_us = repair_us + length_us(draws);
    }
    planned
}

impl Fault {
    /// The actions of one fault, each with its repair. A kill or a pause hits one node, a minority, a majority or all.
    fn draw(self, node_count: u16, draws: &mut Sequence) -> Vec<(Action, Action)> {
        let mut nodes: Vec<NodeId> = (0..node_count).map(NodeId).collect();
        draws.shuffle(&mut nodes);
        let all = nodes.len();
        let count = [1, (all - 1) / 2, all / 2 + 1, all][draws.range(0, 3) as usize];
        let targets = nodes.iter().copied().take(count.max(1));
        match self {
            Fault::Partition if all == 1 => Vec::new(),
            Fault::Partition => vec![(Action::Cut(partition(nodes, draws)), Action::Heal(Vec::new()))],
            Fault::Kill => targets.map(|node| (Action::Crash(node), Action::Restart { node, empty: false })).collect(),
            Fault::Pause => targets.map(|node| (Action::Pause(node), Action::Resume(node))).collect(),
        }
    }
}

/// One node against the rest, two halves, or a ring. Sides are cut link by link, so that clients and services reach both.
fn partition(nodes: Vec<NodeId>, draws: &mut Sequence) -> Cut {
    let (left, right) = match draws.range(0, 3) {
        0 if nodes.len() > 3 => return Cut::Ring(nodes),
        1 => nodes.split_at(1),
        _ => nodes.split_at(nodes.len() / 2),
    };
    Cut::Links(left.iter().flat_map(|&a| right.iter().flat_map(move |&b| [(a, b), (b, a)])).collect())
}
