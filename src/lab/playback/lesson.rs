//! A lesson at the cursor: its steps, how the run differs from its scenario, and what was measured.

use super::{Goals, Playback};
use crate::base::sorted::sort_few;
use crate::base::{NodeId, RunSide};
use crate::contract::inspect::{Status, Verdict};
use crate::scenario::changes::{Change, Owner, changes};
use crate::scenario::{Compiled, When, free_play, library};
use crate::sim::plan::Action;
use crate::timeline::steps::{End, Point};
use crate::timeline::{Predicate, Session};
use crate::words;
use serde::Serialize;

/// Maximum number of nodes whose fields are reported as measured.
const MEASURED_NODES_MAX: usize = 3;

/// The end of a step, or of the goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct EndRow {
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// False if the condition timed out, which happens only if the plan differs from the scenario's.
    pub met: bool,
}

/// A setting or rule in which a run differs from its scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Change"))]
#[non_exhaustive]
pub struct ChangeRow {
    /// True for a broken or corrected rule, false for a setting.
    pub rule: bool,
    /// True for a setting that the page offers beside the run's name.
    pub featured: bool,
    /// Its name and its value in this run.
    pub text: String,
}

/// The properties and fields that a lesson's conditions mention, starting with the goal's.
#[derive(Default)]
struct Named<'a> {
    properties: Vec<(RunSide, &'a str)>,
    fields: Vec<(RunSide, NodeId, &'a str)>,
}

impl Playback {
    /// Plays a scenario's lesson in a session, whose plan may differ from the scenario's. The cursor stays where it is.
    pub fn of_lesson(session: Session, lang: words::Lang, scenario: Compiled) -> Playback {
        let plan = session.plan();
        let goals = Goals { plays_on: scenario.clone().lesson_of(&plan).plays_on, ..Goals::default() };
        let mut playback = Playback::new(session, lang, goals, scenario.lesson.pace_us_per_ms as f64);
        if super::playground::is_only_playground(&scenario) {
            playback.playground_texts = Some(Box::new(scenario.lesson));
            return playback;
        }
        playback.session.set_steps(scenario.steps_of(&plan));
        playback.group_by_steps(&scenario.lesson);
        playback.scenario = Some(Box::new(scenario));
        playback.session.record_service(playback.is_playground());
        playback
    }

    /// The scenario, if it is an exercise and this run has a program.
    pub(crate) fn exercise(&self) -> Option<&Compiled> {
        self.scenario.as_deref().filter(|scenario| scenario.lesson.exercise.is_some() && self.session.run().program().is_some())
    }

    /// The end of each step, followed by that of the goal; `None` for those that have not ended by the cursor.
    pub fn step_ends(&self) -> Vec<Option<EndRow>> {
        let row = |End { point, met }| EndRow { at_us: point.at_us, met };
        self.session.step_ends().into_iter().map(|end| end.map(row)).collect()
    }

    /// Whether each step has ended at or before the cursor. A step is judged only from the end of the previous one.
    pub fn steps_done(&self) -> Vec<bool> {
        self.session.step_ends().iter().take(self.session.step_count()).map(Option::is_some).collect()
    }

    /// The action that the current step asks the user to take. `None` if there is none, or it was taken or is about to be replayed.
    pub fn due_action(&self) -> Option<Action> {
        self.session.due_action()
    }

    /// Like [`due_action`](Playback::due_action), followed by the step's further actions.
    pub fn due_actions(&self) -> Vec<Action> {
        let open = self.steps_done().iter().position(|done| !done).filter(|_| self.due_action().is_some());
        let Some((step, scenario)) = open.zip(self.scenario.as_deref()) else { return Vec::new() };
        let actions = scenario.lesson.actions(step, self.session.actions_taken(step), self.session.whole());
        actions.into_iter().take_while(|action| !self.session.will_replay(action)).collect()
    }

    /// Whether all steps and the goal were reached at or before the cursor.
    pub fn goal_reached(&self) -> bool {
        self.completed_at().is_some()
    }

    /// Whether the lesson (all steps and the goal) was completed exactly at the cursor.
    pub(super) fn goal_is_new(&self) -> bool {
        let cursor = self.session.cursor();
        self.completed_at() == Some(Point { position: cursor.position, at_us: cursor.moment.at_us })
    }

    fn completed_at(&self) -> Option<Point> {
        let ends = self.session.step_ends();
        ends.get(self.session.step_count())?;
        ends.into_iter().collect::<Option<Vec<End>>>()?.into_iter().map(|end| end.point).max()
    }

    /// The differences between the run and its scenario or, without a scenario, its system's free play or empty cluster.
    pub fn changes(&self) -> Vec<ChangeRow> {
        let plan = self.session.plan();
        let bare = || free_play::of_plan(&plan).map(|free| free.plan).or_else(|| library::empty_cluster(&plan.system));
        let original = self.scenario.as_ref().map(|scenario| scenario.plan.clone()).or_else(bare);
        let changes = original.map(|original| changes(&original, &plan)).unwrap_or_default();
        let is_featured = |change: &Change| match change {
            Change::Setting { of: Owner::Run(run), setting, .. } => {
                self.with_focus(*run, |lab| (lab.controls().featured)(&plan.alone(*run)).contains(&setting.name))
            }
            _ => false,
        };
        let row =
            |change| ChangeRow { rule: Change::is_rule(change), featured: is_featured(change), text: self.change_text(change) };
        changes.iter().map(row).collect()
    }

    fn change_text(&self, change: &Change) -> String {
        let lang = self.row_context().lang;
        let name = |node| words::node_name(lang, node, self.row_context().names.nodes);
        let counted = |key, n: String| words::format(lang, key, &[("n", &n)]);
        let sized = |part, n: String| match self.term(part) {
            Some(term) => format!("{term}: {n}"),
            None => words::format(lang, &format!("change.{part}"), &[("n", &n)]),
        };
        let of = |owner: String, text: String| words::format(lang, "change.of", &[("change", &text), ("owner", &owner)]);
        let in_run = |run, text| if self.is_pair() { of(self.run_name(run), text) } else { text };
        match change {
            Change::Servers(n) => sized("servers", n.to_string()),
            Change::Clients(n) => sized("clients", n.to_string()),
            Change::Design if self.session.run().program().is_some() => words::format(lang, "change.code", &[]),
            Change::Design => words::format(lang, "change.design", &[]),
            Change::System(run) => words::format(lang, "change.system", &[("run", &self.run_name(*run))]),
            Change::Load(rate) => counted("change.load", words::render::thousandths(lang, *rate)),
            Change::Setting { of: owner, setting, value } => {
                let run = if let Owner::Run(run) = owner { *run } else { RunSide::First };
                let text = self.setting_text(run, setting, *value);
                match *owner {
                    Owner::Run(run) => in_run(run, text),
                    Owner::Node(node) => of(name(node), text),
                    Owner::Link(from, to) => of(format!("{} → {}", name(from), name(to)), text),
                }
            }
            Change::Rule { run, mutant, broken } => {
                let rule = words::mutant_name(lang, self.session.part(*run).info().id, mutant);
                in_run(*run, words::format(lang, if *broken { "change.broken" } else { "change.fixed" }, &[("rule", rule)]))
            }
        }
    }

    /// The results at the cursor, as sentences: all violations, and the verdicts and fields that the lesson's conditions name.
    pub fn measured(&self) -> Vec<String> {
        let mut named = Named::default();
        if let Some(Compiled { lesson, .. }) = self.scenario.as_deref() {
            let at_end = lesson.expect.iter().filter(|expectation| expectation.when == When::End);
            let steps = lesson.steps.iter().map(|step| &step.until);
            [&lesson.goal].into_iter().chain(steps).chain(at_end.map(|expected| &expected.that)).for_each(|each| named.add(each));
        }
        let mut sentences = Vec::new();
        for &run in if self.is_pair() { &RunSide::BOTH[..] } else { &[RunSide::First] } {
            let results = self.verdicts_measured(run, &named).into_iter().chain(self.fields_measured(run, &named));
            sentences.extend(results.map(|text| if self.is_pair() { format!("{}: {text}", self.run_name(run)) } else { text }));
        }
        sentences
    }

    fn verdicts_measured(&self, run: RunSide, named: &Named<'_>) -> Vec<String> {
        let verdicts = self.session.part(run).verdicts();
        let rank = |verdict: &Verdict| named.properties.iter().position(|property| *property == (run, verdict.property));
        let mut shown: Vec<&Verdict> =
            verdicts.iter().filter(|verdict| rank(verdict).is_some() || verdict.status == Status::Violated).collect();
        sort_few(&mut shown, |a, b| rank(a).unwrap_or(usize::MAX) < rank(b).unwrap_or(usize::MAX));
        shown
            .into_iter()
            .map(|verdict| words::verdict_sentence(self.row_context().lang, verdict, &self.context_of(run).names))
            .collect()
    }

    fn fields_measured(&self, run: RunSide, named: &Named<'_>) -> Vec<String> {
        let world = self.session.part(run);
        let is_named = |id: &NodeId| named.fields.iter().any(|(of, node, _)| (*of, node) == (run, id));
        let nodes = (0..world.cluster().nodes() as u16).map(NodeId).filter(is_named).filter_map(|id| world.node(id));
        let sentences = nodes.map(|node| self.context_of(run).node(&node)).filter_map(|node| {
            let is_named = |key: &str| named.fields.contains(&(run, node.id, key.rsplit('.').next().unwrap_or(key)));
            let fields = node.fields.iter().filter(|field| is_named(field.key));
            let fields: Vec<String> = fields.map(|field| format!("{} {}", field.label, field.value)).collect();
            let args = [("node", &*node.name), ("fields", &fields.join(", "))];
            (!fields.is_empty()).then(|| words::format_sentence(self.row_context().lang, "measured.node", &args))
        });
        sentences.take(MEASURED_NODES_MAX).collect()
    }
}

impl<'a> Named<'a> {
    fn add(&mut self, condition: &'a Predicate) {
        match condition {
            Predicate::And(parts) | Predicate::Or(parts) => parts.iter().for_each(|part| self.add(part)),
            Predicate::Not(part) => self.add(part),
            Predicate::Verdict { property, .. } => self.properties.push(RunSide::split(property)),
            Predicate::Nodes { of, tests, .. } => {
                for (run, field) in tests.iter().map(|test| RunSide::split(&test.field)) {
                    self.fields.extend(of.iter().map(|node| (run, *node, field)));
                }
            }
            Predicate::Event { .. } | Predicate::Operations { .. } | Predicate::Time { .. } => {}
        }
    }
}
