//! The system that runs the user's code. Rust programs stand in for JavaScript; `tests/page/` tests the real engine.

mod exercises;
mod kit;
mod picture;
mod server;
mod services;
mod workloads;
