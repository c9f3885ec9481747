//! The messages of one link. A long run of a program file compresses them, and a view that reads one unpacks its block.

use super::Sent;
use crate::core::message::Message;
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec;
use netsplit_base::EventId;
use netsplit_base::chunked::Chunked;
use std::cell::OnceCell;
use std::rc::Rc;

/// The messages in a chunk. Each checkpoint copies one chunk of every busy link.
const CHUNK: usize = 16;
/// The messages in a block.
const BLOCK: usize = 4 * CHUNK;
/// The first blocks stay as they are, so that a short run spends no time on compression.
const PLAIN_BLOCKS: usize = 32;
/// The fastest level of compression.
const LEVEL: u8 = 1;
/// The memory of a typical message with its text.
const MESSAGE_BYTES: usize = 240;

/// The time, the cause, the line, the text and the label of a message.
type Row<'a> = (u64, u64, Option<u32>, &'a str, Option<&'a str>);

#[derive(Clone, Default)]
pub(super) struct SentList {
    blocks: Chunked<Rc<Block>>,
    /// The messages after the blocks.
    recent: Chunked<Sent, CHUNK>,
}

struct Block {
    packed: Box<[u8]>,
    plain: OnceCell<Vec<Sent>>,
}

impl SentList {
    pub(super) fn count(&self) -> usize {
        self.blocks.len() * BLOCK + self.recent.len()
    }

    pub(super) fn get(&self, n: usize) -> Option<&Sent> {
        match self.blocks.get(n / BLOCK) {
            Some(block) => block.messages().get(n % BLOCK),
            None => self.recent.get(n - self.blocks.len() * BLOCK),
        }
    }

    /// `None` for a message that has been put into a block.
    pub(super) fn get_mut(&mut self, n: usize) -> Option<&mut Sent> {
        self.recent.get_mut(n.checked_sub(self.blocks.len() * BLOCK)?)
    }

    /// The messages from the newest backward.
    pub(super) fn newest_first(&self, count: usize) -> impl Iterator<Item = &Sent> {
        (0..count).rev().filter_map(|n| self.get(n))
    }

    /// The length of the prefix that passes a test, by binary search.
    pub(super) fn count_while(&self, passes: impl Fn(&Sent) -> bool) -> usize {
        let (mut low, mut high) = (0, self.count());
        while low < high {
            let middle = low.midpoint(high);
            if self.get(middle).is_some_and(&passes) { low = middle + 1 } else { high = middle }
        }
        low
    }

    pub(super) fn push(&mut self, sent: Sent) {
        self.recent.push(sent);
    }

    /// Puts the oldest recent messages into a block, if a block's worth remains. A block keeps no sender or delivery of a recording.
    pub(super) fn pack(&mut self) {
        if self.recent.len() < 2 * BLOCK {
            return;
        }
        let oldest = self.recent.iter().take(BLOCK);
        let block = if self.blocks.len() < PLAIN_BLOCKS {
            Block { packed: Box::default(), plain: Vec::from_iter(oldest.cloned()).into() }
        } else {
            Block::packed(oldest)
        };
        self.blocks.push(Rc::new(block));
        self.recent.remove_front(BLOCK);
    }

    /// An estimate of the bytes that a clone does not share, or alone keeps alive.
    pub(super) fn memory_bytes(&self) -> usize {
        let kept_alive = if self.blocks.len() < PLAIN_BLOCKS { 0 } else { self.recent.len() * MESSAGE_BYTES };
        CHUNK * size_of::<Sent>() + self.recent.len() / CHUNK * size_of::<usize>() + kept_alive
    }
}

impl Block {
    fn packed<'a>(messages: impl Iterator<Item = &'a Sent>) -> Block {
        let rows: Vec<Row<'_>> = messages
            .map(|sent| (sent.at_us, sent.cause.0, sent.message.line(), sent.message.text(), sent.message.label()))
            .collect();
        let bytes = postcard::to_allocvec(&rows).expect("numbers and texts");
        Block { packed: compress_to_vec(&bytes, LEVEL).as_slice().into(), plain: OnceCell::new() }
    }

    fn messages(&self) -> &[Sent] {
        self.plain.get_or_init(|| self.unpack())
    }

    fn unpack(&self) -> Vec<Sent> {
        let bytes = decompress_to_vec(&self.packed).expect("the block has compressed these bytes");
        let rows: Vec<Row<'_>> = postcard::from_bytes(&bytes).expect("they were rows");
        let mut messages = Vec::new();
        for (at_us, cause, line, text, label) in rows {
            let message = Message::labeled(text, line, label.map(str::to_owned));
            messages.push(Sent { at_us, message, cause: EventId(cause), delivery: None });
        }
        messages
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_message_comes_back_after_packing() {
        let text = |n: usize| format!(r#"{{"type":"gossip","value":{n}}}"#);
        let count = (PLAIN_BLOCKS + 10) * BLOCK + 7;
        let mut list = SentList::default();
        for n in 0..count {
            let message = Message::labeled(&text(n), None, Some(n.to_string()));
            list.push(Sent { at_us: 10 * n as u64, message, cause: EventId(n as u64), delivery: None });
            list.pack();
        }
        assert_eq!(list.blocks.iter().filter(|block| block.plain.get().is_none()).count(), 9);
        for n in 0..count {
            let sent = list.get(n).expect("a message");
            assert_eq!((sent.at_us, sent.cause.0, sent.message.text()), (10 * n as u64, n as u64, &*text(n)));
            assert_eq!(sent.message.label(), Some(&*n.to_string()));
        }
        assert!(list.get(count).is_none());
        assert_eq!(list.count_while(|sent| sent.at_us < 22_000), 2_200);
    }
}
