//! The discs of the replicas, each with a pill for its state, and the sides of a partition.

use super::layout::Layout;
use super::story::Story;
use super::votes;
use crate::base::NodeId;
use crate::drawing::actors::Disc;
use crate::drawing::chip::{Chip, Fill};
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::drawing::sheet::Sheet;
use crate::systems::pbft::views::frame::{Frame, hue_of};
use crate::systems::pbft::views::standing::{SlotStatus, Stage};
use crate::words;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    for standing in &story.standings {
        let place = layout.disc(standing.node);
        if frame.second_audience(standing.node).is_some() {
            let face = Shape::circle(place.center.by((place.radius * 0.3).min(13.0), 0.0), place.radius);
            sheet.push(face.filled(Role::Paper).stroked(Role::Ink, 1.5, Dash::Dashed));
        }
        let is_speaker = standing.node == story.speaker;
        draw_disc(sheet, frame, standing, place, is_speaker);
        if place.radius >= Placement::TITLED || (is_speaker && place.radius >= 16.0) {
            draw_pill(sheet, frame, standing, place, is_speaker && !layout.is_wide);
        }
    }
}

pub(super) fn draw_disc(sheet: &mut Sheet, frame: &Frame<'_>, standing: &SlotStatus<'_>, place: Placement, is_speaker: bool) {
    let (node, hue) = (standing.node, standing.request.map_or(Role::Muted, hue_of));
    let fill = if frame.world.is_traitor(node) { Fill::Solid(Role::Ink) } else { standing.stage.fill(hue) };
    let (name, role) = (frame.name(node), role(frame, standing));
    // The viewer may play several traitors, and the others need their names.
    let (name, remarks) = match frame.is_you(node) && (is_speaker || place.radius >= Placement::TITLED) {
        true => (frame.word("you"), [format!("{name}, {role}"), name]),
        false => (name, [role.clone(), role]),
    };
    let disc = Disc { place, fill, name: &name, remarks: &[&remarks[0], &remarks[1]] };
    frame.actors.draw_node(sheet, &frame.nodes[node.index()], disc, || describe(frame, standing));
}

/// The word below a replica's name. Among traitors, it matters more that a backup is honest.
pub(super) fn role(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    let has_traitors = || frame.config.group.ids().any(|node| frame.world.is_traitor(node));
    match standing.replica {
        Some(replica) if replica.is_primary() => words::word(frame.options.lang, "pbft.role.primary").to_owned(),
        _ if !frame.world.is_traitor(standing.node) && has_traitors() => frame.word("honest"),
        _ => words::word(frame.options.lang, "pbft.role.backup").to_owned(),
    }
}

/// The speaker on a narrow stage has no room for its role in the disc, so its pill shows that.
fn draw_pill(sheet: &mut Sheet, frame: &Frame<'_>, standing: &SlotStatus<'_>, place: Placement, is_narrow: bool) {
    let node = standing.node;
    let is_plain = frame.is_down(node) || asked_view(frame, standing).is_some();
    let (text, role) = match standing.request {
        _ if frame.is_down(node) => (state(frame, standing), Role::Muted),
        _ if frame.second_audience(node).is_some() && place.radius >= Placement::TITLED => (frame.word("faces"), Role::Ink),
        _ if frame.world.is_traitor(node) => (state(frame, standing), Role::Ink),
        _ if is_narrow && place.radius < Placement::TITLED => (role(frame, standing), Role::Ink),
        Some(request) if !is_plain => (short_state(frame, standing), hue_of(request)),
        _ if standing.stage == Stage::Empty && !is_plain && standing.replica.is_some() => return,
        _ if place.radius >= 42.0 => (state(frame, standing), Role::Ink),
        _ => (short_state(frame, standing), Role::Ink),
    };
    let at = place.center.by(0.0, place.radius + if place.radius < Placement::TITLED { 5.0 } else { -2.0 });
    let width = (2.0 * place.radius + 42.0).min(2.0 * at.x - 2.0);
    if let Some(chip) = Chip::fitting([text, short_state(frame, standing)], Fill::Hollow(role), width, 20.0) {
        chip.draw(sheet, at, Anchor::Middle);
    }
}

/// The view for which a replica asks, unless its part in a dispute matters more.
fn asked_view(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> Option<u64> {
    standing.replica.filter(|replica| replica.is_changing && !standing.is_disputed(frame)).map(|replica| replica.view)
}

/// A replica's state in a few words.
pub(super) fn state(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    let (node, lang) = (standing.node, frame.options.lang);
    match asked_view(frame, standing) {
        _ if frame.is_down(node) => words::status(lang, frame.nodes[node.index()].status).to_owned(),
        _ if frame.world.is_traitor(node) => words::word(lang, "traitor.pill").to_owned(),
        _ if standing.replica.is_none() => frame.word("retired"),
        Some(view) => frame.numbered("asks", view),
        None => standing.text(frame),
    }
}

/// The state for a pill, whose color already names the request.
pub(super) fn short_state(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    match (asked_view(frame, standing), standing.stage) {
        _ if frame.is_down(standing.node) || frame.world.is_traitor(standing.node) => state(frame, standing),
        (Some(view), _) => frame.numbered("asks.short", view),
        (None, Stage::Accepted) => frame.word("not-prepared"),
        (None, Stage::Prepared) => frame.word("key.prepared"),
        _ => state(frame, standing),
    }
}

fn describe(frame: &Frame<'_>, standing: &SlotStatus<'_>) -> String {
    let label = words::node_label(frame.options.lang, &frame.nodes[standing.node.index()], &frame.actors.names);
    let number = frame.numbered("number", standing.number);
    format!("{label}. {number}: {}. {}", state(frame, standing), votes::describe(frame, standing))
}

/// The area around each node on a side, with the number of the side.
fn sides<'a>(frame: &'a Frame<'_>, story: &'a Story<'_>, layout: &'a Layout) -> impl Iterator<Item = (usize, Area)> {
    let around = move |node: &NodeId| match node.index().checked_sub(frame.config.group.replicas.into()) {
        Some(client) => layout.clients.get(client).copied(),
        None => {
            let Placement { center, radius } = layout.disc(*node);
            let half = radius + (radius * 0.2).min(9.0);
            Some(Area::around(center, half, half))
        }
    };
    story.sides.iter().enumerate().flat_map(move |(side, nodes)| nodes.iter().filter_map(around).map(move |area| (side, area)))
}

pub(super) fn draw_sides(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    sides(frame, story, layout).for_each(|(side, area)| sheet.tint_side(area, side));
}

pub(super) fn label_sides(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    for (side, area) in sides(frame, story, layout).filter(|(_, area)| area.width < 2.0 * area.height && area.height >= 30.0) {
        let label = Label::new(words::side_letter(frame.options.lang, side), 12.0, Role::Ink).bold();
        let above = (Point::new(area.middle().x, area.top - 7.0), Anchor::Middle);
        let beside = (area.corner().by(-3.0, 7.0), Anchor::End);
        sheet.label(&label, &[above, beside, (Point::new(area.middle().x + 8.0, area.bottom() + 11.0), Anchor::Start)]);
    }
}
