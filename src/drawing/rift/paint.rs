//! Draws a rift: the tinted grounds, the cracks, and each side's count.

use super::crack::{Line, Task};
use super::{Ground, ID, Rift, clipped};
use crate::actors::Actors;
use crate::geometry::{Area, Point, direction_at};
use crate::label::Label;
use crate::labels::Labels;
use crate::layout::{Naming, ViewOptions};
use crate::quorum::Share;
use crate::scene::{Anchor, Dash, Role, Scene, Shape};
use netsplit_words as words;

/// The fraction of a crack's width that is dark.
pub(super) const CORE: f64 = 0.42;
/// The hue of a side that has a majority.
const WORKING: Role = Role::Epoch(1);
/// The places that a label tries, as fractions of its side's home: the corners, the edges, and then the inside.
const PLACES_ALONG: [f64; 7] = [0.0, 1.0, 0.17, 0.83, 0.33, 0.67, 0.5];

/// Fills the ground of a side. One with a majority has a hue, and neighbors without one differ in their gray.
pub fn tint(shape: Shape, side: usize, has_majority: Option<bool>) -> Shape {
    match has_majority {
        Some(true) => shape.filled(WORKING).faded(0.12),
        None if side % 2 == 1 => shape.filled(Role::Line).faded(0.07),
        _ => shape.filled(Role::Line).faded(0.14),
    }
}

/// Draws a thin crack from left to right through a gap between two groups of rows.
pub fn draw_level_crack(scene: &mut Scene, gap: Area) {
    let line = Line::through(gap.middle(), gap.middle().by(1.0, 0.0));
    let crack = Task { side: 0, spots: &[], area: gap, size: gap.height * 0.42 }.crack_along(line);
    let points = crack.corners.iter().map(|corner| corner.at).filter(|at| gap.nearest(*at) == *at);
    scene.push(Shape::polyline(points.collect()).outlined(Role::Ink, (gap.height / 7.0).max(1.5)));
}

/// Draws a crack all around a node that cannot leave its place, as on a map or in a table. A square area stands for a circle.
pub fn draw_island(scene: &mut Scene, actors: Actors<'_>, area: Area) {
    const REACHES: [f64; 6] = [0.0, 5.0, 1.0, 4.0, -1.0, 6.0];
    let corners = REACHES.len() * ((area.width + area.height) / 42.0).clamp(3.0, 10.0) as usize;
    let mut points = Vec::new();
    for n in 0..corners {
        let way = direction_at(n as f64 / corners as f64);
        let is_round = (area.width - area.height).abs() < 1.0;
        let stretch = if is_round { 1.0 } else { 1.0 / way.x.abs().max(way.y.abs()) };
        let edge = area.middle().by(way.x * stretch * area.width / 2.0, way.y * stretch * area.height / 2.0);
        points.push(edge.along(way, REACHES[n % REACHES.len()]));
    }
    let shore = Shape::polygon(points).filled(Role::Raised);
    if actors.options.draft.is_some() {
        return scene.push(shore.stroked(Role::Ink, 2.0, Dash::Dashed));
    }
    let shore = shore.outlined(Role::Ink, if is_pointed_at(actors) { 5.0 } else { 3.5 });
    let is_named = actors.options.naming != Naming::None;
    scene.push(if is_named { shore.named(ID, words::word(actors.options.lang, "side.rift")) } else { shore });
}

/// Draws a short crack across a way that is cut.
pub fn draw_break(scene: &mut Scene, at: Point, way: Point, strength: f64) {
    const OUTLINE: [(f64, f64); 6] = [(2.0, -15.0), (0.0, -5.0), (5.0, 4.0), (-2.0, 15.0), (0.0, 5.0), (-5.0, -4.0)];
    let corners = OUTLINE.map(|(along, across)| at.along(way, along).along(way.right(), across));
    scene.push(Shape::polygon(corners.into()).filled(Role::Ink).outlined(Role::Ink, 1.0).faded(strength));
}

impl Rift {
    /// Draws the rift beneath all else, and keeps labels off its cracks. `shares` has one for each side.
    pub fn draw(&self, scene: &mut Scene, labels: &mut Labels, actors: Actors<'_>, shares: &[Share]) {
        for ground in self.grounds.iter().rev() {
            let shape = Shape::polygon(ground.outline.clone());
            scene.push(shape.clone().filled(Role::Paper));
            scene.push(tint(shape, ground.side, shares[ground.side].has_majority));
            draw_crack(scene, actors, ground);
        }
        labels.sheet.room.cracks.extend(self.cracks());
        for ground in &self.grounds {
            self.label_side(labels, actors.options, ground, &shares[ground.side]);
        }
    }

