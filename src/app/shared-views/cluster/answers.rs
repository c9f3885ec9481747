//! What a playground's client gets. It is the largest text of the picture.

use super::frame::Frame;
use super::requests;
use netsplit_contract::inspect::NodeView;
use netsplit_drawing::arrangement::Notes;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_toolkit::service::{Answer, Answers};

/// The font size of the line below the result, as a share of the result's.
const SMALL_PRINT: f64 = 0.58;
/// The share of the largest font size at which an answer moves below its client or breaks its line, instead of shrinking further.
const LOW_SHARE: f64 = 0.8;

/// A large line above a small one.
struct Wording<'a> {
    headline: String,
    /// Whether the headline breaks after its first word.
    is_broken: bool,
    below: &'a str,
    /// Its font size, as a share of the largest.
    share: f64,
}

/// Writes a client's answer beside or below it, and returns its area. `None` if it has no answer, or no room.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, client: &NodeView) -> Option<Area> {
    let readers = requests::of(frame, client.id).filter(|request| request.is_readers).map(|request| &request.operation);
    let answer = Answers { run: frame.run?, actors: frame.actors(), attention: frame.attention }.of(client.id, readers)?;
    let largest = frame.options.answer_size();
    for Wording { headline, is_broken, below, share } in wordings(&answer) {
        // On a phone, a second line would take the room of the request.
        if is_broken && frame.is_compact() {
            continue;
        }
        let size = (largest * share).floor();
        let headline = match headline.split_once(' ').filter(|_| is_broken) {
            Some((first, rest)) => Label::new(first, size, answer.role).bold().line(rest, size, answer.role).bold(),
            None => Label::new(headline, size, answer.role).bold(),
        };
        let Some((area, anchor)) = put_headline(labels, frame, client, &headline, share <= LOW_SHARE) else { continue };
        // The small print has its own place, so that the result stands still while it comes and goes.
        let small = Label::new(below, (size * SMALL_PRINT).floor(), Role::Muted);
        let x = if anchor == Anchor::Start { area.left } else { area.middle().x };
        let at = Point::new(x, area.bottom() + small.height() / 2.0 + 0.5);
        labels.put_within(frame.panel(client.id).area, small.shapes(at, anchor).collect());
        return Some(area.union(small.area(at, anchor)));
    }
    None
}

/// The ways to write an answer, best first. It shrinks a little before its request moves to the small line.
fn wordings(Answer { result, request, is_joined, remark, .. }: &Answer) -> Vec<Wording<'_>> {
    let mut wordings = Vec::new();
    if *is_joined {
        for share in [1.0, 0.9] {
            wordings.push(Wording { headline: format!("{result}: {request}"), is_broken: false, below: remark, share });
        }
    }
    for share in [1.0, 0.9, 0.8, 0.7, 0.6] {
        wordings.push(Wording { headline: result.clone(), is_broken: false, below: request, share });
        if share <= LOW_SHARE && result.contains(' ') {
            wordings.push(Wording { headline: result.clone(), is_broken: true, below: request, share });
        }
    }
    wordings
}

fn put_headline(
    labels: &mut Labels,
    frame: &Frame<'_>,
    client: &NodeView,
    label: &Label,
    may_go_below: bool,
) -> Option<(Area, Anchor)> {
    const GAP: f64 = 5.0;
    const LIFT: f64 = 7.0;
    let own = frame.area(client);
    let panel = frame.panel(client.id).area.inset(4.0);
    let below = Point::new(own.middle().x, own.bottom() + 1.0 + label.height() / 2.0);
    let beside = Point::new(own.right() + GAP, frame.placement(client.id).center.y - LIFT);
    let places = match frame.notes[client.id.index()] {
        Notes::Below(_) => vec![(below, Anchor::Middle)],
        _ if may_go_below => vec![(beside, Anchor::Start), (Point::new(own.left, below.y), Anchor::Start)],
        _ => vec![(beside, Anchor::Start)],
    };
    for (at, anchor) in places {
        let shift = panel.pull(label.area(at, anchor));
        let at = at.by(shift.x, shift.y);
        if labels.put_within(panel.inset(-0.5), label.shapes(at, anchor).collect()) {
            return Some((label.area(at, anchor), anchor));
        }
    }
    None
}
