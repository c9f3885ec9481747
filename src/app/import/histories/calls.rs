//! Translates a file's operations into the judge's calls.

use super::function::Function::*;
use super::moments::Moments;
use super::number::whole_number;
use super::pairing::{Draft, Entry, Names};
use super::terms::{Term, Terms};
use super::{Alternative, Annotations, Finding, Loaded, Notices, Options, shape, syntax, transactions};
use netsplit_judge::DataType::{self, Counter, Lock, Queue, Register, Set};
use netsplit_judge::{Call, History, Labels, Operation, Outcome, Value};
use std::sync::Arc;

/// The kind of value that a register holds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Content {
    Single,
    /// A list, to which clients append elements.
    List,
    /// A string, to which clients append strings.
    String,
}

impl Content {
    fn of(Draft { entries, terms, .. }: &Draft) -> Content {
        let needs_list = |entry: &Entry| match entry.function {
            Append => terms.text(entry.argument).is_none(),
            _ => terms.elements(entry.answer).is_some(),
        };
        match entries.iter().any(|entry| entry.function == Append) {
            false => Content::Single,
            true if entries.iter().any(needs_list) => Content::List,
            true => Content::String,
        }
    }
}

pub(super) fn translate(mut draft: Draft, options: &Options) -> Result<Loaded, Finding> {
    shape::skip_extensions(&mut draft);
    let has_transactions = transactions::split(&mut draft)?;
    let keyed = shape::find_keys(&mut draft, options)?;
    shape::refuse_maps(&draft, options, keyed)?;
    let data_type = options.data_type.unwrap_or_else(|| shape::data_type(&draft));
    let content = Content::of(&draft);
    match (data_type, content, &options.initial) {
        (Register, Content::Single, None) => shape::read_as_nil(&mut draft, Read, ""),
        (Queue, ..) => shape::read_as_nil(&mut draft, Dequeue, "empty"),
        _ => {}
    }
    let Draft { mut entries, terms, clients, moments, notices } = draft;
    let (count, mut keys, mut final_reads) = (entries.len(), Names::default(), Vec::new());
    let mut translator = Translator { data_type, content, terms, moments, notices, operations: Vec::with_capacity(count) };
    let initial = options.initial.as_deref().map(|text| translator.initial(text)).transpose()?.unwrap_or_default();
    let capacity = initial.len() + entries.iter().filter(|entry| matches!(entry.function, Enqueue | Add)).count();
    // The entries give their memory back while the operations grow.
    entries.reverse();
    while let Some(entry) = entries.pop() {
        let answered = entry.function.fetches() && entry.outcome == Outcome::Ok;
        let line = translator.moments.line(if answered { entry.returned } else { entry.invoked });
        final_reads.extend(entry.is_final.then_some(translator.operations.len() as u32));
        let key = if keyed && entry.function != Transaction { keys.number(entry.key, &mut translator.terms) } else { Ok(0) };
        key.and_then(|key| translator.add(entry, key, capacity))
            .and_then(|()| options.limits.admit(translator.operations.len()))
            .map_err(|finding| finding.at(line, 1))?;
        if entries.len().is_multiple_of(1 << 19) {
            entries.shrink_to_fit();
        }
    }
    if translator.operations.len() > count {
        translator.separate_dequeues();
    }
    let Translator { terms, moments, mut notices, operations, .. } = translator;
    let operations = if has_transactions { transactions::join(operations, &mut final_reads) } else { operations };
    let labels =
        Labels { clients: clients.labels, keys: keys.labels, texts: terms.into_labels(), ..moments.finish(&mut notices.guesses) };
    let annotations = Annotations { final_reads, guesses: notices.guesses };
    Ok(Loaded { history: History { operations, initial }, labels, data_type, notices: notices.remarks, annotations })
}

struct Translator {
    data_type: DataType,
    content: Content,
    terms: Terms,
    moments: Moments,
    notices: Notices,
    operations: Vec<Operation>,
}

