//! The server: its steps, timers, clocks, disk and limits.

use crate::own::kit::{REFUSED, engine, plan, play, text_engine};
use crate::support::lab::session_at;
use crate::support::swarm::{self, Spec};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{Fingerprint, NodeId};
use netsplit_contract::inspect::{NodeStatus, Status};
use netsplit_contract::program::{code_of, set_engine, with_code};
use netsplit_contract::run::Run;
use netsplit_json::{Value, json};
use netsplit_sim::plan::{Action, ClockAct, DiskAct, Plan, PlannedAction};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::{open, program_facts};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;

const N0: NodeId = NodeId(0);
const RESTART: Action = Action::Restart { node: N0, empty: false };

/// The inputs of all programs. The engine and each live program hold a reference.
type Inputs = Rc<RefCell<Vec<Value>>>;

/// Sets an engine whose programs answer with a function of the input and of a number that they keep.
fn watched(answer: fn(&Value, &mut u64) -> Value) -> Inputs {
    let inputs = Inputs::default();
    let shared = inputs.clone();
    engine(move |_| {
        let (inputs, mut state) = (shared.clone(), 0);
        move |input| {
            inputs.borrow_mut().push(input.clone());
            answer(input, &mut state)
        }
    });
    inputs
}

/// Every 100 ms, saves a hash of all its inputs and sends it to n0 and n1.
fn chatter(input: &Value, state: &mut u64) -> Value {
    *state = netsplit_base::digest(format!("{state}{input}").as_bytes()).into();
    let wake_us = (input["now_us"].as_u64().unwrap() / (100 * MS) + 1) * 100 * MS;
    let sends = ["n0", "n1"].map(|dest| json!({"dest": dest, "body": {"type": "state", "state": state}}));
    if input["wake"] == true { json!({"send": sends, "save": [state], "wake_us": wake_us}) } else { json!({"wake_us": wake_us}) }
}

/// The values at a JSON pointer in the inputs that have one.
fn values(inputs: &Inputs, pointer: &str) -> Value {
    inputs.borrow().iter().filter_map(|input| crate::support::json::at(&mut input.clone(), pointer).cloned()).collect()
}

fn with_faults(servers: u16, faults: &[(u64, Action)]) -> Plan {
    let faults = faults.iter().map(|(at_ms, action)| PlannedAction { at_us: at_ms * MS, action: action.clone() }).collect();
    Plan { faults, ..plan("echo", servers, 0) }
}

fn played(plan: &Plan, until_us: u64) -> Box<dyn Run> {
    let mut run = open(plan).expect("it opens");
    play(&mut run, until_us);
    run
}

/// The reason for the first halt, such as `thrown`.
fn halt(run: &dyn Run) -> Option<&'static str> {
    run.verdicts()
        .iter()
        .filter(|verdict| verdict.status == Status::Violated)
        .find_map(|it| it.note.kind.key.strip_prefix("own.halted."))
}

#[test]
fn equal_plans_give_equal_runs_under_every_fault() {
    watched(chatter);
    let mut seen = BTreeSet::<Fingerprint>::new();
    for seed in 0..20 {
        let mut plan = Plan { seed, ..plan("echo", 3, 1) };
        plan.faults = swarm::generate(&plan, &Spec { start_us: 0, end_us: 2 * SECOND, damaged_disks_max: 3, amnesia: true });
        let [first, second] = [(); 2].map(|()| played(&plan, 2 * SECOND));
        assert_eq!((first.run_fingerprint(), first.state_fingerprint()), (second.run_fingerprint(), second.state_fingerprint()));
        assert!(seen.insert(first.run_fingerprint()) && first.violation_count() == 0, "seed {seed}");
    }
}

#[test]
fn rewinding_runs_no_code() {
    let inputs = watched(chatter);
    let mut session = session_at(with_faults(3, &[(1_000, Action::Crash(N0)), (1_500, RESTART)]), 5 * SECOND);
    let (end, _) = (session.fingerprint(), inputs.take());
    for at_us in [0, 3 * SECOND, SECOND, 5 * SECOND] {
        session.seek_time(at_us);
    }
    assert_eq!((session.fingerprint(), inputs.take()), (end, vec![]));
}

