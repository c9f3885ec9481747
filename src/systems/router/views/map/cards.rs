//! Labels next to nodes: a card per region, the names of users, and details on hover. No label covers another label or
//! a node.

use super::{Frame, TRAFFIC, says};
use crate::base::NodeId;
use crate::base::sorted;
use crate::drawing::geometry::Point;
use crate::drawing::layout::{NARROW, Placement, ViewOptions};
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

type Area = (f64, f64, f64, f64);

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

/// Tracks occupied areas to prevent overlaps.
struct Room {
    taken: Vec<Area>,
    right: f64,
    bottom: f64,
}

impl Room {
    /// The first free place beside a node, from the right clockwise and then farther away.
    fn find(&self, Placement { center, radius }: Placement, (width, height): (f64, f64), away: &[f64]) -> Option<Area> {
        let beside = |away: &f64| {
            let far = radius + away;
            let (x, y) = (center.x - width / 2.0, center.y - height / 2.0);
            let (left, right) = (center.x - far - width, center.x + far);
            let (above, beneath) = (center.y - far - height, center.y + far);
            let (low, high) = (center.y - radius, center.y + radius - height);
            [
                (right, y),
                (x, beneath),
                (left, y),
                (x, above),
                (right, low),
                (right, high),
                (left, low),
                (left, high),
                (center.x - 8.0, beneath),
                (center.x + 8.0 - width, beneath),
                (center.x - 8.0, above),
                (center.x + 8.0 - width, above),
            ]
        };
        let areas = away.iter().flat_map(beside).map(|(x, y)| (x, y, x + width, y + height));
        areas.into_iter().find(|area| self.is_free(area))
    }

    /// The nearest free place above or beneath a node, moved sideways to stay in the picture.
    fn find_farther(&self, Placement { center, radius }: Placement, (width, height): (f64, f64)) -> Option<Area> {
        let left = (center.x - width / 2.0).min(self.right - 4.0 - width).max(3.0);
        let distances = (1..=20).map(|step| radius + 5.0 * f64::from(step));
        let tops = distances.flat_map(|far| [center.y - far - height, center.y + far]);
        tops.map(|top| (left, top, left + width, top + height)).find(|area| self.is_free(area))
    }

    fn is_free(&self, &(left, top, right, bottom): &Area) -> bool {
        let inside = left >= 3.0 && top >= 3.0 && right <= self.right - 3.0 && bottom <= self.bottom - 1.0;
        inside && !self.taken.iter().any(|other| left < other.2 && other.0 < right && top < other.3 && other.1 < bottom)
    }

    fn take(&mut self, (left, top, right, bottom): Area) {
        self.taken.push((left - 3.0, top - 3.0, right + 3.0, bottom + 3.0));
    }

    /// As near to a node as it goes, whatever it covers.
    fn force(&self, Placement { center, radius }: Placement, (width, height): (f64, f64)) -> Area {
        let left = (center.x - width / 2.0).clamp(3.0, (self.right - 3.0 - width).max(3.0));
        let above = center.y - radius - 10.0 - height;
        let top = if above >= 3.0 { above } else { center.y + radius + 10.0 };
        (left, top, left + width, top + height)
    }
}

