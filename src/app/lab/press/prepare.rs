//! Decides what a press will do, or why it is refused. It changes nothing, so a check is a press that stops here.

use super::{Chosen, Context, Intent, Presser};
use crate::playground::OpenPlayground;
use crate::playground::famous_failures::FamousFailures;
use crate::run::OpenRun;
use crate::run::aimed;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::links::Links;
use netsplit_sim::plan::{Action, Cut};
use netsplit_timeline::Error;

/// A press that is not refused.
pub(super) enum Prepared {
    Actions(Chosen),
    Request(Chosen),
    /// A partition that follows the plan's own at this time, and so replaces it.
    LaterPartition(u64, Cut),
    /// The caption of a press that waits for the main fault's moment.
    Early(String),
    Step(usize),
    Undo,
    UndoExperiment,
    FamousFailure(String, bool),
    StartOver,
}

impl Presser<'_> {
    pub(super) fn prepare(&mut self, intent: Intent, context: &Context) -> Result<Prepared, Problem> {
        if self.playback.run.code_waits() {
            return Err(self.refusal("code-waits"));
        }
        self.playback.settle();
        if let Some(caption) = self.waiting_caption(&intent, context) {
            return Ok(Prepared::Early(caption));
        }
        match intent {
            Intent::Step(step) => self.check_step(step, context).map(|()| Prepared::Step(step)),
            Intent::Undo => self.check_undo(context).map(|()| Prepared::Undo),
            Intent::UndoExperiment => self.check_undo_experiment(context).map(|()| Prepared::UndoExperiment),
            Intent::FamousFailure(id, with_remedy) => {
                self.check_famous_failure(&id, with_remedy, context).map(|()| Prepared::FamousFailure(id, with_remedy))
            }
            Intent::StartOver if self.playback.run.run_kind().is_live() => Ok(Prepared::StartOver),
            Intent::StartOver => Err(self.refusal("no-playground")),
            other => self.prepare_actions(other, context),
        }
    }

    fn prepare_actions(&mut self, intent: Intent, context: &Context) -> Result<Prepared, Problem> {
        let is_request = matches!(intent, Intent::Ask(..));
        let is_partition = matches!(intent, Intent::Split(_) | Intent::Partition(_));
        let chosen = self.resolve(intent, context)?;
        self.check_actions(&chosen.actions)?;
        if is_partition
            && let Some(Action::Cut(cut)) = chosen.actions.last()
            && let Some(at_us) = planned_rival_us(&self.playback.run, cut).filter(|at_us| *at_us <= context.limits.to_us)
        {
            return Ok(Prepared::LaterPartition(at_us, cut.clone()));
        }
        Ok(if is_request { Prepared::Request(chosen) } else { Prepared::Actions(chosen) })
    }

    /// The main fault's moment may come and go within a second, so a reader's press during playback waits for it.
    fn waiting_caption(&self, intent: &Intent, context: &Context) -> Option<String> {
        if !self.playback.transport.playing || context.is_by_host || !matches!(intent, Intent::Button(id) if id == "fault") {
            return None;
        }
        self.playback.run.board().quick_actions().into_iter().find_map(|button| button.waiting)
    }

    /// A press is done if the world accepts one of its actions, on the current or the compared branch.
    fn check_actions(&mut self, actions: &[Action]) -> Result<(), Problem> {
        self.playback.comparison().catch_up().map_err(|error| self.playback.run.problem(&error))?;
        let Some(refusal) = first_refusal(&self.playback.run, actions) else { return Ok(()) };
        match self.playback.comparison().on_other(|other| first_refusal(&other.run, actions)) {
            Some(None) => Ok(()),
            _ => Err(self.playback.run.problem(&refusal)),
        }
    }

    /// The index after the last step plays to the goal.
    fn check_step(&mut self, step: usize, context: &Context) -> Result<(), Problem> {
        let count = self.playback.run.steps().done().len();
        if self.playback.run.lesson().is_none() || step > count || (context.keeps_step_order && step == count) {
            return Err(self.refusal("no-such-control"));
        }
        if context.keeps_step_order && self.playback.story().is_none_or(|story| story.marks.len() != step) {
            return Err(self.refusal("cannot-now"));
        }
        let acts_here =
            self.playback.cursor().at_us > 0 && self.due_step(context).is_some_and(|due| due.step == step && !due.is_late);
        if acts_here {
            let actions = self.playback.run.steps().due_actions();
            self.check_actions(&actions)?;
        }
        Ok(())
    }

    fn check_undo(&mut self, context: &Context) -> Result<(), Problem> {
        if self.playback.run.interventions().is_empty() {
            return Err(self.playback.run.problem(&Error::NothingToUndo));
        }
        if !self.can_undo(&context.limits) {
            return Err(self.refusal("embed-forbids"));
        }
        if self.playback.moves().to_undo().is_some() {
            Ok(())
        } else {
            self.playback.comparison().catch_up().map_err(|error| self.playback.run.problem(&error))
        }
    }

    fn check_undo_experiment(&mut self, context: &Context) -> Result<(), Problem> {
        if let Some(experiment) = self.playback.experiment().row()
            && !context.limits.allow(&experiment.actions, experiment.from_us, self.playback.run.interventions())
        {
            return Err(self.refusal("embed-forbids"));
        }
        if self.playback.run.session().lesson().extra_actions().0.is_empty() {
            return Err(self.playback.run.problem(&Error::NothingToUndo));
        }
        self.playback.comparison().catch_up().map_err(|error| self.playback.run.problem(&error))
    }

    /// Running a famous failure is costly, so one that the playground lists is not run.
    fn check_famous_failure(&self, id: &str, with_remedy: bool, context: &Context) -> Result<(), Problem> {
        if !context.limits.are_none() {
            return Err(self.refusal("embed-forbids"));
        }
        let famous_failures =
            OpenPlayground::of(&self.playback.run).row().ok_or_else(|| self.refusal("no-playground"))?.famous_failures;
        let is_listed = famous_failures
            .iter()
            .any(|famous_failure| famous_failure.id == id && (famous_failure.remedy.is_some() || !with_remedy));
        if is_listed { Ok(()) } else { FamousFailures::of(&self.playback.run).prepare(id, with_remedy).map(drop) }
    }
}

/// `None` unless all are refused.
fn first_refusal(run: &OpenRun, actions: &[Action]) -> Option<Error> {
    let mut first = None;
    for action in actions {
        let refusal = run.session().check_action(&aimed(action.clone(), run.focus())).err()?;
        first.get_or_insert(refusal);
    }
    first
}

/// The time at which the plan will make the open step's partition by itself, if that would add to the reader's.
fn planned_rival_us(run: &OpenRun, cut: &Cut) -> Option<u64> {
    let due = run.steps().due_actions();
    let Some(action @ Action::Cut(rival @ Cut::Islands(_))) = due.first() else { return None };
    let plan = run.session().plan();
    let now_us = run.session().cursor().moment.at_us;
    let planned = plan.faults.iter().find(|fault| fault.at_us > now_us && fault.action == *action)?;
    let mut network = Links::new(plan.cluster, &plan.network);
    network.cut(cut).ok()?;
    let adds_links = network.links_of(rival).ok()?.into_iter().any(|link| !network.is_cut(link));
    adds_links.then_some(planned.at_us)
}
