//! What the grid adds for a log of slots: holes, slots chosen out of order, and the words of Paxos.

use super::{DIFFERS, LogGridInput, Metrics, draw_rings, name_mark, unequal};
use netsplit_contract::inspect::{EntryState, EntryView, NodeView};
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::legend::Legend;
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene, Shape};
use netsplit_words as words;

/// The accessible label of the whole grid.
pub(super) fn label(input: &LogGridInput<'_>, rows: usize) -> String {
    let [rows, first, last] = [rows as u64, input.window.first, input.window.last].map(|n| n.to_string());
    words::format(input.options.lang, "slots.label", &[("rows", &rows), ("first", &first), ("last", &last)])
}

/// The range of slots in view.
pub(super) fn part(input: &LogGridInput<'_>, last: u64, newest: u64) -> String {
    let [first, last, newest] = [input.window.first, last, newest].map(|n| n.to_string());
    words::format(input.options.lang, "slots.part", &[("first", &first), ("last", &last), ("newest", &newest)])
}

/// Names the numbers above the columns.
pub(super) fn draw_head(scene: &mut Scene, input: &LogGridInput<'_>, metrics: &Metrics) {
    let (at, head) = (Point::new(metrics.left, metrics.top - 12.0), words::word(input.options.lang, "slots.head"));
    scene.push(Shape::text(at, head, 12.0).filled(Role::Muted).anchored(Anchor::End));
}

/// Draws a row's holes, and marks its chosen slots that cannot be executed yet.
pub(super) fn draw_row(
    scene: &mut Scene,
    input: &LogGridInput<'_>,
    node: &NodeView,
    entries: &[EntryView],
    metrics: &Metrics,
    top: f64,
) {
    let (window, lang) = (input.window, input.options.lang);
    for slot in window.first..=window.last.min(node.log.map_or(0, |log| log.last)) {
        let cell = metrics.cell(Point::new(metrics.left + (slot - window.first) as f64 * metrics.column, top));
        let (corner, width, height) = cell;
        match entries.iter().find(|entry| entry.index == slot) {
            Some(entry) if entry.state == EntryState::Committed => {
                let at = corner.by(width / 2.0, height + 5.0);
                scene.shapes.extend(waiting(at));
                if entries.iter().all(|later| later.index <= slot || later.state != entry.state) {
                    name_mark(scene, input, metrics, "slots.waiting", (at.by(11.0, 4.0), Anchor::Start));
                }
            }
            Some(_) => {}
            None => {
                let (id, name) = (format!("entry:{}:{slot}", node.id.0), words::node_name(lang, node.id, input.names.nodes));
                let label = words::format(lang, "slots.hole.label", &[("node", &name), ("slot", &slot.to_string())]);
                scene.push(hole(corner, width, height).named(id.clone(), label));
                scene.push(
                    Shape::text(corner.by(width / 2.0, height / 2.0), words::word(lang, "slots.hole"), 12.0).filled(Role::Muted),
                );
                draw_rings(scene, input, &id, cell);
            }
        }
    }
}

fn hole(corner: Point, width: f64, height: f64) -> Shape {
    Shape::rect(corner, width, height, 4.0).filled(Role::Paper).stroked(Role::Muted, 1.0, Dash::Dotted)
}

/// The two bars of everything that waits.
fn waiting(at: Point) -> [Shape; 2] {
    let bars = [-2.0, 2.0].map(|x| (at.by(x, -3.2), at.by(x, 3.2)));
    [Shape::circle(at, 7.0).filled(Role::Paper).outlined(Role::Ink, 1.5), Shape::hatch(bars.into()).outlined(Role::Ink, 1.8)]
}

/// The legend. It is no taller than that of entries, for which the rows leave room. Holes are labeled where they are.
pub(super) fn legend(options: &ViewOptions) -> Legend {
    let square = || Shape::rect(Point::new(0.0, -6.0), 12.0, 12.0, 2.0);
    let items = [
        (vec![square().stroked(Role::Muted, 1.5, Dash::Dashed)], "slots.accepted"),
        (vec![square().filled(Role::Muted)], "slots.chosen"),
        (waiting(Point::new(6.0, 0.0)).into(), "slots.waiting"),
        (vec![Shape::line(Point::new(0.0, 3.0), Point::new(12.0, 3.0)).outlined(Role::Line, 2.0)], "slots.executed"),
        (unequal(Point::new(6.0, 0.0)).into(), DIFFERS),
    ];
    Legend::new(options, items.into_iter().map(|(mark, key)| (mark, words::word(options.lang, key).to_owned())).collect())
}
