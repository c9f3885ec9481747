//! The changes of each field that a server shows. They are told apart as they happen, so that a list of them costs the same in any run.

use super::excerpt::{self, members};
use netsplit_base::{Chunked, NodeId};
use netsplit_sim::trace::Event;
use netsplit_toolkit::programs::FieldChange;
use std::rc::Rc;

/// The most fields of a server whose changes are kept. A program may show a map with ever new keys.
const FIELDS_MAX: usize = 64;

#[derive(Clone, Default)]
pub(crate) struct FieldHistory {
    /// By the server's number.
    servers: Vec<ServerFields>,
}

#[derive(Clone, Default)]
struct ServerFields {
    /// The last object that the server has shown, also before a crash.
    shown: Option<Rc<str>>,
    fields: Vec<(Rc<str>, Chunked<FieldChange>)>,
}

impl FieldHistory {
    /// Records what a server shows after an event.
    pub(super) fn record(&mut self, event: &Event, node: NodeId, shown: &Rc<str>) {
        while self.servers.len() <= node.index() {
            self.servers.push(ServerFields::default());
        }
        let server = &mut self.servers[node.index()];
        let earlier = server.shown.replace(shown.clone());
        if earlier.as_ref().is_some_and(|earlier| Rc::ptr_eq(earlier, shown)) {
            return;
        }
        let before = members(earlier.as_deref().unwrap_or_default());
        let now = members(shown);
        for &(name, json) in now.iter().take(FIELDS_MAX) {
            if !before.contains(&(name, json)) {
                server.add(event, name, json);
            }
        }
        for &(name, _) in before.iter().take(FIELDS_MAX) {
            if now.iter().all(|(known, _)| *known != name) {
                server.add(event, name, "");
            }
        }
    }

    pub(crate) fn changes(&self, node: NodeId, name: &str) -> Option<&Chunked<FieldChange>> {
        Some(&self.servers.get(node.index())?.fields.iter().find(|(known, _)| **known == *name)?.1)
    }
}

impl ServerFields {
    fn add(&mut self, event: &Event, name: &str, json: &str) {
        let at = self.fields.iter().take_while(|(known, _)| **known != *name).count();
        if at == self.fields.len() && at < FIELDS_MAX {
            self.fields.push((name.into(), Chunked::new()));
        }
        if let Some((_, changes)) = self.fields.get_mut(at) {
            changes.push(FieldChange { at_us: event.at_us, event: event.id, value: excerpt::ends(json) });
        }
    }
}
