//! Lines of text that are measured and placed together.

use super::geometry::{Area, Point};
use super::scene::{Anchor, Role, Shape, Text};
use super::text::{shortened, wrap};

/// The line height, as a multiple of the font size.
const LEADING: f64 = 1.25;

/// A few lines of text that are placed together.
#[derive(Clone, Debug, Default)]
pub struct Label(Vec<Line>);

#[derive(Clone, Debug)]
struct Line {
    text: String,
    size: f64,
    role: Role,
    is_bold: bool,
}

impl Line {
    fn width(&self) -> f64 {
        Text::width_of(&self.text, self.size) * self.stretch()
    }

    /// The factor by which the line's weight widens it.
    fn stretch(&self) -> f64 {
        if self.is_bold { Text::BOLD } else { 1.0 }
    }
}

impl Label {
    pub fn new(text: impl Into<String>, size: f64, role: Role) -> Label {
        Label(Vec::new()).line(text, size, role)
    }

    /// Adds a line below. An empty line takes no room.
    pub fn line(mut self, text: impl Into<String>, size: f64, role: Role) -> Label {
        self.0.push(Line { text: text.into(), size: size.max(Text::LEAST), role, is_bold: false });
        self
    }

    /// Makes the last line bold.
    pub fn bold(mut self) -> Label {
        self.0.iter_mut().rev().take(1).for_each(|line| line.is_bold = true);
        self
    }

    /// Gives all lines the lighter weight.
    pub fn plain(mut self) -> Label {
        self.0.iter_mut().for_each(|line| line.is_bold = false);
        self
    }

    /// Makes the last line fit a width: in a smaller font and, below the least size, shortened with an ellipsis.
    pub fn within(mut self, width: f64) -> Label {
        let Some(line) = self.0.last_mut().filter(|line| line.width() > width) else { return self };
        line.size = (line.size * width / line.width()).floor().max(Text::LEAST);
        line.text = shortened(&line.text, line.size, width / line.stretch());
        self
    }

    /// Makes the last line fit a width: in a smaller font and, below the least size, broken at spaces. A long word may still stick out.
    pub fn flowed(mut self, width: f64) -> Label {
        let Some(line) = self.0.pop() else { return self };
        let broken = |tenths: u8| wrap(&line.text, Text::LEAST * line.stretch(), width * f64::from(tenths) / 10.0, usize::MAX);
        // The narrowest column with as few lines balances their lengths.
        let mut fewest = broken(10);
        if fewest.len() > 1 {
            fewest = (6..10).map(broken).find(|lines| lines.len() == fewest.len()).unwrap_or(fewest);
        }
        let widest = fewest.iter().map(|text| Text::width_of(text, line.stretch())).fold(1.0, f64::max);
        let size = (width / widest).floor().clamp(Text::LEAST, line.size);
        self.0.extend(fewest.into_iter().map(|text| Line { text, size, ..line }));
        self
    }

    /// Adds a text below, broken into at most `most` lines of this width.
    pub fn wrapped(self, text: &str, size: f64, role: Role, width: f64, most: usize) -> Label {
        wrap(text, size, width, most).into_iter().fold(self, |label, line| label.line(line, size, role).within(width))
    }

    /// Adds a text below, broken into as many lines of this width as it needs.
    pub fn paragraph(mut self, text: &str, size: f64, role: Role, is_bold: bool, width: f64) -> Label {
        let size = size.max(Text::LEAST);
        let lines = wrap(text, size * if is_bold { Text::BOLD } else { 1.0 }, width, usize::MAX);
        self.0.extend(lines.into_iter().map(|text| Line { text, size, role, is_bold }));
        self
    }

    /// The first of several wordings that fits a width without an ellipsis, in a smaller font if need be. It is empty if none does.
    pub fn first_within(wordings: impl IntoIterator<Item = Label>, width: f64) -> Label {
        let fits = |label: &Label| label.lines().all(|line| line.width() * Text::LEAST / line.size <= width);
        let lines = wordings.into_iter().find(fits).into_iter().flat_map(|label| label.0);
        Label(lines.flat_map(|line| Label(vec![line]).within(width).0).collect())
    }

    pub fn width(&self) -> f64 {
        self.lines().map(Line::width).fold(0.0, f64::max)
    }

    pub fn height(&self) -> f64 {
        self.lines().map(|line| line.size * LEADING).sum()
    }

    fn lines(&self) -> impl Iterator<Item = &Line> {
        self.0.iter().filter(|line| !line.text.is_empty())
    }

    /// The area that the label covers when it is vertically centered on `at`.
    pub fn area(&self, at: Point, anchor: Anchor) -> Area {
        anchor.area(at, self.width(), self.height())
    }

    pub fn shapes(&self, at: Point, anchor: Anchor) -> impl Iterator<Item = Shape> {
        let mut top = at.y - self.height() / 2.0;
        self.lines().map(move |line| {
            let middle = Point::new(at.x, top + line.size * LEADING / 2.0);
            top += line.size * LEADING;
            let shape = Shape::text(middle, &line.text, line.size).anchored(anchor).filled(line.role);
            if line.is_bold { shape.bold() } else { shape }
        })
    }
}

/// The first label that fits into a width and a height.
pub fn fitting(labels: impl IntoIterator<Item = Label>, width: f64, height: f64) -> Option<Label> {
    labels.into_iter().find(|label| label.width() <= width && label.height() <= height)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_shrinks_before_it_is_shortened() {
        let fitted = |width| Label::new("Lock service", 17.0, Role::Ink).within(width).0.remove(0);
        assert_eq!((&*fitted(90.0).text, fitted(90.0).size < 17.0), ("Lock service", true));
        assert_eq!((&*fitted(44.0).text, fitted(44.0).size), ("Lock…", Text::LEAST));
    }
}
