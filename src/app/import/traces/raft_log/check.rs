//! Checks Raft's properties against the fields of a trace. Message arrows are ignored because they are only inferred.

use super::unclear::{UNNAMED, mentions};
use super::wording::{Reading, SUBJECT};
use super::{
    APPENDED, APPLIED, COMMAND, COMMIT, LAST_INDEX, LEADER, LIBRARY, MAYBE_LEADER, MAYBE_VOTE, RESTART, ROLE, TERM, VOTE, VOTER,
};
use super::{GUESSED_BORDER, order};
use crate::traces::Trace;
use std::collections::BTreeMap;

pub const ELECTION_SAFETY: &str = "election-safety";
/// Activity in term 0 or 1 at least this long after the first election may belong to the next test. In microseconds.
const FIRST_ELECTION_US: u64 = 1_000_000;
/// The maximum number of lines cited as not understood.
const CITED_MAX: usize = 5;

/// The result of checking a property, from least to most serious.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// No line has the facts that the property needs.
    #[default]
    Untold,
    Passes,
    /// The lines have no conflict, but the run may go on in another execution.
    GuessedBorder,
    /// Some lines look relevant, but they were skipped because their server is not known.
    Unread,
    /// Some lines lack a fact that the property needs, such as the term.
    Incomplete,
    /// Some lines look relevant, but their wording is unknown.
    Unclear,
    /// The only server that takes a role wins a term twice, so its name may stand for several.
    Namesakes,
    /// Two lines conflict, but a correct program could have logged them.
    Suspect,
    Violated,
}

#[derive(Debug, Default)]
pub struct Verdict {
    pub outcome: Outcome,
    /// Number of lines that were checked.
    pub lines: u64,
    /// The events that first produced this outcome, as indexes into the trace.
    pub evidence: Vec<u32>,
}

impl Verdict {
    fn record(&mut self, outcome: Outcome, evidence: &[u32]) {
        self.lines += 1;
        if outcome > self.outcome {
            (self.outcome, self.evidence) = (outcome, evidence.to_vec());
        }
    }

