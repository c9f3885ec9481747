//! Chooses the caption, one sentence at a time.

use super::Narrator;
use crate::board::controls::SystemControls;
use crate::press::{Pressed, sentence};
use crate::run::kind::IntroductionRow;
use netsplit_base::{Level, NodeId, RunSide};
use netsplit_shared_views::rows::{EventRow, VerdictRow};
use netsplit_sim::plan::Action;
use netsplit_words as words;
use serde::Serialize;

/// How long a caption stays at least during playback, in real milliseconds.
const ROUTINE_MS: f64 = 1500.0;
/// The same for a key event, an action or a violation. It is long enough for a screen reader to announce the caption.
const MAJOR_MS: f64 = 2500.0;
/// How many story events of a frame are searched for a key event.
const FRAME_EVENTS_MAX: usize = 8;

/// The sentence below the picture.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Caption {
    pub text: String,
    /// The event that it tells.
    pub event: Option<EventRow>,
    /// The violation that it tells.
    pub verdict: Option<VerdictRow>,
    /// The time that it is about, if it describes the state of the run.
    pub at_us: Option<u64>,
    /// Whether it is a famous failure's result, which the panel shows. Only screen readers get it from the caption.
    pub is_result: bool,
}

/// A caption that the page has worded, such as what a click did. Its other fields are those of [`Caption`].
#[derive(Clone, Debug, Default)]
pub struct PageCaption {
    pub text: String,
    /// The index of the event that it tells.
    pub event: Option<u64>,
    /// The property whose violation it tells.
    pub property: Option<String>,
    pub at_us: Option<u64>,
    pub is_result: bool,
}

/// The caption that the page shows, and what decides when it gives way.
#[derive(Default)]
pub(super) struct Captions {
    pub(super) current: Caption,
    /// Whether the page has yet to get it.
    is_new: bool,
    /// Whether it tells the reader's own action.
    is_action: bool,
    /// Whether it stays while the run plays to the next step.
    pub(super) is_kept: bool,
    /// Whether a story event has been played since it appeared.
    is_behind: bool,
    /// The real time until which it is being read.
    unread_until_ms: f64,
    /// The real time of the current call.
    pub(super) now_ms: f64,
    /// The index of the last story event that was played or told.
    played: u64,
    /// The number of violations that need no telling.
    violations: usize,
    hold: Hold,
}

/// The events that may replace the caption after a press.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Hold {
    /// All of them.
    #[default]
    None,
    /// Only key events.
    ForKeyEvents,
    /// Only the news of this client, which has sent the request.
    ForClient(NodeId),
}

impl Captions {
    fn show(&mut self, caption: Caption) {
        let is_major = caption.verdict.is_some() || caption.event.as_ref().is_some_and(|event| event.is_major);
        self.unread_until_ms = self.now_ms + if is_major { MAJOR_MS } else { ROUTINE_MS };
        self.current = caption;
        self.is_new = true;
        self.is_action = false;
        self.is_kept = false;
        self.is_behind = false;
    }

    pub(super) fn take_new(&mut self) -> Option<Caption> {
        std::mem::take(&mut self.is_new).then(|| self.current.clone())
    }

    pub(super) fn is_overtaken(&self) -> bool {
        self.is_behind && !self.is_action && self.current.event.as_ref().is_some_and(|event| !event.is_major)
    }

    fn gives_way_to(&self, event: &EventRow) -> bool {
        match self.hold {
            Hold::None => true,
            Hold::ForKeyEvents => event.is_major,
            Hold::ForClient(client) => event.is_major && (event.node == Some(client) || event.elects),
        }
    }

    fn has_been_read(&self) -> bool {
        self.now_ms >= self.unread_until_ms
    }

    /// The key event whose caption still needs time to be read. Readers know their own action.
    pub(super) fn unread_event(&self) -> Option<&EventRow> {
        self.current.event.as_ref().filter(|event| event.is_major && !self.is_action && !self.has_been_read())
    }
}

