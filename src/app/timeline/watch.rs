//! Evaluation of predicates, event by event.

use super::passing::{Passing, Scope};
use super::predicate::{Compare, Count, MISSING, Operand, Predicate, SERVICE, Test};
use super::shown;
use super::text_values::{self, Part};
use super::unprompted::Unprompted;
use netsplit_base::encode::digest;
use netsplit_base::time::SECOND;
use netsplit_base::{Encoder, NodeId, Note, RunSide};
use netsplit_contract::byzantine;
use netsplit_contract::consistency;
use netsplit_contract::inspect::{Field, FieldValue, NodeView, Status};
use netsplit_contract::pair;
use netsplit_contract::run::Run;
use netsplit_contract::stored;
use netsplit_judge::Model;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_toolkit as toolkit;
use netsplit_words::{Lang, operations};
use std::borrow::Cow;
use std::cmp::Ordering;
use std::ops::Range;

/// A predicate being watched along a run. It counts what happened, event by event, and looks at a node only when something
/// happened there, and once a second. Only a field that can change without an event at its node is tested every time.
#[derive(Clone, Debug)]
pub struct Watch {
    predicate: Predicate,
    state: State,
    /// The node of the event that is being reported.
    at: Option<NodeId>,
    /// The run of that event.
    which: RunSide,
    /// The nodes whose state must be evaluated again.
    stale: Scope,
    /// For each run, the second of its last event.
    seconds: [u64; 2],
    /// `None` until the watch has seen its run.
    unprompted: Option<Unprompted>,
    /// The times since the latest event for which the next change is known: the range's end, or none if that is `u64::MAX`.
    unchanged_us: Range<u64>,
}

/// A predicate with what is known so far.
#[derive(Clone, Debug)]
enum State {
    And(Vec<State>),
    Or(Vec<State>),
    Not(Box<State>),
    Second(Box<State>),
    Nodes { of: Vec<NodeId>, count: Count, tests: Vec<Test>, passing: Option<Passing> },
    Event { key: String, node: Option<NodeId>, times: Count, seen: u32 },
    Verdict { property: String, status: String },
    Consistency { model: Model, status: String },
    Operations { outcome: String, count: Count },
    Time { at_us: u64 },
}

impl Watch {
    /// Starts to watch from the beginning of a run.
    pub fn new(predicate: Predicate) -> Watch {
        Watch {
            state: State::new(&predicate),
            predicate,
            at: None,
            which: RunSide::First,
            stale: Scope::All,
            seconds: [0; 2],
            unprompted: None,
            unchanged_us: 0..0,
        }
    }

    /// The condition being watched.
    pub fn predicate(&self) -> &Predicate {
        &self.predicate
    }

    /// Takes an event and its own catalog key.
    pub fn event(&mut self, event: &Event, key: &str) {
        self.unchanged_us = 0..0;
        self.at = event.node();
        self.which = event.id.which();
        let second = event.at_us / SECOND;
        if std::mem::replace(&mut self.seconds[self.which as usize], second) != second {
            self.stale = Scope::All;
        }
        match (&mut self.stale, self.at) {
            (Scope::At(nodes), Some(node)) if !nodes.contains(&node) => nodes.push(node),
            // An action may have changed clocks, disks or queues anywhere.
            (stale, None) if event.kind == EventKind::Acted => *stale = Scope::All,
            _ => {}
        }
        self.state.count(key, self.at, self.which);
    }

    /// Takes a note of the event just taken.
    pub fn note(&mut self, note: &Note) {
        self.state.count(note.kind.key, self.at, self.which);
    }

    /// True if the predicate holds now, at a time in microseconds, on this run.
    pub fn holds(&mut self, run: &dyn Run, now_us: u64) -> bool {
        let stale = std::mem::replace(&mut self.stale, Scope::At(Vec::new()));
        self.state.evaluate(run, &stale);
        self.state.holds(run, now_us)
    }

