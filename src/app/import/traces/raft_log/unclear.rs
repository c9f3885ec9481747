//! Finds lines that look like a new leader or a granted vote, but whose wording is unknown or ambiguous.
//!
//! No violation rests on such a line. It keeps a check from passing, unless the understood lines state the same.

use super::phrases::{AGREE, ASK, BECOME, GRANT, INTENT, NEGATION, Phrase, RECEIVE, REFUSAL, SEND, lower_start, only};
use super::tokens::Token::{self, Break, Number, Peer, Word};
use super::{TOPIC, field};
use crate::traces::Trace;

/// The value of a field whose line names no server, or several.
pub(super) const UNNAMED: &str = "?";
/// Parts of the words without which [`leader`] finds nothing.
pub(super) const OF_LEADERS: [&str; 13] =
    ["lead", "elect", "win", "won", "victor", "crown", "boss", "master", "primary", "king", "majority", "quorum", "enough"];
const VICTORY: &str = "elected win wins won winner winning victory victorious crowned leads newleader leaderelected electionwon";
const LEADER: &str = "leader leadership boss master primary king";
const TAKE: &str = "new now am is are as take takes took taking assume assumes assumed claim claims claimed acquire acquires \
    acquired establish establishes established init initialize initializes initialized start starts started state role status ->";
const SUPPORT: &str = "support supports supported supporting endorse endorses endorsed backs backed ballot chooses chose picks picked \
    elects";
/// Words that show a line to be about the log, where a leader or a majority is nothing new.
const REPLICATION: &str = "append appendentries appendentry appent ae entries entry heartbeat heartbeats hb commit commits \
    committed commitindex apply applied applies snapshot installsnapshot command cmd client matchindex replicated";

/// The server that a line may announce as the leader.
pub(super) fn leader(phrase: &Phrase<'_>, server: u64) -> Option<String> {
    // The tag [becomeLeader] may mark any line of that function.
    if matches!(phrase.0[..], [verb, Break, Word("leader"), ..] | [verb, Break, Word("to"), Word("leader"), ..] if verb.is(BECOME))
    {
        return Some(format!("S{server}"));
    }
    let announces = |clause: &Phrase<'_>| {
        let near = |at: usize| clause.0[at.saturating_sub(3)..clause.0.len().min(at + 2)].iter();
        let becomes = |at: usize| clause.0[at.saturating_sub(3)..at].iter().any(|word| word.is(BECOME));
        let takes = |at: usize| clause.0[at].is(LEADER) && (becomes(at) || near(at).any(|word| word.is(TAKE)));
        let counts = clause.has("majority quorum enough")
            && (clause.has("vote votes") || clause.has("achieved reached got gets"))
            && !clause.0.windows(2).any(|pair| matches!(pair, [Word("from"), Peer(_) | Number(_)] | [Word("is"), Number(_)]));
        let succeeds = clause.has("election") && clause.has("success successful successfully succeed succeeds succeeded");
        let routine = clause.has(REPLICATION) || clause.has("follower down");
        !routine && ((clause.has(VICTORY) && !clause.has(SEND)) || counts || succeeds || (0..clause.0.len()).any(takes))
    };
    // In "becomes leader in term 2, killed=false", the denial may be about something else.
    let denial = phrase.0.iter().position(|word| word.is(REFUSAL) || word.is(NEGATION) || word.is(INTENT));
    let before = denial.map(|at| Phrase(phrase.0[..at].to_vec())).filter(|before| before.0.last() != Some(&Word("leader")));
    if before.is_some_and(|before| before.has(BECOME) && before.role(server) == Some("leader")) {
        return Some(format!("S{server}"));
    }
    let clause = clauses(phrase).find(announces)?;
    // A status line, such as "is leader, sends heartbeats", announces nothing.
    if (phrase.has(REPLICATION) || phrase.has("higher larger newer greater bigger reply args"))
        && !(clause.has(BECOME) || clause.has(VICTORY))
    {
        return None;
    }
    let named = clause.0.windows(3).find_map(|three| match *three {
        [Word("leader"), Word("is" | "to"), Number(peer)] => Some(peer),
        _ => None,
    });
    Some(format!("S{}", named.or(only(clause.peers(server))).unwrap_or(server)))
}

