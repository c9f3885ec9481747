//! What stands along and beside the lanes: rifts, bands of status and role, and names.

use super::super::axis::partition;
use super::super::{Now, is_narrow, name_size};
use super::Drawing;
use netsplit_contract::inspect::{Fill, NodeStatus};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape, Text};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::text::shortened;
use netsplit_timeline::causal_graph::LaneState;
use netsplit_words as words;

/// The most bands of one lane that get a label.
const LABELS_MAX: u32 = 40;

impl Drawing<'_> {
    /// Draws the lanes with their faults. These have no ids, because the reader points at their events.
    pub(super) fn lanes(&mut self, now: Option<Now>) {
        let size = ViewOptions::sized(self.options.width, self.options.height);
        let options = ViewOptions { lang: self.options.lang, naming: Naming::None, ..size };
        let mut sheet = Sheet::new(&options);
        let rifts = now.map_or(Vec::new(), |now| self.draw_rifts(&mut sheet, &options, now));
        self.bands(&mut sheet);
        // The edges of the plot are masked later.
        sheet.reserve(Area { left: 0.0, top: 0.0, width: self.metrics.left, height: options.height });
        sheet.reserve(Area { left: self.metrics.right, top: 0.0, width: options.width, height: options.height });
        for rift in rifts.iter().rev() {
            sheet.name_rift(rift, 12.0);
        }
        self.scene.shapes.extend(sheet.finish(String::new()).shapes);
    }

    /// Status and role of each node along its lane.
    fn bands(&self, sheet: &mut Sheet) {
        let end = if self.graph.is_empty() { self.metrics.left } else { self.clamped(self.x(self.graph.len() - 1)) };
        for (row, lane) in self.visible_rows() {
            let y = self.metrics.y(row);
            let height = (self.metrics.row - 4.0).min(34.0);
            if self.options.lane == Some(lane) {
                let top = y - self.metrics.row / 2.0;
                let width = self.options.width;
                sheet.push(Shape::rect(Point::new(0.0, top), width, self.metrics.row, 0.0).filled(Role::Line).faded(0.08));
            }
            let states = self.graph.lanes()[lane as usize].states();
            let first = states.partition_point(|(event, _)| *event <= self.window.start).saturating_sub(1);
            let mut at = first;
            let mut labels = 0;
            while let Some(&(event, state)) = states.get(at).filter(|(event, _)| *event < self.window.end) {
                let from = self.clamped(self.x(event));
                let mut next = at + 1;
                // Bands that are thinner than a pixel are not looked at one by one.
                if self.window.len() > 20_000 {
                    let stop = from + 1.0;
                    next = at
                        + 1
                        + partition(0, (states.len() - at - 1) as u32, |n| self.x(states[at + 1 + n as usize].0) < stop) as usize;
                }
                let to = states.get(next).map_or(end, |(event, _)| self.clamped(self.x(*event)));
                if to > from {
                    let area = Area { left: from, top: y - height / 2.0, width: to - from, height };
                    draw_band(sheet, area, state);
                    if labels < LABELS_MAX && self.label_band(sheet, area, state) {
                        labels += 1;
                    }
                }
                at = next;
            }
            let status = states.get(at.wrapping_sub(1)).map_or(NodeStatus::Running, |(_, state)| state.status);
            let line = Shape::line(Point::new(self.metrics.left, y), Point::new(self.metrics.right, y));
            let dash = if status == NodeStatus::Running { Dash::Solid } else { Dash::Dashed };
            sheet.push(line.stroked(Role::Line, 1.0, dash).faded(0.6));
        }
    }

    /// Writes a band's role and epoch, or its fault. Returns whether it has one, and room for it.
    fn label_band(&self, sheet: &mut Sheet, area: Area, state: LaneState) -> bool {
        let text = match state.status {
            NodeStatus::NotStarted => return false,
            NodeStatus::Running if state.fill == Fill::Outline => return false,
            NodeStatus::Running if state.epoch > 0 => format!("{} {}", state.role, state.epoch),
            NodeStatus::Running => state.role.to_string(),
            fault => words::status(self.options.lang, fault).to_owned(),
        };
        if area.width <= Text::width_of(&text, 12.0) + 10.0 || area.height < 14.0 {
            return false;
        }
        // At the upper edge, so that events do not lie on it.
        let label = Shape::text(area.corner().by(5.0, 7.0), text, 12.0).anchored(Anchor::Start);
        sheet.reserve(label.area());
        sheet.push(label.filled(Role::Muted).rimmed());
        true
    }

    pub(super) fn names(&mut self) {
        let size = name_size(self.options);
        let x = if is_narrow(self.options) { 4.0 } else { 8.0 };
        let rows = self.visible_rows();
        let names: Vec<&str> = rows.iter().map(|(_, lane)| &*self.graph.lanes()[*lane as usize].name).collect();
        for (&(row, lane), &name) in rows.iter().zip(&names) {
            let text = distinctive(name, &names, self.metrics.left - x - 8.0, size);
            let shape = Shape::text(Point::new(x, self.metrics.y(row)), text, size).anchored(Anchor::Start).bold().rimmed();
            self.scene.push(if self.options.spoken { shape.named(format!("node:{lane}"), name) } else { shape });
        }
    }
}

