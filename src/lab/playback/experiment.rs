//! The reader's experiment in a lesson: the actions that no step asks for, their result, and the ways back to the lesson.

use super::{CursorRow, JobId, Playback};
use crate::contract::run::Run;
use crate::scenario::measure::Reading;
use crate::sim::links::Links;
use crate::sim::plan::{Action, ClockAct, Cut, DiskAct, Intervention, Plan};
use crate::systems::controls::{Change, Switch};
use crate::timeline::steps::after;
use crate::timeline::{Error, NextMove};
use crate::view::rows::outcome;
use crate::view::sentences::{action_title, extra_actions_sentence};
use crate::words::Lang;
use serde::Serialize;

/// What the reader did in a lesson besides its steps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Experiment"))]
#[non_exhaustive]
pub struct ExperimentRow {
    /// The sentence that names the actions: `You also crashed A1.`
    pub text: String,
    /// The actions, oldest first.
    pub actions: Vec<Action>,
    /// The time of the first action, microseconds.
    pub from_us: u64,
    /// True if the actions came after the lesson's ending.
    pub after_ending: bool,
    /// One sentence on the run at the cursor. It is empty unless the lesson is stuck, or the actions came after its ending.
    pub measured: String,
    /// The action that ends the latest of the faults that are still active.
    pub repair: Option<Action>,
    /// The repair's name; empty if there is none.
    pub repair_text: String,
    /// True if the lesson is stuck, and the repair gets it going again.
    pub repair_leads_on: bool,
}

/// The latest experiment with its cursor. Finding it may take a look ahead, and the page asks whenever it draws the story.
pub(super) type LastExperiment = Option<((CursorRow, Lang), Option<ExperimentRow>)>;

impl Playback {
    /// The reader's experiment up to the cursor; `None` if there is none, or no lesson with steps.
    pub fn experiment(&mut self) -> Option<ExperimentRow> {
        let key = (self.cursor(), self.row_context().lang);
        if self.last_experiment.as_ref().is_none_or(|(known, _)| *known != key) {
            self.last_experiment = Some((key, self.find_experiment()));
        }
        self.last_experiment.as_ref()?.1.clone()
    }

    /// Returns to the moment before the experiment, on a new branch without it and all later actions.
    pub fn undo_experiment(&mut self) -> Result<JobId, Error> {
        self.keep_move();
        self.settle();
        self.catch_up()?;
        let parent = self.session.cursor().branch;
        self.session.undo_extra_actions()?;
        Ok(self.after_undo(parent))
    }

    fn find_experiment(&mut self) -> Option<ExperimentRow> {
        self.recognize_retiming();
        let (extras, after_ending) = self.session.extra_actions();
        let from_us = extras.first()?.at.at_us;
        let next = self.story()?.next;
        let actions: Vec<Action> = extras.into_iter().map(|Intervention { action, .. }| action).collect();
        let (context, lesson) = (self.row_context(), &self.scenario.as_deref()?.lesson);
        let (repair, is_stuck) = (self.repair(&actions), next == NextMove::Stuck);
        let measured = (is_stuck || after_ending).then(|| outcome(&Reading::here(&self.session, context.lang), lesson).measured);
        let may_look_ahead = is_stuck && !self.playing && !self.is_previewing() && self.session.cursor().at_end;
        Some(ExperimentRow {
            text: extra_actions_sentence(context.lang, &actions, &context.names),
            actions,
            from_us,
            after_ending,
            measured: measured.unwrap_or_default(),
            repair_text: repair.as_ref().map(|repair| action_title(context.lang, repair, &context.names)).unwrap_or_default(),
            repair_leads_on: may_look_ahead && repair.is_some() && self.session.leads_on(repair.clone()),
            repair,
        })
    }

    /// The repair of the latest fault among these actions that no later one has repaired.
    fn repair(&self, actions: &[Action]) -> Option<Action> {
        let mut faults: Vec<&Action> = Vec::new();
        for action in actions {
            match faults.iter().position(|fault| inverse(fault).as_ref() == Some(action)) {
                Some(repaired) => _ = faults.remove(repaired),
                None => faults.push(action),
            }
        }
        let (run, plan) = (self.session.whole(), self.session.plan());
        let mut repairs = faults.into_iter().rev().filter_map(|fault| match fault {
            Action::Cut(cut) => heal(cut, run, &plan),
            Action::Request { .. } | Action::System { .. } => self.switch_off(fault, &plan),
            _ => inverse(fault),
        });
        repairs.find(|repair| after(run, repair).is_some())
    }

    /// The action that turns off the switch of a system's board which this action has turned on.
    fn switch_off(&self, fault: &Action, plan: &Plan) -> Option<Action> {
        let run = self.session.run();
        self.board_switches(run, plan).into_iter().enumerate().find_map(|(n, switch)| {
            let Change::Action(off) = switch.change.filter(|_| switch.on)? else { return None };
            let Change::Action(on) = self.board_switches(&*after(run, &off)?, plan).into_iter().nth(n)?.change? else {
                return None;
            };
            (on == *fault).then_some(off)
        })
    }

    /// The switches of all the system's boards.
    pub(super) fn board_switches(&self, run: &dyn Run, plan: &Plan) -> Vec<Switch> {
        let groups = self.controls().boards.iter().flat_map(|board| (board.groups)(run, plan, self.row_context().lang));
        groups.flat_map(|group| group.switches).collect()
    }
}

/// The action that ends a fault, if the fault alone determines it.
fn inverse(fault: &Action) -> Option<Action> {
    Some(match *fault {
        Action::Crash(node) => Action::Restart { node, empty: false },
        Action::Pause(node) => Action::Resume(node),
        Action::Slow { node, service_us: 1.., queue } => Action::Slow { node, service_us: 0, queue },
        Action::Channel(_) => Action::ResetChannels,
        Action::Hold(ref links) => Action::Release(links.clone()),
        Action::Clock { node, act: ClockAct::Jump(by_us) } => Action::Clock { node, act: ClockAct::Jump(by_us.checked_neg()?) },
        Action::Clock { node, act: ClockAct::Rate(ppm) } if ppm != 0 => Action::Clock { node, act: ClockAct::Rate(0) },
        Action::Disk { node, act: DiskAct::Full(true) } => Action::Disk { node, act: DiskAct::Full(false) },
        _ => return None,
    })
}

/// The action that heals a partition and leaves the lesson's own faults alone; `None` if none of its links is cut.
fn heal(cut: &Cut, run: &dyn Run, plan: &Plan) -> Option<Action> {
    let (network, cut_links) = (Links::new(plan.cluster, &plan.network), run.cut_links());
    let links_of = |cut: &Cut| network.links_of(cut).unwrap_or_default();
    // The world merges single links into one cut, and these may be a part of it.
    let is_other = |other: &&Cut| *other != cut && !matches!((other, cut), (Cut::Links(_), Cut::Links(_)));
    let others: Vec<_> = run.cuts().iter().filter(is_other).flat_map(links_of).collect();
    let mut links = links_of(cut);
    links.retain(|link| cut_links.binary_search(link).is_ok() && !others.contains(link));
    let is_all = links.len() == cut_links.len() && run.links().iter().all(|link| !link.held);
    (!links.is_empty()).then(|| Action::Heal(if is_all { Vec::new() } else { links }))
}
