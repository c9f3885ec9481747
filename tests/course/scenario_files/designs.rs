//! Designs and regions under their deployed names, and what a run of them tells.

use crate::scenario_files::{errors, failures, read};
use crate::support::command::{netsplit_command, output_for};

/// A design with one rule, queue and consumer. `plan` has further lines of the plan, and the orders come at once.
fn design(queue: &str, asks: &[&str], plan: &str) -> String {
    let asks: Vec<String> = asks.iter().map(|ask| format!("{{ at = '1 s', client = 'c1', ask = '{ask}' }}")).collect();
    format!(
        "system = 'bus'\n[plan]\ncluster.clients = 1\nend = '20 s'\noperations = [{}]\n{plan}\n[plan.design]\n\
         queues = ['{queue}']\nconsumers = [{{ name = 'Packer', queue = '{queue}' }}]\n\
         events = [{{ detail-type = 'Weighed', region = 'eu-west-1', detail.grams = 250 }}]\n\
         rules = [{{ name = 'Intake', pattern = '{ORDERS}', targets = ['{queue}'] }}]\n",
        asks.join(", ")
    )
}

const ORDERS: &str = r#"{"source": ["orders"]}"#;
/// A recorded action, with which the command line plays the run on a timeline, as the page does.
const RECORDED: &str = "actions = [{ at = '19 s', do.pause = 'c1' }]";

