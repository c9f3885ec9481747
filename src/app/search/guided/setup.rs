//! Draws the plan of a run: the size of the cluster, settings, network, clocks and disks.

use super::assumptions::{bears, drift_ppm_max};
use super::draws::Draws;
use crate::origin::Origin;
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::{SettingInfo, SystemInfo};
use netsplit_contract::requirements::{Condition, Subject};
use netsplit_contract::run::Run;
use netsplit_contract::tolerance::{FailureMode, Tolerance};
use netsplit_sim::plan::{Channel, ClockPlan, Cluster, DiskSettings, Moment, Plan, Setting};
use netsplit_toolkit as toolkit;

/// The numbers of servers to try, each as often as it is listed.
const SERVERS: [u16; 12] = [2, 3, 3, 3, 3, 4, 4, 4, 5, 5, 6, 7];
/// The number of nodes by which settings may enlarge a cluster.
const GROWTH_MAX: usize = 10;
/// The smallest cluster that tolerates a traitor: 3f + 1 servers for f = 1.
const BYZANTINE_SERVERS_MIN: u16 = 4;
/// A setting with at most this many values is treated as a choice.
const CHOICES_MAX: u64 = 5;
const SEED_MAX: u64 = 999_999;

/// A starting point for the search: a random variant of the origin's plan that keeps its explicit settings and stays within the
/// assumptions of `property`. `is_tight` asks for few nodes and low limits. `None` if the variant cannot be started.
pub(super) fn vary(origin: &Origin, property: &str, is_tight: bool, draws: &mut Sequence) -> Option<Origin> {
    let run = origin.player.run();
    let mut variant = Variant { origin, property, plan: origin.plan.clone() };
    variant.resize(draw_cluster(run, is_tight, draws));
    // The user's code is written for the plan's timeouts.
    if !origin.has_program() {
        variant.add_settings(draw_settings(run, &origin.plan, is_tight, draws));
    }
    variant.draw_environment(is_tight, draws);
    variant.plan.seed = draws.range(0, SEED_MAX);
    Origin::new(&variant.plan, Moment::default(), &origin.goal).ok()
}

/// A plan that is changed step by step, and stays within the assumptions of a property.
struct Variant<'a> {
    origin: &'a Origin,
    property: &'a str,
    plan: Plan,
}

impl Variant<'_> {
    /// Adopts a changed plan, unless its cluster is too large, the system refuses it, or the property is not promised for it.
    /// Returns whether it did.
    fn try_adopt(&mut self, changed: Plan) -> bool {
        let changed = toolkit::sized(changed);
        if changed.cluster.nodes() > self.origin.plan.cluster.nodes() + GROWTH_MAX {
            return false;
        }
        let Ok(run) = toolkit::open(&changed) else { return false };
        if !bears(&run.tolerance(self.property), FailureMode::of_setup(&changed)) {
            return false;
        }
        self.plan = changed;
        true
    }

    /// Gives the plan this cluster. If that is refused, it tries to change only the number of clients.
    fn resize(&mut self, cluster: Cluster) {
        if !self.try_adopt(Plan { cluster, ..self.plan.clone() }) {
            let mut changed = self.plan.clone();
            changed.cluster.clients = cluster.clients;
            self.try_adopt(changed);
        }
    }

    /// Adds as many of these settings as the system and the property allow.
    fn add_settings(&mut self, mut remaining: Vec<Setting>) {
        // A refused setting gets a second try, because a later one may allow it.
        for _ in 0..2 {
            for setting in std::mem::take(&mut remaining) {
                if !self.try_adopt(self.with_setting(&setting)) {
                    remaining.push(setting);
                }
            }
        }
        // Some settings count servers, and are refused unless the cluster has that many.
        for setting in &remaining {
            if (1..=GROWTH_MAX as i64).contains(&setting.value) {
                let mut changed = self.with_setting(setting);
                changed.cluster.servers = changed.cluster.servers.max(setting.value as u16);
                self.try_adopt(changed);
            }
        }
    }

    fn with_setting(&self, setting: &Setting) -> Plan {
        let mut changed = self.plan.clone();
        changed.settings.push(setting.clone());
        changed
    }

    /// Tries a random network and random disks, and sometimes clocks that are as wrong as the property tolerates.
    fn draw_environment(&mut self, is_tight: bool, draws: &mut Sequence) {
        let mut changed = self.plan.clone();
        changed.network.default = draw_channel(is_tight, draws);
        changed.disk = draw_disk(draws);
        if self.origin.has_program() {
            // The user's code is spared duplicates, because the default channel would also duplicate the clients' requests.
            changed.network.default.duplicate_ppm = 0;
        }
        if draws.one_in(4)
            && let Ok(run) = toolkit::open(&changed)
        {
            changed.clocks = draw_clocks(changed.cluster, &run.tolerance(self.property), draws);
        }
        self.try_adopt(changed);
    }
}

