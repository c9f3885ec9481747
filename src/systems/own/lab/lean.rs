//! The steps of a lean run, which only goes forward. It keeps each server's program instead of a tree, and exchanges inputs and
//! answers with a linked node in their parts.

use super::core::answer::{Entries, Failure, INDEX_MAX, LENGTH_MAX, LogLine, Snapshot, StepResult, read_shown};
use super::core::design::Design;
use super::core::given::{Given, StepInput};
use super::core::message::{Message, Record};
use super::core::server_notes as notes;
use super::core::step::{Step, Steps};
use super::tree::thrown;
use netsplit_base::{Fingerprint, NodeId};
use netsplit_contract::program::Program;
use netsplit_contract::program_file::ProgramFile;
use netsplit_node::Class;
use netsplit_program::answer::{Answer, Sent, Written};
use netsplit_program::given::{self, Address};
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
    fn next(&self, parent: Option<Rc<Step>>, input: StepInput) -> Rc<Step> {
        let id = Fingerprint(self.count.replace(self.count.get() + 1));
        let running = &mut self.programs.borrow_mut()[input.server.index()];
        let mut program = parent.as_ref().map(|parent| {
            running.take().filter(|running| running.last_step == parent.id).expect("a lean run only goes forward").program
        });
        let mut step = unanswered(id, parent, input);
        let Step { input, input_length, answer, .. } = Rc::get_mut(&mut step).expect("a new step has one owner");
        let answered = panics::catch(&mut || {
            let mut program = program.take().unwrap_or_else(|| self.start());
            match &mut program {
                Instance::Linked(node) => {
                    let given = parts_of(input, &self.design);
                    *input_length = given.length();
                    let value = if let Given::Message(_, message) = &input.given { message.take_value() } else { None };
                    answer.failure = fill(answer, node.step(&given, value), &self.design).err();
                }
                Instance::Wasm(file) => {
                    let json = input.json(&self.design);
                    *input_length = json.len();
                    *answer = StepResult::read(&file.answer(&json), &self.design);
                }
            }
            *running = Some(Running { last_step: id, program });
        });
        if let Err(message) = answered {
            *answer = StepResult::read(&thrown(&message), &self.design);
        }
        step
    }
}

/// A step with an empty answer. It reuses the memory of its parent, unless a copy of the run has that too.
fn unanswered(id: Fingerprint, parent: Option<Rc<Step>>, input: StepInput) -> Rc<Step> {
    let is_start = parent.is_none();
    if let Some(mut parent) = parent
        && let Some(step) = Rc::get_mut(&mut parent)
    {
        (step.id, step.is_start, step.input) = (id, is_start, input);
        clear(&mut step.answer);
        return parent;
    }
    Rc::new(Step { id, place: Box::new(()), is_start, input, input_length: 0, answer: StepResult::default() })
}

fn clear(result: &mut StepResult) {
    let StepResult { sends, replies, saves, log, reached, shown, entries, snapshot, wake_us, failure, unknown_key, length } =
        result;
    sends.clear();
    replies.clear();
    saves.clear();
    log.clear();
    reached.clear();
    (*shown, *entries, *snapshot, *wake_us, *failure, *unknown_key, *length) = (None, None, None, None, None, None, 0);
}

/// The parts that a linked node finds in the input's JSON. No service writes to it, because it cannot address one.
fn parts_of<'a>(input: &'a StepInput, design: &Design) -> given::Given<'a> {
    let (sender, text) = match &input.given {
        Given::Member(member) => (None, &**member),
        Given::Message(from, message) if from.0 < design.servers => (Some(Address::Server(from.0)), message.text()),
        Given::Message(from, message) => (Some(Address::Client(from.0 - design.first_client() + 1)), message.text()),
        Given::Command(command) => (Some(Address::Client(0)), command.body()),
    };
    let ends = sender.map(|sender| (sender, Address::Server(input.server.0)));
    given::Given { now_us: input.now_us, wall_us: input.wall_us, ends, text }
}

/// Takes the effects that [`StepResult::read`] finds in the answer's JSON. It leaves out labels and the messages of failures, because
/// only the replay is reported.
fn fill(result: &mut StepResult, answer: &mut Answer, design: &Design) -> Result<(), Failure> {
    let Answer { sends, writes, shown, wake_us, notes: lines, reached, entries, snapshot, length } = answer;
    result.length = *length;
    if *length > LENGTH_MAX {
        return Err(Failure::new(&notes::SIZE, None));
    }
    for text in lines {
        result.log.push(LogLine { text: text.as_str().into(), line: None });
    }
    if let Some(json) = shown {
        result.shown = Some(read_shown(json, None, design)?);
    }
    if let Some((from, list)) = entries {
        result.entries = Some(Entries { from: checked_index(*from)?, list: ["[", &list.join(","), "]"].concat() });
    }
    if let Some((index, state)) = snapshot.take() {
        result.snapshot = Some(Snapshot { index: checked_index(index)?, state: (state != "null").then_some(state) });
    }
    for sent in sends.drain(..) {
        add_send(result, sent, design)?;
    }
    for Written { record, supersedes } in writes {
        result.saves.push(Record { json: record.as_str().into(), supersedes: *supersedes });
    }
    std::mem::swap(&mut result.reached, reached);
    result.wake_us = *wake_us;
    Ok(())
}

fn checked_index(index: u64) -> Result<u64, Failure> {
    if index <= INDEX_MAX { Ok(index) } else { Err(Failure::new(&notes::ANSWER, None)) }
}

fn add_send(result: &mut StepResult, sent: Sent, design: &Design) -> Result<(), Failure> {
    let message = match sent.to {
        Address::Client(_) => Message::of_class(sent.body, Class::Reply),
        Address::Server(_) if may_have_id(&sent.body) => Message::from_json(&sent.body, None),
        Address::Server(_) => Message::of_class(sent.body, Class::OneWay),
    };
    message.attach(sent.value);
    let to = match sent.to {
        Address::Server(number) if number < design.servers => NodeId(number),
        Address::Client(0) => {
            result.replies.push(message);
            return Ok(());
        }
        Address::Client(number) if (1..=design.clients).contains(&number) => NodeId(design.first_client() + number - 1),
        _ => return Err(Failure::new(&notes::DESTINATION, None)),
    };
    if message.type_name().is_empty() {
        return Err(Failure::new(&notes::BODY, None));
    }
    result.sends.push((to, message));
    Ok(())
}

/// Whether a body may have a member that makes it a request or a reply.
fn may_have_id(body: &str) -> bool {
    body.contains("msg_id") || body.contains("in_reply_to")
}

impl fmt::Debug for LeanSteps {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("LeanSteps")
    }
}
