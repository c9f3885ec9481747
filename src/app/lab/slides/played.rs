//! The slides of a played run: the state before, each key moment, and what happened in all.

use super::{DeckOptions, Draft, Outline, Storyboard, no_slides};
use crate::algorithm::Followed;
use crate::given::StartingPoint;
use crate::inspect::availability::Availability;
use crate::inspect::settings::RunSettings;
use crate::inspect::system::SystemGuide;
use crate::moments::{KeyEvent, KeyMoment, KeyMomentSearch, MomentKind};
use crate::playground::OpenPlayground;
use crate::playground::famous_failures::FamousFailures;
use crate::run::kind::RunKind;
use crate::run::replica::all_of;
use crate::run::{OpenRun, Spent};
use crate::stage::{MomentCallout, Stage};
use netsplit_base::RunSide;
use netsplit_contract::inspect::Status;
use netsplit_drawing::layout::ViewOptions;
use netsplit_scenario::famous_failure::FamousFailureRun;
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::rows::{RowContext, lesson_text, system_name};
use netsplit_sim::plan::Moment;
use netsplit_toolkit::given::Question;
use netsplit_toolkit::playground::TRAFFIC;
use netsplit_words as words;

/// How long a run that nobody has played goes on after its last action, in milliseconds on screen.
const UNPLAYED_MS: f64 = 15_000.0;
/// The most earlier presses that a summary's slide has room for.
const SKIPPED_PRESSES_MAX: usize = 4;

struct Played {
    replica: OpenRun,
    search: KeyMomentSearch,
    /// The author's words, if the run is a famous failure.
    famous_failure: Option<FamousFailureRun>,
    from: Moment,
    to_us: u64,
    moments: Vec<KeyMoment>,
    view: String,
    options: ViewOptions,
    /// The reader's focus. A key moment moves the replica's.
    focus: RunSide,
    is_summary: bool,
    /// What a summary tells of the presses that get no slide.
    skipped_presses: String,
}

pub(super) fn storyboard(open: &OpenRun, options: &DeckOptions) -> Result<Box<dyn Storyboard>, Problem> {
    let mut replica = open.replica()?;
    replica.session_mut().record_service(true);
    let opening = open.opening();
    let famous_failure = FamousFailures::of(open)
        .current()
        .and_then(|played| played.run(open.lang()).or_else(|| played.changed_run(open.session().plan())));
    let to_us = options.to_us.unwrap_or_else(|| default_end_us(open, opening, famous_failure.as_ref()));
    let view = options.view.clone().unwrap_or_else(|| first_view(open, famous_failure.as_ref()));
    let from = match options.from_us {
        Some(at_us) if at_us != opening.at_us => Moment { at_us, executed: 0 },
        _ => opening,
    };
    if from.at_us > to_us {
        return Err(no_slides(open));
    }
    Ok(Box::new(Played {
        replica,
        // Whether an event is a key event depends on those before it, which may lie outside the range.
        search: KeyMomentSearch::new(open, from.min(opening), to_us)?,
        famous_failure,
        from,
        to_us,
        moments: Vec::new(),
        view,
        options: options.paint.clone().unwrap_or_else(|| ViewOptions::sized(960.0, 600.0)),
        focus: open.focus(),
        is_summary: options.summary,
        skipped_presses: String::new(),
    }))
}

/// The furthest time played. A run that still waits at its opening is told up to its result, or the effects of its last action.
fn default_end_us(open: &OpenRun, opening: Moment, famous_failure: Option<&FamousFailureRun>) -> u64 {
    if let Some(end_us) = open.user_program().row().and_then(|program| program.recorded_until_us) {
        return end_us;
    }
    let cursor = open.session().cursor();
    if open.hides_answers() && StartingPoint::of(open).answer(None).is_some() {
        // What happens next would answer the question.
        return cursor.moment.at_us.max(opening.at_us);
    }
    let played_us = cursor.end_us.max(cursor.moment.at_us);
    if played_us > opening.at_us {
        return played_us;
    }
    if let Some(famous_failure) = famous_failure {
        return famous_failure.end_us;
    }
    let taken_us = open.interventions().last().map_or(0, |last| last.at.at_us).max(opening.at_us);
    if let Some(lesson) = open.lesson() {
        return lesson.end_us.max(taken_us);
    }
    let last_us = open.plans()[0].faults.iter().map(|fault| fault.at_us).fold(taken_us, u64::max);
    last_us.saturating_add((UNPLAYED_MS * open.usual_speed()) as u64)
}

