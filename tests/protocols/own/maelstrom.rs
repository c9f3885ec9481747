//! Maelstrom's clients, with right and wrong programs: the requests, the verdicts, the figures and the history file.

use crate::own::kit::{self, engine, play, reply};
use crate::support::command::{netsplit_command, output_for};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status::{self, Holds, Unknown, Violated};
use netsplit_json::{Value, json};
use netsplit_own::maelstrom::{Causes, Load, Summary, is_over, write_history};
use netsplit_sim::plan::{Operation, Plan, PlannedOperation};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

type Lists = BTreeMap<String, Vec<Value>>;

fn load() -> Load {
    Load { rate: 200.0, time_limit_us: SECOND, recovery_us: SECOND, ..Load::default() }
}

fn plan(workload: &str, servers: u16, load: &Load) -> Plan {
    let mut plan = kit::plan(workload, servers, 2 * servers);
    (plan.network.default.delay_us_min, plan.network.default.delay_us_max) = (MS, MS);
    load.apply(&mut plan).unwrap();
    plan
}

fn finished(plan: &Plan) -> Box<dyn Run> {
    let mut run = netsplit_toolkit::open(plan).unwrap();
    while !is_over(&*run) {
        let due_us = run.next_due_us().expect("a run that is not over has events");
        play(&mut run, due_us);
    }
    run
}

#[track_caller]
fn expect(plan: &Plan, status: Status, words: &str) -> Summary {
    let summary = Summary::of(&*finished(plan)).unwrap();
    assert!(summary.status == status && summary.checks[0].sentence.contains(words), "{:#?}", summary.checks);
    assert_eq!(summary.checks[0].evidence.is_empty(), status != Violated);
    summary
}

fn history(plan: &Plan) -> String {
    let mut bytes = Vec::new();
    write_history(&*finished(plan), &mut bytes).unwrap();
    String::from_utf8(bytes).unwrap()
}

