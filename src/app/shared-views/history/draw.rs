//! The shapes of the History view.

use super::layout::{AXIS, BOLD, Bar, LEADING, Layout, MARGIN, PADDING, SIZE, TAIL};
use super::{HistoryView, Mark, Position};
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene, Shape, Text};
use netsplit_drawing::text::{abridged_within, wrap};
use netsplit_judge::Outcome;
use netsplit_words::render::capital;

const HEADING: f64 = 14.0;
const LINE: f64 = 20.0;

pub(super) fn text(x: f64, y: f64, content: impl Into<String>) -> Shape {
    Shape::text(Point::new(x, y), content, SIZE).anchored(Anchor::Start)
}

fn heading_line(top: f64, content: String) -> Shape {
    Shape::text(Point::new(MARGIN, top + LINE / 2.0), content, HEADING).anchored(Anchor::Start)
}

/// Writes the bold lines at the top, and returns the y below them.
fn add_title(scene: &mut Scene, title: &str, color: Role) -> f64 {
    let mut top = MARGIN;
    for line in wrap(title, HEADING, (scene.width - 2.0 * MARGIN) / Text::BOLD, usize::MAX) {
        scene.push(heading_line(top, line).bold().filled(color));
        top += LINE;
    }
    top
}

impl HistoryView<'_> {
    /// A picture that stands alone: verdict, reason, lanes, and which operations they show.
    pub fn scene(&self, position: Position, options: &ViewOptions) -> Scene {
        let (mut scene, top) = self.heading(options);
        self.add_lanes(&mut scene, top, &self.bands(position, options.width, options.height - top - LINE - PADDING), options);
        scene
    }

    /// Like [`scene`](Self::scene), with exactly the operations of [`lanes`](Self::lanes). It is as high as they and the text need.
    pub fn figure(&self, position: Position, options: &ViewOptions) -> Scene {
        let (mut scene, top) = self.heading(options);
        let bands = self.bands(position, options.width, options.height);
        self.add_lanes(&mut scene, top, &bands, options);
        scene.height = top + bands.last().map_or(0.0, |last| last.bottom() + AXIS + LINE) + PADDING;
        scene
    }

    /// A scene with the verdict and its reason, or with the question, and the top of the space below them.
    fn heading(&self, options: &ViewOptions) -> (Scene, f64) {
        if let Some(question) = self.question() {
            let mut scene = Scene::new(options.width, options.height, question.clone());
            let top = add_title(&mut scene, &question, Role::Ink);
            return (scene, top + PADDING);
        }
        let status = self.standing();
        let verdict = capital(status.verdict);
        let mut scene = Scene::new(options.width, options.height, format!("{verdict}. {}", status.sentence));
        let color = if status.status == "violated" { self.highlight().0 } else { Role::Ink };
        let mut top = add_title(&mut scene, &verdict, color);
        for line in wrap(&status.sentence, HEADING, options.width - 2.0 * MARGIN, usize::MAX) {
            scene.push(heading_line(top, line));
            top += LINE;
        }
        (scene, top + PADDING)
    }

    fn add_lanes(&self, scene: &mut Scene, top: f64, bands: &[Layout], options: &ViewOptions) {
        scene.shapes.extend(bands.iter().flat_map(|band| self.shapes(band, options)).map(|shape| shape.moved(0.0, top)));
        let caption = |last: &Layout| text(MARGIN, top + last.bottom() + AXIS + LINE / 2.0, &last.caption).filled(Role::Muted);
        scene.shapes.extend(bands.last().map(caption));
    }

    /// Only the lanes, for a rectangle of any size. [`Shape::moved`] puts them into another scene.
    pub fn lanes(&self, position: Position, options: &ViewOptions) -> Scene {
        let bands = self.bands(position, options.width, options.height);
        let shapes = bands.iter().flat_map(|band| self.shapes(band, options)).collect();
        Scene { shapes, ..Scene::new(options.width, options.height, bands.last().map_or("", |last| &last.caption)) }
    }

    /// The color of evidence and of text on it. Red is reserved for a broken promise.
    fn highlight(&self) -> (Role, Role) {
        if self.unpromised_by.is_some() { (Role::Ink, Role::Paper) } else { (Role::Violated, Role::OnEpoch) }
    }

    fn shapes(&self, layout: &Layout, options: &ViewOptions) -> Vec<Shape> {
        let mut shapes = Vec::new();
        self.source.draw_faults(self, &mut shapes, layout, options);
        for (row, client) in layout.rows.iter().enumerate() {
            let y = layout.y(row);
            // A stacked bar has its label where the lane would go on.
            let end = layout.bars.iter().find(|bar| layout.stacked && bar.row == row).map(|bar| layout.area(bar).left);
            let lane = Shape::line(Point::new(layout.gutter, y), Point::new(end.unwrap_or(options.width - MARGIN), y));
            shapes.push(lane.outlined(Role::Line, 1.0).faded(0.35));
            if row == 0 || layout.rows[row - 1] != *client {
                shapes
                    .push(text(MARGIN, y, abridged_within(&self.client(*client), BOLD, layout.gutter - MARGIN - PADDING)).bold());
            }
        }
        self.draw_axis(&mut shapes, layout, options.width);
        for bar in &layout.bars {
            self.draw_bar(&mut shapes, layout, bar, options);
        }
        shapes
    }

    /// Marks the gaps, and labels calls with their time or line where there is room.
    fn draw_axis(&self, shapes: &mut Vec<Shape>, layout: &Layout, width: f64) {
        let (bottom, y) = (layout.bottom(), layout.bottom() + AXIS / 2.0);
        let mut taken: Vec<(f64, f64)> = Vec::new();
        let mut claim = |label: &Shape| {
            let (left, _, right, _) = label.bounds();
            let free = right <= width && taken.iter().all(|(from, to)| right + PADDING < *from || to + MARGIN < left);
            taken.extend(free.then_some((left, right)));
            free
        };
        for (offset, label) in &layout.gaps {
            let x = layout.x(*offset);
            let top = if layout.stacked { bottom - 4.0 } else { layout.top + 2.0 };
            shapes.push(Shape::line(Point::new(x, top), Point::new(x, bottom + 2.0)).stroked(Role::Muted, 1.5, Dash::Dotted));
            shapes.extend(Some(text(x, y, label).anchored(Anchor::Middle).filled(Role::Muted)).filter(&mut claim));
        }
        if self.is_live() && !layout.bars.is_empty() {
            let note = text(width - MARGIN, y, self.say("order-only", &[])).anchored(Anchor::End).filled(Role::Muted);
            shapes.extend(Some(note).filter(&mut claim));
        }
        for bar in &layout.bars {
            let (moment, x) = (self.source.operation(bar.index).invoked, layout.area(bar).left);
            let time = self.source.time(self.lang, moment);
            let place = time.or_else(|| Some(self.say("line", &[("from", &self.source.line(moment)?.to_string())])));
            if let Some(label) = place.map(|place| text(x + 4.0, y, place).filled(Role::Muted)).filter(&mut claim) {
                shapes.extend([Shape::line(Point::new(x, bottom), Point::new(x, y + 5.0)).outlined(Role::Line, 1.0), label]);
            }
        }
    }

    fn draw_bar(&self, shapes: &mut Vec<Shape>, layout: &Layout, bar: &Bar, options: &ViewOptions) {
        let (outcome, mark, area) = (self.source.operation(bar.index).outcome, self.mark(bar.index), layout.area(bar));
        let (corner, right, y) = (area.corner(), area.left + area.width, area.top + area.height / 2.0);
        let (fill, ink) = match (mark, outcome) {
            (Some(Mark::Evidence), _) => self.highlight(),
            (_, Outcome::Fail) => (Role::Raised, Role::Muted),
            _ => (Role::Paper, Role::Ink),
        };
        let (edge, weight) = match (mark, outcome) {
            (Some(Mark::Stuck), _) => (Role::Ink, 2.5),
            (Some(_), _) => (self.highlight().0, 2.5),
            (None, Outcome::Fail) => (Role::Line, 1.0),
            (None, _) => (Role::Ink, 1.25),
        };
        let id = format!("operation:{}", bar.index);
        if options.selected.as_ref() == Some(&id) {
            shapes.push(Shape::rect(corner.by(-4.0, -4.0), area.width + 8.0, area.height + 8.0, 7.0).outlined(Role::Ink, 2.0));
        }
        let body = Shape::rect(corner, area.width, area.height, 4.0).filled(fill);
        let body = match options.naming {
            Naming::Full => body.named(id, self.description(bar.index)),
            Naming::Ids => body.named(id, ""),
            Naming::None => body,
        };
        if outcome == Outcome::Unknown {
            let open = vec![corner.by(area.width, 0.0), corner, corner.by(0.0, area.height), corner.by(area.width, area.height)];
            let tail = Shape::line(Point::new(right, y), Point::new(right + TAIL, y)).stroked(edge, 2.0, Dash::Dotted);
            shapes.extend([body, Shape::polyline(open).stroked(edge, weight, Dash::Dashed), tail]);
        } else {
            shapes.push(body.outlined(edge, weight));
        }
        if let Some(rank) = &bar.rank {
            shapes.push(Shape::rect(corner, bar.rank_width(), area.height, 4.0).filled(Role::Muted));
            shapes.push(text(area.left + bar.rank_width() / 2.0, y, rank).anchored(Anchor::Middle).filled(Role::Paper).bold());
        }
        for (n, line) in bar.lines().iter().enumerate() {
            let y = y + LEADING * (n as f64 - (bar.lines().len() - 1) as f64 / 2.0);
            let line = abridged_within(line, BOLD, layout.label_room(bar, options.width));
            let label = if layout.stacked {
                text(right + PADDING, y, line).rimmed()
            } else {
                text(right - (area.width - bar.rank_width()) / 2.0, y, line).anchored(Anchor::Middle).filled(ink)
            };
            shapes.push(if mark == Some(Mark::Evidence) { label.bold() } else { label });
        }
    }
}
