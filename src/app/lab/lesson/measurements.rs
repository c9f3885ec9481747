//! The results that a lesson's conditions mention, as sentences.

use crate::run::OpenRun;
use netsplit_base::sorted::sort_few;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{Status, Verdict};
use netsplit_scenario::{Lesson, When};
use netsplit_timeline::Predicate;
use netsplit_words as words;

/// Maximum number of nodes whose fields are reported as measured.
const MEASURED_NODES_MAX: usize = 3;

/// Reports the verdicts and node fields that a lesson's conditions name.
#[derive(Clone, Copy)]
pub struct Measurements<'a> {
    run: &'a OpenRun,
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

impl<'a> Measurements<'a> {
    pub fn of(run: &'a OpenRun) -> Measurements<'a> {
        Measurements { run }
    }

    /// The results at the cursor, as sentences: all violations, and the verdicts and fields that the lesson's conditions name.
    pub fn sentences(&self) -> Vec<String> {
        let named = self.run.lesson().map(Named::in_lesson).unwrap_or_default();
        let runs = if self.run.is_pair() { &RunSide::BOTH[..] } else { &[RunSide::First] };
        let mut sentences = Vec::new();
        for &run in runs {
            let mut results = self.verdicts_measured(run, &named);
            results.append(&mut self.fields_measured(run, &named));
            for result in results {
                sentences.push(self.run.labels().with_run_name(run, result));
            }
        }
        sentences
    }

    /// The sentences of the verdicts that the lesson names, in its order, and then those of all other violations.
    fn verdicts_measured(&self, run: RunSide, named: &Named<'_>) -> Vec<String> {
        let verdicts = self.run.session().part(run).verdicts();
        let mut shown: Vec<&Verdict> = Vec::new();
        for verdict in &verdicts {
            if verdict.status == Status::Violated || named.properties.contains(&(run, verdict.property)) {
                shown.push(verdict);
            }
        }
        sort_few(&mut shown, |a, b| named.rank(run, a.property) < named.rank(run, b.property));
        let context = self.run.context_of(run);
        shown.into_iter().map(|verdict| words::verdict_sentence(context.lang, verdict, &context.names)).collect()
    }

    /// A sentence for each of the first few nodes whose fields the lesson names.
    fn fields_measured(&self, run: RunSide, named: &Named<'_>) -> Vec<String> {
        let nodes = (0..self.run.session().part(run).cluster().nodes() as u16).map(NodeId);
        nodes.filter_map(|node| self.node_measured(run, node, named)).take(MEASURED_NODES_MAX).collect()
    }

    /// The sentence with the values of a node's fields that the lesson names; `None` if there are none.
    fn node_measured(&self, run: RunSide, node: NodeId, named: &Named<'_>) -> Option<String> {
        if !named.has_node(run, node) {
            return None;
        }
        let row = self.run.context_of(run).node(&self.run.session().part(run).node(node)?);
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
        Some(words::format_sentence(self.run.lang(), "measured.node", &args))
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
