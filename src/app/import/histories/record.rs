//! The fields of one record, from a map or a log line.

use super::function::Function;
use super::moments::{Stamp, time_in_prefix};
use super::syntax::{self, Form, Kind, Node, Stop};
use super::{Finding, lookup};
use netsplit_judge::Outcome;

/// An error with its byte offset in the scanned text.
pub(super) type Mistake = (usize, Finding);

/// An error at a form, with the form's source text as its argument.
pub(super) fn wrong(code: &'static str, form: Form<'_>) -> Mistake {
    (form.start(), Finding::error(code, &[("what", form.source())]))
}

/// The error for a truncated, malformed or too deeply nested record that starts on `line`.
pub(super) fn malformed(stop: Stop, text: &str, line: u32) -> Mistake {
    let line = line.to_string();
    match stop {
        Stop::Incomplete => (text.trim_end().len(), Finding::error("history-cut", &[("line", &line)])),
        Stop::Unexpected(at) => (at, Finding::error("history-syntax", &[("line", &line)])),
        Stop::TooDeep(at) => (at, Finding::error("history-deep", &[("n", &syntax::DEPTH_MAX.to_string())])),
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Field {
    Process,
    Type,
    Status,
    Function,
    Key,
    Value,
    Output,
    Time,
    Start,
    End,
    /// The record's number in the history.
    Index,
    Error,
    /// An error in a field that does not change the outcome.
    ErrorText,
    /// Maelstrom's number for an error.
    ErrorCode,
    /// Whether a read found its key.
    Found,
    /// True if the outcome is unknown.
    Unknown,
    /// The operation's result. Used only if the record has an end time and no value.
    Response,
    /// The expected value of a `cas`; `To` is the new value.
    From,
    To,
    /// True for a read or an assignment of keys that the test made after it let the system settle.
    Final,
    /// The fifth column of a log line.
    Extra,
    /// The list of records in a map that wraps the history.
    History,
}

/// The field and rank of the keys `input` and `output`, whose values may be maps of further fields.
const INPUT: (Field, u8) = (Field::Value, 1);
const OUTPUT: (Field, u8) = (Field::Output, 0);

impl Field {
    /// The field that a key names, and the key's rank. If a record has several keys for one field, the lowest rank wins.
    pub(super) fn from_name(name: &str) -> Option<(Field, u8)> {
        lookup(name, |name| {
            Some(match name {
                b"process" => (Field::Process, 0),
                b"client" | b"clientid" | b"processid" => (Field::Process, 1),
                b"thread" => (Field::Process, 2),
                b"type" => (Field::Type, 0),
                b"outcome" => (Field::Status, 0),
                b"status" => (Field::Status, 1),
                b"ok" | b"success" => (Field::Status, 2),
                b"f" => (Field::Function, 0),
                b"op" | b"operation" | b"function" => (Field::Function, 1),
                b"key" => (Field::Key, 0),
                b"k" => (Field::Key, 1),
                b"value" => (Field::Value, 0),
                b"input" => INPUT,
                b"val" | b"v" => (Field::Value, 2),
                b"output" => OUTPUT,
                b"result" => (Field::Output, 1),
                b"out" | b"outputvalue" | b"returnvalue" | b"readvalue" => (Field::Output, 2),
                b"response" => (Field::Response, 0),
                b"time" => (Field::Time, 0),
                b"timestamp" => (Field::Time, 1),
                b"call" | b"calltime" | b"invoke" | b"invoketime" => (Field::Start, 0),
                b"start" | b"starttime" => (Field::Start, 1),
                b"return" | b"returntime" | b"complete" | b"completetime" => (Field::End, 0),
                b"end" | b"endtime" => (Field::End, 1),
                b"error" => (Field::Error, 0),
                b"err" => (Field::Error, 1),
                b"found" => (Field::Found, 0),
                b"exists" => (Field::Found, 1),
                b"unknown" => (Field::Unknown, 0),
                b"timedout" => (Field::Unknown, 1),
                b"final" | b"final?" => (Field::Final, 0),
                b"seektobeginning" => (Field::Final, 1),
                b"from" => (Field::From, 0),
                b"to" => (Field::To, 0),
                b"history" | b"operations" | b"ops" => (Field::History, 0),
                b"index" => (Field::Index, 0),
                b"errortext" => (Field::ErrorText, 0),
                b"exception" => (Field::ErrorText, 1),
                b"errorcode" => (Field::ErrorCode, 0),
                _ => return None,
            })
        })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Invoke,
    Complete(Outcome),
}

impl Phase {
    pub(super) fn from_name(name: &str) -> Option<Phase> {
        lookup(name, |name| match name {
            b"invoke" | b"call" => Some(Phase::Invoke),
            b"ok" | b"return" | b"success" | b"true" => Some(Phase::Complete(Outcome::Ok)),
            b"fail" | b"failed" | b"false" => Some(Phase::Complete(Outcome::Fail)),
            b"info" | b"unknown" | b"timeout" => Some(Phase::Complete(Outcome::Unknown)),
            _ => None,
        })
    }
}

const FIELDS: usize = Field::History as usize + 1;

#[derive(Debug)]
pub(super) struct Record<'a> {
    pub(super) start: usize,
    fields: [Option<Form<'a>>; FIELDS],
    /// The text of a log line before its columns.
    prefix: &'a str,
    /// The text of a log line after its operation, if that can be any text.
    remark: &'a str,
}

impl<'a> Record<'a> {
    pub(super) fn from_map(map: Form<'a>) -> Result<Record<'a>, Mistake> {
        if map.kind() != Kind::Map {
            return Err(wrong("history-not-record", map));
        }
        let (mut fields, mut ranks, mut children) = ([None; FIELDS], [u8::MAX; FIELDS], map.children());
        while let (Some(key), Some(value)) = (children.next(), children.next()) {
            let Some((field, rank)) = Field::from_name(key.name()) else { continue };
            if rank == ranks[field as usize] {
                return Err(wrong("history-field-twice", key));
            } else if rank < ranks[field as usize] {
                (fields[field as usize], ranks[field as usize]) = (Some(value), rank);
            }
        }
        let mut record = Record { start: map.start(), fields, prefix: "", remark: "" };
        let named = |(field, rank): (Field, u8)| ranks[field as usize] == rank;
        if named(INPUT) {
            record.unpack_input();
        }
        if record.get(Field::Function).is_none() {
            record.fields[Field::Function as usize] = record.fields[Field::Type as usize]
                .take_if(|form| Function::from_name(form.name()).is_some_and(|function| !function.is_kafka()));
        }
        if named(OUTPUT) {
            record.unpack_output();
        }
        if record.get(Field::End).is_some() && record.given(Field::Value).is_none_or(|value| value.source() == "\"\"") {
            record.fill(Field::Output, record.get(Field::Response).filter(|form| form.kind() != Kind::Map));
        }
        Ok(record)
    }

    /// Removes a field and returns it as a nested record, if its value is a map whose keys all name `members`.
    fn take_struct(&mut self, field: Field, members: &[Field]) -> Option<Record<'a>> {
        let is_member = |key: Form<'_>| Field::from_name(key.name()).is_some_and(|(field, _)| members.contains(&field));
        let map = self.get(field).filter(|map| map.kind() == Kind::Map && map.children().step_by(2).all(is_member))?;
        // An empty map is a value, except as the answer to an update.
        if map.children().next().is_none() && (field == Field::Value) != self.named_function().is_some_and(Function::fetches) {
            return None;
        }
        let inner = Record::from_map(map).ok()?;
        self.fields[field as usize] = None;
        Some(inner)
    }

    fn fill(&mut self, field: Field, form: Option<Form<'a>>) {
        self.fields[field as usize] = self.given(field).or(form).or(self.get(field));
    }

    fn named_function(&self) -> Option<Function> {
        Function::from_name(self.get(Field::Function)?.name())
    }

    fn unpack_input(&mut self) {
        let members = [Field::Function, Field::Key, Field::Value, Field::From, Field::To];
        let Some(input) = self.take_struct(Field::Value, &members) else { return };
        for field in members {
            self.fill(field, input.get(field));
        }
    }

    fn unpack_output(&mut self) {
        let members = [Field::Key, Field::Value, Field::Status, Field::Error, Field::Found, Field::Unknown];
        let Some(output) = self.take_struct(Field::Output, &members) else { return };
        for field in [Field::Error, Field::Found, Field::Unknown] {
            self.fill(field, output.get(field));
        }
        let (function, status, value) = (self.named_function(), output.get(Field::Status), output.get(Field::Value));
        if function == Some(Function::Cas) && !self.has_error() && status.is_some_and(|form| form.name() == "false") {
            return self.fill(Field::Output, status);
        }
        self.fill(Field::Status, status);
        let field = if function.is_some_and(Function::fetches) { Field::Value } else { Field::Output };
        self.fields[field as usize] = value.or(self.get(field));
    }

    pub(super) fn has_error(&self) -> bool {
        self.given(Field::Error).is_some_and(|error| !matches!(error.name(), "" | "false" | "ok" | "OK" | "<nil>"))
            && !self.lacks_key()
    }

    /// Whether a read's error says that its key does not exist.
    fn lacks_key(&self) -> bool {
        let missing = |name: &[u8]| {
            matches!(name, b"errnokey" | b"nokey" | b"notfound" | b"keynotfound" | b"keydoesnotexist").then_some(())
        };
        self.given(Field::Error).is_some_and(|error| lookup(error.name(), missing).is_some())
            && self.named_function() == Some(Function::Read)
    }

    /// Whether the record reports a missing key. The response is then nil, even if the record has a zero value.
    pub(super) fn found_nothing(&self) -> bool {
        self.lacks_key() || self.get(Field::Found).is_some_and(|found| found.name() == "false")
    }

    /// Whether a field or the operation's name marks the record as final.
    pub(super) fn is_final(&self) -> bool {
        let by_name =
            |form: Form<'_>| form.name().len() > 8 && lookup(form.name(), |name| (name == b"finalread").then_some(())).is_some();
        self.get(Field::Final).is_some_and(|mark| mark.name() == "true") || self.get(Field::Function).is_some_and(by_name)
    }

    fn timed_out(&self) -> bool {
        let error = self.given(Field::Error).map(|error| error.source().to_ascii_lowercase().replace([' ', '-', '_'], ""));
        error.is_some_and(|error| ["timeout", "timedout", "deadline"].iter().any(|word| error.contains(word)))
    }

    /// The record's error as written, if it leaves open whether the operation took effect.
    pub(super) fn indefinite_error(&self) -> Option<&'a str> {
        // In a log, the error follows the value or replaces it.
        let after_value = syntax::parse(self.remark, 0, &mut Vec::new()).map_or("", |value| &self.remark[value.end()..]);
        let source = |field| self.given(field).map_or("", Form::source);
        let texts = [source(Field::Error), source(Field::ErrorText), after_value, self.remark];
        // Maelstrom's codes for a timeout and a crash.
        let code = Some(source(Field::ErrorCode)).filter(|code| matches!(*code, "0" | "13"));
        let value = Some(source(Field::Value)).filter(|value| value.starts_with(':') && is_indefinite(value));
        texts.into_iter().map(str::trim).find(|text| is_indefinite(text)).or(code).or(value)
    }

    /// The text of the record's value.
    pub(super) fn value_text(&self) -> &'a str {
        self.get(Field::Value).map_or(self.remark.trim(), Form::source)
    }

    /// The time in the first of some fields that has one, or else in the prefix of a log line.
    pub(super) fn stamp(&self, fields: &[Field]) -> Stamp<'a> {
        let time = fields.iter().find_map(|field| self.given(*field)).map(Form::name);
        Stamp { time: time.or_else(|| time_in_prefix(self.prefix)), index: self.get(Field::Index).map(Form::name) }
    }

    pub(super) fn is_nemesis(&self) -> bool {
        self.get(Field::Process).is_some_and(|process| process.name().trim_start_matches(':').eq_ignore_ascii_case("nemesis"))
    }

    /// Reads the last two columns of a five-column log line as key and value. Returns false if there is no fifth column.
    pub(super) fn shift_key(&mut self) -> bool {
        let Some(value) = self.fields[Field::Extra as usize].take() else { return false };
        self.fields[Field::Key as usize] = self.fields[Field::Value as usize].replace(value);
        true
    }

    /// Reads the columns `process :type :f value` from byte offset `start`. `text` must end at the end of that line.
    pub(super) fn from_columns(
        text: &'a str,
        prefix: &'a str,
        start: usize,
        nodes: &'a mut [Vec<Node>; 5],
    ) -> Result<Record<'a>, Stop> {
        let (mut record, mut at) = (Record { start, fields: [None; FIELDS], prefix, remark: "" }, start);
        let [nodes @ .., extra] = nodes;
        for (field, nodes) in [Field::Process, Field::Type, Field::Function, Field::Value].into_iter().zip(nodes) {
            // After a failure, the last column can be any text.
            let failed = || record.get(Field::Type).is_some_and(|form| matches!(form.name(), "fail" | "info"));
            if field == Field::Value && (failed() || record.is_nemesis() || text[at..].trim_ascii().is_empty()) {
                return Ok(Record { remark: &text[at..], ..record });
            }
            let form = syntax::parse(text, at, nodes)?;
            (record.fields[field as usize], at) = (Some(form), form.end());
        }
        record.fields[Field::Extra as usize] = syntax::parse(text, at, extra).ok();
        Ok(record)
    }

    pub(super) fn get(&self, field: Field) -> Option<Form<'a>> {
        self.fields[field as usize]
    }

    /// A field's value, unless it is absent or nil.
    pub(super) fn given(&self, field: Field) -> Option<Form<'a>> {
        self.get(field).filter(|form| !form.is_nil())
    }

    pub(super) fn require(&self, field: Field, name: &str) -> Result<Form<'a>, Mistake> {
        self.given(field).ok_or_else(|| (self.start, Finding::error("history-missing", &[("what", name)])))
    }

    /// Whether the record has no process, function or value, and so is not an operation.
    pub(super) fn is_metadata(&self) -> bool {
        [Field::Process, Field::Function, Field::Value].iter().all(|field| self.get(*field).is_none())
            && self.get(Field::Type).and_then(|form| Phase::from_name(form.name())).is_none()
    }

    /// The record's phase, from its type or else its status. A status also overrides the type `ok` or `return`.
    pub(super) fn phase(&self) -> Result<Option<Phase>, Mistake> {
        if self.get(Field::Unknown).is_some_and(|unknown| unknown.name() == "true") && self.given(Field::Type).is_none() {
            return Ok(Some(Phase::Complete(Outcome::Unknown)));
        }
        let status = self.given(Field::Status).or_else(|| self.output_as_status());
        let Some(form) = self.given(Field::Type).or(status) else { return Ok(None) };
        let of_status = |form: Form<'_>| match Phase::from_name(form.name()) {
            None if form.name().eq_ignore_ascii_case("error") => Some(Phase::Complete(Outcome::Unknown)),
            Some(Phase::Complete(Outcome::Fail)) if self.timed_out() => Some(Phase::Complete(Outcome::Unknown)),
            phase => phase,
        };
        let phase = if self.given(Field::Type).is_some() { Phase::from_name(form.name()) } else { of_status(form) };
        let phase = phase.ok_or_else(|| wrong("history-type", form))?;
        Ok(status.filter(|_| phase == Phase::Complete(Outcome::Ok)).and_then(of_status).or(Some(phase)))
    }

    /// The output field, if it holds a status such as `ok` or `timeout` and the record also has a value.
    fn output_as_status(&self) -> Option<Form<'a>> {
        let is_status = |name: &str| !matches!(name, "true" | "false") && Phase::from_name(name).is_some();
        self.get(Field::Output).filter(|form| self.get(Field::Value).is_some() && is_status(form.name()))
    }

    /// The operation's return value. `whole` is true if the record also holds the invocation.
    pub(super) fn answer(&self, whole: bool) -> Option<Form<'a>> {
        let (value, output) = (self.get(Field::Value), self.get(Field::Output).filter(|_| self.output_as_status().is_none()));
        // A Jepsen test may keep its client's raw result beside the value.
        let adds_to_value =
            |form: &Form<'_>| form.name() == "false" || (value.is_some_and(Form::is_nil) && form.kind() != Kind::Map);
        output.filter(|form| whole || adds_to_value(form)).or(value).or(output)
    }

    /// The record's function. Elle's histories leave it out, because every value is the list of a transaction's steps.
    pub(super) fn function(&self) -> Result<Function, Mistake> {
        let is_step = |step: Form<'_>| step.children().next().is_some_and(|name| Function::from_name(name.name()).is_some());
        let has_steps = |value: Form<'_>| value.kind() == Kind::List && value.children().next().is_none_or(is_step);
        if self.given(Field::Function).is_none() && self.get(Field::Value).is_some_and(has_steps) {
            return Ok(Function::Transaction);
        }
        let form = self.require(Field::Function, "f")?;
        Function::from_name(form.name()).ok_or_else(|| wrong("history-function", form))
    }
}

