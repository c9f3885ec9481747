//! The system that runs the user's code. Rust programs stand in for JavaScript; `tests/page/` tests the real engine.

mod aiming;
mod command;
mod demands;
mod exercises;
mod kit;
mod made_lesson;
mod maelstrom;
mod picture;
mod raft;
mod recording;
mod server;
mod services;
mod workloads;
