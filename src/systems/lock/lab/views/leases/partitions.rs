//! The periods in which links were cut. A partition is a rift between the lanes, and the network's lane names it. If the lanes cannot
//! show its sides, it is a crack in that lane or, if that has no room, below the service.

use super::canvas::Canvas;
use super::chart::Chart;
use super::layout::{Lane, Subject};
use netsplit_base::NodeId;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::lanes::faults::{self, Lanes, Mark, Partition};
use netsplit_drawing::scene::{Anchor, Role};

/// The height of the crack below the service, pixels.
const STRIP: f64 = 6.0;
/// The greatest distance between a rift and the bar above it, pixels. The rest of a headroom belongs to the next lane's labels.
const BELOW_BAR_MAX: f64 = 16.0;

/// The place of each node in these lanes.
pub(super) fn places(chart: &Chart, lanes: &[Lane], area: Area) -> Lanes {
    let is_folded = |client: &NodeId| lanes.iter().all(|lane| lane.subject != Subject::Client(*client));
    let mut places = Vec::new();
    for lane in lanes {
        let nodes = match lane.subject {
            Subject::Service => Vec::from_iter(chart.lock_nodes()),
            Subject::Others => Vec::from_iter(chart.clients().filter(is_folded)),
            _ => Vec::from_iter(lane.node(chart)),
        };
        let border = lane.headroom.top + (lane.headroom.height / 2.0).min(BELOW_BAR_MAX);
        places.extend(nodes.into_iter().map(|node| faults::Lane { node, y: lane.bar.middle().y, border }));
    }
    Lanes { area, size: 7.0, lanes: places }
}

/// Draws the rifts and the cracks. They come before all else in the lanes.
pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (chart, layout) = (canvas.chart, canvas.layout);
    let places = places(chart, &layout.lanes, layout.columns.plot);
    let mut rifts = chart.partitions.clone();
    rifts.retain(|partition| !places.borders(&partition.sides).is_empty());
    let actors = canvas.actors();
    let marks = places.draw_on(&mut canvas.sheet, actors, &rifts, &layout.axis);
    let network = layout.lane(Subject::Network);
    if network.is_none() {
        canvas.rifts = marks;
    }

    let last = layout.lanes.iter().rfind(|lane| matches!(lane.subject, Subject::Service | Subject::Node(_) | Subject::Leader));
    let below_service = last.map(|last| Area { top: last.bar.bottom() + 2.0, height: STRIP, ..last.bar });
    let Some(strip) = network.map(|lane| lane.bar).or(below_service) else { return };
    for Partition { from_us, until_us, sides, text, .. } in &chart.partitions {
        let Some(area) = canvas.area(strip, *from_us, *until_us) else { continue };
        if let Some(lane) = network {
            canvas.note(lane, *from_us, text);
        }
        if places.borders(sides).is_empty() {
            let area = canvas.lasting(area, *until_us);
            canvas.sheet.crack(area);
            canvas.rifts.push(Mark::new(text.clone(), area));
        } else if network.is_some() {
            let labels = [text.clone(), chart.title("partition", &[])].map(|text| Label::new(text, 12.0, Role::Ink).bold());
            let [start, now] = [area.left, area.right()].map(|x| Point::new(x, area.middle().y));
            let beside = vec![(start, Anchor::Start), (now.by(6.0, 0.0), Anchor::Start), (now.by(-6.0, 0.0), Anchor::End)];
            canvas.label(labels.into(), beside);
        }
    }
}
