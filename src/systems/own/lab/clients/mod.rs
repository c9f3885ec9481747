//! The generated requests of clients that send one at a time: which operations they draw, and when it is their turn.

pub(super) mod final_turns;
pub(super) mod operations;
pub(super) mod turns;
