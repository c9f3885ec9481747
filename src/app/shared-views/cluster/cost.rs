//! The cost of a decision beside a rival protocol: the number of messages, their kinds, and the links that carried them.

use super::frame::Frame;
use netsplit_base::NodeId;
use netsplit_contract::cost::Cost;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_words::render;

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

/// The most frequent kinds of message, which get a bar each, in the protocol's order. Each is (kind, thousandths of a message per
/// decision).
fn frequent_kinds(cost: &Cost) -> Vec<(usize, u64)> {
    let mut frequent = Vec::new();
    for (kind, &total) in cost.by_kind.iter().enumerate() {
        // Of two equally frequent kinds, the earlier one ranks higher.
        let earlier_ahead = cost.by_kind[..kind].iter().filter(|other| **other >= total).count();
        let later_ahead = cost.by_kind[kind + 1..].iter().filter(|other| **other > total).count();
        if total > 0 && earlier_ahead + later_ahead < BARS {
            frequent.push((kind, mean(cost, total)));
        }
    }
    frequent
}

/// The mean wait for a decision in words, or that there is none yet.
fn decision_time(frame: &Frame<'_>, cost: &Cost) -> String {
    match (cost.waited_us + cost.decisions / 2).checked_div(cost.decisions) {
        Some(mean_us) => frame.say("cost.time", &[("time", &frame.duration(mean_us))]),
        None => frame.word("cost.undecided"),
    }
}

/// Draws a card with the cost of a decision in the `own` run: the number of messages at the left, and bars for their kinds above
/// the mean wait at the right. The `rival` run only affects the bars' scale.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, [own, rival]: [&Cost; 2], top: f64) {
    const MARGIN: f64 = 3.0;
    const NUMBER_SHARE: f64 = 0.44;
    const COLUMN_GAP: f64 = 8.0;
    const UNIT_HEIGHT: f64 = 18.0;
    const BAR_HEIGHT_MIN: f64 = 15.0;
    let count = render::thousandths(frame.lang(), mean(own, own.for_requests));
    let unit = frame.word(if own.decisions == 0 { "cost.so-far" } else { "cost.messages" });
    let time = decision_time(frame, own);

    let area = Area { left: 0.0, top, width: frame.options.width, height: height(frame.options) }.inset(MARGIN);
    let padding = area.height / 16.0;
    let (left, rest) = area.inset(padding).split_left(area.width * NUMBER_SHARE);
    let (_, right) = rest.split_left(COLUMN_GAP);
    let first_row = Area { height: right.height / (BARS + 1) as f64, ..right };
    let font = (area.height / 8.0).floor().min(16.0);
    let number_font = ((left.height - UNIT_HEIGHT) / 1.25).floor();
    let number = Label::new(&count, number_font, Role::Ink).bold().within(left.width * 0.9);

    let sheet = &mut labels.sheet;
    sheet.panel(area, Fill::Solid(Role::Raised));
    sheet.describe(area, || "figure".to_owned(), || format!("{count} {unit}. {time}."));
    sheet.write(&number.line(&unit, font, Role::Ink).flowed(left.width), left.middle(), Anchor::Middle);
    write_row(sheet, Label::new(time, font, Role::Ink).bold(), nth_row(first_row, BARS));
    if first_row.height >= BAR_HEIGHT_MIN {
        draw_bars(sheet, frame, [own, rival], first_row, font);
    }
    labels.protect(area);
}

/// Draws a bar for each frequent kind of message. The bars of both runs have one scale, so that they compare.
fn draw_bars(sheet: &mut Sheet, frame: &Frame<'_>, [own, rival]: [&Cost; 2], first_row: Area, font: f64) {
    let longest = [own, rival].into_iter().flat_map(frequent_kinds).map(|(_, mean)| mean).fold(1, u64::max);
    for (n, (kind, mean)) in frequent_kinds(own).into_iter().enumerate() {
        let row = nth_row(first_row, n);
        let share = mean as f64 / longest as f64;
        let bar = Area { width: row.width * share, ..row.inset(1.0) };
        sheet.push(rounded(bar, 3.0).filled(Role::epoch(1)).faded(0.25));
        let count = render::thousandths(frame.lang(), mean);
        let name = render::message_kind(frame.lang(), &frame.names, kind);
        write_row(sheet, Label::new(format!("{count} × {name}"), font, Role::Ink), row);
    }
}

fn nth_row(first: Area, n: usize) -> Area {
    Area { top: first.top + first.height * n as f64, ..first }
}

/// Writes a label at the start of a row, if it fits.
fn write_row(sheet: &mut Sheet, label: Label, row: Area) {
    const INDENT: f64 = 4.0;
    let label = Label::first_within([label], row.width - INDENT);
    sheet.write(&label, Point::new(row.left + INDENT, row.middle().y), Anchor::Start);
}

/// Draws the links that have carried the counted messages, except those between the sides of a partition.
pub(super) fn draw_links(sheet: &mut Sheet, frame: &Frame<'_>, cost: &Cost) {
    let center = |node: NodeId| frame.placements[node.index()].center;
    let links = cost.links().filter(|(a, b)| !frame.are_apart(*a, *b));
    let lines = Vec::from_iter(links.map(|(a, b)| (center(a), center(b))));
    if !lines.is_empty() {
        let width = (20.0 / f64::from(frame.cluster().servers)).min(2.5);
        sheet.push(Shape::hatch(lines).outlined(Role::epoch(1), width).faded(0.5));
    }
}
