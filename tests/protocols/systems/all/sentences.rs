//! The sentences of built-in scenarios say what happens in their runs, also where a broken rule makes the usual one untrue.

use crate::support::command::{netsplit_command, output_for};
use crate::support::lab::{lab_of, seek};
use crate::support::runs::{at, quiet};
use crate::support::scenarios::built_in;
use crate::support::scenes::texts;
use netsplit_base::{Level, NodeId};
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::playback::Playback;
use netsplit_scenario::library;
use netsplit_scenario::verify::with_steps;
use netsplit_sim::plan::{Action, Cluster, Cut};

/// A scenario at its start, with its steps planned, and the time of its end in microseconds.
fn performed(id: &str) -> (Playback, u64) {
    let compiled = built_in(id);
    let plan = with_steps(&compiled).expect("its steps can be performed");
    (lab_of(plan), compiled.lesson.end_us)
}

/// The key events and the verdicts of a scenario, with its steps performed.
fn told(id: &str) -> Vec<String> {
    let (mut lab, end_us) = performed(id);
    seek(&mut lab, end_us);
    let events = lab.run().event_log().recent(Level::Story, 1_000).into_iter().map(|event| event.text);
    events.chain(lab.run().checks().verdicts().into_iter().map(|verdict| verdict.text)).collect()
}

fn assert_told(cases: &[(&str, &str)]) {
    for (id, words) in cases {
        let told = told(id);
        assert!(told.iter().any(|sentence| sentence.contains(words)), "{id}: {words}: {told:#?}");
    }
}

#[test]
fn a_verdict_on_two_events_of_one_node_names_the_events() {
    assert_told(&[
        ("clock/earliest-timestamp", "client 1's new commit is timestamped 7.9 ms before its previous one."),
        ("clock/no-commit-wait", "client 1's new commit is timestamped 8 ms before its previous one."),
        ("clock/send-without-tick", "S1's events at 0.160 s and 0.260 s compare as equal."),
        ("clock/reused-dots", "S1's events at 0.160 s and 2.560 s compare as equal."),
        ("clock/null-is-equal", "S1's event at 0.160 s and S2's event at 0.260 s compare as equal."),
        ("raft/own-write-missing", "client 1 finds x empty after its own write of 1."),
        ("raft/reply-without-question", "client 3 finds x empty after client 1 wrote 1."),
    ]);
}

#[test]
fn a_verdict_does_not_quote_numbers_that_are_within_the_limit() {
    assert_told(&[
        ("rpc/no-jitter", "waits 200 ms instead of picking at random from 0 ms to 200 ms."),
        ("rpc/no-cap", "waits 800 ms instead of 400 ms."),
        ("rpc/deadline-restarted", "call 1 has taken longer than its limit of 2 s."),
        ("rpc/reply-lost", "call 1 leaves a balance of 10 instead of 5."),
    ]);
}

#[test]
fn an_event_under_a_broken_rule_does_not_claim_what_the_correct_rule_ensures() {
    assert_told(&[
        ("raft/ack-last-index", "S2 commits entry 2, which it believes is on 2 of 3 servers (S1 and S2)."),
        ("raft/leader-crash", "S1 commits entry 2: 3 of 5 have confirmed it"),
        ("raft/ae-always-truncates", "although leader S1's message shows no conflict there."),
        ("raft/fig8", "they conflict with leader S5's log."),
        ("clock/fork-keeps-all", "S1 gives S2 a share of the interval"),
        ("lock/sequential-acquire", "Client 1 asks the nodes for lock x"),
        ("lock/raft-keep-alive-ignored", "S3 has not renewed client 1's lease for 4 s"),
        ("rpc/another-result", "as a duplicate, but replies with the current 11 instead of the saved result."),
        ("paxos/first-reported", "the first vote reported, and passes over"),
        ("raft/joint-as-union", "but counts the old and the new voters as one group."),
        ("lock/pause-unfenced", "without checking its fencing token 1."),
    ]);
}

