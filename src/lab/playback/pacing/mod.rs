//! Gives the reader's time to a playground's decisive events. Playback eases into each one, dwells on it while its sentence is read,
//! and hurries through the waiting after a fault. That changes only how far a frame plays, and never the run.
//!
//! `scout` finds the events before the cursor reaches them, and `telling` has their captions and callouts. `key_moments` lists
//! them for a whole branch, for slides and made lessons, and `key_words` tells each one.
//!
//! A system names these events in its `decisive.rs`. No event happens while a sentence is read, so no caption waits in a
//! queue.

mod key_moments;
mod key_words;
mod scout;
mod telling;

pub(super) use key_moments::{KeyKind, KeyMoment, KeyMomentSearch};
pub(super) use key_words::KeyWords;

use super::kind::RunKind;
use super::{Playback, Spent, Stride, TickRow};
use netsplit_sim::plan::Action;
use netsplit_timeline::{BranchId, Session};
use netsplit_view::rows::EventRow;
use scout::{Highlight, Scout};
use serde::Serialize;
use telling::PlacedCallouts;

// Distances are times on screen at the chosen speed, in milliseconds. A factor multiplies that speed.
/// The distance from a decisive event at which playback begins to slow down, and its factor on arrival.
const EASE_FROM_MS: f64 = 600.0;
const ARRIVAL_FACTOR: f64 = 0.4;
/// The highest factor while a sentence is read.
const DWELL_FACTOR: f64 = 0.1;
/// The distance beyond which waiting is hurried, and the highest factor.
const HURRY_FROM_MS: f64 = 900.0;
const HURRY_FACTOR: f64 = 4.0;
/// The real time in which the factor may rise by 1, milliseconds.
const RISE_MS: f64 = 200.0;
/// The real time in which the reader sees what an action has changed, before the first decisive event, milliseconds.
const ACTION_MS: f64 = 1_200.0;
/// The largest cluster that is paced, in nodes. The scout doubles the work of simulating.
const NODES_MAX: usize = 100;

/// How playback departs from the chosen speed at the cursor.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Pacing"))]
#[non_exhaustive]
pub struct PacingRow {
    /// The multiple of the chosen speed at which the latest frame played.
    pub factor: f64,
    /// The callout of the decisive event on which playback dwells.
    pub callout: Option<String>,
}

/// The state of an unbroken stretch of playback. An action, a step or a seek begins a new one.
pub(super) struct Pacer {
    /// Where its latest frame left the cursor.
    place: Place,
    scout: Scout,
    dwells_on: Option<Highlight>,
    callouts: PlacedCallouts,
    /// The real time that remains to read the sentence of that event, or else of the reader's action, milliseconds.
    reading_ms: f64,
    /// True from a fault or a repair until the next decisive event.
    awaits_effect: bool,
    factor: f64,
}

#[derive(Clone, Copy, PartialEq)]
struct Place {
    branch: BranchId,
    position: u64,
    at_us: u64,
}

impl Playback {
    /// Sets whether a playground's playback slows down at decisive events and hurries through waiting. It is off at first.
    pub fn set_pacing(&mut self, on: bool) {
        let RunKind::Playground(playground) = &mut self.kind else { return };
        playground.is_paced = on;
        if !on {
            self.pacer = None;
        }
    }

    /// The effect of [`set_pacing`](Playback::set_pacing) at the cursor.
    pub fn pacing(&self) -> PacingRow {
        let Some(pacer) = self.pacer() else { return PacingRow { factor: 1.0, callout: None } };
        let told = if self.hides_answers() { None } else { pacer.dwells_on.as_ref() };
        PacingRow { factor: pacer.factor, callout: told.and_then(|highlight| self.meaning_of(highlight)) }
    }

    /// The pacer, unless something else has moved the cursor since its latest frame.
    pub(super) fn pacer(&self) -> Option<&Pacer> {
        self.pacer.as_ref().filter(|pacer| pacer.place == Place::of(&self.session))
    }

    /// Plays one frame. The result has a story only if the frame has reached a decisive event or a recorded action.
    pub(super) fn play_frame(&mut self, elapsed_ms: f64, spent: Spent<'_>) -> TickRow {
        let Some(mut pacer) = self.take_pacer() else {
            return self.play(Stride { elapsed_ms, limit_us: u64::MAX, position_max: u64::MAX }, spent);
        };
        let actions_before = self.session.player().next_intervention();
        let mut row = match pacer.stride(elapsed_ms, self.speed, self.is_in_outage()) {
            Some(stride) => self.play(stride, spent),
            None => TickRow { moved: true, ..TickRow::default() },
        };
        pacer.place = Place::of(&self.session);
        if let Some(highlight) = pacer.scout.take_at(pacer.place.position) {
            row.story = self.caption_of(&highlight);
            pacer.dwell(self.reading_ms(&highlight), highlight);
        } else if self.session.player().next_intervention() != actions_before {
            // A replayed action gets as much time as when it was taken.
            pacer = Pacer::new(&self.session);
            if !self.session.is_missed_on(pacer.place.branch, self.session.script_on(pacer.place.branch)[actions_before].n) {
                row.story = self.latest().map(|action| EventRow { weighty: true, ..action });
            }
        }
        self.pacer = Some(pacer);
        row
    }

