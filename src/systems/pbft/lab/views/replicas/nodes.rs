//! The discs of the replicas, each with a pill for its state.

use super::layout::Layout;
use super::story::Story;
use super::votes;
use crate::roles;
use crate::views::frame::{Frame, hue_of};
use crate::views::standing::{SlotStatus, Stage};
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::Disc;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The least radius at which the speaker has a pill, pixels.
const SPEAKER_PILL_RADIUS: f64 = 16.0;
/// The least radius at which a pill has the state in full, pixels.
const FULL_STATE_RADIUS: f64 = 42.0;

/// The text below a disc.
struct Pill {
    text: String,
    color: Role,
}

/// Draws each replica's disc, and a pill with its state if the disc is large enough. The speaker, which is the featured traitor
/// or else R0, gets its pill at a smaller size than the others.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    for standing in &story.standings {
        let place = layout.disc(standing.node);
        if frame.second_audience(standing.node).is_some() {
            draw_second_face(sheet, place);
        }
        let is_speaker = standing.node == story.speaker;
        draw_disc(sheet, frame, standing, place, is_speaker);
        let has_room = place.radius >= Placement::TITLED || (is_speaker && place.radius >= SPEAKER_PILL_RADIUS);
        if has_room && let Some(pill) = pill_of(frame, standing, place, is_speaker && !layout.is_wide) {
            draw_pill(sheet, pill, short_state(frame, standing), place);
        }
    }
}

/// Draws a dashed disc that shows to the right of a two-faced traitor's own.
fn draw_second_face(sheet: &mut Sheet, place: Placement) {
    const SHIFT_PER_RADIUS: f64 = 0.3;
    const SHIFT_MAX: f64 = 13.0;
    const LINE_WIDTH: f64 = 1.5;
    let shift = (place.radius * SHIFT_PER_RADIUS).min(SHIFT_MAX);
    let face = Shape::circle(place.center.by(shift, 0.0), place.radius);
    sheet.push(face.filled(Role::Paper).stroked(Role::Ink, LINE_WIDTH, Dash::Dashed));
}

/// Draws a replica with its name and role. An honest one is filled according to its stage, in the hue of its request.
pub(super) fn draw_disc(sheet: &mut Sheet, frame: &Frame<'_>, standing: &SlotStatus<'_>, place: Placement, is_speaker: bool) {
    let node = standing.node;
    let hue = standing.request.map_or(Role::Muted, hue_of);
    let fill = if frame.world.is_traitor(node) { Fill::Solid(Role::Ink) } else { standing.stage.fill(hue) };
    let name = frame.name(node);
    let role = role(frame, standing);
    // The viewer may play several traitors. A small disc has no room for a name below "you", so it keeps its name unless it is
    // the featured one.
    let is_called_you = frame.is_you(node) && (is_speaker || place.radius >= Placement::TITLED);
    let (name, remarks) =
        if is_called_you { (frame.word("you"), [format!("{name}, {role}"), name]) } else { (name, [role.clone(), role]) };
    let disc = Disc { place, fill, name: &name, remarks: &[&remarks[0], &remarks[1]] };
    frame.actors.draw_node(sheet, &frame.nodes[node.index()], disc, || describe(frame, standing));
}

/// The word below a replica's name: primary or backup. In a run with traitors, an honest backup is called honest instead.
pub(super) fn role(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    if standing.replica.is_some_and(|replica| replica.is_primary()) {
        return words::word(frame.options.lang, roles::PRIMARY.view.key).to_owned();
    }
    let has_traitors = frame.config.group.ids().any(|node| frame.world.is_traitor(node));
    if has_traitors && !frame.world.is_traitor(standing.node) {
        return frame.word("honest");
    }
    words::word(frame.options.lang, roles::BACKUP.view.key).to_owned()
}