/// Standard output and standard error of the command line.
fn netsplit(args: &[&str], input: &str) -> String {
    let output = output_for(netsplit_command().args(args), input);
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

fn run(text: &str) -> String {
    netsplit(&["run", "-"], text)
}

#[test]
fn every_move_to_a_dead_letter_queue_is_described_and_counted() {
    const SHORT: &str = "settings = { max_receives = 1, visibility_timeout_us = '2 s', retries = 0 }";
    for (faults, moves, summary) in [
        ("", 1, "4 dead-lettered, 0 redriven"),
        ("{ at = '9 s', do.system = { verb = 'redrive', node = 'Boxes' } }", 2, "8 dead-lettered, 4 redriven"),
        ("{ at = '500 ms', do.crash = 'Boxes' }", 1, "4 dead-lettered, 0 dropped"),
    ] {
        for actions in ["", RECORDED] {
            let told = run(&design("Boxes", &["poison pen"; 4], &format!("{SHORT}\nfaults = [{faults}]\n{actions}")));
            for order in 1..=4 {
                let is_move = |line: &&str| line.contains(&format!("order {order} ")) && line.contains(" dead");
                assert_eq!(told.lines().filter(is_move).count(), moves, "{told}");
            }
            assert!(told.contains(summary), "{told}");
        }
    }
}

#[test]
fn a_message_becomes_a_dead_letter_only_at_a_receive() {
    let settings = "settings = { max_receives = 1, visibility_timeout_us = '2 s', work_us = '1 s' }";
    let faults = "faults = [{ at = '1.5 s', do.crash = 'Packer' }, { at = '15 s', do.restart = 'Packer' }]";
    let told = run(&design("Boxes", &["order pen 5"], &format!("{settings}\n{faults}")));
    assert!(
        told.lines().find(|line| line.contains("moves order 1")).is_some_and(|line| line.trim().starts_with("15.")),
        "{told}"
    );
}

#[test]
fn a_rule_explains_its_miss_as_the_matcher_does() {
    let event = concat!(env!("CARGO_TARGET_TMPDIR"), "/weighed.json");
    std::fs::write(event, r#"{"region": "eu-west-1", "detail": {"grams": 250}}"#).unwrap();
    for pattern in [r#"{"detail": {"grams": ["250"]}}"#, r#"{"detail": {"Grams": [250]}}"#, r#"{"region": ["eu-*"]}"#] {
        let edit = |at, text| {
            format!("{{ at = '{at}', do.system = {{ verb = 'edit-rule', node = 'Bus', args = [1], text = '{text}' }} }}")
        };
        let edits = format!("faults = [{}, {}]\n{RECORDED}", edit("500 ms", pattern), edit("5 s", ORDERS));
        for text in
            [design("Boxes", &["publish pen 1"], "").replace(ORDERS, pattern), design("Boxes", &["publish pen 1"], &edits)]
        {
            let told = run(&text);
            let (_, reason) =
                told.lines().find_map(|line| line.split_once("“Intake” does not match the event of order 1. ")).expect(&told);
            assert!(netsplit(&["match", "-", event], pattern).contains(reason), "{reason}");
        }
    }
}

#[test]
fn a_miss_beside_a_match_is_a_detail() {
    let text =
        design("Boxes", &["order pen 5"], "").replace("rules = [", "rules = [{ name = 'Dear', pattern.detail.total = [9] }, ");
    for (level, misses) in [("story", 0), ("protocol", 1), ("everything", 1)] {
        assert_eq!(netsplit(&["run", "-", "--level", level], &text).matches("does not match").count(), misses, "{level}");
    }
}

#[test]
fn a_test_without_effect_gets_a_notice_at_its_rule() {
    let told = run(&design("Boxes", &[], "").replace(ORDERS, r#"{"source": ["a"], "source": ["b"]}"#));
    assert!(told.lines().any(|line| line.contains(":11:") && line.contains("notice: Rule “Intake”")), "{told}");
}

#[test]
fn deployed_names_work_in_actions_and_conditions() {
    let longest = format!("{}.fifo", "Ab3_-".repeat(15));
    for name in ["boxes.fifo", "BOXES_DLQ", "2026-boxes.fifo", "_boxes_", "orders", "bus", &longest] {
        let faults =
            format!("faults = [{{ at = '5 s', do.crash = '{name}' }}, {{ at = '6 s', do.cut.links = ['{name} -> Packer'] }}]");
        let that = format!("Packer.effects = 1 and {name}.status = crashed and event bus.enqueues at {name}");
        let text = format!("{}[[expect]]\nwhen = '9 s'\nthat = '{that}'", design(name, &["order pen 5"], &faults));
        assert_eq!(failures(&text), [""; 0], "{name}");
        let told = run(&text);
        assert_eq!(told.contains("FIFO group"), name.ends_with(".fifo"), "{told}");
        assert!(!told.contains("Boxes.fifo"), "{told}");
    }
    assert!(errors(&design(&format!("x{longest}"), &[], ""))[0].contains("1 to 80 characters"));
}

#[test]
fn long_names_stay_distinct_in_the_pictures() {
    let [queue, consumer] = ["boxes.fifo", "packer"].map(|end| format!("northwind-production-eu-central-1-fulfillment-{end}"));
    let text = design(&queue, &["order pen 5"], "").replace("Packer", &consumer);
    let picture = netsplit(&["svg", "-", "--view", "flow", "--at", "3s"], &text);
    assert!(picture.contains(">…boxes.fifo</text>") && picture.contains(">…packer</text>"), "{picture}");
}

#[test]
fn a_region_goes_by_its_aws_code() {
    for system in ["router", "region"] {
        let text = |[virginia, cape_town]: [&str; 2]| {
            format!(
                "system = '{system}'\ngoal = '{virginia}.status = crashed and event world.paused at checker-{virginia}'\n\
                 [plan]\ncluster = {{ servers = 6, clients = 1 }}\nend = '5 s'\nnodes = [{{ node = 'S4', choices.place = '{cape_town}' }}]\n\
                 faults = [{{ at = '1 s', do.crash = '{virginia}' }}, {{ at = '2 s', do.cut.links = ['{cape_town} -> DNS'] }}]"
            )
        };
        let [by_code, by_name] = [["us-east-1", "AF-SOUTH-1"], ["Virginia", "Cape Town"]].map(|names| read(&text(names)));
        assert_eq!((by_code.plan, by_code.lesson.goal), (by_name.plan, by_name.lesson.goal));
        assert!(errors(&text(["us-east-2", "af-south-1"]))[0].contains("no node is named `us-east-2`"));
    }
}
