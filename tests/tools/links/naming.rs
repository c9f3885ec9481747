//! Nodes with names and settings of their own, from the scenario's text to the sentences, and through files and links.

use netsplit_base::{Fingerprint, NodeId};
use netsplit_contract::inspect::{Scope, SystemInfo};
use netsplit_json::to_json;
use netsplit_scenario::{compile, toml};
use netsplit_share::{Link, Marks, SavedRun};
use netsplit_sim::plan::{Moment, Plan};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit as toolkit;
use netsplit_words::{self as words, Lang, Names};

const NODES: &str = r#"
[[plan.nodes]]
node = "S1"
name = "Ireland"
settings = { heartbeat_us = 40000 }
choices = { pre_vote = "off" }

[[plan.nodes]]
node = "S2"
name = "New York"

[[plan.pairs]]
from = "Ireland"
to = "new york"
both = true
settings = { max_inflight = 8 }
"#;

/// Raft, as if single nodes and pairs of them could have settings of their own, and one had names for its values.
fn info() -> SystemInfo {
    let scopes = &[("heartbeat_us", Scope::Node), ("pre_vote", Scope::Node), ("max_inflight", Scope::Pair)];
    SystemInfo { scopes, choices: &[("pre_vote", &["off", "on"])], ..*toolkit::info("raft").expect("Raft") }
}

/// The scenario of a crashed leader with named nodes.
fn scenario(nodes: &str) -> netsplit_scenario::schema::Scenario {
    let file = include_str!("../../../src/systems/raft/scenarios/leader-crash.toml");
    let text = file.replacen("[plan.generator]", &format!("{nodes}\n[plan.generator]"), 1);
    toml::parse("named.toml", &text).expect("it is a scenario")
}

fn plan() -> Plan {
    compile(&scenario(NODES), &info()).expect("it compiles").plan
}

/// The same with names alone: Raft itself has no settings for single nodes.
fn with_names() -> Plan {
    let mut plan = plan();
    plan.nodes.iter_mut().for_each(|own| own.settings.clear());
    plan.pairs.clear();
    plan
}

#[test]
fn a_scenario_gives_nodes_names_and_settings() {
    let plan = plan();
    let (ireland, york) = (NodeId(0), NodeId(1));
    assert_eq!((plan.setting_at(ireland, "heartbeat_us"), plan.setting_at(york, "heartbeat_us")), (Some(40_000), None));
    assert_eq!(plan.setting_at(ireland, "pre_vote"), Some(0));
    assert_eq!(plan.setting_between(york, ireland, "max_inflight"), Some(8));
    assert_eq!(plan.setting_between(york, NodeId(2), "max_inflight"), None);
}

#[test]
fn sentences_and_predicates_use_the_names() {
    let run = toolkit::open(&with_names()).expect("it opens");
    let names = Names::of(&*run);
    assert_eq!(words::node_name(Lang::En, NodeId(1), names.nodes), "New York");
    assert_eq!(words::node_name(Lang::De, NodeId(2), names.nodes), "S3");
    let text = "New-York.role = follower and 1 of Ireland, S3 with term >= 0";
    let predicate = netsplit_scenario::predicate::parse_for(text, run.naming(), run.info()).expect("a predicate");
    assert_eq!(netsplit_scenario::predicate::Shown { predicate: &predicate, cluster: &run.naming() }.to_string(), text);
}

#[test]
fn names_change_no_event() {
    let mut named = toolkit::open(&with_names()).expect("it opens");
    let mut plain = toolkit::open(&Plan { nodes: Vec::new(), ..with_names() }).expect("it opens");
    for _ in 0..500 {
        named.step(&mut NoTrace);
        plain.step(&mut NoTrace);
    }
    assert_eq!(named.run_fingerprint(), plain.run_fingerprint());
}

#[test]
fn saved_runs_and_links_keep_node_names() {
    let plan = plan();
    let saved = to_json(&SavedRun::new(plan.clone()));
    assert_eq!(SavedRun::from_json(&saved).expect("a saved run").plan, plan);
    let cursor = Moment::default();
    let (fingerprint, marks) = (Fingerprint(0), Marks::default());
    let link =
        Link { scenario: None, plan, branch: None, cursor, behaviour: info().behaviour, fingerprint, marks, moves: Vec::new() };
    assert_eq!(Link::unpack(&link.pack().expect("it fits")).expect("a link").plan, link.plan);
}

#[test]
fn invalid_node_names_and_settings_are_refused_with_their_position() {
    let wrong = |from: &str, to: &str| {
        let wrong = compile(&scenario(&NODES.replace(from, to)), &info()).err().unwrap_or_else(|| panic!("{to} is accepted"));
        wrong.iter().map(|wrong| format!("{wrong}")).collect::<Vec<_>>().join("\n")
    };
    for (from, to, place) in [
        ("\"New York\"", "\"ireland\"", "plan.nodes"),
        ("\"New York\"", "\"S4\"", "plan.nodes"),
        ("max_inflight", "heartbeat_us", "plan.pairs[0].settings.heartbeat_us"),
        ("\"off\"", "\"of\"", "plan.nodes[0].choices.pre_vote"),
        ("\"new york\"", "\"Paris\"", "plan.pairs[0].to"),
    ] {
        let told = wrong(from, to);
        assert!(told.contains(place), "{to}: {told}");
    }
    // The system itself has no such settings, and says so.
    assert!(toolkit::open(&plan()).err().expect("a refusal").message.contains("cannot be set here"));
}
