//! Labels next to nodes: a card per region, the names of users, and details on hover. No label covers another label or
//! a node.

use super::room::{Area, Room};
use super::{Frame, TRAFFIC, says};
use crate::base::NodeId;
use crate::base::sorted;
use crate::drawing::geometry::Point;
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Anchor, Role, Scene, Shape, Text};
use crate::drawing::selectable::Selectable;
use crate::systems::router::conditions;
use crate::systems::router::traffic::{PLACES, RegionTraffic, UsersTraffic, place_name};
use crate::words::render::count;
use crate::words::{self, Lang};
use std::cmp::Reverse;

const SIZE: f64 = 12.0;
const LINE: f64 = 16.0;
const PADDING: f64 = 6.0;
/// Above the first line and beneath the last one together.
const EDGES: f64 = 4.0;
/// Between a name and the figure at the right of its line.
const BETWEEN: f64 = 14.0;
/// With more regions than this on a wide stage, cards have one line, and a second one for what is wrong.
const FEW: usize = 8;
/// On a lower map, all cards have one line.
const LOW: f64 = 170.0;
/// The most groups of users that are named on a narrow stage.
const FEW_NAMES: usize = 4;

/// The contents of a card.
#[derive(Clone)]
struct Card {
    title: String,
    /// At the right end of the first line.
    figure: (String, Role),
    lines: Vec<(String, Role)>,
}

impl Card {
    fn size(&self) -> (f64, f64) {
        let wide = |text: &str| Text::width_of(text, SIZE);
        let figure = if self.figure.0.is_empty() { 0.0 } else { BETWEEN + wide(&self.figure.0) * Text::BOLD };
        let first = wide(&self.title) * Text::BOLD + figure;
        let width = self.lines.iter().map(|(text, _)| wide(text)).fold(first, f64::max);
        (width + 2.0 * PADDING + 3.0, (self.lines.len() as f64 + 1.0) * LINE + EDGES)
    }

    /// With no more than so many lines beneath the first.
    fn cut(&self, lines: usize) -> Card {
        Card { lines: self.lines.iter().take(lines).cloned().collect(), ..self.clone() }
    }

    fn draw(self, scene: &mut Scene, (left, top, right, bottom): Area, rim: Role) {
        let ground = Shape::rect(Point::new(left, top), right - left, bottom - top, 5.0).filled(Role::Paper);
        scene.push(ground.outlined(rim, 1.0));
        let at = |x: f64, line: usize| Point::new(x, top + (EDGES + LINE) / 2.0 + LINE * line as f64);
        let text = |x: f64, line: usize, text: String| Shape::text(at(x, line), text, SIZE);
        scene.push(text(left + PADDING, 0, self.title).anchored(Anchor::Start).bold());
        let (figure, role) = self.figure;
        if !figure.is_empty() {
            scene.push(text(right - PADDING, 0, figure).filled(role).anchored(Anchor::End).bold());
        }
        for (n, (line, role)) in self.lines.into_iter().enumerate() {
            scene.push(text(left + PADDING, n + 1, line).filled(role).anchored(Anchor::Start));
        }
    }
}

