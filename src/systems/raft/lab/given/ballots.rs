//! The picture's column of votes: those that the selected server would get, or those cast in the run's latest election.

use super::facts::Facts;
use super::forecast::Vote;
use crate::members;
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;

pub(super) struct Ballots {
    pub(super) candidate: NodeId,
    /// The long and the short wording.
    pub(super) heading: [String; 2],
    /// By server.
    pub(super) rows: Vec<Ballot>,
}

pub(super) struct Ballot {
    /// `None` without a reply.
    pub(super) is_granted: Option<bool>,
    pub(super) reason: String,
}

impl Ballots {
    /// `None` if nothing can be foreseen, and nobody leads or stands for election.
    pub(super) fn of(facts: &Facts<'_>) -> Option<Ballots> {
        let contender = members::contender(facts.world);
        if facts.is_open() && !(facts.is_busy() && contender.is_some()) {
            let candidate = facts.selected();
            let heading = ["head.would", "head.would.short"].map(|key| facts.say(key, &[("node", &facts.name(candidate))]));
            let rows = facts.nodes().map(|voter| explained(facts, voter, facts.vote(voter, candidate))).collect();
            return Some(Ballots { candidate, heading, rows });
        }
        let candidate = contender?.id();
        let rows: Vec<Ballot> = facts.nodes().map(|voter| cast(facts, voter, candidate)).collect();
        let share = facts.share(rows.iter().filter(|row| row.is_granted == Some(true)).count());
        let name = facts.name(candidate);
        // A server in a later term has forgotten its vote.
        let is_countable = facts.nodes().all(|voter| facts.term(voter) <= facts.term(candidate));
        let keys = [if is_countable { "head.cast" } else { "head.cast.short" }, "head.cast.short"];
        Some(Ballots { candidate, heading: keys.map(|key| facts.say(key, &[("node", &name), ("share", &share)])), rows })
    }
}

fn explained(facts: &Facts<'_>, voter: NodeId, vote: Vote) -> Ballot {
    let last_term = facts.log(voter).last().copied().unwrap_or(0);
    let key = match vote {
        Vote::Itself => "vote.itself",
        Vote::EarlierTerm if last_term == 0 => "vote.empty",
        Vote::EarlierTerm => "vote.earlier",
        Vote::Shorter => "vote.shorter",
        Vote::SameLog => "vote.same",
        Vote::Longer => "vote.longer",
        Vote::LaterTerm => "vote.later",
        Vote::Down => "vote.down",
        Vote::Paused => "vote.paused",
        Vote::Unreachable => "vote.unreachable",
    };
    Ballot { is_granted: Some(vote.is_granted()), reason: facts.numbered(key, last_term) }
}

/// Reads a vote from the voter's state. The logs explain it only until a leader changes them.
fn cast(facts: &Facts<'_>, voter: NodeId, candidate: NodeId) -> Ballot {
    let expected = facts.vote(voter, candidate);
    if facts.term(voter) > facts.term(candidate) {
        return Ballot { is_granted: None, reason: facts.numbered("vote.ahead", facts.term(voter)) };
    }
    if facts.term(voter) < facts.term(candidate) {
        if facts.reaches(candidate, voter) {
            return Ballot { is_granted: None, reason: facts.word("vote.waiting") };
        }
        return explained(facts, voter, expected);
    }
    let choice = facts.servers[voter.index()].voted_for();
    let is_granted = choice == Some(candidate);
    let reason = match choice {
        Some(rival) if !is_granted => facts.say("vote.rival", &[("node", &facts.name(rival))]),
        _ if facts.is_open() && expected.is_granted() == is_granted => return explained(facts, voter, expected),
        Some(_) if voter == candidate => facts.word("vote.itself"),
        Some(_) => facts.word("vote.yes"),
        None => facts.word("vote.no"),
    };
    Ballot { is_granted: Some(is_granted), reason }
}
