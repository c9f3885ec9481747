//! Proves that the published commands bring the usual bugs to the checks. The driver runs in simulated time.

mod programs;
mod store;

use super::lag::Lag;
use super::{Arguments, plan, recording, save};
use crate::{Cli, Command as Subcommand, Failure};
use clap::Parser;
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_contract::verdict::Status;
use netsplit_own::driver::{Command, Driver, Overload};
use netsplit_own::maelstrom::{Causes, Summary, is_over};
use netsplit_sim::plan::{Action, Cut};
use netsplit_sim::trace::{Event, NoTrace};
use programs::{Design, Design::*, Program};
use std::collections::BTreeMap;

const TICK_US: u64 = 200 * MS;
/// The time that a program takes for each line that it prints.
const LINE_US: u64 = 30;

const CHALLENGE_3C: &str = "-w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition";
const CHALLENGE_4: &str = "-w g-counter --node-count 3 --time-limit 20 --rate 100 --nemesis partition";

#[derive(Parser)]
struct Flags {
    #[command(flatten)]
    arguments: Arguments,
}

fn arguments(flags: &str) -> Arguments {
    Flags::parse_from(["test", "--bin", "none"].into_iter().chain(flags.split(' '))).arguments
}

/// Runs a test to its end. Duplicate ids end it early, to save time.
fn test(flags: &str, seed: u64, design: Design) -> Driver {
    test_until(flags, seed, design, u64::MAX)
}

fn test_until(flags: &str, seed: u64, design: Design, until_us: u64) -> Driver {
    let mut driver = Driver::open(&plan::plan(&arguments(flags), seed).unwrap()).unwrap();
    let (mut programs, mut printed) = (BTreeMap::<NodeId, (Program, u64)>::new(), BTreeMap::new());
    let (mut now_us, mut tick_us) = (0, TICK_US);
    while driver.ready_us().is_none()
        || !((design == UsesTheClock && driver.run().violation_count() > 0) || is_over(driver.run()) || now_us > until_us)
    {
        for command in driver.advance(now_us).unwrap() {
            match command {
                Command::Start(node) => drop(programs.insert(node, (Program::new(design, flags.contains("counter")), 0))),
                Command::Kill(node) => drop(programs.remove(&node)),
                Command::Write(node, line) => programs.get_mut(&node).unwrap().0.receive(now_us, &line),
                other => panic!("{other:?} is not simulated"),
            }
        }
        if now_us == tick_us {
            programs.values_mut().for_each(|(program, _)| program.tick(now_us));
            tick_us += TICK_US;
        }
        for (node, (program, busy_us)) in &mut programs {
            for line in program.output.drain(..) {
                *busy_us = now_us.max(*busy_us) + LINE_US;
                printed.insert((*busy_us, *node), line);
            }
        }
        now_us = printed.keys().next().map(|(at_us, _)| *at_us).into_iter().chain(driver.next_due_us()).fold(tick_us, u64::min);
        while let Some(line) = printed.first_entry().filter(|line| line.key().0 <= now_us) {
            driver.stdout(line.key().1, now_us, &line.remove()).unwrap();
        }
    }
    driver
}

/// Each right program passes for all of 10 seeds, and each wrong one violates its property for at least 9.
/// Without `NETSPLIT_ALL_CASES`, only the first seed runs, and each wrong program must fail with it.
#[track_caller]
fn separates(flags: &str, right: &[Design], wrong: &[(Design, &str)]) {
    let seeds: usize = if std::env::var_os("NETSPLIT_ALL_CASES").is_some() { 10 } else { 1 };
    let checks =
        |design| (1..=seeds as u64).map(move |seed| Summary::of(test(flags, seed, design).run()).unwrap().checks.remove(0));
    for &design in right {
        checks(design).for_each(|check| assert_eq!(check.status, Status::Holds, "{design:?} with {flags}: {check:?}"));
    }
    for &(design, property) in wrong {
        let lucky = Vec::from_iter(checks(design).filter(|check| (check.property, check.status) != (property, Status::Violated)));
        println!("{design:?} with {flags}: {} of {seeds} fail", seeds - lucky.len());
        assert!(lucky.len() <= seeds / 10, "{design:?} with {flags}: {lucky:#?}");
    }
}

#[test]
fn every_test_has_a_split_that_heals_under_load_and_one_that_outlasts_it() {
    for seed in 0..200 {
        let (nodes, seconds, interval) = (2 + seed % 7, [1, 10, 20, 60, 300][seed as usize % 5], [1, 10, 500][seed as usize % 3]);
        let workload = ["broadcast", "lin-kv"][seed as usize % 2];
        let flags = format!(
            "-w {workload} --nemesis partition --node-count {nodes} --time-limit {seconds} --nemesis-interval {interval}"
        );
        let (faults, end_us) = (plan::plan(&arguments(&flags), seed).unwrap().faults, seconds * 1_000 * MS);
        let [first, heal, .., last, last_heal] = &faults[..] else { panic!("{flags}: {faults:?}") };
        let across = 2 * (nodes / 2 * nodes.div_ceil(2)) as usize;
        assert!([first, last].iter().all(|cut| matches!(&cut.action, Action::Cut(Cut::Links(links)) if links.len() == across)));
        assert!(heal.at_us < last.at_us && last.at_us < end_us && end_us < last_heal.at_us, "{flags}");
    }
}

