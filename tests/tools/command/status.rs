//! The status card and the outages that `run` reports.

use crate::support::command::{netsplit_command, output_for};
use netsplit_json::Value;

const SLOW_VOTES: &str = "end = '5 s'\nnetwork.delay = '160 ms to 200 ms'";
const FAILOVER: &str =
    "end = '3 s'\nfaults = [{ at = '10 ms', do.choose = 'timer election of S1' }, { at = '2 s', do.crash = 'S1' }]";

fn netsplit(arguments: &str, input: &str) -> String {
    let output = output_for(netsplit_command().args(arguments.split(' ')), input);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

fn rows(text: &str, kind: &str) -> Vec<Value> {
    text.lines().map(|line| netsplit_json::parse(line).expect("JSON")).filter(|row| row["type"] == kind).collect()
}

fn file(system: &str, servers: u16, clients: u16, rest: &str) -> String {
    format!("system = '{system}'\n[plan]\ncluster = {{ servers = {servers}, clients = {clients} }}\n{rest}\n")
}

#[test]
fn a_run_ends_with_the_cause_of_its_outage_with_or_without_clients() {
    for clients in [0, 1] {
        let text = netsplit("run -", &file("raft", 5, clients, SLOW_VOTES));
        let card = "   status  No client can write. No election succeeds. A quorum's votes take longer than the election timeout of 300 ms.";
        assert_eq!(text.lines().nth_back(2), Some(card));
    }
    assert!(netsplit("run - --lang de", &file("raft", 5, 1, SLOW_VOTES)).contains("outage  Von 1,500 s bis zum Ende: "));
    let many = netsplit("run - --runs 2", &file("raft", 5, 1, SLOW_VOTES));
    assert!(many.contains("status  in 2 of 2 runs, first with seed 1: No client can write. No election succeeds."), "{many}");
}

#[test]
fn an_outage_lasts_from_the_crash_to_the_next_leader_in_any_cluster_and_in_a_pair() {
    for (servers, flags) in [(3, ""), (17, ""), (3, " --set second.heartbeat_us=40ms")] {
        let text = netsplit(&format!("run - --json --level story{flags}"), &file("raft", servers, 0, FAILOVER));
        let elections = Vec::from_iter(rows(&text, "event").into_iter().filter(|event| event["key"] == "raft.becomes-leader"));
        let services = rows(&text, "service");
        assert_eq!(services.len(), if flags.is_empty() { 1 } else { 2 });
        for service in services {
            let outage = &service["outages"][0];
            assert!(service["harm"] == false && outage["from_us"] == 2_000_000, "{service}");
            assert!(elections.iter().any(|event| event["at_us"] == outage["to_us"]), "{service}");
        }
    }
}

#[test]
fn many_runs_report_the_mean_of_the_outages_of_single_runs() {
    let plan = file("raft", 3, 1, FAILOVER);
    let mut mean_ms = 0.0;
    for seed in [1, 2] {
        let text = netsplit(&format!("run - --json --level story --seed {seed}"), &plan);
        mean_ms += rows(&text, "service")[0]["outages"][0]["length_us"].as_f64().expect("an outage") / 2_000.0;
    }
    let text = netsplit("run - --runs 2 --json", &plan);
    let longest = rows(&text, "figure").into_iter().find(|row| row["name"] == "ms of the longest outage").expect("the figure");
    assert!((longest["mean"].as_f64().expect("a mean") - mean_ms).abs() < 0.001, "{longest}, not {mean_ms}");
    assert_eq!(rows(&text, "sample").len(), 2);
    assert!(netsplit("run - --runs 2", &plan).contains(" ms of the longest outage\n"));
}

#[test]
fn every_playground_ends_with_its_card_and_without_an_outage() {
    for scenario in netsplit_scenario::library::playgrounds() {
        let text = netsplit(&format!("run {} --until 8s", scenario.id), "");
        assert!(text.contains("   status  ") && !text.contains("   outage  "), "{text}");
    }
}

#[test]
fn a_run_without_clients_says_so() {
    for (system, servers) in [("raft", 3), ("router", 7), ("commit", 3)] {
        let text = netsplit("run -", &file(system, servers, 0, "end = '2 s'"));
        assert!(text.contains("   status  The run has no clients. "), "{text}");
    }
}

#[test]
fn a_run_from_given_logs_begins_with_the_answer_even_if_an_election_starts_at_once() {
    let logs = "end = '1 s'\nnodes = [{ node = 'S1', log = [1] }, { node = 'S2', log = [1, 2] }, { node = 'S3', log = [1, 2] }]";
    for faults in ["", "faults = [{ at = '0 s', do.choose = 'timer election of S2' }]"] {
        let text = netsplit("run -", &file("raft", 3, 0, &format!("{logs}\n{faults}")));
        assert!(text.starts_with("   answer  S2 or S3 can win. "), "{text}");
    }
}

#[test]
fn an_event_of_a_given_diagram_is_selected_by_its_name() {
    let diagram = "system = 'clock'\n[plan.design]\ndiagram = '''\nA: a b\nB: c d\na -> d\n'''";
    assert_eq!(rows(&netsplit("run - --json --select b", diagram), "answer")[0]["headline"], "b is concurrent with c, d");
    assert!(netsplit("svg - --select b", diagram).contains("Hollow: concurrent with b."));
}
