//! Steady traffic: the number of writes in each region, the backlog of one, and the changes of the writer.

use super::Reader;
use crate::base::time::{MS, SECOND};
use crate::base::{Chunked, sorted};
use crate::drawing::frame::ViewFrame;
use crate::drawing::lanes::chart::{Arrow, Backlog, Band, Bracket, CONTEXT, Chart, Lane, Pin, PinKind};
use crate::drawing::scene::Role;
use crate::systems::lanes::{self, Interest, LANES_MAX};
use crate::systems::region::core::config::{Mode, RESEND_US};
use crate::systems::region::journal::changes::Period;
use crate::systems::router::core::places::round_trip_us;
use crate::words::render;

/// The lane of the backlog. It stands between its source and the region that it waits for.
const BACKLOG: usize = 1;
/// The most samples of a backlog that are drawn.
const SAMPLES_MAX: usize = 200;
/// The most periods of a region that are drawn.
const PERIODS_MAX: usize = 200;
/// The greatest backlog that is drawn write by write.
const STRIPES_MAX: u64 = 8;

type Samples = Chunked<(u64, u64), 256>;

/// The number of samples up to and including a time.
fn samples_until(samples: &Samples, at_us: u64) -> usize {
    samples.partition_point(|sample| sample.0 <= at_us)
}

/// The backlog before the sample with this index.
fn count_before(samples: &Samples, index: usize) -> u64 {
    index.checked_sub(1).map_or(0, |previous| samples[previous].1)
}

/// The lanes.
impl Reader<'_> {
    /// The source, the backlog, the region that it waits for, and another region if there is a reason to show it.
    pub(super) fn traffic_lanes(&self) -> Vec<Option<u8>> {
        let (frame, routing) = (self.frame, &self.frame.config.routing);
        let has_writer = matches!(frame.mode(), Mode::OneWriter | Mode::Strong);
        let usual = if has_writer || routing.users.is_empty() { 0 } else { frame.nearest(routing.users(0)) };
        let source = frame.checks.ledger.stranded_span(frame.now_us).map_or(usual, |rpo| rpo.region);
        let others = frame.config.regions().set(source, false);
        let distance = |region: &u8| round_trip_us(frame.place(source), frame.place(*region));
        let failed = frame.checks.outages.latest_failure().map(|outage| outage.region);
        // Without a fault, the region that would take over matters most, or else the one that lags most.
        let healthy = if has_writer { others.iter().min_by_key(distance) } else { others.iter().max_by_key(distance) };
        let Some(target) = [failed, frame.writer(), healthy].into_iter().flatten().find(|region| others.has(*region)) else {
            return vec![Some(source)];
        };
        let rest = others.set(target, false).iter().map(|region| (region, self.interest(region, false)));
        let rest: Vec<_> = rest.filter(|(_, interest)| *interest > Interest::None).collect();
        [Some(source), None, Some(target)]
            .into_iter()
            .chain(lanes::choose(&rest, LANES_MAX - 3).0.into_iter().map(Some))
            .collect()
    }

    pub(super) fn add_traffic(&self, chart: &mut Chart) {
        for (lane, region) in self.shown() {
            let periods = self.periods(region);
            chart.lanes[lane].bands = self.states(&periods);
            for (at, pair) in periods.windows(2).enumerate().filter(|(_, pair)| pair[1].epoch > pair[0].epoch) {
                if pair[1].is_writer {
                    chart.lanes[lane].pins.push(self.takeover(&periods[at + 1..]));
                } else {
                    chart.arrows.extend(self.rebuilt(lane, region, pair[1]));
                }
            }
            sorted::sort_by_key(&mut chart.lanes[lane].pins, |pin| pin.at_us);
        }
        if let [Some(source), None, Some(target), ..] = self.regions[..] {
            let (name, remark) = (self.frame.word("backlog"), self.frame.naming("backlog.for", target));
            chart.lanes[BACKLOG] = Lane { name, remark, backlog: Some(self.backlog(source, target)), ..Lane::default() };
        }
        chart.bracket = self.downtime().or_else(|| self.catching_up());
    }

    fn periods(&self, region: u8) -> Vec<Period> {
        self.frame.checks.journal.periods[usize::from(region)].latest(PERIODS_MAX).copied().collect()
    }

    /// A band for each period, with the number of writes at its end. The periods in which a region is behind are gray.
    fn states(&self, periods: &[Period]) -> Vec<Band> {
        let (frame, mut bands) = (self.frame, Vec::<Band>::new());
        for same in periods.chunk_by(|a, b| a.is_behind && b.is_behind) {
            let (first, writes) = (same[0], same[same.len() - 1].writes[1]);
            let hue = if first.is_behind { CONTEXT } else { Role::epoch(first.epoch) };
            let band = |text: String, n| Band { short: render::count(frame.lang(), n), ..Band::new(first.from_us, hue, text) };
            bands.last_mut().into_iter().for_each(|previous| previous.to_us = Some(first.from_us));
            let start = self.writer_of(first.epoch).filter(|_| !first.is_behind).map_or(first, |(.., start)| start);
            let band = match start.writes[0] {
                old if old == writes || (first.epoch == 1 && !first.is_behind) => band(frame.numbered("writes", writes), writes),
                _ if first.is_behind => Band::new(first.from_us, hue, frame.word("stale")),
                old => Band { remark: frame.word("and-new"), ..band(render::count(frame.lang(), old), old) },
            };
            bands.push(Band { event: first.event, ..band });
        }
        bands
    }

    /// The pin of a failover or switchover, which begins these periods of the new writer.
    fn takeover(&self, periods: &[Period]) -> Pin {
        let (start, ready) = (periods[0], periods.iter().find(|period| !period.is_behind));
        let text = self.frame.word(if start.is_forced { "failover" } else { "switchover" });
        let wait_us = ready.map(|ready| (ready.from_us - start.from_us).next_multiple_of(10 * MS)).filter(|us| *us > 0);
        Pin {
            event: start.event,
            answered_us: ready.map(|ready| ready.from_us),
            answer: wait_us.map_or_else(String::new, |us| self.frame.lasting("takes", us)),
            ..Pin::new(start.from_us, PinKind::Write, Role::Ink, text)
        }
    }

    /// The lane and the region that took over in an epoch, and its first period in it.
    fn writer_of(&self, epoch: u64) -> Option<(usize, u8, Period)> {
        let start = |region| self.periods(region).into_iter().find(|it| it.epoch == epoch).filter(|it| it.is_writer);
        self.shown().filter(|_| epoch > 1).find_map(|(lane, region)| Some((lane, region, start(region)?)))
    }

    /// The arrow of the database with which a region begins a period.
    fn rebuilt(&self, lane: usize, region: u8, period: Period) -> Option<Arrow> {
        let (frame, (source, writer, _)) = (self.frame, self.writer_of(period.epoch)?);
        let sent_us = period.from_us.saturating_sub(round_trip_us(frame.place(writer), frame.place(region)) / 2);
        let arrow = Arrow::new((source, sent_us), (lane, period.from_us), Role::epoch(period.epoch));
        Some(Arrow { label: frame.naming("rebuild", writer), event: period.event, ..arrow })
    }
}

