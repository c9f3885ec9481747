//! A scene under construction, whose labels avoid each other.

use crate::drawing::geometry::{Area, Point};
use crate::drawing::layout::{Naming, ViewOptions};
use crate::drawing::scene::{Anchor, Role, Scene, Shape, Text};
use crate::drawing::text::{shortened, wrap};

/// The line height, as a multiple of the font size.
const LEADING: f64 = 1.25;

/// A scene and the areas that labels must keep clear of.
#[derive(Debug)]
pub(crate) struct Sheet {
    scene: Scene,
    naming: Naming,
    taken: Vec<Area>,
    /// The texts, which are painted above all other shapes.
    texts: Vec<Shape>,
}

/// A few lines of text that are placed together.
#[derive(Clone, Debug)]
pub(crate) struct Label(Vec<Line>);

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
    pub(crate) fn new(text: impl Into<String>, size: f64, role: Role) -> Label {
        Label(Vec::new()).line(text, size, role)
    }

    /// Adds a line below. An empty line takes no room.
    pub(crate) fn line(mut self, text: impl Into<String>, size: f64, role: Role) -> Label {
        self.0.push(Line { text: text.into(), size: size.max(Text::LEAST), role, is_bold: false });
        self
    }

    /// Makes the last line bold.
    pub(crate) fn bold(mut self) -> Label {
        self.0.iter_mut().rev().take(1).for_each(|line| line.is_bold = true);
        self
    }

    /// Makes the last line fit a width: in a smaller font and, below the least size, shortened with an ellipsis.
    pub(crate) fn within(mut self, width: f64) -> Label {
        let Some(line) = self.0.last_mut().filter(|line| line.width() > width) else { return self };
        line.size = (line.size * width / line.width()).floor().max(Text::LEAST);
        line.text = shortened(&line.text, line.size, width / line.stretch());
        self
    }

    /// Adds a text below, broken into at most `most` lines of this width.
    pub(crate) fn wrapped(self, text: &str, size: f64, role: Role, width: f64, most: usize) -> Label {
        wrap(text, size, width, most).into_iter().fold(self, |label, line| label.line(line, size, role).within(width))
    }

    pub(crate) fn width(&self) -> f64 {
        self.lines().map(Line::width).fold(0.0, f64::max)
    }

    pub(crate) fn height(&self) -> f64 {
        self.lines().map(|line| line.size * LEADING).sum()
    }

    fn lines(&self) -> impl Iterator<Item = &Line> {
        self.0.iter().filter(|line| !line.text.is_empty())
    }

    /// The area that the label covers when it is vertically centered on `at`.
    pub(crate) fn area(&self, at: Point, anchor: Anchor) -> Area {
        let (width, height) = (self.width(), self.height());
        let left = match anchor {
            Anchor::Start => at.x,
            Anchor::Middle => at.x - width / 2.0,
            Anchor::End => at.x - width,
        };
        Area { left, top: at.y - height / 2.0, width, height }
    }

    fn shapes(&self, at: Point, anchor: Anchor) -> impl Iterator<Item = Shape> {
        let mut top = at.y - self.height() / 2.0;
        self.lines().map(move |line| {
            let middle = Point::new(at.x, top + line.size * LEADING / 2.0);
            top += line.size * LEADING;
            let shape = Shape::text(middle, &line.text, line.size).anchored(anchor).filled(line.role);
            if line.is_bold { shape.bold() } else { shape }
        })
    }
}

impl Sheet {
    pub(crate) fn new(options: &ViewOptions) -> Sheet {
        Sheet {
            scene: Scene::new(options.width, options.height, ""),
            naming: options.naming,
            taken: Vec::new(),
            texts: Vec::new(),
        }
    }

    /// Puts a shape above the earlier ones and below all labels.
    pub(crate) fn push(&mut self, shape: Shape) {
        self.scene.push(shape);
    }

    /// The shapes so far, for code that draws on a scene.
    pub(crate) fn scene(&mut self) -> &mut Scene {
        &mut self.scene
    }

    /// Makes an area selectable and gives it a description for screen readers. A canvas frame needs neither, so both are lazy.
    pub(crate) fn describe(&mut self, area: Area, id: impl FnOnce() -> String, text: impl FnOnce() -> String) {
        let text = match self.naming {
            Naming::Full => text(),
            Naming::Ids => String::new(),
            Naming::None => return,
        };
        self.push(Shape::rect(area.corner(), area.width, area.height, 0.0).named(id(), text));
    }

    /// Keeps later labels out of an area.
    pub(crate) fn reserve(&mut self, area: Area) {
        self.taken.push(area);
    }

    /// Whether an area lies within the picture and clear of all labels and reserved areas.
    pub(crate) fn is_free(&self, area: Area) -> bool {
        let picture = Area { left: 0.0, top: 0.0, width: self.scene.width, height: self.scene.height };
        picture.contains(area) && !self.taken.iter().any(|taken| taken.overlaps(area))
    }

    /// Writes a label at the first free place, with a halo. Returns its area, or `None` if it was left out.
    pub(crate) fn label(&mut self, label: &Label, places: &[(Point, Anchor)]) -> Option<Area> {
        let &(at, anchor) = places.iter().find(|(at, anchor)| self.is_free(label.area(*at, *anchor)))?;
        self.texts.extend(label.shapes(at, anchor).map(Shape::rimmed));
        let area = label.area(at, anchor);
        self.reserve(Area { left: area.left - 3.0, width: area.width + 6.0, ..area });
        Some(area)
    }

    /// Writes a label on a filled shape: without a halo, and whether or not the place is free.
    pub(crate) fn write(&mut self, label: &Label, at: Point, anchor: Anchor) {
        self.texts.extend(label.shapes(at, anchor));
        self.reserve(label.area(at, anchor));
    }

    /// The finished scene. `summary` says what the whole picture shows.
    pub(crate) fn finish(mut self, summary: String) -> Scene {
        self.scene.shapes.append(&mut self.texts);
        Scene { label: summary, ..self.scene }
    }
}

/// An area as a rectangle with round corners.
pub(crate) fn rounded(area: Area, radius: f64) -> Shape {
    Shape::rect(area.corner(), area.width, area.height, radius.min(area.width / 2.0).min(area.height / 2.0))
}

/// The first label that fits into a width and a height.
pub(crate) fn fitting(labels: impl IntoIterator<Item = Label>, width: f64, height: f64) -> Option<Label> {
    labels.into_iter().find(|label| label.width() <= width && label.height() <= height)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_takes_its_first_free_place_or_is_left_out() {
        let mut sheet = Sheet::new(&ViewOptions::sized(200.0, 100.0));
        let label = Label::new("granted", 12.0, Role::Ink);
        let places = [(190.0, 20.0), (10.0, 20.0), (10.0, 60.0)].map(|(x, y)| (Point::new(x, y), Anchor::Start));
        let tops = [(); 3].map(|()| sheet.label(&label, &places).map(|area| area.top));
        assert_eq!(tops, [Some(12.5), Some(52.5), None]);
    }

    #[test]
    fn a_line_shrinks_before_it_is_shortened() {
        let fitted = |width| Label::new("Lock service", 17.0, Role::Ink).within(width).0.remove(0);
        assert_eq!((&*fitted(90.0).text, fitted(90.0).size < 17.0), ("Lock service", true));
        assert_eq!((&*fitted(44.0).text, fitted(44.0).size), ("Lock…", Text::LEAST));
    }
}
