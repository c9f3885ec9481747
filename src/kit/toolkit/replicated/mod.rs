//! What the lab needs for every replicated system: its requests, their texts, and the view that draws a log.

pub mod calls;
pub mod log_grid;
pub mod majorities;
pub mod requests;
pub mod server_table;
pub mod text;
