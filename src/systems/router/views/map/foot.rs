//! The foot of the map: the DNS service with its policy, the payment service, the health checkers, and the sources.

use super::nodes::{draw_pointed, draw_status};
use super::stage::Stage;
use super::{Frame, MapInput, land, says};
use crate::base::NodeId;
use crate::drawing::geometry::Point;
use crate::drawing::layout::{NARROW, Placement, ViewOptions};
use crate::drawing::scene::{Anchor, Role, Scene, Shape, Text};
use crate::drawing::selectable::Selectable;
use crate::systems::router::failover::CHECKS_HUE;
use crate::systems::router::traffic::SOURCE;
use crate::words;

const ROW: f64 = 20.0;
const SIZE: f64 = 12.0;
const RADIUS: f64 = 5.0;
/// Pictures that are lower have one row.
const LOW: f64 = 240.0;
/// The distance between the middles of two checkers, where there is room.
const PITCH: f64 = 13.0;

/// The contents of the foot, placed from its upper edge.
pub(super) struct Foot {
    rows: f64,
    marks: Vec<(NodeId, Placement)>,
    texts: Vec<Shape>,
}

impl Foot {
    pub(super) fn new(input: &MapInput<'_>) -> Foot {
        let (&ViewOptions { width, height, lang, .. }, traffic) = (input.options, input.traffic);
        let mut foot = Foot { rows: 1.0, marks: Vec::new(), texts: Vec::new() };
        let key = if width < NARROW { "router.map.checkers.short" } else { "router.map.checkers" };
        let checkers = words::format(lang, key, &[("n", &traffic.checkers.len().to_string())]);
        let needed = Text::width_of(&checkers, SIZE) + 24.0 + traffic.checkers.len() as f64 * 8.0;
        let mut at = Point::new(if width < NARROW { 14.0 } else { 22.0 }, ROW / 2.0);
        for node in [traffic.dns, traffic.payments] {
            foot.marks.push((node, Placement { center: at, radius: RADIUS }));
            // A name that does not fit appears when the mark is hovered.
            let names = [says::service_in_short(input, node), says::name(input, node)];
            let written = names.into_iter().find_map(|name| foot.write(at.by(11.0, 0.0), name, width - needed, Role::Ink));
            at.x = written.unwrap_or(at.x + 4.0) + if width < NARROW { 14.0 } else { 24.0 };
        }
        at.x = foot.write(at.by(-4.0, 0.0), checkers, width - 40.0, Role::Ink).unwrap_or(at.x) + 12.0;
        let pitch = ((width - at.x - 2.0) / traffic.checkers.len().max(1) as f64).min(PITCH);
        for checker in &traffic.checkers {
            foot.marks.push((checker.node, Placement { center: at, radius: (pitch / 2.0 - 1.5).clamp(1.5, RADIUS) }));
            at.x += pitch;
        }
        let sources = words::format(lang, "router.map.source", &[("coasts", land::SOURCE), ("latencies", SOURCE)]);
        let left = width - 16.0 - Text::width_of(&sources, SIZE);
        if left >= at.x + 8.0 {
            foot.write(Point::new(left, at.y), sources, width, Role::Muted);
        } else if height >= LOW && foot.write(Point::new(left.max(2.0), at.y + ROW - 2.0), sources, width, Role::Muted).is_some()
        {
            foot.rows = 2.0;
        }
        foot
    }

    /// Adds a text if it ends before `right`, and returns its end.
    fn write(&mut self, at: Point, text: String, right: f64, role: Role) -> Option<f64> {
        let end = Some(at.x + Text::width_of(&text, SIZE)).filter(|end| *end <= right)?;
        self.texts.push(Shape::text(at, text, SIZE).filled(role).anchored(Anchor::Start));
        Some(end)
    }

    pub(super) fn height(&self) -> f64 {
        self.rows * ROW
    }

    /// The places of its nodes in the picture.
    pub(super) fn spots(&self, stage: &Stage) -> impl Iterator<Item = (NodeId, Placement)> {
        self.marks.iter().map(|(node, spot)| (*node, Placement { center: spot.center.by(0.0, stage.bottom), ..*spot }))
    }

    pub(super) fn draw(self, scene: &mut Scene, frame: &Frame<'_>) {
        let top = frame.stage.bottom;
        // A zoomed map reaches down to here.
        scene.push(Shape::rect(Point::new(0.0, top), frame.stage.width(), self.height(), 0.0).filled(Role::Paper));
        scene.shapes.extend(self.texts.into_iter().map(|text| text.moved(0.0, top)));
        for (node, _) in self.marks {
            draw_mark(scene, frame, node);
        }
    }
}

/// Draws a service as a diamond, and a checker as a dot that is filled while it finds all regions healthy. A slash marks a
/// faulty link that has no line on the map.
fn draw_mark(scene: &mut Scene, frame: &Frame<'_>, node: NodeId) {
    let (input, spot, status) = (frame.input, frame.spots[node.index()], frame.status(node));
    let checker = input.traffic.checkers.iter().position(|checker| checker.node == node);
    let outline = |Placement { center, radius }: Placement| match checker {
        Some(_) => Shape::circle(center, radius),
        None => Shape::polygon(
            [(0.0, -1.3), (1.3, 0.0), (0.0, 1.3), (-1.3, 0.0)].map(|(x, y)| center.by(x * radius, y * radius)).into(),
        ),
    };
    draw_pointed(scene, frame, node, spot, &outline);
    let is_content =
        |at: usize| frame.runs(node) && input.traffic.regions.iter().all(|region| region.health.get(at) == Some(&true));
    let hue = Role::epoch(CHECKS_HUE.into());
    let (fill, rim) = checker.map_or((Role::Paper, Role::Ink), |at| (if is_content(at) { hue } else { Role::Paper }, hue));
    let fault = frame.faults.mark_of(node);
    let label = || {
        let state = checker.map_or_else(|| says::service(input, node, status), |at| says::checker(input, at, status));
        let key = if frame.faults.blind.contains(&node) { "router.fault.blind" } else { "router.map.says.faulty-link" };
        let fault = fault.map(|_| words::format_sentence(input.options.lang, key, &[("checker", &says::name(input, node))]));
        fault.into_iter().fold(state, |state, fault| format!("{state} {fault}"))
    };
    scene.push(frame.named(outline(spot).filled(fill).outlined(rim, 1.5), Selectable::Node(node), label));
    draw_status(scene, status, spot);
    if fault.is_some() {
        let far = spot.radius + 2.0;
        scene.push(Shape::line(spot.center.by(-far, far), spot.center.by(far, -far)).outlined(Role::Ink, 2.0));
    }
}
