//! Values and operations as text.

use super::{Finding, HistoryView, Mark};
use netsplit_drawing::text::abridged;
use netsplit_judge::{Call, Operation, Outcome, Value};
use netsplit_words as words;
use netsplit_words::render::{Arg, fill};

/// Longer names and strings lose their middle.
const CHARACTERS_MAX: usize = 28;
/// So do longer lists.
const ELEMENTS_MAX: usize = 6;
/// The length at which a source's own label loses its middle on a bar.
const LABEL_MAX: usize = 90;
/// A bar or a sentence shows this many steps of a transaction.
const STEPS_MAX: usize = 4;
/// A row about a history with transactions shows this many steps, and this many elements of each list.
const IN_ROW_MAX: usize = 64;
/// The most characters on a bar of the evidence.
const EVIDENCE_MAX: usize = 200;

fn joined<T: Copy>(values: &[T], text: &dyn Fn(T) -> String) -> String {
    if values.len() > ELEMENTS_MAX {
        return format!("{} … {}", joined(&values[..2], text), joined(&values[values.len() - 3..], text));
    }
    values.iter().copied().map(text).collect::<Vec<_>>().join(" ")
}

impl HistoryView<'_> {
    /// The text `judge.<key>`, filled in.
    pub(super) fn say(&self, key: &str, args: &[(&str, &str)]) -> String {
        self.fill_text(key, None, args)
    }

    /// Like [`Self::say`], with the count `{all}`, which chooses between singular and plural.
    pub(super) fn say_counted(&self, key: &str, all: usize, args: &[(&str, &str)]) -> String {
        self.fill_text(key, Some(all), args)
    }

    /// Fills the catalog's text `judge.<key>` with `args`. The count `all` is passed as a number, so that it can choose the
    /// plural.
    fn fill_text(&self, key: &str, all: Option<usize>, args: &[(&str, &str)]) -> String {
        let mut args: Vec<(&str, Arg)> = args.iter().map(|&(name, text)| (name, text.into())).collect();
        if let Some(all) = all {
            args.push(("all", Arg::Number(all as u64)));
        }
        fill(words::word(self.lang, &format!("judge.{key}")), &args)
    }

    /// The microseconds between two moments, if the history has times and the second one is later.
    pub(super) fn span_us(&self, from: u32, to: u32) -> Option<u64> {
        self.source.time_us(to)?.checked_sub(self.source.time_us(from)?).filter(|us| *us > 0)
    }

    /// How long before `second` began `first` had ended. If `second` took long, a plain "earlier" would understate the time up to
    /// its result.
    pub(super) fn earlier(&self, first: &Operation, second: &Operation) -> String {
        let Some(gap_us) = self.span_us(first.returned, second.invoked) else { return self.say("earlier", &[]) };
        let is_slow = self.span_us(second.invoked, second.returned) > Some(gap_us / 2);
        self.say(if is_slow { "earlier.than-start" } else { "earlier.by" }, &[("time", &words::duration(self.lang, gap_us))])
    }

    pub(super) fn client(&self, client: u32) -> String {
        abridged(&self.source.client(self.lang, client), CHARACTERS_MAX)
    }

    pub(super) fn key(&self, key: u32) -> Option<String> {
        self.source.key(key).map(|name| abridged(&name, CHARACTERS_MAX))
    }

    pub(super) fn value(&self, value: Value) -> String {
        if value == Value::NIL {
            "nil".to_owned()
        } else if value.as_character().is_some() {
            self.list(&[value])
        } else {
            let text = value.as_text().and_then(|index| self.source.text(index));
            text.map_or_else(|| value.0.to_string(), |text| abridged(text, CHARACTERS_MAX))
        }
    }

    /// A value that an operation passes or returns. The elements of a set may have names.
    pub(super) fn element(&self, operation: &Operation, value: Value) -> String {
        let text = self.value(value);
        let is_of_set = matches!(operation.call, Call::Insert(_) | Call::Remove(_) | Call::ReadSet(_));
        if is_of_set { words::operations::element(self.lang, self.source.system(), &text).to_owned() } else { text }
    }

    fn list(&self, values: &[Value]) -> String {
        match values.iter().map(|value| value.as_character()).collect::<Option<String>>() {
            Some(text) if !text.is_empty() => format!("\"{}\"", abridged(&text, CHARACTERS_MAX)),
            _ => format!("[{}]", self.elements(values)),
        }
    }

    fn elements(&self, values: &[Value]) -> String {
        joined(values, &|value| self.value(value))
    }

    /// A message at its offset: `7@2`.
    fn message(&self, (offset, message): (i64, Value)) -> String {
        format!("{}@{offset}", self.value(message))
    }

    /// The key with the argument or answer: `x = 1`.
    pub(super) fn object(&self, operation: &Operation) -> String {
        use Call::*;
        let (joint, value) = match &operation.call {
            Read(_) | ReadList(_) | ReadCounter(_) | ReadSet(_) | Dequeue(_) | Poll(_) if operation.outcome != Outcome::Ok => {
                ("", String::new())
            }
            Acquire | Release => ("", String::new()),
            Transaction(_) => return self.call(operation),
            Read(value) | Write(value) => (" = ", self.value(*value)),
            ReadList(values) | WriteList(values) => (" = ", self.list(values)),
            ReadCounter(sum) => (" = ", sum.to_string()),
            ReadSet(values) => (" = ", format!("{{{}}}", joined(values, &|value| self.element(operation, value)))),
            Cas { expected, new, .. } => (": ", format!("{} → {}", self.value(*expected), self.value(*new))),
            Append(values) => (": ", self.list(values)),
            Send { message, offset: Value::NIL } => (": ", self.value(*message)),
            Send { message, offset } => (": ", self.message((offset.0, *message))),
            Poll(batch) => (": ", format!("[{}]", joined(&batch.messages, &|pair| self.message(pair)))),
            Add(amount) => (": ", amount.to_string()),
            Enqueue(value) | Dequeue(value) | Insert(value) | Remove(value) | Contains(value, _) => {
                (": ", self.element(operation, *value))
            }
        };
        match self.key(operation.key) {
            Some(key) if key.parse::<i64>().is_ok() => format!("#{key}{joint}{value}"),
            Some(key) => format!("{key}{joint}{value}"),
            None => value,
        }
    }

    /// `write x = 1`.
    pub(super) fn call(&self, operation: &Operation) -> String {
        use Call::*;
        if let Some(label) = self.source.label(self.lang, operation) {
            return abridged(&label, LABEL_MAX);
        }
        let answered = operation.outcome == Outcome::Ok;
        let key = match operation.call {
            Read(_) | ReadList(_) | ReadCounter(_) | ReadSet(_) => "call.read",
            Write(_) | WriteList(_) => "call.write",
            Cas { swapped: false, .. } if answered => "call.mismatch",
            Cas { .. } => "call.cas",
            Append(_) => "call.append",
            Add(_) => "call.add",
            Enqueue(_) => "call.enqueue",
            Dequeue(_) => "call.dequeue",
            Insert(_) => "call.insert",
            Remove(_) => "call.remove",
            Contains(..) if !answered => "call.contains",
            Contains(_, true) => "call.present",
            Contains(_, false) => "call.absent",
            Acquire => "call.acquire",
            Release => "call.release",
            Send { .. } => "call.send",
            Poll(_) => "call.poll",
            Transaction(_) => return self.steps(operation, STEPS_MAX, ELEMENTS_MAX),
        };
        self.say(key, &[("what", &self.object(operation))]).trim_end().to_owned()
    }

    /// `read x = 1, write y = 2`, with at most `most` steps, and `elements` elements of each list.
    fn steps(&self, operation: &Operation, most: usize, elements: usize) -> String {
        let step = |(key, call): (u32, &Call)| {
            let text = self.call(&Operation { key, call: call.clone(), ..*operation });
            match call {
                Call::ReadList(list) if (ELEMENTS_MAX + 1..=elements).contains(&list.len()) => {
                    text.replace(&self.elements(list), &list.iter().map(|value| self.value(*value)).collect::<Vec<_>>().join(" "))
                }
                _ => text,
            }
        };
        let focus = self.polled_key(operation);
        let shown = operation.steps().filter(|(key, _)| focus.is_none_or(|focus| focus == *key));
        let mut steps: Vec<String> = shown.take(most).map(step).collect();
        steps.extend(operation.steps().nth(steps.len()).map(|_| "…".to_owned()));
        if steps.is_empty() { self.say("call.empty", &[]) } else { steps.join(", ") }
    }

    /// The key of a violated log, if the operation uses it. A poll can have hundreds of other keys.
    fn polled_key(&self, operation: &Operation) -> Option<u32> {
        let violated = self.source.assessment().filter(|_| matches!(self.finding, Finding::Violated(_)))?.statement.key;
        operation.steps().any(|(key, call)| key == violated && call.is_kafka()).then_some(violated)
    }

    /// The short text of an operation: `write x = 1: refused`.
    pub(super) fn label(&self, operation: &Operation) -> String {
        self.with_refusal(self.call(operation), operation)
    }

    /// The text on an operation's bar. The evidence keeps all its steps, unless it is very long.
    pub(super) fn bar_label(&self, index: u32) -> String {
        let operation = self.source.operation(index);
        let whole = self.is_evidence(index).then(|| abridged(&self.full_label(operation), EVIDENCE_MAX + 1));
        whole.filter(|whole| whole.chars().count() <= EVIDENCE_MAX).unwrap_or_else(|| self.label(operation))
    }

    /// The label in a row. A contradiction among transactions can lie in any step, and in the middle of a list.
    fn full_label(&self, operation: &Operation) -> String {
        let call =
            if self.source.has_transactions() { self.steps(operation, IN_ROW_MAX, IN_ROW_MAX) } else { self.call(operation) };
        self.with_refusal(self.source.label(self.lang, operation).unwrap_or(call), operation)
    }

    fn with_refusal(&self, call: String, operation: &Operation) -> String {
        if operation.outcome != Outcome::Fail {
            return call;
        }
        let error = self.source.indefinite_error(operation).unwrap_or_default();
        self.say(&self.about_failure("refused", operation), &[("call", &call), ("error", &abridged(error, CHARACTERS_MAX))])
    }

    /// The key of a text about a failed operation. One with an indefinite error, such as a timeout, was not refused.
    pub(super) fn about_failure(&self, key: &str, failed: &Operation) -> String {
        if self.source.indefinite_error(failed).is_some() { format!("{key}.indefinite") } else { key.to_owned() }
    }

    /// For use in a sentence: `client 1's “write x = 1”`.
    pub(super) fn quoted(&self, operation: &Operation) -> String {
        self.say("quoted", &[("client", &self.client(operation.client)), ("call", &self.call(operation))])
    }

    /// Everything known about an operation, on one line.
    pub(super) fn description(&self, index: u32) -> String {
        let operation = self.source.operation(index);
        let moments = [operation.invoked, operation.returned];
        let span = |one: &str, two: &str, [from, to]: [Option<String>; 2]| {
            let key = if to.is_some() && to != from { two } else { one };
            Some(self.say(key, &[("from", &from?), ("to", &to.unwrap_or_default())]))
        };
        let mark = self.mark(index).map(|mark| match mark {
            Mark::Evidence => "is-evidence",
            Mark::Source => "is-source",
            Mark::Stuck => "is-stuck",
        });
        let parts = [
            Some(format!("{}: {}", self.client(operation.client), self.full_label(operation))),
            (operation.outcome == Outcome::Unknown).then(|| self.say("no-answer", &[])),
            span("time", "times", moments.map(|moment| self.source.time(self.lang, moment))),
            span("line", "lines", moments.map(|moment| Some(self.source.line(moment)?.to_string()))),
            self.rank(index).map(|rank| self.say("rank", &[("n", &rank.to_string())])),
            mark.map(|key| self.say(key, &[])),
        ];
        parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
    }
}
