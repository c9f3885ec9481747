//! Gives the reader's time to a playground's key events. Playback eases into each one, dwells on it while its sentence is read,
//! and hurries through the waiting after a fault. That changes only how far a frame plays, and never the run.
//!
//! A system lists these events in its `key_events.rs`, and `moments` finds them before the cursor reaches them. No event happens
//! while a sentence is read, so no caption waits in a queue.

use super::Playback;
use super::rows::TickRow;
use super::transport::{PausedBy, Stride};
use crate::moments::{KeyEvent, Lookahead, MomentWriter, press_length};
use crate::playground::famous_failures::FamousFailures;
use crate::run::kind::RunKind;
use crate::run::{OpenRun, Spent};
use crate::stage::MomentCallout;
use netsplit_shared_views::rows::EventRow;
use netsplit_sim::plan::Action;
use netsplit_timeline::player::Player;
use netsplit_timeline::{BranchId, Session, Stop};
use serde::Serialize;

// Distances are times on screen at the chosen speed, in milliseconds. A factor multiplies that speed.
/// The distance from a key event at which playback begins to slow down, and its factor on arrival.
const EASE_FROM_MS: f64 = 600.0;
const ARRIVAL_FACTOR: f64 = 0.4;
/// The highest factor while a sentence is read.
const DWELL_FACTOR: f64 = 0.1;
/// The distance beyond which waiting is hurried, and the highest factor.
const HURRY_FROM_MS: f64 = 900.0;
const HURRY_FACTOR: f64 = 4.0;
/// The real time in which the factor may rise by 1, milliseconds.
const RISE_MS: f64 = 200.0;
/// The real time in which the reader sees what an action has changed, before the first key event, milliseconds.
const ACTION_MS: f64 = 1_200.0;
/// The real time for reading a callout: per character, at least and at most, in milliseconds.
const CHARACTER_MS: f64 = 36.0;
const READING_MS_MIN: f64 = 1_500.0;
const READING_MS_MAX: f64 = 3_000.0;
/// The largest cluster that is paced, in nodes. Looking ahead doubles the work of simulating.
const NODES_MAX: usize = 100;

/// How playback departs from the chosen speed at the cursor.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Pacing"))]
#[non_exhaustive]
pub struct PacingRow {
    /// The multiple of the chosen speed at which the latest frame played.
    pub factor: f64,
    /// The callout of the key event on which playback dwells.
    pub callout: Option<String>,
    /// The callout of a famous failure's last frame, while the cursor is there.
    pub ending: Option<String>,
}

/// The state of an unbroken stretch of playback. An action, a step or a seek begins a new one.
pub(super) struct Pacer {
    /// Where its latest frame left the cursor.
    place: Place,
    lookahead: Lookahead,
    /// The event on which it dwells.
    pub(super) callout: Option<MomentCallout>,
    /// The real time that remains to read the sentence of that event, or else of the reader's action, milliseconds.
    reading_ms: f64,
    /// True from a fault or a repair until the next key event.
    awaits_effect: bool,
    /// The time of a famous failure's last frame, into which playback eases as into a key event.
    end_us: Option<u64>,
    factor: f64,
}

#[derive(Clone, Copy, PartialEq)]
struct Place {
    branch: BranchId,
    position: u64,
    at_us: u64,
}

impl Playback {
    /// Sets whether a playground's playback slows down at key events and hurries through waiting. It is off at first.
    pub fn set_pacing(&mut self, on: bool) {
        let RunKind::Playground(playground) = self.run.run_kind_mut() else { return };
        playground.is_paced = on;
        if !on {
            self.transport.pacer = None;
        }
    }

    /// The effect of [`set_pacing`](Playback::set_pacing) at the cursor.
    pub fn pacing(&self) -> PacingRow {
        let famous_failure = FamousFailures::of(&self.run).ended().filter(|_| !self.run.hides_answers());
        let ending = famous_failure.and_then(|famous_failure| Some(famous_failure.callout(self.run.lang())?.0.to_owned()));
        let Some(pacer) = self.pacer() else { return PacingRow { factor: 1.0, callout: None, ending } };
        let told = if self.run.hides_answers() { None } else { pacer.callout.as_ref() };
        PacingRow {
            factor: pacer.factor,
            callout: told.and_then(|callout| MomentWriter::of(&self.run).meaning_of(&callout.key_event)),
            ending,
        }
    }

