//! How the AP store's nodes and messages are shown.

use super::request_text;
use crate::core::ap::{Body, Content, Message, Node, Object};
use crate::fields;
use netsplit_contract::inspect::{Field, FieldValue, field, int};
use netsplit_contract::keys;
use netsplit_contract::stored::{Item, Stored};
use netsplit_contract::system::Description;

/// A message's description names at most this many keys.
const KEYS_NAMED: usize = 8;

pub(super) fn fields(node: &Node) -> Vec<Field> {
    let Some(replica) = node.replica() else { return Vec::new() };
    let x = replica.object(0);
    let value = x.and_then(|object| object.contents().iter().map(number).max());
    vec![
        field(fields::VALUE.key, FieldValue::Int(value.unwrap_or(0))),
        field(fields::SIBLINGS.key, int(x.map_or(0, |object| object.versions.len() as u64))),
        field(fields::HINTS.key, int(replica.hints().count() as u64)),
        field(fields::TOMBSTONES.key, int(replica.objects().filter(|(_, object)| object.is_deleted()).count() as u64)),
    ]
}

fn number(content: &Content) -> i64 {
    match content {
        Content::Value(value) => value.cast_signed(),
        Content::Sum(sum) => *sum,
        Content::Set(elements) => elements.len() as i64,
        Content::Map(fields) => fields.len() as i64,
        Content::Deleted | Content::Banned(_) => 0,
    }
}

/// Hints are drawn as pending.
pub(super) fn stored(node: &Node) -> Stored {
    /// A set under this key, x, is labeled "cart". Other sets keep the names of their keys.
    const CART_KEY: u32 = 0;
    let Some(replica) = node.replica() else { return Stored::default() };
    let item = |key, object: &Object, pending| {
        let mut plain = Item::new(key, object.sibling_texts().into_iter().map(FieldValue::Data));
        let is_cart = key == CART_KEY && object.is_set();
        let key = if is_cart { FieldValue::Word("store.stored.cart") } else { plain.key };
        plain.key = key;
        plain.with_pending(pending).with_deleted(object.is_deleted())
    };
    let hints = replica.hints().map(|(_, key, object)| item(key, object, true));
    let mut stored: Stored = replica.objects().map(|(key, object)| item(key, object, false)).chain(hints).collect();
    stored.pending_kind = replica.hints().next().map(|_| "store.stored.hint");
    stored
}

pub(super) fn describe(Message(body): &Message) -> Description {
    let copy = |key: u32, object: &Object| format!("{} = {}", keys::name(key), object.text());
    let carries = match body {
        Body::Call(call) | Body::Forward { call, .. } => Some(request_text(&call.request)),
        Body::Answer { object, .. } | Body::Relay { object, .. } | Body::Fetched { object, .. } => Some(object.text()),
        Body::Fetch { key, .. } | Body::HandedOff { key, .. } => Some(keys::name(*key)),
        Body::Replicate { key, object, .. } | Body::Repair { key, object } | Body::Handoff { key, object } => {
            Some(copy(*key, object))
        }
        Body::Exchange { objects, .. } => {
            let mut copies: Vec<_> = objects.iter().take(KEYS_NAMED).map(|(key, object)| copy(*key, object)).collect();
            copies.extend((objects.len() > KEYS_NAMED).then(|| "…".to_owned()));
            (!copies.is_empty()).then(|| copies.join(", "))
        }
        Body::Replicated { .. } | Body::Compare(_) | Body::Ping | Body::Pong => None,
    };
    Description {
        faint: matches!(body, Body::Compare(_) | Body::Ping | Body::Pong),
        fields: carries.map(|text| field("store.field.carries", FieldValue::Data(text))).into_iter().collect(),
        ..Description::default()
    }
}
