//! The foot of the map: the payment service, the health checkers, and the sources.

use super::nodes::{draw_highlight, draw_status};
use super::{Frame, MapInput, land, says};
use crate::failover::CHECKS_HUE;
use crate::traffic::{SOURCE, Traffic};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::{NARROW, Placement, ViewOptions};
use netsplit_drawing::scene::{Anchor, Role, Shape, Text};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_words as words;

pub(super) const HEIGHT: f64 = 18.0;
const RADIUS: f64 = 4.5;
/// The distance between the middles of two checkers, where there is room.
const PITCH: f64 = 13.0;

/// The contents of the foot.
#[derive(Default)]
pub(super) struct Foot {
    pub(super) marks: Vec<(NodeId, Placement)>,
    texts: Vec<(Label, Point)>,
    /// True if a small picture has no room for legible checkers and their name. They can still be selected.
    hides_checkers: bool,
}

fn is_brief(options: &ViewOptions) -> bool {
    options.is_short() || options.width < 900.0
}

impl Foot {
    /// A name that does not fit appears when its mark is pointed at. The first `indent` pixels are taken.
    pub(super) fn new(input: &MapInput<'_>, indent: f64) -> Foot {
        let mut foot = Foot::default();
        let mut at = Point::new(indent + 10.0, input.options.height - HEIGHT / 2.0);
        let sources_x = foot.add_sources(input, at.y);
        // The names leave a little room for each checker.
        let names_end = sources_x - 20.0 - input.traffic.checkers.len() as f64 * 4.0;
        at.x = foot.add_payments(input, at, names_end);

        let name = checkers_name(input);
        foot.hides_checkers = is_brief(input.options) && at.x + least_width_of_checkers(input, &name) > sources_x;
        let name = if foot.hides_checkers { String::new() } else { name + " " };
        at.x = foot.write(at.by(8.0, 0.0), name, names_end);
        at.x = foot.add_checkers(input, at, sources_x);
        if !foot.hides_checkers
            && let Some(doubts) = doubts(input)
        {
            foot.write(at.by(6.0, 0.0), doubts, sources_x - 16.0);
        }
        foot
    }

    /// Adds the sources at the right end, and returns the x at which they begin.
    fn add_sources(&mut self, input: &MapInput<'_>, y: f64) -> f64 {
        let text = if is_brief(input.options) {
            format!("{}; {SOURCE}", land::SOURCE)
        } else {
            input.say("source", &[("coasts", land::SOURCE), ("latencies", SOURCE)])
        };
        let x = (input.options.width - 4.0 - Text::width_of(&text, Text::LEAST)).max(60.0);
        self.write(Point::new(x, y), text, input.options.width);
        x
    }

    /// Adds the payment service, which only a large picture names. Returns the next free x.
    fn add_payments(&mut self, input: &MapInput<'_>, center: Point, right: f64) -> f64 {
        self.marks.push((input.traffic.payments, Placement { center, radius: RADIUS }));
        if is_brief(input.options) {
            return center.x;
        }
        self.write(center.by(9.0, 0.0), input.word("payments"), right) + 12.0
    }

    /// Adds a dot for each checker. They shrink to end before `right`. Returns the next free x.
    fn add_checkers(&mut self, input: &MapInput<'_>, mut at: Point, right: f64) -> f64 {
        let checkers = &input.traffic.checkers;
        let pitch = ((right - at.x - 4.0) / checkers.len().max(1) as f64).min(PITCH);
        let radius = (pitch / 2.0 - 1.5).clamp(1.0, RADIUS);
        for checker in checkers {
            self.marks.push((checker.node, Placement { center: at.by(pitch / 2.0, 0.0), radius }));
            at.x += pitch;
        }
        at.x
    }

    /// Adds a text if it ends before `right`, and returns the next free x.
    fn write(&mut self, at: Point, text: String, right: f64) -> f64 {
        let label = Label::first_within([Label::new(text, Text::LEAST, Role::Muted)], right - at.x);
        let end = at.x + label.width();
        self.texts.push((label, at));
        end
    }

    pub(super) fn draw(self, sheet: &mut Sheet, frame: &Frame<'_>) {
        let area = Area { top: frame.stage.area.bottom(), height: HEIGHT, ..frame.stage.area };
        // The streams of a zoomed map reach down to here.
        sheet.push(rounded(area, 0.0).filled(Role::Paper));
        sheet.reserve(area);
        self.texts.iter().for_each(|(label, at)| sheet.write(label, *at, Anchor::Start));
        self.marks.iter().for_each(|(node, _)| draw_mark(sheet, frame, *node, self.hides_checkers));
    }
}

fn checkers_name(input: &MapInput<'_>) -> String {
    let key = if input.options.width < NARROW { "checkers.short" } else { "checkers" };
    input.numbered(key, input.traffic.checkers.len() as u64)
}

