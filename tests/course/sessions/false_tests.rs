//! `simulate` fails a test that could not have failed, and one whose checks stay undecided. Each has a true test beside it.

use super::headless::{assert_has, failure, link_in};
use netsplit_base::RunSide;
use netsplit_scenario::library;
use netsplit_share::link_text;
use netsplit_sim::plan::{KEPT_BEHAVIOUR, Setting};
use netsplit_testing::{Cluster, Options, simulate};

type Test = fn(&Cluster<'_>);

fn quiet() -> Options {
    Options::new().traffic(false)
}

#[test]
fn a_wait_that_is_over_before_it_begins_fails() {
    let cases: [(Test, &str); 6] = [
        (|cluster| _ = cluster.within("5 s", "event raft.becomes-leader"), "write `new event`"),
        (|cluster| _ = cluster.within("5 s", "service = up and 1 operation ok"), "was met before the test began"),
        (|cluster| cluster.throughout("1 s", "exactly 1 x event raft.becomes-leader"), "was met before the test began"),
        (|cluster| _ = cluster.within("5 s", "no new event raft.times-out"), "Use `throughout`"),
        (|cluster| cluster.throughout("0 s", "service = up"), "needs a time above 0"),
        (|cluster| _ = cluster.nemesis("0 s"), "needs a time above 0"),
    ];
    for (test, cause) in cases {
        assert_has(&failure("raft/play", Options::new(), test), cause);
    }
    simulate("raft/play", Options::new(), |cluster| {
        cluster.crash("leader");
        cluster.within("0 s", "event world.crashed");
        cluster.within("5 s", "2 x event raft.becomes-leader");
    });
}

#[test]
fn an_event_that_cannot_occur_is_refused_in_every_system() {
    for (scenario, event, cause) in [
        ("raft/play", "raft.installs-snapshot", "`snapshot_entries`, or perform an action such as `take-snapshot`"),
        ("raft/play", "raft.wins-pre-vote", "`pre_vote`"),
        ("raft/play", "raft.promotes", "`add-server`"),
        ("raft/play", "raft.becomes-leader at client 1", "Only servers"),
        ("lock/play", "raft.becomes-leader", "`raft`"),
        ("lock/play", "lock.holds at S1", "Only clients"),
        ("clock/play", "clock.refuses-time", "`hybrid`"),
        ("clock/play", "clock.client-asks", "Only clients"),
        ("router/play", "router.weighs", "`policy`"),
        ("paxos/play", "paxos.is-preempted", "`mode`"),
        ("commit/play", "commit.told-aborted at client 1 and no event commit.aborts at client 1", "`commit.aborts`"),
        ("pbft/play", "pbft.executes at client 1", "Only servers"),
        ("hotstuff/play", "pbft.client-retries at R1", "Only clients"),
        ("store/play", "store.ap.conflict", "`mode`"),
        ("region/play", "region.fails-over", "`mode`"),
        ("rpc/play", "rpc.breaker-opens", "`breaker_percent`"),
        ("bus/play", "bus.refunds", "saga"),
    ] {
        let message = failure(scenario, Options::new(), |cluster| cluster.throughout("1 ms", format!("no event {event}")));
        assert_has(&message, "cannot occur");
        assert_has(&message, cause);
    }
    let no_snapshot: Test = |cluster| cluster.throughout("1 s", "no new event raft.installs-snapshot");
    simulate("raft/play", Options::new().setting("snapshot_entries", 5), no_snapshot);
    simulate("raft/play", Options::new(), |cluster| {
        cluster.act("system = { verb = 'take-snapshot', node = 'S1' }");
        no_snapshot(cluster);
    });
    simulate("store/play", Options::new(), |cluster| cluster.throughout("1 ms", "second no event store.ap.conflict"));
}

#[test]
fn a_text_in_a_form_that_never_occurs_is_refused() {
    for (scenario, test) in [
        ("clock/play", "S1.vector = '1-0-0'"),
        ("clock/play", "S1.vector = '1/0/0'"),
        ("clock/play", "S1.vector = {S9: 1}"),
        ("clock/play", "S1.stamp = '1.0.0'"),
        ("raft/play", "S1.store = 'x/7'"),
        ("rpc/play", "S1.stored.x = '1.0.0'"),
        ("lock/play", "client 1.holds = '1-x'"),
    ] {
        let message = failure(scenario, Options::new(), |cluster| cluster.throughout("1 ms", format!("not {test}")));
        assert_has(&message, "never");
    }
    simulate("clock/play", quiet(), |cluster| {
        cluster.event("S1");
        cluster.throughout("1 s", "S1.vector = (1, 0, 0) and S1.vector = {S1: 1} and not S1.vector = '2, 0, 0'");
    });
}

#[test]
fn a_reading_that_is_always_empty_fails() {
    let cases: [(Test, &str); 3] = [
        (|cluster| _ = cluster.field::<Option<u64>>("S1", "stored.zz"), "no request of this run named the key `zz`"),
        (|cluster| _ = cluster.field::<Option<u64>>("client 1", "stored.x"), "can never have"),
        (|cluster| _ = cluster.all("pre-candidate"), "can have the role `pre-candidate`"),
    ];
    for (test, cause) in cases {
        assert_has(&failure("raft/play", Options::new(), test), cause);
    }
    simulate("raft/play", Options::new(), |cluster| {
        cluster.ask("delete z");
        assert_eq!(cluster.field::<Option<u64>>("leader", "stored.z"), None);
        assert!(cluster.all("candidate").is_empty());
    });
}

#[test]
fn a_broken_rule_that_makes_no_difference_fails() {
    for (scenario, options, rule) in [
        ("raft/play", Options::new(), "local_leader_read"),
        ("raft/play", Options::new(), "snapshot_off_by_one"),
        ("lock/play", quiet(), "write_without_recheck"),
        ("clock/play", quiet(), "receive_without_merge"),
        ("router/play", Options::new(), "no_key"),
        ("store/play", quiet(), "second.swallow_errors"),
    ] {
        let message = failure(scenario, options.seeds(2).broken(rule), |cluster| _ = cluster.nemesis("3 s"));
        assert_has(&message, &format!("the broken rule `{}`", rule.trim_start_matches("second.")));
        assert_has(&message, "made no difference");
        assert_has(&message, &format!("The test ran 2 seeds of {scenario}, from 1 onward."));
    }
    // One seed with a read is enough.
    simulate("raft/play", Options::new().seeds(3).broken("local_leader_read"), |cluster| {
        if cluster.seed() == 2 {
            cluster.ask("get x");
        }
    });
}

/// Without work, a rule either changes nothing, or its check has nothing to judge.
#[test]
fn no_broken_safety_rule_passes_without_requests() {
    let mut passed = Vec::new();
    for scenario in library::playgrounds().filter(|it| !["raft", "router", "paxos", "hotstuff"].contains(&&*it.system)) {
        let info = netsplit_toolkit::info(&scenario.system).expect("a system");
        for rule in info.mutants.iter().filter(|rule| info.properties.contains(&rule.falls)) {
            let test = || simulate(&scenario.id, quiet().broken(rule.id), |cluster| cluster.run("1 s"));
            if std::panic::catch_unwind(test).is_ok() {
                passed.push(rule.id);
            }
        }
    }
    assert_eq!(passed, [""; 0]);
}

#[test]
fn a_check_that_has_nothing_to_judge_fails() {
    for (scenario, options, property) in [
        ("raft/play", Options::new(), "linearizable"),
        ("lock/play", quiet(), "exclusion-by-belief"),
        ("lock/play", Options::new(), "bounded-extension"),
        ("clock/play", quiet(), "exact-order"),
        ("router/play", Options::new(), "charged-once"),
        ("router/play", Options::new().setting("requests", 0), "cached-for-ttl"),
        ("paxos/play", quiet(), "equal-prefixes"),
        ("commit/play", quiet(), "atomic-commit"),
        ("pbft/play", quiet(), "same-order"),
        ("hotstuff/play", quiet(), "true-replies"),
        ("store/play", quiet(), "read-on-majority"),
        ("region/play", quiet(), "write-saved"),
        ("rpc/play", Options::new(), "breaker-holds"),
        ("bus/play", Options::new(), "replay-is-harmless"),
    ] {
        let message = failure(scenario, options, |cluster| cluster.throughout("2 s", format!("verdict {property} = holds")));
        assert_has(&message, &format!("the check `{property}` had nothing to judge"));
    }
    let message = failure("lock/play", quiet().broken("no_delayed_restart"), |cluster| {
        cluster.crash("S1");
        cluster.restart("S1");
        cluster.run("1 s");
    });
    assert_has(&message, "`exclusion-by-belief` had nothing to judge. It needs the event `lock.holds`.");
    assert_has(&failure("lock/play", quiet(), |cluster| _ = cluster.nemesis("1 min")), "no check had anything to judge");
    let message = failure("clock/play", quiet(), |cluster| _ = cluster.nemesis_with("5 s", &["loss"]));
    assert_has(&message, "no random fault took effect");
    let no_failures: Test = |cluster| cluster.throughout("1 s", "no new operations fail");
    assert_has(&failure("raft/play", quiet(), no_failures), "no client sent a request");

    simulate("raft/play", Options::new(), |cluster| {
        cluster.ask("get x");
        cluster.throughout("1 s", "verdict linearizable = holds and verdict election-safety = holds");
        no_failures(cluster);
    });
    simulate("router/play", Options::new(), |cluster| cluster.throughout("2 s", "verdict cached-for-ttl = holds"));
}

#[test]
fn a_check_that_stays_undecided_fails_unless_it_is_allowed() {
    let lose_a_disk: Test = |cluster| {
        let follower = cluster.one("follower");
        cluster.crash(follower);
        cluster.act(format!("restart-empty = '{follower}'"));
    };
    assert_has(&failure("raft/play", quiet(), lose_a_disk), "The check `monotonic-term` is undecided.");
    simulate("raft/play", quiet().allow("monotonic-term"), lose_a_disk);
}

#[test]
fn a_check_that_waits_for_a_repair_gets_it() {
    let part: Test = |cluster| {
        cluster.partition(&["R1", "client 1"]);
        cluster.ask("put z 7");
        cluster.within("1 s", "second verdict convergence = unknown");
    };
    let options = quiet().setting("second.sync_us", "2 s");
    simulate("store/play", options.clone(), part);
    let message = failure("store/play", options.broken("second.no_anti_entropy"), part);
    assert_has(&message, "The check `convergence`");
}

const FILE: &str = "system = 'raft'\n[plan]\ncluster = { servers = 3 }\nend = '3 s'\n";

#[test]
fn the_expectations_of_a_file_are_checked_in_the_run_of_the_test() {
    let text = format!("{FILE}[[expect]]\nthat = 'S1.status = crashed'\nwhy = 'S1 is down'\n");
    let message = failure(&text, Options::new(), |cluster| cluster.run("1 s"));
    assert_has(&message, "An expectation failed: S1 is down at 3.000 s: not true");
    assert_has(&failure(link_in(&message), Options::new(), |_| {}), "An expectation failed");
    simulate(&text, Options::new().seeds(2), |cluster| {
        cluster.run("1 s");
        cluster.crash("S1");
    });
}

#[test]
fn an_expectation_of_a_file_that_checks_nothing_fails_the_test() {
    for (claim, reason) in [
        ("no server with write-pause > 1 s", "no node has a value"),
        ("no event raft.installs-snapshot", "cannot occur"),
        ("no operations fail", "no client sent a request"),
    ] {
        let text = format!("{FILE}[[expect]]\nthat = '{claim}'\n");
        assert_has(&failure(&text, Options::new(), |cluster| cluster.run("1 s")), reason);
    }
}

#[test]
fn the_expectations_of_a_lesson_are_checked_in_the_run_with_its_steps() {
    let lesson = |node: &str| {
        let step = "[[steps]]\ntext = 'Crash S1.'\ndo = { crash = 'S1' }\nuntil = 'S1.status = crashed'\n";
        format!("{FILE}{step}[[expect]]\nthat = '{node}.status = crashed'\nwhy = 'it is down'\n")
    };
    simulate(&lesson("S1"), Options::new(), |cluster| cluster.run("1 s"));
    assert_has(&failure(&lesson("S2"), Options::new(), |_| {}), "An expectation failed in the scenario's own run");
}

fn link_after(scenario: &str, options: Options, test: Test) -> String {
    let mut link = String::new();
    simulate(scenario, options, |cluster| {
        test(cluster);
        link = cluster.link();
    });
    link
}

#[test]
fn a_link_fails_if_its_run_has_changed() {
    let text = link_after("raft/play", Options::new(), |cluster| cluster.run("2 s"));
    let mut link = link_text::read(&text).expect("it is a link");
    link.plan.seed += 1;
    let changed = link_text::write(&link).expect("it is short");
    assert_has(&failure(&changed, Options::new(), |_| panic!("the test ran")), "has changed since it was made");

    for options in [quiet(), Options::new().size(3), Options::new().setting("heartbeat_us", "20 ms")] {
        assert_has(&failure(&text, options, |cluster| cluster.run("1 s")), "These options change the run of the link");
    }
    simulate(&text, Options::new().setting("snapshot_entries", 100), |cluster| cluster.run("1 s"));
}

#[test]
fn a_link_with_old_rules_gets_the_current_ones_or_fails() {
    let old_link = |scenario: &str, version: i64, run_us: u64| {
        let mut link = link_text::read(&link_after(scenario, Options::new(), |_| {})).expect("it is a link");
        link.plan.settings.push(Setting { name: KEPT_BEHAVIOUR.to_owned(), value: version });
        let mut lab = crate::support::lab::lab_of(link.plan.clone());
        lab.seek_time(run_us);
        lab.work(&mut |_| false);
        (link.cursor, link.fingerprint) = (lab.run().session().cursor().moment, lab.run().session().fingerprint());
        link_text::write(&link).expect("it is short")
    };
    simulate(&old_link("raft/play", 2, 1_000_000), Options::new(), |cluster| {
        assert_eq!(cluster.lab().run().session().plan().alone(RunSide::First).setting(KEPT_BEHAVIOUR), None);
    });
    assert_has(&failure(&old_link("router/play", 1, 60_000_000), Options::new(), |_| {}), "This link has old rules of router");
    let saved = FILE.to_owned() + "settings = { behaviour = 2 }\n";
    assert_has(&failure(&saved, Options::new(), |_| {}), "Remove `behaviour`");
}
