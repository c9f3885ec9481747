//! Turns a plan's settings into a [`Config`], and refuses those that cannot work.

use super::core::ap::Conflicts;
use super::core::config::{Config, Mode};
use super::core::rules::Rules;
use crate::core::ap::OldRules;
use netsplit_contract::settings::{self, HOUR_US, OneOf, SettingOf, setting, special_setting};
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::Plan;

pub(super) const SETTINGS: &[SettingOf<Config>] = &[
    setting("mode", 0..=1, |config| &mut config.mode),
    setting("timeout_us", 1_000..=HOUR_US, |config| &mut config.timeout_us),
    special_setting("continents", 0, 0..=1),
    setting("conflicts", 0..=3, |config| &mut config.ap.conflicts),
    setting("client_timestamps", 0..=1, |config| &mut config.ap.client_timestamps),
    setting("n", 1..=100, |config| &mut config.ap.n),
    setting("r", 1..=100, |config| &mut config.ap.r),
    setting("w", 1..=100, |config| &mut config.ap.w),
    setting("sloppy", 0..=1, |config| &mut config.ap.sloppy),
    setting("read_repair", 0..=1, |config| &mut config.ap.read_repair),
    setting("sessions", 0..=1, |config| &mut config.ap.sessions),
    setting("sync_us", 10_000..=HOUR_US, |config| &mut config.ap.sync_us),
    setting("max_age_us", 1_000..=HOUR_US, |config| &mut config.ap.max_age_us),
];

pub(super) const CHOICES: &[(&str, &[&str])] =
    &[("mode", &["cp", "ap"]), ("conflicts", &["siblings", "wall_clock", "hybrid_clock", "crdt"])];

impl OneOf for Conflicts {
    const ALL: &'static [Conflicts] = &[Conflicts::Siblings, Conflicts::WallClock, Conflicts::HybridClock, Conflicts::Crdt];
}

impl OneOf for Mode {
    const ALL: &'static [Mode] = &[Mode::Cp, Mode::Ap];
}

pub(super) fn config(plan: &Plan) -> Result<Config, OpenError> {
    let (replicas, clients, rules) = (plan.cluster.servers, plan.cluster.clients, Rules::named(&plan.mutants));
    let mut config = Config { replicas, clients, rules, ..settings::config(SETTINGS, plan) };
    config.ap.old = if plan.predates(2) { OldRules::VERSION_1 } else { OldRules::default() };
    if replicas == 0 {
        return Err(OpenError::new("cluster.servers", "bad-value", "a store without members has no quorum", "at least 1"));
    }
    if plan.setting("n").is_none() {
        config.ap.n = config.ap.n.min(replicas);
    }
    let (n, r, w) = (config.ap.n, config.ap.r, config.ap.w);
    let refuse = |place: &str, code, why: String, most: u16| Err(OpenError::new(place, code, why, format!("at most {most}")));
    if n > replicas {
        return refuse("settings.n", "n-above-replicas", format!("N = {n} copies need as many replicas"), replicas);
    }
    if r > n {
        return refuse("settings.r", "r-above-n", format!("a read cannot wait for R = {r} of N = {n} copies"), n);
    }
    if w > n {
        return refuse("settings.w", "w-above-n", format!("a write cannot wait for W = {w} of N = {n} copies"), n);
    }
    Ok(config)
}

/// Whether this is an AP store with more than N replicas. Only such a store forwards writes and has stand-ins.
pub(super) fn has_spare_replicas(plan: &Plan) -> bool {
    config(plan).is_ok_and(|config| config.mode == Mode::Ap && config.ap.n < config.replicas)
}

/// Only the AP store has conflicts to resolve.
pub(super) fn featured(plan: &Plan) -> &'static [&'static str] {
    if config(plan).is_ok_and(|config| config.mode == Mode::Ap) { &["conflicts"] } else { &[] }
}
