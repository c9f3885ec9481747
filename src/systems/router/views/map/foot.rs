//! The foot of the map: the DNS service with its policy, the payment service, the health checkers, and what the marks stand for.

use super::land;
use super::nodes::{draw_pointed, draw_status};
use super::stage::Stage;
use super::{Frame, MapInput, TRAFFIC, bands, cards, says};
use crate::base::NodeId;
use crate::drawing::geometry::Point;
use crate::drawing::layout::{NARROW, Placement, ViewOptions};
use crate::drawing::legend::Legend;
use crate::drawing::scene::{Anchor, Role, Scene, Shape, Text};
use crate::drawing::selectable::Selectable;
use crate::systems::router::traffic::SOURCE;
use crate::words;

const ROW: f64 = 25.0;
const SIZE: f64 = 12.0;
const RADIUS: f64 = 6.0;
/// Pictures that are lower have marks only, in one row.
const LOW: f64 = 200.0;
/// From the middle of one checker to the next, where there is room.
const PITCH: f64 = 24.0;

/// Where things are in the foot, from its upper edge.
pub(super) struct Foot {
    legend: Legend,
    rows: f64,
    /// Nodes with their marks.
    marks: Vec<(NodeId, Placement)>,
    texts: Vec<(Point, String)>,
}

impl Foot {
    pub(super) fn new(input: &MapInput<'_>) -> Foot {
        let (options, traffic) = (input.options, input.traffic);
        let lang = options.lang;
        let mut foot = Foot { legend: legend(input), rows: 1.0, marks: Vec::new(), texts: Vec::new() };
        let is_low = options.height < LOW;
        let mut at = Point::new(18.0, ROW / 2.0);
        for node in [traffic.dns, traffic.payments] {
            let text = says::service_in_short(input, node);
            foot.marks.push((node, Placement { center: at, radius: RADIUS }));
            at.x += 14.0;
            let end = at.x + Text::width_of(&text, SIZE);
            // Text that does not fit appears when the mark is hovered.
            if is_low || end > options.width - 4.0 {
                at.x += 10.0;
            } else {
                foot.texts.push((at, text));
                at.x = end + 22.0;
            }
        }
        if options.width < NARROW && !is_low {
            (at, foot.rows) = (Point::new(12.0, ROW * 1.5), 2.0);
        }
        if !is_low {
            let text = words::word(lang, "router.map.checkers").to_owned();
            let end = at.x + Text::width_of(&text, SIZE);
            foot.texts.push((at, text));
            at.x = end + 14.0;
        }
        let pitch = ((options.width - at.x - 4.0) / traffic.checkers.len().max(1) as f64).min(PITCH);
        let radius = (pitch / 2.0 - 1.0).clamp(1.5, RADIUS);
        for checker in &traffic.checkers {
            foot.marks.push((checker.node, Placement { center: at, radius }));
            at.x += pitch;
        }
        foot
    }

    pub(super) fn height(&self) -> f64 {
        self.rows * ROW + self.legend.height()
    }

    /// Where its nodes stand in the picture.
    pub(super) fn spots(&self, stage: &Stage) -> impl Iterator<Item = (NodeId, Placement)> {
        self.marks.iter().map(|(node, spot)| (*node, Placement { center: spot.center.by(0.0, stage.bottom), ..*spot }))
    }

    /// Covers what of the map reaches down to it.
    pub(super) fn draw_ground(&self, scene: &mut Scene, options: &ViewOptions) {
        let height = self.height();
        scene.push(Shape::rect(Point::new(0.0, options.height - height), options.width, height, 0.0).filled(Role::Paper));
    }

    pub(super) fn draw(self, scene: &mut Scene, frame: &Frame<'_>) {
        let (input, top) = (frame.input, frame.stage.bottom);
        for (at, text) in &self.texts {
            scene.push(Shape::text(at.by(0.0, top), &**text, SIZE).anchored(Anchor::Start));
        }
        for (node, _) in &self.marks {
            draw_mark(scene, frame, *node);
        }
        let faults = bands::faults(input.links).len();
        if faults > bands::FAULTS_UP_TO {
            let text = words::format(input.options.lang, "router.map.faults", &[("n", &faults.to_string())]);
            scene.push(Shape::text(Point::new(12.0, 14.0), text, SIZE).anchored(Anchor::Start).rimmed());
        }
        self.legend.draw(scene, input.options, input.options.width - 4.0);
    }
}

/// Services are diamonds. A checker is an eye: its pupil is there while it finds all regions healthy.
fn draw_mark(scene: &mut Scene, frame: &Frame<'_>, node: NodeId) {
    let (spot, thing, status) = (frame.spots[node.index()], Selectable::Node(node), frame.status(node));
    let traffic = frame.input.traffic;
    let Some(at) = traffic.checkers.iter().position(|checker| checker.node == node) else {
        let diamond = |Placement { center, radius }: Placement| {
            let far = radius * 1.25;
            Shape::polygon([(0.0, -far), (far, 0.0), (0.0, far), (-far, 0.0)].map(|(x, y)| center.by(x, y)).into())
        };
        draw_pointed(scene, frame, node, spot, &diamond);
        let body = diamond(spot).filled(Role::Paper).outlined(Role::Ink, 1.5);
        scene.push(frame.named(body, thing, || says::service(frame.input, node, status)));
        return draw_status(scene, status, spot);
    };
    let circle = |Placement { center, radius }: Placement| Shape::circle(center, radius);
    draw_pointed(scene, frame, node, spot, &circle);
    let body = circle(spot).filled(Role::Paper).outlined(Role::Muted, 1.5);
    scene.push(frame.named(body, thing, || says::checker(frame.input, at, status)));
    if frame.runs(node) && traffic.regions.iter().all(|region| region.health.get(at) == Some(&true)) {
        scene.push(Shape::circle(spot.center, spot.radius / 2.0).filled(Role::Muted));
    }
    draw_status(scene, status, spot);
}

/// The legend, with credits for the data and the coastlines.
fn legend(input: &MapInput<'_>) -> Legend {
    let options = input.options;
    let band = vec![Shape::line(Point::new(0.0, 0.0), Point::new(15.0, 0.0)).outlined(TRAFFIC, 6.0).faded(0.6)];
    let bars = Shape::hatch(bands::bars(&[Point::new(0.0, 0.0), Point::new(16.0, 0.0)], 7.0)).outlined(Role::Ink, bands::BAR);
    let load = vec![
        Shape::rect(Point::new(1.0, -6.0), 12.0, 12.0, 2.0).outlined(TRAFFIC, 1.5),
        Shape::rect(Point::new(2.0, 0.0), 10.0, 5.0, 0.0).filled(TRAFFIC),
    ];
    let word = |key| words::word(options.lang, key).to_owned();
    let mut items = Vec::new();
    if let Some(failover) = input.traffic.failover.filter(|_| !cards::fits_failover(options)) {
        items.push((Vec::new(), says::wait(input, "router.map.wait", failover.elapsed)));
        items.push((Vec::new(), says::wait(input, "router.map.limit", failover.limit)));
    }
    if options.width >= NARROW {
        items.push((band, word("router.map.requests")));
        items.push((vec![bars], word("router.map.failing")));
        items.push((load, word("router.map.load")));
    }
    let sources = [("coasts", land::SOURCE), ("latencies", SOURCE)];
    items.push((Vec::new(), words::format(options.lang, "router.map.source", &sources)));
    Legend::new(options, items)
}