#[test]
fn a_fork_replays_only_the_servers_that_it_reaches_and_equals_a_fresh_run() {
    let inputs = watched(chatter);
    let mut forked = session_at(plan("echo", 4, 0), 2 * SECOND);
    forked.seek_time(SECOND);
    inputs.take();
    forked.edit().act(Action::Crash(NodeId(1))).expect("it runs");
    forked.seek_time(3 * SECOND);
    assert_eq!(values(&inputs, "/start/id"), json!(["n0"]));
    assert_eq!(forked.fingerprint(), session_at(forked.plan(), 3 * SECOND).fingerprint());
}

#[test]
fn few_programs_are_alive_and_two_branches_advance_without_replays() {
    let inputs = watched(chatter);
    let alive = || Rc::strong_count(&inputs) - 2;
    let mut forks = vec![played(&plan("echo", 2, 0), 500 * MS); 10];
    for (fork, by_us) in forks.iter_mut().zip(1..) {
        fork.act(0, &Action::Clock { node: N0, act: ClockAct::Jump(by_us) }, &mut NoTrace).expect("a jump");
        play(fork, SECOND);
    }
    inputs.take();
    (11..20).for_each(|tick| forks[8..].iter_mut().for_each(|fork| play(fork, tick * 100 * MS)));
    assert_eq!((alive(), values(&inputs, "/start")), (4, json!([])));
    drop(forks);
    assert_eq!(alive(), 0);
}

#[test]
fn timers_follow_the_monotonic_clock() {
    let wake = |faults: &[(u64, Action)]| {
        let inputs = watched(|input, _| if input["wake"] == true { json!({}) } else { json!({"wake_us": 100 * MS}) });
        let mut run = open(&with_faults(1, faults)).expect("it opens");
        while run.step(&mut NoTrace).is_some() {}
        json!([run.now_us(), values(&inputs, "/now_us")[1], values(&inputs, "/wall_us")[1]])
    };
    let clock = |act| Action::Clock { node: N0, act };
    assert_eq!(wake(&[(20, clock(ClockAct::Jump(-300_000)))]), json!([100_000, 100_000, -200_000]));
    assert_eq!(wake(&[(20, clock(ClockAct::Rate(1_000_000)))]), json!([60_000, 100_000, 100_000]));
    assert_eq!(wake(&[(20, Action::Pause(N0)), (400, Action::Resume(N0))]), json!([400_000, 400_000, 400_000]));
    assert_eq!(wake(&[(20, Action::Choose("n0.timer#0".parse().unwrap()))]), json!([20_000, 100_000, 20_000]));
    assert_eq!(wake(&[(20, Action::Crash(N0))]), json!([20_000, null, null]));
}

