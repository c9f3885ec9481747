//! A test's demands are checks of its run: they fail wrong programs at the right moment, and pass right ones.

use crate::own::kit::{engine, play, reply};
use crate::support::lab::{lab_of, seek};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::Status;
use netsplit_drawing::layout::ViewOptions;
use netsplit_json::{Value, json};
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::playback::Playback;
use netsplit_scenario::exercise::{FailingRun, Grader, Shortener, Untestable};
use netsplit_scenario::{Compiled, file};
use netsplit_sim::plan::{Action, PlannedAction};
use netsplit_toolkit::open;
use netsplit_words::{Lang, Names, verdict_sentence};

const REQUESTS: &str = "generator = { from = '500 ms', until = '7 s', every = '250 ms', keys = 1, mix = { VERB = 1 } }";

/// An exercise of 9 s with one test. `verb` is empty for one without requests.
fn text(workload: &str, servers: u16, verb: &str, demands: &str, faults: &str) -> String {
    let requests = if verb.is_empty() { String::new() } else { REQUESTS.replace("VERB", verb) };
    format!(
        "system = 'own'\n[exercise]\ngoal = 'Pass.'\n{demands}\n[[exercise.tests]]\nname = 'Test'\nfaults = [{faults}]\n[plan]\n\
         cluster = {{ servers = {servers}, clients = 2 }}\nend = '9 s'\nnetwork = {{ delay = '10 ms' }}\n{requests}\n\
         [plan.design]\nworkload = '{workload}'\ncode = ''"
    )
}

fn exercise(workload: &str, servers: u16, verb: &str, demands: &str, faults: &str) -> Compiled {
    file::read("exercise.toml", &text(workload, servers, verb, demands, faults)).unwrap_or_else(|errors| panic!("{errors:#?}")).1
}

fn failure(exercise: &Compiled) -> Option<FailingRun> {
    match Shortener::new(exercise, "", 0, 1).unwrap().work(&mut || false) {
        Err(Untestable::Passes) => None,
        found => found.unwrap(),
    }
}

/// The time and the sentence of the only violation in the run that a failed test opens, played from its plan alone.
fn verdict(exercise: &Compiled) -> Option<(u64, String)> {
    let mut run = open(&failure(exercise)?.plan).unwrap();
    play(&mut run, 9 * SECOND);
    let violated = Vec::from_iter(run.verdicts().into_iter().filter(|verdict| verdict.status == Status::Violated));
    let [verdict] = &violated[..] else { panic!("{violated:?}") };
    Some((verdict.evidence.as_ref()?.at_us, verdict_sentence(Lang::En, verdict, &Names::of(&*run))))
}

#[track_caller]
fn fails(exercise: &Compiled, words: &str) -> u64 {
    let (at_us, sentence) = verdict(exercise).expect("a failure");
    assert!(sentence.contains(words), "{sentence}");
    at_us
}

/// Echoes at once, except that `other` answers the third request and the timer.
fn echo(other: fn(&Value, &Value) -> Value) {
    engine(move |_| {
        let (mut requests, mut third, mut wake_us) = (0, Value::Null, Value::Null);
        move |input: &Value| {
            requests += u32::from(input["message"].is_object());
            if (requests == 3 && third.is_null()) || input["wake"] == true {
                third = if third.is_null() { input.clone() } else { third.take() };
                let answer = other(input, &third);
                wake_us = answer["wake_us"].clone();
                return answer;
            }
            let mut answer = if input["message"].is_object() { echoed(input) } else { json!({}) };
            if !wake_us.is_null() {
                answer["wake_us"] = wake_us.clone();
            }
            answer
        }
    });
}

fn echoed(request: &Value) -> Value {
    reply(request, json!({"echo": request["message"]["body"]["echo"]}))
}

fn late_echo() {
    echo(
        |input, third| {
            if input == third { json!({"wake_us": input["now_us"].as_u64().unwrap() + 1_500 * MS}) } else { echoed(third) }
        },
    );
}

