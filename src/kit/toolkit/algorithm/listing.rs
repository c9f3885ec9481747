//! An algorithm as one plan runs it.

use super::{Algorithm, Case, Handler, Line, is_among};
use netsplit_base::{Note, NoteKind};
use netsplit_sim::plan::Plan;

/// The lines of a system's algorithm under the settings and broken rules of a single run.
#[derive(Clone, Debug)]
pub struct Listing {
    pub algorithm: Algorithm,
    /// The lines whose settings are on.
    in_use: Vec<&'static Line>,
    broken_rules: Vec<&'static str>,
}

/// A line that has decided, with the note that reports it.
#[derive(Clone, Copy, Debug)]
pub struct Decision {
    pub line: &'static Line,
    pub note: Note,
    /// `None` if the note's own sentence tells it.
    pub case: Option<&'static Case>,
}

impl Decision {
    /// Whether the right line would have decided otherwise.
    pub fn deviates(&self) -> bool {
        let values = self.case.and_then(|case| case.expected_and_actual(&self.note));
        values.is_some_and(|(expected, actual)| expected != actual)
    }
}

impl Listing {
    /// It has no lines if the plan's system has no algorithm.
    pub fn of(plan: &Plan) -> Listing {
        let mut listing = Listing { algorithm: Algorithm::NONE, in_use: Vec::new(), broken_rules: Vec::new() };
        let Some(entry) = crate::entry(&plan.system) else { return listing };
        let info = (entry.info)();
        listing.algorithm = entry.algorithm;
        for handler in entry.algorithm.handlers.iter().filter(|handler| handler.needs.are_met(plan, info)) {
            listing.in_use.extend(handler.lines.iter().filter(|line| line.needs.are_met(plan, info)));
        }
        for mutant in info.mutants {
            if plan.mutants.iter().any(|id| id == mutant.id) {
                listing.broken_rules.push(mutant.id);
            }
        }
        listing
    }

    /// Whether the settings that a line needs are on.
    pub fn uses(&self, line: &Line) -> bool {
        self.in_use.iter().any(|used| used.id == line.id)
    }

    /// Whether a line stands on the first screen. A broken line of a rarer feature does.
    pub fn shows(&self, handler: &Handler, line: &Line) -> bool {
        self.uses(line) && (!handler.is_rare || self.is_broken(line))
    }

    pub fn is_on(&self, broken_rule: &str) -> bool {
        self.broken_rules.contains(&broken_rule)
    }

    pub fn is_broken(&self, line: &Line) -> bool {
        line.broken.iter().any(|id| self.is_on(id))
    }

    /// The line that decides a famous failure in this run, and the note that reports it. Each run of a pair can have its own.
    pub fn deciding(&self, famous_failure: &str) -> Option<(&'static Line, &'static NoteKind)> {
        let mut lines = self.in_use.iter().copied().chain(self.algorithm.lines());
        lines.find_map(|line| Some((line, line.deciding_note(famous_failure)?)))
    }

    /// The decisions that the notes of an event report, in order.
    pub fn decisions(&self, notes: &[Note]) -> Vec<Decision> {
        let mut decisions = Vec::new();
        for note in notes {
            let count = decisions.len();
            decisions.extend(self.in_use.iter().filter_map(|line| decision_of(line, note)));
            // An action can start a feature whose setting is off, such as a snapshot.
            if decisions.len() == count {
                decisions.extend(self.algorithm.lines().find_map(|line| decision_of(line, note)));
            }
        }
        decisions
    }
}

fn decision_of(line: &'static Line, note: &Note) -> Option<Decision> {
    let case = line.cases.iter().find(|case| case.fits(note));
    let is_listed = case.is_some() || line.also.iter().any(|kinds| is_among(note.kind, kinds));
    is_listed.then_some(Decision { line, note: *note, case })
}
