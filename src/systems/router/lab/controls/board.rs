//! The board of faults: the switches of the regions.

use super::faults::{Order, orders, probes_of};
use super::place_name;
use crate::roles;
use crate::traffic::{RegionTraffic, Traffic, traffic_of};
use crate::views::cluster::eastward;
use crate::{Router, conditions};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::run::Run;
use netsplit_sim::plan::Action;
use netsplit_toolkit::board::{BoardSpec, LinkSwitch, MainFault, OwnFault, QuickRequest};
use netsplit_words::{self as words, Lang};

pub(crate) fn spec(run: &dyn Run, lang: Lang) -> Option<BoardSpec<'_>> {
    let mut spec = BoardSpec::usual::<Router>(run)?;
    let traffic = traffic_of(run)?;
    for region in &traffic.regions {
        for order in orders(run, &traffic, region) {
            spec.own_faults.push(fault(&spec, &traffic, region, order, lang));
        }
        let links = probes_of(&traffic.checkers, region.node);
        spec.link_switches.push(LinkSwitch { node: region.node, label: "router.switch.unchecked", links });
    }
    // The regions have the order of the diagram.
    let regions = eastward(traffic.regions.iter().map(|region| (region.node, region.place)).collect());
    spec.nodes = regions.iter().map(|(node, _)| *node).collect();
    spec.split_off.extend(traffic.regions.iter().max_by_key(|region| region.rate.requests).map(|region| region.node));
    // The map has the figures of the last full second.
    spec.lag_us = 2_200_000;
    spec.offers_pause = false;
    spec.offers_sliders = false;
    spec.main_fault = Some(MainFault::crash("quick.crash-region", &[roles::FULL.view, roles::SERVING.view]));
    spec.request = QuickRequest::Operation("pay");
    Some(spec)
}

fn fault(spec: &BoardSpec<'_>, traffic: &Traffic, region: &RegionTraffic, order: Order, lang: Lang) -> OwnFault {
    let (label, condition) = match order.kind {
        "failing" => (Some("router.switch.failing"), "erring"),
        "slow" => (Some("router.switch.slow"), "slow"),
        other => (None, other),
    };
    let name = place_name(lang, region.place);
    let sentence = conditions::sentence(lang, region, name, condition)
        .unwrap_or_else(|| words::format_sentence(lang, "router.fault.ordered", &[("region", name)]));
    let runs = |node: NodeId| spec.run.status(node) == Some(NodeStatus::Running);
    let mut clients = traffic.users.iter().map(|users| users.node);
    let sender = clients.clone().find(|client| runs(*client) && !spec.kernel.links.is_cut((*client, order.receiver)));
    OwnFault {
        node: region.node,
        label,
        active: order.is_on.then_some(sentence),
        is_in_effect: order.is_in_effect,
        is_blocked: sender.is_none() || !runs(order.receiver),
        flip: sender.or(clients.next()).map(|client| Action::Request { client, operation: order.flip }),
    }
}
