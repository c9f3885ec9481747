//! Timestamps and process ids.

use super::hlc::Hlc;
use super::itc;
use super::lamport::Lamport;
use super::vector::Vector;
use netsplit_base::{NodeId, encode_fields};
use std::fmt;
use std::sync::Arc;

/// One incarnation of a process. After a restart, it counts under a new id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Actor {
    /// The node that the process runs on.
    pub node: NodeId,
    /// How often it had started before.
    pub incarnation: u32,
}

encode_fields!(Actor { node, incarnation });

impl fmt::Display for Actor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.node.0 + 1)?;
        (0..self.incarnation.min(3)).try_for_each(|_| f.write_str("'"))
    }
}

/// Which clocks processes carry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Carried {
    /// Keep a Lamport clock.
    pub lamport: bool,
    /// Keep a vector clock.
    pub vector: bool,
    /// Keep a hybrid logical clock.
    pub hybrid: bool,
    /// Keep an interval tree clock.
    pub itc: bool,
}

impl Carried {
    /// Lamport's and vectors, side by side.
    pub const DEFAULT: Carried = Carried { lamport: true, vector: true, hybrid: false, itc: false };
    /// All clocks off.
    pub const NONE: Carried = Carried { lamport: false, vector: false, hybrid: false, itc: false };
}

/// The stamp of an event: one of each clock that is carried. Cheap to clone.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Stamp {
    /// The Lamport timestamp, if that clock is on.
    pub lamport: Option<Lamport>,
    /// The vector timestamp, if that clock is on.
    pub vector: Option<Arc<Vector<Actor>>>,
    /// The hybrid timestamp, if that clock is on.
    pub hybrid: Option<Hlc>,
    /// An interval tree; in messages without a part of the interval.
    pub itc: Option<Arc<itc::Stamp>>,
}

encode_fields!(Stamp { lamport, vector, hybrid, itc });

impl Stamp {
    /// The timestamp to attach to a message.
    pub fn peek(&self) -> Stamp {
        Stamp { itc: self.itc.as_ref().map(|stamp| Arc::new(stamp.peek())), ..self.clone() }
    }

    /// Size on the wire, bytes.
    pub fn size_bytes(&self) -> u32 {
        let vector = self.vector.as_ref().map_or(0, |vector| 8 + 16 * vector.len() as u32);
        let itc = self.itc.as_ref().map_or(0, |stamp| 2 + 2 * (1 << stamp.id.depth().min(8)));
        self.lamport.map_or(0, |_| 8) + vector + self.hybrid.map_or(0, |_| 8) + itc
    }
}
