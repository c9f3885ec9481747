//! Exercises: their format, their judge, shrinking, the explorer and the command line.

use super::kit::{self, reply};
use crate::support::command::netsplit_command;
use crate::support::scenarios::from_toml;
use netsplit_contract::program::with_code;
use netsplit_json::{Value, json};
use netsplit_scenario::exercise::{FailingRun, Grade, Grader, Shortener, Untestable};
use netsplit_scenario::{file, library, write};
use netsplit_search::{Bounds, Coordinator, Explorer, Gap, Goal, Method, Query, Searcher, Seeds, Worker};
use netsplit_sim::plan::{Action, Moment, Plan};
use netsplit_toolkit as toolkit;
use std::collections::BTreeSet;

const EXERCISE: &str = r#"system = "own"
[exercise]
goal = "Pass."
follows = "store/one-partition"
seeds = 4
messages_per_operation = 20
[[exercise.tests]]
name = "No faults"
success = "100 %"
[[exercise.tests]]
name = "Faults"
random = [{ fault = "partition" }]
during = "500 ms to 4 s"
[plan]
cluster = { servers = 3, clients = 1 }
end = "9 s"
generator = { from = "500 ms", until = "4 s", every = "200 ms", keys = 1, mix = { broadcast = 3, read = 1 } }
[plan.design]
workload = "broadcast"
code = ""
"#;

/// Broadcast that saves a value before it replies. Without an interval, it passes each value on once.
fn broadcast(interval_us: Option<u64>) {
    kit::engine(move |start| {
        let numbers = |list: &Value| Vec::from_iter(list.as_array().into_iter().flatten().filter_map(Value::as_u64));
        let peers = Vec::from_iter(start["ids"].as_array().unwrap().iter().filter(|id| **id != start["id"]).cloned());
        let (mut seen, mut unanswered) = (BTreeSet::from_iter(numbers(&start["saved"])), Vec::<Value>::new());
        move |input: &Value| {
            let gossip =
                |values: Value| peers.iter().map(move |to| json!({"dest": to, "body": {"type": "gossip", "values": values}}));
            let body = &input["message"]["body"];
            seen.extend(numbers(&body["values"]).into_iter().chain(body["message"].as_u64()));
            let mut answer = match body["type"].as_str() {
                Some("broadcast") => {
                    unanswered.push(input.clone());
                    json!({"save": [seen], "send": Vec::from_iter(gossip(json!([body["message"]])))})
                }
                Some("read") => reply(input, json!({"messages": seen})),
                _ if input["persisted"] == true => reply(&unanswered.remove(0), json!({})),
                _ if input["wake"] == true => json!({"send": Vec::from_iter(gossip(json!(seen)))}),
                _ => json!({}),
            };
            if let Some(interval_us) = interval_us {
                answer["wake_us"] = (input["now_us"].as_u64().unwrap() + 1).next_multiple_of(interval_us).into();
            }
            answer
        }
    });
}

fn starter() {
    broadcast(None);
}

fn solution() {
    broadcast(Some(500_000));
}

fn grade(text: &str, is_sliced: bool) -> Grade {
    let mut grader = Grader::new(&from_toml(text), "").unwrap();
    while !grader.grade().is_complete() {
        assert!(!grader.grade().passed());
        grader.work(&mut || is_sliced).unwrap();
    }
    grader.grade().clone()
}

fn shortest(text: &str, seed: u64) -> Result<FailingRun, Untestable> {
    Ok(Shortener::new(&from_toml(text), "", 1, seed)?.work(&mut || false)?.expect("nothing interrupts it"))
}

#[test]
fn the_starter_fails_only_under_faults_in_slices_of_any_size() {
    starter();
    let found = grade(EXERCISE, false);
    assert_eq!((found.passed(), found.tests[0].passed, found.tests[1].passed), (false, 4, 0));
    assert_eq!(found.tests[1].failure.as_ref().map(|(seed, flaw)| (*seed, flaw.violated())), Some((1, Some("values-spread"))));
    assert_eq!(found, grade(EXERCISE, true));
}

#[test]
fn every_kind_of_fault_varies_with_the_seed_and_is_repaired() {
    for kind in ["loss", "duplicate", "reorder", "partition", "isolate", "crash", "crash-all", "pause", "clock-jump"] {
        let text = EXERCISE.replace("fault = \"partition\"", &format!("fault = \"{kind}\""));
        solution();
        assert!(grade(&text, false).passed(), "{kind}");
        // This run ends before the final reads, so it fails as a whole and keeps all its faults.
        let faults = |seed| shortest(&text.replace("9 s", "5 s"), seed).unwrap().plan.faults;
        assert!(!faults(1).is_empty() && faults(1) != faults(2), "{kind}");
        assert!(faults(1).iter().all(|fault| (500_000..=4_000_000).contains(&fault.at_us)), "{kind}");
    }
}