    /// The pacer, unless something else has moved the cursor since its latest frame.
    pub(super) fn pacer(&self) -> Option<&Pacer> {
        self.transport.pacer.as_ref().filter(|pacer| pacer.place == Place::of(self.run.session()))
    }

    /// Plays one frame, and pauses if that is the last one of a famous failure.
    pub(super) fn play_up_to_famous_failure_end(&mut self, elapsed_ms: f64, spent: Spent<'_>) -> TickRow {
        let end_us = FamousFailures::of(&self.run).end_ahead_us();
        let mut row = self.play_frame(elapsed_ms, end_us, spent);
        let cursor = self.run.session().cursor();
        if end_us == Some(cursor.moment.at_us) {
            // A key event ends a frame, even if more happens at its instant.
            self.run.session_mut().seek_time(cursor.moment.at_us);
            row.events += self.run.session().cursor().position - cursor.position;
            row.paused_by.get_or_insert(PausedBy::Goal);
            self.transport.playing = false;
        }
        row
    }

    /// The result has a story only if the frame has reached a key event or a recorded action.
    fn play_frame(&mut self, elapsed_ms: f64, end_us: Option<u64>, spent: Spent<'_>) -> TickRow {
        let limit_us = end_us.unwrap_or(u64::MAX);
        let Some(mut pacer) = self.take_pacer() else {
            return self.transport.play(&mut self.run, Stride { elapsed_ms, limit_us, position_max: u64::MAX }, spent);
        };
        pacer.end_us = end_us;
        let actions_before = self.run.session().player().next_intervention();
        let mut row = match pacer.stride(elapsed_ms, self.transport.speed, is_in_outage(&self.run)) {
            Some(stride) => {
                self.transport.play(&mut self.run, Stride { limit_us: stride.limit_us.min(limit_us), ..stride }, spent)
            }
            None => TickRow { moved: true, ..TickRow::default() },
        };
        pacer.place = Place::of(self.run.session());
        if let Some(key_event) = pacer.lookahead.take_at(pacer.place.position) {
            row.story = MomentWriter::of(&self.run).caption_of(&key_event);
            pacer.dwell(MomentWriter::of(&self.run).meaning_of(&key_event), key_event);
        } else if self.run.session().player().next_intervention() != actions_before {
            row.story = finish_press(&mut self.run, pacer.lookahead.player().clone(), actions_before);
            row.events += self.run.session().cursor().position - pacer.place.position;
            // A replayed press gets as much time as when it was made.
            pacer = Pacer::new(&self.run);
        }
        self.transport.pacer = Some(pacer);
        row
    }

    /// The pacer for the next frame; `None` if that plays at the chosen speed.
    fn take_pacer(&mut self) -> Option<Pacer> {
        let RunKind::Playground(playground) = self.run.run_kind() else { return None };
        if !playground.is_paced || self.transport.by_event || self.run.session().run().cluster().nodes() > NODES_MAX {
            return None;
        }
        match self.transport.pacer.take() {
            Some(pacer) if pacer.place == Place::of(self.run.session()) => Some(pacer),
            _ => Some(Pacer::new(&self.run)),
        }
    }
}