    /// The pacer for the next frame; `None` if that plays at the chosen speed.
    fn take_pacer(&mut self) -> Option<Pacer> {
        let RunKind::Playground(playground) = &self.kind else { return None };
        if !playground.is_paced || self.by_event || self.session.run().cluster().nodes() > NODES_MAX {
            return None;
        }
        match self.pacer.take() {
            Some(pacer) if pacer.place == Place::of(&self.session) => Some(pacer),
            _ => Some(Pacer::new(&self.session)),
        }
    }

    fn is_in_outage(&self) -> bool {
        let now_us = self.session.cursor().moment.at_us;
        let changes = self.session.service_changes(self.focus());
        let begun = changes.partition_point(|change| change.at_us <= now_us);
        changes[..begun].last().is_some_and(|change| change.state.is_outage())
    }
}

impl Pacer {
    fn new(session: &Session) -> Pacer {
        let place = Place::of(session);
        let done = &session.script_on(place.branch)[..session.player().next_intervention()];
        let just_done = done.last().filter(|last| last.at.at_us == place.at_us);
        Pacer {
            place,
            scout: Scout::new(session),
            dwells_on: None,
            callouts: PlacedCallouts::default(),
            reading_ms: if just_done.is_some() { ACTION_MS } else { 0.0 },
            awaits_effect: just_done.is_some_and(|last| !matches!(last.action, Action::Request { .. })),
            factor: 1.0,
        }
    }

    fn dwell(&mut self, reading_ms: f64, highlight: Highlight) {
        self.dwells_on = Some(highlight);
        self.callouts = PlacedCallouts::default();
        self.reading_ms = reading_ms;
        self.awaits_effect = false;
    }

    /// How far the next frame plays; `None` if no time passes in it.
    fn stride(&mut self, elapsed_ms: f64, speed: f64, is_in_outage: bool) -> Option<Stride> {
        let now_us = self.place.at_us;
        self.scout.look_ahead(now_us, speed);
        self.reading_ms -= elapsed_ms;
        if self.reading_ms <= 0.0 {
            self.dwells_on = None;
        }
        self.factor = self.wanted_factor(speed, is_in_outage).min(self.factor + elapsed_ms / RISE_MS);
        let limit_us = match (&self.dwells_on, self.scout.next()) {
            // No event happens during a sentence, so the picture keeps showing what it says.
            (Some(told), _) => told.next_us.checked_sub(1)?,
            (None, Some(next)) if self.reading_ms > 0.0 => next.event.at_us.checked_sub(1)?,
            (None, Some(next)) => next.event.at_us,
            (None, None) => self.scout.action_us().or(self.scout.unknown_from_us().checked_sub(1))?,
        };
        if limit_us < now_us {
            return None;
        }
        Some(Stride { elapsed_ms: elapsed_ms * self.factor, limit_us, position_max: self.scout.position_max() })
    }

    fn wanted_factor(&self, speed: f64, is_in_outage: bool) -> f64 {
        let distance_to = |at_us: u64| at_us.saturating_sub(self.place.at_us) as f64 / speed;
        if let Some(told) = &self.dwells_on {
            return DWELL_FACTOR.min(distance_to(told.next_us) / self.reading_ms);
        }
        let Some(next_us) = self.scout.next().map(|next| next.event.at_us).or(self.scout.action_us()) else { return 1.0 };
        let distance_ms = distance_to(next_us);
        if self.reading_ms > 0.0 {
            (distance_ms / self.reading_ms).min(1.0)
        } else if distance_ms < EASE_FROM_MS {
            ARRIVAL_FACTOR + (1.0 - ARRIVAL_FACTOR) * distance_ms / EASE_FROM_MS
        } else if self.awaits_effect || is_in_outage {
            (distance_ms / HURRY_FROM_MS).clamp(1.0, HURRY_FACTOR)
        } else {
            1.0
        }
    }
}

impl Place {
    fn of(session: &Session) -> Place {
        let cursor = session.cursor();
        Place { branch: cursor.branch, position: cursor.position, at_us: cursor.moment.at_us }
    }
}
