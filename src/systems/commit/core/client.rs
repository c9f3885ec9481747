//! A client sends each request once, and reports the outcome or that it is unknown.

use super::config::{COORDINATOR, Config};
use super::message::{Decision, Message, Request, Timer};
use super::node::Node;
use super::notes::{self, note};
use super::waiting::Waiting;
use netsplit_base::{OpId, encode_fields};
use netsplit_node::{Effects, Input, Outcome};

#[derive(Clone, Debug)]
pub(crate) struct Client {
    /// The requests without an outcome, by the number of their operation.
    open: Waiting<(OpId, Request)>,
}

encode_fields!(Client { open });

impl Client {
    pub(super) fn new(config: Config) -> Client {
        Client { open: Waiting::new(Timer::Outcome, config.client_timeout_us) }
    }

    pub(super) fn handle(&mut self, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Request { op, request } => {
                self.open.insert(op.n, (op, request), out);
                out.note(note(&notes::REQUESTS, [request.key]));
                out.send(COORDINATOR, Message::Begin(op, request));
            }
            Input::Message { message: Message::Outcome(transaction, decision), .. } => {
                let Some((op, _)) = self.open.remove(transaction.op.n, out) else { return };
                let (kind, outcome) = match decision {
                    Decision::Commit => (&notes::TOLD_COMMITTED, Outcome::Ok(())),
                    Decision::Abort => (&notes::TOLD_ABORTED, Outcome::Fail),
                };
                out.note(note(kind, [transaction.number]));
                out.reply(op, outcome);
            }
            Input::Timer(_) => {
                for n in self.open.overdue(out) {
                    let Some((op, request)) = self.open.remove(n, out) else { continue };
                    out.note(note(&notes::GIVES_UP, [request.key]));
                    out.reply(op, Outcome::Unknown);
                }
            }
            _ => {}
        }
    }
}