/// Draws all cards and names for which there is room.
pub(super) fn draw(scene: &mut Scene, frame: &Frame<'_>) {
    let traffic = frame.input.traffic;
    let around = |spot: &Placement| {
        let (Point { x, y }, r) = (spot.center, spot.radius + 2.0);
        (x - r, y - r, x + r, y + r)
    };
    let taken = frame.spots.iter().map(around).collect();
    let mut room = Room { taken, right: frame.stage.width(), bottom: frame.stage.bottom };
    draw_failover(scene, frame, &mut room);
    draw_pointed(scene, frame, &mut room);
    let is_pointed = |node: NodeId| frame.points_at(Selectable::Node(node));
    let mut regions: Vec<&RegionTraffic> =
        traffic.regions.iter().filter(|region| frame.sees(region.node) && !is_pointed(region.node)).collect();
    sorted::sort_by_key(&mut regions, |region| (!is_troubled(frame, region), Reverse(region.rate.requests), region.node));
    let is_short = frame.stage.is_narrow() || regions.len() > FEW;
    for region in regions {
        let card = region_card(frame, region);
        let rim = if is_troubled(frame, region) { Role::Ink } else { Role::Line };
        let most = if !is_short { card.lines.len() } else { usize::from(is_troubled(frame, region)) };
        let card = if is_short { Card { lines: card.lines[1..].to_vec(), ..card } } else { card };
        // On a card of one line, a fault takes the place of the rate.
        let fault = conditions::labels(frame.input.options.lang, region).into_iter().next().filter(|_| region.runs);
        let brief = Card { figure: fault.map_or(card.figure.clone(), |fault| (fault, Role::Ink)), ..card.cut(0) };
        let found = (0..=most).rev().find_map(|lines| {
            let card = if lines == 0 { brief.clone() } else { card.cut(lines) };
            room.find(frame.spots[region.node.index()], card.size(), &[5.0, 14.0]).map(|area| (card, area))
        });
        if let Some((card, area)) = found {
            room.take(area);
            card.draw(scene, area, rim);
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
    // Users without an address have no band that could show their errors.
    for users in traffic.users.iter().filter(|users| users.unresolved > 0 && frame.sees(users.node) && !is_pointed(users.node)) {
        let card = users_card(frame, users);
        if let Some(area) = room.find(frame.spots[users.node.index()], card.size(), &[5.0, 14.0]) {
            room.take(area);
            card.draw(scene, area, Role::Ink);
        }
    }
    if !frame.stage.is_narrow() {
        draw_names(scene, frame, &mut room);
    }
}

/// The first of these cards that fits into a crowded part of the map, with a line that leads to its node.
fn draw_farther(scene: &mut Scene, room: &mut Room, spot: Placement, mut cards: impl Iterator<Item = Card>, rim: Role) {
    let place = |size| room.find(spot, size, &[5.0, 14.0, 24.0]).or_else(|| room.find_farther(spot, size));
    let Some((area, card)) = cards.find_map(|card| Some((place(card.size())?, card))) else { return };
    let end = Point::new(spot.center.x.clamp(area.0, area.2), spot.center.y.clamp(area.1, area.3));
    let start = spot.center.along(spot.center.direction(end), spot.radius + 1.0);
    scene.push(Shape::line(start, end).outlined(Role::Muted, 1.0));
    room.take(area);
    card.draw(scene, area, rim);
}

/// Whether the South Pacific is large enough for the failover card. Otherwise the legend gives its figures.
pub(super) fn fits_failover(options: &ViewOptions) -> bool {
    options.width >= NARROW && options.height >= 460.0
}

/// The duration of a failover and its parts, in the lower left corner.
fn draw_failover(scene: &mut Scene, frame: &Frame<'_>, room: &mut Room) {
    let (input, lang) = (frame.input, frame.input.options.lang);
    let Some(failover) = input.traffic.failover.filter(|_| fits_failover(input.options)) else { return };
    let region = words::node_name(lang, failover.region, input.names.nodes);
    let title = if failover.is_over { "router.map.moved" } else { "router.map.moving" };
    let card = Card {
        title: words::format(lang, title, &[("region", &*region)]),
        figure: (format!("{} s", count(lang, failover.elapsed.total_s())), TRAFFIC),
        lines: vec![
            (says::wait(input, "router.map.wait.checks", failover.elapsed), Role::Ink),
            (says::wait(input, "router.map.wait.caches", failover.elapsed), Role::Ink),
            (says::wait(input, "router.map.limit", failover.limit), Role::Muted),
        ],
    };
    let ((width, height), left, bottom) = (card.size(), 12.0, room.bottom - 8.0);
    let area = (left, bottom - height, left + width, bottom);
    room.take(area);
    card.draw(scene, area, Role::Ink);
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
        let is_out_of_view = || frame.is_on_map(node) && !frame.sees(node);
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
        lines.push(say("router.map.health", &[("votes", &region.votes().to_string()), ("checkers", &region.voters.to_string())]));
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
