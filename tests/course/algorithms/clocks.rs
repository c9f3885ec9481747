//! The clocks show the lines of the clock that runs, and their cards have the timestamps of the picture.

use crate::support::lab::{lab_at, lab_of};
use crate::support::scenarios::plan_of;
use netsplit_base::time::SECOND;
use netsplit_base::{Level, NodeId};
use netsplit_lab::algorithm::{DecisionRow, Followed};
use netsplit_lab::playback::Playback;
use netsplit_scenario::famous_failure::{famous_failures, run_famous_failure};
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, Plan};
use netsplit_toolkit::playground::set;
use netsplit_words::Lang;

fn ending(id: &str, with_remedy: bool) -> String {
    let playground = library::find("clock/play").expect("the clocks have a playground");
    let failure = famous_failures(playground).iter().find(|known| known.id == id).expect(id);
    let run = run_famous_failure(playground, failure, with_remedy, Lang::En).expect(id);
    lab_at(run.plan, run.end_us).algorithm().decision(&Followed::Caption).expect(id).text
}

fn playground_with(clocks: &[&str]) -> Plan {
    let mut plan = plan_of("clock/play");
    set(&mut plan, "vector", 0);
    for name in clocks {
        set(&mut plan, name, 1);
    }
    plan
}

/// The card of the latest event with this note.
fn card_of(lab: &Playback, key: &str) -> DecisionRow {
    let events = lab.run().event_log().recent(Level::Story, 50);
    let event = events.iter().filter(|event| event.key == key).max_by_key(|event| event.n).expect(key);
    lab.algorithm().decision(&Followed::Event(event.n)).expect(key)
}

fn lit(card: &DecisionRow) -> &str {
    card.line.as_ref().expect("a line is lit").id
}

#[test]
fn a_famous_failure_ends_with_the_timestamps_that_explain_it() {
    let concurrent = "S2: are its (2, 1, 0) and S3's (1, 0, 2) each higher in some entry? Yes, so the two events are concurrent.";
    assert_eq!(ending("concurrent", false), concurrent);
    assert_eq!(ending("order", false), "The event of S3 has 1, and the last one of S2 has 3. Yet S3 acted later.");
    assert!(ending("order", true).starts_with("S3: are its (0, 0, 1) and S2's (2, 1, 0) each higher"));
    assert!(ending("wall", false).contains("although S1 stamped the send"));
    assert!(ending("wall", true).starts_with("S2 has (0.000 s, 0), the message has"));
}

#[test]
fn each_clock_of_the_playground_shows_and_lights_only_its_own_lines() {
    let names = ["lamport", "vector", "hybrid", "wall"];
    for (name, settings) in names.into_iter().zip([&["lamport"][..], &["vector"], &["hybrid"], &["hybrid", "wall"]]) {
        let handlers = lab_of(playground_with(settings)).algorithm().lines().expect(name).handlers;
        let shown = Vec::from_iter(handlers.iter().flat_map(|handler| &handler.lines).map(|line| line.id));
        assert!((12..=22).contains(&(handlers.len() + shown.len())), "{shown:?}");
        assert!(names.iter().all(|clock| shown.iter().any(|id| id.starts_with(clock)) == (*clock == name)), "{shown:?}");
        let receipt = card_of(&lab_at(playground_with(settings), 2 * SECOND), "clock.receives");
        assert_eq!(lit(&receipt), format!("{name}_receive"));
        assert!(!receipt.marked.iter().any(|id| ["concurrent", "vector_before", "no_converse"].contains(id)));
    }
}

#[test]
fn of_two_clocks_the_one_in_the_caption_is_lit() {
    let mut plan = plan_of("clock/null-is-equal");
    plan.mutants.clear();
    set(&mut plan, "lamport", 1);
    let unnamed = card_of(&lab_at(plan.clone(), SECOND), "clock.acts");
    assert_eq!(lit(&unnamed), "vector_local");
    assert!(unnamed.marked.contains(&"lamport_local"));
    plan.workload.operations[1].operation.key = "a".to_owned();
    assert_eq!(lit(&card_of(&lab_at(plan, SECOND), "clock.acts")), "lamport_local");
}

#[test]
fn a_vector_shows_a_restart_with_a_prime() {
    let mut lab = lab_at(plan_of("clock/play"), SECOND);
    lab.act(Action::Crash(NodeId(1))).expect("S2 is up");
    lab.act(Action::Restart { node: NodeId(1), empty: false }).expect("S2 is down");
    let card = card_of(&lab_at(lab.run().session().plan(), 4 * SECOND), "clock.receives");
    assert!(card.text.contains("takes the maximum of (") && card.text.contains("', "), "{}", card.text);
}

#[test]
fn a_vector_that_is_too_long_shows_the_senders_entry() {
    let mut plan = plan_of("clock/play");
    plan.cluster.servers = 7;
    let card = card_of(&lab_at(plan, 2 * SECOND), "clock.receives");
    assert!(card.text.contains("sets its entry for S"), "{}", card.text);
}
