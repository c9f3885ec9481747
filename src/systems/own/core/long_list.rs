//! A list that can be cloned after every change, however long it is.

use netsplit_base::Chunked;
use std::rc::Rc;

/// The items in a block. The first change after a clone copies one block.
const BLOCK: usize = 32;

/// A `Chunked` of blocks. A clone copies one pointer for every 4,096 items.
#[derive(Clone, Debug)]
pub struct LongList<T> {
    full: Chunked<Rc<Vec<T>>, 128>,
    /// Shorter than a block.
    rest: Rc<Vec<T>>,
}

impl<T> Default for LongList<T> {
    fn default() -> Self {
        LongList { full: Chunked::default(), rest: Rc::default() }
    }
}

impl<T: Clone> LongList<T> {
    pub fn count(&self) -> usize {
        self.full.len() * BLOCK + self.rest.len()
    }

    pub fn get(&self, index: usize) -> Option<&T> {
        if index >= self.count() {
            return None;
        }
        self.full.get(index / BLOCK).unwrap_or(&self.rest).get(index % BLOCK)
    }

    pub fn last(&self) -> Option<&T> {
        self.get(self.count().checked_sub(1)?)
    }

    pub fn push(&mut self, item: T) {
        Rc::make_mut(&mut self.rest).push(item);
        if self.rest.len() == BLOCK {
            Rc::make_mut(&mut self.rest).shrink_to_fit();
            self.full.push(std::mem::take(&mut self.rest));
        }
    }

    /// Keeps the first `count` items.
    pub fn truncate(&mut self, count: usize) {
        if count >= self.count() {
            return;
        }
        if let Some(block) = self.full.get(count / BLOCK) {
            self.rest = block.clone();
            self.full.truncate(count / BLOCK);
        }
        Rc::make_mut(&mut self.rest).truncate(count % BLOCK);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_behaves_like_a_vector_and_leaves_its_clones_alone() {
        for kept in [0, 1, 31, 32, 33, 64, 99, 100, 200] {
            let mut list = LongList::default();
            (0..100).for_each(|item| list.push(item));
            let clone = list.clone();
            list.truncate(kept);
            (500..540).for_each(|item| list.push(item));

            let expected = Vec::from_iter((0..100).take(kept).chain(500..540));
            assert_eq!(Vec::from_iter((0..).map_while(|index| list.get(index).copied())), expected);
            assert!((0..).map_while(|index| clone.get(index).copied()).eq(0..100));
        }
    }
}
