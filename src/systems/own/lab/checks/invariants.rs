//! The invariants that a test adds to a program file. They read the fields that the running servers show.

use super::{PropertyId, Step, notes, servers};
use netsplit_base::{NodeId, Note};
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::EventKind;
use std::rc::Rc;

/// Judges the servers if an event has changed their fields or their number, and returns the sentence about a false invariant.
pub(super) fn check(step: &mut Step<'_>) -> Option<Rc<str>> {
    let (event, world) = (step.event, step.world);
    let file = world.deployment().file.as_ref().filter(|file| file.0.has_invariants())?;
    let node = event.node()?;
    let has_shown = world.core(node).server()?.last_step().is_some_and(|step| step.answer.shown.is_some());
    if !has_shown && !matches!(event.kind, EventKind::Started | EventKind::Crashed) {
        return None;
    }
    let mut shown: Vec<(NodeId, &str)> = Vec::new();
    for server in servers(world).filter(|server| matches!(world.process(*server), Process::Running | Process::Paused)) {
        shown.push((server, world.core(server).server()?.shown().map_or("{}", |json| json)));
    }
    let sentence = file.0.check_invariants(&shown).err()?;
    step.fail(PropertyId::Invariants, Note::new(&notes::INVARIANTS_VIOLATED, [node.0.into()]), &[], &[node]);
    Some(sentence.into())
}
