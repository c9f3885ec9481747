//! The places of the rows, from left to right: clients, messages, servers, roles, entries and the tally.
//!
//! The entries of one index share a column. An entry that a server has deleted moves to a slot of its own beside the others.

use super::facts::Facts;
use netsplit_base::NodeId;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::{NARROW, Placement, ViewOptions};
use netsplit_drawing::tally::STRIP;

/// The heights of the column numbers, of the arrow above them, and of the captions below the rows.
pub(super) const HEAD: f64 = 22.0;
const ARROW: f64 = 26.0;
pub(super) const FOOT: f64 = 38.0;
/// The least width of a picture with clients, and their greatest number.
const WITH_CLIENTS: (f64, u16) = (700.0, 4);

/// Below this width, a tally is compact and the entries beside it leave room for its callout.
const ROOMY: f64 = 1000.0;

pub(super) struct Layout {
    /// All rows, over the width that the tally leaves.
    pub(super) body: Area,
    pub(super) pitch: f64,
    /// The width of the clients' column; 0 without one.
    pub(super) clients: f64,
    /// The place of the first server.
    first: Placement,
    /// The width of a role's name.
    pub(super) role: f64,
    /// The area of each index, from 1.
    pub(super) columns: Vec<Area>,
    /// The area of each record's slot.
    pub(super) slots: Vec<Area>,
    /// The width of a no-op.
    narrow: f64,
    pub(super) tally: Area,
}

impl Layout {
    /// `None` if the entries would be too small.
    pub(super) fn new(facts: &Facts<'_>, clients: u16, options: &ViewOptions) -> Option<Layout> {
        let stage = Area { left: 0.0, top: 0.0, width: options.width, height: options.height };
        let (is_narrow, rows) = (stage.width < NARROW, facts.servers.len() as f64);
        let is_roomy = stage.width >= ROOMY;
        let (main, tally) = match facts.tally {
            None => (stage, stage),
            Some(_) if is_narrow => stage.split_top(stage.height - STRIP - 6.0),
            Some(_) => stage.split_left(stage.width - rows * 20.0 - stage.width * if is_roomy { 0.17 } else { 0.14 }),
        };
        let head = HEAD + if facts.retry.is_some() || main.height >= 380.0 { ARROW } else { 0.0 };
        let pitch = ((main.height - head - FOOT) / rows).min(100.0).floor();
        let body = Area { top: head + (main.height - head - FOOT - pitch * rows) / 2.0, height: pitch * rows, ..main };
        let has_room = stage.width >= WITH_CLIENTS.0 || options.draft.is_some();
        let clients = if has_room && (1..=WITH_CLIENTS.1).contains(&clients) { 78.0 } else { 0.0 };
        let radius = (pitch * 0.36).min(stage.width * 0.04).min(27.0).floor();
        let center = Point::new(clients + if is_narrow { 22.0 } else { 64.0 } + radius, body.top + pitch / 2.0);
        let height = body.height.min(if is_roomy { f64::MAX } else { 154.0 });
        let tally = if is_narrow { tally.inset(3.0) } else { Area { top: body.top, height, ..tally }.inset(6.0) };
        let mut layout = Layout {
            body,
            pitch,
            clients,
            first: Placement { center, radius },
            role: if is_narrow { 46.0 } else { 68.0 },
            columns: Vec::new(),
            slots: vec![body; facts.records.len()],
            narrow: 0.0,
            tally,
        };
        (pitch >= 22.0).then_some(())?;
        layout.place_entries(facts, stage.width).map(|()| layout)
    }

    fn place_entries(&mut self, facts: &Facts<'_>, stage: f64) -> Option<()> {
        let slots = slots(facts);
        let is_wide = |slot: &Vec<usize>| slot.iter().any(|n| facts.records[*n].entry.command.asked().is_some());
        let (gap, wides) = ((stage * 0.012).min(10.0).floor(), slots.iter().filter(|slot| is_wide(slot)).count() as f64);
        let mut left = self.role_left() + self.role + gap;
        let (room, narrows) = (self.body.right() - left - gap * (slots.len() as f64 + 1.0), slots.len() as f64 - wides);
        let widest = if facts.tally.is_some() && stage < ROOMY { (stage * 0.14).max(100.0) } else { 200.0 };
        let (narrow, wide) = ((stage * 0.06).clamp(40.0, 64.0), (stage * 0.18).clamp(80.0, widest));
        let scale = (room / (narrow * narrows + wide * wides)).min(1.0);
        self.narrow = (narrow * scale * if stage < NARROW { scale } else { 1.0 }).max(14.0).floor();
        let wide = ((room - self.narrow * narrows) / wides.max(1.0)).min(wide).floor();
        for slot in &slots {
            let area = Area { left, width: if is_wide(slot) { wide } else { self.narrow }, ..self.body };
            slot.iter().for_each(|n| self.slots[*n] = area);
            match self.columns.get_mut(facts.records[slot[0]].index as usize - 1) {
                Some(column) => *column = column.union(area),
                None => self.columns.push(area),
            }
            left = area.right() + gap;
        }
        (wide >= 44.0).then_some(())
    }

    pub(super) fn row(&self, server: NodeId) -> Area {
        Area { top: self.body.top + self.pitch * f64::from(server.0), height: self.pitch, ..self.body }
    }

    pub(super) fn server(&self, server: NodeId) -> Placement {
        Placement { center: self.first.center.by(0.0, self.pitch * f64::from(server.0)), ..self.first }
    }

    pub(super) fn role_left(&self) -> f64 {
        self.first.center.x + self.first.reach() + 2.0
    }

    /// Whether an entry has its slot to itself, so that a caption below it cannot be misread.
    pub(super) fn is_alone(&self, n: usize) -> bool {
        self.slots.iter().filter(|slot| slot.left == self.slots[n].left).count() == 1
    }

    /// The part of a slot that lies in a server's row.
    pub(super) fn cell(&self, n: usize, server: NodeId) -> Area {
        let height = (self.pitch * 0.78).floor();
        Area { top: self.row(server).middle().y - height / 2.0, height, ..self.slots[n] }
    }

    /// The box of an entry, which for a no-op may be narrower than its cell.
    pub(super) fn entry(&self, facts: &Facts<'_>, n: usize, server: NodeId) -> Area {
        let cell = self.cell(n, server);
        if facts.records[n].entry.command.asked().is_some() { cell } else { Area { width: self.narrow, ..cell } }
    }
}

/// The records in each slot, from left to right.
fn slots(facts: &Facts<'_>) -> Vec<Vec<usize>> {
    let last = facts.records.iter().map(|record| record.index).max().unwrap_or(0);
    let of_index = |index| {
        let all = (0..facts.records.len()).filter(|n| facts.records[*n].index == index);
        let (kept, deleted): (Vec<usize>, Vec<usize>) = all.partition(|n| facts.deleter(&facts.records[*n]).is_none());
        [kept].into_iter().chain(deleted.into_iter().map(|n| vec![n]))
    };
    (1..=last).flat_map(of_index).filter(|slot| !slot.is_empty()).collect()
}