#[test]
fn too_many_messages_too_few_successes_and_undecided_checks_do_not_pass() {
    solution();
    let property = |grade: &Grade, test: usize| grade.tests[test].failure.as_ref()?.1.violated();
    let costly = grade(&EXERCISE.replace("operation = 20", "operation = 2"), false);
    assert!(!costly.passed() && !costly.is_within_limit() && property(&costly, 0) == Some("few-messages"));
    let unavailable = grade(&EXERCISE.replace("\"partition\" }]", "\"crash-all\" }]\nsuccess = \"90 %\""), false);
    assert_eq!(property(&unavailable, 1), Some("enough-succeed"));
    let undecided = grade(&EXERCISE.replace("9 s", "5 s"), false);
    assert_eq!(property(&undecided, 0), Some("values-spread"));
    kit::engine(|_| |_: &Value| json!({}));
    assert!(grade(EXERCISE, false).tests.iter().all(|test| test.passed == 0));
    let mut waiting = Grader::new(&from_toml(EXERCISE), kit::REFUSED).unwrap();
    assert!(matches!(waiting.work(&mut || false), Err(Untestable::Waits)));
}

#[test]
fn a_failure_shrinks_to_one_request_and_one_healed_partition_which_a_solution_survives() {
    starter();
    let FailingRun { plan, at_us, .. } = shortest(EXERCISE, 1).unwrap();
    let faults = Vec::from_iter(plan.faults.iter().map(|fault| &fault.action));
    assert!(matches!(faults[..], [Action::Cut(_), Action::Heal(_)]), "{faults:?}");
    assert_eq!((plan.workload.operations.len(), &plan.workload.generator), (1, &None));
    let violations = || {
        let mut run = toolkit::open(&plan).unwrap();
        kit::play(&mut run, at_us);
        run.violation_count()
    };
    assert_eq!(violations(), 1);
    solution();
    assert_eq!(violations(), 0);
    assert!(matches!(shortest(EXERCISE, 1), Err(Untestable::Passes)));
}

#[test]
fn a_test_with_more_servers_keeps_the_requests_at_the_client() {
    let text = EXERCISE.replace("name = \"Faults\"", "name = \"Faults\"\nservers = 5");
    let text = text.replace("[plan.design]", "operations = [{ at = '1 s', client = 'client 1', ask = 'read x' }]\n[plan.design]");
    solution();
    assert!(grade(&text, false).passed());
    // This run ends before the final reads, so it fails as a whole and keeps its requests.
    let plan = shortest(&text.replace("9 s", "5 s"), 1).unwrap().plan;
    assert_eq!((plan.cluster.servers, plan.workload.operations[0].client.index()), (5, 5));
    assert_eq!(from_toml(&text).plan.cluster.servers, 3);
}

#[test]
fn only_an_exercise_that_asks_for_them_gets_the_tests_of_earlier_stages() {
    let count = |keys: &str| Grader::new(&from_toml(&EXERCISE.replace("seeds = 4", keys)), "").unwrap().grade().tests.len();
    let written = |id| library::find(id).unwrap().exercise.as_ref().unwrap().tests.len();
    assert_eq!(count("continues = 'own/raft-log'"), 2);
    assert_eq!(
        count("continues = 'own/raft-log'\nearlier_tests = true"),
        2 + written("own/raft-log") + written("own/raft-election")
    );
}

#[test]
fn each_server_gets_the_final_requests_with_a_value_of_its_own() {
    kit::engine(|_| |_: &Value| json!({}));
    let workload = shortest(&EXERCISE.replace("seeds = 4", "final_requests = ['broadcast x 7']"), 0).unwrap().plan.workload;
    let requests = workload.operations.iter().map(|it| (it.at_us, it.operation.target.unwrap().0, it.operation.args[0]));
    assert_eq!(Vec::from_iter(requests), [(8_500_000, 0, 7), (8_500_000, 1, 8), (8_500_000, 2, 9)]);
    assert!(workload.generator.is_none());
}

#[test]
fn mistakes_are_reported_at_their_lines() {
    for (right, wrong, line, message) in [
        ("one-partition", "one-partiton", 4, "no built-in scenario"),
        ("seeds = 4", "earlier_tests = true", 5, "no earlier stage"),
        ("seeds = 4", "final_requests = ['read']", 5, "is not an operation"),
        ("seeds = 4", "seeds = 0", 5, "from 1 to 100"),
        ("\"Faults\"", "\"\"", 11, "no name"),
        ("\"partition\"", "\"partiton\"", 12, "unknown kind of fault"),
        ("\"partition\"", "\"crash\", chance = \"5 %\"", 12, "takes no probability"),
        ("servers = 3", "servers = 1", 12, "needs links"),
        ("during = \"500 ms to 4 s\"", "servers = 1", 12, "needs links"),
        ("during = \"500 ms to 4 s\"", "servers = 10", 13, "servers"),
        ("500 ms to 4 s", "1 s to 40 s", 13, "beyond the end"),
        ("during = \"500 ms to 4 s\"", "faults = [{ at = \"1 s\", do = { crash = \"n7\" } }]", 13, "n7"),
        ("[exercise]", "steps = [{ text = \"Wait\", until = \"after 1 s\" }]\n[exercise]", 2, "has no `steps`"),
    ] {
        let errors = file::read("exercise.toml", &EXERCISE.replace(right, wrong)).unwrap_err();
        assert!(matches!(&errors[..], [error] if error.place.line == line && error.message.contains(message)), "{errors:?}");
    }
    let other = "system = 'raft'\nexercise = { goal = 'Pass.' }\nplan = { cluster = { servers = 3 }, end = '1 s' }";
    assert_eq!(file::read("other.toml", other).unwrap_err()[0].message, "raft does not run your code");
}

