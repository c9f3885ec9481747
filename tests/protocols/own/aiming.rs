//! The parts that a test of an exercise sets for itself: its length, requests and delays, and its aimed faults.

use super::kit::{self, reply};
use crate::support::scenarios::from_toml;
use netsplit_json::{Value, json};
use netsplit_scenario::exercise::{Grade, Grader, Shortener, early_ends};
use netsplit_scenario::{file, write};
use netsplit_sim::plan::Action;
use netsplit_toolkit as toolkit;
use std::cell::RefCell;
use std::rc::Rc;

fn text(test: &str) -> String {
    format!(
        r#"system = "own"
[exercise]
goal = "Pass."
seeds = 1
[[exercise.tests]]
name = "Aimed"
{test}
[plan]
cluster = {{ servers = 3, clients = 1 }}
end = "5 s"
network = {{ delay = "10 ms" }}
generator = {{ from = "100 ms", until = "200 ms", every = "60 ms", keys = 1, mix = {{ echo = 1 }} }}
[plan.design]
workload = "echo"
code = ""
"#
    )
}

/// Echo servers that become leader in turn, one at each full second. Returns their restarts and requests, with milliseconds.
/// The server `fragile` halts when it restarts.
fn leaders(fragile: &'static str) -> Rc<RefCell<Vec<String>>> {
    let seen = Rc::new(RefCell::new(Vec::new()));
    let shared = seen.clone();
    kit::engine(move |start| {
        let (id, seen, mut started_us) = (start["id"].as_str().unwrap().to_owned(), shared.clone(), None);
        move |input: &Value| {
            let now_us = input["now_us"].as_u64().unwrap();
            let (ms, term, echo) = (now_us / 1_000, now_us / 1_000_000, &input["message"]["body"]["echo"]);
            let is_restart = started_us.replace(now_us).is_none() && now_us > 0;
            let mut answer = if echo.is_null() { json!({}) } else { reply(input, json!({"echo": echo})) };
            if is_restart || !echo.is_null() {
                seen.borrow_mut().push(if is_restart { format!("{ms} {id} restarts") } else { format!("{ms} {id} gets {echo}") });
            }
            if input["wake"] == true {
                answer["show"] =
                    json!({"role": if id == format!("n{}", term % 3) { "leader" } else { "follower" }, "term": term});
            }
            if is_restart && id == fragile {
                answer["error"] = json!({"kind": "thrown", "message": "fragile"});
            }
            answer["wake_us"] = ((term + 1) * 1_000_000).into();
            answer
        }
    });
    seen
}

fn grade(test: &str, first_seed: u64) -> Grade {
    let mut grader = Grader::new(&from_toml(&text(test)), "").unwrap().with_first_seed(first_seed);
    while !grader.grade().is_complete() {
        grader.work(&mut || true).unwrap();
    }
    grader.grade().clone()
}

fn seen(test: &str) -> Vec<String> {
    let seen = leaders("");
    grade(test, 1);
    seen.take()
}

const ASK: &str = r#"{ at = "5 ms", do = { request = { client = "client 1", ask = "echo x 1", of = "next" } } }"#;

#[test]
fn a_test_has_its_own_length_requests_and_delays() {
    let late = r#"operations = [{ at = "6 s", client = "client 1", ask = "echo x 7", of = "n2" }]"#;
    assert_eq!(seen(&format!("end = '7 s'\nnetwork = {{ delay = '200 ms' }}\n{late}")), ["6200 n2 gets 7"]);
    assert!(!seen("").is_empty() && seen("operations = []").is_empty());
    let passes = |timeout| grade(&format!("success = '100 %'\nsettings = {{ timeout_us = '{timeout}' }}"), 1).passed();
    assert_eq!([passes("15 ms"), passes("25 ms")], [false, true]);
}

#[test]
fn the_first_aim_that_applies_strikes_the_server_of_the_event() {
    let aimed = |aims: &str| {
        let mut seen = seen(&format!("during = '0 s to 4.5 s'\naimed = [{aims}]"));
        seen.retain(|line| line.split(' ').next().unwrap().len() > 3);
        seen
    };
    let crash = "on = 'elected', after = '100 ms', fault = 'crash', lasts = '50 ms'";
    assert_eq!(aimed(&format!("{{ {crash}, gap = '1.5 s' }}")), ["1150 n1 restarts", "3150 n0 restarts"]);
    assert_eq!(
        aimed(&format!("{{ on = 'elected', times = 1 }}, {{ {crash}, times = 1 }}, {{ on = 'elected', faults = [{ASK}] }}")),
        ["2150 n2 restarts", "3015 n1 gets 11", "4015 n2 gets 21"]
    );
    let late = "{ on = 'elected', after = '2.5 s', times = 1 }";
    assert_eq!(aimed(&format!("{late}, {{ {crash}, waits = true }}")), ["4150 n1 restarts"]);
    assert_eq!(aimed(&format!("{{ {crash}, chance = '0 %' }}")), [""; 0]);
    assert_eq!(aimed("{ on = 'elected', fault = 'crash', lasts = '9 s', times = 1 }"), ["4500 n1 restarts"]);
}

