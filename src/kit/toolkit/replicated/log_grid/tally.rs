//! What a lesson adds to the grid beside the ring: the column of the followed write, and a column of votes or confirmations.

use super::live::{LINE, LiveGrid};
use netsplit_base::NodeId;
use netsplit_drawing::callout::{BRIEF_ID, Callout};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::tally::{Mark, Quorum, Tally};
use netsplit_drawing::text::joined;

/// The servers that have a write, and those that a leader or a candidate counted.
pub struct GridTally {
    pub tally: Tally,
    /// True if a server in both quorums is the point of the picture, as it is in an election.
    pub shows_overlap: bool,
    /// A callout or a headline that has no room in the ring. Its title replaces the tally's remark.
    pub callout: Option<Callout>,
}

impl GridTally {
    /// The quorums that need a column of ticks. The copies of a write are a column of entries already.
    pub(super) fn ticked(&self) -> Vec<&Quorum> {
        self.tally.rows().filter(|quorum| quorum.value.is_none()).collect()
    }

    pub(super) fn has_remark(&self) -> bool {
        self.callout.is_some() || !self.tally.remark.is_empty()
    }
}

impl LiveGrid<'_> {
    /// Draws the tally beneath the entries. Id: `tally`.
    pub(super) fn draw_tally(&self, sheet: &mut Sheet, facts: &GridTally) {
        let layout = &self.layout;
        let ticked = facts.ticked();
        let mut columns = Vec::new();
        if let Some(index) = self.facts.followed
            && facts.tally.upper.value.is_some()
        {
            let column = Area { left: layout.column_left(self.column(index)), width: layout.column, ..layout.body };
            sheet.push(rounded(column, 6.0).filled(facts.tally.upper.hue).faded(0.13));
            columns.push((&facts.tally.upper, column));
        }
        let width = layout.column / ticked.len().max(1) as f64;
        for (n, quorum) in ticked.into_iter().enumerate() {
            let column = Area { left: layout.column_left(layout.columns) + width * n as f64, width, ..layout.body };
            let radius = (layout.row * 0.44).min(width * 0.44).min(17.0);
            for server in 0..self.facts.logs.len() {
                let center = Point::new(column.middle().x, layout.row(NodeId(server as u16)).middle().y);
                quorum.draw_mark(sheet, server, Area::around(center, radius, radius));
            }
            columns.push((quorum, column));
        }
        if let [(first, left), (second, right)] = columns[..]
            && facts.shows_overlap
        {
            self.draw_overlap(sheet, [first, second], left.union(right));
        }
        self.draw_headings(sheet, &columns);
        self.draw_remark(sheet, facts);
        let head = Area { top: layout.body.top - LINE, height: LINE, ..layout.body };
        sheet.describe(head, || "tally".to_owned(), || facts.tally.text());
    }

    /// Outlines each server that is in both quorums, across their columns.
    fn draw_overlap(&self, sheet: &mut Sheet, quorums: [&Quorum; 2], columns: Area) {
        for server in 0..self.facts.logs.len() {
            if quorums.iter().all(|quorum| quorum.marks.get(server) == Some(&Mark::In)) {
                let row = Area { left: columns.left, width: columns.width, ..self.layout.row(NodeId(server as u16)) };
                sheet.push(rounded(row, 7.0).outlined(Role::Ink, if row.height > 30.0 { 2.5 } else { 1.5 }));
            }
        }
    }

    /// Writes each quorum's title and count above its column, or as near to it as the one on its right allows.
    fn draw_headings(&self, sheet: &mut Sheet, columns: &[(&Quorum, Area)]) {
        const GAP: f64 = 10.0;
        let body = self.layout.body;
        let size = self.layout.font_size().min(15.0);
        let mut right = body.right();
        for (n, (quorum, column)) in columns.iter().enumerate().rev() {
            let room = if n > 0 { body.width * 0.58 } else { right - body.left };
            let wordings = [joined([&quorum.title, &quorum.count.text], ": "), quorum.title.clone()];
            let label = Label::first_within(wordings.map(|text| Label::new(text, size, quorum.hue).bold()), room);
            // A heading leaves its share of the line to the one on its left.
            let left_limit = if n > 0 { body.right() - room } else { body.left };
            right = right.min((column.middle().x + label.width() / 2.0).max(left_limit + label.width()));
            sheet.write(&label, Point::new(right, body.top - size * 0.7), Anchor::End);
            right -= label.width() + GAP;
        }
    }

    /// Writes the last line below the rows.
    fn draw_remark(&self, sheet: &mut Sheet, facts: &GridTally) {
        let line = self.layout.last_line();
        let label = match &facts.callout {
            Some(callout) => {
                sheet.describe(line, || BRIEF_ID.to_owned(), || callout.text());
                let ink = if callout.is_violated { Role::Violated } else { Role::Ink };
                let plain = Label::new(&callout.title, 13.0, ink);
                Label::first_within([plain.clone().bold(), plain], line.width)
            }
            None => {
                let wordings = [&facts.tally.remark, &facts.tally.short_remark];
                Label::first_within(wordings.map(|text| Label::new(text, 14.0, Role::Ink)), line.width)
            }
        };
        sheet.write(&label, line.middle(), Anchor::Middle);
    }
}
