//! A seed of a linked node or a program file begins *lean*: it records no steps, message bodies or states of the service, and so cannot go back.
//!
//! A failure, a link and the test's own look at the lab need those records. A replay of the same actions then takes the run's place.
//! It exchanges JSON with the node, as the page does, so each report also proves that both ways give one run.

use super::replay::quietly;
use super::source::Source;
use super::twins::advice;
use super::{Case, Driver, Failure, Tested};
use crate::playback::Playback;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::program_file::{name_in, set_lean};
use netsplit_timeline::{Config, Session};
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;

/// The memory for checkpoints, and that for the trace. A test seldom goes back in time, so it needs less than the page.
const CACHE_BYTES: usize = 8 << 20;

impl Case {
    /// Whether the servers run a linked node or a file, and the test makes all actions itself.
    pub fn begins_lean(&self) -> bool {
        let Source { plan, link, .. } = &self.source;
        link.is_none() && plan.interventions.is_empty() && name_in(plan).is_some()
    }

    /// The playback of a seed, before its first event.
    pub fn open(&self, seed: u64) -> Playback {
        if !self.begins_lean() {
            return self.open_recorded(seed);
        }
        set_lean(true);
        // Only one copy of a lean run can execute events, so a checkpoint would be of no use.
        let mut playback = self.open_with_gap(seed, u64::MAX);
        set_lean(false);
        playback.run.session_mut().record_service(false);
        playback
    }

    fn open_recorded(&self, seed: u64) -> Playback {
        self.open_with_gap(seed, Config::default().checkpoint_gap)
    }

    fn open_with_gap(&self, seed: u64, checkpoint_gap: u64) -> Playback {
        let config = Config { checkpoint_gap, checkpoint_bytes: CACHE_BYTES, trace_bytes: CACHE_BYTES, ..Config::default() };
        let session = Session::open(self.plan(seed), config, toolkit::open).expect("the case has opened this plan");
        self.playback_of(session, Lang::En)
    }
}

/// Whether a playback lacks the records of its past.
pub fn is_lean(playback: &Playback) -> bool {
    playback.run.session().whole().program().is_some_and(|program| program.is_lean)
}

impl Driver<'_> {
    /// Whether some nodes have made their first start, and others are about to.
    pub(super) fn is_starting(&self) -> bool {
        let run = self.playback.run.session().whole();
        let has_not_started = |node: usize| run.status(NodeId(node as u16)) == Some(NodeStatus::NotStarted);
        self.now_us() == 0 && run.executed() > 0 && (0..run.cluster().nodes()).any(has_not_started)
    }

    /// Replaces a lean run with its replay. That happens even if the two differ, which fails the test.
    pub fn record(&mut self) -> Tested<()> {
        if !is_lean(self.playback) {
            return Ok(());
        }
        let plan = self.playback.run.session().plan();
        let lean = std::mem::replace(self.playback, self.case.open_recorded(plan.seed));
        quietly(|| {
            for done in plan.interventions {
                self.seek_moment(done.at);
                _ = self.playback.run.act_at_once(done.action);
            }
            self.seek_moment(lean.run.session().cursor().moment);
        });
        let [first, second] = [&lean, &*self.playback].map(|playback| playback.run.session().whole());
        if first.run_fingerprint() == second.run_fingerprint() && first.violation_count() == second.violation_count() {
            return Ok(());
        }
        let advice = advice(self.case.clones_messages());
        Err(Failure::mistake("The node is not deterministic: this seed's replay differs, and the report describes that", &advice))
    }
}
