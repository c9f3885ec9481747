//! Each check passes a right program and fails a wrong one.

use crate::own::kit::{engine, plan, play, reply};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::{FieldValue, Status};
use netsplit_contract::run::Run;
use netsplit_json::{Value, json};
use netsplit_judge::Model;
use netsplit_shared_views::history::{HistoryView, standings};
use netsplit_sim::plan::{Action, Cut, DiskAct, Generator, Operation, Plan, PlannedAction, PlannedOperation};
use netsplit_toolkit::open;
use netsplit_words::{Lang, Names, verdict_sentence};

const N0: NodeId = NodeId(0);
const RESTART: Action = Action::Restart { node: N0, empty: false };
const ISOLATE: Action = Action::Cut(Cut::Isolate(N0));

/// A plan in which two clients send random requests for two seconds.
fn busy(workload: &str, servers: u16, verbs: &[&str]) -> Plan {
    let (mut plan, mix) = (plan(workload, servers, 2), verbs.iter().map(|verb| ((*verb).to_owned(), 1)).collect());
    plan.workload.generator =
        Some(Generator { start_us: 0, end_us: 2 * SECOND, every_us_min: MS, every_us_max: 300 * MS, keys: 1, mix });
    plan
}

fn with(mut plan: Plan, faults: &[(u64, Action)]) -> Plan {
    plan.faults.extend(faults.iter().map(|(at_ms, action)| PlannedAction { at_us: at_ms * MS, action: action.clone() }));
    plan
}

fn restarted(plan: Plan) -> Plan {
    with(plan, &[(1_000, Action::Crash(N0)), (1_010, RESTART)])
}

fn played(plan: &Plan) -> Box<dyn Run> {
    let mut run = open(plan).unwrap();
    play(&mut run, 9 * SECOND);
    run
}

fn sentences(run: &dyn Run, status: Status) -> String {
    let verdicts = run.verdicts().into_iter().filter(|verdict| verdict.status == status);
    verdicts.map(|verdict| verdict_sentence(Lang::En, &verdict, &Names::of(run))).collect()
}

#[track_caller]
fn passes(plan: &Plan) {
    let run = played(plan);
    assert_eq!([Status::Violated, Status::Unknown].map(|status| sentences(&*run, status)), ["", ""], "seed {}", plan.seed);
}

#[track_caller]
fn fails(plan: &Plan, words: &str) {
    let said = sentences(&*played(plan), Status::Violated);
    assert!(said.contains(words), "{said:?}");
}

#[track_caller]
fn stays_open(plan: &Plan, words: &str) {
    let run = played(plan);
    let [violated, unknown] = [Status::Violated, Status::Unknown].map(|status| sentences(&*run, status));
    assert!(violated.is_empty() && unknown.contains(words), "{violated:?}, {unknown:?}");
}

/// A program that only replies. `handle` gets the state, the body and the sender.
fn serve<S: Default + 'static>(handle: impl Fn(&mut S, &Value, &Value) -> Value + Clone + 'static) {
    engine(move |_| {
        let (mut state, handle) = (S::default(), handle.clone());
        move |input: &Value| match input.get("message") {
            Some(message) => reply(input, handle(&mut state, &message["body"], &message["src"])),
            None => json!({}),
        }
    });
}

/// A program with one reply for reads and one for all other requests.
fn always(read: Value, other: Value) {
    serve(move |(): &mut (), body, _| if body["type"] == "read" { read.clone() } else { other.clone() });
}

fn error(code: u8) -> Value {
    json!({"type": "error", "code": code})
}

/// A broadcast that sends its values to the others when it gets a new one, and twice a second if it `repeats`.
fn gossip(repeats: bool) {
    engine(move |start| {
        let peers: Vec<Value> = start["ids"].as_array().unwrap().iter().filter(|id| **id != start["id"]).cloned().collect();
        let mut seen = std::collections::BTreeSet::new();
        move |input: &Value| {
            let body = &input["message"]["body"];
            seen.extend(body["values"].as_array().into_iter().flatten().chain([&body["message"]]).filter_map(Value::as_i64));
            let mut answer = if body["msg_id"].is_null() { json!({"send": []}) } else { reply(input, json!({"messages": seen})) };
            if body["type"] == "broadcast" || input["wake"] == true {
                let sends = peers.iter().map(|peer| json!({"dest": peer, "body": {"type": "gossip", "values": seen}}));
                answer["send"].as_array_mut().unwrap().extend(sends);
            }
            if repeats {
                answer["wake_us"] = (input["now_us"].as_u64().unwrap() + 1).next_multiple_of(500 * MS).into();
            }
            answer
        }
    });
}