/// Random numbers of servers and clients. A tight run has few of both.
fn draw_cluster(run: &dyn Run, is_tight: bool, draws: &mut Sequence) -> Cluster {
    let mut servers = if is_tight { draws.one_of([2, 3, 3, 3, 3]) } else { draws.one_of(SERVERS) };
    let clients = if is_tight { 2 } else { draws.one_of([1, 2, 2, 3, 3, 4]) };
    let traitors_can_lie = run.lies().is_some_and(|lies| !lies.is_empty());
    if traitors_can_lie {
        servers = servers.max(BYZANTINE_SERVERS_MIN);
    }
    // A program file may be written for one number of servers, and would then fail with any other.
    if run.program().is_some_and(|program| program.file.is_some()) {
        servers = run.cluster().servers;
    }
    Cluster { servers, clients }
}

/// Random settings to add to a plan. Those that its broken rules need to take effect come first, so that they are tried first.
/// Default values are left out, and so are the settings that the plan already has.
fn draw_settings(run: &dyn Run, plan: &Plan, is_tight: bool, draws: &mut Sequence) -> Vec<Setting> {
    let info = run.info();
    let needs = draw_needs(run, plan, draws);
    let choices_ppm = draws.one_of([200_000, 600_000, 1_000_000]);
    let numbers_ppm = draws.one_of([0, 100_000, 300_000, 600_000]);
    let mut unset: Vec<&SettingInfo> = info.settings.iter().filter(|known| plan.setting(known.name).is_none()).collect();
    draws.shuffle(&mut unset);
    let switches_off = draws.one_in(2);
    let mut settings = Vec::new();
    for known in unset {
        let drawn = if is_tight {
            tight_value(info, known, switches_off, draws)
        } else {
            let change_ppm = if is_choice(info, known) { choices_ppm } else { numbers_ppm };
            if draws.chance(change_ppm) { Some(draw_value(info, known, draws)) } else { None }
        };
        let needed = needed_value(info, known, &needs, drawn, draws);
        let Some(value) = needed.or(drawn) else { continue };
        if value == known.default {
            continue;
        }
        let setting = Setting { name: known.name.to_owned(), value };
        if needed.is_some() {
            settings.insert(0, setting);
        } else {
            settings.push(setting);
        }
    }
    settings
}

/// A value that meets the first condition on this setting, as near to the `drawn` one as possible; `None` without a condition.
fn needed_value(
    info: &SystemInfo,
    setting: &SettingInfo,
    needs: &[Condition],
    drawn: Option<i64>,
    draws: &mut Sequence,
) -> Option<i64> {
    for need in needs {
        match *need {
            Condition::Is(name, value) if name == setting.name => return Some(value),
            Condition::Above(name, bound) if name == setting.name => {
                let drawn = drawn.unwrap_or_else(|| draw_value(info, setting, draws));
                return Some(drawn.max(bound + 1));
            }
            _ => {}
        }
    }
    None
}

/// The conditions under which the plan's broken rules can take effect. Where a requirement has alternatives, one is drawn.
fn draw_needs(run: &dyn Run, plan: &Plan, draws: &mut Sequence) -> Vec<Condition> {
    let mut needs = Vec::new();
    for requirement in run.requirements() {
        let Subject::Rules(rules) = requirement.subject else { continue };
        let mut mutants = run.info().mutants.iter().filter(|mutant| rules.contains(&mutant.rule));
        let is_broken = mutants.any(|mutant| plan.mutants.iter().any(|id| id == mutant.id));
        if is_broken && let Some(condition) = draws.pick(requirement.any_of) {
            needs.push(*condition);
        }
    }
    needs
}

/// Whether a setting chooses what the nodes do, and not how much or how long.
fn is_choice(info: &SystemInfo, setting: &SettingInfo) -> bool {
    setting.max.abs_diff(setting.min) < CHOICES_MAX || !info.choices(setting.name).is_empty()
}

/// Whether a setting is a duration in microseconds.
pub(super) fn is_duration(setting: &SettingInfo) -> bool {
    setting.name.split('_').any(|word| word == "us")
}

