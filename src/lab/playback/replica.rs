//! A second playback of the current branch, on which a tool can seek and act while the reader's run stays as it is.

use super::kind::RunKind;
use super::{Goals, Playback, Spent};
use netsplit_scenario::{Lesson, free_play, library};
use netsplit_sim::plan::Moment;
use netsplit_timeline::{Config, Session};
use netsplit_toolkit as systems;
use netsplit_toolkit::given::Question;
use netsplit_view::problem::Problem;

impl Playback {
    /// The current branch with all its actions, unplayed and at its usual speed. Kind, language and hidden answers are kept.
    pub(super) fn replica(&self) -> Result<Playback, Problem> {
        let lang = self.row_context().lang;
        if self.code_waits() {
            return Err(Problem::new(lang, "code-waits", "", &[]));
        }
        let opened = Session::open(self.session.plan(), Config::default(), systems::open);
        let session = opened.map_err(|error| Problem::of_plan(lang, error))?;
        let mut replica = match (&self.kind, self.kind.scenario()) {
            (RunKind::Playground(run), _) => {
                let kind = RunKind::playground(run.setup, run.origin.clone(), run.texts.clone());
                Playback::of_kind(kind, session, lang, Goals::default(), self.usual_speed())
            }
            (_, Some(scenario)) => Playback::of_lesson(session, lang, scenario.clone()),
            (_, None) => Playback::new(session, lang, Goals::default(), self.usual_speed()),
        };
        for group in self.groups.on(self.session.cursor().branch) {
            replica.groups.replace(replica.session.cursor().branch, group.clone());
        }
        replica.hide_answers(self.hides_answers());
        replica.set_focus(self.focus());
        Ok(replica)
    }

    /// Continues the current job, if there is one; `None` if the time budget ran out first.
    pub(super) fn finish_seek(&mut self, spent: Spent<'_>) -> Option<()> {
        self.work(spent);
        if self.job.is_some() { None } else { Some(()) }
    }

    /// The texts of the scenario that was opened, also if that is a playground.
    pub(super) fn opened_lesson(&self) -> Option<&Lesson> {
        if let RunKind::Playground(run) = &self.kind { run.texts.as_ref() } else { self.lesson() }
    }

    /// The moment at which the reader found the run, or else just before an earlier action of the reader.
    pub(super) fn opening(&self) -> Moment {
        let plan = &self.plans[0];
        let at_us = match self.opened_lesson() {
            Some(lesson) => lesson.start_us,
            None => Question::of(plan).map_or(0, |question| (question.start_us)(plan)),
        };
        let mut start = Moment { at_us, executed: u32::MAX };
        let mut own = &self.interventions[..];
        if let (Some(stop), Some(walkthrough)) = (plan.taken_over_at(), self.kind.origin())
            && self.kind.is_taken_over()
        {
            let route = walkthrough.route();
            start = route.stops.get(stop).copied().unwrap_or(start);
            own = &own[route.shared(own)..];
        }
        own.first().map_or(start, |first| first.at.min(start))
    }

    /// The speed with which a run without a lesson opens.
    fn usual_speed(&self) -> f64 {
        let system = &self.plans[0].system;
        let model = match self.opened_lesson() {
            Some(_) if self.kind.is_taken_over() => free_play::playground(system),
            Some(lesson) => return lesson.pace_us_per_ms as f64,
            None => self.kind.origin().cloned().or_else(|| library::template(system)),
        };
        model.map_or(self.speed, |model| model.lesson.pace_us_per_ms as f64)
    }
}
