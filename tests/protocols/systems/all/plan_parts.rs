//! Each part of a plan does what it says, or gets a notice or a true refusal.

use crate::support::lab::lab_at;
use crate::support::scenarios::{from_toml, plan_of};
use netsplit_base::RunSide;
use netsplit_base::time::SECOND;
use netsplit_lab::file_notices::ScenarioSource;
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::inspect::settings::RunSettings;
use netsplit_lab::playback::Playback;
use netsplit_lab::requests::form::RequestForms;
use netsplit_scenario::file;
use netsplit_scenario::verify::verify;
use netsplit_share::{SavedRun, link_text};

fn plan(system: &str, servers: u16, rest: &str) -> String {
    format!("system = '{system}'\n[plan]\ncluster = {{ servers = {servers}, clients = 1 }}\nend = '3 s'\n{rest}\n")
}

fn asks(system: &str, servers: u16, ask: &str) -> String {
    plan(system, servers, &format!("operations = [{{ at = '1 s', client = 'c1', ask = '{ask}' }}]"))
}

fn notices(text: &str) -> String {
    let (written, compiled) = file::read("test.toml", text).expect("it opens");
    let origin = ScenarioSource::File { name: "test.toml".into(), text: text.into(), written: Box::new(written) };
    origin.without_effect(&compiled).into_iter().map(|row| format!("{}: {}", row.path, row.text)).collect()
}

fn refusal(text: &str) -> String {
    let Err(errors) = file::read("test.toml", text) else { panic!("accepted: {text}") };
    errors[0].to_string()
}

fn played(text: &str) -> Playback {
    lab_at(from_toml(text).plan, 3 * SECOND)
}

fn last_request(text: &str) -> String {
    played(text).run().session().run().operations(1).remove(0).request
}

fn ends_with(text: &str, condition: &str) -> bool {
    verify(&from_toml(&format!("{text}\n[[expect]]\nthat = '{condition}'"))).expect("it runs").passed()
}

#[test]
fn a_request_that_the_settings_ignore_gets_a_notice() {
    let ap = "choices = { mode = 'ap' }";
    for (text, remedy) in [
        (asks("router", 8, "weigh Ireland 0"), "choices = { policy = 'weighted' }"),
        (asks("store", 3, "put x 7 3"), ap),
        (asks("store", 3, "get x 1"), ap),
        (asks("store", 3, "add x 1"), ap),
        (asks("store", 3, "get x").replace("ask =", "of = 'S2', ask ="), ap),
    ] {
        assert!(notices(&text).starts_with("plan.operations[0]"), "{text}");
        assert_eq!(notices(&(text + remedy)), "");
    }
    assert_eq!(notices(&asks("store", 3, "put x 7 0")), "");
    assert!(notices(&asks("region", 6, "book 07a 1")).contains("spelling"));
}

#[test]
fn a_redrive_without_a_dead_letter_queue_gets_a_notice() {
    let text = plan("bus", 0, "faults = [{ at = '1 s', do = { system = { verb = 'redrive', node = 'Bus' } } }]");
    assert_eq!(notices(&text), "");
    assert!(notices(&(text + "settings = { dead_letters = false }")).contains("no dead-letter queue"));
}

#[test]
fn an_ignored_quorum_is_not_told_and_the_form_warns_of_it() {
    let text = asks("store", 3, "put x 7 3");
    assert_eq!(last_request(&text), "put x 7");
    let form = RequestForms::of(played(&text).run()).form_for("put").expect("a form");
    assert!(form.verb_notice.is_none() && form.number_notice.is_some() && form.target_notice.is_some());
    assert_eq!(last_request(&(text + "choices = { mode = 'ap' }")), "put x 7 (W=3)");
    assert!(RequestForms::of(lab_at(plan_of("router/play"), 0).run()).form_for("weigh").expect("a form").verb_notice.is_some());
}

#[test]
fn a_value_that_another_replaces_gets_a_notice() {
    let own = "{ node = 'S1', settings = { heartbeat_us = 9000 } }";
    for (rest, path) in [
        ("settings = { reads = 1 }\nchoices = { reads = 'lease' }".to_owned(), "plan.settings.reads"),
        ("choices = { reads = 'lease' }\nsettings = { reads = 'log' }".to_owned(), "plan.settings.reads"),
        (format!("settings = {{ heartbeat_us = 8000 }}\nnodes = [{own}]"), "plan.settings.heartbeat_us"),
        (format!("nodes = [{own}, {own}]"), "plan.nodes[0].settings.heartbeat_us"),
    ] {
        assert!(notices(&plan("raft", 1, &rest)).starts_with(path), "{rest}");
    }
    assert_eq!(notices(&plan("raft", 2, &format!("settings = {{ heartbeat_us = 8000, reads = 'log' }}\nnodes = [{own}]"))), "");
}

#[test]
fn a_request_names_a_region_as_its_file_does() {
    for name in ["deep blue", "Deep-Blue", "S4", "Ireland"] {
        let text = asks("router", 8, &format!("fail {name} 50")) + "nodes = [{ node = 'S4', name = 'deep blue' }]";
        assert_eq!(last_request(&text), "fail deep-blue 50");
    }
    assert!(!refusal(&asks("router", 8, "drain red")).contains("one of pay"));
}

