//! A sweep: how the run ends for each time of an action. It samples the times, and then bisects the borders between outcomes.
//!
//! A quantity has no borders, and neither have outcomes that keep alternating. Then only the samples say anything.

use super::moved_ending::is_on_time;
use super::{Playback, SampleRow, Spent};
use crate::timeline::BranchId;
use crate::timeline::moving::Press;
use crate::timeline::session::Trial;
use crate::view::problem::Problem;
use crate::words::{self, Lang, render};
use serde::Serialize;
use std::sync::Arc;

/// Borders are found to a power of ten that is at most this part of the range.
const RESOLUTION: u64 = 500;
/// With more stretches, further ones probably lie between the samples.
const STRETCHES_MAX: usize = 5;
/// The greatest number of other actions beside which a sweep looks for narrow stretches.
const NEIGHBORS_MAX: usize = 6;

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
    /// The time at which a run without a lesson's ending is judged, microseconds.
    pub until_us: Option<u64>,
    /// The latest time at which any run is judged, even if its ending comes later, microseconds.
    pub limit_us: Option<u64>,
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
    /// The time at which a run is judged, unless it has its lesson's ending.
    pub until_us: u64,
    /// False for a partial result.
    pub done: bool,
    /// The runs, in the order of the action's times.
    pub points: Vec<SampleRow>,
    /// True if the outcome is a quantity or keeps alternating. Only the points then name outcomes, and there is one stretch.
    pub varies: bool,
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
    /// True if there is no harm, but a check fails that the outcome names or the lesson does not expect.
    pub warning: bool,
    /// The ids of the properties that any of the samples violates.
    pub violated: Vec<&'static str>,
    /// The times in words, such as `before 10.2 s`.
    pub when: String,
    /// True if the name is one of the lesson's outcomes.
    pub written: bool,
}

/// A sweep in progress. It only reads its playback.
pub struct Sweep {
    playback: Arc<()>,
    source: BranchId,
    press: Press,
    from_us: u64,
    to_us: u64,
    until_us: u64,
    limit_us: Option<u64>,
    parts: u32,
    /// Whether the lesson's words for the borders are about this press in this run.
    has_border_words: bool,
    lang: Lang,
    /// In time order.
    samples: Vec<SampleRow>,
    playing: Option<(u64, Trial)>,
}

impl Default for SweepOptions {
    fn default() -> SweepOptions {
        SweepOptions { from_us: None, to_us: None, samples: 32, until_us: None, limit_us: None }
    }
}

impl Playback {
    /// Begins a sweep of the actions with these numbers. A run with exactly a lesson's actions is judged at its ending. By default,
    /// others are judged at the plan's end, but no earlier than a quarter of their length after the latest action: effects that are
    /// cut off would show as false stretches. A challenge is judged at its time limit.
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
        let until_us = options.until_us.unwrap_or(if is_challenge { end_us } else { end_us.max(settled_us) });
        let is_invited = self.has_scripted_actions(&press) && self.is_invited(&press.actions()[0]);
        Ok(Sweep {
            playback: Arc::clone(&self.identity),
            has_border_words: is_invited && self.is_scripted_apart_from(&press),
            source,
            press,
            from_us,
            to_us,
            until_us: until_us.min(options.limit_us.unwrap_or(u64::MAX)),
            limit_us: options.limit_us,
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
        others.all(|done| is_on_time(done, &scripted.actions))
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
            let sample = self
                .play_to_ending(sweep.until_us, sweep.limit_us, spent)
                .then(|| self.sample(sweep.press.actions()[0].n, sweep.lang));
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
}

impl Sweep {
    /// The next time to try: a landmark, then one within the widest gap, and last the middle of a border.
    fn next_us(&self) -> Option<u64> {
        let is_new = |at_us: &u64| self.samples.iter().all(|known| known.at_us != *at_us);
        if let Some(at_us) = self.landmarks_us().into_iter().find(is_new) {
            return Some(at_us);
        }
        let unit_us = self.unit_us();
        let widest_us = (self.to_us - self.from_us) / u64::from(self.parts) + unit_us;
        let has_borders = !self.varies();
        let mut next: Option<(u64, u64)> = None;
        for pair in self.samples.windows(2) {
            let (low, high) = (pair[0].at_us, pair[1].at_us);
            // Even steps could hit the same phase of a periodic outcome every time.
            let split = ((low + (high - low) / 15 * 7) / unit_us).max(low / unit_us + 1) * unit_us;
            let is_border = has_borders && !pair[0].ends_like(&pair[1]);
            if split < high && (high - low > widest_us || is_border) {
                next = next.max(Some((high - low, split)));
            }
        }
        next.map(|(_, split)| split)
    }

    /// The action's own time, both ends, and the times halfway to other actions and just after them, where narrow stretches tend to lie.
    fn landmarks_us(&self) -> Vec<u64> {
        let mut times = vec![self.press.at_us().clamp(self.from_us, self.to_us), self.from_us, self.to_us];
        let (own_us, unit_us) = (times[0], self.unit_us());
        let others = self.press.script.iter().map(|done| done.at.at_us);
        for at_us in others.filter(|at_us| *at_us != own_us && (self.from_us..self.to_us).contains(at_us)).take(NEIGHBORS_MAX) {
            for near_us in [own_us.midpoint(at_us), at_us] {
                times.push(self.to_us.min((near_us / unit_us + 1) * unit_us));
            }
        }
        times
    }

    /// Whether the samples say nothing about the times between them.
    fn varies(&self) -> bool {
        let mut amounts = self.samples.iter().filter_map(|sample| sample.amount);
        let first = amounts.next();
        amounts.any(|amount| Some(amount) != first) || self.samples.chunk_by(SampleRow::ends_like).count() > STRETCHES_MAX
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
        let varies = self.varies();
        let groups: Vec<&[SampleRow]> = self.samples.chunk_by(|a, b| varies || a.ends_like(b)).collect();
        let mut stretches: Vec<StretchRow> = (0..groups.len()).map(|index| self.stretch(&groups, index)).collect();
        if varies {
            let whole = &mut stretches[0];
            whole.name = words::format(self.lang, "sweep.varies", &[]);
            whole.harm = self.samples.iter().any(|sample| sample.harm);
            (whole.warning, whole.written) = (false, false);
        }
        let points = self.samples.clone();
        SweepRow { stretches, samples: points.len(), until_us: self.until_us, done: self.next_us().is_none(), points, varies }
    }

    fn stretch(&self, groups: &[&[SampleRow]], index: usize) -> StretchRow {
        let (first, next) = (&groups[index][0], groups.get(index + 1));
        let from_us = if index == 0 { self.from_us } else { first.at_us };
        let to_us = next.map_or(self.to_us, |next| next[0].at_us);
        let violated = distinct(groups[index].iter().flat_map(|sample| sample.violated.iter().copied()));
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
            warning: first.warning,
            written: first.written,
            when: words::format(self.lang, key, &[("from", &from), ("to", &to), ("border", &first.border)]),
            violated,
        }
    }
}

impl SampleRow {
    fn ends_like(&self, other: &SampleRow) -> bool {
        self.name == other.name && self.harm == other.harm && self.warning == other.warning
    }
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
