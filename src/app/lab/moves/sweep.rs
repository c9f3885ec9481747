//! A sweep: how the run ends for each time of an action. It samples the times, and then bisects the borders between outcomes.
//!
//! A quantity has no borders, and neither have outcomes that keep alternating. Then only the samples say anything.

use crate::branches::presses::Presses;
use crate::lesson::what_if::{SampleRow, WhatIf, is_on_time};
use crate::playback::Playback;
use crate::run::Spent;
use netsplit_shared_views::problem::Problem;
use netsplit_timeline::BranchId;
use netsplit_timeline::moving::Press;
use netsplit_timeline::session::Trial;
use netsplit_words::{self as words, Lang, render};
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
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Sweep"))]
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
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Stretch"))]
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
    playing: Option<PendingSample>,
}

/// A sample whose run has not reached its ending.
struct PendingSample {
    /// The action's time in this run.
    at_us: u64,
    trial: Trial,
}

impl Default for SweepOptions {
    fn default() -> SweepOptions {
        SweepOptions { from_us: None, to_us: None, samples: 32, until_us: None, limit_us: None }
    }
}

/// Plays the runs of a [`Sweep`].
pub struct Sweeper<'a> {
    pub(crate) playback: &'a mut Playback,
}

impl Sweeper<'_> {
    /// Begins a sweep of the actions with these numbers. A run with exactly a lesson's actions is judged at its ending. By default,
    /// others are judged at the plan's end, but no earlier than a quarter of their length after the latest action: effects that are
    /// cut off would show as false stretches. A challenge is judged at its time limit.
    pub fn begin(&mut self, ids: &[u32], options: SweepOptions) -> Result<Sweep, Problem> {
        let source = self.playback.moves().source();
        let press = Presses::of(&self.playback.run).movable(source, ids)?;
        let limit_us = options.to_us.unwrap_or(self.playback.moves().horizon_us());
        let (first_us, last_us) = Presses::of(&self.playback.run)
            .move_range(&press.script, press.indexes.clone(), limit_us, &press.switched)
            .into_inner();
        let to_us = options.to_us.unwrap_or(last_us).clamp(first_us, last_us);
        let from_us = options.from_us.unwrap_or(first_us).clamp(first_us, to_us);
        let until_us = options.until_us.unwrap_or(self.default_judging_us(&press, to_us));
        let is_invited = self.has_scripted_actions(&press) && WhatIf::of(&self.playback.run).is_invited(&press.actions()[0]);
        Ok(Sweep {
            playback: Arc::clone(&self.playback.moves.identity),
            has_border_words: is_invited && self.is_scripted_apart_from(&press),
            source,
            press,
            from_us,
            to_us,
            until_us: until_us.min(options.limit_us.unwrap_or(u64::MAX)),
            limit_us: options.limit_us,
            parts: options.samples.max(1),
            lang: self.playback.run.row_context().lang,
            samples: Vec::new(),
            playing: None,
        })
    }

    /// The time at which a sweep judges a run that has no lesson's ending. It leaves the last action time to take effect, even
    /// if the press is moved as late as `to_us`. A challenge is always judged at its time limit.
    fn default_judging_us(&self, press: &Press, to_us: u64) -> u64 {
        let last_action_us = press.script.last().map_or(0, |last| last.at.at_us).max(to_us);
        match self.playback.run.lesson() {
            Some(lesson) if lesson.challenge.is_some() => lesson.end_us,
            Some(lesson) => lesson.end_us.max(settled_us(lesson.start_us, last_action_us)),
            None => settled_us(0, last_action_us.max(self.playback.moves().horizon_us())),
        }
    }

    /// Whether the script around a press has exactly the actions of the lesson's steps, at whatever times.
    fn has_scripted_actions(&mut self, press: &Press) -> bool {
        self.playback.mover().load_scripted_run();
        self.playback.run.session().lesson().scripted_run().is_some_and(|scripted| scripted.has_actions_of(&press.script))
    }

    /// Whether the lesson has a text for this plan, and all actions outside the press have their scripted times.
    /// Only then do the lesson's words for the times at which the outcome changes apply to a sweep of this press.
    fn is_scripted_apart_from(&self, press: &Press) -> bool {
        let Some(scenario) = self.playback.run.run_kind().scenario() else { return false };
        let Some(scripted) = self.playback.run.session().lesson().scripted_run() else { return false };
        if !scenario.has_text_for(&self.playback.run.session().plan()) {
            return false;
        }
        let earlier = &press.script[..press.indexes.start];
        let later = &press.script[press.indexes.end..];
        earlier.iter().chain(later).all(|done| is_on_time(done, &scripted.actions))
    }

    /// Continues a sweep until the time budget is spent, and returns whether it is done.
    pub fn work(&mut self, sweep: &mut Sweep, spent: Spent<'_>) -> Result<bool, Problem> {
        if !Arc::ptr_eq(&sweep.playback, &self.playback.moves.identity) {
            return Err(sweep.replaced());
        }
        loop {
            let pending = match sweep.playing.take() {
                Some(pending) => pending,
                None => {
                    let Some(at_us) = sweep.next_us() else { return Ok(true) };
                    let Some(trial) = self.playback.mover().trial_of(sweep.source, &sweep.press, at_us) else {
                        return Err(sweep.replaced());
                    };
                    PendingSample { at_us, trial }
                }
            };
            self.play_sample(sweep, pending, spent);
            if sweep.playing.is_some() || spent(self.playback.run.session().cursor().position) {
                return Ok(false);
            }
        }
    }

    /// Plays a sample's run and adds its outcome to the sweep. If the time budget is spent first, the sweep keeps the run for later.
    fn play_sample(&mut self, sweep: &mut Sweep, pending: PendingSample, spent: Spent<'_>) {
        let PendingSample { at_us, trial } = pending;
        let place = self.playback.run.session_mut().edit().visit_trial(trial);
        let has_ended = self.playback.mover().play_to_ending(sweep.until_us, sweep.limit_us, spent);
        if has_ended {
            let sample = WhatIf::of(&self.playback.run).sample(sweep.press.actions()[0].n, sweep.lang);
            let index = sweep.samples.partition_point(|known| known.at_us < at_us);
            sweep.samples.insert(index, sample);
        }
        let trial = self.playback.run.session_mut().edit().leave(place);
        if !has_ended {
            sweep.playing = trial.map(|trial| PendingSample { at_us, trial });
        }
    }
}

