//! The controls with which a playground starts a new run. Each system lists its own in its `playground.rs`.

use super::{info, sized};
use netsplit_base::RunSide;
use netsplit_sim::plan::{CLOSED_LOOP, Cluster, Plan, Setting};
use netsplit_sim::resize::resized;

/// A playground's controls.
#[derive(Debug)]
pub struct Setup {
    /// The views that have a tab, in order. The others are under a menu. If it is empty, all have a tab.
    pub tabs: &'static [&'static str],
    /// The ids of the views, panels of switches and quick buttons that the page does not offer for a plan. An address still opens
    /// such a view, and the nodes' menus keep such a panel's switches.
    pub omitted: fn(&Plan) -> &'static [&'static str],
    pub controls: &'static [Control],
    /// Fits the rest of a plan to its controls, after each change.
    pub adjust: fn(&mut Plan),
}

/// A control, whose label is the text `SYSTEM.play.ID` or else `play.ID`.
#[derive(Debug)]
pub struct Control {
    pub id: &'static str,
    pub options: Options,
    pub target: Target,
}

/// The values that a control offers.
#[derive(Clone, Copy, Debug)]
pub enum Options {
    Counts(&'static [i64]),
    /// Microseconds.
    Durations(&'static [i64]),
    /// Each has a text, whose key is that of the control's label, a dot and the value.
    Named(&'static [i64]),
    OffOn,
}

/// The part of a plan that a control changes.
#[derive(Clone, Copy, Debug)]
pub enum Target {
    /// The number of servers, apart from some with another job.
    Servers {
        others: u16,
    },
    Clients,
    /// Whether the plan has the playground's generator.
    Generator,
    /// The setting that has the control's id as its name.
    Setting,
    Custom {
        read: fn(&Plan) -> i64,
        write: fn(&mut Plan, i64),
    },
}

/// By hand or steady.
pub const TRAFFIC: Control = Control { id: "traffic", options: Options::Named(&[0, 1]), target: Target::Generator };
/// The id of the choice of a logical clock. Clocks only label events, so the reader's actions stay when it changes.
pub const CLOCK: &str = "clock";
/// The value of a control for a plan that has none of its options.
pub const OTHER: i64 = -1;

impl Setup {
    /// The plan with a control at this value. `usual` is the plan of `SYSTEM/play`.
    pub fn changed(&self, mut plan: Plan, control: &Control, value: i64, usual: &Plan) -> Plan {
        match control.target {
            Target::Servers { others } => plan = resized(&plan, Cluster { servers: value as u16 + others, ..plan.cluster }),
            Target::Clients => plan = resized(&plan, Cluster { clients: value as u16, ..plan.cluster }),
            Target::Generator if value == 0 => plan.workload.generator = None,
            Target::Generator => {
                plan.workload.generator = usual.workload.generator.clone();
                set(&mut plan, CLOSED_LOOP, i64::from(usual.is_closed_loop()));
            }
            Target::Setting => set(&mut plan, control.id, value),
            Target::Custom { write, .. } => write(&mut plan, value),
        }
        (self.adjust)(&mut plan);
        sized(plan)
    }
}

impl Control {
    pub const fn size(counts: &'static [i64], target: Target) -> Control {
        Control { id: "size", options: Options::Counts(counts), target }
    }

    pub const fn setting(name: &'static str, options: Options) -> Control {
        Control { id: name, options, target: Target::Setting }
    }

    /// A switch for more than a single setting.
    pub const fn switch(id: &'static str, read: fn(&Plan) -> i64, write: fn(&mut Plan, i64)) -> Control {
        Control { id, options: Options::OffOn, target: Target::Custom { read, write } }
    }

    /// A plan's value, which need not be among the options.
    pub fn value(&self, plan: &Plan) -> i64 {
        match self.target {
            Target::Servers { others } => plan.cluster.servers.saturating_sub(others).into(),
            Target::Clients => plan.cluster.clients.into(),
            Target::Generator if plan.workload.generator.is_none() => 0,
            Target::Generator if plan.is_playground() => 1,
            // Free play sends a request only now and then.
            Target::Generator => OTHER,
            Target::Setting => setting_value(plan, self.id),
            Target::Custom { read, .. } => read(plan),
        }
    }
}

impl Options {
    pub fn values(self) -> &'static [i64] {
        match self {
            Options::Counts(values) | Options::Durations(values) | Options::Named(values) => values,
            Options::OffOn => &[0, 1],
        }
    }
}

/// The value of a setting in a plan's first run, or its default.
pub fn setting_value(plan: &Plan, name: &str) -> i64 {
    let known = info(&plan.system).and_then(|info| info.settings.iter().find(|setting| setting.name == name));
    plan.setting(name).unwrap_or(known.map_or(0, |setting| setting.default))
}

/// Changes a setting of the first run. A second run follows, unless the two differ in that setting or in their systems.
pub fn set(plan: &mut Plan, name: &str, value: i64) {
    let before = setting_value(plan, name);
    if before == value {
        return;
    }
    let is_shared = plan.other_system().is_none() && setting_value(&plan.alone(RunSide::Second), name) == before;
    set_in(&mut plan.settings, name, value);
    if is_shared && let Some(second) = &mut plan.second {
        set_in(&mut second.settings, name, value);
    }
}

/// Changes a setting in one run's list.
pub fn set_in(settings: &mut Vec<Setting>, name: &str, value: i64) {
    match settings.iter_mut().rfind(|setting| setting.name == name) {
        Some(setting) => setting.value = value,
        None => settings.push(Setting { name: name.to_owned(), value }),
    }
}

/// Whether a plan's first run has this broken rule.
pub fn is_broken(plan: &Plan, rule: &str) -> bool {
    plan.mutants.iter().any(|id| id == rule)
}

/// Breaks or restores a rule in the first run.
pub fn set_broken(plan: &mut Plan, rule: &str, breaks: bool) {
    if !breaks {
        plan.mutants.retain(|id| id != rule);
    } else if !is_broken(plan, rule) {
        plan.mutants.push(rule.to_owned());
    }
}