/// Draws a period in which a node has one status and one role.
fn draw_band(sheet: &mut Sheet, area: Area, state: LaneState) {
    let hue = Role::epoch(state.epoch);
    match (state.status, state.fill) {
        (NodeStatus::Crashed | NodeStatus::Paused, _) => sheet.fault_band(area, None),
        (NodeStatus::Halted, _) => {
            sheet.fault_band(area, None);
            sheet.outline(area, 6.0, Some((Role::Violated, 2.0)));
        }
        (NodeStatus::Running, Fill::Solid) => {
            sheet.push(rounded(area, 0.0).filled(hue).faded(0.22));
            sheet.push(rounded(area, 0.0).outlined(hue, 1.0).faded(0.7));
        }
        (NodeStatus::Running, Fill::Half) => {
            let thinner = Area::around(area.middle(), area.width / 2.0, area.height * 0.3);
            sheet.push(rounded(thinner, 0.0).stroked(hue, 1.0, Dash::Dashed));
        }
        _ => {}
    }
}

/// Shortens a name. If its beginning would look like another name, it shows the part that differs instead.
fn distinctive(name: &str, names: &[&str], room: f64, size: f64) -> String {
    let plain = shortened(name, size, room);
    let Some(shown) = plain.strip_suffix('\u{2026}') else { return plain };
    let shared = |other: &&str| name.chars().zip(other.chars()).take_while(|(a, b)| a == b).count();
    let alike: Vec<usize> = names.iter().filter(|other| **other != name && other.starts_with(shown)).map(shared).collect();
    let Some((&first, &last)) = alike.iter().min().zip(alike.iter().max()) else { return plain };
    let letters: Vec<char> = name.chars().collect();
    // Show whole words and numbers where they fit.
    let start = letters[..first].iter().rposition(|letter| !letter.is_alphanumeric()).map_or(0, |at| at + 1);
    let end = (last + letters[last..].iter().take_while(|letter| letter.is_numeric()).count().max(1)).min(letters.len());
    let tail = |from: usize| shortened(&['\u{2026}'].iter().chain(&letters[from..]).collect::<String>(), size, room);
    let reaches_end = |from: &usize| from + tail(*from).trim_matches('\u{2026}').chars().count() >= end;
    (start.max(end.saturating_sub(shown.len()))..end).find(reaches_end).map_or(plain, tail)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_names_keep_the_part_that_tells_them_apart() {
        let threads = ["main", "niosocket-server-1", "niosocket-server-12", "niosocket-client-1", "niosocket-client-2", "größe"];
        let names = threads.map(|thread| format!("42795@jvoldemortThread[{thread},5,main]"));
        let names = names.each_ref().map(String::as_str);
        for (name, part) in names.iter().zip(["main", "server-1,", "server-12", "client-1", "client-2", "größe"]) {
            let short = distinctive(name, &names, 132.0, 13.0);
            assert!(short.contains(part) && short.len() < name.len(), "{short}");
        }
        assert_eq!(distinctive("S1", &["S1", "S10"], 132.0, 13.0), "S1");
    }
}
