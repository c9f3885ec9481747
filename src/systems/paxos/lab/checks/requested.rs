//! The values that the workload has requested, for the check of validity.

use crate::core::message::Request;
use crate::core::value::Value;
use netsplit_base::{Chunked, NodeMap, OpId, encode_fields};
use netsplit_replicated::machine::Op;

/// All requests so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Requested {
    /// The distinct words, in ascending order.
    words: Vec<u64>,
    /// Each client's operations, by their number.
    operations: NodeMap<Chunked<Op>>,
}

encode_fields!(Requested { words, operations });

impl Requested {
    pub(super) fn add(&mut self, op: OpId, request: Request) {
        match request {
            Request::Propose(word) => {
                if let Err(at) = self.words.binary_search(&word) {
                    self.words.insert(at, word);
                }
            }
            Request::Operation(request) => self.operations.entry(op.client).or_default().push(request.op),
        }
    }

    /// A no-op needs no request.
    pub(super) fn contains(&self, value: Value) -> bool {
        match value {
            Value::Word(word) => self.words.binary_search(&word).is_ok(),
            Value::Command(command) => command.asked().is_none_or(|(client, seq, op)| {
                self.operations.get(&client).and_then(|operations| operations.get(seq as usize)) == Some(&op)
            }),
        }
    }
}
