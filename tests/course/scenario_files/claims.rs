//! A condition can say whatever the lab shows, and `verify` fails for one that checks nothing.

use super::{PLAN, errors};
use crate::support::cases::one_in;
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_lab::verification::{Verification, VerifyOptions, needs_engine, verify_file};
use netsplit_scenario::schema::Time;
use netsplit_scenario::{compile, library, predicate};
use netsplit_sim::trace::NoTrace;
use netsplit_timeline::Watch;
use netsplit_toolkit as toolkit;
use netsplit_words::{self as words, Lang, Names};
use std::collections::BTreeSet;

/// S2 ends with the vector (1, 1, 0).
const CLOCK: &str = "system = 'clock'\n[plan]\ncluster = { servers = 3, clients = 0 }\nend = '1 s'
faults = [{ at = '100 ms', do = { system = { verb = 'send', node = 'S1', args = [2] } } }]\n";
const LOCK: &str = "system = 'lock'\n[plan]\ncluster = { servers = 3, clients = 1 }\nend = '1 s'
operations = [{ at = '10 ms', client = 'c1', ask = 'acquire x' }, { at = '500 ms', client = 'c1', ask = 'release x' }]\n";
const READ: &str = "system = 'raft'\n[plan]\ncluster = { servers = 3, clients = 1 }\nend = '1 s'
operations = [{ at = '500 ms', client = 'c1', ask = 'get x' }]\n";

fn expecting(plan: &str, claim: &str) -> String {
    format!("{plan}[[expect]]\nthat = '''{claim} '''\n")
}

#[track_caller]
fn verified(text: &str) -> Verification {
    let result = verify_file("a.toml", text, VerifyOptions::default()).unwrap();
    assert!(result.errors.is_empty(), "{text}{result:?}");
    result
}

#[test]
fn a_claim_that_checks_nothing_fails() {
    for (plan, claim, reason) in [
        (PLAN, "no server with write-pause > 100 ms", "no node has a value for `write-pause`"),
        (PLAN, "not S3.write-pause <= 1 s", "`write-pause`"),
        (PLAN, "at most 1 server with write-pause > 1 s and time >= 1 ms", "`write-pause`"),
        (PLAN, "not (all servers: write-pause > 1 s or S2.term = 99)", "`write-pause`"),
        (PLAN, "no server with stored.typo = 7", "`stored.typo`"),
        (PLAN, "all servers: stored.typo = missing", "named the key `typo`"),
        (PLAN, "all operations ok", "no operations"),
        (PLAN, "0 servers with role = leader", "0 is always true"),
        (PLAN, "at most 3 servers with role = leader", "cannot exceed 3"),
        (PLAN, "all servers: term >= 0", "true whatever the run does"),
        (PLAN, "no server with term < 0", "true whatever the run does"),
        (PLAN, "S2.role = follower or S2.role != follower", "true whatever the run does"),
        (PLAN, "time >= 1 ms", "only about the time"),
        (PLAN, "time >= 0 s", "only about the time"),
        (PLAN, "S2.term = 99 or time >= 0 s", "true whatever the run does"),
        (PLAN, "S2.term < 5 s", "not a time"),
        (PLAN, "S2.role > candidate", "does not suit"),
        (PLAN, "S2.store != S3.store", "`S3.store` is compared as text"),
        (CLOCK, "S2.vector != (1, 1)", "is `(1, 1, 0)`"),
        (CLOCK, "not S2.vector = empty", "does not suit"),
        (CLOCK, "S2.vector < 5", "does not suit"),
        (LOCK, "no server with role = holder", "a role of clients"),
        (LOCK, "no server with believes = yes", "client 1 has one"),
        (LOCK, "not S1.holder = c1", "`holder`"),
    ] {
        let result = verified(&expecting(plan, claim));
        assert!(!result.passed && result.failures.len() == 1, "{claim}: {result:?}");
        assert!(result.failures[0].to_string().contains(reason), "{claim}: {result:?}");
        assert_eq!(result.failures[0].place.line as usize, plan.lines().count() + 2);
    }
}

#[test]
fn a_goal_may_leave_the_end_to_the_steps() {
    let result = verified(&format!("goal = 'time >= 0 s'\n{PLAN}[[steps]]\ntext = 'Wait'\nuntil = 'event raft.becomes-leader'"));
    assert!(result.passed, "{result:?}");
}

#[test]
fn every_place_of_a_condition_gets_its_failure() {
    let text = format!(
        "goal = '? and time >= 900 ms'\n{PLAN}[[steps]]\ntext = 'Wait'\nuntil = '100 ms after ?'
[story]\nhappened_if = '?'\ncaptions = [\n'First',\n{{ text = 'Second', claim = '?' }},\n]
[[expect]]\nwhen = '?'\nthat = '?'"
    );
    let result = verified(&text.replace('?', "no server with write-pause > 1 s"));
    let marked = (1..).zip(text.lines()).filter(|(_, line)| line.contains('?'));
    let mut failed: Vec<u32> = result.failures.iter().map(|failure| failure.place.line).collect();
    failed.dedup();
    assert_eq!(failed, marked.map(|(n, _)| n).collect::<Vec<u32>>(), "{result:?}");
}

