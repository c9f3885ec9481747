//! Netsplit is a distributed-systems laboratory. Real protocol cores run as simulated nodes in a deterministic world, natively and
//! in wasm. The scenario, the seed and your actions determine every event.
//!
//! # Test a cluster
//!
//! Start with [`simulate`]. It opens a scenario with your [`Options`], and hands your test a [`Cluster`] for each seed.
//!
//! ```
//! use netsplit::{Options, simulate};
//!
//! simulate("raft/play", Options::new().seeds(10), |cluster| {
//!     cluster.ask("put z 7");
//!     cluster.crash(cluster.one("leader"));
//!     assert_eq!(cluster.ask("get z").response, "7");
//! });
//! ```
//!
//! The system's safety properties are checked after every event. A failure prints its seed, and a link that opens its moment in
//! the lab. The other playgrounds are `SYSTEM/play` for `lock`, `clock`, `router`, `paxos`, `commit`, `pbft`, `hotstuff`, `store`,
//! `region`, `rpc` and `bus`.
//!
//! # Use a core alone
//!
//! A [`Core`](node::Core) is a state machine without a clock, randomness or I/O. It takes an [`Input`](node::Input) and appends each
//! [`Effect`](node::Effect) to a list. Each system's core is a small crate, such as `netsplit-raft`, `netsplit-lock`, `netsplit-clock` or
//! `netsplit-router`, whose front page has an example.
//!
//! # Test a Rust system of your own
//!
//! Implement [`Core`](node::Core), [`Deployment`](sim::Deployment), [`Checker`](contract::checker::Checker) and
//! [`System`](contract::system::System), and pass the system to [`Options::system`].
//!
//! # What stays
//!
//! This crate exports a list: the names that the manual shows, and the types in their signatures. Programs that follow the manual keep
//! working. The crates behind it have many more names, which may change in any release.

#![warn(missing_docs)]

#[cfg(doctest)]
#[doc = include_str!("../docs/development/adding-a-system.md")]
mod adding_a_system {}

// It links all systems.
use netsplit_registry as _;
// In wasm, this crate is also the page's module.
#[cfg(target_arch = "wasm32")]
use netsplit_web as _;

#[doc(inline)]
pub use testing::{Cluster, Options, simulate, sweep};

/// Headless tests of simulated clusters.
pub mod testing {
    pub use netsplit_testing::{
        Cluster, Faults, Options, Playback, Reply, Request, Scene, Service, Target, Time, ViewOptions, simulate, sweep,
    };
}

/// Ids, time, notes and the canonical encoding.
pub mod base {
    pub use netsplit_base::{Encode, Encoder, EventId, LocalTime, NodeId, Note, NoteKind, OpId, WriteId};
    pub use netsplit_base::{encode_fields, note_kinds};

    /// Random numbers that depend only on the seed.
    pub mod random {
        pub use netsplit_base::random::Sequence;
    }
}

/// The contract of a protocol's core.
pub mod node {
    pub use netsplit_node::{Class, Core, Effect, Effects, Input, Message, MessageKind, Outcome, RecordSummary, Shape, Slot};
    pub use netsplit_node::{TimerName, messages, prelude, timers};

    /// Broken rules.
    pub mod mutants {
        pub use netsplit_node::mutants::{MutantInfo, mutants};
    }
}

/// The simulated world.
pub mod sim {
    pub use netsplit_sim::{Deployment, World};

    /// The input of a run.
    pub mod plan {
        pub use netsplit_sim::plan::{Cluster, Generator, Operation, Plan};
    }

    /// The events of a run.
    pub mod trace {
        pub use netsplit_sim::trace::{Event, EventKind};
    }
}

/// The rest of a system: its checks and its display.
pub mod contract {
    /// The judge of a system's properties.
    pub mod checker {
        pub use netsplit_contract::checker::{Checker, EventsSeen};
    }

    /// What a system shows.
    pub mod inspect {
        pub use netsplit_contract::inspect::{Field, FieldKind, FieldValue, Fill, Mutant, RoleView, Status, SystemInfo, Verdict};
        pub use netsplit_contract::inspect::{field, int};
    }

    /// An interpreter for the code of the system `own`.
    pub mod program {
        pub use netsplit_contract::program::{Engine, Program, set_engine};
    }

    /// A running system.
    pub mod run {
        pub use netsplit_contract::run::Run;
    }

    /// The trait that joins a system's parts.
    pub mod system {
        pub use netsplit_contract::system::{Description, NodeDisplay, System};
    }

    /// The reasons for which a plan cannot run.
    pub mod validate {
        pub use netsplit_contract::validate::{OpenError, check_operations};
    }

    /// A system's properties.
    pub mod violation {
        pub use netsplit_contract::violation::properties;
    }
}

/// A system's entry in the lab.
pub mod systems {
    pub use netsplit_toolkit::{Category, Entry, live};
}

/// The explorer's searches.
pub mod search {
    /// The breadth-first search over a state machine of your own.
    pub mod breadth {
        pub use netsplit_search::breadth::{Expander, Frontier, Model, replay};
    }

    pub use netsplit_search::{Coordinator, End, Worker, on_threads};
}

/// The event patterns of EventBridge.
pub mod pattern {
    pub use netsplit_event_patterns::{Cause, Decision, Json, Pattern, Place, Reason, Refusal};
}