impl Translator {
    /// Translates one entry. `capacity` is an upper bound on the length of any queue.
    fn add(&mut self, mut entry: Entry, key: u32, capacity: usize) -> Result<(), Finding> {
        let Entry { client, function, invoked, returned, .. } = entry;
        if !function.fetches() && function != Contains {
            self.apply_answer(&mut entry);
        }
        let operation = |call| Operation { client, key, call, outcome: entry.outcome, invoked, returned };
        let call = self.call(entry)?;
        if function == Acquire && entry.key == Term::NIL && entry.argument != Term::NIL {
            self.notices.add("history-lock-value", self.moments.line(invoked));
        }
        if function == Drain && entry.outcome == Outcome::Unknown {
            self.notices.add("history-drain-unknown", self.moments.line(invoked));
            self.operations.extend((1..capacity).map(|_| operation(call.clone())));
        } else if function == Drain {
            let taken = self.elements(entry.answer)?;
            if !taken.is_empty() && returned != invoked + 1 {
                self.notices.guess("history-drain-overlaps", self.moments.line(returned), Alternative::Drains);
            }
            self.operations.extend(taken.iter().map(|value| operation(Call::Dequeue(*value))));
        }
        self.operations.push(operation(call));
        Ok(())
    }

    /// Applies an update's response to its entry: `false` can mean failure, and a value can supply a missing argument.
    fn apply_answer(&mut self, entry: &mut Entry) {
        if entry.answer == Term::NIL || self.terms.equal(entry.answer, entry.argument) {
            return;
        }
        match (entry.function, self.terms.text(entry.answer)) {
            (_, Some("true" | "ok" | "OK" | "")) | (Cas, Some("false")) => {}
            (Acquire | Release | Enqueue, Some("false")) => entry.outcome = Outcome::Fail,
            // The client chose the value after the call was logged.
            (Write | Append | Add | Broadcast | Enqueue | Cas, _) if entry.argument == Term::NIL => entry.argument = entry.answer,
            _ if self.reveals_content(entry) => {
                self.notices.guess("history-answer-unchecked", self.moments.line(entry.returned), Alternative::Unchecked);
            }
            _ => self.notices.add("history-answer-ignored", self.moments.line(entry.returned)),
        }
    }

    /// Whether an update's response says something about the content, as a counter's new value does. A token or a version does not.
    fn reveals_content(&self, entry: &Entry) -> bool {
        match entry.function {
            _ if self.terms.boolean(entry.answer) == Some(false) => true,
            Add | Increment | Decrement if self.data_type == Counter => entry.answer.number().is_some(),
            Append if self.content == Content::String => self.terms.text(entry.answer).is_some(),
            Append | Add | Broadcast | Remove => self.terms.elements(entry.answer).is_some(),
            _ => false,
        }
    }

    fn call(&mut self, Entry { function, argument, answer, outcome, .. }: Entry) -> Result<Call, Finding> {
        let single = self.content == Content::Single;
        Ok(match (self.data_type, function) {
            (Register, Read) if single => Call::Read(self.terms.value(answer)?),
            (Register, Read) => Call::ReadList(self.list(answer)?),
            (Register, Write) if single => Call::Write(self.terms.value(argument)?),
            (Register, Write) => Call::WriteList(self.list(argument)?),
            (Register, Remove) => Call::Write(Value::NIL),
            (Register, Append) if self.content == Content::List => Call::Append([self.element(argument)?].into()),
            (Register, Append) => Call::Append(self.list(argument)?),
            (Register, Cas) if single => {
                let (expected, new) = self.terms.pair(argument).ok_or_else(|| self.terms.unfit(argument, "[1 2]"))?;
                let swapped = self.terms.boolean(answer).unwrap_or(true);
                Call::Cas { expected: self.terms.value(expected)?, new: self.terms.value(new)?, swapped }
            }
            (Register, Cas) => return Err(Finding::error("history-cas-append", &[])),
            // Only an empty transaction is left after the split into steps.
            (Register, Transaction) => Call::Transaction(Arc::default()),
            (Counter, Read) => Call::ReadCounter(self.number(answer, 0)?),
            (Counter, Add | Increment) => Call::Add(self.number(argument, 1)?),
            (Counter, Decrement) => Call::Add(-self.number(argument, 1)?),
            (Queue, Enqueue | Add) => Call::Enqueue(self.element(argument)?),
            (Queue, Dequeue) => Call::Dequeue(self.terms.value(answer)?),
            // A drain ends when it finds the queue empty.
            (Queue, Drain) => Call::Dequeue(Value::NIL),
            (Set, Read) => Call::ReadSet(self.elements(answer)?),
            (Set, Add | Broadcast) => Call::Insert(self.element(argument)?),
            (Set, Remove) => Call::Remove(self.element(argument)?),
            (Set, Contains) => {
                // Either `1` and then `true`, or `[1 nil]` and then `[1 true]`.
                let (element, found) = self.terms.pair(answer).unwrap_or((argument, answer));
                let found = self.terms.boolean(found).or((outcome != Outcome::Ok).then_some(false));
                Call::Contains(self.element(element)?, found.ok_or_else(|| self.terms.unfit(answer, "true"))?)
            }
            (Lock, Acquire) => Call::Acquire,
            (Lock, Release) => Call::Release,
            (data_type, _) => {
                let what = format!("{function:?}").to_ascii_lowercase();
                return Err(Finding::error("history-other-type", &[("what", &what), ("model", data_type.name())]));
            }
        })
    }

