//! Cards: boxes with a title, a value beside it, and lines below.

use super::chip::Fill;
use super::geometry::{Area, Point};
use super::label::Label;
use super::scene::Anchor;
use super::sheet::Sheet;

/// The room beside the texts. Centered ones may use half of it.
pub const PADDING: f64 = 7.0;
/// The room above the first line and below the last one together.
const EDGES: f64 = 6.0;
/// The least distance between the title and the value.
const BETWEEN: f64 = 10.0;

/// The contents of a card, from the most important to the least.
#[derive(Clone, Debug)]
pub struct Card {
    pub fill: Fill,
    pub title: Label,
    /// The label at the right end of the title's line; may be empty.
    pub value: Label,
    pub lines: Vec<Label>,
}

impl Card {
    pub fn new(fill: Fill, title: Label) -> Card {
        Card { fill, title, value: Label::default(), lines: Vec::new() }
    }

    /// The width and height that all contents need.
    pub fn size(&self) -> (f64, f64) {
        let head = self.title.width() + if self.value.width() > 0.0 { BETWEEN + self.value.width() } else { 0.0 };
        let width = self.lines.iter().map(Label::width).fold(head, f64::max);
        let height = self.title.height().max(self.value.height()) + self.lines.iter().map(Label::height).sum::<f64>();
        ((width + 2.0 * PADDING).ceil() + 1.0, (height + EDGES).ceil())
    }

    /// Draws the card and keeps labels off it. Only the title is ever shortened: a value or a line without room is left out.
    pub fn draw(&self, sheet: &mut Sheet, area: Area, anchor: Anchor) {
        sheet.panel(area, self.fill);
        sheet.reserve(area);
        let width = area.width - if anchor == Anchor::Middle { PADDING } else { 2.0 * PADDING };
        let title = self.title.clone().within(width);
        let value = Label::first_within([self.value.clone()], width - title.width() - BETWEEN);
        let head = title.height().max(value.height());
        let mut rows = vec![(head, title)];
        let mut spare = area.height - head;
        for line in self.lines.iter().map(|line| Label::first_within([line.clone()], width)) {
            if line.height() > spare - EDGES / 2.0 {
                break;
            }
            spare -= line.height();
            rows.push((line.height(), line));
        }
        let x = match anchor {
            Anchor::Start => area.left + PADDING,
            Anchor::Middle => area.middle().x,
            Anchor::End => area.right() - PADDING,
        };
        let mut top = area.top + spare / 2.0;
        for (n, (height, label)) in rows.into_iter().enumerate() {
            sheet.write(&label, Point::new(x, top + height / 2.0), anchor);
            if n == 0 {
                sheet.write(&value, Point::new(area.right() - PADDING, top + head / 2.0), Anchor::End);
            }
            top += height;
        }
    }
}
