//! The parts of a test's condition that are about the fields of the user's own node.
//!
//! Nothing declares those fields, and a node may show one only later. So a wait looks for them at its start and at its end, and is
//! refused if no server has shown one then or in an earlier wait.

use super::conditions::{refusal, running_test, with_statuses};
use super::{Failure, Tested};
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::run::Run;
use netsplit_scenario::Diagnostic;
use netsplit_scenario::diagnostic::{distance, nearest};
use netsplit_scenario::predicate::{Selection, tested_field};
use netsplit_timeline::predicate::{Compare, Count, Operand, Predicate, Test};
use netsplit_timeline::text_values::is_word;
use netsplit_timeline::{Session, shown};
use netsplit_toolkit::program_facts;

/// The shown fields that the waits of one seed have found.
#[derive(Debug, Default)]
pub(super) struct SeenFields(Vec<String>);

impl SeenFields {
    /// Notes the fields of a condition that are shown now, and fails for one that cannot be compared with its operand.
    pub(super) fn look(&mut self, condition: &Predicate, session: &Session) -> Tested<()> {
        for (run, path, test) in shown_tests(condition, session) {
            let values = values_at(run, &path);
            if !values.is_empty() && !self.0.contains(&path) {
                self.0.push(path.clone());
            }
            if let Some(json) = values.first().filter(|_| !values.iter().any(|json| can_pass(json, &test))) {
                let message = format!("The shown field `{path}` is {json}, which does not suit this comparison");
                return Err(Failure::mistake(&message, "Write a value of that type"));
            }
        }
        Ok(())
    }

    /// Like [`look`](Self::look), and also fails for a field that was never found.
    pub(super) fn demand(&mut self, condition: &Predicate, session: &Session) -> Tested<()> {
        self.look(condition, session)?;
        match shown_tests(condition, session).into_iter().find(|(_, path, _)| !self.0.contains(path)) {
            Some((run, path, _)) => {
                Err(Failure::mistake(&format!("No server shows the field `{path}`"), &known_fields(run, &path)))
            }
            None => Ok(()),
        }
    }
}

/// The hint for a field that no server shows.
pub(super) fn known_fields(run: &dyn Run, path: &str) -> String {
    let mut names = Vec::new();
    for server in servers(run) {
        for (name, _) in program_facts(run).and_then(|facts| facts.shown(server)).unwrap_or_default() {
            if !names.contains(&name) {
                names.push(name);
            }
        }
    }
    if names.is_empty() {
        return "They show no field at all".to_owned();
    }
    let guess = nearest(path, names.iter().copied()).map(|meant| format!("Did you mean `{meant}`? ")).unwrap_or_default();
    format!("{guess}They show: {}", names.join(", "))
}

/// Whether a name means a shown field instead of one of the lab's. A node's own `role` and `status` need values of their own.
pub(super) fn is_meant(run: &dyn Run, field: &str, value: &str) -> bool {
    if run.program().is_none() {
        return false;
    }
    let is_role = |word: &str| run.info().roles.iter().any(|role| role.name().eq_ignore_ascii_case(word.trim_matches('"')));
    let is_typo = run.info().roles.iter().any(|role| distance(role.name(), value) == 1);
    let values = values_at(run, field);
    match field {
        "role" if is_role(value) || values.is_empty() => false,
        "role" => !is_typo || !values.iter().all(|json| is_role(json)),
        "status" => !values.is_empty() && NodeStatus::ALL.iter().all(|status| status.name() != value),
        _ => !values.is_empty() || tested_field(field, run.info()).is_err(),
    }
}

/// Gives the words of JSON and Rust the meaning that `yes`, `no` and `missing` have, and refuses another node's field as a value.
pub(super) fn read_value(run: &dyn Run, test: &mut Test) -> Result<(), Diagnostic> {
    let Operand::Name(word) = &mut test.with else { return Ok(()) };
    if word.split_once('.').is_some_and(|(name, _)| run.naming().node(name).is_some()) {
        return Err(refusal(
            format!("`{word}` is compared as text, not as a field"),
            "write `all servers agree on` and the field",
        ));
    }
    match word.as_str() {
        "true" => *word = "yes".to_owned(),
        "false" => *word = "no".to_owned(),
        "null" => *word = "missing".to_owned(),
        _ => {}
    }
    Ok(())
}

/// The condition that the selected servers have the same value in the field of its only test.
pub(super) fn agreement(Selection { nodes, only_running, tests, .. }: Selection) -> Result<Predicate, Diagnostic> {
    if nodes.len() < 2 {
        return Err(refusal("one server always agrees with itself".to_owned(), "name two or more"));
    }
    let all_like = |reference: NodeId| {
        let tests = vec![Test { with: Operand::Node(reference), ..tests[0].clone() }];
        with_statuses(Selection { nodes: nodes.clone(), is_named: true, only_running, count: Count::All, tests })
    };
    if !only_running {
        return Ok(all_like(nodes[0]));
    }
    // If the running servers are all like any one server, they are like each other.
    let two_run = Predicate::Nodes { of: nodes.clone(), count: Count::AtLeast(2), tests: vec![running_test(Compare::Equal)] };
    Ok(Predicate::And(vec![Predicate::Or(nodes.iter().copied().map(all_like).collect()), two_run]))
}

fn servers(run: &dyn Run) -> impl Iterator<Item = NodeId> + use<> {
    (0..run.program().map_or(0, |program| program.servers)).map(NodeId)
}

fn values_at<'a>(run: &'a dyn Run, path: &str) -> Vec<&'a str> {
    servers(run).filter_map(|server| program_facts(run)?.shown_json(server, path)).collect()
}

/// The tests of shown fields, each with its run and its field's path.
fn shown_tests<'a>(condition: &Predicate, session: &'a Session) -> Vec<(&'a dyn Run, String, Test)> {
    let mut found = Vec::new();
    for (which, atom) in condition.atoms() {
        let Predicate::Nodes { tests, .. } = atom else { continue };
        for test in tests {
            if let Some(path) = shown::path_in(&test.field) {
                found.push((session.part(which), path.to_owned(), test.clone()));
            }
        }
    }
    found
}

/// Whether a value of this JSON's type could pass a test.
fn can_pass(json: &str, test: &Test) -> bool {
    let is_flag = matches!(json, "true" | "false");
    let is_number = json.starts_with(|first: char| first == '-' || first.is_ascii_digit());
    match &test.with {
        Operand::Int(_) => !is_flag && (!json.starts_with('"') || json.trim_matches('"').parse::<i64>().is_ok()),
        Operand::Name(_) if test.is_of_presence() => true,
        Operand::Name(word) if is_flag => matches!(word.as_str(), "yes" | "no") && !test.needs_order(),
        Operand::Name(word) => !is_number || !is_word(word),
        Operand::Node(_) => true,
    }
}
