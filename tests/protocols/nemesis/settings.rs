//! Draws a plan's settings: usual values, the edges of their ranges, and values equal to a related setting.

use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::inspect::{Scope, SettingInfo, SystemInfo};
use netsplit_sim::plan::{NodePlan, Plan, Setting};
use netsplit_toolkit::{open, sized};

/// The usual greatest number of servers.
const SERVERS_MAX: u16 = 7;
/// Numbers of servers for settings that fit no smaller cluster.
const LARGE_CLUSTERS: [u16; 4] = [12, 24, 64, 100];

/// Settings that a run must have.
pub(crate) type Edge = Vec<Setting>;

/// Each setting at both ends of its range and next to them, and each pair of related settings with equal values.
pub(crate) fn edges(info: &SystemInfo) -> Vec<Edge> {
    let mut edges = Vec::new();
    for (n, own) in info.settings.iter().enumerate() {
        edges.extend(ends(own).into_iter().map(|value| vec![setting(own, value)]));
        for other in info.settings[..n].iter().filter(|other| are_related(own, other)) {
            let shared = [own.default.max(other.default), own.default.min(other.default)];
            let value = shared.into_iter().find(|value| allows(own, *value) && allows(other, *value));
            edges.extend(value.map(|value| vec![setting(own, value), setting(other, value)]));
        }
    }
    edges
}

/// Gives the plan these settings, and one more if they need it. False if the system refuses them in every such plan.
pub(crate) fn force(info: &SystemInfo, plan: &mut Plan, edge: &Edge, draws: &mut Sequence) -> bool {
    let sizes = sizes(draws);
    let others = info.settings.iter().filter(|other| edge.iter().all(|own| own.name != other.name));
    let values = |other: &SettingInfo| [edge.first().map_or(other.min, |own| own.value), other.min, other.max];
    let mut companions = others.flat_map(|other| values(other).map(|value| setting(other, value)));
    add(plan, edge, &sizes) || companions.any(|companion| add(plan, &[edge.clone(), vec![companion]].concat(), &sizes))
}

/// Changes some of the settings that the plan does not name, for all nodes and for single ones. The plan still opens.
pub(crate) fn vary(info: &SystemInfo, plan: &mut Plan, varied_ppm: u32, draws: &mut Sequence) {
    let sizes = sizes(draws);
    let mut chosen: Vec<&SettingInfo> = info.settings.iter().filter(|own| plan.setting(own.name).is_none()).collect();
    chosen.retain(|own| draws.chance(if is_choice(own) { 700_000 } else { varied_ppm }));
    draws.shuffle(&mut chosen);
    // A refused setting gets a second try, because a later one may allow it.
    for _ in 0..2 {
        chosen.retain(|own| {
            let value = value(info, plan, own, draws);
            value != own.default && !add(plan, &[setting(own, value)], &sizes)
        });
    }
    for own in info.settings.iter().filter(|own| info.scope(own.name) == Scope::Node) {
        for node in (0..plan.cluster.nodes() as u16).map(NodeId) {
            if draws.chance(varied_ppm / 2) {
                let settings = vec![setting(own, value(info, plan, own, draws))];
                plan.nodes.push(NodePlan { node, name: None, settings });
                if open(plan).is_err() {
                    plan.nodes.pop();
                }
            }
        }
    }
}

/// Any value of a choice. Of other settings most often a value near the default, otherwise an edge or any magnitude.
fn value(info: &SystemInfo, plan: &Plan, own: &SettingInfo, draws: &mut Sequence) -> i64 {
    let SettingInfo { default, min, max, .. } = *own;
    let related: Vec<&SettingInfo> = info.settings.iter().filter(|other| are_related(own, other)).collect();
    let value = match draws.range(0, 9) {
        _ if is_choice(own) => min + draws.range(0, max.abs_diff(min)) as i64,
        0 => *draws.pick(&ends(own)).expect("a range has ends"),
        1 | 2 if !related.is_empty() => {
            let other = draws.pick(&related).expect("there is one");
            plan.setting(other.name).unwrap_or(other.default) + draws.pick(&[-1, 0, 0, 1]).expect("four")
        }
        5.. if default > 0 => draws.range(default as u64 / 4, default as u64 * 4) as i64,
        _ => {
            let bits = draws.range(0, u64::from(max.abs_diff(min).ilog2()));
            min + draws.range(0, 1 << bits) as i64
        }
    };
    value.clamp(min, max)
}

/// Adds settings if the plan then opens with its present number of servers or with one of `sizes`. A number that the
/// settings call for replaces both.
fn add(plan: &mut Plan, settings: &[Setting], sizes: &[u16]) -> bool {
    let mut wider = Plan { settings: [&plan.settings, settings].concat(), ..plan.clone() };
    let opens = [plan.cluster.servers].iter().chain(sizes).any(|servers| {
        wider.cluster.servers = *servers;
        wider = sized(wider.clone());
        open(&wider).is_ok()
    });
    if opens {
        *plan = wider;
    }
    opens
}

/// The numbers of servers to try: the small ones in random order, then the large ones.
fn sizes(draws: &mut Sequence) -> Vec<u16> {
    let mut sizes: Vec<u16> = (1..=SERVERS_MAX).collect();
    draws.shuffle(&mut sizes);
    [&sizes[..], &LARGE_CLUSTERS].concat()
}

/// The number of servers to try first.
pub(crate) fn usual_size(draws: &mut Sequence) -> u16 {
    sizes(draws)[0]
}

fn ends(own: &SettingInfo) -> Vec<i64> {
    let mut ends = vec![own.min, own.min + 1, own.max - 1, own.max];
    ends.sort_unstable();
    ends.dedup();
    ends
}

/// A setting with few values chooses what the nodes do.
fn is_choice(own: &SettingInfo) -> bool {
    own.max.abs_diff(own.min) < 10
}

/// Two settings are related if they have the same unit, or if both are plain counts.
fn are_related(a: &SettingInfo, b: &SettingInfo) -> bool {
    let unit = |own: &SettingInfo| own.name.split('_').find(|word| ["us", "ppm", "mtok", "percent"].contains(word));
    a.name != b.name && !is_choice(a) && !is_choice(b) && unit(a) == unit(b)
}

fn allows(own: &SettingInfo, value: i64) -> bool {
    (own.min..=own.max).contains(&value)
}

fn setting(own: &SettingInfo, value: i64) -> Setting {
    Setting { name: own.name.to_owned(), value }
}

/// Settings as `name=value`.
pub(crate) fn text(settings: &[Setting]) -> String {
    settings.iter().map(|own| format!("{}={}", own.name, own.value)).collect::<Vec<_>>().join(" ")
}
