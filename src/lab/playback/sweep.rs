//! A sweep: how the run ends for each time of an action. It samples the times, and then bisects the borders between outcomes.

use super::{Playback, SLICE, Spent};
use crate::base::RunSide;
use crate::contract::inspect::Status;
use crate::scenario::measure::Reading;
use crate::timeline::BranchId;
use crate::timeline::moving::Press;
use crate::timeline::session::Trial;
use crate::view::problem::Problem;
use crate::view::rows::lesson_text;
use crate::words::{self, Lang, render};
use serde::Serialize;
use std::sync::Arc;

/// Borders are found to a power of ten that is at most this part of the range.
const RESOLUTION: u64 = 500;
/// The greatest number of samples that bisect borders, in case outcomes alternate.
const BISECTIONS_MAX: usize = 128;

/// The times that a sweep tries.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct SweepOptions {
    /// The earliest time, microseconds; the earliest allowed one by default.
    pub from_us: Option<u64>,
    /// The latest time, microseconds; the latest allowed one by default.
    pub to_us: Option<u64>,
    /// The least number of parts into which the samples divide the range.
    pub samples: u32,
}

/// How a run ends for each time of an action, as far as that was sampled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Sweep"))]
#[non_exhaustive]
pub struct SweepRow {
    /// The whole range in order. Each stretch ends where the next one begins.
    pub stretches: Vec<StretchRow>,
    /// The number of runs so far.
    pub samples: usize,
    /// The time at which each run is judged.
    pub until_us: u64,
    /// False for a partial result.
    pub done: bool,
}

/// Adjacent times whose samples have the same outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Stretch"))]
#[non_exhaustive]
pub struct StretchRow {
    /// The time of the first sample.
    pub from_us: u64,
    /// The start of the next stretch, or the end of the range.
    pub to_us: u64,
    /// The outcome in the lesson's words, or else the violated checks.
    pub name: String,
    /// True for a bad outcome of the lesson or, without its words, a violation.
    pub harm: bool,
    /// True if there is no harm, but a check fails here that passes at another time.
    pub warning: bool,
    /// The ids of the properties that any of the samples violates.
    pub violated: Vec<&'static str>,
    /// The times in words, such as `before 10.2 s`.
    pub when: String,
}

/// A sweep in progress. It only reads its playback.
pub struct Sweep {
    playback: Arc<()>,
    source: BranchId,
    press: Press,
    from_us: u64,
    to_us: u64,
    until_us: u64,
    parts: u32,
    /// Whether the lesson invites moving this press, and the run has exactly the steps' actions.
    is_invited: bool,
    /// Whether the lesson's words for the borders are about this press in this run.
    has_border_words: bool,
    lang: Lang,
    /// In time order.
    samples: Vec<Sample>,
    playing: Option<(u64, Trial)>,
}

struct Sample {
    at_us: u64,
    name: String,
    harm: bool,
    /// The lesson's words for the time at which this outcome begins; may be empty.
    border: String,
    violated: Vec<&'static str>,
}

impl Default for SweepOptions {
    fn default() -> SweepOptions {
        SweepOptions { from_us: None, to_us: None, samples: 32 }
    }
}

impl Playback {
    /// Begins a sweep of the actions with these numbers. Its runs are judged at the plan's end, but no earlier than a quarter of
    /// their length after the latest action: effects that are cut off would show as false stretches. A challenge is judged at
    /// its time limit.
    pub fn sweep_begin(&mut self, ids: &[u32], options: SweepOptions) -> Result<Sweep, Problem> {
        let source = self.move_source();
        let press = self.press(source, ids)?;
        let limit_us = options.to_us.unwrap_or(self.horizon_us());
        let (first_us, last_us) = self.move_range(&press.script, press.indexes.clone(), limit_us).into_inner();
        let to_us = options.to_us.unwrap_or(last_us).clamp(first_us, last_us);
        let from_us = options.from_us.unwrap_or(first_us).clamp(first_us, to_us);
        let latest_us = press.script.last().map_or(0, |last| last.at.at_us).max(to_us);
        let (start_us, end_us, latest_us) = match self.scenario.as_deref() {
            Some(scenario) => (scenario.lesson.start_us, scenario.lesson.end_us, latest_us),
            None => (0, 0, latest_us.max(self.horizon_us())),
        };
        let is_challenge = self.scenario.as_deref().is_some_and(|scenario| scenario.lesson.challenge.is_some());
        let settled_us = latest_us.saturating_add(latest_us.saturating_sub(start_us) / 4);
        let until_us = if is_challenge { end_us } else { end_us.max(settled_us) };
        let is_invited = self.is_invited(press.actions()) && self.has_scripted_actions(&press);
        Ok(Sweep {
            playback: Arc::clone(&self.identity),
            is_invited,
            has_border_words: is_invited && self.is_scripted_apart_from(&press),
            source,
            press,
            from_us,
            to_us,
            until_us,
            parts: options.samples.max(1),
            lang: self.row_context().lang,
            samples: Vec::new(),
            playing: None,
        })
    }

