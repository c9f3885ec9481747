//! Everything that watches a run. A run that waits for an engine is not judged.

use super::Own;
use super::checks::Checks;
use super::journal::Journal;
use netsplit_base::{Encoder, Note};
use netsplit_contract::checker::Checker;
use netsplit_contract::verdict::{Status, Verdict};
use netsplit_sim::trace::Event;
use netsplit_sim::{Deployment, World};

/// The workload's checks, and the records for the views.
#[derive(Clone)]
pub struct Observer {
    pub(super) checks: Checks,
    pub(super) journal: Journal,
}

impl Checker<Own> for Observer {
    fn step(&mut self, event: &Event, world: &World<Own>) {
        if !world.deployment().waits() {
            self.checks.step(event, world);
        }
        // Nothing shows a run while its programs are running, and it may be too long to keep.
        let is_live = world.deployment().is_recorded() && world.deployment().recorded_until_us().is_none();
        if !is_live && !world.deployment().is_lean {
            self.journal.step(event, world, &self.checks);
        }
    }

    fn verdicts(&self, world: &World<Own>) -> Vec<Verdict> {
        let mut verdicts = self.checks.verdicts(world);
        if world.deployment().waits() {
            for verdict in &mut verdicts {
                (verdict.status, verdict.note) = (Status::Unknown, Note::new(&super::checks::notes::WAITS, []));
            }
        }
        verdicts
    }

    fn violation_count(&self) -> u32 {
        self.checks.violation_count()
    }

    fn memory_bytes(&self) -> usize {
        self.journal.memory_bytes()
    }

    fn encode_state(&self, world: &World<Own>, to: &mut Encoder) {
        self.checks.encode_state(world, to);
    }
}
