//! The order in which delta debugging tries to remove parts of a list: halves, quarters and so on down to single items, which it
//! repeats until none can be removed (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE TSE 28(2),
//! 2002, in its greedy form).

use std::ops::Range;

/// The schedule of removals from one list, which shrinks along the way.
#[derive(Clone, Copy, Debug)]
pub struct Halving {
    from: usize,
    count: usize,
    /// Whether the current sweep over the list has removed anything.
    has_removed: bool,
}

impl Halving {
    /// A schedule that begins with ranges of `count` items.
    pub fn new(count: usize) -> Halving {
        Halving { from: 0, count, has_removed: false }
    }

    /// The range to remove next from a list that now has `length` items; `None` once no single item can be removed.
    pub fn range(&mut self, length: usize) -> Option<Range<usize>> {
        if self.from >= length {
            if length == 0 || self.count <= 1 && !self.has_removed {
                return None;
            }
            *self = Halving::new(self.count.div_ceil(2).clamp(1, length));
        }
        Some(self.from..(self.from + self.count).min(length))
    }

    /// Records whether the last range was removed.
    pub fn record(&mut self, is_removed: bool) {
        if is_removed {
            self.has_removed = true;
        } else {
            self.from += self.count;
        }
    }
}
