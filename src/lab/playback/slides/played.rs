//! The slides of a played run: the state before, each key moment, and what happened in all.

use super::suggested::{Candidates, Suggested};
use super::{DeckOptions, Draft, Outline, Storyboard};
use crate::playback::kind::RunKind;
use crate::playback::pacing::{KeyKind, KeyMoment, KeyMomentSearch, KeyWords};
use crate::playback::{Playback, Spent};
use netsplit_base::RunSide;
use netsplit_contract::inspect::Status;
use netsplit_drawing::layout::ViewOptions;
use netsplit_sim::plan::Moment;
use netsplit_timeline::outages::lasting;
use netsplit_toolkit::playground::TRAFFIC;
use netsplit_view::problem::Problem;
use netsplit_view::rows::{RowContext, lesson_text, system_name};
use netsplit_words::{self as words, render};

/// How long a run that nobody has played goes on after its last action, in milliseconds on screen.
const UNPLAYED_MS: f64 = 15_000.0;

struct Played {
    replica: Playback,
    search: KeyMomentSearch,
    candidates: Candidates,
    suggested: Option<Suggested>,
    from: Moment,
    to_us: u64,
    moments: Vec<KeyMoment>,
    view: String,
    options: ViewOptions,
    /// The reader's focus. A key moment moves the replica's.
    focus: RunSide,
}

/// All outages of one kind.
struct Downtime {
    label: &'static str,
    lengths_us: Vec<u64>,
    /// Whether the last one has not ended.
    lasts: bool,
}

pub(super) fn storyboard(open: &Playback, options: &DeckOptions) -> Result<Box<dyn Storyboard>, Problem> {
    let mut replica = open.replica()?;
    replica.session.record_service(true);
    let opening = open.opening();
    let to_us = options.to_us.unwrap_or_else(|| default_end_us(open, opening, replica.speed));
    let from = match options.from_us {
        Some(at_us) if at_us != opening.at_us => Moment { at_us, executed: 0 },
        _ => opening,
    };
    if from.at_us > to_us {
        return Err(open.no_slides());
    }
    Ok(Box::new(Played {
        replica,
        // Whether an event is decisive depends on those before it, which may lie outside the range.
        search: KeyMomentSearch::new(open, from.min(opening), to_us)?,
        candidates: Candidates::of(open),
        suggested: None,
        from,
        to_us,
        moments: Vec::new(),
        view: options.view.clone().unwrap_or_else(|| first_view(open)),
        options: options.paint.clone().unwrap_or_else(|| ViewOptions::sized(960.0, 600.0)),
        focus: open.focus(),
    }))
}

/// The furthest time played. A run that still waits at its opening is told up to the effects of its last action.
fn default_end_us(open: &Playback, opening: Moment, speed: f64) -> u64 {
    if let Some(end_us) = open.program().and_then(|program| program.recorded_until_us) {
        return end_us;
    }
    let cursor = open.cursor();
    if open.hides_answers() && open.given_answer(None).is_some() {
        // What happens next would answer the question.
        return cursor.at_us.max(opening.at_us);
    }
    let played_us = cursor.end_us.max(cursor.at_us);
    if played_us > opening.at_us {
        return played_us;
    }
    let taken_us = open.interventions.last().map_or(0, |last| last.at.at_us).max(opening.at_us);
    if let Some(lesson) = open.lesson() {
        return lesson.end_us.max(taken_us);
    }
    let last_us = open.plans[0].faults.iter().map(|fault| fault.at_us).fold(taken_us, u64::max);
    last_us.saturating_add((UNPLAYED_MS * speed) as u64)
}

fn first_view(open: &Playback) -> String {
    let lesson = open.opened_lesson().or(open.kind.origin().map(|origin| &origin.lesson));
    match lesson {
        Some(lesson) if open.views().contains(&lesson.view.as_str()) => lesson.view.clone(),
        _ => "cluster".to_owned(),
    }
}

/// Adds the later actions to the earlier ones if they have the same time, as those of a suggestion's step do.
fn join_presses(later: &mut KeyMoment, earlier: &mut KeyMoment) -> bool {
    let (KeyKind::Actions(first), KeyKind::Actions(second)) = (&mut earlier.kind, &mut later.kind) else { return false };
    if earlier.at_us != later.at_us {
        return false;
    }
    first.append(second);
    earlier.position = later.position;
    true
}

