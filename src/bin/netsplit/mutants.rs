//! `netsplit mutants`: the broken rules of a system.

use super::{Done, json_line, system_named};
use netsplit_scenario::library;
use serde::Serialize;
use std::io::Write;

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// System whose broken rules to list
    #[arg(long, default_value = "raft")]
    system: String,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
}

#[derive(Serialize)]
struct Row {
    id: &'static str,
    /// The function in `rules.rs` that it replaces.
    rule: &'static str,
    /// The property that it violates.
    property: &'static str,
    /// Whether a check reports that while the system runs.
    checked: bool,
    /// The scenario that shows the violation, if there is one.
    scenario: Option<&'static str>,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let info = system_named(&arguments.system)?;
    let row = |mutant: &'static netsplit_contract::inspect::Mutant| Row {
        id: mutant.id,
        rule: mutant.rule,
        property: mutant.falls,
        checked: info.checks(mutant),
        scenario: library::of_mutant(info.id, mutant.id).map(|scenario| scenario.id.as_str()),
    };
    for row in info.mutants.iter().map(row) {
        if arguments.json {
            json_line(out, "mutant", &row)?;
        } else {
            let unchecked = if row.checked { "" } else { "  (no check reports it)" };
            writeln!(out, "{:28} {:28} {:26} {}{unchecked}", row.id, row.rule, row.property, row.scenario.unwrap_or("-"))?;
        }
    }
    Ok(())
}