    fn has_scripted_actions(&mut self, Press { script, .. }: &Press) -> bool {
        self.load_scripted_run();
        self.session.scripted_run().is_some_and(|scripted| scripted.has_actions_of(script))
    }

    fn is_scripted_apart_from(&self, press: &Press) -> bool {
        let has_text = self.scenario.as_deref().is_some_and(|scenario| scenario.has_text_for(&self.session.plan()));
        let Some(scripted) = self.session.scripted_run().filter(|_| has_text) else { return false };
        let mut others = press.script[..press.indexes.start].iter().chain(&press.script[press.indexes.end..]);
        others.all(|done| scripted.actions.iter().any(|own| own.action == done.action && own.at.at_us == done.at.at_us))
    }

    /// Continues a sweep until the time budget is spent, and returns whether it is done.
    pub fn sweep_work(&mut self, sweep: &mut Sweep, spent: Spent<'_>) -> Result<bool, Problem> {
        let replaced = || Problem::new(sweep.lang, "replaced", "", &[]);
        if !Arc::ptr_eq(&sweep.playback, &self.identity) {
            return Err(replaced());
        }
        loop {
            let (at_us, trial) = match sweep.playing.take() {
                Some(playing) => playing,
                None => {
                    let Some(at_us) = sweep.next_us() else { return Ok(true) };
                    (at_us, self.trial_of(sweep.source, &sweep.press, at_us).ok_or_else(replaced)?)
                }
            };
            let place = self.session.visit_trial(trial);
            let sample = self.play_to(sweep.until_us, spent).then(|| self.sample(at_us, sweep));
            let trial = self.session.leave(place);
            match sample {
                Some(sample) => sweep.samples.insert(sweep.samples.partition_point(|known| known.at_us < at_us), sample),
                None => sweep.playing = trial.map(|trial| (at_us, trial)),
            }
            if sweep.playing.is_some() || spent(self.session.cursor().position) {
                return Ok(false);
            }
        }
    }

    fn play_to(&mut self, until_us: u64, spent: Spent<'_>) -> bool {
        if !self.session.busy() {
            self.session.seek_time_begin(until_us);
        }
        while self.session.slice(SLICE).stop.is_none() {
            if spent(self.session.cursor().position) {
                return false;
            }
        }
        true
    }

    /// The outcome at the cursor.
    fn sample(&self, at_us: u64, &Sweep { lang, is_invited, .. }: &Sweep) -> Sample {
        let verdicts = RunSide::BOTH.into_iter().flat_map(|which| self.session.part(which).verdicts());
        let violated = distinct(verdicts.filter(|verdict| verdict.status == Status::Violated).map(|verdict| verdict.property));
        let (name, harm, border) =
            self.written_outcome(lang, is_invited).unwrap_or((String::new(), !violated.is_empty(), String::new()));
        Sample { at_us, name: if name.is_empty() { checks_name(lang, &violated) } else { name }, harm, border, violated }
    }

    /// The name, the harm and the border of the lesson's first outcome that holds at the cursor.
    fn written_outcome(&self, lang: Lang, is_invited: bool) -> Option<(String, bool, String)> {
        let (lesson, reading) = (&self.scenario.as_deref()?.lesson, Reading::here(&self.session, lang));
        let text = |key: String, own: &str| lesson_text(lang, lesson, &key, own).to_owned();
        if is_invited && let Some((index, own)) = lesson.what_if_outcome(&reading) {
            let key = format!("what_if.outcomes.{}", index + 1);
            return Some((text(format!("{key}.verdict"), &own.verdict), own.harm, text(format!("{key}.border"), &own.border)));
        }
        let (n, own) = (1..).zip(&lesson.story.written.outcomes).find(|(_, own)| reading.holds(&own.condition))?;
        let verdict = text(format!("outcomes.{n}.verdict"), &own.verdict);
        // A harmless count would make a stripe of each of its values.
        let name = reading.fill(&verdict).filter(|_| own.harm || !verdict.contains('{'));
        Some((name.unwrap_or_default(), own.harm, String::new()))
    }
}

