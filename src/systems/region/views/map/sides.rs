//! A partition between regions: a tint on every side but the first, and a line between neighbors on different sides.

use super::Frame;
use super::stage::Stage;
use crate::base::sorted;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::drawing::sheet::Sheet;
use crate::systems::router::core::config::{Config as Routing, Regions};
use crate::words;

/// The most lines that are drawn. With more, each region has its own patch of tint.
const LINES_UP_TO: usize = 4;

/// The side of each region. Regions are on one side if a path of links that are open in some direction joins them.
fn sides(frame: &Frame<'_>) -> Vec<usize> {
    let (mut sides, mut rest) = (vec![0; frame.config.region_count()], frame.config.regions());
    // As in the cluster view, the first side is that of DNS.
    let reaches_dns = |region: &u8| !frame.world.kernel().links.is_cut((frame.config.node(*region), Routing::DNS));
    for side in 0.. {
        let Some(first) = rest.iter().find(reaches_dns).or(rest.iter().next()) else { break };
        let mut reached = Regions::only(first);
        while !reached.is_empty() {
            reached.iter().for_each(|region| sides[usize::from(region)] = side);
            rest = rest.without(reached);
            reached = rest.filter(|other| reached.iter().any(|region| frame.cuts(region, other) < 2));
        }
    }
    sides
}

fn tinted(shape: Shape, side: usize) -> Shape {
    shape.filled(Role::Epoch(1 + ((side - 1) % 3) as u8))
}

/// Draws the partition, and returns the x of each line where it passes between the regions.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, stage: &Stage) -> Vec<f64> {
    let sides = sides(frame);
    let mut order: Vec<(f64, usize)> = stage.spots.iter().map(|spot| spot.center.x).zip(sides.iter().copied()).collect();
    sorted::sort_few(&mut order, |a, b| a.0 < b.0);
    let borders: Vec<_> = order.windows(2).filter(|pair| pair[0].1 != pair[1].1).collect();
    let is_tight = |pair: &&[(f64, usize)]| pair[1].0 - pair[0].0 < 2.0 * stage.spots[0].radius + 8.0;
    if borders.len() > LINES_UP_TO || borders.iter().any(is_tight) {
        for (spot, side) in stage.spots.iter().zip(sides).filter(|(_, side)| *side > 0) {
            sheet.push(tinted(Shape::circle(spot.center, spot.radius + 10.0), side).faded(0.3));
        }
        return Vec::new();
    }
    let edge = |x: f64| vec![Point::new(x, stage.area.top), Point::new(x, stage.area.bottom())];
    let lines: Vec<_> = borders.iter().map(|pair| line_between(stage, pair[0].0, pair[1].0)).collect();
    let outlines = [&[edge(stage.area.left)], &lines[..], &[edge(stage.area.right())]].concat();
    let bands = [order[0].1].into_iter().chain(borders.iter().map(|pair| pair[1].1));
    for (side, ends) in bands.zip(outlines.windows(2)).filter(|(side, _)| *side > 0) {
        sheet.push(tinted(Shape::polygon(ends[0].iter().chain(ends[1].iter().rev()).copied().collect()), side).faded(0.11));
    }
    for (pair, line) in borders.iter().zip(&lines) {
        sheet.push(Shape::polyline(line.clone()).stroked(Role::Ink, 2.0, Dash::Dotted));
        if frame.options.is_short() {
            continue;
        }
        let top = line[0].by(0.0, 12.0);
        for (side, by, anchor) in [(pair[0].1, -10.0, Anchor::End), (pair[1].1, 10.0, Anchor::Start)] {
            let label = Label::new(words::side_letter(frame.options.lang, side), 13.0, Role::Ink).bold();
            sheet.label(&label, &[(top.by(by, 0.0), anchor)]);
        }
    }
    lines.iter().map(|line| line[0].x).collect()
}

/// A line from top to bottom that passes between two regions, given by their x, and between the cards of both sides.
fn line_between(stage: &Stage, west: f64, east: f64) -> Vec<Point> {
    let middle = (west + east) / 2.0;
    let keep_clear = |x: f64, (region, card): &(u8, Area)| {
        if stage.center(*region).x < middle { x.max(card.right() + 3.0) } else { x.min(card.left - 3.0) }
    };
    let below = stage.cards.iter().fold(west + (east - west) * 0.6, keep_clear);
    let above = if (west + 20.0..east - 20.0).contains(&below) { below } else { middle };
    let bend = stage.sky.bottom();
    [(above, stage.area.top), (above, bend - 12.0), (below, bend - 2.0), (below, stage.area.bottom())]
        .map(|(x, y)| Point::new(x, y))
        .into()
}
