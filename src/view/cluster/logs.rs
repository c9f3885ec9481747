//! The picture of a replicated log: each server's entries with one write large, its client, the tally and the callout.

use super::frame::Frame;
use super::{DIMMED, faded, item, link};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Fill, NodeView};
use netsplit_contract::stored::AcknowledgedWrite;
use netsplit_drawing::arrangement::{self, Notes, Subject};
use netsplit_drawing::callout::Callout;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::value::{Value, ValueState};
use netsplit_toolkit::replicated::log_grid::live::{self, LiveGrid};
use netsplit_toolkit::replicated::majorities::{Cell, Fact, Stage};
use netsplit_words as words;

/// The gap between a node and a log or a write below it, pixels.
const GAP_BELOW: f64 = 2.0;

/// The tally and the callout in sentences for screen readers, each after a space.
pub(super) fn sentences(frame: &Frame<'_>) -> String {
    let Some(facts) = &frame.majorities else { return String::new() };
    let mut text = String::new();
    if !frame.has_grid()
        && let Some(tally) = facts.tally(frame.actors())
    {
        text.push(' ');
        text += &tally.text();
    }
    if let Some((_, callout)) = callout(frame) {
        text.push(' ');
        text += &callout.text();
    }
    text
}

/// The callout with its server. Beside a grid, playback explains the events, so only a violation has one.
fn callout(frame: &Frame<'_>) -> Option<(NodeId, Callout)> {
    let (server, callout) = frame.majorities.as_ref()?.callout(frame.actors())?;
    if frame.has_grid() && !callout.is_violated { None } else { Some((server, callout)) }
}

/// The grid of all logs, if the picture has one.
pub(super) fn grid(frame: &Frame<'_>, sides: &[Vec<NodeId>]) -> Vec<Shape> {
    let (Some(facts), Some(area)) = (&frame.live_logs, frame.side) else { return Vec::new() };
    if let Some(table) = &facts.table {
        let newest = frame.nodes.iter().filter_map(|node| node.log).map(|log| log.last).max().unwrap_or(0);
        let layout = live::Layout::of_table(area, frame.cluster().servers, newest);
        return LiveGrid { actors: frame.actors(), nodes: frame.nodes, sides, facts, layout }.table_shapes(table, newest);
    }
    let layout = live::Layout::new(area, frame.cluster().servers, frame.options.height);
    LiveGrid { actors: frame.actors(), nodes: frame.nodes, sides, facts, layout }.shapes()
}

/// Draws the tally, or keeps labels off the grid that takes its place.
pub(super) fn draw_tally(labels: &mut Labels, frame: &Frame<'_>) {
    let Some(facts) = &frame.majorities else { return };
    let Some(area) = frame.side else { return };
    if frame.has_grid() {
        labels.protect(area);
    } else if let Some(tally) = facts.tally(frame.actors()) {
        let used = tally.draw(&mut labels.sheet, area);
        labels.protect(used);
    }
}

/// The measures of a log's cells, pixels.
struct CellSizes {
    height: f64,
    small_width: f64,
    /// The width of the cell with the followed write.
    large_width: f64,
    gap: f64,
}

impl CellSizes {
    /// The sizes of a log's cells at a server. The large cell, which shows the followed write, takes the width that three small
    /// ones leave, but no less than a fixed share.
    fn for_server(placement: Placement) -> CellSizes {
        const LARGE_SHARE_MIN: f64 = 0.74;
        const SMALL_ASPECT: f64 = 0.3;
        const SMALL_WIDTH_MIN: f64 = 5.0;
        let (room, height) = arrangement::log_size(placement);
        let small_width = (height * SMALL_ASPECT).floor().max(SMALL_WIDTH_MIN);
        let gap = if height >= 30.0 { 4.0 } else { 2.0 };
        let large_width = (room - 3.0 * (small_width + gap)).max(room * LARGE_SHARE_MIN).round();
        CellSizes { height, small_width, large_width, gap }
    }

    /// Widens the small cells at the cost of the large one, so that as many entries fit as before.
    fn make_room_for_numbers(&mut self) {
        const NUMBERED_WIDTH: f64 = 15.0;
        const LARGE_WIDTH_MIN: f64 = 56.0;
        let added = (NUMBERED_WIDTH - self.small_width).max(0.0);
        let spare = (self.large_width - LARGE_WIDTH_MIN).max(0.0);
        self.small_width += added;
        self.large_width -= spare.min(3.0 * added);
    }

    fn width(&self, cell: &Cell) -> f64 {
        if cell.large.is_some() { self.large_width } else { self.small_width }
    }

