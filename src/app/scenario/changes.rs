//! How a run's plan differs from its scenario's, and what that means for the lesson.

use super::compile::Compiled;
use super::lesson::{Lesson, LessonStep};
use netsplit_base::time::SECOND;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::corrections::Correction;
use netsplit_contract::inspect::SettingInfo;
use netsplit_sim::plan::{Plan, Setting};
use netsplit_sim::resize::resized;
use netsplit_timeline::predicate::Predicate;
use netsplit_timeline::steps::Steps;
use netsplit_toolkit as toolkit;
use netsplit_toolkit::corrections::{as_of, since};
use netsplit_toolkit::size::servers_for;

/// One difference from the scenario, with the run's value.
#[derive(Clone, Debug)]
pub enum Change {
    Servers(u16),
    Clients(u16),
    Design,
    /// Thousandths of a request per client and second.
    Load(u64),
    /// The run is of another system.
    System(RunSide),
    Setting {
        of: Owner,
        setting: &'static SettingInfo,
        value: i64,
    },
    Rule {
        run: RunSide,
        mutant: String,
        broken: bool,
    },
}

/// The part of a plan that a setting applies to.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Owner {
    Run(RunSide),
    Node(NodeId),
    Link(NodeId, NodeId),
}

impl Owner {
    /// The value of a setting for this run, node or link, or else its default. For a run, `plan` is the plan of that run alone.
    fn value_in(self, plan: &Plan, setting: &SettingInfo) -> i64 {
        let value = match self {
            Owner::Run(_) => plan.setting(setting.name),
            Owner::Node(node) => plan.setting_at(node, setting.name),
            Owner::Link(from, to) => plan.setting_between(from, to, setting.name),
        };
        value.unwrap_or(setting.default)
    }
}

impl Change {
    pub fn is_rule(&self) -> bool {
        matches!(self, Change::Rule { .. })
    }
}

/// The user's changes to a scenario's `original` plan: design, cluster, load, systems, settings and rules. Settings and rules
/// that only preserve the behavior of a run from an older version are left out, because the user did not choose them.
pub fn changes(original: &Plan, plan: &Plan) -> Vec<Change> {
    let mut changes = Vec::new();
    if plan.design != original.design {
        changes.push(Change::Design);
    }
    // A number of servers that follows from another change is not a change of its own.
    if plan.cluster.servers != original.cluster.servers && servers_for(plan).is_none() {
        changes.push(Change::Servers(plan.cluster.servers));
    }
    if plan.cluster.clients != original.cluster.clients {
        changes.push(Change::Clients(plan.cluster.clients));
    }
    if load(plan) != load(original) {
        changes.push(Change::Load(load(plan)));
    }
    for &run in plan.runs() {
        let mut before = original.alone(run);
        let after = plan.alone(run);
        if before.system != after.system {
            changes.push(Change::System(run));
            // The scenario has no settings for that system.
            before = Plan { mutants: Vec::new(), ..after.clone() };
        }
        let kept = kept_corrections(&after);
        let mut comparison = Comparison { original: &before, plan: &after, changes: &mut changes };
        comparison.add_settings(run, &kept);
        comparison.add_rules(run, &kept);
    }
    // Clients have other numbers in a cluster of another size.
    let original = &resized(original, plan.cluster);
    Comparison { original, plan, changes: &mut changes }.add_overrides();
    changes
}

/// Two plans, and the list that receives their differences.
struct Comparison<'a> {
    original: &'a Plan,
    plan: &'a Plan,
    changes: &'a mut Vec<Change>,
}

