//! The invariants that a test adds to a program. They read the fields that the running servers show.

use super::{PropertyId, Step, notes, servers};
use netsplit_base::{Encoder, NodeId, Note};
use netsplit_contract::invariants::{BrokenInvariant, Invariants};
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::EventKind;
use std::fmt;
use std::rc::Rc;

/// What a run knows of a test's invariants.
#[derive(Clone)]
pub(crate) enum KnownInvariants {
    /// The test itself has opened the run.
    All(Rc<dyn Invariants>),
    /// The run comes from the link of a failure.
    OneFailure(Rc<BrokenInvariant>),
}

impl KnownInvariants {
    fn broken_by(&self, shown: &[(NodeId, &str)]) -> Option<Rc<BrokenInvariant>> {
        match self {
            KnownInvariants::All(invariants) => {
                let (name, reason) = invariants.check(shown).err()?;
                Some(Rc::new(BrokenInvariant { name, reason, fields: fingerprint(shown) }))
            }
            KnownInvariants::OneFailure(broken) => (broken.fields == fingerprint(shown)).then(|| broken.clone()),
        }
    }

    /// The reason why the check cannot pass.
    pub(super) fn open(&self) -> Option<Note> {
        matches!(self, KnownInvariants::OneFailure(_)).then(|| Note::new(&notes::INVARIANTS_ABSENT, []))
    }
}

/// Judges the servers if an event has changed their fields or their number, and returns the invariant that is false.
pub(super) fn check(step: &mut Step<'_>) -> Option<Rc<BrokenInvariant>> {
    let (event, world) = (step.event, step.world);
    let invariants = world.deployment().invariants.as_ref()?;
    let node = event.node()?;
    let has_shown = world.core(node).server()?.last_step().is_some_and(|step| step.answer.shown.is_some());
    if !has_shown && !matches!(event.kind, EventKind::Started | EventKind::Crashed) {
        return None;
    }
    let mut shown: Vec<(NodeId, &str)> = Vec::new();
    for server in servers(world).filter(|server| matches!(world.process(*server), Process::Running | Process::Paused)) {
        shown.push((server, world.core(server).server()?.shown().map_or("{}", |json| json)));
    }
    let broken = invariants.broken_by(&shown)?;
    let is_named = |server: &NodeId| {
        let address = world.deployment().design.address(*server);
        broken.reason.split(|letter: char| !letter.is_ascii_alphanumeric()).any(|word| word == address)
    };
    let mut at_fault = Vec::from_iter(servers(world).filter(is_named));
    if at_fault.is_empty() {
        at_fault.push(node);
    }
    step.fail(PropertyId::Invariants, Note::new(&notes::INVARIANTS_VIOLATED, [node.0.into()]), &[], &at_fault);
    Some(broken)
}

fn fingerprint(shown: &[(NodeId, &str)]) -> String {
    let mut bytes = Encoder::new();
    for (server, json) in shown {
        bytes.u64(server.0.into());
        bytes.text(json);
    }
    bytes.fingerprint().to_string()
}

impl fmt::Debug for KnownInvariants {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("KnownInvariants")
    }
}
