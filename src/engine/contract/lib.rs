//! What a system promises to the rest of the lab: its [checkers](checker::Checker), its settings, and how its state is
//! shown. Everything above sees only a [`run::Run`]: painters and panels never match on a protocol.

pub mod byzantine;
pub mod checker;
pub mod conflict;
pub mod consistency;
pub mod corrections;
pub mod cost;
pub mod design;
pub mod fields;
pub mod holds;
pub mod inspect;
pub mod invariants;
pub mod keys;
pub mod members;
pub mod mixed;
pub mod pair;
pub mod pauses;
pub mod program;
pub mod program_file;
pub mod promises;
pub mod requirements;
pub mod roles;
pub mod run;
pub mod settings;
pub mod shared_fault;
pub mod stored;
pub mod system;
pub mod tally;
pub mod tolerance;
pub mod validate;
pub mod verdict;
pub mod violation;
