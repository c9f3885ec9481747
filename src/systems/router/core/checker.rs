//! A health checker: it checks each region at its own pace, and changes its vote only after several results in a row.
//!
//! As in Route 53's HTTP checks, connecting and replying have separate time limits, and the interval counts from the result of one
//! check to the start of the next. So each region has its own schedule. The checker reports when a vote changes, and otherwise
//! once per interval.

mod version_1;

use super::config::{CheckerConfig, Config, Regions};
use super::decisions;
use super::message::{Message, Timer};
use super::notes;
use super::role::Role;
use netsplit_base::encode::items;
use netsplit_base::{LocalTime, NodeId, Note, encode_fields};
use netsplit_node::{Effects, Input};
use std::sync::Arc;

/// A checker.
#[derive(Clone, Debug)]
pub struct Checker {
    config: Arc<Config>,
    /// Index among the nodes of this role.
    at: usize,
    /// How many times it has checked the first region.
    rounds: u32,
    views: Vec<View>,
    /// The current or next check of each region.
    probes: Vec<Probe>,
    /// Regions without a result since it started. After a restart, a result is a passed check or a reached threshold.
    undecided: Regions,
    has_restarted: bool,
    has_reported: bool,
    results: Vec<CheckResult>,
}

// Each view follows the probe of its region.
encode_fields!(Checker {
    rounds, undecided, has_restarted, has_reported,
    probes => items(probes.iter().zip(views));
    skip config, at, views, results
});

#[derive(Clone, Copy, Debug, Default)]
struct Probe {
    n: u32,
    is_connected: bool,
    /// When the check times out or, between checks, when the next one starts; microseconds on the checker's clock.
    due_us: u64,
}

encode_fields!(Probe { n, is_connected, due_us });

/// A health checker's view of one region.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct View {
    /// It considers it healthy.
    pub is_healthy: bool,
    /// The results in a row that speak against that.
    pub against: u32,
    /// A reply is still to come.
    pub waits: bool,
}

encode_fields!(View { is_healthy, against, waits });

/// A result of the last step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CheckResult {
    /// Index of the region.
    pub region: u8,
    /// The region's reply; `None` on timeout.
    pub reply: Option<bool>,
}

impl Checker {
    /// Before its first start. It counts failures as if every region were healthy, but reports nothing until it knows.
    pub fn new(at: usize, config: Arc<Config>) -> Checker {
        let views = vec![View { is_healthy: true, against: 0, waits: false }; config.regions.len()];
        let (probes, undecided) = (vec![Probe::default(); views.len()], config.all_regions());
        Checker {
            config,
            at,
            rounds: 0,
            views,
            probes,
            undecided,
            has_restarted: false,
            has_reported: false,
            results: Vec::new(),
        }
    }

    /// The health checker's configuration.
    pub fn config(&self) -> &CheckerConfig {
        &self.config.checkers[self.at]
    }

    /// Its current view of each region.
    pub fn views(&self) -> &[View] {
        &self.views
    }

    /// How many checks it has made.
    pub fn checks(&self) -> u32 {
        self.rounds
    }

    /// Whether it has sent a report since it started.
    pub(crate) fn has_reported(&self) -> bool {
        self.has_reported
    }

    /// The regions that it considers healthy.
    pub fn healthy(&self) -> Regions {
        let healthy = |set: Regions, (view, region): (&View, u8)| set.set(region, view.is_healthy);
        self.views.iter().zip(0..).fold(Regions::default(), healthy)
    }

    /// The results of the last step.
    pub fn results(&self) -> &[CheckResult] {
        &self.results
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Role>, out: &mut Effects<Role>) {
        self.results.clear();
        let now_us = now.monotonic_us;
        match input {
            // Health checkers are not coordinated, so each starts at its own time.
            Input::Started { .. } => {
                self.has_restarted = now_us > 0;
                out.set_timer(Timer::Check, 0, self.config().interval_us);
            }
            input if self.config.old.checks_in_rounds => self.handle_in_rounds(&input, out),
            Input::Timer(Timer::Check) => self.connect(now_us, out),
            Input::Timer(Timer::Reply) => self.finish(now_us, self.due(now_us, true), None, out),
            Input::Timer(Timer::Report) => self.report(out),
            Input::Message { from, message: Message::Connected { n } } => {
                if let Some(region) = self.awaited(now_us, from, n, false) {
                    let due_us = now_us + self.config().timeout_us;
                    self.probes[usize::from(region)] = Probe { n, is_connected: true, due_us };
                    out.send(from, Message::Check { n });
                    self.arm(now_us, out);
                }
            }
            Input::Message { from, message: Message::Checked { n, well } } => {
                if let Some(region) = self.awaited(now_us, from, n, true) {
                    self.finish(now_us, Regions::only(region), Some(well), out);
                }
            }
            _ => {}
        }
    }

