//! The events that the processes of a given diagram perform, and their times.

use netsplit_base::NodeId;

/// The least time between a cause and its effect.
pub(crate) const STEP_US: u64 = 100_000;

/// At most 64 events. Those of one process are in order.
#[derive(Debug, Default)]
pub(crate) struct Script {
    pub(crate) processes: Vec<String>,
    pub(crate) events: Vec<ScriptedEvent>,
    /// True if the text may mean another diagram, so that no answer about it is safe.
    pub(crate) is_unclear: bool,
}

#[derive(Debug)]
pub(crate) struct ScriptedEvent {
    pub(crate) name: String,
    pub(crate) node: NodeId,
    /// Its time in a run without faults.
    pub(crate) at_us: u64,
    /// The index of the event whose message it receives. Such an event happens only when that message arrives.
    pub(crate) source: Option<usize>,
}

impl Script {
    pub(crate) fn end_us(&self) -> u64 {
        self.events.iter().map(|event| event.at_us).max().unwrap_or(0)
    }

    /// The events that receive a message of this one, with their indexes.
    pub(crate) fn receipts_of(&self, send: usize) -> impl Iterator<Item = (usize, &ScriptedEvent)> {
        self.events.iter().enumerate().filter(move |(_, event)| event.source == Some(send))
    }

    /// The time for which the message to this event travels.
    pub(crate) fn delay_us(&self, receipt: usize) -> Option<u64> {
        let receipt = self.events.get(receipt)?;
        Some(receipt.at_us - self.events[receipt.source?].at_us)
    }
}
