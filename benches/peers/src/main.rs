//! Netsplit beside other checkers, simulators and Raft cores. Prints one line of JSON per case and peer; see `scripts/bench`.
//! `differential` prints tables instead; see `scripts/measure/compare-raft`.

mod checkers;
mod consensus;
mod differential;
mod explorer;
#[path = "../../support/histories.rs"]
mod histories;
mod measure;
#[path = "../../support/ring.rs"]
mod ring;
mod world;

use netsplit_registry as _;

use std::process::ExitCode;

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    match args.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["checkers"] => checkers::compare(None),
        ["checkers", porcupine] => checkers::compare(Some(porcupine)),
        ["check", checker, case] => checkers::child::run(checker, case),
        ["world"] => world::compare(),
        ["raft"] => consensus::compare(),
        ["explorer"] => explorer::compare(),
        ["explorer-memory", checker] => explorer::print_memory(checker),
        ["differential", ref args @ ..] => return differential::main(args),
        _ => {
            eprintln!(
                "usage: netsplit-peers checkers [PORCUPINE_DRIVER] | check CHECKER CASE | world | raft | explorer | differential"
            );
            return ExitCode::from(2);
        }
    }
    ExitCode::SUCCESS
}