impl Storyboard for Played {
    fn outline(&mut self, spent: Spent<'_>) -> Option<Outline> {
        if let Some(suggested) = self.candidates.find(&self.replica, spent) {
            self.suggested = Some(suggested);
        }
        if !self.candidates.is_empty() {
            return None;
        }
        self.moments = self.search.work(spent)?;
        if self.suggested.is_some() {
            self.moments.dedup_by(join_presses);
        }
        self.moments.retain(|moment| moment.at_us >= self.from.at_us);
        if self.replica.hides_answers() {
            self.moments.retain(|moment| matches!(moment.kind, KeyKind::Actions(_)));
        }
        let mut moments_us = vec![self.from.at_us];
        moments_us.extend(self.moments.iter().map(|moment| moment.at_us));
        if self.to_us > self.from.at_us || !self.moments.is_empty() {
            moments_us.push(self.to_us);
        }
        Some(Outline { title: self.title(), about: self.about(), moments_us })
    }

    fn draft(&mut self, index: usize, spent: Spent<'_>) -> Option<Draft> {
        let moment = index.checked_sub(1).and_then(|index| self.moments.get(index)).cloned();
        if self.replica.job.is_none() {
            if let Some(moment) = &moment {
                self.replica.seek_key_moment(moment);
            } else if index == 0 {
                self.replica.seek_moment(self.from);
            } else {
                self.replica.seek_time(self.to_us);
            }
        }
        self.replica.finish_seek(spent)?;
        self.replica.set_focus(self.focus);
        self.replica.pacer = None;
        let KeyWords { title, sentence: text } = match &moment {
            Some(moment) => self.tell(moment),
            None if index == 0 => self.opening(),
            None => self.ending(),
        };
        Some(Draft { title, text, choices: Vec::new(), view: self.view.clone(), options: self.options.clone() })
    }

    fn playback(&mut self) -> &mut Playback {
        &mut self.replica
    }
}

impl Played {
    fn say(&self, key: &str, args: &[(&str, &str)]) -> String {
        words::format(self.replica.row_context().lang, key, args)
    }

    fn title(&self) -> String {
        let RowContext { lang, names } = self.replica.row_context();
        if let Some(suggested) = &self.suggested {
            return format!("{}: {}", system_name(*lang, names.system), suggested.title);
        }
        match self.replica.opened_lesson() {
            Some(lesson) => lesson_text(*lang, lesson, "title", &lesson.title).to_owned(),
            None => system_name(*lang, names.system).to_owned(),
        }
    }

    fn about(&self) -> String {
        match self.replica.playground() {
            Some(playground) if playground.from_stop.is_none() => playground.about,
            _ => String::new(),
        }
    }

    fn opening(&self) -> KeyWords {
        let mut paragraphs = vec![self.about()];
        if paragraphs[0].is_empty() || self.from > self.replica.opening() {
            paragraphs = self.services();
        }
        if let Some(answer) = self.replica.given_answer(None)
            && self.replica.hides_answers()
        {
            paragraphs = vec![answer.headline];
        }
        let changes = self.changes();
        if !changes.is_empty() {
            paragraphs.push(self.say("slides.changed", &[("changes", &changes.join("; "))]));
        }
        KeyWords { title: self.say("slides.start", &[]), sentence: paragraphs.join("\n") }
    }

    /// How the run differs from its scenario. A playground names its controls instead of the several settings behind each.
    fn changes(&self) -> Vec<String> {
        let mut texts = Vec::new();
        let mut changes = self.replica.changes();
        if let (RunKind::Playground(run), Some(playground)) = (&self.replica.kind, self.replica.playground()) {
            changes.retain(|change| change.rule);
            let plan = self.replica.session.plan();
            for (control, row) in run.setup.controls.iter().zip(playground.controls) {
                if control.id != TRAFFIC.id && control.value(&plan) != control.value(&run.origin.plan) {
                    texts.push(format!("{} = {}", row.label, row.value));
                }
            }
        }
        texts.extend(changes.into_iter().map(|change| change.text));
        texts
    }

    /// What the clients of each run get.
    fn services(&self) -> Vec<String> {
        let mut paragraphs = Vec::new();
        for &which in &RunSide::BOTH[..self.replica.plans.len()] {
            if let Some(service) = self.replica.service(which)
                && !self.replica.hides_answers()
            {
                paragraphs.push(format!("{}. {}", service.headline.trim_end_matches('.'), service.reason));
            }
        }
        paragraphs
    }