    /// The operands of `and`, `or` or `not`, each with its counts of events.
    pub fn operands(&self) -> Vec<Watch> {
        let watch = |(predicate, state): (&Predicate, &State)| Watch { state: state.clone(), ..Watch::new(predicate.clone()) };
        match (&self.predicate, &self.state) {
            (Predicate::And(parts) | Predicate::Or(parts), State::And(states) | State::Or(states)) => {
                parts.iter().zip(states).map(watch).collect()
            }
            (Predicate::Not(part), State::Not(state)) => vec![watch((&**part, &**state))],
            _ => Vec::new(),
        }
    }

    /// The number of events so far, if the whole condition is a count of events.
    pub fn events_seen(&self) -> Option<u32> {
        let state = if let State::Second(part) = &self.state { &**part } else { &self.state };
        if let State::Event { seen, .. } = state { Some(*seen) } else { None }
    }

    /// The next time after `now_us`, microseconds, at which the predicate may change without an event: its own time comes, or a
    /// lease expires.
    pub fn next_change_us(&mut self, run: &dyn Run, now_us: u64) -> Option<u64> {
        let own_us = self.state.next_time(now_us);
        // Looking ahead copies the run.
        if !self.unprompted(run).is_timed() || self.state.by_counts_and_time(run, now_us).is_some() {
            return own_us;
        }
        if !self.unchanged_us.contains(&now_us) {
            self.unchanged_us = now_us..self.unprompted(run).first_change_us(run, now_us).unwrap_or(u64::MAX);
        }
        let first_us = self.unchanged_us.end.min(own_us.unwrap_or(u64::MAX));
        (first_us < u64::MAX).then_some(first_us)
    }

    fn unprompted(&mut self, run: &dyn Run) -> &Unprompted {
        self.unprompted.get_or_insert_with(|| Unprompted::of(&self.predicate, run))
    }

    /// Appends what the condition knows and a state fingerprint may lack: counts up to their thresholds, and the time.
    pub fn encode_state(&self, run: &dyn Run, to: &mut Encoder) {
        self.state.encode(run, to);
    }

    /// For each node, a hash of the fields that the condition tests there. Cores leave their statistics out of the state.
    pub fn node_marks(&self, run: &dyn Run) -> Vec<u64> {
        let mut marks = vec![0; run.cluster().nodes()];
        self.state.mark_nodes(run, &mut marks);
        marks
    }

    /// Sets every count of events anew: `count(key, node)` says how often that has happened.
    pub fn recount(&mut self, mut count: impl FnMut(&str, Option<NodeId>) -> u32) {
        self.state.recount(&mut count);
        self.unchanged_us = 0..0;
        self.stale = Scope::All;
    }
}

impl State {
    fn new(predicate: &Predicate) -> State {
        if let Some(plain) = predicate.of_second() {
            return State::Second(Box::new(State::new(&plain)));
        }
        match predicate {
            Predicate::And(parts) => State::And(parts.iter().map(State::new).collect()),
            Predicate::Or(parts) => State::Or(parts.iter().map(State::new).collect()),
            Predicate::Not(part) => State::Not(Box::new(State::new(part))),
            Predicate::Nodes { of, count, tests } => {
                State::Nodes { of: of.clone(), count: *count, tests: tests.clone(), passing: None }
            }
            Predicate::Event { key, node, times } => State::Event { key: key.clone(), node: *node, times: *times, seen: 0 },
            Predicate::Verdict { property, status } => match consistency::model(property) {
                Some(model) => State::Consistency { model, status: status.clone() },
                None => State::Verdict { property: property.clone(), status: status.clone() },
            },
            Predicate::Operations { outcome, count } => State::Operations { outcome: outcome.clone(), count: *count },
            Predicate::Time { at_us } => State::Time { at_us: *at_us },
        }
    }

    fn parts(&mut self) -> &mut [State] {
        match self {
            State::And(parts) | State::Or(parts) => parts,
            State::Not(part) => std::slice::from_mut(&mut **part),
            _ => &mut [],
        }
    }

