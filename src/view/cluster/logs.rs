//! The picture of a replicated log: each server's entries with one write large, its client, the tally and the callout.

use super::frame::Frame;
use super::{DIMMED, faded, item, link};
use crate::base::NodeId;
use crate::contract::inspect::{Fill, NodeView};
use crate::contract::stored::AcknowledgedWrite;
use crate::drawing::arrangement::{self, Notes};
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::labels::Labels;
use crate::drawing::layout::Placement;
use crate::drawing::scene::{Anchor, Role};
use crate::drawing::sheet::Sheet;
use crate::drawing::value::{Value, ValueState};
use crate::systems::replicated::majorities::{Cell, Fact, Stage, Write};
use crate::words;

/// The tally and the callout in sentences for screen readers, each after a space.
pub(super) fn sentences(frame: &Frame<'_>) -> String {
    let Some(facts) = &frame.majorities else { return String::new() };
    let (tally, callout) = (facts.tally(frame.actors()), facts.callout(frame.actors()));
    let texts = tally.map(|tally| tally.text()).into_iter().chain(callout.map(|(_, callout)| callout.text()));
    texts.map(|text| format!(" {text}")).collect()
}

pub(super) fn draw_tally(labels: &mut Labels, frame: &Frame<'_>) {
    if let Some((tally, area)) = frame.majorities.as_ref().and_then(|facts| facts.tally(frame.actors())).zip(frame.side) {
        let used = tally.draw(&mut labels.sheet, area);
        labels.protect(used);
    }
}

/// Draws a server's log beside or below it, and returns its area. `None` if it has no room.
pub(super) fn draw_log(labels: &mut Labels, frame: &Frame<'_>, node: &NodeView) -> Option<Area> {
    let cells = frame.majorities.as_ref()?.logs.get(node.id.index())?;
    let (placement, notes, own) = (frame.placements[node.id.index()], frame.notes[node.id.index()], frame.area(node));
    let (whole, height) = arrangement::log_size(placement);
    let (small, gap) = ((height * 0.3).floor().max(5.0), if height >= 30.0 { 4.0 } else { 2.0 });
    let large = (whole - 3.0 * (small + gap)).max(whole * 0.74).round();
    let width = |cell: &Cell| gap + if cell.large.is_some() { large } else { small };
    let limits = frame.panel(node.id).area;
    // In a row of servers, a log leaves room for its neighbors' logs.
    let centers = frame.panel(node.id).servers.iter().map(|id| frame.placements[id.index()].center);
    let in_row = centers.filter(|at| *at != placement.center && (at.y - placement.center.y).abs() < height);
    let widest = in_row.map(|at| (at.x - placement.center.x).abs() - 5.0).fold(f64::MAX, f64::min);
    let place = |cells: &[Cell]| {
        let width = (cells.iter().map(width).sum::<f64>() - gap).max(small);
        let area = match notes {
            Notes::Left => Anchor::End.area(Point::new(own.left - 1.0, placement.center.y), width, height),
            Notes::Right => Anchor::Start.area(Point::new(own.right() + 1.0, placement.center.y), width, height),
            Notes::Below(_) => {
                Anchor::Middle.area(Point::new(placement.center.x, own.bottom() + 2.0 + height / 2.0), width, height)
            }
        };
        let has_room = !matches!(notes, Notes::Below(rows) if rows == 0 || width > widest);
        Some(area).filter(|area| has_room && limits.contains(*area) && labels.sheet.is_free(*area))
    };
    let (area, cells) = shortened(cells).find_map(|cells| Some((place(cells)?, cells)))?;
    let missing = frame.word("majorities.missing");
    let is_out = frame.majorities.as_ref()?.too_few.as_ref().is_some_and(|running| !running.contains(&node.id));
    faded(&mut labels.sheet, if is_out { DIMMED } else { frame.strength(node.id) }, |sheet| {
        let mut left = area.left;
        for cell in cells {
            let text = if cell.look == ValueState::Missing { cell.large.as_ref().map(|_| &missing) } else { cell.large.as_ref() };
            let value = Value::new(text.map_or("", String::as_str), Role::epoch(cell.epoch), cell.look);
            value.draw(sheet, Area { left, width: width(cell) - gap, ..area });
            left += width(cell);
        }
    });
    labels.protect(area);
    Some(area)
}

/// A log and ever shorter parts of it. Older entries go first, and the large cell stays.
fn shortened(cells: &[Cell]) -> impl Iterator<Item = &[Cell]> {
    let kept = cells.iter().position(|cell| cell.large.is_some()).unwrap_or(cells.len().saturating_sub(1));
    (0..=kept).map(move |first| &cells[first..]).chain((kept + 1..cells.len()).rev().map(move |end| &cells[kept..end]))
}