/// The candidate to which a line may grant a vote.
pub(super) fn vote(phrase: &Phrase<'_>, server: u64, topic: &str) -> Option<String> {
    let on_topic = topic.eq_ignore_ascii_case("vote");
    let mentions =
        |token: &Token<'_>| matches!(token, Word(word) if word.contains("vot") || token.is(GRANT) || token.is(SUPPORT));
    if !(on_topic || phrase.0.iter().any(mentions)) || phrase.has(REPLICATION) || phrase.has("count counted total") {
        return None;
    }
    let receives = phrase.has(RECEIVE) || (phrase.has("response reply") && phrase.has("from"));
    // A candidate counts the votes that it receives, but a voter receives a request.
    if receives && (!phrase.has(ASK) || phrase.has("reply response")) {
        return None;
    }
    let grants = |clause: &Phrase<'_>| {
        let peer = candidate(clause, server);
        let agrees = clause.has(GRANT) || clause.has(AGREE) || clause.has(SUPPORT) || clause.has("yes true ok success");
        let calls = |token: &Token<'_>| matches!(token, Word(word) if ["req", "try", "send", "ask"].iter().any(|part| word.contains(part)));
        let asks =
            clause.has(ASK) || clause.0.iter().any(calls) || (clause.has(SEND) && !clause.has("->")) || clause.has(RECEIVE);
        // "S2 voted for me" and "granted by S2" name the voter.
        let by_peer = matches!(clause.0[..], [Peer(first), _, ..] if first != server)
            || clause.has("me by")
            || (clause.has("from") && !clause.has(ASK));
        let states = agrees || clause.has("voted") || (peer.is_some() && (clause.has("vote votes voting") || on_topic));
        states && !by_peer && (agrees || !asks) && !clause.has("votedfor votefor")
    };
    let clause = clauses(phrase).find(grants)?;
    let peer = candidate(&clause, server).or(only(phrase.peers(server)));
    Some(peer.map_or(UNNAMED.to_owned(), |peer| format!("S{peer}")))
}

/// The one other server that a clause names, as `S2`, `for 2` or `to 2`.
pub(super) fn candidate(clause: &Phrase<'_>, server: u64) -> Option<u64> {
    let numbers = clause.0.windows(2).filter_map(|pair| match *pair {
        [word, Number(peer)] if word.is("for to -> from voted c id n") || word.is(SUPPORT) => Some(peer),
        _ => None,
    });
    only(clause.peers(server).chain(numbers).filter(|peer| *peer != server))
}

/// The clauses that state something as done.
fn clauses<'a>(phrase: &Phrase<'a>) -> impl Iterator<Item = Phrase<'a>> {
    let refuses = phrase.has(REFUSAL);
    let clauses = phrase.0.split(|token| *token == Break).map(|clause| Phrase(clause.to_vec()));
    clauses.filter(move |clause| !refuses && !clause.has(NEGATION) && !clause.has(INTENT))
}

/// The one number in a phrase that is not a term.
pub(super) fn bare_number(phrase: &Phrase<'_>) -> Option<u64> {
    only(
        (0..phrase.0.len()).filter_map(|at| if let Number(n) = phrase.0[at] { (!phrase.in_term(at)).then_some(n) } else { None }),
    )
}

/// A few events that mention an election, each in other words. Those that mention a leader come first.
pub(super) fn mentions(trace: &Trace, most: usize) -> Vec<u32> {
    let mut found: Vec<(u32, String)> = Vec::new();
    for parts in ["lead elected win won 当选 领导", "elect major quorum 选举", "vot 票"] {
        for (n, event) in (0..).zip(&trace.events) {
            if found.len() == most {
                break;
            }
            let lower = lower_start(trace.message(event));
            let topic = field(trace, event, TOPIC).unwrap_or_default().to_ascii_lowercase();
            if parts.split(' ').any(|part| lower.contains(part) || topic.contains(part)) {
                let words = lower.replace(|letter: char| !letter.is_alphabetic(), "");
                found.extend(found.iter().all(|(_, known)| *known != words).then_some((n, words)));
            }
        }
    }
    found.into_iter().map(|(n, _)| n).collect()
}
