//! Fits a lesson to a run that differs from it. What does not fit stays in the file as comments, so no text is lost.

use super::{SavedFile, layout, round_trip, unsolved};
use crate::changes::changes;
use crate::diagnostic::Diagnostic;
use crate::famous_failure::without_famous_failures;
use crate::free_play::is_playground;
use crate::recorded::Recorded;
use crate::schema::Scenario;
use crate::{Compiled, compile, fix};
use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::program::with_code;
use netsplit_sim::plan::Plan;

const OTHER_SETTINGS: &str = "# The texts and steps were written for other settings. Check that they are still true.\n";
const LEFT_OUT: &str = "\n# These parts of the lesson do not fit this run.\n";

/// The lesson that a run was played in.
pub(super) struct RunLesson<'a> {
    story: Scenario,
    original: Compiled,
    plan: &'a Plan,
    /// The fix of a search never reaches its goal, so it is no lesson by itself.
    is_fixed_search: bool,
}

impl<'a> RunLesson<'a> {
    /// `story`, or its fix if the run is the fixed one. `None` in a playground that has left its scenario behind.
    pub(super) fn of(story: &Scenario, info: &SystemInfo, plan: &'a Plan) -> Option<RunLesson<'a>> {
        let mut story = without_famous_failures(story);
        let is_fix = compile(&story, info).ok()?.for_plan(plan).lesson.is_fix;
        let is_fixed_search = is_fix && story.search.is_some();
        if is_fix {
            story = fix::fixed(&story)?;
        }
        let original = compile(&story, info).ok()?;
        if plan.taken_over_at().is_some() || is_playground(&story) && !changes(&original.plan, plan).is_empty() {
            return None;
        }
        Some(RunLesson { story, original, plan, is_fixed_search })
    }

    /// The file with as much of the lesson as compiles. `bare` is the run without any lesson.
    pub(super) fn save(&self, bare: &Scenario, actions: &[Recorded], end_us: u64) -> Result<SavedFile, Diagnostic> {
        let mut kept = self.for_run(bare, end_us);
        let mut saved = round_trip(&kept, actions);
        for leave_out in [leave_out_switches, leave_out_story, leave_out_task] {
            if saved.is_err() {
                leave_out(&mut kept);
                saved = round_trip(&kept, actions);
            }
        }
        if saved.is_err() {
            kept = bare.clone();
            saved = round_trip(&kept, actions);
        }
        let mut saved = saved?;
        if self.story.exercise.is_none() && !changes(&self.original.plan, self.plan).is_empty() {
            saved.text.insert_str(0, OTHER_SETTINGS);
        }
        let comments = layout::left_out(&unsolved(&self.story), &unsolved(&kept));
        if !comments.is_empty() {
            saved.text += LEFT_OUT;
            saved.text += &comments;
        }
        Ok(saved)
    }

    fn for_run(&self, bare: &Scenario, end_us: u64) -> Scenario {
        let mut kept = self.story.clone();
        if self.original.plan != *self.plan || self.original.lesson.end_us != end_us {
            // The expectations, the twin and the fix were written for the original run.
            kept = Scenario { plan: bare.plan.clone(), expect: Vec::new(), twin: None, fix: None, ..kept };
        }
        if self.is_fixed_search || kept.exercise.is_some() && !has_same_tests(&self.original.plan, self.plan) {
            leave_out_task(&mut kept);
        }
        kept
    }
}

/// One option of each switch must have the plan's settings.
fn leave_out_switches(scenario: &mut Scenario) {
    scenario.switches.clear();
    if let Some(story) = &mut scenario.story {
        story.results.clear();
    }
}

/// Its conditions and captions may name nodes that the run lacks.
fn leave_out_story(scenario: &mut Scenario) {
    scenario.story = None;
    scenario.lanes.clear();
}

/// Leaves only the texts that name no node and need no step.
fn leave_out_task(scenario: &mut Scenario) {
    leave_out_switches(scenario);
    leave_out_story(scenario);
    scenario.steps.clear();
    scenario.goal.clear();
    scenario.plays_on.clear();
    scenario.expect.clear();
    scenario.challenge = None;
    scenario.exercise = None;
    scenario.search = None;
}

/// Whether two plans differ only in what the tests of an exercise replace: code, seed, faults and actions.
fn has_same_tests(a: &Plan, b: &Plan) -> bool {
    let tested = |plan| Plan { seed: 0, faults: Vec::new(), interventions: Vec::new(), ..with_code(plan, "") };
    tested(a) == tested(b)
}
