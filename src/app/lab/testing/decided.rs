//! Finds out whether the types of its fields and the number of nodes decide a condition, as they do `all servers: term >= 0`.
//!
//! It tries values for all that the condition reads. Only the condition's own numbers, their neighbors and 0 can make a
//! difference. Different unknowns count as independent, so a condition that could have either result is never called decided.

use super::conditions::RunFacts;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{FieldKind, FieldValue, NodeStatus};
use netsplit_contract::run::Run;
use netsplit_contract::{byzantine, pair};
use netsplit_scenario::predicate::STATUSES;
use netsplit_timeline::predicate::{Compare, Count, Operand, Predicate, SERVICE, Test};
use netsplit_timeline::watch::satisfies;
use netsplit_toolkit::service::ServiceState;

/// A condition with more parts is not examined.
const ATOMS_MAX: usize = 32;
/// After this many values, the search gives up and takes the result for possible.
const TRIES_MAX: u32 = 2_000;

/// Something that a run decides.
#[derive(Clone, PartialEq)]
enum Unknown {
    /// The time in microseconds, which both runs of a pair share.
    Time,
    Field(NodeId, String),
    /// The result of a node's test whose field has no known values, such as a text.
    Test(NodeId, Test),
    /// The number or the status that a part asks about. The part has no count and no status here.
    Subject(Predicate),
}

/// An unknown that a result depends on, with its possible values. `None` stands for a missing field.
struct Choice {
    which: RunSide,
    unknown: Unknown,
    values: Vec<Option<FieldValue>>,
}

/// A result under the values that are chosen so far, or the next choice.
type Partial<T> = Result<T, Box<Choice>>;

struct Search<'a> {
    whole: &'a dyn Run,
    runs: &'a [RunFacts],
    /// The numbers that are worth trying.
    numbers: &'a [i64],
    chosen: Vec<(RunSide, Unknown, Option<FieldValue>)>,
    tries: u32,
}

/// The result that a condition has in every state of a run, if there is one.
pub(super) fn result_of(condition: &Predicate, whole: &dyn Run, runs: &[RunFacts]) -> Option<bool> {
    let atoms = condition.atoms();
    if atoms.len() > ATOMS_MAX {
        return None;
    }
    let numbers = numbers_near(&atoms);
    let mut search = Search { whole, runs, numbers: &numbers, chosen: Vec::new(), tries: 0 };
    [true, false].into_iter().find(|result| !search.can_be(!result, &|search| search.truth(condition)))
}

fn numbers_near(atoms: &[(RunSide, Predicate)]) -> Vec<i64> {
    let mut written = vec![0];
    for (_, atom) in atoms {
        if let Predicate::Nodes { count, .. } | Predicate::Event { times: count, .. } | Predicate::Operations { count, .. } = atom
            && let Count::AtLeast(n) | Count::AtMost(n) | Count::Exactly(n) = count
        {
            written.push(i64::from(*n));
        }
        if let Predicate::Time { at_us } = atom {
            written.push(i64::try_from(*at_us).unwrap_or(i64::MAX));
        }
        let Predicate::Nodes { tests, .. } = atom else { continue };
        for test in tests {
            match test.with {
                Operand::Int(number) => written.push(number),
                Operand::Node(node) => written.push(node.0.into()),
                Operand::Name(_) => {}
            }
        }
    }
    let mut numbers = Vec::new();
    for near in written.into_iter().flat_map(|number| [number, number.saturating_add(1), number.saturating_sub(1)]) {
        if !numbers.contains(&near) {
            numbers.push(near);
        }
    }
    numbers
}