    /// The regions whose check has timed out, if `waits`; otherwise those whose next check is due.
    fn due(&self, now_us: u64, waits: bool) -> Regions {
        let is_due = |at: usize| self.views[at].waits == waits && self.probes[at].due_us <= now_us;
        self.config.all_regions().filter(|region| is_due(region.into()))
    }

    /// The region that sent a message, if its check is waiting for that message and has not timed out.
    fn awaited(&self, now_us: u64, from: NodeId, n: u32, is_connected: bool) -> Option<u8> {
        let region = self.config.region_at(from)?;
        let (view, probe) = (self.views[usize::from(region)], self.probes[usize::from(region)]);
        (view.waits && (probe.n, probe.is_connected) == (n, is_connected) && now_us <= probe.due_us).then_some(region)
    }

    fn connect(&mut self, now_us: u64, out: &mut Effects<Role>) {
        // Checks are numbered by the clock, so a reply from before a restart matches none of them.
        let probe = Probe { n: now_us as u32, is_connected: false, due_us: now_us + self.config().connect_timeout_us };
        let due = self.due(now_us, false);
        for region in due.iter() {
            self.views[usize::from(region)].waits = true;
            self.probes[usize::from(region)] = probe;
            out.send(self.config.region(region), Message::Connect { n: probe.n });
        }
        self.rounds = self.rounds.wrapping_add(due.has(0).into());
        self.arm(now_us, out);
    }

    /// Ends the checks of these regions with the same result.
    fn finish(&mut self, now_us: u64, regions: Regions, reply: Option<bool>, out: &mut Effects<Role>) {
        let mut has_news = !self.has_reported;
        for region in regions.iter() {
            has_news |= self.conclude(region, reply, out);
            self.probes[usize::from(region)].due_us = now_us + self.config().interval_us;
            if self.views[usize::from(region)].against == 0 || !self.has_restarted {
                self.undecided = self.undecided.set(region, false);
            }
        }
        // A restarted checker must not vote for a dead region merely because it has not failed often enough yet.
        if has_news && self.undecided.is_empty() {
            self.report(out);
        }
        self.arm(now_us, out);
    }

    /// Sets the timers for the next check and the next timeout.
    fn arm(&self, now_us: u64, out: &mut Effects<Role>) {
        for (timer, waits) in [(Timer::Check, false), (Timer::Reply, true)] {
            let probes = self.probes.iter().zip(&self.views).filter(|(_, view)| view.waits == waits);
            match probes.map(|(probe, _)| probe.due_us.saturating_sub(now_us)).min() {
                Some(after_us) => out.set_timer(timer, after_us, after_us),
                None => out.cancel_timer(timer),
            }
        }
    }

    /// Counts a result. Returns true if it changes the vote.
    fn conclude(&mut self, region: u8, reply: Option<bool>, out: &mut Effects<Role>) -> bool {
        self.results.push(CheckResult { region, reply });
        let (rules, threshold) = (self.config.rules, self.config().threshold);
        let node = u64::from(self.config.region(region).0);
        let view = &mut self.views[usize::from(region)];
        view.waits = false;
        let passes = rules.passes(reply);
        view.against = if passes == view.is_healthy { 0 } else { view.against + 1 };
        let changes = rules.changes_mind(view.against, threshold);
        out.decision(&decisions::JUDGES_CHECK, [node, reply.is_some().into(), (reply == Some(true)).into(), passes.into()]);
        if view.against > 0 {
            out.decision(
                &decisions::COUNTS_RESULTS,
                [node, passes.into(), view.against.into(), threshold.into(), changes.into()],
            );
        }
        if !changes {
            if !passes && view.is_healthy {
                out.note(Note::new(&notes::CHECK_FAILS, [node, view.against.into(), threshold.into()]));
            }
            return false;
        }
        view.is_healthy = passes;
        let kind = if passes { &notes::TAKES_FOR_HEALTHY } else { &notes::TAKES_FOR_DOWN };
        out.note(Note::new(kind, [node, view.against.into()]));
        view.against = 0;
        true
    }

    /// Sends its votes now, and again after an interval: a report may be lost, and DNS counts only recent ones.
    fn report(&mut self, out: &mut Effects<Role>) {
        self.send_votes(out);
        let interval_us = self.config().interval_us;
        out.set_timer(Timer::Report, interval_us, interval_us);
    }

    fn send_votes(&mut self, out: &mut Effects<Role>) {
        self.has_reported = true;
        let healthy = self.healthy();
        out.decision(&decisions::REPORTS, [healthy.len().into(), self.views.len() as u64]);
        out.send(Config::DNS, Message::Report { healthy });
    }
}
