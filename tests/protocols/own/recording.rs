//! Runs of external programs, and their recordings. Functions stand in for the processes.

use crate::own::kit;
use crate::support::command::netsplit_command;
use crate::support::json::sort_keys;
use crate::support::lab::{lab_at, seek};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{NodeId, digest};
use netsplit_contract::inspect::Status;
use netsplit_contract::program::with_code;
use netsplit_contract::run::Run;
use netsplit_json::{Value, json};
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::playback::Playback;
use netsplit_own::driver::{Command, Driver, Problem, ProblemKind, SERVERS_MAX, TooLarge};
use netsplit_share::SavedRun;
use netsplit_sim::plan::{Action, Cut, Generator, Intervention, Moment, Plan, PlannedAction};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::open;
use std::collections::BTreeMap;

const N0: NodeId = NodeId(0);
const N1: NodeId = NodeId(1);

/// Turns a message into messages, with a memory that a kill erases.
type Program = fn(&Value, &mut Value) -> Vec<Value>;

fn plan(workload: &str, servers: u16) -> Plan {
    let mut plan = kit::plan(workload, servers + 1, 2);
    plan.design = Some(json!({"workload": workload, "services": ["lin-kv"], "topology": "line"}).to_string());
    let mix = vec![(workload.to_owned(), 1)];
    plan.workload.generator =
        Some(Generator { start_us: 0, end_us: 100 * MS, every_us_min: MS, every_us_max: 9 * MS, keys: 1, mix });
    plan
}

fn send(input: &Value, dest: &str, body: Value) -> Value {
    json!({"src": input["dest"], "dest": dest, "body": body})
}

fn reply(input: &Value, body: Value) -> Value {
    let mut reply = kit::reply(&json!({ "message": input }), body)["send"][0].take();
    reply["src"] = input["dest"].clone();
    reply
}

fn kind(input: &Value) -> &str {
    input["body"]["type"].as_str().unwrap_or_default()
}

fn echo(input: &Value, _: &mut Value) -> Vec<Value> {
    vec![reply(input, json!({"echo": input["body"]["echo"]}))]
}

/// Passes each value on once, and panics if one arrives before the topology.
fn broadcast(input: &Value, memory: &mut Value) -> Vec<Value> {
    let (body, mut sent) = (&input["body"], Vec::new());
    match kind(input) {
        "init" => {}
        "topology" => *memory = json!({"seen": [], "peers": body["topology"][input["dest"].as_str().unwrap()]}),
        _ if memory["seen"].as_array().expect("the topology").contains(&body["message"]) || kind(input) == "read" => {}
        _ => {
            memory["seen"].as_array_mut().unwrap().push(body["message"].clone());
            let tell = |peer: &Value| send(input, peer.as_str().unwrap(), json!({"message": body["message"]}));
            sent.extend(memory["peers"].as_array().unwrap().iter().map(tell));
        }
    }
    sent.extend(body.get("msg_id").map(|_| reply(input, json!({"messages": memory["seen"]}))));
    sent
}

/// Runs programs that take `delay_us` for each input, and log its type.
fn drive(plan: &Plan, program: Program, delay_us: u64, until_us: u64) -> Driver {
    let (mut driver, mut now_us) = (Driver::open(plan).unwrap(), 0);
    let (mut memories, mut unread) = (BTreeMap::new(), Vec::<(u64, NodeId, Value)>::new());
    while now_us <= until_us {
        for (_, node, line) in unread.drain(..unread.partition_point(|(at_us, ..)| *at_us <= now_us)) {
            driver.stdout(node, now_us, &line.to_string()).unwrap();
        }
        for command in driver.advance(now_us).unwrap() {
            match command {
                Command::Start(node) => drop(memories.insert(node, Value::Null)),
                Command::Kill(node) => unread.retain(|(_, other, _)| *other != node),
                Command::Write(node, line) => {
                    let input = serde_json::from_str(&line).unwrap();
                    driver.stderr(node, now_us, kind(&input));
                    let lines = program(&input, memories.get_mut(&node).unwrap());
                    unread.extend(lines.into_iter().map(|line| (now_us + delay_us, node, line)));
                }
                _ => {}
            }
        }
        now_us = driver.next_due_us().into_iter().chain(unread.first().map(|(at_us, ..)| *at_us)).min().unwrap_or(u64::MAX);
    }
    driver
}

