//! Chooses the sentence for a contradiction. Each pattern tests the facts that its sentence states; evidence that fits no pattern
//! gets a general sentence.

use super::HistoryView;
use netsplit_base::sorted::{distinct, set_of};
use netsplit_judge::{Call, Evidence, Model, Operation, Outcome, Value};
use netsplit_words::{self as words, render};
use std::collections::BTreeSet;

/// A sentence names this many operations or clients and counts the rest.
const NAMED: usize = 4;
/// Patterns that combine operations are tried on evidence up to this size, sources included.
const COMBINED: usize = 12;

/// Whether `first` was acknowledged before `second` was called.
fn precedes(first: &Operation, second: &Operation) -> bool {
    first.outcome == Outcome::Ok && first.returned < second.invoked
}

/// The key and the value that it holds right after the operation.
fn content(operation: &Operation) -> Option<(u32, Value)> {
    match operation.call {
        Call::Read(value) | Call::Write(value) | Call::Cas { new: value, swapped: true, .. } => Some((operation.key, value)),
        _ => None,
    }
}

/// An element that was in the set after `first` and that `second` did not find. Of several, only a suspect counts.
fn missing(first: &Call, second: &Call, is_suspect: &dyn Fn(Value) -> bool) -> Option<Value> {
    let present = match first {
        Call::Insert(value) | Call::Contains(value, true) => std::slice::from_ref(value),
        Call::ReadSet(values) => &values[..],
        _ => return None,
    };
    match second {
        Call::Contains(value, false) => present.contains(value).then_some(*value),
        Call::ReadSet(found) => {
            let found = set_of(found.iter().copied());
            let absent: Vec<Value> = present.iter().copied().filter(|value| !found.contains(value)).collect();
            absent.iter().copied().find(|value| absent.len() == 1 || is_suspect(*value))
        }
        _ => None,
    }
}

/// An element that the read of a set lists twice.
fn repeated(call: &Call) -> Option<Value> {
    let Call::ReadSet(elements) = call else { return None };
    let mut seen = BTreeSet::new();
    elements.iter().copied().find(|element| !seen.insert(*element))
}

pub(super) fn contradiction(view: &HistoryView<'_>, evidence: &Evidence) -> String {
    let resolve = |indexes: &[u32]| indexes.iter().map(|index| view.source.operation(*index)).collect::<Vec<_>>();
    let (all, sources) = (resolve(&evidence.operations), resolve(&evidence.sources));
    let Some((last, others)) = all.split_last() else { return String::new() };
    let case = Case { view, all: &all, last, others, sources: &sources };
    if let Some(sentence) = case.disagreement().or_else(|| case.counter()) {
        return sentence;
    }
    if others.is_empty() {
        return case.alone();
    }
    // Unless the evidence is minimal, a pattern could blame an innocent operation.
    let patterns = [Case::dependency, Case::lock, Case::queue, Case::flip, Case::pair];
    let specific = if evidence.minimal { patterns.iter().find_map(|pattern| pattern(&case)) } else { None };
    specific.unwrap_or_else(|| case.together())
}

struct Case<'a> {
    view: &'a HistoryView<'a>,
    /// `others`, then `last`.
    all: &'a [&'a Operation],
    others: &'a [&'a Operation],
    last: &'a Operation,
    sources: &'a [&'a Operation],
}

