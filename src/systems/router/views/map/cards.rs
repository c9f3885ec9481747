//! Labels next to nodes: a card per region, the names of users, and details on hover. The subject chooses its place first.

use super::bands::Band;
use super::{Frame, TRAFFIC, says};
use crate::base::{NodeId, sorted};
use crate::drawing::card::Card;
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::systems::router::conditions;
use crate::systems::router::failover::CHECKS_HUE;
use crate::systems::router::traffic::{PLACES, Rate, RegionTraffic, UsersTraffic, place_name};
use crate::words::{self, render};
use std::cmp::Reverse;

/// With more regions than this, a card stands right beside its region or is left out.
const FEW: usize = 8;
/// The distances from its node that a card tries, pixels.
const GAPS: [f64; 6] = [14.0, 6.0, 24.0, 36.0, 50.0, 70.0];

/// Draws all cards and names for which there is room. Only a card that is pointed at may cover one of `routes`.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, routes: &[Band], link_names: Vec<(Point, String)>) {
    let (traffic, beneath) = (frame.input.traffic, sheet.scene().shapes.len());
    let is_pointed = |node: &NodeId| frame.points_at(Selectable::Node(*node));
    let pointed = (0..frame.spots.len() as u16).map(NodeId).filter(is_pointed);
    let pointed = pointed.filter(|node| frame.sees(*node) || !frame.input.is_on_map(*node));
    let mut leaders: Vec<_> = pointed.map(|node| draw_pointed(sheet, frame, node)).collect();
    routes.iter().flat_map(|band| band.way.points()).for_each(|at| sheet.reserve(Area::around(at, 3.0, 3.0)));

    let mut named: Vec<u8> = traffic.regions.iter().map(|region| region.place).collect();
    // More names than these could leave no place for the subject's card.
    if routes.len() <= 2 {
        draw_names(sheet, frame, &mut named, Some(routes));
    }

    let is_open = |node| frame.sees(node) && !is_pointed(&node);
    let mut regions: Vec<_> = traffic.regions.iter().filter(|region| is_open(region.node)).collect();
    sorted::sort_by_key(&mut regions, |it| (!frame.is_subject(it), !frame.is_troubled(it), Reverse(it.rate.requests), it.node));
    leaders.extend(regions.into_iter().filter_map(|region| draw_region(sheet, frame, region)));
    for (center, name) in link_names {
        write_near(sheet, &Label::new(name, 12.0, Role::Ink).bold(), Placement { center, radius: 7.0 });
    }
    // Users without an address have no band that could show their errors.
    for users in traffic.users.iter().filter(|users| users.unresolved > 0 && is_open(users.node)) {
        let (card, spot) = (users_card(frame, users), frame.spots[users.node.index()]);
        leaders.extend(sheet.room.near(spot, card.size(), &GAPS[..2]).map(|area| attach(sheet, &card, area, spot)));
    }
    sheet.room.landmarks.extend(traffic.users.iter().map(|users| frame.spots[users.node.index()].center));
    draw_names(sheet, frame, &mut named, Some(routes));
    if frame.stage.is_large() || traffic.users.len() <= if frame.stage.is_narrow() { 4 } else { FEW } {
        draw_names(sheet, frame, &mut named, None);
    }
    sheet.scene().shapes.insert(beneath, Shape::hatch(leaders).outlined(Role::Ink, 1.0));
}

/// Draws a card, and returns the line to its node.
fn attach(sheet: &mut Sheet, card: &Card, area: Area, Placement { center, radius }: Placement) -> (Point, Point) {
    card.draw(sheet, area, Anchor::Start);
    let end = area.nearest(center);
    sheet.reserve(area.inset(-3.0));
    sheet.reserve(Area::around(center, 1.0, 1.0).union(Area::around(end, 1.0, 1.0)));
    (center.along(center.direction(end), radius + 1.0), end)
}

