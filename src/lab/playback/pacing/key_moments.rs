//! The key moments of a branch: its actions, the decisive events on which paced playback dwells, and its violations.
//!
//! A [`KeyMomentSearch`] finds them. [`Playback::show_key_moment`] puts a replica there, and returns the words.

use super::key_words::reverses;
use super::scout::{Highlight, Scout};
use crate::playback::{Playback, SLICE, Spent};
use netsplit_base::RunSide;
use netsplit_sim::plan::{Action, Moment};
use netsplit_sim::trace::{Boot, Event};
use netsplit_timeline::MarkShape;
use netsplit_timeline::moving::is_movable;
use netsplit_timeline::outages::lasting;
use netsplit_toolkit::decisive_events;
use netsplit_view::problem::Problem;

/// A place on a branch at which a teller of the run stops.
#[derive(Clone)]
pub(in crate::playback) struct KeyMoment {
    /// The number of events up to and including it.
    pub(in crate::playback) position: u64,
    pub(in crate::playback) at_us: u64,
    pub(in crate::playback) kind: KeyKind,
}

#[derive(Clone)]
pub(in crate::playback) enum KeyKind {
    /// The actions of one press, or the faults of one instant. There is at least one.
    Actions(Vec<TakenAction>),
    Decisive(Box<Highlight>),
    /// The first property that an event violates.
    Violation(&'static str),
    /// A change in what clients get, in a run without decisive events. It may lie between two events.
    Service(RunSide),
}

/// An action of the reader or of the plan.
#[derive(Clone)]
pub(in crate::playback) struct TakenAction {
    /// The index of its event.
    pub(in crate::playback) index: u64,
    pub(in crate::playback) event: Event,
    pub(in crate::playback) action: Action,
    /// The intervention's number, if the reader took it.
    number: Option<u32>,
}

/// Finds the key moments on a replica, in slices. They do not depend on the speed that the reader has chosen.
pub(in crate::playback) struct KeyMomentSearch {
    replica: Playback,
    from: Moment,
    to_us: u64,
    /// The position at `from`, and the scout that has set out from there.
    begun: Option<(u64, Scout)>,
}

impl KeyMomentSearch {
    /// A search of the current branch after `from`, which is usually [`Playback::opening`], up to and at `to_us`.
    pub(in crate::playback) fn new(open: &Playback, from: Moment, to_us: u64) -> Result<KeyMomentSearch, Problem> {
        let mut replica = open.replica()?;
        replica.session.record_service(true);
        replica.seek_moment(from);
        Ok(KeyMomentSearch { replica, from, to_us, begun: None })
    }

    /// The key moments in order, or `None` if the time budget ran out first.
    pub(in crate::playback) fn work(&mut self, spent: Spent<'_>) -> Option<Vec<KeyMoment>> {
        if self.begun.is_none() {
            self.replica.finish_seek(spent)?;
            self.begun = Some((self.replica.session.cursor().position, Scout::new(&self.replica.session)));
            self.replica.seek_time(self.to_us);
        }
        self.replica.finish_seek(spent)?;
        let replica = &self.replica;
        let (first, scout) = self.begun.as_mut()?;
        while scout.unknown_from_us() <= self.to_us {
            let Some(position) = scout.pass(replica.speed, !replica.is_playground()) else { break };
            if position.is_multiple_of(SLICE) && spent(position) {
                return None;
            }
        }
        let mut moments = replica.action_moments(*first);
        for highlight in scout.found() {
            let kind = KeyKind::Decisive(Box::new(highlight.clone()));
            insert(&mut moments, KeyMoment { position: highlight.position, at_us: highlight.event.at_us, kind });
        }
        replica.add_violations(&mut moments, *first);
        let is_paced = replica.is_playground() && !decisive_events(replica.session.run().info().id).is_empty();
        if scout.found().is_empty() && !is_paced {
            replica.add_service_changes(&mut moments, self.from.at_us, self.to_us);
        }
        Some(moments)
    }
}

impl Playback {
    /// All actions up to the cursor. The event of a restart or of a triggered item does not name its action.
    fn taken_actions(&self) -> Vec<TakenAction> {
        let branch = self.session.cursor().branch;
        let mut script = self.interventions.iter().filter(|done| !self.session.is_missed_on(branch, done.n));
        let mut own = self.session.marks().into_iter().filter(|mark| mark.shape == MarkShape::Intervention).peekable();
        let faults: Vec<&(u64, Event)> = self.session.faults_backward().collect();
        let mut taken = Vec::new();
        for &(index, event) in faults.into_iter().rev() {
            if own.next_if(|mark| mark.position == index).is_some() {
                let Some(done) = script.next() else { break };
                taken.push(TakenAction { index, event, action: done.action.clone(), number: Some(done.n) });
            } else if let Some(action) = self.action_of(&event).or_else(|| restart_of(&event)) {
                taken.push(TakenAction { index, event, action, number: None });
            }
        }
        taken
    }

