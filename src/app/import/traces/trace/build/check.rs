//! The strict check: each event's vector clock must dominate the clocks of its predecessors.

use super::{Build, NOWHERE, SLICE_COST, Stage};
use crate::finding::Finding;
use crate::traces::trace::draft::Raw;
use crate::traces::trace::range;
use netsplit_base::sorted;
use netsplit_base::time::{MS, SECOND};
use std::cmp::Reverse;

/// A summary of the events' timestamps.
#[derive(Debug, Default)]
pub(super) struct Times {
    /// The number of events without a time, and the first of them.
    missing: Option<(u64, u32)>,
    /// The events whose time is earlier than that of a cause, if any.
    back: Option<Back>,
}

impl Times {
    /// Whether all events have times and none is earlier than a cause.
    pub(super) fn order(&self) -> bool {
        self.missing.is_none() && self.back.is_none()
    }
}

/// A summary of the events whose time is earlier than that of a cause.
#[derive(Clone, Copy, Debug)]
struct Back {
    count: u64,
    reason: Reason,
    /// The first such event with that reason; `known` is its cause with the later time.
    first: u32,
    known: u32,
    last: u32,
}

/// Why an event's time is earlier than that of its cause. The last one that occurs in this list is reported.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd)]
enum Reason {
    /// The event's time is that of its cause, cut to whole seconds or milliseconds.
    Precision,
    OwnClock,
    Skew,
}

impl Reason {
    /// `None` if the times are in order, or one is missing.
    fn of(event: Raw, cause: Raw) -> Option<Reason> {
        let (own_us, cause_us) = event.at_us.zip(cause.at_us)?;
        if own_us >= cause_us {
            None
        } else if [MS, SECOND].into_iter().any(|unit| cause_us - cause_us % unit == own_us) {
            Some(Reason::Precision)
        } else if event.host == cause.host {
            Some(Reason::OwnClock)
        } else {
            Some(Reason::Skew)
        }
    }

    fn code(self) -> &'static str {
        match self {
            Reason::Precision => "time-coarse",
            Reason::OwnClock => "time-own-back",
            Reason::Skew => "time-back",
        }
    }
}

/// The relation of a predecessor to the event being checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Relation {
    /// The previous event on the same host.
    Before,
    /// An event on another host that the checked event's clock refers to.
    Known,
}

impl Build {
    pub(super) fn check(&mut self) {
        let Some(raw) = self.checking.take() else { return self.begin_check() };
        while let Some(&source) = self.sources.get(self.sources_checked) {
            if self.cost >= SLICE_COST {
                self.checking = Some(raw);
                return;
            }
            self.sources_checked += 1;
            let Raw { host, n, clock, .. } = self.draft.raws[source as usize];
            let Raw { host: own, direct, .. } = self.draft.raws[raw as usize];
            if let Some(reason) = Reason::of(self.draft.raws[raw as usize], self.draft.raws[source as usize]) {
                let back = self.times.back.get_or_insert(Back { count: 1, reason, first: raw, known: source, last: raw });
                if reason > back.reason {
                    *back = Back { reason, first: raw, known: source, ..*back };
                }
                back.count += u64::from(back.last != raw);
                back.last = raw;
            }
            // While all clocks are consistent, knowing an event implies knowing everything it knew.
            if self.clean && host != own && self.vector.via(host) >= n {
                continue;
            }
            self.cost += clock.1 as usize;
            let relation = if host == own { Relation::Before } else { Relation::Known };
            if direct { self.merge_in(source, relation) } else { self.compare(raw, source, relation) }
        }
        self.end_check(raw);
    }

    /// Loads the next event's clock and lists its predecessors: the previous event on its host, then the others by descending
    /// Lamport time.
    fn begin_check(&mut self) {
        let Some(&raw) = self.sequence.get(self.at) else { return self.end_checks() };
        self.at += 1;
        let Raw { at_us, direct, clock, .. } = self.draft.raws[raw as usize];
        if at_us.is_none() {
            let (count, first) = self.times.missing.unwrap_or((0, raw));
            self.times.missing = Some((count + 1, first));
        }
        self.vector.begin();
        if !direct {
            self.cost += clock.1 as usize;
            for at in range(clock) {
                let (host, count) = self.draft.clocks[at];
                self.vector.set(host, count);
            }
        }
        self.sources_checked = 0;
        self.sources.clear();
        self.sources.extend(self.before(raw));
        let grown = self.sources.len();
        self.sources.extend(self.grown[range(self.grew[raw as usize])].iter().filter(|other| **other != NOWHERE));
        let depth = &self.order.depth;
        if self.sources.len() > grown + 1 {
            sorted::sort_by_key(&mut self.sources[grown..], |other| Reverse(depth[*other as usize]));
        }
        self.checking = Some(raw);
    }

