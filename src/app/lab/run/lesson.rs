//! A lesson at the cursor: its steps, how the run differs from its scenario, and what was measured.

use super::OpenRun;
use super::kind::RunKind;
use netsplit_base::sorted::sort_few;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{Status, Verdict};
use netsplit_scenario::changes::{Change, Owner, changes};
use netsplit_scenario::{Compiled, Lesson, When, library};
use netsplit_sim::plan::Plan;
use netsplit_timeline::Predicate;
use netsplit_words as words;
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
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Change"))]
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
    fields: Vec<NodeField<'a>>,
}

/// A field of one node in one run.
struct NodeField<'a> {
    run: RunSide,
    node: NodeId,
    name: &'a str,
}

impl OpenRun {
    /// The scenario, if it is an exercise and this run has a program.
    pub fn exercise(&self) -> Option<&Compiled> {
        if let RunKind::Exercise(script) = &self.kind { Some(&script.scenario) } else { None }
    }

    /// The differences between the run and its scenario or, without a scenario, its system's playground or empty cluster.
    pub fn changes(&self) -> Vec<ChangeRow> {
        let plan = self.session.plan();
        let Some(original) = self.original_plan(&plan) else { return Vec::new() };
        let mut rows = Vec::new();
        for change in &changes(&original, &plan) {
            rows.push(ChangeRow {
                rule: change.is_rule(),
                featured: self.is_featured(change, &plan),
                text: self.change_text(change),
            });
        }
        rows
    }

    /// The plan from which the reader started, before changing it into this one.
    fn original_plan(&self, plan: &Plan) -> Option<Plan> {
        match self.kind.origin() {
            Some(origin) => Some(origin.plan.clone()),
            None => library::empty_cluster(&plan.system),
        }
    }

    /// Whether a change is to a setting that the page offers beside the name of its run.
    fn is_featured(&self, change: &Change, plan: &Plan) -> bool {
        let Change::Setting { of: Owner::Run(run), setting, .. } = change else { return false };
        let controls = self.with_focus(*run, || self.controls());
        (controls.featured_settings)(&plan.alone(*run)).contains(&setting.name)
    }

    /// Names a difference from the scenario, with its value in this run.
    fn change_text(&self, change: &Change) -> String {
        let lang = self.row_context().lang;
        match change {
            Change::Servers(n) => self.size_text("servers", &n.to_string()),
            Change::Clients(n) => self.size_text("clients", &n.to_string()),
            Change::Design if self.session.run().program().is_some() => words::format(lang, "change.code", &[]),
            Change::Design => words::format(lang, "change.design", &[]),
            Change::System(run) => words::format(lang, "change.system", &[("run", &self.run_name(*run))]),
            Change::Load(rate) => words::format(lang, "change.load", &[("n", &words::render::thousandths(lang, *rate))]),
            Change::Setting { of: owner, setting, value } => {
                let run = if let Owner::Run(run) = owner { *run } else { RunSide::First };
                self.with_owner(owner, self.setting_text(run, setting, *value))
            }
            Change::Rule { run, mutant, broken } => {
                let rule = words::mutant_name(lang, self.session.part(*run).info().id, mutant);
                let key = if *broken { "change.broken" } else { "change.fixed" };
                self.with_owner(&Owner::Run(*run), words::format(lang, key, &[("rule", rule)]))
            }
        }
    }

    /// States the number of `servers` or `clients`, with the system's own word for them if it has one.
    fn size_text(&self, nodes: &str, count: &str) -> String {
        match self.term(nodes) {
            Some(term) => format!("{term}: {count}"),
            None => words::format(self.row_context().lang, &format!("change.{nodes}"), &[("n", count)]),
        }
    }

    /// Adds the run, node or link that a change applies to. A single run needs no name.
    fn with_owner(&self, owner: &Owner, change: String) -> String {
        let name = match *owner {
            Owner::Run(_) if !self.is_pair() => return change,
            Owner::Run(run) => self.run_name(run),
            Owner::Node(node) => self.display_name(node),
            Owner::Link(from, to) => format!("{} → {}", self.display_name(from), self.display_name(to)),
        };
        words::format(self.row_context().lang, "change.of", &[("change", &change), ("owner", &name)])
    }

