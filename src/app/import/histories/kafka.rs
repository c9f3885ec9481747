//! Translates the histories of Jepsen's and Maelstrom's Kafka workload.
//!
//! A poll does not record the offsets that it asks for. They follow from its client's earlier polls and assignments.

use super::function::Function::{self, Assign, Bookkeeping, Crash, Dequeue, Send, Subscribe, Transaction};
use super::pairing::{Draft, Entry};
use super::terms::{ENTRY_BYTES, Term, Terms};
use super::{Annotations, Finding, Loaded, Options};
use netsplit_judge::{Batch, Call, DataType, History, Labels, Operation, Outcome, Value};
use rustc_hash::FxHashMap;
use std::sync::Arc;

/// The key of a poll that returned nothing. It has no label.
const NO_KEY: u32 = u32::MAX;
const STEPS_EXAMPLE: &str = "[[:send k 1] [:poll]]";
const POLL_EXAMPLE: &str = "[:poll {k [[0 7] [1 8]]}]";

/// Whether some operation is a list of steps that begins with `[:send key message]` or `[:poll]`.
pub(super) fn is_kafka(Draft { entries, terms, .. }: &Draft) -> bool {
    let first = |entry: &Entry| step(*terms.elements(entry.argument)?.first()?, terms);
    let mut candidates = entries.iter().filter(|entry| matches!(entry.function, Send | Dequeue | Transaction));
    candidates.any(|entry| entry.function == Send || matches!(first(entry), Some((Send, _) | (Dequeue, [] | [_]))))
}

/// A step's function and arguments.
fn step(term: Term, terms: &Terms) -> Option<(Function, &[Term])> {
    let (name, rest) = terms.elements(term)?.split_first()?;
    Some((Function::from_name(terms.text(*name)?)?, rest))
}

pub(super) fn translate(
    Draft { entries, terms, clients, moments, mut notices }: Draft,
    options: &Options,
) -> Result<Loaded, Finding> {
    if let Some(other) = options.data_type.filter(|data_type| *data_type != DataType::Queue) {
        return Err(Finding::error("history-other-type", &[("what", "send"), ("model", other.name())]));
    } else if let Some(initial) = &options.initial {
        return Err(Finding::error("history-initial", &[("what", initial)]));
    }
    let mut translator = Translator { terms, numbers: FxHashMap::default(), keys: Vec::new(), lacks_results: false };
    let (mut consumers, mut operations) = (vec![Consumer::default(); clients.labels.len()], Vec::new());
    let last_polls = last_polls(&entries, clients.labels.len());
    for (entry, is_last_poll) in entries.into_iter().zip(last_polls) {
        let line = moments.line(if entry.outcome == Outcome::Ok { entry.returned } else { entry.invoked });
        let operation = translator.add(entry, is_last_poll, &mut consumers[entry.client as usize]);
        operations.extend(operation.map_err(|finding| finding.at(line, 1))?);
        if translator.lacks_results {
            notices.add("history-poll-without-result", line);
        }
    }
    let (keys, texts) = (translator.keys, translator.terms.into_labels());
    let labels = Labels { clients: clients.labels, keys, texts, ..moments.finish(&mut notices.guesses) };
    let (history, annotations) =
        (History { operations, initial: Vec::new() }, Annotations { final_reads: Vec::new(), guesses: notices.guesses });
    Ok(Loaded { history, labels, data_type: DataType::Queue, notices: notices.remarks, annotations })
}

/// For each entry, whether its client polls no more before its keys change.
fn last_polls(entries: &[Entry], clients: usize) -> Vec<bool> {
    let (mut polls_later, mut is_last) = (vec![false; clients], vec![false; entries.len()]);
    for (at, entry) in entries.iter().enumerate().rev().filter(|(_, entry)| !matches!(entry.function, Send | Bookkeeping)) {
        is_last[at] =
            !std::mem::replace(&mut polls_later[entry.client as usize], matches!(entry.function, Dequeue | Transaction));
    }
    is_last
}

