//! Switches that break and repair regions, links and health checkers.

use super::{command, config_of, nodes_at, place_name};
use crate::core::config::{Config, REGIONS_MAX};
use crate::traffic::{CheckerTraffic, PLACES, RegionTraffic, Traffic, traffic_of};
use crate::{Router, conditions};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::run::Run;
use netsplit_contract::system::{CheckedWorld, System};
use netsplit_sim::Deployment;
use netsplit_sim::history::PENDING;
use netsplit_sim::plan::{Action, Cut, Operation, Plan};
use netsplit_toolkit::controls::{Change, Switch, SwitchGroup};
use netsplit_words::render::count;
use netsplit_words::{self as words, Lang};

type Link = (NodeId, NodeId);

/// How many of the latest operations are searched for an order that is still in flight.
const RECENT: usize = 200;

/// For each region: down, drained, failing, slow.
pub(super) fn regions(run: &dyn Run, _: &Plan, lang: Lang) -> Vec<SwitchGroup> {
    let Some(traffic) = traffic_of(run) else { return Vec::new() };
    let group = |region: &RegionTraffic| {
        let (node, name) = (region.node, place_name(lang, region.place));
        let is_down = matches!(run.status(node), Some(NodeStatus::Crashed | NodeStatus::Halted));
        let action = if is_down { Action::Restart { node, empty: false } } else { Action::Crash(node) };
        let mut switches = vec![switch(lang, "down", (node, name), is_down, Some(action))];
        switches.extend(order_switches(run, &traffic, region, lang));
        SwitchGroup { name: name.to_owned(), status: status(region, lang), switches }
    };
    traffic.regions.iter().map(group).collect()
}

/// The switches that work through an operator's request, which the first running client sends.
fn order_switches(run: &dyn Run, traffic: &Traffic, region: &RegionTraffic, lang: Lang) -> [Switch; 3] {
    let runs = |node: NodeId| run.status(node) == Some(NodeStatus::Running);
    let client = traffic.users.iter().map(|users| users.node).find(|node| runs(*node));
    orders(run, traffic, region).map(|Order { kind, receiver, is_on, flip, .. }| {
        let action = client.filter(|_| runs(receiver)).map(|client| Action::Request { client, operation: flip });
        switch(lang, kind, (region.node, place_name(lang, region.place)), is_on, action)
    })
}

/// A condition of a region that an operator's request turns on and off.
pub(super) struct Order {
    pub(super) kind: &'static str,
    pub(super) receiver: NodeId,
    /// The state that the latest request asks for.
    pub(super) is_on: bool,
    pub(super) is_in_effect: bool,
    pub(super) flip: Operation,
}

pub(super) fn orders(run: &dyn Run, traffic: &Traffic, region: &RegionTraffic) -> [Order; 3] {
    let place = &PLACES[usize::from(region.place)];
    let order =
        |verb: &str, args: &[u64]| Operation { verb: verb.into(), key: place.code.into(), args: args.into(), target: None };
    [
        ("drained", traffic.dns, region.is_drained, order("drain", &[]), order("undrain", &[])),
        ("failing", region.node, region.fails_percent > 0, order("fail", &[failing_percent(run)]), order("fail", &[0])),
        ("slow", region.node, region.slower_us > 0, order("slow", &[500]), order("slow", &[0])),
    ]
    .map(|(kind, receiver, is_in_effect, on, off)| {
        let is_on = ordered(run, &on, &off).unwrap_or(is_in_effect);
        Order { kind, receiver, is_on, is_in_effect, flip: if is_on { off } else { on } }
    })
}

/// A playground's region has a gray failure, which the health checks miss. Lessons need one that fails every request.
fn failing_percent(run: &dyn Run) -> u64 {
    let is_playground = CheckedWorld::<Router>::of(run).is_some_and(|live| live.world().plan().is_playground());
    if is_playground { 30 } else { 100 }
}

/// The state that an order in flight asks for. Without it, a switch would not move while the run is paused.
fn ordered(run: &dyn Run, on: &Operation, off: &Operation) -> Option<bool> {
    if run.operations_with(PENDING) == 0 {
        return None;
    }
    let router = CheckedWorld::<Router>::of(run)?.world().deployment();
    let on = router.request_text_in_run(&router.parse(on).ok()?);
    let off = router.request_text_in_run(&router.parse(off).ok()?);
    let last = run.operations(RECENT).into_iter().rfind(|sent| sent.request == on || sent.request == off)?;
    last.returned_us.is_none().then_some(last.request == on)
}

fn status(region: &RegionTraffic, lang: Lang) -> String {
    let (votes, voters) = (region.votes().to_string(), region.voters.to_string());
    let health = words::format(lang, "router.map.health", &[("votes", &votes), ("checkers", &voters)]);
    let rate = |key, n: u32| words::format(lang, key, &[("n", &count(lang, n.into()))]);
    [rate("router.map.rate", region.rate.requests), rate("router.map.errors", region.rate.errors), health].join(", ")
}

