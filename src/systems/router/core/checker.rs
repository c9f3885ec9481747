//! A health checker: it looks at all regions at its own pace, and changes its mind only after several results in a row.

use super::config::{CheckerConfig, Config, Regions};
use super::message::{Message, Timer};
use super::notes;
use super::role::Role;
use crate::base::{Encode, Encoder, NodeId, Note};
use crate::contract::core::{Effects, Input};
use std::sync::Arc;

/// A checker.
#[derive(Clone, Debug)]
pub struct Checker {
    config: Arc<Config>,
    /// Index among the nodes of this role.
    at: usize,
    /// Number of the last check.
    n: u32,
    views: Vec<View>,
    results: Vec<CheckResult>,
}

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

/// A result of the last step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CheckResult {
    /// Index of the region.
    pub region: u8,
    /// The region's reply; `None` on timeout.
    pub reply: Option<bool>,
}

impl Checker {
    /// Before its first start. Until it knows better, a checker considers every region healthy.
    pub fn new(at: usize, config: Arc<Config>) -> Checker {
        let views = vec![View { is_healthy: true, against: 0, waits: false }; config.regions.len()];
        Checker { config, at, n: 0, views, results: Vec::new() }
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
        self.n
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

    pub(super) fn handle(&mut self, input: Input<Role>, out: &mut Effects<Role>) {
        self.results.clear();
        match input {
            // Health checkers are not coordinated, so each starts at its own time.
            Input::Started { .. } => out.set_timer(Timer::Check, 0, self.config().interval_us),
            Input::Timer(Timer::Check) => self.check(out),
            Input::Timer(Timer::Reply) => {
                self.miss(out);
                self.report(out);
            }
            Input::Message { from, message: Message::Checked { n, well } } => self.hear(from, n, well, out),
            _ => {}
        }
    }

    fn check(&mut self, out: &mut Effects<Role>) {
        if self.miss(out) {
            self.report(out);
        }
        self.n = self.n.wrapping_add(1);
        self.views.iter_mut().for_each(|view| view.waits = true);
        for region in 0..self.views.len() as u8 {
            out.send(self.config.region(region), Message::Check { n: self.n });
        }
        let &CheckerConfig { interval_us, timeout_us, .. } = self.config();
        out.set_timer(Timer::Check, interval_us, interval_us);
        out.set_timer(Timer::Reply, timeout_us, timeout_us);
    }

    /// Counts missing replies as failed checks. Returns true if a health status changed.
    fn miss(&mut self, out: &mut Effects<Role>) -> bool {
        let mut changed = false;
        for region in 0..self.views.len() as u8 {
            changed |= self.views[usize::from(region)].waits && self.conclude(region, None, out);
        }
        changed
    }

    fn hear(&mut self, from: NodeId, n: u32, well: bool, out: &mut Effects<Role>) {
        let Some(region) = self.config.region_at(from) else { return };
        if n == self.n && self.views[usize::from(region)].waits && self.conclude(region, Some(well), out) {
            self.report(out);
        }
    }

    fn conclude(&mut self, region: u8, reply: Option<bool>, out: &mut Effects<Role>) -> bool {
        self.results.push(CheckResult { region, reply });
        let (rules, threshold) = (self.config.rules, self.config().threshold);
        let node = u64::from(self.config.region(region).0);
        let view = &mut self.views[usize::from(region)];
        view.waits = false;
        let passes = rules.passes(reply);
        view.against = if passes == view.is_healthy { 0 } else { view.against + 1 };
        if !rules.changes_mind(view.against, threshold) {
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

    fn report(&self, out: &mut Effects<Role>) {
        out.send(Config::DNS, Message::Report { healthy: self.healthy() });
    }
}

impl Encode for Checker {
    fn encode(&self, to: &mut Encoder) {
        to.u32(self.n);
        for view in &self.views {
            to.bool(view.is_healthy);
            to.u32(view.against);
            to.bool(view.waits);
        }
    }
}
