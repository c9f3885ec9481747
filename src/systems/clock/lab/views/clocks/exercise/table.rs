//! The timestamps of a dense diagram, in columns below it and sorted by process.

use super::{Item, hue};
use crate::core::Order;
use netsplit_base::sorted;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Text};
use netsplit_drawing::sheet::Sheet;

const ROW_HEIGHT: f64 = 16.0;
const PADDING: f64 = 4.0;
const GAP: f64 = 6.0;

/// An event's name, Lamport time and vector.
fn labels(item: &Item<'_>) -> [Label; 3] {
    [
        Label::new(&item.event.name, Text::LEAST, hue(item.event.entry.node)).bold(),
        Label::new(item.lamport.clone().unwrap_or_default(), Text::LEAST, Role::Ink).bold(),
        Label::new(item.tuple(), Text::LEAST, Role::Ink),
    ]
}

fn widths(items: &[Item<'_>]) -> [f64; 3] {
    let mut widths = [GAP; 3];
    for item in items {
        for (width, label) in widths.iter_mut().zip(labels(item)) {
            *width = width.max(label.width() + GAP);
        }
    }
    widths
}

fn columns(items: &[Item<'_>], width: f64) -> usize {
    ((width - 2.0 * PADDING) / (widths(items).iter().sum::<f64>() + GAP)) as usize
}

/// The height of a table for `count` events like these. It is infinite if not even one column fits.
pub(super) fn height(items: &[Item<'_>], count: usize, width: f64) -> f64 {
    (count as f64 / columns(items, width) as f64).ceil() * ROW_HEIGHT + 2.0 * PADDING
}

pub(super) fn draw(sheet: &mut Sheet, items: &[Item<'_>], area: Area) {
    sheet.panel(area, Fill::Solid(Role::Raised));
    sheet.reserve(area);
    let inner = area.inset(PADDING);
    let rows = ((inner.height / ROW_HEIGHT).round() as usize).max(1);
    let width = inner.width / columns(items, area.width) as f64;
    let widths = widths(items);
    let mut by_process = Vec::from_iter(items);
    sorted::sort_by_key(&mut by_process, |item| (item.event.entry.node, item.event.index));
    for (position, item) in by_process.into_iter().enumerate() {
        let corner = inner.corner().by(width * (position / rows) as f64, ROW_HEIGHT * (position % rows) as f64);
        if item.order == Some(Order::Equal) {
            sheet.panel(Area { left: corner.x, top: corner.y, width: width - 2.0, height: ROW_HEIGHT }, Fill::Hollow(Role::Ink));
        }
        let mut at = corner.by(PADDING, ROW_HEIGHT / 2.0);
        for (label, width) in labels(item).iter().zip(widths) {
            sheet.write(label, at, Anchor::Start);
            at = at.by(width, 0.0);
        }
    }
}
