//! The Replicas view: under each key, a row for every server that has a copy or should have one.
//!
//! Values that do not fit side by side continue in the next row, and the rows scroll.

use super::table::{self, Holder, Key, Value};
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene, Shape, Text};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::text::shortened;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use netsplit_words as words;
use std::ops::Range;

/// The view.
pub(crate) const VIEW: View = View {
    id: "replicas",
    tab: Tab::Second,
    axis: Axis::Positions,
    draw: |input| draw(input, &table::keys(input).unwrap_or_default()),
};

const WIDTH_MAX: f64 = 720.0;
const ROW_MIN: f64 = 26.0;
const ROW_MAX: f64 = 44.0;
/// Room for the range of visible rows.
const FOOT: f64 = 18.0;
const GAP: f64 = 8.0;
const LARGE: f64 = 14.0;
const SMALL: f64 = Text::LEAST;

enum Row<'a> {
    Heading(&'a Key),
    /// As many of a server's values as fit side by side.
    Values(&'a Key, &'a Holder, Range<usize>),
}

struct Layout<'a> {
    rows: Vec<Row<'a>>,
    visible: Range<usize>,
    row_height: f64,
    left: f64,
    values_left: f64,
    right: f64,
}

impl<'a> Layout<'a> {
    fn new(input: &ViewInput<'_>, keys: &'a [Key]) -> Layout<'a> {
        let options = input.options;
        let left = ((options.width - WIDTH_MAX) / 2.0).max(GAP);
        let right = options.width - left;
        let names = keys.iter().flat_map(|key| &key.holders).map(|holder| Text::width_of(&name(input, holder), LARGE));
        let values_left = left + names.fold(0.0, f64::max).min((right - left) * 0.4) + 2.0 * GAP;
        let mut rows = Vec::new();
        for key in keys {
            rows.push(Row::Heading(key));
            for holder in &key.holders {
                rows.extend(wrap(&holder.values, right - values_left).into_iter().map(|part| Row::Values(key, holder, part)));
            }
        }
        let fits = rows.len() as f64 * ROW_MIN <= options.height;
        let room = if fits { rows.len() } else { (((options.height - FOOT) / ROW_MIN) as usize).max(1).min(rows.len()) };
        let first = options.log.row.min(rows.len() - room);
        let row_height = (options.height / rows.len().max(1) as f64).clamp(ROW_MIN, ROW_MAX);
        Layout { rows, visible: first..first + room, row_height, left, values_left, right }
    }
}

/// Splits values into rows of this width. No values make one empty row.
fn wrap(values: &[Value], width: f64) -> Vec<Range<usize>> {
    let (mut rows, mut first, mut used) = (Vec::new(), 0, 0.0);
    for (n, value) in values.iter().enumerate() {
        if n > first && used + box_width(value) > width {
            rows.push(first..n);
            (first, used) = (n, 0.0);
        }
        used += box_width(value) + GAP;
    }
    rows.push(first..values.len());
    rows
}

fn box_width(value: &Value) -> f64 {
    Text::width_of(&value.text, LARGE) * Text::BOLD + Text::width_of(&value.about, SMALL) + 3.0 * GAP
}

/// The visible rows and the number of all rows; `None` if the run is not a store's.
pub(crate) fn rows(input: &ViewInput<'_>) -> Option<(Range<usize>, usize)> {
    Some(visible_rows(input, &table::keys(input)?))
}

pub fn visible_rows(input: &ViewInput<'_>, keys: &[Key]) -> (Range<usize>, usize) {
    let layout = Layout::new(input, keys);
    (layout.visible, layout.rows.len())
}

pub fn draw(input: &ViewInput<'_>, keys: &[Key]) -> Scene {
    let options = input.options;
    let [all, differ] = [keys.len(), keys.iter().filter(|key| !key.agreed).count()].map(|n| n.to_string());
    let label = words::format_sentence(options.lang, "store.replicas.says", &[("keys", &all), ("differ", &differ)]);
    let mut scene = Scene::new(options.width, options.height, label);
    if keys.is_empty() {
        let middle = Point::new(options.width / 2.0, options.height / 2.0);
        scene.push(Shape::text(middle, words::word(options.lang, "store.replicas.empty"), LARGE).filled(Role::Muted));
    }
    let layout = Layout::new(input, keys);
    for (n, row) in layout.rows[layout.visible.clone()].iter().enumerate() {
        let y = layout.row_height * (n as f64 + 0.5);
        match row {
            Row::Heading(key) => draw_heading(&mut scene, input, &layout, key, y),
            Row::Values(_, holder, part) => {
                if part.start == 0 || n == 0 {
                    draw_name(&mut scene, input, &layout, holder, y);
                }
                draw_values(&mut scene, input, &layout, &holder.values[part.clone()], y);
            }
        }
    }
    if layout.visible.len() < layout.rows.len() {
        let [from, to, rows] = [layout.visible.start + 1, layout.visible.end, layout.rows.len()].map(|n| n.to_string());
        let text = words::format(options.lang, "store.replicas.rows", &[("from", &from), ("to", &to), ("rows", &rows)]);
        let at = Point::new(layout.right, options.height - FOOT / 2.0);
        scene.push(Shape::text(at, text, SMALL).filled(Role::Muted).anchored(Anchor::End));
    }
    scene
}

