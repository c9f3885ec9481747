//! Raft's Log view. The short logs of a small cluster are rows of large entries, or of term numbers if they span many
//! terms. All others use the shared grid.

mod cells;
mod facts;
pub(crate) mod grid;
mod layout;
pub(crate) mod live;
mod nodes;
mod remarks;
mod table;
mod takeover;
mod terms;

use self::facts::Facts;
use self::layout::Layout;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeView;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::scene::Scene;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::replicated::log_grid::{self, log_rows, log_window};
use netsplit_toolkit::{View, ViewInput};
use netsplit_words as words;

pub(crate) const VIEW: View = View { draw, ..log_grid::VIEW };

/// The run at the cursor, as the rows show it.
struct Frame<'a> {
    input: &'a ViewInput<'a>,
    facts: Facts<'a>,
    layout: Layout,
    nodes: Vec<NodeView>,
    /// The sides of the partition; empty without one.
    sides: Vec<Vec<NodeId>>,
    /// A still may be printed in gray, so it gives no term by color alone.
    is_still: bool,
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "raft.rows.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

fn draw(input: &ViewInput<'_>) -> Scene {
    let Some(frame) = Frame::of(input) else {
        return terms::draw(input).unwrap_or_else(|| grid::draw(input));
    };
    let mut sheet = Sheet::new(input.options);
    frame.draw_sides(&mut sheet);
    frame.draw_columns(&mut sheet);
    frame.draw_votes(&mut sheet);
    frame.draw_nodes(&mut sheet);
    frame.draw_cells(&mut sheet);
    let sentences = frame.draw_remarks(&mut sheet);
    frame.draw_side_counts(&mut sheet);
    frame.draw_messages(&mut sheet);
    let label = words::log_label(frame.lang(), frame.facts.servers.len(), 1, frame.layout.columns.len().max(1) as u64);
    sheet.finish(sentences.iter().fold(label, |all, sentence| format!("{all} {sentence}")))
}

impl<'a> Frame<'a> {
    /// `None` if the run needs the grid. The rows do not scroll, so they are used only where the grid would not either.
    fn of(input: &'a ViewInput<'a>) -> Option<Frame<'a>> {
        let (mut facts, nodes) = (Facts::read(input)?, input.run.brief_nodes());
        if log_window(&nodes, None, input.options).first > 1 || log_rows(&nodes, input.options).len() < facts.servers.len() {
            return None;
        }
        let layout = Layout::new(&facts, input.run.cluster().clients, input.options).or_else(|| {
            facts.tally.take()?;
            Layout::new(&facts, input.run.cluster().clients, input.options)
        })?;
        let sides = Some(input.actors().sides(input.run)).filter(|sides| sides.len() > 1).unwrap_or_default();
        Some(Frame { input, facts, layout, nodes, sides, is_still: input.past.attention().is_still })
    }

    fn majority(&self) -> usize {
        self.facts.servers.len() / 2 + 1
    }

    /// The number of servers on a side. `None` beside a bridge, which can complete the majority of either side.
    fn size_of(&self, side: usize) -> Option<usize> {
        let sides: Vec<usize> = self.facts.servers.iter().map(|server| self.side_of(server.id())).collect::<Option<_>>()?;
        Some(sides.into_iter().filter(|other| *other == side).count())
    }

    fn side_of(&self, node: NodeId) -> Option<usize> {
        self.sides.iter().position(|side| side.contains(&node))
    }
}
