//! `netsplit_testing`: nothing fails in silence, and a failure leads to its moment. The stories of the four main systems are in
//! `examples/wasm-bindgen-test/`.

use crate::support::lab::lab_of;
use netsplit_lab::playback::Playback;
use netsplit_lab::testing::{Case, Environment};
use netsplit_scenario::{file, library, write};
use netsplit_share::link_text;
use netsplit_testing::{Cluster, Options, Request, simulate};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

type Test = fn(&Cluster<'_>);

#[track_caller]
pub(super) fn failure(scenario: &str, options: Options, test: impl FnMut(&Cluster<'_>)) -> String {
    let panic = catch_unwind(AssertUnwindSafe(|| simulate(scenario, options, test))).expect_err("the test must fail");
    *panic.downcast().expect("it has a message")
}

#[track_caller]
pub(super) fn assert_has(message: &str, part: &str) {
    assert!(message.contains(part), "`{part}` is not in:\n{message}");
}

pub(super) fn link_in(message: &str) -> &str {
    message.trim_end().lines().last().expect("it has lines")
}

/// The run that a failure's link opens.
pub(super) fn followed(message: &str) -> Playback {
    let link = link_text::read(link_in(message)).expect("the last line is a link");
    let mut lab = lab_of(link.plan.clone());
    lab.follow(&link);
    lab.work(&mut |_| false);
    assert_eq!(lab.run().provenance().expect("it came from a link").matches, Some(true));
    lab
}

#[test]
fn every_playground_answers_goes_down_and_recovers() {
    for scenario in library::playgrounds() {
        let request = match scenario.system.as_str() {
            "lock" => "acquire z",
            "clock" => "event x",
            "router" => "pay z 7",
            "rpc" => "charge z 7",
            "bus" => "order book 70",
            _ => "put z 7",
        };
        simulate(&scenario.id, Options::new().clients(2), |cluster| {
            assert_eq!(cluster.ask(request).outcome, "ok");
            let servers: Vec<_> = cluster.lab().run().inspector().nodes().into_iter().filter(|node| !node.client).collect();
            for server in &servers {
                cluster.crash(&server.name);
                assert_eq!(cluster.field::<String>(&server.name, "status"), "crashed");
            }
            cluster.throughout("1 s", "service = down");
            for server in &servers {
                cluster.restart(&server.name);
            }
            cluster.within("2 min", "service = up");
        });
    }
}

#[test]
fn a_wrong_call_fails_with_its_cause_and_a_link() {
    let cases: [(Test, &str); 22] = [
        (|cluster| cluster.throughout("1 s", "0 servers with role = leader"), "Write `no`"),
        (|cluster| cluster.throughout("1 s", "not S1.lease-left > 5"), "Add a unit"),
        (|cluster| cluster.throughout("1 s", "not S1.term > 2s"), "`term` is not a time"),
        (|cluster| cluster.throughout("1 s", "no server with role = client"), "but client 1 can"),
        (|cluster| cluster.throughout("1 s", "no server with queue > 0"), "but client 1 can"),
        (|cluster| cluster.restart("S1"), "was refused"),
        (|cluster| cluster.resume("S1"), "was refused"),
        (|cluster| cluster.partition(&[]), "was refused"),
        (|cluster| _ = cluster.event("S1"), "was refused"),
        (|cluster| cluster.crash("S9"), "No node is named `S9`. The servers are S1 to S5"),
        (|cluster| cluster.crash("candidate"), "No running node has the role `candidate` now"),
        (|cluster| _ = cluster.one("leeder"), "Did you mean `leader`?"),
        (|cluster| _ = cluster.ask("putt x 1"), "Did you mean `put`?"),
        (|cluster| _ = cluster.ask(Request::new("get x").client("S1")), "S1 is not a client"),
        (|cluster| cluster.act("{ crsh = 'S1' }"), "Did you mean `crash`?"),
        (|cluster| cluster.run("2"), "`2` is not a duration"),
        (|cluster| cluster.run(Duration::MAX), "at most 24 hours"),
        (|cluster| cluster.throughout("1 s", "S1.trem = 1"), "Did you mean `term`?"),
        (|cluster| cluster.throughout("1 s", "not second service = down"), "no second run"),
        (|cluster| _ = cluster.field::<bool>("S1", "term"), "`term` of S1 is 1, which is not a `bool`"),
        (|cluster| _ = cluster.field::<u64>("client 1", "term"), "Client 1 has no field `term` now"),
        (|cluster| _ = cluster.order(1, 999_999), "are not both events"),
    ];
    for (test, cause) in cases {
        let message = failure("raft/play", Options::new(), test);
        assert_has(&message, cause);
        followed(&message);
    }
}

#[test]
fn a_wrong_option_fails_before_the_test_runs() {
    let new = Options::new;
    for (scenario, options, cause) in [
        ("raft/paly", new(), "Did you mean `raft/play`?"),
        ("raft/play", new().seeds(0), "would not run"),
        ("raft/play", new().size(0), "`size` cannot be 0"),
        ("raft/play", new().servers(u16::MAX), "at most 1000 nodes"),
        ("raft/play", new().broken("fig9"), "Did you mean `fig8`?"),
        ("raft/play", new().allow("linearisable"), "Did you mean `linearizable`?"),
        ("raft/play", new().setting("pre_vote", 2), "`pre_vote` cannot be `2`"),
        ("raft/play", new().setting("second.pre_vote", true), "no second run"),
        ("raft/leader-crash", new().size(3), "does not take the option `size`"),
        ("router/play", new().setting("ttl", "5 s"), "Did you mean `ttl_us`?"),
        ("router/play", new().setting("policy", "wieghted"), "Did you mean `weighted`?"),
        ("clock/play", new().broken("no_commit_wait"), "no effect"),
        ("bus/play", new().servers(3), "call for 9 servers"),
        ("raft/play", new().fixed("fig8"), "does not break the rule `fig8`"),
        ("lesson.toml", new(), "and not its path"),
        ("own/echo", new(), "there is no engine"),
    ] {
        assert_has(&failure(scenario, options, |_| panic!("the test ran")), cause);
    }
}

#[test]
fn a_role_means_a_running_node() {
    let waits: [Test; 3] = [
        |cluster| _ = cluster.one("leader"),
        |cluster| _ = cluster.within("1 s", "1 node with role = leader"),
        |cluster| _ = cluster.within("1 s", "S1.role = leader"),
    ];
    for wait in waits {
        let message = failure("raft/play", Options::new().size(1), |cluster| {
            cluster.crash(cluster.one("leader"));
            cluster.throughout("1 ms", "1 server with role = leader, status = crashed");
            cluster.throughout("1 ms", "S1.role != leader and exactly 2 nodes with status = running");
            wait(cluster);
        });
        assert!(!message.starts_with("Not true"), "{message}");
        assert_has(&message, "Found:\n  S1 has role = leader, status = crashed");
    }
}

#[test]
fn a_node_with_a_role_may_be_a_client_but_a_server_may_not() {
    let message = failure("lock/play", Options::new(), |cluster| {
        cluster.within("20 s", "1 node with role = holder");
        cluster.within("1 ms", "1 server with role = holder");
    });
    assert_has(&message, "can never have the role `holder`, but client 1 can. Write `client` to count clients.");
}

#[test]
fn a_wait_counts_from_now_also_in_an_idle_run() {
    let message = failure("clock/play", Options::new().traffic(false), |cluster| {
        cluster.throughout("1 s", "S1.events = 0");
        assert_eq!(cluster.within("1 s", "time >= 2 s"), Duration::from_millis(400));
        cluster.send("S1", "S2");
        cluster.throughout("1 s", "S2.events = 0 and no event world.crashed");
    });
    assert_has(&message, "Not true after 60 ms of 1 s");
    assert_has(&message, "Found:\n  S2 has events = 1\n  0 x event world.crashed\n\nSeed 1 of clock/play, at 2.060 s.");
}

fn quiet() -> Options {
    Options::new().traffic(false)
}

/// How long a condition takes to come true after these steps, by one long wait and by looking every 10 ms.
fn waited_and_polled(scenario: &str, options: Options, steps: Test, condition: &str, is_true: fn(&Cluster<'_>) -> bool) {
    let (mut waited, mut polled) = (Duration::ZERO, Duration::ZERO);
    let interval = Duration::from_millis(10);
    simulate(scenario, options.clone(), |cluster| {
        steps(cluster);
        waited = cluster.within("1 h", condition);
        assert!(is_true(cluster), "{condition}");
    });
    simulate(scenario, options, |cluster| {
        steps(cluster);
        while !is_true(cluster) && polled < waited + interval {
            cluster.run(interval);
            polled += interval;
        }
    });
    assert!(!waited.is_zero() && waited <= polled && polled < waited + interval, "{condition}: {waited:?}, {polled:?}");
}

#[test]
fn a_wait_sees_what_changes_without_an_event() {
    let abandon: Test = |cluster| {
        cluster.ask("acquire x");
        cluster.crash("client 1");
    };
    waited_and_polled("lock/play", quiet(), abandon, "no server with role = locked", |cluster| cluster.all("locked").is_empty());
    waited_and_polled("lock/play", quiet(), abandon, "S1.keys = 0", |cluster| cluster.field::<u64>("S1", "keys") == 0);
    waited_and_polled("lock/play", quiet(), abandon, "S1.stored.x = missing", |cluster| {
        cluster.field::<Option<String>>("S1", "stored.x").is_none()
    });
    for condition in ["S1.left = 5 s", "S1.left <= 5 s"] {
        waited_and_polled("lock/play", quiet(), abandon, condition, |cluster| {
            cluster.field::<Duration>("S1", "left") <= Duration::from_secs(5)
        });
    }
    let pause: Test = |cluster| {
        cluster.ask("acquire x");
        cluster.pause("client 1");
    };
    waited_and_polled("lock/play", quiet(), pause, "client 1.believes = no", |cluster| !cluster.field::<bool>("c1", "believes"));
    for condition in ["service = idle", "service = idle and time >= 0 s"] {
        waited_and_polled(
            "raft/play",
            quiet(),
            |cluster| _ = cluster.ask("put z 7"),
            condition,
            |cluster| cluster.service().is_idle(),
        );
    }
}

#[test]
fn a_wait_sees_the_time_between_two_expiries() {
    let message = failure("lock/play", quiet(), |cluster| {
        cluster.act("clock-rate = { node = 'S1', ppm = 250000 }");
        cluster.ask("acquire x");
        cluster.crash("client 1");
        cluster.throughout("30 s", "S1.role = locked or S2.role = node");
    });
    // The lease of 10 s takes 8 s on that clock, and began before the client's answer.
    assert_has(&message, "Not true after 7.");
}

#[test]
fn a_wait_sees_what_an_event_at_another_node_changes() {
    simulate("clock/play", quiet(), |cluster| {
        cluster.event("S1");
        cluster.send("S2", "S3");
        assert_eq!(cluster.within("1 s", "S1.concurrent = S3"), Duration::from_millis(60));
    });
}

#[test]
fn a_condition_on_what_nodes_can_never_have_fails_also_when_negated() {
    for (scenario, condition, cause) in [
        ("router/play", "not Ireland.errors > 0", "Ireland can never have the field `errors`, but users in"),
        ("router/play", "Ireland.errors = missing", "Ireland can never have"),
        ("router/play", "no of Ireland, Tokyo with errors > 0", "these nodes can never have"),
        ("router/play", "DNS.role != serving", "DNS can never have the role `serving`"),
        ("router/play", "no server with stored.x = 1", "no node of this run can have"),
        ("clock/play", "no server with lamport > 0", "no node of this run can have the field `lamport`"),
        ("clock/play", "not S1.vector = (1, 0)", "`vector` has 3 entries"),
        ("clock/play", "S1.vector != S2.vector", "compared as text"),
        ("clock/play", "not S1.vector = banana", "`vector` has 3 entries"),
        ("commit/play", "all servers: role = coordinator", "is false whatever the run does"),
        ("rpc/play", "no client with tries-again-in > 0 s", "no node of this run"),
        ("raft/play", "at most 9 servers with role = leader", "only 5 such nodes"),
        ("raft/play", "no server with stored.put = 1", "the key `put`"),
        ("lock/play", "no server with role = leader", "no node of this run can have the role `leader`"),
        ("lock/play", "not all S1, Storage: keys = 1", "Storage can never have"),
        ("lock/play", "no node with keys > 0, accepted > 0", "can never have the field `accepted`"),
        ("lock/play", "not client 1.believes = 2", "does not suit"),
        ("raft/play", "no server with role = pre-candidate", "no node of this run"),
        ("raft/play", "no server with lease-left > 0", "no node of this run"),
        ("raft/play", "all clients: stored.x = missing", "can never have"),
        ("raft/play", "not 6 servers with role = follower", "only 5 of these nodes"),
        ("raft/play", "all servers: stored.balanse = missing", "no request of this run named the key `balanse`"),
        ("store/play", "not second client 1.value = 1", "client 1 can never have"),
        ("commit/play", "not S1.doubt > 0", "can never have"),
        ("bus/play", "not verdict linearizable = violated", "does not judge"),
    ] {
        let message = failure(scenario, Options::new(), |cluster| cluster.throughout("1 ms", condition));
        assert_has(&message, cause);
        followed(&message);
    }
}

#[test]
fn a_condition_that_types_or_the_number_of_nodes_decide_is_refused() {
    for (scenario, condition, result) in [
        ("raft/play", "all servers: term >= 0", true),
        ("raft/play", "no server with term < 0", true),
        ("raft/play", "not S1.committed <= -1", true),
        ("raft/play", "5 servers with term != -3, last > -1", true),
        ("raft/play", "S1.term != missing", true),
        ("raft/play", "at most 5 servers with role = leader", true),
        ("raft/play", "at most 5 nodes with role = leader", true),
        ("raft/play", "at most 2 of S1, S2 with term > 1", true),
        ("commit/play", "at most 1 client with status = crashed", true),
        ("raft/play", "no server with votes > 5", true),
        ("raft/play", "no server with term > 3, term < 4", true),
        ("raft/play", "no server with role = leader, role = follower", true),
        ("raft/play", "no server with write-pause < 0 s", true),
        ("raft/play", "S1.term > 3 or S1.term <= 3", true),
        ("raft/play", "S1.role = leader or all servers: term >= 0", true),
        ("raft/play", "at most 2 servers with term > 1 or 3 servers with term > 1", true),
        ("raft/play", "service = up or not service = up", true),
        ("raft/play", "no event world.crashed or event world.crashed", true),
        ("lock/play", "client 1.believes <= 1", true),
        ("store/play", "second no client with stale < 0", true),
        ("raft/play", "time >= 0 s", true),
        ("raft/play", "time >= 1 s or not time >= 2 s", true),
        ("raft/play", "S1.role = leader or time >= 0 s", true),
        ("raft/play", "time >= 2 s and not time >= 1 s", false),
        ("raft/play", "1 server with term < 0", false),
    ] {
        let message = failure(scenario, Options::new(), |cluster| cluster.throughout("1 ms", condition));
        assert_has(&message, &format!("`{condition}` is {result} whatever the run does"));
    }
}

#[test]
fn a_condition_that_could_be_false_is_accepted() {
    simulate("raft/play", Options::new(), |cluster| {
        for condition in [
            "all servers: term >= 1",
            "at most 4 servers with role = leader",
            "no server with votes > 4, role = follower",
            "1 server with role = leader, term >= 0",
            "all running servers: term >= 0",
            "no server with votes >= 0",
            "S1.term >= 0 and S1.term < 50",
            "S1.term > 3 or S2.term <= 3",
            "time >= 1 us and not time >= 2 h",
            "at most 1 server with term > 50 or 3 servers with term > 50",
        ] {
            cluster.within("5 s", condition);
        }
    });
    simulate("store/play", Options::new(), |cluster| cluster.throughout("1 ms", "no server with value < 0"));
    // A participant that has lost its log has no such field.
    simulate("commit/play", Options::new(), |cluster| cluster.throughout("1 ms", "P1.locks >= 0"));
}

#[test]
fn a_condition_may_name_what_nodes_can_still_get() {
    simulate("lock/play", quiet(), |cluster| {
        cluster.throughout("1 s", "no server with holder = client 2 and no client with role = holder");
        cluster.throughout("1 s", "6 servers with role != locked and 6 servers with holder = missing");
        cluster.throughout("1 s", "all servers: keys = 0, role = node and Storage.value = missing");
        cluster.throughout("1 s", "all servers: stored.a-long-name = missing");
        cluster.ask("acquire a-long-name");
        cluster.run("20 s");
    });
    simulate("raft/play", Options::new().setting("pre_vote", true), |cluster| {
        cluster.throughout("1 ms", "no server with role = pre-candidate");
        cluster.partition(&["client 1"]);
        assert!(cluster.ask("put z 7").is_unknown());
        cluster.throughout("1 s", "no server with stored.z = 7");
    });
}

#[test]
fn the_word_running_leaves_out_stopped_nodes() {
    let message = failure("raft/play", Options::new().size(3), |cluster| {
        cluster.crash("follower");
        assert!(cluster.ask(format!("put z {}", 7)).is_ok());
        cluster.within(String::from("1 s"), format!("all running servers: stored.z = {}", 7));
        cluster.throughout("1 s", "exactly 2 running servers with term >= 1 and not all servers: stored.z = 7");
        cluster.crash("follower");
        cluster.crash("leader");
        cluster.throughout("1 ms", "all running servers: stored.z = 7");
    });
    assert!(message.starts_with("Not true after 0 s of 1 ms: all running"), "{message}");
}

#[test]
fn a_name_with_spaces_stands_in_a_condition() {
    simulate("router/play", Options::new(), |cluster| {
        cluster.throughout("1 s", "users in Paris.errors = 0 and all users in Paris, checker Sydney: status = running");
        cluster.crash("users in Paris");
        cluster.within("1 ms", "event world.crashed at users in Paris and no event world.crashed at Ireland");
    });
}

#[test]
fn the_word_new_counts_from_the_start_of_the_wait() {
    for new in ["new event raft.becomes-leader", "2 new operations ok"] {
        simulate("raft/play", Options::new(), |cluster| {
            cluster.crash("leader");
            assert!(cluster.within("5 s", new) > Duration::from_millis(100));
            cluster.throughout("2 s", "no new event raft.becomes-leader and at most 0 new operations fail");
        });
        let message = failure("raft/play", Options::new(), |cluster| {
            for server in ["S1", "S2", "S3"] {
                cluster.crash(server);
            }
            cluster.run("200 ms");
            cluster.within("5 s", new);
        });
        assert_has(&message, "Not within 5 s");
    }
}

#[test]
fn a_wrong_name_fails_the_test_even_if_it_is_caught() {
    let message = failure("raft/play", Options::new(), |cluster| {
        catch_unwind(AssertUnwindSafe(|| cluster.within("1 s", "service = down"))).expect_err("it times out");
        catch_unwind(AssertUnwindSafe(|| cluster.restart("S1"))).expect_err("it is running");
        catch_unwind(AssertUnwindSafe(|| cluster.act("pause = 'candidate'"))).expect_err("there is none");
        catch_unwind(AssertUnwindSafe(|| cluster.within("1 s", "S1.trem = 1"))).expect_err("it is misspelled");
    });
    assert_has(&message, "Did you mean `term`?");
}

#[test]
fn the_link_of_a_failure_says_what_the_test_expected() {
    let name_in = |message: String| link_text::read(link_in(&message)).unwrap().branch.unwrap();
    let waited = failure("raft/play", Options::new(), |cluster| _ = cluster.within("1 s", "service = down"));
    assert_eq!(name_in(waited), "Test failed: Not within 1 s: service = down");
    let long = failure("raft/play", Options::new(), |_| panic!("one\n two {}", "é".repeat(500)));
    assert_eq!(name_in(long), "Test failed: one two …");
}

#[test]
fn the_typed_accessors_agree_with_the_texts() {
    simulate("clock/play", quiet(), |cluster| {
        let [first, second, other] = ["S1", "S1", "S2"].map(|process| cluster.event(process));
        assert!(cluster.happened_before(first, second) && !cluster.happened_before(second, first));
        assert!(cluster.are_concurrent(first, other) && !cluster.are_concurrent(first, second));
    });
    simulate("lock/play", quiet().setting("attempts", 1), |cluster| {
        assert!(cluster.ask("acquire x").is_ok() && cluster.service().is_up());
        assert!(cluster.ask(Request::new("acquire x").client("client 2")).is_fail());
        for server in cluster.all("locked") {
            cluster.crash(server);
        }
        cluster.within("20 s", "service = down");
        assert!(cluster.service().is_down() && !cluster.service().is_partial());
    });
}

#[test]
fn a_wait_for_the_service_ends_when_an_equivalent_condition_does() {
    for (scenario, node) in [("raft/play", "leader"), ("lock/play", "holder"), ("router/play", "Virginia")] {
        let mut times = Vec::new();
        for condition in ["service = up", "service = up and time >= 0 s"] {
            simulate(scenario, Options::new(), |cluster| {
                cluster.crash(node);
                times.push(cluster.within("3 min", condition));
            });
        }
        assert!(times[0] == times[1] && !times[0].is_zero(), "{scenario}: {times:?}");
    }
}

#[test]
fn a_failed_assertion_gets_its_seed_and_a_link_and_that_seed_repeats_it() {
    let mut seeds = Vec::new();
    let mut test = |cluster: &Cluster<'_>| {
        seeds.push(cluster.seed());
        cluster.crash("S2");
        cluster.run("100 ms");
        assert_ne!(cluster.seed(), 3, "my own words");
    };
    let options = Options::new().seeds(10).base("https://example.org/lab/");
    let message = failure("raft/play", options.clone(), &mut test);
    for part in ["my own words", "Seed 3 of raft/play, at 1.000 s.\nStatus: ", "You crash S2", "\nhttps://example.org/lab/#v1."] {
        assert_has(&message, part);
    }
    assert_eq!(followed(&message).cursor().at_us, 1_000_000);
    assert_eq!(failure("raft/play", options.seed(3), &mut test), message);
    assert_eq!(seeds, [1, 2, 3, 3]);
}

#[test]
fn the_link_of_a_violation_opens_its_event_in_either_run() {
    for (scenario, rule) in [("clock/play", "receive_without_merge"), ("store/play", "second.ack_before_disk")] {
        let options = Options::new().broken(rule);
        let options = if rule.starts_with("second.") { options.setting("second.mode", "cp") } else { options };
        let message = failure(scenario, options.seeds(5), |cluster| {
            for server in ["S1", "S2", "S3"] {
                cluster.act(format!("disk = {{ node = '{server}', act = {{ fsync = '300 ms' }} }}"));
            }
            cluster.run("10 s");
        });
        assert_has(&message, "The check `");
        let mut lab = followed(&message);
        assert!(lab.run().session().whole().violation_count() > 0, "{message}");
        lab.step_back(netsplit_timeline::StepKind::Event);
        assert_eq!(lab.run().session().whole().violation_count(), 0, "{message}");
    }
}

#[test]
fn fields_have_their_types() {
    simulate("raft/play", Options::new().size(3), |cluster| {
        let leader = cluster.one("leader");
        assert_eq!(cluster.all("follower").len(), 2);
        assert_eq!(cluster.field::<Option<u64>>(leader, "stored.z"), None);
        let reply = cluster.ask(Request::new("put z 7").of(leader));
        assert!((120..200).contains(&reply.latency.as_millis()), "two round trips: {reply:?}");
        assert_eq!(cluster.field::<Option<u64>>(leader, "stored.z"), Some(7));
        assert_eq!(cluster.field::<String>("follower", "leader"), leader);
        assert!(cluster.field::<bool>(leader, "has-committed"));
    });
}

#[test]
fn the_environment_overrides_the_seeds_of_all_but_a_link() {
    let seeds = |source: &str, options: Options, seed: &str, seeds: &str| {
        let variable = |name: &str| match name {
            "NETSPLIT_SEED" => Some(seed.to_owned()),
            "NETSPLIT_SEEDS" => Some(seeds.to_owned()),
            _ => None,
        };
        let environment = Environment { variable: &variable, random: 0 };
        Case::new(source, options, &environment).map(|case| case.seeds()).map_err(|failure| failure.message)
    };
    let new = Options::new;
    assert_eq!(seeds("raft/play", new().seeds(10), "", ""), Ok(1..=10));
    assert_eq!(seeds("raft/play", new().seeds(10), " 7", "20"), Ok(7..=7));
    assert_eq!(seeds("raft/play", new().seed(3), "", "20"), Ok(1..=20));
    assert_has(&seeds("raft/play", new(), "seven", "").unwrap_err(), "NETSPLIT_SEED cannot be `seven`");
    assert_has(&seeds("raft/play", new(), "", "0").unwrap_err(), "would not run");

    let message = failure("raft/play", new().seed(3), |_| panic!());
    assert_has(&message, "set NETSPLIT_SEED=3.");
    assert_eq!(seeds(link_in(&message), new(), "7", "20"), Ok(3..=3));
    assert_has(&seeds(link_in(&message), new().seeds(2), "", "").unwrap_err(), "A link is one run");
}

#[test]
fn a_link_hands_the_test_its_moment_however_it_was_pasted() {
    let (mut link, mut fingerprint) = (String::new(), None);
    simulate("lock/play", Options::new().seed(5).setting("ttl_us", "7 s"), |cluster| {
        cluster.crash(cluster.one("holder"));
        cluster.run("3 s");
        (link, fingerprint) = (cluster.link(), Some(cluster.lab().run().session().fingerprint()));
    });
    let (_, fragment) = link.split_once('#').expect("it has a fragment");
    let wrapped = format!("\n  {}\n  {}\n", &link[..80], &link[80..]);
    for pasted in [&link, fragment, &format!("https://example.org/?lang=de#{fragment}"), &wrapped] {
        let mut reached = None;
        simulate(pasted, Options::new(), |cluster| reached = Some(cluster.lab().run().session().fingerprint()));
        assert_eq!(reached, fingerprint, "{pasted}");
    }
    assert_has(&failure(&link[..link.len() - 9], Options::new(), |_| {}), "This link ends after");
}

const FILE: &str = r#"# Three servers, of which one is down.
system = "raft"
[plan]
seed = 4
cluster = { servers = 3, clients = 1 }
end = "5 s"
faults = [{ at = "100 ms", do = { crash = "S2" } }]
"#;

#[test]
fn a_scenario_file_runs_with_its_seed_and_its_link_carries_it() {
    let message = failure(FILE, Options::new(), |cluster| {
        cluster.within("1 s", "S2.status = crashed");
        assert!(cluster.ask("put z 7").is_ok());
        cluster.crash("S3");
        cluster.within("1 s", "service = up");
    });
    assert_has(&message, "Seed 4 of your run of raft");
    followed(&message);
    simulate(link_in(&message), Options::new(), |cluster| cluster.throughout("1 s", "service = down"));

    let mut seeds = Vec::new();
    simulate(&FILE.replace('\n', "\r\n"), Options::new().seeds(2), |cluster| seeds.push(cluster.seed()));
    assert_eq!(seeds, [1, 2]);
}

#[test]
fn a_bad_scenario_file_gets_its_usual_diagnostics() {
    let text = FILE.replace("crash =", "crsh =").replace("seed", "sede");
    let message = failure(&text, Options::new(), |_| panic!("the test ran"));
    let diagnostics = file::read("scenario", &text).expect_err("it has two errors");
    assert_eq!(diagnostics.len(), 2);
    for diagnostic in diagnostics {
        assert_has(&message, &diagnostic.to_string());
    }
}

#[test]
fn the_test_of_a_saved_run_begins_after_its_actions() {
    let mut text = String::new();
    simulate("raft/play", Options::new(), |cluster| {
        cluster.run("2 s");
        cluster.crash("S4");
        text = write::run(&cluster.lab().run().session().plan(), None, 3_000_000).expect("the format has these actions");
    });
    simulate(&text, Options::new(), |cluster| assert_eq!(cluster.field::<String>("S4", "status"), "crashed"));
}

#[test]
fn a_link_keeps_the_actions_after_its_cursor() {
    let message = failure("raft/play", Options::new(), |cluster| {
        cluster.run("2 s");
        cluster.crash("S4");
        panic!();
    });
    let mut link = link_text::read(link_in(&message)).expect("it is a link");
    let mut lab = lab_of(link.plan.clone());
    lab.seek_time(1_000_000);
    lab.work(&mut |_| false);
    (link.cursor, link.fingerprint) = (lab.run().session().cursor().moment, lab.run().session().fingerprint());
    let rewound = link_text::write(&link).expect("it is short");
    simulate(&rewound, Options::new(), |cluster| assert_eq!(cluster.field::<String>("S4", "status"), "crashed"));
}

#[test]
fn a_system_of_the_user_cannot_take_a_built_in_id() {
    let options = Options::new().system::<netsplit_raft::Raft>(&[]);
    assert_has(&failure("raft/play", options, |_| {}), "Another system has the id `raft`");
}
