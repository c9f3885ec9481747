//! Verifying a file without the command line, and the spellings that authors try first.

use super::{PLAN, errors, read};
use netsplit_lab::verification::{VerifyOptions, verify_file};

const STORE: &str = "system = 'store'\n[plan]\ncluster = { servers = 3, clients = 2 }\nend = '1 s'\n";

#[test]
fn each_failure_has_its_sentence_and_its_line() {
    let steps = "[[steps]]\ntext = 'Wait'\nuntil = 'after 1 ms'\n[[steps]]\ntext = 'Wait'\nuntil = '1 operation fail'\n";
    let expect = "[[expect]]\nthat = 'S1.status = crashed'\n[[expect]]\nthat = 'S2.term = 99'\n";
    let result = verify_file("a.toml", &format!("{PLAN}{steps}{expect}"), VerifyOptions::default()).unwrap();
    let failures: Vec<String> = result.failures.iter().map(ToString::to_string).collect();
    assert!(!result.passed);
    assert_eq!(failures[0], "a.toml:12:9: step: Wait: never became true: 1 operation fail (found at the end: 0 operations fail)");
    assert_eq!(
        failures.last().unwrap(),
        "a.toml:16:8: expectation 2 at 1.000 s: not true: S2.term = 99 (found: S2 has term = 2)"
    );
}

#[test]
fn a_failure_of_the_fix_points_to_the_fix() {
    let fix =
        "[fix]\nlabel = 'Again'\nhappened = 'No crash.'\nplan = { faults = [] }\nexpect = [{ that = 'S1.status = crashed' }]";
    let result = verify_file("a.toml", &format!("{PLAN}{fix}"), VerifyOptions::default()).unwrap();
    assert_eq!(Vec::from_iter(result.failures.iter().map(|failure| failure.place.line)), [11], "{result:?}");
}

#[test]
fn a_limit_skips_only_a_long_run() {
    let options = VerifyOptions { run_code: false, max_events: Some(5_000) };
    assert_eq!(verify_file("", PLAN, options).unwrap().skipped, None);
    assert_eq!(verify_file("", &PLAN.replace("1 s", "240 h"), options).unwrap().skipped, Some("length"));
}

#[test]
fn settings_take_named_values() {
    let plan = read(&format!("{STORE}settings = {{ mode = 'ap', w = 2 }}")).plan;
    assert_eq!(plan, read(&format!("{STORE}settings = {{ w = 2 }}\nchoices = {{ mode = 'ap' }}")).plan);
    assert!(errors(&format!("{STORE}settings = {{ mode = 'xy' }}"))[0].starts_with("a.toml:5:21: mode cannot be `xy`"));
    assert!(errors(&format!("{STORE}settings = {{ w = 'two' }}"))[0].starts_with("a.toml:5:18: w takes a number"));
}

#[test]
fn a_field_may_follow_the_full_name_of_a_client() {
    let goal = |condition: &str| read(&format!("goal = '{condition}'\n{STORE}")).lesson.goal;
    assert_eq!(goal("client 2.read = 7"), goal("c2.read = 7"));
    assert!(errors(&format!("goal = 'client 3.read = 7'\n{STORE}"))[0].contains("no node is named `client 3`"));
}
