//! The system-specific controls at the cursor.

use crate::run::OpenRun;
use netsplit_contract::holds;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, Plan};
use netsplit_toolkit::controls::{Board, CommandGroup, Switch, SwitchGroup};
use netsplit_toolkit::{Playground, playground_of};
use netsplit_words as words;
use serde::Serialize;

/// The largest cluster, in nodes, that offers delivery by hand. The action lists every link.
const NODES_MAX: usize = 20;

/// The controls that a system adds to the general ones: commands, panels of switches, and delivery by hand.
#[derive(Clone, Copy)]
pub struct SystemControls<'a> {
    run: &'a OpenRun,
}

/// A panel of switches that a toolbar button opens.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Board"))]
pub struct BoardRow {
    /// The argument for [`SystemControls::switches`].
    pub id: &'static str,
    /// The view whose toolbar offers it.
    #[cfg_attr(feature = "ts", ts(type = "ViewName"))]
    pub view: &'static str,
    /// The label of its button.
    pub title: &'static str,
    /// A description of what its switches do.
    pub about: String,
}

impl<'a> SystemControls<'a> {
    pub fn of(run: &'a OpenRun) -> SystemControls<'a> {
        SystemControls { run }
    }

    /// The system's commands at the cursor, without empty groups.
    pub fn commands(&self) -> Vec<CommandGroup> {
        let mut groups = (self.declared().commands)(self.run.session().run(), self.run.lang());
        groups.retain(|group| !group.commands.is_empty());
        for command in groups.iter_mut().flat_map(|group| &mut group.commands) {
            let handler = if let Action::System { node, .. } = command.action { node } else { command.node };
            if let Some(fault) = self.run.inspector().node_fault(handler) {
                command.enabled = false;
                command.note = fault;
            }
        }
        groups
    }

    /// See [`Playground::plan_for_command`].
    pub fn plan_for_command(&self, action: &Action) -> Option<Plan> {
        (self.declared().plan_for_command)(&self.run.session().plan(), action)
    }

    /// The system's panels of switches.
    pub fn boards(&self) -> Vec<BoardRow> {
        let lang = self.run.lang();
        let mut rows = Vec::new();
        for &Board { id, view, .. } in self.declared().boards {
            let about = words::format(lang, &format!("{id}.about"), &[]);
            rows.push(BoardRow { id, view, title: words::word(lang, id), about });
        }
        rows
    }

    /// The switches of the panel with this id; empty for an unknown id, or if the run has no use for them. In a pair of one
    /// system, a focused run without such switches shows those of the other run.
    pub fn switches(&self, board: &str) -> Vec<SwitchGroup> {
        let Some(board) = self.declared().boards.iter().find(|known| known.id == board) else { return Vec::new() };
        let plan = self.run.session().plan();
        let lang = self.run.lang();
        let groups = (board.groups)(self.run.session().run(), &plan, lang);
        let is_pair_of_one_system = self.run.is_pair() && !self.run.session().systems().differ();
        if groups.is_empty() && is_pair_of_one_system {
            return (board.groups)(self.run.other_run(), &plan, lang);
        }
        groups
    }

    /// What the focused run's system declares for its playground.
    pub(crate) fn declared(&self) -> &'static Playground {
        playground_of(self.run.session().run().info().id)
    }

    /// The switches of all the system's boards.
    pub(crate) fn board_switches(&self, run: &dyn Run, plan: &Plan) -> Vec<Switch> {
        let mut switches = Vec::new();
        for board in self.declared().boards {
            for group in (board.groups)(run, plan, self.run.lang()) {
                switches.extend(group.switches);
            }
        }
        switches
    }

    /// Whether all links hold their messages at the cursor; `None` if the run does not offer delivery by hand.
    pub fn by_hand(&self) -> Option<bool> {
        self.by_hand_in(self.run.session().run())
    }

    pub(crate) fn by_hand_in(&self, run: &dyn Run) -> Option<bool> {
        let nodes = run.cluster().nodes();
        let is_offered = self.declared().delivers_by_hand && (2..=NODES_MAX).contains(&nodes) && !self.run.is_pair();
        if is_offered { Some(holds::holds_all(run)) } else { None }
    }
}
