//! The system-specific controls and the active faults at the cursor.

use super::OpenRun;
use netsplit_base::NodeId;
use netsplit_contract::holds;
use netsplit_contract::inspect::{NodeStatus, Scope};
use netsplit_contract::run::Run;
use netsplit_shared_views::notices::{NoticeRow, notices};
use netsplit_shared_views::skipped;
use netsplit_shared_views::skipped::Extent;
use netsplit_sim::links::Link;
use netsplit_sim::plan::{Action, Cut, Plan};
use netsplit_toolkit::controls::{Board, CommandGroup, Switch, SwitchGroup};
use netsplit_toolkit::{Entry, Playground, entry, mode_of, playground_of, size};
use netsplit_words as words;
use serde::Serialize;

/// The most events that are played ahead for the notices about a plan. The page waits for them.
const REHEARSED_EVENTS: u64 = 100_000;

/// A panel of switches that a toolbar button opens.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Board"))]
pub struct BoardRow {
    /// The argument for [`OpenRun::switches`].
    pub id: &'static str,
    /// The view whose toolbar offers it.
    #[cfg_attr(feature = "ts", ts(type = "ViewName"))]
    pub view: &'static str,
    /// The label of its button.
    pub title: &'static str,
    /// A description of what its switches do.
    pub about: String,
}

/// An active fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct FaultRow {
    /// A sentence that describes the fault.
    pub spoken: String,
    /// True if healing all links ends the fault.
    pub cut: bool,
}

/// The largest cluster, in nodes, that offers delivery by hand. The action lists every link.
const NODES_MAX: usize = 20;

impl OpenRun {
    /// The active faults: nodes that are down or paused, traitors, system-specific faults, and all other partitions and cut links.
    pub fn faults(&self) -> Vec<FaultRow> {
        let mut rows = Vec::new();
        for node in 0..self.session.run().cluster().nodes() as u16 {
            if let Some(spoken) = self.node_fault(NodeId(node)) {
                rows.push(FaultRow { spoken, cut: false });
            }
        }
        for traitor in self.traitors() {
            rows.push(FaultRow { spoken: traitor.spoken, cut: false });
        }
        self.add_system_faults_and_cuts(&mut rows);
        rows
    }

    /// Adds the faults that the system has a name for, and then the cuts without the links that those faults account for.
    fn add_system_faults_and_cuts(&self, rows: &mut Vec<FaultRow>) {
        let run = self.session.run();
        let cuts = run.cuts();
        let mut named_links = Vec::new();
        for fault in (self.controls().faults)(run, self.row_context().lang) {
            // A fault that only follows from a partition, such as a cut-off health checker, gets no row of its own.
            if fault.links.iter().all(|link| is_cut_individually(*link, &cuts)) {
                named_links.extend_from_slice(&fault.links);
                rows.push(FaultRow { spoken: fault.text, cut: !fault.links.is_empty() });
            }
        }
        for mut cut in cuts {
            if let Cut::Links(links) = &mut cut {
                links.retain(|link| !named_links.contains(link));
                if links.is_empty() {
                    continue;
                }
            }
            rows.push(FaultRow { spoken: self.row_context().cut(&cut).spoken, cut: true });
        }
    }

    /// The sentence about a node that is down or paused.
    fn node_fault(&self, node: NodeId) -> Option<String> {
        let status = self.session.run().status(node)?;
        if matches!(status, NodeStatus::Running | NodeStatus::NotStarted) {
            return None;
        }
        let lang = self.row_context().lang;
        let name = self.display_name(node);
        Some(words::format_sentence(lang, "fault.node", &[("node", &name), ("status", words::status(lang, status))]))
    }

    /// The system's commands at the cursor, without empty groups.
    pub fn commands(&self) -> Vec<CommandGroup> {
        let mut groups = (self.controls().commands)(self.session.run(), self.row_context().lang);
        groups.retain(|group| !group.commands.is_empty());
        for command in groups.iter_mut().flat_map(|group| &mut group.commands) {
            let handler = if let Action::System { node, .. } = command.action { node } else { command.node };
            if let Some(fault) = self.node_fault(handler) {
                command.enabled = false;
                command.note = fault;
            }
        }
        groups
    }

    /// See [`Playground::plan_for_command`].
    pub fn plan_for_command(&self, action: &Action) -> Option<Plan> {
        (self.controls().plan_for_command)(&self.session.plan(), action)
    }

    /// The system's panels of switches.
    pub fn boards(&self) -> Vec<BoardRow> {
        let lang = self.row_context().lang;
        let mut rows = Vec::new();
        for &Board { id, view, .. } in self.controls().boards {
            let about = words::format(lang, &format!("{id}.about"), &[]);
            rows.push(BoardRow { id, view, title: words::word(lang, id), about });
        }
        rows
    }