impl Sweep {
    /// The next time to try: the action's own, both ends, the middle of the widest gap, and last the middle of a border.
    fn next_us(&self) -> Option<u64> {
        let is_new = |at_us: &u64| self.samples.iter().all(|known| known.at_us != *at_us);
        let first = [self.press.at_us().clamp(self.from_us, self.to_us), self.from_us, self.to_us].into_iter().find(is_new);
        let length_us = self.to_us - self.from_us;
        let unit_us = self.unit_us();
        let may_bisect = self.samples.len() < 2 * self.parts as usize + BISECTIONS_MAX;
        let splits = self.samples.windows(2).filter_map(|pair| {
            let (low, high) = (pair[0].at_us, pair[1].at_us);
            let middle = (low.midpoint(high) / unit_us).max(low / unit_us + 1) * unit_us;
            let is_wide = high - low > length_us / u64::from(self.parts) + unit_us;
            (middle < high && (is_wide || may_bisect && !pair[0].ends_like(&pair[1]))).then_some((high - low, middle))
        });
        first.or_else(|| splits.max().map(|(_, middle)| middle))
    }

    /// The precision of borders.
    fn unit_us(&self) -> u64 {
        10_u64.pow(((self.to_us - self.from_us) / RESOLUTION).max(1).ilog10())
    }

    /// The number of finished runs.
    pub fn samples(&self) -> usize {
        self.samples.len()
    }

    /// The result so far.
    pub fn row(&self) -> SweepRow {
        let groups: Vec<&[Sample]> = self.samples.chunk_by(Sample::ends_like).collect();
        let stretches = (0..groups.len()).map(|index| self.stretch(&groups, index)).collect();
        SweepRow { stretches, samples: self.samples.len(), until_us: self.until_us, done: self.next_us().is_none() }
    }

    fn stretch(&self, groups: &[&[Sample]], index: usize) -> StretchRow {
        let (first, next) = (&groups[index][0], groups.get(index + 1));
        let from_us = if index == 0 { self.from_us } else { first.at_us };
        let to_us = next.map_or(self.to_us, |next| next[0].at_us);
        let violated = distinct(groups[index].iter().flat_map(|sample| sample.violated.iter().copied()));
        let passes_elsewhere = |property| self.samples.iter().any(|sample| !sample.violated.contains(property));
        let is_first_of_its_kind = groups[..index].iter().all(|earlier| earlier[0].border != first.border);
        let key = match (index, next) {
            (0, None) => "sweep.always",
            (0, Some(_)) => "sweep.before",
            _ if self.has_border_words && !first.border.is_empty() && is_first_of_its_kind => "sweep.border",
            (_, None) => "sweep.after",
            (_, Some(_)) => "sweep.between",
        };
        // A moved action comes before the events at its time, so the round time of a border lies just before its first sample.
        let round = |at_us: u64| at_us.saturating_sub(u64::from(at_us != self.press.at_us())) / self.unit_us() * self.unit_us();
        let [from, to] = [from_us, to_us].map(|at_us| render::exact_time(self.lang, round(at_us)));
        StretchRow {
            from_us,
            to_us,
            name: first.name.clone(),
            harm: first.harm,
            warning: !first.harm && violated.iter().any(passes_elsewhere),
            when: words::format(self.lang, key, &[("from", &from), ("to", &to), ("border", &first.border)]),
            violated,
        }
    }
}

impl Sample {
    fn ends_like(&self, other: &Sample) -> bool {
        self.name == other.name && self.harm == other.harm
    }
}

/// The name of an outcome for which a lesson has no words.
pub(super) fn checks_name(lang: Lang, violated: &[&str]) -> String {
    let names: Vec<&str> = violated.iter().map(|property| words::property_name(lang, property)).collect();
    let key = if names.is_empty() { "sweep.no-violation" } else { "chip.violated" };
    words::format(lang, key, &[("property", &names.join(", "))])
}

fn distinct(properties: impl Iterator<Item = &'static str>) -> Vec<&'static str> {
    let mut known = Vec::new();
    for property in properties {
        if !known.contains(&property) {
            known.push(property);
        }
    }
    known
}
