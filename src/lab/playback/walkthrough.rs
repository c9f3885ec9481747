//! A walkthrough at the cursor: its current stop, the way to any other, and the picture with the stop's subjects.

use super::Playback;
use super::kind::RunKind;
use super::story::caption_key;
use netsplit_drawing::annotation;
use netsplit_drawing::callout::Callout;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::Scene;
use netsplit_scenario::Compiled;
use netsplit_scenario::measure::Reading;
use netsplit_scenario::walkthrough::Route;
use netsplit_sim::plan::{FROM_STOP, Moment, Plan};
use netsplit_timeline::Error;
use netsplit_toolkit::{playground, playground_setup};
use netsplit_view::rows::{filled_text, lesson_text};
use serde::Serialize;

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

impl Playback {
    /// The reader's place; `None` unless the scenario is a walkthrough.
    pub fn walkthrough(&self) -> Option<WalkthroughRow> {
        let (scenario, route) = self.scripted_route()?;
        let now = self.session.cursor().moment;
        let other_plan = !scenario.has_plan_of(&self.session);
        let left_at = route.left_at(&self.session.plan().interventions).filter(|left_at| *left_at < now);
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

    /// Pauses at the stop with this index, and takes the steps' actions on the way. A run with other actions stays on its own
    /// branch. Returns false if there is no such stop, or the plan is not the walkthrough's.
    pub fn go_to_stop(&mut self, stop: usize) -> Result<bool, Error> {
        let Some((scenario, route)) = self.scripted_route() else { return Ok(false) };
        let Some(&target) = route.stops.get(stop) else { return Ok(false) };
        if !scenario.has_plan_of(&self.session) {
            return Ok(false);
        }
        let route = route.clone();
        self.halt();
        self.playing = false;
        self.return_to_route(&route)?;
        for lacking in route.actions.iter().skip(self.interventions.len()) {
            if lacking.at < target {
                self.jump_to(lacking.at);
                self.act(lacking.action.clone())?;
            }
        }
        self.jump_to(target);
        Ok(true)
    }

    /// The plan with the actions before the cursor, marked so that it opens with this walkthrough as a playground. `None` if the run
    /// is no walkthrough, or its system has no playground.
    pub fn plan_from_stop(&self) -> Option<Plan> {
        let stop = self.walkthrough()?.stop;
        let mut plan = self.session.plan();
        playground_setup(&plan.system)?;
        plan.interventions.truncate(self.session.player().next_intervention());
        playground::set_in(&mut plan.settings, FROM_STOP, stop as i64 + 1);
        Some(plan)
    }

    pub(super) fn scripted_route(&self) -> Option<(&Compiled, &Route)> {
        let RunKind::Walkthrough(script, route) = &self.kind else { return None };
        Some((&script.scenario, route.get_or_init(|| script.scenario.route())))
    }

    /// Changes to a branch that has no actions but the route's, and makes one if there is none.
    fn return_to_route(&mut self, route: &Route) -> Result<(), Error> {
        let shared = route.shared(&self.interventions);
        if shared == self.interventions.len() {
            return Ok(());
        }
        for branch in self.session.branches().iter().rev() {
            if route.shared(&branch.interventions) == branch.interventions.len() {
                return self.switch_branch(branch.id.0);
            }
        }
        self.catch_up()?;
        let parent = self.session.cursor().branch;
        self.session.undo_from(shared)?;
        self.after_undo(parent);
        Ok(())
    }

    fn jump_to(&mut self, moment: Moment) {
        self.seek_moment(moment);
        self.work(&mut |_| false);
    }

    /// The text of the stop at the cursor. A file that nobody has verified may have a false claim, whose text is withheld.
    pub(super) fn stop_text(&self, scenario: &Compiled, stop: usize) -> Option<String> {
        let story = &scenario.lesson.story.written;
        let reading = Reading::here(&self.session, self.row_context().lang);
        if let Some(claim) = story.claims.get(stop)
            && !reading.holds(claim)
        {
            return None;
        }
        filled_text(&reading, &scenario.lesson, &caption_key(stop), story.captions.get(stop)?)
    }

    /// The picture of a run on its route. A stop's text stands in a band below the view, unless the caller shows it elsewhere.
    pub(super) fn route_scene(&self, place: &WalkthroughRow, view: &str, options: &ViewOptions) -> Option<Scene> {
        let scenario = self.kind.scenario()?;
        let has_band = !options.callout_elsewhere;
        let mut options = ViewOptions { callout_elsewhere: true, ..options.clone() };
        // The band stays between the stops, so that the picture does not jump.
        let lasting_band = if has_band { self.tallest_band(scenario, options.width) } else { 0.0 };
        let callout = match &place.text {
            Some(text) if !self.playing && options.draft.is_none() => Callout::of_sentences(text),
            _ => return self.scene_above(lasting_band, view, &options),
        };
        if options.naming == Naming::None {
            options.naming = Naming::Ids;
        }
        let band = if has_band { annotation::band_height(&callout, options.width).max(lasting_band) } else { 0.0 };
        let mut scene = self.scene_above(band, view, &options)?;
        if let Some(about) = scenario.lesson.story.written.subjects.get(place.stop) {
            let subjects = Vec::from_iter(about.split(',').map(|subject| self.subject_id(subject.trim())));
            annotation::mark(&mut scene, &subjects);
        }
        if has_band {
            annotation::add_in_band(&mut scene, &callout, band);
        }
        Some(scene)
    }

    fn tallest_band(&self, scenario: &Compiled, width: f64) -> f64 {
        let mut tallest: f64 = 0.0;
        for (stop, caption) in scenario.lesson.story.written.captions.iter().enumerate() {
            let text = lesson_text(self.row_context().lang, &scenario.lesson, &caption_key(stop), caption);
            tallest = tallest.max(annotation::band_height(&Callout::of_sentences(text), width));
        }
        tallest
    }

    /// A view that leaves the lowest `band` pixels of the stage empty, but no more than half of it.
    fn scene_above(&self, band: f64, view: &str, options: &ViewOptions) -> Option<Scene> {
        let mut upper = ViewOptions { height: (options.height - band).max(options.height / 2.0), ..options.clone() };
        for (_, _, y) in &mut upper.moved {
            *y = (*y * options.height / upper.height.max(1.0)).min(1.0);
        }
        let mut scene = self.bare_scene(view, &upper)?;
        scene.height = options.height;
        Some(scene)
    }
}