#[test]
fn a_change_of_members_is_described_in_voters_and_not_in_servers() {
    assert_told(&[
        ("raft/replace-a-server", "You ask S1 to replace S1 with S4."),
        ("raft/replace-a-server", "S1 commits entry 10, counting copies on 2 of 3 voters"),
        ("raft/joint-as-union", "under joint consensus, with the votes of"),
    ]);
}

/// A timer's own line may say that nothing happens only if the node then decides nothing and sends nothing.
#[test]
fn no_timer_says_what_the_next_line_denies() {
    const EVENTS: u64 = 2_000;
    let mut decisions = Vec::new();
    for scenario in library::all().iter().filter(|it| it.search.is_none() && !netsplit_toolkit::runs_programs(&it.system)) {
        let (mut lab, _) = performed(&scenario.id);
        lab.seek_event(EVENTS);
        lab.work(&mut |_| false);
        let rows = lab.run_mut().events(0..EVENTS);
        for timer in rows.iter().filter(|row| row.kind == "timer-fired") {
            let lines = lab.run().event_log().sentences(timer.n);
            if !timer.notes.is_empty() {
                assert!(lines[0].ends_with(" timer fires."), "{}: {lines:?}", scenario.id);
                decisions.extend(timer.notes.iter().map(|note| note.key));
            } else if ["finds none", "cannot"].iter().any(|denial| lines[0].contains(denial)) {
                let sent = rows.iter().find(|row| row.cause_n == Some(timer.n) && ["delivered", "lost"].contains(&row.kind));
                assert_eq!(sent, None, "{}: {lines:?}", scenario.id);
            }
        }
    }
    for system in ["paxos.", "commit.", "raft."] {
        assert!(decisions.iter().any(|key| key.starts_with(system)), "no timer of {system} has decided anything");
    }
}

#[test]
fn a_server_that_was_down_restarts_without_a_role() {
    for (system, settings) in [("paxos", &[("mode", 1)][..]), ("raft", &[])] {
        let mut lab = lab_of(quiet(system, Cluster { servers: 3, clients: 1 }, settings, &[]));
        seek(&mut lab, 1_000_000);
        let servers = || (0..3).map(NodeId);
        for action in servers().map(Action::Crash).chain(servers().map(|node| Action::Restart { node, empty: false })) {
            lab.act(action).expect("the action is possible");
        }
        let events = lab.run().event_log().recent(Level::Story, 100);
        let leaders = |kind| events.iter().filter(|event| event.kind == kind && event.text.contains("the leader of")).count();
        assert_eq!((leaders("crashed"), leaders("started")), (1, 0), "{system}");
    }
}

#[test]
fn a_side_does_not_count_a_server_that_runs_without_taking_part() {
    let cases = [
        ("paxos", 3, &[][..], "1 of 3 acceptors"),
        ("paxos", 3, &[("mode", 1)], "1 of 3 servers"),
        ("store", 3, &[], "1 of 3 servers"),
        ("lock", 4, &[], "1 of 3 servers"),
    ];
    for (system, servers, settings, other_side) in cases {
        let mut plan = quiet(system, Cluster { servers, clients: 1 }, settings, &[]);
        let (node, side) = (NodeId(0), vec![NodeId(0), NodeId(1)]);
        let faults = [Action::Crash(node), Action::Restart { node, empty: true }, Action::Cut(Cut::Islands(vec![side]))];
        plan.faults = faults.into_iter().zip(10..).map(|(fault, at_ms)| at(at_ms, fault)).collect();
        let mut lab = lab_of(plan);
        seek(&mut lab, 50_000);
        // In this layout the stores have the shared view, too.
        let options = ViewOptions { layout: netsplit_drawing::layout::LayoutKind::TwoSites, ..ViewOptions::sized(1140.0, 600.0) };
        let scene = lab.scene("cluster", &options).expect("every system has this view");
        let shares: Vec<&str> =
            texts(&scene).into_iter().filter(|text| text.ends_with("majority") || text.starts_with("1 of 3")).collect();
        assert_eq!(shares, ["1 of 3 taking part", "Side A, no majority", other_side, "Side B, no majority"], "{system}");
    }
}