fn saved(driver: &Driver) -> String {
    serde_json::to_string(&SavedRun::new(driver.recorded().unwrap())).unwrap()
}

fn assert_replays(driver: &Driver) {
    let mut replay = open(&SavedRun::from_json(&saved(driver)).unwrap().today().unwrap()).unwrap();
    kit::play(&mut replay, 100 * SECOND);
    let result = |run: &dyn Run| (run.executed(), run.run_fingerprint(), run.verdicts());
    assert_eq!(result(&*replay), result(driver.run()));
    assert_eq!(replay.next_due_us(), None);
}

fn assert_all_succeed(driver: &Driver) {
    let run = driver.run();
    assert!(run.verdicts().iter().all(|verdict| verdict.status == Status::Holds), "{:?}", run.verdicts());
    assert!(run.operation_count() > 20 && run.operations_with("ok") == run.operation_count());
}

fn playback(driver: &Driver, at_us: u64) -> Playback {
    lab_at(driver.recorded().unwrap(), at_us)
}

fn large_message() -> String {
    format!(r#"{{"src":"n0","dest":"n1","body":"{}"}}"#, "x".repeat(4 << 20))
}

#[test]
fn a_replay_has_the_same_events_under_all_faults() {
    for seed in 0..24 {
        let mut plan = Plan { seed, ..plan("broadcast", 3) };
        // Constant delays make many events simultaneous.
        (plan.network.default.delay_us_min, plan.network.default.delay_us_max) = (seed % 2 * MS, seed % 2 * MS);
        plan.workload.generator.as_mut().unwrap().every_us_max = MS + seed / 12 * 5 * MS;
        let (pause, resume, restart) = (Action::Pause(N1), Action::Resume(N1), Action::Restart { node: N1, empty: false });
        let (cut, heal) = (Action::Cut(Cut::Isolate(N0)), Action::Heal(Vec::new()));
        let faults = [pause.clone(), resume.clone(), cut, pause.clone(), Action::Crash(N1), restart, pause, resume, heal];
        plan.faults = (3..).zip(faults).map(|(n, action)| PlannedAction { at_us: n * (1 + seed % 5) * MS, action }).collect();
        assert_replays(&drive(&plan, broadcast, seed % 3 * MS, (10 + 3 * seed) * MS));
    }
}

#[test]
fn a_forgetful_program_passes_until_it_is_killed() {
    let mut plan = plan("broadcast", 3);
    assert_all_succeed(&drive(&plan, broadcast, 100, 6 * SECOND));
    let faults = [Action::Crash(N1), Action::Restart { node: N1, empty: false }];
    plan.faults = faults.map(|action| PlannedAction { at_us: 50 * MS, action }).to_vec();
    let driver = drive(&plan, broadcast, 10 * MS, 9 * SECOND);
    assert_eq!(driver.run().violation_count(), 1);
    assert_replays(&driver);
}

#[test]
fn requests_wait_for_programs_that_call_others_during_init() {
    let program: Program = |input, init| match kind(input) {
        "init" => {
            *init = input.clone();
            vec![send(input, "lin-kv", json!({"type": "write", "key": 1, "value": 2, "msg_id": 0}))]
        }
        "write_ok" => vec![send(input, input["dest"].as_str().unwrap(), json!({"type": "self"}))],
        "self" => vec![send(input, if input["dest"] == "n0" { "n1" } else { "n0" }, json!({"type": "hello"}))],
        "hello" => echo(init, &mut Value::Null),
        _ => echo(input, init),
    };
    let driver = drive(&plan("echo", 2), program, 500 * MS, 5 * SECOND);
    assert!(driver.run().operations(usize::MAX)[0].invoked_us >= driver.ready_us().unwrap().max(2 * SECOND));
    assert_all_succeed(&driver);
    assert_replays(&driver);
    assert_replays(&drive(&plan("echo", 2), program, 500 * MS, SECOND));
}

#[test]
fn a_forwarded_request_keeps_its_client() {
    let program: Program = |input, memory| match kind(input) {
        "echo" if input["dest"] != "n0" => vec![json!({"src": input["src"], "dest": "n0", "body": input["body"]})],
        _ => echo(input, memory),
    };
    let driver = drive(&plan("echo", SERVERS_MAX), program, 0, SECOND);
    assert_all_succeed(&driver);
    assert_replays(&driver);
    assert!(Driver::open(&plan("echo", SERVERS_MAX + 1)).is_err());
}

#[test]
fn a_message_to_oneself_crosses_the_network() {
    let program: Program = |input, memory| match kind(input) {
        "echo" => vec![send(input, "n0", json!({"type": "later", "request": input}))],
        "later" => echo(&input["body"]["request"], memory),
        _ => echo(input, memory),
    };
    let mut plan = plan("echo", 1);
    (plan.network.default.delay_us_min, plan.network.default.delay_us_max) = (10 * MS, 10 * MS);
    let driver = drive(&plan, program, 0, SECOND);
    assert_all_succeed(&driver);
    assert_replays(&driver);
    assert!(driver.run().operations(usize::MAX).iter().all(|it| it.returned_us >= Some(it.invoked_us + 30 * MS)));
    assert_eq!(playback(&driver, SECOND).space_time().program_message("n0>n0#0").unwrap().r#type, "later");
}

#[test]
fn a_reply_is_caused_by_its_request_and_other_causes_are_guesses() {
    let late: Program = |input, held| match std::mem::replace(held, input.clone()) {
        _ if kind(input) == "init" => echo(&held.take(), held),
        Value::Null => vec![send(input, "n0", json!({"type": "hello"}))],
        previous if kind(&previous) == "echo" => echo(&previous, held),
        _ => Vec::new(),
    };
    let rows = playback(&drive(&plan("echo", 1), late, 0, SECOND), SECOND).run_mut().events(0..1_000);
    let content = |text: &str| text.split(['{', '}']).nth(1).unwrap().to_owned();
    let replies = Vec::from_iter(rows.iter().filter(|row| row.text.contains("receives echo_ok")));
    assert!(replies.len() > 20);
    for reply in replies {
        let cause = &rows[reply.cause_n.unwrap() as usize];
        assert_eq!((cause.kind, content(&cause.text), reply.notes.len()), ("delivered", content(&reply.text), 0));
    }
    assert_eq!(rows.iter().find(|row| row.text.contains("sends hello")).unwrap().notes[0].key, "program.guessed-cause");
}

#[test]
fn a_violation_stands_at_its_evidence_and_stays_while_one_rewinds() {
    let mut plan = plan("kafka", 1);
    plan.design = Some(json!({"workload": "kafka", "clients": "maelstrom"}).to_string());
    plan.workload.generator.as_mut().unwrap().mix[0].0 = "send".to_owned();
    let same_offset: Program = |input, _| vec![reply(input, json!({"offset": 0, "msgs": {}, "offsets": {}}))];
    let mut playback = playback(&drive(&plan, same_offset, 0, 20 * SECOND), 20 * SECOND);
    let verdicts = playback.run().checks().verdicts();
    let evidence = verdicts.iter().find_map(|verdict| verdict.evidence.as_ref()).unwrap();
    assert!(evidence.at_us < SECOND && evidence.events.len() == 4, "{evidence:?}");
    seek(&mut playback, 0);
    assert_eq!(
        (TimeBar::of(playback.run()).row().marks[0].at_us, &playback.run().checks().verdicts()),
        (evidence.at_us, &verdicts)
    );
    assert_eq!(TimeBar::of(playback.run()).marks().iter().find(|mark| mark.shape == "violation").unwrap().at_us, evidence.at_us);
}

#[test]
fn each_breach_of_the_protocol_is_named() {
    let mut driver = Driver::open(&plan("broadcast", 1)).unwrap();
    let init = r#"{"id":1,"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}"#;
    assert_eq!(driver.advance(0), Ok(vec![Command::Start(N0), Command::Write(N0, format!("{init}\n"))]));
    for (line, kind) in [
        ("starting", ProblemKind::NotJson),
        ("{}{}", ProblemKind::NotJson),
        ("7", ProblemKind::NoEnvelope),
        (r#"{"src":"n0","dest":"c1"}"#, ProblemKind::NoEnvelope),
        (r#"{"src":"","dest":"c1","body":{}}"#, ProblemKind::UnknownSource(String::new())),
        (r#"{"src":"n0","dest":"n1","body":{}}"#, ProblemKind::UnknownDestination("n1".into())),
        (r#"{"src":"n0","dest":"c0","body":{"type":"init_ok"}}"#, ProblemKind::WrongReply("init")),
    ] {
        assert_eq!(driver.stdout(N0, 1, line), Err(Problem { node: N0, kind }), "{line}");
    }
    assert_eq!(driver.next_due_us(), Some(10 * SECOND));
    let init_ok = r#"{"src": "n0", "dest": "c0", "body": {"type": "init_ok", "in_reply_to": 1}}"#;
    for line in ["\r", &format!("\u{feff}{init_ok}\r"), init_ok] {
        assert_eq!(driver.stdout(N0, 9 * SECOND, line), Ok(()));
    }
    assert_eq!(driver.advance(18 * SECOND).unwrap().len(), 1);
    assert_eq!(driver.advance(19 * SECOND).unwrap_err().to_string(), "n0 did not reply to topology");
}

#[test]
fn a_replay_shows_bodies_and_the_log_up_to_the_cursor() {
    let mut driver = drive(&plan("echo", 2), echo, MS, SECOND);
    let body = format!(r#"{{"n": 1e+21, "text": "{}"}}"#, "é".repeat(50_000));
    driver.stdout(N0, SECOND, &format!(r#"{{"src":"n0","dest":"n1","body":{body}}}"#)).unwrap();
    driver.advance(2 * SECOND).unwrap();
    driver.stderr(N0, 3 * SECOND, "last words\r");
    (0..9_000).for_each(|_| driver.stderr(N1, 3 * SECOND, &body));
    let log = |at: &Playback, node| {
        Vec::from_iter(at.run().user_program().log(Some(node)).lines.into_iter().rev().map(|line| line.text))
    };
    let mut end = playback(&driver, 2 * SECOND);
    assert_eq!(log(&playback(&driver, MS), "n0"), ["init"]);
    assert_eq!(log(&end, "n0")[..2], ["last words", "echo"]);
    assert_eq!((log(&end, "n1")[0].as_str(), log(&end, "n1")[1].chars().count()), ("[…]", 1_003));
    assert_eq!(end.space_time().program_message("n0>n1#0").unwrap().body, body);
    assert_eq!(end.run().session().plan().interventions, []);
}

#[test]
fn a_run_that_is_too_large_to_save_is_still_judged() {
    let mut plan = plan("echo", 2);
    plan.workload.generator.as_mut().unwrap().start_us = 80 * MS;
    let (mut driver, line) = (drive(&plan, echo, 0, MS), large_message());
    for now_us in (2..20).map(|n| n * MS) {
        driver.stdout(N0, now_us, &line).unwrap();
        driver.advance(now_us).unwrap();
    }
    assert_eq!(driver.recorded(), Err(TooLarge));
    for command in driver.advance(200 * MS).unwrap() {
        if let Command::Write(N0, request) = command {
            driver
                .stdout(N0, 200 * MS, &reply(&serde_json::from_str(&request).unwrap(), json!({"echo": "wrong"})).to_string())
                .unwrap();
        }
    }
    driver.advance(300 * MS).unwrap();
    assert_eq!(driver.run().violation_count(), 1);
}

#[test]
fn a_backlog_of_messages_is_a_flood() {
    let (mut driver, line) = (drive(&plan("echo", 2), echo, 0, SECOND), large_message());
    let problem = (0..20).find_map(|n| driver.stdout(N0, SECOND + n, &line).and_then(|()| driver.advance(SECOND + n)).err());
    assert_eq!(problem, Some(Problem { node: N0, kind: ProblemKind::Flood }));
}

#[test]
fn a_recording_cannot_be_changed() {
    let plan = drive(&plan("echo", 2), echo, MS, SECOND).recorded().unwrap();
    let refusal = open(&plan).unwrap().act(0, &Action::Redraw(1), &mut NoTrace).unwrap_err();
    assert_eq!(refusal.to_string(), "a recording can only be replayed");
    let changes: [fn(&mut Plan); 5] = [
        |plan| plan.seed += 1,
        |plan| plan.cluster.servers += 1,
        |plan| plan.second = Some(Default::default()),
        |plan| plan.interventions.push(Intervention::new(Moment::default(), 0, Action::Crash(N0))),
        |plan| *plan = with_code(plan, "1"),
    ];
    for change in changes {
        let mut changed = plan.clone();
        change(&mut changed);
        assert_eq!(open(&changed).err().map(|error| error.code), Some("recording"));
    }
}

#[test]
fn a_damaged_recording_is_refused() {
    let plan = drive(&plan("echo", 2), echo, MS, 20 * MS).recorded().unwrap();
    let design = plan.design.clone().unwrap();
    let text = design.rsplit('"').nth(1).unwrap();
    let open_as = |other: &str| open(&Plan { design: Some(design.replace(text, other)), ..plan.clone() });
    let ((content, checksum), (_, of_plan)) = (text.rsplit_once('.').unwrap(), text.rsplit_once('-').unwrap());
    for at in 0..content.len() {
        let damaged = [&content[..at], if &content[at..=at] == "7" { "A" } else { "7" }, &content[at + 1..]].concat();
        for other in [&text[..at], &format!("{damaged}.{checksum}")] {
            assert_eq!(open_as(other).err().map(|error| error.code), Some("bad-recording"));
        }
        // With a matching checksum it may be another valid recording.
        match open_as(&format!("{damaged}.{}-{of_plan}", digest(damaged.as_bytes()))) {
            Ok(mut run) => kit::play(&mut run, SECOND),
            Err(error) => assert_eq!(error.code, "bad-recording"),
        }
    }
}

#[test]
fn the_command_line_replays_a_recording() {
    let driver = drive(&plan("broadcast", 3), broadcast, MS, 6 * SECOND);
    let path = format!("{}/recording.json", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&path, format!("\u{feff}{}\r\n", saved(&driver))).unwrap();
    let (sorted, mut run) = (format!("{path}.sorted"), netsplit_json::parse(&saved(&driver)).unwrap());
    sort_keys(&mut run);
    std::fs::write(&sorted, format!("{run:#}")).unwrap();
    let link = netsplit_share::link_text::write(&playback(&driver, 0).run_mut().link(None)).unwrap();
    for (arguments, status, expected) in [
        (&["run", &path][..], 0, &*driver.run().run_fingerprint().to_string()),
        (&["run", &sorted], 0, "fingerprint"),
        (&["svg", &path], 0, "</svg>"),
        (&["convert", &path, "--to", "jsonl"], 0, "broadcast_ok"),
        (&["run", &path, "--seed", "2"], 2, "can only be replayed"),
        (&["run", &path, "--clients", "7"], 2, "can only be replayed"),
        (&["explore", &path], 2, "can only be replayed"),
        (&["explore", "--link", &link], 2, "can only be replayed"),
    ] {
        let output = netsplit_command().args(arguments).output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(output.status.code() == Some(status) && text.contains(expected), "{arguments:?}: {text:.2000}");
    }
}