    /// Gives each dequeue of a drain its own invocation and response. The dequeues are sequential if nothing else happened during
    /// the drain. Otherwise they all overlap, because narrower intervals could invent a violation.
    fn separate_dequeues(&mut self) {
        let ranked = self.operations.iter_mut().flat_map(|Operation { invoked, returned, .. }| {
            let end = if *returned == *invoked + 1 { *invoked } else { *returned };
            [(u64::from(*invoked), invoked), (u64::from(end), returned)]
        });
        self.moments.renumber(ranked.collect());
    }

    fn initial(&mut self, text: &str) -> Result<Vec<Value>, Finding> {
        self.content_from(text.trim()).ok_or_else(|| Finding::error("history-initial", &[("what", text)]))
    }

    fn content_from(&mut self, text: &str) -> Option<Vec<Value>> {
        let mut nodes = Vec::new();
        let term = match text {
            "" => self.terms.intern(text).ok()?,
            _ => self.terms.add(syntax::parse(text, 0, &mut nodes).ok().filter(|form| form.end() == text.len())?).ok()?,
        };
        Some(match self.data_type {
            _ if term == Term::NIL => Vec::new(),
            Register if self.content == Content::Single => vec![self.terms.value(term).ok()?],
            Register => self.list(term).ok()?.to_vec(),
            Counter => vec![Value(term.number()?)],
            Queue | Set => self.elements(term).ok()?.to_vec(),
            Lock => match self.terms.text(term)? {
                "held" | "locked" | "true" => vec![Value(1)],
                "free" | "unlocked" | "false" => Vec::new(),
                _ => return None,
            },
        })
    }

    fn number(&self, term: Term, for_nil: i64) -> Result<i64, Finding> {
        if self.terms.text(term).and_then(whole_number).is_some() {
            return Err(Finding::error("history-count-as-text", &[("what", &self.terms.show(term))]));
        }
        if term == Term::NIL { Ok(for_nil) } else { term.number().ok_or_else(|| self.terms.unfit(term, "1")) }
    }

    fn element(&mut self, term: Term) -> Result<Value, Finding> {
        if term == Term::NIL { Err(self.terms.unfit(term, "1")) } else { self.terms.value(term) }
    }

    fn elements(&mut self, term: Term) -> Result<Arc<[Value]>, Finding> {
        if term == Term::NIL {
            return Ok(Arc::default());
        }
        let elements = self.terms.elements(term).ok_or_else(|| self.terms.unfit(term, "[1 2 3]"))?.to_vec();
        self.terms.charge(elements.len() * size_of::<Value>())?;
        elements.into_iter().map(|element| self.element(element)).collect()
    }

    /// The elements of a list register's value, or the characters of a string register's.
    fn list(&mut self, term: Term) -> Result<Arc<[Value]>, Finding> {
        if self.content == Content::List || term == Term::NIL {
            return self.elements(term);
        }
        let text = self.terms.text(term).ok_or_else(|| self.terms.unfit(term, "\"abc\""))?;
        let characters: Arc<[Value]> = text.chars().map(Value::character).collect();
        self.terms.charge(size_of_val(&*characters))?;
        Ok(characters)
    }
}
