//! The first server is the time source, and the others synchronize with it (Cristian 1989; NTP, RFC 5905).
//!
//! Exchanges are timed on monotonic clocks, which never jump. The reply carries the server's wall clock.

use super::config::Config;
use super::decisions;
use super::message::{Message, Timer};
use super::node::Node;
use super::notes;
use super::sync::{Filter, Sample};
use netsplit_base::{LocalTime, NodeId, Note, encode_fields};
use netsplit_node::{Effects, Input};
use std::sync::Arc;

/// The node that has the time.
pub const TIME_SERVER: NodeId = NodeId(0);

/// A node that has the time, or asks for it.
#[derive(Clone, Debug)]
pub struct TimeNode {
    id: NodeId,
    config: Arc<Config>,
    filter: Filter,
}

encode_fields!(TimeNode { filter; skip id, config });

/// Accessors.
impl TimeNode {
    /// A node before its first start.
    pub fn new(id: NodeId, config: Arc<Config>) -> TimeNode {
        TimeNode { id, config, filter: Filter::default() }
    }

    /// Whether it has the time.
    pub fn is_server(&self) -> bool {
        self.id == TIME_SERVER
    }

    /// The sample currently in use.
    pub fn best(&self) -> Option<Sample> {
        self.filter.best()
    }

    /// The exchanges that it keeps, oldest first.
    pub fn samples(&self) -> &[Sample] {
        self.filter.samples()
    }

    /// The current estimate of the server's clock and its error bound, microseconds.
    pub fn estimate(&self, now: LocalTime) -> Option<(i64, u64)> {
        let best = self.best()?;
        let here = monotonic(now);
        let half = self.config.rules.offset_error_us(best.round_trip_us);
        Some((here.saturating_add(best.offset_us), best.error_us(half, here, self.config.drift_ppm)))
    }

    /// The settings.
    pub fn config(&self) -> &Config {
        &self.config
    }
}

/// Input handling.
impl TimeNode {
    /// Handles one input.
    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { .. } => {
                *self = TimeNode::new(self.id, self.config.clone());
                if !self.is_server() {
                    out.set_timer(Timer::Poll, 0, self.config.poll_us / 4);
                }
            }
            Input::Timer(Timer::Poll) => self.ask(now, out),
            Input::Message { from, message: Message::TimeRequest { t1_us } } if self.is_server() => {
                out.decision(&decisions::TELLS_TIME, [from.0.into(), now.wall_us.cast_unsigned()]);
                out.send(from, Message::TimeReply { t1_us, t2_us: now.wall_us, t3_us: now.wall_us });
            }
            Input::Message { from: TIME_SERVER, message: Message::TimeReply { t1_us, t2_us, t3_us } } => {
                let sample = Sample::of(t1_us, t2_us, t3_us, monotonic(now));
                let estimate_us = sample.taken_us.saturating_add(sample.offset_us);
                out.decision(&decisions::ESTIMATES, [t3_us.cast_unsigned(), sample.round_trip_us, estimate_us.cast_unsigned()]);
                self.learn(sample, now, out);
            }
            Input::Message { from, .. } => out.note(Note::new(&notes::IGNORES_FOREIGN, [u64::from(from.0)])),
            Input::Timer(_) | Input::Request { .. } | Input::Persisted(_) | Input::WriteFailed(_) => {}
        }
    }

    fn ask(&self, now: LocalTime, out: &mut Effects<Node>) {
        out.set_timer(Timer::Poll, self.config.poll_us, self.config.poll_us);
        out.send(TIME_SERVER, Message::TimeRequest { t1_us: monotonic(now) });
        out.note(Note::new(&notes::ASKS_TIME, []));
    }

    fn learn(&mut self, sample: Sample, now: LocalTime, out: &mut Effects<Node>) {
        let before_us = self.estimate(now).map_or(now.wall_us, |(time_us, _)| time_us);
        self.filter.push(sample, self.config.samples);
        let Some(best) = self.best() else { return };
        let Some((after_us, error_us)) = self.estimate(now) else { return };
        let correction = after_us.saturating_sub(before_us).cast_unsigned();
        out.decision(&decisions::COMPARES_TRIPS, [sample.round_trip_us, best.round_trip_us, (best != sample).into()]);
        out.decision(&decisions::BOUNDS_ERROR, [best.round_trip_us, self.config.rules.offset_error_us(best.round_trip_us)]);
        if best == sample {
            out.note(Note::new(&notes::SETS_OFFSET, [best.round_trip_us, error_us, correction]));
        } else {
            out.note(Note::new(&notes::KEEPS_OFFSET, [sample.round_trip_us, best.round_trip_us, correction]));
        }
    }
}

/// Monotonic time as exchanges are measured in.
pub fn monotonic(now: LocalTime) -> i64 {
    i64::try_from(now.monotonic_us).unwrap_or(i64::MAX)
}
