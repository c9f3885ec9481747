//! The interface of checkers. Each checks one property or one family of properties.
//!
//! A checker only reads. It receives every executed event and may inspect the world right after it. It keeps any earlier state it
//! needs itself, so nothing is copied for events that change nothing. It must be cheap to clone because it is part of every
//! checkpoint, which is how seeking and forking restore verdicts.

use super::verdict::Verdict;
use crate::base::Encoder;
use crate::sim::trace::Event;
use crate::sim::{Deployment, World};

/// The live checkers of a deployment.
pub trait Checker<D: Deployment>: Clone {
    /// An event was executed; `world` is the world right after it. Work is proportional to what the event changed.
    fn step(&mut self, event: &Event, world: &World<D>);

    /// The current verdicts, in the system's order of properties.
    fn verdicts(&self, world: &World<D>) -> Vec<Verdict>;

    /// How many properties are violated. Asked after every event: the cost does not depend on the run.
    fn fallen(&self) -> u32;

    /// Appends the state that can influence future verdicts, as canonical bytes for state fingerprints. Leave out absolute times,
    /// event ids and anything that grows merely with the length of the run. Equal knowledge must give equal bytes, however it was
    /// reached. A violation is permanent, so a violated property encodes nothing else.
    fn encode_state(&self, world: &World<D>, to: &mut Encoder);
}
