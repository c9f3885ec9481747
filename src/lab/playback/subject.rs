//! Keeps a playground's caption on the reader's latest action until its effect is over.
//!
//! An event counts as an effect if the action caused it, if it belongs to an election, or if its kind did not occur shortly before
//! the action. All others are steady traffic. They wait until the action and its last effect have been read, and its request has ended.

use super::Playback;
use super::kind::RunKind;
use crate::base::Level;
use crate::sim::trace::{Event, EventKind};
use crate::view::rows::EventRow;

/// The real time for which an action or its effect stays the subject, milliseconds.
const READING_MS: f64 = 4_000.0;
/// The number of story events that show what is usual, and the most that one tick reads.
const EVENTS_MAX: usize = 32;
/// The longest chain of causes between an action and its effect.
const CAUSES_MAX: usize = 16;
/// The number of latest operations among which the reader's request is searched.
const OPERATIONS_MAX: usize = 32;

/// The reader's latest action.
pub(super) struct Subject {
    position: u64,
    event: Event,
    /// The keys of the sentences that are no news.
    usual: Vec<&'static str>,
    /// The time of the action or of its last effect, microseconds.
    told_us: u64,
    /// The newest event that has had to wait.
    withheld: Option<u64>,
}

impl Playback {
    /// The virtual time that passes while a result is read, microseconds.
    pub(super) fn reading_us(&self) -> u64 {
        (READING_MS * self.speed) as u64
    }

    /// The event that a playground's caption tells after a tick that began at position `from`. An `update` on the reader's request
    /// comes first, and the `newest` story event last.
    pub(super) fn story_on_subject(&mut self, from: u64, update: Option<EventRow>, newest: Option<EventRow>) -> Option<EventRow> {
        let Some(mut subject) = self.take_subject() else { return update.or(newest) };
        let effect = if newest.is_some() { self.newest_effect(&mut subject, from) } else { None };
        let story = if let Some(effect) = update.or(effect) {
            subject.told_us = effect.at_us;
            subject.withheld = None;
            Some(effect)
        } else {
            if let Some(traffic) = newest {
                subject.withheld = Some(traffic.n);
            }
            self.release_withheld(&mut subject)
        };
        if let RunKind::Playground(playground) = &mut self.kind {
            playground.subject = Some(subject);
        }
        story
    }

    /// Takes the routine event that was withheld to keep the caption on the reader's latest action, `subject`, and returns its
    /// row. Continuous playback keeps withholding it (`None`) until the caption could be read and the action's request has
    /// ended. An event that does not lie between the action and the cursor is discarded.
    fn release_withheld(&self, subject: &mut Subject) -> Option<EventRow> {
        let n = subject.withheld?;
        let cursor = self.session.cursor();
        let is_stale = n <= subject.position || n >= cursor.position;
        if is_stale {
            subject.withheld = None;
            return None;
        }
        let plays_continuously = self.playing && !self.by_event;
        let is_unread = cursor.moment.at_us.abs_diff(subject.told_us) < self.reading_us();
        if plays_continuously && (is_unread || self.is_unanswered(&subject.event)) {
            return None;
        }
        subject.withheld = None;
        self.event(n)
    }

    /// The subject at the cursor: the known one, unless an action, a seek or an undo has changed it.
    fn take_subject(&mut self) -> Option<Subject> {
        let RunKind::Playground(playground) = &mut self.kind else { return None };
        let known = playground.subject.take();
        let &(position, event) = self.session.faults_backward().find(|(_, event)| event.by_hand())?;
        if let Some(known) = known
            && known.position == position
            && known.event == event
        {
            return Some(known);
        }
        let usual = self.recent(Level::Story, EVENTS_MAX).iter().filter(|row| row.n <= position).map(|row| row.key).collect();
        Some(Subject { position, event, usual, told_us: event.at_us, withheld: None })
    }

    /// The newest effect from position `from` onward. A key event outranks later ones.
    fn newest_effect(&self, subject: &mut Subject, from: u64) -> Option<EventRow> {
        let mut newest: Option<EventRow> = None;
        for n in self.session.recent(Level::Story, EVENTS_MAX) {
            if n < from || n <= subject.position {
                continue;
            }
            let Some(row) = self.event(n) else { continue };
            let is_news = !subject.usual.contains(&row.key);
            if is_news {
                subject.usual.push(row.key);
            }
            let is_effect = is_news || row.elects || self.follows_from(n, subject.position);
            let is_outranked = !row.weighty && newest.as_ref().is_some_and(|earlier| earlier.weighty);
            if is_effect && !is_outranked {
                newest = Some(row);
            }
        }
        newest
    }

    /// Whether the event with index `action` is among the nearest causes of the one with index `effect`.
    fn follows_from(&self, effect: u64, action: u64) -> bool {
        let causes = std::iter::successors(Some(effect), |n| self.session.cause(*n));
        causes.take(CAUSES_MAX).any(|n| n == action)
    }

    /// Whether an action is a recent request that is still open.
    fn is_unanswered(&self, action: &Event) -> bool {
        if action.kind != EventKind::Invoked {
            return false;
        }
        let latest = self.session.run().operations(OPERATIONS_MAX);
        latest.iter().any(|it| it.returned_us.is_none() && it.invoked_us == action.at_us && Some(it.client) == action.node())
    }
}
