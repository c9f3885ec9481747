//! The copies of asynchronous replication, as arrows from the write to the disk of another region.

use super::Reader;
use crate::checks::ledger::{Fate, Write};
use crate::core::config::{Mode, RESEND_US};
use crate::core::message::Kind;
use crate::journal::changes::KeyChange;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Arrow, ArrowEnd, Bracket, Chart};
use netsplit_drawing::scene::Role;
use netsplit_router::core::places::round_trip_us;
use netsplit_toolkit::lanes;
use netsplit_toolkit::past::{self, Flight};

/// The number of latest writes whose copies are drawn.
const WRITES_MAX: usize = 24;

/// The way of one write to one other region.
struct Transfer<'a> {
    write: &'a Write,
    target: u8,
    source_lane: usize,
    target_lane: usize,
    /// The change by which the target learned of the write; `None` until then.
    arrival: Option<&'a KeyChange>,
}

impl Reader<'_> {
    /// Adds arrows for the asynchronous replication of the followed key's latest writes, and for database rebuilds. Returns the
    /// bracket that measures the replication lag, if any. Strong mode replicates within a request, so it gets nothing here.
    pub(super) fn add_copies(&self, chart: &mut Chart, flights: &[Flight]) -> Option<Bracket> {
        if self.frame.mode() == Mode::Strong {
            return None;
        }
        let key = self.key?;
        let mut transfers = Vec::new();
        for (lane, region) in self.shown() {
            if self.lane_key(region) != Some(key) {
                continue;
            }
            let changes: Vec<&KeyChange> = self.changes(region, key).collect();
            for rebuilt_us in changes.iter().filter_map(|change| change.rebuilt_us) {
                chart.arrows.extend(self.rebuild_arrow(chart, lane, rebuilt_us, flights));
            }
            for write in self.writes().take(WRITES_MAX) {
                if let Some(transfer) = self.transfer(write, region, &changes) {
                    self.draw_transfer(chart, &transfer, flights);
                    transfers.push(transfer);
                }
            }
        }
        self.lag_bracket(&transfers)
    }

    /// The replication of a write to `target`, with the first of that region's `changes` that has seen the write as its arrival.
    /// `None` if the write was made there or discarded at once, or if either region has no lane.
    fn transfer<'a>(&self, write: &'a Write, target: u8, changes: &[&'a KeyChange]) -> Option<Transfer<'a>> {
        if write.region == target || matches!(write.fate, Fate::Discarded { .. }) {
            return None;
        }
        let source_lane = self.lane_of(write.region)?;
        let target_lane = self.lane_of(target)?;
        let dot = write.version.dot;
        let since_write = &changes[changes.partition_point(|change| change.at_us < write.written_us)..];
        let arrival = since_write.iter().copied().find(|change| change.after.seen.covers(dot) && !change.before.seen.covers(dot));
        Some(Transfer { write, target, source_lane, target_lane, arrival })
    }

    /// Whether a message is a replication batch that may contain a transfer's write: on its link, and not sent before the write.
    fn may_carry(&self, flight: &Flight, transfer: &Transfer<'_>) -> bool {
        Kind::of(flight.kind) == Some(Kind::Replicate)
            && flight.from == self.frame.config.node(transfer.write.region)
            && flight.to == self.frame.config.node(transfer.target)
            && flight.sent_us >= transfer.write.written_us
    }

    /// Adds the arrow of a transfer's first attempt if that was lost, and the arrow to its actual or expected arrival.
    fn draw_transfer(&self, chart: &mut Chart, transfer: &Transfer<'_>, flights: &[Flight]) {
        let first_batch = flights.iter().find(|flight| self.may_carry(flight, transfer));
        if let Some(batch) = first_batch
            && matches!(batch.fate, past::Fate::Lost(_))
            && transfer.arrival.is_none_or(|arrival| arrival.at_us > batch.sent_us)
        {
            chart.arrows.push(Arrow {
                end: ArrowEnd::Lost,
                message: Some(batch.id),
                ..self.transfer_arrow(transfer, batch.end_us)
            });
        }
        if let Some(arrival) = transfer.arrival {
            // A rebuild has one arrow for the whole database.
            if arrival.rebuilt_us.is_none() {
                chart.arrows.push(self.arrival_arrow(transfer, arrival, flights));
            }
        } else if let Some(due_us) = self.due_us(transfer, first_batch)
            && due_us > self.frame.now_us
        {
            chart.arrows.push(self.transfer_arrow(transfer, due_us));
        }
    }

    /// An unlabeled arrow from the write to the target's lane at a time.
    fn transfer_arrow(&self, transfer: &Transfer<'_>, to_us: u64) -> Arrow {
        let write = transfer.write;
        Arrow::new((transfer.source_lane, write.written_us), (transfer.target_lane, to_us), self.hue(write.version.op))
    }

    /// The time at which a copy that is in flight, or still waits for its batch, will arrive if nothing stops it. `None` if its
    /// link is cut, its batch is no longer in flight, or its region is not working and so cannot send one.
    fn due_us(&self, transfer: &Transfer<'_>, batch: Option<&Flight>) -> Option<u64> {
        let frame = self.frame;
        let write = transfer.write;
        if frame.world.kernel().links.is_cut((frame.config.node(write.region), frame.config.node(transfer.target))) {
            return None;
        }
        match batch {
            Some(batch) if batch.fate == past::Fate::InFlight => Some(batch.end_us),
            None if frame.works(write.region) => {
                let one_way_us = round_trip_us(frame.place(write.region), frame.place(transfer.target)) / 2;
                Some(write.written_us + frame.config.settings.batch_us + one_way_us)
            }
            _ => None,
        }
    }

    /// The arrow of a copy that has arrived, with the outcome of its conflict if it had one.
    fn arrival_arrow(&self, transfer: &Transfer<'_>, arrival: &KeyChange, flights: &[Flight]) -> Arrow {
        let write = transfer.write;
        let mut arrow = Arrow { event: arrival.event, ..self.transfer_arrow(transfer, arrival.at_us) };
        let last_batch = flights.iter().rfind(|flight| self.may_carry(flight, transfer) && flight.end_us <= arrival.at_us);
        if let Some(batch) = last_batch {
            arrow.message = Some(batch.id);
            // A copy that was held up is drawn from its last attempt.
            if arrival.at_us - write.written_us > self.frame.config.settings.batch_us + RESEND_US {
                arrow.from.1 = batch.sent_us;
            }
        }

        let stamp = write.version.stamp;
        if !arrival.after.has(write.version.dot) {
            arrow.end = ArrowEnd::Discarded;
            arrow.label = self.frame.word(if stamp < arrival.after.latest() { "discarded.older" } else { "discarded" });
            arrow.short = self.frame.word("discarded");
        } else if self.overwrites_rival(arrival) {
            arrow.label = self.frame.word(if stamp > arrival.before.latest() { "wins.later" } else { "wins" });
        } else if stamp.count > 0 && self.has_skewed_write() {
            // The hybrid clock used its counter to get past a skewed clock's timestamp, so the label shows the result.
            arrow.label = self.timestamp(&write.version);
        }
        arrow
    }

    /// Whether a change removes a write that lost a conflict, rather than only writes that were regularly superseded.
    fn overwrites_rival(&self, change: &KeyChange) -> bool {
        let ledger = &self.frame.checks.ledger;
        let removed = change.before.versions.iter().filter(|version| !change.after.has(version.dot));
        let mut numbers = removed.filter_map(|version| ledger.find(change.key, version.dot));
        numbers.any(|number| matches!(ledger.get(number).fate, Fate::Overwritten { .. }))
    }

    /// The bracket that measures replication lag, from a write to the arrival of its copy. It takes the latest copy that was
    /// discarded on arrival, or else the newest write's latest copy. A write that came with a rebuilt database does not count.
    fn lag_bracket(&self, transfers: &[Transfer<'_>]) -> Option<Bracket> {
        let newest = self.writes().next()?;
        let mut bracket = None;
        let mut best_rank = (false, 0);
        for transfer in transfers {
            let Some(arrival) = transfer.arrival else { continue };
            let version = &transfer.write.version;
            let is_discarded = !arrival.after.has(version.dot);
            let is_candidate = arrival.rebuilt_us.is_none() && (is_discarded || version.dot == newest.version.dot);
            let rank = (is_discarded, arrival.at_us);
            if is_candidate && rank >= best_rank {
                let from = (transfer.source_lane, transfer.write.written_us);
                let to = (transfer.target_lane, arrival.at_us);
                bracket = Some(self.bracket("bracket.copy", version.op.client, from, to));
                best_rank = rank;
            }
        }
        bracket
    }

    /// The arrow of the message that brought a new writer's whole database to a lane's region at `at_us`. `None` if that message
    /// is not among `flights`, or cannot be drawn in this chart.
    fn rebuild_arrow(&self, chart: &Chart, lane: usize, at_us: u64, flights: &[Flight]) -> Option<Arrow> {
        let mut rebuilds = flights.iter().filter(|flight| Kind::of(flight.kind) == Some(Kind::Rebuild));
        let flight = rebuilds.find(|flight| flight.end_us == at_us && chart.lane_of(flight.to) == Some(lane))?;
        let label = self.frame.say("rebuild", &[("region", &self.frame.name(flight.from))]);
        Some(Arrow { label, ..lanes::arrow(chart, flight, Role::Ink)? })
    }
}
