//! The messages and the disk records.

use super::block::{Block, BlockId};
use super::timeouts::Timeouts;
use netsplit_base::encode_fields;
use netsplit_node::{self as node, RecordSummary, messages};
use netsplit_pbft::byzantine::core::request::{Reply, SignedRequest};
use netsplit_pbft::byzantine::core::signature::{Certificate, Signature, Statement};
use std::sync::Arc;

/// The proof of how far a replica has come.
#[derive(Clone, Debug)]
pub(crate) struct Position {
    /// The certificate of the highest view that it knows.
    pub(crate) highest: Certificate,
    /// A quorum of timeouts, if they opened its view.
    pub(crate) timeouts: Option<Timeouts>,
}

encode_fields!(Position { highest, timeouts });

impl Position {
    /// The view that it opens.
    pub(crate) fn view(&self) -> u64 {
        (self.highest.statement().view + 1).max(self.timeouts.as_ref().map_or(0, Timeouts::view))
    }
}

#[derive(Clone, Debug)]
pub enum Message {
    Request(SignedRequest),
    /// A block, with the timeouts that opened its view if its parent's certificate did not.
    Proposal(Arc<Block>, Option<Timeouts>),
    Vote(Signature),
    Reply(Reply),
    /// A request for the first view of the next leader.
    Timeout(Signature, Arc<Position>),
    /// The position of a replica that has restarted.
    Status(Arc<Position>),
    /// The position of a replica, for one that is behind it. Or the certificate of its last commit, for one that still waits.
    CatchUp(Arc<Position>),
    /// A request for a block and its ancestors above a height.
    Fetch {
        block: BlockId,
        above: u64,
    },
    Blocks(Arc<Vec<Arc<Block>>>),
}

encode_fields!(enum Message by node::Message::kind {
    Request(request), Proposal(block, timeouts), Vote(vote), Reply(reply), Timeout(vote, position), Status(position),
    CatchUp(position), Fetch { block, above }, Blocks(blocks)
});

impl node::Message for Message {
    messages! {
        Message::Request(_) => Request, Request, Data;
        Message::Proposal(..) => Proposal, OneWay, Data;
        Message::Vote(_) => Vote, OneWay, Control;
        Message::Reply(_) => Reply, Reply, Data;
        Message::Timeout(..) => Timeout, OneWay, Election;
        Message::Status(_) => Status, Request, Control;
        Message::CatchUp(_) => CatchUp, Reply, Control;
        Message::Fetch { .. } => Fetch, Request, Control;
        Message::Blocks(_) => Blocks, Reply, Data;
    }

    fn figure(&self) -> u32 {
        match self {
            Message::Status(position) | Message::CatchUp(position) => position.view() as u32,
            Message::Fetch { block, .. } => block.view as u32,
            Message::Blocks(blocks) => blocks.len() as u32,
            _ => self.statement().map_or(0, |statement| statement.view as u32),
        }
    }
}

impl Message {
    /// The message's main signed statement.
    pub(crate) fn statement(&self) -> Option<Statement> {
        match self {
            Message::Request(request) => Some(request.signature().statement()),
            Message::Proposal(block, _) => Some(block.signature.statement()),
            Message::Vote(vote) | Message::Timeout(vote, _) => Some(vote.statement()),
            _ => None,
        }
    }

    /// The position that the message proves.
    pub(super) fn position(&self) -> Option<Position> {
        match self {
            Message::Proposal(block, timeouts) => Some(Position { highest: block.justify, timeouts: timeouts.clone() }),
            Message::Timeout(_, position) | Message::Status(position) | Message::CatchUp(position) => {
                Some(Position::clone(position))
            }
            _ => None,
        }
    }

    pub(super) fn signatures(&self, all: &mut Vec<Certificate>) {
        match self {
            Message::Request(request) => all.push(request.signature().into()),
            Message::Proposal(block, _) => block.signatures(all),
            Message::Vote(vote) | Message::Timeout(vote, _) => all.push((*vote).into()),
            Message::Blocks(blocks) => blocks.iter().for_each(|block| block.signatures(all)),
            _ => {}
        }
        if let Some(Position { highest, timeouts }) = self.position() {
            all.push(highest);
            all.extend(timeouts.iter().flat_map(Timeouts::groups));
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

/// The facts that a replica must not forget. Its lock and its commits follow from the blocks and certificates.
#[derive(Clone, Debug)]
pub enum Record {
    Block(Arc<Block>),
    /// A certificate of votes that came without a block.
    Certificate(Arc<Certificate>),
    /// A quorum of timeouts. It shares its tag with a certificate, from which the kind of its statements sets it apart.
    Timeouts(Timeouts),
    /// The view of a vote.
    Voted(u64),
    /// The view that a timeout asks for.
    TimedOut(u64),
}

encode_fields!(enum Record { 1 => Block(block), 2 => Certificate(certificate), 2 => Timeouts(timeouts), 3 => Voted(view), 4 => TimedOut(view) });

impl Record {
    pub(crate) const KINDS: &[&str] = &["block", "certificate", "vote", "timeout"];

    pub(super) fn summary(&self) -> RecordSummary {
        let (kind, view) = match self {
            Record::Block(block) => (0, block.view()),
            Record::Certificate(certificate) => (1, certificate.statement().view),
            Record::Timeouts(timeouts) => (1, timeouts.view()),
            Record::Voted(view) => (2, *view),
            Record::TimedOut(view) => (3, *view),
        };
        RecordSummary::plain(kind, view as u32)
    }
}
