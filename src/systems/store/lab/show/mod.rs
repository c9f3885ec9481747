//! How the nodes, messages and requests of both stores are shown.

mod ap;
mod cp;

use super::core::node::{Message, Node, Timer};
use super::core::request::{Request, Response};
use super::{Store, StoreChecks};
use crate::{fields, roles};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Field, FieldValue, field, int};
use netsplit_contract::keys;
use netsplit_contract::stored::Stored;
use netsplit_contract::system::{Description, NodeDisplay, System};
use netsplit_sim::World;

pub(super) fn describe_node(world: &World<Store>, id: NodeId) -> NodeDisplay {
    let fields = match world.core(id) {
        Node::Ap(node) => ap::fields(node),
        Node::Cp(node) => cp::fields(node),
    };
    let role = if world.plan().cluster.is_client(id) { roles::CLIENT } else { roles::REPLICA };
    NodeDisplay::plain(role.view, fields, None::<Timer>)
}

/// The fields about a client's finished requests; none before the first.
pub(super) fn results(world: &World<Store>, checks: &StoreChecks, client: NodeId) -> Vec<Field> {
    let last = world.history().latest(client).find_map(|last| Some((last, last.returned.as_ref()?.0)));
    let Some((last, returned_us)) = last else { return Vec::new() };
    let read = checks.reads().last(client).map(|read| field(fields::READ.key, FieldValue::Int(read)));
    let others = [
        field(fields::STALE.key, int(checks.reads().stale_count_of(client))),
        field(fields::WAITED.key, FieldValue::DurationUs(returned_us - last.invoked.0)),
        field(fields::LOST.key, FieldValue::Bool(Store::is_lost(checks, last.op))),
    ];
    read.into_iter().chain(others).collect()
}

pub(super) fn stored(node: &Node) -> Stored {
    match node {
        Node::Ap(node) => ap::stored(node),
        Node::Cp(node) => cp::stored(node),
    }
}

pub(super) fn describe(message: &Message) -> Description {
    match message {
        Message::Ap(message) => ap::describe(message),
        Message::Cp(message) => cp::describe(message),
    }
}

/// `put x 7`, or with a quorum of its own `put x 7 (W=3)`.
pub(super) fn request_text(request: &Request) -> String {
    let mut words = vec![request.op.verb().to_owned(), keys::name(request.key)];
    words.extend(request.op.numbers().map(|number| number.to_string()));
    words.extend(request.quorum.map(|quorum| format!("({}={quorum})", if request.op.is_read() { 'R' } else { 'W' })));
    words.join(" ")
}

pub(super) fn response_text(response: &Response) -> String {
    let text = match response {
        Response::Done => "done".to_owned(),
        Response::OtherType => "other type".to_owned(),
        Response::Sum(sum) => sum.to_string(),
        Response::Values(siblings) => siblings.iter().map(u64::to_string).collect::<Vec<_>>().join(" | "),
        Response::ValuesAndTombstone(values) => response_text(&Response::Values(values.clone())) + " | deleted",
        Response::Members(set) => set.iter().map(u64::to_string).collect::<Vec<_>>().join(", "),
        Response::Fields(map) => map.iter().map(|(field, value)| format!("{field}={value}")).collect::<Vec<_>>().join(", "),
    };
    if text.is_empty() { "nothing".to_owned() } else { text }
}
