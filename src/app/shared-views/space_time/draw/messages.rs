//! Messages between the lanes, what was done to the network, and the order that went through hidden lanes.

use super::super::Detail;
use super::{Drawing, STORY_MAX, ends};
use netsplit_base::sorted;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::room::Room;
use netsplit_drawing::scene::{Dash, Role, Shape};
use netsplit_timeline::causal_graph::cone::{Cones, Relation};
use netsplit_timeline::causal_graph::{CausalGraph, Edge, Fate, Kind};
use netsplit_words as words;

/// More arrows than this have no heads.
const HEADS_MAX: usize = 300;
/// Maximum number of messages that are drawn; beyond it a sample.
const MESSAGES_MAX: usize = 600;
/// More arrows than this have no labels.
const LABELED_MAX: usize = 80;
/// Opacity of messages below the selected level.
const RECEDING: f64 = 0.5;

/// A message as it is drawn.
struct Arrow {
    from: Point,
    to: Point,
    fate: Fate,
    /// Whether both of its events are below the selected level.
    recedes: bool,
    has_head: bool,
}

/// The lines of all messages, by style.
#[derive(Default)]
struct Strokes {
    /// Those outside the selected event's cones.
    faint: Vec<(Point, Point)>,
    receding: Vec<(Point, Point)>,
    receding_heads: Vec<(Point, Point)>,
    plain: Vec<(Point, Point)>,
    copies: Vec<(Point, Point)>,
    heads: Vec<(Point, Point)>,
    crosses: Vec<(Point, Point)>,
}

impl Strokes {
    fn add(&mut self, arrow: &Arrow) {
        let line = (arrow.from, arrow.to);
        match arrow.fate {
            Fate::Arrived if arrow.recedes => self.receding.push(line),
            Fate::Copy => self.copies.push(line),
            Fate::Arrived | Fate::Lost => self.plain.push(line),
        }
        if arrow.fate == Fate::Lost {
            self.add_cross(arrow.to);
        } else if arrow.has_head {
            self.add_head(arrow);
        }
    }

    fn add_cross(&mut self, at: Point) {
        self.crosses.push((at.by(-4.0, -4.0), at.by(4.0, 4.0)));
        self.crosses.push((at.by(-4.0, 4.0), at.by(4.0, -4.0)));
    }

    fn add_head(&mut self, arrow: &Arrow) {
        let back = arrow.to.direction(arrow.from);
        let tip = arrow.to.along(back, 5.0);
        let base = tip.along(back, 7.0);
        let heads = if arrow.recedes { &mut self.receding_heads } else { &mut self.heads };
        heads.push((tip, base.along(back.right(), 3.5)));
        heads.push((tip, base.along(back.right(), -3.5)));
    }
}

