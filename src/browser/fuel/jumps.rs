//! Shortens the forward jumps of a Go function.
//!
//! Go jumps by storing the number of its target in local 0 and branching to the function's loop, whose `br_table` then picks a block.
//! While that block is still open, a branch straight to it has the same effect. It saves the table and the loop's check of the fuel.

use wasmparser::{BlockType, Operator};

/// The pattern that the last instructions have begun.
#[derive(Clone, Copy, Default)]
enum Recent {
    #[default]
    Nothing,
    /// A loop, and then only the starts of blocks.
    LoopHead,
    /// The same, followed by a read of local 0.
    TableIndex,
    Constant(i32),
    /// A constant that has been stored in local 0.
    Target(i32),
}

/// The table of a function. A block's depth is the number of blocks that are open inside it, counting itself.
#[derive(Default)]
pub(crate) struct Jumps {
    recent: Recent,
    loop_depth: u32,
    /// The depth of the block for each number.
    targets: Vec<u32>,
    /// The depth of the innermost of these blocks that has not ended.
    open_depth: u32,
}

impl Jumps {
    /// Follows a valid instruction, after which `depth` blocks are open. If it is a forward jump, returns the label of its block.
    pub(crate) fn follow(&mut self, operator: &Operator<'_>, depth: u32) -> Option<u32> {
        self.open_depth = self.open_depth.min(depth);
        match (std::mem::take(&mut self.recent), operator) {
            (_, Operator::Loop { blockty: BlockType::Empty }) if self.targets.is_empty() => {
                self.loop_depth = depth;
                self.recent = Recent::LoopHead;
            }
            (Recent::LoopHead, Operator::Block { blockty: BlockType::Empty }) => self.recent = Recent::LoopHead,
            (Recent::LoopHead, Operator::LocalGet { local_index: 0 }) => self.recent = Recent::TableIndex,
            (Recent::TableIndex, Operator::BrTable { targets }) => {
                for label in targets.targets().map_while(Result::ok) {
                    self.targets.push(depth - label);
                }
                self.open_depth = depth;
            }
            (_, Operator::I32Const { value }) => self.recent = Recent::Constant(*value),
            (Recent::Constant(number), Operator::LocalSet { local_index: 0 }) => self.recent = Recent::Target(number),
            (Recent::Target(number), Operator::Br { relative_depth }) if depth - *relative_depth == self.loop_depth => {
                let target = *self.targets.get(usize::try_from(number).ok()?)?;
                if self.loop_depth < target && target <= self.open_depth {
                    return Some(depth - target);
                }
            }
            _ => {}
        }
        None
    }
}