fn first_view(open: &OpenRun, famous_failure: Option<&FamousFailureRun>) -> String {
    if let Some(famous_failure) = famous_failure {
        return famous_failure.view.clone();
    }
    let lesson = open.run_kind().opened_lesson().or(open.run_kind().start().map(|origin| &origin.lesson));
    match lesson {
        Some(lesson) if SystemGuide::of(open).views().contains(&lesson.view.as_str()) => lesson.view.clone(),
        _ => "cluster".to_owned(),
    }
}

impl Storyboard for Played {
    fn outline(&mut self, spent: Spent<'_>) -> Option<Outline> {
        self.search.joins_presses = self.famous_failure.is_some();
        self.moments = self.search.work(spent)?;
        self.moments.retain(|moment| moment.shown.at_us >= self.from.at_us);
        if self.replica.hides_answers() {
            self.moments.retain(KeyMoment::is_press);
        }
        if self.is_summary {
            self.keep_turning_point();
        }
        let mut moments_us = vec![self.from.at_us];
        moments_us.extend(self.moments.iter().map(|moment| moment.shown.at_us));
        if self.to_us > self.from.at_us || !self.moments.is_empty() {
            moments_us.push(self.to_us);
        }
        Some(Outline { title: self.title(), about: self.about(), moments_us })
    }

    fn draft(&mut self, index: usize, spent: Spent<'_>) -> Option<Draft> {
        let moment = index.checked_sub(1).and_then(|index| self.moments.get(index));
        let edge = if index == 0 { self.from } else { all_of(self.to_us) };
        self.replica.approach(moment.map_or(edge, |moment| moment.shown), spent)?;
        self.replica.set_focus(moment.map_or(self.focus, |moment| moment.run));
        let (title, text) = match moment {
            Some(moment) => (self.title_of(moment).to_owned(), format!("{}{}", self.skipped_presses, moment.text())),
            None if index == 0 => (self.opening_title(), self.opening()),
            None => (self.ending_title(), self.ending()),
        };
        let callout = match moment.map(|moment| &moment.kind) {
            Some(MomentKind::KeyEvent(key_event)) => Some(MomentCallout::of(KeyEvent::clone(key_event))),
            _ => None,
        };
        let followed = match moment {
            Some(moment) => self.followed_at(moment),
            None if index == 0 => None,
            None => self.followed_at_end(),
        };
        Some(Draft {
            title,
            text,
            choices: Vec::new(),
            view: self.view.clone(),
            options: self.options.clone(),
            callout,
            followed,
        })
    }

    fn run(&mut self) -> &mut OpenRun {
        &mut self.replica
    }
}

impl Played {
    fn say(&self, key: &str, args: &[(&str, &str)]) -> String {
        words::format(self.replica.lang(), key, args)
    }

    /// Keeps the last moment that the final slide does not show again, and tells the presses that led to it.
    fn keep_turning_point(&mut self) {
        let before_end = self.moments.iter().rposition(|moment| moment.shown.at_us < self.to_us).unwrap_or(0);
        let kept = self.moments.iter().take(before_end + 1).rposition(|moment| !moment.is_press()).unwrap_or(before_end);
        let presses = self.moments[..kept].iter().filter(|moment| moment.is_press());
        let told = Vec::from_iter(presses.map(|press| self.title_of(press).trim_end_matches('.')));
        if !told.is_empty() {
            self.skipped_presses = format!("{}.\n", told[told.len().saturating_sub(SKIPPED_PRESSES_MAX)..].join(". "));
        }
        self.moments.truncate(kept + 1);
        self.moments.drain(..kept);
    }

    /// A famous failure begins with its question.
    fn opening_title(&self) -> String {
        match FamousFailures::of(&self.replica).current() {
            Some(famous_failure) if self.is_summary => famous_failure.question(self.replica.lang()).to_owned(),
            _ => self.say("slides.start", &[]),
        }
    }

    /// No line decides a press or a change in what clients get.
    fn followed_at(&self, moment: &KeyMoment) -> Option<Followed> {
        match moment.kind {
            MomentKind::KeyEvent(_) => moment.events.clone().next_back().map(Followed::Event),
            MomentKind::Violation => self.latest_violation(),
            MomentKind::Press { .. } | MomentKind::Service => None,
        }
    }

    /// The last slide lights the line behind a famous failure's result, or behind a violation.
    fn followed_at_end(&self) -> Option<Followed> {
        if FamousFailures::of(&self.replica).ended().is_some() { Some(Followed::Caption) } else { self.latest_violation() }
    }

    fn latest_violation(&self) -> Option<Followed> {
        let (_, property) = Stage::paused(&self.replica).latest_violation()?;
        Some(Followed::Violation(property.to_owned()))
    }

    fn title(&self) -> String {
        let RowContext { lang, names } = self.replica.row_context();
        if let Some(famous_failure) = FamousFailures::of(&self.replica).current() {
            return format!("{}: {}", system_name(*lang, names.system), famous_failure.title(*lang));
        }
        match self.replica.run_kind().opened_lesson() {
            Some(lesson) => lesson_text(*lang, lesson, "title", &lesson.title).to_owned(),
            None => system_name(*lang, names.system).to_owned(),
        }
    }

