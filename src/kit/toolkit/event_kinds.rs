//! What a system says about its events: when and where each can occur, and which of them a check judges. A test that rules out an
//! impossible event, or whose check had nothing to judge, would pass for the wrong reason.
//!
//! Each text is a list with spaces between its names. A name leaves out its own system, as in `becomes-leader`, and a star at its
//! end stands for any rest.

use netsplit_contract::inspect::SystemInfo;
use netsplit_contract::requirements::{Condition, Subject};
use netsplit_sim::plan::{Action, Plan};

/// As the subject of a check: any request.
pub const REQUEST: &str = "world.invoked";
/// As the subject of a check: any message that reaches a client.
pub const REPLY: &str = "world.delivered";

/// The declaration of one system.
#[derive(Debug)]
pub struct EventKinds {
    /// The events that occur only if one of the conditions holds, or after one of the `actions`.
    pub needs: &'static [(&'static str, &'static [Condition])],
    /// Events, and the verbs of the system's own actions that cause them whatever the settings are.
    pub actions: &'static [(&'static str, &'static str)],
    /// The events that occur only at clients.
    pub of_clients: &'static str,
    /// The events that occur at clients and at servers. All others occur only at servers.
    pub of_all: &'static str,
    /// Properties, and the events without one of which their checks have nothing to judge. The first entry for a property counts.
    /// A check without an entry judges every run.
    pub subjects: &'static [(&'static str, &'static str)],
}

/// What a plan lacks for an event.
#[derive(Clone, Copy, Debug)]
pub struct Lack {
    /// Any of these conditions would help.
    pub conditions: &'static [Condition],
    /// So would an action with any of these verbs.
    pub verbs: &'static str,
}

impl EventKinds {
    pub const NONE: EventKinds = EventKinds { needs: &[], actions: &[], of_clients: "", of_all: "", subjects: &[] };
    /// For a system that has declared nothing: each event can occur anywhere.
    pub(crate) const ANY: EventKinds = EventKinds { of_all: "*", ..EventKinds::NONE };

    /// Why the single run of this plan cannot have the event; `None` if it can.
    pub fn lack(&self, key: &str, plan: &Plan, info: &SystemInfo) -> Option<Lack> {
        let is_met = |any_of| Subject::Settings(&[]).need(any_of).is_met(plan, info);
        let (_, conditions) = self.needs.iter().find(|(events, any_of)| lists(events, key, info) && !is_met(*any_of))?;
        let verbs = self.actions.iter().find(|(events, _)| lists(events, key, info)).map_or("", |(_, verbs)| *verbs);
        let mut actions = plan.faults.iter().map(|fault| &fault.action).chain(plan.interventions.iter().map(|done| &done.action));
        let is_caused = actions.any(|action| matches!(action, Action::System { verb, .. } if lists(verbs, verb, info)));
        (!is_caused).then_some(Lack { conditions, verbs })
    }

    /// Whether a note with this key can occur at a client, or else at a server.
    pub fn can_occur_at(&self, key: &str, is_client: bool, info: &SystemInfo) -> bool {
        lists(self.of_all, key, info) || lists(self.of_clients, key, info) == is_client
    }

    /// The keys of the events that a property's check judges; none if it judges every run.
    pub fn subject_of(&self, property: &str, info: &SystemInfo) -> Vec<&'static str> {
        let Some((_, events)) = self.subjects.iter().find(|(properties, _)| lists(properties, property, info)) else {
            return Vec::new();
        };
        let keys = info.notes.iter().map(|kind| kind.key).chain([REQUEST, REPLY]);
        keys.filter(|key| lists(events, key, info)).collect()
    }
}

/// Whether a list of this system has a key.
pub fn lists(names: &str, key: &str, info: &SystemInfo) -> bool {
    let own = key.strip_prefix(info.id).and_then(|rest| rest.strip_prefix('.')).unwrap_or(key);
    names.split(' ').any(|name| name.strip_suffix('*').map_or(name == own, |start| own.starts_with(start)))
}
