//! Pairs each invocation with its response.

use super::faults::NemesisRecord;
use super::function::Function;
use super::guess::{Alternative, Guess};
use super::moments::Moments;
use super::number::whole_number;
use super::record::{Field, Mistake, Phase, Record, wrong};
use super::syntax::Form;
use super::terms::{ENTRY_BYTES, Term, Terms};
use super::{Finding, Limits, Notices, Options};
use crate::finding::shown;
use netsplit_base::sorted;
use netsplit_judge::{Operation, Outcome, Value};
use rustc_hash::FxHashMap;

/// An operation as written in the file. An absent key, argument or response is nil.
#[derive(Clone, Copy, Debug)]
pub(super) struct Entry {
    pub(super) client: u32,
    pub(super) function: Function,
    pub(super) key: Term,
    pub(super) argument: Term,
    pub(super) answer: Term,
    pub(super) outcome: Outcome,
    pub(super) invoked: u32,
    pub(super) returned: u32,
    /// True for a read or an assignment that is marked as final.
    pub(super) is_final: bool,
}

/// Numbers clients or keys in the order of their appearance.
#[derive(Debug, Default)]
pub(super) struct Names {
    numbers: FxHashMap<Value, u32>,
    pub(super) labels: Vec<String>,
    /// True if some name is no number.
    has_text: bool,
}

/// A name in lower case, without spaces.
fn plain(name: &str) -> String {
    name.split_whitespace().collect::<String>().to_ascii_lowercase()
}

impl Names {
    pub(super) fn number(&mut self, term: Term, terms: &mut Terms) -> Result<u32, Finding> {
        let next = self.labels.len() as u32;
        let number = *self.numbers.entry(terms.value(term)?).or_insert(next);
        if number == next {
            let name = terms.name(term);
            terms.charge(name.len() + ENTRY_BYTES)?;
            self.labels.push(name);
            self.has_text |= term.number().is_none();
        }
        Ok(number)
    }

    /// For each name, the number of the first one that differs from it at most in case, spaces or quotes. Empty if all are numbers.
    fn first_alike(&self) -> Vec<u32> {
        let mut seen = FxHashMap::default();
        let names = self.labels.iter().zip(0..).take_while(|_| self.has_text);
        names.map(|(name, number)| *seen.entry(plain(name)).or_insert(number)).collect()
    }
}

/// A file's operations, not yet interpreted.
#[derive(Debug, Default)]
pub(super) struct Draft {
    pub(super) entries: Vec<Entry>,
    pub(super) terms: Terms,
    pub(super) clients: Names,
    pub(super) moments: Moments,
    pub(super) notices: Notices,
}

#[derive(Debug)]
pub(super) struct Pairing {
    draft: Draft,
    /// For each client, the index of its pending operation in `draft.entries`.
    open: Vec<Option<u32>>,
    /// True if each record is a whole operation with a start and an end time. The first operation decides this.
    whole: bool,
    by_time: bool,
    limits: Limits,
}

impl Pairing {
    pub(super) fn new(options: &Options) -> Pairing {
        let draft = Draft { terms: Terms::new(options.limits.values_mb), ..Draft::default() };
        Pairing { draft, open: Vec::new(), whole: false, by_time: options.by_time, limits: options.limits }
    }

    pub(super) fn skip(&mut self, line: u32) {
        self.notice("history-skipped", line);
    }

    pub(super) fn notice(&mut self, code: &'static str, line: u32) {
        self.draft.notices.add(code, line);
    }

    pub(super) fn unchecked(&mut self, code: &'static str, line: u32) {
        self.draft.notices.guess(code, line, Alternative::Unchecked);
    }

