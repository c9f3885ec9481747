//! Each wall clock against the true time, for the algorithms that read no clock.

use super::picture::Picture;
use super::{Moment, hue};
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::scene::Scene;
use std::cmp::Reverse;

/// The least height of a lane, pixels.
const LANE_MIN: f64 = 28.0;
/// The least time shown on each side of the cursor, microseconds.
const REACH_MIN_US: u64 = 50_000;

pub(super) fn draw(moment: &Moment<'_>) -> Scene {
    let mut servers: Vec<NodeId> = moment.servers().collect();
    sorted::sort_by_key(&mut servers, |node| Reverse(moment.skew_us(*node).unsigned_abs()));
    let reach_us = servers.first().map_or(0, |node| moment.skew_us(*node).unsigned_abs()).max(REACH_MIN_US) as f64;
    let now_us = moment.now_us as f64;
    let mut picture = Picture::new(moment, &[now_us - reach_us, now_us + reach_us], 2.0 * reach_us, None);
    if picture.strip.is_some() {
        picture.body = picture.columns.plot;
    }
    servers.truncate(((picture.body.height / LANE_MIN) as usize).max(1));
    let lanes = picture.stack(servers);
    let finding = if moment.world.deployment().uses_wall_clocks() { String::new() } else { moment.word("unused") };
    let figure = Figure { finding, ..figure(moment) };
    picture.cards("readings", &[], None, &figure);
    for (node, lane) in &lanes {
        picture.lane(*node, *lane);
        let row = Area::around(lane.middle(), lane.width / 2.0, (lane.height * 0.36).min(20.0));
        draw_skew(&mut picture, *node, (moment.now_us, moment.reading_us(*node)), row);
        picture.name_server(*node, *lane);
    }
    picture.note_folded("some-servers", lanes.len(), u64::from(moment.config.servers));
    picture.finish(&figure)
}

/// The difference between the clock that is furthest ahead and the one that is furthest behind.
pub(super) fn figure(moment: &Moment<'_>) -> Figure {
    let readings = || moment.servers().map(|node| moment.reading_us(node));
    let skew_us = readings().max().zip(readings().min()).map_or(0, |(most, least)| most.abs_diff(least));
    Figure { title: moment.word("largest-skew"), value: moment.duration(skew_us), ..Figure::default() }
}

/// Draws a bar from a true time to the clock's reading at that time.
fn draw_skew(picture: &mut Picture<'_>, node: NodeId, (true_us, reading_us): (u64, i64), row: Area) {
    let text = picture.moment.skew(reading_us.saturating_sub_unsigned(true_us));
    picture.bar((true_us as f64, reading_us as f64), row, Fill::Hatched, &[&text]);
    picture.tick(reading_us as f64, row, hue(node));
}