    fn about(&self) -> String {
        match OpenPlayground::of(&self.replica).row() {
            Some(playground) if playground.from_stop.is_none() => playground.about,
            _ => String::new(),
        }
    }

    /// The answer to a given question, or else what clients get.
    fn opening(&self) -> String {
        let mut paragraphs = match StartingPoint::of(&self.replica).answer(None) {
            Some(asked) if self.replica.hides_answers() => vec![asked.headline, asked.reason],
            Some(answer) => vec![format!("{}.", answer.headline), answer.reason],
            None => self.services(),
        };
        let changes = self.changes();
        if !changes.is_empty() {
            paragraphs.push(self.say("slides.changed", &[("changes", &changes.join("; "))]));
        }
        paragraphs.join("\n").trim().to_owned()
    }

    /// How the run differs from its scenario. A playground names its controls instead of the several settings behind each.
    fn changes(&self) -> Vec<String> {
        let mut texts = Vec::new();
        let mut changes = RunSettings::of(&self.replica).changes();
        if let (RunKind::Playground(run), Some(playground)) = (self.replica.run_kind(), OpenPlayground::of(&self.replica).row()) {
            changes.retain(|change| change.rule);
            let plan = self.replica.session().plan();
            for (control, row) in run.setup.controls.iter().zip(playground.controls) {
                if control.id != TRAFFIC.id && control.value(&plan) != control.value(&run.start.plan) {
                    texts.push(format!("{} = {}", row.label, row.value));
                }
            }
        }
        texts.extend(changes.into_iter().map(|change| change.text));
        texts
    }

    /// What the clients of each run get.
    fn services(&self) -> Vec<String> {
        let shown = self.replica.sides().iter().filter(|_| !self.replica.hides_answers());
        shown.filter_map(|which| Availability::of(&self.replica).service(*which)).map(|service| service.text()).collect()
    }

    /// A famous failure's author has written a sentence for each press.
    fn title_of<'a>(&'a self, moment: &'a KeyMoment) -> &'a str {
        let mut steps = self.famous_failure.iter().flat_map(|famous_failure| &famous_failure.steps);
        match steps.find(|step| step.at_us == moment.at_us) {
            Some(step) if moment.is_press() => &step.text,
            _ => moment.title(),
        }
    }

    fn ending_title(&self) -> String {
        let key = if self.moments.is_empty() || self.replica.hides_answers() { "slides.later" } else { "slides.end" };
        self.say(key, &[("time", &words::duration(self.replica.lang(), self.to_us - self.from.at_us))])
    }

    fn ending(&self) -> String {
        if self.replica.hides_answers() {
            return String::new();
        }
        let mut paragraphs = Vec::new();
        if let Some(famous_failure) = &self.famous_failure
            && famous_failure.end_us == self.to_us
            && !famous_failure.result.is_empty()
        {
            paragraphs.push(famous_failure.result.clone());
        }
        let is_told_by_result = self.is_summary && !paragraphs.is_empty();
        for &which in self.replica.sides() {
            let mut told = if is_told_by_result { Vec::new() } else { self.outages(which) };
            told.push(self.replica.labels().with_run_name(which, self.checks(which)));
            paragraphs.push(told.join(" "));
        }
        paragraphs.join("\n")
    }

    /// A run from a given state answers a question about that state, and may have no clients at all.
    fn outages(&self, which: RunSide) -> Vec<String> {
        let run = &self.replica;
        let Some(service) = Availability::of(run).service(which).filter(|_| Question::of(&run.plans()[0]).is_none()) else {
            return Vec::new();
        };
        let mut sentences = Availability::of(run).outage_sentences(which, self.from.at_us, self.to_us);
        if sentences.is_empty() && service.state.is_outage() {
            // The outage begins at this very moment.
            sentences.push(format!("{}.", service.headline));
        } else if sentences.is_empty() && self.famous_failure.is_none() && run.session().part(which).violation_count() == 0 {
            sentences.push(run.labels().with_run_name(which, self.say("slides.no-outage", &[])));
        }
        sentences
    }

    fn checks(&self, which: RunSide) -> String {
        let lang = self.replica.lang();
        let mut violated = Vec::new();
        for verdict in self.replica.session().part(which).verdicts() {
            if verdict.status == Status::Violated {
                violated.push(words::property_name(lang, verdict.property).to_owned());
            }
        }
        if violated.is_empty() {
            return self.say("slides.no-violation", &[]);
        }
        self.say("chip.violated", &[("property", &violated.join("; "))]) + "."
    }
}