impl Sweep {
    /// The error for a sweep whose run is gone.
    fn replaced(&self) -> Problem {
        Problem::new(self.lang, "replaced", "", &[])
    }

    /// The next time at which the sweep tries the action; `None` when the sweep is complete. The landmarks come first. After
    /// them, it splits the widest gap between samples that is either too wide or contains a border, where the outcome changes.
    fn next_us(&self) -> Option<u64> {
        let is_new = |at_us: &u64| self.samples.iter().all(|known| known.at_us != *at_us);
        if let Some(at_us) = self.landmarks_us().into_iter().find(is_new) {
            return Some(at_us);
        }
        let unit_us = self.unit_us();
        let allowed_gap_us = (self.to_us - self.from_us) / u64::from(self.parts) + unit_us;
        // An outcome that is a quantity, or that changes very often, has no borders worth locating.
        let has_borders = !self.varies();
        let mut widest_gap_us = 0;
        let mut next_us = None;
        for pair in self.samples.windows(2) {
            let Some(split_us) = split_us(pair[0].at_us, pair[1].at_us, unit_us) else { continue };
            let gap_us = pair[1].at_us - pair[0].at_us;
            let is_border = has_borders && !pair[0].ends_like(&pair[1]);
            let needs_sample = gap_us > allowed_gap_us || is_border;
            if needs_sample && gap_us >= widest_gap_us {
                widest_gap_us = gap_us;
                next_us = Some(split_us);
            }
        }
        next_us
    }

    /// The times that a sweep tries first: the action's own, both ends of the range, and those halfway to other actions and
    /// just after them, where an outcome tends to hold too briefly for evenly spaced samples to find it.
    fn landmarks_us(&self) -> Vec<u64> {
        let own_us = self.press.at_us().clamp(self.from_us, self.to_us);
        let mut times = vec![own_us, self.from_us, self.to_us];
        let actions_us = self.press.script.iter().map(|done| done.at.at_us);
        let neighbors_us = actions_us.filter(|at_us| *at_us != own_us && (self.from_us..self.to_us).contains(at_us));
        for neighbor_us in neighbors_us.take(NEIGHBORS_MAX) {
            for near_us in [own_us.midpoint(neighbor_us), neighbor_us] {
                times.push(round_time_after(near_us, self.unit_us()).min(self.to_us));
            }
        }
        times
    }

