//! Predicates on a run: what *run until*, a scenario's steps, its goal and its assertions are made of.
//!
//! Data only: `scenario` parses them from text, and this crate evaluates them.

use netsplit_base::{NodeId, RunSide};
use serde::{Deserialize, Serialize};

/// The property of a [`Predicate::Verdict`] that asks for the state of the service.
pub const SERVICE: &str = "service";

/// What a field without a value is equal to.
pub(crate) const MISSING: &str = "missing";

/// Something that is true or false at a moment of a run.
/// In a pair it is about the first run, unless its names start with `second:`; see [`Predicate::in_run`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Predicate {
    /// True if all operands are true.
    And(Vec<Predicate>),
    /// True if at least one operand is true.
    Or(Vec<Predicate>),
    /// True if the operand is false.
    Not(Box<Predicate>),
    /// The required number of these nodes pass every test.
    Nodes {
        /// Which nodes are asked; empty means all servers.
        of: Vec<NodeId>,
        /// How many of them must pass.
        count: Count,
        /// The tests that one node must pass, all of them.
        tests: Vec<Test>,
    },
    /// An event or a note with this catalog key happened, so far, that many times.
    Event {
        /// Catalog key, e.g. `raft.becomes-leader` or `world.crashed`.
        key: String,
        /// Only at this node.
        node: Option<NodeId>,
        /// The required number of occurrences.
        times: Count,
    },
    /// A property has this verdict: `holds`, `violated`, `unknown`. The property `service` is `up`, `partial`, `down` or `idle`.
    Verdict {
        /// Id of the property, or the name of a consistency model that is only measured.
        property: String,
        /// Name of the status.
        status: String,
    },
    /// The required number of client operations have this outcome: `ok`, `fail`, `unknown`, `pending`.
    Operations {
        /// Name of the outcome.
        outcome: String,
        /// The required number of operations.
        count: Count,
    },
    /// The run has reached this time.
    Time {
        /// Microseconds of virtual time.
        at_us: u64,
    },
}

impl Predicate {
    /// The same condition on one run of a pair.
    pub fn in_run(&self, which: RunSide) -> Predicate {
        let rename = |name: &mut String| *name = format!("{}{}", which.prefix(), RunSide::split(name).1);
        let mut moved = self.clone();
        match &mut moved {
            Predicate::And(parts) | Predicate::Or(parts) => parts.iter_mut().for_each(|part| *part = part.in_run(which)),
            Predicate::Not(part) => **part = part.in_run(which),
            Predicate::Nodes { tests, .. } => tests.iter_mut().for_each(|test| rename(&mut test.field)),
            Predicate::Event { key: name, .. }
            | Predicate::Verdict { property: name, .. }
            | Predicate::Operations { outcome: name, .. } => rename(name),
            Predicate::Time { .. } => {}
        }
        moved
    }

    /// Whether any part is about the second run.
    pub fn needs_second(&self) -> bool {
        *self != self.in_run(RunSide::First)
    }

    /// The parts between `and`, `or` and `not`, each with its run and with plain names.
    pub fn atoms(&self) -> Vec<(RunSide, Predicate)> {
        match self {
            Predicate::And(parts) | Predicate::Or(parts) => parts.iter().flat_map(Predicate::atoms).collect(),
            Predicate::Not(part) => part.atoms(),
            atom => match atom.of_second() {
                Some(plain) => vec![(RunSide::Second, plain)],
                None => vec![(RunSide::First, atom.clone())],
            },
        }
    }

    /// If this is a single condition on the second run: the same condition with plain names.
    pub fn of_second(&self) -> Option<Predicate> {
        let single = !matches!(self, Predicate::And(_) | Predicate::Or(_) | Predicate::Not(_));
        (single && self.needs_second()).then(|| self.in_run(RunSide::First))
    }
}

/// A number to compare with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Count {
    /// At least this many.
    AtLeast(u32),
    /// At most this many.
    AtMost(u32),
    /// Exactly this many.
    Exactly(u32),
    /// All candidates.
    All,
}

impl Count {
    /// True if `found` out of `asked` is right.
    pub fn holds(self, found: usize, asked: usize) -> bool {
        match self {
            Count::AtLeast(n) => found >= n as usize,
            Count::AtMost(n) => found <= n as usize,
            Count::Exactly(n) => found == n as usize,
            Count::All => found == asked,
        }
    }
}

/// A comparison with a field of a node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Test {
    /// `role`, `status`, `epoch`, `committed`, `last`, `applied`, or the last part of a field's key, e.g. `term`.
    pub field: String,
    /// The operator.
    pub compare: Compare,
    /// The right-hand side.
    pub with: Operand,
}

impl Test {
    /// Whether the test asks if the field has a value at all.
    pub fn is_of_presence(&self) -> bool {
        !self.needs_order() && matches!(&self.with, Operand::Name(name) if name == MISSING)
    }

    pub fn needs_order(&self) -> bool {
        !matches!(self.compare, Compare::Equal | Compare::NotEqual)
    }
}

/// A comparison operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Compare {
    /// `=`
    Equal,
    /// `!=`
    NotEqual,
    /// `<`
    Less,
    /// `<=`
    LessOrEqual,
    /// `>`
    Greater,
    /// `>=`
    GreaterOrEqual,
}

/// What a field is compared with.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Operand {
    /// A number.
    Int(i64),
    /// A name: of a role, a status, a word. Also any other text, such as a vector.
    Name(String),
    /// A node.
    Node(NodeId),
}

impl Operand {
    /// Whether the value depends on the numbering of the nodes, as a list of them or a vector does.
    pub fn may_name_nodes(&self) -> bool {
        match self {
            Operand::Int(_) => false,
            Operand::Name(text) => !super::text_values::is_word(text),
            Operand::Node(_) => true,
        }
    }
}
