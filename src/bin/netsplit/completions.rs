//! `netsplit completions`: a script that completes commands and options in a shell.

use super::{Cli, Done};
use clap::CommandFactory;
use clap_complete::Shell;
use netsplit_words::Lang;
use std::io::Write;

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// Shell to write the script for
    #[arg(ignore_case = true)]
    shell: Shell,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    // The generator panics if a write fails, as it does on a closed pipe.
    let mut script = Vec::new();
    clap_complete::generate(arguments.shell, &mut offering_values(Cli::command()), "netsplit", &mut script);
    Ok(out.write_all(&script)?)
}

/// Lists the values of the options that have their own parsers.
fn offering_values(command: clap::Command) -> clap::Command {
    command.mut_subcommands(|command| {
        command.mut_args(|argument| {
            let values: Vec<&str> = match argument.get_id().as_str() {
                "lang" => Lang::ALL.map(Lang::code).into(),
                "level" => vec!["story", "protocol", "everything"],
                "only" => vec!["first", "second"],
                "theme" => vec!["light", "dark"],
                "system" => netsplit_toolkit::systems().iter().map(|info| info.id).collect(),
                _ => return argument,
            };
            argument.value_parser(values)
        })
    })
}