    /// The switches of the panel with this id; empty for an unknown id, or if the run has no use for them. In a pair of one
    /// system, a focused run without such switches shows those of the other run.
    pub fn switches(&self, board: &str) -> Vec<SwitchGroup> {
        let Some(board) = self.controls().boards.iter().find(|known| known.id == board) else { return Vec::new() };
        let plan = self.session.plan();
        let lang = self.row_context().lang;
        let groups = (board.groups)(self.session.run(), &plan, lang);
        let is_pair_of_one_system = self.is_pair() && !self.session.systems().differ();
        if groups.is_empty() && is_pair_of_one_system {
            return (board.groups)(self.other_run(), &plan, lang);
        }
        groups
    }

    /// The words of the run's mode or system for a term of the page, such as `clients`; `None` if the page's usual words apply.
    pub fn term(&self, term: &str) -> Option<&'static str> {
        let run = self.session.run();
        let prefix = mode_of(run).map_or(run.info().id, |mode| mode.id);
        let lang = self.row_context().lang;
        words::text(lang, &format!("{prefix}.page.{term}")).or_else(|| words::text(lang, &format!("page.{term}")))
    }

    /// The least and the greatest number of servers that the system allows with the run's settings.
    pub fn server_range(&self) -> [u16; 2] {
        size::server_range(&self.session.plan())
    }

    /// For each node, the names of the settings that it can override.
    pub fn node_settings(&self) -> Vec<Vec<&'static str>> {
        let nodes = self.session.run().cluster().nodes() as u16;
        (0..nodes).map(|node| self.overridable_settings(NodeId(node))).collect()
    }

    /// The names of the settings that a plan can set per node, and that this node uses.
    fn overridable_settings(&self, node: NodeId) -> Vec<&'static str> {
        let run = self.session.run();
        let mut names = Vec::new();
        // The plan's overrides belong to the first run's system.
        if run.info().id != self.session.whole().info().id {
            return names;
        }
        let Some(&Entry { uses_setting, .. }) = entry(self.session.run().info().id) else { return Vec::new() };
        for (name, scope) in run.info().scopes {
            if *scope == Scope::Node && uses_setting(run, node, name) {
                names.push(*name);
            }
        }
        names
    }

    /// The settings, broken rules and faults, including the user's, that have no effect in the focused run.
    pub fn notices(&self) -> Vec<NoticeRow> {
        let plan = self.session.systems().plan_alone(&self.session.plan(), self.focus());
        self.row_context().notices(&plan, self.session.run())
    }

    /// The parts without effect in all runs, with the actions and requests that a copy of the run skips.
    pub fn all_notices(&self) -> Vec<NoticeRow> {
        let plan = self.session.plan();
        let lang = self.row_context().lang;
        let mut rows = notices(&plan, lang);
        let skipped = match self.kind.scenario() {
            Some(scenario) if scenario.plan == plan => {
                let whole_lesson = Extent { until_us: scenario.lesson.end_us, is_end: true, events: REHEARSED_EVENTS };
                skipped::in_lesson(scenario, whole_lesson, lang)
            }
            _ => {
                let endless = Extent { until_us: u64::MAX, is_end: false, events: REHEARSED_EVENTS };
                skipped::in_plan(&plan, endless, lang)
            }
        };
        rows.extend(skipped);
        rows
    }

    pub(crate) fn controls(&self) -> &'static Playground {
        playground_of(self.session.run().info().id)
    }

    /// The switches of all the system's boards.
    pub(crate) fn board_switches(&self, run: &dyn Run, plan: &Plan) -> Vec<Switch> {
        let mut switches = Vec::new();
        for board in self.controls().boards {
            for group in (board.groups)(run, plan, self.row_context().lang) {
                switches.extend(group.switches);
            }
        }
        switches
    }

    /// Whether all links hold their messages at the cursor; `None` if the run does not offer delivery by hand.
    pub fn by_hand(&self) -> Option<bool> {
        self.by_hand_in(self.session.run())
    }

    pub(crate) fn by_hand_in(&self, run: &dyn Run) -> Option<bool> {
        let nodes = run.cluster().nodes();
        let is_offered = self.controls().delivers_by_hand && (2..=NODES_MAX).contains(&nodes) && !self.is_pair();
        if is_offered { Some(holds::holds_all(run)) } else { None }
    }
}

/// Whether one of the cuts lists this link itself, as opposed to a partition that it crosses.
pub(crate) fn is_cut_individually(link: Link, cuts: &[Cut]) -> bool {
    cuts.iter().any(|cut| matches!(cut, Cut::Links(links) if links.contains(&link)))
}
