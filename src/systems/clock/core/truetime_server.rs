//! A server that commits transactions by TrueTime, with commit wait (Corbett et al., Spanner, OSDI 2012, section 4.1.2).
//!
//! Transactions carry no data; only the order of their timestamps matters. A crash loses unacknowledged commits, and their
//! clients never learn the outcome.

use super::config::Config;
use super::decisions;
use super::message::{Message, Timer};
use super::node::Node;
use super::notes;
use super::truetime::Interval;
use netsplit_base::{LocalTime, NodeId, Note, encode_fields};
use netsplit_node::{Effects, Input};
use std::sync::Arc;

/// A transaction that waits for its timestamp to pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Waiting {
    /// The client waiting for the commit.
    pub client: NodeId,
    /// Number of the operation.
    pub seq: u32,
    /// Commit timestamp, microseconds.
    pub at_us: i64,
}

encode_fields!(Waiting { client, seq, at_us });

/// A server that timestamps commits with TrueTime.
#[derive(Clone, Debug)]
pub struct TrueTimeServer {
    config: Arc<Config>,
    /// The last timestamp that it gave.
    last: i64,
    /// In the order of their timestamps.
    waiting: Vec<Waiting>,
}

encode_fields!(TrueTimeServer { waiting, last; skip config });

/// Accessors.
impl TrueTimeServer {
    /// A server before its first start.
    pub fn new(config: Arc<Config>) -> TrueTimeServer {
        TrueTimeServer { config, last: i64::MIN, waiting: Vec::new() }
    }

    /// The server's current TrueTime interval.
    pub fn interval(&self, now: LocalTime) -> Interval {
        Interval::around(now.wall_us, self.config.epsilon_us)
    }

    /// Transactions that wait, in the order of their timestamps.
    pub fn waiting(&self) -> &[Waiting] {
        &self.waiting
    }

    /// The last timestamp that it gave; `None` before the first.
    pub fn last(&self) -> Option<i64> {
        (self.last != i64::MIN).then_some(self.last)
    }
}

/// Input handling.
impl TrueTimeServer {
    /// Handles one input.
    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { .. } => *self = TrueTimeServer::new(self.config.clone()),
            Input::Message { from, message: Message::Commit { seq } } => self.begin(from, seq, now, out),
            Input::Message { from, .. } => out.note(Note::new(&notes::IGNORES_FOREIGN, [u64::from(from.0)])),
            Input::Timer(Timer::CommitWait) => self.tell(now, out),
            Input::Timer(_) | Input::Request { .. } | Input::Persisted(_) | Input::WriteFailed(_) => {}
        }
    }

    fn begin(&mut self, client: NodeId, seq: u32, now: LocalTime, out: &mut Effects<Node>) {
        let interval = self.interval(now);
        let at_us = self.config.rules.commit_timestamp(interval, self.last);
        let Interval { earliest_us, latest_us } = interval;
        let reading = [now.wall_us, self.config.epsilon_us.cast_signed(), earliest_us, latest_us];
        out.decision(&decisions::READS_INTERVAL, reading.map(i64::cast_unsigned));
        out.decision(&decisions::STAMPS_COMMIT, [latest_us, self.last, at_us].map(i64::cast_unsigned));
        self.last = at_us;
        self.waiting.push(Waiting { client, seq, at_us });
        let wait_us = self.config.rules.commit_wait_us(interval, at_us);
        if wait_us > 0 {
            out.note(Note::new(&notes::WAITS, [u64::from(client.0), u64::from(seq), wait_us]));
        }
        self.tell(now, out);
    }

    /// Acknowledges commits whose wait is over and waits for the next. The clock may have been set back in the meantime.
    fn tell(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        let interval = self.interval(now);
        while let Some(first) = self.waiting.first().copied() {
            let wait_us = self.config.rules.commit_wait_us(interval, first.at_us);
            let operands = [interval.earliest_us, first.at_us, (wait_us == 0).into()];
            out.decision(&decisions::CHECKS_WAIT, operands.map(i64::cast_unsigned));
            if wait_us > 0 {
                return out.set_timer(Timer::CommitWait, wait_us, wait_us);
            }
            self.waiting.remove(0);
            out.send(first.client, Message::Committed { seq: first.seq, at_us: first.at_us });
            out.note(Note::new(&notes::COMMITS, [u64::from(first.client.0), u64::from(first.seq)]));
        }
    }
}
