//! Turns one JSON object into an event.

use crate::finding::Finding;
use crate::text::Text;
use crate::time::{self, Days, Unit};
use crate::traces::clock;
use crate::traces::trace::{Draft, Entry, Executions, Span, Texts, ValueKind};
use netsplit_base::json_reader::{Json, Unexpected};
use std::borrow::Cow;
use std::collections::BTreeSet;

/// An example of a valid line, short enough that a finding does not truncate it.
const EXAMPLE: &str = r#"{"host":"a","clock":{"a":1},"event":"x"}"#;

// Each key of the format, then the keys that stand in for it, in order of preference.
const HOST: &[&str] = &["host", "node", "node_id", "process", "server", "service", "rank", "hostname", "pid"];
const EVENT: &[&str] = &["event", "message", "msg", "text"];
const CLOCK: &[&str] = &["clock", "vector_clock", "vclock", "vc"];
/// The keys that can hold a time. A unit suffix may follow, as in `time_ms`.
const TIME: [&str; 5] = ["at", "timestamp", "time", "ts", "t"];

/// The assumptions already reported for a file, each as a key and its interpretation.
pub(super) type Assumed = BTreeSet<(String, &'static str)>;

struct Member<'a> {
    key: Cow<'a, str>,
    /// The value's first byte; `at` is its offset in the text.
    first: u8,
    at: u32,
    /// A string without its quotes, or any other value as written.
    value: Cow<'a, str>,
    span: Span,
    kind: ValueKind,
}

pub(super) struct Record<'a> {
    start: u32,
    /// The object's length in bytes, or its syntax error.
    length: Result<usize, Unexpected>,
    members: Vec<Member<'a>>,
    /// The byte offset of the first unpaired surrogate.
    replaced_at: Option<u32>,
    guesses: Vec<Guess>,
}

/// An assumption about the meaning of a key, which a notice reports once per file.
struct Guess {
    /// The code of the notice.
    code: &'static str,
    key: String,
    /// The key of the format or the unit that was assumed.
    read_as: &'static str,
    /// The byte offset of the value.
    at: u32,
}

/// The members that have a meaning in the format. All others become fields of the event.
struct Known<'a> {
    host: Option<Member<'a>>,
    event: Option<Member<'a>>,
    /// A `clock` that is a single number. It is shown as a field.
    lamport: Option<Member<'a>>,
    vector: Option<Member<'a>>,
    after: Option<Member<'a>>,
    execution: Option<Member<'a>>,
    time: Option<Member<'a>>,
}

impl<'a> Known<'a> {
    /// The member that orders the event: its vector clock, or else its direct predecessors.
    fn clock(&self) -> Option<&Member<'a>> {
        self.vector.as_ref().or(self.after.as_ref())
    }
}

/// Why a record gives no event.
struct Invalid<'a> {
    /// The code of the error.
    code: &'static str,
    /// Its byte offset.
    at: u32,
    /// The key or the expected syntax that its text names.
    what: &'a str,
}

impl Invalid<'_> {
    /// A syntax error in the JSON that begins at the byte offset `start`.
    fn syntax(start: u32, error: Unexpected) -> Self {
        Invalid { code: "json", at: start + error.at as u32, what: error.expected }
    }
}

/// A key's bytes in lower case without separators, so that `nodeId` equals `node_id`.
fn letters(key: &str) -> impl Iterator<Item = u8> {
    key.bytes().filter(|byte| !b"_-@ ".contains(byte)).map(|byte| byte.to_ascii_lowercase())
}

pub(in crate::traces) fn names_host(key: &str) -> bool {
    HOST.iter().any(|name| letters(key).eq(letters(name)))
}

impl Member<'_> {
    fn is_name(&self) -> bool {
        matches!(self.first, b'"' | b'-' | b'0'..=b'9')
    }

    fn is_blank(&self) -> bool {
        self.value.trim().is_empty()
    }

    fn is_clock(&self) -> bool {
        self.value.starts_with(['{', '[', '('])
    }

    /// The value as a name, if it is a string or a number. The numbers `1.0` and `1` are the same name.
    fn name(&self) -> Option<&str> {
        if !self.is_name() {
            return None;
        }
        let is_number = self.first != b'"';
        if is_number && let Some(whole) = self.value.strip_suffix(".0") {
            return Some(whole);
        }
        Some(&self.value)
    }

    fn is_null(&self) -> bool {
        self.first == b'n'
    }

    fn guess(&self, code: &'static str, read_as: &'static str) -> Guess {
        Guess { code, key: self.key.to_string(), read_as, at: self.at }
    }

    fn is_time_with(&self, suffix: &str) -> bool {
        TIME.iter().any(|name| self.is_called(name, suffix))
    }

    /// Whether the key is `name` plus `suffix`, ignoring case and separators. A key that ends in `_` never matches: the exporter
    /// appends `_` to fields with reserved names.
    fn is_called(&self, name: &str, suffix: &str) -> bool {
        letters(&self.key).eq(letters(name).chain(suffix.bytes())) && !self.key.ends_with('_')
    }
}