    fn tell(&mut self, moment: &KeyMoment) -> KeyWords {
        let mut told = self.replica.show_key_moment(moment);
        if let (KeyKind::Actions(press), Some(suggested)) = (&moment.kind, &self.suggested)
            && let Some(step) = suggested.step_at(moment.at_us)
        {
            told.title = step.trim_end_matches('.').to_owned();
            if press.len() > 1 {
                told.sentence.clear();
            }
        }
        let Some(key) = moment.consequence() else { return told };
        let is_known = self.moments.iter().any(|other| other.position < moment.position && other.consequence() == Some(key));
        // A system has its own sentence if the general ones about memory and disks miss its point.
        let own_key = words::own_key(self.replica.row_context().names.system, key);
        let is_single = matches!(&moment.kind, KeyKind::Actions(press) if press.len() == 1);
        if told.sentence.is_empty() || (is_single && own_key != key) {
            told.sentence = self.say(&own_key, &[]);
        } else if !is_known {
            told.sentence = format!("{}\n{}", told.sentence, self.say(&own_key, &[]));
        }
        told
    }

    fn ending(&self) -> KeyWords {
        let mut paragraphs = Vec::new();
        if !self.replica.hides_answers() {
            if let Some(Suggested { rehearsal, .. }) = &self.suggested
                && rehearsal.end_us == self.to_us
            {
                paragraphs.push(rehearsal.result.clone());
            }
            for &which in &RunSide::BOTH[..self.replica.plans.len()] {
                let summary = format!("{} {}", self.outages(which), self.checks(which));
                paragraphs.push(self.replica.with_run_name(which, summary.trim().to_owned()));
            }
        }
        let key = if self.moments.is_empty() || self.replica.hides_answers() { "slides.later" } else { "slides.end" };
        let time = words::duration(self.replica.row_context().lang, self.to_us - self.from.at_us);
        KeyWords { title: self.say(key, &[("time", &time)]), sentence: paragraphs.join("\n") }
    }

    /// The outages within the range, each with its whole length up to the range's end.
    fn downtimes(&self, which: RunSide) -> Vec<Downtime> {
        let mut changes = lasting(self.replica.session.service_changes(which));
        changes.retain(|change| change.at_us <= self.to_us);
        let mut downtimes: Vec<Downtime> = Vec::new();
        for (n, change) in changes.iter().enumerate() {
            let lasts = n + 1 == changes.len();
            let until_us = if lasts { self.to_us } else { changes[n + 1].at_us };
            if !change.state.is_outage() || until_us <= self.from.at_us {
                continue;
            }
            let length_us = until_us - change.at_us;
            if let Some(known) = downtimes.iter_mut().find(|known| known.label == change.label) {
                known.lengths_us.push(length_us);
                known.lasts = lasts;
            } else {
                downtimes.push(Downtime { label: change.label, lengths_us: vec![length_us], lasts });
            }
        }
        downtimes
    }

    fn outages(&self, which: RunSide) -> String {
        let RowContext { lang, names } = *self.replica.context_of(which);
        let mut sentences = Vec::new();
        for Downtime { label, lengths_us, lasts } in self.downtimes(which) {
            if lengths_us == [0] {
                // The outage begins at this very moment.
                sentences.extend(self.replica.service(which).map(|service| format!("{}.", service.headline)));
                continue;
            }
            let mut time = words::duration(lang, lengths_us.iter().sum());
            if lengths_us.len() > 1 {
                time = self.say("slides.outages", &[("time", &time), ("n", &lengths_us.len().to_string())]);
            }
            let what = self.say(&words::own_key(names.system, label), &[]);
            let key = if lasts { "service.outage.lasting" } else { "service.outage.ended" };
            sentences.push(render::capital(self.say(key, &[("what", &what), ("time", &time)])) + ".");
        }
        let is_uneventful = self.suggested.is_none() && self.replica.session.part(which).fallen() == 0;
        if sentences.is_empty() && is_uneventful && self.replica.service(which).is_some() {
            return self.say("slides.no-outage", &[]);
        }
        sentences.join(" ")
    }

    fn checks(&self, which: RunSide) -> String {
        let lang = self.replica.row_context().lang;
        let mut violated = Vec::new();
        for verdict in self.replica.session.part(which).verdicts() {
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
