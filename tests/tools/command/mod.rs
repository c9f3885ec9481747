//! The command line, run as a process.

mod cli;
mod explore;
mod files;
mod own_questions;
mod shell;
mod status;
mod verdicts;
