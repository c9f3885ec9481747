//! Rows and sentences that compare two imported executions, for the page, screen readers and the command line.

use super::findings;
use super::foreign_text::{isolated, shortened};
use netsplit_import::traces::Trace;
use netsplit_import::traces::compare::{
    Comparison, Difference, FieldDifference, Mark, Side, differing_field, heard, may_differ_unread,
};
use netsplit_words::Lang;
use serde::Serialize;

/// The names of two executions, and the output language.
#[derive(Clone, Copy, Debug)]
pub struct Sentences<'a> {
    /// The names of executions A and B.
    pub names: [&'a str; 2],
    /// The language of all rendered text.
    pub lang: Lang,
}

/// A summary of the comparison of two executions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "TraceDiff"))]
pub struct TraceDiffRow {
    /// The names of both executions.
    pub names: [String; 2],
    /// A sentence about the first difference, or that there is none.
    pub text: String,
    /// Number of differences.
    pub differences: usize,
    /// The number of events that are in both executions.
    pub same: u64,
    /// For each side, the number of events that only it has.
    pub only: [u64; 2],
    /// The number of events that are in both but have other fields or causes.
    pub otherwise: u64,
    /// For each side, the hosts that have events only there.
    pub hosts: [Vec<String>; 2],
    /// True if a host differs so much that some matching events may have been missed.
    pub rough: bool,
}

/// A stretch of a host in which two executions differ.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct DifferenceRow {
    /// Its number, from 0.
    pub n: usize,
    /// A one-sentence description.
    pub text: String,
    /// The host at which the executions differ.
    pub host: String,
    /// True if the event is in both executions but has other fields or causes.
    pub otherwise: bool,
    /// The trace indexes of the difference's events on each side.
    pub events: [Vec<u32>; 2],
}

/// Maximum number of events of a difference that are listed for each side.
const LISTED_MAX: usize = 200;

impl TraceDiffRow {
    /// Summarizes the comparison of two traces.
    pub fn new(comparison: &Comparison, traces: [&Trace; 2], sentences: Sentences<'_>) -> TraceDiffRow {
        let (same, otherwise) = comparison.shared();
        let alone = |side: Side| {
            let hosts = comparison.hosts().iter().filter(|hosts| hosts[side.other() as usize].is_none());
            let name = |host: u32| traces[side as usize].hosts[host as usize].name.clone();
            hosts.filter_map(|hosts| hosts[side as usize].map(name)).collect()
        };
        TraceDiffRow {
            names: sentences.names.map(str::to_owned),
            text: sentences.first(comparison, traces),
            differences: comparison.differences().len(),
            same,
            only: Side::BOTH.map(|side| comparison.only(side)),
            otherwise,
            hosts: Side::BOTH.map(alone),
            rough: comparison.rough(),
        }
    }
}

impl DifferenceRow {
    /// The difference with a number.
    pub fn new(comparison: &Comparison, traces: [&Trace; 2], sentences: Sentences<'_>, n: usize) -> Option<DifferenceRow> {
        let difference = comparison.differences().get(n)?;
        let events = |side: Side| difference.events_of(traces, side).iter().copied().take(LISTED_MAX).collect();
        Some(DifferenceRow {
            n,
            text: sentences.numbered(comparison, traces, n)?,
            host: host(traces, difference).to_owned(),
            otherwise: difference.otherwise,
            events: Side::BOTH.map(events),
        })
    }
}