/// For each region: its links to the other regions, and then to the places where only users are.
pub(super) fn links(run: &dyn Run, _: &Plan, lang: Lang) -> Vec<SwitchGroup> {
    let Some(config) = config_of(run) else { return Vec::new() };
    let cut = run.cut_links();
    let served: Vec<u8> = config.regions.iter().map(|region| region.place).collect();
    let places = linked_places(config);
    let group = |region: u8| {
        let (node, here) = (config.region(region), served[usize::from(region)]);
        let link = |&there: &u8| {
            let (on, action) = cut_or_heal(&cut, between(config, here, there));
            Switch {
                label: place_name(lang, there).to_owned(),
                command: command(lang, "link", on, place_name(lang, there)),
                on,
                nodes: if served.contains(&there) { vec![node] } else { Vec::new() },
                change: Some(Change::Action(action)),
            }
        };
        let switches = places.iter().filter(|there| **there != here).map(link).collect();
        SwitchGroup { name: place_name(lang, here).to_owned(), status: String::new(), switches }
    };
    config.all_regions().iter().map(group).collect()
}

/// The places of the regions, and then those where only users are.
pub(super) fn linked_places(config: &Config) -> Vec<u8> {
    let served = || config.regions.iter().map(|region| region.place);
    let only_users = |place: &u8| served().all(|other| other != *place) && config.users.iter().any(|users| users.place == *place);
    served().chain((0..REGIONS_MAX).filter(only_users)).collect()
}

/// The links between a region at either place and the nodes at the other. A checker loses only its replies here, and only its
/// probes when it is blinded, so neither switch undoes the other.
pub(super) fn between(config: &Config, here: u8, there: u8) -> Vec<Link> {
    let there: Vec<NodeId> = nodes_at(config, there).collect();
    let is_region = |node: NodeId| config.region_at(node).is_some();
    let links = nodes_at(config, here).flat_map(|a| there.iter().flat_map(move |&b| [(a, b), (b, a)]));
    links.filter(|&(from, to)| (is_region(from) || is_region(to)) && config.checker_at(from).is_none()).collect()
}

/// For each checker: blind, so that it reaches no region but still reports to DNS.
pub(super) fn checkers(run: &dyn Run, _: &Plan, lang: Lang) -> Vec<SwitchGroup> {
    let Some(traffic) = traffic_of(run) else { return Vec::new() };
    let (cut, names) = (run.cut_links(), run.naming());
    let group = |(at, &CheckerTraffic { node, .. }): (usize, &CheckerTraffic)| {
        let name = words::node_name(lang, node, names);
        let (is_blind, action) = cut_or_heal(&cut, probes(&traffic.regions, node));
        let switches = vec![switch(lang, "blind", (node, &name), is_blind, Some(action))];
        SwitchGroup { name, status: conditions::vote(lang, &traffic, at), switches }
    };
    traffic.checkers.iter().enumerate().map(group).collect()
}

/// For each region: cut off from all checkers, while its users still reach it.
pub(super) fn checked_regions(run: &dyn Run, _: &Plan, lang: Lang) -> Vec<SwitchGroup> {
    let Some(traffic) = traffic_of(run) else { return Vec::new() };
    let cut = run.cut_links();
    let mut groups = Vec::new();
    for region in &traffic.regions {
        let name = place_name(lang, region.place);
        let (is_cut_off, action) = cut_or_heal(&cut, probes_of(&traffic.checkers, region.node));
        let switches = vec![switch(lang, "unchecked", (region.node, name), is_cut_off, Some(action))];
        groups.push(SwitchGroup { name: name.to_owned(), status: status(region, lang), switches });
    }
    groups
}

/// The links from all checkers to a region.
pub(super) fn probes_of(checkers: &[CheckerTraffic], region: NodeId) -> Vec<Link> {
    checkers.iter().map(|checker| (checker.node, region)).collect()
}

/// The links from a checker to all regions.
pub(super) fn probes(regions: &[RegionTraffic], checker: NodeId) -> Vec<Link> {
    regions.iter().map(|region| (checker, region.node)).collect()
}

/// Whether all these links are in the sorted list `cut`.
pub(super) fn is_cut(cut: &[Link], links: &[Link]) -> bool {
    links.iter().all(|link| cut.binary_search(link).is_ok())
}

/// Whether these links are cut, and the action that changes that.
fn cut_or_heal(cut: &[Link], links: Vec<Link>) -> (bool, Action) {
    let is_cut = is_cut(cut, &links);
    (is_cut, if is_cut { Action::Heal(links) } else { Action::Cut(Cut::Links(links)) })
}

fn switch(lang: Lang, kind: &str, (node, name): (NodeId, &str), on: bool, action: Option<Action>) -> Switch {
    let label = words::format(lang, &format!("router.switch.{kind}"), &[]);
    Switch { label, command: command(lang, kind, on, name), on, nodes: vec![node], change: action.map(Change::Action) }
}
