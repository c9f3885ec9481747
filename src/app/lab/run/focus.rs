//! The focus, which says which run of a pair is read and drawn.

use super::OpenRun;
use netsplit_base::RunSide;
use netsplit_contract::run::Run;

impl OpenRun {
    /// Whether the plan has a second run.
    pub fn is_pair(&self) -> bool {
        self.session.pair().is_some()
    }

    /// The focused run. Queries, pictures, and actions on single messages and timers refer to it.
    pub fn focus(&self) -> RunSide {
        self.session.focus()
    }

    /// Moves the focus; false if there is no such run.
    pub fn set_focus(&mut self, which: RunSide) -> bool {
        self.session.set_focus(which)
    }

    /// The run of a pair that does not have the focus, or the only run.
    pub(crate) fn other_run(&self) -> &dyn Run {
        self.session.part(self.focus().other())
    }

    /// Calls `read` with the focus on one run, then restores the focus.
    pub fn with_focus<T>(&self, which: RunSide, read: impl FnOnce() -> T) -> T {
        let focus = self.focus();
        self.session.set_focus(which);
        let result = read();
        self.session.set_focus(focus);
        result
    }

    /// Moves the focus to the run of the event just before the cursor.
    pub(crate) fn focus_on_latest(&mut self) {
        self.set_focus(self.event_log().run_of(self.session.cursor().position.saturating_sub(1)));
    }
}
