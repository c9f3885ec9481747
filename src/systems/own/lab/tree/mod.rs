//! The tree of a run's steps, which all its checkpoints and branches share.
//!
//! A known step runs no code. For a new one, a program that stands at the step before answers. If there is none, as after a
//! fork, a new program first replays that server's inputs. The tree is only a cache: no event depends on its content.

mod known;
mod segment;

use self::known::Known;
use self::segment::Place;
use super::core::answer::StepResult;
use super::core::design::Design;
use super::core::given::StepInput;
use super::core::step::{Step, Steps};
use netsplit_base::{Encoder, Fingerprint, NodeId};
use netsplit_contract::program::Program;
use netsplit_json::json;
use netsplit_sim::panics;
use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;

/// The programs that are kept for each server. With two, branches can advance side by side without replays.
const PROGRAMS_KEPT: usize = 2;

/// Makes a new instance of the user's program.
pub(super) type Start = Box<dyn Fn() -> Box<dyn Program>>;

pub(super) struct Tree {
    start: Start,
    design: Rc<Design>,
    known: RefCell<Known>,
    /// The programs of each server, the one used last first.
    programs: RefCell<Vec<Vec<Idle>>>,
}

/// A program between two inputs.
struct Idle {
    after: Fingerprint,
    program: Box<dyn Program>,
}

impl Tree {
    pub(super) fn new(start: Start, design: Rc<Design>) -> Tree {
        let programs = RefCell::new((0..design.servers).map(|_| Vec::new()).collect());
        Tree { start, design, known: RefCell::default(), programs }
    }

    /// Runs the code for a new step, and returns its answer as a text and as a result.
    fn compute(&self, id: Fingerprint, node: NodeId, parent: Option<&Step>, input: &str) -> (String, StepResult) {
        let kept = &mut self.programs.borrow_mut()[node.index()];
        let known = &mut *self.known.borrow_mut();
        let mut json = String::new();
        let mut survivor = None;
        let answered = panics::catch(&mut || {
            let mut program = self.program_after(parent, kept, known);
            json = program.answer(input);
            survivor = Some(program);
        });
        if let Err(message) = answered {
            json = thrown(&message);
        }
        let answer = StepResult::read(&json, &self.design);
        if let Some(program) = survivor
            && answer.failure.is_none()
        {
            kept.insert(0, Idle { after: id, program });
        }
        (json, answer)
    }

    /// A program that has handled exactly the inputs up to `last`.
    fn program_after(&self, last: Option<&Step>, kept: &mut Vec<Idle>, known: &mut Known) -> Box<dyn Program> {
        if let Some(at) = last.and_then(|last| kept.iter().position(|idle| idle.after == last.id)) {
            return kept.remove(at).program;
        }
        kept.truncate(PROGRAMS_KEPT - 1);
        let mut program = (self.start)();
        for end in last.and_then(place_of).map(Place::path).unwrap_or_default() {
            known.open(&end.segment);
            for index in 0..=end.index {
                // In wasm, a panic would leave the segment borrowed.
                let input = end.segment.step(index).0.to_owned();
                program.answer(&input);
            }
        }
        program
    }
}

impl Steps for Tree {
    fn next(&self, parent: Option<Rc<Step>>, input: StepInput) -> Rc<Step> {
        let parent = parent.as_deref();
        let text = input.json(&self.design);
        let mut path = Encoder::new();
        path.put(&parent.map(|parent| parent.id.0));
        path.text(&text);
        let id = path.fingerprint();
        let before = parent.and_then(place_of);
        let found = self.known.borrow_mut().find(id, before, &text);
        let (place, answer) = match found {
            Some(place) => {
                let answer = StepResult::read(&place.segment.step(place.index).1, &self.design);
                (place, answer)
            }
            None => {
                let (json, answer) = self.compute(id, input.server, parent, &text);
                (self.known.borrow_mut().add(id, before, &text, &json), answer)
            }
        };
        Rc::new(Step { id, place: Box::new(place), is_start: parent.is_none(), input, input_length: text.len(), answer })
    }
}

/// The answer of a program that has panicked.
pub(super) fn thrown(message: &str) -> String {
    json!({"error": {"kind": "thrown", "message": message}}).to_string()
}

fn place_of(step: &Step) -> Option<&Place> {
    step.place.downcast_ref()
}

impl fmt::Debug for Tree {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Tree").finish_non_exhaustive()
    }
}