    /// Says beside the rift that a press heals it, while the pointer or the keyboard is on it.
    pub fn draw_hint(&self, labels: &mut Labels, actors: Actors<'_>) {
        let cracks = &labels.sheet.room.cracks;
        if let Some(middle) = cracks.get(cracks.len() / 2).filter(|_| is_pointed_at(actors)) {
            labels.insist(&[(middle.middle(), Anchor::Middle)], words::word(actors.options.lang, "side.heal"));
        }
    }

    fn label_side(&self, labels: &mut Labels, options: &ViewOptions, ground: &Ground, share: &Share) {
        let stage = Area { left: 0.0, top: 0.0, width: options.width, height: options.height };
        let home = stage.intersection(ground.home);
        let margin = (home.width.min(home.height) / 30.0).clamp(3.0, 14.0);
        let home = home.inset(margin);
        for label in wordings(options, ground.side, share, home) {
            if let Some((at, anchor)) = self.place_for(labels, &label, ground.side, home) {
                labels.put_within(stage, label.shapes(at, anchor).collect());
                return;
            }
        }
    }

    fn place_for(&self, labels: &Labels, label: &Label, side: usize, home: Area) -> Option<(Point, Anchor)> {
        for down in PLACES_ALONG {
            for right in PLACES_ALONG {
                let left = home.left + right * (home.width - label.width());
                let top = home.top + down * (home.height - label.height());
                let area = Area { left, top, width: label.width(), height: label.height() };
                let is_clear = labels.sheet.is_free(area.inset(-2.0)) && !self.spots.iter().any(|spot| spot.area.overlaps(area));
                if is_clear && area.corners().into_iter().all(|corner| self.side_at(corner) == Some(side)) {
                    let (x, anchor) = if right > 0.5 { (area.right(), Anchor::End) } else { (left, Anchor::Start) };
                    return Some((Point::new(x, area.middle().y), anchor));
                }
            }
        }
        None
    }
}

/// A partition that is not made yet has a dashed line in place of its crack.
fn draw_crack(scene: &mut Scene, actors: Actors<'_>, ground: &Ground) {
    let Some(crack) = &ground.crack else { return };
    if actors.options.draft.is_some() {
        let points = crack.corners.iter().map(|corner| corner.at).filter(|at| ground.frame.nearest(*at) == *at);
        scene.push(Shape::polyline(points.collect()).stroked(Role::Ink, 2.5, Dash::Dashed));
        return;
    }
    let core = if is_pointed_at(actors) { 1.5 * CORE } else { CORE };
    let [gap, dark] = [1.0, core].map(|fraction| clipped(crack.outline(fraction), ground.frame));
    if dark.is_empty() {
        return;
    }
    scene.push(Shape::polygon(gap.clone()).filled(Role::Paper));
    scene.push(Shape::polygon(dark).filled(Role::Ink));
    if actors.options.naming != Naming::None {
        scene.push(Shape::polygon(gap).named(ID, words::word(actors.options.lang, "side.rift")));
    }
}

fn is_pointed_at(actors: Actors<'_>) -> bool {
    actors.highlight(|| ID.to_owned()).is_some()
}

/// The labels of a side, largest first.
fn wordings(options: &ViewOptions, side: usize, share: &Share, home: Area) -> Vec<Label> {
    let size = (home.width.min(home.height) / 24.0).floor().clamp(13.0, 20.0);
    let name = words::side_letter(options.lang, side);
    let named = |rest: &str| words::format(options.lang, "side.named", &[("side", &name), ("rest", rest)]);
    let verdict = share.verdict(options.lang).map_or(name.clone(), named);
    let ink = if share.has_majority == Some(false) { Role::Muted } else { Role::Ink };
    let mut labels = Vec::new();
    for count in [&share.count, &share.short_count] {
        labels.push(Label::new(count, size, ink).bold().line(&verdict, (size - 2.0).max(12.0), Role::Muted));
    }
    labels.push(Label::new(named(&share.short(options.lang)), 12.0, ink));
    labels.push(Label::new(&verdict, 12.0, ink));
    labels.push(Label::new(&name, 12.0, ink).bold());
    labels
}