/// The status label on a replica's disc; `None` if the replica only waits for a request. Being down or a traitor matters most,
/// then asking for a view change, then the progress of its request, which is shown in the request's color.
fn pill_of(frame: &Frame<'_>, standing: &SlotStatus<'_>, place: Placement, is_narrow_speaker: bool) -> Option<Pill> {
    let node = standing.node;
    let is_small = place.radius < Placement::TITLED;
    if frame.is_down(node) {
        return Some(Pill { text: state(frame, standing), color: Role::Muted });
    }
    if frame.second_audience(node).is_some() && !is_small {
        return Some(Pill { text: frame.word("faces"), color: Role::Ink });
    }
    if frame.world.is_traitor(node) {
        return Some(Pill { text: state(frame, standing), color: Role::Ink });
    }
    // The speaker on a narrow stage has no room for its role in the disc, so its pill shows that.
    if is_narrow_speaker && is_small {
        return Some(Pill { text: role(frame, standing), color: Role::Ink });
    }
    if asked_view(frame, standing).is_none() {
        if let Some(request) = standing.request {
            return Some(Pill { text: short_state(frame, standing), color: hue_of(request) });
        }
        if standing.stage == Stage::Empty && standing.replica.is_some() {
            return None;
        }
    }
    let text = if place.radius >= FULL_STATE_RADIUS { state(frame, standing) } else { short_state(frame, standing) };
    Some(Pill { text, color: Role::Ink })
}

/// Draws a pill at the lower edge of a disc, with `short_text` if its own text does not fit.
fn draw_pill(sheet: &mut Sheet, pill: Pill, short_text: String, disc: Placement) {
    const HEIGHT: f64 = 20.0;
    const WIDER_THAN_DISC: f64 = 42.0;
    const BELOW_SMALL_DISC: f64 = 5.0;
    const INSIDE_LARGE_DISC: f64 = 2.0;
    let offset = if disc.radius < Placement::TITLED { BELOW_SMALL_DISC } else { -INSIDE_LARGE_DISC };
    let center = disc.center.by(0.0, disc.radius + offset);
    let width_within_stage = 2.0 * center.x - 2.0;
    let width = (2.0 * disc.radius + WIDER_THAN_DISC).min(width_within_stage);
    if let Some(chip) = Chip::fitting([pill.text, short_text], Fill::Hollow(pill.color), width, HEIGHT) {
        chip.draw(sheet, center, Anchor::Middle);
    }
}

/// The view for which a replica asks, unless its part in a dispute matters more.
fn asked_view(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> Option<u64> {
    let replica = standing.replica?;
    if replica.is_changing && !standing.is_disputed(frame) { Some(replica.view) } else { None }
}

/// A replica's state in a few words.
pub(super) fn state(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    let node = standing.node;
    if frame.is_down(node) {
        return words::status(frame.options.lang, frame.nodes[node.index()].status).to_owned();
    }
    if frame.world.is_traitor(node) {
        return words::word(frame.options.lang, "traitor.pill").to_owned();
    }
    if standing.replica.is_none() {
        return frame.word("retired");
    }
    match asked_view(frame, standing) {
        Some(view) => frame.numbered("asks", view),
        None => standing.text(frame),
    }
}

/// A replica's state in few words, for the pill on its disc. It leaves out the request, which the pill's color shows.
pub(super) fn short_state(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    if frame.is_down(standing.node) || frame.world.is_traitor(standing.node) {
        return state(frame, standing);
    }
    if let Some(view) = asked_view(frame, standing) {
        return frame.numbered("asks.short", view);
    }
    match standing.stage {
        Stage::Accepted => frame.word("not-prepared"),
        Stage::Prepared => frame.word("key.prepared"),
        _ => state(frame, standing),
    }
}

/// A replica's disc for screen readers.
fn describe(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    let label = words::node_label(frame.options.lang, &frame.nodes[standing.node.index()], &frame.actors.names);
    let number = frame.numbered("number", standing.number);
    format!("{label}. {number}: {}. {}", state(frame, standing), votes::describe(frame, standing))
}
