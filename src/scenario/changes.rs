//! How a run's plan differs from its scenario's, and what that means for the lesson.

use super::compile::Compiled;
use super::lesson::{Lesson, LessonStep};
use crate::base::{NodeId, RunSide};
use crate::contract::corrections::Correction;
use crate::contract::inspect::SettingInfo;
use crate::sim::plan::Plan;
use crate::sim::resize::resized;
use crate::systems;
use crate::systems::corrections::{as_of, since};
use crate::systems::size::servers_for;
use crate::timeline::predicate::Predicate;
use crate::timeline::steps::Steps;

/// One difference from the scenario, with the run's value.
#[derive(Clone, Debug)]
pub(crate) enum Change {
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
#[derive(Clone, Copy, Debug)]
pub(crate) enum Owner {
    Run(RunSide),
    Node(NodeId),
    Link(NodeId, NodeId),
}

impl Change {
    pub(crate) fn is_rule(&self) -> bool {
        matches!(self, Change::Rule { .. })
    }
}

/// The settings and rules in which `plan` differs from `original`. What an old run keeps of corrected behavior is not listed.
pub(crate) fn changes(original: &Plan, plan: &Plan) -> Vec<Change> {
    let settings = systems::info(&plan.system).map_or(&[][..], |info| info.settings);
    let mut changes = Vec::new();
    changes.extend((plan.design != original.design).then_some(Change::Design));
    // A number of servers that follows from another change is not a change of its own.
    let is_resized = plan.cluster.servers != original.cluster.servers && servers_for(plan).is_none();
    changes.extend(is_resized.then_some(Change::Servers(plan.cluster.servers)));
    changes.extend((plan.cluster.clients != original.cluster.clients).then_some(Change::Clients(plan.cluster.clients)));
    changes.extend((load(plan) != load(original)).then_some(Change::Load(load(plan))));
    for &run in plan.runs() {
        let (mut before, now) = (original.alone(run), plan.alone(run));
        if before.system != now.system {
            changes.push(Change::System(run));
            // The scenario has no settings for that system.
            before = Plan { mutants: Vec::new(), ..now.clone() };
        }
        changes.extend(changes_of_run(run, &before, &now));
    }
    // Clients have other numbers in a cluster of another size.
    let original = &resized(original, plan.cluster);
    let nodes = [plan, original].into_iter().flat_map(|plan| &plan.nodes).map(|own| (own.node, None, &own.settings));
    let links = [plan, original].into_iter().flat_map(|plan| &plan.pairs).map(|own| (own.from, Some(own.to), &own.settings));
    let mut seen = Vec::new();
    for (node, to, own) in nodes.chain(links) {
        for setting in settings.iter().filter(|setting| own.iter().any(|own| own.name == setting.name)) {
            let [was, value] = [original, plan].map(|plan| match to {
                None => plan.setting_at(node, setting.name).unwrap_or(setting.default),
                Some(to) => plan.setting_between(node, to, setting.name).unwrap_or(setting.default),
            });
            if was != value && !seen.contains(&(node, to, setting.name)) {
                seen.push((node, to, setting.name));
                changes.push(Change::Setting { of: to.map_or(Owner::Node(node), |to| Owner::Link(node, to)), setting, value });
            }
        }
    }
    changes
}

fn changes_of_run(run: RunSide, original: &Plan, plan: &Plan) -> Vec<Change> {
    let settings = systems::info(&plan.system).map_or(&[][..], |info| info.settings);
    // An old run keeps all corrections since its version. A reader who sets one old value has changed it.
    let is_kept = |correction: &&Correction| as_of(plan.clone(), correction.since - 1) == *plan;
    let kept: Vec<&Correction> = since(plan, 0).filter(is_kept).collect();
    let settings = settings.iter().filter_map(|setting| {
        let [was, value] = [original, plan].map(|plan| plan.setting(setting.name).unwrap_or(setting.default));
        let is_old_default = kept.iter().any(|correction| correction.settings.contains(&(setting.name, value)));
        let is_changed = was != value && !(is_old_default && original.setting(setting.name).is_none());
        is_changed.then_some(Change::Setting { of: Owner::Run(run), setting, value })
    });
    let is_old_rule = |mutant: &String| kept.iter().any(|correction| correction.mutant == Some(mutant));
    let broken = plan.mutants.iter().filter(|mutant| !original.mutants.contains(mutant) && !is_old_rule(mutant));
    let fixed = original.mutants.iter().filter(|mutant| !plan.mutants.contains(mutant));
    let rules = broken.chain(fixed).map(|id| Change::Rule { run, mutant: id.clone(), broken: plan.mutants.contains(id) });
    settings.chain(rules).collect()
}

/// The generator's mean rate, in thousandths of a request per client and second.
fn load(plan: &Plan) -> u64 {
    let Some(generator) = &plan.workload.generator else { return 0 };
    let twice_mean_us = generator.every_us_min.saturating_add(generator.every_us_max).max(1);
    (2_000_000_000 + twice_mean_us / 2) / twice_mean_us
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

    /// The steps for a run of this plan. Only the scenario's own plan is known to meet them. In any other, even one with another
    /// seed or an older behavior, no wait takes longer than the whole scenario. That is also a challenge's time limit.
    pub(crate) fn steps_of(&self, plan: &Plan) -> Steps {
        let is_own = Plan { interventions: self.plan.interventions.clone(), ..plan.clone() } == self.plan;
        let limit_us =
            (!is_own || self.lesson.challenge.is_some()).then(|| self.lesson.end_us.saturating_sub(self.lesson.start_us));
        Steps { limit_us, ..self.lesson.judged() }
    }
}
