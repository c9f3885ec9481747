//! The check that every system of a user's crate has without asking for it: no node halts, and no checker panics.

use crate::verdict::{Status, Verdict, ViolationEvidence};
use netsplit_base::{EventId, Note};
use netsplit_sim::panics::CHECK_PANICS;
use netsplit_sim::trace::Event;
use std::sync::Arc;

/// The property's id. A run has a verdict on it only once it is violated.
const PROPERTY: &str = "no-halt";

/// The first halt of a run that its own checks would let pass.
#[derive(Clone, Default)]
pub(super) struct FirstHalt(Option<Arc<Halt>>);

struct Halt {
    verdict: Verdict,
    panic_message: Option<String>,
}

/// What has happened in a checked event.
pub(super) struct CheckedEvent<'a> {
    pub(super) event: &'a Event,
    /// The latest violation that a core has reported, with its event.
    pub(super) reported: Option<&'a (EventId, Note)>,
    pub(super) node_panic: Option<String>,
    pub(super) check_panic: Option<String>,
    /// Whether one of the system's own checks has failed by now.
    pub(super) has_failed: bool,
}

impl FirstHalt {
    pub(super) fn record(&mut self, CheckedEvent { event, reported, node_panic, check_panic, has_failed }: CheckedEvent<'_>) {
        if self.0.is_some() {
            return;
        }
        let (note, panic_message) = match reported {
            Some((id, note)) if *id == event.id && (node_panic.is_some() || !has_failed) => (*note, node_panic),
            _ if check_panic.is_some() => (Note::new(&CHECK_PANICS, []), check_panic),
            _ => return,
        };
        let evidence = ViolationEvidence {
            at_us: event.at_us,
            event: Some(event.id),
            events: vec![event.id],
            nodes: event.node().as_slice().to_vec(),
            ..ViolationEvidence::default()
        };
        let verdict = Verdict { property: PROPERTY, status: Status::Violated, note, evidence: Some(evidence) };
        self.0 = Some(Arc::new(Halt { verdict, panic_message }));
    }

    pub(super) fn add_verdict(&self, verdicts: &mut Vec<Verdict>) {
        if let Some(halt) = &self.0 {
            verdicts.push(halt.verdict.clone());
        }
    }

    pub(super) fn violation_count(&self) -> u32 {
        self.0.is_some().into()
    }

    pub(super) fn panic_message(&self) -> Option<&str> {
        self.0.as_ref()?.panic_message.as_deref()
    }
}
