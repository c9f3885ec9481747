//! A phone's form of the logs: while they differ, each server has its last entry below it. No node moves for that.

use super::frame::Frame;
use super::inscription::wears_epoch;
use netsplit_contract::inspect::{EntryView, LogSummary, NodeView};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::labels::Labels;
use netsplit_drawing::layout::{LOGS, Placement};
use netsplit_toolkit::replicated::log_grid::entry::{EntryBox, EntryStyle};
use netsplit_toolkit::replicated::log_grid::live::{LiveLog, LiveLogs};
use netsplit_toolkit::replicated::text::spaced;
use netsplit_words as words;

/// The number of newest indexes in which a deleted entry stays in the picture.
pub(super) const COLUMNS: u64 = 3;
/// The size of an entry and the gap beside it, pixels.
const WIDTH: f64 = 54.0;
/// The word `snapshot` is wider than a command.
const SNAPSHOT_WIDTH: f64 = 66.0;
const HEIGHT: f64 = Placement::LAST_ENTRY;
const GAP: f64 = 3.0;

/// Ids: `entry:0:5`, `snapshot:0`, and `deleted:0`, as in the grid.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>) {
    let Some(logs) = &frame.live_logs else { return };
    if !frame.is_compact() || !frame.options.shows(LOGS) || !differ(frame, logs) {
        return;
    }
    for (server, log) in frame.nodes.iter().zip(&logs.logs) {
        draw_row(labels, frame, server, log);
    }
}

/// Whether the logs differ by more than a write in flight.
fn differ(frame: &Frame<'_>, logs: &LiveLogs) -> bool {
    let is_member = |node: &&NodeView| frame.members.as_ref().is_none_or(|members| members.is_voter(node.id));
    let members = Vec::from_iter(frame.nodes.iter().filter(is_member).filter_map(|node| Some((node.id, node.log?))));
    for (server, log) in &members {
        for (other, other_log) in &members {
            let is_cut_off = log.last < other_log.last && frame.are_apart(*server, *other);
            if log.conflict.is_some() || log.last < other_log.committed || is_cut_off {
                return true;
            }
        }
    }
    logs.logs.iter().any(|log| !log.deleted.is_empty())
}

/// Draws the entry that a server has just deleted, and then its last one.
fn draw_row(labels: &mut Labels, frame: &Frame<'_>, server: &NodeView, log: &LiveLog) {
    let (Some(run), Some(LogSummary { last: last @ 1.., .. })) = (frame.run, server.log) else { return };
    let deleted = log.deleted.first();
    let last_entry = run.log(server.id, last, last).pop();
    let last_width = if last_entry.is_some() { WIDTH } else { SNAPSHOT_WIDTH };
    let width = if deleted.is_some() { WIDTH + GAP + last_width } else { last_width };
    let Placement { center, radius } = frame.placement(server.id);
    let top = if wears_epoch(frame, server) { frame.area(server).bottom() + 1.0 } else { center.y + radius - 5.0 };
    let wanted = Area::around(Point::new(center.x, top + HEIGHT / 2.0), width / 2.0, HEIGHT / 2.0);
    let row = labels.sheet.room.pulled_in(wanted);
    let cell = row.split_left(width - last_width).1;
    let node = server.id.0;

    if let Some(entry) = deleted {
        let area = row.split_left(WIDTH).0;
        draw_entry(labels, frame, EntryBox::new(&entry.label, entry.epoch, EntryStyle::Deleted), area);
        let args = [("node", &*frame.name(server.id)), ("n", &*entry.index.to_string()), ("command", &*entry.label)];
        labels.sheet.describe(area, || format!("deleted:{node}"), || frame.say("log.live.deleted.label", &args));
    }
    if let Some(entry) = last_entry {
        let label = if entry.label == "-" { frame.word("log.live.no-op") } else { spaced(&entry.label) };
        let entry = EntryView { label, ..entry };
        draw_entry(labels, frame, EntryBox::of(&entry), cell);
        let sentence = || words::entry_label(frame.lang(), server.id, &entry, &frame.names);
        labels.sheet.describe(cell, || format!("entry:{node}:{last}"), sentence);
    } else {
        let word = frame.word("log.snapshot.short");
        draw_entry(labels, frame, EntryBox::new(&word, server.epoch.unwrap_or(0), EntryStyle::Settled), cell.inset(-2.0));
        labels.sheet.describe(cell, || format!("snapshot:{node}"), || word.clone());
    }
}

fn draw_entry(labels: &mut Labels, frame: &Frame<'_>, entry: EntryBox<'_>, area: Area) {
    EntryBox { names_epoch: false, ..entry }.draw(&mut labels.sheet, frame.actors(), area);
    labels.protect(area);
}
