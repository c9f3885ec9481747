//! What a system promises to the rest of the lab: the contract of its [core](core::Core), its [checkers](checker::Checker), its broken
//! rules, and how its state is shown. Everything above sees only a [`run::Run`]: painters and panels never match on a protocol.

pub mod checker;
pub mod consistency;
pub mod core;
pub mod corrections;
pub mod excerpts;
pub mod fall;
pub mod inspect;
pub mod keys;
pub mod live;
pub mod mutants;
pub mod open;
pub mod pair;
pub mod pauses;
pub mod promises;
pub mod requirements;
pub mod run;
pub mod settings;
pub mod stored;
pub mod tally;
pub mod verdict;
