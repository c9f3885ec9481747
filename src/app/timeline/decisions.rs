//! Replays events to learn what their cores decided.
//!
//! The trace keeps no decisions (`Effects::decision`). So they cost nothing until somebody looks at them, and no seek
//! or undo can leave stale ones behind.

use crate::player::{Player, Stepped};
use netsplit_base::Note;
use netsplit_contract::pair;
use netsplit_sim::plan::Intervention;
use netsplit_sim::trace::{Event, NoTrace, Sink};
use netsplit_toolkit::narration_of;

/// An event with all that its core reported: its notes and its decisions, in order.
#[derive(Clone, Debug)]
pub struct Reported {
    /// The event's index on its branch.
    pub n: u64,
    pub event: Event,
    pub notes: Vec<Note>,
    /// How many of the first notes are [observations](netsplit_toolkit::Narration::observations), which are not the core's.
    pub observations: usize,
}

/// The events of a branch from some index on. It ends only if no more events are pending.
pub struct DecisionReplay<'a> {
    player: Player,
    script: &'a [Intervention],
}

impl<'a> DecisionReplay<'a> {
    /// Plays on to just before the event with index `first`.
    pub fn new(mut player: Player, script: &'a [Intervention], first: u64) -> DecisionReplay<'a> {
        player.set_checking(false);
        while player.position() < first && player.step(script, &mut NoTrace) != Stepped::Quiet {}
        player.report_decisions();
        DecisionReplay { player, script }
    }

    /// Adds the system's observations to the notes of the event that has just been executed.
    fn report(&self, n: u64, event: Event, of_core: Vec<Note>) -> Reported {
        let run = pair::part(self.player.run(), event.id.which());
        let mut notes = (narration_of(run).observations)(run, &event, &of_core);
        let observations = notes.len();
        notes.extend(of_core);
        Reported { n, event, notes, observations }
    }
}

impl Iterator for DecisionReplay<'_> {
    type Item = Reported;

    fn next(&mut self) -> Option<Reported> {
        let n = self.player.position();
        let mut notes = Notes(Vec::new());
        loop {
            match self.player.step(self.script, &mut notes) {
                Stepped::Event(event) | Stepped::Acted(event) => return Some(self.report(n, event, notes.0)),
                Stepped::Missed { .. } => {}
                Stepped::Quiet => return None,
            }
        }
    }
}

struct Notes(Vec<Note>);

impl Sink for Notes {
    fn event(&mut self, _: &Event) {}

    fn note(&mut self, note: &Note) {
        self.0.push(*note);
    }
}
