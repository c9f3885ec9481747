//! A node's standard error, across its restarts: the start and the end of it, within a fixed size.

use std::collections::VecDeque;
use std::io::{self, Write};

/// The size of all nodes' logs together.
const BYTES_MAX: usize = 32 << 20;
/// The length at which an unfinished line counts as ended.
const LINE_BYTES_MAX: usize = 64 << 10;

pub(super) struct Log {
    /// The size of `start`, and of `end`, when full.
    part_bytes: usize,
    start: Vec<u8>,
    end: VecDeque<u8>,
    omitted_bytes: u64,
    unfinished: Vec<u8>,
}

impl Log {
    /// One of this many logs.
    pub(super) fn new(logs: u16) -> Log {
        let part_bytes = BYTES_MAX / 2 / usize::from(logs);
        Log { part_bytes, start: Vec::new(), end: VecDeque::new(), omitted_bytes: 0, unfinished: Vec::new() }
    }

    /// Adds bytes, and returns the lines that they complete.
    pub(super) fn push(&mut self, bytes: &[u8]) -> Vec<u8> {
        self.end.extend(bytes);
        let excess = self.end.len().saturating_sub(self.part_bytes);
        let kept = excess.min(self.part_bytes - self.start.len());
        self.start.extend(self.end.drain(..excess).take(kept));
        self.omitted_bytes += (excess - kept) as u64;
        let lines = complete_lines(&mut self.unfinished, bytes);
        if self.unfinished.len() > LINE_BYTES_MAX { std::mem::take(&mut self.unfinished) } else { lines }
    }

    pub(super) fn is_full(&self) -> bool {
        self.omitted_bytes > 0
    }

    /// The last lines that are not blank.
    pub(super) fn tail(&self, most: usize) -> Vec<String> {
        let bytes: Vec<u8> = self.end.range(self.end.len().saturating_sub(LINE_BYTES_MAX)..).copied().collect();
        let text = String::from_utf8_lossy(&bytes);
        let mut lines: Vec<String> =
            text.lines().rev().filter(|line| !line.trim().is_empty()).take(most).map(Into::into).collect();
        lines.reverse();
        lines
    }

    pub(super) fn write(&self, out: &mut dyn Write) -> io::Result<()> {
        out.write_all(&self.start)?;
        if self.is_full() {
            writeln!(out, "\n[netsplit left out {} bytes here]", self.omitted_bytes)?;
        }
        let (older, newer) = self.end.as_slices();
        out.write_all(older).and_then(|()| out.write_all(newer))
    }
}

/// Appends bytes to an unfinished line, and takes out the lines that they complete.
pub(super) fn complete_lines(unfinished: &mut Vec<u8>, bytes: &[u8]) -> Vec<u8> {
    let (ended, rest) = bytes.split_at(bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |last| last + 1));
    let mut lines = if ended.is_empty() { Vec::new() } else { std::mem::take(unfinished) };
    lines.extend_from_slice(ended);
    unfinished.extend_from_slice(rest);
    lines
}
