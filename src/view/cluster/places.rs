//! Distant places: a panel for each, with its name, and the round trips between them.

use super::frame::Frame;
use super::label::Labels;
use crate::drawing::arrangement::Panel;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Point;
use crate::drawing::scene::{Anchor, Role, Scene, Shape};
use crate::words;

/// Draws the panels. Hues are reserved for the sides of a partition.
pub(super) fn draw(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>) {
    for (Panel { area, .. }, key) in frame.panels.iter().zip(&frame.places) {
        scene.push(Shape::rect(area.corner(), area.width, area.height, 14.0).filled(Role::Raised));
        let name = Shape::text(Point::new(area.middle().x, area.top + 14.0), words::word(frame.options.lang, key), 15.0);
        labels.put_within(*area, vec![name.bold()]);
    }
}

/// Labels the link between the first servers of each two places.
pub(super) fn draw_round_trips(labels: &mut Labels, frame: &Frame<'_>) {
    for (from, to, time) in round_trips(frame) {
        let [from, to] = [from, to].map(|place| frame.placements[frame.panels[place].servers[0].index()].center);
        let below = if from.y == to.y { -9.0 } else { 12.0 };
        let places = [(from.towards(to, 0.5).by(0.0, below), Anchor::Middle), (from.towards(to, 0.5), Anchor::Middle)];
        if !labels.put(&places, &frame.say("place.round-trip", &[("time", &time)])) {
            labels.put(&places, &time);
        }
    }
}

/// The places and their round trips in sentences for screen readers, each after a space.
pub(super) fn sentences(frame: &Frame<'_>) -> String {
    let lang = frame.options.lang;
    let name = |place: usize| words::word(lang, frame.places[place]);
    let members = frame.panels.iter().enumerate().map(|(place, panel)| {
        let nodes = panel.servers.iter().chain(&panel.clients).map(|node| words::node_name(lang, *node, frame.names.nodes));
        format!(" {}: {}.", name(place), nodes.collect::<Vec<_>>().join(", "))
    });
    let trips = round_trips(frame).into_iter().map(|(from, to, time)| {
        format!(" {}", words::format(lang, "place.between", &[("from", name(from)), ("to", name(to)), ("time", &time)]))
    });
    members.chain(trips).collect()
}

/// Each two places by number, with their round trip in whole milliseconds.
fn round_trips(frame: &Frame<'_>) -> Vec<(usize, usize, String)> {
    let pairs = (0..frame.places.len()).flat_map(|to| (0..to).map(move |from| (from, to)));
    let trip = |(from, to): (usize, usize)| {
        let us = frame.run?.round_trip_us(*frame.panels[from].servers.first()?, *frame.panels[to].servers.first()?)?;
        Some((from, to, words::duration(frame.options.lang, (us + 500) / 1_000 * 1_000)))
    };
    pairs.filter_map(trip).collect()
}
