//! The places of a branch's key moments, before they have words.

use super::lookahead::KeyEvent;
use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_sim::plan::Action;
use netsplit_sim::trace::{Boot, Event};
use netsplit_timeline::MarkShape;
use netsplit_timeline::outages::{ServiceChange, lasting};
use netsplit_timeline::steps::Point;

/// Finds the places of the actions, violations and changes of service that lie before the cursor.
#[derive(Clone, Copy)]
pub(super) struct PlaceFinder<'a> {
    run: &'a OpenRun,
}

/// A key moment without its words. `point` is just after it.
pub(super) struct Place {
    pub(super) point: Point,
    pub(super) found: Found,
}

pub(super) enum Found {
    /// The adjacent actions of one instant. They are all planned, or all the reader's.
    Actions(Vec<TakenAction>),
    KeyEvent(Box<KeyEvent>),
    Violation(&'static str),
    Service(RunSide),
}

pub(super) struct TakenAction {
    /// The index of its event.
    pub(super) index: u64,
    pub(super) event: Event,
    pub(super) action: Action,
    pub(super) is_planned: bool,
}

impl<'a> PlaceFinder<'a> {
    pub(super) fn of(run: &'a OpenRun) -> PlaceFinder<'a> {
        PlaceFinder { run }
    }

    /// All actions up to the cursor. The event of a restart or of a triggered item does not name its action.
    fn taken_actions(&self) -> Vec<TakenAction> {
        let branch = self.run.session().cursor().branch;
        let mut script =
            self.run.interventions().iter().filter(|done| !self.run.session().branch_tree().is_missed_on(branch, done.n));
        let mut own =
            self.run.session().log().marks().into_iter().filter(|mark| mark.shape == MarkShape::Intervention).peekable();
        let faults: Vec<&(u64, Event)> = self.run.session().log().faults_backward().collect();
        let mut taken = Vec::new();
        for &(index, event) in faults.into_iter().rev() {
            if own.next_if(|mark| mark.position == index).is_some() {
                let Some(done) = script.next() else { break };
                taken.push(TakenAction { index, event, action: done.action.clone(), is_planned: false });
            } else if let Some(action) = self.run.event_log().action_of(&event).or_else(|| restart_of(&event)) {
                taken.push(TakenAction { index, event, action, is_planned: true });
            }
        }
        taken
    }

    /// The position after an action. The second run of a pair executes it in an event of its own.
    pub(crate) fn position_after(&self, TakenAction { index, event, .. }: &TakenAction) -> u64 {
        match self.run.session().log().event(index + 1) {
            Some(next) if next.id.which() != event.id.which() && (next.at_us, next.kind) == (event.at_us, event.kind) => {
                index + 2
            }
            _ => index + 1,
        }
    }

    /// The actions from the event with the index `first` up to the cursor.
    pub(crate) fn action_places(&self, first: u64) -> Vec<Place> {
        let mut places: Vec<Place> = Vec::new();
        for taken in self.taken_actions().into_iter().filter(|taken| taken.index >= first) {
            let point = Point { position: self.position_after(&taken), at_us: taken.event.at_us };
            if let Some(Place { point: end, found: Found::Actions(earlier) }) = places.last_mut()
                && end.at_us == point.at_us
                && earlier[0].is_planned == taken.is_planned
            {
                earlier.push(taken);
                *end = point;
            } else {
                places.push(Place { point, found: Found::Actions(vec![taken]) });
            }
        }
        places
    }

    pub(crate) fn add_violations(&self, places: &mut Vec<Place>, first: u64) {
        let marks = self.run.session().log().marks();
        let mut next = first;
        for &(property, index) in self.run.session().log().violated() {
            let Some(mark) = marks.iter().find(|mark| mark.position == index) else { continue };
            if index < next {
                continue;
            }
            next = index + 1;
            // The violation's words include the sentence of its event.
            places.retain(|known| known.point.position != next || !matches!(known.found, Found::KeyEvent(_)));
            places.push(Place { point: Point { position: next, at_us: mark.at_us }, found: Found::Violation(property) });
        }
    }

    pub(crate) fn add_service_changes(&self, places: &mut Vec<Place>, from_us: u64, to_us: u64) {
        for &which in self.run.sides() {
            for ServiceChange { at_us, .. } in lasting(self.run.session().log().service_changes(which)) {
                if from_us < at_us && at_us <= to_us && places.iter().all(|known| known.point.at_us != at_us) {
                    let point = Point { position: self.run.session().log().position_at(at_us), at_us };
                    places.push(Place { point, found: Found::Service(which) });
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
