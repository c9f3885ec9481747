//! Draws the algorithm as a column beside a picture, for SVG files and slides.
//!
//! The places of the lines depend on the plan alone, so none moves from one slide to the next.

use super::{AlgorithmReader, DecisionRow, Followed, HandlerRow, LineRow, hue_of};
use netsplit_base::{NodeId, RunSide};
use netsplit_drawing::annotation;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape, Text};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::rounded;
use netsplit_drawing::still::describe;
use netsplit_words::{self as words, Lang};

// All lengths are in pixels.
const FONT_SIZE: f64 = 13.0;
/// The space around the column's content.
const MARGIN: f64 = 8.0;
/// The space beside the texts of the card and of a node's name.
const PADDING: f64 = 6.0;
const INDENT: f64 = 16.0;
/// The space above a heading.
const HEADING_GAP: f64 = 3.0;
/// The least and the greatest width of a line. A longer one is wrapped.
const LINE_WIDTH: (f64, f64) = (320.0, 430.0);
const NAME_WIDTH_MAX: f64 = 90.0;
/// The least height of the card, which holds four lines.
const CARD_HEIGHT: f64 = 70.0;
/// The opacity of the color behind a line and in the card.
const TINT: f64 = 0.13;

/// A run's algorithm, with the line that has decided.
pub(crate) struct Column {
    lang: Lang,
    /// The name of the run, if it is one of a pair.
    title: String,
    handlers: Vec<HandlerRow>,
    lit: Option<LitLine>,
    /// Whether the picture poses a question, which a line that is marked as wrong would answer.
    is_neutral: bool,
    line_width: f64,
    /// The room for a node's name at the end of each line.
    name_width: f64,
}

struct LitLine {
    line: LineRow,
    decision: DecisionRow,
    hue: Role,
    /// The id of the deciding node's shape.
    node_shape: Option<String>,
}

impl AlgorithmReader<'_> {
    /// Without `followed`, no line is lit. The result is `None` if [`lines`](Self::lines) is.
    pub(crate) fn column(&self, followed: Option<&Followed>) -> Option<Column> {
        let handlers = self.lines()?.handlers;
        Some(Column {
            lang: self.run.lang(),
            title: if self.run.is_pair() { self.run.labels().run_name(self.run.focus()) } else { String::new() },
            lit: followed.and_then(|followed| self.lit(followed)),
            is_neutral: followed.is_none() || self.run.hides_answers(),
            line_width: widest_line(&handlers).clamp(LINE_WIDTH.0, LINE_WIDTH.1).ceil(),
            name_width: self.widest_name().ceil() + 2.0 * PADDING,
            handlers,
        })
    }

    fn lit(&self, followed: &Followed) -> Option<LitLine> {
        let mut decision = self.decision(followed)?;
        let line = decision.line.take()?;
        let node = decision.event.node;
        let node_hue = node.map_or(Role::Ink, |node| hue_of(self.run, node));
        let hue = if decision.is_broken { Role::Violated } else { node_hue };
        let prefix = if self.run.focus() == RunSide::Second { "second:" } else { "" };
        let node_shape = node.map(|node| format!("{prefix}{}", Selectable::Node(node).id()));
        Some(LitLine { line, decision, hue, node_shape })
    }

    fn widest_name(&self) -> f64 {
        let nodes = (0..=u16::MAX).take(self.run.session().run().cluster().nodes());
        let names = nodes.map(|index| self.run.labels().node_name(NodeId(index)));
        names.map(|name| name_label(&name).width()).fold(0.0, f64::max)
    }
}

impl Column {
    /// Its width and height, unless the card has an unusually long text.
    pub(crate) fn size(&self) -> (f64, f64) {
        (self.width(), self.draw_lines(&mut Scene::new(0.0, 0.0, "")) + CARD_HEIGHT + 2.0 * MARGIN)
    }

