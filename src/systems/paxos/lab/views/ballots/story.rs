//! The rows of the table, and the two that explain a later proposal.

use super::Frame;
use crate::checks::votes::{Round, Votes};
use crate::core::value::{DECREE, Vote};
use crate::journal::ballots::Attempt;
use netsplit_base::{NodeId, sorted};
use netsplit_replicated::quorum::NodeSet;

/// The greatest number of rows on any stage.
const ROWS_MAX: usize = 40;

/// The first round that chose a value, and the first that chose another one.
pub(crate) fn decisions(votes: &Votes) -> [Option<&Round>; 2] {
    let Some(first) = votes.chosen(DECREE) else { return [None; 2] };
    let is_rival = |round: &&Round| round.chosen.is_some() && first.proposal != round.proposal;
    [Some(first), votes.rounds(DECREE).filter(is_rival).min_by_key(|round| round.chosen.map(|(at_us, _)| at_us))]
}

/// An attempt with its votes.
#[derive(Clone, Copy)]
pub(super) struct Row<'a> {
    /// The attempt's position among all, which names the row.
    pub(super) number: usize,
    pub(super) attempt: &'a Attempt,
    pub(super) round: Option<&'a Round>,
}

impl<'a> Row<'a> {
    fn new(frame: &Frame<'a>, number: usize) -> Row<'a> {
        let attempt = &frame.checks.ballots.attempts[number];
        let round = attempt.proposal.and_then(|value| {
            frame.checks.votes.rounds(DECREE).find(|round| (round.ballot, round.proposal.value) == (attempt.ballot, value))
        });
        Row { number, attempt, round }
    }

    /// The first row that proposed what a vote is for.
    fn of_vote(frame: &Frame<'a>, Vote { ballot, value }: Vote) -> Option<Row<'a>> {
        let mut attempts = frame.checks.ballots.attempts.iter();
        Some(Row::new(frame, attempts.position(|attempt| (attempt.ballot, attempt.proposal) == (ballot, Some(value)))?))
    }

    fn of_round(frame: &Frame<'a>, round: &Round) -> Option<Row<'a>> {
        Row::of_vote(frame, Vote { ballot: round.ballot, value: round.proposal.value })
    }

    pub(super) fn voters(&self) -> NodeSet {
        self.round.map(|round| round.voters.clone()).unwrap_or_default()
    }

    /// The acceptors whose promises the proposer has counted.
    pub(super) fn promisers(&self) -> NodeSet {
        self.attempt.counted.iter().map(|promise| promise.acceptor).collect()
    }

    /// The row's proposal, as a vote for it.
    pub(super) fn vote(&self) -> Option<Vote> {
        self.attempt.proposal.map(|value| Vote { ballot: self.attempt.ballot, value })
    }

    pub(super) fn is_chosen(&self) -> bool {
        self.round.is_some_and(|round| round.chosen.is_some())
    }

    pub(super) fn is(&self, other: Option<Row<'_>>) -> bool {
        other.is_some_and(|other| other.number == self.number)
    }
}

/// A reported vote that decides a later proposal, or should have.
#[derive(Clone, Copy)]
pub(super) struct Forcing<'a> {
    pub(super) row: Row<'a>,
    pub(super) acceptor: NodeId,
    /// Whether the proposer proposed another value, under a broken rule.
    pub(super) is_ignored: bool,
}

impl<'a> Forcing<'a> {
    /// The vote that an attempt has adopted, unless it has passed over another value in a higher ballot.
    fn of(frame: &Frame<'a>, attempt: &Attempt) -> Option<Forcing<'a>> {
        let reports = attempt.counted.iter().filter_map(|promise| Some((promise.acceptor, promise.reported?)));
        let adopted = reports.clone().find(|(acceptor, _)| attempt.forced_by == Some(*acceptor));
        let highest = reports.max_by_key(|(acceptor, vote)| (vote.ballot, attempt.forced_by == Some(*acceptor)))?;
        let is_ignored = Some(highest.1.value) != attempt.proposal;
        let (acceptor, vote) = if is_ignored { highest } else { adopted? };
        Some(Forcing { row: Row::of_vote(frame, vote)?, acceptor, is_ignored })
    }
}

/// What the table shows.
pub(super) struct Story<'a> {
    /// In the order of their ballots, once [`Story::keep`] has been called.
    pub(super) rows: Vec<Row<'a>>,
    /// The number of attempts without a row.
    pub(super) hidden: usize,
    /// The row that first chose a value.
    pub(super) chosen: Option<Row<'a>>,
    /// The first row that chose another value, which violates agreement.
    pub(super) rival: Option<Row<'a>>,
    /// The row whose proposal the picture explains.
    pub(super) later: Option<Row<'a>>,
    /// A row below the ballot of `later` that has a quorum of votes, by the rules in force.
    pub(super) earlier: Option<Row<'a>>,
    /// The vote behind the proposal of `later`.
    pub(super) forcing: Option<Forcing<'a>>,
}

impl<'a> Story<'a> {
    pub(super) fn new(frame: &Frame<'a>) -> Story<'a> {
        let (votes, attempts) = (&frame.checks.votes, &frame.checks.ballots.attempts);
        let [chosen, rival] = decisions(votes).map(|round| Row::of_round(frame, round?));
        let (earlier, later) = match chosen.zip(rival) {
            Some((one, other)) if one.attempt.ballot <= other.attempt.ballot => (chosen, rival),
            Some(_) => (rival, chosen),
            None => {
                let quorums = votes.rounds(DECREE).filter(|round| round.voters.len() >= frame.config.accept_quorum());
                let earlier = chosen.or_else(|| Row::of_round(frame, quorums.last()?));
                let follows = |attempt: &Attempt| match earlier {
                    Some(earlier) => attempt.proposal.is_some() && attempt.ballot > earlier.attempt.ballot,
                    None => false,
                };
                let latest = |fits: &dyn Fn(&Attempt) -> bool| (0..attempts.len()).rev().find(|at| fits(&attempts[*at]));
                let has_report = |attempt: &Attempt| attempt.counted.iter().any(|promise| promise.reported.is_some());
                let later = latest(&follows).or_else(|| latest(&|attempt| attempt.proposal.is_some() && has_report(attempt)));
                (earlier, later.map(|number| Row::new(frame, number)))
            }
        };
        let earlier = earlier.filter(|earlier| later.is_some_and(|later| earlier.attempt.ballot < later.attempt.ballot));
        let forcing = later.and_then(|later| Forcing::of(frame, later.attempt));
        let latest = (0..attempts.len()).rev().take(ROWS_MAX).map(|number| Row::new(frame, number));
        let mut rows: Vec<Row<'a>> = Vec::new();
        for row in [chosen, rival, later, forcing.map(|forcing| forcing.row), earlier].into_iter().flatten().chain(latest) {
            if !rows.iter().any(|kept| row.is(Some(*kept))) {
                rows.push(row);
            }
        }
        Story { hidden: attempts.len() - rows.len(), rows, chosen, rival, later, earlier, forcing }
    }

    /// Keeps this many rows: those of the chosen value and of the later proposal, then the latest ones.
    pub(super) fn keep(&mut self, most: usize) {
        self.hidden += self.rows.len().saturating_sub(most);
        self.rows.truncate(most);
        sorted::sort_by_key(&mut self.rows, |row| (row.attempt.ballot, row.number));
    }

    /// A row's position in the table.
    pub(super) fn position(&self, row: Row<'_>) -> Option<usize> {
        self.rows.iter().position(|kept| kept.is(Some(row)))
    }

    /// The acceptors that voted in the earlier row and promised in the later one; `None` unless there are both rows.
    pub(super) fn overlap(&self) -> Option<NodeSet> {
        let (voters, promisers) = (self.earlier?.voters(), self.later?.promisers());
        Some(promisers.iter().filter(|acceptor| voters.contains(*acceptor)).collect())
    }

    /// Whether a row is one of the two that chose different values.
    pub(super) fn is_violating(&self, row: Row<'_>) -> bool {
        self.rival.is_some() && (row.is(self.chosen) || row.is(self.rival))
    }
}
