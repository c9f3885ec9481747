//! Rebuilds a replica from its disk. Decisions after its last snapshot are not saved, so it learns them again from its peers.

use super::{Output, Replica, Running};
use crate::byzantine::core::service::State;
use crate::core::message::Record;
use crate::core::notes;

impl Replica {
    pub(super) fn replay(&mut self, records: Vec<Record>, out: &mut Output<'_>) {
        self.is_behind = !records.is_empty();
        let mut latest = State::default();
        out.muted(|out| {
            for record in records {
                if let Record::Snapshot(state) | Record::Checkpoint(state, _) = &record {
                    latest = State::clone(state);
                }
                match record {
                    Record::Accepted(proposal) => _ = self.take_proposal(proposal, out),
                    Record::Prepared(prepared) => _ = self.take_prepared(prepared, out),
                    Record::Snapshot(state) => self.snapshots.push(state),
                    Record::Checkpoint(state, decisions) => {
                        for decision in decisions {
                            let number = decision.proposal.statement().number;
                            self.log.entry(number).or_default().decision = Some(decision);
                        }
                        self.snapshots.push(state);
                    }
                    Record::Stable(proof) => self.adopt_checkpoint(proof, out),
                    Record::ViewChange(report) => self.leave_view(report, out),
                    Record::NewView(start) => self.enter_view(&start, out),
                }
            }
        });
        self.running = Running::default();
        self.service.install(latest, out);
        if self.is_primary() {
            out.say(&notes::IS_PRIMARY, [self.view]);
        }
        self.resume(out);
    }

    /// Counts its own votes again, which are enough in a very small cluster.
    fn resume(&mut self, out: &mut Output<'_>) {
        for state in self.snapshots.clone() {
            if state.executed > self.low_watermark() {
                self.count_checkpoint(self.checkpoint_vote(&state), out);
            }
        }
        self.log.values_mut().for_each(|slot| slot.unsaved = None);
        for number in self.log.keys().copied().collect::<Vec<u64>>() {
            self.advance(number, out);
        }
        self.start_view_if_ready(out);
    }
}
