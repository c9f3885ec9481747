//! What the replicas' disks must hold: tags grow, a tag names one value, and what a client was told stays on a majority.

use super::{Operation, PropertyId, Violations, notes, replicas};
use crate::checks::AnyStore;
use crate::core::cp::{Replica, Tag, Tagged};
use netsplit_base::encode::list;
use netsplit_base::{EventId, NodeId, Note, encode_fields};
use netsplit_replicated::quorum::majority;
use netsplit_sim::World;
use netsplit_sim::trace::Event;
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default)]
pub(super) struct Tags {
    /// By replica and key: the tag saved last, and the event of that.
    saved: BTreeMap<(NodeId, u32), (Tag, EventId)>,
    /// By key, for writes and for reads (true): the highest tag served, and the event of that.
    served: BTreeMap<(u32, bool), (Tag, EventId)>,
}

encode_fields!(Tags {
    saved => list(saved.iter().map(|(register, (tag, _))| (register, tag))),
    served => list(served.iter().map(|(kind, (tag, _))| (kind, tag))),
});

impl Tags {
    pub(super) fn on_saved(
        &mut self,
        id: NodeId,
        replica: &Replica,
        event: &Event,
        world: &World<impl AnyStore>,
        violations: &mut Violations,
    ) {
        let key = event.figure();
        let tagged = replica.saved(key);
        self.check_growth(id, key, tagged.tag, event, world, violations);
        self.saved.insert((id, key), (tagged.tag, event.id));
        check_unique(id, key, tagged, event, world, violations);
    }

    pub(super) fn on_started(
        &mut self,
        id: NodeId,
        replica: &Replica,
        event: &Event,
        world: &World<impl AnyStore>,
        violations: &mut Violations,
    ) {
        if replica.is_serving() {
            for (&(_, key), _) in self.saved.range((id, 0)..=(id, u32::MAX)) {
                self.check_growth(id, key, replica.saved(key).tag, event, world, violations);
            }
            // A write that was on its way to the disk can survive a crash.
            for (key, found) in replica.entries() {
                if self.saved.get(&(id, key)).is_none_or(|(before, _)| *before < found.tag) {
                    self.saved.insert((id, key), (found.tag, event.id));
                }
            }
        }
    }

    pub(super) fn on_served(
        &mut self,
        operation: &Operation,
        tagged: Tagged,
        event: &Event,
        world: &World<impl AnyStore>,
        violations: &mut Violations,
    ) {
        let (key, read) = (operation.request.key, operation.request.op.is_read());
        self.check_copies((key, read), (tagged.tag, operation.invoked.1), event, world, violations);
        check_unique(operation.op.client, key, tagged, event, world, violations);
        if self.served.get(&(key, read)).is_none_or(|(highest, _)| *highest < tagged.tag) {
            self.served.insert((key, read), (tagged.tag, event.id));
        }
    }

    /// Only a tag that goes back can take a served value off a majority.
    fn check_growth(
        &self,
        id: NodeId,
        key: u32,
        tag: Tag,
        event: &Event,
        world: &World<impl AnyStore>,
        violations: &mut Violations,
    ) {
        let Some(&(_, earlier)) = self.saved.get(&(id, key)).filter(|(before, _)| tag < *before) else { return };
        let note = Note::new(&notes::GROW_VIOLATED, [event.at_us, id.0.into(), key.into()]);
        violations.at(PropertyId::TagsGrow, event, note, &[earlier], &[id]);
        for (access, served) in self.served.range((key, false)..=(key, true)) {
            self.check_copies(*access, *served, event, world, violations);
        }
    }

    /// A replica that no longer serves counts with what it had saved before.
    fn check_copies(
        &self,
        (key, read): (u32, bool),
        (tag, earlier): (Tag, EventId),
        event: &Event,
        world: &World<impl AnyStore>,
        violations: &mut Violations,
    ) {
        let saved = |id: NodeId, replica: &Replica| match self.saved.get(&(id, key)) {
            Some((before, _)) if !replica.is_serving() => *before,
            _ => replica.saved(key).tag,
        };
        let behind = || replicas(world).filter(|(id, replica)| saved(*id, replica) < tag).map(|(id, _)| id);
        let (count, of) = (behind().count(), usize::from(world.plan().cluster.servers));
        if of - count < majority(world.plan().cluster.servers) {
            let (property, kind) = if read {
                (PropertyId::ReadOnMajority, &notes::READ_VIOLATED)
            } else {
                (PropertyId::WriteOnMajority, &notes::WRITE_VIOLATED)
            };
            let note = Note::new(kind, [event.at_us, key.into(), count as u64, of as u64]);
            violations.at(property, event, note, &[earlier], &behind().collect::<Vec<_>>());
        }
    }
}

fn check_unique(id: NodeId, key: u32, tagged: Tagged, event: &Event, world: &World<impl AnyStore>, violations: &mut Violations) {
    let clashes = |saved: Tagged| saved.tag == tagged.tag && saved.value != tagged.value;
    if let Some((other, _)) = replicas(world).find(|(_, replica)| clashes(replica.saved(key))) {
        let note = Note::new(&notes::UNIQUE_VIOLATED, [event.at_us, id.0.into(), other.0.into(), key.into(), tagged.tag.counter]);
        violations.at(PropertyId::UniqueTags, event, note, &[], &[id, other]);
    }
}
