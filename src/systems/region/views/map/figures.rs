//! The figures of the run with their parts: write latency, lost writes, RPO and, after an outage, RTO.

use super::finding::Finding;
use super::{Frame, joined};
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::sheet::Sheet;
use crate::systems::region::checks::outages::{Outage, Recovery};
use crate::words::render;

/// The least height at which every figure has its parts below it, pixels.
const WITH_PARTS: f64 = 92.0;

/// A measured quantity.
pub(super) struct Figure {
    /// The id of its shape.
    id: &'static str,
    name: String,
    value: String,
    parts: Vec<String>,
    /// Whether the parts are durations that add up to the value.
    is_sum: bool,
}

pub(super) fn of(frame: &Frame<'_>, finding: &Finding) -> Vec<Figure> {
    // The ledger knows only saved writes, and gives each one fate for all regions.
    let has_unsaved = frame.checks.users.unsaved.is_some();
    let unless = |is_unknown: bool, figure: Figure| match is_unknown {
        true => Figure { value: "–".to_owned(), parts: vec![frame.word("region.map.part.uncounted")], ..figure },
        false => figure,
    };
    let (lost, rpo) = (unless(has_unsaved || finding.is_divergence, lost(frame)), unless(has_unsaved, rpo(frame)));
    let rto = frame.checks.outages.current().map(|outage| rto(frame, outage));
    [latency(frame), lost, rpo].into_iter().chain(rto).collect()
}

fn latency(frame: &Frame<'_>) -> Figure {
    let median = frame.checks.latencies.median();
    let parts = median.iter().flat_map(|it| {
        [
            ("region.map.part.request", it.request_us),
            ("region.map.part.commit", it.commit_us),
            ("region.map.part.reply", it.reply_us),
        ]
    });
    Figure {
        id: "figure:latency",
        name: frame.word("region.map.latency"),
        value: median.map_or("–".to_owned(), |latency| frame.duration(latency.total_us())),
        parts: parts.map(|(key, us)| frame.lasting(key, us)).collect(),
        is_sum: median.is_some(),
    }
}

fn lost(frame: &Frame<'_>) -> Figure {
    let (ledger, losses) = (&frame.checks.ledger, frame.checks.ledger.losses);
    let has_lost_disk = frame.config.regions().iter().any(|region| frame.has_lost_disk(region));
    let stranded = if has_lost_disk { "region.map.part.outage" } else { "region.map.part.failover" };
    let causes = [("region.map.part.conflicts", losses.discarded + losses.overwritten), (stranded, losses.stranded)];
    let parts =
        [("region.map.part.acknowledged", ledger.acknowledged)].into_iter().chain(causes.into_iter().filter(|(_, n)| *n > 0));
    Figure {
        id: "figure:lost",
        name: frame.word("region.map.lost-writes"),
        value: render::count(frame.options.lang, ledger.lost.len() as u64),
        parts: parts.map(|(key, n)| frame.count(key, n)).collect(),
        is_sum: false,
    }
}

fn rpo(frame: &Frame<'_>) -> Figure {
    let rpo = frame.checks.rpo(frame.now_us);
    let at_risk: u64 =
        frame.config.regions().iter().map(|region| frame.checks.ledger.only_in(region, frame.now_us).waiting).sum();
    let parts = match rpo {
        None => vec![frame.word("region.map.part.no-risk")],
        Some(rpo) if !rpo.is_lost && at_risk > rpo.writes.waiting => {
            vec![frame.count("region.map.part.at-risk.several", at_risk)]
        }
        Some(rpo) => {
            let key = if rpo.is_lost { "region.map.part.gone" } else { "region.map.part.at-risk" };
            vec![frame.say(key, &[("n", &rpo.writes.waiting.to_string()), ("region", &frame.name(rpo.region))])]
        }
    };
    Figure {
        id: "figure:rpo",
        name: frame.word(if rpo.is_some_and(|rpo| rpo.is_lost) { "region.map.rpo" } else { "region.map.rpo.now" }),
        value: frame.duration(rpo.map_or(0, |rpo| rpo.writes.us)),
        parts,
        is_sum: false,
    }
}

