//! Breadth-first search of two-phase commit with 8 resource managers, in Netsplit and in stateright.
//!
//! Both run the same model code on the same state, packed into 64 bits, without symmetry. Netsplit takes that state as its
//! fingerprint, and stateright hashes it. Times are elapsed times, because both checkers start threads.

use crate::measure::{Measurement, median, medians, report};
use netsplit_search::breadth::{Expander, Frontier, Model};
use netsplit_search::models::{CommitState, CommitStep, TwoPhaseCommit};
use netsplit_search::{End, on_threads};
use stateright::{Checker, Property};
use std::process::Command;
use std::time::Instant;

const MANAGERS: u32 = 8;
const STATES: u64 = 1_745_408;
/// The start and all successors, duplicates included.
const GENERATED: u64 = 18_507_778;
const MEMORY_RUNS: usize = 3;

pub fn compare() {
    let case = format!("explorer: Two-phase commit, {MANAGERS} managers");
    for (threads, label) in [(1, "1 thread"), (2, "2 threads")] {
        let [ours, theirs] = medians([&|| rate(with_netsplit, threads), &|| rate(with_stateright, threads)]);
        report(&format!("{case}, {label}"), "states/s", &ours, "stateright", &theirs);
    }
    let [ours, theirs] = ["netsplit", "stateright"].map(bytes_per_state);
    report(&format!("{case}, peak memory"), "bytes/state", &ours, "stateright", &theirs);
}

/// Prints how many bytes one search on one thread adds to the peak resident memory of this process. Needs Linux.
pub fn print_memory(checker: &str) {
    let Some(before) = peak_bytes() else { return };
    match checker {
        "netsplit" => with_netsplit(1),
        "stateright" => with_stateright(1),
        _ => panic!("there is no checker {checker}"),
    }
    println!("{}", peak_bytes().expect("the peak memory") - before);
}

fn rate(search: fn(usize), threads: usize) -> f64 {
    let begin = Instant::now();
    search(threads);
    STATES as f64 / begin.elapsed().as_secs_f64()
}

/// Each run gets a process of its own, so that the peak is that of one search.
fn bytes_per_state(checker: &str) -> Measurement {
    let run = |_| {
        let program = std::env::current_exe().expect("the path of this program");
        let output = Command::new(program).args(["explorer-memory", checker]).output().expect("a child process");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8_lossy(&output.stdout).trim().parse::<f64>().map_err(|_| "needs Linux".to_owned())
    };
    Ok(median((0..MEMORY_RUNS).map(run).collect::<Result<_, _>>()?) / STATES as f64)
}

fn peak_bytes() -> Option<u64> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let kibibytes = status.lines().find_map(|line| line.strip_prefix("VmHWM:")?.strip_suffix("kB"))?;
    Some(kibibytes.trim().parse::<u64>().ok()? * 1024)
}

fn model() -> TwoPhaseCommit {
    TwoPhaseCommit::new(MANAGERS, false).expect("a valid size")
}

fn with_netsplit(threads: usize) {
    let mut frontier = Frontier::new(&model(), u32::MAX, u64::MAX);
    on_threads(&mut frontier, threads, || Expander::new(model()), |_| true);
    assert_eq!((frontier.end(), frontier.states(), frontier.steps() + 1), (Some(End::Exhausted), STATES, GENERATED));
}

fn with_stateright(threads: usize) {
    let checker = stateright::Model::checker(Adapter(model())).threads(threads).spawn_bfs().join();
    checker.assert_properties();
    assert_eq!((checker.unique_state_count() as u64, checker.state_count() as u64), (STATES, GENERATED));
}

/// Netsplit's model behind stateright's trait.
struct Adapter(TwoPhaseCommit);

impl stateright::Model for Adapter {
    type State = CommitState;
    type Action = CommitStep;

    fn init_states(&self) -> Vec<CommitState> {
        vec![self.0.start()]
    }

    fn actions(&self, state: &CommitState, actions: &mut Vec<CommitStep>) {
        self.0.steps(state, actions);
    }

    fn next_state(&self, state: &CommitState, action: CommitStep) -> Option<CommitState> {
        self.0.take(state, &action)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::<Self>::always("agreement", |adapter, state| !adapter.0.is_goal(state))]
    }
}
