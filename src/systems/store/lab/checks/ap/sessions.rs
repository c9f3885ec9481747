//! The four session guarantees (Terry et al. 1994), decided at every read by version vectors.
//!
//! The check keeps its own record of what each client has written and read, and ignores the dependencies that nodes exchange.

use super::{PropertyId, Step, Violations, notes, property};
use crate::checks::AnyStore;
use crate::core::ap::{Actor, Dependencies, Dot, Object};
use netsplit_base::encode::{items, list};
use netsplit_base::{Chunked, Encode, Encoder, NodeId, NodeMap, Note, OpId, encode_fields};
use netsplit_contract::consistency::Consistency;
use netsplit_contract::verdict::{Status, Verdict};
use netsplit_judge::Model;
use std::collections::BTreeMap;
use std::sync::Arc;

/// Version vectors do not show everything: a write that was applied twice, or that a merge has dropped, has the right ones. So
/// the check does not pass while the judge, which looks only at the answers, finds a guarantee violated.
pub(crate) fn reconcile(verdicts: &mut [Verdict], consistency: &Consistency) {
    let is_violated = Model::ALL.into_iter().any(|model| model > Model::Causal && consistency.status(model) == Status::Violated);
    for verdict in verdicts.iter_mut().filter(|verdict| verdict.property == property::Sessions) {
        *verdict = verdict.clone().open_because(is_violated.then(|| Note::new(&notes::SESSIONS_ANSWERS, [])));
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Sessions {
    clients: NodeMap<Arc<Session>>,
    /// The session at the call of each open request.
    open: BTreeMap<OpId, Arc<Session>>,
    /// The session at the call of each write, by key, actor and dot. Like the history, it grows by one entry a write.
    writers: BTreeMap<(u32, Actor), Chunked<Option<Arc<Session>>>>,
}

encode_fields!(Sessions {
    clients => (list(clients.keys()), items(clients.values())),
    open => items(open.values());
    skip writers
});

/// The writes that a client's reads must reflect.
#[derive(Clone, Debug, Default)]
struct Session {
    written: Dependencies,
    read: Dependencies,
    /// What the writers of the versions that it read had written or read before.
    inherited: Dependencies,
}

impl Encode for Session {
    fn encode(&self, to: &mut Encoder) {
        let Session { written, read, inherited } = self;
        to.put(&list([written, read, inherited].into_iter()));
    }
}

impl Sessions {
    pub(super) fn restarted(&mut self, client: NodeId) {
        self.clients.remove(&client);
    }

    pub(super) fn invoked(&mut self, op: OpId) {
        self.open.insert(op, self.clients.entry(op.client).or_default().clone());
    }

    pub(super) fn written(&mut self, op: OpId, key: u32, dot: Dot) {
        if self.clients.is_empty() && self.writers.is_empty() {
            return;
        }
        let writes = self.writers.entry((key, dot.actor)).or_default();
        // A dot is used again if a crash lost its write before any other node saw it.
        writes.truncate(dot.n as usize);
        while writes.len() < dot.n as usize {
            writes.push(None);
        }
        writes.push(self.open.get(&op).cloned());
    }

    pub(super) fn returned(
        &mut self,
        &Step { event, .. }: &Step<'_, impl AnyStore>,
        op: OpId,
        key: u32,
        answer: Option<&(Arc<Object>, Option<Dot>)>,
        violations: &mut Violations,
    ) {
        let (Some(at_call), Some((object, dot))) = (self.open.remove(&op), answer) else { return };
        let session = Arc::make_mut(self.clients.entry(op.client).or_default());
        if let Some(dot) = dot {
            return session.written.raise((key, dot.actor), dot.n);
        }
        for (required, kind) in [
            (&at_call.written, &notes::SESSIONS_OWN_WRITE),
            (&at_call.read, &notes::SESSIONS_EARLIER_READ),
            (&at_call.inherited, &notes::SESSIONS_CAUSE),
        ] {
            if !object.seen.includes(&required.of_key(key)) {
                let note = Note::new(kind, [event.at_us, key.into(), op.client.0.into()]);
                violations.at(PropertyId::Sessions, event, note, &[], &[op.client]);
            }
        }
        session.read.add(key, &object.seen);
        let dots = object.versions.iter().map(|version| (version.dot.actor, version.dot.n)).chain(object.seen.iter());
        for writer in dots.filter_map(|(actor, n)| self.writers.get(&(key, actor))?.get(n as usize)?.as_ref()) {
            session.inherited.join(&writer.written);
            session.inherited.join(&writer.read);
        }
    }
}
