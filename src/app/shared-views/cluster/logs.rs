//! The picture of a replicated log: the grid with its tally, the clients' writes, the callout, and lost copies.

use super::frame::Frame;
use super::{item, link, sides};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Fill, NodeView};
use netsplit_contract::stored::AcknowledgedWrite;
use netsplit_drawing::arrangement::{Notes, Subject};
use netsplit_drawing::callout::Callout;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::layout::{LOGS, Placement};
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::replicated::log_grid::live::{self, LiveGrid};
use netsplit_toolkit::replicated::log_grid::sides::RowGroup;
use netsplit_toolkit::replicated::log_grid::tally::GridTally;
use netsplit_toolkit::replicated::majorities::Stage;
use netsplit_words as words;

/// The gap between a client and the write below it, pixels.
const GAP_BELOW: f64 = 2.0;

/// The tally and the callout in sentences for screen readers, each after a space.
pub(super) fn sentences(frame: &Frame<'_>) -> String {
    let Some(facts) = &frame.majorities else { return String::new() };
    let mut text = String::new();
    if frame.subject == Subject::Tally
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

/// The callout with its server. In a playground or a walkthrough, playback explains the events, so only a violation has one.
fn callout(frame: &Frame<'_>) -> Option<(NodeId, Callout)> {
    let (server, callout) = frame.majorities.as_ref()?.callout(frame.actors())?;
    if frame.subject == Subject::Tally || callout.is_violated { Some((server, callout)) } else { None }
}

/// The grid of all logs, if the picture has one. Its tally tells the `unplaced` callout.
pub(super) fn grid(frame: &Frame<'_>, unplaced: Option<Callout>) -> Vec<Shape> {
    let (Some(facts), Some(shared)) = (&frame.live_logs, frame.shared) else { return Vec::new() };
    if !frame.options.shows(LOGS) || frame.is_compact() {
        return Vec::new();
    }
    let servers = frame.cluster().servers;
    let groups = row_groups(frame);
    let grid =
        |layout: live::Layout| LiveGrid { actors: frame.actors(), nodes: frame.nodes, facts, layout: layout.grouped(&groups) };
    if let Some(table) = &facts.table {
        let newest = frame.nodes.iter().filter_map(|node| node.log).map(|log| log.last).max().unwrap_or(0);
        return grid(live::Layout::of_table(shared.grid, servers, newest)).table_shapes(table, newest);
    }
    grid(live::Layout::new(shared, servers, frame.options.height)).shapes(tally(frame, unplaced).as_ref())
}

/// The rows of each side of a partition and of a bridge between them; empty without a partition.
fn row_groups(frame: &Frame<'_>) -> Vec<RowGroup> {
    let shares = sides::shares(frame);
    let mut groups = Vec::new();
    for panel in frame.panels.iter().filter(|panel| frame.rift.is_some() && !panel.servers.is_empty()) {
        let has_majority = panel.side.and_then(|side| shares[side].has_majority);
        groups.push(RowGroup { servers: panel.servers.clone(), side: panel.side, has_majority });
    }
    groups
}

fn tally(frame: &Frame<'_>, callout: Option<Callout>) -> Option<GridTally> {
    if frame.subject != Subject::Tally {
        return None;
    }
    let facts = frame.majorities.as_ref()?;
    Some(GridTally {
        tally: facts.tally(frame.actors())?,
        shows_overlap: matches!(facts.stage(), Some(Stage::JustElected | Stage::Elected)),
        callout,
    })
}

/// Keeps labels off the grid. A lesson's callout and headline may use the band above it.
pub(super) fn protect_grid(labels: &mut Labels, frame: &Frame<'_>) {
    let Some(shared) = frame.shared.filter(|_| frame.options.shows(LOGS)) else { return };
    if frame.subject == Subject::Tally && shared.is_beside {
        labels.protect(live::Layout::new(shared, frame.cluster().servers, frame.options.height).area());
    } else {
        labels.protect(shared.grid);
    }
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
    let size_in_radii = if frame.subject == Subject::Table { 0.6 } else { 0.46 };
    let largest = (frame.placements[0].radius * size_in_radii).floor().max(14.0);
    let panel = frame.panel(node.id).area;
    for size in [largest, 14.0, 12.0] {
        let label = Label::new(text, size, hue).bold().line(state, size * SMALL_PRINT, role);
        let (at, anchor) = match frame.notes[node.id.index()] {
            Notes::Below(_) => (Point::new(own.middle().x, own.bottom() + GAP_BELOW + label.height() / 2.0), Anchor::Middle),
            _ => (Point::new(own.right() + size / 2.0, frame.placement(node.id).center.y), Anchor::Start),
        };
        let shift = panel.pull(label.area(at, anchor));
        let at = at.by(shift.x, shift.y);
        if labels.put_within(panel.inset(-0.5), label.shapes(at, anchor).collect()) {
            return Some(label.area(at, anchor));
        }
    }
    None
}

/// Draws the callout that explains the logs, unless the viewer is drafting a partition. Returns the part that has no room
/// in a bubble, if the tally can tell it.
pub(super) fn draw_callout(labels: &mut Labels, frame: &Frame<'_>) -> Option<Callout> {
    if frame.options.draft.is_some() {
        return None;
    }
    let (server, callout) = callout(frame)?;
    // Once the new leader is at work, its messages need the room.
    if frame.is_playing && frame.majorities.as_ref()?.stage() == Some(Stage::Elected) && !callout.is_violated {
        return None;
    }
    let subject = [frame.area(frame.nodes.get(server.index())?)];
    let sheet = &mut labels.sheet;
    let has_tally = frame.subject == Subject::Tally
        && frame.shared.is_some()
        && frame.options.shows(LOGS)
        && !frame.options.callout_elsewhere;
    if let Some(area) = callout.draw_whole(sheet, &subject) {
        labels.protect(area);
        return None;
    }
    let brief = if has_tally { callout.draw_title(sheet, &subject) } else { callout.draw_brief(sheet, &subject) };
    let Some(area) = brief else { return has_tally.then_some(callout) };
    labels.protect(area);
    // The cause of a violation matters more than the tally's remark.
    (has_tally && callout.is_violated).then_some(Callout { title: callout.reason.clone(), ..callout })
}

/// Whether all messages on a link were lost with their crashed sender.
pub(super) fn is_dead(frame: &Frame<'_>, from: NodeId, to: NodeId) -> bool {
    frame.majorities.as_ref().is_some_and(|facts| facts.emptied.contains(&(from, to)))
}

/// Draws a burst on each link whose messages were lost with their crashed sender, and one label that says how many copies of the
/// followed write were among them.
pub(super) fn draw_losses(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>) {
    let Some(facts) = &frame.majorities else { return };
    let mut bursts = Vec::new();
    let mut lost_copies = 0;
    for &(sender, receiver) in &facts.emptied {
        let (from, to) = link::ends(frame, sender, receiver, 0.0);
        let Placement { radius, .. } = frame.placements[sender.index()];
        let burst = sheet.emblem(Emblem::Burst, from.along(from.direction(to), radius * 0.4), (radius / 4.5).max(5.0), Role::Ink);
        labels.sheet.reserve(burst);
        bursts.push(burst);
        if carried_copy(frame, sender, receiver) {
            lost_copies += 1;
        }
    }
    if lost_copies > 0
        && let Some(area) = bursts.into_iter().reduce(Area::union)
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