/// Draws all cards and names for which there is room.
pub(super) fn draw(scene: &mut Scene, frame: &Frame<'_>, mut room: Room, link_names: Vec<(Point, String)>) {
    let traffic = frame.input.traffic;
    let beneath = scene.shapes.len();
    draw_pointed(scene, frame, &mut room);
    let is_pointed = |node: NodeId| frame.points_at(Selectable::Node(node));
    let mut regions: Vec<&RegionTraffic> =
        traffic.regions.iter().filter(|region| frame.sees(region.node) && !is_pointed(region.node)).collect();
    sorted::sort_by_key(&mut regions, |region| (!is_troubled(frame, region), Reverse(region.rate.requests), region.node));
    let is_short = frame.stage.is_narrow() || regions.len() > FEW;
    let is_low = frame.stage.bottom - frame.stage.top < LOW;
    for region in regions {
        let card = region_card(frame, region);
        let rim = if is_troubled(frame, region) { Role::Ink } else { Role::Line };
        let most = if !is_short { card.lines.len() } else { usize::from(is_troubled(frame, region) && !is_low) };
        let card = if is_short { Card { lines: card.lines[1..].to_vec(), ..card } } else { card };
        // On a card of one line, a fault takes the place of the rate.
        let fault = conditions::labels(frame.input.options.lang, region).into_iter().next().filter(|_| region.runs);
        let brief = Card { figure: fault.map_or(card.figure.clone(), |fault| (fault, Role::Ink)), ..card.cut(0) };
        let found = (0..=most).rev().find_map(|lines| {
            let card = if lines == 0 { brief.clone() } else { card.cut(lines) };
            room.find(frame.spots[region.node.index()], card.size(), &[5.0, 14.0]).map(|area| (card, area))
        });
        if let Some((card, area)) = found {
            draw_with_line(scene, &mut room, frame.spots[region.node.index()], (area, card), rim);
        } else if traffic.regions.len() <= FEW {
            let name = Card { figure: (String::new(), Role::Ink), ..card.cut(0) };
            let has_fault = brief.figure.1 != TRAFFIC;
            draw_farther(
                scene,
                &mut room,
                frame.spots[region.node.index()],
                has_fault.then_some(brief).into_iter().chain([name]),
                rim,
            );
        }
    }
    link_names.into_iter().for_each(|name| draw_link_name(scene, &mut room, name));
    // Users without an address have no band that could show their errors.
    for users in traffic.users.iter().filter(|users| users.unresolved > 0 && frame.sees(users.node) && !is_pointed(users.node)) {
        let card = users_card(frame, users);
        if let Some(area) = room.find(frame.spots[users.node.index()], card.size(), &[5.0, 14.0]) {
            room.take(area);
            card.draw(scene, area, Role::Ink);
        }
    }
    if !frame.stage.is_narrow() || traffic.users.len() <= FEW_NAMES {
        draw_names(scene, frame, &mut room);
    }
    scene.shapes.insert(beneath, Shape::hatch(room.leaders).outlined(Role::Muted, 1.0));
}

/// The first of these cards that fits into a crowded part of the map.
fn draw_farther(scene: &mut Scene, room: &mut Room, spot: Placement, mut cards: impl Iterator<Item = Card>, rim: Role) {
    let place = |size| room.find(spot, size, &[5.0, 14.0, 24.0]).or_else(|| room.find_farther(spot, size));
    if let Some(placed) = cards.find_map(|card| Some((place(card.size())?, card))) {
        draw_with_line(scene, room, spot, placed, rim);
    }
}

/// Draws a card, and a line from it to its node.
fn draw_with_line(scene: &mut Scene, room: &mut Room, spot: Placement, (area, card): (Area, Card), rim: Role) {
    let end = Point::new(spot.center.x.clamp(area.0, area.2), spot.center.y.clamp(area.1, area.3));
    let start = spot.center.along(spot.center.direction(end), spot.radius + 1.0);
    room.leaders.push((start, end));
    room.take(area);
    card.draw(scene, area, rim);
}

/// Writes a name beside the middle of a faulty link.
fn draw_link_name(scene: &mut Scene, room: &mut Room, (center, name): (Point, String)) {
    let spot = Placement { center, radius: 7.0 };
    if let Some(area) = room.find(spot, (Text::width_of(&name, SIZE) * Text::BOLD, SIZE + 2.0), &[3.0]) {
        room.take(area);
        scene.push(Shape::text(Point::new(area.0, (area.1 + area.3) / 2.0), name, SIZE).anchored(Anchor::Start).bold().rimmed());
    }
}

/// The names of places where users live, unless a region there has the same.
fn draw_names(scene: &mut Scene, frame: &Frame<'_>, room: &mut Room) {
    let traffic = frame.input.traffic;
    let mut told: Vec<u8> = traffic.regions.iter().map(|region| region.place).collect();
    for users in traffic.users.iter().filter(|users| frame.sees(users.node)) {
        if told.contains(&users.place) {
            continue;
        }
        let name = place_name(frame.input.options.lang, users.place);
        let size = (Text::width_of(name, SIZE), SIZE + 2.0);
        if let Some(area) = room.find(frame.spots[users.node.index()], size, &[3.0]) {
            room.take(area);
            told.push(users.place);
            let at = Point::new(area.0, (area.1 + area.3) / 2.0);
            scene.push(Shape::text(at, name, SIZE).filled(Role::Muted).anchored(Anchor::Start).rimmed());
        }
    }
}

