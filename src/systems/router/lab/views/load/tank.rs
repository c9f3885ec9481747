//! One tank: its walls, its requests in layers, and their sum above it.

use super::{Frame, Tank, hue};
use crate::conditions;
use crate::traffic::{Rate, RegionTraffic};
use crate::views::homes::usual_requests;
use crate::views::map::says;
use crate::views::signs::draw_result;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_words as words;

/// Draws a tank that has `after` tanks to its right.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, tank: &Tank<'_>, after: usize) {
    let (region, vessel) = (tank.region, frame.vessel(tank, after));
    let layers = draw_layers(sheet, frame, tank, vessel, if after == 0 { tank.overflow() } else { 0 });
    let usual = usual_requests(frame.config, tank.at);
    // The requests of a second vary a little, even if no user has left.
    let usual = (tank.own().requests < usual - usual / 5 && tank.taken_over() == 0).then_some(usual);
    if let Some(usual) = usual {
        let left = Point::new(vessel.left, frame.level(usual));
        sheet.push(Shape::line(left, left.by(vessel.width, 0.0)).stroked(hue(tank.at), 1.5, Dash::Dashed));
    }
    draw_walls(sheet, frame, region, vessel);
    draw_sum(sheet, frame, tank, vessel, after == 0);
    draw_condition(sheet, frame, region, vessel);
    for (area, label) in layers {
        let fitted = fitting([label.flowed(area.width - 8.0)], area.width - 4.0, area.height - 2.0);
        let places = |label: &Label| [area.middle(), Point::new(area.middle().x, area.bottom() - label.height() / 2.0 - 2.0)];
        let Some(label) = fitted else { continue };
        if let Some(at) = places(&label).into_iter().find(|at| sheet.is_free(label.area(*at, Anchor::Middle))) {
            sheet.write(&label, at, Anchor::Middle);
        }
    }
    if let Some(usual) = usual {
        let label = Label::first_within([Label::new(frame.counted("usual", usual), frame.font - 2.0, Role::Muted)], vessel.width);
        sheet.label(&label, &[(Point::new(vessel.middle().x, frame.level(usual) - frame.font * 0.7), Anchor::Middle)]);
    }
    sheet.reserve(vessel);
    let (input, id) = (frame.input, || Selectable::Node(region.node).id());
    let whole = Area { height: vessel.height + frame.font * 1.8, ..vessel }.inset(-2.0);
    input.actors().select_box(sheet, whole, id, || says::region(input, region, input.status(region.node)));
}

/// Draws the requests that succeed in solid layers, and above them in pale ones those that fail and are not `spilled`. Returns the
/// layers with their labels.
fn draw_layers(sheet: &mut Sheet, frame: &Frame<'_>, tank: &Tank<'_>, vessel: Area, spilled: u32) -> Vec<(Area, Label)> {
    let (mut filled, mut layers, region) = (0, Vec::new(), tank.region);
    let mut pour = |requests: u32| {
        filled += requests;
        Area { top: frame.level(filled), height: f64::from(requests) * frame.scale, ..vessel }
    };
    for &(home, Rate { requests, errors }) in tank.layers.iter().filter(|(_, rate)| region.runs && rate.requests > rate.errors) {
        let area = pour(requests - errors);
        sheet.push(rounded(area, 0.0).filled(hue(home)).outlined(Role::Paper, 1.0));
        let is_own = home == tank.at && tank.taken_over() > 0;
        let whose = if is_own { frame.word("own") } else { frame.about("users", home) };
        layers.push((area, Label::new(whose, frame.font - 1.0, Role::OnEpoch).bold()));
    }
    let failing = pour(if region.runs { region.rate.errors - spilled } else { region.rate.requests });
    if failing.height > 0.0 {
        let worst = tank.layers.iter().max_by_key(|(_, rate)| rate.errors).map_or(tank.at, |(home, _)| *home);
        sheet.push(rounded(failing, 0.0).filled(hue(worst)).faded(0.3));
    }
    if region.rate.errors > spilled {
        layers.push((
            failing,
            Label::new(frame.counted("failing", region.rate.errors - spilled), frame.font - 1.0, Role::Ink).bold(),
        ));
    }
    if !region.runs {
        sheet.hatch(vessel);
    }
    layers
}

