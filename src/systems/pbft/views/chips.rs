//! The small shapes that carry a request's label or a word.

use crate::contract::keys;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::{Label, fitting};
use crate::drawing::scene::{Anchor, Dash, Role};
use crate::drawing::sheet::{Sheet, rounded};
use crate::systems::pbft::core::shared::signature::Digest;
use crate::systems::pbft::show;

/// The least height of a shape with a text in it.
pub(super) const LETTERED: f64 = 14.0;

pub(super) fn label(request: Digest) -> String {
    keys::name(request.word())
}

/// The color of a request; gray for the no-op.
pub(super) fn hue(request: Digest) -> Role {
    request.request.map_or(Role::Muted, |id| Role::epoch(show::hue(id).into()))
}

/// How much of a shape has its hue.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fill {
    Dashed,
    Hollow,
    Tinted,
    Solid,
}

/// Draws a rounded box with the first of some texts that fits.
pub(super) fn draw(sheet: &mut Sheet, area: Area, hue: Role, fill: Fill, texts: impl IntoIterator<Item = String>) {
    let (shape, line) = (rounded(area, (area.height / 5.0).min(5.0)), (area.height / 8.0).min(1.5));
    match fill {
        Fill::Dashed => sheet.push(shape.filled(Role::Paper).stroked(hue, line.min(1.2), Dash::Dashed)),
        Fill::Hollow => sheet.push(shape.filled(Role::Paper).outlined(hue, line)),
        Fill::Tinted => {
            sheet.push(shape.clone().filled(hue).faded(0.22));
            sheet.push(shape.outlined(hue, line * 1.6));
        }
        Fill::Solid => sheet.push(shape.filled(hue)),
    }
    if area.height < LETTERED || area.width < LETTERED {
        return;
    }
    let ink = match fill {
        Fill::Solid => Role::OnEpoch,
        Fill::Tinted => Role::Ink,
        Fill::Dashed | Fill::Hollow => hue,
    };
    let sized = |text: String| [text_size(area.height), 12.0].map(|size| Label::new(&text, size, ink).bold());
    if let Some(label) = fitting(texts.into_iter().flat_map(sized), area.width - 3.0, f64::MAX) {
        sheet.write(&label, area.middle(), Anchor::Middle);
    }
}

/// The font size in a chip of this height.
pub(super) fn text_size(height: f64) -> f64 {
    (height * 0.56).floor().clamp(12.0, 18.0)
}

/// The width of a request's chip of this height: square, unless the label is long.
pub(super) fn width(request: Digest, height: f64) -> f64 {
    height.max(Label::new(label(request), text_size(height), Role::Ink).bold().width() + 8.0)
}

/// Draws a request's chip to the right of a point, and returns its right edge.
pub(super) fn draw_request(sheet: &mut Sheet, request: Digest, at: Point, height: f64, fill: Fill) -> f64 {
    let area = Area { left: at.x, top: at.y - height / 2.0, width: width(request, height), height };
    draw(sheet, area, hue(request), fill, [label(request)]);
    area.right()
}

/// Draws a word in a capsule of at most this width.
pub(super) fn draw_pill(sheet: &mut Sheet, text: &str, at: Point, role: Role, width: f64) {
    let label = Label::new(text, 12.0, role).bold().within(width - 12.0);
    let area = Area::around(at, label.width() / 2.0 + 7.0, 10.0);
    sheet.push(rounded(area, 10.0).filled(Role::Paper).outlined(role, 1.3));
    sheet.write(&label, at, Anchor::Middle);
    sheet.reserve(area);
}

/// Draws a card's outline. A red one shows a violation.
pub(super) fn draw_card(sheet: &mut Sheet, area: Area, is_violated: bool) {
    let card = rounded(area, 8.0);
    sheet.push(if is_violated { card.outlined(Role::Violated, 2.0) } else { card.outlined(Role::Line, 1.0).faded(0.6) });
    sheet.reserve(area);
}

/// Draws a solid box with the first of some texts that fits, in the least font.
pub(super) fn draw_small(sheet: &mut Sheet, area: Area, hue: Role, texts: impl IntoIterator<Item = String>) {
    draw(sheet, area, hue, Fill::Solid, None);
    let labels = texts.into_iter().map(|text| Label::new(text, 12.0, Role::OnEpoch).bold());
    if let Some(label) = fitting(labels, area.width - 2.0, f64::MAX).filter(|_| area.height >= LETTERED - 1.0) {
        sheet.write(&label, area.middle(), Anchor::Middle);
    }
}