/// Whether an error says that the client does not know the outcome.
fn is_indefinite(error: &str) -> bool {
    const PHRASES: &str = "timeout timedout deadline indeterminate indefinite ambiguous uncertain crash interrupted noresponse \
        noreply brokenpipe connectionreset connectionclosed connectionlost connreset connclosed socketclosed unexpectedeof \
        outcomeunknown resultunknown statusunknown unknownoutcome unknownresult unknowncommit unknowntransaction";
    let plain: String = error.chars().filter(char::is_ascii_alphabetic).map(|letter| letter.to_ascii_lowercase()).collect();
    matches!(plain.as_str(), "unknown" | "eof") || PHRASES.split(' ').any(|phrase| plain.contains(phrase))
}

/// The byte offset of `:nemesis :type :f` in a log line.
pub(super) fn find_nemesis(line: &str) -> Option<usize> {
    let start = line.find(":nemesis")?;
    let mut columns = line[start..].split_ascii_whitespace().skip(1);
    (Phase::from_name(columns.next()?).is_some() && columns.next()?.starts_with(':')).then_some(start)
}

/// The byte offset of `process :type :f` in a log line, after any prefix. Also finds truncated or misspelled columns, so that
/// they cause an error instead of being skipped.
pub(super) fn find_columns(line: &str) -> Option<usize> {
    let bytes = line.as_bytes();
    let colon = bytes.windows(2).position(|pair| pair[1] == b':' && pair[0].is_ascii_whitespace())? + 1;
    let before = line[..colon].trim_ascii_end();
    let process = before.rsplit([' ', '\t']).next()?;
    let mut after = line[colon..].split_ascii_whitespace();
    let has_type = Phase::from_name(after.next()?).is_some() && after.next().is_none_or(|word| word.starts_with(':'));
    let is_name = process.starts_with(char::is_alphanumeric) && process.ends_with(char::is_alphanumeric);
    let start = before.len() - process.len();
    let is_column =
        || process.parse::<u64>().is_ok() && (bytes[colon - 1] == b'\t' || start == 0 || before[..start].ends_with("- "));
    ((has_type && is_name) || is_column()).then_some(start)
}
