//! The same schedules on Netsplit's Raft core and on crate `raft`. See `docs/reference/systems/raft.md`.

mod changes;
mod cluster;
mod divergence;
mod oracle;
mod ours;
mod replica;
mod schedule;
mod storage;
mod theirs;
mod traces;

use cluster::{Counts, Run, View};
use divergence::Cause;
use netsplit_raft::core::{Mutant, Rules};
use ours::Ours;
use schedule::{SERVERS, Schedule};
use std::collections::BTreeMap;
use std::process::ExitCode;
use theirs::Theirs;
use traces::Traces;

const SCHEDULES: u64 = 10_000;
const SIDES: [&str; 2] = ["Netsplit", "raft"];
/// The broken rules that these schedules expose.
const BROKEN_RULES: [Mutant; 18] = [
    Mutant::NoPersistVote,
    Mutant::NoSelfVote,
    Mutant::StaleVoteResp,
    Mutant::EvenMajority,
    Mutant::NoUpToDateCheck,
    Mutant::IndexBeforeTerm,
    Mutant::LeaderIgnoresHigherTerm,
    Mutant::AeAlwaysTruncates,
    Mutant::NoPrevTermCheck,
    Mutant::BriefCommitIndex,
    Mutant::CommitToLastIndex,
    Mutant::HeartbeatCommitUnclipped,
    Mutant::AckLastIndex,
    Mutant::AckBeforeFsync,
    Mutant::SnapshotOffByOne,
    Mutant::SnapshotKeepsConflict,
    Mutant::SnapshotKeepsMembers,
    Mutant::JointAsUnion,
];

pub fn main(args: &[&str]) -> ExitCode {
    let passed = match args {
        [] => compare(),
        ["broken"] => try_broken_rules(),
        [seed] if let Ok(seed) = seed.parse() => show(seed),
        _ => {
            eprintln!("usage: netsplit-peers differential [broken | SEED]");
            return ExitCode::from(2);
        }
    };
    if passed { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn run_ours(schedule: &Schedule, rules: Rules, record: bool) -> Run {
    cluster::run(schedule, |server| Ours::new(server, schedule.settings, rules), record)
}

fn run_both(schedule: &Schedule, record: bool) -> [Run; 2] {
    [run_ours(schedule, Rules::RIGHT, record), cluster::run(schedule, |server| Theirs::new(server, schedule.settings), record)]
}

/// Prints the manual's tables. False if a check failed, or if a different end has no known cause.
fn compare() -> bool {
    let (mut totals, mut violations, mut alike) = ([Counts::new(), Counts::new()], [0, 0], 0);
    let mut causes = BTreeMap::<_, Vec<u64>>::new();
    for seed in 0..SCHEDULES {
        let schedule = Schedule::new(seed);
        let runs = std::panic::catch_unwind(|| run_both(&schedule, false)).unwrap_or_else(|_| panic!("seed {seed} panicked"));
        for (side, run) in runs.iter().enumerate() {
            run.counts.iter().for_each(|(what, count)| *totals[side].entry(what).or_default() += count);
            if let Err(violation) = run.end {
                println!("seed {seed}, {}: {violation:?}", SIDES[side]);
                violations[side] += 1;
            }
        }
        let [Ok(ours), Ok(theirs)] = [&runs[0].end, &runs[1].end] else { continue };
        if ours == theirs {
            alike += 1;
            continue;
        }
        let again = run_both(&schedule, true);
        assert!(
            again.iter().zip(&runs).all(|(a, b)| (&a.end, &a.counts) == (&b.end, &b.counts)),
            "seed {seed} is not deterministic"
        );
        let (cause, _) = divergence::first(&Traces::new(&schedule, &again), ours.leader);
        causes.entry(cause).or_default().push(seed);
    }
    println!("| In {SCHEDULES} schedules | Netsplit | `raft` |\n|---|--:|--:|");
    println!("| Violations | {} | {} |", violations[0], violations[1]);
    for (what, ours) in &totals[0] {
        println!("| {what} | {ours} | {} |", totals[1].get(what).unwrap_or(&0));
    }
    println!("\n| End | Schedules | First seed |\n|---|--:|--:|\n| Alike | {alike} | |");
    for (cause, seeds) in &causes {
        println!("| `{cause:?}` | {} | {} |", seeds.len(), seeds[0]);
    }
    violations == [0, 0] && !causes.contains_key(&Cause::Unexplained)
}

/// Prints the first schedule in which the oracle catches each broken rule. False if it misses one.
fn try_broken_rules() -> bool {
    let mut passed = true;
    for mutant in BROKEN_RULES {
        let violation = |seed| run_ours(&Schedule::new(seed), Rules::RIGHT.with(mutant), false).end.err();
        match (0..SCHEDULES).find_map(|seed| Some((seed, violation(seed)?))) {
            Some((seed, violation)) => println!("{}: seed {seed}, {violation:?}", mutant.info().id),
            None => {
                println!("{}: not caught", mutant.info().id);
                passed = false;
            }
        }
    }
    passed
}

/// Prints both runs of one schedule. False if a check failed.
fn show(seed: u64) -> bool {
    let schedule = Schedule::new(seed);
    let runs = run_both(&schedule, true);
    let traces = Traces::new(&schedule, &runs);
    let cause = match [&runs[0].end, &runs[1].end] {
        [Ok(ours), Ok(theirs)] if ours != theirs => Some(divergence::first(&traces, ours.leader)),
        _ => None,
    };
    println!("{:?}", schedule.settings);
    for (at, phase) in traces.phases.iter().enumerate() {
        let previous = at.checked_sub(1).map(|at| &traces.phases[at]);
        if previous.is_none_or(|previous| previous.step != phase.step) {
            println!("{:?}", schedule.steps[phase.step]);
        }
        for (side, name) in SIDES.iter().enumerate() {
            for it in phase.delivered[side] {
                println!("  {at} {name:8} {} -> {} {:?}, term {}", it.from, it.to, it.label.kind, it.label.term);
            }
            let changed = |server: &usize| previous.is_none_or(|it| it.views[side][*server] != phase.views[side][*server]);
            (0..SERVERS)
                .filter(changed)
                .for_each(|server| println!("  {at} {name:8} {server}: {}", describe(&phase.views[side][server])));
        }
        if let Some((cause, _)) = cause.filter(|(_, phase)| *phase == at) {
            println!("  {at} First divergence: {cause:?}");
        }
    }
    SIDES.iter().zip(&runs).for_each(|(name, run)| println!("{name}: {:?}", run.end));
    runs.iter().all(|run| run.end.is_ok())
}

fn describe(View { up, status, log }: &View) -> String {
    let role = if !up {
        "crashed"
    } else if status.leads {
        "leader"
    } else {
        "up"
    };
    let [voters, outgoing, learners] = [status.members.voters, status.members.outgoing, status.members.learners]
        .map(|set| schedule::servers(set).collect::<Vec<_>>());
    format!(
        "{role}, term {}, log to {} of term {}, commit {}, voters {voters:?}, outgoing {outgoing:?}, learners {learners:?}",
        status.term, log.last_index, log.last_term, status.commit
    )
}