impl Narrator<'_> {
    /// Shows a sentence that tells no event.
    pub(crate) fn say(&mut self, text: String) {
        self.playback.narrator.captions.show(Caption { text, ..Caption::default() });
    }

    /// Sets whether the caption stays while the run plays to the next step.
    pub(crate) fn keep_caption(&mut self, is_kept: bool) {
        self.playback.narrator.captions.is_kept = is_kept;
    }

    /// Keeps the caption of a press, and then that of its result, until something else of weight happens.
    pub(crate) fn hold_caption(&mut self, pressed: &Pressed) {
        self.playback.narrator.captions.hold = match pressed.actions.last() {
            Some(Action::Request { client, .. }) => Hold::ForClient(*client),
            _ => Hold::ForKeyEvents,
        };
    }

    /// Follows a frame whose story event is `newest`. A key event is usually told at once. Otherwise the caption moves on to the
    /// newest event once it has been read. No sentence waits for its turn, because the picture would have moved on.
    pub(super) fn follow_frame(&mut self, newest: Option<EventRow>) {
        let Some(newest) = newest else {
            if self.playback.narrator.captions.has_been_read() {
                self.tell_newest();
            }
            return;
        };
        let played = newest.n;
        let event = self.key_event_up_to(newest);
        if !self.playback.narrator.captions.gives_way_to(&event) {
            self.playback.narrator.captions.played = played;
            return;
        }
        // A held caption does not catch up later, so what passes the hold is told at once.
        let is_held = self.playback.narrator.captions.hold != Hold::None;
        if is_held || self.playback.narrator.captions.has_been_read() || self.interrupts(&event) {
            self.tell(event);
        } else if self.playback.narrator.captions.current.event.as_ref().is_none_or(|told| told.n != event.n) {
            self.playback.narrator.captions.is_behind = true;
        }
        self.playback.narrator.captions.played = played;
    }

    /// The last key event of a frame, or else its newest event. In a playground, the tick has already chosen.
    fn key_event_up_to(&self, newest: EventRow) -> EventRow {
        if newest.is_major || self.playback.run.run_kind().is_live() {
            return newest;
        }
        let recent = self.playback.run.event_log().recent(Level::Story, FRAME_EVENTS_MAX);
        recent.into_iter().rfind(|event| event.is_major && event.n > self.playback.narrator.captions.played).unwrap_or(newest)
    }

    /// A lesson's violation is read first. Equal events share a sentence, but a second leader or a second action is news.
    fn interrupts(&self, event: &EventRow) -> bool {
        if !event.is_major
            || (self.playback.narrator.captions.current.verdict.is_some() && !self.playback.run.run_kind().is_live())
        {
            return false;
        }
        let is_equal = self.playback.narrator.captions.unread_event().is_some_and(|unread| unread.key == event.key);
        !is_equal || event.elects || is_action(event)
    }

    /// Catches up with the picture, unless that would hide a key event such as the refusal of a forgery.
    pub(super) fn tell_newest(&mut self) {
        if self.playback.narrator.captions.is_behind
            && self.playback.narrator.captions.hold == Hold::None
            && self.playback.narrator.captions.unread_event().is_none()
            && let Some(event) = self.playback.run.event_log().recent(Level::Story, 1).pop()
        {
            self.tell(event);
        }
    }

    fn tell(&mut self, event: EventRow) {
        self.playback.narrator.captions.played = event.n;
        if self.playback.run.hides_answers() {
            return self.say(String::new());
        }
        self.playback.narrator.captions.show(Caption {
            text: event.text.clone(),
            at_us: Some(event.at_us),
            event: Some(event),
            ..Caption::default()
        });
    }

    /// Tells a press, whose caption may say more than its last event.
    pub(crate) fn tell_press(&mut self, pressed: &Pressed) {
        if let Some(event) = &pressed.event {
            self.tell(event.clone());
            self.playback.narrator.captions.current.text.clone_from(&pressed.caption);
            self.playback.narrator.captions.is_action = true;
            self.playback.narrator.captions.unread_until_ms = self.playback.narrator.captions.now_ms + MAJOR_MS;
        } else if !pressed.caption.is_empty() {
            self.say(pressed.caption.clone());
        }
        // No playback follows that would report a violation.
        if SystemControls::of(&self.playback.run).by_hand() == Some(true) {
            self.tell_new_violation();
        }
    }

    pub(crate) fn tell_latest(&mut self, level: Level) {
        self.playback.narrator.captions.hold = Hold::None;
        match self.playback.run.event_log().recent(level, 1).pop() {
            Some(event) => self.tell(event),
            None => self.say(String::new()),
        }
        self.skip_violations();
    }

    pub(super) fn tell_step(&mut self) {
        if let Some(event) = self.playback.run.event_log().latest() {
            self.tell(event);
        }
        self.tell_new_violation();
    }

    pub(super) fn tell_no_step(&mut self) {
        self.say(self.quiet_text().to_owned());
        self.tell_new_violation();
    }

    /// A run that waits for the reader keeps its last event's sentence, which is the result of the reader's action.
    pub(super) fn tell_quiet(&mut self) {
        let mut text = self.quiet_text().to_owned();
        if IntroductionRow::of(&self.playback.run).is_some() {
            self.tell_latest(Level::Story);
            text = format!("{} {text}", self.playback.narrator.captions.current.text).trim_start().to_owned();
        }
        self.say(text);
    }

    fn quiet_text(&self) -> &'static str {
        let key = if self.playback.run.is_recording() {
            "playback.recording-ends"
        } else if SystemControls::of(&self.playback.run).by_hand() == Some(true)
            && !self.playback.run.session().run().brief_messages().is_empty()
        {
            "playback.needs-delivery"
        } else if IntroductionRow::of(&self.playback.run).is_some() {
            "playback.needs-action"
        } else {
            "playback.quiet"
        };
        words::word(self.playback.run.lang(), key)
    }

    /// The lesson's sentence comes first, then a violation by the last event, and then that event.
    pub(super) fn tell_linked_moment(&mut self) {
        self.tell_latest(Level::Everything);
        let last = self.playback.cursor().event.checked_sub(1);
        let is_by_last =
            |verdict: &VerdictRow| last.is_some() && verdict.evidence.as_ref().is_some_and(|seen| seen.event_n == last);
        if let Some((_, verdict)) = self.violations(None).iter().find(|(_, verdict)| is_by_last(verdict)) {
            self.tell_violation(Some(verdict.property), None);
        }
        self.tell_picture();
    }

    /// A finished lesson closes with what was measured. That replaces a checker's sentence, but keeps the way to the evidence.
    pub(crate) fn tell_picture(&mut self) {
        if self.playback.run.hides_answers() {
            return;
        }
        let text = self.playback.story().and_then(|story| story.caption);
        let challenge = if self.playback.run.steps().goal_reached() { self.playback.run.challenge() } else { None };
        let is_over = match &challenge {
            Some(challenge) => challenge.status == "solved",
            None => self.is_at_lessons_ending(),
        };
        if is_over && let Some(property) = self.violated_subject() {
            self.tell_violation(Some(property), text);
        } else if let Some(challenge) = challenge {
            self.say(challenge.sentence);
        } else if let Some(text) = text.filter(|text| !text.is_empty()) {
            self.playback.narrator.captions.show(Caption {
                text,
                at_us: Some(self.playback.cursor().at_us),
                ..Caption::default()
            });
        }
    }

    pub(super) fn is_at_lessons_ending(&mut self) -> bool {
        self.playback.story().and_then(|story| story.ending).is_some_and(|ending| ending.event == self.playback.cursor().event)
    }

    /// The property that the lesson or else the caption is about, if it is violated.
    fn violated_subject(&self) -> Option<&'static str> {
        let told = self.playback.narrator.captions.current.verdict.as_ref().map(|verdict| verdict.property);
        let subject = self.playback.run.lesson().and_then(|lesson| lesson.violates()).or(told)?;
        Some(self.violations(Some(subject)).first()?.1.property)
    }

    /// In a pair, it also moves the focus to the violation's run.
    pub(super) fn tell_violation(&mut self, property: Option<&str>, text: Option<String>) {
        self.skip_violations();
        // Of simultaneous violations, the one listed first is told.
        let violations = self.violations(property).into_iter().rev();
        let latest = violations.max_by_key(|(_, verdict)| verdict.evidence.as_ref().map(|seen| (seen.at_us, seen.event_n)));
        let Some((which, verdict)) = latest else { return };
        self.playback.run.set_focus(which);
        let text = text.unwrap_or_else(|| verdict.text.clone());
        self.playback.narrator.captions.show(Caption { text, verdict: Some(verdict), ..Caption::default() });
    }

    pub(super) fn tell_new_violation(&mut self) {
        if self.violation_count() > self.playback.narrator.captions.violations {
            self.tell_violation(None, None);
        }
    }

    pub(super) fn skip_violations(&mut self) {
        self.playback.narrator.captions.violations = self.violation_count();
    }

    pub(super) fn violation_count(&self) -> usize {
        self.violations(None).len()
    }

    /// The violations of one property or of all, in both runs of a pair. There are none while the answers are hidden.
    fn violations(&self, property: Option<&str>) -> Vec<(RunSide, VerdictRow)> {
        let mut violations = Vec::new();
        if self.playback.run.hides_answers() {
            return violations;
        }
        for &which in self.playback.run.sides() {
            for verdict in self.playback.run.with_focus(which, || self.playback.run.checks().verdicts()) {
                if verdict.status == "violated" && property.is_none_or(|property| property == verdict.property) {
                    violations.push((which, verdict));
                }
            }
        }
        violations
    }

    pub(super) fn tell_for_page(&mut self, caption: PageCaption) {
        let PageCaption { text, event, property, at_us, is_result } = caption;
        let event = event.and_then(|n| self.event(n));
        let verdict = property.and_then(|property| self.violation_of(&property));
        self.playback.narrator.captions.show(Caption { text, event, verdict, at_us, is_result });
    }

    /// A property's violation, in the focused run if both runs of a pair have one.
    fn violation_of(&self, property: &str) -> Option<VerdictRow> {
        let focus = self.playback.run.focus();
        let (_, verdict) = self.violations(Some(property)).into_iter().max_by_key(|(which, _)| *which == focus)?;
        Some(verdict)
    }

    fn event(&mut self, n: u64) -> Option<EventRow> {
        self.playback.run.events(n..n.saturating_add(1)).pop()
    }

    pub(super) fn retell(&mut self) {
        let Caption { text, event, verdict, .. } = std::mem::take(&mut self.playback.narrator.captions.current);
        if let Some(verdict) = verdict {
            self.tell_violation(None, None);
            if verdict.text != text {
                self.tell_picture();
            }
            return;
        }
        match event.and_then(|told| self.event(told.n)) {
            Some(event) => self.tell(event),
            None => self.tell_latest(Level::Story),
        }
        self.retell_press();
    }

    /// If the caption tells only the last action of a press, it gives way to the lesson's sentence or to a list of all.
    fn retell_press(&mut self) {
        let Some(at_us) =
            self.playback.narrator.captions.current.event.as_ref().filter(|event| is_action(event)).map(|event| event.at_us)
        else {
            return;
        };
        let branch = self.playback.run.session().cursor().branch;
        let mut titles = Vec::new();
        for done in self.playback.run.interventions() {
            if done.at.at_us == at_us && !self.playback.run.session().branch_tree().is_missed_on(branch, done.n) {
                titles.push(sentence(self.playback.run.labels().action_title(&done.action)));
            }
        }
        if titles.len() > 1 {
            self.playback.narrator.captions.current.text =
                self.playback.story().and_then(|story| story.caption).unwrap_or_else(|| titles.join(" "));
        }
    }
}

fn is_action(event: &EventRow) -> bool {
    event.key.starts_with("world.")
}
