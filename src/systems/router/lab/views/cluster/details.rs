//! The details of a small deployment: a resolver's cache above its users, the checks above a region, and each route's latency.

use super::cards::write_lines;
use super::facts::Vote;
use super::layout::area_of;
use super::texts::Line;
use super::{CACHES, CHECKS, Picture, wires};
use crate::core::places::round_trip_us;
use crate::core::policy::Policy;
use crate::views::map::TRAFFIC;
use netsplit_base::time::{MS, SECOND};
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::curve::Curve;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_toolkit::diagram::{Body, Diagram, name_detail};

/// The parts of a route at which its latency may stand, the best one first.
const LATENCY_AT: [f64; 5] = [0.33, 0.38, 0.42, 0.46, 0.5];

/// A box with a title and a value, which is also a bar.
struct Meter {
    /// The kind of its id.
    kind: &'static str,
    lines: [Line; 2],
    hue: Role,
    /// The filled part, from 0 to 1.
    part: f64,
}

/// The way from some users to a region.
struct Way {
    curve: Curve,
    round_trip_us: u64,
    is_used: bool,
}

/// The bar empties as the TTL runs out.
pub(super) fn draw_cache(sheet: &mut Sheet, picture: &Picture<'_>, users: &Body) {
    if !picture.grid.has_details {
        return;
    }
    let Some(cache) = picture.facts.cache(users.node()) else { return };
    let ttl_s = picture.facts.config.ttl_us.div_ceil(SECOND).max(1);
    let part = cache.left_s as f64 / ttl_s as f64;
    Meter { kind: "cache", lines: picture.cache_lines(&cache), hue: CACHES, part }.draw(sheet, picture, users);
}

/// The bar fills with the longest series of failed checks that any checker has.
pub(super) fn draw_checks(sheet: &mut Sheet, picture: &Picture<'_>, body: &Body, region: usize) {
    if !picture.grid.has_details {
        return;
    }
    let votes = &picture.facts.votes[region];
    let mut part = 0.0;
    let has_checker = votes.iter().any(|vote| *vote != Vote::Absent);
    let mut result = picture.worded(Role::Ink, if has_checker { "passing" } else { "unchecked" }, &[]);
    for (vote, checker) in votes.iter().zip(&picture.facts.config.checkers) {
        let (key, failed) = match *vote {
            Vote::Failing(failed) => ("failed", failed),
            Vote::Unhealthy => ("failed-at-least", 1.0),
            _ => continue,
        };
        if failed > part {
            part = failed;
            result = picture.counted(Role::Ink, key, (failed * f64::from(checker.threshold)).round() as u64);
        }
    }
    let title = picture.worded(Role::Muted, "checks", &[]);
    Meter { kind: "checks", lines: [title, result], hue: CHECKS, part }.draw(sheet, picture, body);
}

pub(super) fn draw_unused_routes(sheet: &mut Sheet, picture: &Picture<'_>, diagram: &Diagram<'_>) {
    for way in ways(picture, diagram).iter().filter(|way| !way.is_used) {
        sheet.push(Shape::polyline(way.curve.points().collect()).stroked(Role::Muted, 2.0, Dash::Dotted));
    }
}

pub(super) fn draw_latencies(sheet: &mut Sheet, picture: &Picture<'_>, diagram: &Diagram<'_>) {
    for (n, way) in ways(picture, diagram).iter().enumerate() {
        let text = picture.duration((way.round_trip_us + MS / 2) / MS * MS);
        let hue = if way.is_used { TRAFFIC } else { Role::Muted };
        let chip = Chip::new(text.clone(), Fill::Hollow(hue), picture.grid.font * 1.5);
        let places = LATENCY_AT.map(|part| (way.curve.at(part), Anchor::Middle));
        if let Some(area) = chip.place(sheet, &places) {
            name_detail(sheet, picture.map.options, area, "latency", n, &text);
        }
    }
}

/// The ways between which DNS chooses by latency. Empty under any other policy.
fn ways(picture: &Picture<'_>, diagram: &Diagram<'_>) -> Vec<Way> {
    let mut ways = Vec::new();
    if !picture.grid.has_details || picture.facts.config.policy != Policy::Latency || !picture.map.options.shows("latency") {
        return ways;
    }
    for users in &picture.facts.traffic.users {
        for (at, region) in picture.facts.traffic.regions.iter().enumerate() {
            let from = wires::right_of(area_of(diagram, users.node));
            let to = wires::left_of(area_of(diagram, region.node));
            let reach = (to.x - from.x) * 0.4;
            ways.push(Way {
                curve: Curve([from, from.by(reach, 0.0), to.by(-reach, 0.0), to]),
                round_trip_us: round_trip_us(region.place, users.place),
                is_used: users.flows.iter().any(|(used, _)| usize::from(*used) == at),
            });
        }
    }
    ways
}

impl Meter {
    fn draw(&self, sheet: &mut Sheet, picture: &Picture<'_>, body: &Body) {
        let area = picture.grid.detail_of(body.area);
        // The user may have moved the card to the edge, or below another.
        if !sheet.is_free(area) || !picture.map.options.shows(self.kind) {
            return;
        }
        sheet.push(rounded(area, 6.0).filled(Role::Paper).outlined(self.hue, 1.0));
        if self.part > 0.0 {
            sheet.push(rounded(Area { width: area.width * self.part.min(1.0), ..area }, 6.0).filled(self.hue).faded(0.16));
        }
        let font = picture.grid.font;
        let padding = (font - 8.0).max(4.0);
        let inner = Area { left: area.left + padding, width: area.width - 2.0 * padding, ..area };
        let [title, value] = &self.lines;
        write_lines(sheet, inner, &[title.plain(font - 3.0, inner.width), value.bold(font, inner.width)]);
        sheet.reserve(area);
        name_detail(sheet, picture.map.options, area, self.kind, body.node().index(), value.longest());
    }
}
