//! The two logs: the source's with its folded entries, and the follower's with its gap.

use super::facts::Follower;
use super::layout::{HEAD, Panel, slots};
use super::{Frame, bottom_of, titled, top_of, write};
use crate::core::{Index, Item, Server};
use crate::show;
use crate::views::log::grid::is_shaded;
use crate::views::log::live::command_text;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::curve::Curve;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_replicated::machine::Op;
use netsplit_toolkit::replicated::log_grid::entry::EntryBox;
use netsplit_toolkit::replicated::text::label_of;
use netsplit_words as words;

/// The text of a cell that stands for several entries, or whose command has no room.
const ELIDED: &str = "…";

impl Frame<'_> {
    pub(super) fn draw_source(&self, sheet: &mut Sheet) {
        let (server, discarded, Panel { log, snapshot: area, .. }) =
            (self.facts.source, self.facts.discarded(), self.layout.source);
        self.draw_head(sheet);
        self.draw_entries(sheet, server, log);
        let Some(snapshot) = server.log().snapshot() else {
            let every = server.config().snapshot_entries.into();
            let text = self.about(if every == 0 { "never" } else { "not-yet" }, server.id(), 0, every);
            let area = Area { top: log.bottom(), height: area.bottom() - log.bottom(), ..log };
            let plain = |size| Label::new(&text, size, Role::Ink).flowed(area.width);
            let hinted = |size| plain(size).line(self.word("hint"), size - 3.0, Role::Muted).flowed(area.width);
            let is_idle = every == 0 && self.facts.follower.is_none_or(|follower| follower.copied.is_none());
            let has_hint = is_idle && !self.is_still;
            write(sheet, area, Anchor::Start, [17.0, 13.0].map(hinted).into_iter().filter(|_| has_hint).chain([plain(17.0)]));
            return;
        };
        self.draw_funnel(sheet, self.layout.cells(log, 0, discarded), area);
        self.draw_snapshot(sheet, server, area);
        for (after, last) in self.layout.columns().filter(|(_, last)| *last <= discarded) {
            self.draw_folded(sheet, after, last, snapshot.items());
        }
        let (room, remark) = (self.layout.before(area), self.numbered("folded", discarded));
        write(sheet, room, Anchor::End, titled(&self.word("title"), room.height * 0.48, self.hue, &remark, room.width));
        let is_struck =
            |(after, last)| after + 1 == last && self.facts.folded(last).is_some_and(|op| self.facts.is_overwritten(last, op));
        if !self.layout.is_narrow && self.layout.columns().any(is_struck) {
            let room = self.layout.beside(area);
            write(sheet, room, Anchor::Start, [Label::new(self.word("struck"), 13.0, Role::Muted).flowed(room.width)]);
        }
    }

    /// Names the two parts of the source's log, and numbers the columns.
    fn draw_head(&self, sheet: &mut Sheet) {
        let (log, discarded, source) = (self.layout.source.log, self.facts.discarded(), self.facts.source);
        let (headings, numbers) = Area { top: log.top - HEAD + 2.0, height: HEAD - 2.0, ..log }.split_top(18.5);
        let (left, right) = headings.split_left(self.layout.cells(log, discarded, discarded + 1).left - log.left);
        let mut heading = |area: Area, role, keys: [&str; 2], after, last| {
            let labels = keys.map(|key| Label::new(self.about(key, source.id(), after, last), 14.0, role).bold());
            write(sheet, area, Anchor::Start, (after < last).then(|| Label::first_within(labels, area.width - 10.0)));
        };
        heading(left, Role::Muted, ["discarded", "discarded.short"], 0, discarded);
        heading(right, self.hue, ["kept", "kept.short"], discarded, source.log().last_index());
        for (after, last) in self.layout.columns() {
            let text = if after + 1 == last { last.to_string() } else { format!("{}–{last}", after + 1) };
            write(sheet, self.layout.cells(numbers, after, last), Anchor::Middle, [Label::new(text, 12.0, Role::Muted)]);
        }
    }

    /// Draws a discarded column. A write is struck through, or joined to the item that has its result. Id: `folded:7`.
    fn draw_folded(&self, sheet: &mut Sheet, after: Index, last: Index, items: &[Item]) {
        let cell = self.layout.cells(self.layout.source.log, after, last);
        sheet.push(rounded(cell, 6.0).filled(Role::Paper).stroked(Role::Muted, 1.2, Dash::Dotted));
        let Some(op) = self.facts.folded(last).filter(|_| after + 1 == last) else {
            write_cell(sheet, cell, if after + 1 == last { "" } else { ELIDED }, Role::Muted);
            return;
        };
        let (text, is_overwritten) = (label_of(&Op::Kv(op)), self.facts.is_overwritten(last, op));
        let item = items.iter().position(|item| matches!(item, Item::Value(key, _) if *key == op.key()));
        let item = item.filter(|_| !is_overwritten && !op.is_read());
        let half = write_cell(sheet, cell, &text, if item.is_some() { self.hue } else { Role::Muted }) / 2.0;
        if is_overwritten {
            sheet.push(Shape::line(cell.middle().by(-half, 3.0), cell.middle().by(half, -3.0)).outlined(Role::Muted, 1.3));
        }
        if let Some((_, slot)) = item.and_then(|n| slots(self.layout.source.snapshot, items.len()).find(|it| it.0.contains(&n))) {
            sheet.push(Shape::polyline(bend(bottom_of(cell), top_of(slot)).collect()).outlined(self.hue, 1.6));
            sheet.push(Shape::circle(bottom_of(cell), 3.0).filled(self.hue));
        }
        let key = if is_overwritten { "overwritten.label" } else { "folded.label" };
        let spoken = || self.say(key, &[("n", &last.to_string()), ("command", &text)]);
        self.actors().select_box(sheet, cell, || format!("folded:{last}"), spoken);
    }

    /// Draws the entries that a server still has. Id: `entry:0:5`, as in the Log view.
    fn draw_entries(&self, sheet: &mut Sheet, server: &Server, row: Area) {
        for (after, last) in self.layout.columns() {
            let Some(entry) = show::entries_of(server, last, last).pop() else { continue };
            let cell = self.layout.cells(row, after, last);
            let is_single = after + 1 == last;
            let text = server.log().get(last).map(|entry| command_text(entry, self.lang())).unwrap_or_default();
            let epoch = words::epoch(self.lang(), "raft", entry.epoch);
            let (command, note) = if is_single { (&*text, "") } else { (ELIDED, &*epoch) };
            let is_shaded = is_shaded(server.log(), last);
            EntryBox { command, note, is_shaded, ..EntryBox::of(&entry) }.draw(sheet, self.actors(), cell);
            if !is_single {
                continue;
            }
            let spoken = || words::entry_label(self.lang(), server.id(), &entry, &self.input.names);
            self.actors().select_box(sheet, cell, || format!("entry:{}:{last}", server.id().0), spoken);
        }
    }

    /// Draws the follower's entries, and a bar for each range that it does not have. Ids: `discarded`, `replaced`, `gap`.
    pub(super) fn draw_follower_log(&self, sheet: &mut Sheet, follower: &Follower<'_>) {
        let (server, row, discarded) = (follower.server, self.layout.follower.log, self.facts.discarded());
        let (covered, end) = (server.log().snapshot_index(), server.log().last_index());
        let had = follower.installed.map_or(covered, |it| it.after);
        let gap = if self.facts.is_in_a_log(end) { "gap" } else { "gap.everywhere" };
        let bars: [(&str, _, _, _, &[&str]); 3] = [
            ("discarded", 0, had, Fill::Dashed(Role::Line), &["discarded", "discarded.short"]),
            ("replaced", had, covered, Fill::Tinted(self.hue), &["replaced", "replaced.short", "title"]),
            ("gap", end, discarded, Fill::Hatched, &[gap, "gap", "gap.short"]),
        ];
        for (id, after, last, fill, keys) in bars.into_iter().filter(|bar| bar.1 < bar.2) {
            let area = self.layout.cells(row, after, last);
            let texts = Vec::from_iter(keys.iter().map(|key| self.about(key, server.id(), after, last)));
            sheet.span(area, fill, &Vec::from_iter(texts.iter().map(String::as_str).chain([ELIDED])));
            self.actors().select_box(sheet, area, || id.to_owned(), || texts[0].clone());
        }
        self.draw_entries(sheet, server, row);
        for (after, last) in self.layout.columns().filter(|(after, _)| *after >= end.max(discarded)) {
            sheet.push(rounded(self.layout.cells(row, after, last), 6.0).stroked(Role::Line, 1.0, Dash::Dashed));
        }
    }

    /// Shades the way from one box down to another.
    pub(super) fn draw_funnel(&self, sheet: &mut Sheet, upper: Area, lower: Area) {
        let left = bend(Point::new(upper.left, upper.bottom()), lower.corner());
        let right = bend(Point::new(lower.right(), lower.top), Point::new(upper.right(), upper.bottom()));
        sheet.push(Shape::polygon(left.chain(right).collect()).filled(self.hue).faded(0.14));
    }
}

/// The points of a curve that starts and ends vertically.
fn bend(from: Point, to: Point) -> impl Iterator<Item = Point> {
    let y = from.y.midpoint(to.y);
    Curve([from, Point::new(from.x, y), Point::new(to.x, y), to]).points()
}

/// Writes a cell's text, and returns its width.
fn write_cell(sheet: &mut Sheet, cell: Area, text: &str, role: Role) -> f64 {
    let labels = [text, ELIDED].map(|text| Label::new(text, (cell.height * 0.45).min(cell.width * 0.3).floor(), role));
    write(sheet, cell, Anchor::Middle, [Label::first_within(labels, cell.width - 1.0)]).unwrap_or(0.0)
}