    /// Whether the samples say nothing about the times between them.
    fn varies(&self) -> bool {
        let mut amounts = self.samples.iter().filter_map(|sample| sample.amount);
        let first = amounts.next();
        let is_quantity = amounts.any(|amount| Some(amount) != first);
        is_quantity || self.samples.chunk_by(SampleRow::ends_like).count() > STRETCHES_MAX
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
            whole.warning = false;
            whole.written = false;
        }
        let points = self.samples.clone();
        SweepRow { stretches, samples: points.len(), until_us: self.until_us, done: self.next_us().is_none(), points, varies }
    }

    /// The row for one of the `groups` of adjacent samples with the same outcome.
    fn stretch(&self, groups: &[&[SampleRow]], index: usize) -> StretchRow {
        let first = &groups[index][0];
        let from_us = if index == 0 { self.from_us } else { first.at_us };
        let to_us = groups.get(index + 1).map_or(self.to_us, |next| next[0].at_us);
        let from = self.border_time(from_us);
        let to = self.border_time(to_us);
        let key = self.when_key(groups, index);
        StretchRow {
            from_us,
            to_us,
            name: first.name.clone(),
            harm: first.harm,
            warning: first.warning,
            written: first.written,
            when: words::format(self.lang, key, &[("from", &from), ("to", &to), ("border", &first.border)]),
            violated: violated_in_any(groups[index]),
        }
    }

    /// The key of the phrase that says when the outcome of the group of samples at `index` occurs: always, before, after or
    /// between times. If the lesson has its own phrase for that change of outcome (`border`), the first group with it uses
    /// that.
    fn when_key(&self, groups: &[&[SampleRow]], index: usize) -> &'static str {
        let is_last = index + 1 == groups.len();
        if index == 0 {
            return if is_last { "sweep.always" } else { "sweep.before" };
        }
        let border = &groups[index][0].border;
        let is_first_of_its_kind = groups[..index].iter().all(|earlier| earlier[0].border != *border);
        if self.has_border_words && !border.is_empty() && is_first_of_its_kind {
            return "sweep.border";
        }
        if is_last { "sweep.after" } else { "sweep.between" }
    }

    /// Formats the time at which the outcome changes, given the first sample with the new outcome. It is rounded down to the
    /// sweep's unit.
    fn border_time(&self, sample_us: u64) -> String {
        // A moved action comes before the events at its time, so the border lies just before the sample.
        let is_moved = sample_us != self.press.at_us();
        let border_us = if is_moved { sample_us.saturating_sub(1) } else { sample_us };
        render::exact_time(self.lang, border_us / self.unit_us() * self.unit_us())
    }
}

impl SampleRow {
    fn ends_like(&self, other: &SampleRow) -> bool {
        self.name == other.name && self.harm == other.harm && self.warning == other.warning
    }
}

/// Extends a run by a quarter of its length after its last action, so that the action's effects are not cut off.
fn settled_us(start_us: u64, last_action_us: u64) -> u64 {
    let length_us = last_action_us.saturating_sub(start_us);
    last_action_us.saturating_add(length_us / 4)
}

/// A multiple of `unit_us` near the middle of two samples' times; `None` if none lies between them.
fn split_us(low_us: u64, high_us: u64, unit_us: u64) -> Option<u64> {
    // Exact halves would give even steps, which could hit the same phase of a periodic outcome every time.
    let off_center_us = low_us + (high_us - low_us) / 15 * 7;
    let split_us = (off_center_us / unit_us * unit_us).max(round_time_after(low_us, unit_us));
    if split_us < high_us { Some(split_us) } else { None }
}

/// The first multiple of `unit_us` that is later than `at_us`.
fn round_time_after(at_us: u64, unit_us: u64) -> u64 {
    (at_us / unit_us + 1) * unit_us
}

/// The properties that any of the samples violates, each once.
fn violated_in_any(samples: &[SampleRow]) -> Vec<&'static str> {
    let mut properties = Vec::new();
    for sample in samples {
        for property in &sample.violated {
            if !properties.contains(property) {
                properties.push(*property);
            }
        }
    }
    properties
}
