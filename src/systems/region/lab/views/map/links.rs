//! The replication links with their lag, and the ways of users who are served in another place than their own.

use super::{DATA, FEW, Frame, Stage, regions};
use crate::checks::ledger::Lag;
use crate::core::config::Mode;
use netsplit_base::sorted;
use netsplit_contract::inspect::LinkView;
use netsplit_contract::shared_fault;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::rift::Rift;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_router::core::places::round_trip_us;
use netsplit_router::views::map::way::curve;
use netsplit_words as words;

/// The color of users.
const USERS: Role = Role::Epoch(2);
/// The most links that get a label.
const LABELS_UP_TO: usize = 6;
/// The positions that a label tries on its line, as shares of the length.
const STOPS: [f64; 9] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82];

/// The link between two regions, in the direction with the greater lag.
struct Link {
    from: u8,
    to: u8,
    lag: Lag,
    is_cut: bool,
    /// Whether it is cut, or one of its regions does not work.
    is_blocked: bool,
    /// Another fault, such as loss or delay.
    fault: Option<String>,
    line: Vec<Point>,
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, stage: &Stage, rift: Option<&Rift>) {
    let faults = shared_fault::remove(frame.run, frame.run.links_beside_cuts());
    let mut links: Vec<Link> = pairs(frame).into_iter().map(|pair| Link::new(frame, stage, pair, &faults)).collect();
    if stage.is_playground() {
        // The label of a long link could lie on a shorter one.
        sorted::sort_by_key(&mut links, |link| link.line[0].distance(link.line[link.line.len() - 1]) as u32);
    }
    sorted::sort_by_key(&mut links, |link| (!link.is_blocked, link.fault.is_none()));
    let is_crowded = links.len() > 3;
    for link in links.iter().rev() {
        link.draw(sheet, rift, is_crowded);
    }
    let moves = if stage.is_playground() { Vec::new() } else { draw_users(sheet, frame, stage) };
    for link in links.iter().filter(|link| link.is_cut && rift.is_none()).take(LABELS_UP_TO) {
        let at = along(&link.line, 0.75);
        if sheet.is_free(Area::around(at, 5.5, 5.5)) {
            sheet.push(Shape::circle(at, 11.0).filled(Role::Paper));
            sheet.cross(at, 5.5);
        }
    }
    let mut written: Vec<String> = Vec::new();
    for link in &links {
        let mut texts = link.texts(frame);
        texts.truncate(if is_crowded && link.lag.waiting == 0 { 1 } else { usize::MAX });
        // In a playground, the lanes show the usual lag.
        let is_first_backlog = link.is_blocked && link.lag.waiting > 0 && written.is_empty();
        let is_news = !stage.is_playground() || link.fault.is_some() || is_first_backlog;
        let is_wanted = is_news && (!is_crowded || (written.len() < LABELS_UP_TO && !written.contains(&texts[0])));
        let is_large = !stage.is_narrow() && !is_crowded && !stage.is_playground();
        let area = is_wanted.then(|| link.draw_label(sheet, &texts, is_large)).flatten();
        written.extend(area.map(|_| texts[0].clone()));
        let [from, to] = [link.from, link.to].map(|region| frame.config.node(region));
        let text = || words::link_words(frame.options.lang, &texts[0], from, to, &frame.names);
        sheet.describe(area.unwrap_or(Area::around(along(&link.line, 0.5), 4.0, 4.0)), || Selectable::Link(from, to).id(), text);
    }
    for (line, text) in moves {
        let places = STOPS.map(|share| [20.0, -20.0].map(|down| (along(&line, share).by(0.0, down), Anchor::Middle)));
        sheet.label(&Label::new(text, 12.0, Role::Ink).bold(), places.as_flattened());
    }
}

