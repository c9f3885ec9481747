//! Steady traffic: the number of writes in each region, the changes of the writer, and the time to recover.

use super::Reader;
use crate::core::config::Mode;
use crate::journal::changes::Period;
use netsplit_base::sorted;
use netsplit_base::time::MS;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Arrow, Band, Bracket, CONTEXT, Chart, Lane, Pin, PinKind};
use netsplit_drawing::scene::Role;
use netsplit_router::core::places::round_trip_us;
use netsplit_toolkit::lanes::{self, Interest, LANES_MAX};
use netsplit_words::render;

/// The lane of the backlog. It stands between its source and the region that it waits for.
const BACKLOG: usize = 1;
/// The most periods of a region that are drawn.
const PERIODS_MAX: usize = 200;
/// The duration of a takeover is rounded up to a multiple of this.
const TAKEOVER_STEP_US: u64 = 10 * MS;

/// The region that took over as the writer of an epoch.
struct NewWriter {
    lane: usize,
    region: u8,
    first_period: Period,
}

/// The choice of lanes.
impl Reader<'_> {
    /// The region of each lane under steady traffic, in order: the source of the writes, `None` for the backlog's lane, the
    /// region that lacks those writes, and further regions of interest while there is room. A single region gets one lane.
    pub(super) fn traffic_lanes(&self) -> Vec<Option<u8>> {
        let source = self.backlog_source();
        let Some(target) = self.backlog_target(source) else { return vec![Some(source)] };
        let mut candidates = Vec::new();
        for region in self.frame.config.regions().iter() {
            if region == source || region == target {
                continue;
            }
            let is_used = false;
            let interest = self.interest(region, is_used);
            if interest > Interest::None {
                candidates.push((region, interest));
            }
        }
        let mut shown = vec![Some(source), None, Some(target)];
        let (further, _) = lanes::choose(&candidates, LANES_MAX - shown.len());
        shown.extend(further.into_iter().map(Some));
        shown
    }

    fn has_single_writer(&self) -> bool {
        matches!(self.frame.mode(), Mode::OneWriter | Mode::Strong)
    }

    /// The region whose writes the backlog counts: the one that has lost writes, or else the one to which the first users write.
    /// With a single writer that is region 0, the initial writer.
    fn backlog_source(&self) -> u8 {
        let frame = self.frame;
        if let Some(rpo) = frame.checks.ledger.stranded_span(frame.now_us) {
            return rpo.region;
        }
        let routing = &frame.config.routing;
        if self.has_single_writer() || routing.users.is_empty() { 0 } else { frame.nearest(routing.users(0)) }
    }

    /// The other region whose backlog is shown: preferably the latest one that failed, and then a new writer.
    fn backlog_target(&self, source: u8) -> Option<u8> {
        let frame = self.frame;
        let others = frame.config.regions().set(source, false);
        if let Some(outage) = frame.checks.outages.latest_failure()
            && others.has(outage.region)
        {
            return Some(outage.region);
        }
        if let Some(writer) = frame.writer()
            && others.has(writer)
        {
            return Some(writer);
        }
        // Without a fault, the region that would take over matters most, or else the one that lags most.
        let distance = |region: &u8| round_trip_us(frame.place(source), frame.place(*region));
        if self.has_single_writer() { others.iter().min_by_key(distance) } else { others.iter().max_by_key(distance) }
    }
}

