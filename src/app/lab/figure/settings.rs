//! A plan's settings and broken rules, by the names that a person would use.
//!
//! In a pair of one system, a name changes both runs. If the two differ in that setting, it is the second run's.

use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{SettingInfo, SystemInfo};
use netsplit_contract::run::Run;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::entry;
use netsplit_toolkit::playground::{set, set_broken, set_in, setting_value};
use serde::Serialize;

/// The parts of a setting's name that state its unit.
const UNITS: [&str; 3] = ["us", "ppm", "mtok"];
const DELAY_US_MAX: i64 = 60_000_000;

/// A setting or a broken rule that a figure's page can change.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct NamedSetting {
    /// Its name in plans without the unit, or an everyday name.
    pub name: String,
    /// The unit of the numbers: microseconds, parts per million, thousandths of a token, or none.
    #[cfg_attr(feature = "ts", ts(type = "'us' | 'ppm' | 'mtok' | ''"))]
    pub unit: &'static str,
    /// The least value.
    pub min: i64,
    /// The greatest value.
    pub max: i64,
    /// The value in this run.
    pub value: i64,
    /// The names of its values, from 0; empty for a number.
    pub choices: Vec<&'static str>,
    /// Whether it is a rule, which 1 breaks.
    pub is_rule: bool,
    #[serde(skip)]
    #[cfg_attr(feature = "ts", ts(skip))]
    target: Target,
}

/// The part of a plan that a name changes.
#[derive(Clone, Copy, Debug)]
enum Target {
    /// The plan's value is `offset` above the named one.
    Setting {
        name: &'static str,
        offset: i64,
    },
    /// The two ends of a random time. The name is for the least, and the greatest keeps its ratio to that.
    Range {
        least: &'static str,
        greatest: &'static str,
    },
    Rule(&'static str),
    Loss,
    Delay,
}

/// The names for a plan of this run's system, everyday ones first.
pub(super) fn all(plan: &Plan, run: &dyn Run) -> Vec<NamedSetting> {
    let info = run.info();
    let shown = plan.alone(if plan.other_system().is_none() { RunSide::Second } else { RunSide::First });
    let mut own = Vec::new();
    for setting in info.settings {
        let named = NamedSetting::of_setting(setting, info, &shown);
        own.extend(named.as_range(setting, info));
        own.push(named);
    }
    let mut all = Vec::new();
    for alias in entry(info.id).map_or(&[][..], |entry| entry.aliases) {
        all.extend(own.iter().find(|named| named.name == alias.of).map(|named| named.renamed(alias.name, alias.offset)));
    }
    all.append(&mut own);

    let network = &plan.network.default;
    all.push(NamedSetting::new("loss", "ppm", 1_000_000, network.loss_ppm.into(), Target::Loss));
    // On a map, the distances decide the delays.
    if run.round_trip_us(NodeId(0), NodeId(1)).is_none() {
        let mean_us = network.delay_us_min.midpoint(network.delay_us_max);
        all.push(NamedSetting::new("delay", "us", DELAY_US_MAX, mean_us as i64, Target::Delay));
    }
    for rule in info.mutants {
        let is_broken = plan.mutants.iter().chain(&shown.mutants).any(|id| id == rule.id);
        all.push(NamedSetting::new(rule.id, "", 1, is_broken.into(), Target::Rule(rule.id)));
    }
    all
}

impl NamedSetting {
    fn new(name: &str, unit: &'static str, max: i64, value: i64, target: Target) -> NamedSetting {
        let is_rule = matches!(target, Target::Rule(_));
        NamedSetting { name: name.to_owned(), unit, min: 0, max, value, choices: Vec::new(), is_rule, target }
    }

    fn of_setting(setting: &SettingInfo, info: &SystemInfo, plan: &Plan) -> NamedSetting {
        let (short, unit) = without_unit(setting.name);
        let is_ambiguous = info.settings.iter().any(|other| other.name != setting.name && without_unit(other.name).0 == short);
        let name = if is_ambiguous { setting.name } else { &short };
        let target = Target::Setting { name: setting.name, offset: 0 };
        NamedSetting {
            min: setting.min,
            choices: info.choices(setting.name).to_vec(),
            ..NamedSetting::new(name, unit, setting.max, setting_value(plan, setting.name), target)
        }
    }

    /// The name for both ends of the range that begins with this setting.
    fn as_range(&self, least: &SettingInfo, info: &SystemInfo) -> Option<NamedSetting> {
        let stem = least.name.strip_suffix("_min")?;
        let greatest = info.settings.iter().find(|other| other.name.strip_suffix("_max") == Some(stem))?;
        let target = Target::Range { least: least.name, greatest: greatest.name };
        Some(NamedSetting { name: without_unit(stem).0, target, ..self.clone() })
    }

    fn renamed(&self, name: &str, offset: i64) -> NamedSetting {
        let target = match self.target {
            Target::Setting { name, .. } => Target::Setting { name, offset },
            other => other,
        };
        let [min, max, value] = [self.min - offset, self.max - offset, self.value - offset];
        NamedSetting { name: name.to_owned(), min, max, value, target, ..self.clone() }
    }

    /// Changes the plan that this was read from.
    pub(super) fn set(&self, plan: &mut Plan, value: i64) {
        if value == self.value {
            return;
        }
        match self.target {
            Target::Setting { name, offset } => set_shown(plan, name, value + offset),
            Target::Range { least, greatest } => {
                set_shown(plan, greatest, scaled(setting_value(plan, greatest), self.value, value));
                set_shown(plan, least, value);
            }
            Target::Rule(id) => set_rule(plan, id, value == 1),
            Target::Loss => plan.network.default.loss_ppm = value as u32,
            Target::Delay => {
                let network = &mut plan.network.default;
                network.delay_us_min = scaled(network.delay_us_min as i64, self.value, value) as u64;
                network.delay_us_max = scaled(network.delay_us_max as i64, self.value, value) as u64;
            }
        }
    }
}

/// A setting's name without its unit, and that unit.
fn without_unit(name: &str) -> (String, &'static str) {
    let mut parts = Vec::new();
    let mut unit = "";
    for part in name.split('_') {
        match UNITS.iter().find(|known| **known == part) {
            Some(known) => unit = known,
            None => parts.push(part),
        }
    }
    (parts.join("_"), unit)
}

/// A number that changes in proportion while another goes from `old` to `new`.
fn scaled(number: i64, old: i64, new: i64) -> i64 {
    if old == 0 { number.max(new) } else { (i128::from(number) * i128::from(new) / i128::from(old)) as i64 }
}

fn set_shown(plan: &mut Plan, name: &str, value: i64) {
    let differs = plan.other_system().is_none() && setting_value(&plan.alone(RunSide::Second), name) != setting_value(plan, name);
    match &mut plan.second {
        Some(second) if differs => set_in(&mut second.settings, name, value),
        _ => set(plan, name, value),
    }
}

fn set_rule(plan: &mut Plan, id: &str, breaks: bool) {
    set_broken(plan, id, breaks);
    if plan.other_system().is_none()
        && let Some(second) = &mut plan.second
    {
        second.mutants.retain(|broken| broken != id);
        if breaks {
            second.mutants.push(id.to_owned());
        }
    }
}