    /// The results at the cursor, as sentences: all violations, and the verdicts and fields that the lesson's conditions name.
    pub fn measured(&self) -> Vec<String> {
        let named = self.lesson().map(Named::in_lesson).unwrap_or_default();
        let runs = if self.is_pair() { &RunSide::BOTH[..] } else { &[RunSide::First] };
        let mut sentences = Vec::new();
        for &run in runs {
            let mut results = self.verdicts_measured(run, &named);
            results.append(&mut self.fields_measured(run, &named));
            for result in results {
                sentences.push(self.with_run_name(run, result));
            }
        }
        sentences
    }

    /// The sentences of the verdicts that the lesson names, in its order, and then those of all other violations.
    fn verdicts_measured(&self, run: RunSide, named: &Named<'_>) -> Vec<String> {
        let verdicts = self.session.part(run).verdicts();
        let mut shown: Vec<&Verdict> = Vec::new();
        for verdict in &verdicts {
            if verdict.status == Status::Violated || named.properties.contains(&(run, verdict.property)) {
                shown.push(verdict);
            }
        }
        sort_few(&mut shown, |a, b| named.rank(run, a.property) < named.rank(run, b.property));
        let context = self.context_of(run);
        shown.into_iter().map(|verdict| words::verdict_sentence(context.lang, verdict, &context.names)).collect()
    }

    /// A sentence for each of the first few nodes whose fields the lesson names.
    fn fields_measured(&self, run: RunSide, named: &Named<'_>) -> Vec<String> {
        let nodes = (0..self.session.part(run).cluster().nodes() as u16).map(NodeId);
        nodes.filter_map(|node| self.node_measured(run, node, named)).take(MEASURED_NODES_MAX).collect()
    }

    /// The sentence with the values of a node's fields that the lesson names; `None` if there are none.
    fn node_measured(&self, run: RunSide, node: NodeId, named: &Named<'_>) -> Option<String> {
        if !named.has_node(run, node) {
            return None;
        }
        let row = self.context_of(run).node(&self.session.part(run).node(node)?);
        let mut values = Vec::new();
        for field in &row.fields {
            if named.has_field(run, node, field.key) {
                values.push(format!("{} {}", field.label, field.value));
            }
        }
        if values.is_empty() {
            return None;
        }
        let args = [("node", &*row.name), ("fields", &values.join(", "))];
        Some(words::format_sentence(self.row_context().lang, "measured.node", &args))
    }
}

impl<'a> Named<'a> {
    /// Collects the properties and node fields that a lesson's goal, steps and final expectations mention. These are the
    /// results worth reporting to the reader.
    fn in_lesson(lesson: &'a Lesson) -> Named<'a> {
        let mut named = Named::default();
        named.add(&lesson.goal);
        for step in &lesson.steps {
            named.add(&step.until);
        }
        for expectation in &lesson.expect {
            if expectation.when == When::End {
                named.add(&expectation.that);
            }
        }
        named
    }

    /// Adds the properties and fields that a condition or any of its parts mentions.
    fn add(&mut self, condition: &'a Predicate) {
        match condition {
            Predicate::And(parts) | Predicate::Or(parts) => {
                for part in parts {
                    self.add(part);
                }
            }
            Predicate::Not(part) => self.add(part),
            Predicate::Verdict { property, .. } => self.properties.push(RunSide::split(property)),
            Predicate::Nodes { of, tests, .. } => {
                for test in tests {
                    let (run, name) = RunSide::split(&test.field);
                    self.fields.extend(of.iter().map(|&node| NodeField { run, node, name }));
                }
            }
            Predicate::Event { .. } | Predicate::Operations { .. } | Predicate::Time { .. } => {}
        }
    }

    /// A property's place in the order of mention. One that is not mentioned comes last.
    fn rank(&self, run: RunSide, property: &str) -> usize {
        self.properties.iter().position(|named| *named == (run, property)).unwrap_or(usize::MAX)
    }

    /// Whether a condition mentions any field of this node.
    fn has_node(&self, run: RunSide, node: NodeId) -> bool {
        self.fields.iter().any(|field| field.run == run && field.node == node)
    }

    /// Whether a condition mentions this field of a node. Conditions use only the last part of a field's key.
    fn has_field(&self, run: RunSide, node: NodeId, key: &str) -> bool {
        let name = key.rsplit('.').next().unwrap_or(key);
        self.fields.iter().any(|field| field.run == run && field.node == node && field.name == name)
    }
}