    /// The width of cells in a row. An empty log takes the room of one small cell.
    fn row_width(&self, cells: &[Cell]) -> f64 {
        let with_gaps: f64 = cells.iter().map(|cell| self.width(cell) + self.gap).sum();
        (with_gaps - self.gap).max(self.small_width)
    }
}

/// Draws as much of a server's log as fits beside or below it, and returns its area. `None` if it has no room.
pub(super) fn draw_log(labels: &mut Labels, frame: &Frame<'_>, node: &NodeView) -> Option<Area> {
    let facts = frame.majorities.as_ref()?;
    let log = facts.logs.get(node.id.index())?;
    let mut sizes = CellSizes::for_server(frame.placement(node.id));
    if numbers_cells(frame) {
        sizes.make_room_for_numbers();
    }
    // While the running voters are no majority, the logs of all other servers are dimmed.
    let is_out = facts.too_few.as_ref().is_some_and(|running| !running.contains(&node.id));
    let strength = if is_out { DIMMED } else { frame.strength(node.id) };
    for cells in shortened(log) {
        let Some(area) = log_area(frame, node, sizes.row_width(cells), sizes.height) else { continue };
        if frame.panel(node.id).area.contains(area) && labels.sheet.is_free(area) {
            faded(&mut labels.sheet, strength, |sheet| draw_cells(sheet, frame, cells, &sizes, area));
            labels.protect(area);
            return Some(area);
        }
    }
    None
}

/// The area for a log of this size, on the side of its server that the layout keeps for notes. `None` if that side is below, and
/// has no rows for notes or too little width between the neighbors.
fn log_area(frame: &Frame<'_>, node: &NodeView, width: f64, height: f64) -> Option<Area> {
    const SIDE_GAP: f64 = 1.0;
    let center = frame.placement(node.id).center;
    let server = frame.area(node);
    let (at, anchor) = match frame.notes[node.id.index()] {
        Notes::Left => (Point::new(server.left - SIDE_GAP, center.y), Anchor::End),
        Notes::Right => (Point::new(server.right() + SIDE_GAP, center.y), Anchor::Start),
        Notes::Below(rows) if rows == 0 || width > room_in_row(frame, node.id, height) => return None,
        Notes::Below(_) => (Point::new(center.x, server.bottom() + GAP_BELOW + height / 2.0), Anchor::Middle),
    };
    Some(anchor.area(at, width, height))
}

/// The greatest width of a log that leaves room for the logs of the other servers in its row.
fn room_in_row(frame: &Frame<'_>, server: NodeId, log_height: f64) -> f64 {
    const GAP: f64 = 5.0;
    let own = frame.placement(server).center;
    let mut room = f64::MAX;
    for &neighbor in &frame.panel(server).servers {
        let other = frame.placement(neighbor).center;
        if other != own && (other.y - own.y).abs() < log_height {
            room = room.min((other.x - own.x).abs() - GAP);
        }
    }
    room
}

/// Draws a log's entries from left to right, colored by epoch. Only the large cell of the followed write has a text.
fn draw_cells(sheet: &mut Sheet, frame: &Frame<'_>, cells: &[Cell], sizes: &CellSizes, area: Area) {
    let missing = frame.word("majorities.missing");
    let mut left = area.left;
    for cell in cells {
        let text = match &cell.large {
            None => "",
            Some(_) if cell.look == ValueState::Missing => missing.as_str(),
            Some(text) => text.as_str(),
        };
        let width = sizes.width(cell);
        let value = Value::new(text, Role::epoch(cell.epoch), cell.look);
        if numbers_cells(frame) && cell.look != ValueState::Missing {
            let epoch = words::epoch(frame.lang(), frame.names.system, cell.epoch);
            Value { note: &epoch, ..value }.draw_with_epoch(sheet, Area { left, width, ..area }, cell.epoch);
        } else {
            value.draw(sheet, Area { left, width, ..area });
        }
        left += width + sizes.gap;
    }
}

/// Whether the cells name their epochs. They do in a still with several, because it may be printed in gray.
fn numbers_cells(frame: &Frame<'_>) -> bool {
    let Some(facts) = &frame.majorities else { return false };
    frame.attention.is_still && facts.logs.iter().flatten().any(|cell| cell.epoch > 1)
}

