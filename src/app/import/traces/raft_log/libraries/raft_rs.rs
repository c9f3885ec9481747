//! The wording of the crate `raft`, which TiKV uses. From version 0.6 onward, the key `raft_id` names the server. Earlier
//! messages begin with a tag, which is `[region 2] 3` in TiKV.

use super::envelope::Envelope;
use super::slog::value;
use super::{Ballot, Statement, etcd};

const TARGET: &str = "raft::raft";
const VICTORY: &str = "became leader at term ";
const ROLES: [(&str, &str); 3] =
    [("became follower at term ", "follower"), ("became candidate at term ", "candidate"), (VICTORY, "leader")];
const GRANTS: [&str; 3] = ["cast vote for ", "cast MsgRequestVote for ", "] voted for "];
/// The starts of the library's other messages about elections.
const STARTS: [&str; 9] = [
    "became pre-candidate at term ",
    "newRaft",
    "[logterm: ",
    "[term: ",
    "is starting a new election",
    "starting a new election",
    "broadcasting vote request",
    "received MsgRequest",
    "received a message with higher term",
];
/// The keys under which programs name a Raft group, also with `_id`. The library itself knows no groups.
const GROUPS: [&str; 7] = ["region", "raft_group", "group", "shard", "range", "tablet", "partition"];

/// Whether a line is certainly from this library, and not from etcd or from homework with the same wording.
pub(super) fn recognizes(line: &str, envelope: &Envelope) -> bool {
    let Some(tag) = tag(envelope).filter(|_| !is_go(line) && !envelope.message.starts_with(['{', '"'])) else { return false };
    let names_crate = line.contains(TARGET) || line.contains("raft.rs:");
    let has_role = ROLES.iter().any(|(words, _)| line.contains(words));
    let repeats_term = tag.is_empty() && envelope.component.is_empty() && line.contains(", term: ");
    number(line, "raft_id").is_some()
        || region_tag(line).is_some()
        || (names_crate && (line.contains("[logterm: ") || line.contains("newRaft")))
        || (has_role && (repeats_term || (names_crate && short(tag).chars().all(|sign| sign.is_ascii_digit()))))
}

/// Whether a line has the words of a victory or a vote.
pub(super) fn has_fact_in(line: &str) -> bool {
    line.contains("became leader at") || (GRANTS.iter().any(|words| line.contains(words)) && !line.contains("PreVote"))
}

pub(super) fn read(line: &str, envelope: &Envelope) -> Statement {
    if is_go(line) {
        // TiKV's placement driver embeds etcd, and their logs are often collected together.
        return Statement { cluster: Some("etcd".to_owned()), has_id: true, ..etcd::read(envelope) };
    }
    // Threads may print into each other's lines.
    if line.matches(" at term ").count() > 1 {
        return Statement::default();
    }
    let peer = || number(line, "region_id").and(number(line, "peer_id"));
    let id = number(line, "raft_id").or_else(|| Some(region_tag(line)?.1)).or_else(peer);
    let server = id.map(|id| id.to_string()).or_else(|| name(line, envelope).map(str::to_owned));
    let mut statement = Statement { server, has_id: id.is_some(), cluster: group(line), ..Statement::default() };
    if let Some((words, role)) = ROLES.into_iter().find(|(words, _)| line.contains(words)) {
        let term = number_after(line, words);
        (statement.role, statement.term, statement.restarts) = (Some(role), term, term == Some(0));
    } else if line.contains("newRaft") {
        (statement.restarts, statement.term) = (true, number(line, "term"));
    } else if let Some((peer, term)) = higher_term(line) {
        // Only the leader of a term sends these. Its id cannot be compared with a tag.
        if id.is_some() && ["MsgAppend", "MsgHeartbeat", "MsgSnapshot"].iter().any(|kind| has_word(line, kind)) {
            (statement.leader, statement.term) = (Some(peer), Some(term));
        } else if has_word(line, "MsgRequestVote") {
            statement.received = Some(Ballot { peer, term, reply: false });
        }
    } else if line.contains("MsgRequestVote") || (line.contains("[logterm: ") && line.contains("] voted for ")) {
        read_ballot(line, &mut statement);
    }
    statement
}

