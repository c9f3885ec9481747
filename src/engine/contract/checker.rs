//! The interface of checkers. Each checks one property or one family of properties.
//!
//! A checker only reads. It receives every executed event and may inspect the world right after it. It keeps any earlier state it
//! needs itself, so nothing is copied for events that change nothing. It must be cheap to clone because it is part of every
//! checkpoint, which is how seeking and forking restore verdicts.
//!
//! Its state is also part of the state's fingerprint, so two states are equal only if no later verdict can tell them apart. Its
//! records survive the loss of a node's disk. It never reads all messages in flight after each event, because a paused node's
//! backlog has no limit, and asks `World::sent_in` instead. A system's checker also feeds its journal, which no verdict reads.

use super::verdict::Verdict;
use netsplit_base::Encoder;
use netsplit_sim::trace::Event;
use netsplit_sim::{Deployment, World};

/// The live checkers of a deployment.
pub trait Checker<D: Deployment>: Clone {
    /// An event was executed; `world` is the world right after it. Work is proportional to what the event changed.
    fn step(&mut self, event: &Event, world: &World<D>);

    /// The current verdicts, in the system's order of properties.
    fn verdicts(&self, world: &World<D>) -> Vec<Verdict>;

    /// The number of violated properties. It is called after every event, so its cost must not depend on the length of the run.
    fn violation_count(&self) -> u32;

    /// Corrects the history's number of operations with an outcome, in a system whose clients do not learn all results.
    fn results_with(&self, _outcome: &str, in_history: usize) -> usize {
        in_history
    }

    /// An estimate of the bytes that a checkpoint needs for the checkers, if they are large.
    fn memory_bytes(&self) -> usize {
        0
    }

    /// Appends the state that can influence future verdicts, as canonical bytes for state fingerprints. Leave out absolute times,
    /// event ids and anything that grows merely with the length of the run. Equal knowledge must give equal bytes, however it was
    /// reached. A violation is permanent, so a violated property encodes nothing else.
    fn encode_state(&self, world: &World<D>, to: &mut Encoder);
}

/// Counts the events that a checker has seen. Checking can be switched off for a while. After such a gap the checker's records are
/// incomplete and would cause false alarms, so it must stop.
#[derive(Clone, Copy, Debug, Default)]
pub struct EventsSeen(u64);

impl EventsSeen {
    /// Counts the event that `world` has just executed, and returns whether there was no gap so far.
    #[inline]
    #[must_use]
    pub fn advance(&mut self, world: &World<impl Deployment>) -> bool {
        self.0 += 1;
        self.is_complete(world.kernel().executed())
    }

    /// The number of executed events that the checker has not seen.
    pub fn unchecked(self, world: &World<impl Deployment>) -> u64 {
        world.kernel().executed().saturating_sub(self.0)
    }

    /// Whether the checker has seen exactly the `executed` events.
    #[inline]
    pub fn is_complete(self, executed: u64) -> bool {
        self.0 == executed
    }
}
