//! `Cluster::nemesis`: its faults stay within what a system tolerates, end with it, and find broken rules.

use super::headless::{assert_has, failure, followed, link_in};
use crate::support::cases::{all_cases, case_count};
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, ClockAct, Intervention};
use netsplit_testing::{Cluster, Faults, Options, simulate};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

/// The test of the manual for one system.
struct Core {
    system: &'static str,
    faults_for: &'static str,
    recovers_within: &'static str,
    /// The broken rules whose code the playground never reaches. Only a run shows that.
    idle_rules: &'static [&'static str],
}

const CORES: [Core; 4] = [
    Core {
        system: "raft",
        faults_for: "10 s",
        recovers_within: "5 s",
        // The playground has five servers, and no reads, snapshots or changes of members.
        idle_rules: &[
            "even_majority",
            "local_leader_read",
            "snapshot_off_by_one",
            "snapshot_discards_log",
            "snapshot_keeps_members",
            "snapshot_without_sessions",
            "change_before_commit",
            "removed_leader_counts",
        ],
    },
    Core {
        system: "lock",
        faults_for: "2 min",
        recovers_within: "30 s",
        // No client renews its lock.
        idle_rules: &["timer_not_moved", "extend_forever", "extend_after_expiry", "extend_by_minority"],
    },
    Core { system: "clock", faults_for: "10 s", recovers_within: "5 s", idle_rules: &["lamport_ignores_message"] },
    // No user pays.
    Core { system: "router", faults_for: "10 min", recovers_within: "3 min", idle_rules: &["no_key"] },
];

impl Core {
    fn simulate(&self, options: Options) {
        simulate(&format!("{}/play", self.system), options, |cluster| {
            cluster.nemesis(self.faults_for);
            cluster.within(self.recovers_within, "service = up");
        });
    }

    /// The message with which the test fails for a broken rule.
    fn outcome(&self, rule: &str, seeds: u64) -> Result<(), String> {
        let outcome = catch_unwind(AssertUnwindSafe(|| self.simulate(Options::new().seeds(seeds).broken(rule))));
        outcome.map_err(|panic| *panic.downcast().expect("it has a message"))
    }
}

fn actions(cluster: &Cluster<'_>) -> Vec<Intervention> {
    cluster.lab().run().session().plan().interventions
}

#[test]
fn the_four_correct_cores_survive() {
    for core in CORES {
        core.simulate(Options::new().seeds(case_count(5, 1_000)));
    }
}

/// In HotStuff's seeds 35 and 42, a client's deadline passes soon after the last fault, while the view timeouts are still long.
#[test]
fn a_correct_protocol_of_consensus_passes_although_a_client_gave_up() {
    for system in ["hotstuff", "pbft", "paxos"] {
        let core = Core { system, faults_for: "10 s", recovers_within: "60 s", idle_rules: &[] };
        for seed in [35, 42] {
            core.simulate(Options::new().seed(seed));
        }
        core.simulate(Options::new().seeds(case_count(1, 500)));
    }
}

/// A rule counts as caught only by a violated check, and not by a slow recovery.
#[test]
fn a_hundred_seeds_catch_half_of_the_broken_safety_rules() {
    // Fewer seeds would prove nothing, so the sample has one quick core.
    for core in CORES.iter().filter(|core| all_cases() || core.system == "clock") {
        let (mut caught, mut missed) = (Vec::new(), Vec::new());
        for rule in netsplit_toolkit::info(core.system).expect("a system").mutants {
            if ["liveness", "no-livelock"].contains(&rule.falls) {
                continue;
            }
            match core.outcome(rule.id, 100) {
                outcome if core.idle_rules.contains(&rule.id) => {
                    assert_has(&outcome.expect_err("an idle rule fails the test"), "could not have failed");
                }
                Err(message) if message.starts_with("The check `") => caught.push(rule.id),
                Err(message) if message.contains("has no effect here") => {}
                _ => missed.push(rule.id),
            }
        }
        println!("{}: caught {} of {}, missed {missed:?}", core.system, caught.len(), caught.len() + missed.len());
        assert!(!caught.is_empty() && caught.len() >= missed.len(), "{}: missed {missed:?}", core.system);
        let Core { system, faults_for, recovers_within, .. } = core;
        let total = caught.len() + missed.len();
        let row = format!("| `{system}/play` | {faults_for} | {recovers_within} | {} of {total} |", caught.len());
        assert!(include_str!("../../../docs/testing.md").contains(&row), "the manual should have the row {row}");
    }
}