    pub(super) fn add(&mut self, record: &mut Record<'_>, line: u32) -> Result<(), Mistake> {
        if record.is_metadata() {
            self.skip(line);
            return Ok(());
        }
        let process = record.require(Field::Process, "process")?;
        if record.is_nemesis() {
            return self.add_nemesis(record, line);
        }
        let phase = record.phase()?;
        if self.draft.entries.is_empty() && phase != Some(Phase::Invoke) && record.get(Field::Start).is_some() {
            (self.whole, self.by_time) = (true, true);
        }
        let name = self.term(Some(process), Term::NIL)?;
        let client = self.draft.clients.number(name, &mut self.draft.terms).map_err(|finding| (record.start, finding))?;
        if self.whole {
            return self.add_whole(record, client, phase, line);
        }
        self.open.resize(self.draft.clients.labels.len(), None);
        match (phase, self.open[client as usize].take()) {
            (None, _) => record.require(Field::Type, "type").map(drop),
            (Some(Phase::Invoke), None) => {
                if record.shift_key() {
                    self.notice("history-key-column", line);
                }
                let moment = self.moment(record, &[Field::Time, Field::Start], "time", line)?;
                self.open[client as usize] = Some(self.invoke(record, client, moment)?);
                Ok(())
            }
            (Some(Phase::Invoke), Some(index)) => Err(self.conflict("history-still-open", record, index)),
            (Some(Phase::Complete(outcome)), Some(index)) => {
                let Entry { key, function, argument, .. } = self.draft.entries[index as usize];
                if key != Term::NIL || (function.fetches() && argument != Term::NIL && self.draft.terms.pair(argument).is_none())
                {
                    record.shift_key();
                } else if record.get(Field::Extra).is_some() {
                    self.notice("history-extra-column", line);
                }
                let moment = self.moment(record, &[Field::Time, Field::End], "time", line)?;
                self.complete(record, index, outcome, moment)
            }
            // A remark of the test, such as a nemesis with another name.
            (Some(Phase::Complete(Outcome::Unknown)), None) if record.function().ok().is_none_or(Function::may_be_remark) => {
                self.skip(line);
                Ok(())
            }
            (Some(Phase::Complete(_)), None) => Err(self.without_call(process, client)),
        }
    }

    fn add_nemesis(&mut self, record: &Record<'_>, line: u32) -> Result<(), Mistake> {
        let Some(function) = record.given(Field::Function) else { return Ok(()) };
        let has_failed = matches!(record.phase(), Ok(Some(Phase::Complete(Outcome::Fail))));
        let place = self.draft.moments.place(line, record.stamp(&[Field::Time, Field::Start]).time);
        let added = NemesisRecord::new(function.name().trim_start_matches(':'), record.value_text(), has_failed, place);
        self.draft.terms.charge(added.bytes()).map_err(|finding| (record.start, finding))?;
        self.draft.moments.nemesis.push(added);
        Ok(())
    }

    fn add_whole(&mut self, record: &mut Record<'_>, client: u32, phase: Option<Phase>, line: u32) -> Result<(), Mistake> {
        let moment = self.moment(record, &[Field::Start], "call", line)?;
        let index = self.invoke(record, client, moment)?;
        let has_end = record.given(Field::End).is_some_and(|end| whole_number(end.name()) != Some(-1));
        let outcome = match phase {
            Some(Phase::Complete(outcome)) => outcome,
            None if has_end && !record.has_error() => Outcome::Ok,
            _ => Outcome::Unknown,
        };
        if outcome == Outcome::Unknown && !has_end {
            return Ok(());
        }
        let moment = self.moment(record, &[Field::End], "return", line)?;
        self.complete(record, index, outcome, moment)
    }

