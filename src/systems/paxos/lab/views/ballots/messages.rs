//! Messages in flight, with the looks and ids that they have in the cluster view. Messages that say the same share one label.

use super::layout::Layout;
use super::{Frame, hue};
use netsplit_base::sorted;
use netsplit_contract::inspect::{FieldValue, MessageView};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::message::Way;
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;

/// The greatest number of messages that are drawn in full. More become dots.
const GLYPHS_MAX: usize = 150;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    if frame.messages.len() > GLYPHS_MAX {
        let dot = |message: &MessageView| {
            let (from, to) = layout.ends(message.from, message.to, 0.0);
            from.towards(to, frame.actors().way(message))
        };
        return sheet.push(Shape::dots(frame.messages.iter().map(dot).collect(), 1.5).filled(Role::Muted));
    }
    let half = if layout.table.top < 170.0 { 5.5 } else { 8.0 };
    let mut placed: Vec<(&MessageView, Point)> = Vec::new();
    for message in &frame.messages {
        let (from, to) = layout.ends(message.from, message.to, 0.0);
        let wanted = from.towards(to, frame.actors().way(message));
        // Messages pass below the proposers' ballots and cards.
        let Placement { center, radius } = layout.nodes[message.from.max(message.to).index()];
        let below = (center.y + radius + 10.0).max(layout.cards.first().map_or(0.0, |card| card.bottom())) + half;
        let wanted = Point::new(wanted.x, wanted.y.max(below.min(from.y.max(to.y))));
        // A message that would cover another one steps aside.
        let places = [0.0, 1.0, -1.0, 2.0, -2.0].map(|steps| wanted.by(steps * 2.4 * half, 0.0));
        let is_clear = |at: &Point| placed.iter().all(|(_, other)| other.distance(*at) >= 1.5 * half);
        let at = if message.waiting || frame.options.reduced_motion || frame.actors().part(message) == 0.0 || message.copy {
            places.into_iter().find(is_clear).unwrap_or(wanted)
        } else {
            wanted
        };
        // The trail stays parallel to the link, even if the message has stepped aside.
        let start = at.by(from.x - to.x, from.y - to.y);
        let way = Way { point: &|part| start.towards(at, part), part: 1.0 };
        frame.actors().draw_on_way(sheet, message, way, half, hue(message.epoch.unwrap_or(0)));
        placed.push((message, at));
    }
    // The outermost messages have the most room beside them.
    let is_pointed_at = |message: &MessageView| frame.actors().highlight(|| Selectable::Message(message.id).id()).is_some();
    let outward =
        |(message, at): &(&MessageView, Point)| (at.x - layout.nodes[message.from.max(message.to).index()].center.x) as i64;
    sorted::sort_by_key(&mut placed, |one| (!is_pointed_at(one.0), -outward(one).abs(), -outward(one)));
    let caption = |(message, at): (&MessageView, Point)| (text(frame, message), hue(message.epoch.unwrap_or(0)), at);
    sheet.label_messages(&placed.into_iter().map(caption).collect::<Vec<_>>(), half);
}

/// A message's kind with its ballot and value: `Accept(2, Paris)`.
fn text(frame: &Frame<'_>, message: &MessageView) -> String {
    let name = frame.names.messages[usize::from(message.kind)].name;
    if frame.actors().is_vanishing(message) {
        return frame.say("lost", &[("message", name)]);
    }
    let values = message
        .fields
        .iter()
        .filter_map(|field| if let FieldValue::Data(data) = &field.value { Some(data.clone()) } else { None });
    let parts: Vec<String> = message.epoch.map(|ballot| ballot.to_string()).into_iter().chain(values).collect();
    if parts.is_empty() { name.to_owned() } else { format!("{name}({})", parts.join(", ")) }
}
