//! The bands along lanes and messages that show what A and B have seen.

use super::Frame;
use super::diagram::Diagram;
use crate::journal::event_log::{Activity, Subject};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Point, direction_at};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::diagram::name_detail;

/// The width of A's band as a share of B's, so that both show where they overlap.
const NARROWER: f64 = 0.65;
const OPACITY: f64 = 0.24;
/// Half the side of a regular octagon that is one wide.
const OCTAGON_HALF_SIDE: f64 = 0.207;
/// The number of latest stretches beside which a band's label may stand.
const LABELED_STRETCHES: usize = 6;

/// A straight piece of a band, from its earlier end to its later one.
type Segment = (Point, Point);

/// The visible causal past of A or B.
#[derive(Default)]
struct Seen {
    /// The stretches of lanes between two events, newest first.
    stretches: Vec<Segment>,
    messages: Vec<Segment>,
}

/// Draws the bands, A's on top.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>) {
    let full_width = diagram.sized(14.0, 28.0).min(diagram.pitch);
    for letter in (0..frame.compared.len()).rev() {
        let width = if letter == 0 { full_width * NARROWER } else { full_width };
        let seen = Seen::by(frame, diagram, letter);
        let segments = [seen.stretches, seen.messages].concat();
        if segments.is_empty() {
            continue;
        }
        let joints = Vec::from_iter(segments.iter().flat_map(|(from, _)| joint(*from, width)));
        // One path keeps the tint even.
        let band = Shape::hatch([segments, joints].concat()).outlined(frame.hues[letter], width).faded(OPACITY);
        if frame.only.is_some() {
            let area = band.area().inset(-width / 2.0);
            name_detail(sheet, frame.input.options, area, "chain", letter, &name(frame, letter));
        }
        sheet.push(band);
    }
}

/// Labels each band beside one of its stretches, where the label covers no arrow.
pub(super) fn label(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>) {
    for letter in 0..frame.compared.len() {
        let label = Label::new(name(frame, letter), diagram.sized(12.0, 14.0), frame.hues[letter]).bold();
        let stretches = Seen::by(frame, diagram, letter).stretches;
        let mut places = label_places(&stretches, label.width(), diagram.sized(18.0, 28.0));
        places.retain(|at| sheet.room.covered(label.area(*at, Anchor::Middle)) == 0);
        sheet.label_clear(&label, &places);
    }
}

impl Seen {
    /// A version has no band, because it appears at several events.
    fn by(frame: &Frame<'_>, diagram: &Diagram<'_>, letter: usize) -> Seen {
        let (index, entry) = frame.compared[letter];
        let mut seen = Seen::default();
        if matches!(entry.subject, Subject::Version { .. }) {
            return seen;
        }
        let has_seen = frame.log.causal_past(index, frame.log.indexes().start);
        for mark in diagram.marks.iter().rev().filter(|mark| has_seen(mark.index)) {
            let Some(previous) = mark.entry.previous else { continue };
            let earlier = diagram.marks.iter().find(|earlier| earlier.index == previous);
            let start = earlier.map_or(Point::new(diagram.plot.left, mark.at.y), |earlier| earlier.at);
            seen.stretches.push((start, mark.at));
        }
        for arrow in &diagram.arrows {
            let Some(target) = arrow.target else { continue };
            let receipt = &diagram.marks[target];
            let Some(send) = receipt.entry.source else { continue };
            if receipt.entry.activity != Activity::DropCopy && has_seen(send) && has_seen(receipt.index) {
                seen.messages.push((arrow.from, arrow.to));
            }
        }
        seen
    }
}

fn name(frame: &Frame<'_>, letter: usize) -> String {
    frame.say("seen", &[("letter", frame.letters[letter])])
}

/// Four short strokes of this width, which make an octagon and so round a joint.
fn joint(at: Point, width: f64) -> [Segment; 4] {
    let reach = width * OCTAGON_HALF_SIDE;
    [0.0, 0.125, 0.25, 0.375].map(direction_at).map(|way| (at.along(way, -reach), at.along(way, reach)))
}

/// The middles for a label: `aside` below and above the latest stretches, and last below the end of the newest.
fn label_places(stretches: &[Segment], label_width: f64, aside: f64) -> Vec<Point> {
    let mut places = Vec::new();
    for (from, to) in stretches.iter().take(LABELED_STRETCHES) {
        for share in [0.5, 0.7, 0.3] {
            let on_lane = from.towards(*to, share);
            places.extend([on_lane.by(0.0, aside), on_lane.by(0.0, -aside)]);
        }
    }
    if let Some((_, end)) = stretches.first() {
        places.extend([0.0, 0.25, 0.5].map(|shift| end.by(shift * label_width, aside + 2.0)));
    }
    places
}
