//! The painter of messages in flight. A request is filled and a reply is hollow. Each has a trail, carries its word or value as a
//! pill where there is room, and ends in a burst if it is lost.
//!
//! A view only says where each message is and what it carries, as a [`Flight`].

use super::actors::Actors;
use super::emblem::Emblem;
use super::geometry::{Area, Point};
use super::label::Label;
use super::labels::Labels;
use super::links::Route;
use super::room::beside;
use super::scene::{Anchor, Dash, Role, Shape};
use super::selectable::Selectable;
use super::sheet::{Sheet, rounded};
use netsplit_contract::inspect::MessageView;
use netsplit_node::Class;
use netsplit_words as words;

/// The radius of a message without a pill. A routine one is smaller.
pub const RADIUS: f64 = 7.0;
/// Kinds are written while no more than this many messages that are not routine are in view.
pub const WRITTEN_UP_TO: usize = 12;
const ROUTINE_RADIUS: f64 = 4.5;
/// The length of a trail behind its message, pixels.
const TRAIL: f64 = 42.0;
/// The opacity of a message while it passes a text.
const BEHIND_TEXT: f64 = 0.15;
/// A batch shows at most this many of its entries.
const STACKED: u64 = 3;
/// Among more messages than this, dots of the usual size would merge into one patch, and be slow to paint.
const SWARM_FROM: usize = 800;

/// What a message shows of itself.
#[derive(Clone, Debug, PartialEq)]
pub enum Cargo {
    /// It is one of too many to tell apart, so it has neither a trail nor an id.
    Dot,
    Nothing,
    /// The wordings of its kind, longest first. Without room for a pill, they stand beside it.
    Kind(Vec<String>),
    /// A word or a value for its pill.
    Text(String),
    /// The view fills a box of this size.
    Own {
        width: f64,
        height: f64,
    },
}

/// A message where it is at the cursor.
pub struct Flight<'a> {
    pub message: &'a MessageView,
    pub route: Route,
    /// The part of the route that lies behind it.
    pub part: f64,
    pub hue: Role,
    /// Its opacity.
    pub strength: f64,
    pub cargo: Cargo,
    pub is_pointed_at: bool,
}

impl Flight<'_> {
    fn at(&self) -> Point {
        self.route.at(self.part)
    }

    fn length(&self) -> f64 {
        self.route.from.distance(self.route.to).max(1.0)
    }

    fn radius(&self) -> f64 {
        if self.message.faint { ROUTINE_RADIUS } else { RADIUS }
    }

    /// The free place for a box that is nearest to the message. Near the ends of its route, the box waits clear of the nodes.
    fn berth(&self, sheet: &Sheet, (width, height): (f64, f64)) -> Option<Berth> {
        // Places on a fixed grid keep a waiting box from trembling.
        const STEPS: f64 = 60.0;
        // A lost message must not seem to get any further.
        let reach = if self.message.lost { 0 } else { 24 };
        let way = if self.part < 0.5 { 1.0 } else { -1.0 };
        let further = (1..=reach).map(|n| ((self.part * STEPS).round() + way * f64::from(n)) / STEPS);
        let berth = |part: f64| Berth { part, area: Anchor::Middle.area(self.route.at(part), width, height) };
        [self.part].into_iter().chain(further).map(berth).find(|berth| sheet.is_free(berth.area))
    }
}

/// A message's way in a view that has no straight routes.
#[derive(Clone, Copy)]
pub struct Way<'a> {
    /// The point at each part, from 0 to 1.
    pub point: &'a dyn Fn(f64) -> Point,
    /// The part that lies behind the message.
    pub part: f64,
}

/// The place of a pill on its route.
#[derive(Clone, Copy)]
struct Berth {
    part: f64,
    area: Area,
}

/// Draws all messages of a cluster view.
pub struct Painter<'a> {
    pub actors: Actors<'a>,
    pub labels: &'a mut Labels,
    /// The texts that the picture has already. Messages that say the same share one label.
    pub written: Vec<String>,
    /// Fills the box of [`Cargo::Own`].
    pub draw_own: &'a dyn Fn(&mut Sheet, &MessageView, Area),
}