fn records(plan: &Plan) -> Vec<Value> {
    history(plan).lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// Expects the same status from the run and from `netsplit check` on its history.
#[track_caller]
fn expect_twice(plan: &Plan, model: &str, status: Status, words: &str) {
    expect(plan, status, words);
    let output = output_for(netsplit_command().args(["check", "--model", model, "-"]), &history(plan));
    assert_eq!(output.status.code(), Some([0, 1, 3][status as usize]), "{model}: {output:?}");
}

/// The right reply of a single server, with `null` for an empty list, as Go writes it.
fn answer(workload: &str, lists: &mut Lists, body: &Value) -> Value {
    let key = body["key"].as_str().map_or_else(|| body["key"].to_string(), str::to_owned);
    let (list, kind) = (lists.get(&key).cloned(), body["type"].as_str().unwrap());
    let (items, last) = (|| list.iter().flatten(), list.as_ref().and_then(|list| list.last()));
    match (kind, workload) {
        ("echo", _) => json!({"echo": body["echo"].as_str().unwrap()}),
        ("read", "broadcast" | "g-set") => json!({"messages": list, "value": list}),
        ("read", "lin-kv") => json!({"value": last}),
        ("read", _) => json!({"value": items().filter_map(Value::as_i64).sum::<i64>()}),
        ("cas", _) if last != Some(&body["from"]) => json!({"type": "error", "code": 22}),
        ("txn", _) => {
            json!({"txn": Value::from_iter(body["txn"].as_array().unwrap().iter().map(|it| step(workload, lists, it)))})
        }
        ("poll", _) => {
            json!({"msgs": Value::Object(body["offsets"].as_object().unwrap().iter().map(|it| batch(lists, it)).collect())})
        }
        ("commit_offsets" | "list_committed_offsets", _) => json!({"offsets": null}),
        _ => {
            let value = ["message", "element", "delta", "value", "to", "msg", "type"].iter().find_map(|name| body.get(name));
            lists.entry(key).or_default().extend(value.cloned());
            json!({"offset": 10 * items().count(), "id": items().count()})
        }
    }
}

fn step(workload: &str, lists: &mut Lists, step: &Value) -> Value {
    let list = lists.entry(step[1].to_string()).or_default();
    if step[0] != "r" {
        list.push(step[2].clone());
        return step.clone();
    }
    json!(["r", step[1], if workload == "txn-list-append" && !list.is_empty() { json!(list) } else { json!(list.last()) }])
}

/// At most three messages, with gaps between their offsets.
fn batch(lists: &Lists, (key, from): (&String, &Value)) -> (String, Value) {
    let pairs = (0..).step_by(10).zip(lists.get(key).into_iter().flatten());
    (key.clone(), json!(Vec::from_iter(pairs.filter(|(offset, _)| Some(*offset) >= from.as_u64()).take(3))))
}

/// Servers that share nothing. `spoil` gets each request with its reply.
fn serve(workload: &'static str, spoil: impl Fn(&Value, &mut Value) + Clone + 'static) {
    engine(move |_| {
        let (mut lists, spoil) = (Lists::new(), spoil.clone());
        move |input: &Value| {
            let Some(request) = input["message"].get("body") else { return json!({}) };
            let mut body = answer(workload, &mut lists, request);
            spoil(request, &mut body);
            if body.is_null() { json!({}) } else { reply(input, body) }
        }
    });
}

#[test]
fn one_server_passes_and_two_that_share_nothing_fail_also_in_the_history_file() {
    for (workload, model, words) in [
        ("broadcast", "broadcast", "is missing"),
        ("g-set", "g-set", "is missing"),
        ("g-counter", "g-counter", "total"),
        ("pn-counter", "pn-counter", "total"),
        ("lin-kv", "kv", "Lineariz"),
        ("kafka", "kafka", "two messages"),
        ("txn-list-append", "strict-serializable", "read"),
        ("txn-rw-register", "strict-serializable", "read"),
    ] {
        serve(workload, |_, _| {});
        expect_twice(&plan(workload, 1, &load()), model, Holds, "");
        expect_twice(&plan(workload, 2, &load()), model, Violated, words);
        serve(workload, |_, body| *body = json!({"type": "error"}));
        expect_twice(&plan(workload, 1, &load()), model, Unknown, "No request has succeeded");
    }
}

#[test]
fn the_clients_of_the_page_run_logs_and_transactions_too() {
    for workload in ["kafka", "txn-list-append", "txn-rw-register"] {
        serve(workload, |_, _| {});
        for (servers, status) in [(1, Holds), (2, Violated)] {
            expect(&Plan { design: kit::plan(workload, 1, 1).design, ..plan(workload, servers, &load()) }, status, "");
        }
    }
}

#[test]
fn a_run_without_an_update_is_unknown() {
    serve("broadcast", |_, _| {});
    let short = plan("broadcast", 1, &Load { time_limit_us: 10 * MS, ..load() });
    let summaries = (0..20).map(|seed| Summary::of(&*finished(&Plan { seed, ..short.clone() })).unwrap());
    let mut only_reads = summaries.filter(|it| it.operations.ok > 1 && it.operations_by_type.len() == 1);
    assert_eq!(only_reads.next().unwrap().status, Unknown);
}

#[test]
fn the_level_decides_which_anomalies_count() {
    let at = |level: &str, status, words| {
        expect_twice(&plan("txn-rw-register", 2, &Load { levels: vec![level.into()], ..load() }), level, status, words);
    };
    serve("txn-rw-register", |_, _| {});
    at("read-committed", Holds, "");
    at("serializable", Unknown, "");
    serve("txn-rw-register", |request, body| {
        if request["msg_id"].as_u64().unwrap().is_multiple_of(3) {
            *body = json!({"type": "error", "code": 30});
        }
    });
    at("read-uncommitted", Holds, "");
    for level in ["read-committed", "snapshot-isolation", "serializable", "strict-serializable"] {
        at(level, Violated, "aborted read");
    }
    at("strong-read-uncommitted", Unknown, "");
}

#[test]
fn a_transaction_reply_must_repeat_its_steps() {
    let flaws: [fn(&mut Value); 7] = [
        |txn| *txn = Value::Null,
        |txn| _ = txn.as_array_mut().unwrap().pop(),
        |txn| txn.as_array_mut().unwrap().reverse(),
        |txn| _ = txn[0].as_array_mut().unwrap().pop(),
        |txn| txn[0][1] = txn[0][1].to_string().into(),
        |txn| txn[0][2] = Value::Null,
        |txn| txn[0][2] = if txn[0][0] == "r" { json!(["1"]) } else { txn[0][2].take() },
    ];
    for (workload, flaw) in ["txn-list-append", "txn-rw-register"].into_iter().flat_map(|it| flaws.map(|flaw| (it, flaw))) {
        serve(workload, move |_, body| flaw(&mut body["txn"]));
        let summary = expect(&plan(workload, 1, &Load { rate: 30.0, ..load() }), Violated, "malformed txn_ok");
        assert!(summary.malformed_reply.unwrap().contains("in_reply_to"));
    }
}

#[test]
fn a_log_must_return_its_last_message_and_well_formed_replies() {
    let plan = plan("kafka", 1, &load());
    serve("kafka", |_, body| {
        let batches = body["msgs"].as_object_mut().into_iter().flatten();
        batches.for_each(|(_, pairs)| pairs.as_array_mut().unwrap().retain(|pair| pair[1] != 16));
    });
    expect_twice(&plan, "kafka", Violated, "Message 16 is lost");
    serve("kafka", |_, body| {
        let batches = body["msgs"].as_object_mut().into_iter().flatten();
        batches.filter(|(_, pairs)| !pairs[0].is_null()).skip(1).for_each(|(_, pairs)| *pairs = Value::Null);
    });
    expect_twice(&plan, "kafka", Holds, "one message");
    for (field, value) in [("offset", json!("1")), ("msgs", json!({"0": [0, 1]})), ("offsets", json!([]))] {
        serve("kafka", move |_, body| body[field] = value.clone());
        expect(&plan, Violated, &format!("\"{field}\""));
    }
    serve("kafka", |request, body| body["type"] = json!((request["type"] == "commit_offsets").then_some("error")));
    expect(&plan, Unknown, "commit_offsets");
}

#[test]
fn final_polls_go_on_after_an_empty_one_and_do_not_pass_if_they_fail() {
    let plan = plan("kafka", 1, &Load { max_writes_per_key: Some(2), ..load() });
    serve("kafka", |request, body| {
        if !request["msg_id"].as_u64().unwrap().is_multiple_of(3) {
            body["msgs"] = json!({});
        }
    });
    expect_twice(&plan, "kafka", Holds, "Each offset has one message");
    serve("kafka", |request, body| {
        if request["type"] == "poll" && request["offsets"].get("10").is_some() {
            *body = json!({"type": "error", "code": 20, "text": format!("no log for request {}", request["msg_id"])});
        }
    });
    expect_twice(&plan, "kafka", Unknown, "No poll returned 2 of");
    let run = finished(&plan);
    let [error] = &Causes::of(&*run).unwrap().errors[..] else { panic!("texts that differ in a number are one error") };
    assert_eq!((error.code, &error.text[..6], error.count), (20, "no log", run.operations_with("fail")));
    assert!(history(&plan).contains(r#""error-code":20,"error-text":"no log"#));
}

#[test]
fn a_message_that_only_one_server_returns_is_not_lost() {
    engine(|start| {
        let (mut lists, has_logs) = (Lists::new(), start["id"] == "n0");
        move |input: &Value| match input["message"].get("body") {
            Some(request) if request["type"] == "send" && !has_logs => reply(input, json!({"type": "error", "code": 11})),
            Some(request) => reply(input, answer("kafka", &mut lists, request)),
            None => json!({}),
        }
    });
    expect_twice(&plan("kafka", 2, &load()), "kafka", Holds, "one message");
}

#[test]
fn transactions_keep_to_the_rate_and_the_limits() {
    serve("txn-rw-register", |_, _| {});
    let limited = Load { key_count: Some(1), max_txn_length: Some(6), max_writes_per_key: Some(3), ..load() };
    let records = records(&plan("txn-rw-register", 1, &limited));
    let calls = Vec::from_iter(records.iter().filter(|it| it["type"] == "invoke").map(|it| it["value"].as_array().unwrap()));
    assert!((185..215).contains(&calls.len()));
    assert_eq!(calls.iter().map(|steps| steps.len()).max(), Some(6));
    for (n, write) in calls.into_iter().flatten().filter(|step| step[0] == "w").enumerate() {
        assert_eq!(*write, json!(["w", n / 3, n % 3 + 1]));
    }
    let refused = Load { key_count: Some(0), ..load() }.apply(&mut kit::plan("kafka", 1, 1));
    assert!(refused.unwrap_err().starts_with("--key-count takes"));
}

#[test]
fn a_client_waits_for_its_reply_and_availability_counts_the_timeouts() {
    serve("unique-ids", |request, body| *body = if request["msg_id"] == 10 { Value::Null } else { body.take() });
    let demanding = |availability| plan("unique-ids", 1, &Load { availability, ..load() });
    let operations = expect(&demanding(None), Holds, "").operations;
    assert_eq!((operations.ok, operations.unknown, operations.latency.unwrap().max_us), (18, 2, 2 * MS));
    expect(&demanding(Some(0.9)), Holds, "");
    assert_eq!(expect(&demanding(Some(0.91)), Violated, "18 of 20").checks[0].evidence[0].outcome, "no reply");
}

#[test]
fn an_echo_is_a_text_and_stray_messages_are_ignored() {
    engine(|_| {
        |input: &Value| {
            let Some(text) = input["message"]["body"]["echo"].as_str() else { return json!({}) };
            let [right, again] = [text, "again"].map(|echo| reply(input, json!({"echo": echo}))["send"][0].take());
            json!({"send": [{"dest": "c1", "body": {"type": "gossip"}}, right, again]})
        }
    });
    expect(&plan("echo", 1, &load()), Holds, "echo");
    serve("echo", |_, body| body["echo"] = "Please".into());
    expect(&plan("echo", 1, &load()), Violated, "Please echo");
    serve("echo", |request, body| *body = if request["msg_id"] == 10 { Value::Null } else { body.take() });
    expect(&plan("echo", 1, &load()), Violated, "Too few");
    serve("echo", |_, body| *body = Value::Null);
    expect(&plan("echo", 1, &load()), Unknown, "No request");
}

#[test]
fn ids_are_compared_by_content_with_all_their_digits() {
    let judge = |id: fn(u128) -> String, status| {
        kit::text_engine(move || {
            let mut ids = (0..).map(id);
            move |input: &str| match netsplit_json::parse(input).unwrap() {
                input if input["message"].is_null() => "{}".to_owned(),
                input => reply(&input, json!({"id": "ID"})).to_string().replace("\"ID\"", &ids.next().unwrap()),
            }
        });
        expect(&plan("unique-ids", 1, &load()), status, "id");
    };
    judge(|n| (u128::MAX - n).to_string(), Holds);
    judge(|n| if n == 99 { r#"{ "b": "\u0041", "a": 0 }"#.to_owned() } else { format!(r#"{{"a":{n},"b":"A"}}"#) }, Violated);
}

#[test]
fn the_figures_of_a_broadcast_follow_from_its_delay_and_its_messages() {
    // All servers show a value 100 ms after it came, and send one message for it.
    let values = Rc::new(RefCell::new(Vec::new()));
    engine(move |start| {
        let (values, peer) = (values.clone(), if start["id"] == "n0" { "n1" } else { "n0" });
        move |input: &Value| {
            let (body, now_us, mut values) = (&input["message"]["body"], input["now_us"].as_u64().unwrap(), values.borrow_mut());
            values.extend(body["message"].as_u64().map(|value| (now_us + 100 * MS, value)));
            let shown = Vec::from_iter(values.iter().filter(|(due_us, _)| *due_us <= now_us).map(|(_, value)| *value));
            match body["type"].as_str() {
                Some("read") => reply(input, json!({"messages": shown})),
                Some("broadcast") => json!({"send": [reply(input, json!({}))["send"][0], {"dest": peer, "body": {"type": "x"}}]}),
                _ => json!({}),
            }
        }
    });
    let summary = expect(&plan("broadcast", 2, &load()), Holds, "");
    let (stable, broadcasts, all) = (summary.stable_latency.unwrap(), summary.operations_by_type[0].ok, summary.operations.ok);
    // A read takes 1 ms to its server, and the acknowledgment 1 ms back.
    assert!((85 * MS..96 * MS).contains(&stable.median_us) && (97 * MS..98 * MS).contains(&stable.max_us), "{stable:?}");
    assert_eq!(summary.messages.per_operation, broadcasts as f64 / all as f64);
    assert_eq!(summary.messages.all as usize, 2 * all + broadcasts);
}

#[test]
fn a_program_gets_a_named_key_as_text_and_the_final_polls_reach_it() {
    for (workload, verb) in [("lin-kv", "write"), ("txn-list-append", "txn"), ("kafka", "send")] {
        for key in ["user:42", "Ann"] {
            let mut plan = plan(workload, 1, &Load { rate: 10.0, ..load() });
            let operation = Operation { verb: verb.into(), key: key.into(), args: vec![7], target: None };
            plan.workload.operations = vec![PlannedOperation { at_us: 900 * MS, client: NodeId(1), operation }];
            let received = Rc::new(RefCell::new(Vec::new()));
            let types = received.clone();
            serve(workload, move |request, _| {
                if request.to_string().contains(&format!("\"{key}\"")) {
                    types.borrow_mut().push(request["type"].clone());
                }
            });
            expect(&plan, Holds, "");
            assert_eq!(received.borrow().first(), Some(&json!(verb)));
            assert_eq!(received.borrow().contains(&json!("poll")), workload == "kafka");
            if workload == "kafka" {
                serve(workload, move |request, body| {
                    if request["type"] == "poll" && request["offsets"].get(key).is_some() {
                        body["msgs"][key] = json!([[0, 8]]);
                    }
                });
                expect(&plan, Violated, key);
            }
        }
    }
}
