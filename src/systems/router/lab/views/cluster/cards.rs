//! The cards of users, regions and services.

use super::Picture;
use super::texts::Line;
use crate::conditions;
use crate::traffic::RegionTraffic;
use crate::views::map::TRAFFIC;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::{client, level};
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape, Text};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_toolkit::diagram::{Body, Diagram};

/// The least height of two lines of text.
const TWO_LINES: f64 = 30.0;
/// An area that was made for its lines may be lower than they are by a rounding error.
const ROUNDING: f64 = 0.01;
/// The radius of the smallest circle on a card, pixels.
const RADIUS_MIN: f64 = 6.0;
/// A narrower card of a region has only its name.
const GAUGED_WIDTH: f64 = 92.0;
/// On a narrower card of users, some names have no room in bold, so none is bold.
const BOLD_WIDTH: f64 = 110.0;

/// Outlines the regions as the group that uses the payment service, and joins those that share a row.
pub(super) fn draw_trays(sheet: &mut Sheet, picture: &Picture<'_>, diagram: &Diagram<'_>) {
    let grid = &picture.grid;
    if diagram.body(picture.facts.traffic.payments).is_some() {
        sheet.push(rounded(grid.regions_frame(diagram), grid.gutter * 0.7).outlined(Role::Line, 1.0).faded(0.4));
    }
    if grid.has_shared_rows() {
        for row in &grid.rows {
            let area = grid.row_of(diagram, row[0]);
            sheet.push(rounded(area, 3.0).filled(Role::Raised));
            sheet.push(rounded(Area { width: 3.0, ..area }, 0.0).filled(Role::Muted));
        }
    }
}

/// The pale ground on which a node stands with its figures.
fn draw_ground(sheet: &mut Sheet, body: &Body) {
    sheet.push(body.shape(0.0).filled(Role::Raised));
    sheet.push(body.shape(0.0).outlined(Role::Line, 1.0).faded(0.45));
}

pub(super) fn draw_users(sheet: &mut Sheet, picture: &Picture<'_>, body: &Body) {
    draw_ground(sheet, body);
    let area = padded(body.area);
    let font = font_in(picture, area);
    let name = picture.users_title(&body.nodes, area.width);
    let name = if area.width < BOLD_WIDTH { name.plain(font, area.width) } else { name.bold(font, area.width) };
    let lines = [name, picture.users_state(&body.nodes).plain(font - 2.0, area.width)];
    write_lines(sheet, area, &lines);
    let widest = lines.iter().map(Label::width).fold(0.0, f64::max);
    let radius = (area.height * 0.36).min((body.area.right() - area.left - widest) / 2.0 - 3.0).min(18.0);
    if area.width >= BOLD_WIDTH && radius >= RADIUS_MIN {
        let center = Point::new(body.area.right() - radius - 3.0, area.middle().y);
        sheet.scene().shapes.extend(client(Placement { center, radius }, false));
    }
}

pub(super) fn draw_dns(sheet: &mut Sheet, picture: &Picture<'_>, body: &Body) {
    draw_ground(sheet, body);
    let area = padded(body.area);
    let font = picture.grid.font;
    let [title, answer, remark] = picture.dns_lines();
    write_lines(
        sheet,
        area,
        &[title.bold(font, area.width), answer.bold(font, area.width), remark.plain(font - 2.0, area.width)],
    );
}

pub(super) fn draw_payments(sheet: &mut Sheet, picture: &Picture<'_>, body: &Body) {
    sheet.push(body.shape(0.0).outlined(Role::Line, 1.0));
    let name = Line::new(Role::Muted, vec![picture.map.word("payments")]);
    sheet.write(&name.plain(picture.grid.font - 3.0, body.area.width - 4.0), body.area.middle(), Anchor::Middle);
}

pub(super) fn draw_checkers(sheet: &mut Sheet, picture: &Picture<'_>, body: &Body) {
    let card = body.shape(0.0).filled(Role::Paper);
    for behind in (1..body.nodes.len().min(3)).rev() {
        let by = 3.0 * behind as f64;
        sheet.push(card.clone().outlined(Role::Line, 1.0).moved(by, -by));
    }
    sheet.push(card.outlined(Role::Ink, 1.5));
    sheet.write(&picture.checkers_name().bold(picture.grid.font, padded(body.area).width), body.area.middle(), Anchor::Middle);
}

