//! The reader's experiment in a lesson: the actions that no step asks for, their result, and the ways back to the lesson.

use crate::board::controls::SystemControls;
use crate::playback::{CursorRow, JobId, Playback};
use netsplit_contract::run::Run;
use netsplit_scenario::measure::Reading;
use netsplit_shared_views::rows::{RowContext, outcome};
use netsplit_shared_views::sentences::{action_title, extra_actions_sentence};
use netsplit_sim::action_facts::Repair;
use netsplit_sim::links::Links;
use netsplit_sim::plan::{Action, Cut, Plan};
use netsplit_timeline::steps::after;
use netsplit_timeline::{Error, NextMove};
use netsplit_toolkit::controls::{Change, Switch};
use netsplit_words::Lang;
use serde::Serialize;

/// What the reader did in a lesson besides its steps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Experiment"))]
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
pub(crate) struct LastExperiment {
    cursor: CursorRow,
    lang: Lang,
    row: Option<ExperimentRow>,
}

/// Describes and undoes what the reader did in a lesson besides its steps.
pub struct Experiment<'a> {
    pub(crate) playback: &'a mut Playback,
}

impl Experiment<'_> {
    /// Describes the actions up to the cursor that the reader took beyond the lesson's steps, cached by cursor and language.
    /// `None` if there are none, or no lesson with steps is open.
    pub fn row(&mut self) -> Option<ExperimentRow> {
        let cursor = self.playback.cursor();
        let lang = self.playback.run.row_context().lang;
        self.playback.run.run_kind_mut().story_mut()?;
        if let Some(last) = &self.playback.last_experiment
            && last.cursor == cursor
            && last.lang == lang
        {
            return last.row.clone();
        }
        let row = self.find();
        self.playback.last_experiment = Some(LastExperiment { cursor, lang, row: row.clone() });
        row
    }

    /// Returns to the moment before the experiment, on a new branch without it and all later actions.
    pub fn undo(&mut self) -> Result<JobId, Error> {
        self.playback.mover().keep();
        self.playback.settle();
        self.playback.comparison().catch_up()?;
        let parent = self.playback.run.session().cursor().branch;
        self.playback.run.session_mut().guide().undo_extra_actions()?;
        Ok(self.playback.after_undo(parent))
    }

    /// Describes the reader's actions that no step asks for, and finds a repair to offer; `None` if there are no such actions.
    fn find(&mut self) -> Option<ExperimentRow> {
        self.playback.mover().recognize_retiming();
        let (extras, after_ending) = self.playback.run.session().lesson().extra_actions();
        let from_us = extras.first()?.at.at_us;
        let is_stuck = self.playback.story()?.next == NextMove::Stuck;
        let RowContext { lang, names } = *self.playback.run.row_context();
        let actions: Vec<Action> = extras.into_iter().map(|extra| extra.action).collect();
        let text = extra_actions_sentence(lang, &actions, &names);

        // Where the lesson has no next step to offer, the row reports the state that the actions led to.
        let mut measured = String::new();
        if is_stuck || after_ending {
            measured = outcome(&Reading::here(self.playback.run.session(), lang), self.playback.run.lesson()?).measured;
        }

        let repair = self.repair(&actions);
        let repair_text = match &repair {
            Some(repair) => action_title(lang, repair, &names),
            None => String::new(),
        };
        // Looking ahead plays a copy of the run, so it waits until the cursor rests at the branch's end.
        let may_look_ahead = !self.playback.transport.playing
            && !self.playback.moves().is_previewing()
            && self.playback.run.session().cursor().at_end;
        // The repair "leads on" if the stuck step can be completed after it.
        let repair_leads_on =
            is_stuck && may_look_ahead && repair.is_some() && self.playback.run.session().lesson().leads_on(repair.clone());
        Some(ExperimentRow { text, actions, from_us, after_ending, measured, repair, repair_text, repair_leads_on })
    }

    /// The action that undoes the latest unrepaired fault among these actions. Faults without a repair that the run would
    /// accept are skipped; `None` if none is left.
    fn repair(&self, actions: &[Action]) -> Option<Action> {
        let run = self.playback.run.session().whole();
        let plan = self.playback.run.session().plan();
        for fault in unrepaired(actions).into_iter().rev() {
            let repair = match fault.repair() {
                Some(Repair::By(action)) => Some(action),
                Some(Repair::Heal(cut)) => heal(cut, run, &plan),
                Some(Repair::BySystem) => self.switch_off(fault, &plan),
                None => None,
            };
            let Some(repair) = repair else { continue };
            let is_accepted = after(run, &repair).is_some();
            if is_accepted {
                return Some(repair);
            }
        }
        None
    }

    /// The action that turns off the switch of a system's board which this action has turned on.
    fn switch_off(&self, fault: &Action, plan: &Plan) -> Option<Action> {
        let run = self.playback.run.session().run();
        for (index, switch) in SystemControls::of(&self.playback.run).board_switches(run, plan).into_iter().enumerate() {
            if !switch.on {
                continue;
            }
            let Some(Change::Action(turn_off)) = switch.change else { continue };
            // A switch only has the action that flips it, so a copy of the run with the switch off shows what turns it on.
            let Some(copy) = after(run, &turn_off) else { continue };
            let flipped = SystemControls::of(&self.playback.run).board_switches(&*copy, plan);
            if let Some(Switch { change: Some(Change::Action(turn_on)), .. }) = flipped.get(index)
                && turn_on == fault
            {
                return Some(turn_off);
            }
        }
        None
    }
}

/// These actions without the pairs of a fault and its later repair.
fn unrepaired(actions: &[Action]) -> Vec<&Action> {
    let mut faults: Vec<&Action> = Vec::new();
    for action in actions {
        if let Some(repaired) = faults.iter().position(|fault| fault.repair() == Some(Repair::By(action.clone()))) {
            faults.remove(repaired);
        } else {
            faults.push(action);
        }
    }
    faults
}

/// The action that heals a partition and leaves the lesson's own faults alone; `None` if none of its links is cut.
fn heal(cut: &Cut, run: &dyn Run, plan: &Plan) -> Option<Action> {
    let network = Links::new(plan.cluster, &plan.network);
    let mut cut_by_others = Vec::new();
    for other in &run.cuts() {
        // The world merges single links into one cut, and these may be a part of it.
        let may_be_merged = matches!((other, cut), (Cut::Links(_), Cut::Links(_)));
        if other != cut && !may_be_merged {
            cut_by_others.extend(network.links_of(other).unwrap_or_default());
        }
    }
    let cut_links = run.cut_links();
    let mut links = network.links_of(cut).unwrap_or_default();
    links.retain(|link| cut_links.binary_search(link).is_ok() && !cut_by_others.contains(link));
    if links.is_empty() {
        return None;
    }
    // An empty list heals all links, and also ends their holds.
    let may_heal_all = links.len() == cut_links.len() && run.links().iter().all(|link| !link.held);
    Some(Action::Heal(if may_heal_all { Vec::new() } else { links }))
}