    /// Cites lines that were not understood, unless a conflict matters more.
    fn doubt(&mut self, trace: &Trace, events: impl Iterator<Item = u32>) {
        let mut cited: Vec<u32> = Vec::new();
        let words = |n: u32| trace.message(&trace.events[n as usize]).chars().filter(|letter| letter.is_alphabetic());
        for n in events {
            // Two lines in the same words show what the numbers in them mean.
            if cited.len() < CITED_MAX && cited.iter().filter(|other| words(**other).eq(words(n))).count() < 2 {
                cited.push(n);
            }
        }
        if !cited.is_empty() && self.outcome < Outcome::Unclear {
            (self.outcome, self.evidence) = (Outcome::Unclear, cited);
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
struct Unique<'a, Key> {
    seen: BTreeMap<Key, (&'a str, Source)>,
    /// True if one value always has the same spelling.
    exact: bool,
    verdict: Verdict,
}

impl<'a, Key: Copy + Ord> Unique<'a, Key> {
    fn claim(&mut self, key: Option<Key>, value: &'a str, source: Source) {
        let Some(key) = key else { return self.verdict.record(Outcome::Incomplete, &[source.event]) };
        let (known, first) = *self.seen.entry(key).or_insert((value, source));
        // Two print statements may format one command differently.
        let alike = self.exact || ['{', ':', '-', ' '].iter().all(|sign| known.contains(*sign) == value.contains(*sign));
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

/// A line that may announce a leader or grant a vote.
struct Unclear<'a> {
    event: u32,
    host: &'a str,
    /// The leader or the candidate.
    named: &'a str,
    /// The term on the line, or else on the host's latest line that has one.
    term: Option<u64>,
    /// True if the line itself has the term.
    stated: bool,
}

#[derive(Default)]
struct Checker<'a> {
    cluster: u32,
    /// The time at which the current cluster elected its first leader, in microseconds.
    elected_us: Option<u64>,
    /// The term of each server's current candidacy or leadership; `None` if it is a follower or logged no term.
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
    /// For each term, the highest index that its leader committed.
    committed: BTreeMap<u64, (u64, Source)>,
    /// The term and the last index of each new leader that logs both.
    last_indexes: Vec<(u64, u64, Source)>,
    /// Two lines in which one name wins the same term, and which two servers may have written.
    namesakes: Option<[u32; 2]>,
    /// The first line of a library with each term and wording of a victory.
    victories: BTreeMap<(u64, &'a str), u32>,
    /// True if all lines of servers have the same host.
    has_one_server: bool,
    /// The leader of each term.
    leaders: Unique<'a, u64>,
    /// The candidate of each term and voter.
    votes: Unique<'a, (u64, &'a str)>,
    /// The command of each term and index.
    appended: Unique<'a, (u64, u64)>,
    /// The command of each index.
    applied: Unique<'a, u64>,
    /// The line on which a server became leader without a term, until its next role. A second line may still give the term.
    termless: BTreeMap<&'a str, u32>,
    unclear_leaders: Vec<Unclear<'a>>,
    unclear_votes: Vec<Unclear<'a>>,
    /// Each server's highest term, if the log does not show whether it came before another server's line.
    unordered_terms: BTreeMap<&'a str, u64>,
    /// The number of times that each server of a library started again in term 0.
    resets: BTreeMap<&'a str, u32>,
    completeness: Verdict,
    terms: Rising<'a>,
    commits: Rising<'a>,
}

/// Checks a trace. Returns each property's id with its verdict.
pub fn check(reading: &Reading<'_>) -> [(&'static str, Verdict); 7] {
    let trace = reading.trace;
    let names_shard = |text: &str| text.contains("shard") || text.contains("Shard") || text.contains("region_id");
    let sharded = ["5A", "5B", "5C"].iter().any(|lab| trace.name.contains(lab))
        || names_shard(&trace.name)
        || trace.fields.iter().any(|name| name == "region_id")
        || trace.events.iter().any(|event| names_shard(trace.message(event)));
    let has_one_server = trace.hosts.iter().filter(|host| !host.events.is_empty() && !is_client(&host.name)).count() == 1;
    let mut checker = Checker { sharded, has_one_server, unordered_terms: order::unordered_terms(trace), ..Checker::default() };
    for n in order::of(trace) {
        if reading.field(n, LIBRARY).is_some() { checker.read_exact(reading, n) } else { checker.read(reading, n) }
    }
    checker.finish(reading);
    let mut verdicts = [
        (ELECTION_SAFETY, checker.leaders.verdict),
        ("one-vote", checker.votes.verdict),
        ("log-matching", checker.appended.verdict),
        ("leader-completeness", checker.completeness),
        ("state-machine-safety", checker.applied.verdict),
        ("terms-rise", checker.terms.verdict),
        ("commits-rise", checker.commits.verdict),
    ];
    if trace.fields.iter().any(|name| name == GUESSED_BORDER) {
        for (_, verdict) in &mut verdicts {
            if verdict.outcome == Outcome::Passes {
                verdict.outcome = Outcome::GuessedBorder;
            }
        }
    }
    verdicts
}

fn is_client(host: &str) -> bool {
    host.strip_prefix('C').is_some_and(|number| number.parse::<u64>().is_ok())
}

impl<'a> Checker<'a> {
    fn read(&mut self, reading: &'a Reading<'a>, n: u32) {
        let (trace, event) = (reading.trace, &reading.trace.events[n as usize]);
        let text = |name: &str| reading.field(n, name);
        let number = |name: &str| text(name)?.parse::<u64>().ok();
        let (host, term, role, at_us) = (trace.host(event), number(TERM), text(ROLE), event.at_us.unwrap_or(0));
        let vote = reading.server(n, VOTE);
        if let Some(subject) = reading.server(n, SUBJECT).filter(|subject| *subject != host) {
            // A report about another server may come late, so it says nothing about that server's present term.
            let source = Source { event: n, cluster: self.cluster, sure: !self.sharded };
            return match vote {
                Some(vote) => self.vote(subject, vote, term, source),
                None => self.leaders.claim(term, subject, source),
            };
        }
        let own_term = term.filter(|_| role.or(vote).is_some());
        if own_term.is_some_and(|term| self.may_start_cluster(trace, host, term, at_us)) {
            (self.cluster, self.elected_us) = (self.cluster + 1, None);
        }
        let source = Source { event: n, cluster: self.cluster, sure: !self.sharded };
        self.mentioned.extend(term.map(|term| (host, term)));
        if let Some(term) = own_term {
            // A killed server may time out once more and vote for itself, after its successor has started.
            if let Some((last, _)) = self.terms.last.get(host).filter(|(last, _)| *last > term)
                && let Some((vote, earlier)) = self.votes.seen.get_mut(&(*last, host))
            {
                earlier.sure &= *vote != host;
            }
            self.terms.claim(host, term, source);
        }
        if let Some(role) = role {
            if role == "leader" {
                self.look_for_namesake(trace, term, n);
            }
            self.take_role(host, role, term, source);
        }
        if role == Some("leader") {
            self.elected_us.get_or_insert(at_us);
            if let (Some(term), Some(last)) = (term, number(LAST_INDEX)) {
                self.last_indexes.push((term, last, source));
            }
        }
        if let Some(vote) = vote {
            self.vote(host, vote, term, source);
        }
        let known = self.mentioned.get(host).copied();
        let unclear =
            |name| Some(Unclear { event: n, host, named: reading.server(n, name)?, term: known, stated: term.is_some() });
        self.unclear_leaders.extend(unclear(MAYBE_LEADER));
        // A candidate's line about a server that seeks no votes is about a request or its reply.
        let campaign = self.candidacies.get(host).copied().flatten().filter(|term| Some(*term) >= known);
        let canvasses =
            |line: &Unclear<'_>| line.named != UNNAMED && self.candidacies.get(line.named).copied().flatten() < campaign;
        self.unclear_votes.extend(unclear(MAYBE_VOTE).filter(|line| !canvasses(line)));
        if let Some((index, command)) = number(APPENDED).zip(text(COMMAND)) {
            self.appended.claim(term.map(|term| (term, index)), command, source);
        }
        if let Some((index, command)) = number(APPLIED).zip(text(COMMAND)) {
            self.applied.claim(Some(index), command, source);
        }
        if let Some(index) = number(COMMIT) {
            self.commits.claim(host, index, source);
            let leads = |term: &u64| self.leaders.seen.get(term).is_some_and(|(leader, _)| *leader == host);
            if let Some(term) = term.filter(leads)
                && self.committed.get(&term).is_none_or(|(highest, first)| *highest < index || first.cluster != self.cluster)
            {
                self.committed.insert(term, (index, source));
            }
        }
    }

    /// Reads a line of a library. Its wording leaves no doubt, and the order of different servers' lines does not matter.
    fn read_exact(&mut self, reading: &'a Reading<'a>, n: u32) {
        let (host, text) = (reading.trace.host(&reading.trace.events[n as usize]), |name| reading.field(n, name));
        let term = text(TERM).and_then(|term| term.parse().ok());
        (self.leaders.exact, self.votes.exact) = (true, true);
        if text(RESTART).is_some() && self.terms.last.remove(host).is_some_and(|(last, _)| last > 0 && term == Some(0)) {
            *self.resets.entry(host).or_default() += 1;
        }
        let source = Source { event: n, cluster: self.resets.get(host).copied().unwrap_or(0), sure: true };
        if let Some(term) = term {
            self.terms.claim(host, term, source);
            if text(ROLE) == Some("leader") && self.has_one_server {
                self.look_for_second_victory(reading.trace, term, n);
            }
        }
        if let Some(leader) = text(LEADER).or((text(ROLE) == Some("leader")).then_some(host)) {
            self.leaders.claim(term, leader, source);
        }
        if let Some((voter, candidate)) = text(VOTE).map(|vote| (host, vote)).or(text(VOTER).map(|voter| (voter, host))) {
            self.votes.claim(term.map(|term| (term, voter)), candidate, source);
        }
    }

    fn take_role(&mut self, host: &'a str, role: &str, term: Option<u64>, source: Source) {
        if role == "candidate" {
            self.candidacies.insert(host, term);
        }
        // A server that has since mentioned a higher term may have won that one.
        let campaign = self.campaigns.remove(host).flatten().filter(|term| self.mentioned.get(host) <= Some(term));
        let led = term.or(campaign).filter(|_| role == "leader");
        self.campaigns.insert(host, if role == "candidate" { term } else { led });
        if role == "leader" && led.is_none() {
            self.termless.entry(host).or_insert(source.event);
        } else if let Some(earlier) = self.termless.remove(host).filter(|_| led.is_none()) {
            self.leaders.verdict.record(Outcome::Incomplete, &[earlier]);
        }
        if led.is_some() {
            self.leaders.claim(led, host, source.sure_if(term.is_some()));
        }
    }

    fn vote(&mut self, voter: &'a str, candidate: &'a str, term: Option<u64>, source: Source) {
        self.old_terms |= term == Some(0) && candidate != voter;
        let key = term.or_else(|| *self.candidacies.get(candidate)?).map(|term| (term, voter)).filter(|_| candidate != UNNAMED);
        // A new candidate may log its own vote before it increments the term.
        let early = candidate == voter && key.is_some_and(|key| self.votes.seen.contains_key(&key));
        // A candidate may log its requests as "vote to S2".
        let campaigns = |server| term.is_some() && self.candidacies.get(server) == Some(&term);
        let asks = campaigns(voter) && !campaigns(candidate);
        let sure = !early && !asks && term.is_some_and(|term| candidate == voter || self.may_seek_votes(candidate, term));
        self.votes.claim(key, candidate, source.sure_if(sure));
        self.supporters.extend(term.filter(|_| candidate != voter).map(|term| (voter, term)));
    }

    /// Notes a second victory of one name in a term, if that name may be a port, a thread or a file that several servers share.
    fn look_for_namesake(&mut self, trace: &Trace, term: Option<u64>, n: u32) {
        let event = &trace.events[n as usize];
        let campaign = self.campaigns.get(trace.host(event)).copied().flatten();
        let Some((leader, first)) = term.or(campaign).and_then(|term| self.leaders.seen.get(&term)) else { return };
        let earlier = &trace.events[first.event as usize];
        // Without a term, a line in other words is a remark on the same victory.
        if term.is_none() && trace.message(earlier) != trace.message(event) {
            return;
        }
        let is_name_in_doubt = trace.source(earlier).0 != trace.source(event).0 || self.has_one_server;
        if *leader == trace.host(event) && is_name_in_doubt {
            self.namesakes.get_or_insert([first.event, n]);
        }
    }

    /// The same for a library, which may report one victory in two wordings. A line with the same time is a copy.
    fn look_for_second_victory(&mut self, trace: &'a Trace, term: u64, n: u32) {
        let event = &trace.events[n as usize];
        let first = *self.victories.entry((term, trace.message(event))).or_insert(n);
        let is_copy = event.at_us.is_some() && event.at_us == trace.events[first as usize].at_us;
        if first != n && !is_copy {
            self.namesakes.get_or_insert([first, n]);
        }
    }

    /// Compares each new leader's log with the commits of earlier terms. The order of the lines plays no part, because the
    /// servers' clocks may differ.
    fn check_completeness(&mut self) {
        let mut highest: Option<(u64, Source)> = None;
        for commit in self.committed.values_mut() {
            if let Some(earlier) = highest.filter(|(index, source)| *index > commit.0 && source.cluster == commit.1.cluster) {
                *commit = earlier;
            }
            highest = Some(*commit);
        }
        for &(term, last, source) in &self.last_indexes {
            if let Some((_, &(index, commit))) = self.committed.range(..term).next_back() {
                self.completeness.compare((last < index).then_some(commit), source);
            }
        }
    }

    /// Cites the lines that could not be judged. An unclear line is harmless if an understood line states the same.
    fn finish(&mut self, reading: &Reading<'_>) {
        let trace = reading.trace;
        self.check_completeness();
        // If other servers take roles too, the names do tell servers apart.
        if let Some(lines) = self.namesakes.filter(|_| self.campaigns.len() <= 1) {
            self.leaders.verdict.record(Outcome::Namesakes, &lines);
        }
        if reading.unread.is_some() {
            for verdict in [&mut self.leaders.verdict, &mut self.votes.verdict] {
                verdict.outcome = verdict.outcome.max(Outcome::Unread);
            }
        }
        if let Some(first) = self.termless.values().min() {
            self.leaders.verdict.record(Outcome::Incomplete, &[*first]);
        }
        let Unique { seen: leaders, verdict, .. } = &mut self.leaders;
        let led = |line: &Unclear<'_>| {
            let mut terms = leaders.range(line.term.unwrap_or(0)..).take(if line.stated { 1 } else { 2 });
            terms.any(|(term, (leader, _))| *leader == line.named && (!line.stated || Some(*term) == line.term))
        };
        verdict.doubt(trace, self.unclear_leaders.iter().filter(|line| !led(line)).map(|line| line.event));
        if verdict.outcome == Outcome::Untold {
            verdict.evidence = mentions(trace, CITED_MAX);
        }
        let Unique { seen: votes, verdict, .. } = &mut self.votes;
        // A line that names its term and its candidate hides no conflict if all other lines of that voter and term agree.
        let mut candidates = BTreeMap::new();
        for line in &self.unclear_votes {
            let agreed = candidates.entry((line.term, line.host)).or_insert(line.named);
            *agreed = if *agreed == line.named { line.named } else { UNNAMED };
        }
        let voted = |line: &Unclear<'_>| {
            let known = |term: u64| votes.get(&(term, line.host)).is_some_and(|(vote, _)| [*vote, UNNAMED].contains(&line.named));
            let term = line.term.unwrap_or(0);
            let alone = !votes.contains_key(&(term, line.host)) && candidates[&(line.term, line.host)] != UNNAMED;
            known(term) || if line.stated { alone } else { known(term.saturating_add(1)) }
        };
        verdict.doubt(trace, self.unclear_votes.iter().filter(|line| !voted(line)).map(|line| line.event));
    }

    /// Whether a vote for this candidate in this term is consistent with the earlier lines.
    fn may_seek_votes(&self, candidate: &str, term: u64) -> bool {
        // The voter may have logged its old term.
        let ahead = self
            .terms
            .last
            .get(candidate)
            .map(|(own, _)| own)
            .max(self.mentioned.get(candidate))
            .max(self.unordered_terms.get(candidate))
            > Some(&term);
        // Some programs store the leader in votedFor.
        let leads = self.leaders.seen.get(&term).is_some_and(|(leader, _)| *leader == candidate);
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