impl Case<'_> {
    /// A sentence about one operation.
    fn about(&self, key: &str, operation: &Operation, more: &[(&str, &str)]) -> String {
        let view = self.view;
        let (client, what, quoted) = (view.client(operation.client), view.object(operation), view.quoted(operation));
        view.say(key, &[more, &[("client", &client), ("what", &what), ("operation", &quoted)]].concat())
    }

    /// A sentence that sets the last operation against another.
    fn against(&self, key: &str, first: &Operation, more: &[(&str, &str)]) -> String {
        let view = self.view;
        let when = view.earlier(first, self.last);
        let (other, value, call, quoted) = (view.client(first.client), view.object(first), view.call(first), view.quoted(first));
        let args: [(&str, &str); 5] =
            [("other", &other), ("value", &value), ("call", &call), ("first", &quoted), ("when", &when)];
        self.about(key, self.last, &[more, &args].concat())
    }

    /// Whether the model requires `second` to take effect after `first`, on the same key.
    fn ordered(&self, first: &Operation, second: &Operation) -> bool {
        first.key == second.key
            && precedes(first, second)
            && (self.view.model == Model::Linearizable || first.client == second.client)
    }

    /// The operations and their sources, if they are few.
    fn pool(&self) -> Option<Vec<&Operation>> {
        let pool = self.all.iter().chain(self.sources).copied().filter(|each| each.outcome != Outcome::Fail);
        (self.all.len() + self.sources.len() <= COMBINED).then(|| pool.collect())
    }

    fn listed(&self, names: impl ExactSizeIterator<Item = String>) -> String {
        let rest = if names.len() > NAMED { names.len() + 1 - NAMED } else { 0 };
        let named = names.len() - rest;
        let rest = (rest > 0).then(|| words::format(self.view.lang, "list.others", &[("n", &rest.to_string())]));
        render::listed(self.view.lang, &names.take(named).chain(rest).collect::<Vec<_>>())
    }

    fn clients(&self) -> String {
        let clients = distinct(self.all.iter().map(|each| each.client).collect());
        self.listed(clients.into_iter().map(|client| self.view.client(client)))
    }

    fn alone(&self) -> String {
        let initial = self.view.source.initial();
        if let (Call::ReadSet(_), [refused @ Operation { call: Call::Insert(element), .. }]) = (&self.last.call, self.sources) {
            let key = self.view.about_failure("transactions.aborted", refused);
            return self.against(&key, refused, &[("element", &self.view.element(self.last, *element))]);
        }
        if let Some(element) = self.never_added() {
            return self.about("never-added", self.last, &[("element", &self.view.element(self.last, element))]);
        }
        if let Some(element) = repeated(&self.last.call).filter(|_| self.view.source.convergence().is_none()) {
            return self.about("repeats", self.last, &[("element", &self.view.element(self.last, element))]);
        }
        let key = match (&self.last.call, self.sources.first()) {
            (Call::Acquire, _) if !initial.is_empty() => "held-at-start",
            (Call::Dequeue(value), _) if initial.iter().skip(1).any(|each| each == value) && initial[0] != *value => {
                return self.about("behind-at-start", self.last, &[("value", &self.view.value(initial[0]))]);
            }
            (Call::ReadCounter(_), _) if !initial.is_empty() => "alone",
            (Call::ReadCounter(_), _) => "no-sum",
            (Call::Release, _) => "not-held",
            (Call::Cas { swapped: false, .. } | Call::Contains(_, false) | Call::Dequeue(Value::NIL) | Call::Acquire, _) => {
                "alone"
            }
            (_, Some(source)) if source.outcome == Outcome::Fail => {
                return self.against(&self.view.about_failure("from-refused", source), source, &[]);
            }
            (Call::Read(value) | Call::Dequeue(value), None) if self.on_key().any(|each| stored(each) == [*value]) => "too-early",
            (Call::Read(_), None) => "never-written",
            (Call::Dequeue(_), None) => "never-enqueued",
            _ => "alone",
        };
        self.about(key, self.last, &[])
    }

    /// A client sees a write, and then misses what the writer had written or read before.
    fn dependency(&self) -> Option<String> {
        let (model, last) = (self.view.model, self.last);
        if matches!(model, Model::Linearizable | Model::ReadYourWrites | Model::MonotonicReads)
            || !matches!(last.call, Call::Read(_))
        {
            return None;
        }
        let pool = self.pool()?;
        let in_session = |first: &Operation, second: &Operation| first.client == second.client && precedes(first, second);
        let mut reads = self.others.iter().filter(|seen| matches!(seen.call, Call::Read(_)) && in_session(seen, last));
        reads.find_map(|seen| {
            let write = pool.iter().find(|write| matches!(write.call, Call::Write(_)) && content(write) == content(seen))?;
            pool.iter().find_map(|cause| {
                let key = match cause.call {
                    Call::Write(_) if model != Model::WritesFollowReads => "write-order",
                    Call::Read(_) if model != Model::MonotonicWrites => "read-order",
                    _ => return None,
                };
                // On one key the client goes back to the cause; on another it has not reached it.
                let missed = cause.key == last.key && (content(cause) == content(last)) == (seen.key == last.key);
                (missed && in_session(cause, write)).then(|| self.against(key, cause, &[("seen", &self.view.object(seen))]))
            })
        })
    }

    fn lock(&self) -> Option<String> {
        let (view, last) = (self.view, self.last);
        if !self.all.iter().all(|each| each.call == Call::Acquire && each.key == last.key) {
            return None;
        }
        if let [first] = self.others {
            // A client may wait long for a lock, so the time that matters is the one between the two grants.
            let apart = view.span_us(first.returned, last.returned).map(|us| words::duration(view.lang, us));
            if let (Some(time), Some(remark)) = (&apart, view.source.lease_remark(view.lang)) {
                return Some(format!("{} {remark}", self.against("granted-twice", first, &[("time", time)])));
            }
            if self.ordered(first, last) {
                let when = match &apart {
                    Some(time) => view.say("earlier.by", &[("time", time)]),
                    None => view.say("earlier", &[]),
                };
                return Some(self.about("acquired-twice", last, &[("other", &view.client(first.client)), ("when", &when)]));
            }
        }
        Some(view.say("acquired", &[("n", &self.all.len().to_string()), ("clients", &self.clients())]))
    }

    fn queue(&self) -> Option<String> {
        let pool = self.pool().filter(|pool| pool.iter().all(|each| each.key == self.last.key))?;
        if let ([first], Call::Dequeue(value)) = (self.others, &self.last.call) {
            if *value == Value::NIL && matches!(first.call, Call::Enqueue(_)) && self.ordered(first, self.last) {
                return Some(self.against("not-empty", first, &[]));
            }
            if *value != Value::NIL && first.call == self.last.call {
                return Some(
                    self.view.say("dequeued-twice", &[("what", &self.view.value(*value)), ("clients", &self.clients())]),
                );
            }
        }
        self.all.iter().find_map(|dequeue| {
            let Call::Dequeue(taken) = dequeue.call else { return None };
            let enqueues: Vec<_> = pool.iter().filter(|each| each.call == Call::Enqueue(taken)).collect();
            let [enqueue] = enqueues[..] else { return None };
            pool.iter().find_map(|first| {
                let Call::Enqueue(skipped) = first.call else { return None };
                let removals: Vec<_> = pool.iter().filter(|each| each.call == Call::Dequeue(skipped)).collect();
                let nothing_else = pool.len() == 3 + removals.len();
                let overtaken = self.ordered(first, enqueue) && removals.iter().all(|each| self.ordered(dequeue, each));
                (nothing_else && overtaken).then(|| self.about("overtaken", dequeue, &[("value", &self.view.object(first))]))
            })
        })
    }

    /// A count that does not fit the additions. The numbers cover the sources too, which hold all other additions.
    fn counter(&self) -> Option<String> {
        let Call::ReadCounter(read) = self.last.call else { return None };
        // Under eventual consistency, a count that is wrong by itself need not hold the acknowledged additions.
        if self.others.is_empty() && self.view.source.convergence().is_some() {
            return None;
        }
        let amount = |each: &Operation| if let Call::Add(amount) = each.call { Some(i128::from(amount)) } else { None };
        let is_certain = |each: &&Operation| amount(each).is_some() && self.ordered(each, self.last);
        let (certain, possible): (Vec<&Operation>, Vec<_>) =
            self.others.iter().chain(self.sources).copied().partition(is_certain);
        if !self.others.iter().all(is_certain) || certain.is_empty() {
            return None;
        }
        let start = self.view.source.initial().first().map_or(0, |value| value.0);
        let sum: i128 = certain.iter().copied().filter_map(amount).sum();
        let gap = i128::from(read) - i128::from(start) - sum;
        // Only a count that falls short of the sum is a contradiction at first sight.
        let is_short = (-sum..0).contains(&gap);
        if certain.len() + possible.len() < 2 && (is_short || self.others.is_empty()) {
            return None;
        }
        let whose = if self.view.model == Model::Linearizable { "sum" } else { "sum.own" };
        let client = self.view.client(self.last.client);
        let what = self.view.object(self.last);
        let mut sentence =
            self.view.say_counted(whose, certain.len(), &[("client", &client), ("what", &what), ("sum", &sum.to_string())]);
        if start != 0 {
            sentence += &format!(" {}", self.view.say("sum.start", &[("start", &start.to_string())]));
        }
        if !possible.is_empty() || !is_short {
            let key = ["sum.no-other", "sum.other", "sum.others"][possible.len().min(2)];
            sentence += &format!(" {}", self.view.say(key, &[("n", &possible.len().to_string()), ("gap", &gap.to_string())]));
        }
        Some(sentence)
    }

    /// Two final reads that differ.
    fn disagreement(&self) -> Option<String> {
        let [first] = self.others else { return None };
        self.view.source.convergence().filter(|_| first.call.is_read())?;
        let element =
            missing(&first.call, &self.last.call, &|_| true).or_else(|| missing(&self.last.call, &first.call, &|_| true));
        Some(match element {
            Some(element) => self.against("eventual.differ.in", first, &[("element", &self.view.element(self.last, element))]),
            None => self.against("eventual.differ", first, &[]),
        })
    }

    /// The operations on the last one's key.
    fn on_key(&self) -> impl Iterator<Item = &Operation> {
        let all = (0..self.view.source.count()).map(|index| self.view.source.operation(index));
        all.filter(|each| each.key == self.last.key)
    }

    /// An element that the last operation found in a set, although nothing had put it there.
    fn never_added(&self) -> Option<Value> {
        let Call::ReadSet(found) = &self.last.call else { return None };
        let earlier = self.on_key().filter(|each| each.invoked < self.last.returned);
        let added = set_of(earlier.flat_map(stored).chain(self.view.source.initial()).copied());
        found.iter().copied().find(|element| !added.contains(element))
    }

    /// Three reads in a row, of which the last returns to the value of the first.
    fn flip(&self) -> Option<String> {
        let [first, second] = self.others else { return None };
        let reads = self.all.iter().all(|each| matches!(each.call, Call::Read(_)));
        (reads && first.call == self.last.call && self.ordered(first, second) && self.ordered(second, self.last))
            .then(|| self.against("flip", second, &[]))
    }

    /// The last operation ignores an earlier one.
    fn pair(&self) -> Option<String> {
        let last = self.last;
        let first = match (self.others, &last.call) {
            ([first], _) => first,
            ([old, new], Call::Read(_)) if content(old) == content(last) && self.ordered(old, new) => new,
            ([_, _, _], Call::Read(_)) => {
                let (reads, writes): (Vec<&&Operation>, Vec<_>) = self.others.iter().partition(|each| each.call.is_read());
                let (&[seen], &[old, new]) = (&reads[..], &writes[..]) else { return None };
                (content(old) == content(last) && content(new) == content(seen) && self.ordered(old, new)).then_some(seen)?
            }
            _ => return None,
        };
        if !self.ordered(first, last) {
            return None;
        }
        let removed = self.on_key().filter_map(|each| if let Call::Remove(element) = each.call { Some(element) } else { None });
        let removed = set_of(removed);
        if let Some(element) = missing(&first.call, &last.call, &|element| !removed.contains(&element)) {
            let key = if first.call.is_read() { "vanished" } else { "lost" };
            return Some(self.against(key, first, &[("element", &self.view.element(self.last, element))]));
        }
        let own = first.client == last.client;
        let key = match (&first.call, &last.call) {
            (Call::Read(_), Call::Read(_)) => self.second_read(first),
            (Call::Release, Call::Release) => "released-twice",
            (Call::Cas { swapped: false, .. }, _) | (_, Call::Contains(..)) => "pair",
            (first, last) if first.is_read() || !last.is_read() => "pair",
            _ if own => "stale.own",
            _ => "stale",
        };
        Some(self.against(key, first, &[]))
    }

    /// The sentence for a read that contradicts an earlier one. Its value is *older* only if it is the initial one, or if the
    /// model orders the two writes.
    fn second_read(&self, first: &Operation) -> &'static str {
        let own = first.client == self.last.client;
        let backward = if own { "backward.own" } else { "backward" };
        let is_initial = self.last.call == Call::Read(self.view.source.initial().first().copied().unwrap_or(Value::NIL));
        match (&self.writes_of(self.last)[..], &self.writes_of(first)[..]) {
            ([], _) if is_initial => backward,
            ([old], [new]) if self.ordered(old, new) => backward,
            ([one], [other]) if own && self.ordered(one, first) && self.ordered(other, first) => "settled",
            _ => "pair",
        }
    }

    /// The writes whose value a read may have returned.
    fn writes_of(&self, read: &Operation) -> Vec<&Operation> {
        let stores = |each: &Operation| match each.call {
            Call::Cas { swapped: false, .. } if each.outcome == Outcome::Ok => false,
            Call::Write(value) | Call::Cas { new: value, .. } => each.key == read.key && read.call == Call::Read(value),
            _ => false,
        };
        let in_time = |each: &Operation| self.view.model != Model::Linearizable || each.invoked < read.returned;
        self.on_key().filter(|each| each.outcome != Outcome::Fail && stores(each) && in_time(each)).collect()
    }

    fn together(&self) -> String {
        // The last answer exposes the contradiction, so a shortened list starts there.
        let quoted = self.all.iter().map(|each| self.view.quoted(each));
        let operations = if self.all.len() > NAMED { self.listed(quoted.rev()) } else { self.listed(quoted) };
        self.view.say("together", &[("operations", &operations)])
    }
}

/// The values that an operation may have put into its key.
pub(super) fn stored(operation: &Operation) -> &[Value] {
    if operation.outcome == Outcome::Fail { &[] } else { attempted(&operation.call) }
}

/// The values that a call tries to put into its key.
pub(super) fn attempted(call: &Call) -> &[Value] {
    match call {
        Call::Write(value) | Call::Enqueue(value) | Call::Insert(value) | Call::Cas { new: value, .. } => {
            std::slice::from_ref(value)
        }
        Call::WriteList(values) | Call::Append(values) => values,
        _ => &[],
    }
}
