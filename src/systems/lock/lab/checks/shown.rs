//! Valid sequencer: a resource that verifies sequencers accepts no write that arrives after its lock ended, even if no newer
//! holder has written yet. Fencing tokens do not guarantee this.

use super::notes;
use super::queue::Queues;
use super::{PropertyId, Violations};
use crate::core::resource::{Resource, WriteDecision};
use netsplit_base::encode::items;
use netsplit_base::{EventId, NodeId, Note, encode_fields};
use netsplit_sim::trace::Event;
use std::collections::BTreeMap;

/// The checker's record of writes that the resource asks about.
#[derive(Clone, Debug, Default)]
pub(super) struct Shown {
    /// How many writes have come since the resource started.
    arrivals: u64,
    /// Writes that arrived after their lock ended, by number, with the time (microseconds) and event at which it ended.
    late: BTreeMap<u64, (u64, EventId)>,
}

encode_fields!(Shown { late => items(late.keys().map(|nth| arrivals - nth)); skip arrivals });

impl Shown {
    /// Checks the resource's last step.
    pub(super) fn resource(
        &mut self,
        event: &Event,
        node: NodeId,
        resource: &Resource,
        queues: &Queues,
        violations: &mut Violations,
    ) {
        if !resource.config().consensus.sequencers {
            return;
        }
        let open = resource.checks().iter().map(|check| (check.nth, check.shown));
        let ruled = resource.observations().iter().filter_map(|observation| Some((observation.nth, observation.shown?)));
        let new = open.chain(ruled).filter(|(nth, _)| *nth > self.arrivals);
        self.late.extend(new.filter_map(|(nth, shown)| Some((nth, queues.gone(shown.generation)?))));
        self.arrivals = resource.came();
        self.late.retain(|nth, _| *nth <= self.arrivals);
        for observation in resource.observations() {
            let Some((since_us, ended)) =
                self.late.remove(&observation.nth).filter(|_| observation.ruling == WriteDecision::Accepted)
            else {
                continue;
            };
            let client = observation.write.token.client;
            let args = [event.at_us, client.0.into(), observation.write.key.into(), event.at_us.saturating_sub(since_us)];
            let note = Note::new(&notes::VALID_SEQUENCER_VIOLATED, args);
            violations.at(PropertyId::ValidSequencer, event, note, &[ended], &[client, node]);
        }
    }
}