/// Asserts that `netsplit run` prints each of these texts for a plan, and returns all that it prints.
#[track_caller]
fn assert_story(system: &str, plan: &str, expected: &[&str]) -> String {
    let output = output_for(netsplit_command().args(["run", "-", "--all"]), &format!("system = '{system}'\n[plan]\n{plan}"));
    let story = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
    for text in expected {
        assert!(story.contains(text), "{text}\n{story}");
    }
    story
}

#[test]
fn a_clock_correction_has_its_size_and_is_made_once() {
    let plan = "cluster = { servers = 3, clients = 0 }
        end = '3 s'
        settings = { sync = 1, samples = 1, drift_ppm = 0, poll_us = '1 s' }
        network = { delay = '20 ms' }
        clocks = [{ node = 'S2', ahead = '-12.345 s' }, { node = 'S3', ahead = '250 ms' }]";
    assert_story("clock", plan, &["S2 corrects its clock by +12.345 s.", "S3 corrects its clock by -250 ms.", "by +0 µs."]);
}

#[test]
fn a_read_names_the_replica_that_had_the_value() {
    let plan = "cluster = { servers = 3, clients = 1 }
        end = '2 s'
        settings = { mode = 'ap', r = 3, sync_us = '1 h' }
        operations = [
            { at = '100 ms', client = 'c1', ask = 'put x 7', of = 'R2' },
            { at = '1800 ms', client = 'c1', ask = 'get x', of = 'R3' },
        ]
        faults = [{ at = '50 ms', do = { cut = { islands = [['R1', 'R3']] } } }, { at = '1700 ms', do = { heal = [] } }]";
    assert_story("store", plan, &["answers with a version from R2's copy.", "reads x = 7 through coordinator R3."]);
}

/// Client 1 crashes with the lock, and client 2 waits for it.
fn abandoned_lease(faults: &str) -> String {
    format!(
        "cluster = {{ servers = 4, clients = 2 }}
        end = '9 s'
        settings = {{ raft = 1, ttl_us = '4 s' }}
        operations = [{{ at = '1 s', client = 'c1', ask = 'acquire x' }}, {{ at = '1500 ms', client = 'c2', ask = 'acquire x' }}]
        faults = [{{ at = '1200 ms', do = {{ crash = 'c1' }} }}, {faults}]"
    )
}

#[test]
fn a_lease_that_was_waited_out_is_told_with_the_time_between_the_grants() {
    let story = assert_story("lock", &abandoned_lease(""), &["and 4 s later to client 2. The first lease had expired"]);
    assert!(!story.contains("restarts 0 leases"), "{story}");
}

#[test]
fn the_story_says_that_a_new_leader_restarts_the_leases() {
    let crash = "{ at = '2 s', do = { crash = 'S3' } }";
    assert_story("lock", &abandoned_lease(crash), &["takes over as leader and restarts 2 leases at the full 4 s."]);
    let restart = |server| {
        format!("{{ at = '2 s', do = {{ crash = '{server}' }} }}, {{ at = '2100 ms', do = {{ restart = '{server}' }} }}")
    };
    let restarts = ["S1", "S2", "S3"].map(restart).join(", ");
    assert_story("lock", &abandoned_lease(&restarts), &["finds 2 leases in its log and restarts them at the full 4 s."]);
}

#[test]
fn a_forwarded_read_names_the_region_that_executed_it() {
    let plan = "cluster = { servers = 6, clients = 2 }
        end = '4 s'
        choices = { mode = 'strong' }
        operations = [
            { at = '2 s', client = 'c1', ask = 'put x 1' },
            { at = '3 s', client = 'c1', ask = 'get x' },
            { at = '3 s', client = 'c2', ask = 'get x' },
        ]";
    assert_story("region", plan, &["reads x = 1 from Virginia, through Ireland."]);
}
