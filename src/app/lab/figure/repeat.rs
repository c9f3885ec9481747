//! The open run once more with other settings, and the moment in it that matches the cursor.
//!
//! The steps of a famous failure or a lesson are taken when they are due in the new run. The reader's own actions keep their
//! times.

use super::settings;
use crate::playground::famous_failures::FamousFailures;
use crate::run::OpenRun;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_scenario::famous_failure::{EVENTS_MAX, PlayedFamousFailure};
use netsplit_scenario::{Compiled, OriginKind};
use netsplit_share::Origin;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Plan, Setting};
use netsplit_timeline::steps::Point;
use netsplit_toolkit as toolkit;

/// The run as it opened. Each change begins from there, so the same values always give the same run.
pub struct Start<'a> {
    pub plan: Plan,
    pub origin: Origin,
    pub scenario: Option<&'a Compiled>,
}

/// A changed run, ready to be opened.
pub struct Repeated {
    pub plan: Plan,
    pub origin: Origin,
    /// With the position 0, only the time counts.
    pub cursor: Point,
}

/// The run with these values, whose names and units are those of [`FigureNames`](super::FigureNames).
pub fn repeat(run: &OpenRun, start: &Start<'_>, values: &[Setting]) -> Result<Repeated, Problem> {
    let (mut plan, growth_us) = changed_plan(run, &start.plan, values)?;
    let opened = toolkit::open(&plan).map_err(|error| Problem::of_plan(run.lang(), error))?;
    let keeps_nodes = has_same_nodes(&*opened, run.session().whole());
    let is_famous_failure = FamousFailures::of(run).current().is_some();
    if !keeps_nodes && (is_famous_failure || run.lesson().is_some()) {
        return Err(Problem::new(run.lang(), "changes-nodes", "values", &[]));
    }
    let too_long = || Problem::new(run.lang(), "too-many-events", "values", &[]);
    if is_famous_failure && let OriginKind::FamousFailure(played) = start.origin.kind(&start.plan, None) {
        return repeat_famous_failure(run, &played, plan, growth_us).ok_or_else(too_long);
    }

    let mut cursor = at(run.session().cursor().moment.at_us);
    if let Some(scenario) = start.scenario.filter(|_| follows_steps(run)) {
        cursor = repeat_steps(run, scenario, &mut plan).ok_or_else(too_long)?;
    } else if keeps_nodes {
        plan.interventions = run.session().plan().interventions;
    }
    let origin = start.origin.clone().inherited().unwrap_or_default().after_change(run.origin_kind(), &plan, start.scenario);
    Ok(Repeated { plan, origin, cursor })
}

/// The plan with these values and without actions, and the most by which one of its times has grown.
fn changed_plan(run: &OpenRun, start: &Plan, values: &[Setting]) -> Result<(Plan, u64), Problem> {
    let mut plan = start.clone();
    plan.interventions.clear();
    let mut growth_us = 0;
    for Setting { name, value } in values {
        let known = settings::all(&plan, run.session().whole());
        let Some(setting) = known.iter().find(|setting| setting.name == *name) else {
            let names = Vec::from_iter(known.iter().map(|setting| setting.name.as_str()));
            return Err(Problem::new(run.lang(), "bad-choice", name, &[("choices", &names.join(", "))]));
        };
        if !(setting.min..=setting.max).contains(value) {
            let range = [setting.min.to_string(), setting.max.to_string()];
            return Err(Problem::new(run.lang(), "bad-number", name, &[("min", &range[0]), ("max", &range[1])]));
        }
        if setting.unit == "us" {
            growth_us = growth_us.max(value - setting.value);
        }
        setting.set(&mut plan, *value);
    }
    Ok((toolkit::sized(plan), growth_us as u64))
}

fn has_same_nodes(a: &dyn Run, b: &dyn Run) -> bool {
    let mut nodes = (0..a.cluster().nodes() as u16).map(NodeId);
    a.cluster() == b.cluster() && nodes.all(|node| a.naming().name(node) == b.naming().name(node))
}

fn repeat_famous_failure(run: &OpenRun, played: &PlayedFamousFailure, plan: Plan, growth_us: u64) -> Option<Repeated> {
    let (plan, ending) = played.with_plan(plan, growth_us)?;
    let is_playing = FamousFailures::of(run).end_ahead_us().is_some();
    let at_us = if is_playing { run.session().cursor().moment.at_us.min(ending.at_us) } else { ending.at_us };
    let origin = Origin { ending: Some(ending), ..run.origin()? };
    Some(Repeated { plan, origin, cursor: at(at_us) })
}

/// Whether the run is a lesson that has only the actions of its steps.
fn follows_steps(run: &OpenRun) -> bool {
    let progress = run.session().lesson();
    run.lesson().is_some() && !progress.is_improvised() && !progress.is_mistimed()
}

/// Gives the plan as many of the steps' actions as lie before the cursor, and returns the nearest moment with just those.
fn repeat_steps(run: &OpenRun, scenario: &Compiled, plan: &mut Plan) -> Option<Point> {
    let scripted = scenario.clone().for_plan(plan).performed_within(plan, usize::MAX, EVENTS_MAX).ok()?;
    let end = scripted.lesson().completed_at().unwrap_or(scripted.point());
    if end.position >= EVENTS_MAX {
        return None;
    }
    plan.interventions = scripted.plan().interventions;
    if run.steps().goal_reached() || is_where_steps_fail(run, scenario) {
        return Some(end);
    }
    let taken = run.session().player().next_intervention();
    // A seek to the time of an action would leave its step behind.
    let latest_us = plan.interventions.get(taken).map_or(end.at_us, |next| next.at.at_us).saturating_sub(1);
    plan.interventions.truncate(taken);
    let earliest_us = plan.interventions.last().map_or(scenario.lesson.start_us, |last| last.at.at_us);
    Some(at(run.session().cursor().moment.at_us.min(latest_us).max(earliest_us)))
}

/// Whether the run's settings keep the lesson from its goal, and the cursor has come as far as its steps lead.
fn is_where_steps_fail(run: &OpenRun, scenario: &Compiled) -> bool {
    let plan = run.session().plan();
    let Ok(scripted) = scenario.clone().for_plan(&plan).performed_within(&plan, usize::MAX, EVENTS_MAX) else { return false };
    scripted.lesson().completed_at().is_none() && run.session().cursor().moment.at_us >= scripted.point().at_us
}

fn at(at_us: u64) -> Point {
    Point { position: 0, at_us }
}