#[test]
fn too_few_successes_stand_at_the_first_failed_request_and_name_its_fate() {
    let all = exercise("echo", 1, "echo", "success = '100 %'", "");
    late_echo();
    let late_us = fails(&all, "n0 replies too late, after 1.5 s. Only ");
    echo(|_, _| json!({}));
    assert_eq!(fails(&all, "n0 never replies to the request sent at "), late_us);
    echo(|input, _| reply(input, json!({"type": "error", "code": 11})));
    assert_eq!(fails(&all, "n0 replies with error 11."), late_us - SECOND + 20 * MS);
    assert!(late_us <= 2 * SECOND);
    assert_eq!(verdict(&exercise("echo", 1, "echo", "success = '90 %'", "")), None);
}

#[test]
fn a_request_that_a_fault_took_is_blamed_only_if_no_other_failed() {
    let faults = "{ at = '1 ms', do = { crash = 'n0' } }, { at = '2 s', do = { restart = 'n0' } }";
    let crashing = exercise("echo", 1, "echo", "success = '100 %'", faults);
    echo(|_, third| echoed(third));
    fails(&crashing, "A fault keeps the reply of n0 from arriving.");
    echo(|_, _| json!({}));
    assert!(fails(&crashing, "never replies") > 3 * SECOND);
}

#[test]
fn the_lab_shows_too_few_successes_from_the_failed_request_onward_and_never_a_pass() {
    late_echo();
    let all = exercise("echo", 1, "echo", "success = '100 %'", "");
    let (at_us, sentence) = verdict(&all).unwrap();
    let mut lab = lab_of(failure(&all).unwrap().plan);
    let worst_at = |lab: &mut Playback, at_us| {
        seek(lab, at_us);
        lab.run().checks().verdicts().iter().map(|it| it.status).max().unwrap()
    };
    assert_eq!([at_us, 9 * SECOND, at_us].map(|us| worst_at(&mut lab, us)), ["unknown", "violated", "violated"]);
    assert!(format!("{:?}", lab.scene("cluster", &ViewOptions::default())).contains("n0 replies too late"));
    let marks = TimeBar::of(lab.run()).marks().into_iter().filter(|mark| mark.shape == "violation");
    assert_eq!(Vec::from_iter(marks.map(|mark| (mark.at_us, mark.label))), [(at_us, sentence)]);
    assert_eq!(Vec::from_iter(TimeBar::of(lab.run()).row().marks.iter().map(|mark| mark.at_us)), [at_us]);
    assert_eq!(worst_at(&mut lab, at_us - 1), "unknown");
}

/// Echoes, and sends each peer `count` messages every 10 ms.
fn chatter(count: usize) {
    engine(move |start| {
        let peers = Vec::from_iter(start["ids"].as_array().unwrap().iter().filter(|id| **id != start["id"]).cloned());
        move |input: &Value| {
            let hello = peers.iter().flat_map(|to| vec![json!({"dest": to, "body": {"type": "hello"}}); count]);
            let mut answer = match input["message"]["body"]["type"] == "echo" {
                true => echoed(input),
                false => json!({"send": Vec::from_iter(hello.filter(|_| input["wake"] == true))}),
            };
            answer["wake_us"] = (input["now_us"].as_u64().unwrap() + 1).next_multiple_of(10 * MS).into();
            answer
        }
    });
}

#[test]
fn too_many_messages_and_an_undecided_check_fail_at_the_end() {
    chatter(1);
    assert_eq!(fails(&exercise("echo", 2, "echo", "messages_per_operation = 20", ""), "send too many messages"), 9 * SECOND);
    assert_eq!(verdict(&exercise("echo", 2, "echo", "messages_per_operation = 40", "")), None);
    engine(|_| |_: &Value| json!({}));
    assert_eq!(fails(&exercise("echo", 1, "echo", "", ""), "No request has succeeded"), 9 * SECOND);
}

#[test]
fn a_storm_fails_at_the_limit_of_events() {
    // Lost messages are events that cost no step of a program.
    chatter(15);
    let plan = failure(&exercise(
        "echo",
        4,
        "echo",
        "",
        "{ at = '0 s', do = { channel = { from = ['n0', 'n1', 'n2', 'n3'], loss = '100 %' } } }",
    ));
    assert!(
        matches!(&plan, Some(FailingRun { event: 100_000, flaw, .. }) if flaw.violated() == Some("test-finishes")),
        "{plan:?}"
    );
}