fn draw_heading(scene: &mut Scene, input: &ViewInput<'_>, layout: &Layout<'_>, key: &Key, y: f64) {
    let says = if key.agreed { "store.replicas.agree" } else { "store.replicas.differ" };
    let text = words::format(input.options.lang, says, &[("key", &key.name)]);
    let text = shortened(&text, LARGE * Text::BOLD, layout.right - layout.left);
    scene.push(Shape::text(Point::new(layout.left + GAP, y), text, LARGE).bold().anchored(Anchor::Start));
    let [from, to] = [layout.left, layout.right].map(|x| Point::new(x, y + layout.row_height / 2.0 - 2.0));
    scene.push(Shape::line(from, to).outlined(Role::Line, 1.0).faded(0.45));
}

/// A server's name, with its status unless it is running.
fn name(input: &ViewInput<'_>, holder: &Holder) -> String {
    let name = words::node_name(input.options.lang, holder.node, input.names.nodes);
    match input.run.status(holder.node) {
        None | Some(NodeStatus::Running) => name,
        Some(status) => format!("{name} {}", words::status(input.options.lang, status)),
    }
}

/// The name selects the server, and its label reads out the server's visible rows.
fn draw_name(scene: &mut Scene, input: &ViewInput<'_>, layout: &Layout<'_>, holder: &Holder, y: f64) {
    let (name, id) = (name(input, holder), Selectable::Node(holder.node).id());
    let mut said = Vec::new();
    for row in &layout.rows[layout.visible.clone()] {
        match row {
            Row::Values(key, other, part) if other.node == holder.node => {
                let values = other.values[part.clone()].iter();
                said.extend(values.map(|value| format!("{} = {} ({})", key.name, value.text, value.about)));
                said.extend(part.is_empty().then(|| format!("{}: {}", key.name, missing(input))));
            }
            _ => {}
        }
    }
    let (width, height) = (layout.values_left - layout.left, layout.row_height - 2.0);
    let ground = Shape::rect(Point::new(layout.left, y - height / 2.0), width - 2.0, height, 4.0).filled(Role::Paper);
    let ground =
        input.actors().node_highlight(holder.node).into_iter().fold(ground, |it, (role, width)| it.outlined(role, width));
    scene.push(ground.named(id, format!("{name}: {}.", said.join("; "))));
    let name = shortened(&name, LARGE, width - 1.5 * GAP);
    scene.push(Shape::text(Point::new(layout.left + GAP, y), name, LARGE).anchored(Anchor::Start));
}

fn missing(input: &ViewInput<'_>) -> &'static str {
    words::word(input.options.lang, "store.replicas.missing")
}

fn draw_values(scene: &mut Scene, input: &ViewInput<'_>, layout: &Layout<'_>, values: &[Value], y: f64) {
    let text = |x: f64, content: String, size: f64| Shape::text(Point::new(x + GAP, y), content, size).anchored(Anchor::Start);
    let (mut x, height) = (layout.values_left, layout.row_height * 0.5 + 9.0);
    if values.is_empty() {
        scene.push(text(x, missing(input).to_owned(), SMALL).filled(Role::Muted));
    }
    for value in values {
        let width = box_width(value).min(layout.right - x).max(0.0);
        let (role, weight) = if value.sibling { (Role::Ink, 1.5) } else { (Role::Line, 1.0) };
        let (fill, dash) = if value.hint { (Role::Paper, Dash::Dashed) } else { (Role::Raised, Dash::Solid) };
        scene.push(Shape::rect(Point::new(x, y - height / 2.0), width, height, 4.0).filled(fill).stroked(role, weight, dash));
        // A long value leaves up to half of the room to its version.
        let room = width - 2.5 * GAP;
        let own = room - Text::width_of(&value.about, SMALL).min(room / 2.0);
        let shown = text(x, shortened(&value.text, LARGE * Text::BOLD, own), LARGE).bold();
        let area = shown.area();
        scene.push(shown);
        if value.deleted {
            scene.push(Shape::line(Point::new(area.left - 4.0, y), Point::new(area.right() + 4.0, y)).outlined(Role::Ink, 1.0));
        }
        scene.push(text(area.right(), shortened(&value.about, SMALL, room - area.width), SMALL).filled(Role::Muted));
        x += width + GAP;
    }
}
