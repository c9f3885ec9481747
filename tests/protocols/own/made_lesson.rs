//! A run of the user's code becomes a lesson too.

use crate::own::kit::{engine, plan};
use crate::support::lab::{lab_at, seek};
use crate::support::scenarios::from_toml;
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_json::{Value, json};
use netsplit_lab::rows::{LessonForm, MadeLesson};
use netsplit_lab::verification::{VerifyOptions, verify_file};
use netsplit_scenario::verify;
use netsplit_sim::plan::{Action, Cut};

fn ping(input: &Value) -> Value {
    let wake_us = (input["now_us"].as_u64().unwrap() / 50_000 + 1) * 50_000;
    if input.get("message").is_some() {
        return json!({"wake_us": wake_us});
    }
    json!({"wake_us": wake_us, "send": [{"dest": "n0", "body": {"type": "ping"}}]})
}

#[test]
fn random_faults_become_a_lesson_whose_code_runs_only_on_request() {
    engine(|_| ping);
    for seed in 0..3 {
        let mut draws = Sequence::new(seed, Purpose::Backoff, 0);
        let mut lab = lab_at(plan("echo", 3, 0), 100_000);
        for node in (0..3).map(NodeId) {
            let faults = [Action::Crash(node), Action::Pause(node), Action::Cut(Cut::Isolate(node))];
            lab.act(draws.pick(&faults).unwrap().clone()).unwrap();
            let at_us = lab.cursor().at_us + draws.range(1, 300_000);
            seek(&mut lab, at_us);
        }
        let file = MadeLesson::of(&lab, &LessonForm::default()).unwrap().file;
        assert_eq!(verify(&from_toml(&file)).unwrap().fingerprint, lab.run().session().fingerprint(), "{file}");
        assert_eq!(verify_file("", &file, VerifyOptions::default()).unwrap().skipped, Some("code"));
        let result = verify_file("", &file, VerifyOptions { run_code: true, max_events: None }).unwrap();
        assert!(result.passed && result.checks > 3, "{result:?}");
    }
}