/// A log and ever shorter parts of it, to try until one fits. Older entries are dropped first, then newer ones. The large cell of
/// the followed write always stays or, without one, the last entry.
fn shortened(cells: &[Cell]) -> impl Iterator<Item = &[Cell]> {
    let kept = cells.iter().position(|cell| cell.large.is_some()).unwrap_or(cells.len().saturating_sub(1));
    let without_older = (0..=kept).map(move |first| &cells[first..]);
    let without_newer = (kept + 1..cells.len()).rev().map(move |end| &cells[kept..end]);
    without_older.chain(without_newer)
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
    const SMALL_PRINT: f64 = 0.62;
    let own = frame.area(node);
    let size_in_radii = if frame.subject == Subject::Grid { 0.46 } else { 0.6 };
    let largest = (frame.placements[0].radius * size_in_radii).floor().max(14.0);
    let panel = frame.panel(node.id).area;
    for size in [largest, 14.0, 12.0] {
        let label = Label::new(text, size, hue).bold().line(state, size * SMALL_PRINT, role);
        let (at, anchor) = match frame.notes[node.id.index()] {
            Notes::Below(_) => (Point::new(own.middle().x, own.bottom() + GAP_BELOW + label.height() / 2.0), Anchor::Middle),
            _ => (Point::new(own.right() + size / 2.0, own.middle().y), Anchor::Start),
        };
        let shift = panel.pull(label.area(at, anchor));
        let at = at.by(shift.x, shift.y);
        if labels.put_within(panel.inset(-0.5), label.shapes(at, anchor).collect()) {
            return Some(label.area(at, anchor));
        }
    }
    None
}

/// Draws the callout that explains the logs, unless the viewer is drafting a partition. It prefers to point at its server alone,
/// but includes the log if it says that an acknowledged write is missing there.
pub(super) fn draw_callout(labels: &mut Labels, frame: &Frame<'_>) {
    if frame.options.draft.is_some() {
        return;
    }
    let Some(facts) = &frame.majorities else { return };
    let Some((server, callout)) = callout(frame) else { return };
    // Once the new leader is at work, its messages need the room.
    if frame.is_playing && facts.stage() == Some(Stage::Elected) && !callout.is_violated {
        return;
    }
    let Some(node) = frame.nodes.get(server.index()) else { return };
    let alone = frame.area(node);
    let with_log = match labels.logs.iter().find(|(owner, _)| *owner == server) {
        Some((_, log)) => log.union(alone),
        None => alone,
    };
    let is_about_missing_write = matches!(facts.fact, Some((_, Fact::Lags(_))));
    let subjects = if is_about_missing_write { [with_log, alone] } else { [alone, with_log] };
    if let Some(area) = callout.draw(&mut labels.sheet, &subjects) {
        labels.protect(area);
    }
}

/// Whether all messages on a link were lost with their crashed sender.
pub(super) fn is_dead(frame: &Frame<'_>, from: NodeId, to: NodeId) -> bool {
    frame.majorities.as_ref().is_some_and(|facts| facts.emptied.contains(&(from, to)))
}

/// Draws a cross on each link whose messages were lost with their crashed sender, and one label that says how many copies of the
/// followed write were among them.
pub(super) fn draw_losses(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>) {
    let Some(facts) = &frame.majorities else { return };
    let mut crosses = Vec::new();
    let mut lost_copies = 0;
    for &(sender, receiver) in &facts.emptied {
        let (from, to) = link::ends(frame, sender, receiver, 0.0);
        let Placement { radius, .. } = frame.placements[sender.index()];
        let cross = sheet.cross(from.along(from.direction(to), radius * 0.4), (radius / 6.0).max(4.0));
        labels.sheet.reserve(cross);
        crosses.push(cross);
        if carried_copy(frame, sender, receiver) {
            lost_copies += 1;
        }
    }
    if lost_copies > 0
        && let Some(area) = crosses.into_iter().reduce(Area::union)
    {
        let right = (Point::new(area.right() + 6.0, area.middle().y), Anchor::Start);
        let left = (Point::new(area.left - 6.0, area.middle().y), Anchor::End);
        let below = (Point::new(area.middle().x, area.bottom() + 10.0), Anchor::Middle);
        labels.put(&[right, left, below], &frame.numbered("majorities.lost", lost_copies));
    }
}

/// Whether a dead link leads from the followed write's leader to a server that lacks the write, so that a copy was lost on it.
fn carried_copy(frame: &Frame<'_>, sender: NodeId, receiver: NodeId) -> bool {
    let Some(write) = frame.followed_write() else { return false };
    let sender = &frame.nodes[sender.index()];
    let is_from_leader = sender.role.fill == Fill::Solid && sender.epoch == Some(write.epoch);
    is_from_leader && !frame.cluster().is_client(receiver) && !write.holders.contains(&receiver)
}
