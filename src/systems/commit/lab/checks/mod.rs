//! The live checks: atomic commit in the [`ledger`], and [`progress`] once faults end.

pub(crate) mod ledger;
pub(crate) mod notes;
mod progress;

use self::ledger::Ledger;
use self::progress::Progress;
use super::TwoPhaseCommit;
use super::core::message::{Decision, Kind, Record};
use crate::core;
use netsplit_base::{Encoder, NodeId};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::Verdict;
use netsplit_contract::violation::{Judged, properties};
use netsplit_node::{Outcome, Slot};
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};

// The events that the checks judge.
const STARTS: Judged = Judged::Notes(&[&core::notes::STARTS]);
const OUTCOMES: Judged = Judged::Notes(&[&core::notes::TOLD_COMMITTED, &core::notes::TOLD_ABORTED]);

properties! {
    "commit";
    Atomic, "atomic-commit", ATOMIC_HOLDS, ATOMIC_UNKNOWN, STARTS;
    Unanimous, "unanimous-commit", UNANIMOUS_HOLDS, UNANIMOUS_UNKNOWN, STARTS;
    Outcome, "true-outcome", OUTCOME_HOLDS, OUTCOME_UNKNOWN, OUTCOMES;
    DoubtEnds, "doubt-ends", DOUBT_HOLDS, DOUBT_UNKNOWN, Judged::Notes(&[&core::notes::VOTES_YES]);
}

/// The checkers of two-phase commit.
#[derive(Clone, Debug)]
pub struct Checks {
    events_seen: EventsSeen,
    /// Each server's disk after its previous event: the number of slots, and the write that completes next.
    disks: Vec<(usize, Option<Record>)>,
    pub(crate) ledger: Ledger,
    progress: Progress,
    violations: Violations,
}

impl Checks {
    pub(super) fn new(servers: u16) -> Checks {
        Checks {
            events_seen: EventsSeen::default(),
            disks: vec![(0, None); servers.into()],
            ledger: Ledger::new(servers.into()),
            progress: Progress::default(),
            violations: Violations::default(),
        }
    }

    fn at_server(&mut self, event: &Event, node: NodeId, world: &World<TwoPhaseCommit>) {
        let disk = &world.hosts()[node.index()].disk;
        let now = (disk.slots().len(), disk.head().map(|pending| pending.record));
        let (slots, head) = std::mem::replace(&mut self.disks[node.index()], now);
        let mut save = |record| self.ledger.on_record(event, node, record, &mut self.violations);
        match event.kind {
            EventKind::Persisted => head.into_iter().for_each(save),
            // Pending writes may still reach the disk in a crash.
            EventKind::Crashed => disk.slots().iter_from(slots).cloned().filter_map(Slot::intact).for_each(&mut save),
            EventKind::Delivered if Kind::of(event.sub) == Some(Kind::Yes) => self.ledger.on_yes(event.peer, event.figure()),
            _ => {}
        }
    }

    /// A message about a transaction has reached a client, which may have reported an outcome in that event.
    fn at_client(&mut self, event: &Event, client: NodeId, world: &World<TwoPhaseCommit>) {
        let told = match world.history().latest(client).next().and_then(|operation| operation.returned.as_ref()) {
            Some((_, by, Outcome::Ok(()))) if *by == event.id => Decision::Commit,
            Some((_, by, Outcome::Fail)) if *by == event.id => Decision::Abort,
            _ => return,
        };
        self.ledger.on_outcome(event, event.figure(), told, &mut self.violations);
    }
}

impl Checker<TwoPhaseCommit> for Checks {
    fn step(&mut self, event: &Event, world: &World<TwoPhaseCommit>) {
        if !self.events_seen.advance(world) {
            return;
        }
        match event.node() {
            Some(node) if node.index() < self.disks.len() => self.at_server(event, node, world),
            Some(client) if event.kind == EventKind::Delivered => self.at_client(event, client, world),
            _ => {}
        }
        self.progress.step(event, world, &self.ledger, &mut self.violations);
    }

    fn verdicts(&self, world: &World<TwoPhaseCommit>) -> Vec<Verdict> {
        let mut verdicts: Vec<Verdict> = self.violations.verdicts(&TABLE, self.events_seen.unchecked(world)).collect();
        let doubt_ends = &mut verdicts[usize::from(PropertyId::DoubtEnds)];
        *doubt_ends = doubt_ends.clone().open_because(self.progress.blocked(world, &self.ledger));
        verdicts
    }

    fn violation_count(&self) -> u32 {
        self.violations.count()
    }

    fn encode_state(&self, _: &World<TwoPhaseCommit>, to: &mut Encoder) {
        self.violations.encode(to);
        to.put(&self.ledger);
        to.put(&self.progress);
    }
}
