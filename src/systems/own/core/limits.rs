//! Stops floods that grow over many steps; the engine limits each single step. The counts depend only on a server's own
//! inputs, so it halts at the same event in every replay.

use super::answer::{Failure, LENGTH_MAX};
use super::design::Design;
use super::server_notes as notes;
use super::step::Step;
use netsplit_base::time::SECOND;

/// The size of the steps of one branch, in equal shares for its servers.
const RECORDING_BYTES: u64 = 64 << 20;
/// The same for a program file. Steps take less than half of their size in memory, and wasm has 4 GB.
const FILE_RECORDING_BYTES: u64 = 4 << 30;
/// The length up to which an answer is usual.
const USUAL_BYTES: u64 = 4 << 10;
/// What the answers of one branch may have beyond that length, in equal shares for its servers. The lab keeps printed lines, records and
/// recent messages uncompressed.
const LARGE_BYTES: u64 = 512 << 20;
/// The lasting rate of a server's answers: 8 MB per second. They may be ahead of it by the length of the largest answer.
const BYTES_PER_US: u64 = 8;
/// The most messages and saves of a server in one second, and the most log lines.
const OUTPUTS_MAX: usize = 5_000;
/// The most wakes in one second. An endless chain of timers with the shortest delay, 1 ms, exceeds it.
const WAKES_MAX: usize = 900;

/// A server's use of its limits.
#[derive(Clone, Copy, Debug, Default)]
pub struct Usage {
    /// The size of all its steps, across restarts.
    bytes: u64,
    /// The part of its answers that counts toward [`LARGE_BYTES`], across restarts.
    large_bytes: u64,
    /// The time at which its answers since its start would have been written at their lasting rate.
    written_us: u64,
    /// The start of the second to which the counts belong, on the server's monotonic clock.
    since_us: u64,
    outputs: usize,
    log_lines: usize,
    wakes: usize,
}

impl Usage {
    /// The usage of a server that starts again.
    pub fn restarted(self, now_us: u64) -> Usage {
        Usage { written_us: now_us, ..self.counting_from(now_us) }
    }

    fn counting_from(self, since_us: u64) -> Usage {
        Usage { since_us, outputs: 0, log_lines: 0, wakes: 0, ..self }
    }

    pub fn count_wake(&mut self) {
        self.wakes += 1;
    }

    /// Counts a step, and returns the failure if it exceeds a limit.
    pub fn count(&mut self, now_us: u64, step: &Step, design: &Design) -> Option<Failure> {
        if now_us.saturating_sub(self.since_us) >= SECOND {
            *self = self.counting_from(now_us);
        }
        let answer = &step.answer;
        self.bytes += step.bytes();
        self.large_bytes += large_bytes(step);
        self.written_us = self.written_us.max(now_us).saturating_add(answer.length as u64 / BYTES_PER_US);
        self.outputs += answer.sends.len() + answer.saves.len();
        self.log_lines += answer.log.len();
        if self.outputs > OUTPUTS_MAX {
            Some(Failure::new(&notes::MESSAGES, answer.sends.first().and_then(|(_, message)| message.line())))
        } else if self.log_lines > OUTPUTS_MAX {
            Some(Failure::new(&notes::LOG, answer.log.first().and_then(|printed| printed.line)))
        } else if self.wakes > WAKES_MAX {
            Some(Failure::new(&notes::TIMERS, None))
        } else if self.written_us - now_us > LENGTH_MAX as u64 / BYTES_PER_US {
            Some(Failure::new(&notes::BYTES, None))
        } else if self.has_filled_its_share(design) {
            Some(Failure::new(&notes::RECORDING, None))
        } else {
            None
        }
    }

    fn has_filled_its_share(&self, design: &Design) -> bool {
        let all_bytes = if design.policy.has_file { FILE_RECORDING_BYTES } else { RECORDING_BYTES };
        let servers = u64::from(design.servers);
        self.bytes > all_bytes / servers || self.large_bytes > LARGE_BYTES / servers
    }
}

/// The unusual part of an answer. A record that supersedes the others takes their room, and a start may show again what it has read.
fn large_bytes(step: &Step) -> u64 {
    let answer = &step.answer;
    let mut excused = if step.is_start { step.input_length } else { 0 };
    for record in &answer.saves {
        if record.supersedes {
            excused += record.json.len();
        }
    }
    (answer.length as u64).saturating_sub(USUAL_BYTES + excused as u64)
}