/// A region is a vessel as on the map: it is as full as its load, and its rim is dashed if DNS does not answer with it.
pub(super) fn draw_region(sheet: &mut Sheet, picture: &Picture<'_>, body: &Body, at: usize) {
    let region = &picture.facts.traffic.regions[at];
    let is_offered = picture.facts.offered.has(at as u8);
    let hue = if is_offered && picture.facts.probe.runs(region.node) { TRAFFIC } else { Role::Muted };
    let rim = if region.rate.errors > 0 { Role::Violated } else { hue };
    let rimmed = |shape: Shape| if is_offered { shape.outlined(rim, 2.0) } else { shape.stroked(rim, 1.5, Dash::Dashed) };
    if body.area.width < GAUGED_WIDTH {
        sheet.push(rimmed(body.shape(0.0)));
        let name = picture.place(region.place).plain(Text::LEAST, body.area.width - 2.0);
        return sheet.write(&name, body.area.middle(), Anchor::Middle);
    }
    draw_ground(sheet, body);
    let radius = (body.area.height * 0.38).min((body.area.width - 72.0) / 4.0).clamp(RADIUS_MIN, 20.0);
    let center = Point::new(body.area.left + radius * 1.2 + 1.0, body.area.middle().y);
    sheet.push(rimmed(Shape::circle(center, radius).filled(Role::Paper)));
    let load = picture.facts.load(at);
    if load > 0.0 {
        sheet.push(level(Placement { center, radius: radius - 2.0 }, load.clamp(0.03, 1.0)).filled(TRAFFIC));
    }
    let inner = padded(body.area);
    write_region(sheet, picture, inner.split_left(center.x + radius * 1.3 + 1.0 - inner.left).1, region, hue);
}

/// Where the rate and the tag do not both fit, failures come first, and then faults.
fn write_region(sheet: &mut Sheet, picture: &Picture<'_>, area: Area, region: &RegionTraffic, hue: Role) {
    let font = font_in(picture, area);
    let name = picture.place(region.place).bold(font - 1.0, area.width);
    let beside_name = area.width - name.width() - 6.0;
    let rate = picture.rate(region.rate, hue);
    let tag = picture.region_tag(region);
    let most_urgent = if region.rate.errors == 0 && conditions::faults(region) > 0 { &tag } else { &rate };
    let right = Point::new(area.right(), area.middle().y);
    if area.height < TWO_LINES {
        sheet.write(&most_urgent.bold(font, beside_name), right, Anchor::End);
        return write_lines(sheet, area, &[name]);
    }
    let small_tag = tag.plain(font - 3.0, beside_name);
    let value = if small_tag.width() > 0.0 { &rate } else { most_urgent };
    let value = value.bold((font * 1.2).min(area.height * 0.38).floor(), area.width);
    sheet.write(&small_tag, right.by(0.0, -value.height() / 2.0), Anchor::End);
    write_lines(sheet, area, &[name, value]);
}

/// Writes as many of the lines as fit, vertically centered.
pub(super) fn write_lines(sheet: &mut Sheet, area: Area, mut lines: &[Label]) {
    let height = |lines: &[Label]| lines.iter().map(Label::height).sum::<f64>();
    while !lines.is_empty() && height(lines) > area.height + ROUNDING {
        lines = &lines[..lines.len() - 1];
    }
    let mut top = area.middle().y - height(lines) / 2.0;
    for line in lines {
        sheet.write(line, Point::new(area.left, top + line.height() / 2.0), Anchor::Start);
        top += line.height();
    }
}

fn padded(card: Area) -> Area {
    let padding = if card.width < 150.0 { 5.0 } else { (card.height * 0.22).min(16.0) };
    Area { left: card.left + padding, width: card.width - 2.0 * padding, ..card }
}

fn font_in(picture: &Picture<'_>, card: Area) -> f64 {
    picture.grid.font.min(card.height * 0.34).floor()
}
