//! The steps of a lean run, which only goes forward. It keeps each server's program instead of a tree, and takes a linked
//! node's answers typed.

use super::core::answer::{Entries, Failure, INDEX_MAX, LENGTH_MAX, LogLine, Snapshot, StepResult, read_shown};
use super::core::design::Design;
use super::core::message::{Message, Record};
use super::core::server_notes as notes;
use super::core::step::{Step, Steps};
use super::tree::thrown;
use netsplit_base::{Fingerprint, NodeId};
use netsplit_contract::program::Program;
use netsplit_contract::program_file::ProgramFile;
use netsplit_program::answer::{Answer, Receiver, Sent, Written};
use netsplit_program::runner::Answers;
use netsplit_sim::panics;
use std::cell::{Cell, RefCell};
use std::fmt;
use std::rc::Rc;

pub(super) struct LeanSteps {
    file: Rc<dyn ProgramFile>,
    design: Rc<Design>,
    /// A step's id is its number.
    count: Cell<u128>,
    /// By server, unless it has yet to start or has panicked.
    programs: RefCell<Vec<Option<Running>>>,
}

struct Running {
    last_step: Fingerprint,
    program: Instance,
}

enum Instance {
    Linked(Box<dyn Answers>),
    Wasm(Box<dyn Program>),
}

impl LeanSteps {
    pub(super) fn new(file: Rc<dyn ProgramFile>, design: Rc<Design>) -> LeanSteps {
        let programs = RefCell::new((0..design.servers).map(|_| None).collect());
        LeanSteps { file, design, count: Cell::new(0), programs }
    }

    fn start(&self) -> Instance {
        match self.file.start_lean().downcast() {
            Ok(node) => Instance::Linked(*node),
            Err(_) => Instance::Wasm(self.file.start()),
        }
    }
}

impl Steps for LeanSteps {
    fn next(&self, node: NodeId, parent: Option<&Step>, input: String) -> Step {
        let id = Fingerprint(self.count.replace(self.count.get() + 1));
        let running = &mut self.programs.borrow_mut()[node.index()];
        let mut program = parent.map(|parent| {
            running.take().filter(|running| running.last_step == parent.id).expect("a lean run only goes forward").program
        });
        let mut answer = StepResult::default();
        let answered = panics::catch(&mut || {
            let mut program = program.take().unwrap_or_else(|| self.start());
            answer = match &mut program {
                Instance::Linked(node) => read(node.step(&input), &self.design),
                Instance::Wasm(file) => StepResult::read(&file.answer(&input), &self.design),
            };
            *running = Some(Running { last_step: id, program });
        });
        if let Err(message) = answered {
            answer = StepResult::read(&thrown(&message), &self.design);
        }
        Step::new(id, Box::new(()), parent, input, answer)
    }
}

/// The effects that [`StepResult::read`] finds in the answer's JSON. It leaves out labels and the messages of failures, because only the replay is reported.
fn read(answer: Answer, design: &Design) -> StepResult {
    let mut result = StepResult { length: answer.length, ..StepResult::default() };
    result.failure = fill(&mut result, answer, design).err();
    result
}

fn fill(result: &mut StepResult, answer: Answer, design: &Design) -> Result<(), Failure> {
    let Answer { sends, writes, shown, wake_us, notes: lines, reached, entries, snapshot, length } = answer;
    if length > LENGTH_MAX {
        return Err(Failure::new(&notes::SIZE, None));
    }
    for text in lines {
        result.log.push(LogLine { text: text.into(), line: None });
    }
    if let Some(json) = shown {
        result.shown = Some(read_shown(&json, None, design)?);
    }
    if let Some((from, list)) = entries {
        result.entries = Some(Entries { from: checked_index(from)?, list: ["[", &list.join(","), "]"].concat() });
    }
    if let Some((index, state)) = snapshot {
        result.snapshot = Some(Snapshot { index: checked_index(index)?, state: (state != "null").then_some(state) });
    }
    for sent in sends {
        add_send(result, &sent, design)?;
    }
    for Written { record, supersedes } in writes {
        result.saves.push(Record { json: record.into(), supersedes });
    }
    result.reached = reached;
    result.wake_us = wake_us;
    Ok(())
}

fn checked_index(index: u64) -> Result<u64, Failure> {
    if index <= INDEX_MAX { Ok(index) } else { Err(Failure::new(&notes::ANSWER, None)) }
}

fn add_send(result: &mut StepResult, sent: &Sent, design: &Design) -> Result<(), Failure> {
    let message = Message::from_json(&sent.body, None);
    let to = match sent.to {
        Receiver::Server(number) if number < design.servers => NodeId(number),
        Receiver::Client(0) => {
            result.replies.push(message);
            return Ok(());
        }
        Receiver::Client(number) if (1..=design.clients).contains(&number) => NodeId(design.first_client() + number - 1),
        _ => return Err(Failure::new(&notes::DESTINATION, None)),
    };
    if message.type_name().is_empty() {
        return Err(Failure::new(&notes::BODY, None));
    }
    result.sends.push((to, message));
    Ok(())
}

impl fmt::Debug for LeanSteps {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("LeanSteps")
    }
}
