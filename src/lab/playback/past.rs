//! The focused run's trace, as the views of systems read it.

use super::Playback;
use crate::base::{EventId, NodeId, Note, RunSide};
use crate::sim::plan::{Action, ClockPlan};
use crate::sim::trace::Event;
use crate::systems::past::Trace;
use crate::timeline::MarkShape;
use std::ops::Range;

impl Playback {
    /// The event as it would be in a single run; `None` if it belongs to the other run of a pair.
    fn of_focus(&self, event: &Event) -> Option<Event> {
        (event.id.which() == self.focus()).then(|| Event { id: event.id.in_run(RunSide::First), ..*event })
    }
}

impl Trace for Playback {
    fn position_at(&self, at_us: u64) -> u64 {
        self.session.position_at(at_us).min(self.session.cursor().position)
    }

    fn visit(&self, positions: Range<u64>, visit: &mut dyn FnMut(&Event, &[Note])) {
        self.session.visit(positions, |event, notes| {
            if let Some(event) = self.of_focus(event) {
                visit(&event, notes);
            }
        });
    }

    fn time_of(&self, id: EventId) -> Option<u64> {
        Some(self.session.event(self.session.find(id.some()?.in_run(self.focus()))?)?.at_us)
    }

    fn faults(&self) -> Vec<Event> {
        let cursor = self.session.cursor().position;
        let marks = self.session.marks();
        let faults = marks.iter().filter(|mark| matches!(mark.shape, MarkShape::Fault | MarkShape::Intervention));
        // An action reaches both runs of a pair, and has its mark in the first.
        faults.filter(|mark| mark.position < cursor && mark.event.id.which() == RunSide::First).map(|mark| mark.event).collect()
    }

    fn milestones(&self) -> Box<dyn Iterator<Item = (NodeId, &Note)> + '_> {
        Box::new(
            self.session.marks_backward().filter_map(|mark| Some((self.of_focus(&mark.event)?.node()?, mark.note.as_ref()?))),
        )
    }

    fn action(&self, event: &Event) -> Option<Action> {
        self.action_of(event)
    }

    fn clocks(&self) -> Vec<ClockPlan> {
        self.session.plan().clocks
    }

    fn lanes(&self) -> Vec<NodeId> {
        self.scenario.as_ref().map(|scenario| scenario.lesson.lanes.clone()).unwrap_or_default()
    }
}
