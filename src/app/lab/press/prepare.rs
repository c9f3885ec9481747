//! Decides what a press will do, or why it is refused. It changes nothing, so a check is a press that stops here.

use super::{Chosen, Context, Intent};
use crate::playback::Playback;
use crate::run::OpenRun;
use crate::run::branches::aimed;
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

pub(super) fn prepare(lab: &mut Playback, intent: Intent, context: &Context) -> Result<Prepared, Problem> {
    if lab.run.code_waits() {
        return Err(lab.refusal("code-waits"));
    }
    lab.settle();
    if let Some(caption) = waiting_caption(lab, &intent, context) {
        return Ok(Prepared::Early(caption));
    }
    match intent {
        Intent::Step(step) => check_step(lab, step, context).map(|()| Prepared::Step(step)),
        Intent::Undo => check_undo(lab, context).map(|()| Prepared::Undo),
        Intent::UndoExperiment => check_undo_experiment(lab, context).map(|()| Prepared::UndoExperiment),
        Intent::FamousFailure(id, with_remedy) => {
            check_famous_failure(lab, &id, with_remedy, context).map(|()| Prepared::FamousFailure(id, with_remedy))
        }
        Intent::StartOver if lab.run.is_live() => Ok(Prepared::StartOver),
        Intent::StartOver => Err(lab.refusal("no-playground")),
        other => prepare_actions(lab, other, context),
    }
}

fn prepare_actions(lab: &mut Playback, intent: Intent, context: &Context) -> Result<Prepared, Problem> {
    let is_request = matches!(intent, Intent::Ask(..));
    let is_partition = matches!(intent, Intent::Split(_) | Intent::Partition(_));
    let chosen = lab.resolve(intent, context)?;
    check_actions(lab, &chosen.actions)?;
    if is_partition
        && let Some(Action::Cut(cut)) = chosen.actions.last()
        && let Some(at_us) = planned_rival_us(&lab.run, cut).filter(|at_us| *at_us <= context.limits.to_us)
    {
        return Ok(Prepared::LaterPartition(at_us, cut.clone()));
    }
    Ok(if is_request { Prepared::Request(chosen) } else { Prepared::Actions(chosen) })
}

/// The main fault's moment may come and go within a second, so a reader's press during playback waits for it.
fn waiting_caption(lab: &Playback, intent: &Intent, context: &Context) -> Option<String> {
    if !lab.transport.playing || context.is_by_host || !matches!(intent, Intent::Button(id) if id == "fault") {
        return None;
    }
    lab.run.board().quick_actions().into_iter().find_map(|button| button.waiting)
}

/// A press is done if the world accepts one of its actions, on the current or the compared branch.
fn check_actions(lab: &mut Playback, actions: &[Action]) -> Result<(), Problem> {
    lab.catch_up().map_err(|error| lab.problem(&error))?;
    let Some(refusal) = first_refusal(&lab.run, actions) else { return Ok(()) };
    match lab.on_other(|other| first_refusal(&other.run, actions)) {
        Some(None) => Ok(()),
        _ => Err(lab.problem(&refusal)),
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

/// The index after the last step plays to the goal.
fn check_step(lab: &mut Playback, step: usize, context: &Context) -> Result<(), Problem> {
    let count = lab.run.steps().done().len();
    if lab.run.lesson().is_none() || step > count || (context.keeps_step_order && step == count) {
        return Err(lab.refusal("no-such-control"));
    }
    if context.keeps_step_order && lab.story().is_none_or(|story| story.marks.len() != step) {
        return Err(lab.refusal("cannot-now"));
    }
    let acts_here = lab.cursor().at_us > 0 && lab.due_step(context).is_some_and(|due| due.step == step && !due.is_late);
    if acts_here {
        let actions = lab.run.steps().due_actions();
        check_actions(lab, &actions)?;
    }
    Ok(())
}

fn check_undo(lab: &mut Playback, context: &Context) -> Result<(), Problem> {
    if lab.run.interventions().is_empty() {
        return Err(lab.problem(&Error::NothingToUndo));
    }
    if !lab.can_undo(&context.limits) {
        return Err(lab.refusal("embed-forbids"));
    }
    if lab.move_to_undo().is_some() { Ok(()) } else { lab.catch_up().map_err(|error| lab.problem(&error)) }
}

fn check_undo_experiment(lab: &mut Playback, context: &Context) -> Result<(), Problem> {
    if let Some(experiment) = lab.experiment()
        && !context.limits.allow(&experiment.actions, experiment.from_us, lab.run.interventions())
    {
        return Err(lab.refusal("embed-forbids"));
    }
    if lab.run.session().extra_actions().0.is_empty() {
        return Err(lab.problem(&Error::NothingToUndo));
    }
    lab.catch_up().map_err(|error| lab.problem(&error))
}

/// Running a famous failure is costly, so one that the playground lists is not run.
fn check_famous_failure(lab: &Playback, id: &str, with_remedy: bool, context: &Context) -> Result<(), Problem> {
    if !context.limits.are_none() {
        return Err(lab.refusal("embed-forbids"));
    }
    let famous_failures = lab.run.playground().ok_or_else(|| lab.refusal("no-playground"))?.famous_failures;
    let is_listed =
        famous_failures.iter().any(|famous_failure| famous_failure.id == id && (famous_failure.remedy.is_some() || !with_remedy));
    if is_listed { Ok(()) } else { lab.run.run_famous_failure(id, with_remedy).map(drop) }
}