/// The backlog.
impl Reader<'_> {
    fn backlog(&self, source: u8, target: u8) -> Backlog {
        let (frame, samples) = (self.frame, &self.frame.checks.journal.backlogs[usize::from(target)]);
        let mut counts = self.outline(samples);
        let (peak_us, peak) = counts.iter().copied().max_by_key(|(_, count)| *count).unwrap_or_default();
        let hue =
            Role::epoch(self.periods(source).iter().rfind(|period| period.from_us < peak_us).map_or(1, |period| period.epoch));
        let stripes = if peak <= STRIPES_MAX { self.stripes(samples, hue) } else { Vec::new() };
        let stuck = stripes.iter().filter(|stripe| stripe.hue != CONTEXT).count() as u64;
        let size = if stuck > 0 { stuck } else { peak };
        counts.retain(|_| stuck == 0);

        let lost = frame.checks.ledger.stranded_span(frame.now_us).map(|rpo| rpo.writes.waiting);
        let is_stuck = !frame.works(source) || frame.is_cut_off(source);
        let only_there = lost.or(is_stuck.then(|| frame.checks.ledger.only_in(source, frame.now_us).waiting));
        let key = match size {
            _ if only_there == Some(size) => "backlog.only",
            ..=STRIPES_MAX if stuck == 0 => "backlog.most",
            _ => "writes",
        };
        let label = frame.say(key, &[("n", &size.to_string()), ("region", &frame.region_name(source))]);
        let read = self.requests.iter().rfind(|request| request.region == target && request.is_stale);
        let probe = read.map(|read| (read.at_us, count_before(samples, samples_until(samples, read.at_us))));
        Backlog {
            hue,
            counts,
            // The ripple of healthy replication stays low where it is dense.
            full: (2 * STRIPES_MAX).max((self.span_us.1 - self.span_us.0) / SECOND),
            stripes,
            label: if size > 0 || only_there == Some(0) { label } else { String::new() },
            probe: probe.filter(|(_, count)| *count > 0).map(|(at_us, count)| (at_us, frame.numbered("backlog.missing", count))),
        }
    }

    /// The visible steps of a backlog. Of many steps, only some at even distances and the highest between them.
    fn outline(&self, samples: &Samples) -> Vec<(u64, u64)> {
        let (from_us, to_us) = (self.span_us.0.min(self.frame.now_us), self.span_us.1.min(self.frame.now_us));
        let (first, end) = (samples_until(samples, from_us), samples_until(samples, to_us));
        let stride = (end - first).div_ceil(SAMPLES_MAX).next_power_of_two();
        let mut chosen: Vec<usize> = (first.next_multiple_of(stride)..end).step_by(stride).collect();
        let height = |index: &usize| samples[*index].1;
        if let Some(high) = chosen.iter().copied().max_by_key(height) {
            chosen.extend((high.saturating_sub(stride).max(first)..end.min(high + stride)).max_by_key(height));
            sorted::sort_by_key(&mut chosen, |index| *index);
            chosen.dedup();
        }
        let step = |index: usize| [(samples[index].0, count_before(samples, index)), samples[index]];
        let (start, last) = ((from_us, count_before(samples, first)), (to_us, count_before(samples, end)));
        [start].into_iter().chain(chosen.into_iter().flat_map(step)).chain([last]).collect()
    }

    /// A stripe for each of the latest writes, if the backlog was once stuck for longer than a healthy one is. Those writes get the hue.
    fn stripes(&self, samples: &Samples, hue: Role) -> Vec<Band> {
        let frame = self.frame;
        let end_us = |index: usize| samples.get(index + 1).map(|(at_us, _)| *at_us);
        let is_stuck = |index: &usize| {
            let (at_us, count) = samples[*index];
            let length_us = end_us(*index).unwrap_or(frame.now_us) - at_us;
            (1..=STRIPES_MAX).contains(&count) && length_us > frame.config.settings.batch_us + RESEND_US / 2
        };
        let latest = samples.len().saturating_sub(SAMPLES_MAX)..samples.len();
        let is_visible = |index: &usize| end_us(*index).is_none_or(|end_us| end_us > self.span_us.0);
        let Some(stuck) = latest.clone().rfind(is_stuck).filter(is_visible) else { return Vec::new() };
        let lost = frame.checks.ledger.stranded_span(frame.now_us).filter(|rpo| rpo.writes.waiting == samples[stuck].1);
        let (mut stripes, mut open) = (Vec::new(), Vec::<Band>::new());
        for index in latest {
            let (at_us, count) = (samples[index].0, samples[index].1.min(STRIPES_MAX) as usize);
            for stripe in open.drain(count.min(open.len())..) {
                let loss = if lost.is_some() && stripe.hue != CONTEXT { frame.word("lost") } else { String::new() };
                stripes.push(Band { to_us: Some(at_us), loss, ..stripe });
            }
            open.extend((open.len()..count).map(|row| Band { row, ..Band::new(at_us, CONTEXT, "") }));
            open.iter_mut().filter(|_| index == stuck).for_each(|stripe| stripe.hue = hue);
        }
        stripes.extend(open);
        stripes
    }
}

