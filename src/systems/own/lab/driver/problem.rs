//! The reasons why a run of programs cannot go on, or cannot be saved.

use super::super::recording::TAPE_BYTES_MAX;
use netsplit_base::NodeId;
use std::fmt;

/// A program's breach of the protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The server that runs the program.
    pub node: NodeId,
    /// The rule that it broke.
    pub kind: ProblemKind,
}

/// The ways in which a program can break the protocol.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ProblemKind {
    /// A line is not one JSON value.
    NotJson,
    /// A line is not an object with `src`, `dest` and `body`.
    NoEnvelope,
    /// No node has the address in `src`.
    UnknownSource(String),
    /// No node has the address in `dest`.
    UnknownDestination(String),
    /// The request `init` or `topology` has timed out.
    NoReply(&'static str),
    /// The reply to `init` or `topology` has the wrong `type` or `in_reply_to`.
    WrongReply(&'static str),
    /// Too many messages wait for their delivery or for the start of the workload.
    Flood,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{} ", self.node.0)?;
        match &self.kind {
            ProblemKind::NotJson => write!(f, "wrote a line that is not JSON to standard output"),
            ProblemKind::NoEnvelope => write!(f, "wrote a line that lacks \"src\", \"dest\" or \"body\""),
            ProblemKind::UnknownSource(src) => write!(f, "sent a message from the unknown source \"{src:.40}\""),
            ProblemKind::UnknownDestination(dest) => write!(f, "sent a message to the unknown destination \"{dest:.40}\""),
            ProblemKind::NoReply(request) => write!(f, "did not reply to {request}"),
            ProblemKind::WrongReply(request) => {
                write!(f, "replied to {request} without the type {request}_ok or without its msg_id in \"in_reply_to\"")
            }
            ProblemKind::Flood => write!(f, "floods the network with messages"),
        }
    }
}

impl std::error::Error for Problem {}

/// The error for a run with more messages than a recording holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooLarge;

impl fmt::Display for TooLarge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the run cannot be saved, because its messages exceed the {} MB of a recording", TAPE_BYTES_MAX >> 20)
    }
}

impl std::error::Error for TooLarge {}