#[test]
fn every_playground_keeps_its_properties_and_ends_repaired() {
    for scenario in library::playgrounds() {
        let mut has_struck = false;
        let options = Options::new().seeds(case_count(2, 100));
        // A client may give up under long faults, which leaves this check undecided. It must still not fail.
        let options = if ["pbft", "hotstuff"].contains(&&*scenario.system) { options.allow("bft-progress") } else { options };
        simulate(&scenario.id, options, |cluster| {
            let first = cluster.lab().run().inspector().nodes().remove(0).name;
            cluster.pause(&first);
            let began_us = cluster.lab().cursor().at_us;
            // Longer times have longer faults, which reach the limits of more systems.
            let time_us = if cluster.seed() % 10 == 0 { 600_000_000 } else { 10_000_000 };
            has_struck |= cluster.nemesis(Duration::from_micros(time_us)) != Faults::default();
            assert_eq!(cluster.lab().cursor().at_us, began_us + time_us);
            assert_eq!(cluster.lab().run().session().whole().violation_count(), 0);
            let board = cluster.lab().run().board().fault_board(None).expect("every system has a board");
            assert_eq!(Vec::from_iter(board.faults.into_iter().map(|fault| fault.text)), [""; 0]);
        });
        assert!(has_struck, "{}", scenario.id);
    }
}

#[test]
fn the_seed_decides_the_faults_and_each_call_has_others() {
    let mut runs = Vec::new();
    for seed in [1, 1, 2] {
        simulate("raft/play", Options::new().seed(seed), |cluster| {
            assert_ne!(cluster.nemesis("5 s"), cluster.nemesis("5 s"));
            runs.push(actions(cluster));
        });
    }
    assert!(runs[0] == runs[1] && runs[0] != runs[2]);
}

#[test]
fn a_test_gets_only_the_kinds_that_it_names() {
    type Count = fn(&mut Faults) -> &mut u32;
    let cases: [(&str, &str, Count, &[&str]); 12] = [
        ("raft/play", "crash", |faults| &mut faults.crash, &["crash", "restart"]),
        ("lock/play", "wipe", |faults| &mut faults.wipe, &["crash", "restart-empty"]),
        ("raft/play", "pause", |faults| &mut faults.pause, &["pause", "resume"]),
        ("raft/play", "partition", |faults| &mut faults.partition, &["cut", "heal"]),
        ("raft/play", "loss", |faults| &mut faults.loss, &["drop", "channel", "reset-channels"]),
        ("raft/play", "delay", |faults| &mut faults.delay, &["delay", "hold", "release", "channel", "reset-channels"]),
        ("raft/play", "duplicate", |faults| &mut faults.duplicate, &["duplicate", "delay", "channel", "reset-channels"]),
        ("raft/play", "disk", |faults| &mut faults.disk, &["disk"]),
        ("raft/play", "skew", |faults| &mut faults.skew, &["clock-jump"]),
        ("pbft/play", "traitor", |faults| &mut faults.traitor, &["traitor", "two-faces"]),
        ("raft/play", "drift", |faults| &mut faults.drift, &["clock-rate", "clock-jump"]),
        ("raft/play", "full_disk", |faults| &mut faults.full_disk, &["disk", "restart"]),
    ];
    for (scenario, kind, count, names) in cases {
        let mut total = 0;
        simulate(scenario, Options::new().seeds(3), |cluster| {
            let mut faults = cluster.nemesis_with("5 s", &[kind]);
            total += std::mem::take(count(&mut faults));
            assert_eq!(faults, Faults::default());
            for done in actions(cluster) {
                assert!(names.contains(&done.action.name()), "{kind}: {done:?}");
            }
        });
        assert!(total > 0, "{kind}");
    }
}

