//! Decides which lines of a Raft log belong to one run.
//!
//! The reader cuts a log into sections: at each file, at each heading or result of a test, and where time goes back. Sections of
//! the same test are then joined, unless their servers seem to start over. Only a test's heading or result proves that they did,
//! because a cluster that restarts and loses its terms logs the same lines. Any other border is a guess, and prevents a pass.

use super::phrases::{Facts, lower_start};
use super::prefix::Line;
use super::tokens::ROLES;
use super::{ROLE, TERM, VOTE};
use crate::traces::trace::Span;
use std::collections::BTreeMap;

/// The most by which goroutines print out of order, in microseconds.
pub(super) const DISORDER_US: u64 = 50_000;
/// Parts of the words without which an English line reports no role and no vote.
const OF_ELECTIONS: [&str; 8] = ["lead", "follow", "cand", "elect", "win", "won", "vot", "grant"];

/// The test that a section belongs to.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct TestId {
    /// Empty for lines outside a test, and for a file without headings.
    pub(super) name: String,
    /// The number of tests with this name in the file, up to this one.
    pub(super) occurrence: u32,
    /// For lines between tests, which no other file continues, the first line of their file. Otherwise 0.
    pub(super) only_in_file: u32,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct KeptLine {
    /// The time by which the line is ordered, in microseconds.
    pub(super) order_us: u64,
    pub(super) number: u32,
    /// The time that the line states.
    pub(super) at_us: Option<u64>,
}

/// A host's letter and number, and the word before that number. The word tells `S2 starts` from a remark of another server, such
/// as `peer 2 is unreachable`.
type HostName = (char, u64, String);

#[derive(Clone, Copy, Debug)]
struct Activity {
    first_us: u64,
    last_us: u64,
    /// True if the host reports a role or a vote.
    reports: bool,
}

#[derive(Debug, Default)]
pub(super) struct Section {
    pub(super) test: TestId,
    /// The first line of the section's file. After a join, it is that of the later file.
    pub(super) file: u32,
    pub(super) lines: Vec<KeptLine>,
    /// The lines that belong to no server.
    pub(super) skipped: Vec<Span>,
    /// True if the section has a heading or a result of its own.
    pub(super) is_marked: bool,
    /// True if its file has no headings.
    pub(super) is_from_plain_file: bool,
    /// True if its heading may only name a phase of the test before it.
    pub(super) may_be_phase: bool,
    /// True if the run may go on in another section.
    pub(super) has_guessed_border: bool,
    pub(super) spans_files: bool,
    /// True if the times count from a program's start, so that every run covers the same times.
    has_elapsed_times: bool,
    has_times: bool,
    hosts: BTreeMap<HostName, Activity>,
    /// The earliest and the latest time.
    period_us: Option<(u64, u64)>,
    has_reports: bool,
    /// The lowest and the highest term of a role or a vote.
    terms: Option<(u64, u64)>,
}

/// What a section is to an earlier one of the same test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Relation {
    SameRun,
    /// The same run, in which a clock was set back or a line came late.
    Continuation,
    AnotherRun,
    /// Probably another run.
    Guess,
}

impl Section {
    pub(super) fn new(test: TestId, file: u32, is_from_plain_file: bool) -> Section {
        Section { test, file, is_from_plain_file, ..Section::default() }
    }

    pub(super) fn add(&mut self, line: &Line<'_>, kept: KeptLine) {
        let at_us = kept.order_us;
        self.lines.push(kept);
        self.has_times |= line.at_us.is_some();
        self.has_elapsed_times |= line.is_elapsed;
        self.period_us = union(self.period_us, Some((at_us, at_us)));
        let report = report_in(line);
        if let Some(facts) = &report {
            let term = facts.get(TERM).and_then(|term| term.parse().ok());
            self.terms = union(self.terms, term.zip(term));
            self.has_reports = true;
        }
        let mut noun = line.noun.to_ascii_lowercase();
        // A server that goes by its role has several names.
        if ROLES.contains(&noun.as_str()) {
            noun.clear();
        }
        let activity = Activity { first_us: at_us, last_us: at_us, reports: report.is_some() };
        self.add_activity((line.host.0, line.host.1, noun), activity);
    }

    fn add_activity(&mut self, name: HostName, activity: Activity) {
        let known = self.hosts.entry(name).or_insert(activity);
        known.first_us = known.first_us.min(activity.first_us);
        known.last_us = known.last_us.max(activity.last_us);
        known.reports |= activity.reports;
    }

    /// The letter and the number of each host. A host with several names is repeated.
    pub(super) fn hosts(&self) -> impl Iterator<Item = (char, u64)> {
        self.hosts.keys().map(|(letter, number, _)| (*letter, *number))
    }

    pub(super) fn has_reports(&self) -> bool {
        self.has_reports
    }

    /// Whether a line with this time is too early to follow the section's last line.
    pub(super) fn is_after(&self, at_us: u64) -> bool {
        self.lines.last().is_some_and(|last| last.order_us.saturating_sub(at_us) > DISORDER_US)
    }

    /// Whether the section is short enough to be the start of a test's servers, which comes just before its title.
    pub(super) fn is_brief(&self) -> bool {
        self.period_us.is_none_or(|(first_us, last_us)| last_us - first_us <= DISORDER_US)
    }

    /// Whether the section begins in a term that an earlier one has reached, and not with a first election.
    pub(super) fn takes_up_term_of(&self, earlier: &Section) -> bool {
        let (Some((lowest, _)), Some((_, reached))) = (self.terms, earlier.terms) else { return false };
        1 < lowest && lowest <= reached
    }