impl Painter<'_> {
    /// Draws the messages among the labels, the first one at the best place. Returns the dots and trails, which belong beneath
    /// the nodes.
    pub fn draw(mut self, flights: &[Flight<'_>]) -> Vec<Shape> {
        let mut ground = dots(self.actors, flights);
        let flights = Vec::from_iter(flights.iter().filter(|flight| flight.cargo != Cargo::Dot));
        // Pills look for their places before any is drawn, or they would jump out of each other's way.
        let berths = Vec::from_iter(flights.iter().map(|flight| self.berth(flight)));
        let mut discs = Vec::new();
        for (&flight, berth) in flights.iter().zip(berths) {
            match berth.and_then(|berth| self.confirm(flight, berth)) {
                Some(berth) => {
                    ground.extend(self.trail(flight, berth));
                    self.draw_cargo(flight, berth.area);
                }
                None => discs.push(flight),
            }
        }
        discs.retain(|flight| {
            let area = self.labels.sheet.room.pulled_in(Area::around(flight.at(), flight.radius(), flight.radius()));
            ground.extend(self.trail(flight, Berth { part: flight.part, area }));
            self.draw_disc(flight, area)
        });
        for flight in flights.iter().filter(|flight| flight.is_pointed_at) {
            let wordings = words::stage::message(self.actors.options.lang, flight.message, &self.actors.names);
            if !self.written.contains(&wordings[0]) {
                self.labels.insist(&label_places(flight.route, flight.at()), &wordings[0]);
                self.written.extend(wordings);
            }
        }
        for flight in discs {
            self.label(flight);
        }
        ground
    }

    /// The place of a message's pill or box, if it gets one. Only a disc can show a message's fate.
    fn berth(&self, flight: &Flight<'_>) -> Option<Berth> {
        let message = flight.message;
        if message.waiting || message.copy || self.actors.is_vanishing(message) {
            return None;
        }
        let size = match flight.cargo {
            Cargo::Own { width, height } => (width, height),
            _ => self.actors.pill_size(pill_text(flight)?),
        };
        flight.berth(&self.labels.sheet, size)
    }

    /// If another pill has taken a place, only a message with something new to say looks further.
    fn confirm(&self, flight: &Flight<'_>, berth: Berth) -> Option<Berth> {
        if self.labels.sheet.is_free(berth.area) {
            return Some(berth);
        }
        let is_repeated = pill_text(flight).is_some_and(|text| self.written.iter().any(|other| other == text));
        if is_repeated { None } else { self.berth(flight) }
    }

    fn draw_cargo(&mut self, flight: &Flight<'_>, area: Area) {
        let Flight { message, hue, .. } = *flight;
        let text = pill_text(flight);
        self.labels.sheet.faded(flight.strength, &mut |sheet| match text {
            Some(text) => self.actors.draw_pill(sheet, message, text, area, hue),
            None => (self.draw_own)(sheet, message, area),
        });
        let id = || Selectable::Message(message.id).id();
        if text.is_some() {
            self.labels.sheet.outline(area.inset(-4.0), area.height, self.actors.highlight(id));
        } else {
            self.actors.select_box(&mut self.labels.sheet, area, id, || self.actors.sentence(message));
        }
        self.labels.protect(area);
        self.written.extend(text.map(str::to_owned));
    }

    /// Returns whether the disc is in plain view, and not behind a text.
    fn draw_disc(&mut self, flight: &Flight<'_>, area: Area) -> bool {
        let is_clear = flight.is_pointed_at || !self.labels.covers(area);
        let strength = if is_clear { flight.strength } else { flight.strength * BEHIND_TEXT };
        let Flight { message, hue, .. } = *flight;
        self.labels.sheet.faded(strength, &mut |sheet| {
            for depth in (1..words::batch_size(message, &self.actors.names).min(STACKED)).rev().map(|n| 3.5 * n as f64) {
                sheet.push(Shape::circle(area.middle().by(depth, -depth), RADIUS).filled(Role::Paper).outlined(hue, 1.5));
            }
            self.actors.draw_message(sheet, message, area.middle(), flight.radius(), hue);
        });
        is_clear
    }

    fn label(&mut self, flight: &Flight<'_>) {
        let Cargo::Kind(wordings) = &flight.cargo else { return };
        let lost = [words::word(self.actors.options.lang, "message.lost").to_owned()];
        let wordings = if self.actors.is_vanishing(flight.message) { &lost[..] } else { wordings };
        let places = label_places(flight.route, flight.at());
        if !self.written.contains(&wordings[0]) && wordings.iter().any(|text| self.labels.put(&places, text)) {
            self.written.push(wordings[0].clone());
        }
    }

    /// What lies behind a message: its trail, dots if it is delayed, or an arrow along its whole way if motion is reduced.
    fn trail(&self, flight: &Flight<'_>, Berth { part, area }: Berth) -> Vec<Shape> {
        let Flight { message, route, hue, .. } = *flight;
        let mut shapes = Vec::new();
        if message.delayed {
            shapes.push(route.until(part).shape().stroked(hue, 2.0, Dash::Dotted));
        }
        if self.actors.options.reduced_motion && !message.waiting {
            shapes.extend(arrow(if message.lost { route.until(part) } else { route }, hue));
        } else if !message.waiting && !message.delayed {
            let way = route.from.direction(route.to);
            let hidden = 0.5 / f64::max(way.x.abs() / area.width, way.y.abs() / area.height);
            let length = hidden + TRAIL * flight.radius() / RADIUS;
            let tail = route.at((part - length / flight.length()).max(0.0));
            shapes.extend(streaks(tail, route.at(part), flight.radius(), hue));
        }
        shapes.into_iter().map(|shape| shape.faded(flight.strength)).collect()
    }
}

