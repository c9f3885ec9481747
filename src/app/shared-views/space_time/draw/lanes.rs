//! What stands along and beside the lanes: bands of status and role, and names.

use super::super::axis::partition;
use super::super::{is_narrow, name_size};
use super::Drawing;
use netsplit_contract::inspect::{Fill, NodeStatus};
use netsplit_drawing::geometry::Point;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape, Text};
use netsplit_drawing::text::shortened;
use netsplit_timeline::causal_graph::LaneState;

impl Drawing<'_> {
    /// Status and role of each node along its lane.
    pub(super) fn bands(&mut self) {
        let end = if self.graph.is_empty() { self.metrics.left } else { self.clamped(self.x(self.graph.len() - 1)) };
        for (row, lane) in self.visible_rows() {
            let y = self.metrics.y(row);
            let height = (self.metrics.row - 4.0).min(34.0);
            if self.options.lane == Some(lane) {
                let top = y - self.metrics.row / 2.0;
                let width = self.options.width;
                self.scene.push(Shape::rect(Point::new(0.0, top), width, self.metrics.row, 0.0).filled(Role::Raised));
            }
            let states = self.graph.lanes()[lane as usize].states();
            let first = states.partition_point(|(event, _)| *event <= self.window.start).saturating_sub(1);
            let mut at = first;
            let mut letters = 0;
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
                    self.band(from, to, y, height, state, &mut letters);
                }
                at = next;
            }
            let status = states.get(at.wrapping_sub(1)).map_or(NodeStatus::Running, |(_, state)| state.status);
            let line = Shape::line(Point::new(self.metrics.left, y), Point::new(self.metrics.right, y));
            let dash = if status == NodeStatus::Running { Dash::Solid } else { Dash::Dashed };
            self.scene.push(line.stroked(Role::Line, 1.0, dash).faded(0.6));
        }
    }

    fn band(&mut self, from: f64, to: f64, y: f64, height: f64, state: LaneState, letters: &mut u32) {
        let ground = |height: f64| Shape::rect(Point::new(from, y - height / 2.0), to - from, height, 0.0);
        match state.status {
            NodeStatus::Crashed | NodeStatus::Halted => {
                let step = 8.0;
                let count = ((to - from) / step).floor() as usize;
                let line = |n: usize| {
                    let x = from + n as f64 * step;
                    (Point::new(x, y + height / 2.0), Point::new((x + step).min(to), y - height / 2.0))
                };
                let role = if state.status == NodeStatus::Halted { Role::Violated } else { Role::Muted };
                self.scene.push(Shape::hatch((0..=count).map(line).collect()).outlined(role, 1.0).faded(0.5));
                self.scene.push(ground(height).stroked(role, 1.0, Dash::Dashed).faded(0.6));
            }
            NodeStatus::NotStarted => {}
            NodeStatus::Paused => self.scene.push(ground(height * 0.5).stroked(Role::Muted, 2.0, Dash::Dotted)),
            NodeStatus::Running => match state.fill {
                Fill::Solid => {
                    self.scene.push(ground(height).filled(Role::epoch(state.epoch)).faded(0.22));
                    self.scene.push(ground(height).outlined(Role::epoch(state.epoch), 1.0).faded(0.7));
                }
                Fill::Half => self.scene.push(ground(height * 0.6).stroked(Role::epoch(state.epoch), 1.0, Dash::Dashed)),
                Fill::Outline | Fill::Diamond => {}
            },
        }
        let letter = match state.status {
            NodeStatus::Crashed | NodeStatus::Halted => '\u{d7}',
            NodeStatus::Paused => '\u{2016}',
            NodeStatus::Running if state.fill != Fill::Outline => state.role,
            NodeStatus::Running | NodeStatus::NotStarted => return,
        };
        let text = if state.epoch > 0 && state.status == NodeStatus::Running {
            format!("{letter} {}", state.epoch)
        } else {
            letter.to_string()
        };
        if to - from > Text::width_of(&text, 12.0) + 10.0 && height >= 14.0 && *letters < 40 {
            *letters += 1;
            // At the upper edge, so that events do not lie on it.
            let at = Point::new(from + 5.0, y - height / 2.0 + 7.0);
            self.scene.push(Shape::text(at, text, 12.0).anchored(Anchor::Start).filled(Role::Muted).rimmed());
        }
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
