//! The partitions: a rift through the gap that the messages cross, or between two clients.

use super::stage::Stage;
use netsplit_base::NodeId;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::lanes::TimeAxis;
use netsplit_drawing::lanes::faults::{Lane, Lanes};
use netsplit_sim::trace::Loss;
use netsplit_toolkit::past::{Fate, Flight};

/// The distance between a rift and the cross of a message that it stops, pixels.
const CROSS_GAP: f64 = 12.0;

/// Draws the rifts beneath all else. `strips` has the strip of each node, by its number. Clients may share one.
pub(super) fn draw(stage: &mut Stage<'_>, axis: &TimeAxis, strips: &[Area]) {
    let plot = stage.columns.plot;
    let tiers = usize::from(stage.tiers());
    let mut lanes = Vec::new();
    let mut above = plot.top;
    for node in (tiers..strips.len()).chain(0..tiers) {
        let strip = strips[node];
        // A client's titles stand above its strip, so the rift keeps close to the lane before it.
        let border = if node < tiers { above.midpoint(strip.top) } else { above + 4.0 };
        lanes.push(Lane { node: NodeId(node as u16), y: strip.middle().y, border });
        above = strip.bottom();
    }
    let lanes = Lanes { area: plot, size: (plot.height / 34.0).clamp(6.0, 13.0), lanes };
    stage.rifts = lanes.draw_on(&mut stage.sheet, stage.actors, &stage.circumstances.partitions, axis);
    stage.lanes = Some(lanes);
}

/// The y before a rift at which a message is lost, or will be.
pub(super) fn stop(stage: &Stage<'_>, flight: &Flight, from_y: f64, to_y: f64) -> Option<f64> {
    let is_doomed = flight.fate == Fate::InFlight && stage.circumstances.doomed.contains(&flight.id);
    if !is_doomed && flight.fate != Fate::Lost(Loss::Cut) {
        return None;
    }
    let edge = stage.lanes.as_ref()?.edge(&stage.circumstances.partitions, (flight.sent_us, flight.end_us), from_y, to_y)?;
    let gap = CROSS_GAP.min((edge - from_y).abs() / 3.0);
    Some(if from_y < to_y { edge - gap } else { edge + gap })
}
