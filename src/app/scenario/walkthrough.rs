//! A walkthrough is a lesson whose captions are the stops of one scripted run, its route.
//!
//! A stop's text appears only at its moment, and only while the plan and all actions before the cursor match the route.

use super::compile::Compiled;
use super::fix::is_same_plan;
use super::lesson::Lesson;
use netsplit_sim::plan::{Intervention, Moment};
use netsplit_timeline::Session;

/// The greatest number of events on a route.
const EVENTS_MAX: u64 = 1_000_000;

/// The scripted run of a walkthrough.
#[derive(Clone, Debug, Default)]
pub struct Route {
    /// The moments of the stops that the run reaches. No two are equal, because every step takes time.
    pub stops: Vec<Moment>,
    /// The actions of all steps.
    pub actions: Vec<Intervention>,
}

impl Route {
    /// The number of a script's first actions that are the route's.
    pub fn shared(&self, script: &[Intervention]) -> usize {
        script.iter().zip(&self.actions).take_while(|(taken, own)| taken == own).count()
    }

    /// The last moment at which a run with this script is on the route; `None` if it never leaves.
    pub fn left_at(&self, script: &[Intervention]) -> Option<Moment> {
        let shared = self.shared(script);
        script.get(shared).into_iter().chain(self.actions.get(shared)).map(|action| action.at).min()
    }
}

impl Lesson {
    /// Whether the captions are stops, between which the reader moves with Next and Back.
    pub fn is_walkthrough(&self) -> bool {
        self.story.written.walkthrough
    }

    /// The view of the stop with this index.
    pub fn view_at(&self, stop: usize) -> &str {
        self.story.written.views.get(stop).filter(|view| !view.is_empty()).unwrap_or(&self.view)
    }
}

impl Compiled {
    /// Plays the walkthrough. The route has no stops if the plan cannot be opened.
    pub fn route(&self) -> Route {
        let Ok(mut session) = self.performed_within(&self.plan, usize::MAX, EVENTS_MAX) else { return Route::default() };
        let findings = session.lesson().findings();
        let mut stops = Vec::new();
        for stop in 0..=self.lesson.steps.len() {
            let Some(player) = findings.turn(stop).and_then(|point| session.player_at(point)) else { break };
            stops.push(player.moment());
        }
        Route { stops, actions: session.plan().interventions }
    }

    /// Whether a session has this scenario's plan, apart from the reader's actions.
    pub fn has_plan_of(&self, session: &Session) -> bool {
        is_same_plan(&self.plan, &session.plan())
    }
}