#[test]
fn a_drift_keeps_to_its_bound() {
    for (kind, bound_ppm) in [("drift", 500_000), ("drift 5 %", 50_000)] {
        simulate("raft/play", Options::new(), |cluster| {
            cluster.nemesis_with("5 s", &[kind]);
            let mut greatest_ppm = 0;
            for done in actions(cluster) {
                if let Action::Clock { act: ClockAct::Rate(ppm), .. } = done.action {
                    greatest_ppm = ppm.abs().max(greatest_ppm);
                }
            }
            assert_eq!(greatest_ppm, bound_ppm);
        });
    }
}

#[test]
fn every_playground_survives_the_named_kinds_or_refuses_them() {
    for scenario in library::playgrounds() {
        for kind in ["drift", "full_disk"] {
            let options = Options::new().seeds(case_count(1, 20));
            let options = if ["pbft", "hotstuff"].contains(&&*scenario.system) { options.allow("bft-progress") } else { options };
            let test = |cluster: &Cluster<'_>| _ = cluster.nemesis_with("10 s", &["crash", kind]);
            if let Err(panic) = catch_unwind(AssertUnwindSafe(|| simulate(&scenario.id, options, test))) {
                assert_has(&panic.downcast::<String>().expect("it has a message"), "does not claim to survive");
            }
        }
    }
}

#[test]
fn a_fault_that_meets_no_message_does_not_count() {
    simulate("clock/play", Options::new().traffic(false), |cluster| {
        assert_eq!(cluster.nemesis_with("5 s", &["partition", "loss", "delay", "duplicate"]), Faults::default());
        assert!(!actions(cluster).is_empty());
        let counted = cluster.nemesis_with("5 s", &["pause"]).pause as usize;
        let pauses = actions(cluster).iter().filter(|done| matches!(done.action, Action::Pause(_))).count();
        assert!((1..=pauses).contains(&counted));
        cluster.event("S1");
    });
}

#[test]
fn a_kind_that_would_never_strike_fails_the_test() {
    for (kinds, cause) in [
        (&["crsh"][..], "Did you mean `crash`?"),
        (&["crash", "wipe"], "does not claim to survive the fault `wipe`"),
        (&["traitor"], "This run tolerates: crash, pause"),
        (&["default", "retry"], "is for the clients of your own node"),
        (&["drift 51 %"], "from 1 to 50"),
        (&[], "The list of faults is empty"),
    ] {
        assert_has(&failure("raft/play", Options::new(), |cluster| _ = cluster.nemesis_with("1 s", kinds)), cause);
    }
}

#[test]
fn a_finding_lists_its_faults_and_becomes_a_regression_test() {
    for (core, rule) in CORES.iter().zip(["no_up_to_date_check", "no_delayed_restart", "counter_restarts", "one_result"]) {
        let message = core.outcome(rule, 100).expect_err("the faults expose this rule");
        let lab = followed(&message);
        assert!(lab.run().session().whole().violation_count() > 0, "{message}");
        let (_, listed) = message.split_once("\nActions:\n").expect("the rule needs a fault");
        let listed = listed.lines().take_while(|line| line.starts_with(' '));
        assert_eq!(listed.count(), lab.run().session().plan().interventions.len(), "{message}");

        let link = link_in(&message);
        let repeated = failure(link, Options::new(), |_| panic!("the test ran"));
        assert_eq!(repeated.lines().next(), message.lines().next());
        simulate(link, Options::new().fixed(rule), |cluster| cluster.run("1 s"));
    }
}
