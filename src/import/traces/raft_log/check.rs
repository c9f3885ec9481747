//! Checks Raft's properties against the fields of a trace. Message arrows are ignored because they are only inferred.

use super::{APPENDED, APPLIED, COMMAND, COMMIT, LAST_INDEX, ROLE, TERM, VOTE, field};
use crate::import::traces::Trace;
use std::collections::BTreeMap;

/// Activity in term 0 or 1 at least this long after the first election may belong to the next test. In microseconds.
const FIRST_ELECTION_US: u64 = 1_000_000;

/// The result of checking a property, from least to most serious.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Outcome {
    /// No line has the facts that the property needs.
    #[default]
    Untold,
    Passes,
    /// Some lines lack a fact that the property needs, such as the term.
    Incomplete,
    /// Two lines conflict, but a correct program could have logged them.
    Suspect,
    Violated,
}

#[derive(Debug, Default)]
pub(crate) struct Verdict {
    pub(crate) outcome: Outcome,
    /// Number of lines that were checked.
    pub(crate) lines: u64,
    /// The events that first produced this outcome, as indexes into the trace.
    pub(crate) evidence: Vec<u32>,
}

impl Verdict {
    fn record(&mut self, outcome: Outcome, evidence: &[u32]) {
        self.lines += 1;
        if outcome > self.outcome {
            (self.outcome, self.evidence) = (outcome, evidence.to_vec());
        }
    }

    fn compare(&mut self, conflicting: Option<Source>, source: Source) {
        let Some(first) = conflicting else { return self.record(Outcome::Passes, &[]) };
        let proven = first.sure && source.sure && first.cluster == source.cluster;
        self.record(if proven { Outcome::Violated } else { Outcome::Suspect }, &[first.event, source.event]);
    }
}

/// The event that a fact comes from, and whether the fact is certain.
#[derive(Clone, Copy)]
struct Source {
    event: u32,
    /// The cluster's number. Increases wherever another test may have started new servers under the same names.
    cluster: u32,
    sure: bool,
}

impl Source {
    fn sure_if(self, sure: bool) -> Source {
        Source { sure: self.sure && sure, ..self }
    }
}

/// Checks a property that allows one value per key, such as one leader per term.
#[derive(Default)]
struct Unique<'a> {
    seen: BTreeMap<(u64, u64), (&'a str, Source)>,
    verdict: Verdict,
}

impl<'a> Unique<'a> {
    fn claim(&mut self, key: Option<(u64, u64)>, value: &'a str, source: Source) {
        let Some(key) = key else { return self.verdict.record(Outcome::Incomplete, &[source.event]) };
        let (known, first) = *self.seen.entry(key).or_insert((value, source));
        // Two print statements may format one command differently.
        let alike = ['{', ':', '-', ' '].iter().all(|sign| known.contains(*sign) == value.contains(*sign));
        self.verdict.compare((known != value).then_some(first), source.sure_if(alike));
        if first.cluster != source.cluster || !first.sure {
            self.seen.insert(key, (value, source));
        }
    }
}

/// Checks that a per-server number never decreases. A decrease is only suspect: a restart or a late line can explain it.
#[derive(Default)]
struct Rising<'a> {
    last: BTreeMap<&'a str, (u64, Source)>,
    verdict: Verdict,
}

impl<'a> Rising<'a> {
    fn claim(&mut self, host: &'a str, value: u64, source: Source) {
        let higher = self.last.insert(host, (value, source)).filter(|(last, _)| *last > value);
        self.verdict.compare(higher.map(|(_, first)| first), Source { sure: false, ..source });
    }
}

#[derive(Default)]
struct Checker<'a> {
    cluster: u32,
    /// The time at which the current cluster elected its first leader, in microseconds.
    elected_us: Option<u64>,
    /// The term of each server's current candidacy; `None` if it is not a candidate or logged no term.
    campaigns: BTreeMap<&'a str, Option<u64>>,
    /// The term of each server's latest candidacy, even if that has ended.
    candidacies: BTreeMap<&'a str, Option<u64>>,
    /// The latest term in which each server voted for another server.
    supporters: BTreeMap<&'a str, u64>,
    /// The term on each server's latest line that has one.
    mentioned: BTreeMap<&'a str, u64>,
    /// True if voters log their previous term with a vote. A vote in term 0 shows this, because no election has term 0.
    old_terms: bool,
    /// True if the log may come from several Raft groups that share server names.
    sharded: bool,
    /// The highest index committed by a leader, that leader's term, and the source event.
    committed: Option<(u64, u64, Source)>,
    leaders: Unique<'a>,
    votes: Unique<'a>,
    appended: Unique<'a>,
    applied: Unique<'a>,
    completeness: Verdict,
    terms: Rising<'a>,
    commits: Rising<'a>,
}

