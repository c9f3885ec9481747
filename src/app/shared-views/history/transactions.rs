//! Chooses the sentence for a contradiction among transactions. Each pattern tests the facts that its sentence states, and
//! those facts alone are a contradiction.

use super::{HistoryView, explain};
use netsplit_judge::{Call, Evidence, Operation, Outcome, Value};
use netsplit_words::render::capital;
use rustc_hash::FxHashMap;

/// Patterns are tried on this many steps of the evidence and its sources.
const STEPS_MAX: usize = 64;

/// One step of an operation.
#[derive(Clone, Copy)]
struct Step<'a> {
    operation: &'a Operation,
    /// Its place in the operation.
    at: usize,
    key: u32,
    call: &'a Call,
}

fn steps(operation: &Operation) -> impl Iterator<Item = Step<'_>> + Clone {
    operation.steps().enumerate().map(move |(at, (key, call))| Step { operation, at, key, call })
}

impl<'a> Step<'a> {
    /// The list that it read or stored.
    fn list(self) -> &'a [Value] {
        self.call.list_read().or(self.call.list_stored()).unwrap_or_default()
    }

    fn is_update(self) -> bool {
        !self.call.is_read() && !matches!(self.call, Call::Cas { .. })
    }

    fn is_append(self) -> bool {
        matches!(self.call, Call::Append(_))
    }

    fn is_with(self, other: Step<'_>) -> bool {
        std::ptr::eq(self.operation, other.operation)
    }

    /// Whether its operation was acknowledged before the other one was called.
    fn precedes(self, other: Step<'_>) -> bool {
        self.operation.outcome == Outcome::Ok && self.operation.returned < other.operation.invoked
    }

    /// The steps of its operation on its key.
    fn siblings(self) -> impl Iterator<Item = Step<'a>> {
        steps(self.operation).filter(move |other| other.key == self.key)
    }
}

/// What the whole history stores in one key.
#[derive(Default)]
struct Updates<'a> {
    /// The steps that store a value, failed ones included. Nil stands for the empty list.
    by_value: FxHashMap<Value, Vec<Step<'a>>>,
    is_replaced: bool,
}

struct Case<'a> {
    view: &'a HistoryView<'a>,
    /// The reads of the evidence, those of the last answer first.
    reads: Vec<Step<'a>>,
    /// The writes and appends of the evidence and its sources.
    writes: Vec<Step<'a>>,
    /// For each key that is read.
    updates: FxHashMap<u32, Updates<'a>>,
}

pub(super) fn contradiction(view: &HistoryView<'_>, evidence: &Evidence) -> String {
    let patterns = [Case::internal, Case::origin, Case::intermediate, Case::torn, Case::stale, Case::mutual, Case::two_reads];
    let case = Case::new(view, evidence);
    let specific = patterns.iter().find_map(|pattern| case.reads.iter().find_map(|read| pattern(&case, *read)));
    let sentence = specific.unwrap_or_else(|| general(view, evidence));
    view.say("transactions.weaker", &[("sentence", &capital(sentence))])
}

/// The sentence that the evidence would get without transactions. Its patterns know only single operations, so it sees no sources.
fn general(view: &HistoryView<'_>, evidence: &Evidence) -> String {
    match evidence.operations[..] {
        [only] => view.say("alone", &[("operation", &view.quoted(view.source.operation(only)))]),
        _ => explain::contradiction(
            view,
            &Evidence { operations: evidence.operations.clone(), sources: Vec::new(), minimal: false },
        ),
    }
}

