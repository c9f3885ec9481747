//! The playground's partitions. Each is a rift between the lines, from the time of its cut to that of its repair.

use super::Frame;
use super::diagram::Diagram;
use netsplit_base::NodeId;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::arrangement::Panel;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::quorum::Share;
use netsplit_drawing::rift::Rift;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::partitions::{self, Partition};
use netsplit_toolkit::past::{Flight, Past};

/// The least width of a rift, pixels.
const WIDTH_MIN: f64 = 12.0;

/// A partition in the picture.
pub(super) struct Split {
    partition: Partition,
    /// By process, the number of its side. If only some links are cut, all are on one side.
    sides: Vec<usize>,
}

/// The partitions in view, oldest first, or else the one that the reader is preparing.
pub(super) fn in_view(frame: &Frame<'_>, past: Past<'_>, diagram: &Diagram<'_>) -> Vec<Split> {
    let input = frame.input;
    let mut all = partitions::since(diagram.axis.start_us(), past, frame.servers(), frame.lang(), input.names);
    if input.options.draft.is_some() {
        let sides = frame.actors().sides(input.run);
        all = vec![Partition { from_us: input.now_us as u64, until_us: u64::MAX, sides, apart: Vec::new(), text: String::new() }];
    }
    let mut splits = Vec::new();
    for partition in all {
        let side_of = |node: NodeId| partition.sides.iter().position(|side| side.contains(&node));
        let sides: Option<Vec<usize>> = (0..frame.servers() as u16).map(NodeId).map(side_of).collect();
        let sides = sides.unwrap_or_else(|| vec![0; frame.servers()]);
        splits.push(Split { partition, sides });
    }
    splits
}

impl Split {
    fn is_open(&self) -> bool {
        self.partition.until_us == u64::MAX
    }

    /// The y at which a message reaches this rift; `None` if the rift is not in its way.
    pub(super) fn edge_for(&self, flight: &Flight, diagram: &Diagram<'_>) -> Option<f64> {
        if flight.end_us < self.partition.from_us || flight.sent_us > self.partition.until_us {
            return None;
        }
        let (from, to) = (flight.from.index(), flight.to.index());
        let is_own_side = |lane: &usize| self.sides[*lane] == self.sides[from];
        let lanes = if from < to { Vec::from_iter(from..=to) } else { Vec::from_iter((to..=from).rev()) };
        let passed = lanes.iter().position(|lane| !is_own_side(lane))?;
        let distance = diagram.pitch * (passed as f64 - 0.5) - half_gap(diagram);
        Some(diagram.y(flight.from) + if from < to { distance } else { -distance })
    }

    /// Draws the grounds and the cracks, beneath all else. An open rift reaches the right edge of `area`, and a press heals it.
    /// Returns the partition's name with the strip of its first crack.
    pub(super) fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>, area: Area) -> Option<(String, Area)> {
        let left = diagram.axis.x(self.partition.from_us as f64);
        let right = if self.is_open() { area.right() } else { diagram.axis.x(self.partition.until_us as f64) };
        let period = Area { left, width: (right - left).max(WIDTH_MIN), ..area };
        let panels = self.panels(diagram, period);
        let Some(rift) = Rift::between(&panels, Vec::new()) else { return self.draw_cut_links(sheet, diagram, period) };

        let inert = ViewOptions { naming: Naming::None, selected: None, focus: None, hover: None, ..frame.input.options.clone() };
        let actors = if self.is_open() { frame.actors() } else { Actors { options: &inert, ..frame.actors() } };
        // The lines show who is on which side, so the sides' labels go to a layer that is not drawn.
        let mut labels = Labels::new(&ViewOptions::default());
        let shares = vec![Share::of_nodes(frame.lang(), 0); self.sides.iter().max()? + 1];
        rift.draw(sheet.scene(), &mut labels, actors, &shares);
        sheet.room.cracks.append(&mut labels.sheet.room.cracks);

        let height = 3.0 * half_gap(diagram);
        let strip = Area { top: panels[0].area.bottom() + half_gap(diagram) - height / 2.0, height, ..period };
        Some((self.partition.text.clone(), strip))
    }

    /// A cut that leaves no sides has no rift, because messages would cross it. The line of a process that it affects is hatched.
    fn draw_cut_links(&self, sheet: &mut Sheet, diagram: &Diagram<'_>, period: Area) -> Option<(String, Area)> {
        let height = 2.0 * half_gap(diagram);
        let top = diagram.y(*self.partition.apart.first()?) - height / 2.0;
        let strip = Area { top, height, width: period.width.min(diagram.plot.right() - period.left).max(WIDTH_MIN), ..period };
        sheet.panel(strip, Fill::Hatched);
        Some((self.partition.text.clone(), strip))
    }

    /// A panel for each run of neighboring lines on one side.
    fn panels(&self, diagram: &Diagram<'_>, period: Area) -> Vec<Panel> {
        let mut panels = Vec::new();
        let mut first = 0;
        for lanes in self.sides.chunk_by(|upper, lower| upper == lower) {
            let end = first + lanes.len();
            let top = period.top + diagram.pitch * first as f64 + if first > 0 { half_gap(diagram) } else { 0.0 };
            let bottom = period.top + diagram.pitch * end as f64 - if end < self.sides.len() { half_gap(diagram) } else { 0.0 };
            let area = Area { top, height: bottom - top, ..period };
            panels.push(Panel {
                area,
                side: Some(lanes[0]),
                servers: Vec::new(),
                clients: Vec::new(),
                grouped: false,
                is_band: false,
            });
            first = end;
        }
        panels
    }
}

/// Half the distance between the grounds of two sides, pixels.
fn half_gap(diagram: &Diagram<'_>) -> f64 {
    (diagram.pitch / 13.0).clamp(3.0, 12.0)
}