    /// Rings the deciding node in a view whose shapes still have their ids.
    pub(crate) fn ring_node(&self, view: &mut Scene) {
        if let Some(LitLine { node_shape: Some(id), hue, .. }) = &self.lit {
            annotation::ring(view, id, *hue);
        }
    }

    /// Widens a picture by the column, and makes it higher if the column needs that.
    pub(crate) fn add_to(&self, picture: &mut Scene) {
        let mut column = Scene::new(self.width(), 0.0, "");
        let lines_bottom = self.draw_lines(&mut column);
        let text = self.card_text();
        let card_height = CARD_HEIGHT.max(text.height().ceil() + PADDING);
        let height = picture.height.max(lines_bottom + card_height + 2.0 * MARGIN);
        if let Some(lit) = &self.lit {
            let card = self.row(height - MARGIN - card_height, card_height);
            column.push(rounded(card, 6.0).filled(lit.hue).faded(TINT));
            column.push(rounded(card, 6.0).outlined(lit.hue, 1.5));
            column.shapes.extend(text.shapes(Point::new(card.left + PADDING, card.middle().y), Anchor::Start));
        }
        // A map or a zoomed view draws beyond its stage.
        let left = picture.width;
        picture.push(Shape::rect(Point::new(0.0, picture.height), left, height - picture.height, 0.0).filled(Role::Paper));
        picture.push(Shape::rect(Point::new(left, 0.0), column.width, height, 0.0).filled(Role::Paper));
        picture.shapes.extend(column.shapes.into_iter().map(|shape| shape.moved(left, 0.0)));
        picture.width += column.width;
        picture.height = height;
        self.describe(picture);
    }

    fn width(&self) -> f64 {
        INDENT + self.line_width + self.name_width + 2.0 * MARGIN
    }

    /// An area across the column.
    fn row(&self, top: f64, height: f64) -> Area {
        Area { left: MARGIN, top, width: self.width() - 2.0 * MARGIN, height }
    }

    /// Returns the lower edge of the last line.
    fn draw_lines(&self, scene: &mut Scene) -> f64 {
        let mut top = self.draw_heading(scene, &self.title, Role::Muted, 0.0);
        for handler in &self.handlers {
            top = self.draw_heading(scene, &handler.text, Role::Ink, top + HEADING_GAP);
            for line in &handler.lines {
                top = self.draw_line(scene, line, top);
            }
        }
        top.ceil()
    }

    /// Returns its lower edge.
    fn draw_heading(&self, scene: &mut Scene, text: &str, role: Role, top: f64) -> f64 {
        let label = Label::default().paragraph(text, FONT_SIZE, role, true, self.width() - 2.0 * MARGIN);
        scene.shapes.extend(label.shapes(Point::new(MARGIN, top + label.height() / 2.0), Anchor::Start));
        top + label.height()
    }

    /// Draws a line with the broken versions that replace it, and returns their lower edge.
    fn draw_line(&self, scene: &mut Scene, line: &LineRow, top: f64) -> f64 {
        let lit = self.lit.as_ref().filter(|lit| lit.line.id == line.id);
        let marking = self.lit.as_ref().filter(|lit| lit.decision.marked.contains(&line.id));
        let is_broken = broken_texts(line).next().is_some();
        let role = if is_broken || lit.or(marking).is_none() { Role::Muted } else { Role::Ink };
        let right = Label::default().paragraph(&line.text, FONT_SIZE, role, false, self.line_width);
        let wrong_role = if self.is_neutral { Role::Ink } else { Role::Violated };
        let mut wrong = Label::default();
        for text in broken_texts(line) {
            wrong = wrong.paragraph(text, FONT_SIZE, wrong_role, true, self.line_width);
        }

        let area = self.row(top, right.height() + wrong.height());
        if is_broken {
            scene.push(rounded(area, 4.0).filled(wrong_role).faded(TINT));
        } else if let Some(lit) = lit {
            scene.push(rounded(area, 4.0).filled(lit.hue).faded(TINT));
        }
        if let Some(lit) = lit {
            scene.push(rounded(Area { width: 4.0, ..area }, 2.0).filled(lit.hue));
            draw_name(scene, lit, area);
        } else if let Some(lit) = marking {
            scene.push(Shape::circle(Point::new(area.left + INDENT / 2.0, area.middle().y), 2.5).filled(lit.hue));
        }
        let left = area.left + INDENT;
        for text in right.shapes(Point::new(left, top + right.height() / 2.0), Anchor::Start) {
            if is_broken {
                scene.push(strike(text.area()));
            }
            scene.push(text);
        }
        scene.shapes.extend(wrong.shapes(Point::new(left, area.bottom() - wrong.height() / 2.0), Anchor::Start));
        area.bottom()
    }

