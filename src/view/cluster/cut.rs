//! Partitions: hatched, labeled sides with a dashed line between them.

use super::frame::Frame;
use super::label::Labels;
use super::stage;
use crate::base::NodeId;
use crate::drawing::geometry;
use crate::drawing::geometry::Point;
use crate::drawing::layout::Spot;
use crate::drawing::scene::{Anchor, Dash, Role, Scene, Shape, Text};
use crate::drawing::words;
use crate::view::islands::{self, Outline};
use crate::view::territory::Territory;

/// The display state of a partition.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Cutting {
    /// In effect.
    Done,
    /// In effect while the user draws another one; shown without labels.
    Past,
    /// It is being drawn.
    Draft,
}

/// Draws the sides of a partition.
pub(super) fn draw(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>, islands: &[Vec<NodeId>], cutting: Cutting) {
    if islands.is_empty() {
        return;
    }
    if frame.is_crowd() {
        draw_outlined(scene, labels, frame, islands, cutting)
    } else {
        draw_map(scene, labels, frame, islands, cutting)
    }
}

/// With few nodes, the sides divide up the whole stage.
fn draw_map(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>, islands: &[Vec<NodeId>], cutting: Cutting) {
    let territory = Territory::new(islands, &frame.spots, stage(frame.input));
    for island in 0..islands.len() {
        draw_hatching(scene, territory.hatching(island, islands::slope(island), 12.0), cutting);
    }
    draw_borders(scene, labels, &territory.borders, cutting);
    if cutting == Cutting::Past {
        return;
    }
    // A detached part of a side gets its own label, so the reader need not rely on the hatching.
    for patch in &territory.patches {
        let island = territory.island(patch);
        name_island(labels, frame, islands, island, |text| {
            territory.label_places(patch, text).into_iter().map(|at| (at, Anchor::Middle)).collect()
        });
    }
}

/// A crowd: an area around the nodes of each side.
fn draw_outlined(scene: &mut Scene, labels: &mut Labels, frame: &Frame<'_>, islands: &[Vec<NodeId>], cutting: Cutting) {
    let stage = stage(frame.input);
    let outlines = islands::outlines(islands, frame.cluster(), &frame.spots, stage);
    for (i, outline) in outlines.iter().enumerate() {
        for part in &outline.parts {
            draw_hatching(scene, geometry::hatching(part, islands::slope(i), 9.0), cutting);
            let rim = Shape::polygon(part.clone());
            scene.push(match cutting {
                Cutting::Draft => rim.stroked(Role::Muted, 1.5, Dash::Dashed),
                Cutting::Done | Cutting::Past => rim.outlined(Role::Line, 1.0).faded(0.6),
            });
        }
    }
    draw_borders(scene, labels, &islands::borders(&outlines, stage), cutting);
    if cutting != Cutting::Past {
        for island in 0..islands.len() {
            name_island(labels, frame, islands, island, |text| island_label_places(&outlines, island, &frame.spots, text));
        }
    }
}

fn draw_hatching(scene: &mut Scene, lines: Vec<(Point, Point)>, cutting: Cutting) {
    scene.push(Shape::hatch(lines).outlined(Role::Line, 1.0).faded(if cutting == Cutting::Past { 0.2 } else { 0.4 }));
}

fn draw_borders(scene: &mut Scene, labels: &mut Labels, borders: &[(Point, Point)], cutting: Cutting) {
    for &(from, to) in borders {
        let (role, width) = if cutting == Cutting::Done { (Role::Ink, 4.0) } else { (Role::Muted, 2.0) };
        scene.push(Shape::line(from, to).stroked(role, width, Dash::Dashed));
        // No label shall stand on the line.
        let steps = (from.distance(to) / 12.0).ceil().max(1.0);
        for step in 0..=steps as u32 {
            let at = from.towards(to, step as f64 / steps);
            labels.take(at.x - 4.0, at.y - 4.0, at.x + 4.0, at.y + 4.0);
        }
    }
}

/// The name of a side with those of its nodes; where there is no room for all of them, the letter will do.
fn name_island(
    labels: &mut Labels,
    frame: &Frame<'_>,
    islands: &[Vec<NodeId>],
    island: usize,
    places: impl Fn(&str) -> Vec<(Point, Anchor)>,
) {
    let lang = frame.options.lang;
    let names = words::island(lang, island, &islands[island], &frame.names);
    for (text, must) in [(names, false), (words::island_letter(lang, island), true)] {
        if labels.put(&places(&text), |at, anchor| Shape::text(at, text.clone(), 12.0).anchored(anchor).bold().rimmed(), must) {
            break;
        }
    }
}

/// Where the label of a side in a crowd may stand: all around its area, outside of it and of every other area, first on the side
/// that faces away from the rest of the cluster.
fn island_label_places(all: &[Outline], island: usize, spots: &[Spot], text: &str) -> Vec<(Point, Anchor)> {
    const AROUND: u32 = 32;
    let Some(outline) = all.get(island) else { return Vec::new() };
    let area = outline.main_part();
    let (left, top, right, bottom) = geometry::bounds(area.iter().copied());
    let middle = Point::new((left + right) / 2.0, (top + bottom) / 2.0);
    let (west, north, east, south) = geometry::bounds(spots.iter().map(|spot| spot.center));
    let outwards = Point::new((west + east) / 2.0, (north + south) / 2.0).direction(middle);
    let (half_width, half_height) = (Text::width_of(text, 12.0) / 2.0 + 4.0, 9.0);
    let mut places: Vec<(bool, f64, Point)> = (0..AROUND)
        .filter_map(|i| {
            let way = geometry::direction_at(i as f64 / AROUND as f64);
            // The box touches the line that touches the area from this side.
            let reach = |p: &Point| p.x * way.x + p.y * way.y;
            // Along a straight side, its middle.
            let farthest = area.iter().map(reach).max_by(f64::total_cmp)?;
            let (left, top, right, bottom) = geometry::bounds(area.iter().copied().filter(|p| reach(p) > farthest - 1.0));
            let rim = Point::new((left + right) / 2.0, (top + bottom) / 2.0);
            let center = rim.along(way, 3.0 + way.x.abs() * half_width + way.y.abs() * half_height);
            let (x, y) = ([center.x - half_width, center.x + half_width], [center.y - half_height, center.y + half_height]);
            let corners = [Point::new(x[0], y[0]), Point::new(x[1], y[0]), Point::new(x[1], y[1]), Point::new(x[0], y[1])];
            let covers = all.iter().flat_map(|outline| &outline.parts).any(|part| geometry::overlap(part, &corners));
            Some((covers, -(way.x * outwards.x + way.y * outwards.y), center))
        })
        .collect();
    places.sort_by(|a, b| a.0.cmp(&b.0).then(a.1.total_cmp(&b.1)));
    places.into_iter().map(|(.., center)| (center, Anchor::Middle)).collect()
}
