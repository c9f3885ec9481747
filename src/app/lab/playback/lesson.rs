//! The calls that read a lesson's progress or move along its script, and so need the cursor's controls.

use super::Playback;
use crate::lesson::story::StoryRow;
use crate::lesson::walkthrough::Walkthrough;
use netsplit_scenario::walkthrough::Route;
use netsplit_sim::plan::Moment;
use netsplit_timeline::Error;

impl Playback {
    /// Pauses at the stop with this index, and takes the steps' actions on the way. A run with other actions stays on its own
    /// branch. Returns false if there is no such stop, or the plan is not the walkthrough's.
    pub fn go_to_stop(&mut self, stop: usize) -> Result<bool, Error> {
        let Some((scenario, route)) = Walkthrough::of(&self.run).scripted_route() else { return Ok(false) };
        let Some(&target) = route.stops.get(stop) else { return Ok(false) };
        if !scenario.has_plan_of(self.run.session()) {
            return Ok(false);
        }
        let (route, scenario_lesson) = (route.clone(), scenario.lesson.clone());
        self.halt();
        self.transport.playing = false;
        self.return_to_route(&route)?;
        for lacking in route.actions.iter().skip(self.run.interventions().len()) {
            if lacking.at < target {
                self.jump_to(lacking.at);
                self.act(lacking.action.clone())?;
            }
        }
        self.run.guess_presses_of_steps(&scenario_lesson);
        self.jump_to(target);
        Ok(true)
    }

    /// Changes to a branch that has no actions but the route's, and makes one if there is none.
    fn return_to_route(&mut self, route: &Route) -> Result<(), Error> {
        let shared = route.shared(self.run.interventions());
        if shared == self.run.interventions().len() {
            return Ok(());
        }
        for branch in self.run.session().branch_tree().branch_ids().rev() {
            let script = self.run.session().branch_tree().script_on(branch);
            if route.shared(script) == script.len() {
                return self.switch_branch(branch.0);
            }
        }
        self.comparison().catch_up()?;
        let parent = self.run.session().cursor().branch;
        self.run.session_mut().edit().undo_from(shared)?;
        self.after_undo(parent);
        Ok(())
    }

    fn jump_to(&mut self, moment: Moment) {
        self.seek_moment(moment);
        self.work(&mut |_| false);
    }

    /// The lesson's progress; `None` in a challenge, in an exercise and without a scenario.
    pub fn story(&mut self) -> Option<StoryRow> {
        self.run.run_kind_mut().story_mut()?;
        self.mover().recognize_retiming();
        let replaced_branch = if self.moves().is_previewing() { Some(self.moves().source()) } else { None };
        StoryRow::of(&mut self.run, replaced_branch)
    }

    /// Whether the run is paused until the reader sends a traitor's message.
    pub(crate) fn waits_for_turn(&self) -> bool {
        !self.transport.playing && self.run.inspector().turn().is_some_and(|turn| turn.waits)
    }

    /// Moves the cursor back to where the open step's action was due.
    pub fn return_to_step(&mut self) {
        self.halt();
        self.run.session_mut().guide().return_to_step();
    }
}
