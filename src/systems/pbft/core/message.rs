//! The messages and the disk records.

use super::proofs::{Certified, NewView, Proposal, ViewChange};
use crate::byzantine::core::request::{Reply, SignedRequest};
use crate::byzantine::core::service::State;
use crate::byzantine::core::signature::{Certificate, Signature, Statement};
use netsplit_base::encode_fields;
use netsplit_node::{self as node, RecordSummary, messages};
use std::sync::Arc;

#[derive(Clone, Debug)]
pub enum Message {
    Request(SignedRequest),
    PrePrepare(Arc<Proposal>),
    Prepare(Signature),
    Commit(Signature),
    Reply(Reply),
    Checkpoint(Signature),
    ViewChange(Arc<ViewChange>),
    NewView(Arc<NewView>),
    /// The position of a replica that makes no progress. Its peers answer with what it lacks.
    Status(Status),
    /// A request with a quorum of COMMITs.
    Decision(Arc<Certified>),
    /// A stable checkpoint with its state.
    State(Certificate, Arc<State>),
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Status {
    pub(crate) view: u64,
    /// Whether the replica still waits for the NEW-VIEW of its view.
    pub(crate) is_changing: bool,
    pub(crate) executed: u64,
    pub(crate) stable: Certificate,
}

encode_fields!(Status { view, is_changing, executed, stable });

encode_fields!(enum Message by node::Message::kind {
    Request(request), PrePrepare(proposal), Prepare(vote), Commit(vote), Reply(reply), Checkpoint(vote), ViewChange(report),
    NewView(start), Status(status), Decision(decision), State(proof, state)
});

impl node::Message for Message {
    messages! {
        Message::Request(_) => Request, Request, Data;
        Message::PrePrepare(_) => PrePrepare, OneWay, Data;
        Message::Prepare(_) => Prepare, OneWay, Control;
        Message::Commit(_) => Commit, OneWay, Control;
        Message::Reply(_) => Reply, Reply, Data;
        Message::Checkpoint(_) => Checkpoint, OneWay, Control;
        Message::ViewChange(_) => ViewChange, OneWay, Election;
        Message::NewView(_) => NewView, OneWay, Election;
        Message::Status(_) => Status, Request, Control;
        Message::Decision(_) => Decision, Reply, Data;
        Message::State(..) => State, Reply, Data;
    }

    fn figure(&self) -> u32 {
        match self {
            Message::ViewChange(report) => report.view() as u32,
            Message::NewView(start) => start.view() as u32,
            _ => self.statement().map_or(0, |statement| statement.number as u32),
        }
    }
}

impl Message {
    /// The message's main signed statement.
    pub(crate) fn statement(&self) -> Option<Statement> {
        Some(match self {
            Message::Request(request) => request.signature().statement(),
            Message::PrePrepare(proposal) => proposal.statement(),
            Message::Prepare(vote) | Message::Commit(vote) | Message::Checkpoint(vote) => vote.statement(),
            Message::ViewChange(report) => report.signature.statement(),
            Message::NewView(start) => start.signature.statement(),
            Message::Decision(decision) => decision.votes.statement(),
            Message::State(proof, _) => proof.statement(),
            Message::Reply(_) | Message::Status(_) => return None,
        })
    }

    pub(super) fn signatures(&self, all: &mut Vec<Certificate>) {
        match self {
            Message::Request(request) => all.push(request.signature().into()),
            Message::PrePrepare(proposal) => proposal.signatures(all),
            Message::Prepare(vote) | Message::Commit(vote) | Message::Checkpoint(vote) => all.push((*vote).into()),
            Message::ViewChange(report) => report.signatures(all),
            Message::NewView(start) => start.signatures(all),
            Message::Decision(decision) => decision.signatures(all),
            Message::Status(Status { stable: proof, .. }) | Message::State(proof, _) => all.push(*proof),
            Message::Reply(_) => {}
        }
    }
}

impl From<SignedRequest> for Message {
    fn from(request: SignedRequest) -> Message {
        Message::Request(request)
    }
}

impl From<Reply> for Message {
    fn from(reply: Reply) -> Message {
        Message::Reply(reply)
    }
}

/// The facts that a replica must not forget, because its signed messages rest on them.
#[derive(Clone, Debug)]
pub enum Record {
    Accepted(Arc<Proposal>),
    Prepared(Arc<Certified>),
    /// A state without the decisions that led to it: one from a peer, or a checkpoint of version 1.
    Snapshot(Arc<State>),
    /// The state at its own checkpoint, with the decisions since the stable one.
    Checkpoint(Arc<State>, Vec<Arc<Certified>>),
    Stable(Certificate),
    ViewChange(Arc<ViewChange>),
    NewView(Arc<NewView>),
}

encode_fields!(enum Record {
    1 => Accepted(proposal), 2 => Prepared(prepared), 3 => Snapshot(state), 4 => Stable(proof), 5 => ViewChange(report),
    6 => NewView(start), 7 => Checkpoint(state, decisions)
});

impl Record {
    pub(crate) const KINDS: &[&str] = &["accepted", "prepared", "snapshot", "stable", "view-change", "new-view"];

    pub(super) fn summary(&self) -> RecordSummary {
        let (kind, figure) = match self {
            Record::Accepted(proposal) => (0, proposal.statement().number),
            Record::Prepared(prepared) => (1, prepared.proposal.statement().number),
            Record::Snapshot(state) | Record::Checkpoint(state, _) => (2, state.executed),
            Record::Stable(proof) => (3, proof.statement().number),
            Record::ViewChange(report) => (4, report.view()),
            Record::NewView(start) => (5, start.view()),
        };
        RecordSummary::plain(kind, figure as u32)
    }
}
