//! Finds out whether a true condition has checked nothing, as `no server with lamport > 5` has while that clock is off.

use super::actual::{field_as_text, field_values, value_text, verdict_value};
use crate::diagnostic::Diagnostic;
use crate::schema::Time;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{FieldValue, NodeStatus};
use netsplit_contract::run::Run;
use netsplit_contract::{pair, stored};
use netsplit_sim::naming::NodeNames;
use netsplit_timeline::predicate::{Compare, Count, Operand, Predicate, Test};
use netsplit_timeline::text_values::{are_numbers, parts, vector_parts};
use netsplit_timeline::watch::{Watch, passes};

/// A run at the moment at which a condition is judged.
#[derive(Clone, Copy)]
pub(crate) struct Situation<'a> {
    pub(crate) run: &'a dyn Run,
    pub(crate) now_us: u64,
    /// The whole condition.
    pub(crate) condition: &'a Predicate,
    /// The counts that were reached before the condition's step began.
    pub(crate) met_before: &'a [Predicate],
    /// The roles that clients have had so far.
    pub(crate) client_roles: &'a [&'static str],
}

/// The comparisons that check nothing, among those on which a condition's result rests.
pub(crate) fn reasons(watch: &Watch, now: Situation<'_>) -> Vec<Diagnostic> {
    let is_true = watch.clone().holds(now.run, now.now_us);
    let one_is_enough = match watch.predicate() {
        Predicate::And(_) => !is_true,
        Predicate::Or(_) => is_true,
        Predicate::Not(_) => false,
        atom if now.met_before.contains(atom) => {
            let hint = "counts start with the run, so write a greater one, such as `2 x event`";
            return vec![now.reason("its count was reached before the step began", hint)];
        }
        atom => {
            let which = if atom.needs_second() { RunSide::Second } else { RunSide::First };
            let own = Situation { run: pair::part(now.run, which), ..now };
            return Vec::from_iter(own.of_atom(&atom.in_run(RunSide::First)));
        }
    };
    let mut all = Vec::new();
    for mut operand in watch.operands() {
        if one_is_enough && operand.holds(now.run, now.now_us) != is_true {
            continue;
        }
        let own = reasons(&operand, now);
        if one_is_enough && own.is_empty() {
            return own;
        }
        all.extend(own);
    }
    all
}