impl<'a> Case<'a> {
    fn new(view: &'a HistoryView<'a>, evidence: &Evidence) -> Case<'a> {
        let steps_of = |index: &u32| steps(view.source.operation(*index));
        let named = evidence.operations.iter().rev().flat_map(steps_of);
        let reads: Vec<Step<'a>> = named.clone().filter(|step| step.call.list_read().is_some()).take(STEPS_MAX).collect();
        let writes = named.chain(evidence.sources.iter().flat_map(steps_of));
        let writes = writes.filter(|step| step.is_update() && step.operation.outcome != Outcome::Fail).take(STEPS_MAX).collect();
        let mut updates: FxHashMap<u32, Updates<'a>> = reads.iter().map(|read| (read.key, Updates::default())).collect();
        for step in (0..view.source.count()).flat_map(|index| steps_of(&index)) {
            let Some((list, updates)) = step.call.list_stored().zip(updates.get_mut(&step.key)) else { continue };
            updates.is_replaced |= !step.is_append();
            let values = if list.is_empty() { &[Value::NIL] } else { list };
            values.iter().for_each(|value| updates.by_value.entry(*value).or_default().push(step));
        }
        Case { view, reads, writes, updates }
    }

    fn writers(&self, key: u32, value: Value) -> &[Step<'a>] {
        self.updates[&key].by_value.get(&value).map_or(&[], Vec::as_slice)
    }

    fn is_initial(&self, value: Value) -> bool {
        let initial = self.view.source.initial();
        if value == Value::NIL { initial.is_empty() } else { initial.contains(&value) }
    }

    /// The only step that a value in a read can come from.
    fn source(&self, read: Step<'a>, value: Value) -> Option<Step<'a>> {
        let is_possible = |step: &&Step<'_>| step.operation.outcome != Outcome::Fail && !read.precedes(**step);
        let mut possible = self.writers(read.key, value).iter().filter(is_possible);
        possible.next().copied().filter(|_| possible.next().is_none() && !self.is_initial(value))
    }

    /// Whether a read shows that the operation of `other` came before its own.
    fn saw(&self, read: Step<'a>, other: Step<'a>) -> bool {
        let is_from_other = |value: &Value| self.source(read, *value).is_some_and(|source| source.is_with(other));
        !read.is_with(other) && read.list().iter().any(is_from_other)
    }

    /// Whether a read shows that a write of another operation had not happened yet.
    fn missed(&self, read: Step<'a>, write: Step<'a>) -> bool {
        if read.key != write.key || read.is_with(write) {
            return false;
        }
        if !self.updates[&read.key].is_replaced {
            return write.list().iter().any(|value| !read.list().contains(value));
        }
        let value = read.list().first().copied().unwrap_or(Value::NIL);
        let is_overwritten = |source: Step<'a>| {
            let writer_read_it = |own: &Step<'a>| own.is_with(write) && own.key == read.key && self.saw(*own, source);
            source.precedes(write) || self.reads.iter().any(writer_read_it)
        };
        let is_start = read.list() == self.view.source.initial() && self.writers(read.key, value).is_empty();
        !write.is_append()
            && (is_start
                || (read.list().len() < 2
                    && self.source(read, value).is_some_and(|source| !source.is_append() && is_overwritten(source))))
    }

    /// A sentence about a read and a step of the same or another operation.
    fn say(&self, key: &str, read: Step<'_>, other: Step<'_>, more: &[(&str, &str)]) -> String {
        let view = self.view;
        let when = view.earlier(other.operation, read.operation);
        let [client, name] = [read, other].map(|step| view.client(step.operation.client));
        let (what, call, first) = (self.object(read), view.call(&alone(other)), view.quoted(other.operation));
        let args = [("client", &*client), ("what", &what), ("other", &name), ("call", &call), ("first", &first), ("when", &when)];
        view.say(&format!("transactions.{key}"), &[more, &args].concat())
    }

    fn object(&self, step: Step<'_>) -> String {
        self.view.object(&alone(step))
    }

    /// A read contradicts the previous step of its transaction on that key.
    fn internal(&self, read: Step<'a>) -> Option<String> {
        let previous = read.siblings().take(STEPS_MAX).take_while(|step| step.at < read.at).last()?;
        let is_previous = !read.siblings().any(|step| previous.at < step.at && step.at < read.at);
        let fits = if previous.is_append() { read.list().ends_with(previous.list()) } else { read.list() == previous.list() };
        (is_previous && !fits).then(|| self.say("internal", read, previous, &[]))
    }

    /// A read returns a value that cannot have been written, or not that often.
    fn origin(&self, read: Step<'a>) -> Option<String> {
        let mut counts: FxHashMap<Value, usize> = FxHashMap::default();
        read.list().iter().filter(|value| !self.is_initial(**value)).find_map(|value| {
            let (writers, count) = (self.writers(read.key, *value), counts.entry(*value).or_default());
            *count += 1;
            let is_refused = |step: &Step<'_>| step.operation.outcome == Outcome::Fail;
            let is_later = |step: &Step<'_>| read.precedes(*step) || (read.is_with(*step) && read.at < step.at);
            let (key, writer) = match writers {
                [writer] if *count == 2 && writer.is_append() => ("duplicate", *writer),
                _ if *count > 1 || !writers.iter().all(|step| is_refused(step) || is_later(step)) => return None,
                // The writers are in the order of their calls.
                [writer, ..] if !read.precedes(*writer) => (if is_refused(writer) { "aborted" } else { "future" }, *writer),
                _ => ("unwritten", read),
            };
            let key = if key == "aborted" { self.view.about_failure(key, writer.operation) } else { key.to_owned() };
            Some(self.say(&key, read, writer, &[("element", &self.view.value(*value))]))
        })
    }

    /// A read ends with a value after which its writer updated the key again.
    fn intermediate(&self, read: Step<'a>) -> Option<String> {
        let source = self.source(read, *read.list().last()?).filter(|source| !source.is_with(read))?;
        let next = source.siblings().find(|step| step.at > source.at && step.is_update())?;
        Some(self.say("intermediate", read, next, &[]))
    }

    fn stale(&self, read: Step<'a>) -> Option<String> {
        let write = self.writes.iter().find(|write| write.precedes(read) && self.missed(read, **write))?;
        Some(self.say("stale", read, *write, &[]))
    }

    /// A read misses a write, although its own operation or an earlier one saw the writer.
    fn torn(&self, read: Step<'a>) -> Option<String> {
        self.writes.iter().filter(|write| self.missed(read, **write)).find_map(|write| {
            let mut readers = self.reads.iter().filter(|seen| self.saw(**seen, *write));
            let seen = readers.find(|seen| seen.is_with(read) || (seen.precedes(read) && seen.key == read.key))?;
            let (key, other) = if seen.is_with(read) { ("torn", write) } else { ("backward", seen) };
            Some(self.say(key, read, *other, &[("seen", &self.object(*seen))]))
        })
    }

    /// Two operations each miss a write of the other: a lost update or a write skew.
    fn mutual(&self, read: Step<'a>) -> Option<String> {
        self.writes.iter().filter(|write| self.missed(read, **write)).find_map(|write| {
            self.reads.iter().filter(|seen| seen.is_with(*write)).find_map(|seen| {
                let own = self.writes.iter().find(|own| own.is_with(read) && self.missed(*seen, **own))?;
                Some(self.say("mutual", read, *write, &[("seen", &self.object(*seen)), ("own", &self.view.call(&alone(*own)))]))
            })
        })
    }

    /// Two reads each saw the other's operation, or disagree about the order of a list.
    fn two_reads(&self, read: Step<'a>) -> Option<String> {
        self.reads.iter().find_map(|other| {
            let differs = read.list().iter().zip(other.list()).any(|(a, b)| a != b);
            let key = if read.key == other.key && !self.updates[&read.key].is_replaced && differs {
                "fork"
            } else if self.saw(read, *other) && self.saw(*other, read) {
                "circular"
            } else {
                return None;
            };
            Some(self.say(key, read, *other, &[("seen", &self.object(*other))]))
        })
    }
}

/// A step as an operation of its own.
fn alone(step: Step<'_>) -> Operation {
    Operation { key: step.key, call: step.call.clone(), ..*step.operation }
}
