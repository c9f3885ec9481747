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
        let (&ViewOptions { width, height, .. }, traffic) = (input.options, input.traffic);
        let (mut foot, mut at) = (Foot::default(), Point::new(indent + 10.0, height - HEIGHT / 2.0));
        let (count, is_brief) = (traffic.checkers.len(), is_brief(input.options));
        let sources = input.say("source", &[("coasts", land::SOURCE), ("latencies", SOURCE)]);
        let sources = if is_brief { format!("{}; {SOURCE}", land::SOURCE) } else { sources };
        let end = (width - 4.0 - Text::width_of(&sources, Text::LEAST)).max(60.0);
        foot.write(Point::new(end, at.y), sources, width);
        let right = end - 20.0 - count as f64 * 4.0;
        foot.marks.push((traffic.payments, Placement { center: at, radius: RADIUS }));
        if !is_brief {
            at.x = foot.write(at.by(9.0, 0.0), input.word("payments"), right) + 12.0;
        }
        let checkers = input.numbered(if width < NARROW { "checkers.short" } else { "checkers" }, count as u64);
        foot.hides_checkers = is_brief && at.x + 16.0 + Text::width_of(&checkers, Text::LEAST) + count as f64 * 9.0 > end;
        at.x = foot.write(at.by(8.0, 0.0), if foot.hides_checkers { String::new() } else { checkers + " " }, right);
        let pitch = ((end - at.x - 4.0) / count.max(1) as f64).min(PITCH);
        for checker in &traffic.checkers {
            let radius = (pitch / 2.0 - 1.5).clamp(1.0, RADIUS);
            foot.marks.push((checker.node, Placement { center: at.by(pitch / 2.0, 0.0), radius }));
            at.x += pitch;
        }
        if let Some(doubts) = doubts(input).filter(|_| !foot.hides_checkers) {
            foot.write(at.by(6.0, 0.0), doubts, end - 16.0);
        }
        foot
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

/// Draws the payment service as a diamond, and a checker as a dot that is filled while it finds every region healthy. A slash
/// marks a faulty link that has no line on the map.
fn draw_mark(sheet: &mut Sheet, frame: &Frame<'_>, node: NodeId, hides_checkers: bool) {
    let (input, spot, status) = (frame.input, frame.spots[node.index()], frame.status(node));
    let checker = input.traffic.checkers.iter().position(|checker| checker.node == node);
    let outline = |Placement { center, radius }: Placement| match checker {
        Some(_) => Shape::circle(center, radius),
        None => Shape::polygon(
            [(0.0, -1.3), (1.3, 0.0), (0.0, 1.3), (-1.3, 0.0)].map(|(x, y)| center.by(x * radius, y * radius)).into(),
        ),
    };
    draw_highlight(sheet, frame.input.actors(), node, spot, &outline);
    let hue = Role::epoch(CHECKS_HUE.into());
    let finds_all_healthy = checker.is_some_and(|at| input.traffic.regions.iter().all(|region| region.health[at]));
    let fill = if finds_all_healthy { hue } else { Role::Paper };
    let rim = if checker.is_some() { hue } else { Role::Ink };
    let fault = frame.faults.mark_of(node);
    let label = || {
        let state = checker.map_or_else(|| says::service(input, node, status), |at| says::checker(input, at, status));
        let key = if frame.faults.blind.contains(&node) { "router.fault.blind" } else { "router.map.says.faulty-link" };
        let fault = fault.map(|_| words::format_sentence(input.options.lang, key, &[("checker", &input.name(node))]));
        fault.into_iter().fold(state, |state, fault| format!("{state} {fault}"))
    };
    // A small picture shows a working payment service only when it is pointed at.
    let is_idle = node == input.traffic.payments && is_brief(input.options) && frame.runs(node) && fault.is_none();
    let body = input.actors().named(outline(spot), Selectable::Node(node), label);
    if is_idle || (hides_checkers && checker.is_some()) {
        return sheet.push(body);
    }
    sheet.push(body.filled(fill).outlined(rim, spot.radius.min(1.5)));
    draw_status(sheet, status, spot);
    if fault.is_some() {
        let far = spot.radius + 2.0;
        sheet.push(Shape::line(spot.center.by(-far, far), spot.center.by(far, -far)).outlined(Role::Ink, 2.0));
    }
}
