//! The simpler actions that may replace a fault.

use netsplit_base::NodeId;
use netsplit_sim::plan::{Action, ChannelPatch, ChannelRule, Cluster, Cut};

/// Maximum length of a list whose items are tried one by one.
const SHORT: usize = 8;

/// The actions that affect fewer nodes or links, or do less to them. A request moves to an earlier client, which
/// may leave its own client idle.
pub(super) fn milder(action: &Action, cluster: Cluster) -> Vec<Action> {
    match action {
        Action::Restart { node, empty: true } => vec![Action::Restart { node: *node, empty: false }],
        Action::Request { client, operation } => {
            let earlier = (cluster.servers..client.0).take(SHORT);
            earlier.map(|client| Action::Request { client: NodeId(client), operation: operation.clone() }).collect()
        }
        Action::Cut(cut) => cuts(cut).into_iter().map(Action::Cut).collect(),
        Action::Channel(rule) => patches(rule.set).map(|set| Action::Channel(ChannelRule { set, ..rule.clone() })).collect(),
        Action::Clog { links, for_us } => fewer(links).into_iter().map(|links| Action::Clog { links, for_us: *for_us }).collect(),
        Action::Hold(links) => fewer(links).into_iter().map(Action::Hold).collect(),
        Action::SwizzleClog { nodes, step_us, free_order } if nodes.len() > 1 => {
            let without = |gone: u16| Action::SwizzleClog {
                nodes: without(nodes, gone.into()),
                step_us: *step_us,
                free_order: free_order.iter().filter(|at| **at != gone).map(|at| at - u16::from(*at > gone)).collect(),
            };
            (0..nodes.len().min(SHORT) as u16).map(without).collect()
        }
        _ => Vec::new(),
    }
}

/// The partitions that isolate one node of a side, or that cut fewer links.
fn cuts(cut: &Cut) -> Vec<Cut> {
    let isolating = |nodes: &[NodeId]| nodes.iter().take(SHORT).copied().map(Cut::Isolate).collect::<Vec<_>>();
    match cut {
        Cut::Isolate(_) => Vec::new(),
        Cut::Islands(sides) => {
            let smaller = (0..sides.len().min(SHORT)).flat_map(|at| {
                fewer(&sides[at]).into_iter().map(move |side| Cut::Islands([&sides[..at], &[side], &sides[at + 1..]].concat()))
            });
            isolating(&sides.concat()).into_iter().chain(fewer(sides).into_iter().map(Cut::Islands)).chain(smaller).collect()
        }
        Cut::Bridge { left, right, .. } => isolating(&[&left[..], right].concat()),
        Cut::Ring(nodes) => isolating(nodes),
        Cut::OneWay { from, to } => {
            let senders = fewer(from).into_iter().map(|from| Cut::OneWay { from, to: to.clone() });
            senders.chain(fewer(to).into_iter().map(|to| Cut::OneWay { from: from.clone(), to })).collect()
        }
        Cut::Links(links) => fewer(links).into_iter().map(Cut::Links).collect(),
    }
}

/// The patches without one of several faults.
pub(super) fn patches(set: ChannelPatch) -> impl Iterator<Item = ChannelPatch> {
    let parts = [
        ChannelPatch { delay_us: None, ..set },
        ChannelPatch { loss_ppm: None, ..set },
        ChannelPatch { duplicate_ppm: None, ..set },
        ChannelPatch { reorder_ppm: None, reorder_us_max: None, ..set },
    ];
    parts.into_iter().filter(move |part| *part != set && *part != ChannelPatch::default())
}

/// The halves of a long list, or a short list without each item. None is empty, which would mean *all*.
fn fewer<T: Clone>(list: &[T]) -> Vec<Vec<T>> {
    match list.len() {
        0 | 1 => Vec::new(),
        length @ 2..=SHORT => (0..length).map(|at| without(list, at)).collect(),
        length => list.chunks(length.div_ceil(2)).map(<[T]>::to_vec).collect(),
    }
}

fn without<T: Clone>(list: &[T], at: usize) -> Vec<T> {
    [&list[..at], &list[at + 1..]].concat()
}
