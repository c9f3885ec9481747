//! Maelstrom's workloads and the model `eventual`.

use crate::histories::{read, report, script};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_judge::{DataType, Model};

#[test]
fn a_broadcast_is_an_addition_to_a_set() {
    assert_eq!(read(script("0 broadcast 1 | 0 read nil !")).unwrap().data_type, DataType::Set);
    let lost = report(
        &script("0 broadcast 40 | 1 broadcast 41 | 0 read nil > [40] . | 1 read nil > [41 40] ."),
        Some(Model::Linearizable),
    );
    assert_eq!(
        lost.sentence,
        "Client 0 did not find 41 in the set, although client 1 had added it earlier. \
         The final reads are wrong, so the history fails even the model eventual."
    );
}

#[test]
fn only_the_final_reads_must_be_complete() {
    for (operations, status, says) in [
        ("0 add 2 | 1 add 5 | 0 read nil > 2 | 0 read nil > 7 . | 1 read nil > 7 .", "passes", "The 2 final reads agree"),
        ("0 add 2 | 1 add 5 | 0 read nil > 7 . | 1 read nil > 5 .", "violated", "read 5, although 2 additions that total 7"),
        ("0 add 2 | 1 add -5 ? | 0 add 9 ! | 0 read nil > -3 .", "passes", "The only final read"),
        ("0 add 2 | 1 add 5 ? | 0 read nil > 4 .", "violated", "is not the difference of 2"),
        ("0 add 2 | 1 add 5 ? | 0 read nil > 2 . | 2 read nil > 7 .", "violated", "client 0 read 2, and client 2 read 7"),
        ("0 add 2 | 0 read nil > 4 .", "violated", "No other addition explains the difference of 2"),
        ("0 broadcast 1 | 1 broadcast 2 | 0 read nil > [1 2 1] . | 1 read nil > [2 1] .", "passes", "agree"),
        ("0 add 1 | 1 add 2 ? | 0 read nil > #{1} . | 2 read nil > #{1 2} .", "violated", "only one of them holds 2"),
        ("0 add 1 | 0 read nil > [1 9] .", "violated", "found 9 in the set, but no client had added it"),
        ("0 add 1 | 1 add 9 ! | 0 read nil > [1 9] .", "violated", "9 comes from client 1's “add 9”, which was refused"),
        ("0 add 1 | 1 remove 1 | 0 read nil > [1] .", "violated", "“remove 1” was acknowledged"),
        ("0 write 1 | 1 write 2 | 0 read nil > 1 | 0 read nil > 2 .", "passes", "final read"),
        ("0 write 1 | 1 write 2 | 0 read nil > 1 .", "violated", "“write 2” was acknowledged"),
        // With marks, an unmarked last read is not final. Without any, it is.
        ("0 add 2 | 1 read nil > 0 | 0 read nil > 2 .", "passes", "The only final read"),
        ("0 add 2 | 1 read nil > 0 | 0 read nil > 2", "violated", "read 0"),
        ("0 add 2 | 1 read nil > 0 | 0 final-read nil > 2", "passes", "The only final read"),
        ("0 add 2 | 1 read nil > 0 | 1 read nil ! | 0 read nil > 2", "passes", "The only final read"),
        ("0 read nil > 0 | 1 add 2", "unknown", "No final read follows client 1's “add 2”"),
        ("0 write [x 1] | 0 write [y 1] | 0 read [x nil] > [x 1]", "unknown", "“write y = 1”"),
        ("1 read nil > 0 | 0 add 2 ? | 1 read nil !", "unknown", "No final read follows client 0's “add 2”"),
        ("0 enqueue 1", "unknown", "covers counters, sets and registers"),
    ] {
        let report = report(&script(operations), None);
        assert!(report.status == status && report.sentence.contains(says), "{operations}: {report:?}");
        assert_eq!(report.model, "eventual");
    }
}

#[test]
fn a_late_read_fails_the_strong_model_and_is_said_to_converge() {
    let late = "0 add 2 | 1 add 5 | 0 read nil > 2 | 0 read nil > 7 .";
    let [late, lost, timely] = [late, &late.replace('7', "2"), &late.replace("> 2", "> 7")].map(|operations| {
        let report = report(&script(operations), Some(Model::Linearizable));
        (report.status, report.sentence.contains("does pass the model eventual"))
    });
    assert_eq!([late, lost, timely], [("violated", true), ("violated", false), ("passes", false)]);
}

#[test]
fn a_count_passes_if_some_of_the_unanswered_additions_explain_it() {
    let (mut random, mut passed) = (Sequence::new(1, Purpose::Workload, 0), 0);
    for _ in 0..2_000 {
        let amounts: Vec<i64> = (0..=random.range(0, 5)).map(|_| random.range(0, 18) as i64 - 9).collect();
        let count = random.range(0, 30) as i64 - 12;
        let total = |chosen: u32| 3 + (0..).zip(&amounts).map(|(bit, amount)| amount * i64::from(chosen >> bit & 1)).sum::<i64>();
        let fits = (0..1 << amounts.len()).any(|chosen| total(chosen) == count);
        let unanswered: Vec<String> = (1..).zip(&amounts).map(|(client, amount)| format!("{client} add {amount} ?")).collect();
        let operations = format!("0 add 3 | {} | 0 read nil > {count} .", unanswered.join(" | "));
        assert_eq!(report(&script(&operations), None).status, if fits { "passes" } else { "violated" }, "{operations}");
        passed += u32::from(fits);
    }
    assert!((400..1_600).contains(&passed), "{passed}");
}