/// The text that a message would carry as a pill. A routine one stays small, and a reply's kind would hide its yes or no.
fn pill_text<'a>(flight: &'a Flight<'_>) -> Option<&'a str> {
    match &flight.cargo {
        Cargo::Text(text) => Some(text),
        Cargo::Kind(wordings) if !flight.message.faint && flight.message.answer.is_none() => Some(&wordings[0]),
        _ => None,
    }
}

/// A trail that narrows and fades toward its tail.
fn streaks(tail: Point, head: Point, radius: f64, hue: Role) -> [Shape; 3] {
    let across = tail.direction(head).right();
    [0.0, 0.25, 0.5].map(|start| {
        let tail = tail.towards(head, start);
        let corners = [(head, 0.72), (tail, 0.3), (tail, -0.3), (head, -0.72)];
        Shape::polygon(corners.map(|(end, side)| end.along(across, side * radius)).into()).filled(hue).faded(0.2)
    })
}

fn arrow(route: Route, hue: Role) -> [Shape; 2] {
    let way = route.at(0.9).direction(route.to);
    let barb = |side: f64| route.to.along(way, -8.0).along(way.right(), side * 4.0);
    [route.shape().outlined(hue, 1.0).faded(0.7), Shape::polygon(vec![route.to, barb(1.0), barb(-1.0)]).filled(hue).faded(0.7)]
}