    fn count(&mut self, happened: &str, at: Option<NodeId>, which: RunSide) {
        if let State::Second(part) = self {
            return part.count(happened, at, which.other());
        }
        if let State::Event { key, node, seen, .. } = self {
            if which == RunSide::First && key == happened && (node.is_none() || *node == at) {
                *seen = seen.saturating_add(1);
            }
            return;
        }
        self.parts().iter_mut().for_each(|part| part.count(happened, at, which));
    }

    fn recount(&mut self, count: &mut dyn FnMut(&str, Option<NodeId>) -> u32) {
        if let State::Second(part) = self {
            return part.recount(&mut |key, node| count(&format!("{}{key}", RunSide::Second.prefix()), node));
        }
        if let State::Event { key, node, seen, .. } = self {
            *seen = count(key, *node);
            return;
        }
        self.parts().iter_mut().for_each(|part| part.recount(count));
    }

    fn evaluate(&mut self, run: &dyn Run, stale: &Scope) {
        match self {
            State::Nodes { passing: Some(passing), .. } => passing.update(run, stale),
            State::Nodes { of, tests, passing, .. } => {
                if of.is_empty() {
                    of.extend((0..run.cluster().servers).map(NodeId));
                }
                *passing = Some(Passing::new(run, of, tests));
            }
            State::Second(part) => part.evaluate(pair::part(run, RunSide::Second), stale),
            _ => self.parts().iter_mut().for_each(|part| part.evaluate(run, stale)),
        }
    }

    fn holds(&self, run: &dyn Run, now_us: u64) -> bool {
        match self {
            State::And(parts) => parts.iter().all(|part| part.holds(run, now_us)),
            State::Or(parts) => parts.iter().any(|part| part.holds(run, now_us)),
            State::Not(part) => !part.holds(run, now_us),
            State::Second(part) => run.pair().is_some() && part.holds(pair::part(run, RunSide::Second), now_us),
            State::Nodes { of, count, passing, .. } => count.holds(passing.as_ref().map_or(0, Passing::count), of.len()),
            State::Event { times, seen, .. } => times.holds(*seen as usize, *seen as usize),
            State::Verdict { property, status } if property == SERVICE => {
                toolkit::service_at(pair::part(run, RunSide::First), now_us).is_some_and(|service| service.state.name() == status)
            }
            State::Verdict { property, status } => {
                let run = pair::part(run, RunSide::First);
                // Fast path: the predicate usually waits for a violation, and there is none yet.
                (run.violation_count() > 0 || status != Status::Violated.name())
                    && run.verdicts().iter().any(|verdict| verdict.property == property && verdict.status.name() == status)
            }
            State::Consistency { model, status } => {
                run.consistency().map_or(Status::Unknown, |consistency| consistency.status(*model)).name() == status
            }
            State::Operations { outcome, count } => count.holds(run.results_with(outcome), run.operation_count()),
            State::Time { at_us } => now_us >= *at_us,
        }
    }

    /// The result, if it is the same whatever the nodes and the verdicts are.
    fn by_counts_and_time(&self, run: &dyn Run, now_us: u64) -> Option<bool> {
        match self {
            State::And(parts) | State::Or(parts) => {
                let decisive = matches!(self, State::Or(_));
                let mut result = Some(!decisive);
                for part in parts {
                    match part.by_counts_and_time(run, now_us) {
                        Some(own) if own == decisive => return Some(decisive),
                        Some(_) => {}
                        None => result = None,
                    }
                }
                result
            }
            State::Not(part) => Some(!part.by_counts_and_time(run, now_us)?),
            State::Event { .. } | State::Operations { .. } | State::Time { .. } => Some(self.holds(run, now_us)),
            State::Second(_) | State::Nodes { .. } | State::Verdict { .. } | State::Consistency { .. } => None,
        }
    }