/// Reads a line about a vote request or its reply. A pre-vote has the same words and differs only in the message's type.
fn read_ballot(line: &str, statement: &mut Statement) {
    let term = number_after(line, " at term ").or_else(|| number(line, "term"));
    let peer = |phrases: &[&str]| phrases.iter().find_map(|words| number_after(line, words)).map(|id| id.to_string());
    let ballot = |peer: Option<String>, reply| Some(Ballot { peer: peer?, term: term?, reply });
    let candidate = peer(&GRANTS).or_else(|| peer(&["rejected vote from ", "rejected MsgRequestVote from "]));
    if candidate.is_some() {
        (statement.vote, statement.term) = (peer(&GRANTS), term);
        (statement.received, statement.sent) = (ballot(candidate.clone(), false), ballot(candidate, true));
    } else if line.contains("broadcasting vote request") {
        statement.sent = ballot(Some(String::new()), false);
    } else if line.contains("received") && line.contains("MsgRequestVoteResponse") {
        let voter = peer(&[" from "]).or_else(|| Some(number(line, "from")?.to_string()));
        if statement.has_id && (value(line, "vote") == Some("true") || line.contains("received MsgRequestVoteResponse from ")) {
            (statement.voter, statement.term) = (voter.clone(), term);
        }
        statement.received = ballot(voter, true);
    } else {
        statement.sent = ballot(peer(&[" request to "]), false);
    }
}

/// The sender and the term of a message that raises the server's term.
fn higher_term(line: &str) -> Option<(String, u64)> {
    let rest = line.split_once("message with higher term")?.1;
    Some((number_after(rest, " from ")?.to_string(), number(line, "message_term").or_else(|| number_after(rest, "[term: "))?))
}

/// The name of a line's Raft group, such as `region 2`.
fn group(line: &str) -> Option<String> {
    if let Some(region) = number(line, "region_id").or_else(|| Some(region_tag(line)?.0)) {
        return Some(format!("region {region}"));
    }
    // A `region` alone is more often a place, where only some servers of a group run. A `partition` without a digit
    // is more often a side of a split network.
    let is_group = |key: &str, name: &str| key != "region" && (key != "partition" || name.contains(char::is_numeric));
    let id = |key: &str| value(line, &format!("{key}_id")).or_else(|| value(line, key).filter(|name| is_group(key, name)));
    let names = GROUPS.into_iter().filter(|key| line.contains(key)).filter_map(|key| Some(format!("{key} {}", id(key)?)));
    // The default logger adds the thread's name, which in a test is the test's.
    let outer = value(line, "case").filter(|name| name.starts_with("test_")).or_else(|| value(line, "topic"));
    Some(Vec::from_iter(outer.map(str::to_owned).into_iter().chain(names)).join(", ")).filter(|name| !name.is_empty())
}

/// The region and the peer in `[region 2] 3`.
fn region_tag(line: &str) -> Option<(u64, u64)> {
    let (region, rest) = line.split_once("[region ")?.1.split_once("] ")?;
    Some((region.parse().ok()?, number_after(rest, "")?))
}

/// The name that the program gave the server, on a line of the library that has no `raft_id`.
fn name<'a>(line: &'a str, envelope: &'a Envelope) -> Option<&'a str> {
    let tag = Some(tag(envelope)?).filter(|tag| (1..=2).contains(&tag.split_whitespace().count()));
    ["id", "node_id", "tag"].into_iter().find_map(|key| value(line, key)).or(tag).map(short).filter(|name| !name.is_empty())
}

/// The text before the library's own words; `None` if the message has none of them.
fn tag(envelope: &Envelope) -> Option<&str> {
    let starts = ROLES.into_iter().map(|(words, _)| words).chain(STARTS);
    let before = &envelope.message[..starts.filter_map(|words| envelope.message.find(words)).min()?];
    Some(before.rsplit(TARGET).next()?.trim_matches([' ', ':', '>', '-', '[', ']']))
}

/// A tag without the decoration that the library's examples put around the id.
fn short(tag: &str) -> &str {
    tag.trim_start_matches('[').trim_start_matches("peer_")
}

fn is_go(line: &str) -> bool {
    line.contains(".go:")
}

fn has_word(line: &str, word: &str) -> bool {
    line.split(|sign: char| !sign.is_alphabetic()).any(|each| each == word)
}

fn number(line: &str, key: &str) -> Option<u64> {
    number_after(value(line, key)?, "")
}

fn number_after(line: &str, words: &str) -> Option<u64> {
    line.split_once(words)?.1.split(|sign: char| !sign.is_alphanumeric()).next()?.parse().ok()
}
