//! Remembers the removals that a replica has saved and then lost with its disk, and notices when such a version returns.
//!
//! No rule can prevent that return, so it leaves `no-resurrection` unknown instead of violating it.

use super::notes;
use crate::core::ap::{Change, Object, Replica};
use netsplit_base::{Encode, Encoder, NodeId, NodeMap, Note, sorted};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub(super) struct LostRecords {
    replicas: NodeMap<Copies>,
    /// Names the first version that returned.
    pub(super) returned: Option<Note>,
}

// The saved and unsaved copies follow from the disks, which the world encodes.
impl Encode for LostRecords {
    fn encode(&self, to: &mut Encoder) {
        let LostRecords { replicas, returned } = self;
        to.bool(returned.is_some());
        for (node, copies) in replicas {
            copies.lost.iter().for_each(|lost| to.put(&(node, lost)));
        }
    }
}

/// One replica's copies, with their keys.
#[derive(Clone, Debug, Default)]
struct Copies {
    /// On their way to the disk, oldest first.
    unsaved: VecDeque<(u32, Arc<Object>)>,
    saved: BTreeMap<u32, Arc<Object>>,
    /// Saved, but missing after a restart.
    lost: BTreeMap<u32, Vec<Arc<Object>>>,
}

impl LostRecords {
    pub(super) fn changed(&mut self, node: NodeId, change: &Change) {
        if change.hint_for.is_none() {
            self.replicas.entry(node).or_default().unsaved.push_back((change.key, change.after.clone()));
            self.check(node, change.key, &change.after);
        }
    }

    pub(super) fn saved(&mut self, node: NodeId) {
        let copies = self.replicas.entry(node).or_default();
        copies.saved.extend(copies.unsaved.pop_front());
    }

    pub(super) fn restarted(&mut self, node: NodeId, replica: &Replica) {
        let copies = self.replicas.entry(node).or_default();
        copies.unsaved.clear();
        let found = sorted::map_of(replica.objects().map(|(key, object)| (key, Arc::new(object.clone()))));
        for (key, saved) in std::mem::replace(&mut copies.saved, found) {
            if replica.is_home(key) && replica.object(key).is_none_or(|found| !found.seen.includes(&saved.seen)) {
                copies.lost.entry(key).or_default().push(saved);
            }
        }
        replica.objects().for_each(|(key, object)| self.check(node, key, object));
    }

    fn check(&mut self, node: NodeId, key: u32, copy: &Object) {
        let mut lost = self.replicas.get(&node).and_then(|copies| copies.lost.get(&key)).into_iter().flatten();
        if self.returned.is_none() && lost.any(|lost| copy.versions.iter().any(|version| lost.has_replaced(version))) {
            self.returned = Some(Note::new(&notes::NO_RESURRECTION_LOST_RECORDS, [key.into(), node.0.into()]));
        }
    }
}
