//! Draws the plan of a run: the size of the cluster, settings, network, clocks and disks.

use super::assumptions::{bears, drift_ppm_max};
use super::draws::Draws;
use crate::base::NodeId;
use crate::base::random::Sequence;
use crate::base::time::{MS, SECOND};
use crate::contract::inspect::{SettingInfo, SystemInfo};
use crate::contract::requirements::{Condition, Subject};
use crate::contract::run::Run;
use crate::contract::tolerance::{Strain, Tolerance};
use crate::search::origin::Origin;
use crate::sim::plan::{Channel, ClockPlan, Cluster, DiskSettings, Moment, Plan, Setting};
use crate::systems;

/// The numbers of servers to try, each as often as it is listed.
const SERVERS: [u16; 12] = [2, 3, 3, 3, 3, 4, 4, 4, 5, 5, 6, 7];
/// The number of nodes by which settings may enlarge a cluster.
const GROWTH_MAX: usize = 10;

/// The start of a random variant of the origin's plan, within the assumptions of a property. The plan's own settings stay.
pub(super) fn vary(origin: &Origin, property: &str, is_tight: bool, draws: &mut Sequence) -> Option<Origin> {
    let (run, mut plan) = (origin.player.run(), origin.plan.clone());
    let fits = |plan: &Plan| {
        plan.cluster.nodes() <= origin.plan.cluster.nodes() + GROWTH_MAX
            && systems::open(plan).is_ok_and(|run| bears(&run.tolerance(property), Strain::of_setup(plan)))
    };
    let mut change = |edit: &mut dyn FnMut(&mut Plan)| {
        let mut changed = plan.clone();
        edit(&mut changed);
        let changed = systems::sized(changed);
        fits(&changed).then(|| plan = changed).is_some()
    };
    let is_byzantine = run.lies().is_some_and(|lies| !lies.is_empty());
    let (servers, clients) = match is_tight {
        true => (draws.one_of([2, 3, 3, 3, 3]), 2),
        false => (draws.one_of(SERVERS), draws.one_of([1, 2, 2, 3, 3, 4])),
    };
    let servers = servers.max(if is_byzantine { 4 } else { 1 });
    if !change(&mut |plan| plan.cluster = Cluster { servers, clients }) {
        change(&mut |plan| plan.cluster.clients = clients);
    }
    // The user's code is written for the plan's timeouts.
    let mut settings = if origin.has_program() { Vec::new() } else { settings(run, &origin.plan, is_tight, draws) };
    // A refused setting gets a second try, because a later one may allow it.
    for _ in 0..2 {
        settings.retain(|setting| !change(&mut |plan| plan.settings.push(setting.clone())));
    }
    // Some settings count servers, and are refused unless the cluster has that many.
    for setting in settings.iter().filter(|setting| (1..=GROWTH_MAX as i64).contains(&setting.value)) {
        change(&mut |plan| {
            plan.settings.push(setting.clone());
            plan.cluster.servers = plan.cluster.servers.max(setting.value as u16);
        });
    }
    change(&mut |plan| {
        (plan.network.default, plan.disk) = (channel(is_tight, draws), disk(draws));
        if origin.has_program() {
            // This would also duplicate the clients' requests.
            plan.network.default.duplicate_ppm = 0;
        }
        if draws.one_in(4)
            && let Ok(run) = systems::open(plan)
        {
            plan.clocks = clocks(plan.cluster, &run.tolerance(property), draws);
        }
    });
    plan.seed = draws.range(0, 999_999);
    Origin::new(&plan, Moment::default(), &origin.goal).ok()
}

/// The settings that the plan's broken rules need, then random others. None has its default value or is named by the plan.
fn settings(run: &dyn Run, plan: &Plan, is_tight: bool, draws: &mut Sequence) -> Vec<Setting> {
    let (info, needs) = (run.info(), needs(run, plan, draws));
    let [choices_ppm, numbers_ppm] = [draws.one_of([200_000, 600_000, 1_000_000]), draws.one_of([0, 100_000, 300_000, 600_000])];
    let mut known: Vec<&SettingInfo> = info.settings.iter().filter(|known| plan.setting(known.name).is_none()).collect();
    draws.shuffle(&mut known);
    let mut settings = Vec::new();
    let switches_off = draws.one_in(2);
    for known in known {
        let drawn = match is_tight {
            true => tight_value(info, known, switches_off, draws),
            false => {
                draws.chance(if is_choice(info, known) { choices_ppm } else { numbers_ppm }).then(|| value(info, known, draws))
            }
        };
        let need = needs.iter().find_map(|need| match *need {
            Condition::Is(name, value) if name == known.name => Some(value),
            Condition::Above(name, least) if name == known.name => {
                Some(drawn.unwrap_or_else(|| value(info, known, draws)).max(least + 1))
            }
            _ => None,
        });
        if let Some(value) = need.or(drawn).filter(|value| *value != known.default) {
            settings.insert(if need.is_some() { 0 } else { settings.len() }, Setting { name: known.name.to_owned(), value });
        }
    }
    settings
}

