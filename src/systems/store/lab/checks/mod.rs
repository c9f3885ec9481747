//! The checks of the store that runs.

pub mod ap;
pub mod cp;

use super::core::config::{Config, Mode};
use super::core::node::{Either, Node};
use crate::core;
use crate::journal::conflict::Merge;
use crate::journal::copies::Journal;
use crate::journal::losses::Losses;
use crate::journal::quorums::Quorums;
use crate::journal::reads::Reads;
use netsplit_base::Encoder;
use netsplit_contract::checker::Checker;
use netsplit_contract::verdict::Verdict;
use netsplit_contract::violation::Judged;
use netsplit_sim::trace::Event;
use netsplit_sim::{Deployment, World};
use std::sync::Arc;

// The events that the checks of both stores judge.
const WRITES: Judged = Judged::Notes(&[
    &core::cp::notes::UPDATES,
    &core::cp::notes::WRITTEN,
    &core::ap::notes::WRITES,
    &core::ap::notes::ACKNOWLEDGED,
    &core::ap::notes::ASSUMES_SUCCESS,
]);
const READS: Judged = Judged::Notes(&[
    &core::cp::notes::READS,
    &core::cp::notes::READS_NOTHING,
    &core::ap::notes::READS,
    &core::ap::notes::READS_NOTHING,
    &core::ap::notes::READS_OTHER_TYPE,
    &core::ap::notes::READS_SIBLINGS,
    &core::ap::notes::READS_ENTRIES,
]);

/// What the checks need of a deployment.
pub trait AnyStore: Deployment<Node = Node> {
    /// Its members and settings.
    fn config(&self) -> &Config;
}

/// A run has only the verdicts of its own store.
#[derive(Clone, Debug)]
pub struct StoreChecks {
    own: Either<ap::Checks, cp::Checks>,
    reads: Reads,
    quorums: Quorums,
    pub(super) journal: Journal,
}

impl StoreChecks {
    pub(super) fn new(config: &Arc<Config>) -> StoreChecks {
        let own = match config.mode {
            Mode::Ap => Either::Ap(ap::Checks::default()),
            Mode::Cp => Either::Cp(cp::Checks::default()),
        };
        StoreChecks { own, reads: Reads::default(), quorums: Quorums::default(), journal: Journal::default() }
    }

    /// What the clients have read.
    pub fn reads(&self) -> &Reads {
        &self.reads
    }

    /// The replies that the clients' latest requests counted.
    pub(super) fn quorums(&self) -> &Quorums {
        &self.quorums
    }

    /// The number of conflicts. The CP store has none, because tags order all its writes.
    pub fn conflicts(&self) -> u64 {
        self.own.ap().map_or(0, ap::Checks::conflicts)
    }

    /// The writes that merges have dropped; `None` in the CP store, which does not merge.
    pub(super) fn losses(&self) -> Option<&Losses> {
        self.own.ap().map(ap::Checks::losses)
    }

    /// The latest merge of conflicting copies, unless their key has been written since.
    pub(super) fn latest_conflict(&self) -> Option<&Merge> {
        self.own.ap()?.latest_conflict()
    }
}

impl<D: AnyStore> Checker<D> for StoreChecks {
    fn step(&mut self, event: &Event, world: &World<D>) {
        self.reads.follow(world.history());
        self.quorums.step(event, world);
        self.journal.step(event, world);
        match &mut self.own {
            Either::Ap(checks) => checks.step(event, world),
            Either::Cp(checks) => checks.step(event, world),
        }
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        match &self.own {
            Either::Ap(checks) => checks.verdicts(world),
            Either::Cp(checks) => checks.verdicts(world),
        }
    }

    fn violation_count(&self) -> u32 {
        match &self.own {
            Either::Ap(checks) => Checker::<D>::violation_count(checks),
            Either::Cp(checks) => Checker::<D>::violation_count(checks),
        }
    }

    fn encode_state(&self, world: &World<D>, to: &mut Encoder) {
        match &self.own {
            Either::Ap(checks) => checks.encode_state(world, to),
            Either::Cp(checks) => checks.encode_state(world, to),
        }
    }
}
