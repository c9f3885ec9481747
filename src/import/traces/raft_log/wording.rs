//! Applies the user's own patterns, and the known phrases, to a trace that has already been read.

use super::libraries::slog;
use super::phrases::{Facts, Phrase, lower_start};
use super::prefix::SERVER;
use super::tokens::{in_english, tokens};
use super::{MAYBE_LEADER, MAYBE_VOTE, ROLE, TERM, VOTE, field, has_facts, unclear};
use crate::import::regex::{Outcome, Program, Search};
use crate::import::traces::{Event, Finding, Trace};
use std::collections::BTreeMap;

/// The server that a line is about, if that is not the server that logs it.
pub(super) const SUBJECT: &str = "raft_subject";

/// What the lines that match a pattern state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Meaning {
    /// A server becomes leader. The pattern may have the groups `term` and `server`.
    Leader,
    /// A server grants its vote. The pattern may have the groups `candidate` (or `for`), `term` and `server`.
    Vote,
}

/// A regular expression for the lines in which a Raft log reports a new leader or a granted vote.
#[derive(Debug)]
pub struct Wording {
    meaning: Meaning,
    program: Program,
}

type Fields = Vec<(&'static str, String)>;

impl Wording {
    /// Compiles a pattern. The column of an error refers to the pattern.
    pub fn new(meaning: Meaning, pattern: &str) -> Result<Wording, Finding> {
        let program = Program::anywhere(pattern)
            .map_err(|error| Finding::error(error.problem.code(), &[("what", &error.what)]).at(0, error.column))?;
        let groups = if meaning == Meaning::Leader { "term, server" } else { "candidate, for, term, server" };
        if let Some(name) = program.names().iter().find(|name| !groups.split(", ").any(|group| group == *name)) {
            let column = pattern.split(&format!("(?<{name}>")).next().map_or(0, |before| before.chars().count()) as u32 + 1;
            return Err(Finding::error("raft-group", &[("group", name), ("groups", groups)]).at(0, column));
        }
        let wording = Wording { meaning, program };
        if wording.groups("").is_some() {
            return Err(Finding::error("raft-matches-all", &[]).at(0, 1));
        }
        Ok(wording)
    }

    /// Whether the pattern matches any line of a trace.
    pub fn occurs_in(&self, trace: &Trace) -> bool {
        trace.events.iter().any(|event| self.find(trace, event).is_some())
    }

    /// The groups of a match in an event's text, or else in its whole line.
    fn find<'a>(&self, trace: &'a Trace, event: &Event) -> Option<BTreeMap<&str, &'a str>> {
        self.groups(trace.message(event)).or_else(|| self.groups(trace.line(event)))
    }

    fn groups<'a>(&self, text: &'a str) -> Option<BTreeMap<&str, &'a str>> {
        let Outcome::Found(found) = Search::new(&self.program, 0, text.len()).next(&self.program, text, u64::MAX) else {
            return None;
        };
        let names = self.program.names().iter().enumerate();
        Some(names.filter_map(|(n, name)| found.group(n).map(|(start, end)| (name.as_str(), text[start..end].trim()))).collect())
    }

    /// Whether the host is a word of the pattern. Then the line names no server, and its first word was taken for one.
    fn needs_host(&self, trace: &Trace, event: &Event) -> bool {
        let host = trace.host(event);
        let renamed = || trace.line(event).replacen(host, "x", 1);
        host.chars().all(char::is_alphabetic) && self.groups(trace.message(event)).is_none() && self.groups(&renamed()).is_none()
    }

    /// The fields that the pattern gives an event. An empty value hides what the known phrases made of the line.
    fn fields(&self, trace: &Trace, event: &Event) -> Option<Fields> {
        let groups = self.find(trace, event)?;
        if !groups.contains_key("server") && self.needs_host(trace, event) {
            let maybe = if self.meaning == Meaning::Leader { MAYBE_LEADER } else { MAYBE_VOTE };
            return Some(vec![(maybe, unclear::UNNAMED.to_owned())]);
        }
        let group = |name: &str| groups.get(name).map(|value| (*value).to_owned());
        let mut fields = vec![(MAYBE_LEADER, String::new()), (MAYBE_VOTE, String::new())];
        fields
            .extend(group("term").map(|term| (TERM, term.trim_start_matches(|letter: char| letter.is_alphabetic()).to_owned())));
        fields.extend(group("server").map(|server| (SUBJECT, server)));
        let voter = groups.get("server").copied().unwrap_or(trace.host(event));
        let candidate = || group("candidate").or_else(|| group("for")).or_else(|| other_server(trace, event, voter));
        fields.push(match self.meaning {
            Meaning::Leader => (ROLE, "leader".to_owned()),
            Meaning::Vote => (VOTE, candidate().unwrap_or_else(|| unclear::UNNAMED.to_owned())),
        });
        Some(fields)
    }
}