/// One condition of each requirement without which a broken rule of the plan has no effect.
fn needs(run: &dyn Run, plan: &Plan, draws: &mut Sequence) -> Vec<Condition> {
    let broken = || run.info().mutants.iter().filter(|mutant| plan.mutants.iter().any(|id| id == mutant.id));
    let is_broken = |subject| matches!(subject, Subject::Rules(rules) if broken().any(|mutant| rules.contains(&mutant.rule)));
    let needed = run.requirements().iter().filter(|requirement| is_broken(requirement.subject));
    needed.filter_map(|requirement| draws.pick(requirement.any_of).copied()).collect()
}

/// Whether a setting chooses what the nodes do, and not how much or how long.
fn is_choice(info: &SystemInfo, setting: &SettingInfo) -> bool {
    setting.max.abs_diff(setting.min) < 5 || !info.choices(setting.name).is_empty()
}

/// Whether a setting is a duration in microseconds.
pub(super) fn is_duration(setting: &SettingInfo) -> bool {
    setting.name.split('_').any(|word| word == "us")
}

/// Any value of a choice. Numbers tend to be smaller than their default, so that limits are reached in a short run.
fn value(info: &SystemInfo, setting: &SettingInfo, draws: &mut Sequence) -> i64 {
    let SettingInfo { default, min, max, .. } = *setting;
    let usual = default.unsigned_abs();
    let value = match usual {
        _ if is_choice(info, setting) => return min + draws.range(0, max.abs_diff(min)) as i64,
        0 if is_duration(setting) => draws.magnitude(MS, 2 * SECOND),
        0 if draws.one_in(4) => draws.magnitude(1, max.unsigned_abs().min(10_000)),
        0 => draws.range(1, 4),
        _ if is_duration(setting) => draws.magnitude((usual / 8).min(20 * MS), 2 * usual),
        _ => draws.magnitude(usual / 1_000, 4 * usual),
    };
    (value as i64).clamp(min, max)
}

/// A value for a tight run, or `None` for the default. Some faults show only when several switches are off together, a batch has
/// one entry, or a lease is as short as an election.
fn tight_value(info: &SystemInfo, setting: &SettingInfo, switches_off: bool, draws: &mut Sequence) -> Option<i64> {
    let SettingInfo { default, min, max, .. } = *setting;
    let value = if switches_off && (min, default, max) == (0, 1, 1) {
        Some(0)
    } else if is_choice(info, setting) {
        draws.one_in(3).then(|| value(info, setting, draws))
    } else if is_duration(setting) {
        (default > SECOND as i64 && draws.one_in(2)).then(|| draws.magnitude(100 * MS, 500 * MS) as i64)
    } else {
        draws.one_in(2).then(|| draws.one_of([1, 1, 2]))
    };
    value.map(|value| value.clamp(min, max))
}

fn channel(is_tight: bool, draws: &mut Sequence) -> Channel {
    let delay_us_max = draws.magnitude(2 * MS, 120 * MS);
    let delay_us_min = draws.one_of([MS, MS, delay_us_max / 2, delay_us_max]);
    let calm = Channel { delay_us_min, delay_us_max, ..Channel::default() };
    if is_tight || !draws.one_in(2) {
        return calm;
    }
    let [loss_ppm, duplicate_ppm, reorder_ppm] = [(); 3].map(|()| draws.one_of([0, 20_000, 100_000, 300_000]));
    Channel { loss_ppm, duplicate_ppm, reorder_ppm, reorder_us_max: draws.magnitude(5 * MS, SECOND), ..calm }
}

fn disk(draws: &mut Sequence) -> DiskSettings {
    if !draws.one_in(3) {
        return DiskSettings::default();
    }
    let (fsync_us_max, torn_tail_ppm) = (draws.magnitude(MS, 100 * MS), draws.one_of([0, 0, 500_000]));
    DiskSettings { fsync_us_max, torn_tail_ppm, ..DiskSettings::default() }
}

fn clocks(cluster: Cluster, tolerance: &Tolerance, draws: &mut Sequence) -> Vec<ClockPlan> {
    let skew_us = draws.magnitude(MS, 4 * SECOND).min(tolerance.skew_us_max);
    let drift_ppm = draws.one_of([0, drift_ppm_max(tolerance)]);
    let mut signed = |size: u64| draws.one_of([-1, 0, 1]) * size as i64;
    let clock = |node| ClockPlan { node: NodeId(node), wall_offset_us: signed(skew_us), rate_ppm: signed(drift_ppm) };
    (0..cluster.nodes() as u16).map(clock).collect()
}
