//! The clients' writes, and the pauses in which no leader committed any during a change of members.

use super::{Frame, Subject};
use crate::journal::changes::Pause;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_node::Outcome;

/// The greatest number of operations that a frame reads.
const OPERATIONS_MAX: usize = 200;
/// The hue of a pause and of the writes that it delays.
const DELAYED: Role = Role::Epoch(1);

/// A write from its request to its outcome, or to the cursor.
struct Write {
    from_us: u64,
    to_us: u64,
    /// `None` while the client waits.
    is_acknowledged: Option<bool>,
    /// Writes in one row do not overlap.
    row: usize,
}

impl Frame<'_> {
    fn pauses(&self) -> &[Pause] {
        self.change.map(|change| change.pauses.as_slice()).unwrap_or_default()
    }

    fn pause_area(&self, pause: &Pause) -> Option<Area> {
        self.bar(self.layout.servers.union(self.layout.writes), pause.from_us, pause.end.map(|(at_us, _)| at_us))
    }

    /// Shades the pauses across all lanes.
    pub(super) fn draw_pauses(&self, sheet: &mut Sheet) {
        for area in self.pauses().iter().filter_map(|pause| self.pause_area(pause)) {
            sheet.push(rounded(area, 0.0).filled(DELAYED).faded(0.16));
        }
    }

    pub(super) fn draw_writes(&self, sheet: &mut Sheet) {
        if self.input.run.cluster().clients == 0 {
            return;
        }
        let head_share = if self.subject == Subject::Voters { 0.42 } else { 0.3 };
        let (head, lane) = self.layout.writes.split_top(self.layout.writes.height * head_share);
        self.draw_name(sheet, lane, &self.word("writes"));
        let writes = self.visible_writes();
        let rows = writes.iter().map(|write| write.row + 1).fold(3, usize::max);
        let pitch = (lane.height / rows as f64).min(26.0);
        for write in &writes {
            let row = Area { top: lane.bottom() - pitch * (write.row + 1) as f64, height: pitch * 0.85, ..lane };
            self.draw_write(sheet, row, write);
        }
        sheet.describe(lane, || "course:writes".to_owned(), || self.describe_writes(&writes));
        if let Some(pause) = self.change.and_then(|change| change.longest_pause(self.now_us)) {
            self.label_pause(sheet, pause, head);
        }
        if self.subject == Subject::Terms && !writes.is_empty() {
            let text = self.say("writes.failed", &[("n", &count(&writes, Some(false)))]);
            let label = Label::new(text, (head.height * 0.75).floor().min(20.0), Role::Ink).bold();
            sheet.label(&label, &[(head.middle(), Anchor::Middle)]);
        }
    }

    fn visible_writes(&self) -> Vec<Write> {
        let (first_us, last_us) = self.axis.span();
        let end = self.world.history().invoked_before(last_us as u64);
        let first = end.saturating_sub(OPERATIONS_MAX);
        let mut row_ends_us: Vec<u64> = Vec::new();
        let mut writes = Vec::new();
        for operation in self.world.history().operations().iter_from(first).take(end - first) {
            let from_us = operation.invoked.0;
            let to_us = operation.returned.as_ref().map_or(self.now_us, |(at_us, ..)| *at_us);
            if operation.request.op.is_read() || to_us <= first_us as u64 {
                continue;
            }
            let row = row_ends_us.iter().position(|end_us| *end_us < from_us).unwrap_or(row_ends_us.len());
            row_ends_us.resize(row_ends_us.len().max(row + 1), 0);
            row_ends_us[row] = to_us;
            let is_acknowledged = operation.returned.as_ref().map(|(.., outcome)| matches!(outcome, Outcome::Ok(_)));
            writes.push(Write { from_us, to_us, is_acknowledged, row });
        }
        writes
    }

    fn draw_write(&self, sheet: &mut Sheet, row: Area, write: &Write) {
        let Some(bar) = self.bar(row, write.from_us, Some(write.to_us)) else { return };
        let mut ends = self.pauses().iter().filter_map(|pause| pause.end);
        let is_delayed = ends.any(|(end_us, _)| (write.from_us..=write.to_us).contains(&end_us));
        match write.is_acknowledged {
            Some(true) if is_delayed => sheet.span(bar, Fill::Solid(DELAYED), &["✓"]),
            Some(true) => sheet.span(bar, Fill::Hollow(Role::Ink), &["✓"]),
            Some(false) => sheet.span(bar, Fill::Solid(Role::Ink), &[&self.word("given-up"), "×"]),
            None => sheet.span(bar, Fill::Dashed(Role::Line), &[&self.word("pending")]),
        };
    }

    fn describe_writes(&self, writes: &[Write]) -> String {
        self.say(
            "writes.label",
            &[("ok", &count(writes, Some(true))), ("waiting", &count(writes, None)), ("failed", &count(writes, Some(false)))],
        )
    }

    /// Writes the length of a pause above the writes, and the reason beside that.
    fn label_pause(&self, sheet: &mut Sheet, pause: &Pause, head: Area) {
        let Some(area) = self.pause_area(pause) else { return };
        let length = self.duration(pause.length_us(self.now_us));
        let figure = Label::new(&length, (head.height * 0.78).floor().min(36.0), Role::Ink).bold();
        let at = Point::new(area.middle().x, head.middle().y);
        let at = at.by(head.pull(figure.area(at, Anchor::Middle)).x, 0.0);
        sheet.write(&figure, at, Anchor::Middle);
        let reason = match (pause.removed, pause.end) {
            (Some(old), Some((_, new))) => self.say("pause.handed", &[("old", &self.name(old)), ("new", &self.name(new))]),
            (Some(old), None) => self.say("pause.handing", &[("old", &self.name(old))]),
            (None, _) => self.word("pause.election"),
        };
        let title = self.word("pause");
        let gap = figure.width() / 2.0 + 16.0;
        let places = [(at.by(-gap, 0.0), Anchor::End), (at.by(gap, 0.0), Anchor::Start)];
        if sheet.label(&Label::new(&title, 16.0, DELAYED).bold().line(&reason, 13.0, Role::Muted), &places).is_none() {
            sheet.label(&Label::new(&title, 12.0, DELAYED).bold(), &places);
        }
        sheet.describe(figure.area(at, Anchor::Middle), || "course:pause".to_owned(), || format!("{title} {reason}: {length}"));
    }
}

fn count(writes: &[Write], is_acknowledged: Option<bool>) -> String {
    writes.iter().filter(|write| write.is_acknowledged == is_acknowledged).count().to_string()
}
