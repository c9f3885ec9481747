//! The health checkers with their votes, the path of a check, and DNS.

use super::Frame;
use crate::failover::CHECKS_HUE;
use crate::journal::seconds::fails_checks;
use crate::views::map::nodes::{draw_highlight, draw_status};
use crate::views::map::says;
use crate::views::signs::draw_result;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point, direction_at};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;

const HUE: Role = Role::Epoch(CHECKS_HUE - 1);

/// Draws all three, and returns the callout on the check, if there is one.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>) -> Option<Callout> {
    let grid = draw_checkers(sheet, frame);
    draw_dns(sheet, frame, grid.bottom());
    let end = draw_path(sheet, frame);
    draw_labels(sheet, frame);
    draw_passed(sheet, frame);
    let callout = callout(frame)?;
    sheet.reserve(frame.panel.split_left(frame.panel.width - 3.0).1);
    callout.draw(sheet, &[end]);
    Some(callout)
}

/// Draws a dot for each checker: with a tick if it votes for the region, hollow if against, and dotted without a vote. A slash marks
/// one that is cut off. Returns the area of all.
fn draw_checkers(sheet: &mut Sheet, frame: &Frame<'_>) -> Area {
    let (input, column, count) = (frame.input, frame.column, frame.region.health.len());
    let columns = (count as f64).sqrt().ceil().max(1.0);
    let pitch = ((column.width - 12.0).min(column.height * 0.27) / columns).clamp(1.0, 30.0);
    let middle = Point::new(column.middle().x, frame.check_ys.0.midpoint(frame.check_ys.1));
    let grid = Area::around(middle, columns * pitch / 2.0, (count as f64 / columns).ceil() * pitch / 2.0);
    let title = Label::new(frame.word("checkers"), frame.font, HUE).bold().flowed(column.width - 4.0);
    sheet.write(&title, Point::new(middle.x, grid.top - 4.0 - title.height() / 2.0), Anchor::Middle);
    for (n, checker) in input.traffic.checkers.iter().enumerate() {
        let center =
            grid.corner().by(((n % columns as usize) as f64 + 0.5) * pitch, ((n / columns as usize) as f64 + 0.5) * pitch);
        let (spot, status) = (Placement { center, radius: pitch * 0.4 }, input.status(checker.node));
        let circle = |spot: Placement| Shape::circle(spot.center, spot.radius);
        draw_highlight(sheet, input.actors(), checker.node, spot, &circle);
        let dot = circle(spot).stroked(HUE, 1.5, if checker.has_vote { Dash::Solid } else { Dash::Dotted });
        sheet.push(input.actors().named(dot, Selectable::Node(checker.node), || says::checker(input, n, status)));
        if frame.region.health[n] {
            sheet.tick_disc(center, spot.radius, HUE);
        }
        draw_status(sheet, status, spot);
        if frame.is_cut_off(checker.node) {
            sheet.push(
                Shape::line(center.by(-spot.radius, spot.radius), center.by(spot.radius, -spot.radius)).outlined(Role::Ink, 2.0),
            );
        }
    }
    grid
}

/// Draws DNS between the checkers, whose votes it counts, and the users, whom it directs.
fn draw_dns(sheet: &mut Sheet, frame: &Frame<'_>, top: f64) {
    let (input, dns, bottom) = (frame.input, frame.input.traffic.dns, frame.users_y - frame.font * 1.6);
    let (center, wide, high) = (Point::new(frame.column.middle().x, top.midpoint(bottom)), frame.font * 2.0, frame.font * 1.15);
    for (from, to) in [(top + 2.0, center.y - high - 1.0), (center.y + high + 1.0, bottom)] {
        sheet.arrow(Point::new(center.x, from.min(to)), Point::new(center.x, to), Role::Line, 1.2, Head::Filled);
    }
    let corners = [(0.0, -high), (wide, 0.0), (0.0, high), (-wide, 0.0)].map(|(x, y)| center.by(x, y));
    sheet.push(Shape::polygon(corners.into()).filled(Role::Paper).outlined(Role::Ink, 1.5));
    sheet.write(&Label::new(frame.name(dns), frame.font - 3.0, Role::Ink).bold().within(2.0 * wide), center, Anchor::Middle);
    draw_status(sheet, input.status(dns), Placement { center: center.by(wide + 6.0, 0.0), radius: 9.0 });
    frame.select(sheet, Area::around(center, wide, high), dns, || says::service(input, dns, input.status(dns)));
}

/// Whether the fault of a running region makes some of its checks fail.
fn fails(frame: &Frame<'_>) -> bool {
    let region = frame.region;
    (frame.is_deep && region.fails_percent > 0) || fails_checks(frame.config, frame.at, region.fails_percent, region.slower_us)
}