/// The contents of the lanes.
impl Reader<'_> {
    /// Fills the lanes that [`Reader::traffic_lanes`] has chosen, and adds the bracket of the latest outage.
    pub(super) fn add_traffic(&self, chart: &mut Chart) {
        for (lane, region) in self.shown() {
            let periods = self.periods(region);
            chart.lanes[lane].bands = self.period_bands(&periods);
            self.add_epoch_changes(chart, lane, region, &periods);
        }
        if let [Some(source), None, Some(target), ..] = self.regions[..] {
            chart.lanes[BACKLOG] = Lane {
                name: self.frame.word("backlog"),
                remark: self.frame.naming("backlog.for", target),
                backlog: Some(self.backlog(source, target)),
                ..Lane::default()
            };
        }
        chart.bracket = self.downtime().or_else(|| self.catching_up());
    }

    /// A region's latest periods, oldest first.
    pub(super) fn periods(&self, region: u8) -> Vec<Period> {
        self.frame.checks.journal.periods[usize::from(region)].latest(PERIODS_MAX).copied().collect()
    }

    /// A band for each period, up to the next one. Consecutive periods in which a region is behind share a band.
    fn period_bands(&self, periods: &[Period]) -> Vec<Band> {
        let mut bands: Vec<Band> = Vec::new();
        for merged in periods.chunk_by(|a, b| a.is_behind && b.is_behind) {
            let first = merged[0];
            let [_, writes_at_end] = merged[merged.len() - 1].writes;
            if let Some(previous) = bands.last_mut() {
                previous.to_us = Some(first.from_us);
            }
            bands.push(self.period_band(first, writes_at_end));
        }
        bands
    }

    /// The band of a period, with the number of writes that the region has. After a takeover it gives the number that the new
    /// writer began with, which shows how many survived. A region that is behind is gray.
    fn period_band(&self, period: Period, writes_at_end: u64) -> Band {
        let frame = self.frame;
        let hue = if period.is_behind { CONTEXT } else { Role::epoch(period.epoch) };
        let [writes_at_start, _] = if !period.is_behind
            && let Some(writer) = self.new_writer(period.epoch)
        {
            writer.first_period.writes
        } else {
            period.writes
        };
        let mut band = Band { event: period.event, ..Band::new(period.from_us, hue, "") };
        if writes_at_start == writes_at_end || (period.epoch == 1 && !period.is_behind) {
            band.text = frame.numbered("writes", writes_at_end);
            band.short = render::count(frame.lang(), writes_at_end);
        } else if period.is_behind {
            band.text = frame.word("stale");
        } else {
            band.text = render::count(frame.lang(), writes_at_start);
            band.short = render::count(frame.lang(), writes_at_start);
            band.remark = frame.word("and-new");
        }
        band
    }

    /// Marks each new epoch in a region: with a pin if it takes over, or else with the arrow of the new writer's database.
    fn add_epoch_changes(&self, chart: &mut Chart, lane: usize, region: u8, periods: &[Period]) {
        for (index, period) in periods.iter().enumerate().skip(1) {
            if period.epoch <= periods[index - 1].epoch {
                continue;
            }
            if period.is_writer {
                chart.lanes[lane].pins.push(self.takeover_pin(&periods[index..]));
            } else {
                chart.arrows.extend(self.database_arrow(lane, region, *period));
            }
        }
        sorted::sort_by_key(&mut chart.lanes[lane].pins, |pin| pin.at_us);
    }

    /// The pin of the failover or switchover that begins these periods of the new writer. It lasts until the writer is ready.
    fn takeover_pin(&self, periods: &[Period]) -> Pin {
        let start = periods[0];
        let ready_us = caught_up_us(periods);
        let text = self.frame.word(if start.is_forced { "failover" } else { "switchover" });
        let mut pin =
            Pin { event: start.event, answered_us: ready_us, ..Pin::new(start.from_us, PinKind::Write, Role::Ink, text) };
        if let Some(ready_us) = ready_us
            && ready_us > start.from_us
        {
            pin.answer = self.frame.lasting("takes", (ready_us - start.from_us).next_multiple_of(TAKEOVER_STEP_US));
        }
        pin
    }

    /// The shown region that took over in an epoch. The first epoch begins without a takeover.
    fn new_writer(&self, epoch: u64) -> Option<NewWriter> {
        if epoch <= 1 {
            return None;
        }
        for (lane, region) in self.shown() {
            if let Some(first_period) = self.periods(region).into_iter().find(|period| period.epoch == epoch)
                && first_period.is_writer
            {
                return Some(NewWriter { lane, region, first_period });
            }
        }
        None
    }

    /// The arrow of the database with which a region begins a period. The journal has no messages, so its start is estimated.
    fn database_arrow(&self, lane: usize, region: u8, period: Period) -> Option<Arrow> {
        let frame = self.frame;
        let writer = self.new_writer(period.epoch)?;
        let one_way_us = round_trip_us(frame.place(writer.region), frame.place(region)) / 2;
        let sent_us = period.from_us.saturating_sub(one_way_us);
        let arrow = Arrow::new((writer.lane, sent_us), (lane, period.from_us), Role::epoch(period.epoch));
        Some(Arrow { label: frame.naming("rebuild", writer.region), event: period.event, ..arrow })
    }
}

/// The brackets.
impl Reader<'_> {
    /// The bracket that measures the current outage's RTO, from the failed region's lane to the present writer's. `None` if no
    /// user has stalled.
    fn downtime(&self) -> Option<Bracket> {
        let outage = self.frame.checks.outages.current()?;
        let rto_us = outage.rto_us(self.frame.now_us);
        if rto_us == 0 {
            return None;
        }
        let failed_lane = self.lane_of(outage.region).unwrap_or(0);
        let writer_lane = self.frame.writer().and_then(|writer| self.lane_of(writer));
        let from = (failed_lane, outage.since_us);
        let to = (writer_lane.unwrap_or(failed_lane), outage.since_us + rto_us);
        Some(self.bracket("bracket.rto", self.frame.config.node(outage.region), from, to))
    }

    /// The bracket from the return of the latest failed region until it has caught up, or until now. `None` if the region has no
    /// lane, is not back, or was not behind on its return.
    fn catching_up(&self) -> Option<Bracket> {
        let outage = self.frame.checks.outages.latest_failure()?;
        let lane = self.lane_of(outage.region)?;
        let back_us = outage.until_us?;
        let periods = self.periods(outage.region);
        let at_return = periods.iter().rposition(|period| period.from_us <= back_us)?;
        if !periods[at_return].is_behind {
            return None;
        }
        let end_us = caught_up_us(&periods[at_return..]).unwrap_or(self.frame.now_us);
        Some(self.bracket("bracket.behind", self.frame.config.node(outage.region), (lane, back_us), (lane, end_us)))
    }
}

/// The start of the first of these periods in which the region is not behind.
fn caught_up_us(periods: &[Period]) -> Option<u64> {
    periods.iter().find(|period| !period.is_behind).map(|period| period.from_us)
}
