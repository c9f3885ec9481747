//! Netsplit beside other checkers, simulators and Raft cores. Prints one line of JSON per case and peer; see `scripts/bench`.

mod checkers;
mod consensus;
#[path = "../../support/histories.rs"]
mod histories;
mod measure;
#[path = "../../support/ring.rs"]
mod ring;
mod world;

use std::process::ExitCode;

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    match args.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["checkers"] => checkers::compare(None),
        ["checkers", porcupine] => checkers::compare(Some(porcupine)),
        ["check", checker, case] => checkers::child::run(checker, case),
        ["world"] => world::compare(),
        ["raft"] => consensus::compare(),
        _ => {
            eprintln!("usage: netsplit-peers checkers [PORCUPINE_DRIVER] | check CHECKER CASE | world | raft");
            return ExitCode::from(2);
        }
    }
    ExitCode::SUCCESS
}
