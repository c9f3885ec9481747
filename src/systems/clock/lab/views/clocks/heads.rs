//! The playground's processes. Each stands at the head of its line, with its current clock beside it.

use super::Frame;
use super::diagram::Diagram;
use crate::core::config::Mode;
use crate::views::cluster::{self, hue};
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::{BADGE_TURNS, Contour, Disc};
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The greatest part of the picture's width that the clocks take.
const CLOCKS_SHARE_MAX: f64 = 0.36;
/// The part of a line between the present and the space around its process, pixels. The latest event needs it.
pub(super) const NECK: f64 = 14.0;

/// The sizes in the column of processes and clocks, pixels.
#[derive(Clone, Copy)]
pub(super) struct Heads {
    radius: f64,
    /// The space on each side of a process and of a clock.
    gap: f64,
    clock_width: f64,
    clock_height: f64,
    /// The right edge of the column.
    right: f64,
}

impl Heads {
    pub(super) fn new(frame: &Frame<'_>, area: Area) -> Heads {
        let pitch = area.height / frame.servers() as f64;
        let cell = (area.width / 15.0).clamp(28.0, 78.0);
        Heads {
            radius: (pitch * 0.36).min(area.width / 32.0).clamp(14.0, 36.0),
            gap: (area.width / 70.0).min(14.0),
            clock_width: (cell * cell_count(frame)).min(area.width * CLOCKS_SHARE_MAX),
            clock_height: (pitch * 0.74).min(cell + 34.0),
            right: area.right(),
        }
    }

    /// The x at which the lines show the present.
    pub(super) fn now_x(self) -> f64 {
        self.center_x() - self.radius - self.gap - NECK
    }

    fn center_x(self) -> f64 {
        self.right - self.clock_width - 2.0 * self.gap - self.radius
    }

    /// Draws each process with its line and its clock.
    pub(super) fn draw(self, sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>) {
        let input = frame.input;
        for node in (0..frame.servers() as u16).map(NodeId) {
            let Some(mut view) = input.run.node(node) else { continue };
            // The time of its next random event is no part of the protocol.
            view.timers.clear();
            let place = Placement { center: Point::new(self.center_x(), diagram.y(node)), radius: self.radius };
            let line = Shape::line(Point::new(diagram.plot.left, place.center.y), place.center);
            sheet.push(line.outlined(Role::Line, diagram.sized(1.0, 2.0)).faded(0.7));

            let middle = Point::new(self.right - self.gap - self.clock_width / 2.0, place.center.y);
            let plate = Area::around(middle, self.clock_width / 2.0, self.clock_height / 2.0);
            let clock = cluster::draw_clock(sheet, input, node, plate);
            let text = || format!("{}. {clock}", words::node_label(frame.lang(), &view, &input.names).trim_end_matches('.'));
            let disc = Disc { place, fill: Fill::Hollow(hue(node)), name: &frame.name(node), remarks: &[] };
            frame.actors().draw_node(sheet, &view, disc, text);
            let dial = Contour::Circle.skew_marks(place.area(), skew_us(frame, node), 0.5 - BADGE_TURNS);
            sheet.scene().shapes.extend(dial);
            // A press on the clock is one on its process.
            sheet.describe(plate, || Selectable::Node(node).id(), text);
        }
    }
}

/// The width of a clock, in cells of a vector. A time takes more than one.
fn cell_count(frame: &Frame<'_>) -> f64 {
    match frame.run.world().deployment().mode() {
        Mode::Processes(carried) if carried.vector || carried.itc => frame.servers().max(3) as f64,
        Mode::Processes(carried) if carried.lamport && !carried.hybrid => 3.0,
        _ => 3.7,
    }
}

/// How far a process's wall clock is ahead of the true time.
fn skew_us(frame: &Frame<'_>, node: NodeId) -> i64 {
    let world = frame.run.world();
    world.local_time(node).wall_us.saturating_sub_unsigned(world.kernel().now_us())
}
