//! Two routes of the same users as pairs of bars: how far each one leads, and how long a request takes on it.

use super::{MapInput, TRAFFIC};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_words::render;

/// The least height that holds the headings and two rows, pixels.
pub(super) const HEIGHT_MIN: f64 = 76.0;
/// The space between two columns, pixels.
const GAP: f64 = 8.0;

/// The way from some users to a region that has answered them.
#[derive(Clone, Copy)]
pub(super) struct Route {
    pub(super) region: NodeId,
    pub(super) km: u32,
    pub(super) latency_us: u64,
    /// Whether most of their requests take it now.
    pub(super) is_current: bool,
}

impl Route {
    /// Both numbers in one line.
    pub(super) fn text(&self, input: &MapInput<'_>) -> String {
        format!("{}: {}", self.distance(input), input.duration(self.latency_us))
    }

    fn distance(&self, input: &MapInput<'_>) -> String {
        format!("{} km", render::count(input.lang(), u64::from(self.km)))
    }
}

/// The cells of one row.
struct Cells {
    name: Area,
    distance: Area,
    time: Area,
}

impl Cells {
    fn of(row: Area) -> Cells {
        let (name, bars) = row.split_left(row.width * 0.28);
        let (distance, time) = bars.split_left(bars.width * 0.44);
        Cells { name, distance: Area { width: distance.width - GAP, ..distance }, time }
    }
}

/// The current route and the slowest of the others.
pub(super) fn pair(routes: &[Route]) -> Option<[Route; 2]> {
    let current = routes.iter().find(|route| route.is_current)?;
    let other = routes.iter().filter(|route| !route.is_current).max_by_key(|route| route.latency_us)?;
    // The nearer one comes first, so that the rows keep their places while the users move.
    Some(if other.km <= current.km { [*other, *current] } else { [*current, *other] })
}

/// Draws a card with a row for each route. The bars of a column have one scale, which starts at zero.
pub(super) fn draw(sheet: &mut Sheet, input: &MapInput<'_>, routes: [Route; 2], area: Area) {
    sheet.push(rounded(area, 6.0).filled(Role::Raised).outlined(Role::Line, 1.0));
    sheet.reserve(area);
    let inner = area.inset((area.height / 14.0).floor());
    let font = (area.height / 10.0).floor().clamp(12.0, 17.0);
    let (head, body) = inner.split_top(font * 1.3);
    let headings = Cells::of(head);
    write(sheet, Label::new(input.word("distance"), font - 1.0, Role::Ink), headings.distance);
    write(sheet, Label::new(input.word("time"), font - 1.0, Role::Ink), headings.time);

    let most_km = routes[0].km.max(routes[1].km).max(1);
    let most_us = routes[0].latency_us.max(routes[1].latency_us).max(1);
    let (upper, lower) = body.split_top(body.height / 2.0);
    for (route, row) in routes.into_iter().zip([upper, lower]) {
        let cells = Cells::of(row);
        let role = if route.is_current { TRAFFIC } else { Role::Ink };
        write(sheet, Label::new(input.name(route.region), font, role).bold(), cells.name);
        let distance = Label::new(route.distance(input), (row.height * 0.33).floor(), role);
        draw_bar(sheet, distance, f64::from(route.km) / f64::from(most_km), role, cells.distance);
        let time = Label::new(input.duration(route.latency_us), (row.height * 0.54).floor(), role).bold();
        draw_bar(sheet, time, route.latency_us as f64 / most_us as f64, role, cells.time);
    }
}

/// Draws a bar over a share of the cell's width, below its number.
fn draw_bar(sheet: &mut Sheet, number: Label, share: f64, role: Role, cell: Area) {
    let (above, bar) = cell.split_top(cell.height * 0.72);
    write(sheet, number, above);
    sheet.push(rounded(Area { width: bar.width * share, ..bar }, 0.0).filled(role));
}

fn write(sheet: &mut Sheet, label: Label, cell: Area) {
    sheet.write(&label.within(cell.width - 2.0), Point::new(cell.left, cell.middle().y), Anchor::Start);
}
