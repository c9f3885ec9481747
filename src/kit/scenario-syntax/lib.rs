//! The syntax of scenario files. It knows no system, so a system's build script can use it.

pub mod build_script;
pub mod diagnostic;
pub mod grammar;
pub mod schema;
mod table;
pub mod toml;
mod units;