fn rto(frame: &Frame<'_>, outage: &Outage) -> Figure {
    let total_us = outage.rto_us(frame.now_us);
    let parts = outage.parts(frame.config, outage.since_us + total_us);
    let mut parts: Vec<String> = parts.iter().map(|(part, span)| frame.lasting(part.key(), span.end - span.start)).collect();
    let is_sum = !parts.is_empty();
    parts.extend((!is_sum).then(|| frame.word("region.map.part.no-wait")));
    let name = frame.word(if outage.recovery == Recovery::Pending { "region.map.rto.so-far" } else { "region.map.rto" });
    Figure { id: "figure:rto", name, value: frame.duration(total_us), parts, is_sum }
}

impl Figure {
    fn parts_text(&self) -> String {
        joined(&self.parts, if self.is_sum { " + " } else { ", " })
    }

    fn draw(&self, sheet: &mut Sheet, area: Area, has_parts: bool) {
        let text = || joined([&format!("{}: {}", self.name, self.value), &self.parts_text()], "; ");
        sheet.describe(area, || self.id.to_owned(), text);
        let (name, value) = if has_parts { (13.0, 24.0) } else { (12.0, 18.0) };
        let head = Label::new(&self.name, name, Role::Ink).within(area.width).line(&self.value, value, Role::Ink).bold();
        // The parts share three lines, of which the first part may take the spare ones.
        let lines = |at: usize| if at == 0 { 4 - self.parts.len().min(3) } else { 1 };
        let add = |label: Label, (at, part): (usize, &String)| label.wrapped(part, 12.0, Role::Muted, area.width, lines(at));
        let label = self.parts.iter().enumerate().filter(|_| has_parts).fold(head.within(area.width), add);
        sheet.write(&label, area.corner().by(0.0, label.height() / 2.0), Anchor::Start);
    }
}

/// Draws the figures in columns. A low area has the parts of only one sum, in a line below.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, figures: &[Figure], mut area: Area) {
    if area.height >= WITH_PARTS + 30.0 {
        sheet.write(
            &Label::new(frame.word("region.map.this-run"), 15.0, Role::Ink).bold(),
            area.corner().by(0.0, 11.0),
            Anchor::Start,
        );
        let left = area.corner().by(0.0, 24.0);
        sheet.push(Shape::line(left, left.by(area.width, 0.0)).outlined(Role::Line, 1.0).faded(0.4));
        area = area.split_top(32.0).1;
    }
    let has_parts = area.height >= WITH_PARTS;
    // Each column is as wide as its longest line needs, and the spare width is shared. A shortage spares the sums, whose parts
    // cannot wrap.
    let gap = if has_parts { 10.0 } else { 4.0 };
    let is_rigid = |figure: &Figure| has_parts && figure.is_sum;
    let need = |figure: &Figure| {
        let parts = figure.parts.iter().filter(|_| is_rigid(figure)).map(|text| Label::new(text, 12.0, Role::Ink).width() + gap);
        parts.fold(Label::new(&figure.name, 12.0, Role::Ink).width(), f64::max).max(if has_parts { 108.0 } else { 76.0 })
    };
    let spare = area.width - figures.iter().map(need).sum::<f64>();
    let shares = |figure: &Figure| spare >= 0.0 || !is_rigid(figure);
    let share = spare / figures.iter().filter(|figure| shares(figure)).count().max(1) as f64;
    let mut left = area.left;
    for figure in figures {
        let width = need(figure) + if shares(figure) { share } else { 0.0 };
        figure.draw(sheet, Area { left, width: width - gap, ..area }, has_parts);
        left += width;
    }
    if let Some(sum) =
        figures.iter().rfind(|figure| figure.is_sum && figure.parts.len() > 1).filter(|_| !has_parts && area.height >= 52.0)
    {
        let named = Label::new(format!("{}: {}", sum.name, sum.parts_text()), 12.0, Role::Muted);
        let label = if named.width() <= area.width { named } else { Label::new(joined(&sum.parts, ", "), 12.0, Role::Muted) };
        let is_last = figures.last().is_some_and(|last| last.id == sum.id);
        let (x, anchor) = if is_last { (area.right(), Anchor::End) } else { (area.left, Anchor::Start) };
        sheet.write(&label.within(area.width), Point::new(x, area.top + 46.0), anchor);
    }
}