/// All dots. Those that look alike are one shape. In a swarm, a request is a speck and a reply a bare ring.
fn dots(actors: Actors<'_>, flights: &[Flight<'_>]) -> Vec<Shape> {
    let style = |flight: &Flight<'_>| (flight.hue, actors.is_reply(flight.message), flight.message.faint);
    let mut groups: Vec<(&Flight<'_>, Vec<Point>)> = Vec::new();
    for flight in flights.iter().filter(|flight| flight.cargo == Cargo::Dot) {
        match groups.iter_mut().find(|(first, _)| style(first) == style(flight)) {
            Some((_, centers)) => centers.push(flight.at()),
            None => groups.push((flight, vec![flight.at()])),
        }
    }
    let is_swarm = flights.len() > SWARM_FROM;
    let mut shapes = Vec::new();
    for (Flight { message, hue, strength, .. }, centers) in groups {
        let is_reply = actors.is_reply(message);
        let radius = match is_swarm {
            true if !is_reply => Shape::SPECK,
            false if !message.faint => 3.0,
            _ => 2.0,
        };
        let mut dots = Shape::dots(centers, radius).faded(*strength);
        if is_reply {
            dots.fill = if is_swarm { None } else { Some(Role::Paper) };
        }
        shapes.push(if is_reply { dots.outlined(*hue, 1.0) } else { dots.filled(*hue) });
    }
    shapes
}

/// The places for the label of a message at a point of its route, first on the outer side of its lane.
pub fn label_places(route: Route, at: Point) -> [(Point, Anchor); 4] {
    let [right, left, above, below] = beside(at, RADIUS + 6.0, 12.0);
    match route.from.direction(route.to).right() {
        Point { x: 0.5.., .. } => [right, left, below, above],
        Point { x: ..-0.5, .. } => [left, right, below, above],
        Point { y: 0.0.., .. } => [below, above, right, left],
        _ => [above, below, right, left],
    }
}

/// Single messages, also for views with ways of their own.
impl Actors<'_> {
    fn is_reply(&self, message: &MessageView) -> bool {
        self.names.messages.get(usize::from(message.kind)).is_some_and(|kind| kind.class == Class::Reply)
    }

    fn sentence(&self, message: &MessageView) -> String {
        words::message_label(self.options.lang, message, &self.names)
    }

    /// The font size on pills, which grows with the stage.
    fn pill_font(&self) -> f64 {
        (self.options.width / 75.0).min(self.options.height / 32.0).floor().clamp(12.0, 16.0)
    }

    /// The width and the height of the pill for a text.
    pub fn pill_size(&self, text: &str) -> (f64, f64) {
        let font = self.pill_font();
        let height = 2.0 * font - 5.0;
        (Label::new(text, font, Role::Ink).bold().width() + height - 9.0, height)
    }

    pub fn draw_pill(&self, sheet: &mut Sheet, message: &MessageView, text: &str, area: Area, hue: Role) {
        let (fill, ink) = match hue {
            _ if self.is_reply(message) => (Role::Paper, hue),
            Role::Ink | Role::Muted => (hue, Role::Paper),
            _ => (hue, Role::OnEpoch),
        };
        let pill = rounded(area, area.height).filled(fill).outlined(hue, 1.5);
        sheet.push(self.named(pill, Selectable::Message(message.id), || self.sentence(message)));
        sheet.write(&Label::new(text, self.pill_font(), ink).bold(), area.middle(), Anchor::Middle);
    }

    /// Draws a message with its trail.
    pub fn draw_on_way(&self, sheet: &mut Sheet, message: &MessageView, way: Way<'_>, radius: f64, hue: Role) {
        const LOOKS_BACK: f64 = 0.15;
        let at = (way.point)(way.part);
        let earlier = (way.point)((way.part - LOOKS_BACK).max(0.0));
        if !message.waiting {
            let length = earlier.distance(at).min(TRAIL * radius / RADIUS);
            sheet.scene().shapes.extend(streaks(at.along(at.direction(earlier), length), at, radius, hue));
        }
        self.draw_message(sheet, message, at, radius, hue);
    }

    /// Draws a message as a disc with its fate, or as a burst once it is lost.
    pub fn draw_message(&self, sheet: &mut Sheet, message: &MessageView, at: Point, radius: f64, hue: Role) {
        let object = Selectable::Message(message.id);
        let named = |shape| self.named(shape, object, || self.sentence(message));
        if let Some((role, width)) = self.highlight(|| object.id()) {
            sheet.push(Shape::circle(at, radius + 7.0).outlined(role, width));
        }
        if self.is_vanishing(message) {
            let shapes = Emblem::Burst.shapes(at, radius + 4.0, hue);
            sheet.scene().shapes.extend(shapes.into_iter().map(named));
            return sheet.reserve(Area::around(at, radius + 4.0, radius + 4.0));
        }
        if message.copy {
            sheet.push(Shape::circle(at, radius + 3.5).outlined(hue, 1.5));
        }
        let (fill, ink) = if self.is_reply(message) { (Role::Paper, hue) } else { (hue, Role::Paper) };
        sheet.push(named(Shape::circle(at, radius).filled(fill).outlined(hue, (radius / 3.0).min(2.0))));
        if let Some(is_yes) = message.answer {
            let arm = radius * 0.48;
            let marks = [(at.by(-arm, 0.0), at.by(arm, 0.0)), (at.by(0.0, -arm), at.by(0.0, arm))];
            sheet.push(Shape::hatch(marks[..1 + usize::from(is_yes)].to_vec()).outlined(ink, (radius / 4.0).min(1.5)));
        }
        if message.waiting {
            let bars = [radius + 4.0, radius + 8.0].map(|x| (at.by(x, -5.0), at.by(x, 5.0)));
            sheet.push(Shape::hatch(bars.into()).outlined(Role::Ink, 2.0));
            sheet.reserve(Area::around(at.by(radius + 6.0, 0.0), 3.0, 5.0));
        }
        sheet.reserve(Area::around(at, radius + 1.0, radius + 1.0));
    }
}
