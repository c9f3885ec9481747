//! A lesson's second run, with the fix. It is a scenario of its own, derived from the lesson.

use super::changes::changes;
use super::compile::Compiled;
use super::lesson::Lesson;
use super::origin_kind::OriginKind;
use super::schema::{self, FixPlan, Scenario};
use netsplit_base::NodeId;
use netsplit_contract::program::TestTerms;
use netsplit_scenario_syntax::schema::Table;
use netsplit_sim::plan::{Cluster, Plan};
use netsplit_sim::resize::resized;
use netsplit_timeline::predicate::Predicate;
use serde::{Deserialize, Serialize};

/// The goal of a fix that ends with its steps.
const ALWAYS: &str = "time >= 0 s";

/// A lesson's second run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Fix {
    /// The text of the button that starts it.
    pub label: String,
    /// Its plan, steps, explanation and expectations.
    pub scenario: Compiled,
}

/// The scenario that `[fix]` describes.
pub(super) fn fixed(scenario: &Scenario) -> Option<Scenario> {
    let fix = scenario.fix.clone()?;
    let or = |own: String, default: &str| if own.is_empty() { default.to_owned() } else { own };
    let mut story = scenario.story.clone().unwrap_or_default();
    story.happened_if = fix.happened_if;
    story.summary = fix.summary;
    story.prediction_step = None;
    story.prediction_shuffle = None;
    story.captions = Vec::new();
    story.subjects = Vec::new();
    story.claims = Vec::new();
    story.views = Vec::new();
    story.walkthrough = false;
    story.results = Vec::new();
    story.what_if = what_if_among(scenario, &fix.steps);
    Some(Scenario {
        story: (story != schema::Story::default()).then_some(story),
        about: fix.about,
        happened: fix.happened,
        takeaway: or(fix.takeaway, &scenario.takeaway),
        goal: or(fix.goal, if scenario.search.is_some() { &scenario.goal } else { ALWAYS }),
        steps: if fix.steps.is_empty() { scenario.steps.clone() } else { fix.steps },
        plan: changed(scenario.plan.clone(), fix.plan),
        expect: fix.expect,
        plays_on: Vec::new(),
        prediction: None,
        twin: None,
        fix: None,
        switches: Vec::new(),
        ..scenario.clone()
    })
}

/// The lesson's invitation, for the step with the same action among a fix's own steps.
fn what_if_among(scenario: &Scenario, steps: &[schema::Step]) -> Option<schema::WhatIf> {
    let mut what_if = scenario.story.as_ref()?.what_if.clone()?;
    let invited = scenario.steps.get((what_if.step as usize).checked_sub(1)?)?;
    what_if.step =
        if steps.is_empty() { what_if.step } else { (1..).zip(steps).find(|(_, own)| own.action == invited.action)?.0 };
    Some(what_if)
}

pub(super) fn changed(mut plan: schema::Plan, fix: FixPlan) -> schema::Plan {
    // A number takes precedence over a choice of the same name, so the fix's choice must remove it.
    let kept = plan.settings.into_iter().filter(|(name, _)| !fix.choices.contains_key(name));
    plan.settings = Table::from_iter(kept.chain(fix.settings));
    plan.choices.extend(fix.choices);
    schema::Plan {
        seed: fix.seed.unwrap_or(plan.seed),
        cluster: fix.cluster.unwrap_or(plan.cluster),
        end: fix.end.unwrap_or(plan.end),
        nodes: fix.nodes.unwrap_or(plan.nodes),
        pairs: fix.pairs.unwrap_or(plan.pairs),
        mutants: fix.mutants.unwrap_or(plan.mutants),
        network: fix.network.unwrap_or(plan.network),
        clocks: fix.clocks.unwrap_or(plan.clocks),
        disk: fix.disk.unwrap_or(plan.disk),
        operations: fix.operations.unwrap_or(plan.operations),
        generator: fix.generator.or(plan.generator),
        faults: fix.faults.unwrap_or(plan.faults),
        second: fix.second.or(plan.second),
        design: fix.design.or(plan.design),
        ..plan
    }
}

/// Whether two plans have the same nodes, network, workload and faults. Settings, rules and the user's actions may differ.
fn has_same_script(a: &Plan, b: &Plan) -> bool {
    let script =
        |plan: &Plan| Plan { settings: Vec::new(), mutants: Vec::new(), interventions: Vec::new(), second: None, ..plan.clone() };
    a.second.is_some() == b.second.is_some() && a.other_system() == b.other_system() && script(a) == script(b)
}

/// Whether two plans differ only in the user's actions, and in the order or spelling of their settings and rules.
pub(super) fn is_same_plan(a: &Plan, b: &Plan) -> bool {
    has_same_script(a, b) && changes(a, b).is_empty()
}

/// Like [`has_same_script`], for any number of servers.
fn has_same_script_at_any_size(original: &Plan, plan: &Plan) -> bool {
    let cluster = Cluster { servers: plan.cluster.servers, ..original.cluster };
    cluster.nodes() <= NodeId::MAX_NODES && has_same_script(&resized(original, cluster), plan)
}

impl Compiled {
    /// Whether a change, such as a moved switch, has made the fix's plan of this lesson's. If the fix has nodes, operations or
    /// faults of its own, then those are enough, with any settings or size.
    pub(super) fn is_fixed_by(&self, plan: &Plan) -> bool {
        let Some(fix) = &self.lesson.fix else { return false };
        let fixed = &fix.scenario.plan;
        let only_fix = |matches: fn(&Plan, &Plan) -> bool| matches(fixed, plan) && !matches(&self.plan, plan);
        is_same_plan(fixed, plan) || only_fix(has_same_script) || only_fix(has_same_script_at_any_size)
    }

    /// Like [`for_run`](Compiled::for_run), for a changed plan of this lesson.
    pub fn for_plan(self, plan: &Plan) -> Compiled {
        let origin = OriginKind::in_lesson(&self, plan);
        self.for_run(plan, &origin)
    }

    /// The scenario that describes a run. That is the fix's for the fix. Otherwise it is this one, with the steps for the
    /// position of its switches, or with the length of the exercise's test.
    pub fn for_run(mut self, plan: &Plan, origin: &OriginKind) -> Compiled {
        if let Some(TestTerms { end_us, .. }) = self.lesson.exercise.as_ref().and_then(|_| TestTerms::of(plan)) {
            (self.lesson.end_us, self.lesson.goal) = (end_us, Predicate::Time { at_us: end_us });
        }
        match self.lesson.fix {
            Some(fix) if matches!(origin, OriginKind::Fix) => {
                let mut story = fix.scenario.lesson.story;
                if self.lesson.switches.iter().any(|switch| switch.chosen(&fix.scenario.plan) != switch.chosen(&self.plan)) {
                    story.positions = self.lesson.story.positions;
                    story.written.results = self.lesson.story.written.results;
                }
                let lesson = Lesson { id: self.lesson.id, switches: self.lesson.switches, story, ..fix.scenario.lesson };
                Compiled { lesson, ..fix.scenario }
            }
            _ => self.in_position_of(plan),
        }
    }
}
