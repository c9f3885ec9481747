//! The replication links with their lag, and the ways of users who are served in another place than their own.

use super::{DATA, FEW, Frame, Stage, regions};
use crate::checks::ledger::Lag;
use crate::core::config::Mode;
use netsplit_base::{NodeId, sorted};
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
/// More links than this are thinner, and have only one label for each text.
const CROWDED_ABOVE: usize = 3;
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

/// The way of users whom DNS has moved to another region than their nearest.
struct Move {
    line: Vec<Point>,
    text: String,
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, stage: &Stage, rift: Option<&Rift>) {
    let links = links(frame, stage);
    for link in links.iter().rev() {
        link.draw(sheet, rift, links.len() > CROWDED_ABOVE);
    }
    let moves = if stage.is_playground() { Vec::new() } else { draw_users(sheet, frame, stage) };
    if rift.is_none() {
        draw_crosses(sheet, &links);
    }
    label_links(sheet, frame, stage, &links);
    for Move { line, text } in moves {
        let mut places = Vec::new();
        for share in STOPS {
            places.push((along(&line, share).by(0.0, 20.0), Anchor::Middle));
            places.push((along(&line, share).by(0.0, -20.0), Anchor::Middle));
        }
        sheet.label(&Label::new(text, 12.0, Role::Ink).bold(), &places);
    }
}

/// The links to draw, the most important first.
fn links(frame: &Frame<'_>, stage: &Stage) -> Vec<Link> {
    let faults = shared_fault::remove(frame.run, frame.run.links_beside_cuts());
    let hub = hub(frame);
    let mut links = Vec::new();
    for other in frame.config.regions().iter() {
        for one in 0..other {
            let is_shown = hub.is_none_or(|hub| hub == one || hub == other);
            if is_shown && is_used(frame, one, other) {
                links.push(Link::new(frame, stage, one, other, &faults));
            }
        }
    }
    if stage.is_playground() {
        // The label of a long link could lie on a shorter one.
        sorted::sort_by_key(&mut links, |link| link.length() as u32);
    }
    sorted::sort_by_key(&mut links, |link| (!link.is_blocked, link.fault.is_none()));
    links
}

/// Among many regions, the only one whose links are shown: the selected one, the writer, one in trouble, or the first.
fn hub(frame: &Frame<'_>) -> Option<u8> {
    let all = frame.config.regions();
    if all.len() as usize <= FEW {
        return None;
    }
    let selected = all.iter().find(|region| frame.is_selected(*region));
    let troubled = all.iter().find(|region| regions::is_troubled(frame, *region));
    Some(selected.or(frame.writer()).or(troubled).unwrap_or(0))
}

/// Whether the link between two regions carries writes, or is cut.
fn is_used(frame: &Frame<'_>, one: u8, other: u8) -> bool {
    if frame.writer().is_none_or(|writer| writer == one || writer == other) || frame.cuts(one, other) > 0 {
        return true;
    }
    let ledger = &frame.checks.ledger;
    ledger.lag(one, other, frame.now_us).waiting > 0 || ledger.lag(other, one, frame.now_us).waiting > 0
}

/// Marks the first links that are cut.
fn draw_crosses(sheet: &mut Sheet, links: &[Link]) {
    const ARM: f64 = 5.5;
    for link in links.iter().filter(|link| link.is_cut).take(LABELS_UP_TO) {
        let at = along(&link.line, 0.75);
        if sheet.is_free(Area::around(at, ARM, ARM)) {
            sheet.push(Shape::circle(at, 2.0 * ARM).filled(Role::Paper));
            sheet.cross(at, ARM);
        }
    }
}

