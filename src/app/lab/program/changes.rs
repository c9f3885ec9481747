//! The changes of a field that a server shows, a page at a time.

use super::UserProgram;
use netsplit_toolkit::program_facts;
use serde::Serialize;

/// The number of changes on a page.
const PAGE: usize = 10;

/// A page of the changes of one shown field, up to the furthest moment that was played.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FieldChanges {
    /// At most 10 changes, oldest first. The field's first value counts as one.
    pub changes: Vec<FieldChangeRow>,
    /// The number of changes before them.
    pub earlier: usize,
    /// The number of all changes.
    pub total: usize,
    /// The number of changes up to the cursor.
    pub passed: usize,
}

/// A new value of a shown field.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FieldChangeRow {
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// The index of the event; `None` in a part of a very long run whose trace was dropped.
    pub event_n: Option<u64>,
    /// The JSON, abridged if it is long. It is empty if the server no longer shows the field.
    pub value: String,
}

impl UserProgram<'_> {
    /// The page that has the change with this index, or else the last change up to the cursor.
    pub fn field_changes(&self, server: &str, field: &str, index: Option<usize>) -> FieldChanges {
        let session = self.run.session();
        let Some(node) = self.node_called(server) else { return FieldChanges::default() };
        let Some(all) = program_facts(session.furthest_run()).and_then(|facts| facts.field_changes(node, field)) else {
            return FieldChanges::default();
        };
        let passed =
            program_facts(session.run()).and_then(|facts| facts.field_changes(node, field)).map_or(0, |so_far| so_far.len());
        let earlier = index.unwrap_or(passed.saturating_sub(1)).min(all.len().saturating_sub(1)) / PAGE * PAGE;
        let mut changes = Vec::new();
        for change in all.iter_from(earlier).take(PAGE) {
            let event_n = self.run.event_log().index_of(change.event);
            changes.push(FieldChangeRow { at_us: change.at_us, event_n, value: change.value.to_string() });
        }
        FieldChanges { changes, earlier, total: all.len(), passed }
    }
}