impl<'a> Record<'a> {
    /// Reads the object at the start of a range, or its members up to a syntax error.
    pub(super) fn read(text: &'a Text, (start, limit): Span, texts: &mut Texts) -> Record<'a> {
        let mut json = Json::new(text.slice((start, limit)));
        let mut members = Vec::with_capacity(8);
        let read = json.object(|json, key, _| {
            let first = json.peek().unwrap_or_default();
            let at = start + json.position() as u32;
            let value = if first == b'"' { json.string()? } else { json.any_or_nan()?.into() };
            let span = match &value {
                Cow::Borrowed(part) => text.span(part),
                Cow::Owned(unescaped) => texts.make(unescaped),
            };
            let kind = if first == b'"' { ValueKind::String } else { ValueKind::Literal };
            members.push(Member { key, first, at, value, span, kind });
            Ok(())
        });
        let replaced_at = json.replaced().map(|at| start + at as u32);
        Record { start, length: read.map(|()| json.position()), members, replaced_at, guesses: Vec::new() }
    }

    /// The byte offset after the object; `None` if it has a syntax error.
    pub(super) fn end(&self) -> Option<u32> {
        self.length.ok().map(|length| self.start + length as u32)
    }

    /// Removes and returns the member named exactly `keys[0]`; `None` if its value is `null`. Without such a member, takes one
    /// that has any of the `keys` in any spelling and whose value `fits`, and records that guess for a notice.
    fn take(&mut self, keys: &[&'static str], fits: fn(&Member<'a>) -> bool) -> Option<Member<'a>> {
        let proper_key = keys[0];
        if let Some(member) = self.members.extract_if(.., |member| member.key == proper_key).last() {
            return if member.is_null() { None } else { Some(member) };
        }
        for alias in keys {
            if let Some(at) = self.members.iter().position(|member| member.is_called(alias, "") && fits(member)) {
                let member = self.members.remove(at);
                self.guesses.push(member.guess("json-key", proper_key));
                return Some(member);
            }
        }
        None
    }

