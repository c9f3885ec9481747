//! `netsplit new`: prints a small lesson to start from.

use super::{Done, system_named};
use netsplit::scenario::Diagnostic;
use std::io::Write;

/// The id of each system and the text of its `template.toml`.
const TEMPLATES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/templates.rs"));

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// System that the lesson is about
    #[arg(default_value = "raft")]
    system: String,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let id = system_named(&arguments.system.to_ascii_lowercase())?.id;
    let missing = || Diagnostic::at("system", format!("{id} has no template"), "copy one of its scenarios instead");
    let (_, template) = TEMPLATES.iter().find(|(system, _)| *system == id).ok_or_else(missing)?;
    Ok(out.write_all(template.as_bytes())?)
}