/// A client's place in the logs.
#[derive(Clone, Default)]
struct Consumer {
    /// By key, the offset after the last polled message.
    positions: FxHashMap<u32, i64>,
    /// True if the system chooses the keys, and so may move the positions at any time.
    subscribes: bool,
    /// The keys that it reads from their beginning, as Jepsen does at the end of a test.
    final_keys: Vec<u32>,
}

struct Translator {
    terms: Terms,
    /// By name, because JSON turns a number into a text where it is the key of a map.
    numbers: FxHashMap<String, u32>,
    keys: Vec<String>,
    /// Whether a successful poll so far had no recorded result.
    lacks_results: bool,
}

impl Translator {
    /// The entry's operation, if it sends or polls.
    fn add(&mut self, entry: Entry, is_last_poll: bool, consumer: &mut Consumer) -> Result<Option<Operation>, Finding> {
        match entry.function {
            Send | Dequeue | Transaction => return self.operation(entry, is_last_poll, consumer).map(Some),
            // It stands for the final polls that it prevents, or that the history lacks.
            Assign if entry.is_final && (entry.outcome != Outcome::Ok || is_last_poll) => {
                let Entry { client, outcome, invoked, returned, .. } = entry;
                let outcome = if outcome == Outcome::Ok { Outcome::Unknown } else { outcome };
                *consumer = Consumer::default();
                let call = Call::Poll(Arc::new(Batch { is_final: true, ..Batch::default() }));
                return Ok(Some(Operation { client, key: NO_KEY, call, outcome, invoked, returned }));
            }
            Assign | Subscribe if entry.outcome != Outcome::Fail => self.assign(entry, consumer)?,
            Crash => *consumer = Consumer::default(),
            Assign | Subscribe | Bookkeeping => {}
            other => {
                let what = format!("{other:?}").to_ascii_lowercase();
                return Err(Finding::error("history-other-type", &[("what", &what), ("model", "Kafka log")]));
            }
        }
        Ok(None)
    }

    fn assign(&mut self, entry: Entry, consumer: &mut Consumer) -> Result<(), Finding> {
        let keys: Vec<u32> =
            self.list(entry.argument, "[k1 k2]")?.into_iter().map(|key| self.key(key)).collect::<Result<_, _>>()?;
        let subscribes = entry.function == Subscribe;
        let kept = keys.iter().filter(|_| !subscribes && !entry.is_final);
        let positions = kept.filter_map(|key| Some((*key, *consumer.positions.get(key)?))).collect();
        let final_keys = if entry.is_final && entry.outcome == Outcome::Ok { keys } else { Vec::new() };
        *consumer = Consumer { positions, subscribes, final_keys };
        Ok(())
    }

    fn operation(&mut self, entry: Entry, is_last_poll: bool, consumer: &mut Consumer) -> Result<Operation, Finding> {
        let Entry { client, outcome, invoked, returned, .. } = entry;
        let (calls, answers) = (self.list(entry.argument, STEPS_EXAMPLE)?, self.list(entry.answer, STEPS_EXAMPLE)?);
        if outcome == Outcome::Ok && answers.len() != calls.len() {
            return Err(self.terms.unfit(entry.answer, &self.terms.show(entry.argument)));
        }
        let mut steps = Vec::new();
        for (at, call) in calls.into_iter().enumerate() {
            match (step(call, &self.terms), answers.get(at).copied()) {
                (Some((Send, &[key, message])), answer) => steps.push(self.send(key, message, answer)?),
                (Some((Dequeue, [] | [_])), Some(answer)) => self.poll(answer, is_last_poll, consumer, &mut steps)?,
                // The client may have received messages before its poll failed.
                (Some((Dequeue, [] | [_])), None) => consumer.positions = FxHashMap::default(),
                _ => return Err(self.terms.unfit(entry.argument, STEPS_EXAMPLE)),
            }
        }
        let is_final = is_last_poll && outcome != Outcome::Ok && !consumer.final_keys.is_empty();
        let (key, call) = match &steps[..] {
            [] => (NO_KEY, Call::Poll(Arc::new(Batch { is_final, ..Batch::default() }))),
            [single] => single.clone(),
            _ => (NO_KEY, Call::Transaction(steps.into())),
        };
        Ok(Operation { client, key, call, outcome, invoked, returned })
    }