    fn invoke(&mut self, record: &mut Record<'_>, client: u32, invoked: u32) -> Result<u32, Mistake> {
        let index = self.draft.entries.len();
        self.limits.admit(index + 1).map_err(|finding| (record.start, finding))?;
        let function = record.function()?;
        if (function.stores() || matches!(function, Function::Transaction | Function::Send)) && record.get(Field::Value).is_none()
        {
            record.require(Field::Value, "value")?;
        }
        let (key, mut argument) =
            (self.term(record.get(Field::Key), Term::NIL)?, self.term(record.get(Field::Value), Term::NIL)?);
        if let (Function::Cas, Some(from), Some(to), None) =
            (function, record.get(Field::From), record.get(Field::To), self.draft.terms.pair(argument))
        {
            let (from, to) = (self.term(Some(from), Term::NIL)?, self.term(Some(to), Term::NIL)?);
            argument = self.draft.terms.add_pair(from, to).map_err(|finding| (record.start, finding))?;
        }
        let is_final = matches!(function, Function::Read | Function::Assign) && record.is_final();
        let (answer, outcome, returned) = (Term::NIL, Outcome::Unknown, Operation::OPEN);
        self.draft.entries.push(Entry { client, function, key, argument, answer, outcome, invoked, returned, is_final });
        Ok(index as u32)
    }

    fn complete(&mut self, record: &mut Record<'_>, index: u32, outcome: Outcome, returned: u32) -> Result<(), Mistake> {
        let mut entry = Entry { outcome, returned, ..self.draft.entries[index as usize] };
        entry.is_final |= entry.function == Function::Read && record.is_final();
        let other_function = record.given(Field::Function).is_some() && record.function()? != entry.function;
        let key = self.term(record.get(Field::Key), entry.key)?;
        if entry.key == Term::NIL {
            entry.key = key;
        }
        if other_function || (key != Term::NIL && key != entry.key) {
            return Err(self.conflict("history-mismatch", record, index));
        }
        if self.by_time && self.draft.moments.time_ns(returned) < self.draft.moments.time_ns(entry.invoked) {
            return Err(self.conflict("history-early-answer", record, index));
        }
        if outcome == Outcome::Fail
            && !matches!(entry.function, Function::Read | Function::Contains)
            && let Some(error) = record.indefinite_error()
        {
            let error = shown(error);
            self.draft.terms.charge(error.len() + ENTRY_BYTES).map_err(|finding| (record.start, finding))?;
            self.draft.moments.errors.push((returned, error));
        }
        if outcome == Outcome::Ok && !(entry.function.fetches() && record.found_nothing()) {
            let answer = record.answer(self.whole);
            if entry.function.fetches() && answer.is_none() {
                record.require(Field::Value, "value")?;
            }
            entry.answer = self.term(answer, entry.argument)?;
        }
        self.draft.entries[index as usize] = entry;
        Ok(())
    }

    fn moment(&mut self, record: &Record<'_>, fields: &[Field], name: &str, line: u32) -> Result<u32, Mistake> {
        let moment = self.draft.moments.push(line, record.stamp(fields));
        if self.by_time && !self.draft.moments.are_timed() {
            return Err(wrong("history-time", record.require(fields[0], name)?));
        }
        Ok(moment)
    }

    fn term(&mut self, form: Option<Form<'_>>, earlier: Term) -> Result<Term, Mistake> {
        form.map_or(Ok(Term::NIL), |form| self.draft.terms.add_or_reuse(form, earlier).map_err(|finding| (form.start(), finding)))
    }

    /// The error for an answer without a call, which may have been made under a similar name.
    fn without_call(&self, process: Form<'_>, client: u32) -> Mistake {
        let names = &self.draft.clients.labels;
        let own = plain(&names[client as usize]);
        let waiting = names.iter().zip(&self.open).find_map(|(name, open)| open.filter(|_| plain(name) == own));
        let Some(index) = waiting else { return wrong("history-no-call", process) };
        let line = self.draft.moments.line(self.draft.entries[index as usize].invoked).to_string();
        (process.start(), Finding::error("history-no-call-alike", &[("what", process.source()), ("line", &line)]))
    }

    /// An error at a record that conflicts with the invocation of entry `index`.
    fn conflict(&self, code: &'static str, record: &Record<'_>, index: u32) -> Mistake {
        let line = self.draft.moments.line(self.draft.entries[index as usize].invoked);
        (record.start, Finding::error(code, &[("line", &line.to_string())]))
    }

