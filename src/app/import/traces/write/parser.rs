//! Generates the parser for an exported log and writes events to match it: times before the host, fields after the message.

use super::names::{all_fields, of_groups};
use super::{TIMESTAMP, is_time, one_cell, one_line};
use crate::traces::shiviz::{PARSER_GO, PARSER_TIMES};
use crate::traces::trace::{Event, Trace};
use netsplit_base::json_reader::quote;
use std::io::{self, Write};

/// The parser pattern of an exported log, and the layout of its fields.
pub(super) struct Parser {
    /// The pattern, as written in line 1.
    pub(super) pattern: String,
    /// True if some events have times, which precede the host.
    times: bool,
    /// The number of fields after the message that have their own group.
    groups: usize,
    /// True if the remaining fields share one last group, [`MORE`].
    more: bool,
    /// For each trace, the group of each of its fields, or [`REDUNDANT`].
    places: Vec<Vec<usize>>,
}

/// Marks a `timestamp` field that only repeats the event's time and gets no group.
const REDUNDANT: usize = usize::MAX;
/// The maximum length of a parser in characters. It is below the reader's limit.
const LENGTH_MAX: usize = 4_000;
/// The name of the last group, which holds the fields that do not fit into the pattern as one JSON object.
const MORE: &str = "more";

impl Parser {
    pub(super) fn of(traces: &[&Trace]) -> Parser {
        let events = || traces.iter().flat_map(|trace| &trace.events);
        let times = events().any(|event| event.at_us.is_some());
        let mut pattern = match times {
            false => PARSER_GO.to_owned(),
            true if events().all(|event| event.at_us.is_some()) => PARSER_TIMES.to_owned(),
            // A missing time is written as an empty string.
            true => PARSER_TIMES.replacen(r"\d+", r"\d*", 1),
        };
        let (fields, places) = all_fields(traces);
        let left_out = fields.iter().position(|field| *field == TIMESTAMP && timestamps_are_redundant(traces));
        let place = |place: usize| match left_out {
            Some(out) if place == out => REDUNDANT,
            Some(out) if place > out => place - 1,
            _ => place,
        };
        let places = places.into_iter().map(|places| places.into_iter().map(place).collect()).collect();
        let fields: Vec<&str> = fields.into_iter().filter(|field| !(left_out.is_some() && *field == TIMESTAMP)).collect();
        if !fields.is_empty() {
            pattern = pattern.replace("(?<event>.*)", r"(?<event>[^\t\n]*)");
        }
        let room = LENGTH_MAX - pattern.chars().count();
        let fit = fitting(&of_groups(&fields), room);
        let more = fit < fields.len();
        let groups = if more { fit.saturating_sub(1) } else { fit };
        let names = if more { of_groups(&[&fields[..groups], &[MORE]].concat()) } else { of_groups(&fields) };
        names.iter().for_each(|name| pattern.push_str(&group(name)));
        Parser { pattern, times, groups, more, places }
    }

    /// Writes the time that precedes the host, if the pattern has a timestamp group.
    pub(super) fn write_time(&self, trace: &Trace, event: &Event, out: &mut dyn Write) -> io::Result<()> {
        match event.at_us {
            Some(at_us) => {
                let nanoseconds = u128::from(at_us) * 1000;
                match trace.details(event).find(|(name, value)| *name == TIMESTAMP && is_time(value, event)) {
                    Some((_, written)) => write!(out, "{written} "),
                    None => write!(out, "{nanoseconds} "),
                }
            }
            None if self.times => write!(out, " "),
            None => Ok(()),
        }
    }

    /// A writer for the message lines of the trace with this index.
    pub(super) fn columns(&self, trace: usize) -> Columns<'_> {
        Columns { parser: self, places: &self.places[trace], cells: vec![String::new(); self.groups], line: String::new() }
    }
}

/// The pattern for one field: everything up to the next tab.
fn group(name: &str) -> String {
    format!(r"\t(?<{name}>[^\t\n]*)")
}

/// The number of groups that fit into `room` characters, even if each name needs a numeric suffix.
fn fitting(names: &[String], room: usize) -> usize {
    const NUMBER_MAX: usize = 8;
    let mut length = 0;
    names
        .iter()
        .take_while(|name| {
            length += group(name).chars().count() + NUMBER_MAX;
            length <= room
        })
        .count()
}

/// Whether every `timestamp` field only repeats its event's time.
fn timestamps_are_redundant(traces: &[&Trace]) -> bool {
    traces.iter().all(|trace| {
        let Some(field) = trace.fields.iter().position(|field| field == TIMESTAMP) else { return true };
        let value = |event: &Event| trace.numbered_details(event).find(|(number, _)| *number == field).map(|(_, value)| value);
        trace.events.iter().all(|event| value(event).is_none_or(|value| is_time(value, event)))
    })
}

/// Formats message lines: the message, then its fields.
pub(super) struct Columns<'a> {
    parser: &'a Parser,
    places: &'a [usize],
    cells: Vec<String>,
    line: String,
}

impl Columns<'_> {
    /// An event's second line, which follows its host and clock.
    pub(super) fn line(&mut self, trace: &Trace, event: &Event) -> &str {
        self.line.clear();
        let message = trace.message(event);
        if self.cells.is_empty() && !self.parser.more {
            self.line.push_str(&one_line(message));
            return &self.line;
        }
        self.cells.iter_mut().for_each(String::clear);
        let mut more = String::new();
        for (field, value) in trace.numbered_details(event) {
            if trace.fields[field] == TIMESTAMP && is_time(value, event) {
                continue;
            }
            match self.cells.get_mut(self.places[field]) {
                Some(cell) => cell.push_str(&one_cell(value)),
                None if self.places[field] != REDUNDANT => {
                    more.push(if more.is_empty() { '{' } else { ',' });
                    quote(&one_cell(&trace.fields[field]), &mut more);
                    more.push(':');
                    quote(&one_cell(value), &mut more);
                }
                None => {}
            }
        }
        // Where fields follow, a tab begins the next one.
        self.line.push_str(&one_cell(message));
        for cell in &self.cells {
            self.line.push('\t');
            self.line.push_str(cell);
        }
        if self.parser.more {
            let end = if more.is_empty() { "" } else { "}" };
            self.line.push_str(&format!("\t{more}{end}"));
        }
        &self.line
    }
}
