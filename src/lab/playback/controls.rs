//! The system-specific controls and the active faults at the cursor.

use super::Playback;
use crate::base::NodeId;
use crate::contract::inspect::{NodeStatus, Scope};
use crate::sim::plan::{Action, Cut, Plan};
use crate::systems::controls::{Board, CommandGroup, Controls, SwitchGroup};
use crate::systems::{entry, mode_of};
use crate::view::notices::{NoticeRow, notices};
use crate::view::skipped::{self, Extent};
use crate::words;
use serde::Serialize;

/// The most events that are played ahead for the notices about a plan. The page waits for them.
const REHEARSED_EVENTS: u64 = 100_000;

/// A panel of switches that a toolbar button opens.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Board"))]
pub struct BoardRow {
    /// The argument for [`Playback::switches`].
    pub id: &'static str,
    /// The view whose toolbar offers it.
    #[cfg_attr(test, ts(type = "ViewName"))]
    pub view: &'static str,
    /// The label of its button.
    pub title: &'static str,
    /// A description of what its switches do.
    pub about: String,
}

/// An active fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FaultRow {
    /// A sentence that describes the fault.
    pub spoken: String,
    /// True if healing all links ends the fault.
    pub cut: bool,
}

impl Playback {
    /// The active faults: nodes that are down or paused, traitors, system-specific faults, and all other partitions and cut links.
    pub fn faults(&self) -> Vec<FaultRow> {
        let (run, lang) = (self.session.run(), self.row_context().lang);
        let stopped = (0..run.cluster().nodes() as u16).filter_map(|node| self.node_fault(NodeId(node)));
        let stopped = stopped.map(|spoken| FaultRow { spoken, cut: false });
        let (mut cuts, mut named) = (run.cuts(), (self.controls().faults)(run, lang));
        // A partition is one fault, even if it happens to blind a checker.
        let single: Vec<_> =
            cuts.iter().flat_map(|cut| if let Cut::Links(links) = cut { &links[..] } else { &[] }).copied().collect();
        named.retain(|fault| fault.links.iter().all(|link| single.contains(link)));
        cuts.retain_mut(|cut| {
            let Cut::Links(links) = cut else { return true };
            links.retain(|link| named.iter().all(|fault| !fault.links.contains(link)));
            !links.is_empty()
        });
        let named = named.into_iter().map(|fault| FaultRow { spoken: fault.text, cut: !fault.links.is_empty() });
        stopped
            .chain(self.traitors().into_iter().map(|traitor| FaultRow { spoken: traitor.spoken, cut: false }))
            .chain(named)
            .chain(cuts.iter().map(|cut| FaultRow { spoken: self.row_context().cut(cut).spoken, cut: true }))
            .collect()
    }

    /// The sentence about a node that is down or paused.
    fn node_fault(&self, node: NodeId) -> Option<String> {
        let status = self.session.run().status(node)?;
        let lang = self.row_context().lang;
        (!matches!(status, NodeStatus::Running | NodeStatus::NotStarted)).then(|| {
            let name = words::node_name(lang, node, self.row_context().names.nodes);
            words::format_sentence(lang, "fault.node", &[("node", &name), ("status", words::status(lang, status))])
        })
    }

    /// The system's commands at the cursor, without empty groups.
    pub fn commands(&self) -> Vec<CommandGroup> {
        let mut groups = (self.controls().commands)(self.session.run(), self.row_context().lang);
        groups.retain(|group| !group.commands.is_empty());
        for command in groups.iter_mut().flat_map(|group| &mut group.commands) {
            let handler = if let Action::System { node, .. } = command.action { node } else { command.node };
            if let Some(fault) = self.node_fault(handler) {
                (command.enabled, command.note) = (false, fault);
            }
        }
        groups
    }

    /// See [`Controls::plan_for_command`].
    pub fn plan_for_command(&self, action: &Action) -> Option<Plan> {
        (self.controls().plan_for_command)(&self.session.plan(), action)
    }

    /// The system's panels of switches.
    pub fn boards(&self) -> Vec<BoardRow> {
        let lang = self.row_context().lang;
        let row = |&Board { id, view, .. }: &Board| {
            let about = words::format(lang, &format!("{id}.about"), &[]);
            BoardRow { id, view, title: words::word(lang, id), about }
        };
        self.controls().boards.iter().map(row).collect()
    }

    /// The switches of a panel; empty for an unknown id, or if the run has no use for them. In a pair of one system, either run may have.
    pub fn switches(&self, board: &str) -> Vec<SwitchGroup> {
        let Some(board) = self.controls().boards.iter().find(|known| known.id == board) else { return Vec::new() };
        let (plan, lang) = (self.session.plan(), self.row_context().lang);
        let own = (board.groups)(self.session.run(), &plan, lang);
        let has_twin = self.is_pair() && !self.session.systems().differ();
        if own.is_empty() && has_twin { (board.groups)(self.session.part(self.focus().other()), &plan, lang) } else { own }
    }

    /// The words of the run's mode or system for a term of the page, such as `clients`; `None` if the page's usual words apply.
    pub fn term(&self, term: &str) -> Option<&'static str> {
        let run = self.session.run();
        let prefix = mode_of(run).map_or(run.info().id, |mode| mode.id);
        words::text(self.row_context().lang, &format!("{prefix}.page.{term}"))
    }

    /// For each node, the names of the settings that it can override.
    pub fn node_settings(&self) -> Vec<Vec<&'static str>> {
        let (run, uses) = (self.session.run(), self.controls().uses_setting);
        // The plan's overrides belong to the first run's system.
        let has_overrides = run.info().id == self.session.whole().info().id;
        let names =
            || run.info().scopes.iter().filter(|(_, scope)| has_overrides && *scope == Scope::Node).map(|(name, _)| *name);
        (0..run.cluster().nodes() as u16).map(|node| names().filter(|name| uses(run, NodeId(node), name)).collect()).collect()
    }

    /// The settings, broken rules and faults, including the user's, that have no effect in the focused run.
    pub fn notices(&self) -> Vec<NoticeRow> {
        self.row_context().notices(&self.session.systems().plan_alone(&self.session.plan(), self.focus()), self.session.run())
    }

    /// The parts without effect in all runs, with the actions and requests that a copy of the run skips.
    #[doc(hidden)]
    pub fn all_notices(&self) -> Vec<NoticeRow> {
        let (plan, lang) = (self.session.plan(), self.row_context().lang);
        let mut rows = notices(&plan, lang);
        let endless = Extent { until_us: u64::MAX, is_end: false, events: REHEARSED_EVENTS };
        rows.extend(match self.scenario.as_deref().filter(|scenario| scenario.plan == plan) {
            Some(scenario) => {
                skipped::in_lesson(scenario, Extent { until_us: scenario.lesson.end_us, is_end: true, ..endless }, lang)
            }
            None => skipped::in_plan(&plan, endless, lang),
        });
        rows
    }

    pub(super) fn controls(&self) -> &'static Controls {
        entry(self.session.run().info().id).map_or(&Controls::NONE, |entry| &entry.controls)
    }
}