    /// The position after an action. The second run of a pair executes it in an event of its own.
    fn position_after(&self, TakenAction { index, event, .. }: &TakenAction) -> u64 {
        match self.session.event(index + 1) {
            Some(next) if next.id.which() != event.id.which() && (next.at_us, next.kind) == (event.at_us, event.kind) => {
                index + 2
            }
            _ => index + 1,
        }
    }

    /// The actions from the event with the index `first` up to the cursor.
    fn action_moments(&self, first: u64) -> Vec<KeyMoment> {
        let mut moments: Vec<KeyMoment> = Vec::new();
        for taken in self.taken_actions().into_iter().filter(|taken| taken.index >= first) {
            let position = self.position_after(&taken);
            if let Some(last) = moments.last_mut()
                && let KeyKind::Actions(press) = &mut last.kind
                && !press.iter().any(|earlier| reverses(&earlier.action, &taken.action))
                && self.belong_together(&press[press.len() - 1], &taken)
            {
                press.push(taken);
                last.position = position;
            } else {
                moments.push(KeyMoment { position, at_us: taken.event.at_us, kind: KeyKind::Actions(vec![taken]) });
            }
        }
        moments
    }

    /// A link does not say which actions came from one press, so the faults of one instant count as one too.
    fn belong_together(&self, earlier: &TakenAction, later: &TakenAction) -> bool {
        if earlier.event.at_us != later.event.at_us || earlier.number.is_some() != later.number.is_some() {
            return false;
        }
        let (Some(first), Some(second)) = (earlier.number, later.number) else { return true };
        if is_fault(&earlier.action) && is_fault(&later.action) {
            return true;
        }
        if belongs_to_pause(&earlier.action, &later.action) {
            return true;
        }
        let groups = self.groups.on(self.session.cursor().branch);
        groups.iter().any(|group| group.contains(&first) && group.contains(&second))
    }

    fn add_violations(&self, moments: &mut Vec<KeyMoment>, first: u64) {
        let marks = self.session.marks();
        let mut next = first;
        for &(property, index) in self.session.violated() {
            let Some(mark) = marks.iter().find(|mark| mark.position == index) else { continue };
            if index < next {
                continue;
            }
            next = index + 1;
            // The violation's words include the sentence of its event.
            moments.retain(|known| known.position != next || !matches!(known.kind, KeyKind::Decisive(_)));
            insert(moments, KeyMoment { position: next, at_us: mark.at_us, kind: KeyKind::Violation(property) });
        }
    }

    fn add_service_changes(&self, moments: &mut Vec<KeyMoment>, from_us: u64, to_us: u64) {
        for &which in &RunSide::BOTH[..self.plans.len()] {
            for change in lasting(self.session.service_changes(which)) {
                let at_us = change.at_us;
                if from_us < at_us && at_us <= to_us && moments.iter().all(|known| known.at_us != at_us) {
                    insert(
                        moments,
                        KeyMoment { position: self.session.position_at(at_us), at_us, kind: KeyKind::Service(which) },
                    );
                }
            }
        }
    }
}

fn restart_of(event: &Event) -> Option<Action> {
    if !event.is_restart() || event.id.which() != RunSide::First {
        return None;
    }
    Some(Action::Restart { node: event.node()?, empty: matches!(event.boot(), Some(Boot::EmptyDisk)) })
}

fn is_fault(action: &Action) -> bool {
    is_movable(action) && !matches!(action, Action::Request { .. } | Action::Choose(_) | Action::Message { .. })
        || action.emptied_link().is_some()
}

/// To pause a client just before it sends, the board holds its link, makes the request and pauses it. Its repair releases the link.
fn belongs_to_pause(earlier: &Action, later: &Action) -> bool {
    match (earlier, later) {
        (Action::Hold(links), Action::Request { client, .. }) => links.iter().any(|(from, _)| from == client),
        (Action::Request { client, .. }, Action::Pause(paused)) => client == paused,
        (Action::Release(_), Action::Resume(_)) => true,
        _ => false,
    }
}

/// Inserts a moment after all that are not later.
fn insert(moments: &mut Vec<KeyMoment>, moment: KeyMoment) {
    let index = moments.partition_point(|known| (known.at_us, known.position) <= (moment.at_us, moment.position));
    moments.insert(index, moment);
}