/// A random value within a setting's range. A choice takes any of its values. A number tends to be smaller than its default, so
/// that limits are reached in a short run.
fn draw_value(info: &SystemInfo, setting: &SettingInfo, draws: &mut Sequence) -> i64 {
    let SettingInfo { default, min, max, .. } = *setting;
    if is_choice(info, setting) {
        return min + draws.range(0, max.abs_diff(min)) as i64;
    }
    let usual = default.unsigned_abs();
    // A default of 0 gives no scale to draw around.
    let has_scale = usual > 0;
    let value = if has_scale && is_duration(setting) {
        draws.magnitude((usual / 8).min(20 * MS), 2 * usual)
    } else if has_scale {
        draws.magnitude(usual / 1_000, 4 * usual)
    } else if is_duration(setting) {
        draws.magnitude(MS, 2 * SECOND)
    } else if draws.one_in(4) {
        draws.magnitude(1, max.unsigned_abs().min(10_000))
    } else {
        draws.range(1, 4)
    };
    (value as i64).clamp(min, max)
}

/// A random value for a tight run, which is one with low limits; `None` keeps the default. Some faults show only when several
/// switches are off together, a batch has one entry, or a lease is as short as an election.
fn tight_value(info: &SystemInfo, setting: &SettingInfo, switches_off: bool, draws: &mut Sequence) -> Option<i64> {
    let SettingInfo { default, min, max, .. } = *setting;
    let is_switched_on = min == 0 && max == 1 && default == 1;
    if switches_off && is_switched_on {
        return Some(0);
    }
    if is_choice(info, setting) {
        if draws.one_in(3) {
            return Some(draw_value(info, setting, draws).clamp(min, max));
        }
    } else if is_duration(setting) {
        if default > SECOND as i64 && draws.one_in(2) {
            let short_us = draws.magnitude(100 * MS, 500 * MS) as i64;
            return Some(short_us.clamp(min, max));
        }
    } else if draws.one_in(2) {
        // Switches count as choices, so this is an amount, such as the size of a batch.
        let few: i64 = draws.one_of([1, 1, 2]);
        return Some(few.clamp(min, max));
    }
    None
}

/// A channel with random delays. Half of the runs that are not tight may also lose, duplicate and reorder messages.
fn draw_channel(is_tight: bool, draws: &mut Sequence) -> Channel {
    let delay_us_max = draws.magnitude(2 * MS, 120 * MS);
    let delay_us_min = draws.one_of([MS, MS, delay_us_max / 2, delay_us_max]);
    let calm = Channel { delay_us_min, delay_us_max, ..Channel::default() };
    if is_tight || !draws.one_in(2) {
        return calm;
    }
    let chances_ppm = [0, 20_000, 100_000, 300_000];
    Channel {
        loss_ppm: draws.one_of(chances_ppm),
        duplicate_ppm: draws.one_of(chances_ppm),
        reorder_ppm: draws.one_of(chances_ppm),
        reorder_us_max: draws.magnitude(5 * MS, SECOND),
        ..calm
    }
}

/// The default disk, or in a third of the runs one with a random fsync time that may tear its last write.
fn draw_disk(draws: &mut Sequence) -> DiskSettings {
    if !draws.one_in(3) {
        return DiskSettings::default();
    }
    let fsync_us_max = draws.magnitude(MS, 100 * MS);
    let torn_tail_ppm = draws.one_of([0, 0, 500_000]);
    DiskSettings { fsync_us_max, torn_tail_ppm, ..DiskSettings::default() }
}

/// Draws one skew and one drift within the tolerance. Each node gets each of them forward, backward or not at all.
fn draw_clocks(cluster: Cluster, tolerance: &Tolerance, draws: &mut Sequence) -> Vec<ClockPlan> {
    const SIGNS: [i64; 3] = [-1, 0, 1];
    let skew_us = draws.magnitude(MS, 4 * SECOND).min(tolerance.skew_us_max);
    let drift_ppm = draws.one_of([0, drift_ppm_max(tolerance)]);
    let mut clocks = Vec::new();
    for node in 0..cluster.nodes() as u16 {
        let wall_offset_us = draws.one_of(SIGNS) * skew_us as i64;
        let rate_ppm = draws.one_of(SIGNS) * drift_ppm as i64;
        clocks.push(ClockPlan { node: NodeId(node), wall_offset_us, rate_ppm });
    }
    clocks
}