/// Draws the fullest form of a region's card that has a place nearer to this region than to any other.
fn draw_region(sheet: &mut Sheet, frame: &Frame<'_>, region: &RegionTraffic) -> Option<(Point, Point)> {
    let (spot, is_subject) = (frame.spots[region.node.index()], frame.is_subject(region));
    let size = if frame.stage.is_large() { 14.0 } else { 12.0 };
    let mut large = region_card(frame, region, size + if is_subject && !frame.stage.is_narrow() { 5.0 } else { 0.0 });
    let has_dots = is_subject && region.runs && frame.stage.is_large() && frame.headline.routes.is_empty();
    large.lines.extend(has_dots.then(|| Label::new(" ", 15.0, Role::Ink)));
    let small = region_card(frame, region, size);
    let cut = |lines: usize| Card { lines: small.lines[..lines].to_vec(), ..small.clone() };
    let name = Card::new(small.fill, small.title.clone());
    let stacked = Card { lines: vec![small.value.clone()], ..name.clone() };
    let forms = [large].into_iter().chain((0..=small.lines.len()).rev().map(cut)).chain([stacked, name]);
    let gaps = if is_subject || frame.input.traffic.regions.len() <= FEW { &GAPS[..] } else { &GAPS[1..2] };
    let placed = forms.enumerate().filter_map(|(n, card)| Some((sheet.room.near(spot, card.size(), gaps)?, n, card)));
    let clear = placed.clone().find(|(area, ..)| sheet.room.strangers(spot.center, *area) == 0);
    let (area, form, card) = clear.or_else(|| placed.last())?;
    let leader = attach(sheet, &card, area, spot);
    if has_dots && form == 0 {
        draw_votes(sheet, region, area);
    }
    Some(leader)
}

/// Draws a dot for each checker in a card's last line, filled if it votes healthy.
fn draw_votes(sheet: &mut Sheet, region: &RegionTraffic, card: Area) {
    let (hue, pitch) = (Role::epoch(CHECKS_HUE.into()), ((card.width - 14.0) / region.health.len() as f64).min(14.0));
    for (n, is_healthy) in region.health.iter().enumerate() {
        let dot = Shape::circle(Point::new(card.left + 7.0 + pitch * (n as f64 + 0.5), card.bottom() - 13.0), pitch * 0.35);
        sheet.push(dot.filled(if *is_healthy { hue } else { Role::Paper }).outlined(hue, 1.2));
    }
}

fn write_near(sheet: &mut Sheet, label: &Label, spot: Placement) -> Option<Area> {
    let area = sheet.room.near(spot, (label.width() + 1.0, label.height() + 1.0), &[3.0, 7.0, 11.0])?;
    sheet.label(label, &[(area.middle(), Anchor::Middle)])
}

/// Names the places that are not `named` yet: in bold those of the users on `routes`, or else those of all users.
fn draw_names(sheet: &mut Sheet, frame: &Frame<'_>, named: &mut Vec<u8>, routes: Option<&[Band]>) {
    let is_meant = |node| frame.sees(node) && routes.is_none_or(|routes| routes.iter().any(|band| band.users == node));
    let size = if frame.stage.is_large() { 13.0 } else { 12.0 };
    for users in frame.input.traffic.users.iter().filter(|users| is_meant(users.node)) {
        let label = |role| Label::new(place_name(frame.input.lang(), users.place), size, role);
        let label = if routes.is_some() { label(Role::Ink).bold() } else { label(Role::Muted) };
        if !named.contains(&users.place) && write_near(sheet, &label, frame.spots[users.node.index()]).is_some() {
            named.push(users.place);
        }
    }
}

/// Draws the card of a node that is pointed at, if need be over other nodes.
fn draw_pointed(sheet: &mut Sheet, frame: &Frame<'_>, node: NodeId) -> (Point, Point) {
    let (input, traffic) = (frame.input, frame.input.traffic);
    let status = if frame.runs(node) { "" } else { words::status(input.lang(), frame.status(node)) };
    let card = if let Some(region) = traffic.regions.iter().find(|region| region.node == node) {
        region_card(frame, region, if frame.stage.is_large() { 17.0 } else { 12.0 })
    } else if let Some(users) = traffic.users.iter().find(|users| users.node == node) {
        users_card(frame, users)
    } else if let Some(at) = traffic.checkers.iter().position(|checker| checker.node == node) {
        plain_card(input.name(node), status, vec![conditions::vote(input.lang(), traffic, at)])
    } else {
        plain_card(says::service_in_short(input, node), status, Vec::new())
    };
    let (spot, (width, height)) = (frame.spots[node.index()], card.size());
    let area = sheet.room.near(spot, (width, height), &GAPS).unwrap_or_else(|| {
        let limits = frame.stage.area.split_top(frame.stage.corner.top).0.inset(3.0);
        let below = Area { left: spot.center.x, top: spot.center.y + 14.0, width, height: height.min(limits.height) };
        let shift = limits.pull(below);
        Area { left: below.left + shift.x, top: below.top + shift.y, ..below }
    });
    attach(sheet, &card, area, spot)
}