    pub(super) fn finish(mut self) -> Result<Draft, Finding> {
        let Draft { entries, moments, notices, clients, .. } = &mut self.draft;
        let first_alike = clients.first_alike();
        if let Some(other) = first_alike.iter().zip(0..).position(|(first, number)| *first != number) {
            let line = entries.iter().find(|entry| entry.client as usize == other).map_or(0, |entry| moments.line(entry.invoked));
            let names = [("one", clients.labels[first_alike[other] as usize].as_str()), ("other", &clients.labels[other])];
            let finding = Finding::notice("history-clients-alike", &names).at(line, 0);
            notices.guesses.push(Guess { finding, alternative: Alternative::Clients(first_alike) });
        }
        let first = entries.first().ok_or_else(|| Finding::error("history-empty", &[]).at(1, 1))?;
        if self.whole && entries.iter().all(|entry| entry.returned == Operation::OPEN) {
            return Err(Finding::error("history-missing", &[("what", "return")]).at(moments.line(first.invoked), 1));
        }
        if entries.iter().all(|entry| entry.outcome != Outcome::Ok) {
            notices.add("history-no-success", 0);
        } else if let Some(open) = entries.iter().find(|entry| entry.returned == Operation::OPEN) {
            notices.add("history-unanswered", moments.line(open.invoked));
        }
        if self.by_time {
            order_by_time(entries, moments);
        } else {
            moments.compare_with_stamps(&mut entries.iter().map(|entry| (entry.invoked, entry.returned)));
        }
        Ok(self.draft)
    }
}

/// Orders the moments by timestamp. Operations whose ends and starts share a timestamp overlap, unless one client issued both.
/// Only one client per timestamp keeps its order: a second would also order different clients, which could invent a violation.
/// The order in which all clients keep theirs remains as an alternative.
fn order_by_time(entries: &mut [Entry], moments: &mut Moments) {
    let time = |moment: u32| moments.time_ns(moment);
    sorted::sort_by_key(entries, |entry| (time(entry.invoked), time(entry.returned), entry.invoked));
    // At equal times: calls (0), then one client's answers and calls in turn (1), then answers (2).
    let mut ties = vec![[0u8, 2]; entries.len()];
    let mut strict_ties = ties.clone();
    let (mut latest, mut kept, mut first_lost) = (FxHashMap::default(), None, None);
    for (index, entry) in entries.iter().enumerate() {
        let now = time(entry.invoked);
        let Some(before) = latest.insert(entry.client, index).filter(|before| time(entries[*before].returned) == now) else {
            continue;
        };
        (strict_ties[before][1], strict_ties[index][0]) = (1, 1);
        if kept.is_some_and(|(at, client)| at == now && client != entry.client) {
            first_lost.get_or_insert(moments.line(entry.invoked));
        } else {
            (ties[before][1], ties[index][0], kept) = (1, 1, Some((now, entry.client)));
        }
    }
    if let Some(line) = first_lost {
        let mut strict = ranked(entries, &strict_ties, moments);
        sorted::sort_by_key(&mut strict, |(rank, _)| *rank);
        let order: Vec<u32> = strict.iter().map(|(_, moment)| **moment).filter(|moment| *moment != Operation::OPEN).collect();
        moments.allow_ties(line, &order);
    }
    let ranked = ranked(entries, &ties, moments);
    moments.renumber(ranked);
    sorted::sort_by_key(entries, |entry| entry.invoked);
}

/// Each call and answer with its time and its class among equal times.
fn ranked<'a>(entries: &'a mut [Entry], ties: &[[u8; 2]], moments: &Moments) -> Vec<((u64, u8), &'a mut u32)> {
    let mut ranked = Vec::with_capacity(2 * entries.len());
    for (Entry { invoked, returned, .. }, [call, answer]) in entries.iter_mut().zip(ties) {
        ranked.push(((moments.time_ns(*invoked), *call), invoked));
        ranked.push(((moments.time_ns(*returned), *answer), returned));
    }
    ranked
}
