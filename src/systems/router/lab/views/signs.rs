//! The signs that the views of load and of health checks share.

use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::sheet::Sheet;

/// Draws a disc in ink with a cross if something fails, and else with a tick.
pub(super) fn draw_result(sheet: &mut Sheet, at: Point, radius: f64, fails: bool) {
    sheet.reserve(Area::around(at, radius, radius));
    if !fails {
        return sheet.tick_disc(at, radius, Role::Ink);
    }
    let arm = radius * 0.38;
    let arms = vec![(at.by(-arm, -arm), at.by(arm, arm)), (at.by(-arm, arm), at.by(arm, -arm))];
    sheet.push(Shape::circle(at, radius).filled(Role::Ink));
    sheet.push(Shape::hatch(arms).outlined(Role::Paper, (radius / 4.5).max(1.5)));
}