impl Drawing<'_> {
    /// Planned and user actions on the network, as lines across all lanes.
    pub(super) fn network(&mut self) {
        let story = self.graph.story(self.window.clone());
        let acted: Vec<u32> =
            story.iter().copied().filter(|event| self.graph.kind_of(*event) == Kind::Acted).take(STORY_MAX).collect();
        let mut last = f64::NEG_INFINITY;
        for event in acted {
            let x = self.x(event);
            let line = Shape::line(Point::new(x, self.metrics.top - 6.0), Point::new(x, self.metrics.bottom));
            let line = line.stroked(Role::Muted, 2.0, Dash::Dashed);
            self.scene.push(if self.options.spoken {
                line.named(format!("event:{event}"), self.texts.event(event))
            } else {
                line
            });
            if x - last > 14.0 {
                self.scene.push(Shape::text(Point::new(x, self.metrics.top - 12.0), "\u{2715}", 12.0).filled(Role::Muted));
                last = x;
            }
        }
    }

    /// Draws messages, one shape per style. Returns the sampling rate: n if one in n is drawn.
    pub(super) fn messages(&mut self) -> usize {
        let (found, stride) = self.sample();
        let cones = self.diagram.cones().cloned();
        let has_heads = self.detail == Detail::Single && found.len() <= HEADS_MAX;
        let mut strokes = Strokes::default();
        for &(number, edge) in &found {
            let Some((a, b)) = self.visible_ends(edge) else { continue };
            if b.x < self.metrics.left - 2.0 || a.x > self.metrics.right + 2.0 {
                continue;
            }
            let (a, b) = self.cut(a, b);
            if cones.as_ref().is_none_or(|cones| within(cones, self.graph, edge)) {
                let recedes = self.recedes(edge.from) && self.recedes(edge.to);
                strokes.add(&Arrow { from: a, to: b, fate: edge.fate, recedes, has_head: has_heads });
            } else {
                strokes.faint.push((a, b));
            }
            let has_length = (b.x - a.x).abs() + (b.y - a.y).abs() > 1.0;
            if self.options.spoken && self.detail == Detail::Single && has_length {
                let label = self.message(edge);
                self.scene.push(Shape::line(a, b).named(format!("edge:{number}"), label));
            }
        }
        self.draw_strokes(strokes, if stride > 1 { 0.35 } else { 0.8 });
        self.transitive();
        if found.len() <= LABELED_MAX && stride == 1 {
            self.message_types(found);
        }
        stride
    }

    /// The window's messages with their numbers, and the sampling rate.
    fn sample(&self) -> (Vec<(usize, Edge)>, usize) {
        let edges = self.graph.edges();
        let first = edges.first_ending_at(self.window.start);
        let last = edges.first_ending_at(self.window.end);
        let stride = ((last - first) / MESSAGES_MAX + 1).next_power_of_two();
        let mut found = Vec::new();
        if stride == 1 {
            edges.across(self.window.start, self.window.end, |number, edge| {
                found.push((number, edge));
                found.len() < 2 * MESSAGES_MAX
            });
            return (found, stride);
        }
        // By number, so that the sample is the same wherever the window lies.
        for number in (first.next_multiple_of(stride)..last).step_by(stride) {
            if let Some(edge) = edges.get(number) {
                found.push((number, edge));
            }
        }
        (found, stride)
    }

    fn draw_strokes(&mut self, strokes: Strokes, opacity: f64) {
        self.lines(strokes.faint, |shape| shape.outlined(Role::Line, 1.0).faded(0.2));
        self.lines(strokes.receding, |shape| shape.outlined(Role::Muted, 1.0).faded(opacity * RECEDING));
        self.lines(strokes.receding_heads, |shape| shape.outlined(Role::Muted, 1.0).faded(RECEDING));
        self.lines(strokes.plain, |shape| shape.outlined(Role::Muted, 1.0).faded(opacity));
        self.lines(strokes.copies, |shape| shape.stroked(Role::Muted, 1.5, Dash::Dashed).faded(opacity));
        self.lines(strokes.heads, |shape| shape.outlined(Role::Muted, 1.0));
        self.lines(strokes.crosses, |shape| shape.outlined(Role::Ink, 1.5));
    }

    /// Writes the types of a program's messages on their arrows, between two lanes. Those of one sending share a label.
    fn message_types(&mut self, mut found: Vec<(usize, Edge)>) {
        // Clients have the last lanes, and their messages say the least.
        sorted::sort_by_key(&mut found, |(_, edge)| self.graph.lane_of(edge.from).max(Some(edge.to_lane)));
        let (left, top) = (self.metrics.left, self.metrics.top);
        let plot = Area { left, top, width: self.metrics.right - left, height: self.metrics.bottom - top };
        let mut room = Room::new(plot.inset(-1.0));
        let mut written = Vec::new();
        for (_, edge) in found {
            let Some(name) = self.texts.message_type(edge.to) else { continue };
            let label = (edge.from, name);
            if written.contains(&label) {
                continue;
            }
            let Some(text) = self.placed_type(edge, &label.1, plot, &room) else { continue };
            room.take(text.area().inset(-4.0));
            self.scene.push(text);
            written.push(label);
        }
    }

    /// A message's type in the first of the gaps between lanes that has room for it.
    fn placed_type(&self, edge: Edge, name: &str, plot: Area, room: &Room) -> Option<Shape> {
        let (a, b) = self.visible_ends(edge)?;
        for rows in [0.5, 1.5, 2.5] {
            let part = rows * self.metrics.row / (b.y - a.y).abs();
            let at = a.towards(b, part);
            let is_on_arrow = part < 1.0;
            if !is_on_arrow || plot.nearest(at) != at {
                continue;
            }
            let text = Shape::text(at, name, 12.0).filled(Role::Muted).rimmed();
            let shift = plot.pull(text.area());
            let text = text.moved(shift.x, 0.0);
            if room.is_free(text.area()) {
                return Some(text);
            }
        }
        None
    }

    /// The order that went through hidden lanes.
    fn transitive(&mut self) {
        let (mut lines, mut left) = (Vec::new(), MESSAGES_MAX);
        self.diagram.hiding.found().across(self.window.start, self.window.end.saturating_sub(1), |_, edge| {
            if let Some((a, b)) = ends(self.diagram, self.graph, &self.metrics, &self.rows, edge) {
                lines.push(self.cut(a, b));
            }
            left -= 1;
            left > 0
        });
        self.lines(lines, |shape| shape.stroked(Role::Muted, 1.5, Dash::Dotted));
    }

    /// The part of a line within the plot.
    fn cut(&self, a: Point, b: Point) -> (Point, Point) {
        let (left, right) = (self.metrics.left - 40.0, self.metrics.right + 40.0);
        let at = |x: f64| a.towards(b, (x - a.x) / (b.x - a.x));
        let a_cut = if a.x < left && b.x > left { at(left) } else { a };
        let b_cut = if b.x > right && a.x < right { at(right) } else { b };
        (a_cut, b_cut)
    }

    fn message(&self, edge: Edge) -> String {
        let name = |lane: Option<u16>| lane.and_then(|lane| self.graph.lanes().get(lane as usize)).map_or("", |lane| &lane.name);
        let args = [
            ("message", &*self.texts.message_type(edge.to).unwrap_or_else(|| self.texts.message(edge.label))),
            ("from", name(self.graph.lane_of(edge.from))),
            ("to", name(Some(edge.to_lane))),
        ];
        let key = match edge.fate {
            _ if self.graph.kind_of(edge.to) == Kind::Ignored => "space-time.ignored",
            Fate::Arrived => "message.label",
            Fate::Copy => "space-time.copy",
            Fate::Lost => "space-time.lost",
        };
        words::format(self.options.lang, key, &args)
    }
}

/// True if a message belongs to either cone.
fn within(cones: &Cones, graph: &CausalGraph, edge: Edge) -> bool {
    let past = matches!(cones.relation(graph, edge.to), Some(Relation::Before | Relation::Same));
    let future = matches!(cones.relation(graph, edge.from), Some(Relation::After | Relation::Same));
    past || future
}
