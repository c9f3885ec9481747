//! The entries, the numbers above them, and the arrow between two entries of one request.

use super::Frame;
use super::facts::{has, text_of};
use super::grid::is_shaded;
use super::live::command_text;
use crate::core::Server;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::value::{Value, ValueState};
use netsplit_toolkit::replicated::log_grid::entry::{EntryBox, EntryStyle, settled_index};
use netsplit_words as words;

impl Frame<'_> {
    /// Numbers the columns, and shades those with several slots.
    pub(super) fn draw_columns(&self, sheet: &mut Sheet) {
        for (index, column) in (1..).zip(&self.layout.columns) {
            if self.layout.slots.iter().any(|slot| column.left < slot.left && slot.left < column.right()) {
                let shade = Area { left: column.left - 2.0, width: column.width + 4.0, ..*column };
                sheet.push(rounded(shade.union(Area { top: column.top - 20.0, ..shade }), 8.0).filled(Role::Line).faded(0.13));
            }
            let wordings = [self.numbered("entry", index), index.to_string()].map(|text| Label::new(text, 13.0, Role::Muted));
            let label = Label::first_within(wordings.into_iter().skip(usize::from(index > 1)), column.width + 12.0);
            let x = column.left + (column.width / 2.0).min(32.0).min(column.width - label.width() / 2.0);
            sheet.write(&label, Point::new(x, column.top - 9.0), Anchor::Middle);
        }
        self.draw_retry(sheet);
    }

    fn draw_retry(&self, sheet: &mut Sheet) {
        let Some((first, again)) = self.facts.retry else { return };
        let [from, to] = [first, again].map(|n| self.layout.slots[n]).map(|slot| slot.corner().by(slot.width * 0.78, 1.0));
        let [first, again] = [first, again].map(|n| self.facts.records[n].entry);
        let Some((client, ..)) = again.command.asked().filter(|_| from != to) else { return };
        let [start, end] = [from, to].map(|at| at.by(0.0, -25.0));
        sheet.push(Shape::polyline(vec![from, start, end]).outlined(Role::Ink, 1.5));
        sheet.arrow(end, to, Role::Ink, 1.5, Head::Filled);
        sheet.reserve(Area::around(start, 1.0, 1.0).union(Area::around(to, 1.0, 1.0)));
        let keys = ["retry.new-leader", "retry"].into_iter().skip(usize::from(first.term == again.term));
        let texts = keys.map(|key| words::render::capital(self.say(key, &[("client", &self.name(client))])));
        let label = Label::first_within(texts.map(|text| Label::new(text, 15.0, Role::Ink)), self.layout.body.width - 12.0);
        let area = sheet.room.pulled_in(label.area(start.towards(end, 0.5).by(0.0, -11.0), Anchor::Middle));
        sheet.write(&label, area.middle(), Anchor::Middle);
    }

    pub(super) fn draw_cells(&self, sheet: &mut Sheet) {
        for server in &self.facts.servers {
            self.draw_gap(sheet, server);
            for (n, _) in self.facts.records.iter().enumerate().filter(|(_, record)| record.holders.contains(server.id())) {
                self.draw_entry(sheet, server, n);
            }
        }
    }

    /// Id: `entry:0:5`, or `deleted:0:5:2` with the term last.
    fn draw_entry(&self, sheet: &mut Sheet, server: &Server, n: usize) {
        let (record, node) = (&self.facts.records[n], server.id());
        let area = self.layout.entry(&self.facts, n, node);
        let is_settled = || record.index <= settled_index(&self.nodes) && self.facts.servers.iter().all(|it| has(it, record));
        let look = match record.commit {
            _ if !has(server, record) => EntryStyle::Deleted,
            None => EntryStyle::Uncommitted,
            Some(_) if is_settled() => EntryStyle::Settled,
            Some(_) => EntryStyle::Committed,
        };
        let text = command_text(&record.entry, self.lang());
        let is_shaded = look != EntryStyle::Deleted && is_shaded(server.log(), record.index);
        EntryBox { is_shaded, ..EntryBox::new(&text, record.entry.term, look) }.draw(sheet, self.actors(), area);
        let id = || match look {
            EntryStyle::Deleted => format!("deleted:{}:{}:{}", node.0, record.index, record.entry.term),
            _ => format!("entry:{}:{}", node.0, record.index),
        };
        let label = || match self.input.run.log(node, record.index, record.index).first().filter(|_| look != EntryStyle::Deleted)
        {
            Some(entry) => words::entry_label(self.lang(), node, entry, &self.input.names),
            None => {
                let term = words::epoch(self.lang(), "raft", record.entry.term);
                let entry = format!("{}, {term} {text}", self.numbered("entry", record.index));
                self.say("deleted.label", &[("node", &self.name(node)), ("entry", &entry)])
            }
        };
        self.actors().select_box(sheet, area, id, label);
    }

    /// Marks the place of the followed write in a log that is merely behind, or in red in the log of a later leader. Id: `gap:0`.
    fn draw_gap(&self, sheet: &mut Sheet, server: &Server) {
        let Some((n, record)) = self.facts.followed.map(|n| (n, &self.facts.records[n])) else { return };
        let mut own = (0..self.facts.records.len()).filter(|n| has(server, &self.facts.records[*n]));
        let is_behind = server.log().last_index() < record.index && own.clone().all(|n| self.facts.records[n].commit.is_some());
        let is_violated = self.facts.leads_without(server, record);
        if record.holders.contains(server.id()) || !(is_behind || is_violated) {
            return;
        }
        let (cell, role) = (self.layout.cell(n, server.id()), if is_violated { Role::Violated } else { Role::Muted });
        match is_violated {
            true => sheet.panel(cell.inset(-3.0), Fill::Tinted(role)),
            false => Value::new("", role, ValueState::Missing).draw(sheet, cell),
        }
        sheet.reserve(cell);
        let rival = own.find(|other| self.layout.slots[*other].left == cell.left);
        let free = cell.split_left(rival.map_or(0.0, |rival| self.layout.entry(&self.facts, rival, server.id()).width)).1;
        let text = self.say("missing", &[("write", &text_of(record).unwrap_or_default())]);
        let labels =
            [Label::new(&text, if is_violated { 18.0 } else { 15.0 }, role), Label::new(self.word("missing.short"), 12.0, role)];
        let label = Label::first_within(labels.map(|label| if is_violated { label.bold() } else { label }), free.width - 2.0);
        sheet.write(&label, free.middle(), Anchor::Middle);
        if is_violated && label.width() == 0.0 && free.width.min(free.height) >= 22.0 {
            sheet.violation_sign(free.middle());
        }
        let id = || format!("gap:{}", server.id().0);
        self.actors().select_box(sheet, cell, id, || format!("{}: {text}", self.name(server.id())));
    }
}