impl Comparison<'_> {
    /// Adds the settings of a run that differ from the original's. `kept` are the corrections of the system that the run
    /// predates. The old defaults that it has for that reason are not the user's changes, and are left out.
    fn add_settings(&mut self, run: RunSide, kept: &[&Correction]) {
        let owner = Owner::Run(run);
        for setting in known_settings(self.plan) {
            let value = owner.value_in(self.plan, setting);
            if value == owner.value_in(self.original, setting) {
                continue;
            }
            let is_old_default = kept.iter().any(|correction| correction.settings.contains(&(setting.name, value)));
            if is_old_default && self.original.setting(setting.name).is_none() {
                continue;
            }
            self.changes.push(Change::Setting { of: owner, setting, value });
        }
    }

    /// Adds the rules that a run breaks and the original does not, then the reverse. A rule that is broken only to preserve the
    /// behavior before one of the `kept` corrections is not the user's change, and is left out.
    fn add_rules(&mut self, run: RunSide, kept: &[&Correction]) {
        for mutant in &self.plan.mutants {
            let is_old_rule = kept.iter().any(|correction| correction.mutant == Some(mutant.as_str()));
            if !self.original.mutants.contains(mutant) && !is_old_rule {
                self.changes.push(Change::Rule { run, mutant: mutant.clone(), broken: true });
            }
        }
        for mutant in &self.original.mutants {
            if !self.plan.mutants.contains(mutant) {
                self.changes.push(Change::Rule { run, mutant: mutant.clone(), broken: false });
            }
        }
    }

    /// Adds the changed settings of single nodes and links. It reads both plans, because removing an override is a change too.
    fn add_overrides(&mut self) {
        for own in self.plan.nodes.iter().chain(&self.original.nodes) {
            self.add_overrides_of(Owner::Node(own.node), &own.settings);
        }
        for own in self.plan.pairs.iter().chain(&self.original.pairs) {
            self.add_overrides_of(Owner::Link(own.from, own.to), &own.settings);
        }
    }

    /// Adds those of a node's or a link's overridden settings whose values differ between the plans, each only once.
    fn add_overrides_of(&mut self, owner: Owner, overrides: &[Setting]) {
        for setting in known_settings(self.plan) {
            if !overrides.iter().any(|own| own.name == setting.name) {
                continue;
            }
            let value = owner.value_in(self.plan, setting);
            if value != owner.value_in(self.original, setting) && !self.is_listed(owner, setting.name) {
                self.changes.push(Change::Setting { of: owner, setting, value });
            }
        }
    }

    fn is_listed(&self, owner: Owner, name: &str) -> bool {
        self.changes
            .iter()
            .any(|change| matches!(change, Change::Setting { of, setting, .. } if *of == owner && setting.name == name))
    }
}

fn known_settings(plan: &Plan) -> &'static [SettingInfo] {
    match toolkit::info(&plan.system) {
        Some(info) => info.settings,
        None => &[],
    }
}

/// The corrections whose old behavior a plan keeps because it predates them. An old run keeps that of all corrections since its
/// version. A reader who sets just one old value has changed it.
fn kept_corrections(plan: &Plan) -> Vec<&'static Correction> {
    since(plan, 0).filter(|correction| as_of(plan.clone(), correction.since - 1) == *plan).collect()
}

/// The generator's mean rate, in thousandths of a request per client and second.
fn load(plan: &Plan) -> u64 {
    let Some(generator) = &plan.workload.generator else { return 0 };
    let twice_mean_us = generator.every_us_min.saturating_add(generator.every_us_max).max(1);
    // Adding half of the divisor rounds to the nearest thousandth.
    (2 * 1_000 * SECOND + twice_mean_us / 2) / twice_mean_us
}

impl Compiled {
    /// Adapts the lesson to a modified plan. With other settings or rules a step's condition may never come true, so steps also
    /// end when the scenario's time is up. Once a broken rule is fixed, no violation is expected any more, so any violation pauses
    /// playback. A rule that was corrected after the run was made does not count as a modification.
    pub fn lesson_of(self, plan: &Plan) -> Lesson {
        let changes = changes(&self.plan, plan);
        if changes.is_empty() {
            return self.lesson;
        }
        let is_fixed = changes.iter().any(|change| matches!(change, Change::Rule { broken: false, .. }));
        let end = Predicate::Time { at_us: self.lesson.end_us };
        let in_time = |until: Predicate| Predicate::Or(vec![until, end.clone()]);
        let steps = self.lesson.steps.into_iter().map(|step| LessonStep { until: in_time(step.until), ..step });
        Lesson {
            steps: steps.collect(),
            goal: in_time(self.lesson.goal),
            plays_on: if is_fixed { Vec::new() } else { self.lesson.plays_on },
            other_rules: changes.iter().any(Change::is_rule),
            ..self.lesson
        }
    }

    /// The lesson's steps for a run of `plan`, with a time limit where one is needed. Only the scenario's own plan is known to
    /// reach every step. Any other could wait forever, so its waits are limited to the scenario's duration. So are a challenge's.
    pub fn steps_of(&self, plan: &Plan) -> Steps {
        let is_own = Plan { interventions: self.plan.interventions.clone(), ..plan.clone() } == self.plan;
        let has_limit = !is_own || self.lesson.challenge.is_some();
        let duration_us = self.lesson.end_us.saturating_sub(self.lesson.start_us);
        let limit_us = if has_limit { Some(duration_us) } else { None };
        Steps { limit_us, ..self.lesson.judged() }
    }
}
