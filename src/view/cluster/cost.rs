//! The cost of a decision beside a rival protocol: the number of messages, their kinds, and the links that carried them.

use super::frame::Frame;
use crate::base::NodeId;
use crate::contract::cost::Cost;
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::labels::Labels;
use crate::drawing::layout::ViewOptions;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::sheet::{Sheet, rounded};
use crate::words::render;

/// The number of message kinds that get a bar.
const BARS: usize = 3;

/// The height that the card takes from the stage.
pub(super) fn height(options: &ViewOptions) -> f64 {
    (options.height * 0.33).min(160.0)
}

/// A total in thousandths per decision, rounded to a tenth. Before the first decision, it is the total so far.
fn mean(cost: &Cost, total: u64) -> u64 {
    (total * 1_000 / cost.decisions.max(1) + 50) / 100 * 100
}

/// The most frequent kinds in the protocol's order, each with its mean.
fn kinds(cost: &Cost) -> Vec<(usize, u64)> {
    let totals = || cost.by_kind.iter().copied().enumerate().filter(|(_, total)| *total > 0);
    let frequent = totals().filter(|(kind, total)| totals().filter(|(other, its)| (its, kind) > (total, other)).count() < BARS);
    frequent.map(|(kind, total)| (kind, mean(cost, total))).collect()
}

/// Draws the card of the first of two runs. The bars of both have one scale.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, [own, rival]: [&Cost; 2], top: f64) {
    let area = Area { left: 0.0, top, width: frame.options.width, height: height(frame.options) }.inset(3.0);
    let (left, right) = area.inset(area.height / 16.0).split_left(area.width * 0.44);
    let (sheet, size) = (&mut labels.sheet, (area.height / 8.0).floor().min(16.0));
    let count = render::thousandths(frame.lang(), mean(own, own.for_requests));
    let unit = frame.word(if own.decisions == 0 { "cost.so-far" } else { "cost.messages" });
    let time = (own.waited_us + own.decisions / 2).checked_div(own.decisions);
    let time = time.map_or_else(|| frame.word("cost.undecided"), |us| frame.say("cost.time", &[("time", &frame.duration(us))]));
    sheet.panel(area, Fill::Solid(Role::Raised));
    sheet.describe(area, || "figure".to_owned(), || format!("{count} {unit}. {time}."));
    let number = Label::new(&count, ((left.height - 18.0) / 1.25).floor(), Role::Ink).bold().within(left.width * 0.9);
    sheet.write(&number.line(&unit, size, Role::Ink).flowed(left.width), left.middle(), Anchor::Middle);

    let longest = [own, rival].into_iter().flat_map(kinds).map(|(_, mean)| mean).fold(1, u64::max);
    let height = right.height / (BARS + 1) as f64;
    let row = |n: usize| Area { top: right.top + height * n as f64, height, ..right.split_left(8.0).1 };
    let mut write = |label: Label, row: Area| sheet.write(&label, Point::new(row.left + 4.0, row.middle().y), Anchor::Start);
    write(Label::first_within([Label::new(time, size, Role::Ink).bold()], row(BARS).width - 4.0), row(BARS));
    for (n, (kind, mean)) in kinds(own).into_iter().enumerate().filter(|_| height >= 15.0) {
        let name = render::message_kind(frame.lang(), &frame.names, kind);
        let label = Label::new(format!("{} × {name}", render::thousandths(frame.lang(), mean)), size, Role::Ink);
        draw_bar(sheet, label, mean as f64 / longest as f64, row(n));
    }
    labels.protect(area);
}

fn draw_bar(sheet: &mut Sheet, label: Label, share: f64, row: Area) {
    let bar = Area { width: row.width * share, ..row.inset(1.0) };
    sheet.push(rounded(bar, 3.0).filled(Role::epoch(1)).faded(0.25));
    sheet.write(&Label::first_within([label], row.width - 4.0), Point::new(row.left + 4.0, row.middle().y), Anchor::Start);
}

/// Draws the links that have carried the counted messages, except those between the sides of a partition.
pub(super) fn draw_links(sheet: &mut Sheet, frame: &Frame<'_>, cost: &Cost) {
    let center = |node: NodeId| frame.placements[node.index()].center;
    let links = cost.links().filter(|(a, b)| frame.panel(*a).side == frame.panel(*b).side);
    let lines = Vec::from_iter(links.map(|(a, b)| (center(a), center(b))));
    if !lines.is_empty() {
        let width = (20.0 / f64::from(frame.cluster().servers)).min(2.5);
        sheet.push(Shape::hatch(lines).outlined(Role::epoch(1), width).faded(0.5));
    }
}
