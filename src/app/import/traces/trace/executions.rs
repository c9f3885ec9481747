//! The drafts that the files of one import add their events to.

use super::{Draft, Texts};
use crate::finding::Finding;
use crate::time::Days;
use crate::traces::spans::Span;
use std::collections::HashMap;

/// The maximum number of executions in a file. Even an empty one takes a few hundred bytes.
pub(in crate::traces) const EXECUTIONS_MAX: u32 = 10_000;

/// The drafts of one import. Executions with the same name in different files share a draft.
#[derive(Debug, Default)]
pub(crate) struct Executions {
    pub(crate) drafts: Vec<Draft>,
    pub(crate) texts: Texts,
    /// Findings about whole files.
    pub(crate) findings: Vec<Finding>,
    pub(in crate::traces) days: Days,
    /// The spans of all files so far. They become events after the last file.
    pub(in crate::traces) spans: Vec<Span>,
    /// Indexes into `drafts`, keyed by name and by the number of earlier uses of that name in the same file.
    numbers: HashMap<(String, u32), usize>,
}

impl Executions {
    /// The draft of the execution with this name, created if necessary.
    pub(crate) fn draft(&mut self, name: &str) -> &mut Draft {
        let number = self.number(name, 0);
        &mut self.drafts[number]
    }

    /// The index in `drafts` of the execution whose name occurred `repeats` times earlier in its file. Creates the draft if necessary.
    pub(crate) fn number(&mut self, name: &str, repeats: u32) -> usize {
        *self.numbers.entry((name.to_owned(), repeats)).or_insert_with(|| {
            self.drafts.push(Draft::named(name));
            self.drafts.len() - 1
        })
    }
}