    fn encode(&self, run: &dyn Run, to: &mut Encoder) {
        let up_to = |count: Count, found: usize| match count {
            Count::AtLeast(n) | Count::AtMost(n) | Count::Exactly(n) => found.min(n as usize + 1),
            Count::All => found,
        };
        match self {
            State::And(parts) | State::Or(parts) => parts.iter().for_each(|part| part.encode(run, to)),
            State::Not(part) | State::Second(part) => part.encode(run, to),
            State::Event { times, seen, .. } => to.len(up_to(*times, *seen as usize)),
            State::Operations { outcome, count } => {
                let found = run.results_with(outcome);
                to.put(&(up_to(*count, found), run.operation_count() - found));
            }
            State::Time { at_us } => to.u64(at_us.saturating_sub(run.now_us())),
            State::Consistency { .. } => run.operations(usize::MAX).iter().for_each(|it| to.text(&format!("{it:?}"))),
            State::Nodes { .. } | State::Verdict { .. } => {}
        }
    }

    fn mark_nodes(&self, run: &dyn Run, marks: &mut [u64]) {
        match self {
            State::And(parts) | State::Or(parts) => parts.iter().for_each(|part| part.mark_nodes(run, marks)),
            State::Not(part) | State::Second(part) => part.mark_nodes(run, marks),
            State::Nodes { of, tests, .. } => {
                let is_tested = |field: &&Field| tests.iter().any(|test| test.field == last_part(field.key));
                for id in of {
                    let Some((node, mark)) = run.node(*id).zip(marks.get_mut(id.index())) else { continue };
                    let values: Vec<_> = node.fields.iter().filter(is_tested).map(|field| &field.value).collect();
                    *mark = digest(format!("{mark} {values:?}").as_bytes()).into();
                }
            }
            _ => {}
        }
    }

    fn next_time(&self, now_us: u64) -> Option<u64> {
        match self {
            State::And(parts) | State::Or(parts) => parts.iter().filter_map(|part| part.next_time(now_us)).min(),
            State::Not(part) => part.next_time(now_us),
            State::Time { at_us } => (*at_us > now_us).then_some(*at_us),
            _ => None,
        }
    }
}

/// Whether a node passes all tests. Those of its status come first, because they need no description of the node.
pub fn passes(run: &dyn Run, id: NodeId, tests: &[Test]) -> bool {
    let Some(status) = run.status(id) else { return false };
    let is_of_status = |test: &&Test| test.field == "status";
    let mut others = tests.iter().filter(|test| !is_of_status(test)).peekable();
    tests.iter().filter(is_of_status).all(|test| satisfies(run, &FieldValue::Word(status.name()), test))
        && (others.peek().is_none() || run.node(id).is_some_and(|node| others.all(|test| compares(run, &node, test))))
}

/// A field that the node does not have passes only the test `= missing`, and not even "is not".
pub(super) fn compares(run: &dyn Run, node: &NodeView, test: &Test) -> bool {
    if let Some(path) = shown::path_in(&test.field) {
        return shown::passes(run, node.id, path, test);
    }
    if test.is_of_presence() {
        let is_missing = match stored::key_in(&test.field) {
            Some(key) => run.stored(node.id).values_of(key).next().is_none(),
            None => match field_of(node, &test.field).as_deref() {
                // A user's own value may be this very word.
                Some(FieldValue::Data(text)) => word(text, MISSING).is_eq(),
                value => value.is_none(),
            },
        };
        return is_missing == (test.compare == Compare::Equal);
    }
    if let Some(key) = stored::key_in(&test.field) {
        return run.stored(node.id).values_of(key).any(|value| satisfies(run, &value, test));
    }
    field_of(node, &test.field).is_some_and(|value| satisfies(run, &value, test))
}