impl Search<'_> {
    /// Whether some values of the remaining unknowns give the wanted result.
    fn can_be(&mut self, wanted: bool, result: &dyn Fn(&Self) -> Partial<bool>) -> bool {
        let choice = match result(self) {
            Ok(result) => return result == wanted,
            Err(choice) => choice,
        };
        for value in choice.values {
            self.tries += 1;
            self.chosen.push((choice.which, choice.unknown.clone(), value));
            let is_possible = self.tries > TRIES_MAX || self.can_be(wanted, result);
            self.chosen.pop();
            if is_possible {
                return true;
            }
        }
        false
    }

    fn truth(&self, condition: &Predicate) -> Partial<bool> {
        match condition {
            Predicate::And(parts) | Predicate::Or(parts) => {
                let decisive = matches!(condition, Predicate::Or(_));
                for part in parts {
                    if self.truth(part)? == decisive {
                        return Ok(decisive);
                    }
                }
                Ok(!decisive)
            }
            Predicate::Not(part) => Ok(!self.truth(part)?),
            atom => match atom.of_second() {
                Some(plain) => self.truth_of_atom(RunSide::Second, &plain),
                None => self.truth_of_atom(RunSide::First, atom),
            },
        }
    }

    fn truth_of_atom(&self, which: RunSide, atom: &Predicate) -> Partial<bool> {
        let mut subject = atom.clone();
        match &mut subject {
            Predicate::Nodes { of, count, tests } => self.truth_of_nodes(which, of, *count, tests),
            Predicate::Event { times: count, .. } | Predicate::Operations { count, .. } if *count != Count::All => {
                let count = std::mem::replace(count, Count::AtLeast(0));
                let found = self.number(which, subject, &|| self.numbers_from(0, i64::MAX))?;
                Ok(count.holds(found, found))
            }
            Predicate::Verdict { property, status } => {
                let statuses: &[&str] = if property == SERVICE { &ServiceState::NAMES } else { &STATUSES };
                let wanted = std::mem::take(status);
                let found = self.number(which, subject, &|| (0..statuses.len() as i64).collect())?;
                Ok(statuses[found] == wanted)
            }
            Predicate::Time { at_us } => {
                let times = || self.numbers_from(0, i64::MAX).into_iter().map(|us| Some(FieldValue::Int(us))).collect();
                let now = self.value(RunSide::First, Unknown::Time, &times)?;
                Ok(matches!(now, Some(FieldValue::Int(now_us)) if now_us.unsigned_abs() >= *at_us))
            }
            _ => self.either(which, Unknown::Subject(subject)),
        }
    }

    fn truth_of_nodes(&self, which: RunSide, of: &[NodeId], count: Count, tests: &[Test]) -> Partial<bool> {
        let servers = (0..self.run(which).cluster().servers).map(NodeId);
        let nodes: Vec<NodeId> = if of.is_empty() { servers.collect() } else { of.to_vec() };
        if let [node] = nodes[..] {
            return Ok(count.holds(usize::from(self.passes(which, node, tests)?), 1));
        }
        let possible = || {
            let least = nodes.len() - self.count_able(which, &nodes, tests, false);
            self.numbers_from(least as i64, self.count_able(which, &nodes, tests, true) as i64)
        };
        let subject = Predicate::Nodes { of: nodes.clone(), count: Count::All, tests: tests.to_vec() };
        Ok(count.holds(self.number(which, subject, &possible)?, nodes.len()))
    }

    /// The number of nodes at which the tests can have this result.
    fn count_able(&self, which: RunSide, nodes: &[NodeId], tests: &[Test], result: bool) -> usize {
        let is_able = |node: &&NodeId| {
            let mut search = Search { chosen: Vec::new(), tries: 0, ..*self };
            search.can_be(result, &|search| search.passes(which, **node, tests))
        };
        nodes.iter().filter(is_able).count()
    }

    fn passes(&self, which: RunSide, node: NodeId, tests: &[Test]) -> Partial<bool> {
        for test in tests {
            if !self.passes_one(which, node, test)? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn passes_one(&self, which: RunSide, node: NodeId, test: &Test) -> Partial<bool> {
        let Some(mut values) = self.values_for(which, node, test) else {
            return self.either(which, Unknown::Test(node, test.clone()));
        };
        if self.runs[which.index()].may_lack(self.run(which), node, &test.field) {
            values.push(None);
        }
        let value = self.value(which, Unknown::Field(node, test.field.clone()), &|| values.clone())?;
        if test.is_of_presence() {
            return Ok(value.is_none() == (test.compare == Compare::Equal));
        }
        Ok(value.is_some_and(|value| satisfies(self.run(which), &value, test)))
    }

    /// The values of a test's field that are worth trying; `None` if no few values stand for all.
    fn values_for(&self, which: RunSide, node: NodeId, test: &Test) -> Option<Vec<Option<FieldValue>>> {
        let (run, field) = (self.run(which), test.field.as_str());
        let is_bounded = !run.info().is_unbounded(field);
        let values: Vec<FieldValue> = match (field, kind_of(run, field)) {
            ("status", _) => NodeStatus::ALL.map(|status| FieldValue::Word(status.name())).into(),
            ("role", _) => self.runs[which.index()].roles_of(run, node).into_iter().map(FieldValue::Word).collect(),
            (_, Some(FieldKind::Bool)) => vec![FieldValue::Bool(false), FieldValue::Bool(true)],
            (_, Some(FieldKind::Word(words))) => words.iter().copied().map(FieldValue::Word).collect(),
            (_, Some(FieldKind::Int)) if !is_bounded => self.numbers.iter().copied().map(FieldValue::Int).collect(),
            (_, Some(FieldKind::Int | FieldKind::Duration)) => {
                self.numbers_from(0, i64::MAX).into_iter().map(FieldValue::Int).collect()
            }
            (_, Some(FieldKind::Node)) => {
                let ids = self.numbers_from(0, run.cluster().nodes() as i64 - 1);
                ids.into_iter().map(|id| Some(NodeId(id as u16))).chain([None]).map(FieldValue::Node).collect()
            }
            // A list is compared with a number by its length.
            (_, Some(FieldKind::Nodes)) if is_bounded && matches!(test.with, Operand::Int(_)) => {
                self.numbers_from(0, run.cluster().servers.into()).into_iter().map(FieldValue::Int).collect()
            }
            _ => return None,
        };
        Some(values.into_iter().map(Some).collect())
    }

    /// The numbers worth trying in a range that includes its ends.
    fn numbers_from(&self, least: i64, most: i64) -> Vec<i64> {
        let between = self.numbers.iter().copied().filter(|number| least < *number && *number < most);
        let mut numbers = vec![least];
        numbers.extend(between);
        // `all` tells the greatest number from the next.
        numbers.extend([least.max(most - 1), most]);
        numbers.dedup();
        numbers
    }

    fn either(&self, which: RunSide, unknown: Unknown) -> Partial<bool> {
        Ok(self.value(which, unknown, &|| vec![None, Some(FieldValue::Bool(true))])?.is_some())
    }

    fn number(&self, which: RunSide, subject: Predicate, possible: &dyn Fn() -> Vec<i64>) -> Partial<usize> {
        let values = || possible().into_iter().map(|number| Some(FieldValue::Int(number))).collect();
        match self.value(which, Unknown::Subject(subject), &values)? {
            Some(FieldValue::Int(number)) => Ok(usize::try_from(number).unwrap_or(usize::MAX)),
            _ => Ok(0),
        }
    }

    fn value(
        &self,
        which: RunSide,
        unknown: Unknown,
        values: &dyn Fn() -> Vec<Option<FieldValue>>,
    ) -> Partial<Option<FieldValue>> {
        match self.chosen.iter().find(|(side, known, _)| *side == which && *known == unknown) {
            Some((.., value)) => Ok(value.clone()),
            None => Err(Box::new(Choice { which, unknown, values: values() })),
        }
    }

    fn run(&self, which: RunSide) -> &dyn Run {
        pair::part(self.whole, which)
    }
}

/// The kind of a field, if all fields of that name have the same.
fn kind_of(run: &dyn Run, field: &str) -> Option<FieldKind> {
    if byzantine::is_field(field) {
        return Some(FieldKind::Bool);
    }
    let mut kinds = run.info().fields.iter().filter(|(key, _)| key.rsplit('.').next() == Some(field)).map(|(_, kind)| *kind);
    let first = kinds.next()?;
    kinds.all(|kind| kind == first).then_some(first)
}
