//! The part of the programs' standard error that a recording keeps.

use super::{LOG_BYTES_MAX, Logged, size};
use netsplit_base::NodeId;

/// The characters that are kept of a line.
const LINE_MAX: usize = 1_000;
/// The mark at the end of a shortened line, and the last line of a full log.
const CUT: &str = "[…]";

/// The first lines of each server, in equal shares.
pub(crate) struct Log {
    /// Packed [`Logged`] lines.
    pub(crate) bytes: Vec<u8>,
    /// The bytes left for each server; `None` once its log is full.
    room: Vec<Option<usize>>,
}

impl Log {
    pub(crate) fn new(servers: usize) -> Log {
        Log { bytes: Vec::new(), room: vec![Some(LOG_BYTES_MAX / servers - size(CUT)); servers] }
    }

    pub(crate) fn push(&mut self, node: NodeId, at_us: u64, line: &str) {
        let Some(room @ Some(_)) = self.room.get_mut(node.index()) else { return };
        let shortened = line.char_indices().nth(LINE_MAX).map(|(end, _)| [&line[..end], CUT].concat());
        let line = shortened.as_deref().unwrap_or(line);
        *room = room.and_then(|room| room.checked_sub(size(line)));
        let text = if room.is_some() { line } else { CUT };
        self.bytes.extend(postcard::to_allocvec(&Logged { at_us, node, text }).unwrap_or_default());
    }
}