/// The width that the checkers' name and legible dots need.
fn least_width_of_checkers(input: &MapInput<'_>, name: &str) -> f64 {
    16.0 + Text::width_of(name, Text::LEAST) + input.traffic.checkers.len() as f64 * 9.0
}

/// Explains the hollow dots: how many checkers vote against which region. `None` if none does.
fn doubts(input: &MapInput<'_>) -> Option<String> {
    let Traffic { regions, checkers, .. } = input.traffic;
    let voters = (0..checkers.len()).filter(|at| checkers[*at].has_vote);
    let doubters = voters.filter(|at| regions.iter().any(|region| !region.health[*at])).count().to_string();
    let doubted = Vec::from_iter(regions.iter().filter(|region| region.votes() < region.voters));
    match doubted[..] {
        [] => None,
        [region] => Some(input.say("doubt.one", &[("n", &doubters), ("region", &input.name(region.node))])),
        _ if input.traffic.has_no_healthy_vote() => Some(input.say("doubt.all", &[("n", &doubters)])),
        _ => Some(input.say("doubt.some", &[("n", &doubters)])),
    }
}

/// What a mark stands for.
#[derive(Clone, Copy)]
enum Mark {
    Payments,
    /// The checker with this index.
    Checker(usize),
}

impl Mark {
    fn of(traffic: &Traffic, node: NodeId) -> Mark {
        traffic.checkers.iter().position(|checker| checker.node == node).map_or(Mark::Payments, Mark::Checker)
    }

    /// A diamond for the payment service, and a dot for a checker.
    fn outline(self, Placement { center, radius }: Placement) -> Shape {
        const DIAMOND: [(f64, f64); 4] = [(0.0, -1.3), (1.3, 0.0), (0.0, 1.3), (-1.3, 0.0)];
        match self {
            Mark::Payments => Shape::polygon(DIAMOND.map(|(x, y)| center.by(x * radius, y * radius)).into()),
            Mark::Checker(_) => Shape::circle(center, radius),
        }
    }

    /// The colors of its inside and its rim. A checker is filled while it finds every region healthy.
    fn colors(self, traffic: &Traffic) -> (Role, Role) {
        let hue = Role::epoch(CHECKS_HUE.into());
        match self {
            Mark::Payments => (Role::Paper, Role::Ink),
            Mark::Checker(at) if traffic.regions.iter().all(|region| region.health[at]) => (hue, hue),
            Mark::Checker(_) => (Role::Paper, hue),
        }
    }
}

/// Draws a node's mark with its status. A slash marks a faulty link that has no line on the map.
fn draw_mark(sheet: &mut Sheet, frame: &Frame<'_>, node: NodeId, hides_checkers: bool) {
    let actors = frame.input.actors();
    let spot = frame.spots[node.index()];
    let mark = Mark::of(frame.input.traffic, node);
    draw_highlight(sheet, actors, node, spot, &|place| mark.outline(place));
    let body = actors.named(mark.outline(spot), Selectable::Node(node), || describe(frame, node, mark));
    let is_hidden = match mark {
        Mark::Payments => hides_payments(frame),
        Mark::Checker(_) => hides_checkers,
    };
    if is_hidden {
        return sheet.push(body);
    }
    let (fill, rim) = mark.colors(frame.input.traffic);
    sheet.push(body.filled(fill).outlined(rim, spot.radius.min(1.5)));
    draw_status(sheet, frame.status(node), spot);
    if frame.faults.mark_of(node).is_some() {
        sheet.push(slash(spot));
    }
}

/// A small picture shows a working payment service only when it is pointed at.
fn hides_payments(frame: &Frame<'_>) -> bool {
    let node = frame.input.traffic.payments;
    is_brief(frame.input.options) && frame.runs(node) && frame.faults.mark_of(node).is_none()
}

fn slash(Placement { center, radius }: Placement) -> Shape {
    let far = radius + 2.0;
    Shape::line(center.by(-far, far), center.by(far, -far)).outlined(Role::Ink, 2.0)
}

/// A mark's sentences for screen readers: its state, and its faulty link if it has one.
fn describe(frame: &Frame<'_>, node: NodeId, mark: Mark) -> String {
    let input = frame.input;
    let state = match mark {
        Mark::Payments => says::service(input, node, frame.status(node)),
        Mark::Checker(at) => says::checker(input, at, frame.status(node)),
    };
    if frame.faults.mark_of(node).is_none() {
        return state;
    }
    let key = if frame.faults.blind.contains(&node) { "router.fault.blind" } else { "router.map.says.faulty-link" };
    let fault = words::format_sentence(input.options.lang, key, &[("checker", &input.name(node))]);
    format!("{state} {fault}")
}
