//! How clients, stores and signed messages are shown, in both protocols.

use super::core::client::Client;
use super::core::node::{Node, Protocol, Timer};
use super::core::request::{Reply, RequestId};
use super::core::service::Service;
use super::core::signature::{Kind, Statement};
use super::{fields, roles};
use netsplit_base::{NodeId, Note, OpId};
use netsplit_contract::byzantine::Claim;
use netsplit_contract::inspect::{Field, FieldValue, field, int};
use netsplit_contract::keys;
use netsplit_contract::stored::{Item, Stored};
use netsplit_contract::system::NodeDisplay;
use netsplit_raft::roles::CLIENT;
use netsplit_raft::stored::{acknowledged_in, list_value};
use netsplit_replicated::machine::ApplyResult;
use netsplit_sim::{Deployment, World};
use netsplit_toolkit::replicated::text::{answer_text, op_text, store_text};

/// The subjects of signed messages.
#[allow(unreachable_pub, dead_code)] // They are headings, not sentences, so no system lists them.
mod claims {
    netsplit_base::note_kinds! {
        /// A client's request.
        REQUEST = "pbft.claim.request", [];
        /// A PRE-PREPARE.
        PRE_PREPARE = "pbft.claim.pre-prepare", ["view": Int, "number": Int];
        /// A PREPARE.
        PREPARE = "pbft.claim.prepare", ["view": Int, "number": Int];
        /// A COMMIT.
        COMMIT = "pbft.claim.commit", ["view": Int, "number": Int];
        /// A checkpoint.
        CHECKPOINT = "pbft.claim.checkpoint", ["number": Int];
        /// A VIEW-CHANGE.
        VIEW_CHANGE = "pbft.claim.view-change", ["view": Int];
        /// A NEW-VIEW.
        NEW_VIEW = "pbft.claim.new-view", ["view": Int];
        /// A proposed block.
        PROPOSAL = "pbft.claim.proposal", ["view": Int];
        /// A vote for a block.
        VOTE = "pbft.claim.vote", ["view": Int];
        /// A request for the next leader.
        TIMEOUT = "pbft.claim.timeout", ["view": Int];
        /// A reply to a client.
        REPLY = "pbft.claim.reply", ["request": Key];
    }
}

/// A request's label: A, B, A2.
pub fn label(id: RequestId) -> String {
    keys::name(id.word())
}

/// A request's hue in the palette, which is that of its client.
pub fn hue(id: RequestId) -> u8 {
    (id.client % 4) as u8 + 1
}

pub(super) fn retired() -> NodeDisplay {
    NodeDisplay::plain(roles::RETIRED, Vec::new(), None::<Timer>)
}

pub(super) fn client(client: &Client) -> NodeDisplay {
    let mut fields = vec![field(netsplit_raft::fields::QUEUE.key, int(client.queue.len() as u64))];
    if let Some(open) = client.open {
        fields.push(field(netsplit_raft::fields::OUTSTANDING.key, FieldValue::Data(op_text(&open.op().into()))));
        fields.push(field(fields::REPLIES.key, FieldValue::Nodes(client.replies.iter().map(|(from, _)| *from).collect())));
    }
    NodeDisplay::plain(CLIENT.view, fields, client.open.map(|_| Timer::Retry))
}

pub fn service_fields(service: &Service) -> Vec<Field> {
    let order: Vec<String> = service.state.recent.iter().copied().map(label).collect();
    let mut fields = vec![field(fields::EXECUTED.key, int(service.state.executed))];
    if let Some(last) = order.last() {
        fields.push(field(fields::LAST_REQUEST.key, FieldValue::Data(last.clone())));
        fields.push(field(fields::ORDER.key, FieldValue::Data(order.join(" "))));
    }
    fields.push(field(fields::PENDING.key, int(service.pending.len() as u64)));
    fields.push(field(netsplit_raft::fields::STORE.key, FieldValue::Data(store_text(&service.state.store))));
    fields
}

pub(super) fn stored<P: Protocol>(world: &World<impl Deployment<Node = Node<P>>>, node: NodeId) -> Stored {
    let Some(replica) = world.core(node).replica() else {
        let acknowledged = acknowledged_in(world.history(), node, |request| Some(request.op), None::<fn(OpId) -> Option<bool>>);
        return Stored::default().with_acknowledged(acknowledged);
    };
    replica.service().state.store.iter().map(|(key, list)| Item::new(key.0, [list_value(list)])).collect()
}

pub(super) fn view_of(statement: Statement) -> Option<u64> {
    (!matches!(statement.kind, Kind::Request | Kind::Checkpoint)).then_some(statement.view)
}

/// The label of the request that a statement is about; empty if it is about none.
fn subject(statement: Statement) -> String {
    match statement.kind {
        Kind::Checkpoint | Kind::ViewChange | Kind::NewView | Kind::Timeout => String::new(),
        _ => keys::name(statement.digest.word()),
    }
}

fn result_text(reply: &Reply) -> String {
    answer_text(&ApplyResult::Kv(reply.result.clone()))
}

pub(super) fn message_fields(statement: Option<Statement>, reply: Option<&Reply>) -> Vec<Field> {
    let number = statement.filter(|it| !matches!(it.kind, Kind::Request | Kind::Timeout) && it.number > 0).map(|it| it.number);
    let request = statement.map(subject).filter(|label| !label.is_empty()).or(reply.map(|reply| label(reply.request)));
    let fields = [
        statement.and_then(view_of).map(|view| field("pbft.field.view", int(view))),
        number.map(|number| field("pbft.field.number", int(number))),
        request.map(|label| field("pbft.field.request", FieldValue::Data(label))),
        reply.map(|reply| field("pbft.field.result", FieldValue::Data(result_text(reply)))),
    ];
    fields.into_iter().flatten().collect()
}

pub(super) fn claim(statement: Statement) -> Claim {
    let Statement { kind, view, number, digest } = statement;
    let about = match kind {
        Kind::Request => Note::new(&claims::REQUEST, []),
        Kind::PrePrepare => Note::new(&claims::PRE_PREPARE, [view, number]),
        Kind::Prepare => Note::new(&claims::PREPARE, [view, number]),
        Kind::Commit => Note::new(&claims::COMMIT, [view, number]),
        Kind::Checkpoint => Note::new(&claims::CHECKPOINT, [number]),
        Kind::ViewChange => Note::new(&claims::VIEW_CHANGE, [view]),
        Kind::NewView => Note::new(&claims::NEW_VIEW, [view]),
        Kind::Proposal => Note::new(&claims::PROPOSAL, [view]),
        Kind::Vote => Note::new(&claims::VOTE, [view]),
        Kind::Timeout => Note::new(&claims::TIMEOUT, [view]),
    };
    Claim { about, label: subject(statement), hue: digest.request.map(hue) }
}

pub(crate) fn reply_claim(reply: &Reply) -> Claim {
    Claim { about: Note::new(&claims::REPLY, [reply.request.word()]), label: result_text(reply), hue: None }
}
