//! Counts the states that a server's code marks as reached. Only tests read the counts.

use std::rc::Rc;

/// The most names that one server counts apart. A name that holds a value would otherwise fill the memory.
const NAMES_MAX: usize = 200;
const FURTHER_NAMES: &str = "(further names)";

/// Each name with its number of times, across restarts.
#[derive(Clone, Debug, Default)]
pub(super) struct Marks(pub(super) Vec<(Rc<str>, u64)>);

impl Marks {
    pub(super) fn count(&mut self, name: &str) {
        for (known, times) in &mut self.0 {
            if **known == *name || **known == *FURTHER_NAMES {
                *times += 1;
                return;
            }
        }
        let name = if self.0.len() < NAMES_MAX { name } else { FURTHER_NAMES };
        self.0.push((name.into(), 1));
    }
}
