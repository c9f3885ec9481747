//! Applies the user's own patterns, and the known phrases, to a trace that has already been read.

use super::libraries::slog;
use super::phrases::{Facts, Phrase, lower_start};
use super::prefix::SERVER;
use super::tokens::{in_english, tokens};
use super::{MAYBE_LEADER, MAYBE_VOTE, ROLE, TERM, VOTE, field, has_facts, unclear, unread};
use crate::regex::{Outcome, Program, Search};
use crate::traces::{Event, Finding, Trace};
use netsplit_base::sorted;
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
            let start = pattern.find(&format!("(?<{name}>")).unwrap_or(pattern.len());
            let column = pattern[..start].chars().count() as u32 + 1;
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

    pub(super) fn matches(&self, line: &str) -> bool {
        self.groups(line).is_some()
    }

    /// The groups of a match in an event's text, or else in its whole line.
    fn find<'a>(&self, trace: &'a Trace, event: &Event) -> Option<BTreeMap<&str, &'a str>> {
        self.groups(trace.message(event)).or_else(|| self.groups(trace.line(event)))
    }

    /// The texts of the named groups that take part in the first match; `None` if there is no match.
    fn groups<'a>(&self, text: &'a str) -> Option<BTreeMap<&str, &'a str>> {
        let Outcome::Found(found) = Search::new(&self.program, 0, text.len()).next(&self.program, text, u64::MAX) else {
            return None;
        };
        let names = self.program.names().iter().enumerate();
        let groups = names.filter_map(|(n, name)| {
            let (start, end) = found.group(n)?;
            Some((name.as_str(), text[start..end].trim()))
        });
        Some(sorted::map_of(groups))
    }

    /// Whether the pattern, which matches the event's line, does so only with the word that was read as the host. Then the line
    /// names no server, and the first word of its sentence was mistaken for one.
    fn is_host_part_of_phrase(&self, trace: &Trace, event: &Event) -> bool {
        let host = trace.host(event);
        if !host.chars().all(char::is_alphabetic) || self.groups(trace.message(event)).is_some() {
            return false;
        }
        let with_other_host = trace.line(event).replacen(host, "x", 1);
        self.groups(&with_other_host).is_none()
    }

    /// The Raft fields that the user's pattern gives an event: the new role or the vote, and any captured term and server. `None`
    /// if the pattern does not match. A line that names no server is only marked as a possible leader or vote.
    fn fields(&self, trace: &Trace, event: &Event) -> Option<Fields> {
        let groups = self.find(trace, event)?;
        if !groups.contains_key("server") && self.is_host_part_of_phrase(trace, event) {
            let maybe = if self.meaning == Meaning::Leader { MAYBE_LEADER } else { MAYBE_VOTE };
            return Some(vec![(maybe, unclear::UNNAMED.to_owned())]);
        }
        // The pattern settles what the line means, so empty values override the guesses of the built-in phrases.
        let mut fields = vec![(MAYBE_LEADER, String::new()), (MAYBE_VOTE, String::new())];
        if let Some(term) = groups.get("term") {
            fields.push((TERM, term.trim_start_matches(char::is_alphabetic).to_owned()));
        }
        if let Some(&server) = groups.get("server") {
            fields.push((SUBJECT, server.to_owned()));
        }
        match self.meaning {
            Meaning::Leader => fields.push((ROLE, "leader".to_owned())),
            Meaning::Vote => fields.push((VOTE, candidate(trace, event, &groups))),
        }
        Some(fields)
    }
}

/// The server that a line votes for: the one that the pattern captures, or else the one other server that the text names. It is
/// `?` if the text names none or several.
fn candidate(trace: &Trace, event: &Event, groups: &BTreeMap<&str, &str>) -> String {
    if let Some(&captured) = groups.get("candidate").or(groups.get("for")) {
        return captured.to_owned();
    }
    let text = trace.message(event);
    let voter = groups.get("server").copied().unwrap_or(trace.host(event));
    let other = match number(voter) {
        Some(voter) => other_numbered_server(text, voter),
        None => other_named_host(trace, text, voter),
    };
    other.unwrap_or_else(|| unclear::UNNAMED.to_owned())
}

/// The number of the one server other than the voter that a text names.
fn other_numbered_server(text: &str, voter: u64) -> Option<String> {
    let lower = lower_start(text);
    let english = in_english(&lower);
    let phrase = Phrase(tokens(&english));
    let peer = unclear::candidate(&phrase, voter).or_else(|| unclear::bare_number(&phrase))?;
    Some(peer.to_string())
}

