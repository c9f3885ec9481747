//! Draws a rift: the tinted grounds, the cracks, and each side's count.

use super::crack::{Line, Task};
use super::{Ground, ID, Rift, clipped};
use crate::actors::Actors;
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::labels::Labels;
use crate::layout::{Naming, ViewOptions};
use crate::quorum::Share;
use crate::scene::{Anchor, Dash, Role, Scene, Shape};
use crate::sheet::Sheet;
use netsplit_words as words;

/// The fraction of a crack's width that is dark.
pub(super) const DARK_PART: f64 = 0.42;
/// The hue of a side that has a majority.
const WORKING: Role = Role::Epoch(1);
/// The places that a label tries, as fractions of its side's home: the corners, the edges, and then the inside.
const PLACES_ALONG: [f64; 9] = [0.0, 1.0, 0.17, 0.83, 0.33, 0.67, 0.5, 0.25, 0.75];

/// Fills the ground of a side. One with a majority has a hue, or is blank where hues are off. Neighbors differ in their gray
/// if the system needs no majority.
pub fn tint(shape: Shape, side: usize, has_majority: Option<bool>, options: &ViewOptions) -> Shape {
    match has_majority {
        Some(true) if options.hueless => shape.filled(Role::Paper),
        _ if options.hueless => shape.filled(Role::Ink).faded(0.08),
        Some(true) => shape.filled(WORKING).faded(0.12),
        None if side % 2 == 1 => shape.filled(Role::Line).faded(0.07),
        _ => shape.filled(Role::Line).faded(0.14),
    }
}

/// Draws a thin crack from left to right through a gap between two groups of rows.
pub fn draw_level_crack(scene: &mut Scene, gap: Area) {
    let line = Line::through(gap.middle(), gap.middle().by(1.0, 0.0));
    let crack = Task { side: 0, obstacles: &[], area: gap, size: gap.height * 0.42 }.crack_along(line);
    scene.push(Shape::polyline(crack.middle_within(gap)).outlined(Role::Ink, (gap.height / 7.0).max(1.5)));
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
        labels.sheet.room.cracks.extend(self.cracks());
        if self.is_enclosing {
            return self.draw_split_off(scene, actors);
        }
        self.draw_grounds(scene, actors, shares);
        for ground in &self.grounds {
            self.label_side(labels, actors.options, ground, &shares[ground.side]);
        }
    }

    /// Draws the rift of a map or a table. It lets what lies beneath show through, and counts no nodes.
    pub fn draw_translucent(&self, sheet: &mut Sheet, actors: Actors<'_>) {
        sheet.room.cracks.extend(self.cracks());
        self.draw_split_off(sheet.scene(), actors);
    }

    /// Draws the cracks, and tints only the grounds that they split off.
    fn draw_split_off(&self, scene: &mut Scene, actors: Actors<'_>) {
        for ground in self.grounds.iter().rev() {
            if ground.crack.is_some() && !ground.outline.is_empty() {
                scene.push(tint(Shape::polygon(ground.outline.clone()), 0, None, actors.options));
                draw_crack(scene, actors, ground);
            }
        }
    }

    /// Draws the grounds and the cracks. A side without a share is gray.
    pub(super) fn draw_grounds(&self, scene: &mut Scene, actors: Actors<'_>, shares: &[Share]) {
        for ground in self.grounds.iter().rev().filter(|ground| !ground.outline.is_empty()) {
            let shape = Shape::polygon(ground.outline.clone());
            let has_majority = shares.get(ground.side).and_then(|share| share.has_majority);
            scene.push(shape.clone().filled(Role::Paper));
            scene.push(tint(shape, ground.side, has_majority, actors.options));
            draw_crack(scene, actors, ground);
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
        // Without a quorum, the count explains nothing. Only lessons and drafts refer to a side by its name.
        if options.is_playground && share.has_majority.is_none() && options.draft.is_none() {
            return;
        }
        let stage = Area { left: 0.0, top: 0.0, width: options.width, height: options.height };
        let home = stage.intersection(ground.home);
        let margin = (home.width.min(home.height) / 30.0).clamp(3.0, 14.0);
        let indent = (home.width / 40.0).clamp(margin, 14.0);
        let home = Area { left: home.left + indent, width: home.width - 2.0 * indent, ..home.inset(margin) };
        let wordings = wordings(options, ground.side, share, home);
        // A label that says no more than the side's name is worse than one among the nodes.
        let at_edge = wordings[..wordings.len() - 1].iter().map(|label| (label, true));
        for (label, is_at_edge) in at_edge.chain(wordings.iter().map(|label| (label, false))) {
            if let Some((at, anchor)) = self.place_for(labels, label, ground.side, home, is_at_edge) {
                labels.put_within(stage, label.shapes(at, anchor).collect());
                return;
            }
        }
    }

    fn place_for(&self, labels: &Labels, label: &Label, side: usize, home: Area, is_at_edge: bool) -> Option<(Point, Anchor)> {
        if label.height() > home.height + 1.0 {
            return None;
        }
        for down in PLACES_ALONG {
            for right in PLACES_ALONG {
                if is_at_edge && down.fract() > 0.0 && right.fract() > 0.0 {
                    continue;
                }
                let left = home.left + right * (home.width - label.width());
                let top = home.top + down * (home.height - label.height());
                let area = Area { left, top, width: label.width(), height: label.height() };
                let is_clear =
                    labels.sheet.is_free(area.inset(-2.0)) && !self.obstacles.iter().any(|obstacle| obstacle.area.overlaps(area));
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
        let points = crack.middle_within(ground.frame);
        if points.len() > 1 {
            scene.push(Shape::polyline(points).stroked(Role::Ink, 2.5, Dash::Dashed));
        }
        return;
    }
    let dark_part = if is_pointed_at(actors) { 1.5 * DARK_PART } else { DARK_PART };
    let [gap, dark] = [1.0, dark_part].map(|fraction| clipped(crack.outline(fraction), ground.frame));
    if dark.is_empty() {
        return;
    }
    scene.push(named(Shape::polygon(gap).filled(Role::Paper), actors.options));
    scene.push(Shape::polygon(dark).filled(Role::Ink));
}

/// Makes a shape one on which a press heals the partition, if the options ask for ids.
fn named(shape: Shape, options: &ViewOptions) -> Shape {
    match options.naming {
        Naming::Full => shape.named(ID, words::word(options.lang, "side.rift")),
        Naming::Ids => shape.named(ID, ""),
        Naming::None => shape,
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
    if options.is_compact()
        && options.draft.is_none()
        && let Some(verdict) = share.verdict(options.lang)
    {
        let count = Label::new(&share.short_count, size, ink).bold();
        return vec![count.clone().line(verdict, 12.0, ink), Label::new(share.short(options.lang), 12.0, ink), count];
    }
    let mut labels = Vec::new();
    for count in [&share.count, &share.short_count] {
        labels.push(Label::new(count, size, ink).bold().line(&verdict, (size - 2.0).max(12.0), Role::Muted));
    }
    labels.push(Label::new(named(&share.short(options.lang)), 12.0, ink));
    let counted = Label::new(named(&share.short_count), 12.0, ink);
    labels.extend(share.verdict(options.lang).map(|verdict| counted.clone().bold().line(verdict, 12.0, Role::Muted)));
    labels.push(counted);
    labels.push(Label::new(&name, 12.0, ink).bold());
    labels
}