/// Checks a trace. Returns each property's id with its verdict.
pub(crate) fn check(trace: &Trace) -> [(&'static str, Verdict); 7] {
    let names_shard = |text: &str| text.contains("shard") || text.contains("Shard");
    let sharded = ["5A", "5B", "5C"].iter().any(|lab| trace.name.contains(lab))
        || names_shard(&trace.name)
        || trace.events.iter().any(|event| names_shard(trace.message(event)));
    let mut checker = Checker { sharded, ..Checker::default() };
    (0..trace.events.len() as u32).for_each(|n| checker.read(trace, n));
    [
        ("election-safety", checker.leaders.verdict),
        ("one-vote", checker.votes.verdict),
        ("log-matching", checker.appended.verdict),
        ("leader-completeness", checker.completeness),
        ("state-machine-safety", checker.applied.verdict),
        ("terms-rise", checker.terms.verdict),
        ("commits-rise", checker.commits.verdict),
    ]
}

impl<'a> Checker<'a> {
    fn read(&mut self, trace: &'a Trace, n: u32) {
        let event = &trace.events[n as usize];
        let text = |name: &str| field(trace, event, name);
        let number = |name: &str| text(name)?.parse::<u64>().ok();
        let (host, term, role, at_us) = (trace.host(event), number(TERM), text(ROLE), event.at_us.unwrap_or(0));
        let own_term = term.filter(|_| role.or(text(VOTE)).is_some());
        if own_term.is_some_and(|term| self.may_start_cluster(trace, host, term, at_us)) {
            (self.cluster, self.elected_us) = (self.cluster + 1, None);
        }
        let source = Source { event: n, cluster: self.cluster, sure: !self.sharded };
        self.mentioned.extend(term.map(|term| (host, term)));
        if let Some(term) = own_term {
            // A killed server may time out once more and vote for itself, after its successor has started.
            if let Some((last, _)) = self.terms.last.get(host).filter(|(last, _)| *last > term)
                && let Some((vote, earlier)) = self.votes.seen.get_mut(&(*last, u64::from(event.host)))
            {
                earlier.sure &= *vote != host;
            }
            self.terms.claim(host, term, source);
        }
        if role == Some("candidate") {
            self.candidacies.insert(host, term);
        }
        let campaign = role.and_then(|role| self.campaigns.insert(host, term.filter(|_| role == "candidate"))).flatten();
        if role == Some("leader") {
            self.elected_us.get_or_insert(at_us);
            self.leaders.claim(term.or(campaign).map(|term| (term, 0)), host, source.sure_if(term.is_some()));
            if let (Some(term), Some(last), Some((index, earlier, commit))) = (term, number(LAST_INDEX), self.committed)
                && earlier < term
            {
                self.completeness.compare((last < index).then_some(commit), source);
            }
        }
        if let Some(vote) = text(VOTE) {
            self.old_terms |= term == Some(0) && vote != host;
            let key = term.or_else(|| *self.candidacies.get(vote)?).map(|term| (term, u64::from(event.host)));
            // A new candidate may log its own vote before it increments the term.
            let early = vote == host && key.is_some_and(|key| self.votes.seen.contains_key(&key));
            let sure = !early && term.is_some_and(|term| vote == host || self.may_seek_votes(vote, term));
            self.votes.claim(key, vote, source.sure_if(sure));
            self.supporters.extend(term.filter(|_| vote != host).map(|term| (host, term)));
        }
        if let Some((index, command)) = number(APPENDED).zip(text(COMMAND)) {
            self.appended.claim(term.map(|term| (term, index)), command, source);
        }
        if let Some((index, command)) = number(APPLIED).zip(text(COMMAND)) {
            self.applied.claim(Some((0, index)), command, source);
        }
        if let Some(index) = number(COMMIT) {
            self.commits.claim(host, index, source);
            let leads = |term: &u64| self.leaders.seen.get(&(*term, 0)).is_some_and(|(leader, _)| *leader == host);
            if let Some(term) = term.filter(leads)
                && self.committed.is_none_or(|(highest, _, first)| highest < index || first.cluster != self.cluster)
            {
                self.committed = Some((index, term, source));
            }
        }
    }

    /// Whether a vote for this candidate in this term is consistent with the earlier lines.
    fn may_seek_votes(&self, candidate: &str, term: u64) -> bool {
        // The voter may have logged its old term.
        let ahead = self.terms.last.get(candidate).map(|(own, _)| own).max(self.mentioned.get(candidate)) > Some(&term);
        // Some programs store the leader in votedFor.
        let leads = self.leaders.seen.get(&(term, 0)).is_some_and(|(leader, _)| *leader == candidate);
        // A candidate may log "vote granted for S2" when S2's reply arrives.
        let voter = self.supporters.get(candidate) == Some(&term) && self.candidacies.get(candidate) != Some(&Some(term));
        !(self.old_terms || ahead || leads || voter)
    }

    /// Whether a server's line may be the first of a new cluster. The first line of term 1 always is; earlier lines are left over
    /// from the previous test. Without a test heading, so is a term that decreases, or term 0 or 1 long after the first election.
    fn may_start_cluster(&self, trace: &Trace, host: &str, term: u64, at_us: u64) -> bool {
        let back = self.terms.last.get(host).is_some_and(|(last, source)| *last > term && source.cluster == self.cluster);
        let late = self.elected_us.is_some_and(|elected| at_us.saturating_sub(elected) >= FIRST_ELECTION_US);
        (term == 1 && self.cluster == 0) || (!trace.name.starts_with("Test") && (back || (term <= 1 && late)))
    }
}