/// The cards of what is pointed at come first, and are there in any case.
fn draw_pointed(scene: &mut Scene, frame: &Frame<'_>, room: &mut Room) {
    let traffic = frame.input.traffic;
    let mut seen = Vec::new();
    for thing in [frame.selected, frame.focused, frame.hovered].into_iter().flatten() {
        let Selectable::Node(node) = thing else { continue };
        let is_out_of_view = || frame.input.is_on_map(node) && !frame.sees(node);
        if seen.contains(&node) || node.index() >= frame.spots.len() || is_out_of_view() {
            continue;
        }
        seen.push(node);
        let card = if let Some(region) = traffic.regions.iter().find(|region| region.node == node) {
            region_card(frame, region)
        } else if let Some(users) = traffic.users.iter().find(|users| users.node == node) {
            users_card(frame, users)
        } else if let Some(at) = traffic.checkers.iter().position(|checker| checker.node == node) {
            checker_card(frame, at)
        } else {
            Card { title: says::service_in_short(frame.input, node), figure: status_figure(frame, node), lines: Vec::new() }
        };
        let (spot, size) = (frame.spots[node.index()], card.size());
        let area = room.find(spot, size, &[8.0, 16.0, 30.0]).unwrap_or_else(|| room.force(spot, size));
        room.take(area);
        card.draw(scene, area, Role::Ink);
    }
}

/// Whether there is something to be said of a region beside its load.
fn is_troubled(frame: &Frame<'_>, region: &RegionTraffic) -> bool {
    !frame.runs(region.node)
        || !region.is_healthy
        || !conditions::labels(frame.input.options.lang, region).is_empty()
        || region.rate.errors > 0
        || region.votes() < region.voters
}

/// A region: its name and rate, its AWS name, and then what is wrong with it, or its load.
fn region_card(frame: &Frame<'_>, region: &RegionTraffic) -> Card {
    let (lang, place) = (frame.input.options.lang, &PLACES[usize::from(region.place)]);
    let say = |key: &str, args: &[(&str, &str)]| (words::format(lang, key, args), Role::Ink);
    let mut lines = vec![(place.code.to_owned(), Role::Muted)];
    // The cause comes first, because a small card has room for one line only.
    let conditions = conditions::labels(lang, region);
    if !conditions.is_empty() {
        lines.push((conditions.join(", "), Role::Ink));
    }
    if region.votes() < region.voters {
        lines.push((says::votes(frame.input, region), Role::Ink));
    }
    if region.rate.errors > 0 {
        lines.push((errors(lang, region.rate.errors), Role::Ink));
    }
    if region.is_overloaded() || (lines.len() == 1 && frame.runs(region.node)) {
        lines.push(say("router.map.percent", &[("percent", &count(lang, region.load_percent()))]));
    }
    lines.extend(says::share(frame.input, "router.map.share", region).map(|line| (line, Role::Ink)));
    let figure =
        if frame.runs(region.node) { (rate(lang, region.rate.requests), TRAFFIC) } else { status_figure(frame, region.node) };
    Card { title: words::node_name(lang, region.node, frame.input.names.nodes), figure, lines }
}

fn users_card(frame: &Frame<'_>, users: &UsersTraffic) -> Card {
    let lang = frame.input.options.lang;
    let all = users.rate();
    let mut lines: Vec<(String, Role)> = says::flows(frame.input, users)
        .split(", ")
        .filter(|flow| !flow.is_empty())
        .map(|flow| (flow.to_owned(), Role::Ink))
        .collect();
    if users.unresolved > 0 {
        lines.push((words::word(lang, "router.map.unresolved").to_owned(), Role::Ink));
    }
    if all.errors > 0 {
        lines.push((errors(lang, all.errors), Role::Ink));
    }
    Card {
        title: words::node_name(lang, users.node, frame.input.names.nodes),
        figure: (rate(lang, all.requests), TRAFFIC),
        lines,
    }
}

fn rate(lang: Lang, requests: u32) -> String {
    words::format(lang, "router.map.rate", &[("requests", &count(lang, requests.into()))])
}

fn errors(lang: Lang, errors: u32) -> String {
    words::format(lang, "router.map.errors", &[("errors", &count(lang, errors.into()))])
}

fn checker_card(frame: &Frame<'_>, at: usize) -> Card {
    let (lang, node) = (frame.input.options.lang, frame.input.traffic.checkers[at].node);
    let lines = vec![(conditions::vote(lang, frame.input.traffic, at), Role::Ink)];
    Card { title: words::node_name(lang, node, frame.input.names.nodes), figure: status_figure(frame, node), lines }
}

/// The status of a node that is not running; nothing for a running node.
fn status_figure(frame: &Frame<'_>, node: NodeId) -> (String, Role) {
    let status = if frame.runs(node) { "" } else { words::status(frame.input.options.lang, frame.status(node)) };
    (status.to_owned(), Role::Ink)
}