/// Writes a client's last acknowledged write beside or below it, and returns its area. `None` if it has no room.
pub(super) fn draw_acknowledged(
    labels: &mut Labels,
    frame: &Frame<'_>,
    node: &NodeView,
    write: &AcknowledgedWrite,
) -> Option<Area> {
    let followed = frame.majorities.as_ref()?.write.as_ref().filter(|it| it.is_acknowledged && it.client == node.id);
    let say = |value| words::field_value(frame.lang(), value, &frame.names);
    let text = format!("{}{} = {}", item::TICK, say(&write.item.key), say(write.item.values.first()?));
    let hue = followed.map_or(Role::Ink, |write| Role::epoch(write.epoch));
    draw_at_client(labels, frame, node, (&text, hue), (&frame.word("majorities.acknowledged"), Role::Muted))
}

/// Writes a large text above a small one, each in its color, beside or below a client. `None` if they have no room.
pub(super) fn draw_at_client(
    labels: &mut Labels,
    frame: &Frame<'_>,
    node: &NodeView,
    (text, hue): (&str, Role),
    (state, role): (&str, Role),
) -> Option<Area> {
    let own = frame.area(node);
    let largest = (frame.placements[0].radius * 0.6).floor().max(14.0);
    [largest, 14.0, 12.0].into_iter().find_map(|size| {
        let label = Label::new(text, size, hue).bold().line(state, size * 0.62, role);
        let (at, anchor) = match frame.notes[node.id.index()] {
            Notes::Below(_) => (Point::new(own.middle().x, own.bottom() + 2.0 + label.height() / 2.0), Anchor::Middle),
            _ => (Point::new(own.right() + size / 2.0, own.middle().y), Anchor::Start),
        };
        let shift = frame.panel(node.id).area.pull(label.area(at, anchor));
        let at = at.by(shift.x, shift.y);
        labels
            .put_within(frame.panel(node.id).area.inset(-0.5), label.shapes(at, anchor).collect())
            .then(|| label.area(at, anchor))
    })
}

/// Draws the callout at its server or, if it is about a gap, at the server's log.
pub(super) fn draw_callout(labels: &mut Labels, frame: &Frame<'_>) {
    let Some(facts) = frame.majorities.as_ref().filter(|_| frame.options.draft.is_none()) else { return };
    let Some((server, callout)) = facts.callout(frame.actors()) else { return };
    // Once the new leader is at work, its messages need the room.
    if frame.is_playing && facts.stage() == Some(Stage::Elected) && !callout.is_violated {
        return;
    }
    let Some(node) = frame.nodes.get(server.index()) else { return };
    let with_log = labels.logs.iter().find(|(node, _)| *node == server).map(|(_, log)| log.union(frame.area(node)));
    let mut subjects = [frame.area(node), with_log.unwrap_or(frame.area(node))];
    if matches!(facts.fact, Some((_, Fact::Lags(_)))) {
        subjects.reverse();
    }
    callout.draw(&mut labels.sheet, &subjects).into_iter().for_each(|area| labels.protect(area));
}

/// Whether all messages on a link were lost with their crashed sender.
pub(super) fn is_dead(frame: &Frame<'_>, from: NodeId, to: NodeId) -> bool {
    frame.majorities.as_ref().is_some_and(|facts| facts.emptied.contains(&(from, to)))
}

/// Draws a cross on each dead link, and says how many copies of the write were lost there.
pub(super) fn draw_losses(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>) {
    let Some(facts) = &frame.majorities else { return };
    let had_copy = |sender: &NodeView, to: NodeId, write: &Write| {
        let is_from_leader = sender.role.fill == Fill::Solid && sender.epoch == Some(write.epoch);
        is_from_leader && !frame.cluster().is_client(to) && !write.holders.contains(&to)
    };
    let (mut crosses, mut lost) = (Vec::new(), 0);
    for &(sender, receiver) in &facts.emptied {
        let (from, to) = link::ends(frame, sender, receiver, 0.0);
        let Placement { radius, .. } = frame.placements[sender.index()];
        let cross = sheet.cross(from.along(from.direction(to), radius * 0.4), (radius / 6.0).max(4.0));
        labels.sheet.reserve(cross);
        crosses.push(cross);
        lost += u64::from(facts.write.as_ref().is_some_and(|write| had_copy(&frame.nodes[sender.index()], receiver, write)));
    }
    if let Some(area) = crosses.into_iter().reduce(Area::union).filter(|_| lost > 0) {
        let (y, below) = (area.middle().y, Point::new(area.middle().x, area.bottom() + 10.0));
        let places = [(Point::new(area.right() + 6.0, y), Anchor::Start), (Point::new(area.left - 6.0, y), Anchor::End)];
        labels.put(&[places[0], places[1], (below, Anchor::Middle)], &frame.numbered("majorities.lost", lost));
    }
}