/// A plan in which n1 gets the value 7 after one second.
fn one_value() -> Plan {
    let mut plan = plan("broadcast", 3, 1);
    let operation = Operation { verb: "broadcast".into(), key: "x".into(), args: vec![7], target: Some(NodeId(1)) };
    plan.workload.operations.push(PlannedOperation { at_us: SECOND, client: NodeId(3), operation });
    plan
}

#[test]
fn an_echo_must_be_equal_and_the_code_must_run() {
    let plan = busy("echo", 2, &["echo"]);
    serve(|(): &mut (), body, _| json!({"echo": body["echo"]}));
    passes(&plan);
    serve(|(): &mut (), body, _| json!({"echo": body["echo"].to_string()}));
    fails(&plan, "echoes the wrong value");
    engine(|_| |_: &Value| json!({"error": {"kind": "thrown", "message": "no"}}));
    assert_eq!(played(&plan).verdicts()[0].status, Status::Violated);
}

#[test]
fn a_malformed_reply_says_what_was_expected() {
    for (workload, verb, body, words) in [
        ("echo", "echo", json!({}), "field \"echo\""),
        ("echo", "echo", json!({"type": "echo"}), "wrong type"),
        ("echo", "echo", json!({"type": "error", "code": "11"}), "field \"code\""),
        ("unique-ids", "generate", json!({"id": null}), "field \"id\""),
        ("broadcast", "read", json!({"messages": {}}), "field \"messages\""),
        ("g-set", "read", json!({"value": ["1"]}), "an array of whole numbers"),
        ("g-counter", "read", json!({"value": 0.5}), "a whole number in"),
        ("lin-kv", "read", json!({"value": i64::MIN}), "a whole number or null"),
        ("lock", "acquire", json!({}), "field \"token\""),
    ] {
        always(body.clone(), body);
        fails(&busy(workload, 1, &[verb]), words);
    }
    engine(|_| |_: &Value| json!({"send": [{"dest": "c1", "body": {"type": "echo_ok"}}]}));
    fails(&plan("echo", 1, 1), "in_reply_to");
}

#[test]
fn ids_repeat_across_servers_and_restarts() {
    serve(|count: &mut u32, _, _| json!({"id": [std::mem::replace(count, *count + 1)]}));
    passes(&busy("unique-ids", 1, &["generate"]));
    fails(&busy("unique-ids", 2, &["generate"]), "duplicate id");
    fails(&restarted(busy("unique-ids", 1, &["generate"])), "duplicate id");
}

#[test]
fn a_value_must_arrive_after_a_partition_heals() {
    let healed = with(one_value(), &[(500, ISOLATE), (2_000, Action::Heal(vec![]))]);
    gossip(true);
    passes(&healed);
    passes(&busy("broadcast", 3, &["broadcast", "read"]));
    gossip(false);
    fails(&healed, "Value 7 is missing on n0. It was acknowledged at 1.00");
    let fields = played(&healed).node(N0).unwrap().fields;
    assert!(fields.iter().any(|field| field.key.ends_with("per_operation") && field.value == FieldValue::Int(2)));
}

#[test]
fn a_crash_after_the_final_reads_is_judged_too() {
    gossip(false);
    let mut run = played(&one_value());
    assert_eq!(sentences(&*run, Status::Unknown), "");
    for (n, action) in (0..).zip([Action::Crash(N0), RESTART]) {
        run.act(n, &action, &mut netsplit_sim::trace::NoTrace).unwrap();
    }
    play(&mut run, 11_900 * MS);
    assert!(run.violation_count() == 0 && sentences(&*run, Status::Unknown).contains("final reads"));
    play(&mut run, 14 * SECOND);
    assert_eq!(run.violation_count(), 1);
}

#[test]
fn a_lasting_fault_is_not_blamed_on_the_code() {
    gossip(true);
    let links = || vec![(NodeId(1), N0), (NodeId(2), N0)];
    let channel = |set: Value| netsplit_json::decode(&json!({"channel": {"select": {"to": [0]}, "set": set}})).unwrap();
    for fault in [
        ISOLATE,
        Action::Crash(N0),
        Action::Pause(N0),
        Action::Cut(Cut::Links(vec![(N0, NodeId(3))])),
        Action::Hold(links()),
        Action::Clog { links: links(), for_us: 20 * SECOND },
        Action::Slow { node: N0, service_us: 5 * SECOND, queue: 100 },
        channel(json!({"loss_ppm": 1_000_000})),
        channel(json!({"delay_us": [9 * SECOND, 9 * SECOND]})),
    ] {
        stays_open(&with(one_value(), &[(400, fault)]), "final reads");
    }
}