    /// Removes and returns a `clock` that is a single number, so that it is not taken for a malformed vector clock.
    fn take_lamport(&mut self) -> Option<Member<'a>> {
        let clock = self.members.extract_if(.., |member| member.key == "clock" && member.value.parse::<u64>().is_ok()).last()?;
        self.guesses.push(clock.guess("json-lamport", ""));
        Some(clock)
    }

    /// Removes and returns the members that have a meaning in the trace format. The remaining ones become fields of the event.
    fn take_known(&mut self) -> Known<'a> {
        // An empty name is no host, so another key may stand in.
        self.members.retain(|member| member.key != "host" || !member.is_blank());
        Known {
            host: self.take(HOST, |member| member.is_name() && !member.is_blank()),
            event: self.take(EVENT, Member::is_name),
            lamport: self.take_lamport(),
            vector: self.take(CLOCK, Member::is_clock),
            after: self.take(&["after"], Member::is_clock),
            execution: self.take(&["execution"], Member::is_name),
            time: self.take(&["at_us"], Member::is_name),
        }
    }

    /// The event's time in microseconds, from the number or timestamp in `at_us`. If that member is absent, another one that
    /// looks like a time stands in. `None` if there is no readable time.
    fn time_us(&mut self, known: &Known<'_>, days: &mut Days) -> Option<u64> {
        let Some(written) = &known.time else {
            // A number without a unit counts as seconds, except beside a vector clock, where it may well be a logical time.
            let fallback = if known.vector.is_some() { None } else { Some(Unit::S) };
            return self.other_time(days, fallback);
        };
        if let Some(us) = Unit::US.read(written.value.trim()) {
            return Some(us);
        }
        let timestamp_us = time::whole(&written.value)?;
        // A timestamp without a day or a year may have rolled over since the previous event, which `days` corrects.
        Some(days.place(timestamp_us))
    }

    /// The time in microseconds from the first readable member with a key such as `ts` or `time_ms`. Records the guess for a
    /// notice; the member remains a field, which is not compared. `fallback` is the unit if neither the key nor the magnitude implies one. `days`
    /// corrects a timestamp that rolls over at midnight or New Year.
    fn other_time(&mut self, days: &mut Days, fallback: Option<Unit>) -> Option<u64> {
        for member in &mut self.members {
            // The first letter rules out most keys before they are compared with every name and suffix.
            if !matches!(letters(&member.key).next(), Some(b'a' | b't')) {
                continue;
            }
            let Some((_, named_unit)) = Unit::SUFFIXES.iter().find(|(suffix, _)| member.is_time_with(suffix)) else { continue };
            let unit = named_unit.or_else(|| Unit::of_unix(&member.value)).or(fallback);
            if let Some(unit) = unit
                && let Some(us) = unit.read(&member.value)
            {
                self.guesses.push(member.guess("time-unit", unit.name));
                member.kind = ValueKind::Ignored;
                return Some(us);
            }
            if let Some(date_us) = time::whole(&member.value) {
                self.guesses.push(member.guess("json-key", "at_us"));
                member.kind = ValueKind::Ignored;
                return Some(days.place(date_us));
            }
        }
        None
    }

    /// Adds the record to its execution as an event, and returns whether it did. An invalid record adds an error instead. The
    /// file's header and an initial state, whose clock is all zeros, are not events.
    pub(super) fn add(mut self, text: &Text, into: &mut Executions, assumed: &mut Assumed) -> bool {
        let is_well_formed = self.length.is_ok();
        let is_header = is_well_formed && self.members.iter().any(|member| member.key == "netsplit-trace");
        if is_header {
            return false;
        }
        let known = self.take_known();
        let at_us = self.time_us(&known, &mut into.days);
        let execution = known.execution.as_ref().and_then(Member::name);
        let draft = into.draft(execution.unwrap_or(""));
        if is_well_formed
            && let Some(vector) = &known.vector
            && clock::skip_initial(draft, text, vector.span)
        {
            return false;
        }
        let host = match self.begin_event(&known, draft) {
            Ok(host) => host,
            Err(Invalid { code, at, what }) => {
                draft.leave_out(text, at, Finding::error(code, &[("expected", what), ("key", what), ("example", EXAMPLE)]));
                return false;
            }
        };
        let unreadable_time = if at_us.is_none() { known.time.as_ref() } else { None };
        self.add_notices(unreadable_time, text, draft, assumed);
        for field in unreadable_time.into_iter().chain(&known.lamport).chain(&self.members) {
            draft.detail_of_kind(text, &field.key, field.span, field.at, field.kind);
        }
        let clock_at = known.clock().map_or(self.start, |clock| clock.at);
        let message = known.event.as_ref().map_or((0, 0), |event| event.span);
        let entry = Entry { host, line: text.line_of(self.start), clock_at, message, at_us };
        if known.vector.is_some() {
            draft.event(entry, text);
        } else {
            // Without a vector clock, the event is ordered by its position and its direct predecessors.
            draft.event_after(entry);
        }
        true
    }

    /// Gives the draft the event's host and clock. Returns the host, or the first error of the record. Notes the position of an
    /// unpaired surrogate in the clock, for a notice.
    fn begin_event<'k>(&mut self, known: &'k Known<'_>, draft: &mut Draft) -> Result<&'k str, Invalid<'k>> {
        let host = known.host.as_ref().and_then(Member::name);
        // This comes before the checks, because an event that is left out still counts among its host's events.
        if let Some(host) = host {
            draft.begin(host);
        }
        if let Err(error) = self.length {
            return Err(Invalid::syntax(self.start, error));
        }
        for member in [&known.host, &known.event, &known.execution].into_iter().flatten() {
            if !member.is_name() {
                return Err(Invalid { code: "json-text", at: member.at, what: &member.key });
            }
        }
        let Some(host) = host else { return Err(Invalid { code: "json-missing", at: self.start, what: "host" }) };
        if let Some(clock) = known.clock() {
            let surrogate = clock::entries(draft, &clock.value, host).map_err(|error| Invalid::syntax(clock.at, error))?;
            if let Some(offset) = surrogate {
                self.replaced_at.get_or_insert(clock.at + offset as u32);
            }
        }
        Ok(host)
    }

    /// Reports the guesses that are new in this file, a time that could not be read, and an unpaired surrogate.
    fn add_notices(&self, unreadable_time: Option<&Member<'_>>, text: &Text, draft: &mut Draft, assumed: &mut Assumed) {
        for guess in &self.guesses {
            let is_new = assumed.insert((guess.key.clone(), guess.read_as));
            if is_new {
                draft.find_at(text, guess.at, Finding::notice(guess.code, &[("key", &guess.key), ("as", guess.read_as)]));
            }
        }
        if let Some(time) = unreadable_time {
            draft.find_at(text, time.at, Finding::notice("json-time", &[]));
        }
        if let Some(at) = self.replaced_at {
            draft.find_at(text, at, Finding::notice("json-surrogate", &[]));
        }
    }
}
