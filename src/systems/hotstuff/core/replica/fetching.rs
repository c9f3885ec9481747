//! Fetches missing ancestors. A message that rests on an unknown block waits until that block is there.

use super::{Output, Replica};
use crate::core::block::BlockId;
use crate::core::message::Message;
use crate::core::notes;
use netsplit_base::NodeId;

/// The greatest number of waiting messages. The oldest is dropped, as if the network had lost it.
const DEFERRED_MAX: usize = 8;

impl Replica {
    /// The unknown block that a message needs: a proposal's parent, or the block of a certificate that is higher or may commit.
    fn missing_for(&self, message: &Message) -> Option<BlockId> {
        let block = message.position()?.highest.statement();
        let matters = match message {
            Message::Proposal(..) => true,
            Message::CatchUp(_) if self.config.group.commits_by_older_certificates() => true,
            _ => block.view > self.position.highest.statement().view,
        };
        (matters && self.tree.lacks(block)).then_some(block)
    }

    pub(super) fn handle_or_fetch(&mut self, from: NodeId, message: Message, out: &mut Output<'_>) {
        if let Some(block) = self.missing_for(&message) {
            out.say(&notes::FETCHES, [block.view, from.0.into()]);
            out.send(from, Message::Fetch { block, above: self.tree.committed.len() as u64 });
            self.deferred.drain(..self.deferred.len().saturating_sub(DEFERRED_MAX - 1));
            return self.deferred.push((from, message));
        }
        self.dispatch(from, message, out);
        while let Some(index) = self.deferred.iter().position(|(_, message)| self.missing_for(message).is_none()) {
            let (from, message) = self.deferred.remove(index);
            self.dispatch(from, message, out);
        }
    }

    pub(super) fn on_fetch(&self, from: NodeId, block: BlockId, above: u64, out: &mut Output<'_>) {
        if self.tree.get(block).is_some() {
            out.send(from, Message::Blocks(self.tree.path(above as usize, block).into()));
        }
    }
}
