//! What follows from logs alone (paper 5.4). It shares no decision with the core, so tests can compare the two.

use crate::core::Term;
use std::cmp::Ordering;

/// A server's reply to a candidate, by its reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Vote {
    Itself,
    EarlierTerm,
    Shorter,
    SameLog,
    Longer,
    LaterTerm,
    Down,
    Paused,
    Unreachable,
}

impl Vote {
    pub(super) fn by_logs(voter: &[Term], candidate: &[Term]) -> Vote {
        match (voter.last().cmp(&candidate.last()), voter.len().cmp(&candidate.len())) {
            (Ordering::Less, _) => Vote::EarlierTerm,
            (Ordering::Greater, _) => Vote::LaterTerm,
            (Ordering::Equal, Ordering::Less) => Vote::Shorter,
            (Ordering::Equal, Ordering::Equal) => Vote::SameLog,
            (Ordering::Equal, Ordering::Greater) => Vote::Longer,
        }
    }

    pub(super) fn is_granted(self) -> bool {
        matches!(self, Vote::Itself | Vote::EarlierTerm | Vote::Shorter | Vote::SameLog)
    }
}

/// The numbers of leading entries that no leader can delete. All servers count, since those that are down can return.
#[derive(Clone, Copy, Debug)]
pub(super) struct Survivors {
    /// Every possible winner of the next election has these.
    pub(super) next_election: usize,
    /// These survive any sequence of elections.
    pub(super) always: usize,
}

impl Survivors {
    /// A repair that stops halfway can make a log less up to date, and so let another server win later. Take `1 2 4`, `1 5` and `3`:
    ///
    /// 1. Only the first two can win, and both have entry 1.
    /// 2. The first wins, changes the second log to `1 2`, and crashes.
    /// 3. Now the third wins, and replaces entry 1.
    ///
    /// A repair leaves at least the first entry on which the leaders disagree. So the bar falls to there, until no server joins them.
    pub(super) fn of(logs: &[Vec<Term>]) -> Survivors {
        let logs: Vec<&[Term]> = logs.iter().map(Vec::as_slice).collect();
        let mut leaders: Vec<&[Term]> = logs.iter().copied().filter(|log| 2 * supporters(&logs, log) > logs.len()).collect();
        let next_election = shared_by_all(&leaders);
        loop {
            let always = shared_by_all(&leaders);
            let half_repaired: Vec<&[Term]> = leaders.iter().map(|log| &log[..log.len().min(always + 1)]).collect();
            let later: Vec<&[Term]> = logs.iter().copied().filter(|log| supporters(&half_repaired, log) > 0).collect();
            if later.len() == leaders.len() {
                return Survivors { next_election, always };
            }
            leaders = later;
        }
    }
}

/// The number of leading entries in which two logs agree.
pub(super) fn shared(a: &[Term], b: &[Term]) -> usize {
    a.iter().zip(b).take_while(|(a, b)| a == b).count()
}

fn shared_by_all(logs: &[&[Term]]) -> usize {
    logs.iter().map(|log| shared(log, logs[0])).min().unwrap_or(0)
}

fn supporters(voters: &[&[Term]], candidate: &[Term]) -> usize {
    voters.iter().filter(|voter| Vote::by_logs(voter, candidate).is_granted()).count()
}
