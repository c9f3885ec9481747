//! A sentence quotes the clock that it is about, and its row names a rule that has decided in this run.

use super::presses::{open, press, seek};
use super::service::{wait, with};
use crate::support::lab::lab_at;
use crate::support::scenarios::{built_in, plan_of, plan_with_steps};
use netsplit_base::NodeId;
use netsplit_base::time::MS;
use netsplit_lab::playback::Playback;
use netsplit_shared_views::rows::NoteRow;
use netsplit_sim::plan::{Action, ClockPlan, Plan};
use netsplit_words::Lang;

const CLOCKS: [&str; 4] = ["lamport", "vector", "hybrid", "itc"];

/// The first note with this key.
fn note(lab: &mut Playback, key: &str) -> NoteRow {
    let rows = lab.run_mut().events(0..u64::MAX);
    let row = rows.into_iter().find(|row| row.notes.iter().any(|note| note.key == key)).expect(key);
    let note = row.notes.iter().find(|note| note.key == key).expect(key);
    assert!(row.key != key || row.rule == note.rule, "{row:?}");
    note.clone()
}

/// The playground with these clocks, after a message from S1, whose clock is 100 ms ahead. `names` names the two events.
fn after_a_message(clocks: &[&str], names: &str) -> Playback {
    let mut plan = with(with(plan_of("clock/play"), "every_us_min", 0), "every_us_max", 0);
    for clock in CLOCKS {
        plan = with(plan, clock, clocks.contains(&clock).into());
    }
    plan.clocks = vec![ClockPlan { node: NodeId(0), wall_offset_us: 100_000, rate_ppm: 0 }];
    let mut lab = lab_at(plan, 600 * MS);
    let send = Action::System { verb: "send".to_owned(), node: NodeId(0), args: vec![2], text: names.to_owned() };
    lab.act(send).expect("it applies");
    wait(&mut lab, 100 * MS);
    lab
}

#[test]
fn each_sentence_has_the_timestamp_and_the_rule_of_one_clock() {
    const HYBRID: &str = "(0.700 s, 1)";
    for bits in 1..1 << CLOCKS.len() {
        let clocks = Vec::from_iter((0..CLOCKS.len()).filter(|bit| bits >> bit & 1 == 1).map(|bit| CLOCKS[bit]));
        for names in ["", "a -> b"] {
            let mut lab = after_a_message(&clocks, names);
            let receipt = note(&mut lab, "clock.receives");
            let quoted = [
                ("max(0, 1) + 1 = 2", Some("lamport_of_receive"), None),
                ("(1, 1, 0)", Some("vector_of_receive"), Some("vector_of_send")),
                (HYBRID, Some("hybrid_time"), Some("hybrid_time")),
            ];
            let found = quoted.into_iter().find(|(stamp, ..)| receipt.text.contains(stamp));
            assert!(found.is_some() || clocks.contains(&"itc"), "{clocks:?}: {}", receipt.text);
            let (_, of_receipt, of_send) = found.unwrap_or_default();
            assert_eq!([receipt.rule, note(&mut lab, "clock.sends").rule], [of_receipt, of_send], "{clocks:?}: {}", receipt.text);
            if clocks.contains(&"hybrid") {
                let pulled = note(&mut lab, "clock.pulled-ahead");
                assert!(pulled.text.contains(HYBRID), "{clocks:?}: {}", pulled.text);
            }
        }
    }
}

#[test]
fn the_famous_failures_of_the_clocks_name_the_rule_of_their_clock() {
    for (words, rule) in [
        ("show order", Some("lamport_of_receive")),
        ("remedy order", Some("vector_of_receive")),
        ("show wall", None),
        ("remedy wall", Some("hybrid_time")),
    ] {
        let famous_failure = press(&mut open("clock/play", None, Lang::En), words).famous_failure.expect(words);
        let mut lab = open("clock/play", Some(famous_failure.plan), Lang::En);
        seek(&mut lab, famous_failure.end_us);
        assert_eq!(note(&mut lab, "clock.receives").rule, rule, "{words}");
    }
}

#[test]
fn no_note_names_the_rule_of_another_mode() {
    let rule = |plan: Plan, until_ms: u64, key| note(&mut lab_at(plan, until_ms * MS), key).rule;
    assert_eq!(rule(plan_with_steps("clock/deaf-lamport"), 2_000, "clock.receives"), Some("lamport_of_receive"));

    let asynchronous = built_in("region/writer-fails");
    let strong = asynchronous.lesson.fix.as_ref().expect("it has a fix").scenario.plan.clone();
    assert_eq!(rule(asynchronous.plan, 3_000, "region.acknowledged"), Some("acknowledge_after"));
    assert_eq!(rule(strong, 6_000, "region.acknowledged"), None);

    assert_eq!(rule(plan_of("lock/play"), 15_000, "lock.releases"), Some("may_release"));
    assert_eq!(rule(with(plan_of("lock/play"), "raft", 1), 20_000, "lock.releases"), None);

    let transfer = Plan { mutants: Vec::new(), ..plan_with_steps("raft/lease-survives-transfer") };
    assert_eq!(rule(transfer.clone(), 1_000, "raft.begins-transfer"), Some("trusts_lease"));
    assert_eq!(rule(with(transfer, "reads", 0), 1_000, "raft.begins-transfer"), None);
}