    pub(super) fn relation_to(&self, earlier: &Section) -> Relation {
        let mut shares_server = false;
        let mut goes_back = false;
        for (name, own) in &self.hosts {
            if let Some(other) = earlier.hosts.get(name)
                && (self.is_member(name, own, earlier) || earlier.is_member(name, other, self))
            {
                shares_server = true;
                goes_back |= other.last_us.saturating_sub(own.first_us) > DISORDER_US;
            }
        }
        let is_same_file = self.file == earlier.file;
        if !shares_server || (is_same_file && !goes_back) {
            return Relation::SameRun;
        }
        if is_same_file {
            return if self.has_only_later_terms(earlier) { Relation::Continuation } else { Relation::Guess };
        }
        self.relation_to_other_file(earlier, goes_back)
    }

    /// The relation to a section of another file that has one of this section's servers.
    fn relation_to_other_file(&self, earlier: &Section, goes_back: bool) -> Relation {
        if self.is_marked && earlier.is_marked && self.has_servers_of(earlier) {
            return Relation::AnotherRun;
        }
        let (first_us, last_us) = self.period_us.unwrap_or_default();
        let (earlier_first_us, earlier_last_us) = earlier.period_us.unwrap_or_default();
        let have_times = self.has_times && earlier.has_times;
        let share_clock = have_times && !self.has_elapsed_times && !earlier.has_elapsed_times;
        let cover_same_time = share_clock && first_us <= earlier_last_us && earlier_first_us <= last_us;
        // With the same members, two runs may have been started together, or two servers may have one name.
        let have_same_members = self.members_report_in(earlier) && earlier.members_report_in(self);
        if cover_same_time && !have_same_members {
            return Relation::SameRun;
        }
        let are_rotated = (have_times && earlier_last_us <= first_us) || (share_clock && last_us <= earlier_first_us);
        if are_rotated && !(self.has_first_election() && earlier.has_first_election()) {
            return Relation::SameRun;
        }
        if !self.has_only_later_terms(earlier) && (earlier.has_reports || !self.has_reports) {
            return Relation::Guess;
        }
        if goes_back { Relation::Continuation } else { Relation::SameRun }
    }

    /// Whether a host of this section shows where a run begins. A stray line makes none, as long as other lines are understood.
    fn is_member(&self, name: &HostName, activity: &Activity, other: &Section) -> bool {
        name.0 == 'S' && (activity.reports || !(self.has_reports || other.has_reports))
    }

    /// What the other section has of each of this one's members.
    fn members_in(&self, other: &Section) -> Vec<Option<Activity>> {
        let mut found = Vec::new();
        for (name, activity) in &self.hosts {
            if self.is_member(name, activity, other) {
                found.push(other.hosts.get(name).copied());
            }
        }
        found
    }

    fn members_report_in(&self, other: &Section) -> bool {
        self.members_in(other).iter().all(|found| found.is_some_and(|there| there.reports == self.has_reports))
    }

    /// Whether both sections are logs of the same cluster: each has lines of the other's members, and one member reports in both.
    fn has_servers_of(&self, other: &Section) -> bool {
        let mut members = self.members_in(other);
        members.extend(other.members_in(self));
        let one_reports_in_both = members.iter().flatten().any(|there| there.reports);
        members.iter().all(Option::is_some) && (one_reports_in_both || !(self.has_reports || other.has_reports))
    }

    fn has_first_election(&self) -> bool {
        self.terms.is_some_and(|(lowest, _)| lowest <= 1)
    }

    /// Whether the section has no election that could be a repetition of an earlier section's.
    fn has_only_later_terms(&self, earlier: &Section) -> bool {
        if !self.has_reports {
            return earlier.has_reports;
        }
        self.terms.zip(earlier.terms).is_some_and(|((lowest, _), (_, reached))| lowest > reached)
    }

    /// Moves the section's lines behind those of an earlier one, so that each server's lines keep their order.
    pub(super) fn move_behind(&mut self, earlier: &Section) {
        let (first_us, last_us) = self.period_us.unwrap_or_default();
        let shift_us = earlier.period_us.unwrap_or_default().1.saturating_sub(first_us);
        for line in &mut self.lines {
            line.order_us = line.order_us.saturating_add(shift_us);
        }
        for activity in self.hosts.values_mut() {
            activity.last_us = activity.last_us.saturating_add(shift_us);
        }
        self.period_us = Some((first_us.saturating_add(shift_us), last_us.saturating_add(shift_us)));
    }

    pub(super) fn join(&mut self, later: Section) {
        self.spans_files |= later.file != self.file;
        self.file = later.file;
        self.lines.extend(later.lines);
        self.skipped.extend(later.skipped);
        self.is_marked |= later.is_marked;
        self.has_times |= later.has_times;
        self.has_elapsed_times |= later.has_elapsed_times;
        self.has_reports |= later.has_reports;
        self.period_us = union(self.period_us, later.period_us);
        self.terms = union(self.terms, later.terms);
        for (name, activity) in &later.hosts {
            self.add_activity(name.clone(), *activity);
        }
    }
}

/// The facts of a server's line that reports a role or a vote.
fn report_in(line: &Line<'_>) -> Option<Facts> {
    // Most lines are about the log, and a search of their text is much faster than the rules.
    let lower = lower_start(line.text);
    let may_report = !lower.is_ascii() || OF_ELECTIONS.iter().any(|part| lower.contains(part));
    if line.host.0 != 'S' || !may_report {
        return None;
    }
    let facts = Facts::read(line);
    if facts.get(ROLE).or(facts.get(VOTE)).is_some() { Some(facts) } else { None }
}

/// The smallest range that covers two ranges, each given by its ends.
fn union(a: Option<(u64, u64)>, b: Option<(u64, u64)>) -> Option<(u64, u64)> {
    let (Some(a), Some(b)) = (a, b) else { return a.or(b) };
    Some((a.0.min(b.0), a.1.max(b.1)))
}