#[test]
fn an_echo_must_come_back_each_time() {
    separates(
        "-w echo --node-count 1 --time-limit 10",
        &[Alone],
        &[(RepeatsFirstReply, "echoed"), (DropsSomeRequests, "enough-succeed")],
    );
}

#[test]
fn sets_need_retries_until_the_partition_heals() {
    let wrong = [SendsOnce, SendsAllWithEachUpdate, RetriesForASecond].map(|design| (design, "values-spread"));
    separates(CHALLENGE_3C, &[Gossips], &wrong);
    separates("-w g-set --time-limit 30 --rate 10 --nemesis partition", &[Gossips], &wrong);
}

#[test]
fn counters_need_retries_and_fresh_reads() {
    let wrong = [SendsOnce, SendsAllWithEachUpdate, TrustsSeqKv].map(|design| (design, "counter-total"));
    separates(CHALLENGE_4, &[WritesBeforeReadingSeqKv], &wrong);
    separates("-w pn-counter --time-limit 30 --rate 10 --nemesis partition", &[Gossips], &wrong);
}

#[test]
fn a_store_must_keep_its_data_across_failovers_and_kills() {
    let flags = "-w lin-kv --node-count 3 --concurrency 2n --rate 100 --time-limit 20 --nemesis";
    separates(
        &format!("{flags} partition"),
        &[AsksFirstNode],
        &[(FailsOverEmpty, "linearizable"), (CopiesWrites, "linearizable")],
    );
    separates(&format!("{flags} kill"), &[AsksLinKv], &[(FailsOverEmpty, "linearizable"), (AsksFirstNode, "linearizable")]);
    let flags = "-w txn-list-append --node-count 2 --rate 100 --time-limit 20 --nemesis";
    separates(&format!("{flags} partition"), &[AsksFirstNode], &[(CopiesWrites, "txn-isolation")]);
    separates(&format!("{flags} kill"), &[], &[(AsksFirstNode, "txn-isolation")]);
}

#[test]
fn a_short_test_reaches_the_restarted_nodes_or_says_that_it_did_not() {
    let flags = "-w unique-ids --node-count 3 --rate 100 --nemesis kill --time-limit";
    separates(&format!("{flags} 10"), &[], &[(Alone, "distinct-ids")]);
    let check = Summary::of(test(&format!("{flags} 3"), 1, Alone).run()).unwrap().checks.remove(0);
    assert!(check.status == Status::Unknown && check.sentence.contains("since the restart"), "{check:?}");
}

#[test]
fn a_key_that_cannot_be_read_again_is_no_pass() {
    let driver = test("-w lin-kv --node-count 2 --rate 100 --time-limit 10 --nemesis partition", 1, FailsOnOneKey);
    let check = Summary::of(driver.run()).unwrap().checks.remove(0);
    assert!(check.status == Status::Unknown && check.sentence.contains("final reads of a key"), "{check:?}");
}

#[test]
fn a_lock_needs_one_owner_and_rising_tokens() {
    let flags = "-w lock --node-count 3 --rate 20 --time-limit 20 --nemesis partition";
    separates(flags, &[AsksFirstNode], &[(Alone, "one-holder")]);
    separates("-w lock --node-count 1 --rate 20 --time-limit 20 --nemesis kill", &[], &[(Alone, "rising-tokens")]);
}

#[test]
fn at_the_full_rate_ids_need_the_node_and_no_coordinator() {
    let flags = "-w unique-ids --node-count 3 --time-limit 30 --rate 1000 --availability total --nemesis partition";
    separates(flags, &[Alone], &[(UsesTheClock, "distinct-ids"), (AsksFirstNode, "enough-succeed")]);
}

#[test]
fn at_the_full_rate_logs_need_one_order_and_every_message() {
    let flags = "-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000";
    separates(flags, &[AsksFirstNode], &[(Alone, "kafka-logs"), (HidesTheNewestMessage, "kafka-logs")]);
}

#[test]
fn at_the_full_rate_transactions_replicate_whole_and_stay_available() {
    let flags = "-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 20 --rate 1000 \
        --consistency-models read-committed --availability total --nemesis partition";
    separates(flags, &[CopiesWrites], &[(CopiesEachStep, "txn-isolation"), (AsksFirstNode, "enough-succeed")]);
}

#[test]
fn a_result_names_the_faults_the_lost_values_and_a_stale_answer() {
    let causes = Causes::of(test(CHALLENGE_3C, 1, SendsOnce).run()).unwrap();
    let faults = Vec::from_iter(causes.faults.iter().map(|it| (it.kind, it.nodes.len(), it.end_us > Some(20_000 * MS))));
    assert_eq!(faults, [("partition", 2, false), ("partition", 2, true)]);
    assert!(causes.lost_values > 30 && causes.stale_answer.is_none(), "{causes:?}");
    let stale = Causes::of(test(CHALLENGE_4, 1, TrustsSeqKv).run()).unwrap().stale_answer.unwrap();
    assert!(stale.starts_with("At 32.") && stale.contains("of seq-kv, which held") && stale.ends_with("legal."), "{stale}");
}

