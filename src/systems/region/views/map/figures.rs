//! The figures of the run with their parts: write latency, lost writes, RPO and, after an outage, RTO.

use super::finding::{Finding, is_booking};
use super::tiles::Tile;
use super::{Frame, joined, state};
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Area;
use crate::drawing::scene::Role;
use crate::drawing::sheet::Sheet;
use crate::systems::region::checks::outages::{Outage, Recovery};
use crate::systems::region::core::config::Mode;
use crate::words::{self, render};

/// A measured quantity.
pub(super) struct Metric {
    /// The id of its shape.
    id: &'static str,
    name: String,
    value: String,
    parts: Vec<String>,
    /// Whether the parts are durations that add up to the value.
    is_sum: bool,
}

/// The figures, the most important one first, each with whether a short picture shows it.
pub(super) fn of(frame: &Frame<'_>, finding: &Finding) -> Vec<(Metric, bool)> {
    // The ledger knows only saved writes, and gives each one fate for all regions.
    let has_unsaved = frame.checks.users.unsaved.is_some();
    let unless = |is_unknown: bool, figure: Metric| match is_unknown {
        true => Metric { value: "–".to_owned(), parts: vec![frame.word("part.uncounted")], ..figure },
        false => figure,
    };
    let is_uncounted = has_unsaved || finding.is_divergence;
    let (lost, rpo) = (unless(is_uncounted, lost(frame, is_uncounted)), unless(has_unsaved, rpo(frame)));
    let (mode, bookings) = (frame.mode(), bookings(frame));
    let (has_seats, has_others) = (frame.latest_writes().any(is_booking), !frame.latest_writes().all(is_booking));
    let rto = frame.checks.outages.current().map(|outage| (rto(frame, outage), has_others && outage.rto_us(frame.now_us) > 0));
    let mut figures = vec![(lost, has_others || (finding.lost.is_some() && bookings.is_none())), (rpo, mode == Mode::OneWriter)];
    figures.extend(rto);
    let is_price = frame.checks.ledger.acknowledged > 0 && (mode != Mode::MultiActive || (has_seats && bookings.is_none()));
    figures.insert(if has_seats { 0 } else { figures.len() }, (latency(frame), is_price));
    bookings.map(|figure| (figure, true)).into_iter().chain(figures).collect()
}

/// The number of acknowledged bookings, if all writes compete for one seat and wait for no majority.
fn bookings(frame: &Frame<'_>) -> Option<Metric> {
    let (ledger, key) = (&frame.checks.ledger, frame.latest_writes().next()?.key);
    let rivals = frame.latest_writes().filter(|write| write.key == key && is_booking(write)).count();
    (rivals == ledger.writes().len() && frame.mode() != Mode::Strong).then(|| Metric {
        id: "figure:bookings",
        name: frame.numbered("bookings", ledger.acknowledged),
        value: ledger.acknowledged.to_string(),
        parts: vec![frame.word("part.one-seat")],
        is_sum: false,
    })
}

fn latency(frame: &Frame<'_>) -> Metric {
    let median = frame.checks.latencies.median();
    let parts = median
        .iter()
        .flat_map(|it| [("part.request", it.request_us), ("part.commit", it.commit_us), ("part.reply", it.reply_us)]);
    Metric {
        id: "figure:latency",
        name: frame.word("latency"),
        value: median.map_or("–".to_owned(), |latency| frame.duration(latency.total_us())),
        parts: parts.map(|(key, us)| frame.lasting(key, us)).collect(),
        is_sum: median.is_some(),
    }
}

fn lost(frame: &Frame<'_>, is_uncounted: bool) -> Metric {
    let (ledger, losses) = (&frame.checks.ledger, frame.checks.ledger.losses);
    let has_lost_disk = frame.config.regions().iter().any(|region| frame.has_lost_disk(region));
    let stranded = if has_lost_disk { "part.outage" } else { "part.failover" };
    let causes = [("part.conflicts", losses.discarded + losses.overwritten), (stranded, losses.stranded)];
    let parts = [("part.acknowledged", ledger.acknowledged)].into_iter().chain(causes.into_iter().filter(|(_, n)| *n > 0));
    Metric {
        id: "figure:lost",
        name: frame.numbered("lost-writes", if is_uncounted { 0 } else { ledger.lost.len() as u64 }),
        value: render::count(frame.options.lang, ledger.lost.len() as u64),
        parts: parts.map(|(key, n)| frame.numbered(key, n)).collect(),
        is_sum: false,
    }
}

fn rpo(frame: &Frame<'_>) -> Metric {
    let rpo = frame.checks.rpo(frame.now_us);
    let at_risk: u64 =
        frame.config.regions().iter().map(|region| frame.checks.ledger.only_in(region, frame.now_us).waiting).sum();
    let parts = match rpo {
        None => vec![frame.word("part.no-risk")],
        Some(rpo) if !rpo.is_lost && at_risk > rpo.writes.waiting => {
            vec![frame.numbered("part.at-risk.several", at_risk)]
        }
        Some(rpo) => {
            let key = if rpo.is_lost { "part.gone" } else { "part.at-risk" };
            vec![frame.say(key, &[("n", &rpo.writes.waiting.to_string()), ("region", &frame.region_name(rpo.region))])]
        }
    };
    Metric {
        id: "figure:rpo",
        name: frame.word(if rpo.is_some_and(|rpo| rpo.is_lost) { "rpo" } else { "rpo.now" }),
        value: frame.duration(rpo.map_or(0, |rpo| rpo.writes.us)),
        parts,
        is_sum: false,
    }
}

fn rto(frame: &Frame<'_>, outage: &Outage) -> Metric {
    let total_us = outage.rto_us(frame.now_us);
    let parts = outage.parts(frame.config, outage.since_us + total_us);
    let mut parts: Vec<String> = parts
        .iter()
        .map(|(part, span)| words::format(frame.lang(), part.key(), &[("time", &frame.duration(span.end - span.start))]))
        .collect();
    let is_sum = !parts.is_empty();
    parts.extend((!is_sum).then(|| frame.word("part.no-wait")));
    let name = frame.word(if outage.recovery == Recovery::Pending { "rto.so-far" } else { "rto" });
    Metric { id: "figure:rto", name, value: frame.duration(total_us), parts, is_sum }
}

impl Metric {
    fn parts_text(&self) -> String {
        joined(&self.parts, if self.is_sum { " + " } else { ", " })
    }

    pub(super) fn describe(&self, sheet: &mut Sheet, area: Area) {
        let text = || joined([&format!("{}: {}", self.name, self.value), &self.parts_text()], "; ");
        sheet.describe(area, || self.id.to_owned(), text);
    }

    pub(super) fn tile(&self) -> Tile {
        let name = state::badge(self.name.clone(), Fill::Solid(Role::Raised));
        Tile { badge: Some(name), ..Tile::figure(self.value.clone(), self.parts_text()) }
    }
}
