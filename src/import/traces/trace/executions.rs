//! The drafts that the files of one import add their events to.

use super::{Draft, Texts};
use crate::import::finding::Finding;
use crate::import::time::Days;
use std::collections::HashMap;

/// Maximum number of executions of a file: each takes a few hundred bytes, whatever is in it.
pub(in crate::import::traces) const EXECUTIONS_MAX: u32 = 10_000;

/// Executions of the same name in different files are one execution.
#[derive(Debug, Default)]
pub(crate) struct Executions {
    pub(crate) drafts: Vec<Draft>,
    pub(crate) texts: Texts,
    /// Findings about whole files.
    pub(crate) findings: Vec<Finding>,
    pub(in crate::import::traces) days: Days,
    /// Positions in `drafts`, by name and by how often the file has had that name before.
    numbers: HashMap<(String, u32), usize>,
}

impl Executions {
    /// The execution with this name.
    pub(crate) fn draft(&mut self, name: &str) -> &mut Draft {
        let number = self.number(name, 0);
        &mut self.drafts[number]
    }

    /// The position in `drafts` of an execution whose name the file has had `repeats` times before.
    pub(crate) fn number(&mut self, name: &str, repeats: u32) -> usize {
        *self.numbers.entry((name.to_owned(), repeats)).or_insert_with(|| {
            self.drafts.push(Draft::named(name));
            self.drafts.len() - 1
        })
    }
}