#[test]
fn the_evidence_of_a_wrong_total_has_no_reply_of_another_server() {
    for seed in 1..=5 {
        let driver = test(CHALLENGE_4, seed, SendsOnce);
        let evidence = driver.run().verdicts().into_iter().find_map(|verdict| verdict.evidence).unwrap();
        let (mut replay, mut last) = (netsplit_toolkit::open(&driver.recorded().unwrap()).unwrap(), None);
        while last.is_none_or(|event: Event| Some(&event.id) != evidence.events.last()) {
            last = Some(replay.step(&mut NoTrace).unwrap());
        }
        assert_eq!(evidence.nodes, [last.unwrap().peer], "seed {seed}");
    }
}

#[test]
fn only_a_late_or_long_lag_is_an_overload() {
    let overload = |late_us, input_us| Lag { runner_us: 1_200 * MS, late_us, input_us }.overload(10_000 * MS);
    assert_eq!(overload(300 * MS, 300 * MS), None);
    assert_eq!(overload(1_200 * MS, 0), Some(Overload::Runner(1_200 * MS)));
    assert_eq!(overload(0, 2_000 * MS), Some(Overload::Node(2_000 * MS)));
}

#[test]
fn an_overload_makes_a_missing_value_unknown_but_not_a_wrong_answer_also_in_the_saved_files() {
    let counter = "-w g-counter --node-count 3 --time-limit 5 --rate 20 --nemesis partition";
    let kafka = "-w kafka --node-count 1 --time-limit 2 --rate 50";
    let overload = Some(Overload::Node(1_200 * MS));
    for (flags, design, overload, status) in [
        (CHALLENGE_3C, SendsOnce, overload, Status::Unknown),
        (CHALLENGE_3C, SendsOnce, None, Status::Violated),
        (counter, SendsOnce, overload, Status::Unknown),
        (counter, Gossips, overload, Status::Holds),
        (kafka, HidesTheNewestMessage, overload, Status::Unknown),
        (kafka, HidesTheNewestMessage, None, Status::Violated),
        ("-w lin-kv", Alone, overload, Status::Violated),
    ] {
        let mut driver = test(flags, 1, design);
        driver.set_overload(overload);
        let summary = Summary::of(driver.run()).unwrap();
        assert_eq!(summary.status, status, "{flags}");
        assert_eq!(summary.checks[0].sentence.contains("That proves nothing"), status == Status::Unknown);
        assert_saved_files_say(status, flags, driver);
    }
}

#[test]
fn the_saved_files_of_a_test_that_ended_early_accuse_nobody() {
    let driver = test_until(CHALLENGE_3C, 1, Gossips, 12_000 * MS);
    assert_saved_files_say(Status::Unknown, CHALLENGE_3C, driver);
}

#[test]
fn a_saved_history_is_checked_at_the_isolation_level_of_its_test() {
    let flags = "-w txn-rw-register --node-count 2 --concurrency 2n --time-limit 2 --rate 200 --nemesis partition";
    for (level, status) in [("read-uncommitted", Status::Holds), ("strict-serializable", Status::Violated)] {
        let flags = format!("{flags} --consistency-models {level}");
        assert_saved_files_say(status, &flags, test(&flags, 1, CopiesWrites));
    }
}

/// Saves a test, and judges its files as `netsplit run` and `netsplit check` do.
#[track_caller]
fn assert_saved_files_say(status: Status, flags: &str, driver: Driver) {
    let folder = tempfile::tempdir().unwrap();
    let file = |name: &str| folder.path().join(name);
    assert!(save::save(&arguments(flags), save::prepare(folder.path()).unwrap(), driver, Vec::new()).is_ok());
    assert_eq!(file("violation.svg").exists(), status == Status::Violated, "{flags}");

    let Ok(recording) = recording::load(&file("run.json"), |_| ()) else { panic!("the recording does not open") };
    let mut replay = netsplit_toolkit::open(&recording.plan).unwrap();
    while replay.step(&mut NoTrace).is_some() {}
    assert_eq!(Summary::of(&*replay).unwrap().status, status, "{flags}");
    assert_eq!(replay.violation_count() > 0, status == Status::Violated, "{flags}");

    let history = file("history.jsonl");
    let Subcommand::Check(check) = Cli::parse_from(["netsplit", "check", history.to_str().unwrap()]).command else {
        unreachable!()
    };
    let mut printed = Vec::new();
    let checked = match crate::check::run(&check, &mut printed) {
        Ok(()) => Status::Holds,
        Err(Failure::Failed) => Status::Violated,
        Err(Failure::Undecided) => Status::Unknown,
        Err(_) => panic!("the history of {flags} is refused"),
    };
    assert_eq!(checked, status, "{flags}: {}", String::from_utf8_lossy(&printed));
}