#[test]
fn lazy_code_does_not_pass() {
    always(json!({"messages": []}), error(11));
    stays_open(&one_value(), "No request has succeeded");
    stays_open(&busy("broadcast", 2, &["broadcast", "read"]), "No update");
    always(error(11), json!({}));
    fails(&one_value(), "no result from n0, n1 and n2");
    stays_open(&busy("lin-kv", 1, &["write", "read"]), "No read");
    always(error(20), error(22));
    stays_open(&busy("lin-kv", 1, &["write", "read", "cas"]), "No update");
    engine(|_| |_: &Value| json!({}));
    fails(&one_value(), "no result from n0, n1 and n2");
    always(json!({"messages": [7, 8]}), json!({}));
    fails(&one_value(), "invents the value 8");
    always(json!({"messages": [7]}), error(11));
    fails(&one_value(), "refused value 7");
}

#[test]
fn an_update_with_an_unknown_outcome_is_everywhere_or_nowhere() {
    serve(|set: &mut Vec<Value>, body, _| {
        set.extend(body.get("element").cloned());
        if body["type"] == "read" { json!({"value": set}) } else { error(13) }
    });
    stays_open(&busy("g-set", 1, &["add"]), "No request");
    fails(&busy("g-set", 2, &["add"]), "n0 and n1 differ");
}

#[test]
fn a_counter_counts_each_request_once() {
    serve(|sum: &mut i64, body, _| {
        *sum += body["delta"].as_i64().unwrap_or(0);
        json!({"value": sum})
    });
    passes(&busy("pn-counter", 1, &["add", "subtract", "read"]));
    fails(&restarted(busy("g-counter", 1, &["add"])), "ends with a total of");
    for (verb, words) in [("add", "too much"), ("subtract", "too little")] {
        let mut plan = busy("pn-counter", 1, &[verb]);
        plan.network.default.duplicate_ppm = 500_000;
        fails(&plan, words);
    }
}

#[test]
fn an_early_read_must_not_invent_what_the_final_reads_lack() {
    let add_then_read = |workload| {
        let mut plan = plan(workload, 1, 1);
        for (at_us, verb, args) in [(SECOND, "add", vec![5]), (1_050 * MS, "add", vec![7]), (1_100 * MS, "read", vec![])] {
            let operation = Operation { verb: verb.into(), key: "x".into(), args, target: None };
            plan.workload.operations.push(PlannedOperation { at_us, client: NodeId(1), operation });
        }
        plan
    };
    // The first read after both additions gets `early`, and later ones get `last`.
    let answer = |early: Value, last: Value| {
        serve(move |(adds, reads): &mut (u8, u8), body, _| {
            if body["type"] != "read" {
                *adds += 1;
                return if body["element"] == 7 { error(11) } else { json!({}) };
            }
            *reads += u8::from(*adds == 2);
            json!({"value": match *reads { 0 if last.is_array() => json!([]), 0 => json!(0), 1 => early.clone(), _ => last.clone() }})
        });
    };
    answer(json!(7), json!(12));
    passes(&add_then_read("g-counter"));
    answer(json!(6), json!(12));
    fails(&add_then_read("g-counter"), "It returned 6, which no combination");
    answer(json!([5, 7]), json!([5]));
    fails(&add_then_read("g-set"), "refused value 7");
}

#[test]
fn a_register_must_be_linearizable() {
    serve(|value: &mut Value, body, _| {
        if body["type"] == "cas" && body["from"] != *value {
            return error(22);
        }
        *value = body.get("value").or(body.get("to")).unwrap_or(value).clone();
        if value.is_null() { error(20) } else { json!({"value": value}) }
    });
    passes(&busy("lin-kv", 1, &["write", "read", "cas"]));
    fails(&busy("lin-kv", 3, &["write", "read"]), "Lineariz");
}

