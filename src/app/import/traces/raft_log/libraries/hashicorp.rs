//! The wording of hashicorp/raft, which Consul, Nomad and Vault use. Only a change of role names the server, as `Node at X`.

use super::Statement;
use super::envelope::{Envelope, after};

/// The most time between a candidacy and its victory, in microseconds. A longer gap means that lines are missing.
const CANDIDACY_US: u64 = 60_000_000;

pub(super) fn recognizes(envelope: &Envelope, has_tests: bool) -> bool {
    let statement = read(envelope);
    statement.role.is_some()
        && (statement.server.is_some()
            || (!has_tests && (envelope.component.ends_with("raft") || envelope.message.contains("tally="))))
}

pub(super) fn read(envelope: &Envelope) -> Statement {
    let message = &envelope.message;
    // Before version 1.1.2, a message is a sentence: "Node at X [Leader] entering Leader state".
    let text = message.strip_prefix("Node at ").and_then(|rest| rest.split_once("] ")).map_or(&**message, |(_, text)| text);
    let starts = |words: &str| text.get(..words.len()).is_some_and(|start| start.eq_ignore_ascii_case(words));
    let roles = [
        ("entering follower state", "follower"),
        ("entering candidate state", "candidate"),
        ("entering leader state", "leader"),
        ("election won", "leader"),
    ];
    let role = roles.into_iter().find(|(words, _)| starts(words)).map(|(_, role)| role);
    let voter = after(text, " from=").or_else(|| after(text, " from ")).filter(|_| starts("vote granted"));
    if role.is_none() && voter.is_none() {
        return Statement::default();
    }
    let server = message.split_once("Node at ").and_then(|(_, rest)| rest.split_once(" [")).map(|(name, _)| name.to_owned());
    Statement {
        server: server.filter(|name| !name.is_empty()),
        cluster: Some(envelope.component.clone()).filter(|name| name.ends_with(".raft")),
        role,
        wins: starts("election won"),
        term: after(text, " term=").or_else(|| after(text, " in term ")).and_then(|term| term.parse().ok()),
        voter: voter.map(str::to_owned),
        ..Statement::default()
    }
}

/// A server's current candidacy. It gives the term of the lines that report the election's outcome without one.
#[derive(Clone, Copy, Debug)]
pub(super) struct Candidacy {
    pub(super) term: Option<u64>,
    pub(super) since_us: Option<u64>,
}

impl Candidacy {
    pub(super) fn term_at(self, at_us: Option<u64>) -> Option<u64> {
        self.term.filter(|_| self.since_us.zip(at_us).is_none_or(|(since, at)| (since..=since + CANDIDACY_US).contains(&at)))
    }
}
