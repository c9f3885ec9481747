//! Switches that add and remove regions. All other nodes keep their places, settings and faults.

use super::{command, config_of, nodes_at, place_name};
use crate::core::config::{Config, REGIONS_MAX};
use crate::core::places::named;
use netsplit_base::NodeId;
use netsplit_base::sorted;
use netsplit_contract::run::Run;
use netsplit_sim::naming::NodeNames;
use netsplit_sim::plan::{Action, Cluster, NodePlan, Operation, Plan, Setting};
use netsplit_sim::resize::renumbered;
use netsplit_toolkit::controls::{Change, Switch, SwitchGroup};
use netsplit_words::{self as words, Lang};

pub(super) fn places(run: &dyn Run, plan: &Plan, lang: Lang) -> Vec<SwitchGroup> {
    config_of(run).map_or_else(Vec::new, |config| switches(config, plan.clone(), lang))
}

/// For each place: whether a region serves from there. The last region cannot be removed.
pub fn switches(config: &Config, mut plan: Plan, lang: Lang) -> Vec<SwitchGroup> {
    // Default places follow from a region's number, which is about to change.
    for node in config.all_regions().iter().map(|region| config.region(region)) {
        locate(&mut plan, node, config.place(node));
    }
    let is_on_map = |node: &NodeId| config.region_at(*node).is_some() || config.users_at(*node).is_some();
    let switch = |place: u8| {
        let region = nodes_at(config, place).find(|node| config.region_at(*node).is_some());
        let changed = match region {
            Some(node) => (config.regions.len() > 1).then(|| without_region(&plan, config, node)),
            None => Some(with_region(&plan, config, place)),
        };
        Switch {
            label: place_name(lang, place).to_owned(),
            command: command(lang, "serving", region.is_some(), place_name(lang, place)),
            on: region.is_some(),
            nodes: nodes_at(config, place).filter(is_on_map).collect(),
            change: changed.map(Box::new).map(Change::Plan),
        }
    };
    let mut switches: Vec<Switch> = (0..REGIONS_MAX).map(switch).collect();
    sorted::sort_by(&mut switches, |a, b| a.label.cmp(&b.label));
    vec![SwitchGroup { name: words::word(lang, "router.setting.regions").to_owned(), status: String::new(), switches }]
}

fn with_region(plan: &Plan, config: &Config, place: u8) -> Plan {
    let new = config.checker(0);
    let cluster = Cluster { servers: plan.cluster.servers + 1, ..plan.cluster };
    let mut plan = renumbered(plan, cluster, &|node| Some(NodeId(node.0.saturating_add(u16::from(node >= new)))));
    set_regions(&mut plan, config.regions.len() as i64 + 1);
    locate(&mut plan, new, place);
    plan
}

fn without_region(plan: &Plan, config: &Config, gone: NodeId) -> Plan {
    let names = NodeNames::of(plan, |_| None);
    let cluster = Cluster { servers: plan.cluster.servers - 1, ..plan.cluster };
    let mut plan = renumbered(plan, cluster, &|node| (node != gone).then_some(NodeId(node.0 - u16::from(node > gone))));
    set_regions(&mut plan, config.regions.len() as i64 - 1);
    let names_it =
        |operation: &Operation| named(&operation.key) == Some(config.place(gone)) || names.node(&operation.key) == Some(gone);
    let stays = |action: &Action| !matches!(action, Action::Request { operation, .. } if names_it(operation));
    plan.workload.operations.retain(|planned| !names_it(&planned.operation));
    plan.faults.retain(|fault| stays(&fault.action));
    plan.interventions.retain(|done| stays(&done.action));
    plan
}

pub fn locate(plan: &mut Plan, node: NodeId, place: u8) {
    if !plan.nodes.iter().any(|own| own.node == node) {
        plan.nodes.push(NodePlan { node, ..NodePlan::default() });
    }
    for own in plan.nodes.iter_mut().filter(|own| own.node == node) {
        set(&mut own.settings, "place", i64::from(place) + 1);
    }
}

fn set_regions(plan: &mut Plan, regions: i64) {
    set(&mut plan.settings, "regions", regions);
    if let Some(second) = &mut plan.second {
        set(&mut second.settings, "regions", regions);
    }
}

fn set(settings: &mut Vec<Setting>, name: &str, value: i64) {
    settings.retain(|setting| setting.name != name);
    settings.push(Setting { name: name.to_owned(), value });
}
