//! What a system promises to the rest of the lab: its [checkers](checker::Checker), its settings, and how its state is
//! shown. Everything above sees only a [`run::Run`]: painters and panels never match on a protocol.

pub mod byzantine;
pub mod checker;
pub mod conflict;
pub mod consistency;
pub mod corrections;
#[doc(hidden)]
pub mod cost;
#[doc(hidden)]
pub mod design;
pub mod excerpts;
#[doc(hidden)]
pub mod holds;
pub mod inspect;
pub mod keys;
pub mod members;
#[doc(hidden)]
pub mod mixed;
pub mod pair;
pub mod pauses;
pub mod program;
pub mod promises;
#[doc(hidden)]
pub mod readings;
#[doc(hidden)]
pub mod released;
pub mod requirements;
pub mod run;
pub mod settings;
#[doc(hidden)]
pub mod shared_fault;
pub mod stored;
pub mod system;
pub mod tally;
pub mod tolerance;
pub mod validate;
pub mod verdict;
pub mod violation;

netsplit_base::aliases! {
    mod core = netsplit_node {}
    mod mutants = netsplit_node::mutants {}
    mod open = crate::validate {}
    mod treason = crate::byzantine {
        type Conviction = crate::byzantine::MisbehaviorProof;
        type Testimony = crate::byzantine::SignedMessage;
    }
    mod fall = crate::violation {
        type Fall = crate::violation::FirstViolation;
        use Falls = crate::violation::Violations;
    }
    mod live = crate::system {
        type Live<S> = crate::system::CheckedWorld;
        type Portrait = crate::system::NodeDisplay;
    }
}
