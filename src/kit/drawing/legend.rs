//! The legend at the bottom of a view, wrapped over as many lines as it needs.

use super::geometry::Point;
use super::layout::ViewOptions;
use super::scene::{Anchor, Role, Scene, Shape, Text};

/// Height of the last line, and of each one above it.
const FOOT: f64 = 30.0;
const LINE: f64 = 18.0;
const SIZE: f64 = 12.0;
/// From the left end of a mark to its text.
const MARK: f64 = 20.0;

/// A mark, drawn to the right of the origin, and its text; one without a mark is text alone.
pub type Item = (Vec<Shape>, String);

/// The marks with their texts.
pub struct Legend {
    /// Each with its left end.
    lines: Vec<Vec<(f64, Item)>>,
}

fn width_of((mark, text): &Item) -> f64 {
    Text::width_of(text, SIZE) + if mark.is_empty() { 0.0 } else { MARK }
}

impl Legend {
    /// The legend for a picture of this size. A short picture has none.
    pub fn new(options: &ViewOptions, items: Vec<Item>) -> Legend {
        if options.is_short() {
            return Legend { lines: Vec::new() };
        }
        let mut lines = vec![Vec::new()];
        let mut x = 12.0;
        for item in items {
            let end = x + 2.0 + width_of(&item);
            if end > options.width - 8.0 && x > 12.0 {
                lines.push(Vec::new());
                x = 12.0;
            }
            let next = x + 16.0 + width_of(&item);
            lines.last_mut().into_iter().for_each(|line| line.push((x, item.clone())));
            x = next;
        }
        Legend { lines }
    }

    /// The height of the picture's foot, which has room for one line even without a legend.
    pub fn height(&self) -> f64 {
        (FOOT + LINE * (self.lines.len() as f64 - 1.0)).max(2.0 * SIZE)
    }

    /// Leaves out the item with this text; its place stays free.
    pub fn without(mut self, text: &str) -> Legend {
        self.lines.iter_mut().for_each(|line| line.retain(|(_, (_, label))| label != text));
        self
    }

    /// Adds items to the last line. They are drawn only if there is room, so the legend's height stays the same.
    pub fn with(mut self, items: impl IntoIterator<Item = Item>) -> Legend {
        if let Some(line) = self.lines.last_mut() {
            for item in items {
                line.push((line.last().map_or(12.0, |(x, last)| x + 16.0 + width_of(last)), item));
            }
        }
        self
    }

    /// Draws it; what would lie beyond `right` in the last line is left out.
    pub fn draw(self, scene: &mut Scene, options: &ViewOptions, right: f64) {
        let top = options.height - 13.0 - LINE * (self.lines.len() as f64 - 1.0);
        let last = self.lines.len().saturating_sub(1);
        for (n, line) in self.lines.into_iter().enumerate() {
            let y = top + LINE * n as f64;
            for (x, item) in line.into_iter().filter(|(x, item)| n < last || x + width_of(item) <= right) {
                let (mark, text) = item;
                let at = Point::new(if mark.is_empty() { x } else { x + MARK }, y);
                scene.shapes.extend(mark.into_iter().map(|shape| shape.moved(x, y)));
                scene.push(Shape::text(at, text, SIZE).filled(Role::Muted).anchored(Anchor::Start));
            }
        }
    }
}