    fn send(&mut self, key: Term, message: Term, answer: Option<Term>) -> Result<(u32, Call), Finding> {
        let terms = &self.terms;
        let offset_in = |answer: Term| {
            let (Send, &[same_key, value]) = step(answer, terms)? else { return None };
            let (offset, same_message) = if terms.equal(value, message) { (Term::NIL, message) } else { terms.pair(value)? };
            let offset = if offset == Term::NIL { Value::NIL } else { Value(offset.number()?) };
            (terms.equal(key, same_key) && terms.equal(message, same_message)).then_some(offset)
        };
        let unfit = |answer| terms.unfit(answer, &format!("[:send {} [0 {}]]", terms.show(key), terms.show(message)));
        let offset = answer.map_or(Ok(Value::NIL), |answer| offset_in(answer).ok_or_else(|| unfit(answer)))?;
        Ok((self.key(key)?, Call::Send { message: self.terms.value(message)?, offset }))
    }

    /// Adds a step for each key in the answer. Only the last final poll can show the end of a log.
    fn poll(
        &mut self,
        answer: Term,
        is_last: bool,
        consumer: &mut Consumer,
        steps: &mut Vec<(u32, Call)>,
    ) -> Result<(), Finding> {
        let map = match step(answer, &self.terms) {
            Some((Dequeue, [] | [Term::NIL])) => {
                (self.lacks_results, consumer.positions) = (true, FxHashMap::default());
                steps.push((NO_KEY, Call::Poll(Arc::new(Batch::UNRECORDED))));
                return Ok(());
            }
            Some((Dequeue, [map])) => self.terms.keys_and_values(*map),
            _ => None,
        };
        let map = map.ok_or_else(|| self.terms.unfit(answer, POLL_EXAMPLE))?.to_vec();
        let (is_final, mut empty) = (!consumer.final_keys.is_empty(), Vec::new());
        for (key, list) in map.iter().zip(map.iter().skip(1)).step_by(2) {
            let (key, messages) = (self.key(*key)?, self.messages(*list)?);
            let Some(&(last, _)) = messages.last() else {
                empty.push(key);
                continue;
            };
            let from = if consumer.subscribes { None } else { consumer.positions.insert(key, last.saturating_add(1)) };
            steps.push((key, Call::Poll(Arc::new(Batch { from, messages, is_final }))));
        }
        if is_final && is_last {
            // An answer with messages may leave other keys for the next poll.
            let ended = if 2 * empty.len() == map.len() { std::mem::take(&mut consumer.final_keys) } else { empty };
            self.terms.charge(ended.len() * ENTRY_BYTES)?;
            let end = Call::Poll(Arc::new(Batch { is_final, ..Batch::default() }));
            steps.extend(ended.into_iter().map(|key| (key, end.clone())));
        }
        Ok(())
    }

    fn messages(&mut self, list: Term) -> Result<Vec<(i64, Value)>, Finding> {
        let pairs = self.list(list, "[[0 7] [1 8]]")?;
        self.terms.charge(ENTRY_BYTES + pairs.len() * size_of::<(i64, Value)>())?;
        let read = |pair: Term| {
            let parts = self.terms.pair(pair).and_then(|(offset, message)| Some((offset.number()?, message)));
            let (offset, message) = parts.ok_or_else(|| self.terms.unfit(pair, "[0 7]"))?;
            Ok((offset, self.terms.value(message)?))
        };
        pairs.into_iter().map(read).collect()
    }

    /// The elements of a list, which may be nil.
    fn list(&self, term: Term, example: &str) -> Result<Vec<Term>, Finding> {
        let elements = if term == Term::NIL { Some(&[][..]) } else { self.terms.elements(term) };
        elements.map(<[Term]>::to_vec).ok_or_else(|| self.terms.unfit(term, example))
    }

    fn key(&mut self, term: Term) -> Result<u32, Finding> {
        let name = self.terms.name(term);
        if let Some(number) = self.numbers.get(&name) {
            return Ok(*number);
        }
        self.terms.charge(2 * name.len() + ENTRY_BYTES)?;
        let number = self.keys.len() as u32;
        self.numbers.insert(name.clone(), number);
        self.keys.push(name);
        Ok(number)
    }
}
