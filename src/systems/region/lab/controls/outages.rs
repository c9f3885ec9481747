//! Switches that take a region down, or cut it off together with its users.

use super::{RegionAt, regions};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, Cut, Plan};
use netsplit_toolkit::controls::{Change, Switch, SwitchGroup};
use netsplit_words::{self as words, Lang, render};

pub(super) fn switches(run: &dyn Run, _: &Plan, lang: Lang) -> Vec<SwitchGroup> {
    let cut_off: Vec<NodeId> = regions(run, lang).filter(is_cut_off).flat_map(|region| side(&region)).collect();
    let group = |region: RegionAt<'_>| {
        let (node, side) = (region.node, side(&region));
        let is_down = matches!(run.status(node), Some(NodeStatus::Crashed | NodeStatus::Halted));
        let power = if is_down { Action::Restart { node, empty: false } } else { Action::Crash(node) };
        let status = users(run, &side[1..], lang);
        let is_cut_off = cut_off.contains(&node);
        let network = if is_cut_off { heal(run, &side, &cut_off) } else { Action::Cut(Cut::Islands(vec![side])) };
        let switches = vec![
            switch(&region, "router.switch.down", is_down, power),
            switch(&region, "region.switch.cut", is_cut_off, network),
        ];
        SwitchGroup { name: region.name, status, switches }
    };
    regions(run, lang).map(group).collect()
}

/// The region, and then the users who live at its place.
pub(super) fn side(region: &RegionAt<'_>) -> Vec<NodeId> {
    let routing = &region.config().routing;
    let users = (0..routing.users.len()).map(|at| routing.users(at));
    [region.node].into_iter().chain(users.filter(|user| routing.place(*user) == routing.place(region.node))).collect()
}

/// Whether the region reaches no other server.
fn is_cut_off(region: &RegionAt<'_>) -> bool {
    let mut others = (0..region.config().routing.users(0).0).map(NodeId).filter(|other| *other != region.node);
    others.all(|other| region.world.kernel().links.is_cut((region.node, other)))
}

/// Heals the links of one side, except those to other sides that are cut off.
fn heal(run: &dyn Run, side: &[NodeId], cut_off: &[NodeId]) -> Action {
    let joins = |here: &NodeId, there: &NodeId| side.contains(here) && (side.contains(there) || !cut_off.contains(there));
    Action::Heal(run.cut_links().into_iter().filter(|(from, to)| joins(from, to) || joins(to, from)).collect())
}

fn users(run: &dyn Run, users: &[NodeId], lang: Lang) -> String {
    match users {
        [] => words::word(lang, "region.control.no-users").to_owned(),
        users => render::nodes(lang, users, run.naming()),
    }
}

fn switch(region: &RegionAt<'_>, key: &str, on: bool, action: Action) -> Switch {
    let command = region.sentence(&format!("{key}.{}", if on { "off" } else { "on" }));
    Switch { label: region.word(key), command, on, nodes: vec![region.node], change: Some(Change::Action(action)) }
}