/// Servers that take turns as leader, with a new term at each of these times.
fn terms(starts_ms: &'static [u64]) {
    engine(move |start| {
        let me = start["id"].clone();
        move |input: &Value| {
            let term = starts_ms.partition_point(|ms| ms * MS <= input["now_us"].as_u64().unwrap());
            let leads = term > 0 && me == format!("n{}", term % 3);
            let mut answer = json!({"show": {"role": if leads { "leader" } else { "follower" }, "term": term}});
            starts_ms.get(term).into_iter().for_each(|ms| answer["wake_us"] = (ms * MS).into());
            answer
        }
    });
}

#[test]
fn an_undisturbed_leader_stays_once_the_first_elections_are_over() {
    let election = |faults| exercise("election", 3, "", "checks = ['leader-stays']", faults);
    terms(&[500, 4_000]);
    assert_eq!(fails(&election(""), "n1 does not stay the leader of term 1."), 4 * SECOND);
    assert_eq!(verdict(&election("{ at = '2 s', do = { heal = [] } }")), None);
    assert_eq!(verdict(&exercise("election", 3, "", "", "")), None);
    for starts_ms in [&[500, 1_500, 2_900][..], &[2_900, 3_100, 4_200]] {
        terms(starts_ms);
        assert_eq!(verdict(&election("")), None);
    }
}

#[test]
fn a_store_has_one_leader_per_term_if_the_exercise_says_so() {
    engine(|_| {
        |input: &Value| {
            if input["message"].is_null() { json!({"show": {"role": "leader", "term": 1}}) } else { reply(input, json!({})) }
        }
    });
    assert_eq!(verdict(&exercise("lin-kv", 2, "write", "", "")), None);
    fails(&exercise("lin-kv", 2, "write", "checks = ['one-leader']", ""), "Term 1 has two leaders.");
}

/// A lock that saves each grant, and each release if it is careful.
fn lock(is_careful: bool) {
    engine(move |start| {
        let (mut holder, mut token) = (start["saved"][0].clone(), start["saved"][1].as_u64().unwrap_or(0));
        let mut waiting = Vec::new();
        move |input: &Value| {
            let (client, verb) = (&input["message"]["src"], input["message"]["body"]["type"].as_str());
            match verb {
                Some("acquire") if holder.is_null() => (holder, token) = (client.clone(), token + 1),
                Some("acquire") => return reply(input, json!({"type": "error", "code": 11})),
                Some(_) if holder == *client && is_careful => holder = Value::Null,
                Some(_) => {
                    holder = if holder == *client { Value::Null } else { holder.take() };
                    return reply(input, json!({}));
                }
                None => return if input["persisted"] == true { waiting.remove(0) } else { json!({}) },
            }
            waiting.push(reply(input, json!({"token": token})));
            json!({"save": [[holder, token]]})
        }
    });
}

#[test]
fn a_free_lock_is_granted_and_a_lock_that_may_be_held_need_not_be() {
    let ask = |ms: u64, client: u8, verb: &str| {
        format!("{{ at = '{ms} ms', do = {{ request = {{ client = 'client {client}', ask = '{verb} x', of = 'n0' }} }} }},")
    };
    let restart = "{ at = '500 ms', do = { crash = 'n0' } }, { at = '600 ms', do = { restart = 'n0' } },";
    let with_release = |ms| {
        let faults =
            [ask(100, 1, "acquire"), ask(200, 2, "release"), ask(ms, 1, "release"), restart.into(), ask(900, 2, "acquire")];
        exercise("lock", 1, "", "checks = ['free-lock-granted']", &faults.concat())
    };
    lock(true);
    assert_eq!(verdict(&with_release(300)), None);
    lock(false);
    fails(&with_release(300), "n0 refuses a free lock. No client has held it since 0.320 s");
    for lost_or_concurrent_ms in [550, 901] {
        assert_eq!(verdict(&with_release(lost_or_concurrent_ms)), None);
    }
}

