//! A playground's captions and counts, compared with its state and its picture.

use super::service::{await_solid, plan, random_action, says, wait, with};
use crate::support::lab::{lab_at, lab_of};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{Level, NodeId};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Form;
use netsplit_lab::playback::Playback;
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, Cut, Plan};
use netsplit_words::Lang;
use regex_lite::Regex;

/// The sentences with this key up to the cursor, oldest first.
fn captions(lab: &Playback, key: &str) -> Vec<String> {
    lab.run().event_log().recent(Level::Protocol, 1_000).into_iter().filter(|row| row.key == key).map(|row| row.text).collect()
}

/// All texts of a picture, each between two bars.
fn texts(lab: &Playback, view: &str) -> String {
    let mut texts = "|".to_owned();
    for shape in lab.scene(view, &ViewOptions::sized(1066.0, 480.0)).expect("the view exists").shapes {
        if let Form::Text(text) = shape.form {
            texts += &(text.content + "|");
        }
    }
    texts
}

fn with_clock(clock: &str) -> Plan {
    with(with(plan("clock/play"), "vector", 0), clock, 1)
}

#[test]
fn a_commit_names_its_value_and_counts_confirmations() {
    let commits = captions(&lab_at(plan("raft/play"), 2 * SECOND), "raft.commits");
    assert_eq!(commits[0], "S1 commits its no-op, entry 1, as soon as 3 of 5 have confirmed it.");
    assert!(commits.contains(&"S1 commits x = 5 as soon as 3 of 5 have confirmed it.".to_owned()), "{commits:?}");
    let chosen = captions(&lab_at(plan("paxos/play"), 2 * SECOND), "paxos.slot-chosen");
    assert!(chosen.iter().any(|text| text.starts_with("S4 takes x = 5 as chosen")), "{chosen:?}");
}

#[test]
fn the_minoritys_write_is_deleted_and_sent_again_under_its_name() {
    let mut lab = lab_at(plan("raft/play"), 700 * MS);
    let leader = await_solid(&mut lab);
    lab.act(Action::Cut(Cut::Islands(vec![vec![leader, NodeId(1), NodeId(5)]]))).expect("they are connected");
    wait(&mut lab, 1_500 * MS);
    lab.act(Action::Heal(Vec::new())).expect("there is a partition");
    let card = says(&lab);
    wait(&mut lab, SECOND);
    assert_eq!(card, "Only client 2 can write. Client 1 got no answer for x = 5, and keeps trying.");
    let deletions = captions(&lab, "raft.truncates");
    let deletion = "S1 deletes x = 5: its entry 6 is from term 1, but the leader's is from term 2.";
    assert!(deletions.contains(&deletion.to_owned()), "{deletions:?}");
    let retries = captions(&lab, "raft.client-retries");
    assert!(retries.contains(&"Client 1 has no result for x = 5 from S1, and sends it again to S2.".to_owned()), "{retries:?}");
}

#[test]
fn a_receipt_shows_lamports_rule_unless_that_is_broken() {
    let rule = Regex::new(r"max\((\d+), (\d+)\) \+ 1 = (\d+)").unwrap();
    for mutants in [vec![], vec!["lamport_ignores_message".to_owned()]] {
        let is_correct = mutants.is_empty();
        let receipts = captions(&lab_at(Plan { mutants, ..with_clock("lamport") }, 5 * SECOND), "clock.receives");
        assert_eq!(receipts.iter().all(|text| rule.is_match(text)), is_correct, "{receipts:?}");
        for sum in receipts.iter().filter_map(|text| rule.captures(text)) {
            let [own, message, result] = [1, 2, 3].map(|group| sum[group].parse::<u64>().unwrap());
            assert_eq!(own.max(message) + 1, result);
        }
    }
}

#[test]
fn each_event_of_a_process_ends_with_the_timestamp_in_the_picture() {
    let ending = Regex::new(r"(\([^()]+\)|\d+)\.$").unwrap();
    for clock in ["lamport", "vector", "hybrid"] {
        let mut lab = lab_at(with_clock(clock), 3 * SECOND);
        for row in lab.run().event_log().recent(Level::Story, 20) {
            lab.seek_event(row.n + 1);
            lab.work(&mut |_| false);
            let picture = texts(&lab, "cluster");
            for part in ending.captures(&row.text).expect(&row.text)[1].trim_matches(['(', ')']).split(", ") {
                assert!(picture.contains(&format!("|{part}|")), "{} beside {picture}", row.text);
            }
        }
    }
}

#[test]
fn under_random_faults_every_caption_is_filled_in_both_languages() {
    for (n, scenario) in (0..).zip(library::playgrounds()) {
        let mut draws = Sequence::new(1, Purpose::Nemesis, n);
        let mut lab = lab_of(plan(&scenario.id));
        for _ in 0..8 {
            wait(&mut lab, SECOND);
            lab.act(random_action(&lab, &mut draws)).ok();
        }
        for lang in Lang::ALL {
            lab.run_mut().set_lang(lang);
            for row in lab.run().event_log().recent(Level::Protocol, 1_000) {
                assert!(!row.text.contains('{'), "{}", row.text);
            }
        }
    }
}

#[test]
fn a_read_of_the_newest_value_is_not_stale() {
    let mut lab = lab_at(plan("region/play"), 3_800 * MS);
    let ireland_and_bob = vec![NodeId(3), NodeId(7)];
    lab.act(Action::Cut(Cut::Islands(vec![ireland_and_bob]))).expect("they are connected");
    // Bob writes 6 and Ann then writes 7. Each reads their own value.
    wait(&mut lab, 4 * SECOND);
    let picture = texts(&lab, "lanes");
    assert!(picture.contains("|Bob's read|6|Stale read|"), "{picture}");
    wait(&mut lab, SECOND);
    let picture = texts(&lab, "lanes");
    assert!(picture.contains("Ann reads x = 7") && !picture.contains("Stale read"), "{picture}");
}

#[test]
fn counts_of_the_latest_calls_name_their_window() {
    let mut lab = lab_at(plan("rpc/play"), 2 * SECOND);
    assert!(!texts(&lab, "requests").contains("onward"));
    wait(&mut lab, 8 * SECOND);
    let picture = texts(&lab, "requests");
    assert!(Regex::new(r"\|charges\|from [\d.]+ s onward\|").unwrap().is_match(&picture), "{picture}");
}
