//! Turns a plan into a [`Config`], and refuses deployments that cannot work. The router places the nodes.

use super::core::config::{Config, Mode, Settings};
use super::core::rules::Rules;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Scope, SettingInfo};
use netsplit_contract::settings::{self, HOUR_US, OneOf, SettingOf, setting};
use netsplit_contract::validate::OpenError;
use netsplit_router as router;
use netsplit_router::core::config::Config as Routing;
use netsplit_sim::plan::{Plan, Setting};
use netsplit_store::core::ap::Conflicts;
use std::sync::Arc;

pub(super) const SETTINGS: &[SettingOf<Settings>] = &[
    setting("mode", 0..=3, |all| &mut all.mode),
    setting("conflicts", 0..=3, |all| &mut all.conflicts),
    setting("witness", 0..=1, |all| &mut all.has_witness),
    setting("batch_us", 0..=HOUR_US, |all| &mut all.batch_us),
    setting("window", 1..=10_000, |all| &mut all.window),
    setting("cache_us", 0..=HOUR_US, |all| &mut all.cache_us),
    setting("sessions", 0..=1, |all| &mut all.has_sessions),
    setting("auto_failover", 0..=1, |all| &mut all.fails_over),
    setting("promotion_us", 0..=HOUR_US, |all| &mut all.promotion_us),
    setting("timeout_us", 1_000..=HOUR_US, |all| &mut all.timeout_us),
];

/// The settings that the router reads, with its defaults.
const ROUTER_SETTINGS: &[&str] = &["regions", "place", "ttl_us", "check_interval_us", "check_timeout_us", "check_threshold"];

pub(super) const SCOPES: &[(&str, Scope)] = &[("place", Scope::Node)];

pub(super) const CHOICES: &[(&str, &[&str])] = &[
    ("mode", &["multi_active", "strong", "one_writer", "home_region"]),
    ("conflicts", &["siblings", "wall_clock", "hybrid_clock", "crdt"]),
    ("place", &router::setup::PLACE_NAMES),
];

/// The number of regions in the strong mode.
const MEMBERS: i64 = 3;

impl OneOf for Mode {
    const ALL: &'static [Mode] = &[Mode::MultiActive, Mode::Strong, Mode::OneWriter, Mode::HomeRegion];
}

pub(super) fn catalog() -> &'static [SettingInfo] {
    let of_router = router::info().settings.iter().filter(|setting| ROUTER_SETTINGS.contains(&setting.name));
    Vec::leak(settings::catalog(SETTINGS).iter().chain(of_router).copied().collect())
}

pub(super) fn config(plan: &Plan) -> Result<Config, OpenError> {
    let mut settings = settings::config(SETTINGS, plan);
    settings.has_witness &= settings.mode == Mode::Strong;
    if settings.mode != Mode::MultiActive {
        settings.conflicts = Conflicts::HybridClock;
    }
    let routing = routing(plan, regions(plan, &settings)?)?;
    let has_steady_traffic = plan.workload.generator.is_some() && !plan.is_playground();
    Ok(Config { settings, routing: Arc::new(routing), rules: Rules::named(&plan.mutants), has_steady_traffic })
}

/// The number of regions with the witness, which the setting may count or not.
fn regions(plan: &Plan, settings: &Settings) -> Result<i64, OpenError> {
    let refuse = |code, why: &str, hint| Err(OpenError::new("settings.regions", code, why, hint));
    match plan.setting("regions").unwrap_or(MEMBERS) {
        regions if settings.mode != Mode::Strong => Ok(regions),
        2 if !settings.has_witness => refuse(
            "no-witness",
            "two replicas without a witness have no majority when one fails",
            "set witness = 1, or use three regions",
        ),
        2 | MEMBERS => Ok(MEMBERS),
        _ => refuse("not-three-regions", "the strong mode has exactly three regions", "three replicas, or two and a witness"),
    }
}

/// The nodes and their places. Unless the plan places a user, the users live at the regions in turn.
fn routing(plan: &Plan, regions: i64) -> Result<Routing, OpenError> {
    if i64::from(plan.cluster.servers) < regions + 3 {
        let witness = if plan.setting("regions").is_some_and(|named| named < regions) { ", counting the witness" } else { "" };
        let message = format!("{} servers are too few for {regions} regions{witness}", plan.cluster.servers);
        let hint = format!("at least {}: DNS, the controller, the regions, and a health checker", regions + 3);
        return Err(OpenError::new("cluster.servers", "no-checker", message, hint));
    }
    let mut settings = plan.settings.clone();
    settings.retain(|setting| setting.name != "regions" && ROUTER_SETTINGS.contains(&setting.name.as_str()));
    settings.push(Setting { name: "regions".to_owned(), value: regions });
    let for_router = Plan { cluster: plan.cluster, nodes: plan.nodes.clone(), settings, ..Plan::new("router", 0, plan.seed) };
    let mut routing = router::setup::config(&for_router)?;
    for (at, user) in routing.users.iter_mut().enumerate() {
        user.requests = 1;
        if plan.setting_at(NodeId(plan.cluster.servers + at as u16), "place").is_none_or(|place| place == 0) {
            user.place = routing.regions[at % routing.regions.len()].place;
        }
    }
    Ok(routing)
}

pub(super) fn mode(plan: &Plan) -> Mode {
    settings::config(SETTINGS, plan).mode
}

/// The mode, and the conflict rule where there are conflicts.
pub(super) fn featured(plan: &Plan) -> &'static [&'static str] {
    if mode(plan) == Mode::MultiActive { &["mode", "conflicts"] } else { &["mode"] }
}
