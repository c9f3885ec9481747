//! The events of a run by name, and their true order.

use crate::Clocks;
use crate::core::Order;
use crate::core::script::{Script, ScriptedEvent};
use crate::journal::event_log::{EventLog, LogEntry};
use netsplit_contract::system::CheckedWorld;

pub(crate) struct NamedEvent<'a> {
    /// Its index in the log.
    pub(crate) index: usize,
    pub(crate) entry: &'a LogEntry,
    pub(crate) name: String,
    /// Its shape's id. It has the name, so a selection survives a change of the past.
    pub(crate) id: String,
}

/// The events that the log has kept, oldest first.
pub(crate) struct Events<'a> {
    pub(crate) all: Vec<NamedEvent<'a>>,
    pub(crate) log: &'a EventLog,
    pub(crate) script: Option<&'a Script>,
}

/// An event's own name, or else one from its number. Beside own names, `e7` could be taken.
pub(crate) fn name_of(live: &CheckedWorld<Clocks>, index: usize, entry: &LogEntry) -> String {
    match &entry.name {
        Some(name) => name.to_string(),
        None if are_named(live) => format!("#{}", index + 1),
        None => format!("e{}", index + 1),
    }
}

/// Whether a run's author has named events.
pub(crate) fn are_named(live: &CheckedWorld<Clocks>) -> bool {
    live.world().deployment().plans_names || live.checks().event_log().has_names
}

impl<'a> Events<'a> {
    pub(crate) fn of(live: &'a CheckedWorld<Clocks>) -> Events<'a> {
        let log = live.checks().event_log();
        let mut all: Vec<NamedEvent<'a>> = Vec::new();
        for (index, entry) in log.since(0) {
            let name = name_of(live, index, entry);
            let is_unique = entry.name.is_some() && all.iter().all(|earlier| earlier.name != name);
            let id = if is_unique && super::is_name(&name) { format!("item:{name}") } else { format!("item:_{}", index + 1) };
            all.push(NamedEvent { index, entry, name, id });
        }
        Events { all, log, script: live.world().deployment().script.as_deref() }
    }

    pub(crate) fn selected(&self, id: Option<&str>) -> Option<&NamedEvent<'a>> {
        self.all.iter().find(|event| Some(event.id.as_str()) == id)
    }

    /// The order of each event relative to one, by the messages that have arrived.
    pub(crate) fn orders(&self, to: &NamedEvent<'_>) -> Vec<Order> {
        let first = self.log.indexes().start;
        let is_past = self.log.causal_past(to.index, first);
        let mut orders: Vec<Order> = Vec::new();
        for event in &self.all {
            let mut causes = [event.entry.previous, event.entry.source].into_iter().flatten();
            let follows = causes.any(|cause| cause >= to.index && orders[cause - first] != Order::Concurrent);
            orders.push(Order::of(is_past(event.index), follows || event.index == to.index));
        }
        orders
    }

    /// The events of the diagram that have not happened. It is empty once the log has dropped its start.
    pub(crate) fn outstanding(&self) -> Vec<&'a ScriptedEvent> {
        match self.script {
            Some(script) if self.log.indexes().start == 0 => {
                script.events.iter().filter(|scripted| self.position(&scripted.name).is_none()).collect()
            }
            _ => Vec::new(),
        }
    }

    /// Whether a process has performed its events in another order than the diagram has.
    pub(crate) fn are_reordered(&self) -> bool {
        let Some(script) = self.script else { return false };
        !script.events.iter().filter_map(|scripted| Some((scripted.node, self.position(&scripted.name)?))).is_sorted()
    }

    fn position(&self, name: &str) -> Option<usize> {
        self.all.iter().position(|event| event.name == name)
    }
}
