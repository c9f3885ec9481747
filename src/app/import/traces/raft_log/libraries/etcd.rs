//! The wording of etcd's Raft library, from version 2.0 onward. Its messages begin with the member's id in hexadecimal.

use super::envelope::{Envelope, after, split};
use super::{Ballot, Statement};

/// The least number of digits of an id that etcd derived from a hash. Programs that embed the library often count from 1.
const HASH_DIGITS: usize = 10;

// The phrases that come before a peer's id. Older versions of the library write "vote" for "MsgVote".
const SENDS_REQUEST: &[&str] = &["sent MsgVote request to ", "sent vote request to "];
const GRANTS_VOTE: &[&str] = &["cast MsgVote for ", "] voted for "];
const REJECTS_REQUEST: &[&str] = &["rejected MsgVote from ", "rejected vote from "];
const IGNORES_REQUEST: &[&str] = &["ignored MsgVote from "];
const RECEIVES_REPLY: &[&str] = &[
    "received MsgVoteResp from ",
    "received MsgVoteResp rejection from ",
    "received vote from ",
    "received vote rejection from ",
];

/// Whether a line is certainly from etcd's Raft library, and not from homework with the same wording. A long, hashed member id is
/// typical of etcd. A short id counts only if the logger is `raft` and the log is not the output of `go test`.
pub(super) fn recognizes(envelope: &Envelope, has_tests: bool) -> bool {
    let Some((id, text)) = member(&envelope.message) else { return false };
    if id.len() >= HASH_DIGITS {
        return text.contains("term");
    }
    envelope.component == "raft" && !has_tests && text.contains(" at term ")
}

/// What a line states, whether the Raft library wrote it or the server around it.
pub(super) fn read(envelope: &Envelope) -> Statement {
    let message = &envelope.message;
    match member(message) {
        Some((id, text)) if id.len() >= HASH_DIGITS || envelope.component == "raft" => library_statement(message, id, text),
        _ => server_statement(message),
    }
}

/// The member and the cluster that a line of the etcd server names. Such a line says nothing about elections.
fn server_statement(message: &str) -> Statement {
    let local_member = after(message, "local-member-id");
    if message.starts_with("starting member ") || message.starts_with("restarting member ") {
        let server = valid_id(local_member.or(after(message, " member ")));
        let cluster = valid_id(after(message, " in cluster "));
        return Statement { server, cluster, ..Statement::default() };
    }
    let cluster = after(message, " cluster-id").or_else(|| after(message, "\"cluster-id"));
    Statement { server: valid_id(local_member), cluster: valid_id(cluster), ..Statement::default() }
}

/// The restart, role, leader or vote that the library reports for the member `id`. `text` is the message after that id.
fn library_statement(message: &str, id: &str, text: &str) -> Statement {
    let mut statement = Statement { server: Some(id.to_owned()), ..Statement::default() };
    let term = number_after(text, " at term ");
    if message.starts_with("newRaft ") {
        statement.restarts = true;
        statement.term = number_after(text, " term: ");
    } else if let Some(role) = new_role(text) {
        statement.role = Some(role);
        statement.term = term;
        // Terms never decrease, so a member that enters term 0 has just started with an empty disk.
        statement.restarts = term == Some(0);
        if role == "candidate" {
            // A candidate votes for itself.
            statement.vote = Some(id.to_owned());
        }
    } else if let Some(leader) = new_leader(text) {
        statement.leader = Some(leader.to_owned());
        statement.term = term;
    } else if let Some(candidate) = peer(text, GRANTS_VOTE) {
        statement.vote = Some(candidate.to_owned());
        statement.term = term;
    }
    add_ballots(&mut statement, text, term);
    statement
}

fn new_role(text: &str) -> Option<&'static str> {
    let named = after(text, "became ")?;
    ["follower", "candidate", "leader"].into_iter().find(|role| *role == named)
}

/// The new leader's id in `elected leader X` or `changed leader from W to X`; `None` for any other text.
fn new_leader(text: &str) -> Option<&str> {
    if let Some(leader) = after(text, "elected leader ") {
        return Some(leader);
    }
    let change = text.strip_prefix("changed leader ")?;
    after(change, " to ")
}

/// Sets the vote request or reply that a line receives, and the one that it sends, so that the two ends of a message can be
/// joined. Pre-votes are left out, because they repeat within a term.
fn add_ballots(statement: &mut Statement, text: &str, term: Option<u64>) {
    let Some(term) = term else {
        statement.received = request_with_higher_term(text);
        return;
    };
    // A line that grants or rejects a vote both receives the request and sends the reply.
    let replies_to = peer(text, GRANTS_VOTE).or_else(|| peer(text, REJECTS_REQUEST));
    if let Some(candidate) = replies_to.or_else(|| peer(text, IGNORES_REQUEST)) {
        statement.received = Some(Ballot { peer: candidate.to_owned(), term, reply: false });
    } else if let Some(request) = request_with_higher_term(text) {
        statement.received = Some(request);
    } else if let Some(voter) = peer(text, RECEIVES_REPLY) {
        statement.received = Some(Ballot { peer: voter.to_owned(), term, reply: true });
    }
    if let Some(voter) = peer(text, SENDS_REQUEST) {
        statement.sent = Some(Ballot { peer: voter.to_owned(), term, reply: false });
    } else if let Some(candidate) = replies_to {
        statement.sent = Some(Ballot { peer: candidate.to_owned(), term, reply: true });
    }
}

/// The vote request that raises a member's term. Its term follows the sender's id.
fn request_with_higher_term(text: &str) -> Option<Ballot> {
    let (_, sender) = text.split_once("received a MsgVote message with higher term from ")?;
    let (candidate, rest) = sender.split_once(' ')?;
    Some(Ballot { peer: candidate.to_owned(), term: number_after(rest, "term: ")?, reply: false })
}

fn number_after(text: &str, key: &str) -> Option<u64> {
    after(text, key)?.parse().ok()
}

fn peer<'a>(text: &'a str, keys: &[&str]) -> Option<&'a str> {
    keys.iter().find_map(|key| after(text, key))
}

/// Splits a message into the id of the member that logs it and the rest. `None` if it does not begin with an id.
fn member(message: &str) -> Option<(&str, &str)> {
    let from_id = message.strip_prefix("raft.node: ").or(message.strip_prefix("newRaft ")).unwrap_or(message);
    let (id, text) = split(from_id);
    // A few words, such as "added", consist of hexadecimal digits.
    let may_be_word = (3..HASH_DIGITS).contains(&id.len()) && !id.contains(|sign: char| sign.is_ascii_digit());
    if is_id(id) && !may_be_word { Some((id, text)) } else { None }
}

fn valid_id(word: Option<&str>) -> Option<String> {
    word.filter(|word| is_id(word)).map(str::to_owned)
}

fn is_id(word: &str) -> bool {
    u64::from_str_radix(word, 16).is_ok_and(|id| id != 0)
}
