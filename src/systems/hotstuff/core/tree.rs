//! The blocks that a replica knows: a committed chain, and a tree of open blocks on top of it.

use super::block::{Block, BlockId, genesis};
use netsplit_base::chunked::Chunked;
use netsplit_base::encode_fields;
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub(crate) struct Tree {
    /// The committed blocks after the genesis block. A block's height is its index plus 1.
    pub(crate) committed: Chunked<Arc<Block>>,
    /// The descendants of the last committed block, each after its parent.
    pub(crate) open: Vec<Arc<Block>>,
}

encode_fields!(Tree { committed, open });

impl Tree {
    /// The last committed block.
    pub(crate) fn root(&self) -> BlockId {
        self.committed.last().map_or_else(genesis, |block| block.id())
    }

    fn open_block(&self, id: BlockId) -> Option<&Arc<Block>> {
        self.open.iter().rev().find(|block| block.id() == id)
    }

    /// The number of committed blocks up to and including a view.
    fn height_at(&self, view: u64) -> usize {
        let (mut low, mut high) = (0, self.committed.len());
        while low < high {
            let middle = low.midpoint(high);
            (low, high) = if self.committed[middle].view() <= view { (middle + 1, high) } else { (low, middle) };
        }
        low
    }

    pub(crate) fn get(&self, id: BlockId) -> Option<&Arc<Block>> {
        let committed = || self.committed.get(self.height_at(id.view).checked_sub(1)?).filter(|block| block.id() == id);
        self.open_block(id).or_else(committed)
    }

    /// Whether a block can still get children that may be committed.
    pub(super) fn can_extend(&self, id: BlockId) -> bool {
        id == self.root() || self.open_block(id).is_some()
    }

    /// Whether a block is unknown, and new enough to matter.
    pub(super) fn lacks(&self, id: BlockId) -> bool {
        id.view > self.root().view && self.open_block(id).is_none()
    }

    /// An open block and its open ancestors, newest first.
    pub(crate) fn branch(&self, id: BlockId) -> impl Iterator<Item = &Arc<Block>> {
        std::iter::successors(self.open_block(id), |block| self.open_block(block.parent()))
    }

    /// The ancestors of a block above a height, and the block itself, oldest first.
    pub(super) fn path(&self, above: usize, id: BlockId) -> Vec<Arc<Block>> {
        let mut path: Vec<Arc<Block>> = self.branch(id).cloned().collect();
        path.extend((above..self.height_at(id.view)).rev().map(|index| self.committed[index].clone()));
        path.reverse();
        path
    }

    /// Commits an open block with its ancestors, and returns them, oldest first. Rival branches are dropped.
    pub(super) fn commit(&mut self, id: BlockId) -> Vec<Arc<Block>> {
        let mut blocks: Vec<Arc<Block>> = self.branch(id).cloned().collect();
        blocks.reverse();
        self.committed.extend(blocks.iter().cloned());
        for block in std::mem::take(&mut self.open) {
            if self.can_extend(block.parent()) {
                self.open.push(block);
            }
        }
        blocks
    }
}
