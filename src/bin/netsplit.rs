//! The native command line. Its subcommands are in `netsplit/`.

#[path = "netsplit/cli.rs"]
mod cli;

fn main() -> std::process::ExitCode {
    cli::main()
}
