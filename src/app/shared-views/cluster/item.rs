//! One stored item: committed solid, pending pale and dashed, conflicting values side by side, deleted struck through.

use netsplit_contract::inspect::FieldValue;
use netsplit_contract::stored::Item;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_words::{self as words, Lang, Names};

/// More conflicting values than this are counted.
const SIDE_BY_SIDE: usize = 3;

/// Marks the last acknowledged write, at its client and at a leader.
pub(super) const TICK: &str = "✓ ";

/// The shapes of an item that holds the last acknowledged write: ticked, with a heavy outline.
pub(super) fn ticked(item: &Item, size: (f64, f64), lang: Lang, names: &Names) -> Vec<Shape> {
    let tick = |value| FieldValue::Data(format!("{TICK}{}", words::field_value(lang, value, names)));
    let mut shapes = shapes(&item.clone().with_values(item.values.iter().map(tick).collect()), size, lang, names);
    let area = shapes[0].area();
    shapes.push(Shape::rect(area.corner(), area.width, area.height, 4.0).outlined(Role::Ink, 2.0));
    shapes
}

/// The shapes of an item, with the top left corner at the origin. It is wider than `least` if its texts need that.
pub(super) fn shapes(item: &Item, (least, height): (f64, f64), lang: Lang, names: &Names) -> Vec<Shape> {
    let (size, pad) = if height >= 22.0 { (13.0, 8.0) } else { (12.0, 5.0) };
    let left = Point::new(0.0, height / 2.0);
    let text = |content: String| Shape::text(left, content, size).anchored(Anchor::Start);
    let key = text(words::field_value(lang, &item.key, names)).filled(Role::Muted).moved(pad, 0.0);
    let is_settled = !item.pending && !item.deleted;
    let mut values = Vec::new();
    for value in value_texts(item, lang, names) {
        values.push(if is_settled { text(value).bold() } else { text(value).filled(Role::Muted) });
    }
    let values_width: f64 = values.iter().map(|value| value.area().width + 2.0 * pad).sum();
    let width = least.max(key.area().right() + values_width.max(pad));

    let ground = Shape::rect(Point::default(), width, height, 4.0);
    let mut shapes = vec![ground.clone().filled(Role::Paper).faded(if item.pending { 0.6 } else { 1.0 })];
    let (role, weight) = if values.len() > 1 { (Role::Ink, 1.5) } else { (Role::Line, 1.0) };
    shapes.extend([ground.stroked(role, weight, if item.pending { Dash::Dashed } else { Dash::Solid }).faded(0.75), key]);
    let mut x = width - values_width;
    for (n, value) in values.into_iter().enumerate() {
        if n > 0 {
            shapes.push(Shape::line(Point::new(x, 0.0), Point::new(x, height)).outlined(role, 1.0));
        }
        let value = value.moved(x + pad, 0.0);
        x = value.area().right() + pad;
        shapes.push(value);
    }
    if item.deleted {
        shapes.push(Shape::line(left.by(3.0, 0.0), left.by(width - 3.0, 0.0)).outlined(Role::Ink, 1.0));
    }
    shapes
}

/// The first few of an item's conflicting values, and the number of the others: `+2`.
fn value_texts(item: &Item, lang: Lang, names: &Names) -> Vec<String> {
    let mut texts = Vec::new();
    for value in item.values.iter().take(SIDE_BY_SIDE) {
        texts.push(words::field_value(lang, value, names));
    }
    if item.values.len() > SIDE_BY_SIDE {
        texts.push(format!("+{}", item.values.len() - SIDE_BY_SIDE));
    }
    texts
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_contract::inspect::{SystemInfo, int};
    use netsplit_drawing::scene::Form;
    use netsplit_sim::plan::Cluster;

    #[test]
    fn every_state_has_its_own_mark() {
        let names = Names::new(&SystemInfo::default(), Cluster { servers: 1, clients: 0 });
        // Whether it has a dashed outline, a divider, and a line through it.
        let marks = |item: Item| {
            let shapes = shapes(&item, (96.0, 24.0), Lang::En, &names);
            let lines = || shapes.iter().filter(|shape| matches!(shape.form, Form::Line { .. })).map(Shape::area);
            let dashed = shapes.iter().filter_map(|shape| shape.stroke).any(|stroke| stroke.dash == Dash::Dashed);
            [dashed, lines().any(|line| line.width == 0.0), lines().any(|line| line.height == 0.0)]
        };
        let item = || Item::new(0, [int(1)]);
        assert_eq!(marks(item()), [false, false, false]);
        assert_eq!(marks(item().with_pending(true)), [true, false, false]);
        assert_eq!(marks(Item::new(0, [int(1), int(2)])), [false, true, false]);
        assert_eq!(marks(item().with_deleted(true)), [false, false, true]);
    }
}