/// Labels the links that have something to say, and makes all of them selectable.
fn label_links(sheet: &mut Sheet, frame: &Frame<'_>, stage: &Stage, links: &[Link]) {
    let is_crowded = links.len() > CROWDED_ABOVE;
    let is_large = !stage.is_narrow() && !is_crowded && !stage.is_playground();
    let mut written: Vec<String> = Vec::new();
    for link in links {
        let mut texts = link.texts(frame);
        if is_crowded && link.lag.waiting == 0 {
            texts.truncate(1);
        }
        // In a playground, the lanes show the usual lag.
        let is_first_backlog = link.is_blocked && link.lag.waiting > 0 && written.is_empty();
        let is_news = !stage.is_playground() || link.fault.is_some() || is_first_backlog;
        let is_surplus = is_crowded && (written.len() >= LABELS_UP_TO || written.contains(&texts[0]));
        let mut target = Area::around(along(&link.line, 0.5), 4.0, 4.0);
        if is_news
            && !is_surplus
            && let Some(label) = link.draw_label(sheet, &texts, is_large)
        {
            target = label;
            written.push(texts[0].clone());
        }
        let from = frame.config.node(link.from);
        let to = frame.config.node(link.to);
        let text = || words::link_words(frame.options.lang, &texts[0], from, to, &frame.names);
        sheet.describe(target, || Selectable::Link(from, to).id(), text);
    }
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
    fn new(frame: &Frame<'_>, stage: &Stage, one: u8, other: u8, faults: &[LinkView]) -> Link {
        let ledger = &frame.checks.ledger;
        let behind = |from, to| (ledger.lag(from, to, frame.now_us).us, ledger.last_delay_us(from, to));
        let (from, to) = if behind(one, other) >= behind(other, one) { (one, other) } else { (other, one) };
        let ends = [one, other].map(|region| frame.config.node(region));
        let fault = faults.iter().find(|link| !link.cut && ends.contains(&link.from) && ends.contains(&link.to));
        let is_cut = frame.cuts(one, other) > 0;
        let start = stage.spots[usize::from(one)].center;
        let end = stage.spots[usize::from(other)].center;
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

    /// The distance between its ends, pixels.
    fn length(&self) -> f64 {
        self.line[0].distance(self.line[self.line.len() - 1])
    }

    /// Draws the line. If it is cut, it runs from both regions only as far as the rift.
    fn draw(&self, sheet: &mut Sheet, rift: Option<&Rift>, is_crowded: bool) {
        let mut from_start = self.line.clone();
        let mut from_end = Vec::new();
        if self.is_cut
            && let Some(rift) = rift
            && rift.stop(&mut from_start)
        {
            from_end = self.line.clone();
            from_end.reverse();
            rift.stop(&mut from_end);
        }
        sheet.push(self.shape(from_start, is_crowded));
        if !from_end.is_empty() {
            sheet.push(self.shape(from_end, is_crowded));
        }
    }

    /// A part of the line, in the look of the link's state.
    fn shape(&self, points: Vec<Point>, is_crowded: bool) -> Shape {
        let line = Shape::polyline(points);
        if self.is_blocked {
            line.stroked(Role::Ink, if is_crowded { 1.2 } else { 2.0 }, Dash::Dashed)
        } else if self.fault.is_some() {
            line.stroked(DATA, 2.0, Dash::Dashed)
        } else {
            line.outlined(DATA, if is_crowded { 1.5 } else { 3.5 })
        }
    }

    /// Alternative labels, longest first.
    fn texts(&self, frame: &Frame<'_>) -> Vec<String> {
        let mut texts = self.lag_texts(frame);
        if let Some(fault) = &self.fault {
            texts.insert(0, format!("{}, {fault}", texts[0]));
        }
        texts
    }

    fn lag_texts(&self, frame: &Frame<'_>) -> Vec<String> {
        let has_backlog = self.lag.waiting > 0;
        if self.is_blocked && has_backlog {
            return vec![
                frame.lasting("lag.growing", self.lag.us),
                frame.lasting("lag", self.lag.us),
                frame.duration(self.lag.us),
            ];
        }
        if self.is_blocked {
            return vec![frame.word(if self.is_cut { "link.cut" } else { "link.down" })];
        }
        let (key, us) = if frame.mode() == Mode::Strong {
            ("round-trip", round_trip_us(frame.place(self.from), frame.place(self.to)))
        } else if has_backlog {
            ("lag", self.lag.us)
        } else if let Some(us) = frame.checks.ledger.last_delay_us(self.from, self.to) {
            ("lag.last", us)
        } else {
            return vec![frame.word("lag.none")];
        };
        vec![frame.lasting(key, us), frame.duration(us)]
    }

    /// Draws the longest label that has a free place on the line.
    fn draw_label(&self, sheet: &mut Sheet, texts: &[String], is_large: bool) -> Option<Area> {
        const SHORT_BELOW: f64 = 160.0;
        let fill = if self.is_blocked { Fill::Hollow(Role::Ink) } else { Fill::Solid(DATA) };
        let height = if is_large { 26.0 } else { 19.0 };
        let mut places = Vec::new();
        self.add_places(&mut places, 0.0);
        if self.length() >= SHORT_BELOW {
            return place_chip(sheet, texts, fill, height, &places);
        }
        // A link between neighbors is too short for a label, which then stands above it.
        for above in [height, height + 9.0] {
            self.add_places(&mut places, above);
            if let Some(area) = place_chip(sheet, texts, fill, height, &places) {
                return Some(area);
            }
        }
        None
    }

    /// Adds the places for a label at a distance above the line.
    fn add_places(&self, places: &mut Vec<(Point, Anchor)>, above: f64) {
        for share in STOPS {
            places.push((along(&self.line, share).by(0.0, -above), Anchor::Middle));
        }
    }
}

/// Draws the first of the texts that has room at one of the places.
fn place_chip(sheet: &mut Sheet, texts: &[String], fill: Fill, height: f64, places: &[(Point, Anchor)]) -> Option<Area> {
    texts.iter().find_map(|text| Chip::new(text, fill, height).place(sheet, places))
}

/// Draws an arrow from each place whose users are served elsewhere. Returns the ways of those that DNS has moved.
fn draw_users(sheet: &mut Sheet, frame: &Frame<'_>, stage: &Stage) -> Vec<Move> {
    const DOT: f64 = 4.5;
    let routing = &frame.config.routing;
    let mut drawn = Vec::new();
    let mut moves = Vec::new();
    for (index, user) in routing.users.iter().enumerate() {
        let node = routing.users(index);
        let region = frame.region_of(node);
        if user.place == frame.place(region) || drawn.contains(&(user.place, region)) {
            continue;
        }
        drawn.push((user.place, region));

        let is_moved = region != frame.nearest(node);
        let width = if is_moved { 2.0 } else { 1.0 };
        let (from, to) = arrow_ends(frame, stage, node, user.place);
        let line = arc(stage, from, to, -0.08);
        sheet.push(Shape::polyline(line[..line.len() - 1].to_vec()).outlined(USERS, width));
        sheet.arrow(line[line.len() - 2], to, USERS, width, Head::Filled);
        sheet.push(Shape::circle(from, DOT).filled(Role::Paper).outlined(USERS, 2.0));

        let text = frame.naming("users-go", region);
        let about = || format!("{}: {text}", frame.name(node));
        sheet.describe(Area::around(from, DOT, DOT), || Selectable::Node(node).id(), about);
        if is_moved {
            moves.push(Move { line, text });
        }
    }
    moves
}

/// The ends of the arrow from users to the region that serves them. Users in a region's own place stand beside that region.
fn arrow_ends(frame: &Frame<'_>, stage: &Stage, users: NodeId, place: u8) -> (Point, Point) {
    let nearest = frame.nearest(users);
    let home = stage.spots[usize::from(nearest)];
    let target = stage.spots[usize::from(frame.region_of(users))];
    let from = if place == frame.place(nearest) {
        home.center.by((home.radius + 9.0).copysign(target.center.x - home.center.x), home.radius)
    } else {
        stage.atlas.place(place)
    };
    let to = target.center.by((target.radius + 3.0).copysign(from.x - target.center.x), target.radius * 0.8);
    (from, to)
}
