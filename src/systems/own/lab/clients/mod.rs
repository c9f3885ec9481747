//! The generated requests: which operations the clients draw, when it is their turn, and how a run ends.

pub(super) mod ending;
pub(super) mod final_turns;
pub(super) mod long_sets;
pub(super) mod moving_keys;
pub(super) mod operations;
pub(super) mod turns;
