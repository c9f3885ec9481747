//! The traitors at the cursor, and the turn of one whose messages the user writes.

use super::OpenRun;
use netsplit_base::EventId;
use netsplit_shared_views::rows::{LieRow, TraitorRow, TurnRow};
use netsplit_sim::plan::Intervention;

impl OpenRun {
    /// The truth, the system's lies, and silence; `None` if it has no traitors.
    pub fn lies(&self) -> Option<Vec<LieRow>> {
        Some(self.row_context().lies(self.session.run().lies()?))
    }

    /// The traitors, by node.
    pub fn traitors(&self) -> Vec<TraitorRow> {
        let position = |event: EventId| self.index_of(event);
        self.session.run().traitors().iter().map(|traitor| self.row_context().traitor(traitor, &position)).collect()
    }

    /// The oldest draft of the traitor that playback waits for, or else of the first traitor that has one.
    pub fn turn(&self) -> Option<TurnRow> {
        let run = self.session.run();
        if !run.has_turn() {
            return None;
        }
        let waiting = self.session.waiting_traitor();
        let traitors = run.traitors();
        let mut candidates = traitors.iter().filter(|traitor| waiting.is_none_or(|node| node == traitor.node));
        candidates.find_map(|traitor| self.row_context().turn(traitor, waiting.is_some()))
    }

    /// After an undo, seeks to the first of the removed actions that sent a draft. Any later, the traitor would have been slow.
    pub(crate) fn return_to_turn(&mut self, removed: &[Intervention]) {
        if let Some(told) = removed.iter().find(|done| done.action.teller().is_some()) {
            self.session.seek_moment_begin(told.at);
        }
    }
}
