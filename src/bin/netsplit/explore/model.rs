//! `netsplit explore --model`: the breadth-first search on a plain state machine.

use super::Arguments;
use super::coverage::{Coverage, Levels, Summary};
use super::monitor::Monitor;
use crate::{Done, Failure, json_line};
use netsplit_json::json;
use netsplit_scenario::Diagnostic;
use netsplit_search::breadth::{Expander, Frontier, Model, replay};
use netsplit_search::models::{Paxos, TwoPhaseCommit};
use netsplit_search::{End, on_threads};
use std::fmt::Display;
use std::io::{self, Write};

const DEFAULT_SIZE: u32 = 3;

#[derive(Clone, Copy, clap::ValueEnum)]
pub(super) enum Name {
    #[value(aliases = ["two_phase_commit", "2pc"])]
    TwoPhaseCommit,
    Paxos,
}

pub(super) fn run(name: Name, arguments: &Arguments, out: &mut impl Write) -> Done {
    let (size, symmetry) = (arguments.size.unwrap_or(DEFAULT_SIZE), arguments.symmetry);
    let bad_size = |message| Diagnostic::at("--size", message, "");
    match name {
        Name::TwoPhaseCommit => {
            search("two-phase-commit", TwoPhaseCommit::new(size, symmetry).map_err(bad_size)?, arguments, out)
        }
        Name::Paxos => search("paxos", Paxos::new(size, symmetry).map_err(bad_size)?, arguments, out),
    }
}

fn search(subject: &str, model: impl Model<Step: Display> + Copy + Sync, arguments: &Arguments, out: &mut impl Write) -> Done {
    let coverage = |frontier: &Frontier| {
        Coverage::Systematic(Levels {
            states: frontier.states(),
            steps: frontier.steps(),
            complete_depth: frontier.complete_depth(),
            levels: frontier.levels().to_vec(),
            symmetry: arguments.symmetry,
            bounds: None,
            gaps: Vec::new(),
        })
    };
    let mut frontier = Frontier::new(&model, arguments.depth.unwrap_or(u32::MAX), arguments.states_max());
    let mut monitor = Monitor::new(arguments.budget());
    on_threads(&mut frontier, arguments.threads(), || Expander::new(model), |frontier| monitor.goes_on(&coverage(frontier)));
    let end = frontier.end();
    let is_undecided = End::is_undecided(end, &[]);
    let summary = Summary { subject, coverage: coverage(&frontier), end, is_undecided, outcome: monitor.finish() };
    let Some(steps) = frontier.path().and_then(|path| replay(&model, path)) else {
        return summary.conclude("No violation found.", arguments, out);
    };
    write_steps(&steps, arguments.json, out)?;
    summary.write(arguments.json, arguments.lang.lang, out)?;
    Err(Failure::Failed)
}

fn write_steps(steps: &[impl Display], json: bool, out: &mut impl Write) -> io::Result<()> {
    if json {
        let steps: Vec<_> = steps.iter().map(|step| json!({ "text": step.to_string() })).collect();
        return json_line(out, "finding", &json!({ "steps": steps }));
    }
    writeln!(out, "The model's property is violated")?;
    (1..).zip(steps).try_for_each(|(n, step)| writeln!(out, "{n:>3}. {step}"))
}