/// The brackets.
impl Reader<'_> {
    /// The RTO of the latest outage, if it has stalled a user.
    fn downtime(&self) -> Option<Bracket> {
        let outage = self.frame.checks.outages.current()?;
        let rto_us = Some(outage.rto_us(self.frame.now_us)).filter(|us| *us > 0)?;
        let lane = self.lane_of(outage.region).unwrap_or(0);
        let end = (self.frame.writer().and_then(|writer| self.lane_of(writer)).unwrap_or(lane), outage.since_us + rto_us);
        Some(self.bracket("bracket.rto", self.frame.config.node(outage.region), (lane, outage.since_us), end))
    }

    /// The time from the return of the latest region that failed until it has caught up.
    fn catching_up(&self) -> Option<Bracket> {
        let outage = self.frame.checks.outages.latest_failure()?;
        let (lane, back_us, periods) = (self.lane_of(outage.region)?, outage.until_us?, self.periods(outage.region));
        let at = periods.iter().rposition(|period| period.from_us <= back_us).filter(|at| periods[*at].is_behind)?;
        let end_us = periods[at..].iter().find(|period| !period.is_behind).map_or(self.frame.now_us, |period| period.from_us);
        Some(self.bracket("bracket.behind", self.frame.config.node(outage.region), (lane, back_us), (lane, end_us)))
    }
}