/// Plays the other actions of the press that began with the one at this index, and returns its caption. `before` is the run
/// before that press.
fn finish_press(run: &mut OpenRun, mut before: Player, first: usize) -> Option<EventRow> {
    let script = run.interventions()[first..].to_vec();
    before.advance_to(script[0].at.at_us, &[]);
    // A famous failure's step is one press, however many actions it has.
    let step_length =
        FamousFailures::of(run).current().map(|_| script.partition_point(|done| done.at.at_us == script[0].at.at_us));
    let press = &script[..step_length.unwrap_or_else(|| press_length(run, &before, &script))];
    while run.session().player().next_intervention() < first + press.len() && run.session_mut().step() == Stop::Reached {}
    let branch = run.session().cursor().branch;
    let taken = press.iter().filter(|done| !run.session().branch_tree().is_missed_on(branch, done.n));
    let actions = Vec::from_iter(taken.map(|done| done.action.clone()));
    let mut row = EventRow { is_major: true, ..run.event_log().latest().filter(|_| !actions.is_empty())? };
    if press.len() > 1 {
        let mut moment = MomentWriter::of(run).press_moment(&actions, [&before, run.session().player()], &mut Vec::new())?;
        MomentWriter::of(run).retell_as_ordered(&mut moment);
        row.text = moment.sentence();
    }
    Some(row)
}

fn is_in_outage(run: &OpenRun) -> bool {
    let now_us = run.session().cursor().moment.at_us;
    let changes = run.session().log().service_changes(run.focus());
    let begun = changes.partition_point(|change| change.at_us <= now_us);
    changes[..begun].last().is_some_and(|change| change.state.is_outage())
}

impl Pacer {
    fn new(run: &OpenRun) -> Pacer {
        let session = run.session();
        let place = Place::of(session);
        let done = &session.branch_tree().script_on(place.branch)[..session.player().next_intervention()];
        let just_done = done.last().filter(|last| last.at.at_us == place.at_us);
        Pacer {
            place,
            lookahead: Lookahead::new(run),
            callout: None,
            reading_ms: if just_done.is_some() { ACTION_MS } else { 0.0 },
            awaits_effect: just_done.is_some_and(|last| !matches!(last.action, Action::Request { .. })),
            end_us: None,
            factor: 1.0,
        }
    }

    fn dwell(&mut self, meaning: Option<String>, key_event: KeyEvent) {
        let reading_ms = meaning.map_or(READING_MS_MAX, |meaning| CHARACTER_MS * meaning.chars().count() as f64);
        self.reading_ms = reading_ms.clamp(READING_MS_MIN, READING_MS_MAX);
        self.callout = Some(MomentCallout::of(key_event));
        self.awaits_effect = false;
    }

    /// How far the next frame plays; `None` if no time passes in it.
    fn stride(&mut self, elapsed_ms: f64, speed: f64, is_in_outage: bool) -> Option<Stride> {
        let now_us = self.place.at_us;
        self.lookahead.look_ahead(now_us, speed);
        self.reading_ms -= elapsed_ms;
        if self.reading_ms <= 0.0 {
            self.callout = None;
        }
        self.factor = self.wanted_factor(speed, is_in_outage).min(self.factor + elapsed_ms / RISE_MS);
        let limit_us = match (&self.callout, self.lookahead.next()) {
            // No event happens during a sentence, so the picture keeps showing what it says.
            (Some(told), _) => told.key_event.next_us.checked_sub(1)?,
            (None, Some(next)) if self.reading_ms > 0.0 => next.event.at_us.checked_sub(1)?,
            (None, Some(next)) => next.event.at_us,
            (None, None) => self.lookahead.action_us().or(self.lookahead.unknown_from_us().checked_sub(1))?,
        };
        if limit_us < now_us {
            return None;
        }
        Some(Stride { elapsed_ms: elapsed_ms * self.factor, limit_us, position_max: self.lookahead.position_max() })
    }

    fn wanted_factor(&self, speed: f64, is_in_outage: bool) -> f64 {
        let distance_to = |at_us: u64| at_us.saturating_sub(self.place.at_us) as f64 / speed;
        if let Some(told) = &self.callout {
            return DWELL_FACTOR.min(distance_to(told.key_event.next_us) / self.reading_ms);
        }
        let next_us = self.lookahead.next().map(|next| next.event.at_us).or(self.lookahead.action_us());
        let Some(next_us) = next_us.into_iter().chain(self.end_us).min() else { return 1.0 };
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