/// Only n0 accepts writes, and it refuses them too in this period.
fn primary(refuses_ms: std::ops::Range<u64>) {
    engine(move |start| {
        let (is_primary, refuses_ms) = (start["id"] == "n0", refuses_ms.clone());
        move |input: &Value| match input.get("message") {
            Some(_) if is_primary && !refuses_ms.contains(&(input["now_us"].as_u64().unwrap() / MS)) => reply(input, json!({})),
            Some(_) => reply(input, json!({"type": "error", "code": 11})),
            None => json!({}),
        }
    });
}

#[test]
fn some_server_of_a_majority_serves_requests_after_the_quiet_time() {
    let crashed = |nodes: &[u8]| {
        let faults = String::from_iter(nodes.iter().map(|n| format!("{{ at = '2 s', do = {{ crash = 'n{n}' }} }},")));
        exercise("lin-kv", 3, "write", "checks = ['requests-resume']", &faults)
    };
    primary(2_000..5_000);
    assert_eq!(verdict(&crashed(&[2])), None);
    primary(2_000..9_000);
    assert_eq!(failure(&crashed(&[2])).and_then(|it| it.flaw.violated()), Some("requests-resume"));
    assert_eq!(verdict(&crashed(&[1, 2])), None);
}

#[test]
fn a_tests_states_differ_if_a_fault_has_excused_an_open_request_in_only_one() {
    engine(|_| |_: &Value| json!({}));
    let state = |design: &Value, pause_ms: u64| {
        let mut plan = exercise("lin-kv", 1, "write", "", "").plan;
        let faults =
            [(pause_ms, Action::Pause(NodeId(0))), (pause_ms + 10, Action::Resume(NodeId(0))), (600, Action::Heal(Vec::new()))];
        plan.faults = faults.map(|(ms, action)| PlannedAction { at_us: ms * MS, action }).into();
        plan.design = Some(design.to_string());
        let mut run = open(&plan).unwrap();
        play(&mut run, 650 * MS);
        run.state_fingerprint()
    };
    let mut design = json!({"workload": "lin-kv", "code": ""});
    assert_eq!(state(&design, 100), state(&design, 550));
    design["test"] = json!({"end_us": 9 * SECOND, "checks": ["requests-resume"]});
    assert_ne!(state(&design, 100), state(&design, 550));
}

#[test]
fn a_shortened_run_drops_the_demands_on_a_whole_run() {
    echo(|input, _| reply(input, json!({"echo": -1})));
    let design = failure(&exercise("echo", 1, "echo", "success = '100 %'\nmessages_per_operation = 5", "")).unwrap().plan.design;
    let design: Value = netsplit_json::parse(&design.unwrap()).unwrap();
    assert_eq!(design["test"], json!({"end_us": 9 * SECOND, "checks": []}));
}

#[test]
fn a_costly_run_passes_if_the_average_is_below_the_limit() {
    chatter(1);
    let quiet = "[[exercise.tests]]\nname = 'Down'\nfaults = [{ at = '1 s', do = { crash = 'n0' } }, { at = '1 s', do = { crash = 'n1' } }]\n[plan]\n";
    let passed = |limit: u32| {
        let text =
            text("echo", 2, "echo", &format!("seeds = 1\nmessages_per_operation = {limit}"), "").replace("[plan]\n", quiet);
        let mut grader = Grader::new(&file::read("exercise.toml", &text).unwrap().1, "").unwrap();
        while grader.work(&mut || false).unwrap() {}
        Vec::from_iter(grader.grade().tests.iter().map(|test| (test.passed, test.failure.is_some())))
    };
    assert_eq!([passed(25), passed(15)], [[(1, false), (1, false)], [(0, true), (1, false)]]);
}

#[test]
fn an_unknown_check_is_reported_with_the_known_ones() {
    let errors = file::read("exercise.toml", &text("echo", 1, "echo", "checks = ['leader-stay']", "")).unwrap_err();
    assert!(matches!(&errors[..], [error] if error.place.line == 4 && error.hint.contains("leader-stays")), "{errors:?}");
}
