//! The users, their requests as a band that is as thick as its rate, and what the code does with them.

use super::Frame;
use crate::traffic::{UsersTraffic, place_name};
use crate::views::homes::{home, usual_requests};
use crate::views::map::{TRAFFIC, says};
use crate::views::signs::draw_result;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::Sheet;

/// The most lines below the heading of the users.
const LINES: usize = 3;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>) {
    let sends = |users: &UsersTraffic| users.flows.iter().any(|(region, _)| *region == frame.at);
    let belongs = |users: &&UsersTraffic| sends(users) || home(frame.config, users.place) == Some(frame.at);
    let users = Vec::from_iter(frame.input.traffic.users.iter().filter(belongs));
    draw_names(sheet, frame, &users);
    let is_stopped = !frame.region.runs;
    let tip = if is_stopped { frame.process.middle().x - frame.font } else { frame.code.left + frame.code.width * 0.12 };
    draw_band(sheet, frame, tip);
    if is_stopped {
        draw_result(sheet, Point::new(tip + frame.font, frame.users_y), frame.font * 0.85, true);
    } else {
        draw_outcome(sheet, frame, tip + 4.0);
    }
}

/// Lists the users' places. A cross marks those that are cut off from the region.
fn draw_names(sheet: &mut Sheet, frame: &Frame<'_>, users: &[&UsersTraffic]) {
    let (input, size, width) = (frame.input, (frame.font - 2.0).max(12.0), frame.column.width - 2.0);
    let mut at = Point::new(frame.column.middle().x, frame.users_y - frame.font * 0.8);
    sheet.write(&Label::new(frame.word("users"), frame.font, TRAFFIC).bold(), at, Anchor::Middle);
    let named = if users.len() > LINES { LINES - 1 } else { LINES };
    for users in users.iter().take(named) {
        at.y += size * 1.35;
        let label = Label::new(place_name(frame.lang(), users.place), size, Role::Muted).within(width);
        let area = label.area(at, Anchor::Middle);
        sheet.write(&label, at, Anchor::Middle);
        frame.select(sheet, area, users.node, || says::users(input, users, input.status(users.node)));
        if frame.is_cut_off(users.node) {
            sheet.cross(Point::new(area.left - 6.0, at.y), 3.5);
        }
    }
    if users.len() > named {
        sheet.write(
            &Label::new(format!("+ {}", users.len() - named), size, Role::Muted),
            at.by(0.0, size * 1.35),
            Anchor::Middle,
        );
    }
}

/// Draws the band up to `tip`, with its rate on it or below it, and below that why it is thin or that its requests fail.
fn draw_band(sheet: &mut Sheet, frame: &Frame<'_>, tip: f64) {
    let (region, start, requests) = (frame.region, Point::new(frame.column.right(), frame.users_y), frame.region.rate.requests);
    let share = f64::from(requests) / f64::from(usual_requests(frame.config, frame.at).max(requests).max(1));
    let (half, length) = ((frame.column.height * 0.07 * share).max(1.5), tip - start.x);
    if requests == 0 {
        sheet.push(Shape::line(start, start.by(length, 0.0)).stroked(TRAFFIC, 1.5, Dash::Dotted));
    } else {
        let corners = [(0.0, -half), (length - half, -half), (length, 0.0), (length - half, half), (0.0, half)];
        sheet.push(Shape::polygon(corners.map(|(x, y)| start.by(x, y)).into()).filled(TRAFFIC));
    }
    let (at, is_thick) = (start.by(frame.font * 0.7, 0.0), half > frame.font * 0.7);
    let is_kept = requests > 0 && (!region.runs || region.fails_percent > 0);
    let rate = |key| Label::new(frame.counted(key, requests), frame.font, if is_thick { Role::OnEpoch } else { TRAFFIC }).bold();
    let rates = ["still-sent", "requests", "rate"].into_iter().skip(usize::from(!is_kept)).map(rate);
    let rate = Label::first_within(rates, length - half - frame.font);
    sheet.write(&rate, if is_thick { at } else { at.by(0.0, -half - frame.font * 0.8) }, Anchor::Start);
    sheet.reserve(Area { left: start.x, top: start.y - half, width: length, height: 2.0 * half });
    let notes = [
        (region.is_drained, frame.word("drained")),
        (!region.is_healthy, frame.word("removed")),
        (region.rate.errors > 0 && region.fails_percent == 0, frame.counted("failing", region.rate.errors)),
    ];
    if let Some((_, note)) = notes.into_iter().find(|(applies, _)| *applies) {
        let note = Label::new(note, frame.font, Role::Ink).bold().flowed(frame.panel.left - at.x - 2.0);
        sheet.label(&note, &[(at.by(0.0, half + 4.0 + note.height() / 2.0), Anchor::Start)]);
    } else {
        draw_failed(sheet, frame, at.by(0.0, half + 2.0));
    }
}

/// Counts the requests that have failed during the region's trouble, below `corner`.
fn draw_failed(sheet: &mut Sheet, frame: &Frame<'_>, corner: Point) {
    let Some(tally) = frame.tally else { return };
    let width = frame.panel.left - corner.x - 2.0;
    let wordings = ["failed", "failed.short"].map(|key| frame.counter(key, tally.failed_requests, TRAFFIC, width));
    if let Some(label) = fitting(wordings, width, frame.column.height - corner.y) {
        sheet.write(&label, corner.by(0.0, label.height() / 2.0), Anchor::Start);
    }
}

/// Draws what the code of a running region does with a request, from `left` onward.
fn draw_outcome(sheet: &mut Sheet, frame: &Frame<'_>, left: f64) {
    let (region, room) = (frame.region, frame.code.right() - left);
    let (value, word) = match (region.fails_percent, region.slower_us) {
        (percent @ 1.., _) => (format!("{percent} %"), "fail"),
        _ if region.is_overloaded() => (format!("{} %", region.load_percent()), "of-capacity"),
        (_, us @ 1..) => (frame.duration(us), "slower"),
        _ => (String::new(), "works"),
    };
    let radius = (frame.font * 1.2).min(room / 10.0);
    draw_result(sheet, Point::new(left + radius, frame.users_y), radius, !value.is_empty());
    let (at, width) = (Point::new(left + radius * 2.5, frame.users_y), room - radius * 2.5 - 3.0);
    let label = Label::new(&value, frame.font * 2.7, Role::Ink).bold().within(width);
    let label = label.line(frame.word(word), frame.font + 1.0, Role::Ink).flowed(width);
    sheet.write(&label, at.by(0.0, if value.is_empty() { 0.0 } else { frame.font * 0.6 }), Anchor::Start);
}
