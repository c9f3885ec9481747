//! The copies of asynchronous replication, as arrows from the write to the disk of another region.

use super::Reader;
use super::trips::is_kind;
use crate::drawing::frame::ViewFrame;
use crate::drawing::lanes::chart::{Arrow, ArrowEnd, Bracket, Chart};
use crate::drawing::scene::Role;
use crate::systems::lanes;
use crate::systems::past::{self, Flight};
use crate::systems::region::checks::ledger::{Fate, Write};
use crate::systems::region::core::config::{Mode, RESEND_US};
use crate::systems::region::journal::changes::KeyChange;
use crate::systems::router::core::places::round_trip_us;

/// The number of latest writes whose copies are drawn.
const WRITES_MAX: usize = 24;

impl Reader<'_> {
    /// Adds the arrows. Returns the bracket of the latest copy that came too late, or else of the newest write.
    pub(super) fn add_copies(&self, chart: &mut Chart, flights: &[Flight]) -> Option<Bracket> {
        let (key, mut brackets) = (self.key.filter(|_| self.frame.mode() != Mode::Strong)?, Vec::new());
        for (lane, region) in self.shown().filter(|(_, region)| self.lane_key(*region) == Some(key)) {
            let changes: Vec<&KeyChange> = self.changes(region, key).collect();
            let rebuilds =
                Vec::from_iter(changes.iter().filter_map(|change| self.rebuild(chart, lane, change.rebuilt_us?, flights)));
            chart.arrows.extend(rebuilds);
            let is_sent = |write: &&Write| write.region != region && !matches!(write.fate, Fate::Discarded { .. });
            for write in self.writes().take(WRITES_MAX).filter(is_sent) {
                let Some(source) = self.lane_of(write.region) else { continue };
                let dot = write.version.dot;
                let later = &changes[changes.partition_point(|change| change.at_us < write.written_us)..];
                let arrival = later.iter().find(|change| change.after.seen.covers(dot) && !change.before.seen.covers(dot));
                let ends = [write.region, region].map(|region| self.frame.config.node(region));
                let mut batches = flights.iter().filter(|it| [it.from, it.to] == ends && it.sent_us >= write.written_us);
                let first = batches.clone().find(|it| is_kind(it, "Replicate"));
                let arrow = |to_us| Arrow::new((source, write.written_us), (lane, to_us), self.hue(write.version.op));
                let lost = first.filter(|it| matches!(it.fate, past::Fate::Lost(_)));
                chart.arrows.extend(lost.map(|it| Arrow { end: ArrowEnd::Lost, message: Some(it.id), ..arrow(it.end_us) }));
                let Some(change) = arrival else {
                    chart.arrows.extend(self.due_us(write, region, first).map(arrow));
                    continue;
                };
                if change.rebuilt_us.is_some() {
                    continue;
                }
                let batch = batches.rfind(|it| is_kind(it, "Replicate") && it.end_us <= change.at_us);
                let mut arrow = self.arrived(
                    write,
                    change,
                    Arrow { message: batch.map(|it| it.id), event: change.event, ..arrow(change.at_us) },
                );
                let bracket = self.bracket("bracket.copy", write.version.op.client, arrow.from, arrow.to);
                let is_newest = self.writes().next().is_some_and(|newest| newest.version.dot == dot);
                let is_discarded = arrow.end == ArrowEnd::Discarded;
                brackets.extend((is_discarded || is_newest).then_some(((is_discarded, change.at_us), bracket)));
                // A copy that was held up is drawn from its last attempt.
                let is_late = change.at_us - write.written_us > self.frame.config.settings.batch_us + RESEND_US;
                arrow.from.1 = batch.filter(|_| is_late).map_or(write.written_us, |it| it.sent_us);
                chart.arrows.push(arrow);
            }
        }
        brackets.into_iter().max_by_key(|(rank, _)| *rank).map(|(_, bracket)| bracket)
    }

    /// The time at which a copy that is queued or in flight will arrive, if nothing stops it.
    fn due_us(&self, write: &Write, region: u8, batch: Option<&Flight>) -> Option<u64> {
        let frame = self.frame;
        let usual_us = frame.config.settings.batch_us + round_trip_us(frame.place(write.region), frame.place(region)) / 2;
        let due_us = match batch {
            Some(batch) if batch.fate == past::Fate::InFlight => batch.end_us,
            None if frame.works(write.region) => write.written_us + usual_us,
            _ => return None,
        };
        (due_us > frame.now_us).then_some(due_us)
    }

    /// Adds the outcome of a conflict to the arrow of a copy that has arrived.
    fn arrived(&self, write: &Write, KeyChange { before, after, .. }: &KeyChange, arrow: Arrow) -> Arrow {
        let (ledger, own) = (&self.frame.checks.ledger, &write.version);
        if !after.has(own.dot) {
            let label = self.frame.word(if own.stamp < after.latest() { "discarded.older" } else { "discarded" });
            return Arrow { end: ArrowEnd::Discarded, label, short: self.frame.word("discarded"), ..arrow };
        }
        let mut replaced = before.versions.iter().filter(|it| !after.has(it.dot)).filter_map(|it| ledger.find(write.key, it.dot));
        if !replaced.any(|number| matches!(ledger.get(number).fate, Fate::Overwritten { .. })) {
            // A hybrid clock has passed a timestamp from the future.
            let is_raised = own.stamp.count > 0 && self.has_skewed_write();
            return Arrow { label: if is_raised { self.timestamp(own) } else { String::new() }, ..arrow };
        }
        Arrow { label: self.frame.word(if own.stamp > before.latest() { "wins.later" } else { "wins" }), ..arrow }
    }

    /// The arrow of a new writer's database, which a lane took at this time.
    fn rebuild(&self, chart: &Chart, lane: usize, at_us: u64, flights: &[Flight]) -> Option<Arrow> {
        let flight =
            flights.iter().find(|it| it.end_us == at_us && chart.lane_of(it.to) == Some(lane) && is_kind(it, "Rebuild"))?;
        let label = self.frame.say("rebuild", &[("region", &self.frame.name(flight.from))]);
        Some(Arrow { label, ..lanes::arrow(chart, flight, Role::Ink)? })
    }
}