/// Draws the walls, with the capacity on the rim and the name below.
fn draw_walls(sheet: &mut Sheet, frame: &Frame<'_>, region: &RegionTraffic, vessel: Area) {
    let (ink, rim) = (if region.runs { Role::Ink } else { Role::Muted }, Point::new(vessel.middle().x, vessel.top));
    let corners =
        [(0.0, 0.0), (0.0, 1.0), (1.0, 1.0), (1.0, 0.0)].map(|(x, y)| vessel.corner().by(x * vessel.width, y * vessel.height));
    sheet.push(Shape::polyline(corners.into()).outlined(ink, 3.0));
    if region.runs {
        sheet.push(Shape::line(corners[0], corners[3]).stroked(ink, 1.5, Dash::Dashed));
        let texts = ["capacity", "capacity.short"].map(|key| frame.counted(key, region.capacity));
        let chip = Chip::fitting(texts, Fill::Hollow(Role::Ink), vessel.width + frame.gap * 0.5, frame.font * 1.55);
        chip.map(|chip| chip.draw(sheet, rim, Anchor::Middle));
    }
    let name = Label::new(frame.name(region.node), frame.font + 1.0, ink).bold().within(vessel.width + frame.gap - 4.0);
    sheet.write(&name, rim.by(0.0, vessel.height + frame.font * 1.1), Anchor::Middle);
}

/// Writes the load above a tank. That of the subject is a sum of its own users and the others.
fn draw_sum(sheet: &mut Sheet, frame: &Frame<'_>, tank: &Tank<'_>, vessel: Area, is_subject: bool) {
    let requests = tank.region.rate.requests;
    let mut terms = Vec::new();
    if is_subject && tank.taken_over() > 0 {
        let others = if let [_, (home, _)] = tank.layers[..] { hue(home) } else { Role::Ink };
        let [own, moved] = [tank.own().requests, tank.taken_over()].map(|n| frame.count(n));
        terms = vec![(own, hue(tank.at)), ("+".to_owned(), Role::Ink), (moved, others), ("=".to_owned(), Role::Ink)];
    }
    terms.push((frame.counted("rate", requests), if tank.region.runs { Role::Ink } else { Role::Muted }));
    let width =
        |size: f64| terms.iter().map(|(text, role)| Label::new(text, size, *role).bold().width() + size * 0.2).sum::<f64>();
    let left = vessel.left - frame.gap / 2.0 + 2.0;
    let room = if is_subject { frame.inset.left - 4.0 - left } else { vessel.width + frame.gap - 4.0 };
    let size = (frame.font * 1.55).min(12.0 * room / width(12.0)).floor().max(12.0);
    let y = (frame.level(requests) - 2.0).min(vessel.top - frame.font * 0.8) - size * 0.75;
    let mut x = (vessel.middle().x - width(size) / 2.0).min(left + room - width(size)).max(left);
    for (text, role) in &terms {
        let label = Label::new(text, size, *role).bold();
        sheet.write(&label, Point::new(x + (label.width() + size * 0.2) / 2.0, y), Anchor::Middle);
        x += label.width() + size * 0.2;
    }
}

/// Says in a tank that its region does not run, or is drained, failing or slow.
fn draw_condition(sheet: &mut Sheet, frame: &Frame<'_>, region: &RegionTraffic, vessel: Area) {
    let at = Point::new(vessel.middle().x, vessel.middle().y.max(vessel.bottom() - frame.font * 4.4));
    if region.runs {
        let texts = conditions::labels(frame.lang(), region).into_iter().take(conditions::faults(region));
        let chip = Chip::fitting(texts, Fill::Hollow(Role::Ink), vessel.width - 4.0, frame.font * 1.55);
        chip.and_then(|chip| chip.place(sheet, &[(Point::new(at.x, vessel.bottom() - frame.font * 1.2), Anchor::Middle)]));
        return;
    }
    let status = words::status(frame.lang(), frame.input.status(region.node));
    let label = Label::new(status, frame.font + 1.0, Role::Ink).bold().flowed(vessel.width - 4.0);
    let (at, radius) = (at.by(0.0, -frame.font * 0.2), frame.font * 0.8);
    if sheet.label(&label, &[(at.by(0.0, radius + 3.0 + label.height() / 2.0), Anchor::Middle)]).is_some() {
        draw_result(sheet, at, radius, true);
    }
}