/// Draws the way of a check to the part that answers it, and back. Returns the area of its far end.
fn draw_path(sheet: &mut Sheet, frame: &Frame<'_>) -> Area {
    let ((there, back), left, width) = (frame.check_ys, frame.column.right(), frame.font / 4.0);
    let (radius, sign) = ((back - there) / 2.0, frame.font * 0.85);
    let is_unreachable = frame.input.traffic.checkers.iter().all(|checker| frame.is_cut_off(checker.node));
    sheet.arrow(Point::new(left, there), Point::new(frame.between() + frame.font, there), HUE, width, Head::Filled);
    sheet.reserve(Area { left, top: there - 4.0, width: frame.panel.left - left, height: back - there + 8.0 });
    if !frame.region.runs || is_unreachable {
        let end = Point::new(frame.panel.left, there);
        sheet.push(Shape::line(Point::new(left, there), end).outlined(HUE, width));
        sheet.push(Shape::line(Point::new(left, back), Point::new(end.x, back)).stroked(Role::Line, 1.5, Dash::Dotted));
        draw_result(sheet, end, sign, true);
        return Area::around(end, sign, sign);
    }
    let x = if frame.is_deep { frame.code.left + sign * 2.0 } else { frame.process.right() - sign * 2.0 };
    let end = Point::new(x, there + radius);
    let turn = (0..=12).map(|n| end.by(-radius, 0.0).along(direction_at(f64::from(n) / 24.0), radius));
    let points = [Point::new(left, there)].into_iter().chain(turn).chain([Point::new(left + 20.0, back)]);
    sheet.push(Shape::polyline(points.collect()).outlined(HUE, width));
    sheet.arrow(Point::new(left + 24.0, back), Point::new(left, back), HUE, width, Head::Filled);
    sheet.reserve(Area { left, top: there, width: x - left, height: back - there });
    sheet.push(Shape::circle(end, sign + 1.5).filled(Role::Paper));
    if fails(frame) {
        draw_result(sheet, end, sign, true);
    } else if frame.is_deep && frame.region.is_overloaded() {
        // Whether the full queue takes a check depends on the moment.
        sheet.sign_disc(end, sign);
        sheet.write(&Label::new("?", sign * 1.2, Role::Ink).bold(), end, Anchor::Middle);
    } else {
        sheet.tick_disc(end, sign, HUE);
    }
    Area::around(end, sign, sign)
}

/// Writes the check's question above its path, and the votes below.
fn draw_labels(sheet: &mut Sheet, frame: &Frame<'_>) {
    let (x, width, region) = (frame.between(), frame.panel.left - frame.column.right() - 4.0, frame.region);
    let question =
        Label::new(frame.word(if frame.is_deep { "deep" } else { "shallow" }), frame.font - 1.0, Role::Ink).flowed(width);
    sheet.write(&question, Point::new(x, frame.check_ys.0 - frame.font * 0.6 - question.height() / 2.0), Anchor::Middle);
    let votes = frame.say("votes", &[("votes", &region.votes().to_string()), ("checkers", &region.voters.to_string())]);
    let votes = Label::new(votes, frame.font * 1.9, HUE).bold().within(width);
    let votes = votes.line(frame.word("healthy"), frame.font - 1.0, Role::Ink).flowed(width);
    sheet.write(&votes, Point::new(x, frame.check_ys.1 + 6.0 + votes.height() / 2.0), Anchor::Middle);
}

/// Counts the checks that a running region has passed during its trouble, below their path.
fn draw_passed(sheet: &mut Sheet, frame: &Frame<'_>) {
    let Some(tally) = frame.tally else { return };
    if frame.region.runs {
        let label = frame.counter("passed", tally.passed_checks, HUE, frame.process.width - 2.0);
        let at = Point::new(frame.process.middle().x, frame.check_ys.1 + 10.0 + label.height() / 2.0);
        sheet.label(&label, &[(at, Anchor::Middle)]);
    }
}

/// Whether requests fail, although the region has since passed as many checks as could have removed it.
fn misses_fault(frame: &Frame<'_>) -> bool {
    let enough: u64 = frame.config.checkers.iter().map(|checker| u64::from(checker.threshold)).sum();
    frame.region.fails_percent > 0 && frame.tally.is_some_and(|tally| tally.passed_checks >= enough)
}

/// What the check makes of the region's fault.
fn callout(frame: &Frame<'_>) -> Option<Callout> {
    if !frame.region.runs {
        return Some(Callout::new(frame.word("silent"), ""));
    }
    let key = if fails(frame) {
        "fails"
    } else if misses_fault(frame) {
        "misses"
    } else {
        return None;
    };
    Some(Callout::new(frame.word(key), frame.word(&format!("{key}.reason"))))
}