/// A program that shows a fixed role and term, which follow from the server's number.
fn show(fields: fn(u64) -> Value) {
    engine(move |start| {
        let shown = fields(start["id"].as_str().unwrap()[1..].parse().unwrap());
        move |input: &Value| json!({"show": shown, "wake_us": input["now_us"].as_u64().unwrap() + SECOND})
    });
}

#[test]
fn a_majority_needs_exactly_one_leader() {
    let three = || plan("election", 3, 0);
    show(|n| json!({"role": if n == 0 { "leader" } else { "follower" }, "term": 1}));
    passes(&restarted(three()));
    fails(&with(three(), &[(500, ISOLATE)]), "A majority (n1 and n2)");
    fails(&with(three(), &[(500, Action::Crash(N0)), (3_900, RESTART)]), "A majority (n1 and n2)");
    stays_open(&with(three(), &[(500, Action::Crash(N0)), (600, Action::Pause(NodeId(1)))]), "No leader");
    let slow_disk = Action::Disk { node: NodeId(1), act: DiskAct::Fsync(SECOND, SECOND) };
    stays_open(&with(three(), &[(500, Action::Crash(N0)), (600, slow_disk)]), "No leader");
    show(|_| json!({"role": "leader", "term": 1}));
    fails(&three(), "Term 1 has two leaders");
    show(|n| json!({"role": "leader", "term": n}));
    fails(&three(), "do not agree");
    show(|_| json!({"role": "leader"}));
    fails(&three(), "without a term");
    show(|_| json!({}));
    fails(&three(), "do not agree");
}

/// A lock in memory. Each new token is `step` above the previous one.
fn lock(excludes: bool, step: i64) {
    serve(move |(holder, token): &mut (Value, i64), body, src| {
        match (body["type"] == "acquire", holder == src) {
            (true, false) if excludes && !holder.is_null() => return error(11),
            (true, false) => (*holder, *token) = (src.clone(), *token + step),
            (false, true) => *holder = Value::Null,
            _ => {}
        }
        json!({"token": token})
    });
}

#[test]
fn a_lock_has_one_holder_and_rising_tokens() {
    let plan = busy("lock", 1, &["acquire"]);
    lock(true, 1);
    for seed in 0..40 {
        let mut rough = Plan { seed, ..plan.clone() };
        (rough.network.default.delay_us_max, rough.network.default.loss_ppm) = (300 * MS, 100_000);
        passes(&rough);
    }
    fails(&restarted(plan.clone()), "does not rise");
    lock(true, 0);
    fails(&plan, "does not rise");
    lock(false, 1);
    fails(&plan, "Two clients hold the lock");
}

/// The property and status above the History view, and the labels of the marked operations.
fn history(plan: &Plan) -> (String, Vec<String>) {
    let run = played(plan);
    assert_eq!(standings(&*run, Lang::En), []);
    let report = HistoryView::of_run(&*run, Model::Linearizable, false, Lang::En).report();
    (format!("{} {}", report.model, report.status), report.evidence.into_iter().map(|row| row.label).collect())
}

#[test]
fn the_history_marks_a_missing_value_and_the_final_read_that_lacks_it() {
    let healed = with(one_value(), &[(500, ISOLATE), (2_000, Action::Heal(vec![]))]);
    gossip(true);
    assert_eq!(history(&healed), ("values-spread passes".into(), vec![]));
    gossip(false);
    let (verdict, marked) = history(&healed);
    assert_eq!(verdict, "values-spread violated");
    assert_eq!(marked, ["broadcast 7 (n1)", "final read (n0): []"]);
    always(error(11), json!({}));
    assert_eq!(history(&one_value()).1, [0, 1, 2].map(|n| format!("final read (n{n}): refused")));
}

#[test]
fn the_history_marks_wrong_replies_and_never_passes_a_failed_run() {
    serve(|count: &mut u32, _, _| json!({"id": std::mem::replace(count, *count + 1)}));
    assert_eq!(history(&restarted(busy("unique-ids", 1, &["generate"]))).1, ["generate (n0): 0"; 2]);
    lock(false, 1);
    let (verdict, marked) = history(&busy("lock", 1, &["acquire"]));
    assert_eq!((&*verdict, marked.len()), ("one-holder violated", 2));
    assert!(marked.iter().all(|label| label.starts_with("acquire (n0): ")), "{marked:?}");
    engine(|_| |_: &Value| json!({"error": {"kind": "thrown", "message": "no"}}));
    assert_eq!(history(&busy("echo", 1, &["echo"])), ("code-runs violated".into(), vec![]));
}