#[test]
fn a_restart_finds_what_each_disk_fault_leaves() {
    // The values 1 and 2 reach the disk at 10 ms and 20 ms.
    let after = |act: DiskAct, crash_ms: u64, empty: bool| {
        let inputs = watched(|_, count| {
            *count += 1;
            if *count <= 2 { json!({"save": [count]}) } else { json!({}) }
        });
        let act_ms = if matches!(act, DiskAct::Full(_)) { 5 } else { 12 };
        let (fault, restart) = (Action::Disk { node: N0, act }, Action::Restart { node: N0, empty });
        let mut plan = with_faults(1, &[(act_ms, fault), (crash_ms, Action::Crash(N0)), (50, restart)]);
        (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (10 * MS, 10 * MS);
        played(&plan, 50 * MS);
        assert_ne!(values(&inputs, "/start/seed")[0], values(&inputs, "/start/seed")[1]);
        json!([values(&inputs, "/persisted"), values(&inputs, "/start/saved")])
    };
    assert_eq!(after(DiskAct::Full(false), 30, false), json!([[true, true], [2]]));
    assert_eq!(after(DiskAct::Full(false), 30, true), json!([[true, true], []]));
    assert_eq!(after(DiskAct::Full(false), 15, false), json!([[true], [1]]));
    assert_eq!(after(DiskAct::Full(true), 30, false), json!([[true, false], [1]]));
    assert_eq!(after(DiskAct::LoseUnsynced(0), 15, false), json!([[true], [2]]));
    assert_eq!(after(DiskAct::TornTail(1_000_000), 15, false), json!([[true], [1]]));
    assert_eq!(after(DiskAct::Corrupt(0), 15, false), json!([[true], []]));
    assert_eq!(after(DiskAct::Corrupt(0), 30, false), json!([[true, true], [2]]));
    assert_eq!(after(DiskAct::Misdirect(1), 30, false), json!([[true, true], []]));
}

#[test]
fn a_body_arrives_byte_for_byte_also_at_its_sender() {
    const BODY: &str = r#"{"type":"é","x":0.21291890726713458,"half":"\ud83d","odd":["\\",{"a\"":"]},:"}]}"#;
    let arrivals = Rc::new(RefCell::new(0));
    let shared = arrivals.clone();
    text_engine(move || {
        let arrivals = shared.clone();
        move |input| {
            *arrivals.borrow_mut() += usize::from(input.contains(BODY));
            let send = format!(r#"{{ "dest" : "n0", "body" : {BODY} }}"#);
            if input.contains("start") { format!(r#" {{"send": [{send}, {send}], "save": [ ]}}"#) } else { "{}".to_owned() }
        }
    });
    assert_eq!((played(&plan("echo", 2, 0), SECOND).violation_count(), arrivals.take()), (0, 4));
}

#[test]
fn an_error_or_a_bad_answer_halts_the_server_and_sends_nothing() {
    let to = |dest: &str| json!({"send": [{"dest": dest, "body": {"type": "x"}}]}).to_string();
    let error = |kind: &str| json!({"error": {"kind": kind}, "send": [{"dest": "c1", "body": {"type": "x"}}]}).to_string();
    let mut cases = ["syntax", "thrown", "time", "memory", "stack", "messages", "log", "size"].map(|it| (error(it), it)).to_vec();
    cases.extend(["", "n1", "n00", "n+0", "c0", "c2", "c65535", "lin-kv", "é"].map(|dest| (to(dest), "destination")));
    cases.extend(
        ["7", "null", "{}", r#"{"type":1}"#].map(|body| (format!(r#"{{"send":[{{"dest":"c1","body":{body}}}]}}"#), "body")),
    );
    let malformed =
        ["", "{", "[]", "{}}", r#"{"send":1}"#, r#"{"send":[1]}"#, r#"{"log":[{}]}"#, r#"{"show":[]}"#, r#"{"wake_us":-1}"#];
    cases.extend(malformed.map(str::to_owned).into_iter().chain([error("other"), "[".repeat(100_000)]).map(|it| (it, "answer")));
    for (answer, reason) in cases {
        let text = answer.clone();
        text_engine(move || {
            let text = text.clone();
            move |_| text.clone()
        });
        let run = played(&plan("echo", 1, 1), 0);
        assert_eq!(
            (halt(&*run), run.status(N0), run.messages()),
            (Some(reason), Some(NodeStatus::Halted), vec![]),
            "{answer:.80}"
        );
    }
}

#[test]
fn a_malformed_answer_is_named_by_its_key_or_its_position() {
    for (answer, message) in [
        (r#"{"send":[{"#, "It is not JSON: EOF while parsing an object at line 1 column 10."),
        ("[]", "The answer must be an object, but is []."),
        (r#"{"wake_us":-1}"#, "`wake_us` must be a whole number from 0, but is -1."),
        (r#"{"send":{}}"#, "`send` must be a list, but is {}."),
        (r#"{"persist":[{"record":1,"supersedes":1}]}"#, "`supersedes` must be true or false, but is 1."),
        (r#"{"entries":{"from":0,"list":[]}}"#, "`from` must be a whole number from 1 to 2^53, but is 0."),
        (r#"{"snapshot":{"state":7}}"#, "`index` must be a whole number from 0 to 2^53, but is missing."),
        (r#"{"log":[{}]}"#, "`text` must be a string, but is missing."),
    ] {
        text_engine(move || move |_| answer.to_owned());
        let run = played(&plan("echo", 1, 1), 0);
        let halt = &program_facts(&*run).expect("it runs code").halts()[0];
        assert_eq!((halt.kind, halt.message.as_str()), ("answer", message));
    }
}

#[test]
fn an_unknown_key_is_named_once_in_the_log_and_halts_nothing() {
    for (answer, key) in [(r#"{"sends":[]}"#, "sends"), (r#"{"entries":{"from":1,"list":[],"to":2}}"#, "to")] {
        text_engine(move || move |_| answer.to_owned());
        let run = played(&plan("echo", 2, 1), SECOND);
        let log = program_facts(&*run).expect("it runs code").log();
        let texts = Vec::from_iter(log.map(|printed| printed.text.to_string()));
        assert_eq!(texts, [format!("The lab ignores the unknown key \"{key}\" in this server's answer.")]);
        assert_eq!(halt(&*run), None);
    }
}

#[test]
fn a_flood_over_many_steps_ends() {
    let reason = |answer| {
        watched(answer);
        let mut run = open(&plan("echo", 2, 0)).expect("it opens");
        while run.step(&mut NoTrace).is_some() {
            assert!(run.executed() < 30_000);
        }
        halt(&*run)
    };
    let doubles: fn(&Value, &mut u64) -> Value = |input, _| {
        let dest = input["message"]["src"].as_str().unwrap_or("n1");
        if input["start"]["id"] == "n1" {
            json!({})
        } else {
            json!({"send": vec![json!({"dest": dest, "body": {"type": "x"}}); 2]})
        }
    };
    assert_eq!(reason(doubles), Some("messages"));
    assert_eq!(reason(|_, _| json!({"send": [{"dest": "n0", "body": {"type": "x"}}]})), Some("messages"));
    assert_eq!(reason(|_, _| json!({"save": [1, 2]})), Some("messages"));
    assert_eq!(reason(|_, _| json!({"save": [1], "log": vec![json!({"text": ""}); 10]})), Some("log"));
    assert_eq!(reason(|_, _| json!({"wake_us": 0})), Some("timers"));
    assert_eq!(reason(|input, _| json!({"wake_us": input["now_us"].as_u64().unwrap() + MS})), Some("timers"));
}

#[test]
fn a_long_run_halts_at_its_share_of_memory_and_a_restart_frees_none() {
    text_engine(|| {
        |input| if input.contains(r#""id":"n0""#) || input.contains("persisted") { r#"{"save":[1]}"# } else { "{}" }.to_owned()
    });
    let mut run = played(&plan("echo", 9, 0), 60 * SECOND);
    assert!(halt(&*run) == Some("recording") && run.executed() > 20_000);
    run.act(0, &RESTART, &mut NoTrace).expect("it is halted");
    assert_eq!(run.status(N0), Some(NodeStatus::Halted));
}

#[test]
fn a_run_waits_unless_an_engine_accepts_its_code() {
    let inputs = watched(chatter);
    let assert_waits = |plan: &Plan| {
        let run = played(plan, 40 * SECOND);
        assert!(run.program().is_some_and(|program| program.waits && Some(program.code) == code_of(plan).as_deref()));
        assert!(run.violation_count() == 0 && run.verdicts().iter().all(|verdict| verdict.status == Status::Unknown));
    };
    ["broadcast", "lin-kv", "election"].iter().for_each(|workload| assert_waits(&with_code(&plan(workload, 3, 1), REFUSED)));
    set_engine(None);
    assert_waits(&plan("echo", 3, 1));
    assert!(inputs.borrow().is_empty());
}

#[test]
fn a_design_gives_names_and_neighbors_or_the_place_of_its_error() {
    let designed = |servers, design: Value| Plan { design: Some(design.to_string()), ..plan("echo", servers, 0) };
    for (topology, neighbors) in
        [("grid", json!(["n0", "n2", "n4"])), ("line", json!(["n0", "n2"])), ("tree2", json!(["n0", "n3", "n4"]))]
    {
        let inputs = watched(chatter);
        let run = played(&designed(6, json!({"topology": topology, "services": ["seq-kv"]})), 0);
        assert_eq!((&values(&inputs, "/start/neighbors")[1], &*run.naming().name(NodeId(5))), (&neighbors, "seq-kv"));
    }
    for (servers, design, place) in [
        (3, json!({"workload": "gossip"}), "design.workload"),
        (3, json!({"code": 7}), "design.code"),
        (3, json!({"cod": ""}), "design.cod"),
        (3, json!({"services": ["lin-kv", "lin-kv"]}), "design.services[1]"),
        (1, json!({"services": ["lin-kv"]}), "cluster.servers"),
        (10, json!({}), "cluster.servers"),
    ] {
        assert_eq!(open(&designed(servers, design)).err().expect(place).place, place);
    }
}
