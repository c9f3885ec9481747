//! The board of faults: what is broken at the cursor, and the actions that break or repair it.
//!
//! It reads only the world's state, so it does not matter what made a fault, or how long the run is. `nodes`, `partition` and
//! `channels` each know one family of faults, `switches` arranges them, and `quick` has the playground's buttons.

mod channels;
pub mod controls;
mod nodes;
mod partition;
mod quick;
mod rows;
mod switches;

pub(crate) use channels::Channels;
pub(crate) use partition::Partition;
pub use rows::{ActiveFault, FaultBoard, FaultSlider, FaultSwitch, FaultSwitchRow, Press, QuickAction, SliderStop};

use crate::board::controls::SystemControls;
use crate::run::OpenRun;
use netsplit_base::{NodeId, RunSide, sorted};
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, Cut};
use netsplit_toolkit::board::BoardSpec;
use netsplit_words::{self as words, Lang, render};

/// The greatest number of faults that a board lists.
const LISTED_MAX: usize = 20;

/// The controls of an open run's faults.
#[derive(Clone, Copy)]
pub struct Switchboard<'a> {
    pub(crate) run: &'a OpenRun,
}

impl Switchboard<'_> {
    /// The board of the focused run at the cursor.
    fn focused(&self) -> Option<Board<'_>> {
        Board::of(self.run, self.run.session().whole(), self.run.focus())
    }

    /// A node's switch of one kind, also if the board does not show that node.
    pub(crate) fn switch(&self, kind: &str, node: NodeId) -> Option<FaultSwitch> {
        let board = self.focused().filter(|board| node.index() < board.spec.run.cluster().nodes())?;
        board.switches_of(node, &Partition::of(&board)).into_iter().find(|switch| switch.kind == kind)
    }

    /// The partition of these nodes from the others, or of a minority if there are none. The error says why that is impossible.
    pub(crate) fn split(&self, side: Vec<NodeId>) -> Result<Cut, String> {
        Partition::of(&self.focused().ok_or_else(String::new)?).split(side)
    }

    /// The actions that put a cut in place of the partition. The last one makes it.
    pub(crate) fn partition(&self, cut: Cut) -> Vec<Action> {
        match self.focused() {
            Some(board) => Partition::of(&board).change_to(cut),
            None => vec![Action::Cut(cut)],
        }
    }

    pub(crate) fn heal(&self) -> Press {
        self.focused().map_or_else(|| Press::refused(String::new()), |board| Partition::of(&board).heal())
    }

    /// The board at the cursor; `None` for a system outside the registry. A large cluster has switches only for `selected`.
    pub fn fault_board(&self, selected: Option<NodeId>) -> Option<FaultBoard> {
        self.board_of(self.run.session().whole(), selected)
    }

    fn board_of(&self, whole: &dyn Run, selected: Option<NodeId>) -> Option<FaultBoard> {
        let mut board = Board::of(self.run, whole, self.run.focus())?;
        let is_partial = board.choose_nodes(selected);
        let partition = Partition::of(&board);
        // Only the first run numbers the kinds of message as a plan does.
        let first = Board::of(self.run, whole, RunSide::First)?;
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
            by_node: board.has_row_per_node(&partition),
            is_partial,
            sliders: channels.sliders(),
            faults,
            unlisted,
        })
    }

    /// The actions that end every fault in every run. Nodes come last, so that they return to a working network.
    pub(crate) fn repair_everything(&self) -> Press {
        self.repair_of(self.run.session().whole())
    }

    /// The number of faults in all runs of `whole`.
    pub(crate) fn fault_count(&self, whole: &dyn Run) -> usize {
        let mut count = 0;
        for board in self.run.sides().iter().filter_map(|which| Board::of(self.run, whole, *which)) {
            count += board.node_faults().len() + Partition::of(&board).faults().len() + Channels::of(&board).faults().len();
        }
        count
    }

    /// What the controls of the board and the buttons would do to `whole`. A large cluster has switches only for `selected`.
    pub(crate) fn offered_presses(&self, whole: &dyn Run, selected: Option<NodeId>) -> Vec<Press> {
        let mut presses = vec![self.repair_of(whole)];
        let main = Board::of(self.run, whole, self.run.focus())
            .and_then(|board| Some(board.main_fault(board.spec.main_fault.as_ref()?)));
        presses.extend(main);
        if let Some(FaultBoard { rows, sliders, faults, .. }) = self.board_of(whole, selected) {
            presses.extend(rows.into_iter().flat_map(|row| row.switches).map(|switch| switch.press));
            presses.extend(sliders.into_iter().flat_map(|slider| slider.stops).map(|stop| stop.press));
            presses.extend(faults.into_iter().map(|fault| fault.repair));
        }
        presses
    }

    fn repair_of(&self, whole: &dyn Run) -> Press {
        let lang = self.run.row_context().lang;
        let mut actions = Vec::new();
        for &which in self.run.sides() {
            let Some(board) = Board::of(self.run, whole, which) else { continue };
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

/// One run at one moment, from which a board follows.
pub(crate) struct Board<'a> {
    open: &'a OpenRun,
    pub(crate) spec: BoardSpec<'a>,
    lang: Lang,
}

impl<'a> Board<'a> {
    pub(crate) fn of(open: &'a OpenRun, whole: &'a dyn Run, which: RunSide) -> Option<Board<'a>> {
        Some(Board { open, spec: BoardSpec::of(part(whole, which), open.lang())?, lang: open.lang() })
    }

    /// Delivery by hand holds all links, which is no fault.
    fn is_delivered_by_hand(&self) -> bool {
        SystemControls::of(self.open).by_hand_in(self.spec.run) == Some(true)
    }

    pub(crate) fn all_nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.spec.run.cluster().nodes() as u16).map(NodeId)
    }

    fn word(&self, key: &str) -> String {
        words::word(self.lang, key).to_owned()
    }

    fn name(&self, node: NodeId) -> String {
        words::node_name(self.lang, node, self.open.row_context().names.nodes)
    }

    /// Fills a template with a node's name and an amount.
    fn sentence(&self, key: &str, node: NodeId, amount: &str) -> String {
        let text = words::format(self.lang, key, &[("node", &self.name(node)), ("amount", amount)]);
        render::capital_unless_name(text, &self.open.row_context().names)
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