#[test]
fn an_aimed_failure_shrinks_to_one_strike_with_its_repair_and_replays() {
    leaders("n0");
    let test = "during = '0 s to 4.5 s'\naimed = [{ on = 'elected', fault = 'crash', lasts = '50 ms' }]";
    assert!(matches!(grade(test, 77).tests[0].failure, Some((77, _))));
    let found = Shortener::new(&from_toml(&text(test)), "", 0, 77).unwrap().work(&mut || false).unwrap().unwrap();
    let faults = Vec::from_iter(found.plan.faults.iter().map(|fault| (fault.at_us, &fault.action)));
    assert!(matches!(faults[..], [(3_000_001, Action::Crash(_)), (3_050_001, Action::Restart { .. })]), "{faults:?}");
    let mut run = toolkit::open(&found.plan).unwrap();
    kit::play(&mut run, found.at_us);
    assert_eq!((run.violation_count(), run.executed(), found.plan.seed), (1, found.event, 77));
}

#[test]
fn a_new_partition_heals_the_previous_one_and_is_not_healed_by_it() {
    // No request succeeds, so the run fails without a violation and keeps all its faults.
    leaders("");
    let test = "operations = []\nduring = '0 s to 2.9 s'\naimed = [{ on = 'elected', fault = 'isolate', lasts = '1.5 s' }]";
    let found = Shortener::new(&from_toml(&text(test)), "", 0, 1).unwrap().work(&mut || false).unwrap().unwrap();
    let faults =
        Vec::from_iter(found.plan.faults.iter().map(|fault| (fault.at_us / 1_000, matches!(fault.action, Action::Cut(_)))));
    assert_eq!(faults, [(1_000, true), (2_000, false), (2_000, true), (2_900, false), (2_900, false)]);
}

#[test]
fn a_test_is_written_back_and_its_mistakes_are_reported_at_its_lines() {
    let all = format!("operations = []\ndisk = {{ fsync = '1 s' }}\naimed = [{{ on = 'voted', faults = [{ASK}] }}]");
    let scenario = file::read("exercise.toml", &text(&all)).unwrap().0;
    assert_eq!(file::read("again.toml", &write::lesson(&scenario)).unwrap().0, scenario);
    for (test, line, message) in [
        ("aimed = [{ on = 'elected', faults = [{ at = '0 s', do = { crash = 'leader' } }] }]", 7, "no node is named"),
        ("aimed = [{ on = 'elected', lasts = '1 s' }]", 7, "no fault to repair"),
        ("aimed = [{ on = 'elected', waits = true }]", 7, "forever"),
        ("aimed = [{ on = 'elcted' }]", 7, "unknown event"),
        (&format!("aimed = [{{ on = 'voted', faults = [{}] }}]", [ASK; 101].join(", ")), 7, "too many actions"),
        (&format!("aimed = [{{ on = 'voted', faults = [{}] }}]", ASK.replace("echo", "write")), 5, "write"),
        ("network = { reorder = '5 %' }", 7, "extra delay"),
        ("settings = { patience = 1 }", 7, "no setting"),
        ("operations = [{ at = '9 s', client = 'client 1', ask = 'echo x 1' }]", 7, "beyond the end"),
        ("operations = [{ at = '1 s', client = 'client 1', ask = 'write x 1' }]", 5, "write"),
    ] {
        let errors = file::read("exercise.toml", &text(test)).unwrap_err();
        assert!(matches!(&errors[..], [error] if error.place.line == line && error.message.contains(message)), "{errors:?}");
    }
}

#[test]
fn an_end_before_the_final_reads_is_found() {
    let paths = |test: &str, end: &str| {
        let errors = early_ends(&from_toml(&text(test).replace("echo", "broadcast").replace("\"5 s\"", end)));
        Vec::from_iter(errors.into_iter().map(|error| error.place.path))
    };
    assert_eq!(paths("", "'3.72 s'"), [""; 0]);
    assert_eq!(paths("end = '4 s'", "'3.7 s'"), ["plan.end"]);
    assert_eq!(paths("end = '6 s'\nduring = '0 s to 3 s'\nrandom = [{ fault = 'loss' }]", "'5 s'"), ["exercise.tests[0].end"]);
    assert_eq!(early_ends(&from_toml(&text("end = '1 s'"))), []);
}