#[test]
fn an_exercise_is_written_back_also_with_other_code() {
    for scenario in library::all().iter().filter(|scenario| scenario.exercise.is_some()) {
        assert_eq!(&file::read("again.toml", &write::lesson(scenario)).unwrap().0, scenario);
    }
    let (scenario, compiled) = file::read("exercise.toml", EXERCISE).unwrap();
    for code in ["\n// \\n \"a\"\n\tb\n", "a\n'''\n", "a\r\nb", "a\n'b'"] {
        let plan = Plan { seed: 9, ..with_code(&compiled.plan, code) };
        let saved = from_toml(&write::run(&plan, Some(&scenario), 0).unwrap());
        assert_eq!((saved.plan, &saved.lesson.exercise), (plan, &compiled.lesson.exercise));
    }
}

fn query(method: Method) -> Query {
    Query { plan: from_toml(EXERCISE).plan, from: Moment::default(), goal: Goal::AnyViolation, method }
}

fn guided(varies: bool) -> Query {
    query(Method::Guided(Seeds { range: 0..2, shard: (1, 1), varies }))
}

/// Searches on this thread, which has the engine.
fn explore(query: &Query) -> Explorer {
    let (mut explorer, mut searcher) = (Explorer::new(query).unwrap(), Searcher::new(query).unwrap());
    while let Some(task) = explorer.next_task() {
        searcher.begin(task);
        explorer.report(searcher.work(&mut || false).unwrap());
    }
    explorer
}

#[test]
fn the_guided_search_breaks_the_starter_and_not_a_solution() {
    for varies in [false, true] {
        starter();
        let found = explore(&guided(varies)).finding().expect("a lost value").clone();
        assert_eq!(found.property.as_deref(), Some("values-spread"));
        assert!(found.is_minimal && found.plan.interventions.len() <= 4, "{found:?}");
        solution();
        assert_eq!(explore(&guided(varies)).finding(), None);
    }
    let waiting = Query { plan: with_code(&from_toml(EXERCISE).plan, kit::REFUSED), ..guided(false) };
    assert_eq!(Explorer::new(&waiting).err().map(|error| error.code), Some("code-waits"));
}

#[test]
fn the_systematic_search_finds_a_repeated_id_and_does_not_claim_to_be_complete() {
    kit::engine(|_| |input: &Value| if input["message"].is_null() { json!({}) } else { reply(input, json!({"id": 1})) });
    let plan = from_toml(&EXERCISE.replace("broadcast = 3, read = 1", "generate = 1").replace("broadcast", "unique-ids")).plan;
    let explorer = explore(&Query { plan, ..query(Method::Systematic(Bounds { depth: 8, crashes: 0, ..Bounds::default() })) });
    assert_eq!(explorer.finding().and_then(|found| found.property.as_deref()), Some("distinct-ids"));
    assert!(explorer.progress().gaps.contains(&Gap::Clocks));
}

#[test]
fn the_command_line_skips_or_refuses_code_and_says_what_to_use() {
    let netsplit = |words: &[&str]| netsplit_command().args(words).output().unwrap();
    let temporary = tempfile::tempdir().unwrap();
    let (template, folder) = ("src/systems/own/lab/template.toml", temporary.path().to_str().unwrap());
    let link = String::from_utf8(netsplit(&["link", template]).stdout).unwrap();
    for (words, status) in [
        (&["verify", "own/broadcast", template][..], 0),
        (&["pictures", folder, "own/broadcast"], 0),
        (&["run", "own/broadcast"], 2),
        (&["run", "--link", link.trim()], 2),
        (&["svg", template], 2),
        (&["link", template, "--at", "1s"], 2),
        (&["explore", "own/broadcast"], 2),
        (&["explore", "--system", "own"], 2),
    ] {
        let output = netsplit(words);
        let notice = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(status) && output.stdout.is_empty() && notice.contains("npm"),
            "{words:?}: {notice}"
        );
    }
    assert!(std::path::Path::new(folder).join("own-broadcast.teaser.light.svg").exists());
}