impl Situation<'_> {
    fn of_atom(&self, atom: &Predicate) -> Option<Diagnostic> {
        match atom {
            Predicate::Nodes { of, count, tests } => self.of_nodes(of, *count, tests),
            Predicate::Operations { count: Count::All, .. } if self.run.operation_count() == 0 => {
                Some(self.reason("there are no operations", "add requests, or check later"))
            }
            Predicate::Event { times: Count::All, .. } => Some(self.reason("`all` fits any number of events", "write a number")),
            Predicate::Verdict { property, .. } if verdict_value(property, self.run, self.now_us).is_none() => {
                Some(self.reason(&format!("this run does not judge `{property}`"), "`netsplit run` lists its checks"))
            }
            _ => None,
        }
    }

    fn of_nodes(&self, of: &[NodeId], count: Count, tests: &[Test]) -> Option<Diagnostic> {
        let nodes = if of.is_empty() { (0..self.run.cluster().servers).map(NodeId).collect() } else { of.to_vec() };
        let is_out_of_reach = match count {
            Count::AtMost(n) => n as usize >= nodes.len(),
            Count::AtLeast(n) | Count::Exactly(n) => n as usize > nodes.len(),
            Count::All => nodes.is_empty(),
        };
        if is_out_of_reach {
            return Some(self.reason(&format!("the count of nodes cannot exceed {}", nodes.len()), "write a smaller number"));
        }
        for test in tests.iter().filter(|test| !test.is_of_presence()) {
            if let Some(why) = field_as_text(test, self.run) {
                return Some(self.reason(&why, "compare each field with a value"));
            }
            let reason = self.foreign_role(&nodes, test).or_else(|| self.unlike_values(&nodes, test));
            if let Some(reason) = reason.or_else(|| self.missing_value(&nodes, count, tests, test)) {
                return Some(reason);
            }
        }
        self.stopped_node(&nodes, count, tests)
    }

    /// A stopped node keeps its last role and fields. The result must not rest on them, unless the condition asks for the status.
    fn stopped_node(&self, nodes: &[NodeId], count: Count, tests: &[Test]) -> Option<Diagnostic> {
        if tests.iter().any(is_of_status) || self.asks_status_of(nodes) {
            return None;
        }
        let passing: Vec<NodeId> = nodes.iter().copied().filter(|node| passes(self.run, *node, tests)).collect();
        let is_stopped = |node: &NodeId| self.run.status(*node) != Some(NodeStatus::Running);
        let stopped: Vec<NodeId> = passing.iter().copied().filter(is_stopped).collect();
        let first = *stopped.first()?;
        let status = self.run.status(first)?;
        if count.holds(passing.len(), nodes.len()) == count.holds(passing.len() - stopped.len(), nodes.len()) {
            return None;
        }
        // Other fields tell the truth about a node that is named or paused, and about what a node has stored.
        let has_role = tests.iter().any(|test| test.field == "role" && test.compare == Compare::Equal);
        let is_of_disk = tests.iter().any(|test| stored::key_in(&test.field).is_some());
        let is_only_crashed = count != Count::All && stopped == passing && status == NodeStatus::Crashed && !is_of_disk;
        if !has_role && !is_only_crashed {
            return None;
        }
        let why = format!("only because it counts {}, which is {}", self.run.naming().name(first), status.name());
        Some(self.reason(&why, &format!("add `status = running`, or `status = {}` if you mean that", status.name())))
    }

    /// Whether another part of the condition tests the status of exactly these nodes, which it names.
    fn asks_status_of(&self, nodes: &[NodeId]) -> bool {
        self.condition.atoms().iter().any(|(_, atom)| match atom {
            Predicate::Nodes { of, count: Count::All, tests } => of == nodes && tests.iter().any(is_of_status),
            _ => false,
        })
    }

    /// A count may pass over nodes without the field, as over followers for a leader's field, provided that some node has it.
    fn missing_value(&self, nodes: &[NodeId], count: Count, tests: &[Test], test: &Test) -> Option<Diagnostic> {
        let field = &test.field;
        let others: Vec<&Test> = tests.iter().filter(|other| other.field != *field || other.is_of_presence()).collect();
        let asked = nodes.iter().copied().filter(|node| !self.fails_any(*node, &others));
        let (having, lacking): (Vec<NodeId>, Vec<NodeId>) = asked.partition(|node| self.has(*node, field));
        let is_decided = match count {
            Count::All => nodes.iter().any(|node| self.fails_any(*node, &Vec::from_iter(tests))),
            _ => !having.is_empty(),
        };
        if is_decided || lacking.is_empty() {
            return None;
        }
        let names = self.run.naming();
        let explicit = format!("write `{field} = missing` if you mean that");
        let Some(other) = (0..names.nodes() as u16).map(NodeId).find(|node| self.has(*node, field)) else {
            let hint = format!("test another field or moment, or {explicit}");
            return Some(self.reason(&format!("no node has a value for `{field}`"), &hint));
        };
        let hint = format!("{} has one; {explicit}", names.name(other));
        Some(self.reason(&format!("{} has no value for `{field}`", names.name(lacking[0])), &hint))
    }

    fn has(&self, node: NodeId, field: &str) -> bool {
        !field_values(self.run, node, field).is_empty()
    }

    /// Whether a node fails a test for a better reason than a missing value.
    fn fails_any(&self, node: NodeId, tests: &[&Test]) -> bool {
        let mut decidable = tests.iter().filter(|test| test.is_of_presence() || self.has(node, &test.field));
        decidable.any(|test| !passes(self.run, node, std::slice::from_ref(*test)))
    }

    fn unlike_values(&self, nodes: &[NodeId], test: &Test) -> Option<Diagnostic> {
        let names = self.run.naming();
        let values: Vec<FieldValue> = nodes.iter().flat_map(|node| field_values(self.run, *node, &test.field)).collect();
        if values.iter().any(|value| is_comparable(value, test, &names)) {
            return None;
        }
        let why = format!("`{}` is `{}`, which does not suit this comparison", test.field, value_text(values.first()?, &names));
        Some(self.reason(&why, "write a value of that form; only numbers, times and vectors have an order"))
    }

    /// A client's role that is sought among servers, or the other way around.
    fn foreign_role(&self, nodes: &[NodeId], test: &Test) -> Option<Diagnostic> {
        let ("role", Operand::Name(role)) = (test.field.as_str(), &test.with) else { return None };
        let of_clients = self.client_roles.iter().any(|known| known.eq_ignore_ascii_case(role));
        let of_servers = self.run.nodes().iter().any(|node| !node.client && node.role.name().eq_ignore_ascii_case(role));
        if of_clients == of_servers || nodes.iter().any(|node| self.run.cluster().is_client(*node) == of_clients) {
            return None;
        }
        let owners = if of_clients { "clients" } else { "servers" };
        Some(self.reason(&format!("`{role}` is a role of {owners}"), &format!("test the {owners}")))
    }

    fn reason(&self, why: &str, hint: &str) -> Diagnostic {
        let at = Time { us: self.now_us };
        Diagnostic::at("", format!("This condition is true at {at}, but {why}."), hint)
    }
}

fn is_of_status(test: &Test) -> bool {
    test.field == "status"
}

/// Whether a test's operand has the form of this value, and an order with it if the test needs one.
pub fn is_comparable(value: &FieldValue, test: &Test, names: &NodeNames) -> bool {
    let is_stored = stored::key_in(&test.field).is_some();
    match (value, &test.with) {
        (FieldValue::Int(_) | FieldValue::DurationUs(_) | FieldValue::Nodes(_), Operand::Int(_)) => true,
        (FieldValue::Bool(_), Operand::Int(0 | 1)) | (FieldValue::Node(_), Operand::Node(_)) => true,
        (FieldValue::Int(_), Operand::Name(want)) => are_numbers(&parts(want)),
        // A stored list may have any length.
        (FieldValue::Data(_), Operand::Int(_) | Operand::Name(_)) if is_stored && !test.needs_order() => true,
        (FieldValue::Data(have), Operand::Int(want)) => has_same_form(have, &want.to_string(), test, names),
        (FieldValue::Data(have), Operand::Name(want)) => has_same_form(have, want, test, names),
        (FieldValue::Bool(_) | FieldValue::Word(_) | FieldValue::Node(_) | FieldValue::Nodes(_), Operand::Name(_))
        | (FieldValue::Nodes(_), Operand::Node(_)) => !test.needs_order(),
        _ => false,
    }
}

fn has_same_form(have: &str, want: &str, test: &Test, names: &NodeNames) -> bool {
    let own = parts(have);
    if !own.is_empty() && are_numbers(&own) {
        let other = vector_parts(want, names);
        return are_numbers(&other) && own.len() == other.len();
    }
    let other = parts(want);
    // A text is compared as a whole, so one word never matches several.
    let is_fragment = own.len() > 1 && other.len() == 1;
    !test.needs_order() && !is_fragment && (other.is_empty() || !are_numbers(&other))
}