    /// Records an event's parents, once all its predecessors are checked.
    fn end_check(&mut self, raw: u32) {
        if self.draft.raws[raw as usize].direct {
            self.complete(raw);
        }
        let own = self.draft.raws[raw as usize].host;
        let grew = range(self.grew[raw as usize]);
        self.cost += grew.len();
        let from = self.parents.len() as u32;
        for at in grew {
            let other = self.grown[at];
            if other == NOWHERE {
                continue;
            }
            let Raw { host, n, .. } = self.draft.raws[other as usize];
            if host != own && self.vector.via(host) < n {
                self.parents.push(other);
            }
        }
        self.parents_of[raw as usize] = (from, self.parents.len() as u32 - from);
    }

    fn end_checks(&mut self) {
        self.report_times();
        self.cursors = vec![0; self.draft.hosts.len()];
        self.place = vec![NOWHERE; self.draft.raws.len()];
        for host in 0..self.draft.hosts.len() as u32 {
            self.offer(host);
        }
        self.events.reserve_exact(self.sequence.len());
        self.to(Stage::Merge);
    }

    /// Reports missing or contradictory times. Such times are shown but do not order events.
    fn report_times(&mut self) {
        let events = self.sequence.len() as u64;
        if let Some((n, first)) = self.times.missing.filter(|(n, _)| *n < events) {
            let raw = self.draft.raws[first as usize];
            self.draft.find_at(&self.texts.file, raw.clock_at, Finding::notice("time-missing", &[("n", &n.to_string())]));
        }
        if let Some(Back { count: n, reason, first, known, .. }) = self.times.back {
            let [raw, known] = [first, known].map(|raw| self.draft.raws[raw as usize]);
            let (n, line, host) = (n.to_string(), self.texts.file.cite(known.line), &self.draft.hosts[known.host as usize]);
            let finding = Finding::notice(reason.code(), &[("n", &n), ("host", host), ("line", &line)]);
            self.draft.find_at(&self.texts.file, raw.clock_at, finding);
        }
    }

    /// Checks that the current event's vector dominates that of a predecessor.
    fn compare(&mut self, raw: u32, other: u32, relation: Relation) {
        let known = self.draft.raws[other as usize];
        for at in range(known.clock) {
            let (host, count) = self.draft.clocks[at];
            if host != known.host || relation == Relation::Before {
                self.vector.learn(host, count);
            }
            let is = self.vector.get(host);
            if count <= is {
                continue;
            }
            let name = |host: u32| self.draft.hosts[host as usize].clone();
            let own = self.draft.raws[raw as usize].host;
            let (line, count, is) = (self.texts.file.cite(known.line), count.to_string(), is.to_string());
            let finding = match relation {
                Relation::Before => {
                    let args = [("host", &*name(own)), ("was", &count), ("other", &name(host)), ("line", &line), ("is", &is)];
                    Finding::error("clock-back", &args)
                }
                Relation::Known => {
                    let (n, other) = (known.n.to_string(), name(host));
                    let args = [
                        ("n", &*n),
                        ("host", &name(known.host)),
                        ("line", &line),
                        ("knows", &count),
                        ("other", &other),
                        ("is", &is),
                    ];
                    Finding::error("clock-merge", &args)
                }
            };
            self.find_entry(raw, host, finding);
            return;
        }
    }

    /// Merges another event's clock into that of the event being checked, which lists only direct predecessors.
    fn merge_in(&mut self, other: u32, relation: Relation) {
        let known = self.draft.raws[other as usize];
        for at in range(known.clock) {
            let (host, count) = self.draft.clocks[at];
            if host != known.host || relation == Relation::Before {
                self.vector.learn(host, count);
            }
            self.vector.raise(host, count);
        }
    }

    /// Stores the merged clock, plus the event's own count, as the event's full vector clock.
    fn complete(&mut self, raw: u32) {
        let Raw { host, n, .. } = self.draft.raws[raw as usize];
        self.vector.raise(host, n);
        let from = self.draft.clocks.len() as u32;
        self.vector.list.sort_unstable();
        self.cost += self.vector.list.len();
        for at in 0..self.vector.list.len() {
            let host = self.vector.list[at];
            self.draft.clocks.push((host, self.vector.get(host)));
        }
        self.draft.raws[raw as usize].clock = (from, self.vector.list.len() as u32);
    }
}
