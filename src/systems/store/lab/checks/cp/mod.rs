//! The invariants of the CP store. Linearizability is the judge's.

pub mod notes;
mod reach;
mod tags;

use super::{READS, WRITES};
use crate::checks::AnyStore;
use crate::core::cp::{Node, Replica};
use crate::core::request::{Request, Response};
use netsplit_base::{Encoder, NodeId};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::Verdict;
use netsplit_contract::violation::{Judged, properties};
use netsplit_node::Outcome;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{World, history};

properties! {
    "store";
    WriteOnMajority, "write-on-majority", WRITE_HOLDS, WRITE_UNKNOWN, WRITES;
    ReadOnMajority, "read-on-majority", READ_HOLDS, READ_UNKNOWN, READS;
    TagsGrow, "tags-grow", GROW_HOLDS, GROW_UNKNOWN, WRITES;
    UniqueTags, "unique-tags", UNIQUE_HOLDS, UNIQUE_UNKNOWN, WRITES;
    MinorityRefuses, "minority-refuses", MINORITY_HOLDS, MINORITY_UNKNOWN, Judged::Requests;
    MajorityServes, "majority-serves", MAJORITY_HOLDS, MAJORITY_UNKNOWN, Judged::Requests;
}

type Operation = history::Operation<Request, Response>;

/// The live checks of the CP store.
#[derive(Clone, Debug, Default)]
pub struct Checks {
    events_seen: EventsSeen,
    tags: tags::Tags,
    reach: reach::Reach,
    violations: Violations,
}

fn replicas(world: &World<impl AnyStore>) -> impl Iterator<Item = (NodeId, &Replica)> {
    (0..world.plan().cluster.servers).map(NodeId).filter_map(|id| Some((id, world.core(id).cp_replica()?)))
}

/// The operation that an event ended, and whether it was served.
fn ended<'a>(event: &Event, world: &'a World<impl AnyStore>) -> Option<(&'a Operation, bool)> {
    let operation = world.history().operations().get(*world.history().returns().last()? as usize)?;
    let (_, at, outcome) = operation.returned.as_ref()?;
    (*at == event.id).then_some((operation, matches!(outcome, Outcome::Ok(_))))
}

impl<D: AnyStore> Checker<D> for Checks {
    fn step(&mut self, event: &Event, world: &World<D>) {
        if !self.events_seen.advance(world) {
            return;
        }
        self.reach.observe(event, world);
        let Some(node) = event.node() else { return };
        let violations = &mut self.violations;
        match (world.core(node).cp(), event.kind) {
            (Some(Node::Replica(replica)), EventKind::Persisted) => self.tags.on_saved(node, replica, event, world, violations),
            (Some(Node::Replica(replica)), EventKind::Started) => self.tags.on_started(node, replica, event, world, violations),
            (Some(Node::Client(client)), _) => {
                let Some((operation, served)) = ended(event, world) else { return };
                if served {
                    self.tags.on_served(operation, client.served(), event, world, violations);
                    self.reach.on_served(operation, event, world, violations);
                } else if event.kind == EventKind::TimerFired {
                    self.reach.on_timeout(operation, event, world, violations);
                }
            }
            _ => {}
        }
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        self.violations.verdicts(&TABLE, self.events_seen.unchecked(world)).collect()
    }

    fn violation_count(&self) -> u32 {
        self.violations.count()
    }

    fn encode_state(&self, world: &World<D>, to: &mut Encoder) {
        let Checks { tags, reach, violations, events_seen: _ } = self;
        violations.encode(to);
        to.put(tags);
        reach.encode_state(world, to);
    }
}