/// The one server other than the voter that an event's text names.
fn other_server(trace: &Trace, event: &Event, voter: &str) -> Option<String> {
    let text = trace.message(event);
    let lower = lower_start(text);
    let english = in_english(&lower);
    let phrase = Phrase(tokens(&english));
    let Some(voter) = number(voter) else {
        let words = text.split([' ', ',', ';', '=', '"', '(', ')', '[', ']']).map(|word| word.trim_end_matches(['.', '!']));
        let hosts = words.filter(|word| *word != voter && trace.hosts.iter().any(|host| host.name == *word));
        return super::phrases::only(hosts).map(str::to_owned);
    };
    unclear::candidate(&phrase, voter).or_else(|| unclear::bare_number(&phrase)).map(|peer| peer.to_string())
}

/// The number in a name such as `S2`, `node-2` or `2`.
fn number(name: &str) -> Option<u64> {
    let digits = name.trim_start_matches(|letter: char| letter.is_ascii_alphabetic());
    let word = name[..name.len() - digits.len()].to_ascii_lowercase();
    let named = matches!(&*word, "" | "n") || SERVER.contains(&&*word);
    digits.trim_start_matches([' ', '-', '_']).parse().ok().filter(|_| named && !name.starts_with('-'))
}

/// A trace with the fields that the checks use.
pub(crate) struct Reading<'a> {
    pub(super) trace: &'a Trace,
    /// Fields that take precedence over an event's own, by its index.
    added: BTreeMap<u32, Fields>,
    /// The first host with each number.
    numbered: BTreeMap<u64, &'a str>,
}

impl<'a> Reading<'a> {
    /// Applies the patterns. If a parser has read the trace, so that it has no Raft fields, applies the known phrases too.
    pub(crate) fn new(trace: &'a Trace, wordings: &[Wording]) -> Reading<'a> {
        let plain = !has_facts(trace);
        let fields = |event: &Event| {
            let mut fields: Fields = wordings.iter().filter_map(|wording| wording.fields(trace, event)).flatten().collect();
            if plain {
                let (server, term) = (number(trace.host(event)), field(trace, event, "term").and_then(|term| term.parse().ok()));
                fields.extend(Facts::of(server.unwrap_or(u64::MAX), "", term, trace.message(event)).fields);
                // One host may run several servers of the crate `raft`.
                let id = field(trace, event, "raft_id").or_else(|| slog::value(trace.message(event), "raft_id"));
                let leads = fields.iter().any(|(name, value)| *name == ROLE && value == "leader");
                fields.extend(id.filter(|_| leads).map(|id| (SUBJECT, id.to_owned())));
            }
            fields
        };
        let added = (0..).zip(&trace.events).map(|(n, event)| (n, fields(event))).filter(|(_, fields)| !fields.is_empty());
        let numbered = trace.hosts.iter().rev().filter_map(|host| Some((number(&host.name)?, host.name.as_str()))).collect();
        Reading { trace, added: added.collect(), numbered }
    }

    pub(super) fn field(&self, n: u32, name: &str) -> Option<&str> {
        let added = self.added.get(&n).and_then(|fields| fields.iter().find(|(field, _)| *field == name));
        let value = added.map(|(_, value)| value.as_str()).or_else(|| field(self.trace, &self.trace.events[n as usize], name));
        value.filter(|value| !value.is_empty())
    }

    /// A field that names a server, spelled like that server's host. Lines call one server `2`, `S2` and `node-2`.
    pub(super) fn server(&self, n: u32, name: &str) -> Option<&str> {
        let value = self.field(n, name)?;
        let Some(number) = number(value).filter(|_| !self.trace.hosts.iter().any(|host| host.name == value)) else {
            return Some(value);
        };
        Some(self.numbered.get(&number).copied().unwrap_or(value.trim_start_matches(|letter: char| !letter.is_ascii_digit())))
    }
}