impl Sentences<'_> {
    /// A sentence about the first difference, or that there is none.
    pub fn first(&self, comparison: &Comparison, traces: [&Trace; 2]) -> String {
        let none = if may_differ_unread(traces) { "diff.undecided" } else { "diff.none" };
        self.numbered(comparison, traces, 0).unwrap_or_else(|| self.say(none, &[]))
    }

    /// A difference, with its number from 0 among all.
    pub fn numbered(&self, comparison: &Comparison, traces: [&Trace; 2], number: usize) -> Option<String> {
        let all = comparison.differences();
        let what = self.difference(traces, all.get(number)?);
        let key = if number == 0 { "diff.first" } else { "diff.number" };
        Some(findings::counted(self.lang, key, all.len() as u64, &[("number", &(number + 1).to_string()), ("what", &what)]))
    }

    /// Describes a difference, starting in lower case.
    pub fn difference(&self, traces: [&Trace; 2], difference: &Difference) -> String {
        let host = shortened(host(traces, difference));
        let number = |side: Side| (difference.events[side as usize].start + 1).to_string();
        let own = |side: Side| difference.events_of(traces, side);
        let text = |side: Side| self.several(traces[side as usize], own(side));
        let say = |key: &str, side: Side| {
            let args = [("side", side.letter()), ("host", &host), ("event", &number(side)), ("text", &text(side))];
            self.say(key, &args)
        };
        match (own(Side::A), own(Side::B)) {
            (&[a], &[b]) if difference.otherwise => {
                let (key, [of_a, of_b]) = match field_between(traces, [a, b]) {
                    Some(field) => ("diff.field", field.values.map(|value| self.field(field.name, value.as_deref()))),
                    None => ("diff.otherwise", [self.heard(traces[0], a), self.heard(traces[1], b)]),
                };
                let args = [("host", &host), ("event", &number(Side::A)), ("text", &text(Side::A)), ("a", &of_a), ("b", &of_b)];
                self.say(key, &args.map(|(name, value)| (name, value.as_str())))
            }
            (&[], &[]) => String::new(),
            (own, other) if own.is_empty() || other.is_empty() => {
                let side = if other.is_empty() { Side::A } else { Side::B };
                say(if difference.hosts[side.other() as usize].is_none() { "diff.host" } else { "diff.only" }, side)
            }
            _ => {
                let [a, b] = Side::BOTH.map(text);
                let args = [("host", &host), ("event", &number(Side::A)), ("here", &number(Side::B)), ("a", &a), ("b", &b)];
                self.say("diff.both", &args.map(|(name, value)| (name, value.as_str())))
            }
        }
    }

    /// Describes an event and whether the other execution has it.
    pub fn event(&self, comparison: &Comparison, traces: [&Trace; 2], side: Side, place: u32) -> String {
        let trace = traces[side as usize];
        let Some(event) = trace.events.get(place as usize) else { return String::new() };
        let partner = comparison.partner(side, place).unwrap_or(u32::MAX);
        let places = if side == Side::A { [place, partner] } else { [partner, place] };
        let key = match comparison.mark(side, place) {
            Mark::Same => "diff.event",
            Mark::Only => "diff.event-only",
            Mark::Otherwise if field_between(traces, places).is_some() => "diff.event-field",
            Mark::Otherwise => "diff.event-otherwise",
        };
        let (side, other) = (side.letter(), side.other().letter());
        self.say(key, &[("side", side), ("other", other), ("host", trace.host(event)), ("text", trace.message(event))])
    }

    /// The label of a host's lane.
    pub fn lane(&self, side: Side, host: &str, alone: bool) -> String {
        self.say(if alone { "diff.lane-only" } else { "diff.lane" }, &[("side", side.letter()), ("host", host)])
    }

    fn say(&self, key: &str, args: &[(&str, &str)]) -> String {
        findings::of_trace(self.lang, key, args)
    }

    /// Describes several events by the first of them.
    fn several(&self, trace: &Trace, events: &[u32]) -> String {
        let text = events.first().and_then(|event| trace.events.get(*event as usize));
        let text = shortened(text.map_or("", |event| trace.message(event)));
        match events.len() {
            0 | 1 => self.say("diff.text", &[("text", &text)]),
            count => findings::counted(self.lang, "diff.several", count as u64 - 1, &[("text", &text)]),
        }
    }

    /// A field with its value, or that an event lacks it.
    fn field(&self, name: &str, value: Option<&str>) -> String {
        let shown = |text| isolated(&shortened(text)).into_owned();
        match value {
            Some(value) => format!("{} = {}", shown(name), shown(value)),
            None => self.say("diff.no-field", &[("name", &shown(name))]),
        }
    }

    /// An event's direct predecessors at other hosts.
    fn heard(&self, trace: &Trace, event: u32) -> String {
        let Some(event) = trace.events.get(event as usize) else { return String::new() };
        let of: Vec<String> =
            heard(trace, event).take(3).map(|(host, n)| format!("{} {n}", isolated(&shortened(host)))).collect();
        let more = trace.parents(event).len() - of.len();
        match of.is_empty() {
            true => self.say("diff.nobody", &[]),
            false => of.join(", ") + &(if more > 0 { format!(" +{more}") } else { String::new() }),
        }
    }
}

/// The first field in which the events at these places of A and B differ.
fn field_between(traces: [&Trace; 2], [a, b]: [u32; 2]) -> Option<FieldDifference<'_>> {
    differing_field(traces, [traces[0].events.get(a as usize)?, traces[1].events.get(b as usize)?])
}

/// The host of a difference.
fn host<'a>(traces: [&'a Trace; 2], difference: &Difference) -> &'a str {
    let name = |side: Side| Some(traces[side as usize].hosts.get(difference.hosts[side as usize]? as usize)?.name.as_str());
    Side::BOTH.into_iter().find_map(name).unwrap_or_default()
}