/// The links that carry writes. Of many regions, only the links of one: the selected one, one in trouble, or the first.
fn pairs(frame: &Frame<'_>) -> Vec<(u8, u8)> {
    let (regions, writer) = (frame.config.regions(), frame.writer());
    let first_that = |test: &dyn Fn(u8) -> bool| regions.iter().find(|region| test(*region));
    let hub = (regions.len() as usize > FEW).then(|| {
        let selected = first_that(&|region| frame.is_selected(region));
        selected.or(writer).or_else(|| first_that(&|region| regions::is_troubled(frame, region))).unwrap_or(0)
    });
    let waits = |from, to| frame.checks.ledger.lag(from, to, frame.now_us).waiting > 0;
    let is_used = |&(one, other): &(u8, u8)| {
        let ends_at = |region: Option<u8>| region.is_none_or(|region| region == one || region == other);
        ends_at(hub) && (ends_at(writer) || frame.cuts(one, other) > 0 || waits(one, other) || waits(other, one))
    };
    regions.iter().flat_map(|other| (0..other).map(move |one| (one, other))).filter(is_used).collect()
}

/// The point at a share of a line's pieces.
fn along(line: &[Point], share: f64) -> Point {
    let position = share * (line.len() - 1) as f64;
    let at = (position as usize).min(line.len() - 2);
    line[at].towards(line[at + 1], position - at as f64)
}

/// A curve that bows to the north, or with a negative `bow` to the south, as far as the stage allows.
fn arc(stage: &Stage, from: Point, to: Point, bow: f64) -> Vec<Point> {
    let middle = from.towards(to, 0.5).y;
    let room = if bow > 0.0 { middle - stage.area.top - 13.0 } else { stage.area.bottom() - middle - 16.0 };
    let most = room.max(0.0) / from.distance(to).max(1.0);
    curve(from, to, bow.clamp(-most, most))
}

impl Link {
    fn new(frame: &Frame<'_>, stage: &Stage, (one, other): (u8, u8), faults: &[LinkView]) -> Link {
        let ledger = &frame.checks.ledger;
        let behind = |from, to| (ledger.lag(from, to, frame.now_us).us, ledger.last_delay_us(from, to));
        let (from, to) = if behind(one, other) >= behind(other, one) { (one, other) } else { (other, one) };
        let ends = [one, other].map(|region| frame.config.node(region));
        let fault = faults.iter().find(|link| !link.cut && ends.contains(&link.from) && ends.contains(&link.to));
        let (is_cut, [start, end]) =
            (frame.cuts(one, other) > 0, [one, other].map(|region| stage.spots[usize::from(region)].center));
        // A link bows over the regions between its ends.
        let passes = stage.spots.iter().any(|spot| (spot.center.x - start.x) * (spot.center.x - end.x) < 0.0);
        Link {
            from,
            to,
            lag: ledger.lag(from, to, frame.now_us),
            is_cut,
            is_blocked: is_cut || !frame.works(one) || !frame.works(other),
            fault: fault.map(|link| words::link_fault(frame.options.lang, link, &frame.names)),
            line: arc(stage, start, end, if passes { 0.17 } else { 0.04 }),
        }
    }

    /// Draws the line. If it is cut, it runs from both regions only as far as the rift.
    fn draw(&self, sheet: &mut Sheet, rift: Option<&Rift>, is_crowded: bool) {
        let mut lines = vec![self.line.clone()];
        if let Some(rift) = rift.filter(|_| self.is_cut)
            && rift.stop(&mut lines[0])
        {
            lines.push(self.line.iter().rev().copied().collect());
            rift.stop(&mut lines[1]);
        }
        for line in lines.into_iter().map(Shape::polyline) {
            sheet.push(match (self.is_blocked, &self.fault) {
                (true, _) => line.stroked(Role::Ink, if is_crowded { 1.2 } else { 2.0 }, Dash::Dashed),
                (_, Some(_)) => line.stroked(DATA, 2.0, Dash::Dashed),
                _ => line.outlined(DATA, if is_crowded { 1.5 } else { 3.5 }),
            });
        }
    }

