//! The services, as a program sees them.

use crate::own::kit::{engine, plan, play};
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_json::{Value, json};
use netsplit_sim::plan::{Action, PlannedAction};
use std::cell::RefCell;
use std::rc::Rc;

/// The replies to requests that n0 or n1 send, one every 100 ms. The service restarts after the third.
fn replies(service: &'static str, requests: Vec<(&'static str, Value)>) -> Vec<Value> {
    let (replies, end_us) = (Rc::new(RefCell::new(Vec::new())), requests.len() as u64 * 100 * MS);
    let received = replies.clone();
    engine(move |start| {
        let (id, requests, received) = (start["id"].clone(), requests.clone(), received.clone());
        move |input: &Value| {
            let turn = input["now_us"].as_u64().unwrap() / (100 * MS);
            let mut answer = json!({"wake_us": (turn + 1) * 100 * MS});
            if let Some(message) = input.get("message") {
                received.borrow_mut().push(message["body"].clone());
            } else if let Some((_, body)) = requests.get(turn as usize).filter(|(sender, _)| id == *sender) {
                answer["send"] = json!([{"dest": service, "body": body}]);
                answer["send"][0]["body"]["msg_id"] = turn.into();
            }
            answer
        }
    });
    let (mut plan, node) = (plan("echo", 3, 0), NodeId(2));
    plan.design = Some(json!({"code": "", "services": [service]}).to_string());
    plan.faults = [Action::Crash(node), Action::Restart { node, empty: false }]
        .map(|action| PlannedAction { at_us: 250 * MS, action })
        .into();
    play(&mut netsplit_toolkit::open(&plan).unwrap(), end_us);
    replies.take()
}

/// The values that `reader` gets after each of n0's writes of 0 to 29, and in 40 more reads.
fn reads(service: &'static str, reader: &'static str) -> Vec<Option<u64>> {
    let read = (reader, json!({"type": "read", "key": "k"}));
    let pairs = (0..30).flat_map(|value| [("n0", json!({"type": "write", "key": "k", "value": value})), read.clone()]);
    let replies = replies(service, pairs.chain(vec![read.clone(); 40]).collect());
    replies.iter().filter(|reply| reply["type"] != "write_ok").map(|reply| reply["value"].as_u64()).collect()
}

#[test]
fn a_store_reports_errors_and_survives_a_restart() {
    let requests = [
        json!({"type": "read", "key": 1}),
        json!({"type": "cas", "key": 1, "from": 0, "to": 1}),
        json!({"type": "cas", "key": 1, "from": 0, "to": [1], "create_if_not_exists": true}),
        json!({"type": "cas", "key": 1, "from": 0, "to": 2}),
        json!({"type": "cas", "key": 1, "from": [1], "to": 2}),
        json!({"type": "read", "key": "1"}),
        json!({"type": "write", "key": 1}),
        json!({"type": "write", "key": 1, "value": "x".repeat(65_536)}),
        json!({"type": "ts"}),
    ];
    let replies = replies("lin-kv", requests.map(|body| ("n0", body)).into());
    let codes: Value = replies.iter().map(|reply| reply["code"].clone()).collect();
    assert_eq!(codes, json!([20, 20, null, 22, null, 20, null, 11, 10]));
}

#[test]
fn each_store_is_as_stale_as_its_model_allows() {
    let fresh: Vec<_> = (0..70).map(|n| Some(n.min(29))).collect();
    assert_eq!(reads("lin-kv", "n1"), fresh);
    assert_eq!(reads("seq-kv", "n0"), fresh);
    let (sequential, eventual) = (reads("seq-kv", "n1"), reads("lww-kv", "n0"));
    assert!(sequential != fresh && sequential.is_sorted() && !eventual.is_sorted());
    assert_eq!([sequential.last(), eventual.last()], [fresh.last(); 2]);
}

#[test]
fn timestamps_rise_across_a_restart() {
    let replies = replies("lin-tso", vec![("n0", json!({"type": "ts"})); 5]);
    assert_eq!(replies.iter().map(|reply| reply["ts"].clone()).collect::<Value>(), json!([0, 1, 2, 3, 4]));
}

#[test]
fn keys_and_values_are_any_json_and_errors_have_texts() {
    let requests = [
        json!({"type": "read", "key": [1]}),
        json!({"type": "write", "key": {"a": 1, "b": 2}, "value": {"c": 3, "d": null}}),
        json!({"type": "cas", "key": {"b": 2, "a": 1}, "from": {"d": null, "c": 3}, "to": 5}),
        json!({"type": "cas", "key": {"b": 2, "a": 1}, "from": 4, "to": 6}),
    ];
    let texts: Value = replies("lin-kv", requests.map(|body| ("n0", body)).into()).iter().map(|it| it["text"].clone()).collect();
    assert_eq!(texts, json!(["key does not exist", null, null, "current value 5 is not 4"]));
}

#[test]
fn only_a_write_that_changes_something_makes_a_sequential_store_fresh() {
    let is_fresh = |mark: fn(u64) -> u64| {
        let write = |sender, key: &str, value: u64| (sender, json!({"type": "write", "key": key, "value": value}));
        let round = |n| [write("n0", "k", n), write("n1", "mark", mark(n)), ("n1", json!({"type": "read", "key": "k"}))];
        replies("seq-kv", (0..30).flat_map(round).collect()).iter().filter_map(|reply| reply["value"].as_u64()).eq(0..30)
    };
    assert!(is_fresh(|n| n) && !is_fresh(|_| 0));
}
