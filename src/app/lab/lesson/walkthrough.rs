//! A walkthrough at the cursor: its current stop, the way to any other, and the picture with the stop's subjects.

use super::story::caption_key;
use crate::run::OpenRun;
use crate::run::kind::RunKind;
use netsplit_scenario::Compiled;
use netsplit_scenario::measure::Reading;
use netsplit_scenario::walkthrough::Route;
use netsplit_shared_views::rows::filled_text;
use netsplit_sim::plan::{FROM_STOP, Plan};
use netsplit_toolkit::{playground, playground_of};
use serde::Serialize;

/// Compares the run with a walkthrough's route. For any other kind of run, its methods return `None`.
#[derive(Clone, Copy)]
pub struct Walkthrough<'a> {
    run: &'a OpenRun,
}

/// The reader's place in a walkthrough.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Walkthrough"))]
#[non_exhaustive]
pub struct WalkthroughRow {
    /// The time of each stop, microseconds.
    pub stops_us: Vec<u64>,
    /// The view of each stop.
    #[cfg_attr(feature = "ts", ts(type = "Array<ViewName>"))]
    pub views: Vec<String>,
    /// The index of the last stop that the run has passed as scripted, or 0.
    pub stop: usize,
    /// The stop's text, if the cursor is exactly there.
    pub text: Option<String>,
    /// True if the run up to the cursor differs from the scripted one.
    pub off_route: bool,
    /// True if the plan differs, so that only opening the scenario again leads back.
    pub other_plan: bool,
}

impl<'a> Walkthrough<'a> {
    pub fn of(run: &'a OpenRun) -> Walkthrough<'a> {
        Walkthrough { run }
    }

    /// The reader's place; `None` unless the scenario is a walkthrough.
    pub fn place(&self) -> Option<WalkthroughRow> {
        let (scenario, route) = self.scripted_route()?;
        let now = self.run.session().cursor().moment;
        let other_plan = !scenario.has_plan_of(self.run.session());
        let left_at = route.left_at(&self.run.session().plan().interventions).filter(|left_at| *left_at < now);
        let off_route = other_plan || left_at.is_some();
        let stop = route.stops.iter().rposition(|at| *at <= left_at.unwrap_or(now)).unwrap_or(0);
        let is_at_stop = !off_route && route.stops.get(stop) == Some(&now);
        Some(WalkthroughRow {
            stops_us: route.stops.iter().map(|at| at.at_us).collect(),
            views: (0..route.stops.len()).map(|index| scenario.lesson.view_at(index).to_owned()).collect(),
            stop,
            text: if is_at_stop { self.stop_text(scenario, stop) } else { None },
            off_route,
            other_plan,
        })
    }

    /// The plan with the actions before the cursor, marked so that it opens with this walkthrough as a playground. `None` if the run
    /// is no walkthrough, or its system has no playground.
    pub fn plan_from_stop(&self) -> Option<Plan> {
        let stop = self.place()?.stop;
        let mut plan = self.run.session().plan();
        playground_of(&plan.system).setup?;
        plan.interventions.truncate(self.run.session().player().next_intervention());
        playground::set_in(&mut plan.settings, FROM_STOP, stop as i64 + 1);
        Some(plan)
    }

    pub(crate) fn scripted_route(&self) -> Option<(&'a Compiled, &'a Route)> {
        let RunKind::Walkthrough(script, route) = self.run.run_kind() else { return None };
        Some((&script.scenario, route.get_or_init(|| script.scenario.route())))
    }

    /// The text of the stop at the cursor. A file that nobody has verified may have a false claim, whose text is withheld.
    pub(crate) fn stop_text(&self, scenario: &Compiled, stop: usize) -> Option<String> {
        let story = &scenario.lesson.story.written;
        let reading = Reading::here(self.run.session(), self.run.lang());
        if let Some(claim) = story.claims.get(stop)
            && !reading.holds(claim)
        {
            return None;
        }
        filled_text(&reading, &scenario.lesson, &caption_key(stop), story.captions.get(stop)?)
    }
}
