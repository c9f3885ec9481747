//! Commands that a Raft core commits and applies on all nodes per second, in Netsplit and in crate `raft`.
//!
//! Both follow one schedule. A window of commands reaches the leader. Then, until nothing is left, every node writes to its disk
//! in memory and every message in flight is delivered.

mod ours;
mod theirs;

use crate::measure::{medians, report, timed};
use netsplit_replicated::kv;
use ours::Ours;
use theirs::Theirs;

const KEY: kv::Key = kv::Key(0);
/// A multiple of every window.
const COMMANDS: u64 = 32_768;

#[derive(Clone, Copy, PartialEq)]
enum Tuning {
    Plain,
    /// Appends to one follower are merged, and followers learn of a commit with the next append or heartbeat.
    FewerMessages,
}

trait Cluster {
    /// Hands the leader a command that puts this value.
    fn propose(&mut self, value: u64);
    /// Runs until no write or message is pending.
    fn round(&mut self);
    /// Sends the heartbeat that tells followers of the last commit.
    fn finish(&mut self);
    /// Panics unless every node has applied `total` commands with the `expected` checksum.
    fn check(&self, total: u64, expected: u64);
}

pub fn compare() {
    for servers in [3, 5] {
        for (window, label) in [(1, "1 command"), (64, "64 commands"), (1_024, "1,024 commands")] {
            let [ours, ours_plain, plain, tuned] = medians([
                &|| rate(Ours::new(servers, window, Tuning::FewerMessages), window),
                &|| rate(Ours::new(servers, window, Tuning::Plain), window),
                &|| rate(Theirs::new(servers, Tuning::Plain), window),
                &|| rate(Theirs::new(servers, Tuning::FewerMessages), window),
            ]);
            let name = format!("raft: {servers} servers, {label} at a time");
            report(&name, "commands/s", &ours, "raft", &plain);
            report(&name, "commands/s", &ours, "raft, tuned", &tuned);
            report(&name, "commands/s", &ours, "Netsplit, untuned", &ours_plain);
        }
    }
}

fn rate(mut cluster: impl Cluster, window: u64) -> f64 {
    let ((), seconds) = timed(|| {
        for first in (0..COMMANDS).step_by(window as usize) {
            (first..first + window).for_each(|value| cluster.propose(value));
            cluster.round();
        }
        cluster.finish();
    });
    cluster.check(COMMANDS, (0..COMMANDS).fold(0, checksum));
    COMMANDS as f64 / seconds
}

/// Adds a value to a checksum that depends on the order.
fn checksum(sum: u64, value: u64) -> u64 {
    (sum ^ value).wrapping_mul(0x100_0000_01b3).rotate_left(5)
}