#[test]
fn the_server_with_the_shortest_timeout_leads() {
    for (system, mode) in [("raft", ""), ("paxos", "choices = { mode = 'multi' }")] {
        for server in ["S1", "S2", "S3"] {
            let own = "settings = { election_timeout_us_min = '80 ms', election_timeout_us_max = '90 ms' }";
            let text = plan(system, 3, &format!("{mode}\nnodes = [{{ node = '{server}', {own} }}]"));
            assert!(ends_with(&text, &format!("{server}.role = leader")), "{text}");
        }
    }
}

#[test]
fn a_slower_server_votes_for_the_next_in_line_which_keeps_its_timeout_after_a_restart() {
    let rest = "nodes = [
        { node = 'S2', settings = { election_timeout_us_min = '700 ms', election_timeout_us_max = '750 ms' } },
        { node = 'S3', settings = { election_timeout_us_min = '500 ms', election_timeout_us_max = '510 ms' } },
    ]
    faults = [
        { at = '500 ms', do = { crash = 'S3' } },
        { at = '600 ms', do = { restart = 'S3' } },
        { at = '1 s', do = { crash = 'S1' } },
    ]
    [[expect]]
    when = '1440 ms'
    that = 'S3.role = follower'";
    assert!(ends_with(&plan("raft", 3, rest), "S3.role = leader"));
}

#[test]
fn settings_that_conflict_are_refused_with_their_values() {
    let own = |settings: &str| format!("nodes = [{{ node = 'S2', settings = {{ {settings} }} }}]");
    for (system, servers, rest, wanted) in [
        ("raft", 3, "settings = { client_deadline_us = 5 }".to_owned(), "client_retry_us is "),
        ("rpc", 1, "settings = { timeout_us = '9 s', deadline_us = '2 s' }".to_owned(), "deadline_us is 2"),
        ("lock", 4, "settings = { node_timeout_us = '1 h' }".to_owned(), "ttl_us is "),
        ("raft", 3, own("election_timeout_us_min = '400 ms'"), "election_timeout_us_max is 300"),
        ("raft", 3, own("election_timeout_us_min = '250 ms', heartbeat_us = '200 ms'"), "another server"),
    ] {
        let told = refusal(&plan(system, servers, &rest));
        assert!(told.contains(wanted), "{told}");
    }
}

#[test]
fn keys_and_words_keep_their_spelling() {
    for key in ["k03", "k0010", "/locks/job"] {
        let text = asks("raft", 3, &format!("put {key} 7"));
        assert!(ends_with(&text, &format!("S1.stored.{key} = 7")), "{key}");
        assert!(!netsplit_contract::stored::is_stored(played(&text).run().session().run(), "k3"), "{key}");
        let link = link_text::write(&played(&text).run_mut().link(None)).expect("it fits");
        assert_eq!(link_text::read(&link).expect("it opens").plan.workload.operations[0].operation.key, key);
    }
    assert_eq!(last_request(&asks("paxos", 3, "propose Amsterdam")), "propose Amsterdam");
    assert!(refusal(&asks("raft", 3, "put x -5")).contains("negative"));
}

#[test]
fn an_old_run_keeps_the_key_that_its_release_read() {
    for (system, ask, key) in [("raft", "put k03 7", "k3"), ("paxos", "propose k03", "k03")] {
        let mut json = netsplit_json::to_value(&from_toml(&asks(system, 3, ask)).plan);
        json["behaviour"] = 1.into();
        assert_eq!(SavedRun::from_value(&json).expect("a run").plan.workload.operations[0].operation.key, key);
    }
}

#[test]
fn the_range_of_servers_is_that_of_the_system() {
    for (system, servers, range) in [("clock", 3, [1, 64]), ("commit", 3, [2, 13]), ("lock", 4, [2, 64]), ("raft", 3, [1, 999])] {
        assert_eq!(
            RunSettings::of(lab_at(from_toml(&plan(system, servers, "")).plan, 0).run()).server_range(),
            range,
            "{system}"
        );
    }
}

#[test]
fn a_status_card_says_that_its_quorum_rule_is_broken() {
    let crashes = ["S1", "S2", "S3"].map(|node| format!("{{ at = '1 s', do = {{ crash = '{node}' }} }}")).join(", ");
    let reason = |text: &str| Availability::of(played(text).run()).service(RunSide::First).expect("a card").reason;
    let rules = [("pbft", "small_quorum"), ("hotstuff", "short_quorum"), ("paxos", "even_majority"), ("store", "half_quorum")];
    for (system, rule) in rules {
        let text = plan(system, 4, &format!("faults = [{crashes}]"));
        assert!(!reason(&text).contains("broken"), "{system}");
        let broken = reason(&format!("{text}mutants = ['{rule}']"));
        assert!(broken.ends_with("needs 2. The quorum rule is broken in this run."), "{system}: {broken}");
    }
}

#[test]
fn a_proposed_value_may_be_the_word_for_no_value() {
    assert!(ends_with(&asks("paxos", 3, "propose missing"), "c1.learned = missing"));
    assert!(ends_with(&asks("paxos", 3, "propose found"), "c1.learned != missing"));
}
