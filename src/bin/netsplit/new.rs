//! `netsplit new`: prints a small lesson to start from.

use super::{Done, system_named};
use netsplit_registry::TEMPLATES;
use netsplit_scenario::Diagnostic;
use std::io::Write;

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// System that the lesson is about
    #[arg(default_value = "raft")]
    system: String,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let id = system_named(&arguments.system.to_ascii_lowercase())?.id;
    let missing = || Diagnostic::at("system", format!("{id} has no template"), "copy one of its scenarios instead");
    let (_, template) = TEMPLATES.iter().find(|(system, text)| *system == id && !text.is_empty()).ok_or_else(missing)?;
    Ok(out.write_all(template.as_bytes())?)
}