#[test]
fn a_true_claim_passes_in_silence_in_any_spelling() {
    let vectors = ["(1, 1, 0)", "[1,1,0]", "<1, 1, 0>", "⟨1 1 0⟩", "1, 1, 0", "'(1,1,0)'", "\"1;1;0\"", "{\"S2\": 1, S1:1}"];
    let spellings = vectors.map(|vector| format!("(exactly 1 server with vector = {vector}, events = 1)")).join(" and ");
    for (plan, claim) in [
        (CLOCK, spellings.as_str()),
        (CLOCK, "S2.vector < (1, 10, 0) and S2.vector >= (1, 0, 0) and S2.vector != (1, 1, 1)"),
        (CLOCK, "not S2.vector < (2, 0, 0) and not S2.vector > (0, 0, 1)"),
        (CLOCK, "S2.concurrent != [S1, S3] and S2.vector != missing and event clock.receives and S2.lamport = 2"),
        (READ, "all servers: write-pause = missing, stored.x = missing"),
        (PLAN, "event world.crashed or not S1.write-pause > 1 s"),
        (LOCK, "no client with role = holder"),
    ] {
        let result = verified(&expecting(plan, claim));
        assert!(result.passed && result.notices.is_empty(), "{claim}: {result:?}");
    }
}

#[test]
fn a_value_does_not_swallow_a_mistake() {
    for (claim, error) in [
        ("S2.vector = (1, 1, 0", "never closed"),
        ("S2.vector = (1, 1, 0) S1.events = 1", "found `S1.events`"),
        ("S2.vector = (1, 1, 0) && S1.events = 1", "`&`"),
        ("no server with vector = 1, 1, 0, evnts = 1", "`evnts`"),
        ("S2.after = [S1, S9]", "`S9`"),
        ("S2.events = (1, 2)", "is never"),
    ] {
        let found = errors(&expecting(CLOCK, claim));
        assert!(found[0].contains(error), "{claim}: {found:?}");
    }
}

#[test]
fn a_failed_claim_is_quoted_with_what_was_found() {
    for (claim, found) in
        [("S3.write-pause > 1500 ms", "S3 has no write-pause"), ("no event world.crashed", "1 x event world.crashed")]
    {
        let failure = verified(&expecting(PLAN, claim)).failures.remove(0);
        assert_eq!(failure.message, format!("expectation 1 at 1.000 s: not true: {claim} (found: {found})"));
    }
}

#[test]
fn a_failed_comparison_of_two_fields_says_why() {
    let failure = verified(&expecting(CLOCK, "S2.vector > S1.vector")).failures.remove(0);
    assert!(failure.message.contains("`S1.vector` is compared as text"), "{}", failure.message);
}

#[test]
fn every_field_equals_what_the_lab_prints() {
    let mut wrong = BTreeSet::new();
    let mut forms = BTreeSet::new();
    for scenario in library::all().iter() {
        let plan = compile(scenario, toolkit::info(&scenario.system).unwrap()).unwrap().plan;
        if needs_engine(&plan) || plan.second.is_some() || plan.cluster.nodes() > 12 {
            continue;
        }
        let mut run = toolkit::open(&plan).unwrap();
        for events in one_in(3, [30, 60, 100, 150, 500, 1_200]) {
            while run.executed() < events && run.step(&mut NoTrace).is_some() {}
            for claim in printed_claims(&*run) {
                let is_new_form = forms.insert((run.info().id, claim.replace(char::is_numeric, "")));
                if is_new_form && !is_true(&claim, &*run) {
                    wrong.insert(claim);
                }
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

fn is_true(claim: &str, run: &dyn Run) -> bool {
    predicate::parse_in(claim, run).is_ok_and(|parsed| Watch::new(parsed).holds(run, run.now_us()))
}

/// For each field of each node, the claim that it has its value, with and without quotes.
fn printed_claims(run: &dyn Run) -> Vec<String> {
    let mut claims = Vec::new();
    for node in run.nodes() {
        let mut seen = BTreeSet::new();
        let fields = node.fields.iter().map(|field| (field.key.rsplit('.').next().unwrap(), field.value.clone()));
        for (name, value) in fields.chain([("role", FieldValue::Word(node.role.key))]) {
            let shown = match value {
                // A panel shortens these, and a failure prints them in full.
                FieldValue::DurationUs(us) => Time { us }.to_string(),
                FieldValue::Nodes(nodes) if nodes.len() > 3 => {
                    Vec::from_iter(nodes.iter().map(|id| run.naming().name(*id))).join(", ")
                }
                value => words::field_value(Lang::En, &value, &Names::of(run)),
            };
            if !seen.insert(name) {
                continue;
            }
            let field = format!("{}.{name}", run.cluster().name(node.id));
            claims.push(format!("{field} = \"{shown}\""));
            if !shown.is_empty() {
                claims.push(format!("{field} = {shown} and not ({field} != {shown})"));
            }
        }
    }
    claims
}