    /// The values and the outcome. A line of a rarer feature is not in the column, so the card begins with it.
    fn card_text(&self) -> Label {
        let Some(LitLine { line, decision, .. }) = &self.lit else { return Label::default() };
        let width = self.width() - 2.0 * (MARGIN + PADDING);
        let mut label = Label::default();
        if !decision.is_broken && self.lines().all(|listed| listed.id != line.id) {
            label = label.paragraph(&line.text, Text::LEAST, Role::Muted, false, width);
        }
        let role = if decision.is_broken { Role::Violated } else { Role::Ink };
        label = label.paragraph(&decision.text, FONT_SIZE, role, true, width);
        label.paragraph(&decision.detail, Text::LEAST, Role::Ink, false, width)
    }

    /// Adds the broken lines, the lit line and the card to a picture's text alternative.
    fn describe(&self, picture: &mut Scene) {
        describe(picture, words::word(self.lang, "column.about"));
        for line in self.lines() {
            for wrong in broken_texts(line) {
                let text = if self.is_neutral {
                    words::format(self.lang, "chip.rule-changed", &[("mutant", wrong)]) + "."
                } else {
                    words::format(self.lang, "column.broken", &[("wrong", wrong), ("right", &line.text)])
                };
                describe(picture, &text);
            }
        }
        let Some(LitLine { line, decision, .. }) = &self.lit else { return };
        let text = broken_texts(line).next().unwrap_or(&line.text);
        describe(picture, &words::format(self.lang, "column.lit", &[("line", text)]));
        describe(picture, &decision.text);
        describe(picture, &decision.detail);
    }

    fn lines(&self) -> impl Iterator<Item = &LineRow> {
        self.handlers.iter().flat_map(|handler| &handler.lines)
    }
}

fn broken_texts(line: &LineRow) -> impl Iterator<Item = &str> {
    line.broken.iter().filter(|broken| broken.is_on).map(|broken| broken.text.as_str())
}

fn widest_line(handlers: &[HandlerRow]) -> f64 {
    let lines = handlers.iter().flat_map(|handler| &handler.lines);
    lines.map(|line| Text::width_of(&line.text, FONT_SIZE)).fold(0.0, f64::max)
}

fn name_label(name: &str) -> Label {
    Label::new(name, Text::LEAST, Role::OnEpoch).bold().within(NAME_WIDTH_MAX)
}

/// Puts the deciding node's name at the end of its line.
fn draw_name(scene: &mut Scene, lit: &LitLine, line: Area) {
    if lit.decision.node_name.is_empty() {
        return;
    }
    let label = name_label(&lit.decision.node_name);
    let badge = Anchor::End.area(Point::new(line.right(), line.middle().y), label.width() + 2.0 * PADDING, label.height());
    scene.push(rounded(badge, badge.height / 2.0).filled(lit.hue));
    scene.shapes.extend(label.shapes(badge.middle(), Anchor::Middle));
}

fn strike(text: Area) -> Shape {
    let start = Point::new(text.left, text.middle().y);
    Shape::line(start, start.by(text.width, 0.0)).outlined(Role::Ink, 1.0)
}