/// The one host other than the voter whose name is a word of the text.
fn other_named_host(trace: &Trace, text: &str, voter: &str) -> Option<String> {
    let words = text.split([' ', ',', ';', '=', '"', '(', ')', '[', ']']).map(|word| word.trim_end_matches(['.', '!']));
    let hosts = words.filter(|word| *word != voter && is_host(trace, word));
    super::phrases::only(hosts).map(str::to_owned)
}

fn is_host(trace: &Trace, name: &str) -> bool {
    trace.hosts.iter().any(|host| host.name == name)
}

/// The number in a server's name such as `S2`, `node-2` or `2`; `None` for any other name.
fn number(name: &str) -> Option<u64> {
    let digits = name.trim_start_matches(|letter: char| letter.is_ascii_alphabetic());
    let word = name[..name.len() - digits.len()].to_ascii_lowercase();
    let is_server = matches!(&*word, "" | "n") || SERVER.contains(&&*word);
    let is_negative = name.starts_with('-');
    if !is_server || is_negative {
        return None;
    }
    digits.trim_start_matches([' ', '-', '_']).parse().ok()
}

/// Adds the Raft fields, such as a role or a vote, that the built-in phrases find in an event's text.
fn add_known_phrases(trace: &Trace, event: &Event, fields: &mut Fields) {
    let text = trace.message(event);
    // A host without a number gets one that no other server has.
    let server = number(trace.host(event)).unwrap_or(u64::MAX);
    let term = field(trace, event, "term").and_then(|term| term.parse().ok());
    fields.extend(Facts::of(server, "", term, text).fields);
    // One host may run several servers of the crate `raft`, so a leader is known by its id.
    let becomes_leader = fields.iter().any(|(name, value)| *name == ROLE && value == "leader");
    if becomes_leader && let Some(id) = field(trace, event, "raft_id").or_else(|| slog::value(text, "raft_id")) {
        fields.push((SUBJECT, id.to_owned()));
    }
}

/// A trace with the fields that the checks use.
pub struct Reading<'a> {
    pub(super) trace: &'a Trace,
    /// Fields that take precedence over an event's own, by its index.
    added: BTreeMap<u32, Fields>,
    /// The first host with each number.
    numbered: BTreeMap<u64, &'a str>,
    /// A line that is no event, but seems to report a leader or a vote.
    pub unread: Option<Finding>,
}

impl<'a> Reading<'a> {
    /// Derives Raft fields for each event from the user's patterns, and from the built-in phrases if the trace has no such fields
    /// yet. Also indexes the hosts by number, so that `2` in a line can be resolved to the host `S2`.
    pub fn new(trace: &'a Trace, wordings: &[Wording]) -> Reading<'a> {
        let lacks_facts = !has_facts(trace);
        let mut added = BTreeMap::new();
        for (n, event) in (0..).zip(&trace.events) {
            let mut fields = Fields::new();
            for wording in wordings {
                fields.extend(wording.fields(trace, event).unwrap_or_default());
            }
            if lacks_facts {
                add_known_phrases(trace, event, &mut fields);
            }
            if !fields.is_empty() {
                added.insert(n, fields);
            }
        }
        let mut numbered = BTreeMap::new();
        for host in &trace.hosts {
            if let Some(number) = number(&host.name) {
                numbered.entry(number).or_insert(host.name.as_str());
            }
        }
        Reading { trace, added, numbered, unread: unread::finding(trace, wordings) }
    }

    /// A field of the `n`-th event. An added field hides the event's own, and an empty one counts as absent.
    pub(super) fn field(&self, n: u32, name: &str) -> Option<&str> {
        let value = if let Some(added) = self.added.get(&n)
            && let Some((_, value)) = added.iter().find(|(field, _)| *field == name)
        {
            value.as_str()
        } else {
            field(self.trace, &self.trace.events[n as usize], name)?
        };
        if value.is_empty() { None } else { Some(value) }
    }

    /// A field that names a server, spelled like that server's host. Lines call one server `2`, `S2` and `node-2`.
    pub(super) fn server(&self, n: u32, name: &str) -> Option<&str> {
        let value = self.field(n, name)?;
        let Some(number) = number(value) else { return Some(value) };
        if is_host(self.trace, value) {
            return Some(value);
        }
        // A server that logs nothing has no host, and goes by its digits.
        let digits = value.trim_start_matches(|letter: char| !letter.is_ascii_digit());
        Some(self.numbered.get(&number).copied().unwrap_or(digits))
    }
}