fn plain_card(title: String, value: &str, lines: Vec<String>) -> Card {
    let label = |text: &str| Label::new(text, 12.0, Role::Ink);
    let lines = lines.iter().map(|line| label(line)).collect();
    Card { fill: Fill::Hollow(Role::Ink), title: label(&title).bold(), value: label(value).bold(), lines }
}

fn region_card(frame: &Frame<'_>, region: &RegionTraffic, size: f64) -> Card {
    let (input, small) = (frame.input, (size - 4.0).max(12.0));
    let (fill, ink, value) = if frame.runs(region.node) {
        let rims = [(frame.is_troubled(region), Role::Ink), (frame.is_subject(region), TRAFFIC)];
        let rim = rims.iter().find(|(applies, _)| *applies).map_or(Role::Line, |(_, rim)| *rim);
        (Fill::Hollow(rim), Role::Ink, Label::new(counted(frame, "rate", region.rate.requests), size, TRAFFIC))
    } else {
        (
            Fill::Solid(Role::Ink),
            Role::Paper,
            Label::new(words::status(input.lang(), frame.status(region.node)), size, Role::Paper),
        )
    };
    let routes = frame.headline.routes.iter().filter(|route| route.region == region.node);
    let lines = region_lines(frame, region).into_iter().map(|line| Label::new(line, small, ink));
    let lines = routes.map(|route| Label::new(route.text(input), small, ink).bold()).chain(lines).collect();
    Card { fill, title: Label::new(input.name(region.node), size, ink).bold(), value: value.bold(), lines }
}

/// The lines below a region's name. The cause of its trouble comes first, because a small card loses the last ones.
fn region_lines(frame: &Frame<'_>, region: &RegionTraffic) -> Vec<String> {
    let (input, Rate { requests, errors }) = (frame.input, region.rate);
    let has_room = !frame.stage.is_narrow() && input.traffic.regions.len() <= FEW;
    let is_pointed = frame.points_at(Selectable::Node(region.node));
    let is_full = is_pointed || (has_room && !input.options.is_short());
    let before = input.traffic.regions.iter().zip(&frame.before).find(|(other, _)| other.node == region.node);
    let before = before.map(|(_, rate)| rate.requests).filter(|before| has_room && before.abs_diff(requests) > before / 8);
    let is_judged = region.votes() < region.voters || (frame.is_subject(region) && frame.headline.routes.is_empty());
    let has_load = region.runs && requests > 0 && (is_full || region.is_overloaded());
    let lines = [
        Some(conditions::labels(input.lang(), region).join(", ")).filter(|line| !line.is_empty()),
        (errors > 0).then(|| counted(frame, "errors", errors)),
        before.map(|before| counted(frame, "was", before)),
        has_load.then(|| counted(frame, "percent", region.load_percent())),
        says::share(input, "router.map.share", region).filter(|_| has_room || is_pointed),
        is_full.then(|| PLACES[usize::from(region.place)].code.to_owned()),
        is_judged.then(|| says::votes(input, region)),
    ];
    lines.into_iter().flatten().collect()
}

fn users_card(frame: &Frame<'_>, users: &UsersTraffic) -> Card {
    let Rate { requests, errors } = users.rate();
    let mut lines: Vec<String> = says::flows(frame.input, users).split(", ").map(str::to_owned).collect();
    lines.extend((users.unresolved > 0).then(|| frame.input.word("unresolved")));
    lines.extend((errors > 0).then(|| counted(frame, "errors", errors)));
    plain_card(frame.input.name(users.node), &counted(frame, "rate", requests), lines)
}

fn counted(frame: &Frame<'_>, key: &str, n: impl Into<u64>) -> String {
    frame.input.say(key, &[("n", &render::count(frame.input.lang(), n.into()))])
}
