//! The board of faults: what is broken at the cursor, and the actions that break or repair it.
//!
//! It reads only the world's state, so it does not matter what made a fault, or how long the run is. `nodes`, `partition` and
//! `channels` each know one family of faults, `switches` arranges them, and `quick` has the playground's buttons.

mod channels;
mod nodes;
mod partition;
mod quick;
mod rows;
mod switches;

pub use rows::{ActiveFault, FaultBoard, FaultSlider, FaultSwitch, FaultSwitchRow, Press, QuickAction, SliderStop};

use super::Playback;
use channels::Channels;
use netsplit_base::{NodeId, RunSide, sorted};
use netsplit_sim::plan::Action;
use netsplit_toolkit::board::BoardSpec;
use netsplit_toolkit::board_spec;
use netsplit_words::{self as words, Lang, render};
use partition::Partition;

/// The greatest number of faults that a board lists.
const LISTED_MAX: usize = 20;

impl Playback {
    /// The board at the cursor; `None` for a system outside the registry. A large cluster has switches only for `selected`.
    pub fn fault_board(&self, selected: Option<NodeId>) -> Option<FaultBoard> {
        let mut board = Board::new(self, self.focus())?;
        let is_partial = board.choose_nodes(selected);
        let partition = Partition::of(&board);
        // Only the first run numbers the kinds of message as a plan does.
        let first = Board::new(self, RunSide::First)?;
        let channels = Channels::of(&first);
        let mut faults = board.node_faults();
        faults.extend(partition.faults());
        faults.extend(channels.faults());
        if faults.len() > LISTED_MAX {
            // A fault without a control has only its line.
            sorted::sort_by_key(&mut faults, |fault| fault.has_control);
        }
        let unlisted = faults.len().saturating_sub(LISTED_MAX);
        faults.truncate(LISTED_MAX);
        Some(FaultBoard {
            rows: board.rows(&partition),
            by_node: board.has_row_per_node(),
            is_partial,
            sliders: channels.sliders(),
            faults,
            unlisted,
        })
    }

    /// The actions that end every fault in every run. Nodes come last, so that they return to a working network.
    pub(crate) fn repair_everything(&self) -> Press {
        let lang = self.row_context().lang;
        let mut actions = Vec::new();
        for &which in &RunSide::BOTH[..self.plans.len()] {
            let Some(board) = Board::new(self, which) else { continue };
            let mut own = Partition::of(&board).repair();
            own.extend(Channels::of(&board).repair());
            own.extend(board.node_repairs());
            own.retain(|action| !actions.contains(action));
            actions.extend(own);
        }
        let key = if actions.is_empty() {
            "quick.repair.none"
        } else if actions.iter().any(|action| matches!(action, Action::Restart { empty: true, .. })) {
            "quick.repair.emptied"
        } else {
            "quick.repair.done"
        };
        Press { actions, caption: words::word(lang, key).to_owned() }
    }
}

/// One run at the cursor, from which a board follows.
struct Board<'a> {
    lab: &'a Playback,
    spec: BoardSpec<'a>,
    lang: Lang,
}

impl<'a> Board<'a> {
    fn new(lab: &'a Playback, which: RunSide) -> Option<Board<'a>> {
        let lang = lab.row_context().lang;
        Some(Board { lab, spec: board_spec(lab.session.part(which), lang)?, lang })
    }

    fn all_nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.spec.run.cluster().nodes() as u16).map(NodeId)
    }

    fn word(&self, key: &str) -> String {
        words::word(self.lang, key).to_owned()
    }

    fn name(&self, node: NodeId) -> String {
        words::node_name(self.lang, node, self.lab.row_context().names.nodes)
    }

    /// Fills a template with a node's name and an amount.
    fn sentence(&self, key: &str, node: NodeId, amount: &str) -> String {
        let text = words::format(self.lang, key, &[("node", &self.name(node)), ("amount", amount)]);
        render::capital_unless_name(text, &self.lab.row_context().names)
    }

    /// A fault that no switch or slider shows. The last of several actions would not explain its repair, so that gets a caption.
    fn fault(&self, id: String, text: String, actions: Vec<Action>) -> ActiveFault {
        let caption = match actions.len() {
            0 | 1 => String::new(),
            _ => words::format(self.lang, "board.repaired", &[("fault", &text)]),
        };
        ActiveFault { id, text, has_control: false, repair: Press { actions, caption } }
    }
}
