//! The messages that external programs have written, with their times. A server sends them from here, both while its program
//! runs and in a replay, so the two have the same events.

use super::message::{Message, Timer};
use super::node::Node;
use netsplit_base::NodeId;
use netsplit_node::{Effects, Input};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::rc::Rc;

/// A message that a program wrote.
#[derive(Serialize, Deserialize)]
pub struct Output<'a> {
    /// The first field, so that it can be read alone.
    pub at_us: u64,
    /// The sender that the program named. A forwarded request may keep its client.
    pub src: NodeId,
    pub dest: NodeId,
    pub body: &'a str,
}

/// The packed outputs of one server, across restarts.
#[derive(Debug, Default)]
pub struct Tape {
    bytes: Vec<u8>,
    /// The number of forgotten bytes before these.
    start: usize,
}

impl Tape {
    pub fn new(bytes: Vec<u8>) -> Tape {
        Tape { bytes, start: 0 }
    }

    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    pub fn push(&mut self, output: &Output<'_>) {
        self.bytes.extend(postcard::to_allocvec(output).unwrap_or_default());
    }

    fn rest(&self, position: usize) -> Option<&[u8]> {
        self.bytes.get(position.checked_sub(self.start)?..)
    }

    fn time_at(&self, position: usize) -> Option<u64> {
        postcard::from_bytes(self.rest(position)?).ok()
    }

    /// The output at a position, and the position of the next.
    fn output_at(&self, position: usize) -> Option<(Output<'_>, usize)> {
        let (output, rest) = postcard::take_from_bytes(self.rest(position)?).ok()?;
        Some((output, self.start + self.bytes.len() - rest.len()))
    }
}

/// A server's position on its tape.
#[derive(Clone, Debug)]
pub struct Playhead {
    tape: Rc<RefCell<Tape>>,
    position: usize,
    /// The last message that the server received, with the sender that it names.
    pub received: Option<(NodeId, Message)>,
}

impl Playhead {
    pub fn new(tape: Rc<RefCell<Tape>>) -> Playhead {
        Playhead { tape, position: 0, received: None }
    }

    /// Every input arms the timer again, so the trace has the latest input as its cause.
    pub fn handle(&mut self, now_us: u64, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            // The unsent outputs of the previous process are lost.
            Input::Started { .. } => self.play(now_us, |_| {}),
            Input::Timer(_) => self.play(now_us, |output| out.send(output.dest, Message::written(output.body, output.src))),
            Input::Message { from, message } => self.received = Some((from, message)),
            _ => {}
        }
        if let Some(delay_us) = self.tape.borrow().time_at(self.position).map(|at_us| at_us.saturating_sub(now_us)) {
            out.set_timer(Timer::Output, delay_us, delay_us);
        }
    }

    fn play(&mut self, until_us: u64, mut take: impl FnMut(Output<'_>)) {
        let tape = self.tape.borrow();
        while let Some((output, next)) = tape.output_at(self.position).filter(|(output, _)| output.at_us <= until_us) {
            take(output);
            self.position = next;
        }
    }

    /// Frees the outputs that were played, and returns the size of the others in bytes.
    pub fn forget_played(&self) -> usize {
        let tape = &mut *self.tape.borrow_mut();
        *tape = Tape { bytes: tape.rest(self.position).unwrap_or_default().to_vec(), start: self.position };
        tape.bytes.len()
    }
}
