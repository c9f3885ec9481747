//! A copy of the current branch, on which a tool can seek and act while the reader's run stays as it is.

use super::kind::RunKind;
use super::{Goals, OpenRun, SLICE, Spent};
use netsplit_scenario::{free_play, library};
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Moment;
use netsplit_timeline::{Config, Session};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::given::Question;

/// The speed of a system without a scenario, in microseconds per millisecond on screen.
const PLAIN_SPEED: f64 = 100.0;

impl OpenRun {
    /// The current branch with all its actions, unplayed. Kind, language and hidden answers are kept.
    pub(crate) fn replica(&self) -> Result<OpenRun, Problem> {
        let lang = self.row_context().lang;
        if self.code_waits() {
            return Err(Problem::new(lang, "code-waits", "", &[]));
        }
        let opened = Session::open(self.session.plan(), Config::default(), toolkit::open);
        let session = opened.map_err(|error| Problem::of_plan(lang, error))?;
        let origin = self.origin_kind.clone();
        let mut replica = match (&self.kind, self.kind.scenario()) {
            (RunKind::Playground(run), _) => {
                let kind = RunKind::Playground(run.clone());
                OpenRun::of_kind(kind, origin, session, lang, Goals::default())
            }
            (_, Some(scenario)) => OpenRun::of_lesson(session, lang, scenario.clone(), origin),
            (_, None) => OpenRun::new(session, lang, Goals::default(), origin),
        };
        replica.answers = self.answers;
        replica.set_focus(self.focus());
        Ok(replica)
    }

    /// Seeks in slices. It is called again for as long as it returns `None`, which means that the time budget ran out.
    pub(crate) fn approach(&mut self, target: Moment, spent: Spent<'_>) -> Option<()> {
        if !self.session.busy() {
            self.session.seek_moment_begin(target);
        }
        while self.session.slice(SLICE).stop.is_none() {
            if spent(self.session.cursor().position) {
                return None;
            }
        }
        Some(())
    }

    /// The moment at which the reader found the run, or else just before an earlier action of the reader.
    pub(crate) fn opening(&self) -> Moment {
        let plan = &self.plans[0];
        let at_us = match self.kind.opened_lesson() {
            Some(lesson) => lesson.start_us,
            None => Question::of(plan).map_or(0, |question| (question.start_us)(plan)),
        };
        let mut start = Moment { at_us, executed: u32::MAX };
        let mut own = &self.interventions[..];
        if let (Some(stop), Some(walkthrough)) = (plan.taken_over_at(), self.kind.start())
            && self.kind.is_taken_over()
        {
            let route = walkthrough.route();
            start = route.stops.get(stop).copied().unwrap_or(start);
            own = &own[route.shared(own)..];
        }
        own.first().map_or(start, |first| first.at.min(start))
    }

    /// The speed with which a run without a lesson opens.
    pub(crate) fn usual_speed(&self) -> f64 {
        let system = &self.plans[0].system;
        let model = match self.kind.opened_lesson() {
            Some(_) if self.kind.is_taken_over() => free_play::playground(system),
            Some(lesson) => return lesson.pace_us_per_ms as f64,
            None => self.kind.start().cloned().or_else(|| library::template(system)),
        };
        model.map_or(PLAIN_SPEED, |model| model.lesson.pace_us_per_ms as f64)
    }
}

/// The moment after everything that is due at a time.
pub(crate) fn all_of(at_us: u64) -> Moment {
    Moment { at_us, executed: u32::MAX }
}