    /// Alternative labels, longest first.
    fn texts(&self, frame: &Frame<'_>) -> Vec<String> {
        let lag = |key| frame.lasting(key, self.lag.us);
        let mut texts = match (self.is_blocked, self.lag.waiting > 0) {
            (true, true) => vec![lag("lag.growing"), lag("lag"), frame.duration(self.lag.us)],
            (true, false) => vec![frame.word(if self.is_cut { "link.cut" } else { "link.down" })],
            _ if frame.mode() == Mode::Strong => {
                let us = round_trip_us(frame.place(self.from), frame.place(self.to));
                vec![frame.lasting("round-trip", us), frame.duration(us)]
            }
            (_, true) => vec![lag("lag"), frame.duration(self.lag.us)],
            (_, false) => match frame.checks.ledger.last_delay_us(self.from, self.to) {
                Some(us) => vec![frame.lasting("lag.last", us), frame.duration(us)],
                None => vec![frame.word("lag.none")],
            },
        };
        if let Some(fault) = &self.fault {
            texts.insert(0, format!("{}, {fault}", texts[0]));
        }
        texts
    }

    /// Draws the longest label that has a free place on the line.
    fn draw_label(&self, sheet: &mut Sheet, texts: &[String], is_large: bool) -> Option<Area> {
        let (fill, height) =
            (if self.is_blocked { Fill::Hollow(Role::Ink) } else { Fill::Solid(DATA) }, if is_large { 26.0 } else { 19.0 });
        // A link between neighbors is too short for a label, which then stands above it.
        let places =
            [0.0, -height, -height - 9.0].map(|down| STOPS.map(|share| (along(&self.line, share).by(0.0, down), Anchor::Middle)));
        let is_short = self.line[0].distance(self.line[self.line.len() - 1]) < 160.0;
        let mut reaches = if is_short { 2..4 } else { 1..2 };
        reaches.find_map(|reach| {
            texts.iter().find_map(|text| Chip::new(text, fill, height).place(sheet, places[..reach].as_flattened()))
        })
    }
}

/// Draws an arrow from each place whose users are served elsewhere. Returns the line and the label of those that DNS has moved.
fn draw_users(sheet: &mut Sheet, frame: &Frame<'_>, stage: &Stage) -> Vec<(Vec<Point>, String)> {
    let (mut drawn, mut moves) = (Vec::new(), Vec::new());
    let routing = &frame.config.routing;
    for (node, place) in routing.users.iter().enumerate().map(|(at, user)| (routing.users(at), user.place)) {
        let region = frame.region_of(node);
        if place == frame.place(region) || drawn.contains(&(place, region)) {
            continue;
        }
        drawn.push((place, region));
        let nearest = frame.nearest(node);
        let (spot, home, is_moved) = (stage.spots[usize::from(region)], stage.spots[usize::from(nearest)], region != nearest);
        let beside = (home.radius + 9.0).copysign(spot.center.x - home.center.x);
        let from = if place == frame.place(nearest) { home.center.by(beside, home.radius) } else { stage.atlas.place(place) };
        let to = spot.center.by((spot.radius + 3.0).copysign(from.x - spot.center.x), spot.radius * 0.8);
        let (line, width) = (arc(stage, from, to, -0.08), if is_moved { 2.0 } else { 1.0 });
        sheet.push(Shape::polyline(line[..line.len() - 1].to_vec()).outlined(USERS, width));
        sheet.arrow(line[line.len() - 2], to, USERS, width, Head::Filled);
        sheet.push(Shape::circle(from, 4.5).filled(Role::Paper).outlined(USERS, 2.0));
        let text = frame.naming("users-go", region);
        let about = || format!("{}: {text}", frame.name(node));
        sheet.describe(Area::around(from, 4.5, 4.5), || Selectable::Node(node).id(), about);
        moves.extend(is_moved.then_some((line, text)));
    }
    moves
}
