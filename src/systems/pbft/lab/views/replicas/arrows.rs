//! The arrows from the speaker to the other replicas, each with what that replica was told.

use super::layout::{Layout, Row};
use super::story::Story;
use super::told::{self, Content};
use crate::views::frame::{Frame, hue_of};
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::curve::Curve;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;

/// An arrow: a curve, and then a straight line to the tip.
pub(super) struct Arrow {
    curve: Curve,
    tip: Point,
    /// The place of its label.
    label: Point,
}

impl Arrow {
    pub(super) fn new(layout: &Layout, row: &Row) -> Option<Arrow> {
        let (from, Placement { center, radius }) = (row.origin?, row.disc);
        let tip = center.by(-radius - if radius >= Placement::NAMED { 17.0 } else { 10.0 }, 0.0);
        // Where arrows run close together, they bend early and have their labels on the straight part.
        let is_crowded = layout.rows.len() > 4 || layout.rows.iter().all(|other| other.origin == row.origin);
        let bend = if layout.is_wide { (tip.x - from.x) * if is_crowded { 0.4 } else { 1.0 } } else { 0.0 };
        let (middle, end) = (from.x + bend / 2.0, Point::new(from.x + bend, tip.y));
        let curve = Curve([from, Point::new(middle, from.y), Point::new(middle, tip.y), end]);
        Some(Arrow { curve, tip, label: if is_crowded { end.towards(tip, 0.5) } else { curve.at(0.5) } })
    }

    pub(super) fn at(&self, part: f64) -> Point {
        let [from, .., end] = self.curve.0;
        let curved = from.distance(end) / (from.distance(end) + end.distance(self.tip));
        if part < curved || curved == 1.0 {
            self.curve.at(part / curved)
        } else {
            end.towards(self.tip, (part - curved) / (1.0 - curved))
        }
    }

    /// On a narrow stage, the curve is a part of the trunk.
    fn line(&self, is_wide: bool) -> Shape {
        if is_wide {
            Shape::polyline(self.curve.points().chain([self.tip]).collect())
        } else {
            Shape::line(self.curve.0[3], self.tip)
        }
    }
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    if !layout.trunk.is_empty() {
        sheet.push(Shape::polyline(layout.trunk.clone()).outlined(Role::Muted, 2.0));
    }
    for row in layout.rows.iter().rev() {
        let Some(arrow) = Arrow::new(layout, row) else { continue };
        let (told, tip) = (told::latest(frame, story, row.node), arrow.tip);
        let (role, width, dash) = match told {
            Some(Content::Request(request)) => (hue_of(request), 2.5, Dash::Solid),
            Some(Content::Lie(_)) => (Role::Ink, 2.0, Dash::Solid),
            Some(Content::Nothing) => (Role::Muted, 1.5, Dash::Dashed),
            None => (Role::Line, 1.0, Dash::Solid),
        };
        let (object, line) = (Selectable::Link(story.speaker, row.node), arrow.line(layout.is_wide));
        if let Some((role, more)) = frame.actors.highlight(|| object.id()) {
            sheet.push(line.clone().outlined(role, width + 2.0 * more).faded(0.35));
        }
        sheet.push(frame.actors.named(line.stroked(role, width, dash), object, || {
            let (from, to) = (frame.name(story.speaker), frame.name(row.node));
            frame.say(
                if told.is_some() { "arrow.told" } else { "arrow" },
                &[("from", &from), ("to", &to), ("told", &told.map(|it| it.text(frame)).unwrap_or_default())],
            )
        }));
        if frame.world.kernel().links.is_cut((story.speaker, row.node)) {
            sheet.push(Shape::line(tip.by(0.0, -9.0), tip.by(0.0, 9.0)).outlined(Role::Ink, 3.0));
        } else if matches!(told, Some(Content::Request(_) | Content::Lie(_))) {
            sheet.arrow(tip.by(-3.0, 0.0), tip.by(8.0, 0.0), role, width, Head::Filled);
        }
    }
}

pub(super) fn draw_labels(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    for row in &layout.rows {
        if let Some(arrow) = Arrow::new(layout, row) {
            told::latest(frame, story, row.node).into_iter().for_each(|told| draw_label(sheet, frame, told, &arrow, row));
        }
    }
}

fn draw_label(sheet: &mut Sheet, frame: &Frame<'_>, told: Content, arrow: &Arrow, row: &Row) {
    let room = arrow.tip.x - arrow.curve.0[0].x;
    let (fill, height, sign) = match told {
        Content::Request(request) => (Fill::Solid(hue_of(request)), (room * 0.55).min(row.card.height).min(32.0), ""),
        Content::Nothing => (Fill::Dashed(Role::Muted), 20.0, "–"),
        Content::Lie(_) => (Fill::Hollow(Role::Ink), 20.0, "≠"),
    };
    let chip = Chip::new(told.text(frame), fill, height);
    sheet.span(Anchor::Middle.area(arrow.label, chip.width().min(room), height), fill, &[&chip.text, sign]);
}

/// Says beside each arrow which of the speaker's two faces the replica hears.
pub(super) fn label_faces(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    let Some(audience) = frame.second_audience(story.speaker) else { return };
    for row in layout.rows.iter().filter(|row| frame.second_audience(row.node).is_none()) {
        let Some(arrow) = Arrow::new(layout, row) else { continue };
        let label = Label::new(frame.numbered("face", 1 + u64::from(audience.contains(&row.node))), 12.0, Role::Ink);
        let places = [-20.0, -26.0, 26.0].map(|down| (arrow.label.by(0.0, down), Anchor::Middle));
        sheet.label(&label, &places);
    }
}
