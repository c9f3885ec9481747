//! The tree of a run's steps, which all its checkpoints and branches share.
//!
//! A known step runs no code. For a new one, a program that stands at the step before answers. If there is none, as after a
//! fork, a new program first replays that server's inputs. The tree is only a cache: no event depends on its content.

use super::core::answer::StepResult;
use super::core::design::Design;
use super::core::limits::RECORDING_BYTES;
use super::core::step::{Step, Steps};
use netsplit_base::{Encoder, Fingerprint, NodeId};
use netsplit_contract::program::{Engine, Program};
use netsplit_sim::panics;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::{fmt, iter};

/// The programs that are kept for each server. With two, branches can advance side by side without replays.
const PROGRAMS_KEPT: usize = 2;
/// The size at which the tree forgets its steps. Only several branches together can reach it.
const TREE_BYTES: u64 = 2 * RECORDING_BYTES;
/// The memory of a step beside its texts.
const STEP_BYTES: usize = 200;
/// The memory of a message, a save or a log line beside its text.
const OUTPUT_BYTES: usize = 80;

pub(super) struct Tree {
    engine: Rc<dyn Engine>,
    code: Rc<str>,
    design: Rc<Design>,
    known: RefCell<Known>,
    /// The programs of each server, the one used last first.
    programs: RefCell<Vec<Vec<Idle>>>,
}

#[derive(Default)]
struct Known {
    steps: BTreeMap<Fingerprint, Rc<Step>>,
    bytes: u64,
}

/// A program between two inputs.
struct Idle {
    after: Fingerprint,
    program: Box<dyn Program>,
}

impl Tree {
    pub(super) fn new(engine: Rc<dyn Engine>, code: Rc<str>, design: Rc<Design>) -> Tree {
        let programs = RefCell::new((0..design.servers).map(|_| Vec::new()).collect());
        Tree { engine, code, design, known: RefCell::default(), programs }
    }

    /// A program that has handled exactly the inputs up to `last`.
    fn program_after(&self, last: Option<&Rc<Step>>, kept: &mut Vec<Idle>) -> Box<dyn Program> {
        if let Some(at) = last.and_then(|last| kept.iter().position(|idle| idle.after == last.id)) {
            return kept.remove(at).program;
        }
        kept.truncate(PROGRAMS_KEPT - 1);
        let mut program = self.engine.start(&self.code);
        let path: Vec<_> = iter::successors(last, |step| step.parent.as_ref()).collect();
        for step in path.into_iter().rev() {
            program.answer(&step.input);
        }
        program
    }

    fn compute(&self, id: Fingerprint, node: NodeId, parent: Option<&Rc<Step>>, input: &str) -> Step {
        let kept = &mut self.programs.borrow_mut()[node.index()];
        let mut json = String::new();
        let mut survivor = None;
        let answered = panics::catch(&mut || {
            let mut program = self.program_after(parent, kept);
            json = program.answer(input);
            survivor = Some(program);
        });
        let answer = match answered {
            Ok(()) => StepResult::read(&json, &self.design),
            Err(message) => StepResult::of_panic(&message),
        };
        if let Some(program) = survivor
            && answer.failure.is_none()
        {
            kept.insert(0, Idle { after: id, program });
        }
        let outputs = answer.sends.len() + answer.saves.len() + answer.log.len();
        let bytes = (STEP_BYTES + outputs * OUTPUT_BYTES + input.len() + json.len()) as u64;
        Step { id, parent: parent.cloned(), input: input.into(), answer, bytes }
    }
}

impl Steps for Tree {
    fn next(&self, node: NodeId, parent: Option<&Rc<Step>>, input: &str) -> Rc<Step> {
        let mut path = Encoder::new();
        path.put(&parent.map(|parent| parent.id.0));
        path.text(input);
        let (id, mut known) = (path.fingerprint(), self.known.borrow_mut());
        if let Some(step) = known.steps.get(&id) {
            return step.clone();
        }
        if known.bytes > TREE_BYTES {
            *known = Known::default();
        }
        let step = Rc::new(self.compute(id, node, parent, input));
        known.bytes += step.bytes;
        known.steps.insert(id, step.clone());
        step
    }
}

impl fmt::Debug for Tree {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Tree").finish_non_exhaustive()
    }
}
