//! A lesson's switches: a few values of the settings and rules that matter most.

use super::compile::Compiled;
use super::fix::is_same_plan;
use netsplit_base::RunSide;
use netsplit_sim::plan::{Cluster, Plan, Setting};
use netsplit_sim::resize::resized;
use netsplit_toolkit as toolkit;
use serde::{Deserialize, Serialize};

/// A choice that the page offers beside the stage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Switch {
    pub label: String,
    pub options: Vec<SwitchOption>,
}

/// One position of a switch. All options of a switch list the same settings and rules.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SwitchOption {
    pub label: String,
    /// Settings by name; `None` is the default.
    pub(super) settings: Vec<(RunSide, String, Option<i64>)>,
    /// Rules by id, and whether each is broken.
    pub(super) rules: Vec<(RunSide, String, bool)>,
    /// The number of servers, if the switch changes it.
    #[serde(default)]
    pub(super) servers: Option<u16>,
}

impl Switch {
    /// The plan with the size, settings and rules of the option with this index; `None` if there is no such option.
    pub fn switched(&self, option: usize, plan: Plan) -> Option<Plan> {
        Some(self.options.get(option)?.applied(plan))
    }

    /// The index of the option that a plan has; `None` if it has other values.
    pub fn chosen(&self, plan: &Plan) -> Option<usize> {
        self.options.iter().position(|option| option.is_chosen(plan))
    }
}

impl Compiled {
    /// The index of a plan's option for each switch; `None` if it has other values.
    pub(super) fn chosen(&self, plan: &Plan) -> Option<Vec<usize>> {
        self.lesson.switches.iter().map(|switch| switch.chosen(plan)).collect()
    }

    /// The lesson's plan with these options of its switches.
    pub(super) fn plan_at(&self, options: &[usize]) -> Plan {
        let switches = self.lesson.switches.iter().zip(options);
        switches.fold(self.plan.clone(), |plan, (switch, option)| switch.options[*option].applied(plan))
    }

    /// A plan with one switch moved. Results are written for the lesson's plan, so a fix's other changes are taken back.
    pub fn switched(&self, mut plan: Plan, switch: usize, option: usize) -> Option<Plan> {
        let is_fix = self.lesson.fix.as_ref().is_some_and(|fix| is_same_plan(&fix.scenario.plan, &plan));
        if is_fix && !self.lesson.story.positions.is_empty() {
            let kept = |switch: &Switch| switch.chosen(&plan).or_else(|| switch.chosen(&self.plan));
            plan = self.plan_at(&self.lesson.switches.iter().map(kept).collect::<Option<Vec<_>>>()?);
        }
        self.lesson.switches.get(switch)?.switched(option, plan)
    }
}

impl SwitchOption {
    /// Whether a plan has this option's size, settings and rules.
    pub(crate) fn is_chosen(&self, plan: &Plan) -> bool {
        let default = |plan: &Plan, name: &str| {
            toolkit::info(&plan.system)?.settings.iter().find(|setting| setting.name == name).map(|setting| setting.default)
        };
        let has = |plan: &Plan, name: &str, value: Option<i64>| {
            plan.setting(name).or(default(plan, name)) == value.or(default(plan, name))
        };
        let runs = RunSide::BOTH.map(|run| plan.alone(run));
        self.servers.is_none_or(|servers| servers == plan.cluster.servers)
            && self.settings.iter().all(|(run, name, value)| has(&runs[run.index()], name, *value))
            && self.rules.iter().all(|(run, id, is_broken)| runs[run.index()].mutants.contains(id) == *is_broken)
    }

    fn applied(&self, mut plan: Plan) -> Plan {
        if let Some(servers) = self.servers.filter(|servers| *servers != plan.cluster.servers) {
            plan = resized(&plan, Cluster { servers, ..plan.cluster });
        }
        let (names, _) = toolkit::naming(&plan);
        for (run, name, value) in &self.settings {
            let (settings, _) = lists_of(&mut plan, *run);
            let place = settings.iter().position(|setting| setting.name == *name).unwrap_or(settings.len());
            settings.retain(|setting| setting.name != *name);
            settings.splice(place..place, value.map(|value| Setting { name: name.clone(), value }));
        }
        for (run, id, is_broken) in &self.rules {
            let (_, mutants) = lists_of(&mut plan, *run);
            mutants.retain(|mutant| mutant != id);
            mutants.extend(is_broken.then(|| id.clone()));
        }
        toolkit::sized_by_name(plan, names)
    }
}

/// The settings and broken rules of one run.
fn lists_of(plan: &mut Plan, run: RunSide) -> (&mut Vec<Setting>, &mut Vec<String>) {
    match &mut plan.second {
        Some(second) if run == RunSide::Second => (&mut second.settings, &mut second.mutants),
        _ => (&mut plan.settings, &mut plan.mutants),
    }
}
