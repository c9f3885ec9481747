//! The periods in which links were cut: in the network's lane or, if that has no room, as a thin strip below the service.

use super::canvas::{Bar, BarKind, Canvas};
use super::layout::{Lane, Subject};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_toolkit::partitions::Partition;

/// The height of the thin strip, pixels.
const STRIP: f64 = 6.0;

pub(super) fn draw(canvas: &mut Canvas<'_>, lane: &Lane) {
    let chart = canvas.chart;
    for &Partition { from_us, until_us, ref text, .. } in &chart.partitions {
        let Some(area) = canvas.area(lane.bar, from_us, until_us) else { continue };
        let texts = vec![text.clone(), chart.title("partition", &[])];
        let labels: Vec<Label> = texts.iter().map(|text| Label::new(text, 12.0, Role::Ink).bold()).collect();
        let y = area.middle().y;
        let before = (Point::new(area.left - 6.0, y), Anchor::End);
        if area.height <= STRIP {
            let below = [(area.left, Anchor::Start), (area.right() - 4.0, Anchor::End), (area.middle().x, Anchor::Middle)];
            canvas
                .label(labels, below.map(|(x, anchor)| (Point::new(x, y + 11.0), anchor)).into_iter().chain([before]).collect());
        } else if area.width < labels[1].width() + 8.0 {
            canvas.label(labels, vec![before, (Point::new(area.right() + 6.0, y), Anchor::Start)]);
        }
        canvas.bar(lane, lane.bar, Bar { from_us, until_us, kind: BarKind::Obstacle, texts });
    }
}

/// Draws the thin strip, if the layout has no lane for the network.
pub(super) fn draw_without_lane(canvas: &mut Canvas<'_>) {
    let layout = canvas.layout;
    let last = layout.lanes.iter().rfind(|lane| matches!(lane.subject, Subject::Service | Subject::Node(_) | Subject::Leader));
    if let Some(last) = last.filter(|_| layout.lane(Subject::Network).is_none()) {
        draw(
            canvas,
            &Lane { subject: Subject::Network, bar: Area { top: last.bar.bottom() + 2.0, height: STRIP, ..last.bar }, ..*last },
        );
    }
}
