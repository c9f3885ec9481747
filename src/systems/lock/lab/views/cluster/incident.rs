//! The callout: too many holders, a stale write, or a holder that has lost the lock without knowing it.

use super::Picture;
use super::facts::Incident;
use crate::core::message::Accepted;
use netsplit_base::NodeId;
use netsplit_contract::keys;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::value::{Value, ValueState};
use netsplit_toolkit::diagram::{Diagram, name_detail};

/// The room for the sign of a violation, left of a holder.
const SIGN: f64 = 15.0;
/// From this height of the stage, a rejected value is large.
const HIGH: f64 = 380.0;

pub(super) fn draw(sheet: &mut Sheet, picture: &Picture<'_>, diagram: &Diagram<'_>) {
    let Some(callout) = callout(picture) else { return };
    match &picture.facts.incident {
        _ if !picture.view_input.options.callout_elsewhere => {}
        Some(Incident::Rejected(write)) => draw_struck(sheet, picture, diagram, write, "rejected"),
        Some(Incident::Overwritten { lost, .. }) => draw_struck(sheet, picture, diagram, lost, "overwritten"),
        _ => {}
    }
    let subjects = match &picture.facts.incident {
        Some(Incident::TooManyHolders { holders, .. }) => holders.clone(),
        Some(Incident::ExpiredInPause { client, .. } | Incident::LostMajority { client, .. }) => vec![*client],
        _ => vec![picture.facts.storage],
    };
    let mut areas = Vec::new();
    for body in subjects.into_iter().filter_map(|node| diagram.body(node)) {
        let sign = if picture.facts.is_in_conflict(body.node()) { SIGN } else { 0.0 };
        areas.push(Area { left: body.area.left - sign, width: body.area.width + sign, ..body.area });
    }
    diagram.avoid_lines(sheet);
    callout.draw(sheet, &areas);
}

/// Without its callout, a rejected or overwritten value stands below the storage, struck through.
fn draw_struck(sheet: &mut Sheet, picture: &Picture<'_>, diagram: &Diagram<'_>, write: &Accepted, fate: &str) {
    let Some(storage) = diagram.body(picture.facts.storage) else { return };
    let has_room = !picture.is_narrow() && picture.view_input.options.height >= HIGH;
    let size = if has_room { 17.0 } else { 12.0 };
    let area = Area { top: storage.area.bottom() + size / 2.0, height: size * 4.6, ..storage.area };
    if !sheet.is_free(area) {
        return;
    }
    let (place, foot) = area.split_top(size * 2.0);
    let text = format!("{} = {}", keys::name(write.key), write.value);
    Value::new(&text, picture.hue(write.token.client), ValueState::Replaced).draw(sheet, place);
    let verdict = picture.word(&format!("{fate}.short"));
    let token = if write.fence > 0 { picture.numbered("token", write.fence) } else { String::new() };
    let label = Label::new(token, size, Role::Ink).line(&verdict, size, Role::Ink);
    let inside = sheet.room.pulled_in(label.area(foot.middle(), Anchor::Middle));
    sheet.write(&label, inside.middle(), Anchor::Middle);
    name_detail(sheet, picture.view_input.options, area, fate, 0, &verdict);
}

pub(super) fn callout(picture: &Picture<'_>) -> Option<Callout> {
    Some(match picture.facts.incident.as_ref()? {
        Incident::TooManyHolders { key, holders } => Callout {
            title: picture.say("holders", &[("n", &holders.len().to_string()), ("key", &keys::name(*key))]),
            reason: picture.numbered("holders.why", picture.facts.permits.into()),
            is_violated: true,
        },
        Incident::Overwritten { stale, lost } => Callout {
            title: picture.say("overwritten", &[("value", &lost.value.to_string())]),
            reason: picture.say("overwritten.why", &[("client", &picture.title(stale.token.client))]),
            is_violated: true,
        },
        Incident::Rejected(write) => {
            Callout::new(picture.say("rejected", &[("value", &write.value.to_string())]), why_rejected(picture, write))
        }
        Incident::ExpiredInPause { client, .. } => Callout::new(picture.word("unaware"), why_unaware(picture, *client)),
        Incident::LostMajority { client, .. } => {
            Callout::new(picture.word("minority"), picture.say("minority.why", &[("client", &picture.title(*client))]))
        }
    })
}

fn why_unaware(picture: &Picture<'_>, client: NodeId) -> String {
    let is_writing = picture.facts.writes_in_flight.iter().any(|(_, write)| write.token.client == client);
    picture.say(if is_writing { "unaware.writes" } else { "unaware.why" }, &[("client", &picture.title(client))])
}

/// Empty unless the fencing token explains the rejection.
fn why_rejected(picture: &Picture<'_>, write: &Accepted) -> String {
    let highest = picture.facts.value(write.key).map_or(0, |value| value.highest_token);
    if write.fence >= highest {
        return String::new();
    }
    picture.say("rejected.why", &[("token", &write.fence.to_string()), ("highest", &highest.to_string())])
}
