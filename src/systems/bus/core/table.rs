//! A table whose keys are small numbers, such as order numbers. Checkpoints share its chunks.

use netsplit_base::{Chunked, Encode, Encoder};

#[derive(Clone, Debug, Default)]
pub(crate) struct Table<T>(Chunked<T>);

impl<T: Clone + Default> Table<T> {
    pub(crate) fn get(&self, key: u32) -> Option<&T> {
        self.0.get(key as usize)
    }

    /// A copy of the row, or the default value.
    pub(crate) fn value(&self, key: u32) -> T {
        self.get(key).cloned().unwrap_or_default()
    }

    /// The row, for writing. The table grows up to it.
    pub(crate) fn row(&mut self, key: u32) -> &mut T {
        while self.0.len() <= key as usize {
            self.0.push(T::default());
        }
        self.0.get_mut(key as usize).expect("the table has grown")
    }

    /// All rows with their keys, the highest key first.
    pub(crate) fn newest_first(&self) -> impl Iterator<Item = (u32, &T)> {
        (0..self.0.len()).rev().map(|key| (key as u32, &self.0[key]))
    }
}

impl<T: Clone + Encode> Encode for Table<T> {
    fn encode(&self, to: &mut Encoder) {
        to.put(&self.0);
    }
}