/// A node's field, by its name in conditions. Honest nodes answer no to a traitor's fields.
pub fn field_of<'a>(node: &'a NodeView, name: &str) -> Option<Cow<'a, FieldValue>> {
    let int = |value: u64| FieldValue::Int(signed(value));
    Some(Cow::Owned(match (name, node.log) {
        ("role", _) => FieldValue::Word(node.role.key),
        ("epoch", _) => int(node.epoch?),
        ("committed", Some(log)) => int(log.committed),
        ("last", Some(log)) => int(log.last),
        ("applied", Some(log)) => int(log.applied),
        _ => match node.fields.iter().find(|field| field.key.ends_with(name) && last_part(field.key) == name) {
            Some(field) => return Some(Cow::Borrowed(&field.value)),
            None => byzantine::is_field(name).then_some(FieldValue::Bool(false))?,
        },
    }))
}

/// Whether a field with this value passes a test that is not about its presence.
pub fn satisfies(run: &dyn Run, value: &FieldValue, test: &Test) -> bool {
    let order = match (value, &test.with) {
        (FieldValue::Int(have), Operand::Int(want)) => have.cmp(want),
        (FieldValue::DurationUs(have), Operand::Int(want)) => signed(*have).cmp(want),
        (FieldValue::Bool(have), Operand::Int(want)) => (*have as i64).cmp(want),
        (FieldValue::Bool(have), Operand::Name(want)) => word(if *have { "yes" } else { "no" }, want),
        (FieldValue::Word(have), Operand::Name(want)) => word(last_part(have), last_part(want)),
        (FieldValue::Data(have), Operand::Name(want)) => return text_satisfies(run, have, test.compare, want),
        (FieldValue::Data(have), Operand::Int(want)) => match text_values::parts(have)[..] {
            [Part::Number(_)] => return text_satisfies(run, have, test.compare, &want.to_string()),
            _ => word(have, &want.to_string()),
        },
        // A stored list with one element is a number.
        (FieldValue::Int(have), Operand::Name(want)) if !text_values::is_word(want) => {
            return text_satisfies(run, &have.to_string(), test.compare, want);
        }
        (FieldValue::Nodes(have), Operand::Name(want)) if want.starts_with('[') => {
            word(&text_values::set_text(have, &run.naming()), want)
        }
        (FieldValue::Node(have), Operand::Node(want)) => match have {
            Some(have) => have.cmp(want),
            None => return test.compare == Compare::NotEqual,
        },
        (FieldValue::Node(have), Operand::Name(want)) if want == "none" => {
            return (test.compare == Compare::Equal) == have.is_none();
        }
        (FieldValue::Nodes(have), Operand::Node(want)) => {
            return (test.compare == Compare::Equal) == have.contains(want);
        }
        (FieldValue::Nodes(have), Operand::Int(want)) => signed(have.len() as u64).cmp(want),
        _ => return false,
    };
    accepts(test.compare, order)
}

fn text_satisfies(run: &dyn Run, have: &str, compare: Compare, want: &str) -> bool {
    if text_values::is_word(want) && !want.contains(':') {
        return accepts(compare, word(have, want));
    }
    let shown = operations::named_sets(Lang::En, run.info().id, have);
    if text_values::parts(&shown) == text_values::parts(want) {
        return accepts(compare, Ordering::Equal);
    }
    match text_values::order(have, want, &run.naming()) {
        Some(order) => accepts(compare, order),
        None => compare == Compare::NotEqual,
    }
}

fn accepts(compare: Compare, order: Ordering) -> bool {
    match compare {
        Compare::Equal => order.is_eq(),
        Compare::NotEqual => order.is_ne(),
        Compare::Less => order.is_lt(),
        Compare::LessOrEqual => order.is_le(),
        Compare::Greater => order.is_gt(),
        Compare::GreaterOrEqual => order.is_ge(),
    }
}

fn signed(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}

fn word(have: &str, want: &str) -> Ordering {
    let lowercase = |byte: u8| byte.to_ascii_lowercase();
    have.bytes().map(lowercase).cmp(want.bytes().map(lowercase))
}

fn last_part(key: &str) -> &str {
    key.bytes().rposition(|byte| byte == b'.').map_or(key, |dot| &key[dot + 1..])
}
