//! Counts the work of a search against its budget.

use super::Budget;

/// The remaining budget of steps. A step is about one visit to an operation.
pub(super) struct Fuel(u64);

/// A search has used up its steps or its memory.
pub(super) struct Exhausted;

impl Fuel {
    /// The allowance lets a long, easy history pass under a small budget. Its cap keeps a long, hard one from taking minutes.
    pub(super) fn new(budget: Budget, operations: usize) -> Fuel {
        Fuel(budget.steps.saturating_add((operations as u64 * 2_000).min(2_000_000_000)))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0 == 0
    }

    #[inline]
    pub(super) fn spend(&mut self, steps: usize) -> Result<(), Exhausted> {
        self.0 = self.0.saturating_sub(steps as u64);
        if self.is_empty() { Err(Exhausted) } else { Ok(()) }
    }

    /// Lets `work` spend at most `steps`.
    pub(super) fn lend<T>(&mut self, steps: u64, work: impl FnOnce(&mut Fuel) -> T) -> T {
        let mut lent = Fuel(steps.min(self.0));
        self.0 -= lent.0;
        let result = work(&mut lent);
        self.0 += lent.0;
        result
    }

    /// Lets `work` spend one of `parts` equal parts.
    pub(super) fn share<T>(&mut self, parts: u64, work: impl FnOnce(&mut Fuel) -> T) -> T {
        self.lend(self.0.div_ceil(parts), work)
    }
}

/// Ends a search whose tables have outgrown 32 MB plus a share for each operation, or 512 MB.
pub(super) fn check_memory(bytes: usize, operations: usize) -> Result<(), Exhausted> {
    if bytes > (32 << 20) + operations.min(480 << 10) * 1024 { Err(Exhausted) } else { Ok(()) }
}
